/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-fence-agents.h"
#include "cli-json.h"

static GVariant *
ask (CliContext  *context,
     const char  *method,
     GVariant    *arguments,
     const char  *type,
     GError     **error)
{
  g_autoptr(GVariant) reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", method, arguments, type, error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

static CliExit
print_json (CliContext *context,
            const char *kind,
            const char *member,
            GVariant   *value)
{
  JsonObject *document = cli_json_document (kind);

  cli_json_add (document, cli_context_peek_model (context), member, value);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

static void
print_line (CliContext *context,
            const char *text)
{
  g_autofree char *clean = cli_terminal_clean (&context->out, text);

  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
}

/* What can be written after its name. */
static char *
describe_type (GVariant *row)
{
  g_auto(GStrv) choices = NULL;
  const char *type = "s", *unit = "";

  if (g_variant_lookup (row, "choices", "^as", &choices) && choices[0] != NULL)
    return g_strjoinv ("|", choices);
  g_variant_lookup (row, "type", "&s", &type);
  g_variant_lookup (row, "unit", "&s", &unit);
  return g_strdup (*type == 's' ? "TEXT" : *type == 'b' ? "true|false" : g_str_equal (unit, "s") ? "SECONDS" : "NUMBER");
}

static char *
describe_rest (GVariant *row)
{
  static const char *const words[][2] = { { "required", N_("required") }, { "secret", N_("secret") }, { "supplied", N_("set by the cluster from Plugs") } };
  g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func (g_free);
  g_autoptr(GVariant) fallback = g_variant_lookup_value (row, "default", NULL);
  g_autofree char *shown = fallback != NULL ? g_variant_print (fallback, FALSE) : NULL;
  g_autofree const char **flags = NULL;
  const char *former;

  g_variant_lookup (row, "flags", "^a&s", &flags);
  for (guint i = 0; flags != NULL && i < G_N_ELEMENTS (words); i++)
    if (g_strv_contains (flags, words[i][0]))
      g_ptr_array_add (notes, g_strdup (_(words[i][1])));
  if (shown != NULL)
    g_ptr_array_add (notes, g_strdup_printf (_("default: %s"), shown));
  if (g_variant_lookup (row, "obsoletes", "&s", &former))
    g_ptr_array_add (notes, g_strdup_printf (_("former name: %s"), former));
  g_ptr_array_add (notes, NULL);
  return g_strjoinv ("; ", (char **) notes->pdata);
}

/* Defaults and descriptions are too long for the columns of a table. */
static void
print_parameter (CliContext *context,
                 GVariant   *row)
{
  g_autofree char *type = describe_type (row), *rest = describe_rest (row), *head = NULL, *body = NULL;
  const char *name = "", *description = "";

  g_variant_lookup (row, "name", "&s", &name);
  g_variant_lookup (row, "description", "&s", &description);
  head = *rest != '\0' ? g_strdup_printf ("  %s=%s  (%s)", name, type, rest) : g_strdup_printf ("  %s=%s", name, type);
  body = g_strconcat ("      ", description, NULL);
  print_line (context, head);
  if (*description != '\0')
    print_line (context, g_strdelimit (body, "\n\t", ' '));
}

/**
 * cli_fence_agents_run_list:
 * @command: a command
 * @error: as the service answers
 *
 * Lists the fence agents of the node that answers.
 *
 * Returns: the exit code
 */
CliExit
cli_fence_agents_run_list (CliCommand  *command,
                           GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GVariant) agents = ask (context, "ListFenceAgents", g_variant_new ("(a{sv})", NULL), "(as)", error);
  g_autofree const char **names = agents != NULL ? g_variant_get_strv (agents, NULL) : NULL;

  if (agents == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    return print_json (context, "fence-agent-list", "items", agents);
  for (guint i = 0; names[i] != NULL; i++)
    print_line (context, names[i]);
  if (names[0] == NULL)
    cli_terminal_print (&context->err, CLI_COLOUR_NONE, "%s\n", _("No fence agents are installed on this node. Install "
                                                                  "the fence-agents package on all nodes."));
  return CLI_EXIT_DONE;
}

/**
 * cli_fence_agents_run_show:
 * @command: a command: the name of an agent
 * @error: as the service answers
 *
 * Shows the parameters of a fence agent.
 *
 * Returns: the exit code
 */
CliExit
cli_fence_agents_run_show (CliCommand  *command,
                           GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GVariant) agent = ask (context, "DescribeFenceAgent", g_variant_new ("(sa{sv})", command->words[0], NULL), "(a{sv})", error), rows = NULL;
  const char *description = "";

  if (agent == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    return print_json (context, "fence-agent", "agent", agent);
  g_variant_lookup (agent, "description", "&s", &description);
  print_line (context, description);
  if (g_variant_lookup (agent, "unusable", "&s", &description))
    print_line (context, description);
  rows = g_variant_lookup_value (agent, "properties", G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; rows != NULL && i < g_variant_n_children (rows); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (rows, i);

      print_parameter (context, row);
    }
  return CLI_EXIT_DONE;
}
