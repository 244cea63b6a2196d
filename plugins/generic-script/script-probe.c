/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "script-action.h"
#include "script-probe.h"

/* Uses is-alive. A new verb would not do: many scripts exit with 0 for a verb that they do not know. */
ClusterProbeResult
script_probe (ClusterResource *resource, char **finding, GError **error)
{
  guint timeout_ms = (guint) cluster_resource_get_integer (resource, "CheckTimeoutMs");
  g_autoptr (GError) problem = NULL;
  ScriptResult result =
    script_action_run (resource, "is-alive", timeout_ms, cluster_resource_get_cancellable (resource), &problem);

  if (result == SCRIPT_DONE)
    {
      *finding = g_strdup (_ ("the script's is-alive action reports that the resource is running"));
      return CLUSTER_PROBE_PRESUMED;
    }
  /* Init scripts use exit code 3 for "not running". */
  if (result == SCRIPT_UNKNOWN_VERB || result == SCRIPT_INVALID
      || (result == SCRIPT_FAILED && g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED)))
    return CLUSTER_PROBE_STOPPED;
  g_propagate_error (error, g_error_copy (problem));
  return g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) ? CLUSTER_PROBE_STOPPED
                                                                           : CLUSTER_PROBE_UNKNOWN;
}
