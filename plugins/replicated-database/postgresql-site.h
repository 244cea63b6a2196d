/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The site's configuration files. PostgreSQL applies no change at all while they have an error, so the last good
 * contents stand in for them. Otherwise a typing mistake would block every change of role. */

#include "postgresql-server.h"

/* The file to include. */
char *postgresql_site_dup_config (PostgresqlServer *self);
/* Checks the files, and chooses between them and the last good contents. */
void postgresql_site_check (PostgresqlServer *self);
/* Finds the addresses at which the site has the server listen, and its certificate. */
gboolean postgresql_site_read_network (PostgresqlServer *self, GError **error);
/* Whether ALTER SYSTEM has limited listen_addresses. That value stays, and only the command line overrides it. */
gboolean postgresql_site_has_altered_addresses (PostgresqlServer *self);
/* Asks the running server whether the files have changed, and saves them if they are good. */
void postgresql_site_review (PostgresqlServer *self);
/* Reloads the running server if its access rules or TLS files have changed. It ignores files with an error. */
void postgresql_site_follow_access (PostgresqlServer *self);
/* Reports a certificate of the server, or of its authority, that has expired or soon will. */
void postgresql_site_report_certificate (PostgresqlServer *self);
/* Writes external_pid_file if it is missing. */
void postgresql_site_restore_pid_file (PostgresqlServer *self);
