/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-release.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-instance-gossip.h"
#include "cs-instance.h"
#include "cs-instances.h"
#include "cs-local-state.h"
#include "cs-notifications.h"
#include "cs-ownership.h"
#include "cs-roles.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-ties.h"
#include "cs-timers.h"
#include "cs-upgrade-restart.h"

/* Keeps this node's instance of a clone in step with the other instances. */

/* Called last before a start. If this returns TRUE, @resource must be started. */
gboolean
cs_instance_may_start (CsEngine *self, CsResource *resource)
{
  return !cs_resource_is_instance (resource) || cs_notifications_begin (self, resource, "start");
}

/* Whether the promotion of @primary waits for a role that no node has. */
static gboolean
lacks_provider (CsEngine *self, CsGroup *primary)
{
  g_autoptr (GPtrArray) needed = cs_ties_list_needed_primaries (self->model, primary);

  for (guint i = 0; i < needed->len; i++)
    if (cs_ownership_is_free (self, needed->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Whether another node is about to demote or promote. A replica that left now would miss the last changes, or the vote.
 */
static gboolean
is_role_changing (CsEngine *self, CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;

  for (guint i = 0; i < clone->primaries->len && cs_resource_is_promotable (resource->definition)
                    && !cs_group_is_held (resource->group);
       i++)
    {
      CsGroup *primary = clone->primaries->pdata[i];
      CsResource *other =
        cs_resource_get_part (resource->definition, cs_clone_get_instance (clone, cs_group_get_owner (primary)));
      const CsInstanceStatus *status =
        other != NULL && other != resource ? cs_instances_get_current (self, other) : NULL;

      if (!cs_instance_status_is_running (status) || status->role == CS_ROLE_NONE)
        continue;
      if (self->shutdown->is_cluster_wide || !cs_decide_wants (self, other)
            ? cs_instance_may_be_primary (status->role)
            : status->role != CS_ROLE_PRIMARY && status->phase == CS_INSTANCE_RUNNING
                && !lacks_provider (self, primary))
        return TRUE;
    }
  return FALSE;
}

/* Called last before a graceful stop. If this returns TRUE, @resource must be stopped. */
gboolean
cs_instance_may_stop (CsEngine *self, CsResource *resource)
{
  CsInstanceRun *run;

  if (!cs_resource_is_instance (resource) || cs_engine_resource_run (resource)->is_failing)
    return TRUE;
  run = cs_instances_get_run (self, resource);
  if (run->stop_until_us == 0)
    run->stop_until_us =
      self->now.steady_us + cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT) * G_TIME_SPAN_MILLISECOND;
  if (self->now.steady_us < run->stop_until_us && is_role_changing (self, resource))
    {
      cs_timers_set (self->timers, CS_TIMER_INSTANCE, resource->id, run->stop_until_us);
      return FALSE;
    }
  cs_timers_clear (self->timers, CS_TIMER_INSTANCE, resource->id);
  return run->order == 0 && cs_notifications_begin (self, resource, "stop");
}

/* In a rolling restart the replicas go first, in the order of their nodes. */
static gboolean
is_my_turn (CsEngine *self, CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;
  gboolean is_primary = cs_clone_get_primary (clone, resource->group->node) != NULL;

  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      const CsInstanceStatus *status =
        cs_instances_get_current (self, cs_resource_get_part (resource->definition, instance));
      gboolean is_other_primary = cs_clone_get_primary (clone, instance->node) != NULL;
      gboolean is_earlier =
        is_other_primary != is_primary ? is_primary : strcmp (instance->node, resource->group->node) < 0;

      if (status != NULL && instance != resource->group
          && (status->is_restarting
              || (is_earlier && status->restarted < cs_instances_get_run (self, resource)->restart_due)))
        return FALSE;
    }
  return TRUE;
}

/* Returns whether the restart has to wait for the primary role to leave this node. */
static gboolean
switches_over_first (CsEngine *self, CsResource *resource)
{
  CsGroup *primary = cs_clone_get_primary (resource->group->clone, resource->group->node);
  CsInstanceRun *run = cs_instances_get_run (self, resource);

  if (primary == NULL || !cs_resource_is_promotable (resource->definition) || cs_group_is_held (primary))
    return FALSE;
  if (cs_ownership_is_moving (primary) || cs_engine_group_run (primary)->is_change_asked)
    return TRUE;
  if (run->has_switched)
    return FALSE;
  run->has_switched = TRUE;
  run->keeps_role = !cs_clone_release_switch_over (self, primary, _ ("its instance is being restarted"));
  return !run->keeps_role;
}

static gboolean
has_come_back (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *own = cs_engine_resource_run (resource);
  const CsHealthResult *check = &own->check;

  return own->times_online > cs_instances_get_run (self, resource)->restart_count && cs_local_state_is_up (resource)
         && !check->is_settling && !cs_health_is_unproven (check);
}

/* A restart stays in progress if it fails or does not pass the health check, so the other instances are left alone. */
static void
look_at_restart (CsEngine *self, CsResource *resource)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  CsResourceRun *own = cs_engine_resource_run (resource);
  gboolean is_wanted = cs_ownership_is_mine (self, resource->group) && cs_decide_wants (self, resource);

  if (run->restart_due == 0)
    return;
  if (!is_wanted
      || (run->is_restarting ? has_come_back (self, resource)
                             : own->here == CS_RESOURCE_OFFLINE || own->here == CS_RESOURCE_FAILED))
    {
      run->restarted = run->restart_due;
      run->restart_due = 0;
      run->is_restarting = run->has_switched = run->keeps_role = FALSE;
    }
  else if (!run->is_restarting && is_my_turn (self, resource) && !switches_over_first (self, resource))
    {
      run->is_restarting = TRUE;
      cs_run_set_asked (resource, CS_ASK_RESTART, TRUE);
      run->restart_count = own->times_online;
      cs_engine_mark_resource (self, resource);
    }
}

/* Runs whenever an instance has been reconciled or shown. */
void
cs_instance_look (CsEngine *self, CsGroup *instance)
{
  if (!self->is_settled || !g_str_equal (instance->node, cs_model_get_local_node_id (self->model)))
    return;
  for (guint i = 0; i < instance->resources->len; i++)
    {
      CsResource *resource = instance->resources->pdata[i];

      look_at_restart (self, resource);
      cs_notifications_look (self, resource);
      cs_roles_look (self, resource);
      cs_decide_begin_pass (self);
      cs_instance_gossip_publish (self, resource);
      cs_upgrade_restart_look (self, resource);
      if (cs_instances_get_status (self, resource->id)->phase != CS_INSTANCE_LEAVING)
        cs_instances_get_run (self, resource)->stop_until_us = 0;
    }
}
