/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-evacuation.h"
#include "cs-event.h"
#include "cs-failover-history.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-group-links.h"
#include "cs-last-resort.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-quorum.h"
#include "cs-record.h"
#include "cs-rescue.h"
#include "cs-run.h"
#include "cs-stop-failure.h"
#include "cs-timers.h"
#include "cs-watch.h"

/*
 * OnStopFailure=fence: a node that cannot stop a resource has itself fenced, so that the group can
 * start on another node. A hold or maintenance suspends this like every other automatic action.
 */

/* The first report after the dependents have stopped may describe an attempt that began before that. */
#define REPORTS_AFTER_DEPENDENTS 2
#define EVACUATION_POLL_US (250 * G_TIME_SPAN_MILLISECOND)

static gboolean
wants_fencing (CsEngine *self, CsResource *resource)
{
  const char *policy = cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STOP_FAILURE);

  if (g_str_equal (policy, "cluster"))
    policy = cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_ON_STOP_FAILURE);
  return g_str_equal (policy, "fence") && resource->group != NULL && !cs_group_is_held (resource->group)
         && !cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE)
         && !cs_probes_stops_presumed_copy (self, resource);
}

static gboolean
keeps_quorum (CsEngine *self)
{
  g_autoptr (GHashTable) down = g_hash_table_new (g_str_hash, g_str_equal);
  CsQuorumCount count;

  g_hash_table_add (down, cs_presence_get_local_node (self)->id);
  return cs_quorum_judge (self, down, &count) != CS_QUORUM_IS_LOST;
}

/* Whether a group that uses @instance is still on this node, or is not online elsewhere. */
static gboolean
has_waiting_user (CsEngine *self, CsGroup *instance)
{
  g_autoptr (GPtrArray) users = cs_group_links_list_dependents (self->model, instance);

  for (guint i = 0; i < users->len; i++)
    {
      CsGroup *user = users->pdata[i];

      if (cs_group_is_desired (user) && (cs_ownership_is_mine (self, user) || user->state != CS_GROUP_ONLINE))
        return TRUE;
    }
  return FALSE;
}

/* Whether a service waits for @resource to stop, and could then run on another node. */
static gboolean
can_fencing_help (CsEngine *self, CsResource *resource)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_auto (CsPlace) place = { NULL };
  CsGroup *group = resource->group;
  gboolean is_wanted = cs_probe_is_desired (resource);

  /* A stray copy keeps the owner from starting the resource. */
  if (!cs_ownership_is_mine (self, group))
    return is_wanted;
  /* An instance does not move, but the primary role or the groups that use it do. */
  if (group->part == CS_PART_INSTANCE
      && (cs_clone_get_primary (group->clone, group->node) != NULL || cs_group_links_get (self->model, group)->len > 0
          || has_waiting_user (self, group)))
    return is_wanted;
  placement->is_recovery = TRUE;
  return is_wanted && cs_rescue_choose (placement, group, CS_PLACE_NODE_LOSS, cs_group_get_owner (group), &place);
}

/* A resource's own OnStopFailure=fence is obeyed even if only this node could use the result. */
static gboolean
is_useless (CsEngine *self, CsResource *resource)
{
  return !keeps_quorum (self)
         || (!g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STOP_FAILURE), "fence")
             && !can_fencing_help (self, resource));
}

static gboolean
find_stopping_dependent (CsEngine *self, CsResource *resource, GHashTable *seen)
{
  for (guint i = 0; i < resource->dependents->len; i++)
    {
      CsResource *dependent = resource->dependents->pdata[i];
      CsResourceRun *run = cs_engine_resource_run (dependent);
      gboolean is_running = run->here == CS_RESOURCE_ONLINE || run->here == CS_RESOURCE_ONLINE_PENDING;

      /* A dependent with an alternative provider keeps running. */
      if (!g_hash_table_add (seen, dependent) || (is_running && !run->is_failing && cs_decide_stays (self, dependent)))
        continue;
      if (is_running || run->here == CS_RESOURCE_OFFLINE_PENDING || find_stopping_dependent (self, dependent, seen))
        return TRUE;
    }
  return FALSE;
}

/*
 * A failed disk is terminated at once, and stays busy until the resources above it have stopped cleanly. If one of
 * them cannot be stopped, its own OnStopFailure decides.
 */
static gboolean
has_stopping_dependent (CsEngine *self, CsResource *resource)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  cs_decide_begin_pass (self);
  return find_stopping_dependent (self, resource, seen);
}

/* A stop of @resource has failed for the first time. */
void
cs_stop_failure_begin (CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->is_fencing_asked = FALSE;
  run->n_reports_due = 0;
  run->evacuation_us = 0;
}

/* How this node can have itself fenced: CS_STOP_FAILURE_FENCE, CS_STOP_FAILURE_RESET or CS_STOP_FAILURE_CANNOT_FENCE.
 */
CsStopFailure
cs_stop_failure_get_means (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);

  if (here == NULL || !cs_node_is_admitted (here) || self->presence->membership->members->len < 2)
    return CS_STOP_FAILURE_CANNOT_FENCE;
  if (cs_fencing_has_levels (self, here))
    return CS_STOP_FAILURE_FENCE;
  return self->watch->timeout_ms != 0 ? CS_STOP_FAILURE_RESET : CS_STOP_FAILURE_CANNOT_FENCE;
}

/* Returns the transaction with which this node asks to be fenced because of the setting @rule. It counts as a
 * failure of @group here, so that the node does not get the group straight back. */
CsTransaction *
cs_stop_failure_new_request (CsEngine *self, CsGroup *group, const char *rule, const char *message)
{
  CsNode *here = cs_presence_get_local_node (self);
  CsGroup *leaving = group->part == CS_PART_INSTANCE ? cs_clone_get_primary (group->clone, here->id) : group;
  g_autoptr (CsFencingIntent) earlier = cs_fencing_find_intent (self, here->id);
  /* A request that may be withdrawn must not replace one that may not. */
  gboolean keeps_author = earlier != NULL && earlier->incarnation == here->incarnation && *earlier->author != '\0'
                          && !cs_fencing_intent_is_for_stop (earlier);
  CsTransaction *change;

  cs_engine_send_record (self);
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  if (leaving != NULL && cs_ownership_is_mine (self, leaving) && !cs_failover_is_counted (leaving))
    cs_failover_note (self, change, leaving, TRUE);
  if (cs_stop_failure_get_means (self) == CS_STOP_FAILURE_FENCE)
    cs_fencing_intend (self, change, here, keeps_author ? earlier->author : rule);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_CRITICAL, "fencing-wanted", here->path,
                                                  cs_node_get_name (here), rule, NULL, message));
  return change;
}

/* What this node would do now about @resource, which cannot be stopped. */
CsStopFailure
cs_stop_failure_choose (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsStopFailure means = cs_stop_failure_get_means (self);

  if (!wants_fencing (self, resource))
    return CS_STOP_FAILURE_BLOCK;
  if (means == CS_STOP_FAILURE_CANNOT_FENCE || run->is_fencing_asked)
    return means;
  if (is_useless (self, resource))
    return CS_STOP_FAILURE_USELESS;
  return run->n_reports_due > 0 || has_stopping_dependent (self, resource) ? CS_STOP_FAILURE_DEFER : means;
}

static void
committed (CsEngine *self, const char *resource_id, const GError *error)
{
  CsResource *resource = cs_model_get_resource (self->model, resource_id);

  if (resource == NULL || !cs_engine_resource_run (resource)->remains)
    return;
  if (error != NULL)
    {
      cs_engine_resource_run (resource)->is_fencing_asked = FALSE;
      cs_engine_try_again (self);
    }
  else if (cs_stop_failure_choose (self, resource) == CS_STOP_FAILURE_RESET)
    cs_last_resort_reboot (self, _ ("a resource cannot be stopped, and OnStopFailure is “fence”"));
}

/* Asks once for this node to be fenced, if @resource cannot be stopped and the policy says so. The other groups
 * leave first. */
void
cs_stop_failure_look (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsNode *here = cs_presence_get_local_node (self);
  g_autofree char *message = NULL;
  CsStopFailure action;

  if (run->remains != CS_REMAINS_FOUND || run->is_fencing_asked)
    return;
  action = cs_stop_failure_choose (self, resource);
  if (action != CS_STOP_FAILURE_FENCE && action != CS_STOP_FAILURE_RESET)
    {
      run->evacuation_us = 0;
      return;
    }
  if (run->evacuation_us == 0)
    run->evacuation_us = self->now.steady_us;
  if (cs_evacuation_continue (self, resource->group, run->evacuation_us))
    {
      cs_timers_set (self->timers, CS_TIMER_PROVIDER, resource->group->id, self->now.steady_us + EVACUATION_POLL_US);
      return;
    }
  run->is_fencing_asked = TRUE;
  message = g_strdup_printf (_ ("Node “%s” cannot stop “%s” and will be fenced (OnStopFailure)"),
                             cs_node_get_name (here), cs_resource_get_name (resource));
  cs_engine_commit_own (self, cs_stop_failure_new_request (self, resource->group, "OnStopFailure", message), committed,
                        resource->id);
}

/* Another attempt to stop @resource has failed. Its monitor keeps trying, and reports each failure. */
void
cs_stop_failure_reported (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (has_stopping_dependent (self, resource))
    run->n_reports_due = REPORTS_AFTER_DEPENDENTS;
  else if (run->n_reports_due > 0)
    run->n_reports_due--;
  cs_stop_failure_look (self, resource);
}
