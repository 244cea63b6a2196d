/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-anchors.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-forecast-moves.h"
#include "cs-group-links.h"
#include "cs-instance-choice.h"
#include "cs-obstacles.h"
#include "cs-placement-tags.h"
#include "cs-preemption.h"
#include "cs-relocation-choice.h"
#include "cs-rescue.h"
#include "cs-ties.h"

/* Gives the groups of a forecast their nodes. It makes the same choices as the coordinator and the owners, in the same
 * order, but records them in the outcomes. Each step returns whether it has changed anything. */

/* Real moves that never end are stopped by the failover history, which a forecast does not write. */
#define ROUNDS_MAX 16

typedef struct
{
  CsOutcomes *outcomes;
  CsPlacement *placement;
  gboolean has_changed;
} Step;

static void
set_node (CsOutcome *outcome, CsNode *node, const char *rule)
{
  outcome->place.node = node;
  outcome->place.rule = rule;
  outcome->has_room = outcome->awaits_room = FALSE;
}

/* An instance that moves to @node becomes that node's instance. */
static CsOutcome *
move (Step *step, CsGroup *group, CsNode *node, const char *rule, CsGroup *displacer)
{
  CsImpact impact = displacer != NULL ? CS_IMPACT_DISPLACED : CS_IMPACT_PULLED;
  CsOutcome *outcome = cs_outcomes_add (step->outcomes, group, impact, displacer);

  cs_outcomes_interrupt_dependents (step->outcomes, group);
  cs_placement_assign (step->placement, group, node);
  if (group->part == CS_PART_INSTANCE)
    {
      set_node (outcome, NULL, NULL);
      outcome->is_given_away = TRUE;
      g_hash_table_remove (step->outcomes->ready, group);
      outcome = cs_outcomes_add (step->outcomes, cs_clone_get_instance (group->clone, node->id), outcome->impact,
                                 outcome->cause);
    }
  set_node (outcome, node, rule);
  step->outcomes->is_room_contested = step->has_changed = TRUE;
  return outcome;
}

static void
move_companions (Step *step, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) companions = cs_colocation_list_companions (step->placement, group, node);

  for (guint i = 0; i < companions->len; i++)
    move (step, companions->pdata[i], node, "SameNode", NULL);
}

/* Moves @group with the rest of its tie. @displacer is nullable. */
static CsOutcome *
send (Step *step, CsGroup *group, CsNode *node, const char *rule, CsGroup *displacer)
{
  CsOutcome *outcome = !g_str_equal (cs_placement_get_owner (step->placement, group), node->id)
                         ? move (step, group, node, rule, displacer)
                         : NULL;

  move_companions (step, group, node);
  return outcome;
}

/* Gives a node to a group that nobody runs. A failed retry keeps the reason of the first try. */
static void
give_node (Step *step, CsOutcome *outcome)
{
  CsGroup *group = outcome->group;
  gboolean is_first = outcome->from != NULL && !outcome->is_given_away;
  CsPlaceCase which = is_first ? CS_PLACE_NODE_LOSS : CS_PLACE_START;
  const char *from =
    outcome->from != NULL ? outcome->from->id : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER);
  g_auto (CsPlace) place = { NULL };
  gboolean pulls = FALSE;

  if (group->part == CS_PART_PRIMARY)
    pulls = cs_rescue_elect (step->placement, group, which, from, &place);
  else if (!step->outcomes->is_brief || cs_placement_get_claim (step->placement, group) == NULL
           || cs_rescue_may_fit (step->placement, group, NULL))
    cs_rescue_choose_successor (step->placement, group, which, from, &place);
  outcome->is_given_away = TRUE;
  if (place.node == NULL && !is_first)
    return;
  if (place.node != NULL && cs_placement_get_claim (step->placement, group) != NULL)
    {
      g_autofree char *lack = cs_room_why_not (step->placement->room, group, place.node);

      step->outcomes->is_room_contested |= lack != NULL;
    }
  if (place.node != NULL)
    cs_rescue_suppose (step->placement, group, place.node);
  if (pulls)
    move_companions (step, group, place.node);
  cs_place_clear (&outcome->place);
  outcome->place = place;
  place = (CsPlace){ NULL };
  step->has_changed = TRUE;
}

static gboolean
needs_node (const CsOutcome *outcome)
{
  return outcome != NULL && outcome->place.node == NULL && outcome->wait == CS_OBSTACLE_NONE && !outcome->is_stranded;
}

/* As cs_node_loss_decide(). In the first decision, followers wait for their new primary. */
static gboolean
place_plain_groups (CsOutcomes *self, gboolean is_first)
{
  CsPlacement *placement = cs_outcomes_get_placement (self);
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();
  Step step = { self, placement };

  placement->is_recovery = TRUE;
  for (guint i = 0; i < self->list->len; i++)
    if (needs_node (self->list->pdata[i]) && ((CsOutcome *) self->list->pdata[i])->group->part == CS_PART_NONE)
      g_ptr_array_add (groups, ((CsOutcome *) self->list->pdata[i])->group);
  cs_room_sort (self->engine->model, groups);
  for (guint i = 0; i < groups->len; i++)
    {
      CsOutcome *outcome = cs_outcomes_find (self, groups->pdata[i]);

      if (is_first && outcome->from != NULL
          && cs_anchors_find_owned_by (self->engine->model, outcome->group, self->lost) != NULL)
        self->is_room_contested = step.has_changed = TRUE; /* it may displace the groups that go first */
      else
        give_node (&step, outcome);
    }
  placement->is_recovery = FALSE;
  return step.has_changed;
}

static void
place_instances (Step *step, CsGroup *clone)
{
  g_autoptr (GPtrArray) added = NULL;

  step->placement->n_released = 0;
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsOutcome *outcome = cs_outcomes_find (step->outcomes, clone->instances->pdata[i]);

      if (!needs_node (outcome) || outcome->is_given_away || outcome->from == NULL)
        continue;
      outcome->is_given_away = step->has_changed = TRUE;
      step->placement->n_released++;
    }
  added = cs_instance_choice_add (step->placement, clone);
  for (guint i = 0; i < added->len; i++)
    {
      CsGroup *instance = added->pdata[i];

      set_node (cs_outcomes_add (step->outcomes, instance, CS_IMPACT_LOST, NULL),
                cs_model_get_node (step->outcomes->engine->model, instance->node), "InstanceCount");
      step->has_changed = TRUE;
    }
}

/* As cs_clone_decide(), which does not see the plain groups that the same decision has placed. */
static gboolean
place_clones (CsOutcomes *self, gboolean has_changed)
{
  g_autoptr (GPtrArray) clones = cs_ties_order_clones (self->engine->model);
  g_autoptr (CsPlacement) placement = clones->len > 0 ? cs_outcomes_new_placement (self) : NULL;
  Step step = { self, placement, has_changed };

  for (guint i = 0; i < clones->len; i++)
    {
      CsGroup *clone = clones->pdata[i];

      placement->is_recovery = TRUE;
      place_instances (&step, clone);
      for (guint j = 0; j < clone->primaries->len; j++)
        {
          CsOutcome *outcome = cs_outcomes_find (self, clone->primaries->pdata[j]);

          if (!needs_node (outcome)
              || (step.has_changed && cs_ties_is_dependent_primary (self->engine->model, outcome->group)))
            continue;
          give_node (&step, outcome);
          if (outcome->place.node != NULL)
            break;
        }
    }
  return step.has_changed;
}

static void
await_room (Step *step, CsOutcome *outcome)
{
  step->has_changed |= !outcome->awaits_room;
  outcome->awaits_room = TRUE;
  outcome->has_room = FALSE;
  cs_room_put (step->placement->room, outcome->group, NULL);
}

static gboolean
is_on (CsPlacement *placement, CsGroup *group, const CsNode *node)
{
  return g_str_equal (cs_placement_get_place (placement, group), node->id);
}

static void
displace (Step *step, CsGroup *victim, CsGroup *group, CsNode *node)
{
  g_auto (CsPlace) place = { NULL };

  if (!is_on (step->placement, victim, node))
    return;
  if (cs_rescue_choose_exit (step->placement, victim, CS_PLACE_BEST, FALSE, node, &place))
    {
      send (step, victim, place.node, place.rule, group);
      return;
    }
  await_room (step, cs_outcomes_add (step->outcomes, victim, CS_IMPACT_DISPLACED, group));
  cs_outcomes_interrupt_dependents (step->outcomes, victim);
}

static void
grant_room (Step *step, CsOutcome *outcome, CsNode *node)
{
  CsPlacement *placement = step->placement;
  CsGroup *group = outcome->group;
  g_autoptr (GPtrArray) victims = cs_preemption_find_victims (placement->engine, placement->room, group, node);
  gboolean may_displace = !cs_obstacles_lacks_provider (step->outcomes, placement, outcome);
  g_auto (CsPlace) place = { NULL };

  if ((victims == NULL || victims->len > 0)
      && !cs_rescue_choose_room (placement, group, node, victims != NULL, may_displace, &place))
    await_room (step, outcome);
  else if (place.node != NULL && place.node != node)
    {
      g_autofree char *lack = cs_room_why_not (placement->room, group, place.node);

      send (step, group, place.node, place.rule, NULL)->awaits_room = lack != NULL;
    }
  else
    {
      for (guint i = 0; i < victims->len; i++)
        displace (step, victims->pdata[i], group, node);
      if (!is_on (placement, group, node))
        return;
      cs_room_put (placement->room, group, node);
      step->has_changed |= outcome->awaits_room;
      outcome->awaits_room = FALSE;
      outcome->has_room = victims->len == 0; /* the owner decides again when they have stopped */
    }
}

/* As cs_room_decide() on every node. */
static gboolean
find_room (CsOutcomes *self)
{
  CsPlacement *placement = cs_outcomes_get_placement (self);
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();
  Step step = { self, placement };

  for (guint i = 0; i < self->list->len && self->is_room_contested; i++)
    {
      CsOutcome *outcome = self->list->pdata[i];

      if (outcome->place.node != NULL && !outcome->has_room && cs_placement_get_claim (placement, outcome->group))
        g_ptr_array_add (groups, outcome->group);
    }
  if (groups->len == 0)
    return FALSE;
  if (cs_group_links_is_in_use (self->engine->model))
    cs_obstacles_find (self);
  cs_room_sort_by (placement->room->ledger, groups);
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autoptr (GPtrArray) own = g_ptr_array_new ();

      for (guint j = 0; j < groups->len; j++)
        if (cs_placement_get_claim (placement, groups->pdata[j])->owner->node == node
            && is_on (placement, groups->pdata[j], node))
          g_ptr_array_add (own, groups->pdata[j]);
      for (guint j = 0; j < own->len; j++)
        cs_room_put (placement->room, own->pdata[j], NULL);
      for (guint j = 0; j < own->len; j++)
        if (is_on (placement, own->pdata[j], node))
          grant_room (&step, cs_outcomes_find (self, own->pdata[j]), node);
    }
  return step.has_changed;
}

static void
relocate_cb (CsRelocation *relocation, const CsRelocationMove *choice)
{
  send (relocation->user_data, choice->group, choice->node, choice->rule, choice->rival);
}

/* Adds the groups that may move because of @outcome to the set @concerned. */
static void
collect_concerned (CsPlacement *placement, const CsOutcome *outcome, GHashTable *concerned)
{
  CsGroup *group = outcome->group;
  CsNode *node = outcome->place.node;
  g_autoptr (GPtrArray) groups = cs_group_links_list_dependents (placement->engine->model, group);

  if (cs_group_links_get (placement->engine->model, group)->len > 0)
    g_ptr_array_add (groups, group);
  if ((node != NULL && cs_placement_is_crossed (placement, group, node))
      || (outcome->impact != CS_IMPACT_LOST && node != outcome->from))
    g_ptr_array_extend_and_steal (groups, cs_placement_list_peers (placement, group));
  for (guint i = 0; i < groups->len; i++)
    g_hash_table_add (concerned, groups->pdata[i]);
}

/* As cs_relocation_decide(), for the groups that the loss may concern. */
static gboolean
relocate (CsOutcomes *self)
{
  CsPlacement *placement = cs_outcomes_get_placement (self);
  g_autoptr (GHashTable) concerned = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();
  Step step = { self, placement };
  CsRelocation relocation = { .placement = placement, .send = relocate_cb, .user_data = &step };

  if (self->is_brief && !cs_outcomes_are_coupled (self->engine->model))
    return FALSE;
  for (guint i = 0; i < self->list->len; i++)
    collect_concerned (placement, self->list->pdata[i], concerned);
  for (guint i = 0; i < self->groups->len && groups->len < g_hash_table_size (concerned); i++)
    if (g_hash_table_contains (concerned, self->groups->pdata[i]))
      g_ptr_array_add (groups, self->groups->pdata[i]);
  cs_relocation_choose (&relocation, groups);
  return step.has_changed;
}

/* Whether the group fails over because it must restart on a node that starts nothing, as in
 * cs_failure_leave_barred_node(). */
static gboolean
must_leave (const Step *step, const CsOutcome *outcome)
{
  CsGroup *group = outcome->group;
  gboolean may_fail_over = FALSE;

  if (outcome->obstacle.kind != CS_OBSTACLE_NO_NODE || outcome->place.node == NULL || !outcome->is_running
      || cs_group_is_held (group) || !is_on (step->placement, group, outcome->from))
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    may_fail_over |= g_str_equal (
      cs_properties_get_string (&((CsResource *) group->resources->pdata[i])->properties, CS_RESOURCE_RESTART_ACTION),
      "failover");
  return may_fail_over && !cs_obstacles_lacks_provider (step->outcomes, step->placement, outcome);
}

/* The groups start where they have come to rest. A new instance can be promoted from now on. */
static gboolean
start_groups (CsOutcomes *self)
{
  Step step = { self, cs_outcomes_get_placement (self) };

  cs_obstacles_find (self);
  for (guint i = 0, count = self->list->len; i < count; i++)
    {
      CsOutcome *outcome = self->list->pdata[i];
      CsGroup *group = outcome->group;
      g_auto (CsPlace) place = { NULL };

      if (must_leave (&step, outcome)
          && cs_rescue_choose (step.placement, group, CS_PLACE_FAILURE, outcome->from->id, &place))
        send (&step, group, place.node, place.rule, NULL);
      else if (group->part == CS_PART_INSTANCE && outcome->from == NULL && cs_group_is_promotable (group->clone)
               && cs_outcomes_get_node (self, group) != NULL)
        step.has_changed |= g_hash_table_add (self->ready, group);
    }
  return step.has_changed;
}

static gboolean
commit_if (CsOutcomes *self, gboolean has_changed)
{
  if (has_changed)
    cs_outcomes_commit (self);
  return has_changed;
}

/* Also finds the obstacles. */
void
cs_forecast_moves_run (CsOutcomes *self)
{
  for (guint round = 0; round < ROUNDS_MAX; round++)
    {
      gboolean has_changed = commit_if (self, place_clones (self, place_plain_groups (self, round == 0)) || round == 0);

      has_changed |= commit_if (self, find_room (self));
      if (!has_changed && !commit_if (self, relocate (self)) && !commit_if (self, start_groups (self)))
        return;
    }
  cs_obstacles_find (self);
}
