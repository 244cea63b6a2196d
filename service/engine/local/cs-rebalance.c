/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anchors.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fitness.h"
#include "cs-live-moves.h"
#include "cs-migration.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement-rules.h"
#include "cs-rebalance.h"
#include "cs-ties.h"

/* Evens out the load. Each step relieves the fullest node that can be relieved, by the move that helps it most. Every
 * move goes to room that is free now, so the moves can run in any order, and any of them may fail. */

/* Nodes whose loads differ by less are even. */
#define TOLERANCE 0.1
/* A move must lower the higher of the two loads by this share of the group's own size. */
#define GAIN_MIN 0.25
#define EPSILON 1e-9

#define REASON N_ ("the load is being rebalanced")

typedef struct
{
  const CsClaim *claim;
  const CsAccount *target;
  double gain;
} Move;

/* Other resources of the group, and tied groups, would be restarted. */
static gboolean
is_movable (CsEngine *self, const CsClaim *claim)
{
  CsGroup *group = claim->group;
  g_autoptr (GPtrArray) tie = cs_ties_collect (self->model, group);

  return claim->is_counted && claim->owner != NULL && cs_node_is_admitted (claim->owner->node)
         && group->state == CS_GROUP_ONLINE && group->resources->len == 1 && tie->len == 1 && !cs_group_is_held (group)
         && !cs_ownership_is_moving (group) && !cs_migration_is_active (group)
         && cs_migration_get_guest (self, group) != NULL && !cs_live_moves_are_paused (self, group);
}

/* The move must not go against a preference, or the cluster would undo it. */
static gboolean
is_acceptable (CsPlacement *placement, CsGroup *group, CsNode *from, CsNode *to)
{
  CsModel *model = placement->engine->model;
  g_autofree const char **preferred = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);
  g_autofree char *own = cs_placement_why_not (placement, group, to);
  g_autofree char *tied = own == NULL ? cs_colocation_why_not (placement, group, to) : NULL;

  if (g_strv_contains (preferred, from->id)
      && (!g_strv_contains (preferred, to->id)
          || cs_properties_get_boolean (&group->properties, CS_GROUP_AUTO_FAILBACK)))
    return FALSE;
  return own == NULL && tied == NULL && !cs_placement_is_crossed (placement, group, to)
         && cs_fitness_get_wait (placement, group, to, CS_TO_IMPROVE) == 0
         && cs_placement_rules_get_score (model, group, to) >= cs_placement_rules_get_score (model, group, from)
         && cs_anchors_count_preferred (placement, group, to) >= cs_anchors_count_preferred (placement, group, from);
}

static void
consider (CsPlacement *placement, const CsClaim *claim, const GPtrArray *targets, Move *best)
{
  const CsRoom *room = placement->room;
  double before = cs_room_get_fill (room, claim->owner, claim, 0),
         after = cs_room_get_fill (room, claim->owner, claim, -1);

  for (guint i = targets->len; i-- > 0 && before - after > best->gain + EPSILON;)
    {
      const CsAccount *target = targets->pdata[i];
      double load = cs_room_get_fill (room, target, claim, 0), filled = cs_room_get_fill (room, target, claim, 1);
      double gain = before - MAX (after, filled);
      gboolean is_worthwhile =
        (before > 1 && filled <= 1) || (before - load > TOLERANCE + EPSILON && gain >= GAIN_MIN * (before - after));

      if (load >= 0 && is_worthwhile && gain > best->gain + EPSILON
          && is_acceptable (placement, claim->group, claim->owner->node, target->node))
        *best = (Move){ claim, target, gain };
    }
}

static int
compare_fills (gconstpointer a, gconstpointer b, gpointer room)
{
  double first = cs_room_get_fill (room, *(CsAccount *const *) a, NULL, 0),
         second = cs_room_get_fill (room, *(CsAccount *const *) b, NULL, 0);

  return (first < second) - (first > second);
}

static Move
find_move (CsPlacement *placement, GPtrArray *accounts, GHashTable *movable)
{
  Move best = { NULL };

  g_ptr_array_sort_with_data (accounts, compare_fills, placement->room);
  for (guint i = 0; i < accounts->len && best.claim == NULL; i++)
    {
      const GPtrArray *claims = ((CsAccount *) accounts->pdata[i])->claims;

      for (guint j = 0; j < claims->len; j++)
        if (g_hash_table_contains (movable, claims->pdata[j]))
          consider (placement, claims->pdata[j], accounts, &best);
    }
  return best;
}

/* Adds the moves to @change. No group moves twice. */
void
cs_rebalance_decide (CsEngine *self, CsTransaction *change)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_autoptr (GHashTable) movable = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) accounts = g_ptr_array_new ();
  const CsLedger *ledger = cs_ledger_get (self->model);

  if (ledger == NULL)
    return;
  g_ptr_array_extend (accounts, ledger->accounts, NULL, NULL);
  for (guint i = 0; i < ledger->claims->len; i++)
    if (is_movable (self, ledger->claims->pdata[i]))
      g_hash_table_add (movable, ledger->claims->pdata[i]);
  for (Move move; (move = find_move (placement, accounts, movable)).claim != NULL;)
    {
      CsGroup *group = move.claim->group;
      CsNode *node = move.target->node;
      g_autofree char *message = g_strdup_printf (_ ("Group “%s” is moving to node “%s”: %s"),
                                                  cs_group_get_name (group), cs_node_get_name (node), _ (REASON));

      g_hash_table_remove (movable, move.claim);
      cs_placement_assign (placement, group, node);
      cs_ownership_require_node (self, change, node);
      cs_ownership_send (self, change, group, node, REASON);
      cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "DrainedFrom");
      cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "move", group->path,
                                                      cs_group_get_name (group), "LowestLoad", NULL, message));
    }
}

/* Whether a rebalance is the reason for the current move of @group. */
gboolean
cs_rebalance_is_moving (CsGroup *group)
{
  return g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON), REASON);
}
