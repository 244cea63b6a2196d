/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Keeps the WAL that absent replicas need. Every server does this for itself, so a change of the primary loses none. */

#include "postgresql-server.h"

/* @primary is NULL on the primary. */
gboolean postgresql_retention_update (PostgresqlServer *self, const char *primary, GError **error);
