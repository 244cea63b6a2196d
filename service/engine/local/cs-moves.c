/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-definition-sync.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover-history.h"
#include "cs-live-moves.h"
#include "cs-local-state.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-ties.h"

/*
 * A group on its way to another node: the log says where to; its owner takes it offline, whatever is wanted, and then hands it over. When
 * the other node is no longer there, or cannot own it any more, it stays or goes on to the next.
 */

static void
committed (CsEngine     *self,
           const char   *group_id,
           const GError *error)
{
  CsGroup *group = cs_model_get_group (self->model, group_id);

  if (group == NULL)
    return;
  cs_engine_group_run (group)->is_change_asked = FALSE;
  cs_engine_group_run (group)->is_turning_back = FALSE;
  self->due->drain = TRUE; /* it has waited for this answer */
  if (cs_engine_group_run (group)->begins_migration && error != NULL && cs_engine_may_repeat (error))
    cs_engine_mark_all (self); /* its place in the queue is free again */
  cs_engine_group_run (group)->begins_migration = FALSE;
  if (error == NULL || cs_engine_may_repeat (error))
    cs_engine_mark_group (self, group);
  else
    cs_engine_try_again (self);
}

/* Takes over @change. One change of the ownership of a group at a time is under way from here. */
void
cs_moves_commit (CsEngine      *self,
                 CsGroup       *group,
                 CsTransaction *change)
{
  cs_engine_group_run (group)->is_change_asked = TRUE;
  cs_local_state_note_change_asked (group);
  cs_engine_commit_own (self, change, committed, group->id);
}

/* Like cs_moves_commit(), for a change that takes one of the ParallelMigrations while it is being committed. */
void
cs_moves_commit_migration (CsEngine      *self,
                           CsGroup       *group,
                           CsTransaction *change)
{
  cs_engine_group_run (group)->begins_migration = TRUE;
  cs_moves_commit (self, group, change);
}

/* Cancels the move of @group and of the groups that move with it. */
void
cs_moves_call_back (CsEngine *self, CsGroup *group)
{
  g_autoptr(GPtrArray) movers = cs_ties_list_fellow_movers (self->model, group);
  CsTransaction *change = cs_engine_new_change (self, NULL);

  for (guint i = 0; i < movers->len; i++)
    cs_ownership_call_back (self, change, movers->pdata[i]);
  cs_moves_commit (self, group, change);
}

static void
add_hand_over (CsEngine      *self,
               CsTransaction *change,
               CsGroup       *group,
               CsNode        *target)
{
  g_autofree char *message = g_strdup_printf (_("Group “%s” moved to node “%s”"), cs_group_get_name (group), cs_node_get_name (target));
  GVariantDict inputs;

  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "node", "s", cs_node_get_name (target));
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  cs_ownership_give (self, change, group, target);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "group-moved", group->path, cs_group_get_name (group), NULL,
                                                  g_variant_dict_end (&inputs), message));
}

/* After a failure with FenceOnFailure, only fencing proves that the group has stopped. */
static gboolean
awaits_fencing (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_engine_resource_run (group->resources->pdata[i])->fence_step != CS_FENCE_STEP_NONE)
      return TRUE;
  return cs_parts[group->part].needs_instance && awaits_fencing (cs_clone_get_instance (group->clone, cs_group_get_owner (group)));
}

/* Groups that are tied to one node change their owner together, when the last of them is down. */
static void
hand_over (CsEngine *self,
           CsGroup  *group,
           CsNode   *target)
{
  g_autoptr(GPtrArray) movers = cs_ties_list_fellow_movers (self->model, group);
  CsTransaction *change;

  for (guint i = 0; i < movers->len; i++)
    if (!cs_activity_permits_handover (movers->pdata[i]) || cs_engine_group_run (movers->pdata[i])->is_change_asked
        || awaits_fencing (movers->pdata[i]) || cs_definition_sync_holds_move (self, movers->pdata[i])
        || cs_migration_is_active (movers->pdata[i]))
      return;
  change = cs_engine_new_change (self, NULL);
  cs_engine_send_record (self); /* that the last of it is offline comes first */
  cs_ownership_require_node (self, change, target);
  for (guint i = 0; i < movers->len; i++)
    add_hand_over (self, change, movers->pdata[i], target);
  cs_moves_commit (self, group, change);
}

/* A part of a clone has stopped, and the coordinator decides where it runs next. */
static void
let_go (CsEngine *self,
        CsGroup  *group)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (group));
  const char *why = cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON);
  const CsPartTraits *traits = &cs_parts[group->part];
  g_autofree char *message = g_strdup_printf (_(traits->released), cs_group_get_name (group), node, why);

  cs_engine_send_record (self);
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  cs_ownership_give (self, change, group, NULL);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_INFO, traits->released_kind,
                                                  group->path, cs_group_get_name (group), NULL,
                                                  g_variant_new_parsed (traits->is_pinned ? "{'instance': <%s>}" : "{'instance': <%s>, 'node': <''>}", node), message));
  cs_moves_commit (self, group, change);
}

/* The way is barred. */
static void
turn_back (CsEngine   *self,
           CsGroup    *group,
           CsNode     *target,
           const char *why)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  g_autoptr(GPtrArray) movers = cs_ties_list_fellow_movers (self->model, group);
  const char *name = target != NULL ? cs_node_get_name (target) : cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO);
  g_autofree char *message = g_strdup_printf (_("Group “%s” cannot move to node “%s”: %s"), cs_group_get_name (group), name, why);

  for (guint i = 0; i < movers->len; i++)
    {
      cs_ownership_call_back (self, change, movers->pdata[i]);
      cs_failover_take_back (self, change, movers->pdata[i]);
    }
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "move-ended", group->path, cs_group_get_name (group), "NotPossibleOwner", NULL, message));
  cs_moves_commit (self, group, change);
}

static CsNode *
get_target (CsEngine *self,
            CsGroup  *group)
{
  return cs_model_get_node (self->model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));
}

/* Returns: (transfer full) (nullable): why the move of @group to @target, which may be NULL, must be turned back */
char *
cs_moves_why_not (CsPlacement *placement,
                  CsGroup     *group,
                  CsNode      *target)
{
  char *why_not = target == NULL ? g_strdup (_("the node no longer exists")) : cs_placement_why_not (placement, group, target);

  if (why_not == NULL && !cs_migration_is_active (group) && cs_live_moves_await_instance (placement->engine, group))
    return NULL;
  return why_not != NULL ? why_not : cs_colocation_why_not_alone (placement, group, target);
}

/* A group of this node, before its resources are looked at: nothing is stopped for a move that cannot succeed. */
void
cs_moves_check_target (CsEngine *self,
                       CsGroup  *group)
{
  CsNode *target = get_target (self, group);
  g_autoptr(CsPlacement) placement = NULL;
  g_autofree char *why_not = NULL;

  if (!cs_ownership_is_moving (group) || cs_ownership_is_released (group) || cs_engine_group_run (group)->is_change_asked || cs_migration_is_active (group))
    return;
  placement = cs_placement_new (self, NULL);
  why_not = cs_moves_why_not (placement, group, target);
  if (why_not == NULL)
    return;
  cs_engine_group_run (group)->is_turning_back = TRUE;
  turn_back (self, group, target, why_not);
}

/* The same group, after its resources were looked at. */
void
cs_moves_look (CsEngine *self,
               CsGroup  *group)
{
  if (!cs_ownership_is_moving (group) || cs_engine_group_run (group)->is_change_asked || awaits_fencing (group) || cs_migration_is_active (group))
    return;
  if (!self->is_settled || !cs_activity_permits_handover (group)) /* before, what has not been found yet only looks down */
    return;
  if (cs_ownership_is_released (group))
    let_go (self, group);
  else
    hand_over (self, group, get_target (self, group));
}
