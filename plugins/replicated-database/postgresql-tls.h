/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The certificate of a server whose site has none. Channel binding proves the server's identity with the password, so
 * nobody needs to verify it. */

#include "postgresql-files.h"
#include "postgresql-server.h"

/* Whether the server uses the cluster's certificate. @files must have all settings, and @self the data directory. */
gboolean postgresql_tls_needs_certificate (PostgresqlServer *self, const PostgresqlFiles *files);
/* Decides that, and creates the certificate if it is needed and missing. */
gboolean postgresql_tls_prepare (PostgresqlServer *self, const PostgresqlFiles *files, GError **error);
/* Appends the settings that choose the cluster's certificate, if the server uses it. */
void postgresql_tls_append (PostgresqlServer *self, GString *text);
