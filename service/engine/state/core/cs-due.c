/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-timers.h"

/* Schedules a pass of the coordinator no later than @when_us. */
void
cs_due_coordinate_at (CsEngine *self, gint64 when_us)
{
  self->due->coordinator_us = MIN (self->due->coordinator_us, when_us);
  cs_timers_set (self->timers, CS_TIMER_COORDINATE, "", self->due->coordinator_us);
}

/* Schedules every pass that decides where groups run. */
void
cs_due_mark_all (CsEngine *self)
{
  self->due->coordinator = TRUE;
  self->due->drain = TRUE;
  self->due->failback = TRUE;
  self->due->promise = TRUE;
}
