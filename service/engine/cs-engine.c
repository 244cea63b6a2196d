/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-error.h"
#include "cs-action.h"
#include "cs-activity.h"
#include "cs-attribute-watch.h"
#include "cs-calls.h"
#include "cs-commit.h"
#include "cs-coordinator.h"
#include "cs-deadlines.h"
#include "cs-definition-sync.h"
#include "cs-doubt-record.h"
#include "cs-doubt.h"
#include "cs-drain.h"
#include "cs-due.h"
#include "cs-engine-groups.h"
#include "cs-engine-state.h"
#include "cs-engine.h"
#include "cs-failback.h"
#include "cs-fencing-decide.h"
#include "cs-fencing.h"
#include "cs-freeze-state.h"
#include "cs-freeze.h"
#include "cs-gathering.h"
#include "cs-gossip.h"
#include "cs-group-links.h"
#include "cs-handover.h"
#include "cs-hearing.h"
#include "cs-holder-check.h"
#include "cs-instance-gossip.h"
#include "cs-instances.h"
#include "cs-invariants.h"
#include "cs-jobs.h"
#include "cs-last-ran.h"
#include "cs-last-resort.h"
#include "cs-lease-promise.h"
#include "cs-lease.h"
#include "cs-listening.h"
#include "cs-local-state.h"
#include "cs-lost-link.h"
#include "cs-migration-steps.h"
#include "cs-monitoring.h"
#include "cs-newcomer.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-plan.h"
#include "cs-presence.h"
#include "cs-probe-gossip.h"
#include "cs-probe-local.h"
#include "cs-probe-state.h"
#include "cs-probe-triggers.h"
#include "cs-problem-watch.h"
#include "cs-reach-gossip.h"
#include "cs-reach-keeper.h"
#include "cs-reach-observer.h"
#include "cs-record.h"
#include "cs-resource-config.h"
#include "cs-review-gossip.h"
#include "cs-review-schedule.h"
#include "cs-reviews.h"
#include "cs-roles.h"
#include "cs-room-keeper.h"
#include "cs-rule-moves.h"
#include "cs-run.h"
#include "cs-safety.h"
#include "cs-sbd-check.h"
#include "cs-self-fencing.h"
#include "cs-sequence-driver.h"
#include "cs-shutdown-state.h"
#include "cs-shutdown.h"
#include "cs-stand-in.h"
#include "cs-step-check.h"
#include "cs-stray-record.h"
#include "cs-successor.h"
#include "cs-survivor.h"
#include "cs-timers.h"
#include "cs-validate-reviews.h"
#include "cs-witness-suspension.h"

/* The engine keeps a reference to @model, and does nothing until cs_engine_start(). */
CsEngine *
cs_engine_new (CsModel *model)
{
  CsEngine *self = g_new0 (CsEngine, 1);

  self->model = g_object_ref (model);
  self->timers = cs_timers_new ();
  self->actions = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_action_free);
  self->runs = cs_runs_new ();
  self->presence = cs_presence_new ();
  self->lease = g_new0 (CsLease, 1);
  self->lease->freeze = cs_freeze_new ();
  self->due = g_new0 (CsDue, 1);
  self->commits = cs_commits_new ();
  self->record = cs_record_new ();
  self->gathering = cs_gathering_new ();
  self->gossip = cs_gossip_new ();
  self->listening = cs_listening_new ();
  self->probes = cs_probes_new ();
  self->reviews = cs_reviews_new ();
  self->review_schedule = cs_review_schedule_new ();
  self->review_gossip = cs_review_gossip_new ();
  self->validations = cs_validations_new ();
  self->doubts = cs_doubts_new ();
  self->instances = cs_instances_new ();
  self->watch = cs_watch_new ();
  self->survivor = g_new0 (CsSurvivor, 1);
  self->shutdown = g_new0 (CsShutdown, 1);
  self->hearing = cs_hearing_new ();
  self->attributes = cs_attribute_watch_new ();
  self->reach = cs_reach_new ();
  self->observer = cs_observer_new ();
  self->holder_checks = cs_holder_checks_new ();
  self->drain = g_new0 (CsDrain, 1);
  self->failback = g_new0 (CsFailback, 1);
  self->room = g_new0 (CsRoomKeeper, 1);
  self->coordinator = g_new0 (CsCoordinator, 1);
  self->fencing = cs_fencing_new ();
  self->problems = cs_problem_watch_new (self);
  self->jobs = cs_jobs_new ();
  self->sequence = g_new0 (CsSequenceDriver, 1);
  self->step_check = cs_step_check_new ();
  self->calls = cs_calls_new ();
  self->lease->until_us = self->due->coordinator_us = G_MAXINT64;
  return self;
}

/* Requests in flight are answered with an error. */
void
cs_engine_free (CsEngine *self)
{
  cs_commits_free (self->commits);
  cs_calls_free (self->calls);
  cs_fencing_free (self->fencing);
  cs_survivor_clear (self->survivor);
  g_free (self->survivor);
  cs_runs_free (self->runs);
  cs_presence_free (self->presence);
  cs_freeze_free (self->lease->freeze);
  g_free (self->lease);
  g_free (self->due);
  cs_record_free (self->record);
  cs_gathering_free (self->gathering);
  cs_gossip_free (self->gossip);
  cs_listening_free (self->listening);
  cs_probes_free (self->probes);
  cs_validations_free (self->validations);
  cs_review_gossip_free (self->review_gossip);
  cs_review_schedule_free (self->review_schedule);
  cs_reviews_free (self->reviews);
  cs_doubts_free (self->doubts);
  cs_instances_free (self->instances);
  cs_watch_free (self->watch);
  g_free (self->shutdown);
  cs_hearing_free (self->hearing);
  cs_attribute_watch_free (self->attributes);
  cs_reach_free (self->reach);
  cs_observer_free (self->observer);
  cs_holder_checks_free (self->holder_checks);
  g_free (self->drain);
  g_free (self->failback);
  g_free (self->room);
  g_free (self->coordinator);
  cs_problem_watch_free (self->problems);
  cs_jobs_free (self->jobs);
  g_free (self->sequence);
  cs_step_check_free (self->step_check);
  g_ptr_array_unref (self->actions);
  cs_timers_free (self->timers);
  g_object_unref (self->model);
  g_free (self);
}

CsModel *
cs_engine_get_model (CsEngine *self)
{
  return self->model;
}

/**
 * cs_engine_start:
 * @self: an engine whose model is loaded
 * @now: the time
 *
 * Begins to decide. Nothing is started before a report %CS_REPORT_SETTLED came: a resource may be running already.
 */
void
cs_engine_start (CsEngine      *self,
                 const CsClock *now)
{
  static const CsObjectKind kinds[] = { CS_OBJECT_NODE, CS_OBJECT_GROUP, CS_OBJECT_RESOURCE };
  g_autoptr(GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  self->now = *now;
  self->is_started = self->due->lease_promise = TRUE;
  cs_doubts_load (self);
  cs_safety_refresh_nodes (self->model);
  cs_probes_start (self);
  cs_review_schedule_all (self);
  cs_deadlines_arm (self, CS_OBJECT_CLUSTER, "");
  cs_attribute_watch_start (self);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr(GPtrArray) objects = cs_model_list (self->model, kinds[i]);

      for (guint j = 0; j < objects->len; j++)
        cs_deadlines_arm (self, kinds[i], *(char **) objects->pdata[j]);
      for (guint j = 0; j < objects->len && kinds[i] == CS_OBJECT_GROUP; j++)
        cs_ownership_arm_cold (self, objects->pdata[j]);
      }
  for (guint i = 0; i < resources->len; i++)
    cs_monitoring_load_durations (self, resources->pdata[i]);
  cs_engine_mark_all (self);
}

/* Whether the method is the engine's business. */
gboolean
cs_engine_handles (CsEngine  *self,
                   CsRequest *request)
{
  return cs_calls_knows (request);
}

/**
 * cs_engine_request:
 * @self: an engine
 * @request: a call that cs_engine_handles(); the engine takes a reference and answers it, now or later
 * @now: the time
 *
 * Somebody asks for something.
 */
void
cs_engine_request (CsEngine      *self,
                   CsRequest     *request,
                   const CsClock *now)
{
  self->now = *now;
  cs_calls_dispatch (self, request);
}

/**
 * cs_engine_report:
 * @self: an engine
 * @report: what a resource monitor says
 * @now: the time
 *
 * A resource changed.
 */
void
cs_engine_report (CsEngine      *self,
                  CsReport      *report,
                  const CsClock *now)
{
  self->now = *now;
  if (report->kind == CS_REPORT_SETTLED)
    {
      self->is_settled = TRUE;
      self->settled_us = now->steady_us;
      cs_activity_note_stop (self);
      cs_engine_mark_all (self);
      return;
    }
  cs_handover_before_report (self, report);
  if (report->kind == CS_REPORT_HEALTH)
    {
      CsResource *resource = cs_model_get_resource (self->model, report->resource_id);

      cs_local_state_take_health (self, report);
      if (resource != NULL && cs_instances_is_local (self, resource))
        cs_engine_touch_resource (self, resource); /* its dependents may have to leave */
      if (resource != NULL && resource->group != NULL && (cs_rule_moves_get_request (resource) != NULL || cs_lost_link_is_reported (resource)))
        cs_engine_mark_group (self, resource->group);
      cs_problem_watch_note_group (self, resource != NULL ? resource->group : NULL);
      return;
    }
  if (report->kind == CS_REPORT_CHECK)
    {
      cs_local_state_take_check (self, report);
      return;
    }
  if (cs_definition_sync_take_report (self, report) || cs_step_check_take_report (self, report)
      || cs_review_schedule_take_report (self, report))
    return;
  if (report->kind == CS_REPORT_ATTACHED)
    {
      cs_stand_in_note_attached (self, report);
      cs_freeze_note_attached (self, report);
    }
  cs_roles_report (self, report);
  if (report->kind == CS_REPORT_PROBED)
    cs_probes_report (self, report);
  else if (report->kind == CS_REPORT_MIGRATION_PROGRESS || report->kind == CS_REPORT_MIGRATION_ANSWERED)
    cs_migration_steps_report (self, report);
  else if (report->kind != CS_REPORT_ANSWERED)
    cs_monitoring_report (self, report);
}

/**
 * cs_engine_look:
 * @self: an engine
 * @now: the time
 *
 * Something that decisions depend on changed outside: a module came or went, a node. Everything is looked at again.
 */
void
cs_engine_look (CsEngine      *self,
                const CsClock *now)
{
  self->now = *now;
  cs_probes_note_types (self);
  self->reach->is_stale = TRUE;
  cs_lease_promise_review (self);
  cs_review_schedule_all (self);
  self->due->coordinator |= cs_model_get_clones (self->model)->len > 0 || cs_group_links_is_any_enforcing (self->model);
  cs_engine_mark_all (self);
}

/**
 * cs_engine_get_config:
 * @self: an engine
 * @resource_id: of a resource
 *
 * Returns: (transfer floating) (nullable): its configuration as its resource monitor wants it, see #CsOrder
 */
GVariant *
cs_engine_get_config (CsEngine   *self,
                      const char *resource_id)
{
  CsResource *resource = cs_model_get_resource (self->model, resource_id);

  return resource != NULL ? cs_resource_config_new (self, resource, FALSE) : NULL;
}

/* Repeats the reports that came before the database had their resources. */
static void
report_known_leftovers (CsEngine *self)
{
  for (;;)
    {
      g_autofree char *id = cs_activity_take_known_leftover (self);
      g_autoptr(CsReport) report = NULL;

      if (id == NULL)
        return;
      report = cs_report_new (CS_REPORT_LEFT, id, 0);
      cs_engine_report (self, report, &self->now);
    }
}

/**
 * cs_engine_take_actions:
 * @self: an engine
 * @now: the time
 *
 * Decides what follows from all that was told since the last time.
 *
 * Returns: (transfer full) (element-type CsAction): what to do, in this order
 */
GPtrArray *
cs_engine_take_actions (CsEngine      *self,
                        const CsClock *now)
{
  g_autoptr(GHashTable) reconciled = CLUSTER_TEST_BUILD ? g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL) : NULL;
  GPtrArray *actions;
  gboolean has_news;

  self->now = *now;
  report_known_leftovers (self);
  cs_freeze_look (self);
  cs_listening_look (self);
  cs_attribute_watch_look (self);
  cs_room_keeper_note_changes (self);
  cs_review_schedule_look (self);
  cs_newcomer_look (self);
  cs_probes_look (self);
  cs_reach_keeper_look (self);
  cs_successor_look (self);
  has_news = self->runs->dirty->len > 0;
  cs_engine_reconcile_groups (self, reconciled);
  cs_doubt_record_look (self, has_news);
  cs_stray_record_look (self);
  cs_drain_look (self);
  cs_failback_look (self);
  cs_survivor_look (self);
  cs_fencing_review_own_request (self);
  cs_fencing_look (self);
  cs_fencing_record_attempts (self);
  cs_sbd_check_look (self);
  cs_coordinator_look (self);
  cs_witness_suspension_look (self);
  cs_self_fencing_look (self);
  cs_lease_promise_look (self);
  cs_freeze_look_at_promise (self);
  cs_jobs_look (self);
  cs_sequence_driver_look (self);
  cs_last_ran_retry (self);
  cs_engine_flush_record (self);
  cs_instance_gossip_flush (self); /* the role that a probe found must arrive before its answer */
  cs_probes_flush (self);
  cs_review_gossip_flush (self);
  cs_reach_gossip_flush (self);
  cs_gossip_flush (self);
  cs_shutdown_look (self);
  cs_last_resort_look (self);
  cs_activity_look (self);
  cs_validations_look (self);
  cs_problem_watch_look (self);
  if (CLUSTER_TEST_BUILD)
    cs_invariants_check (self, reconciled);
  actions = self->actions;
  self->actions = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_action_free);
  return actions;
}

/**
 * cs_engine_plan:
 * @self: an engine
 * @change: a change that is made outside the engine, such as an import
 * @now: the time
 *
 * Returns: (transfer floating): what @change would stop, start and move, `a{sv}` as org.cluster.Cluster.Plan answers
 */
GVariant *
cs_engine_plan (CsEngine      *self,
                CsTransaction *change,
                const CsClock *now)
{
  self->now = *now;
  return cs_plan_make (self, change, NULL, NULL);
}
