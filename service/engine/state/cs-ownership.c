/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-timers.h"

#define LOOK_AGAIN_US (60 * G_USEC_PER_SEC)

/* Who runs a group: the node that the log names as its owner, and nobody else. */

gboolean
cs_ownership_is_mine (CsEngine *self,
                      CsGroup  *group)
{
  if (cs_presence_is_alone (self) && group->part == CS_PART_NONE)
    return !cs_group_is_clone (group);
  return g_str_equal (cs_group_get_owner (group), cs_model_get_local_node_id (self->model));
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

/* Whether its owner takes it offline to leave it without an owner. */
gboolean
cs_ownership_is_released (CsGroup *group)
{
  return g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO), CS_OWNER_NOBODY);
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

  if (cs_presence_is_alone (self))
    return owner == NULL && group->part != CS_PART_NONE;
  return owner == NULL || cs_ownership_is_stopped (owner);
}
