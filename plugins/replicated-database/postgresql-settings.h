/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Who decides each of PostgreSQL's settings: the cluster, the property Settings, or the site's files. */

#include "postgresql-files.h"
#include "postgresql-server.h"

/* In the run directory: the site's settings when they last had no error. */
#define POSTGRESQL_SAVED_FILE "last-good.conf"
/* In conf.d. */
#define POSTGRESQL_SHARED_FILE "cluster-server.conf"
#define POSTGRESQL_DEFAULT_KEEP_SIZE "wal_keep_size = 1GB\n"

/* Returns the property Settings, an a{ss}, with the values that the server gets. */
GVariant *postgresql_settings_dup_property (ClusterResource *resource);
void postgresql_settings_append_property (ClusterResource *resource, GString *text);
/* The property Settings overrides all files. */
void postgresql_settings_add_property (ClusterResource *resource, PostgresqlFiles *files);
/* Appends a line to a configuration file. */
void postgresql_settings_append (GString *text, const char *name, const char *value);
/* Appends every setting that overrides the site's files and does not depend on the other nodes. */
void postgresql_settings_append_overrides (PostgresqlServer *self, GString *text);
/* Appends those of the cluster's own values that differ from the @site's in every role. */
void postgresql_settings_append_changes (GString *text, const PostgresqlFiles *site, gboolean is_synchronous);
/* Appends the addresses and the certificate, for a server that the cluster does not start. */
void postgresql_settings_append_network (PostgresqlServer *self, GString *text);
/* The value of max_wal_senders. Every standby needs as much, so it rises only if it must. */
guint postgresql_settings_count_senders (guint configured, guint n_copies);
/* Copies the property Settings and the cluster's defaults into Debian's conf.d, for a server that is started by hand.
 */
void postgresql_settings_share (PostgresqlServer *self);
/* Checks the property Settings, with this node's PostgreSQL if @version is not 0. */
gboolean postgresql_settings_check (GVariant *written, guint version, GError **error);
