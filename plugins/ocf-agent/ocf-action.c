/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-process-quote.h"
#include "cluster-run.h"
#include "ocf-action.h"
#include "ocf-lsb.h"

#define REASON_PREFIX "ocf-exit-reason:"

/* An agent may be slower than the monitor's patience as long as it keeps to its own limit. */
#define REPORT_INTERVAL_MS 5000
#define KILL_WAIT_MS 1000

typedef struct
{
  ClusterResource *resource;
  const OcfCall *call;
} Action;

static const struct
{
  OcfExit code;
  ClusterResourceResult result;
  const char *text;
} exits[] = {
  { OCF_SUCCESS, CLUSTER_RESOURCE_DONE, N_("success") },
  { OCF_ERR_GENERIC, CLUSTER_RESOURCE_FAILED, N_("failed") },
  { OCF_ERR_ARGS, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, N_("invalid parameter for this node") },
  { OCF_ERR_UNIMPLEMENTED, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, N_("action not implemented") },
  { OCF_ERR_PERM, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, N_("insufficient privileges on this node") },
  { OCF_ERR_INSTALLED, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, N_("agent or required software not installed on this node") },
  { OCF_ERR_CONFIGURED, CLUSTER_RESOURCE_NOT_ON_ANY_NODE, N_("invalid configuration on all nodes") },
  { OCF_NOT_RUNNING, CLUSTER_RESOURCE_FAILED, N_("not running") },
  { OCF_RUNNING_PROMOTED, CLUSTER_RESOURCE_FAILED, N_("running as a primary") },
  { OCF_FAILED_PROMOTED, CLUSTER_RESOURCE_FAILED, N_("failed as a primary") },
  { OCF_DEGRADED, CLUSTER_RESOURCE_DONE, N_("running, but degraded") },
  { OCF_DEGRADED_PROMOTED, CLUSTER_RESOURCE_FAILED, N_("running as a primary, but degraded") },
  { OCF_TIMED_OUT, CLUSTER_RESOURCE_FAILED, N_("killed") },
};

/* As Pacemaker's services__handle_exec_error() maps what goes wrong before an agent runs */
static OcfExit
get_start_exit (const GError *error)
{
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    return OCF_ERR_INSTALLED;
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED))
    return OCF_ERR_PERM;
  return OCF_ERR_GENERIC;
}

/**
 * ocf_action_get_reason:
 * @errors: what an agent printed to standard error
 *
 * Returns: (transfer full): its last reason; without one, its last line; empty when it said nothing
 */
char *
ocf_action_get_reason (const char *errors)
{
  const char *reason = NULL;
  const char *line = errors;
  const char *last = "";

  while (line != NULL && *line != '\0')
    {
      const char *newline = strchr (line, '\n');

      if (g_str_has_prefix (line, REASON_PREFIX))
        reason = line + strlen (REASON_PREFIX);
      if (*line != '\n')
        last = line;
      line = newline != NULL ? newline + 1 : NULL;
    }
  if (reason == NULL)
    reason = last;
  return g_strstrip (g_utf8_make_valid (reason, (gssize) strcspn (reason, "\n")));
}

/* What the agent had to say goes to the journal; its reason is in the error. */
static void
log_errors (ClusterResource *resource,
            const OcfCall   *call,
            const char      *errors)
{
  g_auto(GStrv) lines = g_strsplit (errors, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    if (*lines[i] != '\0' && !g_str_has_prefix (lines[i], REASON_PREFIX))
      cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, "%s: %s", call->action, lines[i]);
}

/* Tells the monitor that the agent is still within its own time. One operation may run several actions, and its checkpoints must rise throughout. */
static void
report_progress_cb (int      pid,
                    guint    waited_ms,
                    gpointer data)
{
  const Action *action = data;

  cluster_resource_report (action->resource, (guint) (g_get_monotonic_time () / G_USEC_PER_SEC), _("%s has been running for %u s (timeout %u s)"),
                           action->call->action, waited_ms / 1000, action->call->timeout_ms / 1000);
}

/* Returns: what stands for the exit code of an agent that did not run to its end */
static OcfExit
explain_failure (const OcfCall          *call,
                 const ClusterRunResult *result,
                 const GError           *error,
                 char                  **reason)
{
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    *reason = g_strdup (_("the action was canceled"));
  else if (result->has_started)
    *reason = g_strdup_printf (_("timed out after %u ms"), call->timeout_ms);
  else
    {
      *reason = g_file_test (call->identity->path, G_FILE_TEST_EXISTS) ? g_strdup (error->message) : ocf_identity_describe_absence (call->identity);
      return get_start_exit (error);
    }
  return OCF_TIMED_OUT;
}

/**
 * ocf_action_run:
 * @resource: a resource
 * @call: which action, its parameters checked
 * @environment: what ocf_environment_build() makes of @call
 * @cancellable: (nullable): ends it early
 * @reason: (out): what the agent said about it; empty when nothing
 *
 * Runs one action of an agent: one process, no shell in between. An agent that is too slow or cancelled is killed with its commands; its
 * daemons stay in the resource's process tree.
 *
 * Returns: the agent's exit code, or what stands for it when it could not be run or had to be killed
 */
OcfExit
ocf_action_run (ClusterResource  *resource,
                const OcfCall    *call,
                char            **environment,
                GCancellable     *cancellable,
                char            **reason)
{
  const char *argv[] = { call->identity->path, call->identity->is_lsb ? ocf_lsb_get_action (call->action) : call->action, NULL };
  Action action = { resource, call };
  const ClusterRun run = {
    .argv = argv,
    .resource = resource,
    .starts_daemon = TRUE,
    .environment = (const char *const *) environment,
    .output = call->interval_ms != 0 ? CLUSTER_RUN_OUTPUT_NONE : CLUSTER_RUN_OUTPUT_TAIL,
    .accepts_any_status = TRUE,
    .cancellable = cancellable,
    .kill_wait_ms = KILL_WAIT_MS,
    .tick = call->interval_ms == 0 ? report_progress_cb : NULL,
    .tick_data = &action,
    .tick_ms = REPORT_INTERVAL_MS,
  };
  g_auto(ClusterRunResult) result = { 0 };
  g_autoptr(GError) error = NULL;
  g_autofree char *line = NULL;
  OcfExit code = OCF_ERR_GENERIC;

  if (!cluster_run (&run, call->timeout_ms, &result, &error))
    return explain_failure (call, &result, error, reason);
  line = ocf_action_get_reason (result.errors);
  *reason = cluster_resource_quote (resource, line, CLUSTER_QUOTE_BYTES);
  if (result.exit_code >= 0)
    code = call->identity->is_lsb ? ocf_lsb_translate (call->action, result.exit_code) : (OcfExit) result.exit_code;
  if (code != OCF_SUCCESS && call->interval_ms == 0 && !((code == OCF_NOT_RUNNING || code == OCF_RUNNING_PROMOTED) && g_str_equal (call->action, "monitor")))
    log_errors (resource, call, result.errors);
  return code;
}

/**
 * ocf_action_get_result:
 * @code: exit code of `start`
 *
 * Source: OCF resource agent API 1.1; where its text and Pacemaker differ, what Pacemaker does (agents are written to that).
 *
 * Returns: what it means for the resource
 */
ClusterResourceResult
ocf_action_get_result (OcfExit code)
{
  for (gsize i = 0; i < G_N_ELEMENTS (exits); i++)
    if (exits[i].code == code)
      return exits[i].result;
  return CLUSTER_RESOURCE_FAILED;
}

/**
 * ocf_action_describe:
 * @code: an exit code
 *
 * Returns: (transfer none): what it means, for people
 */
const char *
ocf_action_describe (OcfExit code)
{
  for (gsize i = 0; i < G_N_ELEMENTS (exits); i++)
    if (exits[i].code == code)
      return _(exits[i].text);
  return _("agent-specific error");
}
