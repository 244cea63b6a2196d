/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Small files at paths that the database's user can choose. The module runs as root, so these functions follow no link
 * to a file, and use only directories that belong to that user. */

#include <glib.h>
#include <sys/types.h>

/* Fails with G_FILE_ERROR_NOENT if the file does not exist. */
char *replica_file_read (const char *directory, const char *name, uid_t uid, GError **error);
/* Replaces the file atomically and durably. A new file gets @uid, @gid and mode 600; an existing one keeps its own. */
[[nodiscard]] gboolean
replica_file_write (const char *directory, const char *name, const char *text, uid_t uid, gid_t gid, GError **error);
[[nodiscard]] gboolean replica_file_write_bytes (const char *directory,
                                                 const char *name,
                                                 const void *bytes,
                                                 gsize size,
                                                 uid_t uid,
                                                 gid_t gid,
                                                 GError **error);
/* Locks a file in a directory of root, and writes @text to it. Returns its descriptor, or -1 with errno set. */
int replica_file_lock (const char *path, const char *text);
gboolean replica_file_exists (const char *directory, const char *name);
gboolean
replica_file_read_at (const char *directory, const char *name, uid_t uid, off_t offset, void *buffer, gsize size);
/* A size that the file will still have after a power cut, or 0. */
guint64 replica_file_get_durable_size (const char *directory, const char *name, uid_t uid);
/* Durably. A missing file is no error. */
gboolean replica_file_remove (const char *directory, const char *name, uid_t uid, GError **error);
/* Creates DIRECTORY + SUFFIX for the user, who may have no right to write to the parent directory. */
gboolean replica_file_make_sibling (const char *directory, const char *suffix, uid_t uid, gid_t gid, GError **error);
/* Only if it is empty. fsck creates it again when it is needed. */
void replica_file_remove_lost_and_found (const char *directory, uid_t uid);
/* The sorted names that match a regular expression. A missing directory has none. */
GPtrArray *replica_file_list (const char *directory, const char *pattern);
/* When a regular file was last written, in microseconds, or 0. */
guint64 replica_file_get_time (const char *path);
/* A mount point at or above @path that the file @fstab lists without noauto and that is not mounted, or NULL. */
char *replica_file_find_unmounted (const char *fstab, const char *path);

/* Like replica_file_write(), but a failure does not count if the file has @text already, as on a full disk. */
[[nodiscard]] static inline gboolean
replica_file_update (const char *directory, const char *name, const char *text, uid_t uid, gid_t gid, GError **error)
{
  g_autoptr (GError) problem = NULL;
  g_autofree char *old = NULL;

  if (replica_file_write (directory, name, text, uid, gid, &problem))
    return TRUE;
  old = replica_file_read (directory, name, uid, NULL);
  if (g_strcmp0 (old, text) == 0)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}
