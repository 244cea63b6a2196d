/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-adopt-progress.h"
#include "cli-volume.h"

/* Shows how far the data has been copied to a new volume, while a thread waits for the call that does it. */

#define BAR_WIDTH 30

typedef struct
{
  CliConnection connection;
  const char *method;
  GVariant *parameters;
  GError **error;
  GAsyncQueue *done;
} Call;

static gpointer
call_thread (gpointer data)
{
  Call *call = data;
  GVariant *reply = cli_connection_call (&call->connection, "/org/cluster/Cluster", "org.cluster.Cluster", call->method,
                                         call->parameters, "(oa{sv})", call->error);

  g_async_queue_push (call->done, call);
  return reply;
}

/* Returns NULL while there is nothing to say. A log gets a line for each tenth instead of a bar. */
static char *
describe (CliContext *context, const char *group, guint *percent)
{
  g_autoptr (GVariant) volume = NULL;
  g_autoptr (GPtrArray) copies = NULL;
  g_autofree char *bar = NULL;
  gboolean is_copying = *percent > 0;
  guint reported;

  cli_context_forget (context);
  volume = cli_volume_find (context, group, NULL);
  if (volume == NULL || *cli_adopt_get_text (volume, "group") == '\0')
    return NULL;
  if (!g_str_equal (cli_adopt_get_text (volume, "state"), "new"))
    return g_strdup (_ ("Starting on the volume"));
  copies = cli_adopt_get_list (volume, "copies");
  for (guint i = 0; i < copies->len; i++)
    if (g_variant_lookup (copies->pdata[i], "import-percent", "u", &reported))
      {
        *percent = MAX (*percent, reported);
        is_copying = TRUE;
      }
  if (!is_copying)
    return g_strdup (_ ("Creating the volume"));
  if (*percent >= 100)
    return g_strdup (_ ("Stopping the application for the last pass"));
  if (!context->err.is_terminal)
    return g_strdup_printf ("%s: %u%%", _ ("Copying the data"), *percent / 10 * 10);
  bar = g_strnfill (*percent * BAR_WIDTH / 100, '#');
  return g_strdup_printf ("%s [%-*s] %u%%", _ ("Copying the data"), BAR_WIDTH, bar, *percent);
}

/* Calls @method of the cluster, without a time limit unless the user has set one. The model is read again. */
GVariant *
cli_adopt_call_with_progress (CliContext *context,
                              const char *group,
                              const char *method,
                              GVariant *parameters,
                              GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (parameters);
  g_autoptr (GAsyncQueue) done = g_async_queue_new ();
  Call call = { *context->connection, method, owned, error, done };
  g_autofree char *shown = NULL;
  guint percent = 0;
  GThread *thread;

  if (context->options->timeout == NULL)
    call.connection.timeout_ms = G_MAXINT;
  thread = g_thread_new ("import", call_thread, &call);
  while (g_async_queue_timeout_pop (done, G_TIME_SPAN_SECOND) == NULL)
    {
      g_autofree char *line = cli_context_is_json (context) ? NULL : describe (context, group, &percent);

      if (line == NULL || g_strcmp0 (line, shown) == 0)
        continue;
      (void) fprintf (context->err.file, context->err.is_terminal ? "\r\033[K%s" : "%s\n", line);
      (void) fflush (context->err.file);
      g_free (shown);
      shown = g_steal_pointer (&line);
    }
  if (shown != NULL && context->err.is_terminal)
    (void) fputs ("\r\033[K", context->err.file);
  return g_thread_join (thread);
}
