/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-command.h"
#include "cluster-error.h"
#include "mount-query.h"

static void
on_finished (GObject *process, GAsyncResult *result, gpointer data)
{
  *(GAsyncResult **) data = g_object_ref (result);
}

static gboolean
on_timeout (gpointer cancellable)
{
  g_cancellable_cancel (cancellable);
  return G_SOURCE_REMOVE;
}

static gboolean
communicate (GSubprocess *process, guint timeout_ms, GBytes **output, GBytes **errors, GError **error)
{
  g_autoptr (GMainContext) context = g_main_context_new ();
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GSource) timer = g_timeout_source_new (timeout_ms);
  g_autoptr (GAsyncResult) result = NULL;

  g_main_context_push_thread_default (context);
  g_source_set_callback (timer, on_timeout, cancellable, NULL);
  g_source_attach (timer, context);
  g_subprocess_communicate_async (process, NULL, cancellable, on_finished, &result);
  while (result == NULL || g_main_context_pending (context))
    g_main_context_iteration (context, result == NULL);
  g_source_destroy (timer);
  g_main_context_pop_thread_default (context);
  if (!g_cancellable_is_cancelled (cancellable))
    return g_subprocess_communicate_finish (process, result, output, errors, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _ ("no answer within %u s"), timeout_ms / 1000);
  return FALSE;
}

static char *
dup_text (GBytes *bytes)
{
  gsize size = g_bytes_get_size (bytes);

  return size > 0 ? g_utf8_make_valid (g_bytes_get_data (bytes, NULL), (gssize) size) : g_strdup ("");
}

gboolean
mount_query_run (const char *const *argv, guint timeout_ms, char **output, GError **error)
{
  g_autoptr (GSubprocess) process =
    g_subprocess_newv (argv, G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_PIPE, error);
  g_autoptr (GBytes) printed = NULL, errors = NULL;
  g_autofree char *reason = NULL;

  if (process == NULL)
    return FALSE;
  if (!communicate (process, timeout_ms, &printed, &errors, error))
    {
      g_subprocess_force_exit (process);
      g_prefix_error (error, "%s: ", argv[0]);
      return FALSE;
    }
  if (output != NULL)
    *output = dup_text (printed);
  reason = dup_text (errors);
  return mount_query_check_status (argv[0], g_subprocess_get_status (process), reason, error);
}

gboolean
mount_query_check_status (const char *program, int status, char *reason, GError **error)
{
  g_autofree char *end = NULL, *message = NULL, *valid = NULL;

  if (status == 0)
    return TRUE;
  end = cluster_command_describe_end (status);
  message = g_strdup_printf ("%s %s: %.600s", program, end, g_strdelimit (g_strstrip (reason), "\n", ' '));
  valid = g_utf8_make_valid (message, -1);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, valid);
  return FALSE;
}
