/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-adopt-progress.h"
#include "cli-backup-job.h"
#include "cli-json.h"
#include "cluster-backup-client.h"
#include "cluster-lookup.h"
#include "cluster-translate.h"

#define REPORT_PATIENCE_US (10 * G_TIME_SPAN_SECOND)
#define REPORT_POLL_US (50 * G_TIME_SPAN_MILLISECOND)

/* The text comes from files and other programs, and may contain control characters. */
static void
print_lines (CliTerminal *terminal, CliColour colour, const char *prefix, const char *text)
{
  g_autofree char *trimmed = g_strchomp (g_strdup (text));
  g_auto (GStrv) lines = g_strsplit (trimmed, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *clean = cli_terminal_clean (terminal, lines[i]);

      cli_terminal_print (terminal, colour, "%s%s\n", prefix, clean);
    }
  (void) fflush (terminal->file);
}

static void
print_texts (CliTerminal *terminal, CliColour colour, const char *heading, GVariant *status, const char *key)
{
  g_autoptr (GPtrArray) texts = cluster_backup_list_texts (status, (const char *[]){ key, NULL });

  if (heading != NULL && texts->len > 0)
    print_lines (terminal, CLI_COLOUR_BOLD, "", heading);
  for (guint i = 0; i < texts->len; i++)
    print_lines (terminal, colour, heading != NULL ? "  " : "", texts->pdata[i]);
}

static gpointer
look_up (gpointer model, const char *path, GVariant **type)
{
  const CliObject *resource = cli_model_get (model, path);

  *type = resource != NULL ? cli_object_get (resource, "Type") : NULL;
  return (gpointer) resource;
}

const CliObject *
cli_backup_find_resource (CliModel *model, const CliObject *group)
{
  return cluster_backup_find_resource (cli_object_get (group, "Resources"), look_up, model);
}

static gboolean
is_reported (CliContext *context, const CliObject *resource, const char *job)
{
  g_autoptr (GVariant) properties = cli_connection_read (context->connection, resource->path, resource->kind, NULL);
  g_autoptr (GPtrArray) health = properties != NULL ? cli_adopt_get_list (properties, "Health") : NULL;

  for (guint i = 0; health != NULL && i < health->len; i++)
    {
      g_autoptr (GVariant) figures = g_variant_lookup_value (health->pdata[i], "figures", G_VARIANT_TYPE_VARDICT);

      if (figures != NULL
          && (g_str_equal (cluster_lookup_text (figures, "backup-job"), job)
              || g_str_equal (cluster_lookup_text (figures, "test-job"), job)))
        return TRUE;
    }
  return FALSE;
}

/* The next command must see the result in the figures and problems. A resource that is stopping reports nothing. */
static void
await_report (CliContext *context, const CliObject *resource, const char *node_path, const char *job)
{
  gint64 end = g_get_monotonic_time () + REPORT_PATIENCE_US;
  g_autoptr (GVariant) reply =
    cli_context_call (context, resource->path, resource->kind->name, "Control",
                      g_variant_new_parsed ("('update', @a{sv} {}, {'node': <%o>})", node_path), "(a{sv})", NULL);

  while (reply != NULL && !is_reported (context, resource, job) && g_get_monotonic_time () < end)
    g_usleep (REPORT_POLL_US);
}

GVariant *
cli_backup_job_run (CliContext *context,
                    const CliObject *group,
                    const char *node_path,
                    const char *verb,
                    GVariant *input,
                    GError **error)
{
  const CliObject *type = cli_model_find_exactly (context->model, "type", CLUSTER_BACKUP_TYPE, error);
  const CliObject *resource = group != NULL ? cli_backup_find_resource (context->model, group) : NULL;
  g_auto (ClusterBackupJob) job = { 0 };
  g_autofree char *shown = NULL;

  if (context->options->timeout == NULL)
    context->connection->timeout_ms = CLUSTER_BACKUP_TIMEOUT_MS;
  cluster_backup_job_init (&job, verb, input);
  while (type != NULL)
    {
      const CliObject *callee = resource != NULL && job.ticket == NULL ? resource : type;
      g_autoptr (GError) cause = NULL;
      g_autoptr (GVariant) reply =
        cli_context_call (context, callee->path, callee->kind->name, "Control",
                          cluster_backup_job_build_call (&job, node_path, FALSE), "(a{sv})", &cause);
      g_autoptr (GVariant) status = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
      g_autofree char *activity = NULL;
      int percent;

      /* Serializing it later would invalidate the strings that were borrowed from it. */
      if (status != NULL)
        g_variant_get_data (status);
      if (cluster_backup_job_has_ended (&job, status, cause))
        {
          cli_adopt_show_progress (context, NULL, -1, &shown);
          if (cause != NULL)
            g_propagate_error (error, g_steal_pointer (&cause));
          else if (resource != NULL && !cluster_lookup_flag (input, "plan")
                   && !cluster_lookup_flag (status, "interrupted")
                   && (g_str_equal (verb, "run") || g_str_equal (verb, "test")))
            await_report (context, resource, node_path, cluster_lookup_text (job.ticket, "job"));
          return g_steal_pointer (&status);
        }
      if (status == NULL)
        g_usleep (G_USEC_PER_SEC);
      else if (g_variant_lookup (status, "percent", "i", &percent))
        {
          activity = cluster_translate_text (cluster_lookup_text (status, "activity"));
          cli_adopt_show_progress (context, activity, percent, &shown);
        }
    }
  return NULL;
}

CliExit
cli_backup_job_report (CliContext *context, GVariant *status, CliExit failure, GError **error)
{
  g_autofree char *message = cluster_translate_text (cluster_lookup_text (status, "error"));
  g_autoptr (GPtrArray) warnings =
    cluster_backup_list_texts (status, (const char *[]){ "warnings", "doubts", "warning", NULL });
  const char *password = cluster_lookup_text (status, "password");

  if (cli_context_is_json (context) && *message == '\0')
    {
      JsonObject *document = cli_json_document ("backup-job");

      cli_json_add (document, context->model, "result", status);
      cli_json_print (context, document);
    }
  else if (!cli_context_is_json (context))
    {
      print_texts (&context->out, CLI_COLOUR_NONE, failure == CLI_EXIT_REFUSED ? _ ("Plan") : NULL, status, "notes");
      print_lines (&context->out, CLI_COLOUR_NONE, "", cluster_lookup_text (status, "output"));
      print_lines (&context->err, CLI_COLOUR_NONE, "", cluster_lookup_text (status, "errors"));
      for (guint i = 0; i < warnings->len; i++)
        cli_context_warn (context, warnings->pdata[i]);
      if (*password != '\0')
        cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "%s %s\n",
                            _ ("Password of the repository, shown only now:"), password);
      print_texts (&context->out, CLI_COLOUR_SUCCESS, NULL, status, "message");
    }
  if (*message == '\0')
    return CLI_EXIT_DONE;
  g_set_error_literal (error, CLI_EXIT_ERROR, (int) failure, message);
  return failure;
}
