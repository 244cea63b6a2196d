/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-private.h"
#include "cs-fencing.h"
#include "cs-placement.h"

#define LOOK_AGAIN_US (60 * G_USEC_PER_SEC)

/* Who runs a group: the node that the log names as its owner, and nobody else. */

gboolean
cs_ownership_is_mine (CsEngine *self,
                      CsGroup  *group)
{
  return cs_standing_is_alone (self) || g_str_equal (cs_group_get_owner (group), cs_model_get_local_node_id (self->model));
}

/* Index of the log entry that gave the group to its owner. */
guint64
cs_ownership_get_token (CsEngine *self,
                        CsGroup  *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  g_autofree char *key = NULL;

  if (run->token != 0)
    return run->token;
  key = cs_engine_key (CS_OBJECT_GROUP, group->id, "Owner");
  cs_tree_lookup (cs_model_get_tree (self->model), key, &run->token);
  return run->token;
}

/* Whether it was not started with the cluster, and nobody has asked for it since. */
gboolean
cs_ownership_is_cold_held (CsEngine *self,
                           CsGroup  *group)
{
  guint64 until = cs_properties_get_uint64 (&group->properties, CS_GROUP_COLD_HELD);

  return cs_engine_group_run (group)->is_cold_held || until > (guint64) self->now.wall_us;
}

/* It is looked at again when it is no longer held back. The wall clock may be set meanwhile: nobody waits longer than a minute. */
void
cs_ownership_arm_cold (CsEngine *self,
                       CsGroup  *group)
{
  guint64 until = cs_properties_get_uint64 (&group->properties, CS_GROUP_COLD_HELD);

  if (until > (guint64) self->now.wall_us && until < G_MAXINT64)
    cs_timers_set (self->timers, CS_TIMER_START, group->id, self->now.steady_us + MIN ((gint64) until - self->now.wall_us, LOOK_AGAIN_US));
}

/* Whether its owner takes it offline to hand it over. */
gboolean
cs_ownership_is_moving (CsGroup *group)
{
  return *cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO) != '\0';
}

/* Whether nothing of any group runs there, as the cluster has agreed. */
gboolean
cs_ownership_is_stopped (CsNode *node)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);

  return g_str_equal (membership, CS_MEMBERSHIP_DOWN) || g_str_equal (membership, CS_MEMBERSHIP_FENCED);
}

/* Whether nobody runs it. */
gboolean
cs_ownership_is_free (CsEngine *self,
                      CsGroup  *group)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));

  return !cs_standing_is_alone (self) && (owner == NULL || cs_ownership_is_stopped (owner));
}

static gboolean
is_wanted (CsGroup *group)
{
  return group->resources->len > 0 && cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);
}

static char *
why_unplaced (CsEngine *self,
              CsGroup  *group,
              CsNode   *owner)
{
  g_autoptr(CsPlacement) placement = NULL;
  g_auto(CsPlace) place = { NULL };
  const char *from = owner != NULL ? owner->id : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER);
  char *listening;

  if (cs_group_is_held (group))
    return g_strdup (_("it is on hold, and the node that owned it has stopped: release it, or move it to another node"));
  listening = cs_listening_describe (self);
  if (listening != NULL)
    return listening;
  placement = cs_placement_new (self, NULL);
  if (cs_placement_is_possible (placement, group))
    return g_strdup (_("it is about to be given to a node"));
  cs_placement_choose (placement, group, CS_PLACE_START, from, &place);
  return g_steal_pointer (&place.why_not);
}

/* Why nothing can be heard of a group; @state: what to show of it; @is_down: nothing of it runs. */
char *
cs_ownership_why_silent (CsEngine     *self,
                         CsGroup      *group,
                         CsGroupState *state,
                         gboolean     *is_down)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));

  *is_down = owner == NULL || cs_ownership_is_stopped (owner);
  if (*is_down)
    {
      *state = is_wanted (group) ? CS_GROUP_BLOCKED : CS_GROUP_OFFLINE;
      return is_wanted (group) ? why_unplaced (self, group, owner) : NULL;
    }
  *state = g_str_equal (cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST) && is_wanted (group) ? CS_GROUP_BLOCKED : CS_GROUP_UNKNOWN;
  if (*state == CS_GROUP_BLOCKED)
    {
      g_autofree char *fencing = cs_fencing_describe (self, owner);

      return g_strdup_printf (_("waits for fencing of node “%s”, which owned it and was lost: nothing proves that its resources stopped there; %s. When you have "
                                "made sure that the node is off, confirm it with “cluster node confirm-down”"), cs_node_get_name (owner), fencing);
    }
  if (cs_survivor_get_lost (self) == owner)
    {
      g_autofree char *why = cs_survivor_describe (self);

      *state = is_wanted (group) ? CS_GROUP_BLOCKED : CS_GROUP_UNKNOWN;
      return g_strdup_printf (_("node “%s”, which owns it, is gone; %s"), cs_node_get_name (owner), why);
    }
  if (cs_leaving_is_unattended (self, owner))
    return g_strdup_printf (_("the service of node “%s”, which owns it, was stopped in order: what ran there was left running, and nothing is restarted or "
                              "moved until “systemctl start clusterd” there"), cs_node_get_name (owner));
  if (!owner->is_up && cs_standing_get_awaited (self, owner->id) > self->now.steady_us)
    return g_strdup_printf (_("the whole cluster is starting, and node “%s”, which owns it, has half a minute to boot"), cs_node_get_name (owner));
  return g_strdup_printf (_("node “%s”, which owns it, cannot be asked"), cs_node_get_name (owner));
}

/* What this node itself knows takes the place of what it was told. */
static void
begin (CsEngine *self,
       CsGroup  *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      CsResourceRun *run = cs_engine_resource_run (resource);

      g_array_set_size (resource->failures, 0);
      cs_retry_cancel (self, resource);
      run->is_suspended = run->is_failing_over = FALSE;
      run->restart_us = 0;
      /* A failure from the last time that the group was here is over. */
      cs_engine_set_state (self, resource, run->here == CS_RESOURCE_FAILED ? CS_RESOURCE_OFFLINE : run->here, NULL);
      cs_engine_set_reason (self, resource, NULL);
    }
}

static void
end (CsEngine *self,
     CsGroup  *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      CsResourceRun *run = cs_engine_resource_run (resource);

      cs_timers_clear (self->timers, CS_TIMER_RESTART, resource->id);
      cs_retry_cancel (self, resource);
      run->restart_us = 0;
      run->is_restart_asked = run->is_failure_asked = run->is_failing = run->is_suspended = run->is_failing_over = FALSE;
      if ((run->here == CS_RESOURCE_OFFLINE || run->here == CS_RESOURCE_FAILED) && !run->is_left)
        continue;
      run->here = CS_RESOURCE_OFFLINE_PENDING;
      cs_engine_give_order (self, resource, CS_ORDER_TERMINATE);
    }
}

/* The owner may be another than when the group was looked at last. */
void
cs_ownership_look (CsEngine *self,
                   CsGroup  *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  gboolean is_mine = cs_ownership_is_mine (self, group);

  if (cs_standing_is_alone (self) || run->is_mine == is_mine)
    return;
  run->is_mine = is_mine;
  cs_engine_group_run (group)->is_dirty_whole = TRUE;
  if (is_mine)
    begin (self, group);
  else
    end (self, group);
}
