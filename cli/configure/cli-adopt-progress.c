/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-adopt-progress.h"
#include "cli-volume.h"

/* Shows how far the data has been copied to a volume, while a thread waits for the call that does it. */

#define BAR_WIDTH 30

typedef struct
{
  CliConnection connection;
  const char *path;
  const char *interface;
  const char *method;
  GVariant *parameters;
  GError **error;
  GAsyncQueue *done;
} Call;

static gpointer
call_thread (gpointer data)
{
  Call *call = data;
  GVariant *reply = cli_connection_call (&call->connection, call->path, call->interface, call->method, call->parameters,
                                         "(oa{sv})", call->error);

  g_async_queue_push (call->done, call);
  return reply;
}

/* Returns the present activity, or NULL while there is nothing to say. @percent is negative until the copy begins. */
static const char *
describe (CliContext *context, const char *group, int *percent)
{
  g_autoptr (GVariant) volume = NULL;
  g_autoptr (GPtrArray) copies = NULL;
  gboolean is_new, is_copying = FALSE;
  guint reported;

  cli_context_forget (context);
  volume = cli_volume_find (context, group, NULL);
  if (volume == NULL || *cli_adopt_get_text (volume, "group") == '\0')
    return NULL;
  is_new = g_str_equal (cli_adopt_get_text (volume, "state"), "new");
  copies = cli_adopt_get_list (volume, "copies");
  for (guint i = 0; i < copies->len; i++)
    if (g_variant_lookup (copies->pdata[i], "import-percent", "u", &reported))
      {
        *percent = MAX (*percent, (int) reported);
        is_copying = TRUE;
      }
  if (*percent < 0)
    return is_new ? _ ("Creating the volume") : NULL;
  if (is_copying && *percent < 100)
    return _ ("Copying the data");
  *percent = 100;
  return is_new ? _ ("Stopping the application for the last pass") : _ ("Starting on the volume");
}

/* Replaces the line in @shown. It has a bar if @percent is from 0 to 99, or in a log, a line for each tenth. An
 * @activity of NULL ends the display. */
void
cli_adopt_show_progress (CliContext *context, const char *activity, int percent, char **shown)
{
  g_autofree char *bar = g_strnfill (CLAMP (percent, 0, 100) * BAR_WIDTH / 100, '#'), *line = NULL, *cut = NULL;

  if (activity == NULL || percent < 0 || percent >= 100)
    line = g_strdup (activity);
  else if (context->err.is_terminal)
    line = g_strdup_printf ("%s [%-*s] %d%%", activity, BAR_WIDTH, bar, percent);
  else
    line = g_strdup_printf ("%s: %d%%", activity, percent / 10 * 10);
  if (cli_context_is_json (context) || g_strcmp0 (line, *shown) == 0)
    return;
  /* A line that wraps could not be replaced. */
  cut = cli_terminal_cut (&context->err, line != NULL ? line : "", MAX (cli_terminal_get_width (&context->err) - 1, 1));
  if (context->err.is_terminal)
    (void) fprintf (context->err.file, "\r\033[K%s", cut);
  else if (line != NULL)
    (void) fprintf (context->err.file, "%s\n", line);
  (void) fflush (context->err.file);
  g_free (*shown);
  *shown = g_steal_pointer (&line);
}

/* Calls @method without a time limit, unless the user has set one. The model is read again. */
GVariant *
cli_adopt_call_with_progress (CliContext *context,
                              const char *group,
                              const char *path,
                              const char *interface,
                              const char *method,
                              GVariant *parameters,
                              GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (parameters);
  g_autoptr (GAsyncQueue) done = g_async_queue_new ();
  g_autofree char *full_name = g_strconcat ("org.cluster.", interface, NULL), *shown = NULL;
  Call call = { *context->connection, path, full_name, method, owned, error, done };
  int percent = -1;
  GThread *thread;

  if (context->options->timeout == NULL)
    call.connection.timeout_ms = G_MAXINT;
  thread = g_thread_new ("import", call_thread, &call);
  while (g_async_queue_timeout_pop (done, G_TIME_SPAN_SECOND) == NULL)
    {
      const char *activity = cli_context_is_json (context) ? NULL : describe (context, group, &percent);

      if (activity != NULL)
        cli_adopt_show_progress (context, activity, percent, &shown);
    }
  cli_adopt_show_progress (context, NULL, -1, &shown);
  return g_thread_join (thread);
}
