/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-agreed-time.h"
#include "cs-chosen-check.h"
#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-failover.h"
#include "cs-failure.h"
#include "cs-fence-on-failure.h"
#include "cs-fitness.h"
#include "cs-last-online.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-monitoring.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-record.h"
#include "cs-recovery-policy.h"
#include "cs-recovery-state.h"
#include "cs-resource-config.h"
#include "cs-resource-query.h"
#include "cs-retry.h"
#include "cs-run.h"
#include "cs-sick-instance.h"
#include "cs-sickness.h"
#include "cs-ties.h"

/* Collects the facts about a resource that runs but fails its health check, and takes the step that
 * cs_recovery_choose() names. cs-failure.c continues when the resource is down. */

/* The least time that a planned start gets to pass its check, and the most that a check's interval adds to any wait. */
#define PATIENCE_US (30 * G_TIME_SPAN_SECOND)
/* The monitor looks for the progress of a start once a second. */
#define LEAST_WAIT_US (1500 * G_TIME_SPAN_MILLISECOND)
/* The engine decides this long before PendingTimeoutMs would make the monitor stop the resource. */
#define MARGIN_US (500 * G_TIME_SPAN_MILLISECOND)
/* The first wait before the other nodes are tried again. */
#define REST_US (10 * G_TIME_SPAN_MINUTE)
/* How often a resource that is kept running looks for a node that has recovered. */
#define LOOK_US (15 * G_TIME_SPAN_SECOND)

static gboolean
has_own_timeout (const CsResource *resource)
{
  return cs_properties_get_uint (&resource->properties, CS_RESOURCE_PENDING_TIMEOUT) != 0
         || (resource->type != NULL
             && cs_properties_get_uint (&resource->type->properties, CS_RESOURCE_TYPE_PENDING_TIMEOUT) != 0);
}

static gboolean
can_leave (CsEngine *self, CsResource *resource)
{
  return cs_recovery_has_action (resource, "failover") && cs_failover_get_target (self, resource->group, FALSE) != NULL;
}

/* Whether a start has waited long enough for its check. A first start, and one with a PendingTimeoutMs of its own, may
 * just be slow. Such a start ends early only if it is idle and another node can be tried. */
static gboolean
is_overdue (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  gint64 timeout_us = cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT) * G_TIME_SPAN_MILLISECOND;
  gint64 limit_us = MAX (run->order_us, run->progress_us) + timeout_us - MARGIN_US;
  gint64 idle_us = MAX (run->starting_us, run->progress_us);
  gboolean is_recovery =
    resource->failures->len > 0 || cs_last_online_has_failed (cs_resource_get_definition (resource), 0);
  /* The window says how much patience the service deserves. */
  gint64 least_us = CLAMP (resource->check.window_ms * G_TIME_SPAN_MILLISECOND / 3, LEAST_WAIT_US, PATIENCE_US);
  gint64 wait_us = MAX (is_recovery ? least_us : PATIENCE_US,
                        cs_monitoring_expected_ms (resource, TRUE) * G_TIME_SPAN_MILLISECOND * 3);

  if (run->starts.count > 0 && !has_own_timeout (resource))
    return cs_recovery_await (self, resource, MIN (limit_us, idle_us + wait_us));
  wait_us = MAX (MAX (wait_us, PATIENCE_US), resource->check.window_ms * G_TIME_SPAN_MILLISECOND);
  if ((resource->check.sees_work || !has_own_timeout (resource))
      && cs_recovery_await (self, resource, idle_us + wait_us) && can_leave (self, resource))
    return TRUE;
  /* The monitor fails a first start, so that a wrong configuration is an error. */
  return run->starts.count > 0 && cs_recovery_await (self, resource, limit_us);
}

static void
record (CsEngine *self, CsResource *resource, const char *severity, const char *kind, const char *message)
{
  g_autoptr (GVariant) event = g_variant_ref_sink (cs_event_new (
    self->now.wall_us, severity, kind, resource->path, cs_resource_get_name (resource), "HealthCheck", NULL, message));

  cs_run_set_decision (resource, event);
  cs_engine_record (self, event);
}

static char *
describe (const CsResource *resource)
{
  return g_strdup_printf (_ ("failed its health check: %s"),
                          resource->check.message != NULL ? resource->check.message : _ ("no reason was given"));
}

/* A clean stop is ordered when the group is reconciled, after the dependents have stopped. */
static void
stop (CsEngine *self, CsResource *resource, CsRecoveryStep step, CsEvidence evidence)
{
  g_autofree char *cause = describe (resource);

  cs_recovery_enter (self, resource, step, evidence, cause);
  if (step == CS_RECOVERY_STOPPING_TO_LEAVE)
    cs_failed_starts_note_sick (self, resource, cause);
  record (self, resource, CS_EVENT_WARNING, "resource-failing", cause);
  cs_fence_on_failure_begin (self, resource);
  cs_engine_mark_group (self, resource->group);
  if (!cs_recovery_kills (evidence))
    return;
  cs_local_state_terminate (self, resource, cause);
  cs_local_state_end_timing (resource);
  cs_local_state_set_failing (resource, TRUE);
}

/* Counts the other nodes that could take @group, and that have no known fault. */
static guint
count_standbys (CsEngine *self, CsGroup *group)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  guint count = 0;

  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autofree char *why_not = cs_placement_why_not (placement, group, node);

      count += why_not == NULL && !node->is_local && cs_fitness_get_wait (placement, group, node, CS_TO_RETRY) == 0;
    }
  return count;
}

/* A fault that has followed the group says nothing about the nodes that it has left. */
static void
excuse_nodes (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    cs_failed_starts_forget_sick (self, resource, ((CsNode *) nodes->pdata[i])->id);
}

static void
keep (CsEngine *self, CsResource *resource, CsEvidence evidence)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gint64 period_us = (gint64) cs_properties_get_uint64 (&resource->group->properties, CS_GROUP_FAILOVER_PERIOD)
                     * G_TIME_SPAN_MILLISECOND;
  g_autofree char *cause = describe (resource);

  excuse_nodes (self, resource);
  cs_recovery_enter (self, resource, CS_RECOVERY_KEPT, evidence, cause);
  cs_retry_back_off (self, resource, REST_US / G_TIME_SPAN_MILLISECOND);
  /* A retry would be a switchover. */
  if (run->recovery.due_us != 0 && resource->group->clone == NULL
      && cs_ties_find_primary (self->model, resource->group) != NULL)
    cs_recovery_schedule (self, resource, MAX (run->recovery.due_us, self->now.steady_us + period_us));
  run->n_standbys = count_standbys (self, resource->group);
  cs_recovery_await (self, resource, self->now.steady_us + LOOK_US);
  record (self, resource, CS_EVENT_ERROR, "kept-running",
          CS_FORMAT (_ ("%s; it keeps running, because no restart or failover is left to try"), cause));
}

/* Whether the group has failed over so often that its check must be flapping. */
static gboolean
is_restless (CsEngine *self, const CsGroup *group)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint count = 0;

  for (guint i = 0; i < group->failovers->len; i++)
    count += g_array_index (group->failovers, gint64, i) > cs_agreed_time_get (self) - REST_US;
  return count > nodes->len;
}

/* Whether a resource that is kept running has waited long enough, or another node has recovered. */
static gboolean
is_retry_due (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  guint before = run->n_standbys;

  run->n_standbys = count_standbys (self, resource->group);
  cs_recovery_await (self, resource, self->now.steady_us + LOOK_US);
  return (run->recovery.due_us != 0 && self->now.steady_us >= run->recovery.due_us)
         || (run->n_standbys > before && cs_recovery_has_action (resource, "failover")
             && !is_restless (self, resource->group));
}

/* Whether a resource that @resource depends on, such as a disk, waits for the end of an outage. */
static gboolean
has_waiting_provider (CsResource *resource)
{
  g_autoptr (GPtrArray) affected = g_ptr_array_new ();
  const GPtrArray *all = resource->group->resources;

  for (guint i = 0; i < all->len; i++)
    if (all->pdata[i] != resource && cs_resource_find_degradation (all->pdata[i], "outage") != NULL)
      g_ptr_array_add (affected, all->pdata[i]);
  for (guint i = 0; i < affected->len; i++)
    {
      const GPtrArray *dependents = ((CsResource *) affected->pdata[i])->dependents;

      for (guint j = 0; j < dependents->len; j++)
        if (!g_ptr_array_find (affected, dependents->pdata[j], NULL))
          g_ptr_array_add (affected, dependents->pdata[j]);
    }
  return g_ptr_array_find (affected, resource, NULL);
}

static CsEvidence
get_evidence (CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  CsEvidence evidence = resource->check.evidence;

  if (cs_resource_check_demands_recovery (resource))
    return evidence == CS_EVIDENCE_HUNG ? evidence : CS_EVIDENCE_DEMANDED;
  if (has_waiting_provider (resource))
    return CS_EVIDENCE_STORAGE;
  /* It listened at the right place on its previous node, so the configuration of this one differs. */
  if (evidence == CS_EVIDENCE_OUTDATED && !run->has_run && run->retry.last_run != evidence)
    return CS_EVIDENCE_NOT_LISTENING;
  return evidence;
}

/* Whether a wait for storage has ended so recently that the check could not pass yet. */
static gboolean
is_catching_up (CsEngine *self, CsResource *resource, CsEvidence evidence)
{
  const CsRecoveryRun *recovery = &cs_engine_resource_run (resource)->recovery;

  if (evidence == CS_EVIDENCE_STORAGE)
    cs_recovery_await (self, resource, self->now.steady_us + LOOK_US);
  if (recovery->step != CS_RECOVERY_REPORTING || recovery->evidence != CS_EVIDENCE_STORAGE
      || evidence == CS_EVIDENCE_UNFIT_NODE)
    return FALSE;
  if (evidence == CS_EVIDENCE_STORAGE)
    cs_recovery_schedule (self, resource, 0);
  else if (recovery->due_us == 0)
    cs_recovery_schedule (self, resource, self->now.steady_us + resource->check.window_ms * G_TIME_SPAN_MILLISECOND);
  return self->now.steady_us < recovery->due_us;
}

static void
act (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  CsRecoveryCase facts = { run->recovery.step, get_evidence (resource), .is_running = TRUE };
  gboolean is_reported = facts.step == CS_RECOVERY_REPORTING && facts.evidence == run->recovery.evidence;
  CsRecoveryStep step;

  if (is_catching_up (self, resource, facts.evidence))
    return;
  /* A restart can cure this new fault, whatever the earlier one was. */
  if (facts.step == CS_RECOVERY_KEPT && run->recovery.evidence != facts.evidence
      && (facts.evidence == CS_EVIDENCE_HUNG || facts.evidence == CS_EVIDENCE_NOT_LISTENING))
    facts.step = CS_RECOVERY_IDLE;
  if (facts.step == CS_RECOVERY_KEPT && !is_retry_due (self, resource))
    return;
  facts.failures = cs_failure_count (resource, self->now.wall_us) + 1;
  facts.is_start = resource->state != CS_RESOURCE_ONLINE;
  facts.is_shared = cs_sick_instance_shares_fault (self, resource);
  facts.is_forbidden = cs_decide_is_forbidden (self, resource);
  facts.has_moved = !run->has_run && run->retry.last_run == facts.evidence;
  facts.has_fallback = cs_resource_config_has_fallback (self, resource);
  /* It has run here since the group left the other nodes, so their faults may be over. */
  if (!facts.is_start && (facts.step == CS_RECOVERY_KEPT || (!is_reported && !is_restless (self, resource->group))))
    cs_retry_begin_round (self, resource->group, cs_agreed_time_get (self));
  facts.can_move = can_leave (self, resource);
  step = cs_recovery_choose (resource, &facts);
  if (step == CS_RECOVERY_KEPT)
    keep (self, resource, facts.evidence);
  else if (step != CS_RECOVERY_REPORTING)
    stop (self, resource, step, facts.evidence);
  else if (!is_reported)
    cs_recovery_enter (self, resource, step, facts.evidence, NULL);
  if (!facts.is_start || !cs_recovery_lets_run (resource))
    return;
  /* The start no longer waits for the check. */
  cs_local_state_end_timing (resource);
  cs_monitoring_changed (self, resource);
}

/* Ends a step whose cause has passed. cs-reach-keeper.c ends its own. */
static void
end_if_over (CsEngine *self, CsResource *resource)
{
  const CsRecoveryRun *recovery = &cs_engine_resource_run (resource)->recovery;
  gboolean is_up = cs_local_state_is_up (resource), is_down = cs_resource_state_is_down (resource->state);
  gboolean is_well = is_up && (resource->check.state == CS_HEALTH_PASSING || !resource->check.acts);

  if (recovery->step == CS_RECOVERY_IDLE || (is_up && cs_evidence_is_from_outside (recovery->evidence)))
    return;
  /* Only a fault that a restart has cured counts as a crash. */
  if (is_well && recovery->step == CS_RECOVERY_RESTARTING && cs_evidence_is_from_check (recovery->evidence))
    cs_failed_starts_note_crash (self, resource, _ ("failed its health check until it was restarted"));
  if (is_well && recovery->step == CS_RECOVERY_KEPT)
    cs_retry_reset (self, resource);
  if (is_well || (is_down && (cs_recovery_lets_run (resource) || cs_recovery_is_stopping (resource)))
      || (is_up && cs_recovery_is_stopping (resource) && cs_resource_is_maintained (resource)))
    cs_recovery_end (self, resource);
}

/* A restarted service has its lease before it is admitted, but could neither restart nor move anything. */
static gboolean
may_act (CsEngine *self, CsResource *resource)
{
  CsNode *here = cs_presence_get_local_node (self);

  if (!(here != NULL && cs_node_is_admitted (here) && cs_lease_is_held (self))
      && !cs_lease_may_restart (self, resource))
    return FALSE;
  cs_decide_begin_pass (self);
  return self->is_settled && resource->check.acts && cs_decide_stays (self, resource)
         && !cs_engine_resource_run (resource)->is_failing && !cs_resource_is_maintained (resource)
         && !cs_group_is_held (resource->group) && !cs_migration_is_active (resource->group)
         && !cs_ownership_is_moving (resource->group) && !cs_engine_group_run (resource->group)->is_change_asked;
}

static void
look_at (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (resource->state == CS_RESOURCE_OFFLINE_PENDING)
    return;
  end_if_over (self, resource);
  cs_sick_instance_compare (self, resource);
  if (resource->state != CS_RESOURCE_ONLINE_PENDING || resource->check.state < CS_HEALTH_STARTING)
    run->starting_us = 0;
  else if (run->starting_us == 0)
    run->starting_us = self->now.steady_us;
  if (run->starting_us != 0 && !run->has_run && resource->failures->len == 0
      && run->retry.last_run == CS_EVIDENCE_ERRORS && resource->check.evidence == CS_EVIDENCE_ERRORS)
    excuse_nodes (self, resource);
  if (resource->state == CS_RESOURCE_ONLINE ? cs_health_is_failing (&resource->check) && may_act (self, resource)
                                            : run->starting_us != 0 && !cs_recovery_lets_run (resource)
                                                && may_act (self, resource) && is_overdue (self, resource))
    act (self, resource);
}

/* Looks at a group of this node, before its phase is published and its resources are reconciled. */
void
cs_sickness_look (CsEngine *self, CsGroup *group)
{
  const CsGroupRun *run = cs_engine_group_run (group);
  g_autoptr (GPtrArray) resources =
    g_ptr_array_copy (run->is_dirty_whole ? group->resources : run->touched, NULL, NULL);

  for (guint i = 0; i < resources->len; i++)
    look_at (self, resources->pdata[i]);
}
