/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-versions.h"
#include "cluster-problem-list.h"
#include "cluster-text-diff.h"

/* The two versions of each file in a comparison or a plan. */

#define CONTEXT_LINES 3

static void
versions_free (gpointer data)
{
  AdminVersions *self = data;

  g_variant_unref (self->fields);
  g_free (self->sides[0].node);
  g_free (self->sides[1].node);
  g_free (self);
}

static const char *
get_node_name (ClusterClient *client, GVariant *fields, const char *key)
{
  ClusterObject *node = client != NULL ? cluster_client_get_object (client, cluster_problem_field (fields, key)) : NULL;

  return node != NULL ? cluster_object_get_name (node) : "";
}

/* @reference is NULL in a plan, where the reference is the new side and each item names it. Takes @fields. */
static AdminVersions *
versions_new (GVariant *fields, ClusterClient *client, const char *reference)
{
  AdminVersions *self = g_new0 (AdminVersions, 1);
  AdminVersion *ours = &self->sides[reference == NULL], *theirs = &self->sides[reference != NULL];
  const char *node = get_node_name (client, fields, "node");

  g_variant_get_data (fields); /* it now owns the strings */
  self->fields = fields;
  self->name = cluster_problem_field (fields, "name");
  self->message = cluster_problem_field (fields, "message");
  self->checkpoint = cluster_problem_field (fields, "checkpoint");
  self->withheld = cluster_problem_field (fields, "withheld");
  self->is_planned = reference == NULL;
  if (*self->checkpoint == '\0')
    {
      ours->node = g_strdup (reference != NULL ? reference : cluster_problem_field (fields, "reference-label"));
      theirs->node = g_strdup (node);
    }
  else
    (g_str_equal (cluster_problem_field (fields, "label"), node) ? theirs : ours)->node = g_strdup (node);
  g_variant_lookup (fields, "reference-text", "&s", &ours->text);
  g_variant_lookup (fields, "text", "&s", &theirs->text);
  g_variant_lookup (fields, "reference-time", "t", &ours->time_us);
  g_variant_lookup (fields, "time", "t", &theirs->time_us);
  return self;
}

static GPtrArray *
list (GVariant *differences, ClusterClient *client, const char *reference)
{
  GPtrArray *all = g_ptr_array_new_with_free_func (versions_free);

  for (gsize i = 0; differences != NULL && i < g_variant_n_children (differences); i++)
    g_ptr_array_add (all, versions_new (g_variant_get_child_value (differences, i), client, reference));
  return all;
}

/* Returns: (element-type AdminVersions): the differences in the @reply of Resource.Compare */
GPtrArray *
admin_versions_list_compared (GVariant *reply, ClusterClient *client)
{
  g_autoptr (GVariant) differences = g_variant_get_child_value (reply, 0);
  g_autoptr (GVariant) result = g_variant_get_child_value (reply, 1);

  return list (differences, client, get_node_name (client, result, "reference"));
}

/* Returns: (element-type AdminVersions): the files that @plan replaces. @client is nullable. */
GPtrArray *
admin_versions_list_planned (GVariant *plan, ClusterClient *client)
{
  g_autoptr (GVariant) differences = g_variant_lookup_value (plan, "differences", G_VARIANT_TYPE ("aa{sv}"));

  return list (differences, client, NULL);
}

static guint
count_lines (const char *text)
{
  guint count = *text != '\0' && !g_str_has_suffix (text, "\n");

  for (; (text = strchr (text, '\n')) != NULL; text++)
    count++;
  return count;
}

/* Sets the elements of @changed, which are indexed by line number, for the lines that @diff marks with @sign. */
static void
mark_changes (const char *diff, char sign, guint8 *changed, guint n_lines)
{
  guint64 number = 0;

  for (const char *line = strstr (diff, "\n@@ "); line != NULL && *++line != '\0'; line = strchr (line, '\n'))
    if (*line == '@' && strchr (line, sign) != NULL)
      number = g_ascii_strtoull (strchr (line, sign) + 1, NULL, 10);
    else if ((*line == sign || *line == ' ') && number <= n_lines)
      changed[number++] = *line == sign;
}

static gboolean
is_near_change (const GArray *rows, guint index)
{
  for (guint i = index - MIN (index, CONTEXT_LINES); i < rows->len && i <= index + CONTEXT_LINES; i++)
    if (g_array_index (rows, AdminVersionsRow, i).is_changed)
      return TRUE;
  return FALSE;
}

static GArray *
fold (const GArray *rows)
{
  GArray *kept = g_array_new (FALSE, TRUE, sizeof (AdminVersionsRow));

  for (guint i = 0; i < rows->len; i++)
    if (is_near_change (rows, i))
      g_array_append_val (kept, g_array_index (rows, AdminVersionsRow, i));
    else if (i == 0 || is_near_change (rows, i - 1))
      g_array_set_size (kept, kept->len + 1);
  return kept;
}

/* Returns: (element-type AdminVersionsRow): equal lines side by side. Unless @is_whole, only those near a change. */
GArray *
admin_versions_align (const char *first, const char *second, gboolean is_whole, GError **error)
{
  g_autofree char *diff = cluster_text_diff ("first", first, "second", second, error);
  guint counts[] = { count_lines (first), count_lines (second) }, next[] = { 1, 1 };
  g_autofree guint8 *removed = g_new0 (guint8, counts[0] + 2), *added = g_new0 (guint8, counts[1] + 2);
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (AdminVersionsRow));

  if (diff == NULL)
    return NULL;
  mark_changes (diff, '-', removed, counts[0]);
  mark_changes (diff, '+', added, counts[1]);
  while (next[0] <= counts[0] || next[1] <= counts[1])
    {
      gboolean differs[] = { removed[next[0]], added[next[1]] };
      AdminVersionsRow row = { .is_changed = differs[0] || differs[1] };

      for (guint side = 0; side < 2; side++)
        if (next[side] <= counts[side] && differs[side] == row.is_changed)
          row.numbers[side] = next[side]++;
      g_array_append_val (rows, row);
    }
  return is_whole ? g_steal_pointer (&rows) : fold (rows);
}
