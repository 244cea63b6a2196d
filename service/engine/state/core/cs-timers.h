/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsTimerKind:
 * @CS_TIMER_RETRY: restart or retry a failed resource now
 * @CS_TIMER_TERMINATE: another monitor is to end what remains of a resource
 * @CS_TIMER_START: start delay of a group is over
 * @CS_TIMER_GROUP_UNTIL: a hold, maintenance or a timed offline of a group may have ended; without an id, maintenance of the cluster
 * @CS_TIMER_RESOURCE_UNTIL: maintenance or a timed offline of a resource may have ended
 * @CS_TIMER_NODE_UNTIL: a pause may have ended
 * @CS_TIMER_JOB: a job has reached its deadline
 * @CS_TIMER_JOB_LOOK: a job about many resources is looked at again
 * @CS_TIMER_JOB_FORGET: a finished job has been shown long enough
 * @CS_TIMER_TRY_AGAIN: a change of the engine's own was refused; look whether it is still wanted
 * @CS_TIMER_LEASE: the lease of this node ends
 * @CS_TIMER_FAILBACK: a group waits for its failback window, or for FailoverPeriodMs to pass
 * @CS_TIMER_FENCING: something about cutting nodes off, or asking fence devices, has come to its time
 * @CS_TIMER_COORDINATE: something that the coordinator waits for may have come to its time
 * @CS_TIMER_PENDING: a group has been pending long enough to need a reason, or the next step for a sick resource is due
 * @CS_TIMER_PROBE: a group has waited long enough for the probe of a node
 * @CS_TIMER_PROVIDER: a group looks again whether a clone that it depends on is still starting
 * @CS_TIMER_GATHERED: what waited for more of its kind is to be said
 * @CS_TIMER_LISTENING: the others have had the time to be heard since this node started
 * @CS_TIMER_MIGRATION: a live migration is due to be tried again, asked about or given up
 * @CS_TIMER_NOTICE: an instance has waited long enough for the answers to its notification
 * @CS_TIMER_INSTANCE: the stop of an instance has waited long enough for a promotion or demotion
 * @CS_TIMER_REACH: an observation or a verdict about the virtual IP addresses is due
 * @CS_TIMER_PROBLEMS: the list of problems is due to be made again
 * @CS_TIMER_REVIEW: the next review is due, or Validate has waited long enough for the reviews
 * @CS_TIMER_DEFINITION: the definition of a resource is due to be synced, or has been waited for long enough
 * @CS_TIMER_SEQUENCE: the current step of a drill or an update is looked at again
 * @CS_TIMER_OVERDUE: a safe group has waited long enough for the termination of a resource
 * @CS_TIMER_STAND_IN: a node without quorum looks at a harmless group again
 * @CS_TIMER_LINK: a group whose address has no link looks for another node again
 * @CS_TIMER_MOVE_WAIT: a move looks again whether the job that it waits for has ended
 *
 * Purposes. There is one timer for each purpose and object.
 */
typedef enum
{
  CS_TIMER_RETRY,
  CS_TIMER_TERMINATE,
  CS_TIMER_START,
  CS_TIMER_GROUP_UNTIL,
  CS_TIMER_RESOURCE_UNTIL,
  CS_TIMER_NODE_UNTIL,
  CS_TIMER_JOB,
  CS_TIMER_JOB_LOOK,
  CS_TIMER_JOB_FORGET,
  CS_TIMER_TRY_AGAIN,
  CS_TIMER_LEASE,
  CS_TIMER_COORDINATE,
  CS_TIMER_FAILBACK,
  CS_TIMER_FENCING,
  CS_TIMER_PENDING,
  CS_TIMER_PROBE,
  CS_TIMER_PROVIDER,
  CS_TIMER_GATHERED,
  CS_TIMER_LISTENING,
  CS_TIMER_MIGRATION,
  CS_TIMER_NOTICE,
  CS_TIMER_INSTANCE,
  CS_TIMER_REACH,
  CS_TIMER_PROBLEMS,
  CS_TIMER_REVIEW,
  CS_TIMER_DEFINITION,
  CS_TIMER_SEQUENCE,
  CS_TIMER_OVERDUE,
  CS_TIMER_STAND_IN,
  CS_TIMER_LINK,
  CS_TIMER_MOVE_WAIT,
} CsTimerKind;

typedef struct _CsTimers CsTimers;

CsTimers *cs_timers_new      (void);
void      cs_timers_free     (CsTimers *self);
void      cs_timers_set      (CsTimers *self, CsTimerKind kind, const char *id, gint64 when_us);
void      cs_timers_clear    (CsTimers *self, CsTimerKind kind, const char *id);
gint64    cs_timers_get      (CsTimers *self, CsTimerKind kind, const char *id);
gint64    cs_timers_get_next (CsTimers *self);
gboolean  cs_timers_pop      (CsTimers *self, gint64 now_us, CsTimerKind *kind, char **id);

G_END_DECLS
