/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean cs_fence_check_values   (const char *agent, GVariant *rows, GHashTable *present, GVariant *values, GError **error);
gboolean cs_fence_check_removal  (const char *agent, GVariant *rows, GHashTable *present, const char *const *names, GError **error);
gboolean cs_fence_check_complete (const char *agent, GVariant *rows, GHashTable *present, GVariant *values, const char *device, GError **error);
gboolean cs_fence_check_actions  (const char *agent, GVariant *schema, gboolean shares_level, GError **error);

G_END_DECLS
