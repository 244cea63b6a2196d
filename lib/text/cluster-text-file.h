/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <stdio.h>

G_BEGIN_DECLS

GString *cluster_text_convert (const char *data, gsize length, GError **error);
char *cluster_text_decode (const char *data, gsize length, GError **error);
char *cluster_text_read_stream (FILE *stream, gsize max_bytes, GError **error);
char *cluster_text_read_file (const char *path, gsize max_bytes, GError **error);
guint cluster_text_get_format (const char *text);

G_END_DECLS
