/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-maintenance.h"
#include "cs-outcome.h"
#include "cs-ownership.h"
#include "cs-trial.h"

/* The supposed state of the cluster during a forecast. It never changes the model. */

static void
outcome_free (gpointer data)
{
  CsOutcome *outcome = data;

  cs_place_clear (&outcome->place);
  g_free (outcome->obstacle.reason);
  g_free (outcome->obstacle.remedy);
  g_free (outcome->doubt);
  g_free (outcome);
}

/* Returns the node that runs or is starting @group before the loss, or NULL. */
static CsNode *
get_present_node (const CsOutcomes *self, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (self->engine->model, cs_group_get_owner (group));

  if (owner == NULL || !owner->is_up)
    return NULL;
  if (cs_group_is_maintained (group))
    return group->state == CS_GROUP_ONLINE || group->state == CS_GROUP_PARTIAL ? owner : NULL;
  if (!cs_outcomes_is_wanted (self, group) || cs_properties_get_boolean (&group->properties, CS_GROUP_AWAITS_ROOM))
    return NULL;
  /* The states are those before the change that a plan tries. */
  if (cs_trial_get (self->engine->model) != NULL)
    return owner;
  if (group->state == CS_GROUP_OFFLINE)
    return cs_properties_get_boolean (&owner->properties, CS_NODE_STOPPED)
               || cs_properties_get_boolean (&owner->properties, CS_NODE_PAUSED)
             ? NULL
             : owner;
  return group->state != CS_GROUP_BLOCKED && group->state != CS_GROUP_FAILED ? owner : NULL;
}

/* Whether @link has a provider that runs throughout, or that is not known to have stopped. */
static gboolean
keeps_provider (const CsOutcomes *self, CsGroup *dependent, const CsLink *link)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (self->engine->model, link);

  for (guint i = 0; i < providers->len; i++)
    {
      CsGroup *provider = providers->pdata[i];
      const CsOutcome *outcome = cs_outcomes_find (self, provider);

      if ((outcome == NULL || outcome->is_unfenced) && get_present_node (self, provider) != NULL
          && (!(link->flags & CS_LINK_SAME_NODE)
              || g_str_equal (cs_group_get_owner (provider), cs_group_get_owner (dependent))))
        return TRUE;
    }
  return FALSE;
}

static void
interrupt (CsOutcomes *self, CsGroup *group, CsGroup *cause)
{
  if (group == NULL || cs_outcomes_find (self, group) != NULL || get_present_node (self, group) == NULL
      || cs_group_is_maintained (group))
    return;
  cs_outcomes_add (self, group, CS_IMPACT_INTERRUPTED, cause);
  cs_outcomes_interrupt_dependents (self, group);
}

static void
amend_claim_cb (CsClaim *claim, const CsLedger *ledger, gpointer user_data)
{
  const CsOutcome *outcome = cs_outcomes_find (user_data, claim->group);

  if (outcome == NULL)
    return;
  claim->owner = cs_ledger_get_account (ledger, outcome->place.node);
  claim->target = NULL;
  claim->is_waiting = outcome->awaits_room;
  if (outcome->impact == CS_IMPACT_LOST && claim->group->part == CS_PART_NONE
      && cs_properties_get_uint (&claim->group->properties, CS_GROUP_PRIORITY) == 0)
    claim->is_wanted = FALSE;
}

gboolean
cs_obstacle_needs_operator (CsObstacleKind kind)
{
  return kind >= CS_OBSTACLE_HOLD && kind <= CS_OBSTACLE_QUORUM;
}

/* Whether the place of one group can decide whether another can fail over. */
gboolean
cs_outcomes_are_coupled (CsModel *model)
{
  return cs_group_links_is_in_use (model) || cs_group_links_is_any_enforcing (model) || cs_ledger_get (model) != NULL;
}

void
cs_outcomes_init (CsOutcomes *self, CsEngine *engine, GHashTable *lost)
{
  self->engine = engine;
  self->lost = g_hash_table_ref (lost);
  self->list = g_ptr_array_new_with_free_func (outcome_free);
  self->by_group = g_hash_table_new (NULL, NULL);
  self->owners = g_hash_table_new (NULL, NULL);
  self->ready = g_hash_table_new (NULL, NULL);
}

void
cs_outcomes_clear (CsOutcomes *self)
{
  g_clear_pointer (&self->groups, g_ptr_array_unref);
  g_hash_table_unref (self->lost);
  g_ptr_array_unref (self->list);
  g_hash_table_unref (self->by_group);
  g_hash_table_unref (self->owners);
  g_hash_table_unref (self->ready);
  g_clear_pointer (&self->placement, cs_placement_free);
  g_clear_pointer (&self->ledger, cs_ledger_free);
}

/* Returns NULL if nothing has happened to @group. */
CsOutcome *
cs_outcomes_find (const CsOutcomes *self, const CsGroup *group)
{
  return g_hash_table_lookup (self->by_group, group);
}

/* Notes that @group stops. Returns its outcome, which may exist already. @cause is nullable. */
CsOutcome *
cs_outcomes_add (CsOutcomes *self, CsGroup *group, CsImpact impact, CsGroup *cause)
{
  CsOutcome *outcome = cs_outcomes_find (self, group);

  if (outcome == NULL)
    {
      outcome = g_new0 (CsOutcome, 1);
      outcome->group = group;
      outcome->impact = impact;
      outcome->cause = cause;
      outcome->is_running = get_present_node (self, group) != NULL;
      outcome->from = cs_model_get_node (self->engine->model, cs_group_get_owner (group));
      if (outcome->from != NULL && !g_hash_table_contains (self->lost, outcome->from->id))
        outcome->place.node = outcome->from;
      outcome->awaits_room =
        outcome->place.node != NULL && cs_properties_get_boolean (&group->properties, CS_GROUP_AWAITS_ROOM);
      outcome->has_room = outcome->place.node != NULL && !outcome->awaits_room;
      /* Only a plain group that finds free room on another node leaves the owners nothing to decide. */
      self->is_room_contested |= cs_ledger_get_claim (cs_ledger_get (self->engine->model), group) != NULL
                                 && (impact != CS_IMPACT_LOST || group->clone != NULL || outcome->from == NULL
                                     || cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) == 0);
      g_ptr_array_add (self->list, outcome);
      g_hash_table_insert (self->by_group, group, outcome);
    }
  else if (outcome->impact == CS_IMPACT_INTERRUPTED && impact < outcome->impact)
    {
      outcome->impact = impact;
      outcome->cause = cause;
    }
  return outcome;
}

/* @provider stops. Adds the groups that must stop with it. */
void
cs_outcomes_interrupt_dependents (CsOutcomes *self, CsGroup *provider)
{
  CsModel *model = self->engine->model;
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (model, provider);

  if (provider->part == CS_PART_INSTANCE)
    interrupt (self, cs_clone_get_primary (provider->clone, provider->node), cs_outcomes_find (self, provider)->cause);
  for (guint i = 0; i < dependents->len; i++)
    {
      const CsLink *link = cs_group_links_find (model, dependents->pdata[i], provider);

      if (cs_link_is_binding (link) && !keeps_provider (self, dependents->pdata[i], link))
        interrupt (self, dependents->pdata[i], provider);
    }
}

/* Brings the counts of the kept placement up to date with @outcome. */
static void
update_placement (CsOutcomes *self, const CsOutcome *outcome)
{
  const char *place = cs_placement_get_place (self->placement, outcome->group);

  if (outcome->place.node != NULL && !g_str_equal (place, outcome->place.node->id))
    cs_placement_assign (self->placement, outcome->group, outcome->place.node);
  else if (outcome->place.node == NULL && *place != '\0' && !g_hash_table_contains (self->lost, place))
    g_clear_pointer (&self->placement, cs_placement_free);
}

/* Lets later choices see the outcomes, as the next decision sees a committed transaction. */
void
cs_outcomes_commit (CsOutcomes *self)
{
  const CsLedger *ledger = cs_ledger_get (self->engine->model);

  for (guint i = 0; i < self->list->len; i++)
    {
      CsOutcome *outcome = self->list->pdata[i];

      /* A held clone keeps the instance of a lost node. */
      if (outcome->is_unfenced || (outcome->wait != CS_OBSTACLE_NONE && outcome->group->part == CS_PART_INSTANCE))
        continue;
      if (self->placement != NULL)
        update_placement (self, outcome);
      g_hash_table_insert (self->owners, outcome->group,
                           outcome->place.node != NULL ? outcome->place.node->id : (gpointer) "");
    }
  if (self->placement != NULL)
    g_clear_pointer (&self->placement->assigned, g_hash_table_unref);
  if (ledger == NULL || (self->placement != NULL && !self->is_room_contested))
    return;
  g_clear_pointer (&self->ledger, cs_ledger_free);
  self->ledger = cs_ledger_copy (ledger, amend_claim_cb, self);
  if (self->placement != NULL)
    cs_room_reset (self->placement->room, self->ledger);
}

/* Returns a placement that sees only the last commit, and is valid until the next. */
CsPlacement *
cs_outcomes_new_placement (const CsOutcomes *self)
{
  CsPlacement *placement = cs_placement_new (self->engine, NULL);

  placement->missing = self->lost;
  placement->owners = self->owners;
  placement->ready = self->ready;
  placement->is_quiet = self->is_brief;
  if (self->ledger != NULL)
    cs_room_reset (placement->room, self->ledger);
  if (placement->room != NULL)
    placement->room->is_quiet = self->is_brief;
  return placement;
}

/* Returns the placement that all steps share, because counting its loads and tags is costly. Ask again after a commit.
 */
CsPlacement *
cs_outcomes_get_placement (CsOutcomes *self)
{
  if (self->placement == NULL)
    self->placement = cs_outcomes_new_placement (self);
  return self->placement;
}

/* Whether the cluster would start @group if nothing were in the way. */
gboolean
cs_outcomes_is_wanted (const CsOutcomes *self, CsGroup *group)
{
  return cs_group_is_desired (group) && !cs_ownership_is_cold_held (self->engine, group);
}

/* Returns the node that runs the runnable @group after the loss, or NULL. */
CsNode *
cs_outcomes_get_node (const CsOutcomes *self, CsGroup *group)
{
  const CsOutcome *outcome = cs_outcomes_find (self, group);

  if (outcome == NULL)
    return get_present_node (self, group);
  return outcome->obstacle.kind == CS_OBSTACLE_NONE && cs_outcomes_is_wanted (self, group) ? outcome->place.node : NULL;
}
