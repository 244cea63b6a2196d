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

  self->terminate_call = NULL;
  cs_hosted_finish_terminate (self);
  cs_hosted_unref (self);
}

static void
start_terminate_call (CsHosted *self)
{
  self->terminate_due = 0;
  self->terminate_call = cs_hosted_new_call (self, cs_entry_terminate, terminated_cb);
  cs_call_pool_run (self->context->calls, self->terminate_call);
}

/* It is told each time: there may be another clusterd by now. */
static void
try_later (CsHosted   *self,
           const char *remains)
{
  gint64 now = g_get_monotonic_time (), taken = now - self->terminate_began;
  CsReport *report;

  self->terminate_due = now + CLAMP (taken / 4, FIRST_PAUSE_US, LAST_PAUSE_US);
  cs_hosted_wake_at (self, self->terminate_due);
  if (taken < TELL_REMAINS_US)
    return;
  cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, "%s", remains);
  report = cs_report_new (CS_REPORT_STATE, self->instance.resource->id, self->run);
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
  char *owned = g_strdup (message);

  cs_hosted_cancel_migration (self);
  if (self->is_terminating)
    {
      /* Offline is what the engine ordered; failed is what this monitor found. */
      if (after == CS_RESOURCE_OFFLINE)
        self->after_terminate = after;
      g_free (owned);
      return;
    }
  self->is_terminating = TRUE;
  self->terminate_began = g_get_monotonic_time ();
  self->after_terminate = after;
  self->is_waiting = FALSE;
  self->is_overlapped = self->call != NULL && self->is_operation;
  g_free (self->message);
  self->message = owned;
  self->state = after == CS_RESOURCE_FAILED ? CS_RESOURCE_FAILED : CS_RESOURCE_OFFLINE_PENDING;
  /* A module that reports progress from here on takes a while to terminate. */
  g_mutex_lock (&self->lock);
  self->checkpoint = self->new_checkpoint = 0;
  g_mutex_unlock (&self->lock);
  cs_hosted_unwatch (self);
  cs_hosted_fail_role_orders (self, owned);
  cs_hosted_drop_sources (self);
  g_cancellable_cancel (self->instance.resource->cancellable);
  start_terminate_call (self);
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
  g_autofree char *message = NULL, *remains = NULL;

  if (self->call != NULL || self->terminate_call != NULL)
    return;
  cs_hosted_drop_sources (self);
  if (self->is_overlapped)
    {
      self->is_overlapped = FALSE;
      start_terminate_call (self);
      return;
    }
  remains = cluster_resource_take_remains (self->instance.resource);
  if (remains != NULL && !self->is_confirmed)
    {
      try_later (self, remains);
      return;
    }
  self->is_terminating = FALSE;
  self->is_confirmed = FALSE;
  self->migration.is_unsettled = FALSE;
  message = g_steal_pointer (&self->message);
  cs_hosted_enter (self, self->after_terminate, message);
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
  if (self->terminate_due != 0 && (now >= self->terminate_due || self->is_confirmed))
    start_terminate_call (self); /* also a last time when it is confirmed: the module may hold a lock */
  return self->terminate_due != 0 ? self->terminate_due : G_MAXINT64;
}
