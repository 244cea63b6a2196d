/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "ocf-action.h"
#include "ocf-probe.h"
#include "ocf-setup.h"

/* Source: OCF resource agent API 1.1, "Exit status codes". */
static ClusterProbeResult
get_result (OcfExit code)
{
  switch (code)
    {
    case OCF_SUCCESS:
    case OCF_DEGRADED:
      return CLUSTER_PROBE_RUNNING;
    case OCF_NOT_RUNNING:
    case OCF_ERR_INSTALLED: /* the software, or what a parameter names, may be on a disk that another node has mounted
                             */
    case OCF_ERR_ARGS:
      return CLUSTER_PROBE_STOPPED;
    case OCF_ERR_GENERIC:
    case OCF_RUNNING_PROMOTED:
    case OCF_FAILED_PROMOTED:
    case OCF_DEGRADED_PROMOTED:
      return CLUSTER_PROBE_PARTIAL;
    default:
      return CLUSTER_PROBE_UNKNOWN;
    }
}

/* Runs monitor with the interval 0, by which agents recognize a probe. */
ClusterProbeResult
ocf_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autoptr(OcfSetup) setup = ocf_setup_read (resource, NULL);
  g_auto(GStrv) environment = NULL;
  g_autofree char *reason = NULL, *text = NULL;
  OcfCall call = { .action = "monitor", .node = cluster_resource_get_node_name (resource) };
  OcfExit code;

  if (setup == NULL)
    return CLUSTER_PROBE_STOPPED;
  call.identity = setup->identity;
  call.instance = setup->instance;
  call.parameters = setup->parameters;
  call.timeout_ms = ocf_setup_get_timeout (setup, resource, "MonitorTimeoutMs", "monitor");
  environment = ocf_environment_build (&call);
  code = ocf_action_run (resource, &call, environment, cluster_resource_get_cancellable (resource), &reason);
  if (get_result (code) == CLUSTER_PROBE_STOPPED)
    return CLUSTER_PROBE_STOPPED;
  text = g_strdup_printf (_("'%s' action of agent '%s': %s (exit code %d)%s%s"), call.action, setup->identity->text,
                             ocf_action_describe (code), (int) code, *reason != '\0' ? ": " : "", reason);
  if (get_result (code) == CLUSTER_PROBE_UNKNOWN)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, text);
  else
    *finding = g_steal_pointer (&text);
  return get_result (code);
}
