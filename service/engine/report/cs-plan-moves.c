/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-decide.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-decide.h"
#include "cs-decision.h"
#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-failback.h"
#include "cs-failover-history.h"
#include "cs-failover.h"
#include "cs-failure.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration-change.h"
#include "cs-move-wait.h"
#include "cs-moves.h"
#include "cs-node-loss.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement.h"
#include "cs-plan-room.h"
#include "cs-plan.h"
#include "cs-recovery-state.h"
#include "cs-relocation.h"
#include "cs-rescue.h"
#include "cs-retry.h"
#include "cs-rule-moves.h"
#include "cs-run.h"

/* Which groups a change moves. The decisions of the owners and of the coordinator are applied on trial, until none is left to make. */

/* One move may cause another, as when it makes room for a failback. This only guards against a circle. */
#define MOST_ROUNDS 32

/* Adds to @change what the owner of @group would decide. */
typedef void (*Rule) (CsPlan *plan, CsPlacement *placement, CsGroup *group, CsTransaction *change);

static CsNode *
get_owner (CsPlan  *plan,
           CsGroup *group)
{
  return cs_model_get_node (plan->engine->model, cs_group_get_owner (group));
}

static void
add_note (CsPlan *plan,
          char   *note)
{
  if (g_ptr_array_find_with_equal_func (plan->notes, note, g_str_equal, NULL))
    g_free (note);
  else
    g_ptr_array_add (plan->notes, note);
}

static void
send (CsPlan        *plan,
      CsPlacement   *placement,
      CsGroup       *group,
      CsNode        *node,
      CsTransaction *change)
{
  cs_ownership_send (plan->engine, change, group, node, "");
  cs_plan_get_group_outlook (plan, group)->is_touched = TRUE;
  if (node == NULL)
    return;
  cs_rescue_note_move (placement, change, group, node);
  cs_placement_assign (placement, group, node);
  cs_colocation_send_companions (placement, change, group, node, FALSE);
}

static gboolean
cannot_be_stopped (CsPlan  *plan,
                   CsGroup *group)
{
  for (guint i = 0; i < group->resources->len && !cs_plan_get_group_outlook (plan, group)->has_moved; i++)
    if (cs_remains_are_told (group->resources->pdata[i]) && !cs_plan_get_outlook (plan, group->resources->pdata[i])->is_gone)
      return TRUE;
  return FALSE;
}

static void
move (CsPlan        *plan,
      CsGroup       *group,
      CsNode        *target,
      CsTransaction *change)
{
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  gboolean is_declined = cs_migration_is_declined (plan->engine, group) || (outlook->has_moved && outlook->guest == NULL);
  g_autofree char *why_not = NULL, *wait = cs_plan_concerns (plan, group) ? cs_move_wait_describe (plan->engine, group) : NULL;
  g_autofree char *stopped = cs_plan_concerns (plan, group) ? cs_move_wait_find_stopped (plan->engine, group) : NULL;

  if (wait != NULL)
    add_note (plan, g_steal_pointer (&wait));
  if (stopped != NULL)
    add_note (plan, g_strdup_printf (_("%s, and the move starts it"), stopped));
  outlook->guest = is_declined ? NULL : cs_migration_get_guest (plan->engine, group);
  if (outlook->guest != NULL)
    {
      cs_migration_hand_over (plan->engine, change, group, target);
      return;
    }
  cs_ownership_give (plan->engine, change, group, target);
  cs_group_find_guest (plan->engine->model, group, &why_not);
  if (why_not != NULL && !is_declined && group->state != CS_GROUP_OFFLINE && cs_plan_concerns (plan, group))
    add_note (plan, g_strdup_printf (_("“%s” cannot migrate live and will be restarted: %s"), cs_group_get_name (group), why_not));
}

/* As cs_moves_look(). */
static void
hand_over (CsPlan        *plan,
           CsPlacement   *placement,
           CsGroup       *group,
           CsTransaction *change)
{
  CsNode *target = cs_model_get_node (plan->engine->model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));
  g_autofree char *why_not = cs_moves_why_not (placement, group, target);

  if (cs_ownership_is_released (group) && !cannot_be_stopped (plan, group))
    cs_ownership_give (plan->engine, change, group, NULL);
  else if (why_not != NULL)
    cs_ownership_keep (plan->engine, change, group);
  else if (!cannot_be_stopped (plan, group))
    move (plan, group, target, change);
  else if (cs_plan_concerns (plan, group))
    add_note (plan, g_strdup_printf (_("“%s” cannot move until a resource that failed to stop has stopped"), cs_group_get_name (group)));
}

/* Whether a simulated failure of the resource is one too many for its node. */
static gboolean
exceeds_threshold (CsPlan     *plan,
                   CsResource *resource)
{
  return cs_plan_get_outlook (plan, resource)->fails && !cs_plan_get_group_outlook (plan, resource->group)->has_moved && !cs_plan_is_left_alone (plan, resource) &&
         cs_failure_predict (resource, plan->engine->now.wall_us) == CS_RECOVERY_LEAVING;
}

static gboolean
fail_over (CsPlan        *plan,
           CsPlacement   *placement,
           CsResource    *resource,
           gboolean       may_return,
           CsTransaction *change)
{
  CsGroup *group = resource->group;
  CsNode *node = cs_failover_get_target (plan->engine, group, may_return);

  if (node == NULL)
    return FALSE;
  send (plan, placement, group, node, change);
  cs_failover_note (plan->engine, change, group, resource->state == CS_RESOURCE_FAILED || cs_plan_get_outlook (plan, resource)->fails);
  return TRUE;
}

/* As cs_failure_happened() and cs_failure_leave_barred_node(). */
static void
answer_failure (CsPlan        *plan,
                CsPlacement   *placement,
                CsGroup       *group,
                CsTransaction *change)
{
  CsResource *barred;

  for (guint i = 0; i < group->resources->len; i++)
    if (exceeds_threshold (plan, group->resources->pdata[i]) && fail_over (plan, placement, group->resources->pdata[i], FALSE, change))
      return;
  barred = cs_node_is_draining (get_owner (plan, group)) ? NULL : cs_plan_find_barred (plan, group);
  if (barred != NULL)
    fail_over (plan, placement, barred, TRUE, change);
}

/* As cs_drain_look(). */
static void
drain (CsPlan        *plan,
       CsPlacement   *placement,
       CsGroup       *group,
       CsTransaction *change)
{
  CsNode *owner = get_owner (plan, group);
  g_auto(CsPlace) place = { NULL };
  CsDrainChoice choice;

  if (!cs_node_is_draining (owner) && !cs_properties_get_boolean (&owner->properties, CS_NODE_STOPPED))
    return;
  choice = cs_drain_choose (placement, group, &place);
  if (choice == CS_DRAIN_LEAVES)
    send (plan, placement, group, place.node, change);
  else if (choice == CS_DRAIN_WAITS || group->resources->len == 0 || !cs_plan_concerns (plan, group))
    return;
  else if (cs_group_is_maintained (group))
    add_note (plan, g_strdup_printf (_("“%s” is in maintenance mode and stays on its node"), cs_group_get_name (group)));
  else if (cs_group_is_held (group))
    add_note (plan, g_strdup_printf (_("“%s” is on hold and stays on its node"), cs_group_get_name (group)));
  else
    add_note (plan, g_strdup_printf (_("“%s” cannot move: %s"), cs_group_get_name (group), place.why_not));
}

/* As cs_rule_moves_look(). */
static void
obey_rules (CsPlan        *plan,
            CsPlacement   *placement,
            CsGroup       *group,
            CsTransaction *change)
{
  g_auto(CsPlace) place = { NULL };

  if (cs_rule_moves_choose (plan->engine, placement, group, &place))
    send (plan, placement, group, place.node, change);
}

/* As cs_failback_look(). */
static void
fail_back (CsPlan        *plan,
           CsPlacement   *placement,
           CsGroup       *group,
           CsTransaction *change)
{
  gint64 wait_us = G_MAXINT64;
  CsNode *node = cs_failback_get_target (plan->engine, placement, group, &wait_us);

  if (node != NULL)
    send (plan, placement, group, node, change);
  else if (wait_us != G_MAXINT64 && cs_plan_get_group_outlook (plan, group)->is_touched)
    add_note (plan, g_strdup_printf (_("“%s” will fail back later, when FailbackWindow and FailoverPeriodMs allow it"), cs_group_get_name (group)));
}

/* As cs_probes_look_at_group(). */
static void
adopt (CsPlan        *plan,
       CsPlacement   *placement,
       CsGroup       *group,
       CsTransaction *change)
{
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  CsNode *node = !outlook->is_adopted ? cs_plan_find_adopter (plan, group) : NULL;

  if (node == NULL)
    return;
  outlook->is_adopted = TRUE;
  cs_ownership_give (plan->engine, change, group, node);
}

/* As cs_retry_look(). */
static void
retry (CsPlan        *plan,
       CsPlacement   *placement,
       CsGroup       *group,
       CsTransaction *change)
{
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  g_auto(GStrv) candidates = g_strdupv (outlook->candidates);
  gboolean is_on_owner = FALSE;
  gboolean gains = outlook->has_given_up && !outlook->has_moved && cs_retry_update_candidates (plan->engine, group, &candidates, &is_on_owner);

  for (guint i = 0; i < group->resources->len && gains; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (cs_retry_get_time (resource) == 0 || cs_plan_get_outlook (plan, resource)->is_retried || !cs_decide_wants (plan->engine, resource))
        continue;
      if (is_on_owner)
        cs_plan_get_outlook (plan, resource)->is_retried = outlook->is_touched = TRUE;
      else if (cs_retry_awaits_failover (resource) && fail_over (plan, placement, resource, TRUE, change))
        return;
    }
}

/* Returns: whether anything changed */
static gboolean
apply (CsPlan        *plan,
       GPtrArray     *groups,
       CsTransaction *change)
{
  gboolean is_changed = cs_trial_apply (plan->trial, change);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, groups->pdata[i]);

      outlook->has_moved |= get_owner (plan, groups->pdata[i]) != outlook->origin;
    }
  return is_changed;
}

static gboolean
ask_owners (CsPlan    *plan,
            GPtrArray *groups,
            Rule       rule)
{
  g_autoptr(CsPlacement) placement = cs_placement_new (plan->engine, NULL);
  g_autoptr(CsTransaction) change = cs_transaction_new ();

  if (rule == answer_failure) /* a dependent that restarts may have to leave a paused node */
    cs_plan_links (plan);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsNode *owner = get_owner (plan, group);

      if (placement->assigned != NULL && g_hash_table_contains (placement->assigned, group))
        continue; /* it goes along with its tie */
      if (owner != NULL && cs_node_is_admitted (owner) && cs_ownership_is_moving (group) == (rule == hand_over) && !cs_trial_is_deleted (plan->trial, group->id))
        rule (plan, placement, group, change);
    }
  return change->changes->len > 0 && apply (plan, groups, change);
}

static gboolean
ask_coordinator (CsPlan    *plan,
                 GPtrArray *groups)
{
  g_autoptr(GHashTable) none = g_hash_table_new (g_str_hash, g_str_equal), required = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr(CsTransaction) change = cs_transaction_new ();
  CsDecision decision = { .engine = plan->engine, .change = change, .admitted = none, .rebooted = none, .lost = none, .stopped = none, .required = required };

  cs_node_loss_decide (&decision);
  if (change->changes->len == 0)
    cs_clone_decide (&decision);
  if (change->changes->len == 0)
    cs_relocation_decide (&decision);
  return change->changes->len > 0 && apply (plan, groups, change);
}

static gboolean
hand_out_room (CsPlan    *plan,
               GPtrArray *groups)
{
  g_autoptr(CsTransaction) change = cs_plan_room_decide (plan);

  return change->changes->len > 0 && apply (plan, groups, change);
}

/* What follows from @change without a choice: a node that is to be fenced stops, and the only node of a cluster owns every group. */
static void
add_certainties (CsPlan        *plan,
                 GPtrArray     *groups,
                 CsTransaction *change)
{
  g_autoptr(CsTransaction) follows = cs_transaction_new ();

  for (guint i = 0; i < change->changes->len; i++)
    {
      CsChange *one = change->changes->pdata[i];
      const char *node;

      if (!g_str_has_prefix (one->key, "/fencings/") || !g_str_has_suffix (one->key, "/Node") || one->value == NULL || !g_variant_is_of_type (one->value, G_VARIANT_TYPE_STRING))
        continue;
      node = g_variant_get_string (one->value, NULL);
      cs_engine_set (follows, CS_OBJECT_NODE, node, "Membership", g_variant_new_string (CS_MEMBERSHIP_FENCED));
      for (guint j = 0; j < groups->len; j++)
        cs_plan_get_group_outlook (plan, groups->pdata[j])->is_touched |= g_str_equal (cs_group_get_owner (groups->pdata[j]), node);
    }
  apply (plan, groups, follows);
}

/* Gives each group its final owner, on trial. @change has been applied. */
void
cs_plan_moves (CsPlan        *plan,
               CsTransaction *change)
{
  GPtrArray *groups = plan->scope;
  g_autoptr(GPtrArray) by_priority = g_ptr_array_copy (groups, NULL, NULL);
  gboolean is_changed = TRUE;

  cs_room_sort (plan->engine->model, by_priority);
  add_certainties (plan, groups, change);
  for (guint round = 0; round < MOST_ROUNDS && is_changed; round++)
    is_changed = ask_coordinator (plan, groups) || ask_owners (plan, groups, adopt) || ask_owners (plan, groups, obey_rules) ||
                 ask_owners (plan, by_priority, answer_failure) || ask_owners (plan, by_priority, drain) ||
                 ask_owners (plan, groups, fail_back) || ask_owners (plan, groups, hand_over) || ask_owners (plan, groups, retry) || hand_out_room (plan, groups);
}
