/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Finds server processes by their working directory, which is the data directory, whoever has started them. */

#include "replica-server.h"

/* Whether such a process exists. With @title, its command line must contain that text. */
gboolean replica_stray_exists (ReplicaServer *server, const char *title);
/* The PIDs of these processes, as text -> their command lines. */
GHashTable *replica_stray_list_titles (ReplicaServer *server, const char *title);
/* Whether one of them was started by another resource of the cluster. */
gboolean replica_stray_has_other_owner (ReplicaServer *server);
/* Stops the distribution's service and any other such server cleanly. After @grace_ms it aborts the server, if the
 * driver allows that. The module's own server must not be running. */
gboolean replica_stray_stop (ReplicaServer *server, guint grace_ms, GCancellable *cancellable, GError **error);
