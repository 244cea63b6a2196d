/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-asked.h"
#include "cs-clone-jobs.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-fencing-decide.h"
#include "cs-jobs.h"
#include "cs-migration-jobs.h"
#include "cs-migration.h"
#include "cs-move-wait.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-rebalance-job.h"
#include "cs-report-links.h"
#include "cs-run.h"
#include "cs-ties.h"
#include "cs-timers.h"

/* Jobs: what a caller waits for. A job only watches; what is done follows from the configuration alone. */

#define FORGET_US (60 * G_USEC_PER_SEC)
#define FENCING_US (900 * G_USEC_PER_SEC)
#define SLACK_MS 10000
/* Up to this many jobs are all examined in every turn. */
#define FEW 10
#define SWEEP_PAUSE_PER_JOB_US (5 * G_TIME_SPAN_MILLISECOND)
#define SWEEP_PAUSE_MAX_US (5 * G_TIME_SPAN_SECOND)

static void
free_run (gpointer data)
{
  CsJobRun *run = data;

  g_clear_pointer (&run->counts, g_hash_table_unref);
  g_free (run->failure);
  g_free (run->why_restarted);
  g_clear_pointer (&run->moves, g_hash_table_unref);
  g_free (run);
}

CsJobs *
cs_jobs_new (void)
{
  CsJobs *self = g_new0 (CsJobs, 1);

  self->running = g_ptr_array_new_with_free_func (free_run);
  self->awake = g_ptr_array_new ();
  self->by_group = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
  return self;
}

void
cs_jobs_free (CsJobs *self)
{
  g_hash_table_unref (self->by_group);
  g_ptr_array_unref (self->awake);
  g_ptr_array_unref (self->running);
  g_free (self);
}

static void
wake (CsJobs *self, CsJobRun *run)
{
  if (!run->is_awake)
    g_ptr_array_add (self->awake, run);
  run->is_awake = TRUE;
}

static void
wake_group (CsJobs *self, const char *group_id)
{
  const GPtrArray *runs = g_hash_table_lookup (self->by_group, group_id);

  for (guint i = 0; runs != NULL && i < runs->len; i++)
    wake (self, runs->pdata[i]);
}

static void
add_run (CsEngine *self, CsJobRun *run)
{
  CsResource *resource = run->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, run->target_id) : NULL;
  GPtrArray *runs;

  if (run->kind == CS_OBJECT_GROUP)
    g_strlcpy (run->group_id, run->target_id, sizeof run->group_id);
  else if (resource != NULL && resource->group != NULL)
    g_strlcpy (run->group_id, resource->group->id, sizeof run->group_id);
  runs = g_hash_table_lookup (self->jobs->by_group, run->group_id);
  if (runs == NULL)
    {
      runs = g_ptr_array_new ();
      g_hash_table_insert (self->jobs->by_group, g_strdup (run->group_id), runs);
    }
  g_ptr_array_add (runs, run);
  g_ptr_array_add (self->jobs->running, run);
  wake (self->jobs, run);
}

static void
remove_run (CsJobs *self, CsJobRun *run)
{
  GPtrArray *runs = g_hash_table_lookup (self->by_group, run->group_id);

  g_ptr_array_remove (runs, run);
  if (runs->len == 0)
    g_hash_table_remove (self->by_group, run->group_id);
  if (run->is_awake)
    g_ptr_array_remove (self->awake, run);
  g_ptr_array_remove (self->running, run);
}

void
cs_jobs_finish (CsEngine   *self,
                CsJobRun   *run,
                CsJobState  state,
                int         code,
                const char *message)
{
  CsJob *job = cs_model_get_job (self->model, run->id);

  job->state = state;
  job->progress = state == CS_JOB_DONE ? 1 : job->progress;
  job->error = state == CS_JOB_DONE ? NULL : g_strdup (cluster_error_get_name (code));
  job->message = g_strdup (message);
  cs_timers_clear (self->timers, CS_TIMER_JOB, run->id);
  cs_timers_clear (self->timers, CS_TIMER_JOB_LOOK, run->id);
  cs_timers_set (self->timers, CS_TIMER_JOB_FORGET, run->id, self->now.steady_us + FORGET_US);
  cs_model_touch (self->model, CS_OBJECT_JOB, run->id);
  remove_run (self->jobs, run);
}

/* The resources a job is about. */
GPtrArray *
cs_jobs_scope (CsEngine *self,
               CsJobRun *run)
{
  GPtrArray *scope = g_ptr_array_new ();
  CsGroup *group = run->kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, run->target_id) : NULL;
  CsResource *resource = run->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, run->target_id) : NULL;
  CsNode *node = run->kind == CS_OBJECT_NODE ? cs_model_get_node (self->model, run->target_id) : NULL;
  g_autoptr(GPtrArray) all = NULL;

  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    cs_clone_jobs_add_parts (run, scope, group->resources->pdata[i]);
  if (resource != NULL)
    cs_clone_jobs_add_parts (run, scope, resource);
  if (node == NULL && run->kind != CS_OBJECT_CLUSTER)
    return scope;
  all = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);
  for (guint i = 0; i < all->len; i++)
    {
      CsResource *one = all->pdata[i];

      if (node == NULL || (one->group != NULL && g_str_equal (cs_group_get_owner (one->group), node->id)))
        g_ptr_array_add (scope, one);
    }
  return scope;
}

/* Returns the group that a move job is about, or NULL. Of a clone, it is a primary role. */
CsGroup *
cs_jobs_get_moved (CsEngine *self,
                   CsJobRun *run)
{
  return cs_model_get_group (self->model, *run->part_id != '\0' ? run->part_id : run->target_id);
}

/* @phase: what it waits for now */
void
cs_jobs_progress (CsEngine   *self,
                  CsJobRun   *run,
                  double      progress,
                  const char *phase)
{
  CsJob *job = cs_model_get_job (self->model, run->id);

  if (progress == job->progress && g_str_equal (job->phase, phase))
    return;
  job->progress = progress;
  if (!g_str_equal (job->phase, phase))
    {
      g_free (job->phase);
      job->phase = g_strdup (phase);
    }
  cs_model_touch (self->model, CS_OBJECT_JOB, job->id);
}

/* @group has been reconciled, so the jobs about it may have made progress. */
void
cs_jobs_note_group (CsEngine *self, const CsGroup *group)
{
  wake_group (self->jobs, group->id);
}

/* A job can also end for a reason outside its group, such as a failed provider. So all jobs are examined at an interval
 * that grows with their number. */
static void
sweep (CsEngine *self)
{
  CsJobs *jobs = self->jobs;
  gint64 count = jobs->running->len;

  if (count > FEW && self->now.steady_us < jobs->sweep_us)
    {
      cs_timers_set (self->timers, CS_TIMER_JOB_LOOK, "", jobs->sweep_us);
      return;
    }
  jobs->sweep_us = self->now.steady_us + MIN (count * SWEEP_PAUSE_PER_JOB_US, SWEEP_PAUSE_MAX_US);
  g_ptr_array_set_size (jobs->awake, 0);
  for (guint i = 0; i < count; i++)
    {
      ((CsJobRun *) jobs->running->pdata[i])->is_awake = TRUE;
      g_ptr_array_add (jobs->awake, jobs->running->pdata[i]);
    }
}

/* Ends or updates the jobs that may have made progress in this turn. */
void
cs_jobs_look (CsEngine *self)
{
  GPtrArray *awake = self->jobs->awake;
  g_autoptr(GHashTable) known = NULL;

  if (self->jobs->running->len == 0)
    return;
  known = g_hash_table_new (NULL, NULL);
  wake_group (self->jobs, "");
  sweep (self);
  for (guint i = awake->len; i-- > 0;)
    {
      CsJobRun *run = awake->pdata[i];

      if (self->now.steady_us >= run->look_us)
        {
          g_ptr_array_remove_index (awake, i);
          run->is_awake = FALSE;
          self->jobs->n_examined++;
          cs_jobs_watch (self, run, known);
        }
      else if (run->timer_us != run->look_us)
        {
          run->timer_us = run->look_us;
          cs_timers_set (self->timers, CS_TIMER_JOB_LOOK, run->id, run->look_us);
        }
    }
}

/* What a caller waits for at most: the limits of the resources, one after the other. */
static gint64
deadline_of (CsEngine *self,
             CsJobRun *run)
{
  g_autoptr(GPtrArray) scope = cs_jobs_scope (self, run);
  guint64 ms = SLACK_MS, longest = 0;

  if (run->waits == CS_WAITS_FENCED)
    return FENCING_US;
  for (guint i = 0; i < scope->len; i++)
    longest = MAX (longest, cs_resource_get_effective (scope->pdata[i], CS_RESOURCE_PENDING_TIMEOUT));
  if (scope->len > 0 && ((CsResource *) scope->pdata[0])->group != NULL)
    longest += cs_links_get_wait_ms (self, ((CsResource *) scope->pdata[0])->group);
  ms += longest * (run->counts != NULL || run->waits >= CS_WAITS_MOVE ? 4 : 2);
  return (gint64) ms * 1000;
}

/*
 * How the resource is now, when its restart is asked for: where it runs that may be over before this node applies the request itself. For
 * cs_jobs_begin().
 */
GHashTable *
cs_jobs_note_counts (CsEngine   *self,
                     const char *resource_id)
{
  GHashTable *counts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  CsResource *resource = cs_model_get_resource (self->model, resource_id);
  CsJobCount *count = g_new (CsJobCount, 1);

  count->times_online = resource != NULL ? cs_engine_resource_run (resource)->times_online : 0;
  count->since_us = resource != NULL ? resource->state_since_us : 0;
  g_hash_table_insert (counts, g_strdup (resource_id), count);
  for (guint i = 0; resource != NULL && i < resource->parts->len; i++)
    {
      CsResource *part = resource->parts->pdata[i];
      CsJobCount own = { cs_engine_resource_run (part)->times_online, part->state_since_us };

      if (!part->is_role)
        g_hash_table_insert (counts, g_strdup (part->id), g_memdup2 (&own, sizeof own));
    }
  return counts;
}

/* Where the group goes, or is already. */
static void
note_destination (CsEngine *self,
                  CsJobRun *run)
{
  CsGroup *group = cs_model_get_group (self->model, run->target_id);
  const char *moving_to;

  if (cs_group_is_promotable (group))
    {
      group = cs_clone_jobs_find_destination (self, group);
      g_strlcpy (run->part_id, group->id, sizeof run->part_id);
    }
  moving_to = group != NULL ? cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO) : "";

  run->is_recall = *moving_to == '\0';
  run->is_live = !run->is_recall && group->state == CS_GROUP_ONLINE && cs_migration_get_guest (self, group) != NULL && !cs_migration_is_declined (self, group);
  run->why_restarted = run->is_live ? g_strdup (_("it stopped before it could migrate")) : NULL;
  g_strlcpy (run->node_id, *moving_to != '\0' || group == NULL ? moving_to : cs_group_get_owner (group), sizeof run->node_id);
}

static CsJobWaits
waits_of (const char *kind)
{
  if (g_str_equal (kind, "offline") || g_str_equal (kind, "stop") || g_str_equal (kind, "shutdown"))
    return CS_WAITS_DOWN;
  if (g_str_equal (kind, "move"))
    return CS_WAITS_MOVE;
  if (g_str_equal (kind, "probe"))
    return CS_WAITS_PROBED;
  if (g_str_equal (kind, "rebalance"))
    return CS_WAITS_BALANCE;
  if (g_str_equal (kind, "fence"))
    return CS_WAITS_FENCED;
  return g_str_equal (kind, "drain") ? CS_WAITS_EMPTY : CS_WAITS_UP;
}

/* Begins a job, or gives NULL when what it would wait for is there already. @kind: online, offline, restart, move, drain, …; @counts: (nullable): for restart */
CsJob *
cs_jobs_begin (CsEngine     *self,
               const char   *kind,
               CsObjectKind  target_kind,
               const char   *target_id,
               GHashTable   *counts)
{
  CsJobRun *run = g_new0 (CsJobRun, 1);
  g_autofree char *path = cs_path_build (target_kind, target_id);
  CsJob *job;
  gint64 limit_us;

  if (waits_of (kind) != CS_WAITS_PROBED) /* a probe does not replace an operation */
    cs_jobs_cancel (self, target_kind, target_id, _("superseded by a newer request for the same object"));
  g_strlcpy (run->target_id, target_id, sizeof run->target_id);
  run->kind = target_kind;
  run->revision = cs_model_get_revision (self->model);
  run->waits = waits_of (kind);
  run->n_at_first = run->waits == CS_WAITS_EMPTY ? cs_jobs_count_groups (self, run) : 0;
  run->moves = run->waits == CS_WAITS_BALANCE ? cs_rebalance_job_list_moves (self) : NULL;
  if (run->waits == CS_WAITS_MOVE)
    note_destination (self, run);
  run->counts = counts != NULL ? g_hash_table_ref (counts) : NULL;
  if (cs_jobs_is_there (self, run))
    {
      free_run (run);
      return NULL;
    }
  job = cs_job_new (++self->jobs->last_id, kind, path, self->now.wall_us);
  g_strlcpy (run->id, job->id, sizeof run->id);
  limit_us = deadline_of (self, run) * MAX (counts != NULL ? g_hash_table_size (counts) - 1 : 0, 1);
  job->deadline_us = self->now.wall_us + limit_us;
  cs_timers_set (self->timers, CS_TIMER_JOB, job->id, self->now.steady_us + limit_us);
  add_run (self, run);
  cs_model_add_job (self->model, job);
  return job;
}

/* Ends the jobs that wait for an object. */
void
cs_jobs_cancel (CsEngine     *self,
                CsObjectKind  kind,
                const char   *target_id,
                const char   *why)
{
  for (guint i = self->jobs->running->len; i-- > 0;)
    {
      CsJobRun *run = self->jobs->running->pdata[i];

      if (run->kind == kind && g_str_equal (run->target_id, target_id))
        cs_jobs_finish (self, run, CS_JOB_CANCELLED, CLUSTER_ERROR_FAILED, why);
    }
}

static CsJobRun *
find (CsEngine   *self,
      const char *id)
{
  for (guint i = 0; i < self->jobs->running->len; i++)
    if (g_str_equal (((CsJobRun *) self->jobs->running->pdata[i])->id, id))
      return self->jobs->running->pdata[i];
  return NULL;
}

/* What this node does not run itself its owner is asked to leave as it is. */
static void
cancel_elsewhere (CsEngine     *self,
                  CsObjectKind  kind,
                  GHashTable   *ids)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, ids);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    cs_asked_add (self, change, kind, id, CS_ASKED_CANCEL);
  if (g_hash_table_size (ids) > 0)
    cs_engine_commit (self, change, NULL);
  else
    cs_transaction_free (change);
}

/* Leaves the resources of a running job as they are; returns FALSE when it has ended already. A move that has not been made yet is taken back. */
gboolean
cs_jobs_stop (CsEngine   *self,
              const char *id,
              const char *why)
{
  CsJobRun *run = find (self, id);
  g_autoptr(GPtrArray) scope = NULL;
  g_autoptr(GHashTable) elsewhere = g_hash_table_new (NULL, NULL);
  CsGroup *group;

  if (run == NULL)
    return FALSE;
  group = run->waits == CS_WAITS_MOVE ? cs_jobs_get_moved (self, run) : NULL;
  if (group != NULL && cs_ownership_is_moving (group))
    cs_moves_call_back (self, group);
  if (run->waits == CS_WAITS_FENCED)
    cs_fencing_withdraw (self, run->target_id);
  if (run->waits == CS_WAITS_BALANCE)
    cs_rebalance_job_cancel (self);
  scope = group == NULL && run->waits <= CS_WAITS_MOVE ? cs_jobs_scope (self, run) : g_ptr_array_new ();
  for (guint i = 0; i < scope->len; i++)
    {
      CsResource *resource = scope->pdata[i];

      if (cs_jobs_has_arrived (self, run, resource))
        continue;
      if (cs_ownership_is_mine (self, resource->group))
        cs_asked_cancel (self, resource, why);
      else
        g_hash_table_add (elsewhere, run->kind == CS_OBJECT_RESOURCE ? cs_resource_get_definition (resource)->id : resource->group->id);
    }
  cancel_elsewhere (self, run->kind == CS_OBJECT_RESOURCE ? CS_OBJECT_RESOURCE : CS_OBJECT_GROUP, elsewhere);
  cs_jobs_finish (self, run, CS_JOB_CANCELLED, CLUSTER_ERROR_FAILED, why);
  return TRUE;
}

/* A job has waited long enough; the work goes on. */
void
cs_jobs_expired (CsEngine   *self,
                 const char *id)
{
  CsJobRun *run = find (self, id);
  g_autoptr(GPtrArray) scope = run != NULL ? cs_jobs_scope (self, run) : NULL;

  if (run != NULL && (cs_migration_jobs_advance (self, run) || cs_move_wait_concerns (self, scope)))
    {
      gint64 limit_us = deadline_of (self, run);

      cs_model_get_job (self->model, id)->deadline_us = self->now.wall_us + limit_us;
      cs_model_touch (self->model, CS_OBJECT_JOB, id);
      cs_timers_set (self->timers, CS_TIMER_JOB, id, self->now.steady_us + limit_us);
    }
  else if (run != NULL)
    cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_TIMED_OUT, _("timed out, but the operation continues in the "
                                                                         "background; for details, run: cluster explain"));
}
