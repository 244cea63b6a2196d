/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-difference.h"
#include "cli-json.h"
#include "cli-line.h"
#include "cli-plan.h"
#include "cli-time.h"
#include "cluster-plan-text.h"

/**
 * cli_plan_has_warnings:
 * @plan: as org.cluster.Cluster.Plan answers
 *
 * Returns: whether the service warns of anything
 */
gboolean
cli_plan_has_warnings (GVariant *plan)
{
  g_autoptr(GVariant) warnings = g_variant_lookup_value (plan, "warnings", G_VARIANT_TYPE_STRING_ARRAY);

  return warnings != NULL && g_variant_n_children (warnings) > 0;
}

static void
print_line (CliContext *context,
            gsize       number,
            const char *text,
            guint       expected_ms)
{
  g_autofree char *clean = cli_terminal_clean (&context->out, text);
  g_autofree char *time = cli_time_format_duration ((gint64) expected_ms * 1000);

  if (expected_ms > 0)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%3" G_GSIZE_FORMAT "  %s  (~%s)\n", number, clean, time);
  else
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%3" G_GSIZE_FORMAT "  %s\n", number, clean);
}

static void
print_steps (CliContext *context,
             GVariant   *plan)
{
  g_autoptr(GVariant) steps = g_variant_lookup_value (plan, "steps", CLUSTER_PLAN_STEPS_TYPE);
  g_autoptr(GVariant) changes = g_variant_lookup_value (plan, "changes", G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GHashTable) names = cli_difference_list_names (changes);
  gsize n_steps = steps != NULL ? g_variant_n_children (steps) : 0;
  gsize n_changes = changes != NULL ? g_variant_n_children (changes) : 0, number = n_steps;

  /* For the names; without them there are ids. */
  if (n_changes > 0)
    cli_context_open_model (context, NULL);
  if (n_steps + n_changes == 0)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("Nothing would start, stop or change.\n"));
  for (gsize i = 0; i < n_steps; i++)
    {
      const char *action, *name, *node;
      guint expected_ms;
      g_autofree char *text = NULL;

      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, NULL, &name, &node, &expected_ms);
      text = cluster_plan_describe_step (action, name, node);
      print_line (context, i + 1, text, expected_ms);
    }
  for (gsize i = 0; i < n_changes; i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i);
      g_autofree char *text = cli_difference_format (cli_context_peek_model (context), names, change);

      if (text != NULL)
        print_line (context, ++number, text, 0);
    }
}

static void
print_moves (CliContext *context,
             GVariant   *plan)
{
  g_autoptr(GVariant) moves = g_variant_lookup_value (plan, "moves", G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; moves != NULL && i < g_variant_n_children (moves); i++)
    {
      g_autoptr(GVariant) move = g_variant_get_child_value (moves, i);
      g_autofree char *text = NULL, *clean = NULL;
      const char *name = "", *to = "";

      g_variant_lookup (move, "name", "&s", &name);
      g_variant_lookup (move, "to", "&s", &to);
      text = *to != '\0' ? g_strdup_printf (_("Group %s moves to %s."), name, to) : g_strdup_printf (_("Group %s would have no node to run on."), name);
      clean = cli_terminal_clean (&context->out, text);
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
    }
}

static void
print_interruptions (CliContext *context,
                     GVariant   *plan)
{
  g_autoptr(GVariant) groups = g_variant_lookup_value (plan, "interruption-ms", G_VARIANT_TYPE ("a{su}"));
  GVariantIter iter;
  const char *name;
  guint duration_ms;

  if (groups == NULL)
    return;
  g_variant_iter_init (&iter, groups);
  while (g_variant_iter_loop (&iter, "{&su}", &name, &duration_ms))
    {
      g_autofree char *clean = cli_terminal_clean (&context->out, name);
      g_autofree char *time = cli_time_format_duration ((gint64) duration_ms * 1000);

      if (duration_ms == G_MAXUINT32)
        cli_terminal_print (&context->out, CLI_COLOUR_WARNING,
                            _("Clients of %s lose service until it is brought online again.\n"), clean);
      else if (!cluster_plan_is_measured (plan, name))
        cli_terminal_print (&context->out, CLI_COLOUR_WARNING, _("Clients of %s lose service for an unknown time (not measured yet).\n"), clean);
      else
        cli_terminal_print (&context->out, CLI_COLOUR_WARNING, _("Clients of %s lose service for about %s.\n"),
                            clean, time);
    }
}

/**
 * cli_plan_print_warnings:
 * @terminal: where to
 * @plan: a plan
 *
 * Shows what it warns of, a line for each.
 */
void
cli_plan_print_warnings (CliTerminal *terminal,
                         GVariant    *plan)
{
  g_autoptr(GVariant) warnings = g_variant_lookup_value (plan, "warnings", G_VARIANT_TYPE_STRING_ARRAY);

  for (gsize i = 0; warnings != NULL && i < g_variant_n_children (warnings); i++)
    {
      const char *text;
      g_autofree char *clean = NULL;

      g_variant_get_child (warnings, i, "&s", &text);
      clean = cli_terminal_clean (terminal, text);
      cli_terminal_print (terminal, CLI_COLOUR_WARNING, "%s %s\n", terminal->has_unicode ? "▲" : "!", clean);
    }
}

/* Shows the `notes` of a plan or a result, a line for each. */
void
cli_plan_print_notes (CliTerminal *terminal,
                      GVariant    *result)
{
  g_autofree const char **notes = NULL;

  g_variant_lookup (result, "notes", "^a&s", &notes);
  for (guint i = 0; notes != NULL && notes[i] != NULL; i++)
    {
      g_autofree char *clean = cli_terminal_clean (terminal, notes[i]);

      cli_terminal_print (terminal, CLI_COLOUR_NONE, "%s\n", clean);
    }
}

static void
print_files (CliContext *context,
             GVariant   *plan)
{
  g_autoptr(GVariant) differences = g_variant_lookup_value (plan, "differences", G_VARIANT_TYPE ("aa{sv}"));
  g_autofree char *line = NULL;
  const char *source;

  if (g_variant_lookup (plan, "source", "&s", &source))
    line = g_strdup_printf (_("The files come from %s."), source);
  if (line != NULL)
    cli_difference_print_line (&context->out, CLI_COLOUR_NONE, line);
  for (gsize i = 0; differences != NULL && i < g_variant_n_children (differences); i++)
    {
      g_autoptr(GVariant) difference = g_variant_get_child_value (differences, i);

      cli_difference_print_file (&context->out, difference, NULL, NULL, NULL);
    }
}

static void
print_text (CliContext *context,
            GVariant   *plan)
{
  g_autofree char *time = NULL;
  guint duration_ms = 0;
  const char *summary;

  if (g_variant_lookup (plan, "summary", "&s", &summary))
    {
      g_autofree char *clean = cli_terminal_clean (&context->out, summary);

      cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _("The history would record: %s\n"), clean);
    }
  print_steps (context, plan);
  print_moves (context, plan);
  print_files (context, plan);
  cli_plan_print_notes (&context->out, plan);
  g_variant_lookup (plan, "duration-ms", "u", &duration_ms);
  time = cli_time_format_duration ((gint64) duration_ms * 1000);
  if (duration_ms > 0 && cluster_plan_is_measured (plan, NULL))
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("Estimated total time: %s.\n"), time);
  print_interruptions (context, plan);
  cli_plan_print_warnings (&context->out, plan);
}

/* On the bus a step has a place for each of its values; in JSON these have names. */
static JsonArray *
steps_to_json (CliModel *model,
               GVariant *steps)
{
  JsonArray *array = json_array_new ();

  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    {
      JsonObject *step = json_object_new (), *reference;
      const char *action, *path, *name, *node;
      guint expected_ms;

      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, &path, &name, &node, &expected_ms);
      reference = cli_json_reference (model, path);
      json_object_set_int_member (step, "number", (gint64) i + 1);
      json_object_set_string_member (step, "action", action);
      if (reference != NULL)
        json_object_set_object_member (step, "object", reference);
      else
        json_object_set_null_member (step, "object");
      json_object_set_string_member (step, "name", name);
      json_object_set_string_member (step, "node", node);
      json_object_set_int_member (step, "expected_ms", expected_ms);
      json_array_add_object_element (array, step);
    }
  return array;
}

static JsonObject *
plan_to_json (CliModel *model,
              GVariant *plan)
{
  JsonObject *object = json_object_new ();
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, plan);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    if (g_str_equal (name, "steps") && g_variant_is_of_type (value, CLUSTER_PLAN_STEPS_TYPE))
      json_object_set_array_member (object, name, steps_to_json (model, value));
    else
      cli_json_add (object, model, name, value);
  return object;
}

/**
 * cli_plan_print:
 * @context: a context
 * @plan: as org.cluster.Cluster.Plan answers
 *
 * Shows a plan: steps in order, expected time, interruption, warnings.
 */
void
cli_plan_print (CliContext *context,
                GVariant   *plan)
{
  JsonObject *document;

  if (!cli_context_is_json (context))
    {
      print_text (context, plan);
      return;
    }
  document = cli_json_document ("plan");
  json_object_set_object_member (document, "plan", plan_to_json (cli_context_peek_model (context), plan));
  cli_json_print (context, document);
}

/**
 * cli_plan_fetch_one:
 * @context: a context
 * @call: a changing call
 * @options: its options, a{sv}
 * @error: as the call itself would answer
 *
 * Returns: (transfer full): the plan of the call
 */
GVariant *
cli_plan_fetch_one (CliContext  *context,
                    CliCall     *call,
                    GVariant    *options,
                    GError     **error)
{
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (options);
  g_autoptr(GVariant) reply = NULL, result = NULL;
  GVariant *plan;

  g_variant_dict_insert (&dict, "plan", "b", TRUE);
  reply = cli_context_call (context, call->path, call->kind->name, call->method,
                            cli_call_get_parameters (call, g_variant_dict_end (&dict)), "(oa{sv})", error);
  if (reply == NULL)
    return NULL;
  result = g_variant_get_child_value (reply, 1);
  plan = g_variant_lookup_value (result, "plan", G_VARIANT_TYPE_VARDICT);
  if (plan == NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_GENERAL, _("The cluster service did not return a plan for %s"), call->reference);
  return plan;
}

/**
 * cli_plan_fetch:
 * @context: a context
 * @calls: (element-type CliCall): changing calls, in order
 * @options: their options, a{sv}
 * @error: as the calls themselves would answer; %CLI_EXIT_USAGE when several calls have options of their own
 *
 * Asks the service what would happen. Changes nothing.
 *
 * Returns: (transfer full): the plan of all together
 */
GVariant *
cli_plan_fetch (CliContext  *context,
                GPtrArray   *calls,
                GVariant    *options,
                GError     **error)
{
  GVariantBuilder builder;
  g_autoptr(GVariant) reply = NULL;

  if (calls->len == 1)
    return cli_plan_fetch_one (context, calls->pdata[0], options, error);
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(osav)"));
  for (guint i = 0; i < calls->len; i++)
    {
      CliCall *call = calls->pdata[i];
      g_autofree char *method = g_strconcat ("org.cluster.", call->kind->name, ".", call->method, NULL);

      g_variant_builder_open (&builder, G_VARIANT_TYPE ("(osav)"));
      g_variant_builder_add (&builder, "o", call->path);
      g_variant_builder_add (&builder, "s", method);
      g_variant_builder_open (&builder, G_VARIANT_TYPE ("av"));
      for (gsize j = 0; j < g_variant_n_children (call->arguments); j++)
        {
          g_autoptr(GVariant) child = g_variant_get_child_value (call->arguments, j);

          g_variant_builder_add (&builder, "v", child);
        }
      g_variant_builder_close (&builder);
      g_variant_builder_close (&builder);
    }
  reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "Plan",
                            g_variant_new ("(a(osav)a{sv})", &builder, NULL), "(a{sv})", error);
  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

/**
 * cli_plan_run_calls:
 * @context: a context
 * @calls: (element-type CliCall): changing calls
 * @options: their options, a{sv}
 * @error: %CLI_EXIT_REFUSED when the service would refuse, whatever the reason
 *
 * Carries out --plan: shows the plan, changes nothing.
 *
 * Returns: the exit code; %CLI_EXIT_REFUSED also for a warning with --strict
 */
CliExit
cli_plan_run_calls (CliContext  *context,
                    GPtrArray   *calls,
                    GVariant    *options,
                    GError     **error)
{
  g_autoptr(GError) local = NULL;
  g_autoptr(GVariant) plan = cli_plan_fetch (context, calls, options, &local);

  if (plan == NULL)
    {
      CliExit code = cli_exit_from_error (local);

      if (code == CLI_EXIT_UNREACHABLE || code == CLI_EXIT_NOT_PERMITTED || local->domain == CLI_EXIT_ERROR)
        g_propagate_error (error, g_steal_pointer (&local));
      else
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _("The change would be refused: %s"), local->message);
      return code;
    }
  cli_plan_print (context, plan);
  return context->options->strict && cli_plan_has_warnings (plan) ? CLI_EXIT_REFUSED : CLI_EXIT_DONE;
}

/* One part of `plan 'pause node B; move SQL C'`: its calls. */
static gboolean
add_part (CliCommand  *command,
          const char  *text,
          GPtrArray   *calls,
          GError     **error)
{
  g_auto(GStrv) words = NULL;
  g_autoptr(GPtrArray) built = NULL;
  CliCommand part = { command->context };

  if (!g_shell_parse_argv (text, NULL, &words, error))
    {
      g_prefix_error (error, "“%s”: ", text);
      return FALSE;
    }
  if (!cli_line_parse (command->context, words, &part, error))
    return FALSE;
  if (part.verb->call == NULL || part.verb->run != NULL)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” cannot be combined in a plan. Run it separately with "
                                                            "--plan"),
                   text);
      g_strfreev (part.words);
      return FALSE;
    }
  built = cli_call_build (&part, error);
  g_strfreev (part.words);
  if (built == NULL)
    return FALSE;
  g_ptr_array_extend_and_steal (calls, g_steal_pointer (&built));
  return TRUE;
}

/**
 * cli_plan_run:
 * @command: a command whose words are command lines with semicolons between
 * @error: as cli_plan_run_calls(); %CLI_EXIT_USAGE for a line that is none
 *
 * Tells what several changes would do together.
 *
 * Returns: the exit code
 */
CliExit
cli_plan_run (CliCommand  *command,
              GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autoptr(GVariant) options = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  g_autofree char *text = g_strjoinv (" ", command->words);
  g_auto(GStrv) parts = g_strsplit (text, ";", -1);

  for (guint i = 0; parts[i] != NULL; i++)
    if (*g_strstrip (parts[i]) != '\0' && !add_part (command, parts[i], calls, error))
      return CLI_EXIT_USAGE;
  if (calls->len == 0)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                           _("No commands were given. Example: cluster plan 'pause node B; move SQL C'"));
      return CLI_EXIT_USAGE;
    }
  return cli_plan_run_calls (command->context, calls, options, error);
}
