/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Small files at paths that the database's user can choose. The module runs as root, so these functions follow no link
 * to a file, and use only directories that belong to that user. */

#include <glib.h>
#include <sys/types.h>

/* Fails with G_FILE_ERROR_NOENT if the file does not exist. */
char *replica_file_read (const char *directory, const char *name, uid_t uid, GError **error);
/* Replaces the file atomically and durably. A new file gets @uid, @gid and mode 600; an existing one keeps its own. */
gboolean
replica_file_write (const char *directory, const char *name, const char *text, uid_t uid, gid_t gid, GError **error);
gboolean replica_file_exists (const char *directory, const char *name);
