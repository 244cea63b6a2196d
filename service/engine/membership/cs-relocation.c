/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anchors.h"
#include "cs-anti-affinity.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failback.h"
#include "cs-failover-history.h"
#include "cs-followers.h"
#include "cs-group-links.h"
#include "cs-level.h"
#include "cs-live-moves.h"
#include "cs-migration.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-relocation.h"
#include "cs-ties.h"

/*
 * Moves that restore a relation between groups: a dependent rejoins its same-node or preferred providers, and groups
 * that share an anti-affinity tag separate. The coordinator decides them, so that two owners never both give way.
 */

#define LOOK_AGAIN_US (60 * G_USEC_PER_SEC)

/* Whether the tie of @group is at rest on nodes that can hand it over. */
static gboolean
is_at_rest (CsPlacement *placement, CsGroup *group)
{
  g_autoptr(GPtrArray) members = cs_ties_collect (placement->engine->model, group);
  CsNode *owner = cs_model_get_node (placement->engine->model, cs_group_get_owner (group));

  for (guint i = 0; i < members->len; i++)
    if (!g_str_equal (cs_placement_get_place (placement, members->pdata[i]), cs_group_get_owner (members->pdata[i])))
      return FALSE;
  return owner != NULL && cs_node_is_admitted (owner);
}

static gboolean
is_movable (CsPlacement *placement, CsGroup *group)
{
  return is_at_rest (placement, group) && !cs_live_moves_are_paused (placement->engine, group);
}

/* Whether the tie of @group may meet on @node now. The pause after a failed migration applies only if a guest must
 * migrate. */
static gboolean
may_meet (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr(GPtrArray) members = cs_ties_collect (placement->engine->model, group);

  for (guint i = 0; i < members->len; i++)
    if (!g_str_equal (cs_group_get_owner (members->pdata[i]), node->id)
        && cs_migration_get_guest (placement->engine, members->pdata[i]) != NULL)
      return is_movable (placement, group);
  return is_at_rest (placement, group);
}

static void
send (CsDecision *self, CsPlacement *placement, CsGroup *group, CsNode *node, const char *rule, const char *why)
{
  g_autofree char *message = g_strdup_printf (_("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group),
                                                 cs_node_get_name (node), why);
  CsTransaction *change;

  if (cs_followers_await_others (placement, group, node))
    return;
  change = cs_decision_get_change (self);
  cs_decision_require_node (self, node);
  if (!g_str_equal (cs_group_get_owner (group), node->id))
    {
      cs_ownership_send (self->engine, change, group, node, why);
      cs_transaction_add_event (change, cs_event_new (self->engine->now.wall_us, CS_EVENT_NOTICE, "move", group->path,
                                                      cs_group_get_name (group), rule, NULL, message));
    }
  cs_placement_assign (placement, group, node);
  cs_colocation_send_companions (placement, change, group, node, FALSE);
}

static gboolean
is_chosen (CsPlacement *placement, CsGroup *group)
{
  return g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_CHOSEN_OWNER),
                      cs_placement_get_place (placement, group));
}

static gboolean
has_preference (CsModel *model, CsGroup *group)
{
  const GArray *links = cs_group_links_get (model, group);

  for (guint i = 0; i < links->len; i++)
    if (g_array_index (links, CsLink, i).flags & CS_LINK_PREFER_NODE)
      return TRUE;
  return FALSE;
}

/* An operator's move overrides a preference until one of the @providers gets a new owner. */
static gboolean
is_kept_away (CsPlacement *placement, CsGroup *group, GPtrArray *providers)
{
  for (guint i = 0; i < providers->len; i++)
    if (cs_ownership_get_token (placement->engine, providers->pdata[i])
        > cs_ownership_get_token (placement->engine, group))
      return FALSE;
  return is_chosen (placement, group);
}

static gboolean
may_approach (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsEngine *engine = placement->engine;
  g_autoptr(GPtrArray) members = cs_ties_collect (engine->model, group);
  g_autofree char *own = cs_placement_why_not (placement, group, node);
  g_autofree char *tied = cs_colocation_why_not (placement, group, node);

  for (guint i = 0; i < members->len; i++)
    {
      gint64 barred_us = cs_failover_get_barred (engine, members->pdata[i], node);

      if (barred_us > 0)
        cs_due_coordinate_at (engine, engine->now.steady_us + MIN (barred_us, LOOK_AGAIN_US));
      if (barred_us > 0 || cs_placement_find_rival (placement, members->pdata[i], node, CS_RIVAL_ANY) != NULL)
        return FALSE;
    }
  return own == NULL && tied == NULL;
}

/* Moves @group to the node that has most of the providers that it prefers. */
static void
approach (CsDecision *self, CsPlacement *placement, CsGroup *group)
{
  g_autoptr(GPtrArray) providers = cs_anchors_list_preferred (placement, group);
  CsNode *owner = cs_model_get_node (self->engine->model, cs_group_get_owner (group)), *best = owner;

  if (providers->len == 0 || !cs_group_is_desired (group) || cs_group_is_held (group) || !is_movable (placement, group)
      || is_kept_away (placement, group, providers))
    return;
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];

      if (cs_anchors_count_preferred (placement, group, node) > cs_anchors_count_preferred (placement, group, best)
          && may_approach (placement, group, node))
        best = node;
    }
  if (best != owner)
    send (self, placement, group, best, "PreferNode", _("it prefers the node of a group that it depends on"));
}

static void
reunite (CsDecision *self, CsPlacement *placement)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->engine->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsNode *node;

      if (cs_group_links_get (self->engine->model, group)->len == 0)
        continue;
      node = cs_colocation_find_meeting (placement, group);
      if (node == NULL && has_preference (self->engine->model, group))
        approach (self, placement, group);
      else if (node != NULL && may_meet (placement, group, node))
        send (self, placement, group, node, "SameNode",
              _("it must run on the same node as a group that it depends on"));
    }
}

/* Whether a move that nothing forces may take the tie of @group to @node now. It follows the rules of failback. */
static gboolean
is_worth_moving (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsEngine *engine = placement->engine;
  g_autoptr(GPtrArray) members = cs_ties_collect (engine->model, group);

  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_FAILBACK), "none"))
    return FALSE;
  for (guint i = 0; i < members->len; i++)
    if (is_chosen (placement, members->pdata[i]) || cs_placement_is_crossed (placement, members->pdata[i], node))
      return FALSE;
  for (guint i = 0; i < members->len; i++)
    if (cs_failover_get_barred (engine, members->pdata[i], node) > 0
        || !cs_failback_is_in_window (engine, members->pdata[i]))
      {
        cs_due_coordinate_at (engine, engine->now.steady_us + LOOK_AGAIN_US);
        return FALSE;
      }
  return TRUE;
}

static gboolean
has_free_node (CsPlacement *placement, CsGroup *group)
{
  for (guint i = 0; i < placement->nodes->len; i++)
    if (cs_node_is_admitted (placement->nodes->pdata[i])
        && !cs_placement_is_crossed (placement, group, placement->nodes->pdata[i]))
      return TRUE;
  return FALSE;
}

static CsNode *
find_refuge (CsPlacement *placement, CsGroup *group, gboolean is_enforced)
{
  g_auto(CsPlace) place = { NULL };

  if (!cs_placement_choose (placement, group, CS_PLACE_BEST, cs_group_get_owner (group), &place))
    return NULL;
  if (is_enforced || is_worth_moving (placement, group, place.node))
    return place.node;
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autofree char *own = cs_placement_why_not (placement, group, node);
      g_autofree char *tied = cs_colocation_why_not (placement, group, node);

      if (own == NULL && tied == NULL && is_worth_moving (placement, group, node))
        return node;
    }
  return NULL;
}

/* A group that can displace its rival takes a free node instead only before it starts, and if it would not fail back.
 * A primary stays with the replica that was elected. */
static gboolean
insists (CsPlacement *placement, CsGroup *group, CsNode *owner)
{
  const CsGroup *leader = cs_ties_get_leader (placement->engine->model, group);

  return cs_placement_find_rival (placement, group, owner, CS_RIVAL_ENFORCED) != NULL
         && (group->part == CS_PART_PRIMARY || group->state == CS_GROUP_ONLINE || group->state == CS_GROUP_PARTIAL
             || group->state == CS_GROUP_UNKNOWN
             || cs_properties_get_boolean (&leader->properties, CS_GROUP_AUTO_FAILBACK));
}

static void
separate_group (CsDecision *self, CsPlacement *placement, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (self->engine->model, cs_group_get_owner (group)), *node;
  g_autofree char *why = NULL;
  gboolean is_enforced;
  CsGroup *rival;

  if (!cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE) || cs_group_is_held (group)
      || !is_movable (placement, group))
    return;
  rival = group->state != CS_GROUP_ONLINE ? cs_placement_find_stuck_rival (placement, group, owner) : NULL;
  if (rival == NULL && !cs_placement_is_crossed (placement, group, owner))
    return;
  if (rival == NULL)
    rival = cs_placement_find_rival (placement, group, owner, CS_RIVAL_BLOCKING);
  is_enforced = rival != NULL;
  if (!is_enforced && insists (placement, group, owner))
    return;
  if (!is_enforced && has_free_node (placement, group))
    rival = cs_placement_find_rival (placement, group, owner, CS_RIVAL_ANY);
  /* An operator who moves a group next to its rival wants them together. */
  if (rival == NULL
      || (!cs_anti_affinity_are_rivals (self->engine->model, group, rival, TRUE) && is_chosen (placement, rival)))
    return;
  node = find_refuge (placement, group, is_enforced);
  why = g_strdup_printf (_("it shares an AntiAffinity tag with “%s”"), cs_group_get_name (rival));
  if (node != NULL)
    send (self, placement, group, node, "AntiAffinity", why);
}

/* A group that is known not to run gives way first, because moving it interrupts nothing. This only picks one of two
 * valid moves, so gossip may decide it. */
static int
compare_readiness_to_move (gconstpointer a, gconstpointer b)
{
  CsGroup *first = *(CsGroup *const *) a, *second = *(CsGroup *const *) b;

  if ((first->state == CS_GROUP_ONLINE) != (second->state == CS_GROUP_ONLINE))
    return first->state == CS_GROUP_ONLINE ? 1 : -1;
  return cs_anti_affinity_outranks (first, second) ? 1 : -1;
}

/* Adds the moves to the decision. It must have no other changes, because they could move the same groups. */
void
cs_relocation_decide (CsDecision *self)
{
  g_autoptr(CsPlacement) placement = NULL;
  g_autoptr(GPtrArray) tagged = NULL;

  if (!cs_level_is_reached (self->engine->model, CS_LEVEL_3))
    return;
  placement = cs_placement_new (self->engine, NULL);
  if (cs_group_links_is_in_use (self->engine->model))
    reunite (self, placement);
  tagged = cs_anti_affinity_list_tagged (self->engine->model);
  g_ptr_array_sort (tagged, compare_readiness_to_move);
  for (guint i = 0; i < tagged->len; i++)
    separate_group (self, placement, tagged->pdata[i]);
}
