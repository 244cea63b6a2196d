/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "postgresql-server.h"

#define VERSION_MAX 99
/* An application_name has at most 63 bytes. */
#define NODE_NAME_MAX 40
#define COMMON_OPTIONS "dbname=postgres gssencmode=disable client_encoding=UTF8"
/* The module's own statements must not wait for replicas, or depend on the defaults of the database. */
#define LOCAL_OPTIONS                                                                                                  \
  "-c synchronous_commit=local -c search_path=pg_catalog -c statement_timeout=0 -c log_statement=none "                \
  "-c log_min_duration_statement=-1 -c default_transaction_read_only=off"

static char *
read_setting (PostgresqlServer *self, const char *name, GError **error)
{
  g_autofree char *program = postgresql_server_get_program (self, "postgres");
  g_autofree char *option = g_strconcat ("--config-file=", self->own_config, NULL);
  char *value =
    replica_server_run (&self->base, self->base.user, REPLICA_ARGV (program, "-C", name, option), NULL, error);

  return value != NULL ? g_strstrip (value) : NULL;
}

static gboolean
try_version (PostgresqlServer *self, guint version, const char *name)
{
  g_free (self->programs);
  g_free (self->own_config);
  self->programs = g_strdup_printf ("/usr/lib/postgresql/%u/bin", version);
  self->own_config = g_strdup_printf ("/etc/postgresql/%u/%s/postgresql.conf", version, name);
  return g_file_test (self->own_config, G_FILE_TEST_EXISTS);
}

/* Guessing between two versions could start the wrong data after an upgrade. */
static gboolean
find_version (PostgresqlServer *self, guint *version, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (self->base.resource, "Instance");
  guint wanted = (guint) cluster_resource_get_integer (self->base.resource, "Version");
  guint count = 0;

  for (guint i = POSTGRESQL_VERSION_MIN; i <= VERSION_MAX; i++)
    if ((wanted == 0 || wanted == i) && try_version (self, i, name))
      {
        *version = i;
        count++;
      }
  if (count == 0)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
      _("PostgreSQL instance “%s” was not found in /etc/postgresql, or its version is wrong. Install PostgreSQL %d or later, or create the instance with pg_createcluster"),
        name, POSTGRESQL_VERSION_MIN);
  else if (count > 1)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("Several versions of PostgreSQL have an instance “%s”. Choose one with the property Version"),
                    name);
  return count == 1 && try_version (self, *version, name);
}

static PGconn *
connect_to (PostgresqlServer *self, const char *node, guint timeout_ms, GCancellable *cancellable, GError **error)
{
  g_autofree char *conninfo = NULL;

  if (node == NULL)
    {
      conninfo = g_strdup_printf ("host='%s' port=%s user=postgres application_name=cluster-server " COMMON_OPTIONS
                                  " options='" LOCAL_OPTIONS "'",
                                  self->socket_directory, self->port);
      return postgresql_link_open (conninfo, self->base.uid, timeout_ms, cancellable, error);
    }
  conninfo = postgresql_server_dup_conninfo (self, node, error);
  return conninfo != NULL ? postgresql_link_open (conninfo, geteuid (), timeout_ms, cancellable, error) : NULL;
}

static PGresult *
query (PostgresqlServer *self, const char *node, const char *sql, gboolean is_long, GError **error)
{
  GCancellable *cancellable = node != NULL || is_long ? self->base.hurry : self->base.ending;
  guint timeout_ms = node != NULL ? REPLICA_PEER_TIMEOUT_MS : REPLICA_LOCAL_TIMEOUT_MS;
  const char *key = node != NULL ? node : "";
  PGconn *connection = g_hash_table_lookup (self->connections, key);
  PGresult *result;

  if (g_cancellable_set_error_if_cancelled (cancellable, error))
    return NULL;
  /* A server that has closed the connection leaves a message and then the end of the stream. */
  if (connection == NULL || !PQconsumeInput (connection) || !PQconsumeInput (connection))
    {
      g_hash_table_remove (self->connections, key);
      connection = connect_to (self, node, timeout_ms, cancellable, error);
      if (connection == NULL)
        return NULL;
      g_hash_table_insert (self->connections, g_strdup (key), connection);
    }
  result = postgresql_link_query (connection, sql, is_long ? POSTGRESQL_NO_TIMEOUT : timeout_ms, cancellable, error);
  if (result == NULL)
    g_hash_table_remove (self->connections, key);
  return result;
}

gboolean
postgresql_server_find (PostgresqlServer *self, guint *version, GError **error)
{
  const struct
  {
    const char *name;
    char **value;
  } settings[] = {
    { "data_directory", &self->base.directory },
    { "hba_file", &self->hba_file },
    { "ident_file", &self->ident_file },
    { "port", &self->port },
    { "unix_socket_directories", &self->socket_directory },
  };

  if (!find_version (self, version, error))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (settings); i++)
    {
      char *value = read_setting (self, settings[i].name, error);

      *settings[i].value = value;
      if (value == NULL)
        return FALSE;
      if (*value == '\0' || strpbrk (value, "'\\\n") != NULL)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("%s in %s is empty or contains a quote or a backslash"), settings[i].name, self->own_config);
          return FALSE;
        }
    }
  self->socket_directory[strcspn (self->socket_directory, ",")] = '\0';
  return TRUE;
}

char *
postgresql_server_get_program (PostgresqlServer *self, const char *name)
{
  return g_build_filename (self->programs, name, NULL);
}

char *
postgresql_server_get_config (PostgresqlServer *self)
{
  return g_build_filename (self->base.run_directory, "postgresql.conf", NULL);
}

char *
postgresql_server_dup_conninfo (PostgresqlServer *self, const char *node, GError **error)
{
  g_autofree char *address = replica_server_dup_address (&self->base, node, error);

  if (address == NULL)
    return NULL;
  return g_strdup_printf ("host=%s port=%s user=" REPLICA_USER
                          " passfile=%s/pgpass connect_timeout=5 keepalives_idle=10 "
                          "keepalives_interval=5 keepalives_count=2 " COMMON_OPTIONS,
                          address, self->port, self->base.run_directory);
}

char *
postgresql_server_name_standby (PostgresqlServer *self, const char *node)
{
  gsize length = strspn (node, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_.");
  g_autofree char *name = node[length] == '\0' && length <= NODE_NAME_MAX
                            ? g_strdup (node)
                            : g_compute_checksum_for_string (G_CHECKSUM_SHA1, node, -1);

  return g_strdup_printf ("%s/%" G_GUINT64_FORMAT, name, self->base.marker.generation);
}

PGresult *
postgresql_server_query (PostgresqlServer *self, const char *node, const char *sql, GError **error)
{
  return query (self, node, sql, FALSE, error);
}

gboolean
postgresql_server_execute (PostgresqlServer *self, const char *node, const char *sql, GError **error)
{
  g_autoptr (PGresult) result = query (self, node, sql, FALSE, error);

  return result != NULL;
}

gboolean
postgresql_server_ask (PostgresqlServer *self, const char *node, const char *sql, gboolean *answer, GError **error)
{
  g_autoptr (PGresult) result = query (self, node, sql, FALSE, error);

  *answer = result != NULL && g_strcmp0 (PQgetvalue (result, 0, 0), "t") == 0;
  return result != NULL;
}

gboolean
postgresql_server_checkpoint (PostgresqlServer *self, const char *node, GError **error)
{
  g_autoptr (PGresult) result = query (self, node, "CHECKPOINT", TRUE, error);

  return result != NULL;
}

char *
postgresql_server_find_control_value (const char *output, const char *label)
{
  const char *value = output != NULL ? strstr (output, label) : NULL;

  if (value == NULL)
    return NULL;
  value += strlen (label);
  return g_strstrip (g_strndup (value, strcspn (value, "\n")));
}

char *
postgresql_server_read_control (PostgresqlServer *self, GError **error)
{
  g_autofree char *program = postgresql_server_get_program (self, "pg_controldata");

  return replica_server_run (&self->base, self->base.user, REPLICA_ARGV (program, "-D", self->base.directory), NULL,
                             error);
}
