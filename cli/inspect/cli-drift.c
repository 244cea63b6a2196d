/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-call.h"
#include "cli-difference.h"
#include "cli-drift.h"
#include "cli-json.h"

/* Returns the reply of Resource.Compare for the command's first argument. */
GVariant *
cli_drift_compare (CliCommand *command, const CliObject **resource, GError **error)
{
  *resource = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  if (*resource == NULL)
    return NULL;
  return cli_context_call (command->context, (*resource)->path, "Resource", "Compare", g_variant_new ("(a{sv})", NULL),
                           "(aa{sv}a{sv})", error);
}

static const char *
get_node_name (CliContext *context, const char *path)
{
  const CliObject *node = cli_model_get (context->model, path);

  return node != NULL ? cli_object_get_name (node) : path;
}

static gboolean
declares_anything (const CliObject *resource)
{
  static const char *const lists[] = { "ConfigurationPaths", "Packages", "Users", "Checkpoints" };

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_autoptr (GVariant) list = cli_object_get (resource, lists[i]);

      if (list != NULL && g_variant_n_children (list) > 0)
        return TRUE;
    }
  return FALSE;
}

static void
print_agreement (CliContext *context, const CliObject *resource, GVariant *result)
{
  g_autoptr (GString) names = g_string_new (NULL);
  g_autofree const char **nodes = NULL;
  g_autofree char *line = NULL;

  g_variant_lookup (result, "nodes", "^a&o", &nodes);
  for (guint i = 0; nodes != NULL && nodes[i] != NULL; i++)
    g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", get_node_name (context, nodes[i]));
  if (declares_anything (resource))
    line = g_strdup_printf (_ ("No differences on %s."), names->str);
  else
    line = g_strdup_printf (_ ("“%s” has no ConfigurationPaths, Packages or Users, so there is nothing to compare."),
                            cli_object_get_name (resource));
  cli_difference_print_line (&context->out, CLI_COLOUR_NONE, line);
}

/* Exits with 1 if there are differences, as diff(1) does, or may be. */
CliExit
cli_drift_run_diff (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const CliObject *resource;
  g_autoptr (GVariant) reply = cli_drift_compare (command, &resource, error), differences = NULL, result = NULL;
  g_autofree const char **warnings = NULL;
  const char *reference = "/";
  gboolean is_incomplete = FALSE;
  gsize count;

  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(@aa{sv}@a{sv})", &differences, &result);
  count = g_variant_n_children (differences);
  g_variant_lookup (result, "reference", "&o", &reference);
  g_variant_lookup (result, "warnings", "^a&s", &warnings);
  g_variant_lookup (result, "incomplete", "b", &is_incomplete);
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("drift");
      g_autoptr (GVariant) warned = g_variant_lookup_value (result, "warnings", NULL);

      json_object_set_string_member (document, "reference", get_node_name (context, reference));
      cli_json_add (document, context->model, "items", differences);
      if (warned != NULL)
        cli_json_add (document, context->model, "warnings", warned);
      json_object_set_boolean_member (document, "incomplete", is_incomplete);
      cli_json_print (context, document);
      return count > 0 || is_incomplete ? CLI_EXIT_GENERAL : CLI_EXIT_DONE;
    }
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    cli_difference_print_line (&context->err, CLI_COLOUR_WARNING, warnings[i]);
  for (gsize i = 0; i < count; i++)
    {
      g_autoptr (GVariant) difference = g_variant_get_child_value (differences, i);
      const char *node = "/";

      g_variant_lookup (difference, "node", "&o", &node);
      if (!cli_difference_print_file (&context->out, difference, get_node_name (context, reference),
                                      get_node_name (context, node), error))
        break;
    }
  if (count == 0 && is_incomplete)
    cli_difference_print_line (&context->out, CLI_COLOUR_NONE,
                               _ ("Not all files were compared. The others do not differ."));
  else if (count == 0)
    print_agreement (context, resource, result);
  return count > 0 || is_incomplete ? CLI_EXIT_GENERAL : CLI_EXIT_DONE;
}
