/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The file that stands in for a disk on a node without a pool, and its loop device. Sizes are in bytes. */

#define VOLUME_POOL_DIRECTORY "/var/lib/cluster-pool"
#define VOLUME_POOL_FILE VOLUME_POOL_DIRECTORY "/pool.img"

typedef struct
{
  guint64 size;      /* of the file; 0 if there is none */
  guint64 available; /* in its file system */
  guint64 spare;     /* the part of that which the file must leave */
  guint sector_size;
} VolumeFileRoom;

/* The space that the file leaves free in a file system of @total bytes */
guint64 volume_pool_file_get_spare (guint64 total);
/* Fails if the file system is unsuitable. Neither @path nor its directory has to exist. */
gboolean volume_pool_file_measure (const char *path, VolumeFileRoom *room, GError **error);
/* Sets @device to the file's loop device, or to NULL if there is no file. It never creates the file. */
gboolean volume_pool_file_attach (const char *path, char **device, GError **error);
/* Returns a command line that does the same in a systemd unit, without the cluster. */
char *volume_pool_file_build_command (const char *path);
/* Creates or enlarges the file, and returns its loop device. */
char *volume_pool_file_grow (const char *path, guint64 size, GError **error);
gboolean volume_pool_file_remove (const char *path, const char *device, GError **error);
gboolean volume_pool_file_detach (const char *device, GError **error);
/* Whether @device is a loop device whose file has been deleted. */
gboolean volume_pool_file_is_unlinked (const char *device);
/* Whether the DRBD device @device is on a file that has been deleted while it was attached. */
gboolean volume_pool_file_is_deleted (const char *device);

G_END_DECLS
