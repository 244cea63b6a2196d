/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-admin-choice-private.h"
#include "cluster-translate.h"

/* What each node offers for a property, put together by value. */

typedef struct
{
  char *description; /* (owned) */
  GPtrArray *texts;  /* (owned) (element-type utf8) (nullable elements): how it is on each node that answered; NULL: it is not there */
  gboolean is_usable;
} Finding;

static void
finding_free (gpointer data)
{
  Finding *finding = data;

  g_free (finding->description);
  g_ptr_array_unref (finding->texts);
  g_free (finding);
}

/**
 * cluster_admin_choice_free:
 * @self: (transfer full): a choice
 *
 * Frees @self.
 */
void
cluster_admin_choice_free (ClusterAdminChoice *self)
{
  g_free (self->value);
  g_free (self->description);
  g_free (self->place);
  g_free (self);
}

static char *
join_names (GPtrArray  *nodes,
            GPtrArray  *texts,
            const char *wanted)
{
  g_autoptr(GString) names = g_string_new (NULL);

  for (guint i = 0; i < nodes->len; i++)
    if (g_strcmp0 (texts->pdata[i], wanted) == 0)
      /* Translators: between names of nodes. */
      g_string_append_printf (names, "%s%s", names->len > 0 ? _(", ") : "", (const char *) nodes->pdata[i]);
  return g_string_free (g_steal_pointer (&names), FALSE);
}

static gboolean
was_before (GPtrArray *texts,
            guint      index)
{
  for (guint i = 0; i < index; i++)
    if (g_strcmp0 (texts->pdata[i], texts->pdata[index]) == 0)
      return TRUE;
  return FALSE;
}

static gboolean
is_same_everywhere (GPtrArray *texts)
{
  for (guint i = 1; i < texts->len; i++)
    if (g_strcmp0 (texts->pdata[i], texts->pdata[0]) != 0)
      return FALSE;
  return TRUE;
}

/*
 * cluster_admin_choice_dup_place:
 * @nodes: (element-type utf8): names of nodes, at least one
 * @texts: (element-type utf8) (nullable elements): how something is on each; empty: it is there; %NULL: it is not
 *
 * Returns: (transfer full): a line about it, in which nodes where it is the same stand together
 */
char *
cluster_admin_choice_dup_place (GPtrArray *nodes,
                                GPtrArray *texts)
{
  g_autoptr(GString) line = g_string_new (NULL);

  if (is_same_everywhere (texts) && texts->pdata[0] != NULL)
    {
      const char *text = texts->pdata[0];

      if (nodes->len == 1)
        return g_strdup (text);
      /* Translators: how something is on each node of the cluster, such as “stopped”. */
      return *text != '\0' ? g_strdup_printf (_("On every node: %s"), text) : g_strdup (_("On every node"));
    }
  for (guint i = 0; i < nodes->len; i++)
    {
      const char *text = texts->pdata[i];
      g_autofree char *names = was_before (texts, i) ? NULL : join_names (nodes, texts, text);

      if (names == NULL)
        continue;
      if (line->len > 0)
        g_string_append (line, " · ");
      if (text == NULL)
        /* Translators: names of nodes that do not have it. */
        g_string_append_printf (line, _("not on %s"), names);
      else if (*text == '\0')
        /* Translators: names of nodes that have it. */
        g_string_append_printf (line, _("on %s"), names);
      else
        /* Translators: names of nodes, and how something is there, such as “stopped”. */
        g_string_append_printf (line, _("%s: %s"), names, text);
    }
  return g_string_free (g_steal_pointer (&line), FALSE);
}

static Finding *
find_or_add (GHashTable *findings,
             GPtrArray  *values,
             const char *value,
             guint       n_nodes)
{
  Finding *finding = g_hash_table_lookup (findings, value);

  if (finding != NULL)
    return finding;
  finding = g_new0 (Finding, 1);
  finding->description = g_strdup ("");
  finding->texts = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_set_size (finding->texts, (int) n_nodes);
  g_ptr_array_add (values, g_strdup (value));
  g_hash_table_insert (findings, g_strdup (value), finding);
  return finding;
}

/* @choice: `value`, and `description`, `state` and `problem` where there is something to say */
static void
add_choice (GHashTable *findings,
            GPtrArray  *values,
            GVariant   *choice,
            guint       node,
            guint       n_nodes)
{
  const char *value = NULL, *description = "", *state = "", *problem = NULL;
  Finding *finding;

  if (!g_variant_lookup (choice, "value", "&s", &value))
    return;
  g_variant_lookup (choice, "description", "&s", &description);
  g_variant_lookup (choice, "state", "&s", &state);
  g_variant_lookup (choice, "problem", "&s", &problem);
  finding = find_or_add (findings, values, value, n_nodes);
  if (*finding->description == '\0')
    {
      g_free (finding->description);
      finding->description = g_strdup (description);
    }
  g_free (finding->texts->pdata[node]);
  finding->texts->pdata[node] = cluster_translate_text (problem != NULL ? problem : state);
  finding->is_usable |= problem == NULL;
}

/*
 * cluster_admin_choice_merge:
 * @inquiry: one that asked for `choices`
 *
 * Returns: (transfer full) (element-type ClusterAdminChoice): what the nodes that answered offer, each value once, in their order
 */
GPtrArray *
cluster_admin_choice_merge (ClusterAdminInquiry *inquiry)
{
  g_autoptr(GHashTable) findings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, finding_free);
  g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func (g_free), nodes = g_ptr_array_new ();
  GPtrArray *choices = g_ptr_array_new_with_free_func ((GDestroyNotify) cluster_admin_choice_free);
  guint n_answers = 0;

  for (guint i = 0; i < cluster_admin_inquiry_get_n_nodes (inquiry); i++)
    if (cluster_admin_inquiry_get_answer (inquiry, i) != NULL)
      g_ptr_array_add (nodes, (gpointer) cluster_admin_inquiry_get_node (inquiry, i));
  for (guint i = 0; i < cluster_admin_inquiry_get_n_nodes (inquiry); i++)
    {
      GVariant *answer = cluster_admin_inquiry_get_answer (inquiry, i);
      g_autoptr(GVariant) offered = answer != NULL ? g_variant_lookup_value (answer, "choices", G_VARIANT_TYPE ("aa{sv}")) : NULL;

      for (gsize j = 0; offered != NULL && j < g_variant_n_children (offered); j++)
        {
          g_autoptr(GVariant) choice = g_variant_get_child_value (offered, j);

          add_choice (findings, values, choice, n_answers, nodes->len);
        }
      n_answers += answer != NULL ? 1 : 0;
    }
  for (guint i = 0; i < values->len; i++)
    {
      Finding *finding = g_hash_table_lookup (findings, values->pdata[i]);
      ClusterAdminChoice *choice = g_new0 (ClusterAdminChoice, 1);

      choice->value = g_strdup (values->pdata[i]);
      choice->description = g_strdup (finding->description);
      choice->place = cluster_admin_choice_dup_place (nodes, finding->texts);
      choice->is_usable = finding->is_usable;
      g_ptr_array_add (choices, choice);
    }
  return choices;
}
