/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-source.h"
#include "mount-table.h"

G_BEGIN_DECLS

/**
 * MountScope:
 *
 * The mounts through which a resource's file system can be used: its own, and the copies in any mount namespace.
 */
typedef struct _MountScope MountScope;

/**
 * MountCopy:
 * @pid: a process in the mount namespace of the copy
 * @target: the mount point in that namespace
 *
 * A copy of the mount that can be unmounted by its path.
 */
typedef struct
{
  pid_t pid;
  char *target;
} MountCopy;

MountScope *mount_scope_new (const char *mount_point, const MountSource *source, gboolean is_exclusive);
void mount_scope_free (MountScope *self);
void mount_scope_refresh (MountScope *self);
gboolean mount_scope_has_file (MountScope *self, const char *link);
gboolean mount_scope_has_superblock (MountScope *self, dev_t device);
GArray *mount_scope_get_copies (MountScope *self);
GArray *mount_scope_list_holders (MountScope *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (MountScope, mount_scope_free)

G_END_DECLS
