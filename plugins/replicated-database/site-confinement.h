/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Runs a server with the restrictions that it had before the takeover: the addresses in `served`, and the sandbox and
 * limits of the distribution's service. If that service has any, systemd runs the server in a unit that is made from
 * it. The unit belongs to the resource's process tree, and ends with the resource monitor. */

#include "replica-server.h"
#include "site-notes.h"

/* For the driver's locate: reads the service. Refuses a takeover that would lose one of its restrictions. */
gboolean site_confinement_load (ReplicaServer *server, GError **error);
/* In place of replica_server_spawn(). Returns when the server listens or has exited. */
gboolean site_confinement_spawn (ReplicaServer *server, ClusterProcessOptions options, GError **error);
/* Follows the addresses of the nodes and the virtual ones. Call it regularly. */
void site_confinement_update (ReplicaServer *server);
/* For a hand-back: lets the server's unit, if it has one, outlive the resource. */
void site_confinement_release (ReplicaServer *server);
/* What a takeover does with the settings of @unit, which may be empty. */
void site_confinement_describe (const char *unit, const char *user, SiteNotes *notes);
