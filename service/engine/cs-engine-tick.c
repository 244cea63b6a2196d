/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-deadlines.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-engine.h"
#include "cs-jobs.h"
#include "cs-lease-expiry.h"
#include "cs-lease-promise.h"
#include "cs-lease.h"
#include "cs-ownership.h"
#include "cs-recovery-state.h"
#include "cs-remains.h"
#include "cs-retry.h"
#include "cs-run.h"
#include "cs-timers.h"

/* Passes expired timers to their topics. */

static void
end_start_delay (CsEngine *self, CsGroup *group)
{
  cs_ownership_end_cold_hold (group);
  cs_ownership_arm_cold (self, group);
}

/* The passes of these timers run after every event, so they only have to wake the engine. */
static gboolean
only_wakes (CsTimerKind kind)
{
  return kind == CS_TIMER_FENCING || kind == CS_TIMER_JOB_LOOK || kind == CS_TIMER_GATHERED || kind == CS_TIMER_REACH
         || kind == CS_TIMER_PROBLEMS || kind == CS_TIMER_REVIEW || kind == CS_TIMER_SEQUENCE
         || kind == CS_TIMER_LISTENING;
}

static void
timer_went_off (CsEngine *self, CsTimerKind kind, const char *id)
{
  CsResource *resource = cs_model_get_resource (self->model, id);
  CsGroup *group = cs_model_get_group (self->model, id);

  switch (kind)
    {
    case CS_TIMER_RETRY:
      if (resource != NULL && cs_recovery_is_at (resource, CS_RECOVERY_RESTARTING))
        cs_recovery_schedule (self, resource, 0);
      else if (resource != NULL)
        cs_retry_now (self, resource);
      break;
    case CS_TIMER_TERMINATE:
      cs_remains_try_again (self, resource);
      return;
    case CS_TIMER_START:
      if (group != NULL)
        end_start_delay (self, group);
      break;
    case CS_TIMER_STAND_IN:
    case CS_TIMER_LINK:
    case CS_TIMER_MOVE_WAIT:
    case CS_TIMER_OVERDUE:
    case CS_TIMER_PENDING:
    case CS_TIMER_PROBE:
    case CS_TIMER_PROVIDER:
    case CS_TIMER_NOTICE:
    case CS_TIMER_INSTANCE:
    case CS_TIMER_DEFINITION:
      break;
    case CS_TIMER_JOB:
      cs_jobs_expired (self, id);
      return;
    case CS_TIMER_JOB_FORGET:
      cs_model_remove_job (self->model, id);
      return;
    case CS_TIMER_MIGRATION:
    case CS_TIMER_TRY_AGAIN:
      cs_lease_promise_review (self);
      cs_due_mark_all (self);
      cs_engine_mark_all (self);
      return;
    case CS_TIMER_COORDINATE:
      self->due->coordinator_us = G_MAXINT64; /* on every node, or the timer would be set to the past again */
      self->due->coordinator = TRUE;
      return;
    case CS_TIMER_FAILBACK:
      self->due->failback = TRUE;
      return;
    case CS_TIMER_LEASE:
      if (!cs_lease_is_held (self))
        cs_lease_ended (self);
      return;
    default:
      cs_deadlines_reached (self, kind, id);
      return;
    }
  cs_engine_mark_group (self, resource != NULL ? resource->group : group);
}

/* The time that cs_engine_get_wake() returned has come. */
void
cs_engine_tick (CsEngine *self, const CsClock *now)
{
  g_autofree char *id = NULL;
  CsTimerKind kind;

  self->now = *now;
  while (cs_timers_pop (self->timers, now->steady_us, &kind, &id))
    {
      if (!only_wakes (kind))
        timer_went_off (self, kind, id);
      g_clear_pointer (&id, g_free);
    }
}

/* Returns the steady time of the next cs_engine_tick(), or G_MAXINT64 for none. */
gint64
cs_engine_get_wake (CsEngine *self)
{
  return cs_timers_get_next (self->timers);
}
