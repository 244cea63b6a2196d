/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The site's systemd units: the distribution's service, and other managers of the database. */

#include "replica-server.h"

/* @pattern matches the units of other managers, as in a shell with braces. Returns a warning if one of them runs or
 * starts at boot, or NULL. */
char *site_units_describe_rivals (const char *pattern);
/* Refuses to take a running server away from a running manager, which would answer with a failover. A stopped server is
 * refused too if its directory has the manager's file @claim (nullable). */
gboolean site_units_check_rivals (ReplicaServer *server, const char *pattern, const char *claim, GError **error);
gboolean site_units_is_enabled (ReplicaServer *server, const char *unit);
/* Appends a word to a command line in a unit, which must have the prefix ":". */
void site_units_append_word (GString *text, const char *word);

/* These act on the distribution's service. */
gboolean site_units_disable (ReplicaServer *server, GError **error);
gboolean site_units_enable (ReplicaServer *server, GError **error);
/* Makes a start fail with the command to use instead, while a process runs that has @argument. Until the next boot. */
void site_units_guard (ReplicaServer *server, const char *argument);
/* Makes the service active for the running server, so that systemctl stops, reloads and restarts it. */
gboolean site_units_attach_server (ReplicaServer *server, GError **error);
