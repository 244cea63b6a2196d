/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-tree.h"

G_BEGIN_DECLS

/* They take the CsModel as @model: they are handed to the database as callbacks. */
gboolean cs_exposure_is_visible  (const char *key, gpointer model);
gboolean cs_exposure_is_exported (const char *key, gpointer model);
GVariant *cs_exposure_render_past (CsTree *tree, const char *object, gpointer model, GError **error);

G_END_DECLS
