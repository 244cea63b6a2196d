/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-resource-health.h"
#include "ocf-action.h"
#include "ocf-container.h"
#include "ocf-control.h"
#include "ocf-drbd.h"
#include "ocf-exports.h"
#include "ocf-health.h"
#include "ocf-inspect.h"
#include "ocf-instance.h"
#include "ocf-migration.h"
#include "ocf-probe.h"
#include "ocf-review.h"
#include "ocf-role.h"
#include "ocf-shells.h"

static ClusterResourceResult
agent_online (ClusterResource  *resource,
              GError          **error)
{
  g_autoptr(OcfSetup) setup = ocf_instance_take_described_setup (resource, FALSE, error);
  OcfInstance *agent = cluster_resource_get_instance (resource);
  g_autoptr(GVariant) parameters = NULL;
  g_autofree char *reason = NULL;
  ClusterResourceResult result;
  OcfSetup prepared;
  OcfExit code;

  result = setup != NULL ? ocf_role_prepare (resource, setup, error) : CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  if (result != CLUSTER_RESOURCE_DONE)
    return result;
  g_atomic_int_set (&agent->is_degraded, FALSE);
  agent->refused_depth = 0;
  ocf_exports_add (resource, setup);
  if (cluster_resource_was_found (resource))
    {
      ocf_container_note_start (resource, setup);
      return CLUSTER_RESOURCE_DONE;
    }
  prepared = *setup;
  prepared.parameters = parameters = ocf_container_prepare (setup, error);
  if (parameters == NULL)
    return CLUSTER_RESOURCE_FAILED;
  code = ocf_instance_run (resource, &prepared, "start", "StartTimeoutMs", NULL, &reason);
  ocf_role_observe (resource, setup, code);
  result = ocf_action_get_result (code);
  if (result != CLUSTER_RESOURCE_DONE)
    ocf_instance_set_error (error, setup, "start", code, reason);
  else if (!ocf_health_check (resource, setup, error))
    result = CLUSTER_RESOURCE_FAILED;
  else
    ocf_shells_join (setup->identity->path, resource);
  if (result == CLUSTER_RESOURCE_DONE)
    ocf_container_note_start (resource, setup);
  return result;
}

static ClusterResourceResult
agent_offline (ClusterResource  *resource,
               GError          **error)
{
  g_autoptr(OcfSetup) setup = ocf_instance_take_described_setup (resource, FALSE, error);
  g_autofree char *reason = NULL;
  OcfExit code;

  ocf_shells_leave (resource);
  ocf_exports_remove (resource);
  if (setup == NULL)
    return CLUSTER_RESOURCE_FAILED;
  code = ocf_instance_run (resource, setup, "stop", "StopTimeoutMs", NULL, &reason);
  if (code != OCF_SUCCESS)
    {
      ocf_instance_set_error (error, setup, "stop", code, reason);
      return CLUSTER_RESOURCE_FAILED;
    }
  if (!ocf_container_finish_stop (setup, FALSE, error))
    return CLUSTER_RESOURCE_FAILED;
  cluster_process_tree_kill (resource);
  return CLUSTER_RESOURCE_DONE;
}

/* What ran is there until the agent says that it is not. An agent that is set up wrongly fails in whatever it is asked, and has started nothing. */
static gboolean
is_still_there (ClusterResource *resource,
                OcfSetup        *setup,
                OcfExit          stop_code)
{
  gboolean was_started = cluster_resource_was_started (resource) || cluster_resource_was_found (resource);
  g_autofree char *reason = NULL;
  OcfExit code;

  if (!was_started && stop_code >= OCF_ERR_ARGS && stop_code <= OCF_ERR_CONFIGURED)
    return FALSE;
  code = ocf_instance_run_finally (resource, setup, "monitor", "MonitorTimeoutMs", &reason);
  ocf_role_observe (resource, setup, code);
  if (ocf_role_is_promoted (code))
    return TRUE;
  return code != OCF_NOT_RUNNING && (was_started || code == OCF_SUCCESS || code == OCF_DEGRADED || code == OCF_TIMED_OUT);
}

/* What the agent cleans up (mounts, addresses) nothing else would: its stop runs first, within limits, and then whatever still lives is killed. */
static void
agent_terminate (ClusterResource *resource)
{
  g_autoptr(OcfSetup) setup = ocf_instance_take_setup (resource, FALSE, NULL);
  g_autoptr(GError) error = NULL;
  g_autofree char *reason = NULL;
  OcfExit code = OCF_SUCCESS;

  ocf_exports_remove (resource);
  if (setup != NULL && (cluster_resource_was_started (resource) || g_file_test (setup->identity->path, G_FILE_TEST_EXISTS)))
    code = ocf_role_stop_finally (resource, setup, &reason);
  if (setup != NULL && code == OCF_SUCCESS && !ocf_container_finish_stop (setup, TRUE, &error))
    cluster_resource_signal_remains (resource, "%s", error->message);
  cluster_process_tree_kill (resource);
  if (code == OCF_SUCCESS || code == OCF_NOT_RUNNING)
    return;
  if (is_still_there (resource, setup, code))
    {
      ocf_instance_set_error (&error, setup, "stop", code, reason);
      cluster_resource_signal_remains (resource, "%s", error->message);
    }
  else
    cluster_resource_log (resource, G_LOG_LEVEL_CRITICAL, _("'stop' action of agent '%s': %s (exit code %d)%s%s; killing the resource's processes"),
                          setup->identity->text, ocf_action_describe (code), (int) code, *reason != '\0' ? ": " : "", reason);
}

static void
set_degraded (ClusterResource *resource,
              gboolean         is_degraded,
              const char      *reason)
{
  OcfInstance *agent = cluster_resource_get_instance (resource);

  cluster_resource_set_degraded (resource, "agent", !is_degraded ? NULL : *reason != '\0' ? reason : _("The agent gave no reason"), NULL);
  if (!g_atomic_int_compare_and_exchange (&agent->is_degraded, !is_degraded, is_degraded))
    return;
  cluster_resource_set_status (resource, "Degraded", is_degraded ? g_variant_new_string (reason) : NULL);
  if (is_degraded)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("the resource is running but degraded: %s"), reason);
}

/* An agent's only check is `monitor`, which is run as often as the agent's writers expect; there is no quicker one. */
static gboolean
agent_is_alive (ClusterResource  *resource,
                GError          **error)
{
  g_autoptr(OcfSetup) setup = ocf_instance_take_described_setup (resource, TRUE, error);
  OcfInstance *agent = cluster_resource_get_instance (resource);
  g_autofree char *reason = NULL;
  OcfExit code;

  if (setup == NULL)
    return FALSE;
  code = ocf_instance_run_check (resource, setup, &reason);
  ocf_role_observe (resource, setup, code);
  /* Exit code 3 can mean an unknown depth, or a dead service if it comes from an init script. The basic check tells which. */
  if (code == OCF_ERR_UNIMPLEMENTED && ocf_instance_get_depth (resource) != 0)
    {
      agent->refused_depth = ocf_instance_get_depth (resource);
      if (agent_is_alive (resource, error))
        {
          cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("agent '%s' does not implement MonitorDepth %u, so it is checked at depth 0"),
                                setup->identity->text, agent->refused_depth);
          return TRUE;
        }
      agent->refused_depth = 0;
      return FALSE;
    }
  if (ocf_role_is_running (resource, setup, code))
    {
      set_degraded (resource, code == OCF_DEGRADED || code == OCF_DEGRADED_PROMOTED, reason);
      if (g_str_equal (setup->identity->text, "ocf:linbit:drbd") && !ocf_drbd_check_health (resource, setup->parameters, error))
        return FALSE;
      return ocf_health_check (resource, setup, error);
    }
  ocf_instance_set_error (error, setup, "monitor", code, reason);
  return FALSE;
}

/* An init script does not list its actions, so it is simply asked. */
static ClusterResourceResult
agent_control (ClusterResource  *resource,
               const char       *verb,
               GVariant         *input,
               GVariant        **output,
               GError          **error)
{
  g_autoptr(OcfSetup) setup = NULL;
  g_autofree char *reason = NULL;
  OcfExit code = OCF_ERR_UNIMPLEMENTED;

  if (g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return cluster_hand_back_add (output, "warnings", _("it will not start after a reboot, unless you enable a systemd unit for it"));
  if (!g_str_equal (verb, "reload"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  setup = ocf_instance_take_described_setup (resource, FALSE, error);
  if (setup == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (setup->identity->is_lsb || (setup->metadata != NULL && ocf_metadata_find_action (setup->metadata, verb) != NULL))
    code = ocf_instance_run (resource, setup, verb, "ReloadTimeoutMs", NULL, &reason);
  if (code == OCF_ERR_UNIMPLEMENTED)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("agent '%s' has no reload action"), setup->identity->text);
  else if (code != OCF_SUCCESS)
    ocf_instance_set_error (error, setup, verb, code, reason);
  return code == OCF_SUCCESS ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
agent_type_control (const char  *type_name,
                    const char  *verb,
                    GVariant    *input,
                    GVariant   **output,
                    GError     **error)
{
  if (g_str_equal (verb, "inspect"))
    return ocf_inspect (input, output, error);
  return ocf_control_run (verb, input, output, error);
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "Agent", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("OCF resource agent, such as ocf:heartbeat:Dummy, or init script, such as lsb:exim4") },
  { "Parameters", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, RESTART, N_("Parameters of the agent; the `describe` and `choices` control verbs list them") },
  { "MonitorDepth", "u", "0", 0, 100, NULL, NULL, 0, N_("Check level of the monitor action: 0, 10 or 20, as documented by the agent") },
  { "StartTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the start action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "StopTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the stop action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "MonitorTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the monitor action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "PromoteTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the promote action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "DemoteTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the demote action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "NotifyTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the notify action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "ReloadTimeoutMs", "u", "0", 0, 60000, NULL, "ms", 0, N_("Timeout for the reload action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "PrimaryMonitorIntervalMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Interval of the monitor action on a primary; 0 uses IsAlivePollIntervalMs") },
  { "MigrateToTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the migrate_to action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "MigrateFromTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the migrate_from action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "ocf-agent",
  .display_name = N_("OCF Agent"),
  .description = N_("A resource that is managed by an Open Cluster Framework (OCF) resource agent"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_CONFIRM | CLUSTER_RESOURCE_FLAG_MIGRATE_OPT_IN,
  .properties = properties,
  .is_alive_poll_ms = OCF_MONITOR_INTERVAL_MS,
  .open = ocf_instance_open,
  .close = ocf_instance_close,
  .online = agent_online,
  .offline = agent_offline,
  .probe = ocf_probe,
  .review = ocf_review,
  .terminate = agent_terminate,
  .is_alive = agent_is_alive,
  .resource_control = agent_control,
  .resource_type_control = agent_type_control,
  .promote = ocf_role_promote,
  .demote = ocf_role_demote,
  .notify = ocf_role_notify,
  .role = ocf_role_get,
  .migrate_prepare = ocf_migration_prepare,
  .migrate_to = ocf_migration_to,
  .migrate_from = ocf_migration_from,
  .migrate_settle = ocf_migration_settle,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
