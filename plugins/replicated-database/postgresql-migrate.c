/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-run.h"
#include "postgresql-data.h"
#include "postgresql-migrate.h"
#include "replica-file.h"

gboolean
postgresql_migrate_rewind_flag (ReplicaServer *server, GError **error)
{
  g_autofree char *flag = g_strconcat (server->directory, ".rewinding", NULL);

  if (!g_file_test (flag, G_FILE_TEST_EXISTS))
    return TRUE;
  return replica_file_write (server->state_directory, POSTGRESQL_INCOMPLETE_FILE, "", server->uid, server->gid, error)
         && replica_server_call (server, server->user, CLUSTER_ARGV ("rm", "-f", "--", flag), error);
}

/* Those releases raised max_wal_senders, and stored no "clients". A replica cannot start below its primary's value. */
const char *
postgresql_migrate_get_senders (const char *record, const char *clients)
{
  return record != NULL && clients == NULL ? "max_wal_senders = 32\n" : NULL;
}
