/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "postgresql-diverged.h"
#include "postgresql-segment.h"
#include "replica-file.h"
#include "replica-storage.h"

#define INFIX ".replaced-wal-"
#define COMMITS_FILE "commits.txt"
/* The limits for the WAL of earlier rewinds. */
#define EARLIER_MAX 9
#define EARLIER_BYTES_MAX (G_GUINT64_CONSTANT (1) << 30)
#define RESERVE_BYTES (256 << 20)

/* The arguments are pg_wal, the new directory and the command line of pg_waldump. The input names the segments.
 * pg_rewind overwrites files in place, so hard links would not do. A log that cannot be read may have commits too. */
#define KEEP_SCRIPT                                                                                                          \
  "set -e; cd \"$0\"; to=$1; shift; xargs cp -t \"$to\"; "                                                                   \
  "find . -maxdepth 1 -name '*.history' -exec cp -t \"$to\" {} +; cd \"$to\"; "                                              \
  "LC_ALL=C \"$@\" 2>&1 | grep -E 'desc: (COMMIT|PREPARE)|^pg_waldump: error' | cut -c 1-200 | head -n 10000 >" COMMITS_FILE \
  "; sync . *"

/* Oldest first, because the name of a segment begins with its timeline. */
static GPtrArray *
list_directories (ReplicaServer *server)
{
  g_autofree char *parent = g_path_get_dirname (server->directory);
  g_autofree char *base = g_path_get_basename (server->directory);
  g_autofree char *escaped = g_regex_escape_string (base, -1);
  g_autofree char *pattern = g_strconcat ("^", escaped, "\\" INFIX "[0-9A-F]{24}$", NULL);
  g_autoptr (GPtrArray) names = replica_file_list (parent, pattern);
  GPtrArray *paths = g_ptr_array_new_null_terminated (names->len + 1, g_free, TRUE);

  for (guint i = 0; i < names->len; i++)
    g_ptr_array_add (paths, g_build_filename (parent, names->pdata[i], NULL));
  return paths;
}

static gboolean
has_commits (ReplicaServer *server, const char *directory)
{
  char first;

  return replica_file_read_at (directory, COMMITS_FILE, server->uid, 0, &first, 1);
}

static void
delete_earlier (ReplicaServer *server)
{
  g_autoptr (GPtrArray) paths = list_directories (server);
  guint64 bytes = 0;
  guint count = 0;

  for (guint i = paths->len; i-- > 0;)
    {
      const char *path = paths->pdata[i];

      if (has_commits (server, path))
        {
          bytes += replica_storage_measure (server, path);
          if (++count == 1 || (count <= EARLIER_MAX && bytes <= EARLIER_BYTES_MAX))
            continue;
          cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING,
                                _ ("Deleting %s, because later rewinds need the space"), path);
        }
      replica_storage_delete (server, path);
    }
}

/* Returns the names of the segments from @from to @to, one per line. */
static char *
list_segments (ReplicaServer *server, guint64 from, guint64 to, guint64 *bytes, GError **error)
{
  g_autofree char *log = g_build_filename (server->directory, "pg_wal", NULL);
  g_autofree char *control = postgresql_server_read_control ((PostgresqlServer *) server, error);
  g_autofree char *value = postgresql_server_find_control_value (control, "Bytes per WAL segment:");
  guint64 size = value != NULL ? g_ascii_strtoull (value, NULL, 10) : 0;
  g_autoptr (GString) names = g_string_new (NULL);

  if (control == NULL)
    return NULL;
  for (guint64 number = from / MAX (size, 1); size > 0; number++)
    {
      g_autofree char *name = postgresql_segment_format ((guint32) server->findings.timeline, number, size);

      if (!replica_file_exists (log, name))
        break;
      g_string_append_printf (names, "%s\n", name);
      *bytes += size;
      if ((number + 1) * size >= to)
        return g_strdup (names->str);
    }
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, _ ("A part of the diverged WAL is missing"));
  return NULL;
}

static gboolean
copy_segments (ReplicaServer *server,
               const char *names,
               const char *directory,
               guint64 from,
               guint64 to,
               GError **error)
{
  g_autofree char *log = g_build_filename (server->directory, "pg_wal", NULL);
  g_autofree char *program = postgresql_server_get_program ((PostgresqlServer *) server, "pg_waldump");
  g_autofree char *timeline = g_strdup_printf ("--timeline=%" G_GUINT64_FORMAT, server->findings.timeline);
  g_autofree char *start = g_strdup_printf ("--start=%X/%X", (guint32) (from >> 32), (guint32) from);
  g_autofree char *end = g_strdup_printf ("--end=%X/%X", (guint32) (to >> 32), (guint32) to);
  g_autofree char *output = replica_server_run (server, server->user,
                                                CLUSTER_ARGV ("sh", "-c", KEEP_SCRIPT, log, directory, program,
                                                              "--path=.", "--rmgr=Transaction", timeline, start, end),
                                                names, error);

  return output != NULL;
}

gboolean
postgresql_diverged_keep (ReplicaServer *server, guint64 from, guint64 to, GError **error)
{
  guint64 bytes = 0;
  g_autofree char *names = list_segments (server, from, to, &bytes, error);
  g_autofree char *parent = g_path_get_dirname (server->directory);
  g_autofree char *suffix = NULL, *directory = NULL;

  if (names == NULL)
    return FALSE;
  suffix = g_strdup_printf (INFIX "%.24s", names);
  directory = g_strconcat (server->directory, suffix, NULL);
  /* An earlier attempt may have left it. */
  replica_storage_delete (server, directory);
  delete_earlier (server);
  if (!replica_storage_check_room (parent, bytes + MIN (bytes, RESERVE_BYTES), error)
      || !replica_file_make_sibling (server->directory, suffix, server->uid, server->gid, error))
    return FALSE;
  if (!copy_segments (server, names, directory, from, to, error))
    {
      replica_storage_delete (server, directory);
      return FALSE;
    }
  cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING, _ ("The diverged WAL was saved in %s"), directory);
  return TRUE;
}

void
postgresql_diverged_report (ReplicaServer *server)
{
  g_autoptr (GPtrArray) paths = list_directories (server);
  g_autofree char *all = paths->len > 0 ? g_strjoinv (", ", (char **) paths->pdata) : NULL;

  replica_server_show (server, "diverged WAL", all);
}
