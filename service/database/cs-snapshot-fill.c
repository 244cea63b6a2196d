/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-snapshot-fill.h"
#include "cs-tree.h"

static gboolean
refuse (GError     **error,
        const char  *what)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The cluster database snapshot is invalid: %s"), what);
  return FALSE;
}

static gboolean
fill_tree (CsSql     *sql,
           GVariant  *row,
           GError   **error)
{
  g_autoptr(GVariant) value = NULL;
  g_autoptr(GBytes) box = NULL;
  const char *key;
  guint64 revision;

  g_variant_get (row, "(&svt)", &key, &value, &revision);
  if (!cs_tree_key_check (key, NULL))
    return refuse (error, _("it contains an invalid key"));
  box = cs_sql_box (value);
  return cs_sql_execute (sql, CS_SQL_TREE_SET, error, key, box, (gint64) revision);
}

static gboolean
fill_dedup (CsSql     *sql,
            GVariant  *row,
            GError   **error)
{
  const char *request_id;
  guint64 index;
  guint status;
  gint64 time_us;

  g_variant_get (row, "(t&sux)", &index, &request_id, &status, &time_us);
  return cs_sql_execute (sql, CS_SQL_DEDUP_INSERT, error, (gint64) index, request_id, (gint64) status, time_us);
}

static gboolean
fill_history (CsSql     *sql,
              GVariant  *row,
              GError   **error)
{
  const char *author, *host, *reason, *summary;
  g_autoptr(GVariant) difference = NULL;
  g_autoptr(GBytes) box = NULL;
  guint64 revision;
  gint64 time_us;

  g_variant_get (row, "(tx&s&s&s&sv)", &revision, &time_us, &author, &host, &reason, &summary, &difference);
  box = cs_sql_box (difference);
  return cs_sql_execute (sql, CS_SQL_HISTORY_INSERT, error, (gint64) revision, time_us, author, host, reason, summary, box);
}

static gboolean
fill_events (CsSql     *sql,
             GVariant  *row,
             GError   **error)
{
  const char *kind, *object;
  g_autoptr(GVariant) event = NULL;
  g_autoptr(GBytes) box = NULL;
  guint64 id;
  guint severity;
  gint64 time_us;

  g_variant_get (row, "(txu&s&sv)", &id, &time_us, &severity, &kind, &object, &event);
  box = cs_sql_box (event);
  return cs_sql_execute (sql, CS_SQL_EVENT_INSERT, error, (gint64) id, time_us, (gint64) severity, kind, object, box);
}

typedef gboolean (*FillRow) (CsSql *sql, GVariant *row, GError **error);

static const FillRow fill_functions[] = {
  [CS_SNAPSHOT_TREE] = fill_tree,
  [CS_SNAPSHOT_DEDUP] = fill_dedup,
  [CS_SNAPSHOT_HISTORY] = fill_history,
  [CS_SNAPSHOT_EVENTS] = fill_events,
};

static gboolean
fill_all (CsSql             *sql,
          CsSnapshotReader  *reader,
          GError           **error)
{
  while (TRUE)
    {
      g_autoptr(GVariant) rows = cs_snapshot_reader_next (reader, error);

      if (rows == NULL)
        return reader->section == CS_SNAPSHOT_END;
      if (fill_functions[reader->section] == NULL)
        return refuse (error, _("it has two headers"));
      for (gsize i = 0; i < g_variant_n_children (rows); i++)
        {
          g_autoptr(GVariant) row = g_variant_get_child_value (rows, i);

          if (!fill_functions[reader->section] (sql, row, error))
            return FALSE;
        }
    }
}

/**
 * cs_snapshot_fill:
 * @sql: a database whose tables were just made
 * @reader: of the snapshot, behind its head
 * @error: a #CsSqlError, %CLUSTER_ERROR_INVALID_ARGUMENT: it is no sound snapshot
 *
 * Writes the rows of a snapshot, in one transaction. Waits for the disk.
 *
 * Returns: whether it was done
 */
gboolean
cs_snapshot_fill (CsSql             *sql,
                  CsSnapshotReader  *reader,
                  GError           **error)
{
  return cs_sql_execute (sql, CS_SQL_BEGIN, error) && fill_all (sql, reader, error) && cs_sql_execute (sql, CS_SQL_COMMIT, error);
}
