/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Whether @path is a block device that holds nothing and that nothing uses. Sets @size in bytes. */
gboolean volume_disk_check_empty (const char *path, guint64 *size, GError **error);
/* The logical sector size of a block device in bytes, or 0. */
guint volume_disk_get_sector_size (const char *path);

/* A descriptor that holds an exclusive flock(2), or -1. */
typedef int VolumeLock;

/* Waits for the lock. @flags are added to those of open(2). */
VolumeLock volume_lock_take (const char *path, int flags, GError **error);
void volume_lock_release (VolumeLock lock);
G_DEFINE_AUTO_CLEANUP_FREE_FUNC (VolumeLock, volume_lock_release, -1)

G_END_DECLS
