/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cli-problems.h"
#include "cli-state.h"

/**
 * cli_problems_list:
 * @model: the objects
 *
 * Returns: (transfer container) (element-type CliObject): nodes, groups, resources, networks and alerts that have a
 * problem
 */
GPtrArray *
cli_problems_list (CliModel *model)
{
  static const char *const nouns[] = { "node", "group", "resource", "network", "interface", "alert" };
  GPtrArray *problems = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (nouns); i++)
    {
      g_autoptr(GPtrArray) objects = cli_model_list (model, cluster_kind_find (nouns[i]));

      for (guint j = 0; j < objects->len; j++)
        if (cli_state_get_severity (objects->pdata[j]) > 0)
          g_ptr_array_add (problems, objects->pdata[j]);
    }
  return problems;
}

static void
free_cause (gpointer data)
{
  CliCause *cause = data;

  g_ptr_array_unref (cause->objects);
  g_free (cause);
}

/* A resource takes its group's reason if that includes its own. Returns NULL if the resource adds nothing to the group.
 */
static const char *
find_reason (CliModel *model, const CliObject *object)
{
  const CliObject *group = cli_model_get (model, cli_object_get_string (object, "Group"));
  const char *reason = cli_object_get_string (object, "Reason");
  const char *shared =
    group != NULL && cli_state_get_severity (group) > 0 ? cli_object_get_string (group, "Reason") : "";
  g_autoptr(GVariant) delivery = cli_object_get (object, "LastDelivery");

  if (delivery != NULL)
    g_variant_lookup (delivery, "message", "&s", &reason);
  if (*reason == '\0' && object->kind->id == CLUSTER_KIND_RESOURCE)
    reason = cli_object_get_string (object, "StateDetail");
  if (*reason == '\0' || strstr (shared, reason) == NULL)
    return reason;
  return g_str_equal (shared, reason) && !g_str_equal (cli_object_get_string (object, "State"), "failed") ? NULL
                                                                                                          : shared;
}

/**
 * cli_problems_list_causes:
 * @model: the objects
 *
 * Groups the problems by their reason, so that each reason is shown once. An object without a reason stands alone.
 *
 * Returns: (transfer full) (element-type CliCause): the causes, in the order of cli_problems_list()
 */
GPtrArray *
cli_problems_list_causes (CliModel *model)
{
  g_autoptr(GPtrArray) problems = cli_problems_list (model);
  g_autoptr(GHashTable) by_reason = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *causes = g_ptr_array_new_with_free_func (free_cause);

  for (guint i = 0; i < problems->len; i++)
    {
      const char *reason = find_reason (model, problems->pdata[i]);
      CliCause *cause;

      if (reason == NULL)
        continue;
      cause = *reason != '\0' ? g_hash_table_lookup (by_reason, reason) : NULL;
      if (cause == NULL)
        {
          cause = g_new (CliCause, 1);
          *cause = (CliCause){ reason, g_ptr_array_new () };
          g_ptr_array_add (causes, cause);
          g_hash_table_insert (by_reason, (gpointer) reason, cause);
        }
      g_ptr_array_add (cause->objects, problems->pdata[i]);
    }
  return causes;
}
