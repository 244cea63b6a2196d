/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean cluster_plain_value_is_timestamp (const char *name);
gint64 cluster_plain_value_get_time_unit (const char *name, const char *unit);
GVariant *
cluster_plain_value_parse (const char *name, const char *type, const char *unit, const char *text, GError **error);
char *cluster_plain_value_format (const char *name, const char *unit, GVariant *value);
gboolean cluster_plain_value_check_unit (const char *name,
                                         const char *written,
                                         const char *text,
                                         char **warning,
                                         GError **error);
gboolean cluster_plain_value_split_address (GHashTable *values, GError **error);
GVariant *cluster_plain_value_parse_variant (const char *type, const char *text, GError **error);

G_END_DECLS
