/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-entry-points.h"
#include "cs-hosted-private.h"

/* What remains is tried again after a quarter of the time it has taken so far, within these bounds. */
#define FIRST_PAUSE_US 100000
#define LAST_PAUSE_US 10000000
/* A disk that is terminated together with its file system remains for a moment: that is no news. */
#define TELL_REMAINS_US 3000000

static void
terminated_cb (CsCall   *call,
               gpointer  user_data)
{
  CsHosted *self = user_data;

  self->termination.call = NULL;
  cs_hosted_finish_terminate (self);
  cs_hosted_unref (self);
}

static void
start_terminate_call (CsHosted *self)
{
  self->termination.due = 0;
  self->termination.call = cs_hosted_new_call (self, cs_entry_terminate, terminated_cb);
  cs_call_pool_run (self->context->calls, self->termination.call);
}

/* It is told each time: there may be another clusterd by now. */
static void
try_later (CsHosted   *self,
           const char *remains)
{
  gint64 now = g_get_monotonic_time (), taken = now - self->termination.began;
  CsReport *report;

  self->termination.due = now + CLAMP (taken / 4, FIRST_PAUSE_US, LAST_PAUSE_US);
  cs_hosted_wake_at (self, self->termination.due);
  if (taken < TELL_REMAINS_US)
    return;
  cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, "%s", remains);
  report = cs_report_new (CS_REPORT_STATE, self->instance.resource->id, self->orders.run);
  report->state = CS_RESOURCE_OFFLINE_PENDING;
  report->verdict = CS_VERDICT_REMAINS;
  report->message = cs_hosted_secrets_scrub (self->secrets, remains);
  self->context->report (report, self->context->user_data);
}

/**
 * cs_hosted_terminate:
 * @self: a resource
 * @after: the state it is in afterwards, offline or failed
 * @message: (nullable): why
 *
 * Stops the resource at once: beside an entry point that is running, which is asked to return.
 */
void
cs_hosted_terminate (CsHosted        *self,
                     CsResourceState  after,
                     const char      *message)
{
  g_autofree char *owned = g_strdup (message);

  cs_hosted_cancel_migration (self);
  if (self->termination.is_active)
    {
      /* Offline is what the engine ordered; failed is what this monitor found. */
      if (after == CS_RESOURCE_OFFLINE)
        self->termination.after = after;
      return;
    }
  self->termination.is_active = TRUE;
  self->termination.began = g_get_monotonic_time ();
  self->termination.after = after;
  self->termination.is_overlapped = self->call != NULL && self->is_operation;
  cs_hosted_enter_quietly (self, after == CS_RESOURCE_FAILED ? CS_RESOURCE_FAILED : CS_RESOURCE_OFFLINE_PENDING, owned);
  /* A module that reports progress from here on takes a while to terminate. */
  cs_hosted_reset_progress (self);
  cs_hosted_unwatch (self);
  cs_hosted_fail_role_orders (self, owned);
  cs_hosted_drop_sources (self);
  g_cancellable_cancel (self->instance.resource->cancellable);
  start_terminate_call (self);
}

void
cs_hosted_give_terminate_order (CsHosted *self, const CsOrder *order)
{
  self->termination.is_confirmed = cs_order_is_confirmed (order);
  g_atomic_int_set (&self->instance.is_left, order->config != NULL);
  cs_hosted_terminate (self, CS_RESOURCE_OFFLINE, NULL);
}

/**
 * cs_hosted_finish_terminate:
 * @self: a resource that is being terminated, and of which a call has ended
 *
 * After the last call it is down, unless its module says that something remains.
 */
void
cs_hosted_finish_terminate (CsHosted *self)
{
  g_autofree char *remains = NULL;

  if (self->call != NULL || self->termination.call != NULL)
    return;
  cs_hosted_drop_sources (self);
  if (self->termination.is_overlapped)
    {
      self->termination.is_overlapped = FALSE;
      start_terminate_call (self);
      return;
    }
  remains = cluster_resource_take_remains (self->instance.resource);
  if (remains != NULL && !self->termination.is_confirmed)
    {
      try_later (self, remains);
      return;
    }
  self->termination.is_active = FALSE;
  self->termination.is_confirmed = FALSE;
  cs_hosted_settle_migration (self);
  cs_hosted_enter (self, self->termination.after, self->message);
  cs_hosted_advance (self);
}

/**
 * cs_hosted_tick_terminate:
 * @self: a resource that is being terminated
 * @now: monotonic microseconds
 *
 * Returns: when to call it again, or %G_MAXINT64
 */
gint64
cs_hosted_tick_terminate (CsHosted *self,
                          gint64    now)
{
  if (self->termination.due != 0 && (now >= self->termination.due || self->termination.is_confirmed))
    start_terminate_call (self); /* also a last time when it is confirmed: the module may hold a lock */
  return self->termination.due != 0 ? self->termination.due : G_MAXINT64;
}
