/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_check_tree (CsEngine *self, CsTree *after, char **key, GError **error);

G_END_DECLS
