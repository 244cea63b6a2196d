/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <sys/types.h>

G_BEGIN_DECLS

/**
 * MountSockets:
 *
 * The Unix sockets that are bound to a file, in any network namespace. Such a socket keeps the file system of that file
 * busy.
 */
typedef struct _MountSockets MountSockets;

MountSockets *mount_sockets_new (void);
void mount_sockets_free (MountSockets *self);
int mount_sockets_open_file (MountSockets *self, pid_t pid, int fd, const char *inode);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (MountSockets, mount_sockets_free)

G_END_DECLS
