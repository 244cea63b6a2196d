/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anchors.h"
#include "cs-anti-affinity.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-fitness.h"
#include "cs-group-links.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-relocation-choice.h"
#include "cs-ties.h"

/* Chooses the moves that restore a relation between groups: a dependent rejoins its same-node or preferred providers,
 * and groups that share an anti-affinity tag separate. */

#define LOOK_AGAIN_US (60 * G_USEC_PER_SEC)

/* Whether the tie of @group is at rest on nodes that can hand it over. */
static gboolean
is_at_rest (CsPlacement *placement, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (placement->engine->model, group);
  CsNode *owner = cs_model_get_node (placement->engine->model, cs_placement_get_owner (placement, group));

  for (guint i = 0; i < members->len; i++)
    if (!g_str_equal (cs_placement_get_place (placement, members->pdata[i]),
                      cs_placement_get_owner (placement, members->pdata[i])))
      return FALSE;
  return owner != NULL && cs_node_is_admitted (owner);
}

static gboolean
is_movable (CsRelocation *self, CsGroup *group)
{
  return is_at_rest (self->placement, group)
         && (self->is_paused == NULL || !self->is_paused (self->placement->engine, group));
}

/* Whether the tie of @group may meet on @node now. The pause after a failed migration applies only if a guest must
 * migrate. */
static gboolean
may_meet (CsRelocation *self, CsGroup *group, CsNode *node)
{
  CsPlacement *placement = self->placement;
  g_autoptr (GPtrArray) members = cs_ties_collect (placement->engine->model, group);

  for (guint i = 0; i < members->len; i++)
    if (!g_str_equal (cs_placement_get_owner (placement, members->pdata[i]), node->id)
        && cs_migration_get_guest (placement->engine, members->pdata[i]) != NULL)
      return is_movable (self, group);
  return is_at_rest (placement, group);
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
    if (cs_placement_has_moved (placement, providers->pdata[i])
        || cs_ownership_get_token (placement->engine, providers->pdata[i])
             > cs_ownership_get_token (placement->engine, group))
      return FALSE;
  return is_chosen (placement, group);
}

static gboolean
may_approach (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsEngine *engine = placement->engine;
  g_autoptr (GPtrArray) members = cs_ties_collect (engine->model, group);
  g_autofree char *own = cs_placement_why_not (placement, group, node);
  g_autofree char *tied = cs_colocation_why_not (placement, group, node);
  gint64 barred_us = cs_fitness_get_wait (placement, group, node, CS_TO_IMPROVE);

  if (barred_us > 0)
    cs_placement_look_again (placement, MIN (barred_us, LOOK_AGAIN_US));
  for (guint i = 0; i < members->len; i++)
    if (cs_placement_find_rival (placement, members->pdata[i], node, CS_RIVAL_ANY) != NULL)
      return FALSE;
  return own == NULL && tied == NULL && barred_us == 0;
}

/* Moves @group to the node that has most of the providers that it prefers. */
static void
approach (CsRelocation *self, CsGroup *group)
{
  CsPlacement *placement = self->placement;
  g_autoptr (GPtrArray) providers = cs_anchors_list_preferred (placement, group);
  CsNode *owner = cs_model_get_node (placement->engine->model, cs_placement_get_owner (placement, group)),
         *best = owner;

  if (providers->len == 0 || !cs_group_is_desired (group) || cs_group_is_held (group) || !is_movable (self, group)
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
    self->send (
      self, &(CsRelocationMove){ group, best, "PreferNode", _ ("it prefers the node of a group that it depends on") });
}

static const char *
describe_reunion (CsPlacement *placement, CsGroup *group)
{
  CsModel *model = placement->engine->model;
  const GArray *links = cs_group_links_get (model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *clone = cs_model_get_group (model, link->provider);
      CsGroup *own = clone != NULL && cs_group_is_clone (clone) && cs_group_links_is_anchor (model, group, link)
                       ? cs_clone_get_instance (clone, cs_placement_get_owner (placement, group))
                       : NULL;

      if (own != NULL && cs_phase_read (placement->engine, own).is_stalled)
        return _ ("the instance that it depends on is not healthy on its present node");
    }
  return _ ("it must run on the same node as a group that it depends on");
}

static void
reunite (CsRelocation *self, const GPtrArray *groups)
{
  CsPlacement *placement = self->placement;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsNode *node;

      if (cs_group_links_get (placement->engine->model, group)->len == 0)
        continue;
      node = cs_colocation_find_meeting (placement, group);
      if (node == NULL && has_preference (placement->engine->model, group))
        approach (self, group);
      else if (node != NULL && may_meet (self, group, node))
        self->send (self, &(CsRelocationMove){ group, node, "SameNode", describe_reunion (placement, group) });
    }
}

/* Whether a move that nothing forces may take the tie of @group to @node now. It follows the rules of failback. */
static gboolean
is_worth_moving (CsRelocation *self, CsGroup *group, CsNode *node)
{
  CsPlacement *placement = self->placement;
  CsEngine *engine = placement->engine;
  g_autoptr (GPtrArray) members = cs_ties_collect (engine->model, group);

  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_FAILBACK), "none"))
    return FALSE;
  for (guint i = 0; i < members->len; i++)
    if (is_chosen (placement, members->pdata[i]) || cs_placement_is_crossed (placement, members->pdata[i], node))
      return FALSE;
  for (guint i = 0; i < members->len; i++)
    if ((i == 0 && cs_fitness_get_wait (placement, group, node, CS_TO_IMPROVE) > 0)
        || (self->is_in_window != NULL && !self->is_in_window (engine, members->pdata[i])))
      {
        cs_placement_look_again (placement, LOOK_AGAIN_US);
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
find_refuge (CsRelocation *self, CsGroup *group, gboolean is_enforced)
{
  CsPlacement *placement = self->placement;
  g_auto (CsPlace) place = { NULL };

  if (!cs_placement_choose (placement, group, CS_PLACE_BEST, cs_placement_get_owner (placement, group), &place))
    return NULL;
  if (is_enforced || is_worth_moving (self, group, place.node))
    return place.node;
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autofree char *own = cs_placement_why_not (placement, group, node);
      g_autofree char *tied = cs_colocation_why_not (placement, group, node);

      if (own == NULL && tied == NULL && is_worth_moving (self, group, node))
        return node;
    }
  return NULL;
}

static CsGroupState
get_state (const CsPlacement *placement, CsGroup *group)
{
  return cs_placement_has_moved (placement, group) ? CS_GROUP_UNKNOWN : group->state;
}

/* A group that can displace its rival takes a free node instead only before it starts, and if it would not fail back.
 * A primary stays with the replica that was elected. */
static gboolean
insists (CsPlacement *placement, CsGroup *group, CsNode *owner)
{
  const CsGroup *leader = cs_ties_get_leader (placement->engine->model, group);
  CsGroupState state = get_state (placement, group);

  return cs_placement_find_rival (placement, group, owner, CS_RIVAL_ENFORCED) != NULL
         && (group->part == CS_PART_PRIMARY || state == CS_GROUP_ONLINE || state == CS_GROUP_PARTIAL
             || state == CS_GROUP_UNKNOWN || cs_properties_get_boolean (&leader->properties, CS_GROUP_AUTO_FAILBACK));
}

static void
separate_group (CsRelocation *self, CsGroup *group)
{
  CsPlacement *placement = self->placement;
  CsNode *owner = cs_model_get_node (placement->engine->model, cs_placement_get_owner (placement, group)), *node;
  g_autofree char *why = NULL;
  gboolean is_enforced;
  CsGroup *rival;

  if (!cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE) || cs_group_is_held (group)
      || !is_movable (self, group))
    return;
  rival =
    get_state (placement, group) != CS_GROUP_ONLINE ? cs_placement_find_stuck_rival (placement, group, owner) : NULL;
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
      || (!cs_anti_affinity_are_rivals (placement->engine->model, group, rival, TRUE) && is_chosen (placement, rival)))
    return;
  node = find_refuge (self, group, is_enforced);
  why = g_strdup_printf (_ ("it shares an AntiAffinity tag with “%s”"), cs_group_get_name (rival));
  if (node != NULL)
    self->send (self, &(CsRelocationMove){ group, node, "AntiAffinity", why, rival });
}

/* A group that is known not to run gives way first, because moving it interrupts nothing. This only picks one of two
 * valid moves, so gossip may decide it. */
static int
compare_readiness_to_move (gconstpointer a, gconstpointer b, gpointer placement)
{
  CsGroup *first = *(CsGroup *const *) a, *second = *(CsGroup *const *) b;
  gboolean is_online = get_state (placement, first) == CS_GROUP_ONLINE;

  if (is_online != (get_state (placement, second) == CS_GROUP_ONLINE))
    return is_online ? 1 : -1;
  return cs_anti_affinity_outranks (first, second) ? 1 : -1;
}

/* Examines the runnable @groups. */
void
cs_relocation_choose (CsRelocation *self, const GPtrArray *groups)
{
  CsModel *model = self->placement->engine->model;
  g_autoptr (GPtrArray) tagged = g_ptr_array_new ();

  if (cs_group_links_is_in_use (model))
    reunite (self, groups);
  for (guint i = 0; i < groups->len; i++)
    if (cs_anti_affinity_is_tagged (groups->pdata[i]))
      g_ptr_array_add (tagged, groups->pdata[i]);
  g_ptr_array_sort_with_data (tagged, compare_readiness_to_move, self->placement);
  for (guint i = 0; i < tagged->len; i++)
    separate_group (self, tagged->pdata[i]);
}
