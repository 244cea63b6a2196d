/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Disk space, and the data that was set aside. */

#include "replica-server.h"

/* What is known about data that was set aside. */
typedef enum
{
  REPLICA_LEFTOVER_EMPTY, /* only an empty installation */
  REPLICA_LEFTOVER_LOST,  /* it has acknowledged commits that the primary lacks */
} ReplicaLeftover;

/* What is appended to a path that is set aside now, such as .replaced-20260131-120000. */
char *replica_storage_dup_suffix (ReplicaServer *server);
/* The paths that were set aside and still exist. */
GPtrArray *replica_storage_list_set_aside (ReplicaServer *server);
/* The bytes that @path occupies, or 0. */
guint64 replica_storage_measure (ReplicaServer *server, const char *path);
gboolean replica_storage_is_mount_point (const char *path);
/* Fails if a part of the data belongs on a file system from /etc/fstab that is not mounted. */
gboolean replica_storage_check_mounted (ReplicaServer *server, GError **error);
/* Fails with G_IO_ERROR_NO_SPACE if the file system of @path has less than @needed bytes free. */
gboolean replica_storage_check_room (const char *path, guint64 needed, GError **error);
/* Likewise, but leaves a reserve on a file system that does not belong to the database, such as the node's own. */
gboolean replica_storage_check_spare_room (const char *path, guint64 needed, GError **error);
/* G_MAXUINT64 if it is unknown. */
guint64 replica_storage_get_free_bytes (const char *path);
/* Reports a problem while the file system of one of the @places is nearly full. */
void replica_storage_report_space (ReplicaServer *server, GPtrArray *places);
/* Deletes a directory that the module has made next to a place, if it exists. */
void replica_storage_delete (ReplicaServer *server, const char *path);
/* FALSE if a file system with a part of the data is read-only or has shut down. */
gboolean replica_storage_is_writable (ReplicaServer *server);
/* Records the @kind of whatever was set aside since @known was listed. */
void replica_storage_mark (ReplicaServer *server, GPtrArray *known, ReplicaLeftover kind);
gboolean replica_storage_is_marked (ReplicaServer *server, const char *path, ReplicaLeftover kind);
/* Whether an operator should look at a path that was set aside. */
gboolean replica_storage_needs_attention (ReplicaServer *server, const char *path);
