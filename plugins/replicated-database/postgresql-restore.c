/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "postgresql-restore.h"
#include "postgresql-segment.h"
#include "postgresql-settings.h"
#include "postgresql-site.h"
#include "replica-file.h"
#include "replica-storage.h"

/*
 * The server itself never gets restore_command. It would wait forever for an archive that hangs, follow a timeline that
 * the primary has never had, or replay the diverged end of an old timeline. The module asks for exactly the files of
 * the primary's history.
 */

#define BATCH_SEGMENTS 32
#define BATCH_TIME (3 * G_TIME_SPAN_SECOND)
/* What is left free for the server, in segments. */
#define RESERVE_SEGMENTS 4
#define TEMPORARY_PATH "pg_wal/cluster-server.restoring"

#define SOURCE_SQL                                                                                                     \
  "SELECT (SELECT f FROM pg_ls_dir('pg_wal', true, false) f WHERE f ~ '^[0-9A-F]{24}$' "                               \
  "ORDER BY substr(f, 9) COLLATE \"C\" LIMIT 1), pg_size_bytes(current_setting('wal_segment_size')), timeline, "       \
  "encode(pg_read_binary_file('pg_wal/' || timeline || '.history', 0, 1000000, true), 'escape') "                      \
  "FROM left(pg_walfile_name(pg_current_wal_lsn()), 8) timeline"

#define WAITING_SQL                                                                                                    \
  "SELECT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup' "                                        \
  "AND wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream'))"

/* The arguments are the command, the name of the segment and its size. The archive has it, so it is marked as done. */
#define FETCH_SCRIPT                                                                                                   \
  ("t=" TEMPORARY_PATH "; rm -f $t; sh -c \"$0\" </dev/null && [ \"$(stat -Lc %s $t)\" = \"$2\" ] && sync $t && "      \
   ": >pg_wal/archive_status/$1.done && exec mv $t pg_wal/$1; rm -f $t; exit 1")

/* The log of the primary. */
typedef struct
{
  PGresult *result;
  guint64 segment_size;
  guint64 oldest; /* the number of its first segment */
  guint32 timeline;
  const char *history;
} Source;

static void
source_clear (Source *source)
{
  PQclear (source->result);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Source, source_clear)

static gboolean
read_source (Source *source, PGresult *result)
{
  source->result = result;
  if (result == NULL)
    return FALSE;
  source->segment_size = postgresql_link_get_number (result, 0, 1);
  source->oldest = postgresql_segment_parse_number (PQgetvalue (result, 0, 0), source->segment_size);
  source->timeline = (guint32) g_ascii_strtoull (PQgetvalue (result, 0, 2), NULL, 16);
  source->history = PQgetvalue (result, 0, 3);
  return TRUE;
}

static char *
name_segment (const Source *source, guint64 number)
{
  guint32 timeline = postgresql_segment_find_timeline (source->history, source->timeline, number, source->segment_size);

  return postgresql_segment_format (timeline, number, source->segment_size);
}

/* Returns NULL if neither Settings nor the site's files have a restore_command. */
static char *
dup_command (PostgresqlServer *self)
{
  g_autoptr (GVariant) settings = postgresql_settings_dup_property (self->base.resource);
  g_autofree char *config = postgresql_site_dup_config (self);
  g_autofree char *command = NULL;
  const char *name, *value;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, settings); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (g_ascii_strcasecmp (name, "restore_command") == 0 && *value != '\0')
      return g_strdup (value);
  command = postgresql_server_read_setting (self, config, "restore_command", NULL);
  return command != NULL && *command != '\0' ? g_steal_pointer (&command) : NULL;
}

/* A start fails after CheckTimeoutMs without progress, so the archive must be given up before that. */
static guint
get_patience_ms (PostgresqlServer *self)
{
  return (guint) cluster_resource_get_integer (self->base.resource, "CheckTimeoutMs") / 2;
}

static gboolean
fetch (PostgresqlServer *self, const char *command, const char *name, guint64 size, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *log = g_build_filename (server->directory, "pg_wal", NULL);
  g_autofree char *expanded = postgresql_segment_expand_command (command, name, TEMPORARY_PATH);
  g_autofree char *bytes = g_strdup_printf ("%" G_GUINT64_FORMAT, size);
  const ClusterRun run = { .argv = CLUSTER_ARGV ("sh", "-c", FETCH_SCRIPT, expanded, name, bytes),
                           .resource = server->resource,
                           .starts_daemon = TRUE, /* such as the prefetcher of pgBackRest */
                           .directory = server->directory,
                           .environment = (const char *const *) self->environment,
                           .user = server->user,
                           .output = CLUSTER_RUN_OUTPUT_JOURNAL,
                           .cancellable = server->ending,
                           .kill_wait_ms = REPLICA_LOCAL_TIMEOUT_MS };

  if (replica_storage_get_free_bytes (log) >= RESERVE_SEGMENTS * size
      && cluster_run (&run, get_patience_ms (self), NULL, NULL))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _ ("The primary no longer has the WAL segment %s, and it could not be restored from the archive"), name);
  return FALSE;
}

static void
fetch_batch (PostgresqlServer *self, const Source *source, const char *command, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + BATCH_TIME;
  guint64 end = MIN (source->oldest, self->next_restored + BATCH_SEGMENTS);

  while (self->next_restored < end && g_get_monotonic_time () < deadline)
    {
      g_autofree char *name = name_segment (source, self->next_restored);

      if (!fetch (self, command, name, source->segment_size, error))
        return;
      self->next_restored++;
      self->restored_at = g_get_monotonic_time ();
    }
}

/* This is called only while the replica stands still, so the fetching does not run far ahead of the replay. */
gboolean
postgresql_restore_is_stranded (ReplicaServer *server, const char *primary, guint64 position)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_auto (Source) source = { NULL };
  g_autofree char *command = NULL;
  g_autoptr (GError) error = NULL;
  gboolean is_waiting;

  if (!read_source (&source, postgresql_server_query (self, primary, SOURCE_SQL, NULL))
      || position / source.segment_size >= source.oldest)
    return FALSE;
  command = dup_command (self);
  if (command == NULL)
    return !g_cancellable_is_cancelled (server->ending);
  /* A replay that is slow or paused does not need more yet. */
  if (!postgresql_server_ask (self, NULL, WAITING_SQL, &is_waiting, NULL) || !is_waiting)
    return FALSE;
  if (self->restored_at == 0 || position / source.segment_size > self->next_restored)
    cluster_resource_log (server->resource, G_LOG_LEVEL_MESSAGE, "%s", _ ("Catching up from the WAL archive"));
  if (position != self->stranded_at)
    self->restored_at = g_get_monotonic_time ();
  self->stranded_at = position;
  self->next_restored = MAX (self->next_restored, position / source.segment_size);
  fetch_batch (self, &source, command, &error);
  if (g_cancellable_is_cancelled (server->ending)
      || g_get_monotonic_time () - self->restored_at < get_patience_ms (self) * G_TIME_SPAN_MILLISECOND / 2)
    return FALSE;
  if (error != NULL)
    cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING, "%s", error->message);
  self->next_restored = self->stranded_at = 0;
  return TRUE;
}

gboolean
postgresql_restore_fill_gap (PostgresqlServer *self, const char *primary, guint64 position, GError **error)
{
  g_autofree char *log = g_build_filename (self->base.directory, "pg_wal", NULL);
  g_autofree char *command = NULL;
  g_auto (Source) source = { NULL };

  /* If the primary does not answer, the start of the server shows whether anything is missing. */
  g_cancellable_reset (self->base.hurry);
  if (!read_source (&source, postgresql_server_query (self, primary, SOURCE_SQL, NULL)))
    return TRUE;
  for (guint64 number = position / source.segment_size; number < source.oldest; number++)
    {
      g_autofree char *name = name_segment (&source, number);

      if (replica_file_exists (log, name))
        continue;
      if (command == NULL)
        command = dup_command (self);
      if (!fetch (self, command != NULL ? command : "false", name, source.segment_size, error))
        return FALSE;
    }
  return TRUE;
}
