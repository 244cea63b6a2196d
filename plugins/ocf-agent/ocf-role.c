/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "ocf-promotable.h"
#include "ocf-role.h"

/* Promotion, demotion and notifications of OCF agents. An agent shows its role in the exit code of `monitor`. */

/* An agent whose metadata cannot be read any more keeps its role. */
static gboolean
is_promotable (ClusterResource *resource, const OcfSetup *setup)
{
  if (cluster_resource_get_role (resource) != CLUSTER_ROLE_NONE)
    return TRUE;
  return cluster_resource_get_max_primaries (resource) > 0 && setup->metadata != NULL
         && ocf_metadata_find_action (setup->metadata, "promote") != NULL;
}

static void
set_role (ClusterResource *resource, ClusterRole role)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  gint64 interval_ms =
    role == CLUSTER_ROLE_PRIMARY ? cluster_resource_get_integer (resource, "PrimaryMonitorIntervalMs") : 0;

  g_atomic_int_set (&self->role, (int) role);
  cluster_resource_set_check_interval (resource, (guint) interval_ms);
}

/*
 * A failed primary that is restarted and promoted again is announced as a recovery in place. Otherwise pgsqlms holds an
 * election, which the old primary loses although it has the newest data. The recovery is over once another node is a
 * primary or is being promoted.
 */
static void
watch_for_successor (ClusterResource *resource)
{
  static const ClusterNodeSet sets[] = { CLUSTER_NODES_PRIMARY, CLUSTER_NODES_PROMOTING };
  OcfInstance *self = cluster_resource_get_instance (resource);

  for (gsize i = 0; i < G_N_ELEMENTS (sets); i++)
    {
      g_auto (GStrv) nodes = cluster_resource_dup_nodes (resource, sets[i]);

      for (gsize j = 0; nodes[j] != NULL; j++)
        if (!g_str_equal (nodes[j], cluster_resource_get_node_name (resource)))
          g_atomic_int_set (&self->is_recovering, FALSE);
    }
}

/* The cluster cannot tell how far a failed action got, so no failure counts as a clean refusal. */
static ClusterResourceResult
run (ClusterResource *resource,
     const char *action,
     const char *timeout_property,
     const char *const *notification,
     GError **error)
{
  g_autoptr (OcfSetup) setup = ocf_instance_take_setup (resource, FALSE, error);
  g_autofree char *reason = NULL;
  OcfExit code;

  if (setup == NULL)
    return CLUSTER_RESOURCE_FAILED;
  code = ocf_instance_run (resource, setup, action, timeout_property, notification, &reason);
  if (code == OCF_SUCCESS)
    return CLUSTER_RESOURCE_DONE;
  ocf_instance_set_error (error, setup, action, code, reason);
  return CLUSTER_RESOURCE_FAILED;
}

ClusterResourceResult
ocf_role_promote (ClusterResource *resource, GError **error)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  ClusterResourceResult result;

  g_atomic_int_set (&self->is_recovering, FALSE);
  g_atomic_int_set (&self->needs_demote, TRUE);
  result = run (resource, "promote", "PromoteTimeoutMs", NULL, error);
  set_role (resource, result == CLUSTER_RESOURCE_DONE ? CLUSTER_ROLE_PRIMARY : CLUSTER_ROLE_UNKNOWN);
  return result;
}

ClusterResourceResult
ocf_role_demote (ClusterResource *resource, GError **error)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  ClusterResourceResult result;

  g_atomic_int_set (&self->needs_demote, FALSE);
  result = run (resource, "demote", "DemoteTimeoutMs", NULL, error);
  set_role (resource, result == CLUSTER_RESOURCE_DONE ? CLUSTER_ROLE_REPLICA : CLUSTER_ROLE_UNKNOWN);
  return result;
}

ClusterResourceResult
ocf_role_notify (ClusterResource *resource, ClusterNotifyPhase phase, ClusterNotifyAction action, GError **error)
{
  static const char *const operations[] = {
    [CLUSTER_NOTIFY_START] = "start",
    [CLUSTER_NOTIFY_STOP] = "stop",
    [CLUSTER_NOTIFY_PROMOTE] = "promote",
    [CLUSTER_NOTIFY_DEMOTE] = "demote",
  };
  const char *const notification[] = { phase == CLUSTER_NOTIFY_PRE ? "pre" : "post", operations[action] };

  watch_for_successor (resource);
  return run (resource, "notify", "NotifyTimeoutMs", notification, error);
}

ClusterRole
ocf_role_get (ClusterResource *resource, GError **error)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  ClusterRole role = (ClusterRole) g_atomic_int_get (&self->role);

  if (role == CLUSTER_ROLE_UNKNOWN)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("the agent's last action failed"));
  return role;
}

/* Checks before a start that the agent fits its group. Returns: done, or the result of the start */
ClusterResourceResult
ocf_role_prepare (ClusterResource *resource, const OcfSetup *setup, GError **error)
{
  gboolean has_primaries = cluster_resource_get_max_primaries (resource) > 0;

  watch_for_successor (resource);
  if (setup->metadata == NULL && has_primaries)
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
        _ ("agent '%s' is missing or its meta-data action failed, so it is unknown whether it is promotable"),
        setup->identity->text);
      return CLUSTER_RESOURCE_FAILED;
    }
  if (setup->metadata != NULL && !has_primaries
      && !ocf_promotable_check (setup->identity, setup->metadata, setup->parameters, error))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  cluster_resource_set_wants_notify (resource, setup->metadata != NULL
                                                 && ocf_metadata_find_action (setup->metadata, "notify") != NULL);
  return CLUSTER_RESOURCE_DONE;
}

gboolean
ocf_role_is_promoted (OcfExit code)
{
  return code == OCF_RUNNING_PROMOTED || code == OCF_FAILED_PROMOTED || code == OCF_DEGRADED_PROMOTED;
}

/* Returns: whether @code, from `monitor`, means that the resource works, in any role that it can have */
gboolean
ocf_role_is_running (ClusterResource *resource, const OcfSetup *setup, OcfExit code)
{
  if (code == OCF_RUNNING_PROMOTED || code == OCF_DEGRADED_PROMOTED)
    return is_promotable (resource, setup);
  return code == OCF_SUCCESS || code == OCF_DEGRADED;
}

/* Records the role that @code, from `start` or `monitor`, shows. */
void
ocf_role_observe (ClusterResource *resource, const OcfSetup *setup, OcfExit code)
{
  OcfInstance *self = cluster_resource_get_instance (resource);

  if (!is_promotable (resource, setup))
    set_role (resource, CLUSTER_ROLE_NONE);
  else if (ocf_role_is_promoted (code))
    {
      g_atomic_int_set (&self->needs_demote, TRUE);
      set_role (resource, CLUSTER_ROLE_PRIMARY);
    }
  else
    set_role (resource, code == OCF_SUCCESS || code == OCF_DEGRADED ? CLUSTER_ROLE_REPLICA : CLUSTER_ROLE_UNKNOWN);
}

/* Returns: whether another node may be promoted soon, because this one has lost its lease */
static gboolean
is_urgent (ClusterResource *resource)
{
  return resource->host->is_urgent != NULL && resource->host->is_urgent (resource);
}

/* Demotes what may be a primary, because agents expect that before `stop`. A demote that has just failed is not
 * repeated, unless `stop` fails too and `monitor` still finds a primary. */
static void
demote_finally (ClusterResource *resource, OcfSetup *setup)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  g_autoptr (GError) error = NULL;
  g_autofree char *reason = NULL;
  OcfExit code;

  if (!g_atomic_int_compare_and_exchange (&self->needs_demote, TRUE, FALSE))
    return;
  /* Without quorum, the agent may wait for node attributes while the primary still accepts writes. */
  if (is_urgent (resource))
    cluster_process_tree_kill (resource);
  code = ocf_instance_run_finally (resource, setup, "demote", "DemoteTimeoutMs", &reason);
  if (code == OCF_SUCCESS || code == OCF_NOT_RUNNING)
    return;
  ocf_instance_set_error (&error, setup, "demote", code, reason);
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", error->message);
}

/*
 * pgsqlms refuses to stop a crashed server. It runs the crash recovery when it is notified of a restart in place, and
 * can stop the server afterwards. That recovery starts a primary, so it needs the primary role to be on this node.
 *
 * Returns: whether the agent was notified
 */
static gboolean
recover (ClusterResource *resource, OcfSetup *setup)
{
  g_autofree char *reason = NULL;
  OcfExit code;

  if (!is_promotable (resource, setup) || !cluster_resource_has_notifications (resource) || setup->metadata == NULL
      || ocf_metadata_find_action (setup->metadata, "notify") == NULL)
    return FALSE;
  code = ocf_instance_run_finally (resource, setup, "monitor", "MonitorTimeoutMs", &reason);
  if (is_urgent (resource)
      || code != (cluster_resource_get_role (resource) == CLUSTER_ROLE_PRIMARY ? OCF_FAILED_PROMOTED : OCF_ERR_GENERIC))
    return FALSE;
  ocf_role_observe (resource, setup, code);
  ocf_instance_notify_recovery (resource, setup, code == OCF_FAILED_PROMOTED);
  return TRUE;
}

/* Runs `stop` for terminate, and what a promotable agent needs before it. Returns: the exit code of `stop` */
OcfExit
ocf_role_stop_finally (ClusterResource *resource, OcfSetup *setup, char **reason)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  OcfExit code;

  if (cluster_resource_get_role (resource) == CLUSTER_ROLE_PRIMARY)
    g_atomic_int_set (&self->is_recovering, !is_urgent (resource));
  demote_finally (resource, setup);
  code = ocf_instance_run_finally (resource, setup, "stop", "StopTimeoutMs", reason);
  if (code != OCF_ERR_GENERIC || !recover (resource, setup))
    return code;
  g_clear_pointer (reason, g_free);
  demote_finally (resource, setup);
  return ocf_instance_run_finally (resource, setup, "stop", "StopTimeoutMs", reason);
}
