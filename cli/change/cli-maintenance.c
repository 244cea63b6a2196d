/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-change.h"
#include "cli-maintenance.h"
#include "cli-value.h"

/* `cluster maintenance on|off [GROUP…]` */

/* A group stays in maintenance mode as long as either it or the cluster has the setting. */
static void
warn_if_still_on (CliCommand *command)
{
  CliContext *context = command->context;
  gboolean is_for_cluster = command->words[1] == NULL;
  g_autoptr (GPtrArray) objects = NULL;
  CliModel *model = cli_context_get_model (context, NULL);

  if (model == NULL)
    return;
  objects = cli_model_list (model, cluster_kind_find (is_for_cluster ? "group" : "cluster"));
  for (guint i = 0; i < objects->len; i++)
    {
      g_autofree char *name = NULL, *warning = NULL;

      if (!cli_object_get_boolean (objects->pdata[i], "Maintenance"))
        continue;
      name = g_shell_quote (cli_object_get_name (objects->pdata[i]));
      warning =
        is_for_cluster
          ? g_strdup_printf (_ ("Group “%s” has its own maintenance mode. To end it, run: cluster maintenance off %s"),
                             cli_object_get_name (objects->pdata[i]), name)
          : g_strdup (_ ("The whole cluster is in maintenance mode. To end it, run: cluster maintenance off"));
      cli_context_warn (context, warning);
    }
}

CliExit
cli_maintenance_run (CliCommand *command, GError **error)
{
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autoptr (GVariant) on = cli_value_parse ("maintenance", "b", NULL, command->words[0], error);
  const CliKind *cluster = &cluster_kinds[CLUSTER_KIND_CLUSTER];

  if (on == NULL)
    return CLI_EXIT_USAGE;
  for (char **word = command->words + 1; *word != NULL; word++)
    {
      const CliObject *group = cli_call_find_object (command, &command->verb->arguments[1], *word, error);

      if (group == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_ptr_array_add (calls, cli_call_new_for_object (group, "SetMaintenance", g_variant_new ("(@b)", on)));
    }
  if (calls->len == 0)
    g_ptr_array_add (
      calls, cli_call_new (cluster, cluster->path, cluster->noun, "SetMaintenance", g_variant_new ("(@b)", on)));
  if (!g_variant_get_boolean (on))
    warn_if_still_on (command);
  return cli_change_run (command, calls, FALSE, error);
}
