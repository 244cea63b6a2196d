/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone-placement.h"
#include "cs-clone-release.h"
#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-decide.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover-history.h"
#include "cs-instances.h"
#include "cs-lease-expiry.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement-rules.h"
#include "cs-probe-state.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-unreplicated.h"

/* When the owner of a part of a clone gives it up. The coordinator then assigns it again, from the current scores. */

static void
release (CsEngine *self, CsGroup *part, const char *why, gboolean has_failed)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);

  cs_ownership_send (self, change, part, NULL, why);
  if (has_failed)
    cs_failover_note (self, change, part, TRUE);
  cs_moves_commit (self, part, change);
}

/* Sends a primary role of this node to the best other node. Returns whether there is one. */
gboolean
cs_clone_release_switch_over (CsEngine *self, CsGroup *primary, const char *why)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_auto (CsPlace) place = { NULL };
  g_autofree char *message = NULL;
  CsTransaction *change;

  if (!cs_placement_choose (placement, primary, CS_PLACE_BEST, cs_group_get_owner (primary), &place))
    return FALSE;
  message = g_strdup_printf (_ ("Group “%s” is switching over to node “%s”: %s"), cs_group_get_name (primary),
                             cs_node_get_name (place.node), why);
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, place.node);
  cs_ownership_send (self, change, primary, place.node, why);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "move", primary->path,
                                                  cs_group_get_name (primary), place.rule, place.inputs, message));
  cs_colocation_send_companions (placement, change, primary, place.node, FALSE);
  cs_moves_commit (self, primary, change);
  return TRUE;
}

static gboolean
is_in_maintenance (const CsGroup *primary)
{
  for (guint i = 0; i < primary->resources->len; i++)
    {
      const CsResource *role = primary->resources->pdata[i];

      if (role->is_role && cs_properties_get_boolean (&role->properties, CS_RESOURCE_MAINTENANCE))
        return TRUE;
    }
  return FALSE;
}

/* Whether the instance can carry the role. A resource that is added to a running primary does not count until it is
 * promoted. */
static gboolean
is_supported (CsEngine *self, const CsGroup *primary)
{
  gboolean is_engaged = cs_activity_of_group (primary) == CS_ACTIVITY_MONITORED;
  guint count = 0;

  cs_decide_begin_pass (self);
  for (guint i = 0; i < primary->resources->len; i++)
    {
      CsResource *role = primary->resources->pdata[i];
      CsResource *resource = role->is_role && cs_probe_is_desired (role) ? cs_instances_get_local (self, role) : NULL;

      if (resource == NULL
          || (is_engaged && cs_resource_state_is_down (role->state) && resource->state != CS_RESOURCE_ONLINE))
        continue;
      if (resource->state != CS_RESOURCE_ONLINE || cs_engine_resource_run (resource)->is_failing
          || !cs_ownership_is_mine (self, resource->group) || !cs_decide_stays (self, resource))
        return FALSE;
      count++;
    }
  return count > 0;
}

/* Whether the instance restarts without giving up the role. A restart that fails ends that. */
static gboolean
is_restarting_in_place (CsEngine *self, const CsGroup *instance)
{
  for (guint i = 0; instance != NULL && i < instance->resources->len; i++)
    {
      CsResource *resource = instance->resources->pdata[i];
      CsInstanceRun *run = cs_instances_get_run (self, resource);

      if (cs_engine_resource_run (resource)->is_failing || resource->state == CS_RESOURCE_FAILED)
        run->keeps_role = FALSE;
      if (run->keeps_role)
        return TRUE;
    }
  return FALSE;
}

/* Agents change their scores while they promote, so only a settled role is judged by them. */
static void
look_at_score (CsEngine *self, CsGroup *primary)
{
  CsGroupRun *run = cs_engine_group_run (primary);
  const char *here = cs_group_get_owner (primary);
  g_autofree char *why = cs_clone_placement_why_no_score (self, primary->clone, here);
  int score;

  for (guint i = 0; i < primary->resources->len; i++)
    {
      CsResource *role = primary->resources->pdata[i];

      if (role->is_role && cs_instances_get_run (self, cs_instances_get_local (self, role))->order != 0)
        return;
    }
  if (why != NULL
      && (cs_activity_of_group (primary) != CS_ACTIVITY_MONITORED
          || !cs_clone_release_switch_over (self, primary, why)))
    release (self, primary, why, FALSE);
  else if (why == NULL && cs_clone_get_score (self->model, primary->clone, here, &score))
    run->scored_token = cs_ownership_get_token (self, primary);
  else if (why == NULL && run->scored_token == cs_ownership_get_token (self, primary))
    cs_clone_release_switch_over (self, primary, _ ("its promotion score was removed"));
}

/* Returns the role that the probes after maintenance found here: unknown while they run, and none if it is not in
 * doubt. */
static CsRole
get_probed_role (CsEngine *self, const CsGroup *primary)
{
  for (guint i = 0; i < primary->resources->len; i++)
    {
      CsResource *role = primary->resources->pdata[i];
      CsResource *resource = role->is_role && cs_probe_is_desired (role) ? cs_instances_get_local (self, role) : NULL;

      if (resource != NULL && cs_doubt_awaits_check (self, resource))
        return CS_ROLE_UNKNOWN;
      if (resource != NULL && cs_instances_get_run (self, resource)->role == CS_ROLE_REPLICA
          && (role->state == CS_RESOURCE_ONLINE || cs_doubt_is_open_here (self, resource)))
        return CS_ROLE_REPLICA;
    }
  return CS_ROLE_NONE;
}

static void
look_at_primary (CsEngine *self, CsGroup *primary)
{
  CsGroup *instance = cs_clone_get_instance (primary->clone, cs_group_get_owner (primary));

  if (cs_clone_placement_has_failed (self, primary))
    release (self, primary, _ ("the promotion failed"), TRUE);
  else if (is_in_maintenance (primary) || is_restarting_in_place (self, instance)
           || get_probed_role (self, primary) == CS_ROLE_UNKNOWN)
    return;
  else if (get_probed_role (self, primary) == CS_ROLE_REPLICA)
    release (self, primary, _ ("its instance is a replica after maintenance"), FALSE);
  else if (cs_ownership_is_moving (instance)
           && cs_clone_release_switch_over (self, primary, _ ("its instance is being removed")))
    return;
  else if (cs_placement_rules_evict (self->model, primary)) /* cs_rule_moves_look() has found no other node */
    release (self, primary, _ ("a placement rule excludes its node"), FALSE);
  else if (!is_supported (self, primary))
    release (self, primary, _ ("its instance is not online"), FALSE);
  else
    look_at_score (self, primary);
}

static gboolean
is_possible_owner (const CsGroup *instance, const CsNode *node)
{
  return cs_group_allows_owner (instance, node->id) && cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST);
}

/* A running instance stays on a node that is only paused. */
static void
look_at_instance (CsEngine *self, CsGroup *instance)
{
  CsNode *here = cs_model_get_node (self->model, instance->node);
  g_autoptr (CsPlacement) placement = NULL;
  g_autofree char *why = NULL;

  if (cs_activity_of_group (instance) == CS_ACTIVITY_MONITORED
      && (is_possible_owner (instance, here) || cs_group_find_unreplicated_data (instance) != NULL))
    return;
  placement = cs_placement_new (self, NULL);
  why = cs_placement_why_not (placement, instance, here);
  if (why != NULL)
    release (self, instance, why, FALSE);
}

/* @part belongs to this node, and has just been reconciled. */
void
cs_clone_release_look (CsEngine *self, CsGroup *part)
{
  if (!self->is_settled || self->shutdown->is_begun || cs_group_is_held (part) || cs_ownership_is_moving (part)
      || cs_engine_group_run (part)->is_change_asked)
    return;
  if (!cs_lease_may_start (self, NULL))
    return;
  if (part->part == CS_PART_PRIMARY)
    look_at_primary (self, part);
  else
    look_at_instance (self, part);
}
