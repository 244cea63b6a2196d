/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The WAL that a rewind removes. It is kept in DATA.replaced-wal-SEGMENT, with a list of its commits. */

#include "postgresql-server.h"

/* The driver's keep_log. */
gboolean postgresql_diverged_keep (ReplicaServer *server, guint64 from, guint64 to, GError **error);
/* Shows these directories, and reports a problem while one of them has commits. */
void postgresql_diverged_report (ReplicaServer *server);
