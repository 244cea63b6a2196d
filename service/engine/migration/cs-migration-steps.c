/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-commit.h"
#include "cs-conditions.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration-change.h"
#include "cs-migration-steps.h"
#include "cs-moves.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-recovery-state.h"
#include "cs-resource-config.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-timers.h"

/*
 * The work of the source and the target in a live migration. Each state has one actor, which does the work and commits
 * the next state. A restarted service repeats the work, except for the transfer.
 */

#define ASK_AGAIN_US G_TIME_SPAN_SECOND
#define RESUMES_MAX 3

typedef struct
{
  CsEngine *engine;
  CsGroup *group;
  CsResource *guest;
  CsMigration record;
  CsMigrationRun *run;
} Step;

static void
note_error (CsMigrationRun *run, const char *error)
{
  if (run->error == NULL && error != NULL && *error != '\0')
    run->error = g_strdup (error);
}

static void
advance (Step *step, CsMigrationState state)
{
  CsTransaction *change = cs_engine_new_change (step->engine, NULL);

  if (state >= CS_MIGRATION_ASKING)
    note_error (step->run, _ ("no reason was given"));
  cs_migration_advance (step->engine, change, step->group, state, step->run->error);
  cs_moves_commit (step->engine, step->group, change);
}

static void
order (Step *step, CsOrderKind kind)
{
  CsEngine *self = step->engine;

  step->run->work = kind == CS_ORDER_MIGRATE_SETTLE ? CS_WORK_SETTLING : CS_WORK_ORDERED;
  step->run->order = ++self->runs->last_migration_order;
  cs_action_add_order (self, kind, step->guest->id, step->run->order,
                       cs_resource_config_new (self, step->guest, kind == CS_ORDER_MIGRATE_PREPARE));
}

/* Counts a copy that no monitor watches as active, so that the lease, the watchdog and a shutdown cover it. */
static void
cover (Step *step)
{
  cs_local_state_set_left (step->guest, TRUE);
  cs_activity_note_start (step->engine);
  cs_probes_note_order (step->engine, step->guest, CS_ORDER_MIGRATE_PREPARE);
}

/* Returns whether it is known what this node holds. */
static gboolean
settle (Step *step)
{
  CsMigrationRun *run = step->run;

  if (run->work >= CS_WORK_ANSWERED && run->copy != CS_COPY_UNKNOWN)
    return TRUE;
  if (run->work == CS_WORK_NEW || (run->work == CS_WORK_ANSWERED && step->engine->now.steady_us >= run->retry_us))
    order (step, CS_ORDER_MIGRATE_SETTLE);
  return FALSE;
}

/* Returns whether this node's copy is gone. */
static gboolean
discard (Step *step)
{
  if (step->run->work != CS_WORK_FINISHING || cs_activity_of_resource (step->guest) == CS_ACTIVITY_LEFTOVER)
    {
      step->run->work = CS_WORK_FINISHING;
      cover (step);
      cs_local_state_terminate (step->engine, step->guest, NULL);
    }
  return cs_activity_of_resource (step->guest) == CS_ACTIVITY_NONE;
}

/* Has a monitor resume and watch this node's copy. Returns whether that has succeeded or failed. */
static gboolean
resume (Step *step)
{
  CsResource *guest = step->guest;
  gboolean has_lost_monitor = cs_activity_of_resource (guest) == CS_ACTIVITY_LEFTOVER && guest->monitor_process == 0;

  if (guest->state == CS_RESOURCE_ONLINE_PENDING || guest->state == CS_RESOURCE_OFFLINE_PENDING)
    return FALSE;
  if (step->run->work == CS_WORK_FINISHING ? !has_lost_monitor || step->run->n_resumes >= RESUMES_MAX
                                           : guest->state == CS_RESOURCE_ONLINE && step->run->copy != CS_COPY_PAUSED)
    return TRUE;
  step->run->work = CS_WORK_FINISHING;
  step->run->n_resumes++;
  if (guest->state == CS_RESOURCE_ONLINE)
    cs_engine_set_state (step->engine, guest, CS_RESOURCE_UNKNOWN, NULL);
  cs_engine_set_state (step->engine, guest, CS_RESOURCE_ONLINE_PENDING, NULL);
  cs_engine_give_order (step->engine, guest, CS_ORDER_ONLINE);
  return FALSE;
}

/* Returns why the source must not go on, or NULL. */
static char *
why_cancel (Step *step)
{
  CsEngine *self = step->engine;
  CsNode *target = cs_model_get_node (self->model, step->record.target);
  g_autoptr (CsPlacement) placement = NULL;

  if (!g_str_equal (cs_properties_get_string (&step->group->properties, CS_GROUP_MOVING_TO), step->record.target)
      || cs_migration_is_declined (self, step->group))
    return g_strdup (_ ("the migration was canceled"));
  if (cs_presence_get_local_node (self)->incarnation != step->record.source_incarnation)
    return g_strdup (_ ("the cluster service on the source was restarted"));
  if (target == NULL || !cs_node_is_admitted (target) || target->incarnation != step->record.target_incarnation)
    return g_strdup (_ ("contact with the target was lost"));
  if (cs_group_is_maintained (step->group))
    return g_strdup (_ ("maintenance mode was turned on"));
  cs_decide_begin_pass (self);
  if (!cs_local_state_is_up (step->guest) || !cs_decide_stays (self, step->guest))
    return g_strdup_printf (_ ("“%s” has failed or must stop"), cs_resource_get_name (step->guest));
  placement = cs_placement_new (self, NULL);
  return cs_moves_why_not (placement, step->group, target);
}

static void
cancel_if_needed (Step *step)
{
  g_autofree char *why = why_cancel (step);

  note_error (step->run, why);
  if (why != NULL && step->record.state == CS_MIGRATION_COPYING)
    order (step, CS_ORDER_MIGRATE_SETTLE);
  else if (why != NULL && cs_lease_is_held (step->engine) && !cs_engine_group_run (step->group)->is_change_asked)
    advance (step, CS_MIGRATION_DISCARDING);
}

static void
prepare (Step *step)
{
  CsEngine *self = step->engine;
  g_autoptr (CsWhy) why_not = NULL;
  CsRunVerdict verdict;

  if (step->run->work == CS_WORK_ANSWERED)
    {
      /* After a refusal nothing is terminated: that would fail too if the hypervisor is down. */
      if (!step->run->succeeded)
        cs_local_state_set_left (step->guest, FALSE);
      cs_activity_note_stop (self);
      advance (step, step->run->succeeded ? CS_MIGRATION_COPYING : CS_MIGRATION_FAILED);
    }
  if (step->run->work != CS_WORK_NEW)
    return;
  verdict = cs_conditions_check (self, step->guest, CS_QUESTION_ARRIVE, CS_TOPICS_ALL, &why_not);
  if (verdict == CS_RUN_WAITS)
    return;
  if (verdict != CS_RUN_ALLOWED)
    {
      note_error (step->run, cs_why_get_text (why_not));
      advance (step, CS_MIGRATION_FAILED);
      return;
    }
  cover (step);
  order (step, CS_ORDER_MIGRATE_PREPARE);
}

static void
copy (Step *step)
{
  if (step->run->work == CS_WORK_NEW)
    order (step, CS_ORDER_MIGRATE_TO);
  else if (!settle (step))
    return;
  else if (step->run->copy == CS_COPY_DEPARTED && cs_model_get_node (step->engine->model, step->record.target) != NULL)
    advance (step, CS_MIGRATION_RESUMING);
  else if (step->run->copy != CS_COPY_RUNNING)
    advance (step, CS_MIGRATION_ASKING);
  else if (resume (step))
    advance (step, CS_MIGRATION_DISCARDING);
}

/* A paused copy may be stale: a hypervisor resumes the source by itself if the last handshake is lost. */
static void
ask (Step *step)
{
  if (!settle (step))
    return;
  if (step->run->copy == CS_COPY_RUNNING)
    advance (step, CS_MIGRATION_RESUMING);
  else if (discard (step))
    advance (step, CS_MIGRATION_RETURNING);
}

/* Does the work of a state that has only one successor. Returns whether it is done. */
static gboolean
finish (Step *step)
{
  if (step->record.state == CS_MIGRATION_RESUMING)
    return resume (step);
  if (step->record.state != CS_MIGRATION_RETURNING)
    return discard (step);
  if (!settle (step))
    return FALSE;
  return step->run->copy == CS_COPY_RUNNING || step->run->copy == CS_COPY_PAUSED ? resume (step) : discard (step);
}

static void
act (Step *step)
{
  if (!cs_lease_may_start (step->engine, NULL) || cs_engine_group_run (step->group)->is_change_asked)
    return;
  if (step->guest != NULL && step->record.state == CS_MIGRATION_PREPARING)
    prepare (step);
  else if (step->guest != NULL && step->record.state == CS_MIGRATION_COPYING)
    copy (step);
  else if (step->guest != NULL && step->record.state == CS_MIGRATION_ASKING)
    ask (step);
  else if (step->guest == NULL || finish (step))
    advance (step, cs_migration_state_skip (step->record.state));
}

/* Whether this machine has rebooted since the database last admitted it. It then holds no copy. */
static gboolean
has_rebooted (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);
  const CsMember *member = here != NULL ? cs_membership_find (self->presence->membership, here->id) : NULL;

  return member != NULL && !cs_presence_goes_on (here, member, TRUE);
}

/* Begins the work of a new state. */
static void
note_record (Step *step)
{
  CsEngine *self = step->engine;
  CsMigrationRun *run = step->run;
  CsMigrationState state = step->record.state;
  guint64 revision =
    state != CS_MIGRATION_NONE ? cs_engine_get_revision (self, CS_OBJECT_GROUP, step->group->id, "Migration") : 0;

  if (run->revision == revision)
    return;
  run->revision = revision;
  if (state == CS_MIGRATION_NONE)
    g_clear_pointer (&run->failed_targets, g_hash_table_unref);
  else if (cs_migration_has_failed (&step->record) && run->failed_move != step->record.move)
    {
      run->failed_move = step->record.move;
      if (run->failed_targets == NULL)
        run->failed_targets = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      run->has_failed_again = !g_hash_table_add (run->failed_targets, g_strdup (step->record.target));
    }
  run->seen_us = self->now.steady_us;
  run->work = CS_WORK_NEW;
  run->order = run->n_resumes = run->percent = 0;
  run->copy = CS_COPY_UNKNOWN;
  g_clear_pointer (&run->error, g_free);
  if (step->guest != NULL && cs_migration_involves (self, step->guest)
      && cs_activity_of_resource (step->guest) == CS_ACTIVITY_NONE
      && g_str_equal (step->record.target, cs_model_get_local_node_id (self->model)) && state != CS_MIGRATION_PREPARING
      && state != CS_MIGRATION_RELEASING && state != CS_MIGRATION_RETURNING && !has_rebooted (self))
    cover (step);
}

static void
terminate_copies (CsEngine *self, const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_activity_of_resource (group->resources->pdata[i]) != CS_ACTIVITY_NONE
        && cs_engine_resource_run (group->resources->pdata[i])->here != CS_RESOURCE_OFFLINE_PENDING)
      cs_local_state_terminate (self, group->resources->pdata[i], NULL);
}

static void
set_timer (Step *step)
{
  CsEngine *self = step->engine;
  gint64 when_us = 0;

  if (step->run->retry_us > self->now.steady_us)
    when_us = step->run->retry_us;
  else if (self->shutdown->is_begun && (step->run->is_host || step->run->could_migrate))
    when_us = self->shutdown->since_us + CS_MIGRATION_SHUTDOWN_US;
  else if (cs_migration_has_failed (&step->record))
    when_us = step->run->seen_us + CS_MIGRATION_PAUSE_US;
  if (when_us > self->now.steady_us)
    cs_timers_set (self->timers, CS_TIMER_MIGRATION, step->group->id, when_us);
}

/* Looks at any group, before its resources are reconciled. */
void
cs_migration_steps_look (CsEngine *self, CsGroup *group)
{
  Step step = { self, group, NULL, cs_migration_read (group), &cs_engine_group_run (group)->migration };
  const CsResource *candidate = cs_group_find_guest (self->model, group, NULL);
  gboolean was_host = step.run->is_host;

  if (step.run->could_migrate != (candidate != NULL))
    cs_model_touch (self->model, CS_OBJECT_GROUP, group->id);
  step.run->could_migrate = candidate != NULL;
  step.run->is_reclaimed &= candidate != NULL && candidate->state != CS_RESOURCE_ONLINE;
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_migration_awaits_log (self, group->resources->pdata[i]))
      {
        step.run->is_host = TRUE;
        return;
      }
  if (!self->is_settled)
    return;
  step.guest = cs_model_get_resource (self->model, step.record.resource);
  if (step.guest != NULL && step.guest->group != group)
    step.guest = NULL;
  note_record (&step);
  step.run->is_host = cs_migration_is_active (group) && cs_ownership_may_run_here (self, group);
  set_timer (&step);
  if ((step.run->is_host ? cs_migration_is_abandoned (self, group) : was_host) && !cs_ownership_is_mine (self, group))
    terminate_copies (self, group);
  if (!step.run->is_host)
    return;
  if (step.guest != NULL && cs_ownership_is_mine (self, group) && step.record.state <= CS_MIGRATION_COPYING
      && step.run->work <= CS_WORK_ORDERED)
    cancel_if_needed (&step);
  if (g_str_equal (cs_migration_get_actor (&step.record), cs_model_get_local_node_id (self->model)))
    act (&step);
}

/* Takes the progress of a migration order, or its answer. */
void
cs_migration_steps_report (CsEngine *self, const CsReport *report)
{
  CsResource *guest = cs_model_get_resource (self->model, report->resource_id);
  CsMigrationRun *run = guest != NULL && guest->group != NULL ? &cs_engine_group_run (guest->group)->migration : NULL;
  gboolean is_progress = report->kind == CS_REPORT_MIGRATION_PROGRESS;

  if (run == NULL || run->order == 0 || report->run != run->order)
    return;
  if (cs_local_state_is_up (guest))
    cs_engine_set_state (self, guest, CS_RESOURCE_ONLINE,
                         is_progress || report->copy == CS_COPY_UNKNOWN ? report->message : NULL);
  if (is_progress)
    {
      run->percent = MIN (report->checkpoint, 100);
      return;
    }
  run->order = 0;
  run->work = CS_WORK_ANSWERED;
  run->succeeded = report->succeeded;
  run->copy = report->copy;
  if (!report->succeeded)
    note_error (run, report->message);
  if (report->copy == CS_COPY_UNKNOWN && cs_migration_read (guest->group).state != CS_MIGRATION_PREPARING)
    run->retry_us = self->now.steady_us + ASK_AGAIN_US;
  cs_engine_mark_group (self, guest->group);
}

/* Has a new monitor take over a guest that has lost its own, so that it can migrate. This holds on a paused node too.
 */
void
cs_migration_steps_reclaim (CsEngine *self, CsResource *guest)
{
  cs_engine_group_run (guest->group)->migration.is_reclaimed = TRUE;
  cs_engine_set_state (self, guest, CS_RESOURCE_ONLINE_PENDING, NULL);
  cs_engine_give_order (self, guest, CS_ORDER_ONLINE);
}

/* A monitor has reported on @resource, which another node owns. Returns whether a migration is responsible for this
 * node's copy. The pass that finds the migration ended then terminates it. */
gboolean
cs_migration_steps_keep_copy (CsEngine *self, CsResource *resource)
{
  if (!cs_migration_involves (self, resource) && !cs_migration_awaits_log (self, resource))
    return FALSE;
  cs_engine_group_run (resource->group)->migration.is_host = TRUE;
  cs_activity_note_stop (self);
  cs_engine_touch_group (self, resource->group);
  return TRUE;
}

/* Takes the progress of transfers from another node's gossip. */
void
cs_migration_steps_hear (CsEngine *self, GVariant *status)
{
  g_autoptr (GVariantIter) iter = NULL;
  const char *id;
  guint percent;

  g_variant_lookup (status, "progress", "a{su}", &iter);
  while (iter != NULL && g_variant_iter_next (iter, "{&su}", &id, &percent))
    if (cs_model_get_group (self->model, id) != NULL)
      cs_engine_group_run (cs_model_get_group (self->model, id))->migration.percent = MIN (percent, 100);
}
