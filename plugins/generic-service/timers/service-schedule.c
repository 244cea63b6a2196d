/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-command.h"
#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "cluster-resource-state.h"
#include "service-bus.h"
#include "service-gate.h"
#include "service-schedule.h"
#include "service-timer.h"

/* A thread does the work, because jobs must also run while the health checks pause. Each change of the job wakes it. */

#define GATE_POLL_MS 200
#define BUSY_POLL_MS 2000
#define IDLE_POLL_MS 20000
/* The monitor passes figures on at most four times a second. */
#define ANNOUNCE_US (600 * G_TIME_SPAN_MILLISECOND)
/* The usual wait of a run that cannot be recorded is no problem. */
#define DELAY_NOTICE_US (80 * G_TIME_SPAN_SECOND)
struct ServiceSchedule
{
  ClusterResource *resource;
  GMainContext *context;
  GThread *thread;   /* (nullable) */
  int is_stopped;    /* (atomic): by a terminate */
  int is_finishing;  /* (atomic): the thread is to end */
  int is_dismissed;  /* (atomic): an operator has cleared the trouble */
  GMutex lock;       /* held during a step, so that nothing starts after a terminate */
  ServiceGate *gate; /* (nullable): guarded by @lock */

  /* These belong to the thread while it exists. */
  ServiceMember *timer; /* (nullable) */
  char *job;            /* (nullable) */
  char *job_path;
  ServiceRuns runs;
  gint64 announced_at; /* monotonic time since which the figures show a run that has yet to begin; else 0 */
  GVariant *stored;
};

static ServiceMember *
sight (ServiceSchedule *self, ServiceSighting *sighting, GError **error)
{
  ServiceMember *job = service_timer_sight (self->timer, self->job, sighting, error);

  sighting->node = MAX (g_str_hash (cluster_resource_get_node_name (self->resource)), 1);
  sighting->stamped = service_timer_read_stamp (self->timer);
  return job;
}

static char *
format_time (gint64 time)
{
  g_autoptr (GDateTime) date = g_date_time_new_from_unix_local (time / G_USEC_PER_SEC);

  return date != NULL ? g_date_time_format (date, "%F %T %Z") : g_strdup ("?");
}

static char *
describe_trouble (ServiceSchedule *self)
{
  const char *trouble = self->runs.record.trouble;
  g_autofree char *time = format_time (self->runs.record.trouble_time);

  if (*trouble == '\0')
    return NULL;
  if (g_str_equal (trouble, SERVICE_RUN_INTERRUPTED))
    return g_strdup_printf (_ ("The job '%s' of %s was interrupted, and may not have finished"), self->job, time);
  if (g_str_equal (trouble, SERVICE_RUN_MISSED))
    return g_strdup_printf (_ ("The job '%s' of %s was missed, because its timer was not online"), self->job, time);
  if (g_str_equal (trouble, SERVICE_RUN_UNCERTAIN))
    return g_strdup_printf (_ ("The job '%s' of %s may not have run, because its node was unreachable"), self->job,
                            time);
  if (g_str_equal (trouble, SERVICE_RUN_UNRECORDED))
    return g_strdup_printf (_ ("The job '%s' of %s may not have run; nodes of an earlier release record no runs"),
                            self->job, time);
  if (g_str_equal (trouble, SERVICE_RUN_UNSTARTED))
    return g_strdup_printf (_ ("The job '%s' of %s was missed, because systemd could not start it"), self->job, time);
  return g_strdup_printf (_ ("The job '%s' of %s has failed (%s)"), self->job, time, trouble);
}

static void
report (ServiceSchedule *self)
{
  const ServiceRecord *record = &self->runs.record;
  g_autofree char *trouble = describe_trouble (self);
  GVariantDict figures;

  g_variant_dict_init (&figures, NULL);
  if (record->started != 0)
    g_variant_dict_insert_value (&figures, "last-run", g_variant_new_take_string (format_time (record->started)));
  if (record->due != 0)
    g_variant_dict_insert_value (&figures, "next-run", g_variant_new_take_string (format_time (record->due)));
  if (record->is_running || self->announced_at != 0)
    g_variant_dict_insert (&figures, "move-wait-ms", "u",
                           (guint) cluster_resource_get_integer (self->resource, "JobWaitMs"));
  cluster_resource_set_figures (self->resource, g_variant_dict_end (&figures));
  cluster_resource_set_degraded (self->resource, "job", trouble, trouble != NULL ? "run-job" : NULL);
}

/* The saved state also has the resource's cron jobs. Returns a floating reference. */
static GVariant *
overlay (GVariant *old, GVariant *state)
{
  g_autoptr (GVariant) cron = g_variant_lookup_value (old, "cron", NULL);
  g_auto (GVariantDict) both = G_VARIANT_DICT_INIT (state);

  if (cron != NULL)
    g_variant_dict_insert_value (&both, "cron", cron);
  return g_variant_dict_end (&both);
}

static gboolean
store (ServiceSchedule *self, const ServiceRuns *runs, GError **error)
{
  g_autoptr (GVariant) state = service_runs_dup_state (runs), old = NULL;
  gboolean is_owner;
  guint64 revision;

  if (g_variant_equal (state, self->stored))
    return TRUE;
  old = cluster_resource_load_state (self->resource, &revision, &is_owner, error);
  if (old != NULL && !is_owner)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _ ("this node does not own the group"));
  if (old == NULL || !is_owner || !cluster_resource_save_state (self->resource, overlay (old, state), revision, error))
    return FALSE;
  g_variant_unref (self->stored);
  self->stored = g_steal_pointer (&state);
  return TRUE;
}

static gboolean
start_job (ServiceSchedule *self, GError **error)
{
  g_autoptr (GVariant) reply =
    service_bus_call (NULL, NULL, "StartUnit", g_variant_new ("(ss)", self->job, "replace"), NULL, error);

  return reply != NULL;
}

static void
take_step (ServiceSchedule *self, ServiceStep step, const ServiceMember *job)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (g_atomic_int_get (&self->is_stopped) || self->gate == NULL)
    return;
  report (self);
  if (step == SERVICE_STEP_START)
    start_job (self, NULL); /* the next look reports a failure */
  else if (step != SERVICE_STEP_NONE)
    service_gate_pass (self->gate, step == SERVICE_STEP_SKIP ? job->invocation : NULL);
  else if (!g_str_equal (service_member_get_string (job, "SubState"), "condition"))
    service_gate_tidy (self->gate);
}

/* A move waits only for a run that the engine knows of. Returns whether a new run must stay at the gate for that. */
static gboolean
is_announcing (ServiceSchedule *self, gboolean is_new_run)
{
  gint64 now = g_get_monotonic_time ();

  if (!is_new_run)
    self->announced_at = 0;
  else if (self->announced_at == 0)
    self->announced_at = now;
  return is_new_run && now < self->announced_at + ANNOUNCE_US;
}

/* Returns the milliseconds until the next look. */
static guint
look (ServiceSchedule *self)
{
  ServiceSighting sighting;
  g_autoptr (ServiceMember) job = sight (self, &sighting, NULL);
  g_autoptr (GError) error = NULL;
  g_autofree char *delay = NULL;
  ServiceRuns next;
  ServiceStep step;

  if (job == NULL || g_atomic_int_get (&self->is_stopped))
    return BUSY_POLL_MS;
  if (g_atomic_int_exchange (&self->is_dismissed, FALSE))
    *self->runs.record.trouble = '\0';
  next = self->runs;
  step = service_runs_decide (&next, &sighting);
  if (is_announcing (self, step == SERVICE_STEP_ADMIT && next.record.started != self->runs.record.started))
    {
      take_step (self, SERVICE_STEP_NONE, job);
      return GATE_POLL_MS;
    }
  if (store (self, &next, &error) || step != SERVICE_STEP_ADMIT
      || service_runs_may_go_unrecorded (self->stored, &sighting))
    {
      if (error != NULL && step == SERVICE_STEP_ADMIT)
        service_timer_write_stamp (self->timer);
      self->runs = next;
      take_step (self, step, job);
    }
  else if (sighting.now - sighting.started > DELAY_NOTICE_US)
    delay =
      g_strdup_printf (_ ("The job '%s' waits until the cluster can record its start: %s"), self->job, error->message);
  cluster_resource_set_degraded (self->resource, "job-delayed", delay, NULL);
  if (error == NULL && (sighting.is_at_gate || step == SERVICE_STEP_START))
    return GATE_POLL_MS;
  if (error != NULL || sighting.is_busy)
    return BUSY_POLL_MS;
  return next.inherited > sighting.now ? (guint) MIN ((next.inherited - sighting.now) / 1000 + 1, IDLE_POLL_MS)
                                       : IDLE_POLL_MS;
}

static gboolean
changed_cb (const char *path, const char *state, gpointer user_data)
{
  return G_SOURCE_CONTINUE;
}

static gboolean
elapsed_cb (gpointer user_data)
{
  return G_SOURCE_CONTINUE;
}

static gpointer
run (gpointer data)
{
  ServiceSchedule *self = data;
  ServiceWatch *watch = service_watch_new ((const char *const[]){ self->timer->path, self->job_path, NULL });

  g_source_set_callback (service_watch_get_source (watch), G_SOURCE_FUNC (changed_cb), NULL, NULL);
  g_source_attach (service_watch_get_source (watch), self->context);
  while (!g_atomic_int_get (&self->is_stopped) && !g_atomic_int_get (&self->is_finishing))
    {
      g_autoptr (GSource) pause = g_timeout_source_new (look (self));

      g_source_set_callback (pause, elapsed_cb, NULL, NULL);
      g_source_attach (pause, self->context);
      g_main_context_iteration (self->context, TRUE);
      g_source_destroy (pause);
    }
  service_watch_free (watch);
  return NULL;
}

/* The thread completes its step, so that a run which it has recorded also begins. */
static void
join (ServiceSchedule *self)
{
  g_atomic_int_set (&self->is_finishing, TRUE);
  if (self->thread == NULL)
    return;
  g_main_context_wakeup (self->context);
  g_thread_join (g_steal_pointer (&self->thread));
}

static void
reset (ServiceSchedule *self)
{
  join (self);
  service_schedule_release (self);
  g_clear_pointer (&self->timer, service_member_unref);
  g_clear_pointer (&self->stored, g_variant_unref);
  g_clear_pointer (&self->job, g_free);
  g_clear_pointer (&self->job_path, g_free);
}

ServiceSchedule *
service_schedule_new (ClusterResource *resource)
{
  ServiceSchedule *self = g_new0 (ServiceSchedule, 1);

  self->resource = resource;
  g_mutex_init (&self->lock);
  return self;
}

/* Leaves the timer and its job as they are, without the gate. */
void
service_schedule_free (ServiceSchedule *self)
{
  g_autofree char *job = g_strdup (self->job);

  reset (self);
  if (job != NULL)
    service_gate_uninstall (job);
  g_clear_pointer (&self->context, g_main_context_unref);
  g_mutex_clear (&self->lock);
  g_free (self);
}

static gboolean
take_over (ServiceSchedule *self, GError **error)
{
  g_autoptr (ServiceMember) job = NULL;
  ServiceSighting sighting;
  ServiceGate *gate;

  /* The cluster service may be restarting. */
  while ((self->stored = cluster_resource_load_state (self->resource, NULL, NULL, error)) == NULL)
    {
      if (!cluster_command_pause (BUSY_POLL_MS, cluster_resource_get_cancellable (self->resource)))
        return FALSE;
      g_clear_error (error);
    }
  job = sight (self, &sighting, error);
  gate = job != NULL ? service_gate_new (job->name, error) : NULL;
  if (gate == NULL)
    return FALSE;
  self->job_path = g_strdup (job->path);
  self->announced_at = 0;
  service_runs_begin (&self->runs, self->stored, &sighting);
  if (!sighting.is_armed && g_variant_lookup (self->stored, "schedule", "u", NULL))
    service_timer_forget_stamp (self->timer);
  g_mutex_lock (&self->lock);
  self->gate = gate;
  if (self->context == NULL)
    self->context = g_main_context_new ();
  g_mutex_unlock (&self->lock);
  return TRUE;
}

/* Call it before @unit is started. The timer of a clone's instance runs on each node, and is left to systemd. */
gboolean
service_schedule_prepare (ServiceSchedule *self, const char *unit, GError **error)
{
  GError *problem = NULL;

  reset (self);
  g_atomic_int_set (&self->is_stopped, FALSE);
  if (!g_str_has_suffix (unit, ".timer") || cluster_resource_get_max_instances (self->resource) > 0)
    return TRUE;
  self->timer = service_member_read (unit, &problem);
  self->job = self->timer != NULL ? service_timer_dup_job (self->timer, &problem) : NULL;
  if (problem == NULL)
    return self->job == NULL || take_over (self, error);
  g_propagate_error (error, problem);
  return FALSE;
}

/* Call it when the unit has started. */
void
service_schedule_start (ServiceSchedule *self)
{
  g_atomic_int_set (&self->is_finishing, FALSE);
  if (self->job != NULL)
    self->thread = g_thread_new ("schedule", run, self);
}

/* Call it before a clean stop. It admits no further run, and gives one that has just begun a moment to end. */
void
service_schedule_finish (ServiceSchedule *self)
{
  gint64 deadline = g_get_monotonic_time () + SERVICE_SHORT_RUN_US;
  ServiceSighting sighting;

  if (self->thread == NULL)
    return;
  join (self);
  do
    {
      g_autoptr (ServiceMember) job = sight (self, &sighting, NULL);

      if (job == NULL || g_atomic_int_get (&self->is_stopped))
        return;
      service_runs_note_end (&self->runs, &sighting);
      if (sighting.is_at_gate)
        take_step (self, service_runs_decide_last (&self->runs, &sighting), job);
    }
  while (
    (sighting.is_at_gate || (self->runs.record.is_running && sighting.now - sighting.started < SERVICE_SHORT_RUN_US))
    && g_get_monotonic_time () < deadline
    && cluster_command_pause (GATE_POLL_MS, cluster_resource_get_cancellable (self->resource)));
  self->runs.record.holder = 0;
  store (self, &self->runs, NULL);
  if (self->runs.record.is_running)
    cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, _ ("the job '%s' is being interrupted"), self->job);
}

/* Starts and admits nothing from now on. It may be called during any other call, and does not wait for the cluster. */
void
service_schedule_abort (ServiceSchedule *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  g_atomic_int_set (&self->is_stopped, TRUE);
  if (self->context != NULL)
    g_main_context_wakeup (self->context);
}

/* Call it when the units have stopped. It may be called during any other call. */
void
service_schedule_release (ServiceSchedule *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  g_clear_pointer (&self->gate, service_gate_free);
}

/* Handles the control commands `run-job` and `dismiss-job`. */
ClusterResourceResult
service_schedule_control (ServiceSchedule *self, const char *verb, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (self->gate == NULL || g_atomic_int_get (&self->is_stopped))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                           _ ("The resource is not a timer that is online on this node"));
      return CLUSTER_RESOURCE_FAILED;
    }
  if (g_str_equal (verb, "run-job"))
    return start_job (self, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
  g_atomic_int_set (&self->is_dismissed, TRUE);
  g_main_context_wakeup (self->context);
  return CLUSTER_RESOURCE_DONE;
}
