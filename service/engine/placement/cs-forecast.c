/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-anti-affinity.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-fencing-order.h"
#include "cs-forecast-moves.h"
#include "cs-forecast.h"
#include "cs-group-links.h"
#include "cs-maintenance.h"
#include "cs-obstacles.h"
#include "cs-ownership.h"
#include "cs-placement-rules.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-safety.h"
#include "cs-unfenced.h"

/* The one forecast of the loss of nodes. What-if, Explain and the problems only put it into words.
 * tests/engine/test-engine-redundancy.c compares it with what then happens. */

/* Returns the runnable groups on which the outcomes of @scope depend. */
static GPtrArray *
list_groups (CsModel *model, const GPtrArray *scope)
{
  GPtrArray *groups;

  if (scope == NULL || cs_outcomes_are_coupled (model))
    return cs_model_list_runnable (model, CS_OBJECT_GROUP);
  groups = g_ptr_array_sized_new (scope->len);
  for (guint i = 0; i < scope->len; i++)
    {
      CsGroup *group = scope->pdata[i];

      if (!cs_group_is_clone (group))
        g_ptr_array_add (groups, group);
      else
        {
          g_ptr_array_extend (groups, group->instances, NULL, NULL);
          g_ptr_array_extend (groups, group->primaries, NULL, NULL);
        }
    }
  return groups;
}

/* Whether the node that @group gets matters to no other group. With enforced anti-affinity every group matters, because
 * it adds to the load that decides between nodes. */
static gboolean
is_independent (CsModel *model, CsGroup *group)
{
  const CsLedger *ledger = cs_ledger_get (model);

  return group->part == CS_PART_NONE && !cs_group_links_is_any_enforcing (model)
         && !cs_group_links_has_any (model, group)
         && (ledger == NULL || (cs_ledger_get_claim (ledger, group) == NULL && !cs_anti_affinity_is_tagged (group)));
}

/* Whether fencing @node is expected to succeed. */
static gboolean
can_fence (CsEngine *engine, CsNode *node)
{
  return cs_fencing_has_levels (engine, node) && cs_protection_expects_fencing (engine->model, node);
}

/* Whether the cluster takes @group from the lost @node without an operator. */
static gboolean
may_take (const CsForecast *self, CsGroup *group, CsNode *node)
{
  CsEngine *engine = self->all.engine;

  if (cs_ownership_is_stopped (node) || can_fence (engine, node))
    return TRUE;
  return self->quorum != CS_QUORUM_NEEDS_FENCING
         && (cs_protection_is_trusted (engine->model, node) || cs_unfenced_is_waived (engine, group, node)
             || cs_unfenced_is_enough (engine, group, node));
}

static CsOutcome *
add_lost (CsForecast *self, CsGroup *group)
{
  CsOutcome *outcome = cs_outcomes_add (&self->all, group, CS_IMPACT_LOST, NULL);

  if (self->all.is_attended)
    return outcome;
  outcome->is_unfenced = !may_take (self, group, outcome->from);
  if (cs_group_is_held (group))
    outcome->wait = CS_OBSTACLE_HOLD;
  else if (outcome->is_unfenced)
    outcome->wait = CS_OBSTACLE_FENCING;
  else if (self->quorum == CS_QUORUM_IS_LOST)
    outcome->wait = CS_OBSTACLE_QUORUM;
  outcome->is_unfenced |= self->quorum == CS_QUORUM_IS_LOST;
  return outcome;
}

/* Whether @group, whose node is not lost, is down only because of other groups. A pending group may wait for a provider
 * that never comes, but nearly all end their wait, so a brief forecast trusts them. */
static gboolean
may_come_up (const CsOutcomes *all, CsGroup *group, const char *owner_id)
{
  CsModel *model = all->engine->model;
  const CsNode *owner;

  if ((*owner_id != '\0' && group->state != CS_GROUP_BLOCKED && (group->state != CS_GROUP_PENDING || all->is_brief))
      || !cs_group_is_desired (group) || cs_group_is_maintained (group) || cs_placement_rules_evict (model, group))
    return FALSE;
  owner = cs_model_get_node (model, owner_id);
  if (owner == NULL)
    return group->part != CS_PART_INSTANCE && !cs_group_is_held (group) && !is_independent (model, group);
  return owner->is_up
         && (cs_properties_get_boolean (&group->properties, CS_GROUP_AWAITS_ROOM)
             || cs_group_links_get (model, group)->len > 0
             || (cs_group_links_is_any_enforcing (model) && cs_anti_affinity_is_tagged (group)));
}

static void
add_affected (CsForecast *self)
{
  CsOutcomes *all = &self->all;

  for (guint i = 0; i < all->groups->len; i++)
    {
      CsGroup *group = all->groups->pdata[i];
      const char *owner = cs_group_get_owner (group);
      gboolean is_lost = g_hash_table_contains (all->lost, owner);
      gboolean is_trivial = is_lost && all->is_brief && is_independent (all->engine->model, group);

      if (!is_lost && may_come_up (all, group, owner))
        cs_outcomes_add (all, group, CS_IMPACT_NONE, NULL);
      else if (is_trivial && !cs_placement_is_possible (cs_outcomes_get_placement (all), group))
        add_lost (self, group)->is_stranded = TRUE;
      else if (is_lost && (!is_trivial || cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) == 0))
        add_lost (self, group);
    }
  for (guint i = 0, count = all->list->len; i < count; i++)
    if (((CsOutcome *) all->list->pdata[i])->impact == CS_IMPACT_LOST)
      cs_outcomes_interrupt_dependents (all, ((CsOutcome *) all->list->pdata[i])->group);
}

/* Returns the one outcome that speaks for the instances of @clone, or NULL if an instance runs throughout. It is one
 * that runs afterwards, or else one that had a node to run on. */
static CsOutcome *
find_speaker (const CsOutcomes *all, const CsGroup *clone)
{
  CsOutcome *best = NULL;
  int best_rank = -1;

  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      CsOutcome *outcome = cs_outcomes_find (all, instance);
      gboolean runs = cs_outcomes_get_node (all, instance) != NULL;
      int rank;

      if (outcome == NULL && runs)
        return NULL;
      if (outcome == NULL)
        continue;
      rank = runs ? 3 : outcome->impact == CS_IMPACT_NONE ? 0 : outcome->place.node != NULL ? 2 : 1;
      best = rank > best_rank ? outcome : best;
      best_rank = MAX (rank, best_rank);
    }
  return best;
}

static void
select_outcomes (CsForecast *self)
{
  for (guint i = 0; i < self->all.list->len; i++)
    {
      CsOutcome *outcome = self->all.list->pdata[i];
      CsGroup *group = outcome->group;

      if (group->part != CS_PART_INSTANCE
          || (!cs_group_is_promotable (group->clone) && find_speaker (&self->all, group->clone) == outcome))
        g_ptr_array_add (self->outcomes, outcome);
    }
}

/* @lost is a set of node ids. With @scope, a list of groups as users define them, the
 * forecast may leave out other groups. It ends where the groups first come to rest, so it includes no failback. */
CsForecast *
cs_forecast_new (CsEngine *engine, GHashTable *lost, const GPtrArray *scope, CsForecastFlags flags)
{
  CsForecast *self = g_new0 (CsForecast, 1);

  self->quorum = cs_quorum_judge (engine, lost, &self->votes);
  self->stops_all = self->quorum == CS_QUORUM_IS_LOST && !(flags & CS_FORECAST_ATTENDED)
                    && !cs_membership_is_pair (engine->presence->membership);
  self->outcomes = g_ptr_array_new ();
  cs_outcomes_init (&self->all, engine, lost);
  self->all.is_attended = (flags & CS_FORECAST_ATTENDED) != 0;
  self->all.is_brief = (flags & CS_FORECAST_BRIEF) != 0;
  self->all.groups = list_groups (engine->model, scope);
  add_affected (self);
  if (self->all.list->len == 0)
    return self;
  cs_forecast_moves_run (&self->all);
  select_outcomes (self);
  cs_obstacles_describe (&self->all, self->outcomes);
  return self;
}

CsForecast *
cs_forecast_new_for_node (CsEngine *engine, CsNode *node, const GPtrArray *scope, CsForecastFlags flags)
{
  g_autoptr (GHashTable) lost = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_add (lost, node->id);
  return cs_forecast_new (engine, lost, scope, flags);
}

void
cs_forecast_free (CsForecast *self)
{
  g_ptr_array_unref (self->outcomes);
  cs_outcomes_clear (&self->all);
  g_free (self);
}

/* @group is a plain group, a primary role, or a clone, for which its first outcome speaks. Returns NULL if the loss
 * does not affect it. */
const CsOutcome *
cs_forecast_find (const CsForecast *self, const CsGroup *group)
{
  const CsOutcome *found = NULL;

  if (!cs_group_is_clone (group))
    return cs_outcomes_find (&self->all, group);
  for (guint i = 0; i < group->primaries->len && found == NULL; i++)
    found = cs_outcomes_find (&self->all, group->primaries->pdata[i]);
  return cs_group_is_promotable (group) ? found : find_speaker (&self->all, group);
}

/* Returns the node that runs @group afterwards, or NULL. For a clone, that is the node of a primary, or of an instance
 * if it has no roles. */
CsNode *
cs_forecast_get_node (const CsForecast *self, CsGroup *group)
{
  const GPtrArray *parts = cs_group_is_promotable (group) ? group->primaries : group->instances;
  CsNode *node = NULL;

  if (self->stops_all)
    return NULL;
  if (!cs_group_is_clone (group))
    return cs_outcomes_get_node (&self->all, group);
  for (guint i = 0; i < parts->len && node == NULL; i++)
    node = cs_outcomes_get_node (&self->all, parts->pdata[i]);
  return node;
}
