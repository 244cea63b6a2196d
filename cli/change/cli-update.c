/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-json.h"
#include "cli-sequence.h"
#include "cli-time.h"
#include "cli-update.h"
#include "cluster-excerpt.h"
#include "cluster-text-file.h"
#include "cluster-translate.h"

/* The service has a lower limit, and explains it. */
#define COMMAND_FILE_MAX_BYTES ((gsize) 1024 * 1024)

static gboolean
add_timeout (GVariantDict *dict, const char *option, const char *text, GError **error)
{
  g_autofree char *key = g_strconcat (option, "-ms", NULL);
  gint64 timeout_us;

  if (text == NULL)
    return TRUE;
  if (!cli_time_parse_duration (text, G_USEC_PER_SEC, &timeout_us, error))
    return FALSE;
  if (timeout_us < G_TIME_SPAN_SECOND || timeout_us > G_TIME_SPAN_DAY)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _ ("--%s must be between 1s and 24h"), option);
      return FALSE;
    }
  g_variant_dict_insert (dict, key, "u", (guint) (timeout_us / 1000));
  return TRUE;
}

static gboolean
check_usage (const CliOptions *options, GError **error)
{
  static const char *const reboots[] = { "needed", "always", "never", NULL };
  gboolean starts = (options->given & (CLI_OPTION_UPDATE | CLI_OPTION_DOWNTIME | CLI_OPTION_PLAN)) != 0;

  if (starts + options->status + options->cancel + (options->log != NULL) > 1)
    g_set_error_literal (
      error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
      _ ("--status, --cancel and --log cannot be combined with each other or with the options of a new update"));
  else if (options->reboot != NULL && !g_strv_contains (reboots, options->reboot))
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _ ("%s must be one of %s, not “%s”"), "--reboot",
                 "needed, always, never", options->reboot);
  else
    return TRUE;
  return FALSE;
}

/* @given is the command, or @FILE. */
static gboolean
add_command (GVariantDict *dict, const char *given, GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autofree char *text =
    *given == '@' ? cluster_text_read_file (given + 1, COMMAND_FILE_MAX_BYTES, &cause) : g_strdup (given);

  if (text == NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, "--command: %s", cause->message);
  else if (text[strspn (text, " \t\r\n")] == '\0')
    g_set_error_literal (
      error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
      _ ("--command is empty. To upgrade with apt, omit the option. To run nothing, use --command=true"));
  else
    g_variant_dict_insert (dict, "command", "s", text);
  return g_variant_dict_contains (dict, "command");
}

static CliExit
start (CliCommand *command, GError **error)
{
  const CliOptions *options = command->context->options;
  const CliKind *kind = &cluster_kinds[CLUSTER_KIND_CLUSTER];
  g_autoptr (CliCall) call = cli_call_new (kind, kind->path, kind->noun, "Update", NULL);
  g_auto (GVariantDict) dict = G_VARIANT_DICT_INIT (NULL);

  if (!add_timeout (&dict, "command-timeout", options->command_timeout, error)
      || !add_timeout (&dict, "reboot-timeout", options->reboot_timeout, error)
      || (options->command != NULL && !add_command (&dict, options->command, error)))
    return CLI_EXIT_USAGE;
  if (options->reboot != NULL)
    g_variant_dict_insert (&dict, "reboot", "s", options->reboot);
  if (options->allow_downtime)
    g_variant_dict_insert (&dict, "allow-downtime", "b", TRUE);
  call->options = g_variant_ref_sink (g_variant_dict_end (&dict));
  return cli_sequence_start (command, "LastUpdate", call,
                             options->command != NULL
                               ? _ ("Start the update? Your command runs as root on every node.")
                               : _ ("Start the update? apt upgrades the packages on every node."),
                             error);
}

static const CliObject *
find_node (CliContext *context, const char *name, GError **error)
{
  CliModel *model = cli_context_open_model (context, error);

  return model != NULL ? cli_model_find (model, "node", name, error) : NULL;
}

/* Escapes all control characters except tabs and line ends. */
static void
print_output (const CliTerminal *out, const char *text)
{
  while (*text != '\0')
    {
      gsize length = strcspn (text, "\t\n"), blanks = strspn (text + length, "\t\n");
      g_autofree char *piece = g_strndup (text, length), *clean = cli_terminal_clean (out, piece);

      cli_terminal_print (out, CLI_COLOUR_NONE, "%s%.*s", clean, (int) blanks, text + length);
      text += length + blanks;
    }
}

static CliExit
show_log (CliContext *context, GError **error)
{
  const CliObject *node = find_node (context, context->options->log, error);
  g_autoptr (GVariant) reply = NULL;
  const char *output;

  if (node != NULL)
    reply =
      cli_context_call (context, node->path, "Node", "ReadUpdateLog", g_variant_new ("(a{sv})", NULL), "(s)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(&s)", &output);
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("update-log");

      json_object_set_object_member (document, "node", cli_json_reference (context->model, node->path));
      json_object_set_string_member (document, "output", output);
      json_object_set_boolean_member (document, "truncated", g_str_has_prefix (output, CLUSTER_EXCERPT_DROPPED));
      cli_json_print (context, document);
    }
  else
    print_output (&context->out, output);
  return CLI_EXIT_DONE;
}

static void
print_readiness (CliContext *context, const CliObject *node, const char *const *obstacles)
{
  g_autofree char *name = cli_terminal_clean (&context->out, cli_object_get_name (node));

  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("readiness");

      json_object_set_object_member (document, "node", cli_json_reference (context->model, node->path));
      json_object_set_boolean_member (document, "ready", *obstacles == NULL);
      cli_json_add (document, context->model, "obstacles", g_variant_new_strv (obstacles, -1));
      cli_json_print (context, document);
      return;
    }
  cli_terminal_print (&context->out, CLI_COLOUR_NONE,
                      *obstacles == NULL ? _ ("Node “%s” can be drained and taken down.\n")
                                         : _ ("Node “%s” cannot be taken down now:\n"),
                      name);
  for (; *obstacles != NULL; obstacles++)
    {
      g_autofree char *text = cluster_translate_text (*obstacles), *clean = cli_terminal_clean (&context->out, text);

      cli_terminal_print (&context->out, CLI_COLOUR_WARNING, "  %s\n", clean);
    }
}

CliExit
cli_update_run (CliCommand *command, GError **error)
{
  const CliOptions *options = command->context->options;

  if (!check_usage (options, error))
    return CLI_EXIT_USAGE;
  if (options->log != NULL)
    return show_log (command->context, error);
  return options->status || options->cancel ? cli_sequence_attend (command, "LastUpdate", error)
                                            : start (command, error);
}

/* Returns CLI_EXIT_REFUSED, without an error, if the node is not ready. */
CliExit
cli_update_run_ready (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const CliObject *node = find_node (context, command->words[0], error);
  g_autoptr (GVariant) reply = NULL;
  g_autofree const char **obstacles = NULL;

  if (node != NULL)
    reply = cli_context_call (context, node->path, "Node", "CheckReadiness",
                              g_variant_new_parsed ("({'allow-downtime': <%b>},)", context->options->allow_downtime),
                              "(as)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(^a&s)", &obstacles);
  print_readiness (context, node, obstacles);
  return *obstacles == NULL ? CLI_EXIT_DONE : CLI_EXIT_REFUSED;
}
