/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "service-runs.h"

/* A move that waits for a job must see a pause before the next run. */
#define REST_US (2 * G_TIME_SPAN_SECOND)
/* A run that cannot be recorded begins this late. A node that takes over sooner knows that it has not begun. */
#define HOLD_US G_TIME_SPAN_MINUTE
#define CLOCK_ERROR_US (5 * G_TIME_SPAN_SECOND)

static void
set_trouble (ServiceRuns *self, const char *trouble, gint64 time)
{
  g_strlcpy (self->record.trouble, trouble, sizeof self->record.trouble);
  self->record.trouble_time = time;
}

static void
note_start (ServiceRuns *self, const ServiceSighting *sighting)
{
  /* This node's timer does not know of the runs on other nodes, so it can elapse too early. */
  gboolean is_early =
    sighting->is_at_gate && sighting->triggered > self->triggered && sighting->started < self->inherited;

  self->seen = sighting->started;
  self->triggered = sighting->triggered;
  if (is_early)
    return;
  self->record.started = sighting->started;
  self->record.is_running = TRUE;
  self->record.due = self->inherited = self->asked = 0;
}

static ServiceStep
decide_idle (ServiceRuns *self, const ServiceSighting *sighting)
{
  gint64 ordered = MAX (self->asked, sighting->triggered > self->triggered ? sighting->triggered : 0);
  gboolean is_owed;

  if (ordered > sighting->attempted)
    set_trouble (self, SERVICE_RUN_UNSTARTED, ordered);
  if (ordered >= self->inherited)
    self->inherited = 0;
  self->asked = 0;
  self->triggered = sighting->triggered;
  /* A timer that is due itself only waits for its random delay. */
  is_owed =
    self->inherited != 0 && self->inherited <= sighting->now && (sighting->due == 0 || sighting->due > sighting->now);
  if (is_owed && sighting->now - self->inherited > sighting->lateness_us)
    {
      set_trouble (self, SERVICE_RUN_MISSED, self->inherited);
      self->inherited = 0;
    }
  else if (is_owed)
    self->asked = sighting->now;
  self->record.due = self->inherited != 0 ? self->inherited : sighting->due > self->record.started ? sighting->due : 0;
  return self->asked != 0 ? SERVICE_STEP_START : SERVICE_STEP_NONE;
}

/* Plans the run after one that began, or may have begun, at @time. Without this, OnBootSec= would repeat that run, and
 * an interval alone would never elapse on this node. */
static void
continue_after (ServiceRuns *self, gint64 time, const ServiceSighting *sighting)
{
  self->record.due = sighting->interval_us != 0 ? time + sighting->interval_us : 0;
  self->is_estimated = TRUE;
}

/* Gives up the run that is due if an earlier owner may have begun it without a record. Release 0.5 saved the
 * entry "mixed" in @state if the next owner might record no runs at all. */
static void
inherit (ServiceRuns *self, GVariant *state, const ServiceSighting *sighting)
{
  ServiceRecord *record = &self->record;
  gboolean was_mixed = FALSE;
  gint64 latest, hold_us;

  g_variant_lookup (state, "mixed", "b", &was_mixed);
  latest = record->holder == sighting->node && !was_mixed ? sighting->stamped : sighting->now;
  hold_us = record->due != 0 && !was_mixed ? HOLD_US : 0;
  if (record->due == 0 && record->started != 0)
    continue_after (self, record->started, sighting);
  if (record->due == 0 || (record->holder == 0 && !was_mixed) || latest <= record->due + hold_us - CLOCK_ERROR_US)
    return;
  set_trouble (self, was_mixed ? SERVICE_RUN_UNRECORDED : SERVICE_RUN_UNCERTAIN, record->due);
  continue_after (self, latest, sighting);
}

/* Continues with the saved @state, before the timer is started. A timer that is armed already is being adopted. */
void
service_runs_begin (ServiceRuns *self, GVariant *state, const ServiceSighting *sighting)
{
  ServiceRecord *record = &self->record;
  g_autofree char *trouble = NULL;

  *self = (ServiceRuns){ .triggered = sighting->triggered };
  g_variant_lookup (state, "schedule", "u", &record->schedule);
  g_variant_lookup (state, "holder", "u", &record->holder);
  g_variant_lookup (state, "due", "x", &record->due);
  g_variant_lookup (state, "started", "x", &record->started);
  g_variant_lookup (state, "running", "b", &record->is_running);
  if (g_variant_lookup (state, "trouble", "(sx)", &trouble, &record->trouble_time))
    set_trouble (self, trouble, record->trouble_time);
  if (!sighting->is_armed && record->schedule == sighting->schedule)
    inherit (self, state, sighting);
  if (record->is_running && !(sighting->is_armed && sighting->started >= record->started))
    {
      set_trouble (self, SERVICE_RUN_INTERRUPTED, record->started);
      record->is_running = FALSE;
    }
  record->holder = sighting->node;
  self->inherited = record->due;
  self->seen = sighting->is_armed && sighting->started > record->started ? 0 : sighting->started;
}

/* Takes the result of the recorded run, if that has ended. */
void
service_runs_note_end (ServiceRuns *self, const ServiceSighting *sighting)
{
  ServiceRecord *record = &self->record;

  if (!record->is_running || (sighting->is_busy && sighting->started == record->started))
    return;
  record->is_running = FALSE;
  record->due = sighting->started != record->started ? sighting->started
                : sighting->due > record->started    ? sighting->due
                                                     : 0;
  if (sighting->now - record->started > SERVICE_SHORT_RUN_US)
    self->rests_until = sighting->now + REST_US;
  if (g_str_equal (sighting->result, "success"))
    set_trouble (self, "", 0);
  else if (!g_str_equal (sighting->result, "exec-condition"))
    set_trouble (self, sighting->result, record->started);
}

/* Brings the record up to date, and returns what to do. */
ServiceStep
service_runs_decide (ServiceRuns *self, const ServiceSighting *sighting)
{
  if (self->is_estimated && sighting->calendar_due != 0
      && (self->inherited == 0 || sighting->calendar_due < self->inherited))
    self->inherited = sighting->calendar_due;
  self->is_estimated = FALSE;
  if (self->record.schedule != sighting->schedule)
    self->inherited = 0;
  self->record.schedule = sighting->schedule;
  service_runs_note_end (self, sighting);
  if (sighting->started != self->seen && sighting->started != 0)
    {
      if (sighting->is_at_gate && sighting->now < self->rests_until && self->rests_until - sighting->now <= REST_US)
        return SERVICE_STEP_NONE;
      note_start (self, sighting);
      service_runs_note_end (self, sighting);
    }
  if (sighting->is_at_gate)
    return self->record.is_running ? SERVICE_STEP_ADMIT : SERVICE_STEP_SKIP;
  return sighting->is_busy || !sighting->is_armed ? SERVICE_STEP_NONE : decide_idle (self, sighting);
}

/* Decides about the run at the gate while the timer stops. One that is not recorded yet is left to the next owner. */
ServiceStep
service_runs_decide_last (ServiceRuns *self, const ServiceSighting *sighting)
{
  ServiceRuns otherwise = *self;

  if (self->record.is_running)
    return SERVICE_STEP_ADMIT;
  if (service_runs_decide (&otherwise, sighting) != SERVICE_STEP_SKIP)
    self->record.due = sighting->started;
  return SERVICE_STEP_SKIP;
}

/* Whether the run at the gate may begin although the cluster still has the state @stored. That is so if no later owner
 * would make up for it. A run that is early was started by a person. */
gboolean
service_runs_may_go_unrecorded (GVariant *stored, const ServiceSighting *sighting)
{
  guint holder = 0;
  gint64 due = 0;

  g_variant_lookup (stored, "holder", "u", &holder);
  g_variant_lookup (stored, "due", "x", &due);
  return due == 0 || sighting->now < due - CLOCK_ERROR_US
         || (holder == sighting->node && sighting->now >= due + HOLD_US);
}

/* Returns the record as an `a{sv}`. Later releases read it, so entries are only added. */
GVariant *
service_runs_dup_state (const ServiceRuns *self)
{
  const ServiceRecord *record = &self->record;

  return g_variant_ref_sink (g_variant_new_parsed (
    "{'schedule': <%u>, 'due': <%x>, 'started': <%x>, 'running': <%b>, 'trouble': <(%s, %x)>, 'holder': <%u>}",
    record->schedule, record->due, record->started, record->is_running, record->trouble, record->trouble_time,
    record->holder));
}
