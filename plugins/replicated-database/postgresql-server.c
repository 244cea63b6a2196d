/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "postgresql-server.h"
#include "replica-file.h"

/* An application_name has at most 63 bytes. */
#define NODE_NAME_MAX 40
#define COMMON_OPTIONS "dbname=postgres gssencmode=disable client_encoding=UTF8"
/* The module's own statements must not wait for replicas, or depend on the defaults of the database. */
#define SESSION_OPTIONS                                                                                                \
  "-c synchronous_commit=local -c search_path=pg_catalog -c statement_timeout=0 -c lock_timeout=0 -c jit=off "         \
  "-c idle_session_timeout=0 -c default_transaction_read_only=off "                                                    \
  "-c default_transaction_isolation=read\\\\ committed"
#define SUPERUSER_OPTIONS " -c log_statement=none -c log_min_duration_statement=-1 -c log_duration=off -c role=none"

/* Debian's file has lines such as NAME = 'value'. */
static char **
read_environment (PostgresqlServer *self)
{
  g_autofree char *directory = g_path_get_dirname (self->own_config);
  g_autofree char *text = replica_file_read (directory, "environment", self->base.uid, NULL);
  g_autoptr (GRegex) regex = g_regex_new ("^\\h*([A-Za-z_]\\w*)\\h*=\\h*(?|'((?:[^'\\n]|'')*)'|([^\\s#]+))",
                                          G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr (GMatchInfo) match = NULL;

  for (g_regex_match (regex, text != NULL ? text : "", 0, &match); g_match_info_matches (match);
       g_match_info_next (match, NULL))
    {
      g_autofree char *quoted = g_match_info_expand_references (match, "\\1=\\2", NULL);
      g_autoptr (GString) entry = g_string_new (quoted);

      g_string_replace (entry, "''", "'", 0);
      g_strv_builder_add (builder, entry->str);
    }
  return g_strv_builder_end (builder);
}

static void
append_parameter (GString *conninfo, const char *name, const char *value)
{
  g_autoptr (GString) escaped = g_string_new (value);

  g_string_replace (escaped, "\\", "\\\\", 0);
  g_string_replace (escaped, "'", "\\'", 0);
  g_string_append_printf (conninfo, " %s='%s'", name, escaped->str);
}

static const char *
get_session_options (PostgresqlServer *self)
{
  return self->version >= 17 ? SESSION_OPTIONS " -c transaction_timeout=0" : SESSION_OPTIONS;
}

/* Commits must not wait for a dead replica. Other receivers of WAL keep the site's timeout. */
static void
append_sender_timeout (PostgresqlServer *self, GString *options)
{
  g_autoptr (GVariant) settings = cluster_resource_get_property (self->base.resource, "Settings");
  const char *name;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, settings); g_variant_iter_next (&iter, "{&s&s}", &name, NULL);)
    if (g_ascii_strcasecmp (name, "wal_sender_timeout") == 0)
      return;
  g_string_append_printf (options, " -c wal_sender_timeout=%u",
                          (guint) cluster_resource_get_integer (self->base.resource, "ReplicaTimeoutMs"));
}

/* A server that still runs with the module of an earlier release may have TLS turned off. */
static char *
dup_tls_mode (PostgresqlServer *self, const char *node)
{
  if (self->tls_nodes != NULL && !g_hash_table_contains (self->tls_nodes, node)
      && !cluster_resource_is_set (self->base.resource, "ReplicationTls"))
    return g_strdup ("prefer");
  return cluster_resource_dup_string (self->base.resource, "ReplicationTls");
}

/* A WAL sender also answers queries, and does not count against max_connections. */
static PGconn *
connect_to (PostgresqlServer *self, const char *node, GCancellable *cancellable, gboolean *is_sender, GError **error)
{
  guint timeout_ms = node != NULL ? REPLICA_PEER_TIMEOUT_MS : REPLICA_LOCAL_TIMEOUT_MS;
  uid_t uid = self->base.uid;
  g_autoptr (GError) problem = NULL;
  g_autofree char *conninfo = NULL;
  g_autofree char *fallback = NULL;
  PGconn *connection;

  if (node != NULL)
    conninfo = postgresql_server_dup_conninfo (self, node, error);
  else
    conninfo = g_strdup_printf ("host='%s' port=%u user=postgres application_name=cluster-server " COMMON_OPTIONS
                                " options='%s" SUPERUSER_OPTIONS "'",
                                self->socket_directory, self->base.port, get_session_options (self));
  if (conninfo == NULL)
    return NULL;
  connection = postgresql_link_open (conninfo, uid, timeout_ms, cancellable, &problem);
  *is_sender = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_BUSY);
  fallback = g_strconcat (conninfo, " replication=database", NULL);
  if (*is_sender)
    return postgresql_link_open (fallback, uid, timeout_ms, cancellable, error);
  self->needs_peer_line |= node == NULL && g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED);
  if (problem != NULL)
    g_propagate_error (error, g_steal_pointer (&problem));
  return connection;
}

/* A connection through a network that has failed would only time out. */
static gboolean
is_usable (PostgresqlServer *self, const char *node, PGconn *connection)
{
  g_autofree char *address = node != NULL ? replica_server_dup_address (&self->base, node, NULL) : NULL;

  if (connection == NULL || (node != NULL && g_strcmp0 (address, PQhostaddr (connection)) != 0))
    return FALSE;
  /* A server that has closed the connection leaves a message and then the end of the stream. */
  for (guint i = 0; i < 2; i++)
    if (!PQconsumeInput (connection))
      return FALSE;
  return TRUE;
}

static PGresult *
query (PostgresqlServer *self, const char *node, const char *sql, gboolean is_long, GError **error)
{
  GCancellable *cancellable = node != NULL || is_long ? self->base.hurry : self->base.ending;
  guint timeout_ms = node != NULL ? REPLICA_PEER_TIMEOUT_MS : REPLICA_LOCAL_TIMEOUT_MS;
  const char *key = node != NULL ? node : "";
  PGconn *connection = g_hash_table_lookup (self->connections, key);
  gboolean is_sender = FALSE;
  PGresult *result;

  if (g_cancellable_set_error_if_cancelled (cancellable, error))
    return NULL;
  if (!is_usable (self, node, connection))
    {
      g_hash_table_remove (self->connections, key);
      connection = connect_to (self, node, cancellable, &is_sender, error);
      if (connection == NULL)
        return NULL;
      g_hash_table_insert (self->connections, g_strdup (key), connection);
    }
  /* The local server must not go unwatched for longer. */
  if (is_long)
    timeout_ms = node != NULL ? POSTGRESQL_NO_TIMEOUT
                              : (guint) cluster_resource_get_integer (self->base.resource, "CheckTimeoutMs");
  result = postgresql_link_query (connection, sql, timeout_ms, cancellable, error);
  if (result == NULL || is_sender)
    g_hash_table_remove (self->connections, key);
  return result;
}

gboolean
postgresql_server_read_site_settings (PostgresqlServer *self, GError **error)
{
  g_autofree char *directory = NULL, *port = NULL, *level = NULL, *commit = NULL;
  const struct
  {
    const char *name;
    char **value;
  } settings[] = {
    { "data_directory", self->base.directory == NULL ? &self->base.directory : &directory },
    { "hba_file", &self->hba_file },
    { "ident_file", &self->ident_file },
    { "unix_socket_directories", &self->socket_directories },
    { "port", &port },
    { "wal_level", &level },
    { "synchronous_commit", &commit },
  };

  for (guint i = 0; i < G_N_ELEMENTS (settings); i++)
    {
      char *value = postgresql_server_read_setting (self, self->own_config, settings[i].name, error);

      if (value == NULL)
        return FALSE;
      g_free (*settings[i].value);
      *settings[i].value = value;
      if (*value == '\0' || strpbrk (value, "'\\\n") != NULL)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("%s in %s is empty or contains a quote or a backslash"), settings[i].name, self->own_config);
          return FALSE;
        }
    }
  g_free (self->socket_directory);
  self->socket_directory = g_strstrip (g_strndup (self->socket_directories, strcspn (self->socket_directories, ",")));
  self->base.port = (guint16) g_ascii_strtoull (port, NULL, 10);
  self->has_minimal_log = g_strcmp0 (level, "minimal") == 0;
  self->awaits_apply = g_strcmp0 (commit, "remote_apply") == 0;
  return TRUE;
}

gboolean
postgresql_server_locate (ReplicaServer *server, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *instance = cluster_resource_dup_string (server->resource, "Instance");
  g_autofree char *directory = NULL;

  self->connections = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) PQfinish);
  if (server->version == 0)
    server->version = postgresql_version_choose (server->resource, error);
  self->version = server->version;
  if (self->version == 0)
    return FALSE;
  self->programs = g_strdup_printf ("/usr/lib/postgresql/%u/bin", self->version);
  directory = postgresql_version_dup_directory (self->version, instance);
  self->own_config = g_build_filename (directory, "postgresql.conf", NULL);
  self->environment = read_environment (self);
  server->unit = g_strdup_printf ("postgresql@%u-%s.service", self->version, instance);
  return postgresql_server_read_site_settings (self, error);
}

void
postgresql_server_disconnect (ReplicaServer *server)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  g_clear_pointer (&self->anchor, PQfinish);
  g_clear_pointer (&self->holder, PQfinish);
  g_hash_table_remove_all (self->connections);
}

void
postgresql_server_clear (ReplicaServer *server)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  char *texts[] = { self->programs,         self->own_config,         self->hba_file,      self->ident_file,
                    self->socket_directory, self->socket_directories, self->upstream,      self->standby_names,
                    self->written_config,   self->written_password,   self->role_password, self->role_hash,
                    self->own_slot,         self->standby_slots,      self->unarchived,    self->access_stamps };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    g_free (texts[i]);
  g_free (self->upstream_conninfo);
  g_free (self->expiry_stamps);
  g_free (self->listen_addresses);
  g_free (self->superusers);
  g_strfreev (self->subnets);
  g_clear_pointer (&self->tls_nodes, g_hash_table_unref);
  g_free (self->libraries);
  g_free (self->compared_libraries);
  g_free (self->difference);
  g_strfreev (self->access_files);
  g_strfreev (self->environment);
  g_clear_pointer (&self->anchor, PQfinish);
  g_clear_pointer (&self->holder, PQfinish);
  g_free (self->rules_obstacle);
  g_free (self->slots_obstacle);
  g_free (self->stored_copies);
  g_clear_pointer (&self->other_copies, g_hash_table_unref);
  g_clear_pointer (&self->idle_slots, g_hash_table_unref);
  g_clear_pointer (&self->archiver, cluster_process_free);
  g_clear_pointer (&self->connections, g_hash_table_unref);
}

char *
postgresql_server_read_setting (PostgresqlServer *self, const char *config, const char *name, GError **error)
{
  g_autofree char *program = postgresql_server_get_program (self, "postgres");
  g_autofree char *option = g_strconcat ("--config-file=", config, NULL);
  /* Two leftover recovery targets would be an error. */
  char *value =
    replica_server_run (&self->base, self->base.user,
                        CLUSTER_ARGV (program, "-C", name, option, "--recovery_target=", "--recovery_target_lsn=",
                                      "--recovery_target_name=", "--recovery_target_time=", "--recovery_target_xid="),
                        NULL, error);

  return value != NULL ? g_strstrip (value) : NULL;
}

guint64
postgresql_server_get_generation (PostgresqlServer *self)
{
  return self->base.promoted_generation != 0 ? self->base.promoted_generation : self->base.marker.generation;
}

gboolean
postgresql_server_requires_tls (PostgresqlServer *self)
{
  g_autofree char *mode = cluster_resource_dup_string (self->base.resource, "ReplicationTls");

  return g_strcmp0 (mode, "prefer") != 0;
}

char *
postgresql_server_dup_rivals (const char *instance)
{
  return g_strdup_printf ("{patroni,patroni@*-%s,pgautofailover}", instance);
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
  g_autofree char *mode = dup_tls_mode (self, node);
  g_autofree char *authority = cluster_resource_dup_string (self->base.resource, "ReplicationCaFile");
  GString *conninfo;

  if (address == NULL)
    return NULL;
  conninfo = g_string_new (NULL);
  g_string_printf (conninfo,
                   "hostaddr=%s port=%u user=" REPLICA_USER " passfile=%s/pgpass connect_timeout=5 keepalives_idle=10 "
                   "keepalives_interval=5 keepalives_count=2 " COMMON_OPTIONS " sslmode=%s options='%s",
                   address, self->base.port, self->base.run_directory, mode, get_session_options (self));
  append_sender_timeout (self, conninfo);
  g_string_append_c (conninfo, '\'');
  append_parameter (conninfo, "host", g_str_equal (mode, "verify-full") ? node : address);
  if (g_str_has_prefix (mode, "verify"))
    append_parameter (conninfo, "sslrootcert", authority);
  /* The server proves with SCRAM that it knows the password and holds the other end of this TLS session. Files in the
   * user's home must not turn on the verification of its certificate. */
  else if (g_str_equal (mode, "require"))
    g_string_append (conninfo, " channel_binding=require sslrootcert=/nonexistent sslcert=/nonexistent");
  return g_string_free (conninfo, FALSE);
}

char *
postgresql_server_name_standby (PostgresqlServer *self, const char *node)
{
  gsize length = strspn (node, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_.");
  g_autofree char *name = node[length] == '\0' && length <= NODE_NAME_MAX
                            ? g_strdup (node)
                            : g_compute_checksum_for_string (G_CHECKSUM_SHA1, node, -1);

  return g_strdup_printf ("%s/%" G_GUINT64_FORMAT, name, postgresql_server_get_generation (self));
}

PGconn *
postgresql_server_connect (PostgresqlServer *self, const char *node, GError **error)
{
  gboolean is_sender;

  return connect_to (self, node, self->base.ending, &is_sender, error);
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

  *answer = result != NULL && postgresql_link_is_true (result, 0, 0);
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

  return replica_server_run (&self->base, self->base.user, CLUSTER_ARGV (program, "-D", self->base.directory), NULL,
                             error);
}

guint64
postgresql_server_find_control_position (const char *output, const char *label)
{
  g_autofree char *text = postgresql_server_find_control_value (output, label);
  const char *slash = text != NULL ? strchr (text, '/') : NULL;

  return slash != NULL ? (g_ascii_strtoull (text, NULL, 16) << 32) + g_ascii_strtoull (slash + 1, NULL, 16) : 0;
}
