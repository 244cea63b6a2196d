/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-call.h"
#include "cli-events.h"
#include "cli-json.h"
#include "cli-query.h"
#include "cli-resource-log.h"
#include "cli-time.h"
#include "cli-value.h"

/* The limits of Node.ReadLog. */
#define LOG_LINES_DEFAULT 1000
#define LOG_LINES_MAX 100000

/* The reply cannot say whether there are earlier lines, so one that reaches its limit counts as cut. */
static void
print_log (CliContext *context,
           GVariant   *reply,
           guint       limit)
{
  g_autoptr(GVariant) lines = g_variant_get_child_value (reply, 0);
  gboolean is_truncated = g_variant_n_children (lines) >= MIN (limit, LOG_LINES_MAX);
  GVariantIter iter;
  const char *line;

  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("log");

      cli_json_add (document, context->model, "lines", lines);
      json_object_set_boolean_member (document, "truncated", is_truncated);
      cli_json_print (context, document);
      return;
    }
  for (g_variant_iter_init (&iter, lines); g_variant_iter_next (&iter, "&s", &line);)
    {
      g_autofree char *clean = cli_terminal_clean (&context->out, line);

      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
    }
  if (is_truncated)
    cli_resource_log_remark_cut (context, lines);
}

/**
 * cli_query_run_log:
 * @command: a command: a node, else the one that answers
 * @error: as the service answers
 *
 * Shows the log of the cluster service of a node.
 *
 * Returns: the exit code
 */
CliExit
cli_query_run_log (CliCommand  *command,
                   GError     **error)
{
  CliContext *context = command->context;
  CliModel *model = cli_context_open_model (context, error);
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL, priority = NULL;
  const CliObject *node = NULL, *cluster;
  guint limit = LOG_LINES_DEFAULT;

  if (model == NULL || !cli_events_add_filter (context, &options, error))
    return CLI_EXIT_USAGE;
  if (context->options->priority != NULL)
    {
      priority = cli_value_parse ("--priority", "u", NULL, context->options->priority, error);
      if (priority == NULL)
        return CLI_EXIT_USAGE;
      g_variant_dict_insert_value (&options, "priority", priority);
    }
  cluster = cli_model_get_single (model, "cluster");
  if (command->words[0] != NULL)
    node = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  else if (cluster == NULL || (node = cli_model_get (model, cli_object_get_string (cluster, "LocalNode"))) == NULL)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND,
                         _("This machine is not a cluster node. Name the node: cluster log NODE"));
  if (node == NULL)
    return CLI_EXIT_NOT_FOUND;
  g_variant_dict_lookup (&options, "limit", "u", &limit);
  reply = cli_context_call (context, node->path, "Node", "ReadLog",
                            g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), "(as)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  print_log (context, reply, limit);
  return CLI_EXIT_DONE;
}

/* Advice that several findings share is printed once. @advised maps each advice to the object that it was printed for. */
static char *
describe_finding (GHashTable *advised,
                  const char *reference,
                  const char *what,
                  const char *advice)
{
  const char *first = g_hash_table_lookup (advised, advice);
  const char *stop = g_str_has_suffix (what, ".") ? "" : ".";

  if (first != NULL)
    return g_strdup_printf (_("%s: %s%s (same fix as for %s)"), reference, what, stop, first);
  if (*advice != '\0')
    g_hash_table_insert (advised, g_strdup (advice), g_strdup (reference));
  return g_strchomp (g_strdup_printf ("%s: %s%s %s", reference, what, stop, advice));
}

/* Findings, the worst decides: an error is a refusal of the configuration. */
static CliExit
print_findings (CliContext *context,
                GVariant   *findings)
{
  g_autoptr(GHashTable) advised = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  CliExit result = CLI_EXIT_DONE;

  for (gsize i = 0; i < g_variant_n_children (findings); i++)
    {
      g_autoptr(GVariant) finding = g_variant_get_child_value (findings, i);
      const char *severity = "info", *what = "", *advice = "", *path = "/";
      g_autofree char *reference = NULL, *text = NULL, *clean = NULL;
      gboolean is_error;

      g_variant_lookup (finding, "severity", "&s", &severity);
      g_variant_lookup (finding, "what", "&s", &what);
      g_variant_lookup (finding, "advice", "&s", &advice);
      g_variant_lookup (finding, "object", "&o", &path);
      is_error = g_str_equal (severity, "error");
      if (is_error || (g_str_equal (severity, "warning") && context->options->strict))
        result = CLI_EXIT_REFUSED;
      if (cli_context_is_json (context))
        continue;
      reference = cli_model_describe (cli_context_peek_model (context), path);
      text = describe_finding (advised, reference, what, advice);
      clean = cli_terminal_clean (&context->out, text);
      cli_terminal_print (&context->out, is_error ? CLI_COLOUR_ERROR : g_str_equal (severity, "warning")
                          ? CLI_COLOUR_WARNING : CLI_COLOUR_NONE,
                          "%-8s", severity);
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, " %s\n", clean);
    }
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("finding-list");

      cli_json_add (document, cli_context_peek_model (context), "items", findings);
      cli_json_print (context, document);
    }
  else if (g_variant_n_children (findings) == 0)
    cli_terminal_print (&context->out, CLI_COLOUR_SUCCESS, _("No problems found.\n"));
  return result;
}

/**
 * cli_query_run_validate:
 * @command: a command: an object, else all
 * @error: as the service answers
 *
 * Checks the configuration for what would hurt at the next failure.
 *
 * Returns: the exit code; %CLI_EXIT_REFUSED when an error was found, or with --strict a warning
 */
CliExit
cli_query_run_validate (CliCommand  *command,
                        GError     **error)
{
  CliContext *context = command->context;
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL, findings = NULL;
  const CliObject *object;

  if (cli_context_open_model (context, error) == NULL)
    return CLI_EXIT_GENERAL;
  if (command->words[0] != NULL)
    {
      object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
      if (object == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_variant_dict_insert (&options, "object", "o", object->path);
    }
  reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "Validate",
                            g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), "(aa{sv})", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  findings = g_variant_get_child_value (reply, 0);
  return print_findings (context, findings);
}

/* NAME=VALUE words as strings. */
static gboolean
add_words (char         **words,
           GVariantDict  *dict,
           GError       **error)
{
  for (; *words != NULL; words++)
    {
      g_auto(GStrv) parts = g_strsplit (*words, "=", 2);
      const char *colon = parts[0] != NULL ? strrchr (parts[0], ':') : NULL;
      g_autofree char *name = NULL;
      g_autoptr(GVariant) value = NULL;

      if (parts[0] == NULL || parts[1] == NULL)
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                       _("“%s” is not in the form NAME=VALUE or NAME:TYPE=VALUE, where TYPE is a D-Bus type"), *words);
          return FALSE;
        }
      name = colon != NULL ? g_strndup (parts[0], colon - parts[0]) : g_strdup (parts[0]);
      value = cli_value_parse (name, colon != NULL ? colon + 1 : "s", NULL, parts[1], error);
      if (value == NULL)
        return FALSE;
      g_variant_dict_insert_value (dict, name, value);
    }
  return TRUE;
}

/**
 * cli_query_run_examine:
 * @command: a command: NAME=VALUE words
 * @error: as the service answers
 *
 * Examines whether this machine is fit for a cluster.
 *
 * Returns: the exit code; %CLI_EXIT_REFUSED when it is not
 */
CliExit
cli_query_run_examine (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  g_auto(GVariantDict) what = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL, findings = NULL;

  if (!add_words (command->words, &what, error))
    return CLI_EXIT_USAGE;
  reply = cli_context_call (context, "/org/cluster/Setup", "Setup", "Check",
                            g_variant_new ("(@a{sv})", g_variant_dict_end (&what)), "(aa{sv})", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  findings = g_variant_get_child_value (reply, 0);
  return print_findings (context, findings);
}

/* A dictionary as answer: a line an entry. */
static void
print_dictionary (CliContext *context,
                  const char *document_kind,
                  const char *member,
                  GVariant   *values)
{
  JsonObject *document;

  if (cli_context_is_json (context))
    {
      document = cli_json_document (document_kind);
      cli_json_add (document, cli_context_peek_model (context), member, values);
      cli_json_print (context, document);
      return;
    }
  for (gsize i = 0; i < g_variant_n_children (values); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (values, i), key = g_variant_get_child_value (entry, 0);
      g_autoptr(GVariant) value = g_variant_get_child_value (entry, 1);
      g_autofree char *text = cli_value_format (cli_context_peek_model (context), "", value);
      g_autofree char *clean = cli_terminal_clean (&context->out, text);

      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s: %s\n", g_variant_get_string (key, NULL), clean);
    }
}

/**
 * cli_query_run_access:
 * @command: a command
 * @error: as the service answers
 *
 * Tells what the caller may do without being asked.
 *
 * Returns: the exit code
 */
CliExit
cli_query_run_access (CliCommand  *command,
                      GError     **error)
{
  static const char *const actions[] = {
    "org.cluster.view", "org.cluster.operate", "org.cluster.configure", "org.cluster.database", "org.cluster.administer", "org.cluster.force", NULL,
  };
  g_autoptr(GVariant) reply = NULL, granted = NULL;

  reply = cli_context_call (command->context, "/org/cluster/Cluster", "Cluster", "CheckAccess",
                            g_variant_new ("(^as)", actions), "(a{sb})", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  granted = g_variant_get_child_value (reply, 0);
  print_dictionary (command->context, "access", "private_properties", granted);
  return CLI_EXIT_DONE;
}

/**
 * cli_query_run_can_depend:
 * @command: a command: a resource, and another that it might depend on
 * @error: as the service answers
 *
 * Tells whether a dependency is possible.
 *
 * Returns: the exit code; %CLI_EXIT_REFUSED when it is not
 */
CliExit
cli_query_run_can_depend (CliCommand  *command,
                          GError     **error)
{
  CliContext *context = command->context;
  const CliObject *resource = cli_call_find_object (command, &command->verb->arguments[0], command->words[0],
                                                    error), *provider;
  g_autoptr(GVariant) reply = NULL;
  JsonObject *document;
  gboolean possible;
  const char *reason;

  if (resource == NULL || (provider = cli_call_find_object (command, &command->verb->arguments[1], command->words[1],
                                                            error)) == NULL)
    return CLI_EXIT_NOT_FOUND;
  reply = cli_context_call (context, resource->path, "Resource", "CanDependOn", g_variant_new ("(o)", provider->path),
                            "(bs)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(b&s)", &possible, &reason);
  if (cli_context_is_json (context))
    {
      document = cli_json_document ("possible");
      json_object_set_boolean_member (document, "possible", possible);
      json_object_set_string_member (document, "reason", reason);
      cli_json_print (context, document);
    }
  else
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s%s%s\n", possible ? _("possible") : _("not possible"),
                        *reason != '\0' ? ": " : "", reason);
  return possible ? CLI_EXIT_DONE : CLI_EXIT_REFUSED;
}

/**
 * cli_query_run_what_if:
 * @command: a command: nodes
 * @error: as the service answers
 *
 * Tells what would happen if these nodes failed.
 *
 * Returns: the exit code; %CLI_EXIT_NO_QUORUM when quorum would be lost
 */
CliExit
cli_query_run_what_if (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  g_auto(GVariantBuilder) nodes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_OBJECT_PATH_ARRAY);
  g_autoptr(GVariant) reply = NULL, answer = NULL;
  gboolean quorate = FALSE;

  for (guint i = 0; command->words[i] != NULL; i++)
    {
      const CliObject *node = cli_call_find_object (command, &command->verb->arguments[0], command->words[i], error);

      if (node == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_variant_builder_add (&nodes, "o", node->path);
    }
  reply = cli_context_call (context, "/org/cluster/Cluster", "Quorum", "WhatIfDown", g_variant_new ("(ao)", &nodes),
                            "(a{sv})", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  answer = g_variant_get_child_value (reply, 0);
  g_variant_lookup (answer, "quorate", "b", &quorate);
  print_dictionary (context, "what-if", "answer", answer);
  return quorate ? CLI_EXIT_DONE : CLI_EXIT_NO_QUORUM;
}

/**
 * cli_query_run_control:
 * @command: a command: an object, a word, and NAME=VALUE or NAME:TYPE=VALUE words
 * @error: as the service answers; %CLUSTER_ERROR_UNSUPPORTED when the module does not know the word
 *
 * Asks an object for what its module offers beyond the contract.
 *
 * Returns: the exit code
 */
CliExit
cli_query_run_control (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  const CliObject *object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0],
                                                  error), *node;
  g_auto(GVariantDict) input = G_VARIANT_DICT_INIT (NULL), options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL, output = NULL;
  gint64 timeout_us;

  if (object == NULL || !add_words (command->words + 2, &input, error))
    return CLI_EXIT_USAGE;
  if (context->options->node != NULL)
    {
      node = cli_model_find (context->model, "node", context->options->node, error);
      if (node == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_variant_dict_insert (&options, "node", "o", node->path);
    }
  if (context->options->timeout != NULL && cli_time_parse_duration (context->options->timeout, G_USEC_PER_SEC,
                                                                    &timeout_us, NULL))
    g_variant_dict_insert (&options, "timeout-ms", "u", (guint) CLAMP (timeout_us / 1000, 1, G_MAXUINT32));
  reply = cli_context_call (context, object->path, object->kind->name, "Control",
                            g_variant_new ("(s@a{sv}@a{sv})", command->words[1], g_variant_dict_end (&input),
                                           g_variant_dict_end (&options)), "(a{sv})", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  output = g_variant_get_child_value (reply, 0);
  print_dictionary (context, "control", "values", output);
  return CLI_EXIT_DONE;
}
