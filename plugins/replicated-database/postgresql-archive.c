/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "postgresql-archive.h"
#include "postgresql-segment.h"
#include "replica-file.h"

/* The name of a segment is its timeline in 8 digits, and then its position. */
#define TIMELINE_DIGITS 8

/* Whether the archive works, the first segment that it lacks, and whether it is in use. The first file that a new
 * primary archives is the history of its timeline. */
#define STATE_SQL                                                                                                      \
  "SELECT count(*) FILTER (WHERE f ~ 'history') = 0 AND (count(*) = 0 OR "                                             \
  "(SELECT last_archived_time > coalesce(last_failed_time, '-infinity') FROM pg_stat_archiver)), "                     \
  "coalesce(left(min(f) FILTER (WHERE f ~ '^[0-9A-F]{24}.ready'), 24), pg_walfile_name(pg_current_wal_lsn())), "       \
  "current_setting('archive_mode') = 'on' "                                                                            \
  "FROM pg_ls_dir('pg_wal/archive_status', true, false) f WHERE f ~ 'ready$'"

static gboolean
is_busy (PostgresqlServer *self)
{
  if (self->archiver != NULL && !cluster_process_is_running (self->archiver))
    g_clear_pointer (&self->archiver, cluster_process_free);
  return self->archiver != NULL;
}

/* Archives the segments from @first and before @last whose status file matches @pattern. Each gets one attempt, while
 * the archive is known to work: a command may refuse a segment that it has already, which would block the server's own
 * archiver forever. */
static gboolean
archive (PostgresqlServer *self, const char *pattern, const char *first, const char *last, GError **error)
{
  g_autofree char *directory = g_build_filename (self->base.directory, "pg_wal", "archive_status", NULL);
  g_autoptr (GPtrArray) names = replica_file_list (directory, pattern);
  g_autoptr (PGresult) setting =
    names->len > 0 ? postgresql_server_query (self, NULL, "SHOW archive_command", error) : NULL;
  g_autoptr (GString) script = g_string_new (NULL);
  ClusterProcessOptions options = { .argv = CLUSTER_ARGV ("sh"),
                                    .user = self->base.user,
                                    .directory = self->base.directory,
                                    .environment = (const char *const *) self->environment };

  if (setting == NULL || *PQgetvalue (setting, 0, 0) == '\0')
    return setting != NULL || names->len == 0;
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *segment = g_strndup (names->pdata[i], strrchr (names->pdata[i], '.') - (char *) names->pdata[i]);
      g_autofree char *path = g_strconcat ("pg_wal/", segment, NULL);
      g_autofree char *command = postgresql_segment_expand_command (PQgetvalue (setting, 0, 0), segment, path);
      g_autofree char *quoted = g_shell_quote (command);

      if (strcmp (segment, first) >= 0 && strncmp (segment, last, TIMELINE_DIGITS) < 0)
        g_string_append_printf (
          script, "sh -c %s </dev/null\nf=pg_wal/archive_status/%s\n[ ! -e $f.ready ] || mv $f.ready $f.done\n", quoted,
          segment);
    }
  options.input = script->str;
  self->archiver = script->len > 0 ? cluster_process_spawn (self->base.resource, &options, error) : NULL;
  return script->len == 0 || self->archiver != NULL;
}

gboolean
postgresql_archive_watch (PostgresqlServer *self, const char *primary, GError **error)
{
  g_autoptr (PGresult) state = postgresql_server_query (self, primary, STATE_SQL, error);
  gboolean is_working = state != NULL && postgresql_link_is_true (state, 0, 0);

  if (state == NULL || !postgresql_link_is_true (state, 0, 2))
    return state != NULL;
  /* A new primary still owes the segments of its predecessor until its archive works. */
  if (self->unarchived == NULL || is_working
      || strncmp (self->unarchived, PQgetvalue (state, 0, 1), TIMELINE_DIGITS) == 0)
    {
      g_free (self->unarchived);
      self->unarchived = g_strdup (PQgetvalue (state, 0, 1));
    }
  return !is_working || is_busy (self)
         || archive (self, "^[0-9A-F]{8}[0-9A-Za-z.]*\\.ready$", "", self->unarchived, error);
}

gboolean
postgresql_archive_complete (PostgresqlServer *self, GError **error)
{
  g_autoptr (PGresult) state = NULL;

  if (is_busy (self) || self->unarchived == NULL)
    return TRUE;
  state = postgresql_server_query (self, NULL, STATE_SQL, error);
  if (state == NULL || !postgresql_link_is_true (state, 0, 0))
    return state != NULL;
  if (!archive (self, "^([0-9A-F]{24}|[0-9A-F]{8}\\.history)\\.done$", self->unarchived, PQgetvalue (state, 0, 1),
                error))
    return FALSE;
  g_clear_pointer (&self->unarchived, g_free);
  return TRUE;
}

gboolean
postgresql_archive_check (PostgresqlServer *self, GError **error)
{
  g_autoptr (PGresult) failed = postgresql_server_query (
    self, NULL,
    "SELECT last_failed_wal FROM pg_stat_archiver WHERE current_setting('archive_mode') <> 'off' "
    "AND (pg_stat_file('pg_wal/archive_status/' || last_failed_wal || '.ready', true)).size IS NOT NULL",
    error);
  g_autofree char *message = NULL;

  if (failed == NULL)
    return FALSE;
  if (PQntuples (failed) > 0)
    {
      message = g_strdup_printf (_ ("Archiving fails at %s, so WAL is piling up"), PQgetvalue (failed, 0, 0));
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, message);
    }
  cluster_resource_set_degraded (self->base.resource, POSTGRESQL_ARCHIVER_KEY, message, NULL);
  return message == NULL;
}
