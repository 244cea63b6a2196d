/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* The features of release 0.5. A database with a lower level counts as having this one. */
#define CS_LEVEL_OLDEST 6

/* The features that release 0.6 added. */
#define CS_LEVEL_7 7

void cs_level_set (CsModel *model, guint level);
gboolean cs_level_is_reached (CsModel *model, guint level);
gboolean cs_level_require (CsModel *model, guint level, const char *feature, GError **error);
gboolean cs_level_check_key (CsModel *model, const char *key, GVariant *value, GError **error);

G_END_DECLS
