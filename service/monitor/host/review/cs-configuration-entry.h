/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The size of all files of one copy. */
#define CS_CONFIGURATION_COPY_MAX ((gsize) 8 * 1024 * 1024)

/* The paths are those of cs_configuration_files_encode(). */
GVariant *cs_configuration_entry_read (const char *path, GError **error);
gboolean cs_configuration_entry_is_directory (GVariant *entry);
gboolean cs_configuration_entry_write (const char *path, GVariant *entry, GError **error);
gboolean cs_configuration_entry_remove (const char *path, GError **error);
gint64 cs_configuration_entry_get_edit_ms (const char *path);
void cs_configuration_entry_backdate (const char *path, gint64 edited_ms);

G_END_DECLS
