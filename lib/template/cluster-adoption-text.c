/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-adoption-text.h"
#include "cluster-plan-text.h"
#include "cluster-template-list.h"

/* Returns an empty string if @key is missing. */
const char *
cluster_adoption_get_text (GVariant *dictionary, const char *key)
{
  const char *text = "";

  g_variant_lookup (dictionary, key, "&s", &text);
  return text;
}

/* Returns: (element-type GVariant): the items of an array, or none if @key is missing */
GPtrArray *
cluster_adoption_get_list (GVariant *dictionary, const char *key)
{
  g_autoptr (GVariant) array = g_variant_lookup_value (dictionary, key, G_VARIANT_TYPE_ARRAY);
  GPtrArray *items = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; array != NULL && i < g_variant_n_children (array); i++)
    g_ptr_array_add (items, g_variant_get_child_value (array, i));
  return items;
}

static void
append_once (GString *list, const char *item)
{
  g_auto (GStrv) items = g_strsplit (list->str, ", ", -1);

  if (!g_strv_contains ((const char *const *) items, item))
    g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "", item);
}

char *
cluster_adoption_describe_ports (GVariant *unit)
{
  g_autoptr (GPtrArray) listeners = cluster_adoption_get_list (unit, "listeners");
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < listeners->len; i++)
    {
      g_autofree char *item = NULL;
      guint port = 0;

      g_variant_lookup (listeners->pdata[i], "port", "u", &port);
      item = g_strdup_printf ("%u/%s", port, cluster_adoption_get_text (listeners->pdata[i], "protocol"));
      if (port != 0)
        append_once (text, item);
    }
  return g_string_free (text, FALSE);
}

/* Returns a line for each cron job that will follow @unit, and for each that resembles one but will not. */
char **
cluster_adoption_describe_cron_jobs (GVariant *unit)
{
  g_autoptr (GPtrArray) taken = cluster_adoption_get_list (unit, "cron-jobs"),
                        left = cluster_adoption_get_list (unit, "local-cron-jobs");
  char **lines = g_new0 (char *, taken->len + left->len + 1);

  for (guint i = 0; i < taken->len; i++)
    lines[i] = g_strdup_printf (_ ("%s: runs on the owner only"), g_variant_get_string (taken->pdata[i], NULL));
  for (guint i = 0; i < left->len; i++)
    lines[taken->len + i] =
      g_strdup_printf (_ ("%s: stays with this node"), g_variant_get_string (left->pdata[i], NULL));
  return lines;
}

/* Whether @template proposes @unit, or is named like it, as redis-replicated is for redis-server.service. */
static gboolean
is_template_for (const ClusterTemplate *template, const char *unit)
{
  const ClusterTemplateQuestion *question = cluster_template_find_question (template, "unit");
  gsize length = strcspn (template->id, "-");

  if (question != NULL
      && (g_str_equal (question->fallback, unit)
          || g_strv_contains ((const char *const *) question->suggestions, unit)))
    return TRUE;
  return (g_str_equal (template->category, "database") || g_str_equal (template->category, "files"))
         && strcspn (unit, "-.@") == length && strncmp (unit, template->id, length) == 0;
}

/* Returns the IDs of the installed templates that are made for @unit. */
char *
cluster_adoption_name_templates (GVariant *unit)
{
  g_autoptr (GPtrArray) problems = g_ptr_array_new_with_free_func (g_free),
                        templates = cluster_template_list (problems);
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < templates->len; i++)
    if (is_template_for (templates->pdata[i], cluster_adoption_get_text (unit, "unit")))
      append_once (names, ((ClusterTemplate *) templates->pdata[i])->id);
  return g_string_free (names, FALSE);
}

/* Returns: (element-type utf8): a line for each step. The same step on several nodes is one line. */
GPtrArray *
cluster_adoption_describe_steps (GVariant *plan)
{
  g_autoptr (GPtrArray) steps = cluster_adoption_get_list (plan, "steps");
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  while (steps->len > 0)
    {
      g_autoptr (GString) nodes = g_string_new (NULL);
      g_autofree char *verb = NULL, *name = NULL;

      g_variant_get (steps->pdata[0], "(sossu)", &verb, NULL, &name, NULL, NULL);
      for (guint i = 0; i < steps->len;)
        {
          const char *other_verb, *other_name, *node;

          g_variant_get (steps->pdata[i], "(&so&s&su)", &other_verb, NULL, &other_name, &node, NULL);
          if (!g_str_equal (verb, other_verb) || !g_str_equal (name, other_name))
            {
              i++;
              continue;
            }
          append_once (nodes, node);
          g_ptr_array_remove_index (steps, i);
        }
      g_ptr_array_add (lines, cluster_plan_title_step (verb, name, nodes->str));
    }
  return lines;
}
