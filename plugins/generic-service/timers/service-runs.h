/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* The decisions about the runs of a timer's job. They do no I/O. Times are wall-clock microseconds, and 0 is none. */

/* What systemd says about a timer and its job. */
typedef struct
{
  gint64 now;
  guint schedule;      /* a hash of the timer's settings */
  gint64 due;          /* when the timer elapses next, without a random delay. It is outdated while the job is busy */
  gint64 calendar_due; /* the same for OnCalendar= alone */
  gint64 interval_us;  /* the shortest time that the timer counts from an earlier run, or 0 */
  gint64 lateness_us;  /* how late a run may begin; G_MAXINT64 for any time */
  gint64 triggered;    /* when the timer last elapsed on this node */
  gint64 started;      /* identifies the job's last run on this node */
  gint64 attempted;    /* when systemd last checked the job's conditions, or ended it */
  gint64 stamped;      /* no unrecorded run has begun on this node since then; it outlasts a reboot */
  guint node;          /* a hash of this node's name, and not 0 */
  gboolean is_armed;   /* the timer is active */
  gboolean is_busy;    /* the job is queued or runs */
  gboolean is_at_gate;
  char result[32]; /* of the last run that has ended */
} ServiceSighting;

/* What the cluster stores, and the next owner continues with. */
typedef struct
{
  guint schedule;
  guint holder; /* the node that may begin unrecorded runs; 0 after a clean stop */
  gint64 due;
  gint64 started;
  gboolean is_running;
  char trouble[32]; /* empty, a SERVICE_RUN_ word, or systemd's result of a failed run */
  gint64 trouble_time;
} ServiceRecord;

#define SERVICE_RUN_INTERRUPTED "interrupted"
#define SERVICE_RUN_MISSED "missed"
#define SERVICE_RUN_UNCERTAIN "uncertain"
#define SERVICE_RUN_UNRECORDED "unrecorded"
#define SERVICE_RUN_UNSTARTED "unstarted"

typedef struct
{
  ServiceRecord record;
  gint64 inherited; /* the previous owner's `due`, until that run has begun */
  gint64 seen;      /* the last run that was admitted or skipped */
  gint64 triggered; /* the last elapse that was dealt with */
  gint64 asked;     /* when the cluster started the job, until that run begins */
  gint64 rests_until;
  gboolean is_estimated; /* @inherited does not consider the calendar yet, which only an armed timer shows */
} ServiceRuns;

typedef enum
{
  SERVICE_STEP_NONE,
  SERVICE_STEP_ADMIT, /* let the run at the gate begin, once the record is stored or service_runs_may_go_unrecorded() */
  SERVICE_STEP_SKIP,
  SERVICE_STEP_START,
} ServiceStep;

/* The engine may not learn of a shorter run in time, so a stop waits for it instead. */
#define SERVICE_SHORT_RUN_US (3 * G_TIME_SPAN_SECOND)

void service_runs_begin (ServiceRuns *self, GVariant *state, const ServiceSighting *sighting);
void service_runs_note_end (ServiceRuns *self, const ServiceSighting *sighting);
ServiceStep service_runs_decide (ServiceRuns *self, const ServiceSighting *sighting);
ServiceStep service_runs_decide_last (ServiceRuns *self, const ServiceSighting *sighting);
gboolean service_runs_may_go_unrecorded (GVariant *stored, const ServiceSighting *sighting);
GVariant *service_runs_dup_state (const ServiceRuns *self);
