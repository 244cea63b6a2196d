/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-conditions.h"
#include "cs-decide.h"
#include "cs-definitions.h"
#include "cs-engine-state.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-live-moves.h"
#include "cs-local-state.h"
#include "cs-maintenance-state.h"
#include "cs-migration.h"
#include "cs-move-wait.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-probe-wait.h"
#include "cs-providers.h"
#include "cs-recovery-state.h"
#include "cs-rivals.h"
#include "cs-room-grant.h"
#include "cs-run.h"

/* The conditions under which a group may run on its owner. The table is below their functions. */

static CsNode *
get_owner (const CsRunCheck *check)
{
  return cs_model_get_node (check->engine->model, cs_group_get_holder (check->group));
}

static CsWhy *
describe_move (CsEngine *self, CsGroup *group)
{
  CsNode *target = cs_model_get_node (self->model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));
  const char *reason = cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON);

  if (cs_migration_is_active (group))
    return cs_migration_why (self, group);
  if (cs_ownership_is_released (group))
    return cs_why_new (reason, NULL);
  return cs_why_printf (_ ("the group is moving to node “%s” (%s)"), target != NULL ? cs_node_get_name (target) : "",
                        reason);
}

/* A guest keeps running while it migrates. */
static gboolean
stops_for_move (const CsRunCheck *check)
{
  CsResource *guest;

  if (!cs_ownership_is_moving (check->group) || cs_engine_group_run (check->group)->is_turning_back
      || cs_probe_wait_holds_move (check->engine, check->group) || cs_move_wait_holds (check->engine, check->group))
    return FALSE;
  guest = cs_migration_get_guest (check->engine, check->group);
  return guest == NULL || (check->resource != NULL && check->resource != guest);
}

static CsRunVerdict
check_move (const CsRunCheck *check)
{
  if (check->question == CS_QUESTION_STAY)
    return stops_for_move (check) ? CS_RUN_REFUSE (check, CS_RUN_MUST_STOP, describe_move (check->engine, check->group))
                                  : CS_RUN_ALLOWED;
  if (cs_migration_is_active (check->group) || cs_ownership_is_moving (check->group))
    return CS_RUN_REFUSE (check, CS_RUN_WAITS, describe_move (check->engine, check->group));
  return CS_RUN_ALLOWED;
}

static CsRunVerdict
check_monitors (const CsRunCheck *check)
{
  if (check->engine->is_settled)
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_WAITS,
                        cs_why_new (_ ("waiting for the cluster service to reattach to its resource monitors"), NULL));
}

static CsRunVerdict
check_maintenance_mode (const CsRunCheck *check)
{
  if (!cs_group_is_maintained (check->group))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_BLOCKED, cs_maintenance_why (check->group));
}

static CsRunVerdict
check_fencing (const CsRunCheck *check)
{
  if (cs_engine_resource_run (check->resource)->fence_step == CS_FENCE_STEP_NONE)
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_WAITS,
                        cs_why_new (_ ("waiting for its node to be fenced (FenceOnFailure)"), NULL));
}

static CsRunVerdict
check_cancellation (const CsRunCheck *check)
{
  if (!(cs_engine_resource_run (check->resource)->asks & CS_ASK_SUSPEND))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (
    check, CS_RUN_BLOCKED,
    cs_why_new (_ ("the operation was canceled"), CS_FORMAT (_ ("to continue, run: cluster resource online %s"),
                                                             CS_WORD (cs_resource_get_name (check->resource)))));
}

static CsRunVerdict
check_restart_limit (const CsRunCheck *check)
{
  const CsWhy *why = check->resource->why;

  if (!cs_recovery_is_at (check->resource, CS_RECOVERY_WAITING))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_BLOCKED,
                        why != NULL ? cs_why_copy (why)
                                    : cs_why_new (_ ("not restarted after repeated failures"), NULL));
}

static CsRunVerdict
check_restart_delay (const CsRunCheck *check)
{
  if (!cs_recovery_is_at (check->resource, CS_RECOVERY_RESTARTING)
      || cs_engine_resource_run (check->resource)->recovery.due_us == 0)
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (
    check, CS_RUN_WAITS,
    cs_why_printf (_ ("restarting after a delay of %s (RestartDelayMs)"),
                   CS_DURATION (cs_properties_get_uint (&check->resource->properties, CS_RESOURCE_RESTART_DELAY))));
}

static CsRunVerdict
check_hold (const CsRunCheck *check)
{
  if (check->resource->state != CS_RESOURCE_FAILED
      || g_variant_n_children (cs_properties_get (&check->group->properties, CS_GROUP_HOLD)) == 0)
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (
    check, CS_RUN_BLOCKED,
    cs_why_new (_ ("not restarted while the group is on hold"),
                CS_FORMAT (_ ("run: cluster group release %s"), CS_WORD (cs_group_get_name (check->group)))));
}

static CsRunVerdict
check_maintenance (const CsRunCheck *check)
{
  if (check->resource->state != CS_RESOURCE_FAILED
      || !cs_properties_get_boolean (&check->resource->properties, CS_RESOURCE_MAINTENANCE))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (
    check, CS_RUN_BLOCKED,
    cs_why_new (_ ("not restarted during maintenance"), CS_FORMAT (_ ("run: cluster resource maintenance %s off"),
                                                                   CS_WORD (cs_resource_get_name (check->resource)))));
}

/* A resource that cannot be stopped blocks its group as a whole. The other resources may still start. */
static CsRunVerdict
check_remains (const CsRunCheck *check)
{
  CsResource *remains = check->resource == NULL ? cs_remains_find (check->group) : NULL;

  return remains != NULL ? CS_RUN_REFUSE (check, CS_RUN_BLOCKED, cs_why_copy (remains->why)) : CS_RUN_ALLOWED;
}

static CsRunVerdict
check_node (const CsRunCheck *check)
{
  CsNode *node = get_owner (check);

  if (node == NULL && cs_resource_is_cloned (check->resource))
    return CS_RUN_ALLOWED;
  if (node == NULL)
    return CS_RUN_REFUSE (check, CS_RUN_BLOCKED, cs_why_new (_ ("the group has no owner"), NULL));
  if (!node->is_up && !(node->is_local && cs_lease_may_restart (check->engine, check->resource)))
    return CS_RUN_REFUSE (check, CS_RUN_BLOCKED, cs_why_printf (_ ("node “%s” is not up"), cs_node_get_name (node)));
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    return CS_RUN_REFUSE (
      check, CS_RUN_BLOCKED,
      cs_why_new (CS_FORMAT (_ ("node “%s” is paused"), cs_node_get_name (node)),
                  CS_FORMAT (_ ("run: cluster node resume %s"), CS_WORD (cs_node_get_name (node)))));
  if (!cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST))
    return CS_RUN_REFUSE (check, CS_RUN_BLOCKED,
                          cs_why_printf (_ ("node “%s” cannot host groups (CanHost is off)"), cs_node_get_name (node)));
  if (!cs_resource_allows_owner (check->resource, node->id))
    return CS_RUN_REFUSE (check, CS_RUN_BLOCKED,
                          cs_why_printf (_ ("node “%s” is not a possible owner"), cs_node_get_name (node)));
  return CS_RUN_ALLOWED;
}

static CsRunVerdict
check_rules (const CsRunCheck *check)
{
  CsModel *model = check->engine->model;
  CsRunVerdict verdict = CS_RUN_BLOCKED;

  if (check->group->stand_in != NULL || !cs_placement_rules_exclude_owner (model, check->group))
    return CS_RUN_ALLOWED;
  if (check->question == CS_QUESTION_STAY && cs_placement_rules_evict (model, check->group)
      && !cs_live_moves_keep_running (check->engine, check->group))
    verdict |= CS_RUN_MUST_STOP;
  return CS_RUN_REFUSE (check, verdict, cs_why_take (cs_placement_rules_why_not_owner (model, check->group)));
}

static CsRunVerdict
check_module (const CsRunCheck *check)
{
  CsNode *node = get_owner (check);
  const CsResourceType *type = check->resource->type;
  const char *name = cs_resource_get_type_name (check->resource);

  if (node == NULL)
    return CS_RUN_ALLOWED;
  if (node->is_local && type != NULL && type->problem != NULL)
    return CS_RUN_REFUSE (
      check, CS_RUN_BLOCKED,
      cs_why_printf (_ ("the module for resource type “%s” cannot be used: %s"), type->name, type->problem));
  if (node->is_local ? type != NULL && type->is_available : cs_presence_has_type (check->engine, node->id, name))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (
    check, CS_RUN_BLOCKED,
    cs_why_printf (_ ("resource type “%s” is not installed on node “%s”"), name, cs_node_get_name (node)));
}

/* The module refuses a first start itself, because it may have a running copy to adopt. So may a new monitor. */
static CsRunVerdict
check_definition (const CsRunCheck *check)
{
  g_autofree char *conflict = cs_definitions_dup_conflict (check->engine, check->resource);

  if (conflict == NULL || !cs_probe_was_ever_started (check->resource)
      || cs_engine_resource_run (check->resource)->is_left)
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_BLOCKED, cs_why_new (conflict, _ ("for the choices, run: cluster problems")));
}

static CsRunVerdict
check_promotion (const CsRunCheck *check)
{
  g_autofree char *why =
    check->resource->is_role ? cs_clone_placement_why_no_promotion (check->engine, check->resource) : NULL;

  return why != NULL ? CS_RUN_REFUSE (check, CS_RUN_WAITS, cs_why_new (why, NULL)) : CS_RUN_ALLOWED;
}

static CsRunVerdict
check_dependents (const CsRunCheck *check)
{
  if (cs_decide_may_stop (check->engine, check->resource))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_WAITS, cs_why_new (_ ("waiting for its dependents to stop"), NULL));
}

#define START CS_QUESTION_START
#define BLOCKED CS_QUESTION_BLOCKED
#define STAY CS_QUESTION_STAY
#define ARRIVE CS_QUESTION_ARRIVE

/* The first condition that is not met gives the reason. See "Adding a condition" in docs/architecture.md. */
static const struct
{
  CsRunVerdict (*check) (const CsRunCheck *check);
  CsRunTopic topic;
  CsRunQuestion questions;
} conditions[] = {
  /* clang-format off */
  { check_move,                   CS_TOPIC_MOVE,         START | STAY },
  { cs_lease_check,               CS_TOPIC_LEASE,        START | BLOCKED | STAY },
  { check_monitors,               CS_TOPIC_CONTROL,      START },
  { check_maintenance_mode,       CS_TOPIC_CONTROL,      START | BLOCKED },
  { check_fencing,                CS_TOPIC_CONTROL,      START },
  { check_cancellation,           CS_TOPIC_CONTROL,      START | BLOCKED },
  { check_restart_limit,          CS_TOPIC_CONTROL,      START | BLOCKED },
  { check_restart_delay,          CS_TOPIC_CONTROL,      START },
  { check_hold,                   CS_TOPIC_CONTROL,      START | BLOCKED },
  { check_maintenance,            CS_TOPIC_CONTROL,      START | BLOCKED },
  { check_remains,                CS_TOPIC_COPIES,       BLOCKED },
  { cs_probe_wait_check,          CS_TOPIC_COPIES,       START | BLOCKED | ARRIVE },
  { cs_rivals_check,              CS_TOPIC_RIVALS,       START | BLOCKED | STAY | ARRIVE },
  { cs_room_grant_check,          CS_TOPIC_ROOM,         START | BLOCKED | STAY | ARRIVE },
  { cs_providers_check,           CS_TOPIC_PROVIDERS,    START | BLOCKED | STAY },
  { check_node,                   CS_TOPIC_NODE,         START | BLOCKED },
  { check_rules,                  CS_TOPIC_NODE,         START | BLOCKED | STAY },
  { check_module,                 CS_TOPIC_NODE,         START | BLOCKED },
  { check_definition,             CS_TOPIC_NODE,         START | BLOCKED },
  { cs_decide_check_dependencies, CS_TOPIC_DEPENDENCIES, START },
  { check_promotion,              CS_TOPIC_ORDER,        START },
  { check_dependents,             CS_TOPIC_ORDER,        START },
  /* clang-format on */
};

/* Returns the first verdict that includes one of @wanted. */
static CsRunVerdict
find (const CsRunCheck *check, CsRunTopic topics, CsRunVerdict wanted)
{
  /* The other conditions need the log. cs-stand-in.c has decided in their place. */
  if (check->group->stand_in != NULL)
    topics &= CS_TOPIC_CONTROL | CS_TOPIC_NODE | CS_TOPIC_DEPENDENCIES | CS_TOPIC_ORDER;
  for (gsize i = 0; i < G_N_ELEMENTS (conditions); i++)
    if ((conditions[i].questions & check->question) && (conditions[i].topic & topics))
      {
        CsRunVerdict verdict = conditions[i].check (check);

        if (verdict & wanted)
          return verdict;
        if (check->why != NULL)
          g_clear_pointer (check->why, cs_why_free);
      }
  return CS_RUN_ALLOWED;
}

static CsRunVerdict
answer (const CsRunCheck *check, CsRunTopic topics)
{
  if (check->question == CS_QUESTION_BLOCKED)
    return find (check, topics, CS_RUN_BLOCKED);
  if (check->question == CS_QUESTION_STAY)
    return find (check, topics, CS_RUN_MUST_STOP);
  /* A migration is not refused while a condition waits: the stop that frees its room may also remove a rival. */
  if (check->question == CS_QUESTION_ARRIVE && find (check, topics, CS_RUN_WAITS) != CS_RUN_ALLOWED)
    return CS_RUN_WAITS;
  return find (check, topics, CS_RUN_WAITS | CS_RUN_BLOCKED | CS_RUN_MUST_STOP);
}

/* Asks the conditions of @topics about @resource, which must belong to a group. Returns %CS_RUN_ALLOWED if none of them
 * objects. @why is optional, and must point to NULL. */
CsRunVerdict
cs_conditions_check (CsEngine *self, CsResource *resource, CsRunQuestion question, CsRunTopic topics, CsWhy **why)
{
  return answer (&(CsRunCheck){ self, resource->group, resource, question, why }, topics);
}

/* The same for a whole group. Only %CS_TOPICS_OF_GROUP are asked. */
CsRunVerdict
cs_conditions_check_group (CsEngine *self, CsGroup *group, CsRunQuestion question, CsRunTopic topics, CsWhy **why)
{
  return answer (&(CsRunCheck){ self, group, NULL, question, why }, topics & CS_TOPICS_OF_GROUP);
}

/* Returns the state that users see of a group on its owner. A group that is down for an obstacle is pending if waiting
 * helps, and blocked if not. */
CsGroupState
cs_conditions_get_state (CsEngine *self, CsGroup *group)
{
  CsGroupState state = cs_group_derive_state (group);
  gboolean is_missed = FALSE;

  if (cs_conditions_check_group (self, group, BLOCKED, CS_TOPIC_COPIES, NULL))
    return CS_GROUP_BLOCKED;
  if (state != CS_GROUP_OFFLINE && state != CS_GROUP_PARTIAL)
    return state;
  if (self->is_settled && cs_conditions_check_group (self, group, BLOCKED, CS_TOPIC_LEASE, NULL))
    return CS_GROUP_BLOCKED;
  for (guint i = 0; i < group->resources->len && self->is_settled; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state != CS_RESOURCE_OFFLINE || !cs_decide_wants (self, resource))
        continue;
      if (cs_conditions_check (self, resource, BLOCKED, CS_TOPIC_NODE, NULL))
        return CS_GROUP_BLOCKED;
      is_missed = TRUE;
    }
  if (cs_conditions_check_group (self, group, START, CS_TOPIC_COPIES, NULL))
    return CS_GROUP_PENDING;
  if (!is_missed || !cs_conditions_check_group (self, group, START, CS_TOPICS_OTHER_GROUPS, NULL))
    return state;
  return cs_conditions_check_group (self, group, BLOCKED, CS_TOPICS_OTHER_GROUPS, NULL) ? CS_GROUP_BLOCKED
                                                                                        : CS_GROUP_PENDING;
}
