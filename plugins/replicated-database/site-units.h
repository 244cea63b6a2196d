/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The site's systemd units: the distribution's service, and other managers of the database. */

#include "replica-server.h"

/* @pattern matches the units of other managers, as in a shell with braces. Returns a warning if one of them runs or
 * starts at boot, or NULL. */
char *site_units_describe_rivals (const char *pattern);
/* Refuses to take a running server away from a running manager, which would answer with a failover. */
gboolean site_units_check_rivals (ReplicaServer *server, const char *pattern, GError **error);
gboolean site_units_is_enabled (ReplicaServer *server, const char *unit);

/* These act on the distribution's service. */
gboolean site_units_disable (ReplicaServer *server, GError **error);
gboolean site_units_enable (ReplicaServer *server, GError **error);
/* Until the next boot, a start of the service first stops the running server cleanly. Otherwise it would fail. */
gboolean site_units_prepare_successor (ReplicaServer *server, GError **error);
