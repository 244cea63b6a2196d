/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-checker.h"
#include "cs-entry-points.h"
#include "cs-entry-role.h"
#include "cs-hosted-private.h"
#include "cs-process-work.h"

/* The health checks of a resource, from the return of its module's `online` until it stops. The monitor observes and
 * reports, and clusterd decides what follows. Every event only sets the alarm, and tick_cb() does the work. */

/* A process that exits this soon after its start fails the operation that started it. */
#define SETTLE_US (1200 * G_TIME_SPAN_MILLISECOND)
/* How often a start's progress is measured, and how often a pause looks for its end */
#define LOOK_US G_TIME_SPAN_SECOND
/* The least time that an application gets to answer again after the system has restarted it */
#define GRACE_US (10 * G_TIME_SPAN_SECOND)
/* A new message with the same state goes to every node, so it waits this long. */
#define MESSAGE_US (30 * G_TIME_SPAN_SECOND)
/* A clusterd that attaches must hear of the resource first. */
#define REPEAT_US (250 * G_TIME_SPAN_MILLISECOND)

enum
{
  HEALTH_CHECK,
  CHECK_COMMAND,
  N_CHECKERS
};

struct CsHostedChecks
{
  CsChecker *checkers[N_CHECKERS]; /* (nullable) each */
  CsAlarm alarm;
  gboolean is_paused;
  ClusterRole role;
  guint restart_count;
  gint64 settled;     /* when the process has stayed long enough; 0: it has */
  gint64 grace_until; /* after a restart by the system; 0: there is none */
  gint64 grace_limit; /* how far progress can postpone that */
  gint64 verify_due;  /* during a start: when the module is asked whether the resource still runs */
  CsProcessWork work;
  CsHealthResult told;
  gint64 told_at, repeat_at;
};

#define FOR_EACH_CHECKER(checks, checker)                                                                              \
  for (CsChecker **slot = (checks)->checkers, *(checker); slot < (checks)->checkers + N_CHECKERS; slot++)              \
    if (((checker) = *slot) != NULL)

/* A check may pass in only one role, and a replica may need a primary before it answers. So the check of a promotable
 * resource must pass in each run and role before it acts. */
static gboolean
acts (CsHosted *self, const CsChecker *checker)
{
  return !checker->spec->only_reports
         && (checker->has_passed
             || (checker->spec->is_trusted && !cs_entry_has_roles (self->instance.table, self->instance.resource)));
}

static CsChecker *
find_worst (CsHosted *self)
{
  CsChecker *worst = NULL;
  guint worst_rank = 0;

  FOR_EACH_CHECKER (self->checks, checker)
  {
    CsHealthState state = cs_checker_get_state (checker);
    guint rank = state + (state >= CS_HEALTH_STARTING && acts (self, checker) ? CS_HEALTH_FAILED : 0);

    if (rank > worst_rank)
      {
        worst = checker;
        worst_rank = rank;
      }
  }
  return worst;
}

static void
log_change (CsHosted *self, CsHealthState before, const CsHealthResult *now)
{
  ClusterResource *resource = self->instance.resource;

  if (now->state == CS_HEALTH_STARTING)
    cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, _ ("waiting for the application: %s"), now->message);
  else if (now->state == CS_HEALTH_FAILING)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("the health check fails: %s"), now->message);
  else if (now->state == CS_HEALTH_UNKNOWN)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("the health check cannot be run: %s"), now->message);
  else if (now->state == CS_HEALTH_PASSING && (before == CS_HEALTH_FAILING || before == CS_HEALTH_UNKNOWN))
    cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, _ ("the health check passes again: %s"), now->message);
}

/* Reports the result if it is news. @is_fatal: the resource is about to be terminated for it */
static void
tell (CsHosted *self, gint64 now, gboolean is_fatal)
{
  CsHostedChecks *checks = self->checks;
  const CsChecker *worst = find_worst (self), *own = checks->checkers[HEALTH_CHECK];
  CsHealthResult result = { .is_settling = checks->settled != 0, .message = checks->told.message };
  CsHealthState before = checks->told.state;
  gboolean is_repeated = checks->repeat_at != 0 && now >= checks->repeat_at;
  g_autoptr (GVariant) wire = NULL;
  g_autofree char *scrubbed = NULL, *valid = NULL;
  CsReport *report;

  if (worst != NULL)
    {
      result.state = is_fatal ? CS_HEALTH_FAILED : checks->is_paused ? CS_HEALTH_PAUSED : cs_checker_get_state (worst);
      result.acts = acts (self, worst);
      cs_checker_fill_result (worst, &result);
      result.new_check = cs_hosted_secrets_are_in (self->secrets, result.new_check) ? NULL : result.new_check;
      result.passed = own != NULL && own->has_passed ? own->spec->id : NULL;
    }
  if (result.state != before || result.has_timed_out != checks->told.has_timed_out
      || (result.evidence != CS_EVIDENCE_NONE && result.evidence != checks->told.evidence)
      || now >= checks->told_at + MESSAGE_US)
    {
      scrubbed = cs_hosted_secrets_scrub (self->secrets, worst != NULL ? cs_checker_get_message (worst) : NULL);
      result.message = valid = scrubbed != NULL ? g_utf8_make_valid (scrubbed, -1) : NULL;
      checks->told_at = now;
    }
  wire = g_variant_ref_sink (cs_health_result_to_wire (&result));
  if (!cs_health_result_set (&checks->told, wire) && !is_repeated)
    return;
  checks->repeat_at = is_repeated ? 0 : checks->repeat_at;
  if (result.state != before)
    log_change (self, before, &checks->told);
  report = cs_report_new (CS_REPORT_CHECK, cs_hosted_get_id (self), self->orders.run);
  report->health = g_steal_pointer (&wire);
  self->context->report (report, self->context->user_data);
}

static gboolean
is_starting (CsHostedChecks *checks)
{
  FOR_EACH_CHECKER (checks, checker)
  if (checker->is_starting)
    return TRUE;
  return FALSE;
}

static void
end_starting (CsHostedChecks *checks)
{
  checks->grace_until = 0;
  FOR_EACH_CHECKER (checks, checker)
  if (checker->is_starting)
    {
      checker->is_starting = FALSE;
      checker->misses = checker->misses > 0 ? checker->spec->misses : 0;
    }
}

static CsLoad
measure_work (CsHosted *self, gint64 now)
{
  if (now < self->checks->work.time + LOOK_US)
    return CS_LOAD_IDLE;
  return cs_process_work_measure (&self->checks->work, g_atomic_int_get (&self->instance.resource->main_pid), now);
}

static void
verified_cb (CsCall *call, gpointer user_data)
{
  CsHosted *self = user_data;

  if (!call->is_alive && self->is_awaiting_check && !cs_hosted_is_to_stop (self))
    cs_hosted_terminate (self, CS_RESOURCE_FAILED, call->error->message);
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

/* Returns: whether the start goes on. It ends at once if the application has exited. */
static gboolean
verify_start (CsHosted *self, gint64 now)
{
  g_autofree char *suspicion = NULL;
  gboolean is_certain;

  suspicion = cs_hosted_steal_suspicion (self, &is_certain);
  if (suspicion != NULL && is_certain)
    cs_hosted_terminate (self, CS_RESOURCE_FAILED, suspicion);
  else if (!cs_hosted_is_to_stop (self) && cluster_resource_is_cancelled (self->instance.resource))
    cs_hosted_terminate (self, CS_RESOURCE_FAILED, _ ("the start was canceled"));
  else if (suspicion != NULL)
    self->checks->verify_due = now;
  if (self->checks == NULL)
    return FALSE;
  if (now >= self->checks->verify_due && self->call == NULL && !cs_hosted_is_to_stop (self))
    {
      self->checks->verify_due = now + self->config.looks_alive_ms * G_TIME_SPAN_MILLISECOND;
      cs_hosted_start_call (self, cs_entry_check, verified_cb);
    }
  return TRUE;
}

/* The first miss and any work count as progress for clusterd. Only the disk also extends PendingTimeoutMs, because a
 * process that spins would never end. */
static void
report_progress (CsHosted *self, gint64 now)
{
  const CsChecker *worst = find_worst (self);
  gboolean is_first = self->checks->work.time == 0;
  g_autofree char *message = NULL;
  CsLoad work;

  if (worst->misses == 0)
    return;
  work = measure_work (self, now);
  if (!is_first && work == CS_LOAD_IDLE)
    return;
  if (is_first || work == CS_LOAD_DISK)
    cs_hosted_extend_pending (self, now);
  cs_hosted_count_progress (self);
  message = g_strdup_printf (_ ("waiting for the application: %s"), worst->message);
  cs_hosted_report (self, CS_REPORT_CHECKPOINT, message);
}

/* Returns: whether the checks go on */
static gboolean
tick_start (CsHosted *self, gint64 now)
{
  gboolean is_awaited = TRUE;

  if (!verify_start (self, now))
    return FALSE;
  g_variant_lookup (self->config.values, "AwaitCheck", "b", &is_awaited);
  if (!is_awaited)
    end_starting (self->checks);
  FOR_EACH_CHECKER (self->checks, checker)
  checker->is_starting &= acts (self, checker);
  tell (self, now, FALSE);
  if (is_starting (self->checks))
    report_progress (self, now);
  else if (self->call == NULL && !cs_hosted_is_to_stop (self))
    {
      self->is_awaiting_check = FALSE;
      cs_hosted_end_pending (self);
      cs_hosted_finish_start (self);
    }
  return self->checks != NULL;
}

/* Forgets the results from before a change of the role, a restart by the system, or a pause. */
static void
follow_changes (CsHosted *self, gint64 now)
{
  CsHostedChecks *checks = self->checks;
  ClusterRole role = cluster_resource_get_role (self->instance.resource);
  guint restart_count = cluster_resource_get_restart_count (self->instance.resource);
  gboolean has_restarted = restart_count != checks->restart_count && restart_count % 2 == 0;
  gboolean is_paused = self->config.is_maintained || self->migration.is_unsettled || self->migration.deadline != 0
                       || role == CLUSTER_ROLE_UNKNOWN || restart_count % 2 != 0 || self->freeze.is_frozen;

  if (has_restarted || role != checks->role || is_paused != checks->is_paused)
    FOR_EACH_CHECKER (checks, checker)
    {
      cs_checker_reset (checker);
      checker->has_passed &= role == checks->role;
      checker->is_starting = has_restarted;
      checker->patient_until = has_restarted ? now + self->config.pending_timeout_ms * G_TIME_SPAN_MILLISECOND : 0;
    }
  if (has_restarted)
    {
      checks->grace_until = now + MAX (GRACE_US, checks->told.window_ms * G_TIME_SPAN_MILLISECOND);
      checks->grace_limit = now + self->config.pending_timeout_ms * G_TIME_SPAN_MILLISECOND;
      checks->work = (CsProcessWork){ 0 };
    }
  checks->role = role;
  checks->restart_count = restart_count;
  checks->is_paused = is_paused;
}

static void
tick_online (CsHosted *self, gint64 now)
{
  CsHostedChecks *checks = self->checks;

  follow_changes (self, now);
  if (checks->grace_until != 0 && measure_work (self, now) != CS_LOAD_IDLE)
    checks->grace_until = MAX (checks->grace_until, now + GRACE_US);
  if (checks->grace_until != 0 && (!is_starting (checks) || now >= MIN (checks->grace_until, checks->grace_limit)))
    end_starting (checks);
  tell (self, now, FALSE);
}

static void
tick_cb (gpointer user_data, gint64 now)
{
  CsHosted *self = user_data;
  CsHostedChecks *checks = self->checks;
  gint64 next = G_MAXINT64;

  FOR_EACH_CHECKER (checks, checker)
  checks->settled = checker->has_passed ? 0 : checks->settled;
  if (now >= checks->settled)
    checks->settled = 0;
  if (!self->is_awaiting_check && self->state == CS_RESOURCE_ONLINE)
    tick_online (self, now);
  else if (!self->is_awaiting_check || !tick_start (self, now))
    return;
  FOR_EACH_CHECKER (checks, checker)
  {
    gint64 due = checks->is_paused ? now + LOOK_US : cs_checker_tick (checker, now);

    cs_check_certificate_watch (checker);
    next = MIN (next, checker->is_starting ? MIN (due, now + LOOK_US) : due);
  }
  if (checks->settled != 0)
    next = MIN (next, checks->settled);
  if (checks->repeat_at != 0)
    next = MIN (next, checks->repeat_at);
  cs_alarms_set (self->context->alarms, &checks->alarm, next);
}

static CsHostedChecks *
ensure_checks (CsHosted *self)
{
  if (self->checks != NULL)
    return self->checks;
  self->checks = g_new0 (CsHostedChecks, 1);
  self->checks->alarm = (CsAlarm){ .ring = tick_cb, .user_data = self };
  self->checks->role = cluster_resource_get_role (self->instance.resource);
  self->checks->restart_count = cluster_resource_get_restart_count (self->instance.resource);
  return self->checks;
}

static gboolean
begin_call (CsHosted *self,
            void (*run) (CsCall *call),
            void (*done) (CsCall *call, gpointer user_data),
            gpointer user_data,
            gboolean is_urgent)
{
  CsCall *call;

  if (self->call != NULL || cs_hosted_is_to_stop (self))
    return FALSE;
  call = cs_hosted_new_call (self, run, done);
  call->user_data = user_data;
  call->rank = is_urgent ? CS_RANK_URGENT : CS_RANK_PATIENT;
  cs_hosted_run_call (self, call, FALSE);
  return TRUE;
}

static void
end_call (CsHosted *self)
{
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

/* @spec: (transfer full) (nullable). A check whose settings have changed restarts. */
static void
set_spec (CsHosted *self, guint index, CsHealthSpec *spec)
{
  static const CsCheckerOwner owner = { cs_hosted_checks_wake, begin_call, end_call };
  CsChecker **slot = spec != NULL || self->checks != NULL ? &ensure_checks (self)->checkers[index] : NULL;
  CsChecker *old = slot != NULL ? *slot : NULL;

  if (old != NULL && spec != NULL && g_variant_equal (old->spec->source, spec->source))
    {
      cs_health_spec_unref (old->spec);
      old->spec = spec;
      return;
    }
  if (slot != NULL)
    *slot = spec != NULL ? cs_checker_new (&owner, self, self->instance.resource, spec) : NULL;
  if (old == NULL)
    return;
  if (spec != NULL)
    {
      (*slot)->is_starting = old->is_starting;
      (*slot)->has_passed = old->has_passed && spec->id != NULL && g_strcmp0 (spec->id, old->spec->id) == 0;
    }
  self->checks->told_at = G_MININT64;
  cs_check_certificate_forget (old);
  cs_checker_free (old);
}

/* Takes the checks from the configuration of a resource that is online, or whose start waits for them. */
void
cs_hosted_checks_configure (CsHosted *self)
{
  set_spec (self, HEALTH_CHECK, cs_health_spec_new (&self->instance, self->config.values));
  set_spec (self, CHECK_COMMAND,
            cs_health_spec_new_for_module (&self->instance, self->config.values, self->config.is_alive_ms));
  cs_hosted_checks_wake (self);
}

/* The module has started the resource. Returns: whether the start now waits, and ends in cs_hosted_finish_start() */
gboolean
cs_hosted_checks_begin (CsHosted *self)
{
  gint64 now = g_get_monotonic_time ();
  gboolean is_resumed = FALSE;

  cs_hosted_checks_configure (self);
  if (g_atomic_int_get (&self->instance.resource->is_unproven))
    ensure_checks (self)->settled = now + SETTLE_US;
  if (self->checks == NULL)
    return FALSE;
  g_variant_lookup (self->config.values, "Resume", "b", &is_resumed);
  FOR_EACH_CHECKER (self->checks, checker)
  checker->is_starting = !is_resumed && acts (self, checker);
  self->checks->verify_due = now + self->config.looks_alive_ms * G_TIME_SPAN_MILLISECOND;
  self->is_awaiting_check = is_starting (self->checks);
  if (self->is_awaiting_check)
    {
      cs_hosted_extend_pending (self, now);
      cs_hosted_wake_at (self, now);
    }
  else
    tell (self, now, FALSE);
  cs_hosted_checks_wake (self);
  return self->is_awaiting_check;
}

void
cs_hosted_checks_end (CsHosted *self)
{
  CsHostedChecks *checks = g_steal_pointer (&self->checks);

  self->is_awaiting_check = FALSE;
  if (checks == NULL)
    return;
  FOR_EACH_CHECKER (checks, checker)
  cs_checker_free (checker);
  cs_alarms_clear (self->context->alarms, &checks->alarm);
  cs_health_result_set (&checks->told, NULL);
  g_free (checks);
}

/* Something has changed that the checks may depend on. */
void
cs_hosted_checks_wake (CsHosted *self)
{
  if (self->checks != NULL)
    cs_alarms_set (self->context->alarms, &self->checks->alarm, g_get_monotonic_time ());
}

/* Ends a running command, so that an order need not wait for it. */
void
cs_hosted_checks_give_way (CsHosted *self)
{
  if (self->checks == NULL)
    return;
  FOR_EACH_CHECKER (self->checks, checker)
  if (checker->call != NULL)
    cs_checker_cancel (checker);
}

/* There is a new clusterd. */
void
cs_hosted_checks_repeat (CsHosted *self)
{
  if (self->checks != NULL)
    self->checks->repeat_at = g_get_monotonic_time () + REPEAT_US;
  cs_hosted_checks_wake (self);
}

/* Fails a start that has waited for its check for PendingTimeoutMs. */
void
cs_hosted_checks_time_out (CsHosted *self)
{
  const CsChecker *worst = find_worst (self);
  g_autofree char *message = g_strdup_printf (
    _ ("the start timed out: the health check did not pass within %u ms (PendingTimeoutMs): %s"),
    self->config.pending_timeout_ms, worst != NULL && worst->message != NULL ? worst->message : _ ("no answer"));

  tell (self, g_get_monotonic_time (), TRUE);
  cs_hosted_terminate (self, CS_RESOURCE_FAILED, message);
}

/* Returns: the CsHealthSpec of each check that acts */
GPtrArray *
cs_hosted_checks_list (CsHosted *self)
{
  GPtrArray *specs = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_health_spec_unref);

  if (self->checks == NULL)
    return specs;
  FOR_EACH_CHECKER (self->checks, checker)
  if (acts (self, checker))
    g_ptr_array_add (specs, cs_health_spec_ref (checker->spec));
  return specs;
}
