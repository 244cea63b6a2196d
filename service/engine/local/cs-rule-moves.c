/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fitness.h"
#include "cs-followers.h"
#include "cs-live-moves.h"
#include "cs-maintenance.h"
#include "cs-moves.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement-rules.h"
#include "cs-rescue.h"
#include "cs-resource-query.h"
#include "cs-rule-moves.h"
#include "cs-run.h"
#include "cs-timers.h"

/* A group leaves a node that its rules exclude. If no other node can take it, it stops where it is: see cs-decide.c.
 * It also leaves at the request of a module, but then keeps running if it cannot. */

#define REQUEST_POLL_US (5 * G_TIME_SPAN_SECOND)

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

/* A module names the nodes that have something that its resource has lost here. Returns them, separated by "/", or
 * NULL. */
const char *
cs_rule_moves_get_request (const CsResource *resource)
{
  const char *nodes;

  return resource->figures != NULL && g_variant_lookup (resource->figures, "move-to", "&s", &nodes) ? nodes : NULL;
}

static CsTransaction *
new_move (CsPlacement *placement, CsGroup *group, const CsPlace *place, const char *rule, const char *why)
{
  CsEngine *self = placement->engine;
  CsTransaction *change = cs_engine_new_change (self, NULL);
  g_autofree char *message = g_strdup_printf (_ ("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group),
                                              cs_node_get_name (place->node), why);

  cs_ownership_require_node (self, change, place->node);
  cs_ownership_send (self, change, group, place->node, why);
  cs_rescue_note_move (placement, change, group, place->node);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "move", group->path,
                                                  cs_group_get_name (group), rule, place->inputs, message));
  cs_colocation_send_companions (placement, change, group, place->node, FALSE);
  return change;
}

static void
follow_rules (CsEngine *self, CsGroup *group)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  gint64 wait_us = cs_followers_get_wait (placement, group);
  g_autofree char *why = NULL;
  g_auto (CsPlace) place = { NULL };

  if (wait_us > 0)
    cs_timers_set (self->timers, CS_TIMER_PROVIDER, group->id, self->now.steady_us + wait_us);
  if (!cs_rule_moves_choose (self, placement, group, &place)
      || cs_followers_await_others (placement, group, place.node))
    return;
  why = cs_placement_rules_why_not_owner (self->model, group);
  cs_moves_commit (self, group, new_move (placement, group, &place, "PlacementRules", why));
}

/* Chooses among the nodes that @resource has named, and on which the group is not known to fail. */
static gboolean
choose_requested (CsPlacement *placement, CsResource *resource, CsPlace *place)
{
  g_auto (GStrv) names = g_strsplit (cs_rule_moves_get_request (resource), "/", -1);
  g_autoptr (GHashTable) others = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];

      if (!node->is_local
          && (!g_strv_contains ((const char *const *) names, cs_node_get_name (node))
              || cs_fitness_get_wait (placement, resource->group, node, CS_TO_RECONNECT) > 0))
        g_hash_table_add (others, node->id);
    }
  placement->missing = others;
  cs_placement_choose (placement, resource->group, CS_PLACE_BEST, cs_group_get_owner (resource->group), place);
  placement->missing = NULL;
  g_clear_pointer (&place->inputs, g_variant_unref); /* they would call those nodes absent */
  return place->node != NULL;
}

/* Only an outage justifies a restart. One failed migration does not, because an operator may have canceled it. */
static void
follow_request (CsEngine *self, CsResource *resource)
{
  CsGroup *group = resource->group;
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_autofree char *conflict = cs_live_moves_why_no_restart (self, group, TRUE), *why = NULL;
  gboolean is_paused = cs_live_moves_are_paused (self, group);
  gboolean is_cold = cs_migration_get_guest (self, group) == NULL
                     || (is_paused && cs_engine_group_run (group)->migration.has_failed_again);
  g_auto (CsPlace) place = { NULL };
  CsTransaction *change;

  cs_timers_set (self->timers, CS_TIMER_PROVIDER, group->id, self->now.steady_us + REQUEST_POLL_US);
  if (cs_group_is_held (group) || cs_resource_is_maintained (resource) || cs_ownership_is_moving (group)
      || cs_migration_is_active (group) || conflict != NULL
      || (is_cold ? cs_resource_find_degradation (resource, "outage") == NULL : is_paused)
      || !choose_requested (placement, resource, &place))
    return;
  why = g_strdup_printf (_ ("“%s” has lost a connection on its present node"), cs_resource_get_name (resource));
  change = new_move (placement, group, &place, "move-to", why);
  if (is_cold)
    cs_engine_set (change, CS_OBJECT_GROUP, group->id, "ColdMove", g_variant_new_boolean (TRUE));
  cs_moves_commit (self, group, change);
}

/* Looks at a group that this node owns. */
void
cs_rule_moves_look (CsEngine *self, CsGroup *group)
{
  if (!self->is_settled || cs_engine_group_run (group)->is_change_asked)
    return;
  if (cs_placement_rules_evict (self->model, group))
    follow_rules (self, group);
  else if (group->part == CS_PART_NONE && cs_engine_group_run (group)->is_dirty_whole)
    for (guint i = 0; i < group->resources->len; i++)
      if (cs_rule_moves_get_request (group->resources->pdata[i]) != NULL)
        {
          follow_request (self, group->resources->pdata[i]);
          return;
        }
}
