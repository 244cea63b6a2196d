/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

/* The time limit of a start or stop, and the polls of the module. Times are monotonic microseconds, or 0. */
typedef struct
{
  CsAlarm alarm;
  gint64 began; /* when the pending operation began */
  gint64 pending_deadline;
  gboolean is_pending_told;
  gint64 checkpoint_told;
  gboolean is_checkpoint_due;
  gint64 looks_alive_due;
  gint64 is_alive_due;
  gboolean is_unconfirmed; /* its start is to be checked, and that check has not ended yet */
  gboolean is_suspect;     /* check at once */
} CsHostedWatch;

void cs_hosted_apply_config (CsHosted *self);
void cs_hosted_await_check (CsHosted *self);
void cs_hosted_watch (CsHosted *self);
void cs_hosted_suspect (CsHosted *self);
void cs_hosted_unwatch (CsHosted *self);
void cs_hosted_clear_watch (CsHosted *self);
void cs_hosted_watch_pending (CsHosted *self);
void cs_hosted_extend_pending (CsHosted *self, gint64 now);
void cs_hosted_end_pending (CsHosted *self);
void cs_hosted_take_pending_progress (CsHosted *self, gint64 now);
void cs_hosted_excuse_wait (CsHosted *self);
void cs_hosted_check (CsHosted *self, gboolean is_quick);
void cs_hosted_wake_at (CsHosted *self, gint64 time);

G_END_DECLS
