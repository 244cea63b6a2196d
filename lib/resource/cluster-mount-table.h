/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gunixmounts.h>

G_BEGIN_DECLS

gboolean cluster_mount_is_remote (GUnixMountEntry *mount);
gboolean cluster_mount_is_system (const char *mount_point);
gboolean cluster_mount_is_made_at_boot (const char *mount_point);
GUnixMountEntry *cluster_mount_find (GList *mounts, const char *path);
gboolean cluster_mount_is_own_disk (GUnixMountEntry *mount);

G_END_DECLS
