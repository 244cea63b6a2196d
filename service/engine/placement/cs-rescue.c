/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-placement.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-failover-history.h"
#include "cs-followers.h"
#include "cs-group-links.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-preemption.h"
#include "cs-probe-state.h"
#include "cs-rescue.h"
#include "cs-ties.h"
#include "cs-traits.h"

/* Placing a group that would otherwise be down. Unlike a planned move, it may take the room of lower priorities. */

static gboolean
is_with_providers (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autofree char *why = cs_group_links_has_any (placement->engine->model, group)
                           ? cs_colocation_why_not_alone (placement, group, node)
                           : NULL;

  return why == NULL;
}

/* Another node would only send the group back to such a copy. */
static gboolean
awaits_adoption (CsEngine *engine, CsGroup *group)
{
  for (guint i = 0; i < group->resources->len && cs_ownership_is_mine (engine, group); i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (cs_probes_has_copy (engine, resource) && cs_probe_is_desired (resource)
          && !cs_probe_was_ever_started (resource) && cs_resource_has_trait (resource, CS_TRAIT_MAY_HAVE_LOCAL_DATA))
        return cs_probe_get_entry (engine, resource)->is_adoptable;
    }
  return FALSE;
}

/* Like cs_placement_choose(). If no node has free room, it chooses one that can make room. A tie that still has its
 * node moves only to free room. */
gboolean
cs_rescue_choose (CsPlacement *placement, CsGroup *group, CsPlaceCase which, const char *from, CsPlace *place)
{
  g_autoptr (GPtrArray) tie = NULL;
  gboolean is_found;

  if (awaits_adoption (placement->engine, group))
    {
      *place = (CsPlace){ .why_not = g_strdup (_ ("a server that is yet to be adopted runs on its node")) };
      return FALSE;
    }
  is_found = cs_placement_choose (placement, group, which, from, place);
  if (cs_placement_get_claim (placement, group) == NULL
      || (is_found && is_with_providers (placement, group, place->node)))
    return is_found;
  tie = cs_ties_collect (placement->engine->model, group);
  if (tie->len > 1 && !placement->is_recovery)
    return is_found;
  cs_place_clear (place);
  placement->room_mode = CS_ROOM_DISPLACING;
  is_found = cs_placement_choose (placement, group, which, from, place);
  placement->room_mode = CS_ROOM_FREE;
  return is_found;
}

/* The coordinator's choice for a group that nobody runs. If the group was moving, it goes on to its target if it can.
 */
gboolean
cs_rescue_choose_successor (CsPlacement *placement, CsGroup *group, CsPlaceCase which, const char *from, CsPlace *place)
{
  CsNode *target =
    cs_model_get_node (placement->engine->model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));
  g_autofree char *why_not = target != NULL ? cs_placement_why_not (placement, group, target) : NULL;

  if (!cs_rescue_choose (placement, group, which, from, place))
    return FALSE;
  if (target == NULL || why_not != NULL)
    return TRUE;
  place->node = target;
  place->rule = "MovingTo";
  return TRUE;
}

/* Whether a vacant role in the tie of @primary is best promoted where its providers are now. */
static gboolean
has_role_that_stays (CsPlacement *placement, CsGroup *primary)
{
  g_autoptr (GPtrArray) roles = cs_ties_list_primaries (placement->engine->model, primary);

  for (guint i = 1; i < roles->len; i++)
    {
      CsGroup *role = roles->pdata[i];
      g_auto (CsPlace) place = { NULL };

      if (cs_followers_is_vacant (placement, role) && !cs_group_is_held (role)
          && cs_ties_is_dependent_primary (placement->engine->model, role)
          && cs_placement_choose (placement, role, CS_PLACE_START, "", &place)
          && cs_colocation_has_providers_at (placement, role, place.node))
        return TRUE;
    }
  return FALSE;
}

/* The coordinator's choice for a primary role that nobody runs. Returns whether the primaries that it needs must follow
 * it to that node. A primary that was found running moves none. Roles that move nothing are elected first, which saves
 * a switchover and keeps the result independent of timing. */
gboolean
cs_rescue_elect (CsPlacement *placement, CsGroup *primary, CsPlaceCase which, const char *from, CsPlace *place)
{
  gboolean is_dependent = cs_ties_is_dependent_primary (placement->engine->model, primary);

  placement->is_recovery = !is_dependent;
  if (!cs_placement_choose (placement, primary, which, from, place) || !is_dependent
      || cs_colocation_has_providers_at (placement, primary, place->node)
      || cs_clone_placement_acts_as_primary (placement->engine, primary->clone, place->node->id))
    return FALSE;
  if (!has_role_that_stays (placement, primary))
    return TRUE;
  place->node = NULL;
  place->why_not = g_strdup (_ ("another primary on the same node is promoted first"));
  return FALSE;
}

/* Chooses another node for a group that has no room on @node. */
gboolean
cs_rescue_choose_exit (CsPlacement *placement,
                       CsGroup *group,
                       CsPlaceCase which,
                       gboolean may_displace,
                       const CsNode *node,
                       CsPlace *place)
{
  if (!cs_group_is_held (group) && (group->clone == NULL || !may_displace)
      && (may_displace ? cs_rescue_choose : cs_placement_choose) (placement, group, which, node->id, place)
      && !cs_followers_await_promotion (placement, group, place->node))
    return TRUE;
  cs_place_clear (place);
  place->node = NULL;
  return FALSE;
}

/* A group that has just failed over must not go straight back to the room that it has left. */
static CsPlaceCase
get_case (CsPlacement *placement, CsGroup *group)
{
  for (guint i = 0; i < placement->nodes->len && group->failovers->len > 0; i++)
    if (cs_failover_get_rest (placement->engine, group, placement->nodes->pdata[i], CS_WHOLE_PERIOD_US) > 0)
      return CS_PLACE_FAILURE;
  return CS_PLACE_BEST;
}

/* The owner's choice for a group that does not fit on @node: free room on another node, then the room of lower
 * priorities on @node if it @has_victims, then theirs on another node. Returns FALSE if the group must wait. */
gboolean
cs_rescue_choose_room (CsPlacement *placement,
                       CsGroup *group,
                       CsNode *node,
                       gboolean has_victims,
                       gboolean may_displace,
                       CsPlace *place)
{
  g_autofree char *why_not_here = cs_placement_why_not (placement, group, node);
  gboolean may_leave = cs_rescue_may_fit (placement, group, node);

  if (may_leave && cs_rescue_choose_exit (placement, group, get_case (placement, group), FALSE, node, place))
    return TRUE;
  if (!has_victims || !may_displace || why_not_here != NULL)
    return may_leave && cs_rescue_choose_exit (placement, group, CS_PLACE_NODE_LOSS, may_displace, node, place);
  place->node = node;
  return TRUE;
}

/* @change sends @group to @node. Without free room there, the group travels stopped, and that node makes room. Call
 * this before cs_placement_assign(). */
void
cs_rescue_note_move (CsPlacement *placement, CsTransaction *change, CsGroup *group, CsNode *node)
{
  const CsClaim *claim = cs_placement_get_claim (placement, group);
  g_autofree char *why = claim != NULL ? cs_room_why_not (placement->room, group, node) : NULL;

  if (why != NULL)
    cs_engine_set (change, CS_OBJECT_GROUP, group->id, "AwaitsRoom", g_variant_new_boolean (TRUE));
  else if (claim != NULL && claim->is_waiting)
    cs_engine_unset (change, CS_OBJECT_GROUP, group->id, "AwaitsRoom");
}

/* Like cs_placement_assign(), and takes the room from the groups that @node is going to displace. */
void
cs_rescue_suppose (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) victims = NULL;

  if (cs_placement_get_claim (placement, group) != NULL)
    victims = cs_preemption_find_victims (placement->engine, placement->room, group, node);
  for (guint i = 0; victims != NULL && i < victims->len; i++)
    cs_room_put (placement->room, victims->pdata[i], NULL);
  cs_placement_assign (placement, group, node);
}

/* Whether any other node could make room for @group. This quick test spares a full cluster the costly choices. */
gboolean
cs_rescue_may_fit (const CsPlacement *placement, CsGroup *group, const CsNode *except)
{
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];

      if (node != except && node->is_up
          && (placement->missing == NULL || !g_hash_table_contains (placement->missing, node->id))
          && cs_preemption_get_cost (placement->engine, placement->room, group, node) >= 0)
        return TRUE;
    }
  return FALSE;
}
