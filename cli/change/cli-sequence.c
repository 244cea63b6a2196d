/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-follow.h"
#include "cli-sequence.h"
#include "cli-steps.h"
#include "cli-time.h"
#include "cluster-sequence-text.h"
#include "cluster-translate.h"

static gboolean
parse_limit (const CliOptions *options, gint64 *limit_us, GError **error)
{
  *limit_us = options->no_wait ? 0 : G_MAXINT64;
  return options->wait == NULL || *options->wait == '\0'
         || cli_time_parse_duration (options->wait, G_USEC_PER_SEC, limit_us, error);
}

/* Reads all objects, so that a remote connection knows the other nodes before its own goes down. */
static const CliObject *
find_cluster (CliContext *context, GError **error)
{
  CliModel *model = cli_context_connect (context, error) != NULL ? cli_context_get_model (context, error) : NULL;
  const CliObject *cluster = model != NULL ? cli_model_get_single (model, "cluster") : NULL;

  if (model == NULL)
    return NULL;
  cli_context_learn_addresses (context, model);
  if (cluster == NULL)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _ ("This machine is not in a cluster"));
  return cluster;
}

/* Returns the sequence that @call has started, or would start. */
static GVariant *
request (CliCommand *command, const CliCall *call, gboolean is_plan, GError **error)
{
  g_autoptr (GVariant) options = cli_call_make_options (command, error), reply = NULL, result = NULL;
  g_auto (GVariantDict) dict = G_VARIANT_DICT_INIT (options);
  GVariant *sequence;

  if (options == NULL)
    return NULL;
  if (is_plan)
    g_variant_dict_insert (&dict, "plan", "b", TRUE);
  reply = cli_context_call (command->context, call->path, call->kind->name, call->method,
                            cli_call_get_parameters (call, g_variant_dict_end (&dict)), "(oa{sv})", error);
  if (reply == NULL)
    return NULL;
  result = g_variant_get_child_value (reply, 1);
  sequence = g_variant_lookup_value (result, "sequence", G_VARIANT_TYPE_VARDICT);
  if (sequence == NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_GENERAL, _ ("The cluster service did not return a plan for %s"),
                 call->reference);
  return sequence;
}

static void
warn (CliContext *context, GVariant *plan, const char *key)
{
  g_autofree const char **risks = NULL;

  g_variant_lookup (plan, key, "^a&s", &risks);
  for (guint i = 0; risks != NULL && risks[i] != NULL; i++)
    cli_context_warn (context, risks[i]);
}

static void
announce (CliCommand *command, const CliObject *cluster, GVariant *plan)
{
  CliContext *context = command->context;

  warn (context, plan, "notes");
  if (!cli_context_is_json (context))
    cli_steps_print_plan (&context->out, plan);
  warn (context, plan, "warnings");
  if (cli_context_is_json (context))
    return;
  cli_steps_print_caveats (&context->out, cli_context_get_model (context, NULL), plan);
  if (context->connection->remote == NULL && cli_steps_take_down (plan, cli_object_get_string (cluster, "LocalNode")))
    cli_terminal_print (
      &context->err, CLI_COLOUR_WARNING,
      _ (
        "This command ends if its own node goes down, but the other steps continue. To follow them from any node, run: cluster %s --status\n"),
      command->verb->name);
}

static void
print_notes (const CliTerminal *out, GVariant *sequence)
{
  g_autofree const char **notes = NULL;

  g_variant_lookup (sequence, "notes", "^a&s", &notes);
  for (guint i = 0; notes != NULL && notes[i] != NULL; i++)
    {
      g_autofree char *text = cluster_translate_text (notes[i]), *clean = cli_terminal_clean (out, text);

      cli_terminal_print (out, CLI_COLOUR_WARNING, "%s\n", clean);
    }
}

/* @is_awaited: it is an error if @sequence is still running */
static CliExit
conclude (CliCommand *command, GVariant *sequence, gboolean is_awaited, GError **error)
{
  CliContext *context = command->context;
  const char *state = cli_steps_get_text (sequence, "state"), *message = cli_steps_get_text (sequence, "message");
  const char *kind = cluster_sequence_describe_kind (cli_steps_get_text (sequence, "kind")),
             *verb = command->verb->name;
  g_autofree char *text = NULL, *clean = NULL;
  CliExit code;

  if (cli_steps_are_running (sequence))
    {
      code = is_awaited ? CLI_EXIT_RUNNING : CLI_EXIT_DONE;
      text = g_strdup_printf (
        _ ("%s is still running. To follow it, run “cluster %s --status”. To cancel it, run “cluster %s --cancel”"),
        kind, verb, verb);
    }
  else
    {
      code = g_str_equal (state, "done") || (g_str_equal (state, "cancelled") && context->options->cancel)
               ? CLI_EXIT_DONE
               : CLI_EXIT_FAILED;
      text =
        g_strconcat (kind, " ", cluster_sequence_describe_state (state), *message != '\0' ? ": " : "", message, NULL);
    }
  clean = cli_terminal_clean (&context->out, text);
  if (cli_context_is_json (context))
    {
      cli_context_open_model (context, NULL); /* for the names, after a change of the connection */
      cli_steps_print_json (context, "sequence", sequence);
    }
  else if (code == CLI_EXIT_DONE)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
  if (!cli_context_is_json (context))
    print_notes (&context->out, sequence);
  if (code != CLI_EXIT_DONE)
    g_set_error_literal (error, CLI_EXIT_ERROR, code, text);
  return code;
}

static CliExit
follow (CliCommand *command, const char *property, GVariant *sequence, gint64 limit_us, GError **error)
{
  CliContext *context = command->context;
  g_autoptr (GVariant) latest = NULL;

  if (context->options->no_wait && !context->options->status)
    return conclude (command, sequence, FALSE, error);
  if (!cli_context_is_json (context))
    cli_steps_print_heading (&context->out, sequence);
  latest = cli_follow_sequence (command, property, sequence, limit_us, error);
  return latest != NULL ? conclude (command, latest, TRUE, error) : CLI_EXIT_GENERAL;
}

/* Returns @sequence as it is after the call. */
static GVariant *
cancel (CliCommand *command, const CliObject *cluster, GVariant *sequence, GError **error)
{
  g_autoptr (GVariant) options = cli_call_make_options (command, error), reply = NULL;
  g_auto (GVariantDict) dict = G_VARIANT_DICT_INIT (sequence);

  if (options == NULL)
    return NULL;
  /* The method would also cancel a sequence of the other verb. */
  if (!cli_steps_are_running (sequence))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED,
                   _ ("“cluster %s” is not running, so there is nothing to cancel"), command->verb->name);
      return NULL;
    }
  reply = cli_context_call (command->context, cluster->path, "Cluster", "CancelSequence",
                            g_variant_new ("(@a{sv})", options), "(oa{sv})", error);
  g_variant_dict_insert (&dict, "state", "s", "cancelling");
  return reply != NULL ? g_variant_ref_sink (g_variant_dict_end (&dict)) : NULL;
}

/* Shows the plan of @call, asks @question, makes the call and follows the sequence. */
CliExit
cli_sequence_start (CliCommand *command,
                    const char *property,
                    const CliCall *call,
                    const char *question,
                    GError **error)
{
  CliContext *context = command->context;
  const CliObject *cluster = find_cluster (context, error);
  g_autoptr (GVariant) plan = NULL, sequence = NULL;
  gint64 limit_us;

  if (cluster == NULL || !parse_limit (context->options, &limit_us, error))
    return CLI_EXIT_GENERAL;
  plan = request (command, call, TRUE, error);
  if (plan == NULL)
    return CLI_EXIT_GENERAL;
  announce (command, cluster, plan);
  if (context->options->plan)
    {
      if (cli_context_is_json (context))
        cli_steps_print_json (context, "sequence-plan", plan);
      return CLI_EXIT_DONE;
    }
  if (cli_context_ask (context, question, error))
    sequence = request (command, call, FALSE, error);
  return sequence != NULL ? follow (command, property, sequence, limit_us, error) : CLI_EXIT_GENERAL;
}

/* Carries out --status or --cancel. */
CliExit
cli_sequence_attend (CliCommand *command, const char *property, GError **error)
{
  CliContext *context = command->context;
  const CliObject *cluster = find_cluster (context, error);
  g_autoptr (GVariant) sequence = NULL, cancelling = NULL;
  gint64 limit_us;

  if (cluster == NULL || !parse_limit (context->options, &limit_us, error))
    return CLI_EXIT_GENERAL;
  sequence = cli_object_get (cluster, property);
  if (context->options->cancel)
    {
      cancelling = cancel (command, cluster, sequence, error);
      return cancelling != NULL ? follow (command, property, cancelling, limit_us, error) : CLI_EXIT_GENERAL;
    }
  /* An old "done" must not pass for the result of a sequence that this node has not heard of. */
  if (cli_object_get_boolean (cluster, "Stale") && !cli_steps_are_running (sequence))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NO_QUORUM,
                   _ ("This node is not in sync with the cluster. On another node, run: cluster %s --status"),
                   command->verb->name);
      return CLI_EXIT_NO_QUORUM;
    }
  if (g_variant_n_children (sequence) > 0)
    return follow (command, property, sequence, limit_us, error);
  if (cli_context_is_json (context))
    cli_steps_print_json (context, "sequence", sequence);
  else
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _ ("“cluster %s” has not been run on this cluster.\n"),
                        command->verb->name);
  return CLI_EXIT_DONE;
}
