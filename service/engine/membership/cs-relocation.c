/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failback.h"
#include "cs-followers.h"
#include "cs-live-moves.h"
#include "cs-ownership-change.h"
#include "cs-relocation-choice.h"
#include "cs-relocation.h"

/* Makes the moves that reunite or separate groups. The coordinator decides them, so that two owners never both give
 * way. */

static void
send_cb (CsRelocation *relocation, const CsRelocationMove *move)
{
  CsDecision *self = relocation->user_data;
  CsPlacement *placement = relocation->placement;
  CsGroup *group = move->group;
  CsNode *node = move->node;
  g_autofree char *message = g_strdup_printf (_ ("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group),
                                              cs_node_get_name (node), move->why);
  CsTransaction *change;

  if (cs_followers_await_others (placement, group, node))
    return;
  change = cs_decision_get_change (self);
  cs_decision_require_node (self, node);
  if (!g_str_equal (cs_group_get_owner (group), node->id))
    {
      cs_ownership_send (self->engine, change, group, node, move->why);
      cs_transaction_add_event (change, cs_event_new (self->engine->now.wall_us, CS_EVENT_NOTICE, "move", group->path,
                                                      cs_group_get_name (group), move->rule, NULL, message));
    }
  cs_placement_assign (placement, group, node);
  cs_colocation_send_companions (placement, change, group, node, FALSE);
}

/* Adds the moves to the decision. It must have no other changes, because they could move the same groups. */
void
cs_relocation_decide (CsDecision *self)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self->engine, NULL);
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->engine->model, CS_OBJECT_GROUP);
  CsRelocation relocation = { placement, send_cb, cs_live_moves_are_paused, cs_failback_is_in_window, self };

  cs_relocation_choose (&relocation, groups);
}
