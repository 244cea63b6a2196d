/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/*
 * The system bus delivers the service's signals only to root and to the cluster's groups. Other callers that polkit
 * allows to view the cluster get each signal wrapped in this one, at the same object path. See docs/dbus.md.
 */
#define CLUSTER_RELAY_INTERFACE "org.cluster.Relay"
#define CLUSTER_RELAY_SIGNAL "Signal"
#define CLUSTER_RELAY_TYPE "(ssv)"

void cluster_relay_accept (GDBusConnection *connection);

G_END_DECLS
