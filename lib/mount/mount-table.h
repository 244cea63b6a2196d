/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <sys/types.h>

G_BEGIN_DECLS

#define MOUNT_OWN_PROCESS "/proc/self"
#define MOUNT_ANY_PARENT (-1)

/**
 * MountEntry:
 * @id: the kernel's number of the mount, unique across namespaces
 * @parent_id: the mount that it is mounted on
 * @device: number of the block device, as the kernel shows it
 * @source: what is mounted
 * @root: the directory of the file system that is visible at @target
 * @target: where
 * @type: file system type
 * @is_read_only: whether nothing can be written there, by option or because of an error
 * @is_synchronous: whether it has the option `sync`
 * @is_shut_down: whether the kernel has given the file system up
 *
 * One line of /proc/self/mountinfo.
 */
typedef struct
{
  int id;
  int parent_id;
  dev_t device;
  char *source;
  char *root;
  char *target;
  char *type;
  gboolean is_read_only;
  gboolean is_synchronous;
  gboolean is_shut_down;
} MountEntry;

MountEntry *mount_table_find_target (const char        *target);
MountEntry *mount_table_find_source (const char        *source);
GPtrArray  *mount_table_read        (const char        *process);
MountEntry *mount_table_get_own     (GPtrArray         *table,
                                     const char        *target,
                                     const char        *source,
                                     gboolean           is_block);
MountEntry *mount_table_get_cover   (GPtrArray         *table,
                                     const MountEntry  *entry);
MountEntry *mount_table_get_below   (GPtrArray         *table,
                                     const char        *directory,
                                     int                parent_id);
gboolean    mount_path_is_within    (const char        *path,
                                     const char        *directory);
gboolean    mount_entry_is_of       (const MountEntry  *entry,
                                     const char        *source);
void        mount_entry_free        (MountEntry        *entry);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (MountEntry, mount_entry_free)

G_END_DECLS
