/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-conditions.h"
#include "cs-engine-state.h"
#include "cs-local-state.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-reason.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-timers.h"

/* The Reason of a group on its owner. A group that should be online and is not always has one. */

/* Clients list a pending group with a reason as a problem, which an ordinary start or move is not. */
#define SLOW_US (5 * G_TIME_SPAN_SECOND)

/* Returns: (transfer full) (nullable): why @group is not started automatically */
CsWhy *
cs_reason_not_started (CsEngine *self, CsGroup *group)
{
  const CsProperties *properties = &group->properties;
  const char *name = cs_group_get_name (group);

  if (!cs_ownership_is_cold_held (self, group))
    return NULL;
  if (cs_properties_get_uint (properties, CS_GROUP_PRIORITY) == 0)
    return cs_why_new (_ ("not started automatically (Priority=0)"),
                       CS_FORMAT (_ ("run: cluster group online %s"), CS_WORD (name)));
  if (g_str_equal (cs_properties_get_string (properties, CS_GROUP_COLD_START), "never"))
    return cs_why_new (_ ("not started with the cluster (ColdStart=never)"),
                       CS_FORMAT (_ ("run: cluster group online %s"), CS_WORD (name)));
  if (cs_properties_get_uint64 (properties, CS_GROUP_COLD_HELD) != G_MAXUINT64
      && cs_properties_get_uint (properties, CS_GROUP_START_DELAY) > 0)
    return cs_why_new (_ ("waiting for its start delay (StartDelayMs)"),
                       CS_FORMAT (_ ("to start it now, run: cluster group online %s"), CS_WORD (name)));
  return cs_why_new (_ ("not started because of an earlier Priority or ColdStart setting"),
                     CS_FORMAT (_ ("run: cluster group online %s"), CS_WORD (name)));
}

/* A failed resource says more than a resource that waits for it. */
static CsResource *
find_resource_with_reason (CsGroup *group)
{
  CsResource *found = NULL;

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->reason != NULL && resource->state == CS_RESOURCE_FAILED)
        return resource;
      if (resource->reason != NULL && found == NULL)
        found = resource;
    }
  return found;
}

/* Whether several resources are down, all for @reason. */
static gboolean
is_shared (CsGroup *group, const char *reason)
{
  guint count = 0;

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->reason != NULL
          && (resource->state != CS_RESOURCE_OFFLINE || !g_str_equal (resource->reason, reason)))
        return FALSE;
      count += resource->reason != NULL;
    }
  return count > 1;
}

static CsWhy *
describe_owner (CsEngine *self, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));

  if (owner == NULL)
    return cs_why_new (_ ("the group has no owner"), NULL);
  if (cs_properties_get_boolean (&owner->properties, CS_NODE_STOPPED))
    return cs_why_new (CS_FORMAT (_ ("node “%s” is stopped"), cs_node_get_name (owner)),
                       CS_FORMAT (_ ("run: cluster node start %s"), CS_WORD (cs_node_get_name (owner))));
  if (self->shutdown->is_begun)
    return cs_why_printf (_ ("node “%s” is shutting down"), cs_node_get_name (owner));
  return NULL;
}

static CsWhy *
describe_offline_resource (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const char *name = cs_resource_get_name (resource);
      const char *desired = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);

      if (resource->state != CS_RESOURCE_ONLINE && g_str_equal (desired, "offline"))
        return cs_why_new (CS_FORMAT (_ ("the desired state of “%s” is offline"), name),
                           CS_FORMAT (_ ("run: cluster resource online %s"), CS_WORD (name)));
    }
  return NULL;
}

/* Follows the time for which @group has been pending. Returns: whether that is long */
static gboolean
track_pending (CsEngine *self, CsGroup *group, CsGroupState state)
{
  CsGroupRun *run = cs_engine_group_run (group);

  if (state == CS_GROUP_PENDING && (run->slow_us == 0 || group->state != state))
    {
      run->slow_us = self->now.steady_us + SLOW_US;
      cs_timers_set (self->timers, CS_TIMER_PENDING, group->id, run->slow_us);
    }
  else if (state != CS_GROUP_PENDING && run->slow_us != 0)
    {
      run->slow_us = 0;
      cs_timers_clear (self->timers, CS_TIMER_PENDING, group->id);
    }
  return run->slow_us != 0 && self->now.steady_us >= run->slow_us;
}

static CsWhy *
describe_pending (CsEngine *self, CsGroup *group)
{
  CsWhy *why = NULL;

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE_PENDING)
        return cs_why_printf (_ ("“%s” is still starting"), cs_resource_get_name (resource));
      if (resource->state == CS_RESOURCE_OFFLINE_PENDING)
        return cs_why_printf (_ ("“%s” is still stopping"), cs_resource_get_name (resource));
    }
  cs_conditions_check_group (self, group, CS_QUESTION_START, CS_TOPIC_COPIES | CS_TOPICS_OTHER_GROUPS, &why);
  return why;
}

/* Returns: (transfer full) (nullable): why @group, which this node owns, is in @state */
CsWhy *
cs_reason_of_group (CsEngine *self, CsGroup *group, CsGroupState state)
{
  CsResource *resource;
  CsWhy *reason;

  if (track_pending (self, group, state) && cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    return describe_pending (self, group);
  if (state == CS_GROUP_ONLINE && group->clone == NULL && group->stand_in != NULL
      && !self->presence->membership->has_quorum)
    return cs_why_new (cs_engine_group_run (group)->stand_in.has_started
                         ? _ ("taken over without quorum, because no other machine answered for its addresses")
                         : _ ("continues without quorum"),
                       NULL);
  if (state == CS_GROUP_ONLINE || state == CS_GROUP_PENDING)
    return NULL;
  resource = state == CS_GROUP_BLOCKED ? cs_remains_find (group) : NULL;
  if (resource == NULL || resource->why == NULL)
    resource = find_resource_with_reason (group);
  if (resource != NULL && is_shared (group, resource->reason))
    return cs_why_copy (resource->why);
  if (resource != NULL)
    return cs_why_restate (resource->why, _ ("“%s”: %s"), cs_resource_get_name (resource), resource->why->cause);
  if (!cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    return NULL;
  reason = describe_owner (self, group);
  if (reason == NULL)
    reason = cs_reason_not_started (self, group);
  return reason != NULL ? reason : describe_offline_resource (group);
}
