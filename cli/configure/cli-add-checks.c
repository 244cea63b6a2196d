/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-add-checks.h"
#include "cli-change.h"
#include "cli-export.h"
#include "cli-outcome.h"
#include "cluster-setting.h"
#include "cluster-template-checks.h"
#include "cluster-template-list.h"

/* Returns: (transfer full) (nullable). Only an export has all parameters, such as the ports that a container publishes.
 */
static GVariant *
dup_private_properties (CliContext *context, const CliObject *resource)
{
  g_autoptr (GVariant) shown = cli_object_get (resource, "PrivateProperties"), reply = NULL, parameters = NULL;
  g_autofree char *key = g_strconcat ("/resources/", cli_object_get_id (resource), "/private/Parameters", NULL);
  g_autoptr (GVariantDict) keys = NULL, all = NULL;
  const char *text;

  if (shown != NULL && g_variant_lookup (shown, "Parameters", "a{ss}", NULL))
    reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "Export",
                              g_variant_new_parsed ("({'object': <%o>},)", resource->path), "(s)", NULL);
  if (reply == NULL)
    return g_steal_pointer (&shown);
  g_variant_get (reply, "(&s)", &text);
  keys = cli_export_read_keys (text);
  parameters = g_variant_dict_lookup_value (keys, key, NULL);
  all = g_variant_dict_new (shown);
  if (parameters != NULL)
    g_variant_dict_insert_value (all, "Parameters", parameters);
  return g_variant_ref_sink (g_variant_dict_end (all));
}

/* A value that the cluster has chosen gives way to a template's. */
static gboolean
is_unset (const CliObject *resource, const char *property)
{
  g_autoptr (GVariant) fallback = cluster_setting_get_default (cluster_setting_find (CLUSTER_KIND_RESOURCE, property));
  g_autoptr (GVariant) value = cli_object_get (resource, property), chosen = cli_object_get (resource, "ChosenCheck");

  return value == NULL || g_variant_equal (value, fallback)
         || (chosen != NULL && g_variant_lookup (chosen, property, "&s", NULL));
}

/* Returns: (transfer full): a{sv}: those of @checks that replace no choice of the user */
static GVariant *
select_missing (const CliObject *resource, GVariant *checks)
{
  g_auto (GVariantDict) missing = G_VARIANT_DICT_INIT (NULL);
  gboolean has_check = !is_unset (resource, "HealthCheck");
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, checks);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      g_autoptr (GVariant) present = cli_object_get (resource, name);

      if (is_unset (resource, name) && (present == NULL || !g_variant_equal (present, value))
          && !(has_check && g_str_has_prefix (name, "HealthCheck")))
        g_variant_dict_insert_value (&missing, name, value);
    }
  return g_variant_ref_sink (g_variant_dict_end (&missing));
}

/* Returns: whether @resource has a health check after the call */
static gboolean
add_call (CliContext *context, GPtrArray *templates, const CliObject *resource, GPtrArray *calls)
{
  const CliObject *type = cli_model_get_type (context->model, resource);
  g_autoptr (GVariant) table = type != NULL ? cli_object_get (type, "Properties") : NULL;
  g_autoptr (GVariant) properties = dup_private_properties (context, resource);
  g_autoptr (GVariant) checks = NULL, missing = NULL;

  if (table != NULL && properties != NULL)
    checks = cluster_template_checks_find (templates, cli_object_get_name (type), table, properties);
  missing = checks != NULL ? select_missing (resource, checks) : NULL;
  if (missing != NULL && g_variant_n_children (missing) > 0)
    g_ptr_array_add (calls, cli_call_new_for_object (resource, "SetProperties", g_variant_new ("(@a{sv})", missing)));
  return *cli_object_get_string (resource, "HealthCheck") != '\0'
         || (missing != NULL && g_variant_lookup (missing, "HealthCheck", "&s", NULL));
}

/**
 * cli_add_checks_run:
 * @command: a command: groups
 * @error: as cli_model_find() and cli_change_run()
 *
 * Sets the checks that a template would have given the groups' resources, unless the user has set them.
 *
 * Returns: the exit code
 */
CliExit
cli_add_checks_run (CliCommand *command, GError **error)
{
  CliModel *model = cli_context_open_model (command->context, error);
  g_autoptr (GPtrArray) problems = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) templates = cluster_template_list (problems);
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autoptr (GPtrArray) resources = NULL;
  gboolean has_check = FALSE;

  if (model == NULL || !cli_model_complete (model, error))
    return CLI_EXIT_GENERAL;
  resources = cli_model_list (model, cluster_kind_find ("resource"));
  for (guint i = 0; command->words[i] != NULL; i++)
    {
      const CliObject *group = cli_model_find (model, "group", command->words[i], error);

      if (group == NULL)
        return CLI_EXIT_NOT_FOUND;
      for (guint j = 0; j < resources->len; j++)
        if (g_str_equal (cli_object_get_string (resources->pdata[j], "Group"), group->path))
          has_check |= add_call (command->context, templates, resources->pdata[j], calls);
    }
  if (calls->len > 0 && !has_check && !cli_context_is_json (command->context))
    cli_terminal_print (
      &command->context->err, CLI_COLOUR_NONE, "%s\n",
      _ (
        "No template has a health check for this server. To name one, run: cluster resource set RESOURCE HealthCheck=URL"));
  if (calls->len > 0)
    return cli_change_run (command, calls, FALSE, error);
  if (cli_context_is_json (command->context))
    {
      g_autoptr (GPtrArray) none = g_ptr_array_new ();

      cli_outcome_report (none, command->context);
      return CLI_EXIT_DONE;
    }
  cli_terminal_print (
    &command->context->err, CLI_COLOUR_NONE, "%s\n",
    _ (
      "No template has a check that is still missing. To name one, run: cluster resource set RESOURCE HealthCheck=URL"));
  return CLI_EXIT_DONE;
}
