/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anti-affinity.h"
#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-group-links.h"
#include "cs-maintenance.h"
#include "cs-obstacles.h"
#include "cs-phase.h"
#include "cs-phrase.h"
#include "cs-placement-tags.h"

/* Which groups of a forecast cannot start on the nodes that they get, and why. */

static void check_providers (CsOutcomes *self, CsOutcome *outcome);

/* Returns a provider for @link that runs after the loss, on @node unless that is NULL. Otherwise NULL. */
static CsGroup *
find_provider (const CsOutcomes *self, const CsLink *link, const CsNode *node)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (self->engine->model, link);

  for (guint i = 0; i < providers->len; i++)
    {
      CsGroup *provider = providers->pdata[i];
      const CsNode *its = cs_outcomes_get_node (self, provider);

      if (its != NULL && (node == NULL || its == node)
          && (cs_outcomes_find (self, provider) != NULL || cs_phase_is_coming (self->engine, provider)))
        return provider;
    }
  return NULL;
}

/* Returns the dependency that keeps the group from starting, or NULL. Start-only providers count, because the group has
 * stopped. */
static const CsLink *
find_unmet_link (const CsOutcomes *self, const CsOutcome *outcome)
{
  const GArray *links = cs_group_links_get (self->engine->model, outcome->group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (!(link->flags & CS_LINK_OPTIONAL)
          && find_provider (self, link, link->flags & CS_LINK_SAME_NODE ? outcome->place.node : NULL) == NULL)
        return link;
    }
  return NULL;
}

static void
block (CsOutcomes *self, CsOutcome *outcome, CsObstacleKind kind, CsGroup *culprit)
{
  CsGroup *group = outcome->group;
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (self->engine->model, group);

  outcome->obstacle.kind = kind;
  outcome->obstacle.culprit = culprit;
  if (group->part == CS_PART_INSTANCE)
    g_ptr_array_extend (dependents, group->clone->primaries, NULL, NULL);
  for (guint i = 0; i < dependents->len; i++)
    check_providers (self, cs_outcomes_find (self, dependents->pdata[i]));
}

/* Returns the outcome of the instance below the primary role of @outcome, if that instance cannot start. */
static const CsOutcome *
find_blocked_instance (const CsOutcomes *self, const CsOutcome *outcome)
{
  const CsOutcome *instance =
    outcome->group->part == CS_PART_PRIMARY && outcome->place.node != NULL
      ? cs_outcomes_find (self, cs_clone_get_instance (outcome->group->clone, outcome->place.node->id))
      : NULL;

  return instance != NULL && instance->obstacle.kind != CS_OBSTACLE_NONE ? instance : NULL;
}

/* @outcome is nullable. */
static void
check_providers (CsOutcomes *self, CsOutcome *outcome)
{
  const CsOutcome *instance;
  const CsLink *link;

  if (outcome == NULL || cs_outcomes_get_node (self, outcome->group) == NULL)
    return;
  instance = find_blocked_instance (self, outcome);
  link = find_unmet_link (self, outcome);
  if (instance != NULL)
    block (self, outcome, instance->obstacle.kind, instance->obstacle.culprit);
  else if (link != NULL)
    block (self, outcome, CS_OBSTACLE_PROVIDER, cs_model_get_group (self->engine->model, link->provider));
}

/* Whether @group ran on its node before the loss. It keeps its seat there through a restart. */
static gboolean
is_seated (const CsOutcomes *self, const CsGroup *group)
{
  const CsOutcome *outcome = cs_outcomes_find (self, group);

  return outcome == NULL || (outcome->impact != CS_IMPACT_NONE && outcome->place.node == outcome->from);
}

static gboolean
wins_seat (const CsOutcomes *self, CsGroup *group, CsGroup *rival)
{
  CsModel *model = self->engine->model;

  if (cs_anti_affinity_displaces (model, group, rival) || cs_anti_affinity_displaces (model, rival, group))
    return cs_anti_affinity_outranks (group, rival);
  return is_seated (self, group) != is_seated (self, rival) ? is_seated (self, group)
                                                            : cs_anti_affinity_outranks (group, rival);
}

static void
check_rivals (CsOutcomes *self, CsPlacement *placement, CsOutcome *outcome)
{
  CsGroup *group = outcome->group;
  g_autoptr (GPtrArray) rivals = cs_placement_list_peers (placement, group);

  for (guint i = rivals->len; i-- > 0;)
    if (cs_outcomes_get_node (self, rivals->pdata[i]) != outcome->place.node
        || !cs_anti_affinity_are_rivals (self->engine->model, group, rivals->pdata[i], TRUE))
      g_ptr_array_remove_index_fast (rivals, i);
  for (guint i = 0; i < rivals->len; i++)
    if (!wins_seat (self, group, rivals->pdata[i]))
      {
        block (self, outcome, CS_OBSTACLE_RIVAL, rivals->pdata[i]);
        return;
      }
  for (guint i = 0; i < rivals->len; i++)
    {
      CsOutcome *loser = cs_outcomes_add (self, rivals->pdata[i], CS_IMPACT_DISPLACED, group);

      cs_outcomes_interrupt_dependents (self, loser->group);
      block (self, loser, CS_OBSTACLE_RIVAL, group);
    }
}

static int
compare_ranks (gconstpointer a, gconstpointer b)
{
  return cs_anti_affinity_outranks ((*(CsOutcome *const *) a)->group, (*(CsOutcome *const *) b)->group) ? -1 : 1;
}

/* Whether a surviving node may still run the group since maintenance ended. */
static gboolean
awaits_probe (const CsOutcomes *self, const CsOutcome *outcome)
{
  const GPtrArray *resources = outcome->group->resources;

  for (guint i = 0; i < resources->len && !self->is_attended && outcome->impact == CS_IMPACT_LOST; i++)
    if (cs_doubt_find_node (self->engine, resources->pdata[i], outcome->from != NULL ? outcome->from->id : "") != NULL)
      return TRUE;
  return FALSE;
}

/* Returns why the group cannot start again on the node that it keeps, or NULL. */
static char *
why_no_restart (CsPlacement *placement, const CsOutcome *outcome)
{
  CsNode *node = outcome->place.node;
  g_autofree char *why = node != NULL && node == outcome->from ? cs_placement_why_not (placement, NULL, node) : NULL;

  return why != NULL ? g_strdup_printf (_ ("node “%s” cannot run it: %s"), cs_node_get_name (node), why) : NULL;
}

static CsObstacleKind
find_own_obstacle (const CsOutcomes *self, CsPlacement *placement, const CsOutcome *outcome)
{
  g_autofree char *why_not = why_no_restart (placement, outcome);

  if (outcome->wait != CS_OBSTACLE_NONE)
    return outcome->wait;
  if (outcome->place.node == NULL || why_not != NULL)
    return CS_OBSTACLE_NO_NODE;
  if (awaits_probe (self, outcome))
    return CS_OBSTACLE_PROBE;
  if (outcome->impact == CS_IMPACT_LOST && outcome->group->part == CS_PART_NONE
      && cs_properties_get_uint (&outcome->group->properties, CS_GROUP_PRIORITY) == 0)
    return CS_OBSTACLE_PRIORITY;
  return outcome->awaits_room ? CS_OBSTACLE_NO_ROOM : CS_OBSTACLE_NONE;
}

/* Sets the kind and the culprit of every obstacle again. */
void
cs_obstacles_find (CsOutcomes *self)
{
  g_autoptr (GPtrArray) tagged = g_ptr_array_new ();
  CsPlacement *placement = cs_outcomes_get_placement (self);

  for (guint i = 0; i < self->list->len; i++)
    {
      CsOutcome *outcome = self->list->pdata[i];

      outcome->obstacle = (CsObstacle){ find_own_obstacle (self, placement, outcome) };
      if (cs_group_links_is_any_enforcing (self->engine->model) && outcome->place.node != NULL
          && cs_placement_is_crossed (placement, outcome->group, outcome->place.node))
        g_ptr_array_add (tagged, outcome);
    }
  for (guint i = 0; i < self->list->len; i++)
    check_providers (self, self->list->pdata[i]);
  if (tagged->len == 0)
    return;
  g_ptr_array_sort (tagged, compare_ranks);
  for (guint i = 0; i < tagged->len; i++)
    if (cs_outcomes_get_node (self, ((CsOutcome *) tagged->pdata[i])->group) != NULL)
      check_rivals (self, placement, tagged->pdata[i]);
  for (guint i = 0; i < self->list->len; i++)
    check_providers (self, self->list->pdata[i]);
}

/* Whether a provider blocks the group for good. A same-node provider on another node does not, if the two can meet. */
gboolean
cs_obstacles_lacks_provider (const CsOutcomes *self, CsPlacement *placement, const CsOutcome *outcome)
{
  const CsLink *link = find_unmet_link (self, outcome);

  return link != NULL
         && (find_provider (self, link, NULL) == NULL
             || cs_colocation_find_meeting (placement, outcome->group) == NULL);
}

/* Returns the node that comes closest to having room for @claim, or NULL if no node could run it anyway. With @only,
 * no other node counts. */
static const CsAccount *
find_closest (CsPlacement *placement, const CsClaim *claim, const CsNode *only)
{
  const CsAccount *best = NULL;

  placement->room_mode = CS_ROOM_IGNORED;
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      const CsAccount *account = cs_ledger_get_account (placement->room->ledger, placement->nodes->pdata[i]);
      g_autofree char *why = NULL;

      if ((only != NULL && account->node != only)
          || (best != NULL
              && cs_room_get_fill (placement->room, account, claim, 1)
                   >= cs_room_get_fill (placement->room, best, claim, 1)))
        continue;
      why = cs_placement_why_not (placement, claim->group, account->node);
      best = why == NULL ? account : best;
    }
  placement->room_mode = CS_ROOM_FREE;
  return best;
}

/* Returns whether room is all that the group lacks. @only is nullable. */
static gboolean
describe_shortage (CsPlacement *placement, CsOutcome *outcome, const CsNode *only)
{
  const CsClaim *claim = cs_placement_get_claim (placement, outcome->group);
  const CsAccount *account = claim != NULL ? find_closest (placement, claim, only) : NULL;
  g_autofree char *lack = NULL;

  if (account == NULL && claim != NULL && outcome->awaits_room)
    account = claim->owner;
  if (account != NULL)
    lack = cs_room_describe_lack (placement->room->ledger, account, &placement->room->staying[account->index],
                                  &claim->amounts);
  if (lack == NULL)
    return FALSE;
  outcome->obstacle = (CsObstacle){ CS_OBSTACLE_NO_ROOM, NULL, NULL, g_strdup ("cluster capacity") };
  outcome->obstacle.reason =
    g_strdup_printf (_ ("node “%s” would lack %s for group “%s”"), cs_node_get_name (account->node), lack,
                     cs_group_get_name (outcome->group));
  return TRUE;
}

static char *
why_no_instance (CsPlacement *placement, CsGroup *instance)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      CsGroup *other = cs_clone_get_instance (instance->clone, node->id);
      g_autofree char *why = other != NULL && other != instance ? cs_placement_why_not (placement, other, node) : NULL;

      if (why != NULL)
        g_string_append_printf (text, "%s“%s”: %s", text->len > 0 ? "; " : "", cs_node_get_name (node), why);
    }
  return g_string_free (text, FALSE);
}

static char *
why_no_node (CsPlacement *placement, const CsOutcome *outcome)
{
  g_auto (CsPlace) place = { NULL };
  char *why = why_no_restart (placement, outcome);

  if (why != NULL)
    return why;
  if (outcome->group->part == CS_PART_INSTANCE)
    why = why_no_instance (placement, outcome->group);
  else if (outcome->place.why_not != NULL)
    why = g_strdup (outcome->place.why_not);
  else if (!cs_placement_choose (placement, outcome->group, CS_PLACE_NODE_LOSS, cs_group_get_owner (outcome->group),
                                 &place))
    why = g_steal_pointer (&place.why_not);
  if (why != NULL && *why != '\0')
    return why;
  g_free (why);
  return g_strdup (_ ("no other node can run it"));
}

static void
describe_provider (CsOutcomes *self, CsPlacement *placement, CsOutcome *outcome)
{
  const CsOutcome *instance = find_blocked_instance (self, outcome);
  const CsLink *link = find_unmet_link (self, instance != NULL ? instance : outcome);
  CsGroup *provider = cs_model_get_group (self->engine->model, link->provider);
  CsGroup *elsewhere = find_provider (self, link, NULL);
  CsObstacle *obstacle = &outcome->obstacle;
  const char *name = provider != NULL ? cs_group_get_name (provider) : "";

  obstacle->culprit = provider;
  if (provider == NULL)
    obstacle->reason = g_strdup (_ ("depends on a group that does not exist"));
  else if (!cs_group_is_desired (provider))
    {
      obstacle->reason = g_strdup_printf (_ ("depends on group “%s”, which is offline"), name);
      obstacle->remedy = g_strconcat ("cluster group online ", CS_WORD (name), NULL);
    }
  else if (elsewhere == NULL)
    obstacle->reason = g_strdup_printf (link->flags & CS_LINK_PRIMARY
                                          ? _ ("depends on the primary of group “%s”, which is not available")
                                          : _ ("depends on group “%s”, which is not available"),
                                        name);
  else if (!describe_shortage (placement, outcome, cs_outcomes_get_node (self, elsewhere)))
    obstacle->reason = g_strdup_printf (_ ("must run on the same node as group “%s”, and no node can take both"), name);
}

static char *
describe_sick_provider (CsModel *model, CsGroup *group, CsNode *node)
{
  const GArray *links = cs_group_links_get (model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (model, link->provider);

      if ((link->flags & CS_LINK_SAME_NODE) && provider != NULL && cs_group_is_clone (provider)
          && cs_clone_placement_is_sick (provider, node->id))
        return g_strdup_printf (_ ("“%s” does not pass its health check on node “%s”."), cs_group_get_name (provider),
                                cs_node_get_name (node));
    }
  return NULL;
}

static char *
describe_doubt (CsEngine *engine, CsGroup *group, CsNode *node)
{
  CsFailedStart start;

  if (!cs_failed_starts_find (engine, group, node->id, &start))
    return describe_sick_provider (engine->model, group, node);
  return g_strdup_printf (start.is_missing ? _ ("“%s” cannot start on node “%s”: %s.")
                                           : _ ("The last start of “%s” on node “%s” failed: %s."),
                          cs_resource_get_name (start.resource), cs_node_get_name (node), start.message);
}

static void
describe (CsOutcomes *self, CsPlacement *placement, CsOutcome *outcome)
{
  CsObstacle *obstacle = &outcome->obstacle;
  const char *name = cs_group_get_name (outcome->group);

  switch (obstacle->kind)
    {
    case CS_OBSTACLE_NONE:
      if (outcome->place.node != outcome->from)
        outcome->doubt = describe_doubt (self->engine, outcome->group, outcome->place.node);
      break;
    case CS_OBSTACLE_HOLD:
      obstacle->reason = g_strdup (cs_group_is_maintained (outcome->group) ? _ ("the group is in maintenance mode")
                                                                           : _ ("the group is on hold"));
      if (!cs_group_is_maintained (outcome->group))
        obstacle->remedy = g_strconcat ("cluster group release ", CS_WORD (name), NULL);
      break;
    case CS_OBSTACLE_FENCING:
      obstacle->reason = g_strdup (_ ("the node cannot be fenced"));
      break;
    case CS_OBSTACLE_PROBE:
      obstacle->reason = g_strdup (_ ("a node has not been probed"));
      break;
    case CS_OBSTACLE_QUORUM:
      obstacle->reason = g_strdup (_ ("the cluster would lose quorum"));
      break;
    case CS_OBSTACLE_NO_NODE:
    case CS_OBSTACLE_NO_ROOM:
      if ((outcome->place.node != NULL && !outcome->awaits_room) || !describe_shortage (placement, outcome, NULL))
        obstacle->reason = why_no_node (placement, outcome);
      break;
    case CS_OBSTACLE_PRIORITY:
      obstacle->reason = g_strdup (_ ("not started automatically (Priority=0)"));
      obstacle->remedy = g_strdup_printf ("cluster group set %s Priority=2000", CS_WORD (name));
      break;
    case CS_OBSTACLE_RIVAL:
      obstacle->reason = g_strdup_printf (_ ("cannot run on the same node as group “%s” (EnforceAntiAffinity)"),
                                          cs_group_get_name (obstacle->culprit));
      break;
    case CS_OBSTACLE_PROVIDER:
    default:
      describe_provider (self, placement, outcome);
    }
}

/* Adds the reasons, the remedies and the doubts to @outcomes. Call this last. */
void
cs_obstacles_describe (CsOutcomes *self, const GPtrArray *outcomes)
{
  CsPlacement *placement = cs_outcomes_get_placement (self);

  placement->is_recovery = TRUE;
  placement->is_quiet = FALSE;
  if (placement->room != NULL)
    placement->room->is_quiet = FALSE;
  for (guint i = 0; i < outcomes->len; i++)
    if (!self->is_brief || ((CsOutcome *) outcomes->pdata[i])->obstacle.kind != CS_OBSTACLE_NONE)
      describe (self, placement, outcomes->pdata[i]);
}
