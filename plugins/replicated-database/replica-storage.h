/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Disk space, and the data that was set aside. */

#include "replica-server.h"

/* What is appended to a path that is set aside now, such as .replaced-20260131-120000. */
char *replica_storage_dup_suffix (ReplicaServer *server);
/* The paths that were set aside and still exist. */
GPtrArray *replica_storage_list_set_aside (ReplicaServer *server);
/* The bytes that @path occupies, or 0. */
guint64 replica_storage_measure (ReplicaServer *server, const char *path);
gboolean replica_storage_is_mount_point (const char *path);
/* Fails with G_IO_ERROR_NO_SPACE if the file system of @path has less than @needed bytes free. */
gboolean replica_storage_check_room (const char *path, guint64 needed, GError **error);
/* G_MAXUINT64 if it is unknown. */
guint64 replica_storage_get_free_bytes (const char *path);
/* Reports a problem while the file system of one of the @places is nearly full. */
void replica_storage_report_space (ReplicaServer *server, GPtrArray *places);
/* Deletes a directory that the module has made next to a place, if it exists. */
void replica_storage_delete (ReplicaServer *server, const char *path);
/* FALSE if a file system with a part of the data is read-only or has shut down. */
gboolean replica_storage_is_writable (ReplicaServer *server);
/* Records that whatever was set aside since @known was listed is only an empty installation. */
void replica_storage_mark_empty (ReplicaServer *server, GPtrArray *known);
gboolean replica_storage_is_marked_empty (ReplicaServer *server, const char *path);
