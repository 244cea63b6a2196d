/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-event.h"
#include "cs-object-key.h"
#include "cs-query.h"
#include "cs-severity.h"

#define MAX_OBJECTS 100u
#define DIFFERENCE_TYPE "a(smvmv)"

/* The options of Events and History. */
typedef struct
{
  guint64 since;
  guint64 until;
  guint64 after;
  gboolean has_after;
  guint64 before;
  guint limit;
  const char *object;
  const char *severity;
  const char *kind;
} Filter;

static gboolean
read_filter (GVariant  *options,
             Filter    *filter,
             GError   **error)
{
  *filter = (Filter) { 0, G_MAXINT64, 0, FALSE, G_MAXINT64, CS_QUERY_LIMIT_DEFAULT, "", CS_EVENT_INFO, "" };
  if (options != NULL)
    {
      g_variant_lookup (options, "since", "t", &filter->since);
      g_variant_lookup (options, "until", "t", &filter->until);
      filter->has_after = g_variant_lookup (options, "after", "t", &filter->after);
      g_variant_lookup (options, "before", "t", &filter->before);
      g_variant_lookup (options, "limit", "u", &filter->limit);
      g_variant_lookup (options, "object", "&o", &filter->object);
      g_variant_lookup (options, "severity", "&s", &filter->severity);
      g_variant_lookup (options, "kind", "&s", &filter->kind);
    }
  filter->since = MIN (filter->since, G_MAXINT64);
  filter->until = MIN (filter->until, G_MAXINT64);
  filter->after = MIN (filter->after, G_MAXINT64);
  filter->before = MIN (filter->before, G_MAXINT64);
  filter->limit = CLAMP (filter->limit, 1, CS_QUERY_LIMIT_MAX);
  if (cs_severity_from_string (filter->severity) >= 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _("“%s” is not a valid severity. Use info, notice, warning, error or critical"), filter->severity);
  return FALSE;
}

/* Returns: (nullable): the paths of `object` and `objects`, each between spaces; empty for all objects */
static char *
list_objects (GVariant      *options,
              const Filter  *filter,
              GError       **error)
{
  g_autofree const char **paths = NULL;
  g_autofree char *joined = NULL;

  if (options == NULL || !g_variant_lookup (options, "objects", "^a&o", &paths) || paths[0] == NULL)
    return *filter->object != '\0' ? g_strconcat (" ", filter->object, " ", NULL) : g_strdup ("");
  if (g_strv_length ((char **) paths) > MAX_OBJECTS)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The filter “objects” takes at most %u objects"), MAX_OBJECTS);
      return NULL;
    }
  joined = g_strjoinv (" ", (char **) paths);
  return g_strconcat (*filter->object != '\0' ? " " : "", filter->object, " ", joined, " ", NULL);
}

/**
 * cs_query_events:
 * @file: the database
 * @options: (nullable): a{sv}: since t, until t, after t (id), before t (id), limit u, object o, severity s (at least), kind s
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, or a #CsSqlError
 *
 * Reads events, oldest first: with `after` the first ones behind it, else the last ones.
 *
 * Returns: (transfer full): aa{sv}, or %NULL
 */
GVariant *
cs_query_events (CsDatabaseFile  *file,
                 GVariant        *options,
                 GError         **error)
{
  g_autoptr(CsRows) rows = NULL;
  GVariantBuilder builder;
  Filter filter;
  g_autofree char *objects = NULL;
  gsize size = 0;

  if (!read_filter (options, &filter, error) || (objects = list_objects (options, &filter, error)) == NULL)
    return NULL;
  rows = cs_sql_query (file->sql, filter.has_after ? CS_SQL_EVENT_FIRST : CS_SQL_EVENT_LAST, error, (gint64) filter.after,
                       (gint64) filter.since, (gint64) filter.until, (gint64) cs_severity_from_string (filter.severity),
                       filter.kind, objects, (gint64) filter.limit, (gint64) filter.before);
  if (rows == NULL)
    return NULL;
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < cs_rows_get_count (rows); i++)
    {
      g_autoptr(GVariant) event = cs_rows_get_variant (rows, i, 1, error);

      if (event == NULL || !g_variant_is_of_type (event, G_VARIANT_TYPE_VARDICT))
        {
          g_variant_builder_clear (&builder);
          if (event != NULL)
            g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED, _("An event in the cluster database is damaged"));
          return NULL;
        }
      size += g_variant_get_size (event);
      if (size > CS_QUERY_BYTES_MAX)
        break;
      g_variant_builder_add_value (&builder, event);
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

static GVariant *
read_difference (CsRows  *rows,
                 guint    row,
                 guint    column,
                 GError **error)
{
  g_autoptr(GVariant) difference = cs_rows_get_variant (rows, row, column, error);

  if (difference == NULL || g_variant_is_of_type (difference, G_VARIANT_TYPE (DIFFERENCE_TYPE)))
    return g_steal_pointer (&difference);
  g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED, _("A revision in the cluster database is damaged"));
  return NULL;
}

static gboolean
touches (GVariant   *difference,
         const char *top)
{
  for (gsize i = 0; i < g_variant_n_children (difference); i++)
    {
      const char *key;

      g_variant_get_child (difference, i, "(&s@mv@mv)", &key, NULL, NULL);
      if (cs_object_key_is_below (key, top))
        return TRUE;
    }
  return FALSE;
}

static GVariant *
render_revision (CsRows   *rows,
                 guint     row,
                 GVariant *difference)
{
  GVariantDict dict;
  GVariantBuilder changes;

  g_variant_builder_init (&changes, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (difference); i++)
    {
      g_autoptr(GVariant) before = NULL;
      g_autoptr(GVariant) after = NULL;
      const char *key;

      g_variant_get_child (difference, i, "(&smvmv)", &key, &before, &after);
      g_variant_builder_open (&changes, G_VARIANT_TYPE_VARDICT);
      g_variant_builder_add (&changes, "{sv}", "key", g_variant_new_string (key));
      if (before != NULL)
        g_variant_builder_add (&changes, "{sv}", "before", before);
      if (after != NULL)
        g_variant_builder_add (&changes, "{sv}", "after", after);
      g_variant_builder_close (&changes);
    }
  g_variant_dict_init (&dict, NULL);
  g_variant_dict_insert (&dict, "revision", "t", cs_rows_get_int64 (rows, row, 0));
  g_variant_dict_insert (&dict, "time", "t", cs_rows_get_int64 (rows, row, 1));
  g_variant_dict_insert (&dict, "author", "s", cs_rows_get_string (rows, row, 2));
  g_variant_dict_insert (&dict, "host", "s", cs_rows_get_string (rows, row, 3));
  g_variant_dict_insert (&dict, "reason", "s", cs_rows_get_string (rows, row, 4));
  g_variant_dict_insert (&dict, "summary", "s", cs_rows_get_string (rows, row, 5));
  g_variant_dict_insert_value (&dict, "changes", g_variant_builder_end (&changes));
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

/* Adds what @rows hold; @left counts down. Returns the revision to go on below, 0: enough, -1: failed. */
static gint64
add_revisions (CsRows           *rows,
               const char       *top,
               GVariantBuilder  *builder,
               guint            *left,
               gsize            *size,
               GError          **error)
{
  for (guint i = 0; i < cs_rows_get_count (rows); i++)
    {
      g_autoptr(GVariant) difference = read_difference (rows, i, 6, error);
      g_autoptr(GVariant) revision = NULL;

      if (difference == NULL)
        return -1;
      if (!touches (difference, top))
        continue;
      revision = render_revision (rows, i, difference);
      *size += g_variant_get_size (revision);
      if (*size > CS_QUERY_BYTES_MAX)
        return 0;
      g_variant_builder_add_value (builder, revision);
      if (--*left == 0)
        return 0;
    }
  return cs_rows_get_count (rows) > 0 ? cs_rows_get_int64 (rows, cs_rows_get_count (rows) - 1, 0) : 0;
}

/**
 * cs_query_history:
 * @file: the database
 * @options: (nullable): a{sv}: since t, until t, after t (revision), before t (revision), limit u, object o
 * @error: %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_INVALID_ARGUMENT, or a #CsSqlError
 *
 * Reads the revisions of the configuration, newest first. Secrets are in it.
 *
 * Returns: (transfer full): aa{sv}, or %NULL
 */
GVariant *
cs_query_history (CsDatabaseFile  *file,
                  GVariant        *options,
                  GError         **error)
{
  g_autofree char *top = NULL;
  GVariantBuilder builder;
  Filter filter;
  gsize size = 0;
  gint64 below;

  if (!read_filter (options, &filter, error))
    return NULL;
  top = filter.object[0] != '\0' ? cs_object_key_from_path (filter.object, error) : g_strdup ("");
  if (top == NULL)
    return NULL;
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  below = (gint64) filter.before;
  while (below > 0)
    {
      g_autoptr(CsRows) rows = cs_sql_query (file->sql, CS_SQL_HISTORY_CONFIGURATION, error, below, (gint64) filter.after,
                                             (gint64) filter.since, (gint64) filter.until);

      below = rows != NULL ? add_revisions (rows, top, &builder, &filter.limit, &size, error) : -1;
    }
  if (below == 0)
    return g_variant_ref_sink (g_variant_builder_end (&builder));
  g_variant_builder_clear (&builder);
  return NULL;
}

static gboolean
check_floor (CsDatabaseFile  *file,
             guint64          revision,
             GError         **error)
{
  if (revision >= file->tables.meta.history_floor)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_RESYNC,
               _("The changes after revision %" PRIu64 " are no longer available; the history starts after revision %" PRIu64 ". Read the full state again"),
               revision, file->tables.meta.history_floor);
  return FALSE;
}

static void
add_keys (GVariantBuilder *builder,
          gint64           revision,
          GVariant        *difference,
          const char      *top,
          guint           *left)
{
  GVariantBuilder keys;

  if (!touches (difference, top))
    return;
  g_variant_builder_init (&keys, G_VARIANT_TYPE_STRING_ARRAY);
  for (gsize i = 0; i < g_variant_n_children (difference); i++)
    {
      const char *key;

      g_variant_get_child (difference, i, "(&s@mv@mv)", &key, NULL, NULL);
      if (cs_object_key_is_below (key, top))
        g_variant_builder_add (&keys, "s", key);
    }
  g_variant_builder_add (builder, "(tas)", (guint64) revision, &keys);
  --*left;
}

/**
 * cs_query_changes:
 * @file: the database
 * @revision: the last one that is known
 * @key: (nullable): only at or below it
 * @limit: at most so many revisions; 0: %CS_QUERY_LIMIT_MAX
 * @error: %CLUSTER_ERROR_RESYNC: that far back it is not kept; or a #CsSqlError
 *
 * Reads what changed since.
 *
 * Returns: (transfer full): a(tas): revision and keys, oldest first, or %NULL
 */
GVariant *
cs_query_changes (CsDatabaseFile  *file,
                  guint64          revision,
                  const char      *key,
                  guint            limit,
                  GError         **error)
{
  guint left = limit > 0 ? MIN (limit, CS_QUERY_LIMIT_MAX) : CS_QUERY_LIMIT_MAX;
  const char *top = key != NULL ? key : "";
  gint64 last = MIN (revision, G_MAXINT64);
  GVariantBuilder builder;
  guint count = 1;

  if (!check_floor (file, revision, error))
    return NULL;
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(tas)"));
  while (left > 0 && count > 0)
    {
      g_autoptr(CsRows) rows = cs_sql_query (file->sql, CS_SQL_HISTORY_CHANGES, error, last);

      count = rows != NULL ? cs_rows_get_count (rows) : 0;
      for (guint i = 0; i < count && left > 0; i++)
        {
          g_autoptr(GVariant) difference = read_difference (rows, i, 1, error);

          if (difference == NULL)
            {
              g_variant_builder_clear (&builder);
              return NULL;
            }
          last = cs_rows_get_int64 (rows, i, 0);
          add_keys (&builder, last, difference, top, &left);
        }
      if (rows == NULL)
        {
          g_variant_builder_clear (&builder);
          return NULL;
        }
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

/* Takes one revision back. The revisions that the values then have are not known: they read as that of the state asked for. */
static void
take_back (CsTree   *tree,
           GVariant *difference,
           guint64   revision)
{
  for (gsize i = g_variant_n_children (difference); i > 0; i--)
    {
      g_autoptr(GVariant) before = NULL;
      const char *key;

      g_variant_get_child (difference, i - 1, "(&smv@mv)", &key, &before, NULL);
      if (before != NULL)
        cs_tree_set (tree, key, before, revision);
      else
        cs_tree_remove (tree, key);
    }
}

static gboolean
collect_later (CsDatabaseFile  *file,
               guint64          revision,
               GPtrArray       *differences,
               GError         **error)
{
  gint64 last = revision;
  guint count;

  do
    {
      g_autoptr(CsRows) rows = cs_sql_query (file->sql, CS_SQL_HISTORY_CHANGES, error, last);

      if (rows == NULL)
        return FALSE;
      count = cs_rows_get_count (rows);
      for (guint i = 0; i < count; i++)
        {
          GVariant *difference = read_difference (rows, i, 1, error);

          if (difference == NULL)
            return FALSE;
          last = cs_rows_get_int64 (rows, i, 0);
          g_ptr_array_add (differences, difference);
        }
    }
  while (count > 0);
  return TRUE;
}

static CsTree *
read_tree (CsDatabaseFile  *file,
           GError         **error)
{
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autofree char *last = g_strdup ("");
  guint count;

  do
    {
      g_autoptr(CsRows) rows = cs_sql_query (file->sql, CS_SQL_TREE_READ, error, last);

      if (rows == NULL)
        return NULL;
      count = cs_rows_get_count (rows);
      for (guint i = 0; i < count; i++)
        {
          g_autoptr(GVariant) value = cs_rows_get_variant (rows, i, 1, error);

          if (value == NULL)
            return NULL;
          cs_tree_set (tree, cs_rows_get_string (rows, i, 0), value, cs_rows_get_int64 (rows, i, 2));
        }
      if (count > 0)
        {
          g_free (last);
          last = g_strdup (cs_rows_get_string (rows, count - 1, 0));
        }
    }
  while (count > 0);
  return g_steal_pointer (&tree);
}

/**
 * cs_query_state_at:
 * @file: the database
 * @time_us: used when @revision is 0: the last revision up to then
 * @revision: (inout): which one
 * @error: %CLUSTER_ERROR_RESYNC: that far back it is not kept; or a #CsSqlError
 *
 * Makes the tree as it was, from the tree as it is and the differences since.
 *
 * Returns: (transfer full): the tree, or %NULL
 */
CsTree *
cs_query_state_at (CsDatabaseFile  *file,
                   gint64           time_us,
                   guint64         *revision,
                   GError         **error)
{
  g_autoptr(GPtrArray) differences = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  g_autoptr(CsTree) tree = NULL;

  if (*revision == 0)
    {
      g_autoptr(CsRows) row = cs_sql_query (file->sql, CS_SQL_HISTORY_AT_TIME, error, time_us);

      if (row == NULL)
        return NULL;
      *revision = cs_rows_get_int64 (row, 0, 0);
    }
  if (!check_floor (file, *revision, error))
    return NULL;
  tree = read_tree (file, error);
  if (tree == NULL || !collect_later (file, MIN (*revision, G_MAXINT64), differences, error))
    return NULL;
  for (guint i = differences->len; i > 0; i--)
    take_back (tree, differences->pdata[i - 1], *revision);
  return g_steal_pointer (&tree);
}

/**
 * cs_query_difference:
 * @file: the database
 * @revision: a revision
 * @error: %CLUSTER_ERROR_NOT_FOUND: it changed nothing, or is not kept; or a #CsSqlError
 *
 * Returns: (transfer full): a(smvmv): key, value before and after, or %NULL
 */
GVariant *
cs_query_difference (CsDatabaseFile  *file,
                     guint64          revision,
                     char           **summary,
                     GError         **error)
{
  g_autoptr(CsRows) rows = cs_sql_query (file->sql, CS_SQL_HISTORY_READ, error, (gint64) MIN (revision, G_MAXINT64));

  if (rows == NULL)
    return NULL;
  if (cs_rows_get_count (rows) > 0 && summary != NULL)
    *summary = g_strdup (cs_rows_get_string (rows, 0, 5));
  if (cs_rows_get_count (rows) > 0)
    return read_difference (rows, 0, 6, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
               _("Revision %" PRIu64 " changed nothing or is no longer in the history. To list the revisions that can be undone, run: cluster config log"), revision);
  return NULL;
}
