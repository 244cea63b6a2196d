/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-add-checks.h"
#include "cli-change.h"
#include "cli-inspection.h"
#include "cli-outcome.h"
#include "cluster-setting.h"
#include "cluster-template-checks.h"
#include "cluster-template-list.h"

static gboolean
is_unset (const CliObject *resource, const char *property)
{
  g_autoptr (GVariant) fallback = cluster_setting_get_default (cluster_setting_find (CLUSTER_KIND_RESOURCE, property));
  GVariant *value = cli_object_get (resource, property);

  return value == NULL || g_variant_equal (value, fallback);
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
      GVariant *present = cli_object_get (resource, name);

      if (is_unset (resource, name) && (present == NULL || !g_variant_equal (present, value))
          && !(has_check && g_str_has_prefix (name, "HealthCheck")))
        g_variant_dict_insert_value (&missing, name, value);
    }
  return g_variant_ref_sink (g_variant_dict_end (&missing));
}

/* If no template knows a health check, the running server is asked. *@checks may be NULL. */
static void
add_found_check (CliContext *context, const CliObject *group, const CliObject *resource, GVariant **checks)
{
  g_auto (GVariantDict) all = G_VARIANT_DICT_INIT (*checks);
  g_autoptr (GVariant) found = NULL;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (!g_variant_dict_contains (&all, "HealthCheck") && is_unset (resource, "HealthCheck"))
    found = cli_inspection_choose_check (context, group, resource);
  if (found == NULL)
    return;
  for (g_variant_iter_init (&iter, found); g_variant_iter_loop (&iter, "{&sv}", &name, &value);)
    if (cluster_setting_find (CLUSTER_KIND_RESOURCE, name) != NULL)
      g_variant_dict_insert_value (&all, name, value);
  g_clear_pointer (checks, g_variant_unref);
  *checks = g_variant_ref_sink (g_variant_dict_end (&all));
}

/* Returns: whether @resource has a health check after the call */
static gboolean
add_call (CliContext *context,
          GPtrArray *templates,
          const CliObject *group,
          const CliObject *resource,
          GPtrArray *calls)
{
  const CliObject *type = cli_model_get_type (context->model, resource);
  GVariant *table = type != NULL ? cli_object_get (type, "Properties") : NULL;
  GVariant *properties = cli_object_get (resource, "PrivateProperties");
  g_autoptr (GVariant) checks = NULL, missing = NULL;

  if (table != NULL && properties != NULL)
    checks = cluster_template_checks_find (templates, cli_object_get_name (type), table, properties);
  add_found_check (context, group, resource, &checks);
  missing = checks != NULL ? select_missing (resource, checks) : NULL;
  if (missing != NULL && g_variant_n_children (missing) > 0)
    g_ptr_array_add (calls, cli_call_new_for_object (resource, "SetProperties", g_variant_new ("(@a{sv})", missing)));
  return !is_unset (resource, "HealthCheck")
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
          has_check |= add_call (command->context, templates, group, resources->pdata[j], calls);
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
