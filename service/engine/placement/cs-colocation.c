/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anchors.h"
#include "cs-clone-placement.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover-history.h"
#include "cs-fitness.h"
#include "cs-followers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-ties.h"

/* What same-node dependencies mean for placement: where a group may go, and which groups go with it. */

/* The result of a check is gossip, which does not wake the coordinator. */
#define CHECK_POLL_US (250 * G_TIME_SPAN_MILLISECOND)

/* A vacant primary role keeps its followers from no node, and is never taken along. */
static gboolean
is_at (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  return g_str_equal (cs_placement_get_place (placement, group), node->id) || cs_followers_is_vacant (placement, group);
}

/* Why @member cannot be taken to @node along with another group. */
static char *
why_not_taken (CsPlacement *placement, CsGroup *member, CsNode *node)
{
  CsNode *owner = cs_model_get_node (placement->engine->model, cs_placement_get_owner (placement, member));
  g_autofree char *why = NULL;

  if (is_at (placement, member, node))
    return NULL;
  if (cs_group_is_held (member))
    return g_strdup_printf (_ ("“%s” must run on the same node and is on hold"), cs_group_get_name (member));
  if (owner != NULL && !placement->is_recovery && !cs_node_is_admitted (owner)
      && !cs_ownership_is_free (placement->engine, member))
    return g_strdup_printf (_ ("“%s” must run on the same node, and its owner “%s” is unreachable"),
                            cs_group_get_name (member), cs_node_get_name (owner));
  why = cs_placement_why_not (placement, member, node);
  if (member->part == CS_PART_PRIMARY)
    return why != NULL ? g_strdup_printf (_ ("the primary of “%s” must run on the same node, but %s"),
                                          cs_group_get_name (member), why)
                       : cs_followers_why_no_pull (placement, member, node);
  return why != NULL ? g_strdup_printf (_ ("“%s” must run on the same node, but %s"), cs_group_get_name (member), why)
                     : NULL;
}

static char *
why_no_room (CsPlacement *placement, const GPtrArray *groups, const CsNode *node)
{
  return placement->room != NULL && placement->room_mode == CS_ROOM_FREE && groups->len > 1
           ? cs_room_why_not_all (placement->room, groups, node)
           : NULL;
}

/* Why the same-node providers of @group cannot be on @node. Its dependents do not count. NULL: they can. */
char *
cs_colocation_why_not_alone (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (placement->engine->model, group);
  char *why = NULL;

  for (guint i = 0; i < needed->len && why == NULL; i++)
    why = cs_anchors_why_not (placement, needed->pdata[i], node);
  for (guint i = 1; i < needed->len && why == NULL; i++)
    why = why_not_taken (placement, needed->pdata[i], node);
  return why != NULL ? why : why_no_room (placement, needed, node);
}

/* Why the rest of the tie of @group cannot be on @node. A dependent that should be offline does not count, and
 * neither does a follower that cannot run beside its primary as it is. */
char *
cs_colocation_why_not (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (placement->engine->model, group);
  char *why = cs_colocation_why_not_alone (placement, group, node);
  CsGroup *primary = cs_ties_find_primary (placement->engine->model, group);

  for (guint i = 0; i < members->len && why == NULL; i++)
    why = cs_clone_placement_why_no_switchover (placement, members->pdata[i], node);
  for (guint i = 1; i < members->len && why == NULL; i++)
    {
      CsGroup *member = members->pdata[i];

      if (primary != NULL && cs_followers_is_stranded (placement, member, primary))
        continue;
      why = cs_anchors_why_not (placement, member, node);
      if (why == NULL && cs_properties_get_boolean (&member->properties, CS_GROUP_PERSISTENT_STATE))
        why = why_not_taken (placement, member, node);
    }
  return why != NULL ? why : why_no_room (placement, members, node);
}

/* Whether all same-node providers of @group are on @node, or are moving there. */
gboolean
cs_colocation_has_providers_at (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (placement->engine->model, group);
  g_autofree char *why = cs_anchors_why_not (placement, group, node);

  for (guint i = 1; i < needed->len; i++)
    if (!is_at (placement, needed->pdata[i], node))
      return FALSE;
  return why == NULL;
}

static gboolean
can_take (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autofree char *why = why_not_taken (placement, group, node);
  g_autofree char *providers = why == NULL ? cs_colocation_why_not_alone (placement, group, node) : NULL;

  return why == NULL && providers == NULL;
}

/* Whether @group can go to its providers on @node. That demotes no other primary, so a primary need not wait as long
 * after a failure as for a move of its tie. */
static gboolean
can_join (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autofree char *why = NULL;

  if (!cs_colocation_has_providers_at (placement, group, node))
    return FALSE;
  if (!cs_ties_is_dependent_primary (placement->engine->model, group))
    return can_take (placement, group, node);
  why = cs_placement_why_not (placement, group, node);
  return why == NULL && !cs_group_is_held (group);
}

/* Whether @provider of the vacant role @primary will be online without an operator or a retry. */
static gboolean
is_available (CsPlacement *placement, CsGroup *primary, CsGroup *provider)
{
  return (placement->assigned != NULL && g_hash_table_contains (placement->assigned, provider))
         || (cs_placement_has_moved (placement, provider) ? *cs_placement_get_owner (placement, provider) != '\0'
                                                          : cs_phase_is_coming (placement->engine, provider))
         || (provider->part == CS_PART_NONE
             && cs_group_links_find (placement->engine->model, primary, provider) == NULL);
}

/* Why the dependent role @primary cannot be elected on @node. It is elected after the primaries that it needs, and it
 * takes them to another node only if the whole tie can run there. An instance that is promoted already is adopted. */
char *
cs_colocation_why_no_election (CsPlacement *placement, CsGroup *primary, CsNode *node)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (placement->engine->model, primary);
  char *why;

  if (cs_ownership_is_free (placement->engine, primary)
      && cs_clone_placement_acts_as_primary (placement->engine, primary->clone, node->id))
    return NULL;
  for (guint i = 1; i < needed->len; i++)
    {
      CsGroup *provider = needed->pdata[i];

      if (!is_available (placement, primary, provider))
        return g_strdup_printf (provider->part == CS_PART_PRIMARY
                                  ? _ ("depends on the primary of group “%s”, which is not available")
                                  : _ ("depends on group “%s”, which is not available"),
                                cs_group_get_name (provider));
    }
  if (cs_colocation_has_providers_at (placement, primary, node))
    return NULL;
  why = cs_colocation_why_not (placement, primary, node);
  return why != NULL ? why : cs_followers_why_not_again (placement, primary, node);
}

/* Why the tie of @group would displace an enforced rival from @node. */
char *
cs_colocation_why_displacing (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (placement->engine->model, group);
  CsGroup *rival = NULL;

  for (guint i = 0; i < members->len && rival == NULL; i++)
    rival = cs_placement_find_rival (placement, members->pdata[i], node, CS_RIVAL_ENFORCED);
  return rival != NULL ? g_strdup_printf (_ ("it runs “%s”, and anti-affinity is enforced"), cs_group_get_name (rival))
                       : NULL;
}

/* Whether a provider of @group has recently left @node after a failure. The coordinator looks again when that ends. */
static gboolean
has_provider_failed (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsEngine *engine = placement->engine;
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (engine->model, group);

  for (guint i = 1; i < needed->len; i++)
    {
      gint64 rest_us = cs_fitness_get_wait (placement, needed->pdata[i], node, CS_TO_FOLLOW);

      if (rest_us == 0 || is_at (placement, needed->pdata[i], node))
        continue;
      cs_placement_look_again (placement, MIN (rest_us, CS_RECENT_FAILURE_US));
      return TRUE;
    }
  return FALSE;
}

static gboolean
can_take_tie (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autofree char *why = cs_colocation_why_not (placement, group, node);
  g_autofree char *of_node = cs_placement_why_not (placement, NULL, node);

  return !has_provider_failed (placement, group, node) && why == NULL && of_node == NULL
         && can_take (placement, group, node);
}

/* Of the nodes that can take the tie of @group, returns the one that is best for its primaries, or NULL. */
static CsNode *
find_promotable (CsPlacement *placement, CsGroup *group)
{
  CsNode *best = NULL;

  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autofree char *why = cs_placement_why_not (placement, group, node);

      if (why == NULL && can_take_tie (placement, group, node)
          && (best == NULL || cs_followers_rank (placement, group, node) > cs_followers_rank (placement, group, best)))
        best = node;
    }
  return best;
}

/* An instance that still runs is left only for one that passes its check. The owner of @here has seen such an instance,
 * but that may be outdated, or its node may be no choice for @group. */
static gboolean
does_better (CsPlacement *placement, CsGroup *group, CsNode *here, CsNode *node)
{
  if (!cs_anchors_are_online (placement, group, here)
      || cs_fitness_get_wait (placement, group, node, CS_TO_SWITCH) == 0)
    return TRUE;
  cs_placement_look_again (placement, CHECK_POLL_US);
  return FALSE;
}

/* Returns: (nullable): the node on which @group can rejoin its same-node providers. NULL if it is with them, or if no
 * node will do. Providers move only for a group that should be online, and only if their whole tie can follow. */
CsNode *
cs_colocation_find_meeting (CsPlacement *placement, CsGroup *group)
{
  CsModel *model = placement->engine->model;
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (model, group);
  CsNode *here = cs_model_get_node (model, cs_placement_get_place (placement, group));
  g_auto (CsPlace) place = { NULL };

  if (here == NULL || cs_parts[group->part].is_pinned || cs_colocation_has_providers_at (placement, group, here))
    return NULL;
  /* Only an anchor is missing. Several nodes may have an instance, and the usual rules choose among them. */
  if (needed->len == 1 && !cs_group_is_held (group)
      && cs_placement_choose (placement, group, CS_PLACE_BEST, here->id, &place))
    return does_better (placement, group, here, place.node) ? place.node : NULL;
  for (guint i = 0; i < placement->nodes->len; i++)
    if (can_join (placement, group, placement->nodes->pdata[i]))
      return placement->nodes->pdata[i];
  if (!cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    return NULL;
  if (cs_ties_find_primary (model, group) != NULL)
    return find_promotable (placement, group);
  for (guint i = needed->len; i-- > 0;)
    {
      CsNode *node = cs_model_get_node (model, cs_placement_get_place (placement, needed->pdata[i]));

      if (node != NULL && can_take_tie (placement, group, node))
        return node;
    }
  for (guint i = 0; i < placement->nodes->len; i++)
    if (can_take_tie (placement, group, placement->nodes->pdata[i]))
      return placement->nodes->pdata[i];
  return NULL;
}

/* Returns: (transfer container): the members of the tie that move when @group goes to @node. A dependent that cannot
 * run there stays behind, with the groups that only it connects to the tie. */
GPtrArray *
cs_colocation_list_companions (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) reached = g_ptr_array_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  GPtrArray *companions = g_ptr_array_new ();

  g_ptr_array_add (reached, group);
  g_hash_table_add (seen, group);
  for (guint i = 0; i < reached->len; i++)
    {
      g_autoptr (GPtrArray) next = cs_ties_list_neighbors (placement->engine->model, reached->pdata[i]);

      for (guint j = 0; j < next->len; j++)
        {
          if (!g_hash_table_add (seen, next->pdata[j]) || cs_followers_is_vacant (placement, next->pdata[j])
              || !can_take (placement, next->pdata[j], node))
            continue;
          g_ptr_array_add (reached, next->pdata[j]);
          if (!is_at (placement, next->pdata[j], node))
            g_ptr_array_add (companions, next->pdata[j]);
        }
    }
  return companions;
}

/* @change sends @group to @node. Adds the rest of its tie. @is_chosen: an operator named the node. */
void
cs_colocation_send_companions (CsPlacement *placement,
                               CsTransaction *change,
                               CsGroup *group,
                               CsNode *node,
                               gboolean is_chosen)
{
  CsEngine *engine = placement->engine;
  g_autoptr (GPtrArray) companions = NULL;
  g_autofree char *why = NULL;

  if (!cs_group_links_has_any (engine->model, group))
    return;
  cs_placement_assign (placement, group, node);
  companions = cs_colocation_list_companions (placement, group, node);
  why = g_strdup_printf (_ ("it must run on the same node as “%s”"), cs_group_get_name (group));
  for (guint i = 0; i < companions->len; i++)
    {
      CsGroup *member = companions->pdata[i];
      g_autofree char *message = g_strdup_printf (_ ("Group “%s” is moving to node “%s”: %s"),
                                                  cs_group_get_name (member), cs_node_get_name (node), why);

      cs_ownership_direct (engine, change, member, node, why);
      cs_placement_assign (placement, member, node);
      if (is_chosen)
        {
          cs_ownership_drop (engine, change, CS_OBJECT_GROUP, member->id, "Failovers");
          cs_ownership_drop (engine, change, CS_OBJECT_GROUP, member->id, "DrainedFrom");
          cs_engine_set (change, CS_OBJECT_GROUP, member->id, "ChosenOwner", g_variant_new_string (node->id));
        }
      cs_transaction_add_event (change, cs_event_new (engine->now.wall_us, CS_EVENT_NOTICE, "move", member->path,
                                                      cs_group_get_name (member), "SameNode", NULL, message));
    }
}
