/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-key.h"
#include "cs-model.h"
#include "cs-overlay.h"

G_BEGIN_DECLS

const ClusterPropertySpec *cs_schema_find (CsModel *model, const CsKey *parts, const char *type_name);
gboolean cs_schema_check_private (CsResourceType *type, const char *name, GVariant *value, GError **error);
gboolean cs_schema_check_private_size (CsOverlay *after, const char *object, GError **error);
gboolean cs_schema_check (CsModel *model, const char *key, GVariant *value, const char *type_name, GError **error);

G_END_DECLS
