/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-progress.h"
#include "cli-backup-job.h"
#include "cli-json.h"
#include "cluster-lookup.h"
#include "cluster-translate.h"

/* The job continues while the cluster service restarts, so a failed call is repeated for a while. */
#define PATIENCE_US (60 * G_TIME_SPAN_SECOND)
#define TIMEOUT_MS 120000

static GVariant *
control (CliContext *context,
         const CliObject *object,
         const char *node_path,
         const char *verb,
         GVariant *input,
         GError **error)
{
  g_autoptr (GVariant) reply = cli_context_call (
    context, object->path, object->kind->name, "Control",
    g_variant_new_parsed ("(%s, %@a{sv}, {'node': <%o>, 'timeout-ms': <%u>})", verb, input, node_path, TIMEOUT_MS),
    "(a{sv})", error);
  GVariant *output = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (output != NULL)
    g_variant_get_data (output);
  return output;
}

static GVariant *
follow (CliContext *context, const CliObject *type, const char *node_path, GVariant *job, GError **error)
{
  gint64 end = g_get_monotonic_time () + PATIENCE_US;
  g_autofree char *shown = NULL;

  for (;;)
    {
      g_autoptr (GError) cause = NULL;
      g_autoptr (GVariant) status = control (context, type, node_path, "follow", job, &cause);
      g_autofree char *activity =
        status != NULL ? cluster_translate_text (cluster_lookup_text (status, "activity")) : NULL;
      int percent = -1;

      if (status != NULL && !cluster_lookup_flag (status, "done"))
        {
          end = g_get_monotonic_time () + PATIENCE_US;
          if (g_variant_lookup (status, "percent", "i", &percent))
            cli_adopt_show_progress (context, activity, percent, &shown);
        }
      else if (status == NULL && cli_exit_from_error (cause) != CLI_EXIT_NOT_FOUND && g_get_monotonic_time () < end)
        g_usleep (G_USEC_PER_SEC);
      else
        {
          cli_adopt_show_progress (context, NULL, -1, &shown);
          if (cause != NULL)
            g_propagate_error (error, g_steal_pointer (&cause));
          return g_steal_pointer (&status);
        }
    }
}

/* The text comes from files and other programs, and may contain control characters. */
static void
print_lines (CliTerminal *terminal, CliColour colour, const char *prefix, const char *message)
{
  g_autofree char *text = cluster_translate_text (message);
  g_auto (GStrv) lines = g_strsplit (g_strchomp (text), "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *clean = cli_terminal_clean (terminal, lines[i]);

      cli_terminal_print (terminal, colour, "%s%s\n", prefix, clean);
    }
}

static void
print_list (CliTerminal *terminal, CliColour colour, const char *heading, GVariant *status, const char *key)
{
  g_autofree const char **lines = NULL;

  if (!g_variant_lookup (status, key, "^a&s", &lines))
    return;
  if (heading != NULL)
    print_lines (terminal, CLI_COLOUR_BOLD, "", heading);
  for (guint i = 0; lines[i] != NULL; i++)
    print_lines (terminal, colour, heading != NULL ? "  " : "", lines[i]);
}

const CliObject *
cli_backup_find_resource (CliModel *model, const CliObject *group)
{
  g_autoptr (GVariant) paths = cli_object_get (group, "Resources");

  for (gsize i = 0; paths != NULL && i < g_variant_n_children (paths); i++)
    {
      g_autoptr (GVariant) path = g_variant_get_child_value (paths, i);
      const CliObject *resource = cli_model_get (model, g_variant_get_string (path, NULL));

      if (resource != NULL && g_str_equal (cli_object_get_string (resource, "Type"), CLI_BACKUP_TYPE))
        return resource;
    }
  return NULL;
}

GVariant *
cli_backup_job_run (CliContext *context,
                    const CliObject *group,
                    const char *node_path,
                    const char *verb,
                    GVariant *input,
                    GError **error)
{
  const CliObject *type = cli_model_find_exactly (context->model, "type", CLI_BACKUP_TYPE, error);
  const CliObject *resource = group != NULL ? cli_backup_find_resource (context->model, group) : NULL;

  if (context->options->timeout == NULL)
    context->connection->timeout_ms = TIMEOUT_MS;
  /* A backup that began earlier lacks the latest changes, so another one follows it. */
  while (type != NULL)
    {
      g_autoptr (GVariant) job = control (context, resource != NULL ? resource : type, node_path, verb, input, error);
      g_autoptr (GVariant) status = job != NULL ? follow (context, type, node_path, job, error) : NULL;

      if (status == NULL || !cluster_lookup_flag (job, "busy"))
        return g_steal_pointer (&status);
    }
  return NULL;
}

CliExit
cli_backup_job_report (CliContext *context, GVariant *status, CliExit failure, GError **error)
{
  g_autofree char *message = cluster_translate_text (cluster_lookup_text (status, "error"));
  const char *password = cluster_lookup_text (status, "password");

  if (cli_context_is_json (context) && *message == '\0')
    {
      JsonObject *document = cli_json_document ("backup-job");

      cli_json_add (document, context->model, "result", status);
      cli_json_print (context, document);
    }
  else if (!cli_context_is_json (context))
    {
      print_list (&context->out, CLI_COLOUR_NONE, failure == CLI_EXIT_REFUSED ? _ ("Plan") : NULL, status, "notes");
      print_lines (&context->out, CLI_COLOUR_NONE, "", cluster_lookup_text (status, "output"));
      (void) fflush (context->out.file);
      print_lines (&context->err, CLI_COLOUR_NONE, "", cluster_lookup_text (status, "errors"));
      print_list (&context->err, CLI_COLOUR_WARNING, NULL, status, "warnings");
      print_lines (&context->err, CLI_COLOUR_WARNING, "", cluster_lookup_text (status, "warning"));
      if (*password != '\0')
        cli_terminal_print (&context->out, CLI_COLOUR_BOLD,
                            _ ("The repository's password, which is shown only now: %s\n"), password);
      print_lines (&context->out, CLI_COLOUR_SUCCESS, "", cluster_lookup_text (status, "message"));
    }
  if (*message == '\0')
    return CLI_EXIT_DONE;
  g_set_error_literal (error, CLI_EXIT_ERROR, (int) failure, message);
  return failure;
}
