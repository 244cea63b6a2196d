/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-conditions.h"
#include "cs-dependencies.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-lease-expiry.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-probe-adoption.h"
#include "cs-probe-decide.h"
#include "cs-probe-local.h"
#include "cs-probe-state.h"
#include "cs-probe-stray.h"
#include "cs-probe-wait.h"
#include "cs-run.h"
#include "cs-safety.h"
#include "cs-ties.h"
#include "cs-timers.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/*
 * Decides from the answers of all nodes whether a group may start. The owner also decides which copies are adopted and
 * which must stop. Answers only ever delay a start or lead to an ordinary conditional change of owner, so a lost or
 * wrong answer cannot give a group two owners.
 */

typedef struct
{
  CsEngine *engine;
  CsGroup *group;
  GPtrArray *nodes;
  GPtrArray *starting; /* CsResource: down, with the desired state online */
  CsNode *owner;       /* (nullable) */
  CsNode *rated;       /* see rate_node() */
  CsWhy *why;          /* (nullable) (owned): why the group may not start */
  gboolean is_for_new;
  gboolean is_blocked;
} Decision;

/* Like cs_resource_is_started(), unless a probe has found that it was stopped in maintenance mode. */
gboolean
cs_probes_is_running (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) nodes = NULL;

  if (resource->state != CS_RESOURCE_ONLINE || !g_hash_table_contains (self->probes->notable, resource->id))
    return cs_resource_is_started (resource);
  nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsProbeAnswer *answer = cs_probe_get_answer (self, resource, nodes->pdata[i]);

      if (answer != NULL && answer->result == CS_PROBE_GONE)
        return FALSE;
    }
  return TRUE;
}

static gboolean
is_partly_up (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_resource_is_started (group->resources->pdata[i]))
      return TRUE;
  return FALSE;
}

static guint
count_copies (Decision *decision, CsResource *resource)
{
  gboolean is_notable = g_hash_table_contains (decision->engine->probes->notable, resource->id);
  guint count = 0;

  for (guint i = 0; i < decision->nodes->len && is_notable; i++)
    count += cs_probe_get_copy (decision->engine, resource, decision->nodes->pdata[i]) != NULL ? 1 : 0;
  return count;
}

/* A copy that started without its disk or its address must be restarted, but a new address joins a running server.
 * A provider that cannot be probed gets the benefit of the doubt. Providers were rated before their dependents. */
static gboolean
is_provided (CsEngine *self, CsResource *provider, gpointer data)
{
  const Decision *decision = data;
  CsProbeEntry *entry = cs_probe_get_entry (self, provider);
  const CsProbeAnswer *answer = cs_probe_get_answer (self, provider, decision->rated);

  if (!cs_probe_is_desired (provider))
    return FALSE;
  if (cs_probes_is_running (self, provider))
    return decision->rated == decision->owner;
  if (provider->is_role && cs_resource_is_volume (provider)) /* the promotion would cover the files of the copy */
    return cs_resource_get_part_on (provider->definition, decision->rated->id)->is_primary;
  if (answer == NULL || answer->result == CS_PROBE_SHARED || answer->result == CS_PROBE_UNKNOWN
      || answer->result == CS_PROBE_SKIPPED)
    return TRUE;
  return (entry->pass == self->probes->last_pass && entry->is_adoptable)
         || (!cs_probe_was_ever_started (provider) && cs_resource_has_trait (provider, CS_TRAIT_PROVIDES_NO_FILES)
             && cs_dependencies_hold (self, provider, is_provided, data));
}

/* A copy that runs already may have the newest data, as after a move by hand. */
static gboolean
can_own (CsEngine *self, CsGroup *group, CsNode *node)
{
  g_autoptr (CsPlacement) placement = cs_placement_new_for_adoption (self);
  g_autofree char *why_not = NULL;

  placement->leaves_data = group;
  why_not = cs_placement_why_not (placement, group, node);
  return why_not == NULL;
}

/* Sets is_adoptable of every starting resource for @node. Returns: how many of them can be adopted there */
static guint
rate_node (Decision *decision, CsNode *node)
{
  CsEngine *self = decision->engine;
  gboolean is_allowed = can_own (self, decision->group, node) && !cs_ownership_is_moving (decision->group)
                        && !cs_probe_adoption_needs_offline_group (self, decision->group);
  guint count = 0;

  self->probes->last_pass++;
  decision->rated = node;
  for (guint i = 0; i < decision->starting->len; i++)
    {
      CsResource *resource = decision->starting->pdata[i];
      CsProbeEntry *entry = cs_probe_get_entry (self, resource);
      const CsProbeAnswer *copy = cs_probe_get_answer (self, resource, node);
      gboolean is_running =
        copy != NULL && (copy->result == CS_PROBE_RUNNING || (copy->result == CS_PROBE_PRESUMED && entry->was_stopped));

      entry->pass = self->probes->last_pass;
      entry->is_adoptable = is_allowed && is_running && !entry->is_rejected
                            && (cs_probe_adoption_is_first (self, resource)
                                || (entry->own.rejected_revision == 0 && count_copies (decision, resource) == 1))
                            && cs_dependencies_hold (self, resource, is_provided, decision);
      count += entry->is_adoptable ? 1 : 0;
    }
  return count;
}

/* Returns: (nullable): the node on which most copies can be adopted; the owner wins a tie */
static CsNode *
choose_node (Decision *decision)
{
  CsNode *best = decision->owner;
  guint best_count = rate_node (decision, best);

  for (guint i = 0; i < decision->nodes->len; i++)
    {
      CsNode *node = decision->nodes->pdata[i];
      guint count =
        node != decision->owner && !cs_probe_adoption_lacks_provider (decision->engine, decision->group, node)
          ? rate_node (decision, node)
          : 0;

      if (count > best_count)
        {
          best = node;
          best_count = count;
        }
    }
  return best;
}

static void
hand_over (Decision *decision, CsNode *node)
{
  CsEngine *self = decision->engine;
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  CsGroup *group = decision->group;
  CsTransaction *change = cs_engine_new_change (self, NULL);
  g_autofree char *message = g_strdup_printf (_ ("Group “%s” was assigned to node “%s”, where it is already running"),
                                              cs_group_get_name (group), cs_node_get_name (node));
  GVariantDict inputs;

  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "node", "s", cs_node_get_name (node));
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  cs_ownership_require_node (self, change, node);
  cs_ownership_give (self, change, group, node);
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "ChosenOwner");
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "group-moved", group->path,
                                                  cs_group_get_name (group), "AlreadyRunning",
                                                  g_variant_dict_end (&inputs), message));
  placement->is_recovery = cs_ties_find_primary (self->model, group) != NULL; /* a found copy moves no primary */
  cs_colocation_send_companions (placement, change, group, node, FALSE);
  cs_moves_commit (self, group, change);
}

static void
reject_elsewhere (CsEngine *self, CsResource *resource)
{
  CsProbeAnswer *own = &cs_probe_get_entry (self, resource)->own;

  if (own->rejected_revision >= cs_ownership_get_token (self, resource->group))
    return;
  own->rejected_revision = cs_model_get_revision (self->model);
  cs_probe_publish (self, resource);
}

/* Every node draws this conclusion, because it may follow an operation on the group. */
static void
guard_original (Decision *decision, const CsNode *node)
{
  decision->why = cs_probe_adoption_guard_original (decision->engine, decision->group, node);
  decision->is_blocked = decision->is_for_new = decision->why != NULL;
}

/* The group stays here: every copy must stop, except those on this node that can be adopted. */
static void
reject_copies (Decision *decision)
{
  CsEngine *self = decision->engine;

  rate_node (decision, decision->owner);
  guard_original (decision, decision->owner);
  for (guint i = 0; i < decision->starting->len && decision->why == NULL; i++)
    {
      CsResource *resource = decision->starting->pdata[i];
      CsProbeEntry *entry = cs_probe_get_entry (self, resource);
      gboolean is_elsewhere =
        count_copies (decision, resource) > (cs_probe_get_copy (self, resource, decision->owner) != NULL ? 1U : 0U);

      entry->is_rejected = cs_probes_has_copy (self, resource) && !entry->is_adoptable;
      if (is_elsewhere)
        reject_elsewhere (self, resource);
    }
}

static void
decide_as_owner (Decision *decision)
{
  CsEngine *self = decision->engine;
  GPtrArray *ordered;
  CsNode *node;

  if (!cs_lease_may_start (self, NULL) || cs_engine_group_run (decision->group)->is_change_asked
      || cs_probe_adoption_is_early (self, decision->group))
    {
      if (cs_conditions_check_group (self, decision->group, CS_QUESTION_START, CS_TOPIC_PROVIDERS, &decision->why)
          == CS_RUN_ALLOWED)
        decision->why = cs_why_new (_ ("deciding whether to adopt a running copy"), NULL);
      return;
    }
  ordered = cs_dependencies_order (self, decision->starting);
  g_ptr_array_unref (decision->starting);
  decision->starting = ordered;
  node = cs_activity_of_group (decision->group) == CS_ACTIVITY_NONE ? choose_node (decision) : decision->owner;
  if (node == decision->owner)
    {
      reject_copies (decision);
      return;
    }
  hand_over (decision, node);
  decision->why =
    cs_why_printf (_ ("already running on node “%s”, which is about to adopt it"), cs_node_get_name (node));
}

static void
note_obstacle (Decision *decision, CsResource *resource, CsNode *node, const CsProbeAnswer *copy)
{
  const char *name = cs_resource_get_name (resource);
  gboolean is_current = cs_probe_get_answer (decision->engine, resource, node) != NULL;
  gboolean is_blocked = is_current ? copy->is_kept || copy->result == CS_PROBE_STUCK : !node->is_up;

  if (decision->is_blocked || (decision->why != NULL && !is_blocked))
    return;
  cs_why_free (decision->why);
  decision->is_blocked = is_blocked;
  if (!is_current && is_blocked)
    decision->why = cs_why_new (
      CS_FORMAT (_ ("a stray copy of “%s” may be running on unreachable node “%s”"), name, cs_node_get_name (node)),
      CS_FORMAT (_ ("start clusterd there, or power the node off and run: cluster node confirm-down %s"),
                 CS_WORD (cs_node_get_name (node))));
  else if (!is_current)
    decision->why = cs_why_printf (_ ("waiting for node “%s” to report whether its stray copy of “%s” still runs"),
                                   cs_node_get_name (node), name);
  else if (copy->result == CS_PROBE_STUCK)
    decision->why = cs_why_new (
      CS_FORMAT (_ ("a stray copy of “%s” on node “%s” cannot be stopped"), name, cs_node_get_name (node)),
      CS_FORMAT (_ ("stop it there or, if it is not a copy, run: cluster resource set %s OnStrayCopy=ignore"),
                 CS_WORD (name)));
  else if (copy->is_kept)
    decision->why =
      cs_why_new (CS_FORMAT (_ ("a stray copy of “%s” on node “%s” is left running"), name, cs_node_get_name (node)),
                  CS_FORMAT (_ ("stop it there, then run: cluster resource probe %s"), CS_WORD (name)));
  else
    decision->why =
      cs_why_printf (_ ("waiting for a stray copy of “%s” on node “%s” to stop"), name, cs_node_get_name (node));
}

/* Every copy of a starting resource is an obstacle, unless the owner is about to adopt it. A safe group does not wait
 * for a copy that another node cannot stop. */
static void
find_obstacles (Decision *decision)
{
  for (guint i = 0; i < decision->starting->len; i++)
    for (guint j = 0; j < decision->nodes->len; j++)
      {
        CsResource *resource = decision->starting->pdata[i];
        CsNode *node = decision->nodes->pdata[j];
        const CsProbeAnswer *copy = cs_probe_get_copy (decision->engine, resource, node);

        if (copy != NULL && copy->result == CS_PROBE_STUCK && node != decision->owner
            && cs_safety_is_safe (decision->engine->model, decision->group))
          continue;
        if (copy != NULL
            && (node != decision->owner || !cs_probe_result_is_found (copy->result) || copy->is_kept
                || cs_probe_get_entry (decision->engine, resource)->is_rejected))
          note_obstacle (decision, resource, node, copy);
      }
}

/* Fills in the starting resources. Returns: whether any node has a copy of any resource of the group */
static gboolean
collect (Decision *decision)
{
  CsEngine *self = decision->engine;
  gboolean has_copies = FALSE;

  for (guint i = 0; i < decision->group->resources->len; i++)
    {
      CsResource *resource = decision->group->resources->pdata[i];
      CsProbeEntry *entry = cs_probe_get_entry (self, resource);
      guint n_copies = count_copies (decision, resource);

      if (cs_resource_is_started (resource) || !cs_probe_is_desired (resource))
        entry->awaits = CS_AWAIT_NOTHING;
      else
        g_ptr_array_add (decision->starting, resource);
      if (n_copies == 0 && entry->own.rejected_revision != 0)
        {
          entry->own.rejected_revision = 0;
          cs_probe_publish (self, resource);
        }
      if (n_copies > 0 && cs_local_state_is_up (resource) && cs_ownership_is_mine (self, decision->group)
          && !cs_resource_is_maintained (resource) && cs_probe_is_answered (self, resource, decision->owner)
          && cs_doubt_find_node (self, resource, "") != NULL)
        reject_elsewhere (self, resource);
      has_copies |= n_copies > 0;
    }
  return has_copies;
}

static void
set_gate (Decision *decision, gboolean has_copies)
{
  CsEngine *self = decision->engine;
  CsProbeGate *gate = cs_probe_watch_group (self, decision->group);
  gboolean is_needed = decision->why != NULL || has_copies;

  if ((!cs_why_equal (gate->why, decision->why) || gate->is_for_new != decision->is_for_new)
      && cs_ownership_is_mine (self, decision->group))
    cs_engine_widen_pass (decision->group);
  cs_why_free (gate->why);
  gate->why = g_steal_pointer (&decision->why);
  gate->is_blocked = decision->is_blocked;
  gate->has_copies = has_copies;
  gate->is_for_new = decision->is_for_new;
  if (gate->wait != NULL)
    return;
  /* A node that has answered, and is lost while it is still in doubt, must be waited for again. */
  for (guint i = 0; i < decision->nodes->len; i++)
    is_needed |= cs_doubt_is_recorded (self, decision->nodes->pdata[i]);
  if (is_needed)
    {
      cs_probe_wait_look_again (self, decision->group);
      return;
    }
  cs_timers_clear (self->timers, CS_TIMER_PROBE, decision->group->id);
  g_hash_table_remove (self->probes->gates, decision->group->id);
}

static void
decide (Decision *decision, gboolean has_copies)
{
  CsEngine *self = decision->engine;
  CsGroup *group = decision->group;
  const CsProbeGate *gate = cs_probe_watch_group (self, group);
  gboolean is_starting = decision->starting->len > 0, was_in_doubt = gate->is_in_doubt;
  gboolean waits = cs_probe_wait_find (self, group, is_partly_up (group), decision->starting);

  if (gate->is_in_doubt != was_in_doubt) /* see cs_probe_wait_holds_move() */
    cs_engine_mark_group (self, group->clone != NULL ? group->clone : group);
  if (!waits && has_copies && decision->starting->len > 0)
    {
      if (decision->owner != NULL && decision->owner->is_local)
        decide_as_owner (decision);
      else if (decision->owner != NULL && group->state == CS_GROUP_BLOCKED)
        guard_original (decision, cs_probes_foresee (self, group, NULL));
      if (decision->why == NULL)
        find_obstacles (decision);
    }
  if (gate->wait == NULL && !has_copies && is_starting)
    decision->why = cs_why_take (cs_probe_adoption_yield_instance (self, group));
  if (gate->wait != NULL && decision->why == NULL && is_starting)
    {
      decision->why = cs_why_copy (gate->wait);
      decision->is_for_new = !waits;
      decision->is_blocked = gate->is_overdue;
    }
}

/* Runs on every node whenever the group is examined. It costs one lookup while there are no probes and no copies. */
void
cs_probes_look_at_group (CsEngine *self, CsGroup *group)
{
  CsProbeGate *gate = g_hash_table_lookup (self->probes->gates, group->id);
  Decision decision = { .engine = self, .group = group };
  gboolean has_copies;

  if ((gate == NULL && self->now.steady_us >= self->probes->joins_end_us) || !cs_probe_is_enabled (self)
      || self->probes->is_start_due)
    return;
  if (cs_parts[group->part].is_pinned && !g_str_equal (group->node, cs_model_get_local_node_id (self->model))
      && gate == NULL)
    return;
  if (cs_migration_is_active (group) && cs_ownership_may_run_here (self, group))
    return;
  /* The new owner may adopt its copy, and stop reporting it, before this node has applied the handover. */
  if (gate != NULL && gate->why != NULL && cs_engine_group_run (group)->is_change_asked)
    return;
  if (gate != NULL ? cs_probe_wait_continues (self, group, is_partly_up (group)) : is_partly_up (group))
    return;
  decision.nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  decision.starting = g_ptr_array_new ();
  decision.owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  has_copies = collect (&decision);
  decide (&decision, has_copies);
  cs_probes_repeat_failed (self, group);
  for (guint i = 0; i < group->resources->len && has_copies; i++)
    if (cs_probes_has_copy (self, group->resources->pdata[i]))
      cs_probe_stray_look (self, group->resources->pdata[i]);
  set_gate (&decision, has_copies);
  g_ptr_array_unref (decision.starting);
  g_ptr_array_unref (decision.nodes);
}

/* Adds the resources whose known copies would be adopted to @adopted (nullable). Returns: (nullable): their node */
CsNode *
cs_probes_foresee (CsEngine *self, CsGroup *group, GPtrArray *adopted)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE), starting = g_ptr_array_new ();
  g_autoptr (GPtrArray) ordered = cs_dependencies_order (self, group->resources);
  Decision decision = { .engine = self, .group = group, .nodes = nodes, .starting = starting };
  gboolean is_up = FALSE;
  CsNode *node;

  decision.owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  if (decision.owner == NULL)
    return NULL;
  for (guint i = 0; i < ordered->len; i++)
    if (!cs_probes_is_running (self, ordered->pdata[i]) && cs_probe_is_desired (ordered->pdata[i]))
      g_ptr_array_add (starting, ordered->pdata[i]);
  for (guint i = 0; i < ordered->len; i++)
    is_up |= cs_probes_is_running (self, ordered->pdata[i]);
  node = is_up ? decision.owner : choose_node (&decision);
  rate_node (&decision, node);
  for (guint i = 0; adopted != NULL && i < starting->len; i++)
    if (cs_probe_get_entry (self, starting->pdata[i])->is_adoptable)
      g_ptr_array_add (adopted, starting->pdata[i]);
  return node;
}
