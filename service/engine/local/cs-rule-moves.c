/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-followers.h"
#include "cs-live-moves.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement-rules.h"
#include "cs-rescue.h"
#include "cs-rule-moves.h"
#include "cs-run.h"
#include "cs-timers.h"

/* A group leaves a node that its rules exclude. If no other node can take it, it stops where it is: see cs-decide.c. */

/* Returns: whether @group has to leave its owner, and can go to the node in @place */
gboolean
cs_rule_moves_choose (CsEngine *self, CsPlacement *placement, CsGroup *group, CsPlace *place)
{
  if (!cs_placement_rules_evict (self->model, group) || cs_ownership_is_moving (group)
      || cs_live_moves_are_paused (self, group))
    return FALSE;
  if (cs_live_moves_choose (placement, group, place))
    return TRUE;
  cs_place_clear (place); /* as after a failure, it leaves behind the dependents that cannot follow */
  return cs_rescue_choose (placement, group, CS_PLACE_NODE_LOSS, cs_group_get_owner (group), place);
}

/* Looks at a group that this node owns. */
void
cs_rule_moves_look (CsEngine *self, CsGroup *group)
{
  g_autoptr(CsPlacement) placement = NULL;
  g_autofree char *why = NULL, *message = NULL;
  g_auto(CsPlace) place = { NULL };
  CsTransaction *change;
  gint64 wait_us;

  if (!self->is_settled || cs_engine_group_run (group)->is_change_asked
      || !cs_placement_rules_evict (self->model, group))
    return;
  placement = cs_placement_new (self, NULL);
  wait_us = cs_followers_get_wait (placement, group);
  if (wait_us > 0)
    cs_timers_set (self->timers, CS_TIMER_PROVIDER, group->id, self->now.steady_us + wait_us);
  if (!cs_rule_moves_choose (self, placement, group, &place)
      || cs_followers_await_others (placement, group, place.node))
    return;
  why = cs_placement_rules_why_not_owner (self->model, group);
  message = g_strdup_printf (_("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group),
                                cs_node_get_name (place.node), why);
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, place.node);
  cs_ownership_send (self, change, group, place.node, why);
  cs_rescue_note_move (placement, change, group, place.node);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "move", group->path,
                                                  cs_group_get_name (group), "PlacementRules", place.inputs, message));
  cs_colocation_send_companions (placement, change, group, place.node, FALSE);
  cs_moves_commit (self, group, change);
}
