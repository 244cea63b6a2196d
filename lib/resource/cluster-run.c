/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-excerpt.h"
#include "cluster-process-object.h"
#include "cluster-process-offspring.h"
#include "cluster-process-quote.h"
#include "cluster-resource-private.h"
#include "cluster-run.h"

#define TICK_MS 1000
#define NAME_BYTES_MAX 256
#define REASON_BYTES_MAX 600
/* Outside a monitor nobody would reap a killed program later. */
#define REAP_MS 100

static void
own_tree_log (ClusterResource *tree, GLogLevelFlags level, const char *message)
{
}

static char *
own_tree_scrub (ClusterResource *tree, const char *text)
{
  return cluster_resource_scrub (tree->host_data, text);
}

static const ClusterResourceHost own_tree_host = { .log = own_tree_log, .scrub = own_tree_scrub };

/* A process tree is named by the ID of a resource. */
static ClusterResource *
own_tree_new (ClusterResource *resource)
{
  g_autofree char *id = g_strdup_printf ("%08x%08x", g_random_int (), g_random_int ());

  return cluster_resource_new (&own_tree_host, resource, id, resource->name, resource->type_name, resource->group_name,
                               resource->node_name, resource->run_directory);
}

static void
own_tree_free (ClusterResource *tree)
{
  cluster_process_tree_kill (tree);
  cluster_process_forget (tree);
  cluster_resource_free (tree);
}

static ClusterProcess *
start (const ClusterRun *run, ClusterResource *tree, GError **error)
{
  ClusterProcessOptions options = { .argv = run->argv,
                                    .directory = run->directory,
                                    .environment = run->environment,
                                    .user = run->user,
                                    .input = run->input,
                                    .capture = run->output != CLUSTER_RUN_OUTPUT_JOURNAL };
  ClusterProcess *process;

  if (run->output == CLUSTER_RUN_OUTPUT_NONE)
    options.capture = CLUSTER_PROCESS_CAPTURE_ERRORS;
  process = cluster_process_start (tree, &options, run->identity, run->input_size, error);
  if (process != NULL && (run->output == CLUSTER_RUN_OUTPUT_TEXT || run->output == CLUSTER_RUN_OUTPUT_BYTES))
    cluster_process_output_keep_whole (process->captured[0], CLUSTER_RUN_OUTPUT_MAX);
  return process;
}

static gboolean
has_overflowed (ClusterProcess *process)
{
  return process->captured[0] != NULL && cluster_process_output_has_overflowed (process->captured[0]);
}

/* Returns whether the program has ended. It adds up its waits instead of reading the clock, so that a stall of this
 * process or of the whole machine does not use up the limit. */
static gboolean
await_end (const ClusterRun *run, ClusterProcess *process, guint limit_ms)
{
  guint tick_ms = run->tick_ms != 0 ? run->tick_ms : TICK_MS;
  guint waited_ms = 0;

  while (!cluster_process_wait (process, MIN (tick_ms, limit_ms - waited_ms), run->cancellable, NULL))
    {
      waited_ms += MIN (tick_ms, limit_ms - waited_ms);
      if (waited_ms >= limit_ms || g_cancellable_is_cancelled (run->cancellable) || has_overflowed (process))
        return FALSE;
      if (run->tick != NULL)
        run->tick (process->child.pid, waited_ms, run->tick_data);
    }
  return TRUE;
}

static char *
dup_reason (const ClusterRun *run, const char *errors)
{
  /* A secret may have several lines, so it is hidden before a line is chosen. */
  g_autofree char *text = g_strstrip (cluster_resource_scrub (run->resource, errors));
  const char *last_newline = strrchr (text, '\n');

  if (run->quote == CLUSTER_RUN_QUOTE_NOTHING)
    return g_strdup ("");
  if (run->quote == CLUSTER_RUN_QUOTE_LAST_LINE && last_newline != NULL)
    return cluster_excerpt_bytes (last_newline + 1, REASON_BYTES_MAX);
  g_strdelimit (text, "\n", run->quote == CLUSTER_RUN_QUOTE_FIRST_LINE ? '\0' : ' ');
  return cluster_excerpt_bytes (text, REASON_BYTES_MAX);
}

static void
fill_result (const ClusterRun *run, ClusterProcess *process, gboolean has_ended, ClusterRunResult *result)
{
  result->has_started = TRUE;
  result->has_ended = has_ended && !has_overflowed (process);
  if (result->has_ended)
    result->status = cluster_process_get_wait_status (process);
  if (WIFEXITED (result->status))
    result->exit_code = WEXITSTATUS (result->status);
  if (run->output == CLUSTER_RUN_OUTPUT_BYTES)
    result->output = cluster_process_output_steal_bytes (process->captured[0], &result->output_size);
  else
    {
      result->output = cluster_process_dup_output (process, STDOUT_FILENO);
      result->output_size = strlen (result->output);
    }
  result->errors = cluster_process_dup_output (process, STDERR_FILENO);
  result->reason = dup_reason (run, result->errors);
}

/* An error never has the arguments, the environment or the input. */
static gboolean
judge (const ClusterRun *run, guint limit_ms, ClusterProcess *process, const ClusterRunResult *result, GError **error)
{
  g_autofree char *name = NULL, *end = NULL;

  if (result->has_ended && (result->status == 0 || run->accepts_any_status))
    return TRUE;
  name = cluster_resource_quote (run->resource, run->name != NULL ? run->name : run->argv[0], NAME_BYTES_MAX);
  if (result->has_ended)
    {
      end = cluster_run_describe_end (result->status);
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "'%s' %s%s%s", name, end,
                   *result->reason != '\0' ? ": " : "", result->reason);
    }
  else if (has_overflowed (process))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("'%1$s' printed more than %2$d MiB"), name,
                 CLUSTER_RUN_OUTPUT_MAX >> 20);
  else if (g_cancellable_set_error_if_cancelled (run->cancellable, error))
    g_prefix_error (error, _ ("'%.256s': "), name);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _ ("'%.256s' did not exit within %u ms"), name,
                 limit_ms);
  return FALSE;
}

static gboolean
run_in (const ClusterRun *run, ClusterResource *tree, guint limit_ms, ClusterRunResult *result, GError **error)
{
  g_autoptr (ClusterProcess) process = start (run, tree, error);
  gboolean has_ended;

  if (process == NULL)
    return FALSE;
  has_ended = await_end (run, process, limit_ms);
  if (!has_ended)
    {
      cluster_process_offspring_kill (process->child.pid, run->starts_daemon);
      cluster_process_wait (process, MAX (run->kill_wait_ms, tree == NULL ? REAP_MS : 0), NULL, NULL);
    }
  else if (tree == NULL && !run->starts_daemon && kill (-process->child.pid, 0) == 0)
    cluster_process_offspring_kill (process->child.pid, FALSE);
  fill_result (run, process, has_ended, result);
  return judge (run, limit_ms, process, result, error);
}

/**
 * cluster_run:
 * @run: the program and its settings
 * @limit_ms: how long it may take, or %CLUSTER_RUN_UNTIL_CANCELLED
 * @result: (out caller-allocates) (optional): must be cleared also after an error
 * @error: as for cluster_process_spawn() if it did not start; %CLUSTER_ERROR_TIMED_OUT; %G_IO_ERROR_CANCELLED;
 *   otherwise %CLUSTER_ERROR_FAILED
 *
 * Runs a program without a shell, and blocks until it exits. A child that still holds its output is not waited for.
 *
 * At the limit or a cancellation, the program is killed with its session and all their descendants. With
 * @starts_daemon, a descendant that has made its own session is spared.
 *
 * What a program leaves behind when it exits stays in the resource's process tree. Without a resource, the rest of its
 * process group is killed, unless @starts_daemon is set.
 *
 * Returns: whether it exited with 0, or ended at all with @accepts_any_status
 */
gboolean
cluster_run (const ClusterRun *run, guint limit_ms, ClusterRunResult *result, GError **error)
{
  g_auto (ClusterRunResult) unwanted = { 0 };
  ClusterResource *tree;
  gboolean is_done;

  if (result == NULL)
    result = &unwanted;
  *result = (ClusterRunResult){ .status = -1, .exit_code = -1 };
  if (limit_ms == CLUSTER_RUN_UNTIL_CANCELLED && run->cancellable == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, "'%.256s' has no time limit", run->argv[0]);
      return FALSE;
    }
  if (g_cancellable_set_error_if_cancelled (run->cancellable, error))
    return FALSE;
  tree = run->has_own_tree ? own_tree_new (run->resource) : run->resource;
  is_done = run_in (run, tree, limit_ms, result, error);
  if (run->has_own_tree)
    own_tree_free (tree);
  return is_done;
}

/* Returns: (nullable): the standard output, if cluster_run() succeeds */
char *
cluster_run_for_output (const ClusterRun *run, guint limit_ms, GError **error)
{
  g_auto (ClusterRunResult) result = { 0 };

  return cluster_run (run, limit_ms, &result, error) ? g_steal_pointer (&result.output) : NULL;
}

/* Words a wait status, or -1, as the end of a sentence about the program. */
char *
cluster_run_describe_end (int status)
{
  if (status == -1)
    return g_strdup (_ ("exited"));
  if (WIFSIGNALED (status))
    return g_strdup_printf (_ ("was killed by signal %d (%s)"), WTERMSIG (status), g_strsignal (WTERMSIG (status)));
  return g_strdup_printf (_ ("exited with code %d"), WEXITSTATUS (status));
}

void
cluster_run_result_clear (ClusterRunResult *result)
{
  g_clear_pointer (&result->output, g_free);
  g_clear_pointer (&result->errors, g_free);
  g_clear_pointer (&result->reason, g_free);
}
