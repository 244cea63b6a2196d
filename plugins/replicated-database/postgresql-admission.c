/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "postgresql-admission.h"
#include "postgresql-carry.h"
#include "replica-file.h"

/* In the state directory: the version that this node has offered or installed. Other nodes read the copy in the data
 * directory, which a rewind or a restore replaces. */
#define VERSION_FILE "cluster-server.rules"
#define VERSION_SQL                                                                                                    \
  "SELECT convert_from(pg_read_binary_file('" VERSION_FILE "', 0, 16777216, true), 'UTF8') "                           \
  "WHERE pg_read_binary_file('" VERSION_FILE "', 0, 20, true) <> '%020" G_GUINT64_FORMAT "'"
/* A replica asks at least once a second. */
#define HAND_OVER (2 * G_TIME_SPAN_SECOND)
#define POLL_MS 50

/* The lines of a version. PostgreSQL accepts or rejects each of the two files on its own. */
enum
{
  LINE_NUMBER,
  LINE_IDENT,
  LINE_ACCESS,
  N_LINES,
};

static const struct
{
  PostgresqlFileKind kind;
  const char *validity_sql;
} parts[N_LINES] = {
  [LINE_IDENT] = { POSTGRESQL_FILE_IDENT, "SELECT bool_and(error IS NULL) IS NOT FALSE FROM pg_ident_file_mappings" },
  [LINE_ACCESS] = { POSTGRESQL_FILE_ACCESS, "SELECT bool_and(type IS NOT NULL) FROM pg_hba_file_rules" },
};

static const char *
get_path (PostgresqlServer *self, guint line)
{
  return line == LINE_IDENT ? self->ident_file : self->hba_file;
}

/* Anything else than a version gives empty lines. */
static char **
parse_version (const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text != NULL ? text : "", "\n", -1);

  return g_strv_length (lines) == N_LINES ? g_steal_pointer (&lines) : g_strsplit ("\n\n", "\n", -1);
}

static guint64
get_number (char **version)
{
  return g_ascii_strtoull (version[LINE_NUMBER], NULL, 10);
}

static char **
load_version (ReplicaServer *server)
{
  g_autofree char *text = replica_file_read (server->state_directory, VERSION_FILE, server->uid, NULL);

  return parse_version (text);
}

static gboolean
store_version (ReplicaServer *server, char **version, GError **error)
{
  const char *const *directories = CLUSTER_ARGV (server->state_directory, server->directory);
  g_autofree char *text = g_strjoinv ("\n", version);

  for (guint i = 0; directories[i] != NULL; i++)
    {
      g_autofree char *old = replica_file_read (directories[i], VERSION_FILE, server->uid, NULL);

      if (g_strcmp0 (old, text) != 0
          && !replica_file_write (directories[i], VERSION_FILE, text, server->uid, server->gid, error))
        return FALSE;
    }
  return TRUE;
}

/* Its value is the primary's generation, and the number of its version. */
static char *
name_attribute (ReplicaServer *server)
{
  g_autofree char *id = replica_server_dup_id (server);

  return g_strconcat ("replication-", id, "-rules", NULL);
}

static void
announce (ReplicaServer *server, guint64 number)
{
  g_autofree char *name = name_attribute (server), *old = NULL;
  g_autofree char *value =
    g_strdup_printf ("%" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT, server->marker.generation, number);

  if (cluster_resource_get_attribute (server->resource, CLUSTER_ATTRIBUTE_CLUSTER, name, &old, NULL)
      && g_strcmp0 (old, value) != 0)
    cluster_resource_set_attribute (server->resource, CLUSTER_ATTRIBUTE_CLUSTER, name, value,
                                    CLUSTER_ATTRIBUTE_PERMANENT, NULL);
}

/* NULL if a file cannot be read. */
static char *
read_part (PostgresqlServer *self, guint line)
{
  g_autoptr (PostgresqlFiles) files =
    postgresql_files_read_rules (get_path (self, line), parts[line].kind, POSTGRESQL_ETC, self->base.user);

  return files->access_error == NULL ? postgresql_bundle_format_rules (files) : NULL;
}

/* The server reads the files itself to test them, so they must be the same afterwards. */
static gboolean
renew_part (PostgresqlServer *self, char **version, guint line)
{
  g_autofree char *bundle = read_part (self, line), *again = NULL;
  gboolean is_valid = FALSE;

  if (bundle != NULL && !g_str_equal (bundle, version[line]))
    postgresql_server_ask (self, NULL, parts[line].validity_sql, &is_valid, NULL);
  again = is_valid ? read_part (self, line) : NULL;
  if (again == NULL || !g_str_equal (again, bundle))
    return FALSE;
  g_free (version[line]);
  version[line] = g_steal_pointer (&bundle);
  return TRUE;
}

static gboolean
install (PostgresqlServer *self, char **version, char **previous, const char *source, GError **error)
{
  g_auto (PostgresqlInstallation) installation = postgresql_carry_begin (self);
  gboolean is_done = TRUE, is_changed = FALSE;

  for (guint line = LINE_IDENT; line < N_LINES; line++)
    {
      g_autofree char *before = read_part (self, line), *after = NULL;

      if (*version[line] == '\0' || g_strcmp0 (before, version[line]) == 0)
        continue;
      is_done &= postgresql_bundle_install_rules (version[line], previous[line], get_path (self, line),
                                                  parts[line].kind, &installation, is_done ? error : NULL);
      after = read_part (self, line);
      is_changed |= g_strcmp0 (before, after) != 0;
    }
  postgresql_carry_report (&self->base, &installation, source);
  if (is_changed && self->base.process != NULL)
    cluster_process_signal (self->base.process, SIGHUP);
  return is_done;
}

/* A rule can need what only the primary has, such as a CA certificate. */
static gboolean
check_accepted (PostgresqlServer *self, GError **error)
{
  gboolean is_valid;

  if (!postgresql_server_ask (self, NULL, parts[LINE_ACCESS].validity_sql, &is_valid, error))
    return FALSE;
  if (!is_valid)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("PostgreSQL rejects %s on this node"), self->hba_file);
  return is_valid;
}

/* Takes the version of @node if its number is at least @least. Fails only if @node does not answer. */
static gboolean
fetch (PostgresqlServer *self, const char *node, guint64 least, GError **error)
{
  g_auto (GStrv) own = load_version (&self->base), offered = NULL;
  g_autofree char *sql = g_strdup_printf (VERSION_SQL, get_number (own));
  g_autoptr (PGresult) result = postgresql_server_query (self, node, sql, error);
  g_autoptr (GError) problem = NULL;

  if (result == NULL)
    return FALSE;
  offered = parse_version (PQntuples (result) > 0 ? PQgetvalue (result, 0, 0) : NULL);
  g_clear_pointer (&self->rules_obstacle, g_free);
  if (get_number (offered) < least)
    return TRUE;
  if (!install (self, offered, own, node, &problem) || !check_accepted (self, &problem)
      || !store_version (&self->base, offered, &problem))
    self->rules_obstacle = g_strdup_printf (_ ("It cannot use the primary's access rules: %s"), problem->message);
  /* The next connection shows whether the new rules lock the module out. */
  g_hash_table_remove (self->connections, "");
  return TRUE;
}

static gboolean
has_version (ReplicaServer *server, guint64 number)
{
  g_auto (GStrv) own = load_version (server);

  return get_number (own) >= number;
}

/* Returns whether there is a new version. */
static gboolean
renew (PostgresqlServer *self, char **version)
{
  gboolean is_changed = FALSE;
  /* With the time, two nodes do not use one number for different rules. */
  guint64 number = MAX (get_number (version) + 1, (guint64) g_get_real_time ());

  for (guint line = LINE_IDENT; line < N_LINES; line++)
    is_changed |= renew_part (self, version, line);
  if (!is_changed)
    return FALSE;
  g_free (version[LINE_NUMBER]);
  version[LINE_NUMBER] = g_strdup_printf ("%020" G_GUINT64_FORMAT, number);
  self->rules_changed_at = g_get_monotonic_time ();
  if (self->base.process != NULL)
    cluster_process_signal (self->base.process, SIGHUP);
  return TRUE;
}

void
postgresql_admission_offer (PostgresqlServer *self)
{
  /* Clients wait for a promotion. */
  g_auto (GStrv) version = self->base.promoted_generation == 0 ? load_version (&self->base) : NULL;

  if (version == NULL)
    return;
  renew (self, version);
  if (store_version (&self->base, version, NULL))
    announce (&self->base, get_number (version));
}

void
postgresql_admission_hand_over (PostgresqlServer *self)
{
  g_auto (GStrv) version = load_version (&self->base);

  if (self->base.process != NULL && renew (self, version) && store_version (&self->base, version, NULL))
    announce (&self->base, get_number (version));
  while (self->rules_changed_at != 0 && g_get_monotonic_time () < self->rules_changed_at + HAND_OVER
         && replica_server_pause (&self->base, POLL_MS, NULL))
    continue;
}

gboolean
postgresql_admission_follow (PostgresqlServer *self, const char *primary, GError **error)
{
  return fetch (self, primary, 1, error);
}

gboolean
postgresql_admission_check (ReplicaServer *server, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ACTIVE);
  g_autofree char *name = name_attribute (server), *value = NULL;
  guint64 number;
  char *rest;

  self->inherits_rules = FALSE;
  if (!cluster_resource_get_attribute (server->resource, CLUSTER_ATTRIBUTE_CLUSTER, name, &value, error))
    return FALSE;
  if (value == NULL || g_ascii_strtoull (value, &rest, 10) < server->marker.generation)
    return TRUE;
  number = g_ascii_strtoull (rest, NULL, 10);
  for (guint i = 0; nodes[i] != NULL && !has_version (server, number); i++)
    if (!g_str_equal (nodes[i], cluster_resource_get_node_name (server->resource)))
      fetch (self, nodes[i], number, NULL);
  self->inherits_rules = has_version (server, number);
  if (!self->inherits_rules)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                 _ ("%s lacks the last change of the primary's access rules, so it could admit clients that were shut "
                    "out. Waiting for a node that has the change"),
                 cluster_resource_get_node_name (server->resource));
  return self->inherits_rules;
}

void
postgresql_admission_restore (PostgresqlServer *self)
{
  g_auto (GStrv) version = self->inherits_rules ? load_version (&self->base) : NULL;
  g_autoptr (GError) error = NULL;

  self->inherits_rules = FALSE;
  if (version != NULL && !install (self, version, version, _ ("the last primary"), &error))
    cluster_resource_log (self->base.resource, G_LOG_LEVEL_WARNING, "%s", error->message);
}
