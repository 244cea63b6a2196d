/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli-change.h"
#include "cli-config.h"
#include "cli-difference.h"
#include "cli-events.h"
#include "cli-json.h"
#include "cli-time.h"
#include "cli-undo.h"
#include "cli-value.h"
#include "cluster-text-diff.h"
#include "cluster-text-file.h"

#define CLUSTER_PATH "/org/cluster/Cluster"

/* The most that a request may carry. */
#define FILE_MAX_BYTES (16 * 1024 * 1024)

/* @proposed: (nullable): a file; the export then shows the configuration as it would be after applying it */
static char *
export_text (CliCommand  *command,
             const char  *path,
             guint        format,
             const char  *proposed,
             GError     **error)
{
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL;
  char *text;

  if (path != NULL)
    g_variant_dict_insert (&options, "object", "o", path);
  if (format != 1)
    g_variant_dict_insert (&options, "format", "u", format);
  if (proposed != NULL)
    g_variant_dict_insert (&options, "proposed", "s", proposed);
  if (proposed != NULL && command->context->options->merge)
    g_variant_dict_insert (&options, "merge", "b", TRUE);
  reply = cli_context_call (command->context, CLUSTER_PATH, "Cluster", "Export",
                            g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), "(s)", error);
  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(s)", &text);
  return text;
}

/* The text of a file, or of standard input for `-`. */
static char *
read_file (const char  *name,
           GError     **error)
{
  char *text = g_str_equal (name, "-") ? cluster_text_read_stream (stdin, FILE_MAX_BYTES, error) : cluster_text_read_file (name, FILE_MAX_BYTES, error);

  if (text == NULL)
    cli_exit_make_usage_error (error);
  return text;
}

/**
 * cli_config_run_export:
 * @command: a command: an object, else all
 * @error: as the service answers
 *
 * Writes the configuration as text.
 *
 * Returns: the exit code
 */
CliExit
cli_config_run_export (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  g_autofree char *text = NULL;
  const CliObject *object = NULL;
  const char *format = context->options->format != NULL ? context->options->format : "1";
  JsonObject *document;

  if (!g_str_equal (format, "1") && !g_str_equal (format, "2") && !g_str_equal (format, "3"))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--format must be 1, 2 or 3, not “%s”"), format);
      return CLI_EXIT_USAGE;
    }
  if (command->words[0] != NULL && (object = cli_call_find_object (command, &command->verb->arguments[0],
                                                                   command->words[0], error)) == NULL)
    return CLI_EXIT_NOT_FOUND;
  text = export_text (command, object != NULL ? object->path : NULL, g_ascii_digit_value (*format), NULL, error);
  if (text == NULL)
    return CLI_EXIT_GENERAL;
  if (!cli_context_is_json (context))
    {
      fputs (text, context->out.file);
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("configuration");
  json_object_set_string_member (document, "text", text);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

/* Exports hide secrets, so only the plan of an import shows that one differs. Returns: (transfer full): a line for each */
static char *
list_changed_secrets (CliContext *context,
                      const char *text)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL, result = NULL, plan = NULL, changes = NULL;
  g_autoptr(GHashTable) names = NULL;
  GString *lines = g_string_new (NULL);

  if (cli_context_open_model (context, &error) != NULL)
    reply = cli_context_call (context, CLUSTER_PATH, "Cluster", "Import",
                              g_variant_new_parsed ("(%s, {'plan': <true>, 'merge': <%b>})", text, context->options->merge), "(oa{sv})", &error);
  if (reply == NULL)
    {
      g_autofree char *warning = g_strdup_printf (_("Secret values were not compared: %s"), error->message);

      cli_context_warn (context, warning);
      return g_string_free (lines, FALSE);
    }
  result = g_variant_get_child_value (reply, 1);
  if (g_variant_lookup (result, "plan", "@a{sv}", &plan))
    g_variant_lookup (plan, "changes", "@aa{sv}", &changes);
  names = cli_difference_list_names (changes);
  for (gsize i = 0; changes != NULL && i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i);
      g_autofree char *line = g_variant_lookup (change, "secret", "b", NULL) ? cli_difference_format (context->model, names, change) : NULL;
      g_autofree char *clean = line != NULL ? cli_terminal_clean (&context->out, line) : NULL;

      if (clean != NULL)
        g_string_append_printf (lines, "%s\n", clean);
    }
  return g_string_free (lines, FALSE);
}

/**
 * cli_config_run_diff:
 * @command: a command: a file
 * @error: %CLI_EXIT_USAGE when the file cannot be read; as the service answers
 *
 * Compares the configuration with a file: what applying the file would change.
 *
 * Returns: %CLI_EXIT_DONE when they are equal, %CLI_EXIT_GENERAL when they are not, as diff(1) does
 */
CliExit
cli_config_run_diff (CliCommand  *command,
                     GError     **error)
{
  CliContext *context = command->context;
  g_autofree char *theirs = read_file (command->words[0], error), *ours = NULL, *proposed = NULL, *difference = NULL;
  guint format;
  JsonObject *document;

  if (theirs == NULL)
    return CLI_EXIT_USAGE;
  format = CLAMP (cluster_text_get_format (theirs), 1, 3);
  ours = export_text (command, NULL, format, NULL, error);
  if (ours == NULL)
    return CLI_EXIT_GENERAL;
  proposed = export_text (command, NULL, format, theirs, error);
  difference = proposed != NULL ? cluster_text_diff ("cluster", ours, command->words[0], proposed, error) : NULL;
  if (difference == NULL)
    return CLI_EXIT_GENERAL;
  if ((strstr (ours, "(secret)") != NULL || strstr (ours, " is a secret ") != NULL) && !g_str_equal (ours, theirs))
    {
      g_autofree char *visible = g_steal_pointer (&difference), *hidden = list_changed_secrets (context, theirs);

      difference = g_strconcat (visible, hidden, NULL);
    }
  if (cli_context_is_json (context))
    {
      document = cli_json_document ("difference");
      json_object_set_boolean_member (document, "different", *difference != '\0');
      json_object_set_string_member (document, "text", difference);
      cli_json_print (context, document);
    }
  else
    fputs (difference, context->out.file);
  return *difference != '\0' ? CLI_EXIT_GENERAL : CLI_EXIT_DONE;
}

/**
 * cli_config_run_apply:
 * @command: a command: a file
 * @error: %CLI_EXIT_USAGE when the file cannot be read; as cli_change_run()
 *
 * Makes the configuration equal to a file.
 *
 * Returns: the exit code
 */
CliExit
cli_config_run_apply (CliCommand  *command,
                      GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autofree char *text = read_file (command->words[0], error);

  if (text == NULL)
    return CLI_EXIT_USAGE;
  /* names for the plan */
  if (cli_context_open_model (command->context, error) == NULL)
    return CLI_EXIT_GENERAL;
  g_ptr_array_add (calls, cli_call_new (cluster_kind_find ("cluster"), CLUSTER_PATH, "cluster", "Import",
                                        g_variant_new ("(s)", text)));
  return cli_change_run (command, calls, TRUE, error);
}

static GVariant *
fetch_history (CliCommand    *command,
               GVariantDict  *filter,
               GError       **error)
{
  g_autoptr(GVariant) reply = cli_context_call (command->context, CLUSTER_PATH, "Cluster", "History",
                                                g_variant_new ("(@a{sv})",
                                                               g_variant_dict_end (filter)), "(aa{sv})", error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

static void
print_revision (CliContext *context,
                GVariant   *revision)
{
  g_autoptr(GVariant) changes = g_variant_lookup_value (revision, "changes", G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GHashTable) names = cli_difference_list_names (changes);
  const char *author = "", *host = "", *reason = "", *summary = "";
  guint64 number = 0, time_us = 0;
  g_autofree char *time = NULL, *clean = NULL, *clean_summary = NULL;

  g_variant_lookup (revision, "revision", "t", &number);
  g_variant_lookup (revision, "time", "t", &time_us);
  g_variant_lookup (revision, "author", "&s", &author);
  g_variant_lookup (revision, "host", "&s", &host);
  g_variant_lookup (revision, "reason", "&s", &reason);
  g_variant_lookup (revision, "summary", "&s", &summary);
  time = cli_time_format ((gint64) time_us, g_get_real_time ());
  clean = cli_terminal_clean (&context->out, reason);
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "%" G_GUINT64_FORMAT, number);
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "  %s  %s%s%s%s%s\n", time, author, *host != '\0' ? "@" : "",
                      host, *clean != '\0' ? "  " : "", clean);
  clean_summary = cli_terminal_clean (&context->out, summary);
  if (*clean_summary != '\0')
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "    %s\n", clean_summary);
  for (gsize i = 0; changes != NULL && i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i);
      g_autofree char *text = cli_difference_format (context->model, names, change);
      g_autofree char *clean_text = text != NULL ? cli_terminal_clean (&context->out, text) : NULL;

      if (clean_text != NULL)
        cli_terminal_print (&context->out, CLI_COLOUR_NONE, "      %s\n", clean_text);
    }
}

/**
 * cli_config_run_log:
 * @command: a command: an object, else all
 * @error: as the service answers
 *
 * Lists the revisions of the configuration, newest first.
 *
 * Returns: the exit code
 */
CliExit
cli_config_run_log (CliCommand  *command,
                    GError     **error)
{
  CliContext *context = command->context;
  g_auto(GVariantDict) filter = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) revisions = NULL;
  const CliObject *object;
  JsonObject *document;

  if (!cli_events_add_filter (context, &filter, error) || cli_context_open_model (context, error) == NULL)
    return CLI_EXIT_USAGE;
  if (command->words[0] != NULL)
    {
      object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
      if (object == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_variant_dict_insert (&filter, "object", "o", object->path);
    }
  revisions = fetch_history (command, &filter, error);
  if (revisions == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    {
      document = cli_json_document ("revision-list");
      cli_json_add (document, cli_context_peek_model (context), "items", revisions);
      cli_json_print (context, document);
      return CLI_EXIT_DONE;
    }
  for (gsize i = 0; i < g_variant_n_children (revisions); i++)
    {
      g_autoptr(GVariant) revision = g_variant_get_child_value (revisions, i);

      print_revision (context, revision);
    }
  return CLI_EXIT_DONE;
}

/**
 * cli_config_run_undo:
 * @command: a command: a revision, else the last
 * @error: %CLI_EXIT_NOT_FOUND when nothing was changed yet; as cli_change_run()
 *
 * Undoes one change of the configuration, as a new revision.
 *
 * Returns: the exit code
 */
CliExit
cli_config_run_undo (CliCommand  *command,
                     GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_auto(GVariantDict) filter = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) number = NULL, revisions = NULL, last = NULL;

  if (command->words[0] != NULL)
    number = cli_value_parse ("REVISION", "t", NULL, command->words[0], error);
  else
    {
      g_variant_dict_insert (&filter, "limit", "u", 1);
      revisions = fetch_history (command, &filter, error);
      if (revisions == NULL)
        return CLI_EXIT_GENERAL;
      last = g_variant_n_children (revisions) > 0 ? g_variant_get_child_value (revisions, 0) : NULL;
      number = last != NULL ? g_variant_lookup_value (last, "revision", G_VARIANT_TYPE_UINT64) : NULL;
      if (number == NULL)
        g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND,
                             _("The configuration has no changes to undo"));
    }
  if (number == NULL)
    return CLI_EXIT_USAGE;
  g_ptr_array_add (calls, cli_call_new (cluster_kind_find ("cluster"), CLUSTER_PATH, "cluster", "Undo",
                                        g_variant_new ("(@t)", number)));
  if (last != NULL)
    cli_undo_print_origin (command->context, last);
  if (!command->context->options->plan && !cli_undo_confirm (command, calls->pdata[0], error))
    return CLI_EXIT_GENERAL;
  return cli_change_run (command, calls, TRUE, error);
}
