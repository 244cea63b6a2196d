/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "mount-table.h"
#include "volume-site.h"

G_BEGIN_DECLS

/* The private mount of a volume's whole file system. README.md describes its layout. */

#define VOLUME_ROOTS "/run/cluster-volumes"
#define VOLUME_ROOT_DATA "data"
#define VOLUME_ROOT_INCOMING "incoming"
#define VOLUME_ROOT_STAMPS "stamps"
#define VOLUME_ROOT_LAST_NODE "last-node"
#define VOLUME_ROOT_SOURCES "sources"
#define VOLUME_BYTES_PER_INODE 8192
/* With the ID, the source of the read-only mount below each directory */
#define VOLUME_GUARD_PREFIX "cluster-volume-"

/* The path of the root, of its entry @name, or of @key in that. Either may be NULL. */
char *volume_root_build_path (const VolumeSite *site, const char *name, const char *key);
/* The size that the file system should have, as an argument for mkfs and resize2fs */
char *volume_root_measure (const VolumeSite *site, GError **error);
/* Makes a new file system, unless this one has been in use or, with @keeps_copy, holds a complete pass. */
gboolean volume_root_format (const VolumeSite *site, gboolean keeps_copy, GError **error);
gboolean volume_root_mount (const VolumeSite *site, GError **error);
/* Removes every mount of the device, in all namespaces. */
gboolean volume_root_unmount (const VolumeSite *site, gboolean is_final, GError **error);
/* The device's number, from before the mount until its release. Otherwise 0: the device may be someone else's. */
dev_t volume_root_get_device (const VolumeSite *site);
/* Returns NULL if it is not mounted. */
MountEntry *volume_root_find (const VolumeSite *site);
/* The ID of the mounted file system, which ext4 derives from its UUID */
guint64 volume_root_get_serial (const VolumeSite *site);
/* Returns the sorted keys of the imported directories. */
GPtrArray *volume_root_list_keys (const VolumeSite *site, GError **error);
/* Whether the ext4 of @path has been shut down. For the root, this needs no I/O. */
gboolean volume_root_is_shut_down (const char *path);
/* Whether @path is on the volume, or would be if it were created. */
gboolean volume_root_contains (const VolumeSite *site, const char *path);

G_END_DECLS
