/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>

#include "cluster-error.h"
#include "postgresql-config.h"
#include "postgresql-data.h"
#include "postgresql-process.h"
#include "postgresql-settings.h"
#include "postgresql-site.h"
#include "postgresql-slot-revival.h"
#include "postgresql-terms.h"
#include "replica-file.h"
#include "replica-stray.h"
#include "site-confinement.h"

#define POLL_MS 50
/* How long a shutdown waits for the archiver and for the WAL senders that no replica needs. */
#define GRACE (5 * G_TIME_SPAN_SECOND)
#define SWITCHOVER_GRACE (G_TIME_SPAN_SECOND / 10)
/* How long it waits for a successor that receives nothing. The successor can fetch the rest after the restart. */
#define SWITCHOVER_PATIENCE G_TIME_SPAN_SECOND

static const struct
{
  const char *name;
  const char *label; /* in the output of pg_controldata */
} limits[POSTGRESQL_N_LIMITS] = {
  { "max_connections", "max_connections setting:" },
  { "max_locks_per_transaction", "max_locks_per_xact setting:" },
  { "max_prepared_transactions", "max_prepared_xacts setting:" },
  { "max_wal_senders", "max_wal_senders setting:" },
  { "max_worker_processes", "max_worker_processes setting:" },
};

static guint
get_primary_limit (const char *control, guint index)
{
  g_autofree char *value = postgresql_server_find_control_value (control, limits[index].label);

  return value != NULL ? (guint) g_ascii_strtoull (value, NULL, 10) : 0;
}

/* The command line overrides every file. */
static gboolean
add_limits (PostgresqlServer *self, const char *config, gboolean is_standby, GStrvBuilder *arguments, GError **error)
{
  g_autofree char *control = is_standby ? postgresql_server_read_control (self, NULL) : NULL;
  guint n_copies = cluster_resource_get_max_instances (self->base.resource);

  for (guint i = 0; i < POSTGRESQL_N_LIMITS; i++)
    {
      g_autofree char *text = postgresql_server_read_setting (self, config, limits[i].name, error);
      g_autofree char *option = NULL;
      guint value, required = get_primary_limit (control, i);

      if (text == NULL)
        return FALSE;
      value = (guint) g_ascii_strtoull (text, NULL, 10);
      self->configured_limits[i] =
        g_str_equal (limits[i].name, "max_wal_senders") ? postgresql_settings_count_senders (value, n_copies) : value;
      self->running_limits[i] = MAX (self->configured_limits[i], required);
      option = g_strdup_printf ("--%s=%u", limits[i].name, self->running_limits[i]);
      if (self->running_limits[i] != value)
        g_strv_builder_add (arguments, option);
    }
  return TRUE;
}

/* PostgreSQL starts without a tablespace, and then fails every query on it. */
static gboolean
check_tablespaces (PostgresqlServer *self, GError **error)
{
  g_autofree char *directory = g_build_filename (self->base.directory, "pg_tblspc", NULL);
  g_autofree char *pattern = g_strdup_printf ("^PG_%u_[0-9]+$", self->version);
  g_autoptr (GPtrArray) names = replica_file_list (directory, "^[0-9]+$");

  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *link = g_build_filename (directory, names->pdata[i], NULL);
      g_autofree char *target = g_file_read_link (link, NULL);
      g_autoptr (GPtrArray) contents = replica_file_list (link, pattern);

      if (target == NULL || contents->len > 0)
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                   _ ("The tablespace in %s is missing. Mount its file system"), target);
      return FALSE;
    }
  return TRUE;
}

/* The title of a replica's WAL sender is "postgres: NAME: walsender USER ADDRESS(PORT) streaming POSITION". Without
 * @successors, every replica needs the end of the log. A sender in a network that has failed cannot deliver it. */
static gboolean
is_needed (ReplicaServer *server, char **successors, const char *title)
{
  g_autofree char *address = successors[0] != NULL ? replica_server_dup_address (server, successors[0], NULL) : NULL;
  g_autofree char *words =
    g_strconcat (" " REPLICA_USER " ", address != NULL ? address : "", address != NULL ? "(" : "", NULL);

  return strstr (title, words) != NULL;
}

/* Ends the WAL senders that are not needed, or all of them. Returns the titles of the others, which change while they
 * make progress. */
static char *
end_senders (ReplicaServer *server, char **successors, gboolean ends_unneeded, gboolean ends_all)
{
  g_autoptr (GHashTable) titles = replica_stray_list_titles (server, " walsender ");
  GString *needed = g_string_new (NULL);
  GHashTableIter iter;
  gpointer pid, title;

  g_hash_table_iter_init (&iter, titles);
  while (g_hash_table_iter_next (&iter, &pid, &title))
    if (!ends_all && is_needed (server, successors, title))
      g_string_append (needed, title);
    else if (ends_all || ends_unneeded)
      kill ((pid_t) g_ascii_strtoll (pid, NULL, 10), SIGTERM);
  return g_string_free (needed, FALSE);
}

gboolean
postgresql_process_start (PostgresqlServer *self, PostgresqlMode mode, const char *upstream, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *program = postgresql_server_get_program (self, "postgres");
  g_autofree char *config = postgresql_server_get_config (self);
  g_autofree char *option = g_strconcat ("--config-file=", config, NULL);
  gboolean is_standby = mode == POSTGRESQL_MODE_STANDBY || mode == POSTGRESQL_MODE_BACKUP;
  g_autoptr (GStrvBuilder) arguments = g_strv_builder_new ();
  g_auto (GStrv) argv = NULL;

  self->mode = mode;
  self->is_confirmed = self->was_asynchronous = FALSE;
  self->reviewed_at = 0;
  g_clear_pointer (&self->libraries, g_free);
  postgresql_site_check (self);
  postgresql_config_set_upstream (self, upstream);
  if (is_standby)
    postgresql_config_set_rule (self, NULL);
  g_strv_builder_add_many (arguments, program, "-D", server->directory, option, NULL);
  if (postgresql_site_has_altered_addresses (self))
    g_strv_builder_add (arguments, "--listen_addresses=*");
  if (!check_tablespaces (self, error) || !postgresql_terms_load (self, error)
      || !postgresql_site_read_network (self, error) || !postgresql_config_write (self, error)
      || !add_limits (self, config, is_standby, arguments, error)
      || !postgresql_slot_revival_add_options (self, config, arguments, error)
      || !(is_standby ? replica_file_write (server->directory, "standby.signal", "", server->uid, server->gid, error)
                      : replica_file_remove (server->directory, "standby.signal", server->uid, error)))
    return FALSE;
  argv = g_strv_builder_end (arguments);
  return site_confinement_spawn (server,
                                 (ClusterProcessOptions){ .argv = (const char *const *) argv,
                                                          .environment = (const char *const *) self->environment },
                                 error);
}

void
postgresql_process_note_recovered (PostgresqlServer *self)
{
  if (self->mode == POSTGRESQL_MODE_BACKUP)
    self->mode = POSTGRESQL_MODE_STANDBY;
}

char *
postgresql_process_list_raised_limits (PostgresqlServer *self)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < POSTGRESQL_N_LIMITS; i++)
    if (self->running_limits[i] > self->configured_limits[i])
      g_string_append_printf (names, names->len > 0 ? ",%s" : "%s", limits[i].name);
  return g_string_free (names, FALSE);
}

/* A fast shutdown ends the sessions, writes a checkpoint and sends it to the replicas. A logical consumer or a stalled
 * replica can hold it up before the checkpoint, and the archiver or any receiver of WAL after it. Ending a WAL sender
 * loses nothing: the sessions can no longer commit, and the log stays on this node. */
gboolean
postgresql_process_stop (ReplicaServer *server, GError **error)
{
  g_auto (GStrv) successors = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_PROMOTING);
  gint64 grace = successors[0] != NULL ? SWITCHOVER_GRACE : GRACE;
  gint64 patience = successors[0] != NULL ? SWITCHOVER_PATIENCE : replica_server_get_deadline (server, 0);
  gint64 began = g_get_monotonic_time (), moved_at = began, needed_at = began;
  gint64 deadline = began + cluster_resource_get_pending_timeout_ms (server->resource) * G_TIME_SPAN_MILLISECOND;
  g_autofree char *before = NULL;

  if (server->process == NULL)
    return TRUE;
  g_hash_table_remove (((PostgresqlServer *) server)->connections, "");
  cluster_process_signal (server->process, SIGINT);
  while (!cluster_process_wait (server->process, POLL_MS, server->ending, NULL) && g_get_monotonic_time () < deadline)
    {
      gint64 now = g_get_monotonic_time ();
      g_autofree char *needed = NULL;

      if (g_cancellable_set_error_if_cancelled (server->ending, error))
        return FALSE;
      needed = end_senders (server, successors, now >= began + grace, now > moved_at + patience);
      if (g_strcmp0 (needed, before) != 0 || postgresql_data_is_shutting_down (server))
        moved_at = now;
      if (*needed != '\0' || !postgresql_data_is_shut_down (server))
        needed_at = now;
      else if (now >= needed_at + grace)
        break;
      g_free (before);
      before = g_steal_pointer (&needed);
    }
  return replica_server_end (server, SIGQUIT, error);
}

/* When a standby replays a higher limit, it notes it in the control file and then pauses or exits. */
ReplicaRestart
postgresql_process_needs_restart (ReplicaServer *server)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *raised = postgresql_process_list_raised_limits (self);
  g_autofree char *control = NULL;
  ReplicaRestart need = REPLICA_RESTART_NONE;

  if (*raised != '\0' || self->is_paused || !replica_server_check_running (server, NULL))
    control = postgresql_server_read_control (self, NULL);
  for (guint i = 0; control != NULL && i < POSTGRESQL_N_LIMITS; i++)
    {
      guint required = get_primary_limit (control, i);

      if (required > self->running_limits[i])
        return REPLICA_RESTART_REQUIRED;
      if (MAX (required, self->configured_limits[i]) < self->running_limits[i])
        need = REPLICA_RESTART_WANTED;
    }
  return need;
}
