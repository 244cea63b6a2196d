/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "ocf-program.h"

/* A program that is run to its end with a limit, in a loop of its own */
typedef struct
{
  GSubprocess *process;
  GMainLoop *loop;
  char *output;
  char *errors;
  gboolean is_late;
  gboolean is_finished;
} Execution;

static char *
dup_text (GBytes *bytes)
{
  gsize size;
  const char *data = g_bytes_get_data (bytes, &size);

  return g_strndup (data != NULL ? data : "", size);
}

static void
communicated_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  Execution *execution = user_data;
  g_autoptr (GBytes) output = NULL;
  g_autoptr (GBytes) errors = NULL;

  if (g_subprocess_communicate_finish (execution->process, result, &output, &errors, NULL))
    {
      execution->output = dup_text (output);
      execution->errors = dup_text (errors);
    }
  execution->is_finished = TRUE;
  g_main_loop_quit (execution->loop);
}

static gboolean
late_cb (gpointer user_data)
{
  Execution *execution = user_data;

  execution->is_late = TRUE;
  g_subprocess_force_exit (execution->process);
  return G_SOURCE_REMOVE;
}

/* What it left behind may hold the pipes open: the killed program's end must do. */
static gboolean
give_up_cb (gpointer user_data)
{
  Execution *execution = user_data;

  g_main_loop_quit (execution->loop);
  return G_SOURCE_REMOVE;
}

static GSource *
attach_timer (GMainContext *context, guint timeout_ms, GSourceFunc callback, Execution *execution)
{
  GSource *timer = g_timeout_source_new (timeout_ms);

  g_source_set_callback (timer, callback, execution, NULL);
  g_source_attach (timer, context);
  return timer;
}

static void
run_to_end (Execution *execution, guint timeout_ms)
{
  g_autoptr (GMainContext) context = g_main_context_new ();
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GSource) timer = NULL;
  g_autoptr (GSource) last = NULL;

  g_main_context_push_thread_default (context);
  execution->loop = g_main_loop_new (context, FALSE);
  timer = attach_timer (context, timeout_ms, late_cb, execution);
  last = attach_timer (context, timeout_ms + 1000, give_up_cb, execution);
  g_subprocess_communicate_async (execution->process, NULL, cancellable, communicated_cb, execution);
  g_main_loop_run (execution->loop);
  if (!execution->is_finished)
    {
      g_source_destroy (last);
      g_cancellable_cancel (cancellable);
      g_main_loop_run (execution->loop);
    }
  g_source_destroy (timer);
  g_source_destroy (last);
  g_main_context_pop_thread_default (context);
  g_clear_pointer (&execution->loop, g_main_loop_unref);
}

/* Collects the output of @process, which is killed after @timeout_ms. Returns whether it exited by itself. */
gboolean
ocf_program_wait (GSubprocess *process, guint timeout_ms, char **output, char **errors, gboolean *is_late)
{
  Execution execution = { .process = process };

  run_to_end (&execution, timeout_ms);
  *is_late = execution.is_late;
  if (execution.output != NULL && !execution.is_late && g_subprocess_get_if_exited (process))
    {
      *output = execution.output;
      *errors = execution.errors;
      return TRUE;
    }
  g_free (execution.output);
  g_free (execution.errors);
  return FALSE;
}

/* Runs a command in the C locale and returns its output as valid UTF-8, or NULL unless it exits with 0. Blocks. */
char *
ocf_program_ask (const char *const *argv, guint timeout_ms, GError **error)
{
  g_autoptr (GSubprocessLauncher) launcher =
    g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_PIPE);
  g_autoptr (GSubprocess) process = NULL;
  g_autofree char *output = NULL, *errors = NULL, *cause = NULL;
  gboolean is_late;

  g_subprocess_launcher_setenv (launcher, "LC_ALL", "C", TRUE);
  process = g_subprocess_launcher_spawnv (launcher, argv, error);
  if (process == NULL)
    return NULL;
  if (!ocf_program_wait (process, timeout_ms, &output, &errors, &is_late))
    {
      g_set_error (error, CLUSTER_ERROR, is_late ? CLUSTER_ERROR_TIMED_OUT : CLUSTER_ERROR_FAILED,
                   is_late ? _ ("%s timed out") : _ ("%s crashed"), argv[0]);
      return NULL;
    }
  if (g_subprocess_get_successful (process))
    return g_utf8_make_valid (output, -1);
  cause = g_utf8_make_valid (errors, -1);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("%s failed: %s"), argv[0],
               g_strstrip (g_strdelimit (cause, "\n", ' ')));
  return NULL;
}
