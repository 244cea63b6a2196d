/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-conditions.h"
#include "cs-engine-state.h"
#include "cs-find-room.h"
#include "cs-plan-room.h"
#include "cs-room-decide.h"
#include "cs-room-grant.h"

/* Capacity in a plan. */

static gboolean
keeps_room (CsPlan *plan, const CsClaim *claim)
{
  const CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, claim->group);

  for (guint i = 0; i < claim->group->resources->len && !outlook->has_moved && !claim->is_waiting; i++)
    if (((CsResource *) claim->group->resources->pdata[i])->state != CS_RESOURCE_OFFLINE)
      return TRUE;
  return outlook->is_adopted;
}

/* As cs_room_keeper_look() on every node. */
CsTransaction *
cs_plan_room_decide (CsPlan *plan)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (plan->engine, NULL);
  CsTransaction *change = cs_transaction_new ();

  for (guint i = 0; placement->room != NULL && i < placement->nodes->len; i++)
    {
      CsRoomDecision decision = { placement, change, placement->nodes->pdata[i], NULL };
      const CsAccount *account = cs_ledger_get_account (placement->room->ledger, decision.node);
      g_autoptr (GPtrArray) groups = g_ptr_array_new ();

      for (guint j = 0; j < account->claims->len && cs_node_is_admitted (decision.node); j++)
        {
          const CsClaim *claim = account->claims->pdata[j];

          if (cs_trial_is_deleted (plan->trial, claim->group->id))
            cs_room_put (placement->room, claim->group, NULL);
          else if (cs_room_decide_needs_room (&decision, claim, keeps_room (plan, claim)))
            g_ptr_array_add (groups, claim->group);
        }
      cs_room_decide (&decision, groups);
    }
  for (guint i = 0; i < change->changes->len; i++)
    {
      const char *property;
      CsObjectKind kind;
      g_autofree char *id = cs_trial_split_key (((CsChange *) change->changes->pdata[i])->key, &kind, &property);

      if (id != NULL && kind == CS_OBJECT_GROUP)
        cs_plan_get_group_outlook (plan, cs_model_get_group (plan->engine->model, id))->is_touched = TRUE;
    }
  return change;
}

/* Notes it if @group ends up without room. */
void
cs_plan_room_follow (CsPlan *plan, CsGroup *group)
{
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  g_autoptr (CsWhy) why = NULL;

  if (!cs_room_grant_is_denied (group) || outlook->is_displaced)
    return;
  outlook->is_displaced = outlook->is_interrupted = TRUE;
  if (cs_plan_concerns (plan, group)
      && cs_conditions_check_group (plan->engine, group, CS_QUESTION_BLOCKED, CS_TOPIC_ROOM, &why))
    g_ptr_array_add (plan->notes, g_strdup_printf (_ ("“%s” will not run: %s"), cs_group_get_name (group), why->text));
}

/* If the plan concerns a group with demands, warns of the shortages that exist afterwards. */
void
cs_plan_room_note_reserve (CsPlan *plan)
{
  const CsLedger *ledger = cs_ledger_get (plan->engine->model);
  g_autoptr (CsProblemSet) set = NULL;
  gboolean is_concerned = FALSE;

  for (guint i = 0; ledger != NULL && i < ledger->claims->len; i++)
    {
      const CsClaim *claim = ledger->claims->pdata[i];

      if (cs_trial_is_deleted (plan->trial, claim->group->id)) /* the ledger still counts it */
        return;
      is_concerned |= claim->is_counted && cs_plan_concerns (plan, claim->group);
    }
  if (!is_concerned)
    return;
  set = cs_problem_set_new (plan->engine);
  cs_find_room_problems (set);
  cs_find_room_reserve (set);
  for (guint i = 0; i < set->problems->len; i++)
    g_ptr_array_add (plan->notes,
                     g_strdup_printf (_ ("After this change: %s"), ((CsProblem *) set->problems->pdata[i])->summary));
}
