/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-entry-points.h"
#include "cs-hosted-private.h"

/* A pending operation that takes no longer is told by its outcome alone: a thousand quick resources are a thousand messages, not two. */
#define TELL_PENDING_US 50000
/* Checkpoints are for people: a module that reports more often is heard this often. */
#define CHECKPOINT_US 100000
/* Checks that are due at about the same time are made in one turn: within so much, or a sixtieth of their interval. A turn costs more
 * than a check when a thousand modules' sources are polled. */
#define CHECK_QUANTUM_US 100000
#define CHECK_QUANTUM_MAX_US 1000000

static gint64
round_up (gint64 time,
          guint  interval_ms)
{
  gint64 quantum = CLAMP ((gint64) interval_ms * 1000 / 60, CHECK_QUANTUM_US, CHECK_QUANTUM_MAX_US);

  return (time / quantum + 1) * quantum;
}

static gint64
next_thorough (CsHosted *self,
               gint64    now,
               gdouble   part)
{
  guint interval_ms = (guint) g_atomic_int_get (&self->instance.resource->check_interval_ms);

  if (interval_ms == 0)
    interval_ms = self->config.is_alive_ms;
  return round_up (now + (gint64) (interval_ms * 1000.0 * part), interval_ms);
}

static gint64
next_quick (CsHosted *self,
            gint64    time)
{
  if (self->instance.table->looks_alive == NULL || self->events.has_source)
    return G_MAXINT64;
  return round_up (time, self->config.looks_alive_ms);
}

/* The first checks are spread over their interval, so that resources that came online together are not checked together for ever. */
static void
schedule_checks (CsHosted *self)
{
  gint64 now = g_get_monotonic_time ();
  gdouble part = g_random_double_range (0.2, 1.0);

  self->watch.looks_alive_due = next_quick (self, now + (gint64) (self->config.looks_alive_ms * 1000.0 * part));
  self->watch.is_alive_due = next_thorough (self, now, part);
  cs_hosted_await_check (self);
}

/**
 * cs_hosted_apply_config:
 * @self: a resource whose configuration has changed
 *
 * Takes intervals, limits and the private properties that need no restart from it. A resource that leaves maintenance is checked at once.
 */
void
cs_hosted_apply_config (CsHosted *self)
{
  gboolean was_maintained = self->config.is_maintained;

  cs_hosted_read_config (self);
  if (self->config.is_server)
    cs_hosted_wake_at (self, g_get_monotonic_time ());
  if ((self->state == CS_RESOURCE_ONLINE && !self->termination.is_active) || self->checks != NULL)
    cs_hosted_checks_configure (self);
  if (self->state != CS_RESOURCE_ONLINE || self->termination.is_active)
    return;
  if (was_maintained && !self->config.is_maintained)
    cs_hosted_suspect (self);
  schedule_checks (self);
  cs_hosted_advance (self);
}

/* Sets the alarm for the next check. A start is confirmed in a lull, because the starts that depend on it come first. */
void
cs_hosted_await_check (CsHosted *self)
{
  cs_hosted_wake_at (self, MIN (self->watch.looks_alive_due, self->watch.is_alive_due));
  if (self->watch.is_unconfirmed)
    cs_alarms_set_for_lull (self->context->alarms, &self->watch.alarm);
}

/* Begins to check a resource that has come online. */
void
cs_hosted_watch (CsHosted *self)
{
  self->watch.is_unconfirmed = (self->instance.table->flags & CLUSTER_RESOURCE_FLAG_CONFIRM) != 0;
  schedule_checks (self);
}

/* Asks for a thorough check as soon as nothing else is under way. */
void
cs_hosted_suspect (CsHosted *self)
{
  self->watch.is_suspect = TRUE;
}

/**
 * cs_hosted_unwatch:
 * @self: a resource that leaves the state it was in
 *
 * Ends checks and limits.
 */
void
cs_hosted_unwatch (CsHosted *self)
{
  cs_hosted_checks_end (self);
  self->watch.looks_alive_due = 0;
  self->watch.is_alive_due = 0;
  self->watch.pending_deadline = 0;
  self->watch.is_suspect = FALSE;
}

void
cs_hosted_clear_watch (CsHosted *self)
{
  cs_hosted_unwatch (self);
  cs_alarms_clear (self->context->alarms, &self->watch.alarm);
}

/* Starts the time limit of a start or a stop. */
void
cs_hosted_watch_pending (CsHosted *self)
{
  self->watch.began = g_get_monotonic_time ();
  self->watch.is_pending_told = FALSE;
  self->watch.is_checkpoint_due = FALSE;
  cs_hosted_extend_pending (self, self->watch.began);
  cs_hosted_wake_at (self, MIN (self->watch.pending_deadline, self->watch.began + TELL_PENDING_US));
}

void
cs_hosted_extend_pending (CsHosted *self, gint64 now)
{
  self->watch.pending_deadline = now + (gint64) self->config.pending_timeout_ms * 1000;
}

void
cs_hosted_end_pending (CsHosted *self)
{
  self->watch.pending_deadline = 0;
}

/* The module has reported a higher checkpoint during a start or a stop. */
void
cs_hosted_take_pending_progress (CsHosted *self, gint64 now)
{
  cs_hosted_extend_pending (self, now);
  self->watch.is_checkpoint_due = TRUE;
  if (self->call != NULL)
    cs_call_touch (self->call);
  cs_hosted_wake_at (self, now);
}

/* A start or stop begins when its call gets a thread. The wait for one does not count against PendingTimeoutMs. */
void
cs_hosted_excuse_wait (CsHosted *self)
{
  if (self->watch.pending_deadline == 0 || !self->is_operation)
    return;
  self->watch.began = cs_call_get_began (self->call);
  self->watch.pending_deadline = MAX (self->watch.pending_deadline, self->watch.began + (gint64) self->config.pending_timeout_ms * 1000);
}

static void
checked_cb (CsCall   *call,
            gpointer  user_data)
{
  CsHosted *self = user_data;

  cs_hosted_release_call (self);
  if (self->watch.is_unconfirmed && call->is_alive)
    cluster_resource_log (self->instance.resource, G_LOG_LEVEL_INFO, _("'%s' passed its first health check"), self->instance.resource->name);
  self->watch.is_unconfirmed = FALSE;
  /* An offline that waits is as good as what a failure would bring. */
  if (!call->is_alive && self->state == CS_RESOURCE_ONLINE && !self->termination.is_active && self->orders.next == NULL && !self->orders.is_closing)
    cs_hosted_fail (self, call->error->message);
  else if (call->role != CLUSTER_ROLE_NONE && self->state == CS_RESOURCE_ONLINE && !self->termination.is_active)
    cs_hosted_report (self, CS_REPORT_STATE, self->message);
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

/**
 * cs_hosted_check:
 * @self: a resource that is online, with no call under way
 * @is_quick: looks_alive first
 *
 * Asks its module whether it is alive.
 */
void
cs_hosted_check (CsHosted *self,
                 gboolean  is_quick)
{
  gint64 now = g_get_monotonic_time ();
  guint rank = self->watch.is_suspect ? CS_RANK_URGENT : CS_RANK_PATIENT;
  CsCall *call;

  self->watch.is_suspect = FALSE;
  self->watch.looks_alive_due = next_quick (self, now + (gint64) self->config.looks_alive_ms * 1000);
  /* What is confirmed together keeps the time that it was spread to. */
  if (!is_quick && (!self->watch.is_unconfirmed || now >= self->watch.is_alive_due))
    self->watch.is_alive_due = next_thorough (self, now, 1.0);
  call = cs_hosted_new_call (self, cs_entry_check, checked_cb);
  call->accepts_role = cs_hosted_get_role (self) != CS_ROLE_NONE && g_variant_lookup (self->config.values, "AcceptRole", "b", NULL);
  call->is_quick = is_quick;
  call->rank = rank;
  cs_hosted_run_call (self, call, FALSE);
}

static gint64
tick_pending (CsHosted *self,
              gint64    now)
{
  cs_hosted_excuse_wait (self);
  if (now >= self->watch.pending_deadline && self->is_awaiting_check)
    {
      cs_hosted_checks_time_out (self);
      return G_MAXINT64;
    }
  if (now >= self->watch.pending_deadline)
    {
      gboolean is_online = self->state == CS_RESOURCE_ONLINE_PENDING;
      g_autofree char *message = g_strdup_printf (is_online ? _("the start timed out: no progress for %u ms (PendingTimeoutMs)")
                                                            : _("the stop timed out: no progress for %u ms (PendingTimeoutMs); the resource was terminated"),
                                                  self->config.pending_timeout_ms);

      cs_hosted_terminate (self, is_online ? CS_RESOURCE_FAILED : CS_RESOURCE_OFFLINE, message);
      return G_MAXINT64;
    }
  if (!self->watch.is_pending_told && now < self->watch.began + TELL_PENDING_US)
    return MIN (self->watch.pending_deadline, self->watch.began + TELL_PENDING_US);
  if (!self->watch.is_pending_told)
    {
      self->watch.is_pending_told = TRUE;
      cs_hosted_report (self, CS_REPORT_STATE, NULL);
    }
  if (self->watch.is_checkpoint_due && now >= self->watch.checkpoint_told + CHECKPOINT_US)
    {
      g_autofree char *progress = cs_hosted_dup_progress (self);

      self->watch.is_checkpoint_due = FALSE;
      self->watch.checkpoint_told = now;
      cs_hosted_report (self, CS_REPORT_CHECKPOINT, progress);
    }
  return self->watch.is_checkpoint_due ? MIN (self->watch.pending_deadline, self->watch.checkpoint_told + CHECKPOINT_US) : self->watch.pending_deadline;
}

/**
 * cs_hosted_repeat:
 * @self: a resource
 *
 * There is a new clusterd, which may not have what the one before was told.
 */
void
cs_hosted_repeat (CsHosted *self)
{
  g_autoptr(GVariant) health = cluster_resource_dup_health (self->instance.resource);

  cs_hosted_checks_repeat (self);
  cs_hosted_wake_at (self, g_get_monotonic_time ());
  if (health != NULL)
    cs_hosted_report_health (self->instance.resource);
  cs_hosted_forget_role_orders (self);
  cs_hosted_forget_migration_orders (self);
}

static void
tick_checks (CsHosted *self,
             gint64    now)
{
  gboolean is_confirmation_due = self->watch.is_unconfirmed && now >= cs_alarms_get_lull (self->context->alarms);

  if (self->state != CS_RESOURCE_ONLINE || self->config.is_maintained || self->migration.is_unsettled || self->call != NULL || self->orders.next != NULL)
    return;
  if (is_confirmation_due || now >= MIN (self->watch.looks_alive_due, self->watch.is_alive_due))
    cs_hosted_check (self, now < self->watch.is_alive_due && !self->watch.is_unconfirmed);
  else
    cs_hosted_await_check (self);
}

/* Does what is due: checks and timeouts. */
static void
tick_cb (gpointer user_data,
         gint64   now)
{
  CsHosted *self = user_data;

  cs_hosted_wake_at (self, cs_hosted_tick_freeze (self, now));
  cs_hosted_wake_at (self, cs_hosted_tick_role (self, now));
  cs_hosted_wake_at (self, cs_hosted_tick_migration (self, now));
  if (self->termination.is_active)
    cs_hosted_wake_at (self, cs_hosted_tick_terminate (self, now));
  else if (self->watch.pending_deadline != 0)
    cs_hosted_wake_at (self, tick_pending (self, now));
  else if (!self->freeze.is_frozen)
    tick_checks (self, now);
}

/* Examines the resource's timeouts and checks at @time (monotonic microseconds) or earlier. %G_MAXINT64 means never. */
void
cs_hosted_wake_at (CsHosted *self,
                   gint64    time)
{
  self->watch.alarm.ring = tick_cb;
  self->watch.alarm.user_data = self;
  cs_alarms_set (self->context->alarms, &self->watch.alarm, time);
}

/* An offline resource gets no updates, so a control command brings the current configuration. */
void
cs_hosted_refresh (CsHosted *self,
                   GVariant *config)
{
  if (self->state == CS_RESOURCE_OFFLINE && self->call == NULL && self->orders.next == NULL && g_variant_n_children (config) > 0)
    cs_hosted_take_config (self, config);
}
