/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-decide.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-failure.h"
#include "cs-live-moves.h"
#include "cs-local-state.h"
#include "cs-maintenance-state.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-placement-rules.h"
#include "cs-plan-room.h"
#include "cs-plan.h"
#include "cs-probe-decide.h"
#include "cs-recovery-state.h"
#include "cs-run.h"

/*
 * Which resources a change stops and starts. This is the outcome that cs-decide.c reaches step by
 * step; tests/engine/simulate-plans compares the two.
 */

/* What is known of the resource in this plan. */
CsOutlook *
cs_plan_get_outlook (CsPlan *plan, CsResource *resource)
{
  CsOutlook *outlook = g_hash_table_lookup (plan->resources, resource);

  if (outlook == NULL)
    {
      outlook = g_new0 (CsOutlook, 1);
      g_hash_table_insert (plan->resources, resource, outlook);
    }
  return outlook;
}

/* What is known of the group in this plan. */
CsGroupOutlook *
cs_plan_get_group_outlook (CsPlan *plan, CsGroup *group)
{
  CsGroupOutlook *outlook = g_hash_table_lookup (plan->groups, group);

  if (outlook == NULL)
    {
      outlook = g_new0 (CsGroupOutlook, 1);
      g_hash_table_insert (plan->groups, group, outlook);
    }
  return outlook;
}

/* Whether the change affects the group. A move that is already under way is not its effect. */
gboolean
cs_plan_concerns (CsPlan *plan, CsGroup *group)
{
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  const char *moving_to = cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO);
  const char *place = *moving_to != '\0' ? moving_to : cs_group_get_owner (group);

  if (plan->is_shutdown || outlook->is_asked)
    return TRUE;
  if (outlook->destination != NULL && g_str_equal (outlook->destination->id, place))
    return FALSE;
  return outlook->is_touched || outlook->has_moved;
}

static gboolean
is_maintained (CsResource *resource)
{
  return cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE);
}

static gboolean
is_wanted (CsPlan *plan, CsResource *resource)
{
  return !plan->is_shutdown && !cs_trial_is_deleted (plan->trial, resource->id)
         && cs_decide_wants (plan->engine, resource);
}

static gboolean
keeps_dependents_running (CsEngine *engine, CsResource *provider, gpointer plan)
{
  CsOutlook *outlook = cs_plan_get_outlook (plan, provider);

  if ((provider->state == CS_RESOURCE_FAILED || outlook->fails) && is_maintained (provider))
    return is_wanted (plan, provider);
  return cs_probes_is_running (engine, provider) && !outlook->goes_down;
}

static gboolean
will_be_online (CsEngine *engine, CsResource *provider, gpointer plan)
{
  CsOutlook *outlook = cs_plan_get_outlook (plan, provider);

  return outlook->comes_up || (cs_probes_is_running (engine, provider) && !outlook->goes_down);
}

/* Whether the dependencies of the resource will be online. */
gboolean
cs_plan_is_supported (CsPlan *plan, CsResource *resource)
{
  return cs_dependencies_hold (plan->engine, resource, will_be_online, plan)
         && (resource->group == NULL || !cs_plan_get_group_outlook (plan, resource->group)->awaits_provider);
}

/* Whether a hold or maintenance keeps the resource down after a failure. */
gboolean
cs_plan_is_left_alone (CsPlan *plan, CsResource *resource)
{
  return (resource->state == CS_RESOURCE_FAILED || cs_plan_get_outlook (plan, resource)->fails)
         && (cs_group_is_held (resource->group) || is_maintained (resource))
         && !cs_plan_get_group_outlook (plan, resource->group)->has_moved;
}

static gboolean
survives_failure (CsPlan *plan, CsResource *resource)
{
  return cs_retry_is_allowed (resource)
         || cs_failure_predict (resource, plan->engine->now.wall_us) == CS_RECOVERY_RESTARTING;
}

/* Whether the state or the history of the resource on its present owner keeps it down. */
static gboolean
is_held_back (CsPlan *plan, CsResource *resource)
{
  CsOutlook *outlook = cs_plan_get_outlook (plan, resource);
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (resource->state == CS_RESOURCE_UNKNOWN || cs_plan_is_left_alone (plan, resource)
      || (cs_remains_are_told (resource) && !outlook->is_gone))
    return TRUE;
  if (outlook->fails)
    return !survives_failure (plan, resource);
  return (run->recovery.step == CS_RECOVERY_WAITING || (run->asks & CS_ASK_SUSPEND)) && !outlook->is_retried;
}

/*
 * Fills in the outlook of each resource of the group.
 *
 * Returns: (transfer container): the resources, providers first
 */
static GPtrArray *
foresee (CsPlan *plan, CsGroup *group)
{
  GPtrArray *order = cs_dependencies_order (plan->engine, group->resources);
  gboolean has_moved = cs_plan_get_group_outlook (plan, group)->has_moved;
  gboolean cannot_run =
    cs_ownership_is_moving (group) || cs_ownership_is_free (plan->engine, group)
    || cs_trial_is_deleted (plan->trial, group->id) || cs_plan_get_group_outlook (plan, group)->is_displaced
    || (cs_placement_rules_evict (plan->engine->model, group) && !cs_live_moves_keep_running (plan->engine, group));

  if (plan->is_shutdown ? cs_maintenance_outlives_lease (plan->engine) : cs_group_is_maintained (group))
    g_ptr_array_set_size (order, 0);
  for (guint i = 0; i < order->len; i++)
    {
      CsResource *resource = order->pdata[i];
      CsOutlook *outlook = cs_plan_get_outlook (plan, resource);
      gboolean wanted = is_wanted (plan, resource);

      outlook->goes_down =
        cs_probes_is_running (plan->engine, resource)
        && (!wanted || (has_moved && resource != cs_plan_get_group_outlook (plan, group)->guest) || cannot_run
            || outlook->begins_afresh || cs_plan_get_group_outlook (plan, group)->is_interrupted
            || !cs_dependencies_hold (plan->engine, resource, keeps_dependents_running, plan));
      outlook->is_missed = wanted && (outlook->goes_down || !cs_probes_is_running (plan->engine, resource));
      outlook->is_due = outlook->is_missed && !cannot_run && (has_moved || !is_held_back (plan, resource))
                        && cs_plan_is_supported (plan, resource);
      outlook->comes_up = outlook->is_due && !cs_decide_is_forbidden (plan->engine, resource);
    }
  return order;
}

/* Returns: (nullable): a resource that has to start and may not on the owner of its group */
CsResource *
cs_plan_find_barred (CsPlan *plan, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (plan->engine->model, cs_group_get_owner (group));
  g_autoptr (GPtrArray) order = foresee (plan, group);

  for (guint i = 0; i < order->len && owner != NULL; i++)
    {
      CsOutlook *outlook = cs_plan_get_outlook (plan, order->pdata[i]);

      if (outlook->is_due && !outlook->comes_up && cs_failure_must_leave (owner, order->pdata[i]))
        return order->pdata[i];
    }
  return NULL;
}

static void
add_group (CsPlan *plan, CsGroup *group)
{
  g_autoptr (GPtrArray) order = foresee (plan, group);
  gboolean has_moved = cs_plan_get_group_outlook (plan, group)->has_moved;
  /* Dependents stop first, and a primary is demoted before its instance stops. */
  gboolean is_first = cs_parts[group->part].needs_instance || cs_group_links_get (plan->engine->model, group)->len > 0;
  guint at = is_first ? 0 : plan->stops->len;

  for (guint i = 0; i < order->len; i++)
    {
      CsOutlook *outlook = cs_plan_get_outlook (plan, order->pdata[i]);

      if (outlook->comes_up)
        g_ptr_array_add (plan->starts, order->pdata[i]);
      else if (outlook->is_missed && (group->clone == NULL || *cs_group_get_owner (group) != '\0')
               && (outlook->goes_down || outlook->is_retried || has_moved))
        g_ptr_array_add (plan->blocked, order->pdata[i]);
    }
  for (guint i = order->len; i-- > 0;)
    if (cs_plan_get_outlook (plan, order->pdata[i])->goes_down)
      g_ptr_array_insert (plan->stops, (int) at++, order->pdata[i]);
}

/* As the owner's cs_phase_keeper_look(). The resources of the group have their outlooks. */
static void
foresee_service (CsPlan *plan, CsGroup *group)
{
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  CsPhaseKind phase = cs_phase_read (plan->engine, group).kind;
  gboolean is_up = cs_decide_wants_empty (plan->engine, group) && !plan->is_shutdown, is_stopped = FALSE,
           is_complete = TRUE;
  gboolean is_excused = FALSE; /* a failure in maintenance: dependents keep running, but none starts */

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      CsOutlook *its = cs_plan_get_outlook (plan, resource);

      if (!is_wanted (plan, resource))
        continue;
      is_up = TRUE;
      is_stopped |= its->goes_down && !(its->fails && is_maintained (resource));
      is_stopped |= phase == CS_PHASE_UNKNOWN && !cs_resource_is_started (resource); /* it has not begun to serve */
      is_complete &= will_be_online (plan->engine, resource, plan);
      is_excused |= is_maintained (resource) && (its->fails || phase == CS_PHASE_MAINTENANCE)
                    && !will_be_online (plan->engine, resource, plan);
    }
  is_up =
    is_up && cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE) && !outlook->lacks_provider;
  outlook->keeps_serving = ((is_up && !is_stopped && !outlook->is_interrupted) || cs_group_is_maintained (group))
                           && cs_phase_kind_keeps_dependents (phase);
  outlook->will_serve = (outlook->keeps_serving && !is_excused) || (is_up && is_complete);
}

/* Works out what providers do to their dependents, with the owners that the groups have at this point of the plan. */
void
cs_plan_links (CsPlan *plan)
{
  g_autoptr (GPtrArray) groups = cs_plan_order_groups (plan);

  for (guint i = 0; i < groups->len && cs_group_links_is_in_use (plan->engine->model); i++)
    {
      cs_plan_follow_providers (plan, groups->pdata[i]);
      if (!cs_group_links_is_provider (plan->engine->model, groups->pdata[i]))
        continue;
      g_ptr_array_unref (foresee (plan, groups->pdata[i]));
      foresee_service (plan, groups->pdata[i]);
    }
}

/* Fills the lists of the plan. The groups must be on their final owners. */
void
cs_plan_resources (CsPlan *plan)
{
  g_autoptr (GPtrArray) groups = cs_plan_order_groups (plan);
  g_autoptr (CsPlacement) placement = cs_placement_new (plan->engine, NULL);

  for (guint i = 0; i < groups->len; i++)
    {
      cs_plan_follow_rivals (plan, placement, groups->pdata[i]);
      cs_plan_room_follow (plan, groups->pdata[i]);
    }
  cs_plan_links (plan);
  for (guint i = 0; i < groups->len; i++)
    if (cs_plan_concerns (plan, groups->pdata[i]))
      add_group (plan, groups->pdata[i]);
}
