/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-call.h"
#include "cli-contract.h"
#include "cli-explain.h"
#include "cli-json.h"
#include "cli-state.h"
#include "cli-time.h"
#include "cli-value.h"

static void
print_head (CliContext      *context,
            const CliObject *object,
            GVariant        *explanation)
{
  g_autofree char *reference = cli_object_get_reference (object);
  g_autofree char *clean = cli_terminal_clean (&context->out, reference);
  const char *state = "";
  guint64 since_us = 0;

  g_variant_lookup (explanation, "state", "&s", &state);
  state = cli_state_get_shown (object, state);
  g_variant_lookup (explanation, "since", "t", &since_us);
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "%s", clean);
  cli_terminal_print (&context->out, cli_state_find (state)->colour, "  %s %s",
                      cli_state_mark (cli_state_find (state), &context->out), state);
  if (since_us != 0)
    {
      g_autofree char *time = cli_time_format ((gint64) since_us, g_get_real_time ());

      cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("  since %s"), time);
    }
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n");
}

static void
print_steps (CliContext *context,
             GVariant   *explanation)
{
  g_autoptr(GVariant) steps = g_variant_lookup_value (explanation, "steps", G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; steps != NULL && i < g_variant_n_children (steps); i++)
    {
      g_autoptr(GVariant) step = g_variant_get_child_value (steps, i);
      const char *message = "";
      g_autofree char *time = NULL, *clean = NULL;
      guint64 time_us = 0;

      g_variant_lookup (step, "time", "t", &time_us);
      g_variant_lookup (step, "message", "&s", &message);
      time = time_us != 0 ? cli_time_format ((gint64) time_us, g_get_real_time ()) : g_strdup ("");
      clean = cli_terminal_clean (&context->out, message);
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "  %s  %s\n", time, clean);
    }
}

/* Returns: whether the explanation has a list of sentences under @key */
static gboolean
print_lines (CliContext *context,
             GVariant   *explanation,
             const char *key,
             CliColour   colour,
             const char *prefix)
{
  g_autofree const char **lines = NULL;

  if (!g_variant_lookup (explanation, key, "^a&s", &lines))
    return FALSE;
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *clean = cli_terminal_clean (&context->out, lines[i]);

      cli_terminal_print (&context->out, colour, "%s%s\n", prefix, clean);
    }
  return TRUE;
}

static void
print_rule (CliContext *context,
            CliModel   *model,
            GVariant   *explanation)
{
  g_autoptr(GVariant) inputs = g_variant_lookup_value (explanation, "inputs", G_VARIANT_TYPE_VARDICT);
  g_autofree char *shown = NULL, *clean_rule = NULL, *clean_inputs = NULL;
  const char *rule = "";

  if (!g_variant_lookup (explanation, "rule", "&s", &rule) || *rule == '\0')
    return;
  shown = inputs != NULL ? cli_value_format (model, "inputs", inputs) : g_strdup ("");
  clean_rule = cli_terminal_clean (&context->out, rule);
  clean_inputs = cli_terminal_clean (&context->out, shown);
  cli_terminal_print (&context->out, CLI_COLOUR_DIM, _("rule: %s%s%s\n"), clean_rule, *clean_inputs != '\0' ? "; " : "", clean_inputs);
}

static void
print_text (CliContext      *context,
            CliModel        *model,
            const CliObject *object,
            GVariant        *explanation)
{
  gboolean has_summary;
  const char *text = "";

  print_head (context, object, explanation);
  has_summary = print_lines (context, explanation, "summary", CLI_COLOUR_NONE, "");
  /* A recorded decision has only the text. */
  if (!has_summary && g_variant_lookup (explanation, "text", "&s", &text))
    {
      g_autofree char *clean = cli_terminal_clean (&context->out, text);

      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
    }
  if (!has_summary || context->options->verbose)
    {
      print_lines (context, explanation, "details", CLI_COLOUR_NONE, "  ");
      print_steps (context, explanation);
      print_rule (context, model, explanation);
    }
  print_lines (context, explanation, "advice", CLI_COLOUR_ACCENT, "-> ");
}

/**
 * cli_explain_print:
 * @context: a context that is connected
 * @model: the objects
 * @object: one of them
 * @decision: number of an event, or 0 for the state as it is now
 * @error: as the service answers; %CLI_EXIT_USAGE when its kind has nothing to explain
 *
 * Tells why the object is in its state. Waits.
 *
 * Returns: whether it worked
 */
gboolean
cli_explain_print (CliContext       *context,
                   CliModel         *model,
                   const CliObject  *object,
                   guint64           decision,
                   GError          **error)
{
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL, explanation = NULL;
  JsonObject *document;

  if (cli_contract_get_method (object->kind, "Explain") == NULL)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                   _("the cluster, nodes, groups and resources can be explained, not a %s"), object->kind->noun);
      return FALSE;
    }
  if (decision != 0)
    g_variant_dict_insert (&options, "decision", "t", decision);
  reply = cli_context_call (context, object->path, object->kind->name, "Explain",
                            g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), "(a{sv})", error);
  if (reply == NULL)
    return FALSE;
  explanation = g_variant_get_child_value (reply, 0);
  if (!cli_context_is_json (context))
    {
      print_text (context, model, object, explanation);
      return TRUE;
    }
  document = cli_json_document ("explanation");
  json_object_set_object_member (document, "object", cli_json_reference (model, object->path));
  cli_json_add (document, model, "explanation", explanation);
  cli_json_print (context, document);
  return TRUE;
}

/**
 * cli_explain_run:
 * @command: a command: an object, else the cluster
 * @error: as cli_explain_print()
 *
 * Tells why an object is in its state or, with --decision, why something was decided.
 *
 * Returns: the exit code
 */
CliExit
cli_explain_run (CliCommand  *command,
                 GError     **error)
{
  CliContext *context = command->context;
  CliModel *model = cli_context_open_model (context, error);
  const CliArgument *argument = &command->verb->arguments[0];
  const char *number = context->options->decision;
  const CliObject *object;
  g_autoptr(GVariant) decision = NULL;

  if (model == NULL)
    return CLI_EXIT_GENERAL;
  /* `event explain N` names the decision itself */
  if (argument->form == CLI_ARGUMENT_NUMBER)
    number = command->words[0];
  if (argument->form == CLI_ARGUMENT_SELF && command->words[0] != NULL)
    object = cli_call_find_object (command, argument, command->words[0], error);
  else if ((object = cli_model_get_single (model, "cluster")) == NULL)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND, _("This machine is not in a cluster. To create one, "
                                                                      "run: cluster create NAME"));
  if (object == NULL)
    return CLI_EXIT_NOT_FOUND;
  if (number != NULL && (decision = cli_value_parse ("decision", "t", NULL, number, error)) == NULL)
    return CLI_EXIT_USAGE;
  cli_explain_print (context, model, object, decision != NULL ? g_variant_get_uint64 (decision) : 0, error);
  return CLI_EXIT_DONE;
}
