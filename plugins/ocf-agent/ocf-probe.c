/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "ocf-container.h"
#include "ocf-probe.h"
#include "ocf-role.h"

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
  g_autoptr (OcfSetup) setup = ocf_setup_read (resource, NULL);
  g_autofree char *reason = NULL, *text = NULL;
  OcfExit code;

  if (setup == NULL)
    return CLUSTER_PROBE_STOPPED;
  code = ocf_instance_run (resource, setup, "monitor", "MonitorTimeoutMs", NULL, &reason);
  ocf_role_observe (resource, setup, code);
  if (code == OCF_ERR_INSTALLED && !g_file_test (setup->identity->path, G_FILE_TEST_IS_EXECUTABLE))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("agent '%s' is not installed"),
                 setup->identity->text);
  if (code == OCF_NOT_RUNNING && (*finding = ocf_container_find_copy (setup)) != NULL)
    return CLUSTER_PROBE_PARTIAL;
  if (get_result (code) == CLUSTER_PROBE_STOPPED)
    return CLUSTER_PROBE_STOPPED;
  text = g_strdup_printf (_ ("'%s' action of agent '%s': %s (exit code %d)%s%s"), "monitor", setup->identity->text,
                          ocf_action_describe (code), (int) code, *reason != '\0' ? ": " : "", reason);
  if (get_result (code) == CLUSTER_PROBE_UNKNOWN)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, text);
  else
    *finding = g_steal_pointer (&text);
  return ocf_role_is_running (resource, setup, code) ? CLUSTER_PROBE_RUNNING : get_result (code);
}
