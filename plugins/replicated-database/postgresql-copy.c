/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "postgresql-altered.h"
#include "postgresql-copy.h"
#include "postgresql-data.h"
#include "postgresql-process.h"
#include "postgresql-restore.h"
#include "postgresql-slots.h"
#include "replica-file.h"
#include "replica-storage.h"

/*
 * The data lies in several places: the data directory, the log and the tablespaces. Each may be a mount point, so only
 * their contents are replaced. The old contents are first linked or copied to a directory next to each place.
 */

#define POLL_MS 50
/* How long a rewound server may go without the primary's log before it accepts connections. */
#define REWIND_RECOVERY_LIMIT (15 * G_TIME_SPAN_MINUTE)
/* Of a copy that was merely behind. It is kept only until the new copy streams, in case the primary is lost before. */
#define OUTDATED_SUFFIX ".outdated-by-cluster-server"
#define LOG_BYTES (32 << 20)

#define SIZES_SQL                                                                                                      \
  "SELECT pg_tablespace_location(oid), sum(pg_tablespace_size(oid)), "                                                 \
  "current_setting('max_replication_slots')::int > (SELECT count(*) FROM pg_replication_slots) "                       \
  "FROM pg_tablespace WHERE pg_tablespace_location(oid) ~ '^(/|$)' GROUP BY 1 ORDER BY 1"

/* With the ID of the instance, this tells its copy from other backups. */
#define COPY_PREFIX "pg_basebackup/"
#define PROGRESS_SQL                                                                                                   \
  "SELECT backup_streamed, backup_total FROM pg_stat_progress_basebackup JOIN pg_stat_activity USING (pid) "           \
  "WHERE backup_total > 0 AND application_name = '" COPY_PREFIX "%s' ORDER BY backend_start DESC"

#define EMPTY_SCRIPT                                                                                                   \
  ("cd \"$1\" && find . -mindepth 1 ! -path ./pg_wal ! -path ./" POSTGRESQL_INCOMPLETE_FILE " -delete")
/* pg_basebackup needs empty directories, so it writes into subdirectories. $2 is where pg_wal must point to. */
#define BACKUP_SCRIPT                                                                                                  \
  "set -e; cd \"$1\"; chmod go-w,o-rx .; "                                                                             \
  "[ -z \"$2\" ] || { mkdir -p \"$2\"; ln -sfnT \"$2\" pg_wal; }; mkdir -p -m 700 pg_wal; shift 2; "                   \
  "\"$@\" --pgdata=.copying --waldir=\"$PWD/pg_wal/.copying\"; rm .copying/pg_wal; "                                   \
  "for d in . pg_wal; do "                                                                                             \
  "find $d/.copying -mindepth 1 -maxdepth 1 -exec mv -t $d/ {} +; rmdir $d/.copying; sync $d/; done"

#define RUN(server, error, ...) replica_server_call (server, (server)->user, CLUSTER_ARGV (__VA_ARGS__), error)

static gboolean
has_contents (const char *place)
{
  g_autoptr (GPtrArray) names = replica_file_list (place, "");

  return names->len > 0;
}

/* Hard links do not cross mount points. */
static gboolean
can_link (const char *place)
{
  g_autofree char *log = g_build_filename (place, "pg_wal", NULL);

  return !replica_storage_is_mount_point (place) && !replica_storage_is_mount_point (log);
}

/* The directory of a tablespace may hold anything on this node, such as the files of another version. */
static gboolean
add_tablespace (PostgresqlServer *self, GPtrArray *places, const char *location, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *pattern = g_strdup_printf ("^(?!PG_%u_[0-9]+$)", self->version);
  g_autoptr (GPtrArray) others = NULL;
  g_autofree char *real = NULL;

  replica_file_remove_lost_and_found (location, server->uid);
  others = replica_file_list (location, pattern);
  if (others->len == 0 && RUN (server, NULL, "sh", "-c", "mkdir -p -m 700 \"$0\" && test -O \"$0\"", location))
    real = realpath (location, NULL);
  if (real == NULL)
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
        _ (
          "The database has a tablespace in %s. On this node, that must be a directory that belongs to postgres and holds nothing else"),
        location);
      return FALSE;
    }
  if (!g_ptr_array_find_with_equal_func (places, real, g_str_equal, NULL))
    g_ptr_array_add (places, g_steal_pointer (&real));
  return TRUE;
}

static gboolean
check_room (ReplicaServer *server, GPtrArray *places, PGresult *sizes, gboolean keeps, GError **error)
{
  g_autofree char *log = postgresql_data_dup_log_directory (server);
  guint64 copied = 0;

  if (log != NULL && keeps && can_link (log) && !replica_storage_check_room (log, LOG_BYTES, error))
    return FALSE;
  for (int row = 0; row < PQntuples (sizes); row++)
    {
      const char *place = row == 0 ? server->directory : PQgetvalue (sizes, row, 0);
      guint64 needed = postgresql_link_get_number (sizes, row, 1) + (row == 0 ? LOG_BYTES : 0);
      guint64 freed = keeps && can_link (place) ? 0 : replica_storage_measure (server, place);

      if (needed > freed && !replica_storage_check_room (place, needed - freed, error))
        return FALSE;
    }
  for (guint i = 0; keeps && i < places->len; i++)
    {
      g_autofree char *parent = g_path_get_dirname (places->pdata[i]);

      if (can_link (places->pdata[i]) || !has_contents (places->pdata[i]))
        continue;
      copied += replica_storage_measure (server, places->pdata[i]);
      if (!replica_storage_check_spare_room (parent, copied, error))
        return FALSE;
    }
  return TRUE;
}

/* A server that is started on the old data must not find the new log or tablespaces. */
static gboolean
redirect_links (ReplicaServer *server, const char *suffix, GError **error)
{
  g_autoptr (GHashTable) links = postgresql_data_list_links (server);
  GHashTableIter iter;
  gpointer name, target;

  for (g_hash_table_iter_init (&iter, links); g_hash_table_iter_next (&iter, &name, &target);)
    {
      g_autofree char *link = g_strconcat (server->directory, suffix, "/", name, NULL);
      g_autofree char *moved = g_strconcat (target, suffix, NULL);

      if (g_file_test (link, G_FILE_TEST_IS_SYMLINK) && !RUN (server, error, "ln", "-sfnT", moved, link))
        return FALSE;
    }
  return TRUE;
}

/* Leaves the places as they are, and adds the new directories to @made. */
static gboolean
duplicate (ReplicaServer *server, GPtrArray *places, const char *suffix, GPtrArray *made, GError **error)
{
  for (guint i = 0; i < places->len; i++)
    {
      const char *place = places->pdata[i];

      if (!has_contents (place))
        continue;
      if (!replica_file_make_sibling (place, suffix, server->uid, server->gid, error))
        return FALSE;
      g_ptr_array_add (made, g_strconcat (place, suffix, NULL));
      /* Files of other users cannot be linked, so they are copied in any case. */
      if (!(can_link (place) && RUN (server, NULL, "cp", "-alT", place, made->pdata[made->len - 1]))
          && !RUN (server, error, "cp", "-anT", place, made->pdata[made->len - 1]))
        return FALSE;
    }
  if (!redirect_links (server, suffix, error))
    return FALSE;
  for (guint i = 0; i < made->len; i++)
    if (!RUN (server, error, "sync", "--file-system", made->pdata[i]))
      return FALSE;
  return TRUE;
}

static gboolean
set_aside (ReplicaServer *server, GPtrArray *places, gboolean is_outdated, GError **error)
{
  g_autoptr (GPtrArray) made = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *suffix = is_outdated ? g_strdup (OUTDATED_SUFFIX) : replica_storage_dup_suffix (server);
  gboolean is_done = duplicate (server, places, suffix, made, error);

  for (guint i = 0; i < made->len; i++)
    if (!is_done)
      replica_storage_delete (server, made->pdata[i]);
    else if (!is_outdated)
      cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING, _ ("The previous data was moved to %s"),
                            (char *) made->pdata[i]);
  return is_done;
}

/* Decides whether the present data is kept. A copy that was merely behind is kept only if that costs nothing. */
static gboolean
make_room (ReplicaServer *server,
           GPtrArray *places,
           PGresult *sizes,
           ReplicaDisposal disposal,
           gboolean *keeps,
           GError **error)
{
  gboolean is_complete = !replica_file_exists (server->directory, POSTGRESQL_INCOMPLETE_FILE);

  if (is_complete)
    postgresql_copy_delete_outdated (server);
  *keeps = is_complete && disposal != REPLICA_DISPOSAL_DISCARD;
  for (guint i = 0; i < places->len && disposal == REPLICA_DISPOSAL_OUTDATED; i++)
    *keeps &= can_link (places->pdata[i]);
  if (check_room (server, places, sizes, *keeps, NULL))
    return TRUE;
  postgresql_copy_delete_outdated (server);
  *keeps &= disposal != REPLICA_DISPOSAL_OUTDATED;
  return check_room (server, places, sizes, *keeps, error);
}

static gboolean
take_backup (PostgresqlServer *self, const char *primary, GPtrArray *places, gboolean has_free_slot, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *program = postgresql_server_get_program (self, "pg_basebackup");
  g_autofree char *conninfo = postgresql_server_dup_conninfo (self, primary, error);
  g_autofree char *log = postgresql_data_dup_log_directory (server);
  g_autofree char *named =
    g_strconcat (conninfo, " application_name=" COPY_PREFIX, cluster_resource_get_id (server->resource), NULL);
  gboolean is_copied;

  if (conninfo == NULL
      || !replica_file_write (server->directory, POSTGRESQL_INCOMPLETE_FILE, "", server->uid, server->gid, error))
    return FALSE;
  for (guint i = 0; i < places->len; i++)
    if (has_contents (places->pdata[i]) && !RUN (server, error, "sh", "-c", EMPTY_SCRIPT, "find", places->pdata[i]))
      return FALSE;
  server->copy_source = primary;
  is_copied = RUN (server, error, "sh", "-c", BACKUP_SCRIPT, "pg_basebackup", server->directory, log != NULL ? log : "",
                   program, "--dbname", named, "--wal-method=stream", "--checkpoint=fast", "--no-password",
                   "--no-manifest", has_free_slot ? NULL : "--no-slot");
  server->copy_source = NULL;
  if (!is_copied)
    return FALSE;
  postgresql_slots_anchor (self, primary);
  return postgresql_altered_restore (server, error)
         && replica_file_write (server->directory, "standby.signal", "", server->uid, server->gid, error)
         && replica_file_remove (server->directory, POSTGRESQL_INCOMPLETE_FILE, server->uid, error);
}

/* The rewound data is consistent only when the server has replayed the primary's log up to the rewind. */
static gboolean
await_consistency (PostgresqlServer *self, const char *primary, GError **error)
{
  g_autofree char *name = postgresql_server_name_standby (self, cluster_resource_get_node_name (self->base.resource));
  g_autofree char *sql =
    g_strdup_printf ("SELECT EXISTS (SELECT FROM pg_stat_replication WHERE application_name = '%s')", name);
  gint64 answered_at = g_get_monotonic_time (), streamed_at = answered_at;

  while (!postgresql_server_execute (self, NULL, "SELECT", NULL))
    {
      gint64 now = g_get_monotonic_time ();
      gboolean is_streaming;

      g_cancellable_reset (self->base.hurry);
      if (postgresql_server_ask (self, primary, sql, &is_streaming, NULL))
        answered_at = now;
      if (is_streaming)
        streamed_at = now;
      if (now > replica_server_get_deadline (&self->base, answered_at) || now > streamed_at + REWIND_RECOVERY_LIMIT)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("The rewound server did not get its log from %s"),
                       primary);
          return FALSE;
        }
      if (!replica_server_pause (&self->base, POLL_MS, error))
        return FALSE;
    }
  return TRUE;
}

/* The replay begins at the last checkpoint that the two servers have in common. */
static gboolean
complete_log (PostgresqlServer *self, const char *primary, GError **error)
{
  g_autofree char *label = replica_file_read (self->base.directory, "backup_label", self->base.uid, NULL);
  guint64 start = postgresql_server_find_control_position (label, "START WAL LOCATION:");

  return start == 0 || postgresql_restore_fill_gap (self, primary, start, error);
}

gboolean
postgresql_copy_rewind (ReplicaServer *server, const char *primary, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *program = postgresql_server_get_program (self, "pg_rewind");
  g_autofree char *conninfo = postgresql_server_dup_conninfo (self, primary, error);
  g_autofree char *option = g_strconcat ("--config-file=", self->own_config, NULL);

  /* pg_rewind learns the primary's timeline from its last checkpoint. */
  if (conninfo == NULL || !postgresql_server_checkpoint (self, primary, error)
      || !postgresql_process_stop (server, error) || !postgresql_altered_save (server, error)
      || !replica_file_write (server->state_directory, POSTGRESQL_INCOMPLETE_FILE, "", server->uid, server->gid, error))
    return FALSE;
  postgresql_slots_anchor (self, primary);
  if (RUN (server, error, program, "--target-pgdata", server->directory, "--source-server", conninfo, option)
      && postgresql_altered_restore (server, error) && complete_log (self, primary, error)
      && postgresql_process_start (self, POSTGRESQL_MODE_STANDBY, primary, error)
      && await_consistency (self, primary, error))
    return replica_file_remove (server->state_directory, POSTGRESQL_INCOMPLETE_FILE, server->uid, error);
  postgresql_server_disconnect (server);
  replica_server_end (server, SIGQUIT, NULL);
  postgresql_data_abandon_rewind (server, NULL);
  return FALSE;
}

gboolean
postgresql_copy_replace (ReplicaServer *server, const char *primary, ReplicaDisposal disposal, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autoptr (GPtrArray) places = postgresql_data_list_places (server);
  g_autofree char *log = postgresql_data_dup_log_directory (server);
  gboolean keeps;
  g_autoptr (PGconn) connection = postgresql_server_connect (self, primary, error);
  g_autoptr (PGresult) sizes =
    connection != NULL ? postgresql_link_query (connection, SIZES_SQL, POSTGRESQL_NO_TIMEOUT, server->ending, error)
                       : NULL;

  g_clear_pointer (&connection, PQfinish);
  postgresql_server_disconnect (server);
  if (sizes == NULL || !RUN (server, error, "mkdir", "-p", "-m", "700", server->directory))
    return FALSE;
  for (guint i = 1; i < places->len; i++)
    if (g_strcmp0 (places->pdata[i], log) != 0 && !add_tablespace (self, places, places->pdata[i], error))
      return FALSE;
  for (int row = 1; row < PQntuples (sizes); row++)
    if (!add_tablespace (self, places, PQgetvalue (sizes, row, 0), error))
      return FALSE;
  return make_room (server, places, sizes, disposal, &keeps, error) && postgresql_process_stop (server, error)
         && (disposal != REPLICA_DISPOSAL_OUTDATED || postgresql_altered_save (server, error))
         && (!keeps || set_aside (server, places, disposal == REPLICA_DISPOSAL_OUTDATED, error))
         && take_backup (self, primary, places, postgresql_link_is_true (sizes, 0, 2), error);
}

void
postgresql_copy_delete_outdated (ReplicaServer *server)
{
  g_autoptr (GPtrArray) places = postgresql_data_list_places (server);

  for (guint i = 0; i < places->len; i++)
    {
      g_autofree char *path = g_strconcat (places->pdata[i], OUTDATED_SUFFIX, NULL);

      replica_storage_delete (server, path);
    }
}

/* It uses a connection of its own, because a change in the cluster cancels the shared ones until the next round. */
double
postgresql_copy_measure (ReplicaServer *server)
{
  g_autofree char *sql = g_strdup_printf (PROGRESS_SQL, cluster_resource_get_id (server->resource));
  g_autoptr (PGconn) connection = postgresql_server_connect ((PostgresqlServer *) server, server->copy_source, NULL);
  g_autoptr (PGresult) result =
    connection != NULL ? postgresql_link_query (connection, sql, REPLICA_PEER_TIMEOUT_MS, server->ending, NULL) : NULL;

  if (result == NULL || PQntuples (result) == 0)
    return -1;
  return (double) postgresql_link_get_number (result, 0, 0) / (double) postgresql_link_get_number (result, 0, 1);
}
