/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Keeps a node from writing to its own copy of an imported directory, because the volume would hide those writes. */

/* Locks the retired directory @path, to which the configured @directory leads. A volume that covers it is left alone.
 */
gboolean volume_locks_add (const char *directory, const char *path, GError **error);
/* Unlocks what the configured @directory has led to, if it is locked. */
gboolean volume_locks_remove (const char *directory, GError **error);
/* Mounts an empty, read-only file system with the source @guard on @path, for the volume to be mounted on top. */
gboolean volume_locks_cover (const char *path, const char *guard, GError **error);
/* Renews the locks that @directories (nullable) still need, and removes all others, also below a mounted volume. */
gboolean volume_locks_keep (const char *const *directories, GError **error);
/* Gives the process @pid and its descendants a writable copy of each directory, unless another installer runs. */
gboolean volume_locks_admit_installer (int pid, GError **error);
gboolean volume_locks_dismiss_installer (int pid, GError **error);

G_END_DECLS
