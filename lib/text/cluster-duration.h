/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean cluster_duration_parse (const char *text, gint64 unit_us, gint64 *duration_us, GError **error);
char *cluster_duration_format (gint64 duration_us);
char *cluster_duration_format_spaced (guint64 duration_ms);
gboolean cluster_duration_parse_entry (const char *text, guint64 *duration_ms);

G_END_DECLS
