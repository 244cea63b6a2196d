/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "ocf-action.h"
#include "ocf-check.h"
#include "ocf-control.h"
#include "ocf-health.h"
#include "ocf-probe.h"
#include "ocf-promotable.h"
#include "ocf-setup.h"
#include "ocf-shells.h"

/* Terminate waits for the agent's stop no longer than this. */
#define TERMINATE_LIMIT_MS 60000
#define MONITOR_INTERVAL_MS 10000

typedef struct
{
  GMutex lock; /* held while an action runs: no two of one resource at the same time */
  GMutex setup_lock;
  OcfSetup *setup; /* (owned) (nullable): the last one */
  int is_degraded; /* (atomic) */
  guint refused_depth; /* a MonitorDepth that the agent does not implement; only checks use it */
} Agent;

/* Read anew for every action but the recurring one, which is run for ever and finds what it needs as the action before left it. */
static OcfSetup *
take_setup (ClusterResource  *resource,
            gboolean          is_recurring,
            GError          **error)
{
  Agent *agent = cluster_resource_get_instance (resource);
  OcfSetup *setup = NULL;

  g_mutex_lock (&agent->setup_lock);
  if (is_recurring && agent->setup != NULL && ocf_setup_is_current (agent->setup, resource))
    setup = ocf_setup_ref (agent->setup);
  g_mutex_unlock (&agent->setup_lock);
  if (setup != NULL)
    return setup;
  setup = ocf_setup_read (resource, error);
  if (setup == NULL)
    return NULL;
  g_mutex_lock (&agent->setup_lock);
  g_clear_pointer (&agent->setup, ocf_setup_unref);
  agent->setup = ocf_setup_ref (setup);
  g_mutex_unlock (&agent->setup_lock);
  return setup;
}

/* As take_setup(), for an action that can wait for metadata that the agent has failed to give so far. */
static OcfSetup *
take_described_setup (ClusterResource  *resource,
                      gboolean          is_recurring,
                      GError          **error)
{
  g_autoptr(OcfSetup) setup = take_setup (resource, is_recurring, error);

  if (setup != NULL && setup->metadata == NULL && ocf_setup_retry_metadata (setup, resource, is_recurring))
    return take_setup (resource, FALSE, error);
  return g_steal_pointer (&setup);
}

static guint
get_depth (ClusterResource *resource)
{
  Agent *agent = cluster_resource_get_instance (resource);
  guint depth = (guint) cluster_resource_get_integer (resource, "MonitorDepth");

  return depth != agent->refused_depth ? depth : 0;
}

/* These wait a minute for their guest unless they are told not to; a node that has lost its lease has only TerminateTimeoutMs. */
static char **
add_force (char              **environment,
           const OcfIdentity  *identity)
{
  if (g_str_equal (identity->type, "VirtualDomain"))
    return g_environ_setenv (environment, "OCF_RESKEY_force_stop", "true", TRUE);
  if (g_str_equal (identity->type, "podman") || g_str_equal (identity->type, "docker"))
    return g_environ_setenv (environment, "OCF_RESKEY_force_kill", "true", TRUE);
  return environment;
}

/* @cancellable: %NULL for the actions of terminate, and only for them */
static OcfExit
run_action (ClusterResource *resource,
            OcfSetup        *setup,
            const char      *action,
            guint            timeout_ms,
            guint            interval_ms,
            GCancellable    *cancellable,
            char           **reason)
{
  const OcfCall call = {
    .identity = setup->identity,
    .action = action,
    .instance = setup->instance,
    .node = cluster_resource_get_node_name (resource),
    .parameters = setup->parameters,
    .timeout_ms = timeout_ms,
    .interval_ms = interval_ms,
    .depth = interval_ms != 0 ? get_depth (resource) : 0,
  };
  Agent *agent = cluster_resource_get_instance (resource);
  g_auto(GStrv) environment = interval_ms == 0 ? ocf_environment_build (&call) : NULL;
  OcfExit code;

  if (cancellable == NULL)
    environment = add_force (environment, setup->identity);
  g_mutex_lock (&agent->lock);
  code = interval_ms != 0 ? ocf_check_run (resource, setup, &call, cancellable, reason)
                          : ocf_action_run (resource, &call, environment, cancellable, reason);
  g_mutex_unlock (&agent->lock);
  return code;
}

static void
set_error (GError      **error,
           OcfSetup     *setup,
           const char   *action,
           OcfExit       code,
           const char   *reason)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' action of agent '%s': %s (exit code %d)%s%s"), action, setup->identity->text,
               ocf_action_describe (code), (int) code, *reason != '\0' ? ": " : "", reason);
}

static gpointer
agent_open (ClusterResource  *resource,
            GError          **error)
{
  Agent *agent = g_new0 (Agent, 1);

  g_mutex_init (&agent->lock);
  g_mutex_init (&agent->setup_lock);
  return agent;
}

static void
agent_close (ClusterResource *resource)
{
  Agent *agent = cluster_resource_get_instance (resource);

  ocf_shells_leave (resource);
  g_clear_pointer (&agent->setup, ocf_setup_unref);
  g_mutex_clear (&agent->setup_lock);
  g_mutex_clear (&agent->lock);
  g_free (agent);
}

static ClusterResourceResult
agent_online (ClusterResource  *resource,
              GError          **error)
{
  g_autoptr(OcfSetup) setup = take_described_setup (resource, FALSE, error);
  Agent *agent = cluster_resource_get_instance (resource);
  g_autofree char *reason = NULL;
  ClusterResourceResult result;
  OcfExit code;

  if (setup == NULL
      || (setup->metadata != NULL && !ocf_promotable_check (setup->identity, setup->metadata, setup->parameters, error)))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  g_atomic_int_set (&agent->is_degraded, FALSE);
  agent->refused_depth = 0;
  if (cluster_resource_was_found (resource))
    return CLUSTER_RESOURCE_DONE;
  code = run_action (resource, setup, "start", ocf_setup_get_timeout (setup, resource, "StartTimeoutMs", "start"), 0,
                     cluster_resource_get_cancellable (resource), &reason);
  result = ocf_action_get_result (code);
  if (result != CLUSTER_RESOURCE_DONE)
    set_error (error, setup, "start", code, reason);
  else if (!ocf_health_check (resource, setup, error))
    result = CLUSTER_RESOURCE_FAILED;
  return result;
}

static ClusterResourceResult
agent_offline (ClusterResource  *resource,
               GError          **error)
{
  g_autoptr(OcfSetup) setup = take_described_setup (resource, FALSE, error);
  g_autofree char *reason = NULL;
  OcfExit code;

  ocf_shells_leave (resource);
  if (setup == NULL)
    return CLUSTER_RESOURCE_FAILED;
  code = run_action (resource, setup, "stop", ocf_setup_get_timeout (setup, resource, "StopTimeoutMs", "stop"), 0,
                     cluster_resource_get_cancellable (resource), &reason);
  if (code != OCF_SUCCESS)
    {
      set_error (error, setup, "stop", code, reason);
      return CLUSTER_RESOURCE_FAILED;
    }
  cluster_process_tree_kill (resource);
  return CLUSTER_RESOURCE_DONE;
}

static OcfExit
run_finally (ClusterResource *resource,
             OcfSetup        *setup,
             const char      *action,
             const char      *timeout_property,
             char           **reason)
{
  return run_action (resource, setup, action, MIN (ocf_setup_get_timeout (setup, resource, timeout_property, action), TERMINATE_LIMIT_MS), 0, NULL, reason);
}

/* What ran is there until the agent says that it is not. An agent that is set up wrongly fails in whatever it is asked, and has started nothing. */
static gboolean
is_still_there (ClusterResource *resource,
                OcfSetup        *setup,
                OcfExit          stop_code)
{
  gboolean was_started = cluster_resource_was_started (resource);
  g_autofree char *reason = NULL;
  OcfExit code;

  if (!was_started && !cluster_resource_was_found (resource) && stop_code >= OCF_ERR_ARGS && stop_code <= OCF_ERR_CONFIGURED)
    return FALSE;
  code = run_finally (resource, setup, "monitor", "MonitorTimeoutMs", &reason);
  if (code == OCF_RUNNING_PROMOTED || code == OCF_FAILED_PROMOTED || code == OCF_DEGRADED_PROMOTED)
    return TRUE;
  return code != OCF_NOT_RUNNING && (was_started || code == OCF_SUCCESS || code == OCF_DEGRADED || code == OCF_TIMED_OUT);
}

/* What the agent cleans up (mounts, addresses) nothing else would: its stop runs first, within limits, and then whatever still lives is killed. */
static void
agent_terminate (ClusterResource *resource)
{
  g_autoptr(OcfSetup) setup = take_setup (resource, FALSE, NULL);
  g_autoptr(GError) error = NULL;
  g_autofree char *reason = NULL;
  OcfExit code = OCF_SUCCESS;

  if (setup != NULL && (cluster_resource_was_started (resource) || g_file_test (setup->identity->path, G_FILE_TEST_EXISTS)))
    code = run_finally (resource, setup, "stop", "StopTimeoutMs", &reason);
  cluster_process_tree_kill (resource);
  if (code == OCF_SUCCESS || code == OCF_NOT_RUNNING)
    return;
  if (is_still_there (resource, setup, code))
    {
      set_error (&error, setup, "stop", code, reason);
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
  Agent *agent = cluster_resource_get_instance (resource);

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
  g_autoptr(OcfSetup) setup = take_described_setup (resource, TRUE, error);
  Agent *agent = cluster_resource_get_instance (resource);
  g_autofree char *reason = NULL;
  OcfExit code;

  if (setup == NULL)
    return FALSE;
  code = run_action (resource, setup, "monitor", ocf_setup_get_timeout (setup, resource, "MonitorTimeoutMs", "monitor"), MONITOR_INTERVAL_MS,
                     cluster_resource_get_cancellable (resource), &reason);
  /* Exit code 3 can mean an unknown depth, or a dead service if it comes from an init script. The basic check tells which. */
  if (code == OCF_ERR_UNIMPLEMENTED && get_depth (resource) != 0)
    {
      agent->refused_depth = get_depth (resource);
      if (agent_is_alive (resource, error))
        {
          cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("agent '%s' does not implement MonitorDepth %u, so it is checked at depth 0"),
                                setup->identity->text, agent->refused_depth);
          return TRUE;
        }
      agent->refused_depth = 0;
      return FALSE;
    }
  if (code == OCF_SUCCESS || code == OCF_DEGRADED)
    {
      set_degraded (resource, code == OCF_DEGRADED, reason);
      return ocf_health_check (resource, setup, error);
    }
  set_error (error, setup, "monitor", code, reason);
  return FALSE;
}

static ClusterResourceResult
agent_type_control (const char  *type_name,
                    const char  *verb,
                    GVariant    *input,
                    GVariant   **output,
                    GError     **error)
{
  return ocf_control_run (verb, input, output, error);
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "Agent", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("OCF resource agent, such as ocf:heartbeat:Dummy") },
  { "Parameters", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, RESTART, N_("Parameters of the agent; the `describe` and `choices` control verbs list them") },
  { "MonitorDepth", "u", "0", 0, 100, NULL, NULL, 0, N_("Check level of the monitor action: 0, 10 or 20, as documented by the agent") },
  { "StartTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the start action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "StopTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the stop action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { "MonitorTimeoutMs", "u", "0", 0, 86400000, NULL, "ms", 0, N_("Timeout for the monitor action; 0 uses the agent's recommendation, but at least 20 seconds") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "ocf-agent",
  .display_name = N_("OCF Agent"),
  .description = N_("A resource that is managed by an Open Cluster Framework (OCF) resource agent"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_CONFIRM,
  .properties = properties,
  .is_alive_poll_ms = MONITOR_INTERVAL_MS,
  .open = agent_open,
  .close = agent_close,
  .online = agent_online,
  .offline = agent_offline,
  .probe = ocf_probe,
  .terminate = agent_terminate,
  .is_alive = agent_is_alive,
  .resource_type_control = agent_type_control,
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
