/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-lookup.h"
#include "postgresql-access.h"
#include "postgresql-clients.h"
#include "postgresql-rules.h"
#include "replica-file.h"
#include "site-network.h"

/* pg_rewind needs the functions and a checkpoint, and an election needs the statistics. */
#define ROLE_SQL                                                                                                       \
  "DO $$BEGIN IF to_regrole('" REPLICA_USER "') IS NULL THEN CREATE ROLE " REPLICA_USER "; END IF; END$$; "            \
  "ALTER ROLE " REPLICA_USER " LOGIN REPLICATION CONNECTION LIMIT -1 VALID UNTIL 'infinity' PASSWORD '%s'; "           \
  "GRANT CONNECT ON DATABASE postgres TO " REPLICA_USER "; "                                                           \
  "GRANT pg_read_all_stats, pg_checkpoint TO " REPLICA_USER "; "                                                       \
  "GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), "                         \
  "pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) TO " REPLICA_USER

/* For a copy with another collation. */
#define CLOSED_LINES                                                                                                   \
  "local all postgres peer" POSTGRESQL_MARK "\nlocal all all reject" POSTGRESQL_MARK                                   \
  "\nhost all all all reject" POSTGRESQL_MARK "\n"

static void
append_nodes (PostgresqlServer *self, GString *text)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (self->base.resource, CLUSTER_NODES_ALL);

  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (self->base.resource, nodes[i]);

      /* The file must not change when a network fails. */
      qsort (addresses, g_strv_length (addresses), sizeof *addresses, cluster_compare_strings);
      for (char **address = addresses; *address != NULL; address++)
        if (g_hostname_is_ip_address (*address))
          g_string_append_printf (text,
                                  "%s replication,postgres " REPLICA_USER " %s/%d scram-sha-256" POSTGRESQL_MARK "\n",
                                  postgresql_server_requires_tls (self) ? "hostssl" : "host", *address,
                                  strchr (*address, ':') != NULL ? 128 : 32);
    }
  g_string_append (text, "host replication,all " REPLICA_USER " all reject" POSTGRESQL_MARK "\n");
}

/* The first matching line counts. The replication user comes first, so that no other line can weaken or block it.
 * AccessRules precedes the node's own lines, and Clients comes last. */
static char *
format_hba (PostgresqlServer *self, const char *old)
{
  g_auto (GStrv) clients = cluster_resource_dup_strv (self->base.resource, "Clients");
  g_auto (GStrv) rules = cluster_resource_dup_strv (self->base.resource, "AccessRules");
  g_auto (GStrv) lines = g_strsplit (old, "\n", -1);
  GString *text =
    g_string_new (self->needs_peer_line || strstr (old, POSTGRESQL_PEER_LINE) != NULL ? POSTGRESQL_PEER_LINE : "");

  append_nodes (self, text);
  if (self->compared_libraries != NULL ? self->difference != NULL : strstr (old, CLOSED_LINES) != NULL)
    g_string_append (text, CLOSED_LINES);
  for (guint i = 0; rules != NULL && rules[i] != NULL; i++)
    if (postgresql_rules_check (rules[i], NULL))
      g_string_append_printf (text, "%s" POSTGRESQL_MARK "\n", rules[i]);
  for (guint i = 0; lines[i] != NULL; i++)
    if (strstr (lines[i], POSTGRESQL_MARK) == NULL && (lines[i + 1] != NULL || *lines[i] != '\0'))
      g_string_append_printf (text, "%s\n", lines[i]);
  for (guint i = 0; clients != NULL && clients[i] != NULL; i++)
    if (postgresql_access_is_network (clients[i]))
      g_string_append_printf (text, "host all all %s scram-sha-256" POSTGRESQL_MARK "\n", clients[i]);
  postgresql_clients_append (self, old, text);
  return g_string_free (text, FALSE);
}

gboolean
postgresql_access_is_client (const char *client)
{
  g_autoptr (GInetAddressMask) mask =
    strchr (client, '/') != NULL ? g_inet_address_mask_new_from_string (client, NULL) : NULL;

  return mask != NULL || g_strv_contains (CLUSTER_ARGV ("auto", "samenet", "samehost", "all", "none"), client);
}

gboolean
postgresql_access_is_network (const char *client)
{
  return postgresql_access_is_client (client) && !g_str_equal (client, "auto") && !g_str_equal (client, "none");
}

gboolean
postgresql_access_needs_subnet (const PostgresqlFiles *files)
{
  gboolean has_rules = files->access_error != NULL;

  for (guint i = 0; i < files->files->len; i++)
    {
      const PostgresqlFile *file = files->files->pdata[i];

      has_rules |= file->kind == POSTGRESQL_FILE_ACCESS && postgresql_rules_admit_network (file->text);
    }
  return !has_rules;
}

gboolean
postgresql_access_has_unused_rules (const PostgresqlFiles *files)
{
  g_auto (GStrv) names = g_strsplit_set (postgresql_files_get (files, "listen_addresses", "localhost"), ", \t\"", -1);
  g_auto (GStrv) addresses = site_network_resolve ((const char *const *) names);

  for (guint i = 0; addresses[i] != NULL; i++)
    if (!g_str_has_prefix (addresses[i], "127.") && !g_str_equal (addresses[i], "::1"))
      return FALSE;
  return files->access_error == NULL && !postgresql_access_needs_subnet (files);
}

gboolean
postgresql_access_write_password (PostgresqlServer *self, GError **error)
{
  g_autofree char *password = cluster_resource_dup_string (self->base.resource, "ReplicationPassword");
  g_autoptr (GString) line = g_string_new (password);

  if (g_strcmp0 (password, self->written_password) == 0)
    return TRUE;
  g_string_replace (line, "\\", "\\\\", 0);
  g_string_replace (line, ":", "\\:", 0);
  g_string_prepend (line, "*:*:*:" REPLICA_USER ":");
  g_string_append_c (line, '\n');
  if (!replica_file_write (self->base.run_directory, "pgpass", line->str, self->base.uid, self->base.gid, error))
    return FALSE;
  g_free (self->written_password);
  self->written_password = g_steal_pointer (&password);
  return TRUE;
}

/* A file that cannot be updated must not stop a failover, so this only logs. Returns whether the file has changed. */
gboolean
postgresql_access_update_hba (PostgresqlServer *self)
{
  g_autofree char *directory = g_path_get_dirname (self->hba_file);
  g_autofree char *name = g_path_get_basename (self->hba_file);
  g_autoptr (GError) error = NULL;
  g_autofree char *old = replica_file_read (directory, name, self->base.uid, &error);
  g_autofree char *text = old != NULL ? format_hba (self, old) : NULL;

  /* An editor may have emptied the file to write it again. */
  if (old != NULL && (*old == '\0' || g_str_equal (old, text)))
    return FALSE;
  if (old != NULL && replica_file_write (directory, name, text, self->base.uid, self->base.gid, &error))
    return TRUE;
  if (self->base.process == NULL)
    cluster_resource_log (self->base.resource, G_LOG_LEVEL_WARNING, "%s", error->message);
  return FALSE;
}

/* Only the hash of the password reaches the server. */
gboolean
postgresql_access_update_role (PostgresqlServer *self, GError **error)
{
  g_autoptr (PGresult) role = postgresql_server_query (
    self, NULL,
    "SELECT (SELECT rolpassword FROM pg_authid WHERE rolname = '" REPLICA_USER "' AND rolcanlogin AND rolreplication "
    "AND rolconnlimit < 0 AND rolvaliduntil = 'infinity' AND has_database_privilege(oid, 'postgres', 'CONNECT'))",
    error);
  g_autoptr (PGconn) connection = NULL;
  g_autofree char *sql = NULL;

  if (role == NULL
      || (g_strcmp0 (self->role_password, self->written_password) == 0
          && g_strcmp0 (self->role_hash, PQgetvalue (role, 0, 0)) == 0))
    return role != NULL;
  connection = postgresql_server_connect (self, NULL, error);
  if (connection == NULL)
    return FALSE;
  g_free (self->role_password);
  g_free (self->role_hash);
  self->role_password = g_strdup (self->written_password);
  self->role_hash = PQencryptPasswordConn (connection, self->role_password, REPLICA_USER, "scram-sha-256");
  if (self->role_hash == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                           _ ("Cannot compute the hash of the replication password"));
      return FALSE;
    }
  sql = g_strdup_printf (ROLE_SQL, self->role_hash);
  return postgresql_server_execute (self, NULL, sql, error);
}
