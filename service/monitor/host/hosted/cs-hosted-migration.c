/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-entry-migration.h"
#include "cs-hosted-private.h"

/*
 * Migration orders of a hosted resource. They wait in a queue and run one at a time. An order is answered only when
 * its call has returned, so that no answer is overtaken by a transfer that is still under way.
 */

#define PROGRESS_INTERVAL_US 250000

static_assert ((int) CS_COPY_ABSENT == (int) CLUSTER_COPY_ABSENT);
static_assert ((int) CS_COPY_RUNNING == (int) CLUSTER_COPY_RUNNING);
static_assert ((int) CS_COPY_PAUSED == (int) CLUSTER_COPY_PAUSED);
static_assert ((int) CS_COPY_DEPARTED == (int) CLUSTER_COPY_DEPARTED);

static void returned_cb (CsCall *call, gpointer user_data);

/* @order: (transfer full); @problem: (nullable): why it failed */
static void
answer (CsHosted *self, CsOrder *order, CsCopyState copy, const char *problem)
{
  CsReport *report = cs_report_new (CS_REPORT_MIGRATION_ANSWERED, order->resource_id, order->run);

  report->state = self->state;
  report->copy = copy;
  report->succeeded = problem == NULL;
  report->message = cs_hosted_secrets_scrub (self->secrets, problem);
  self->context->report (report, self->context->user_data);
  cs_order_free (order);
}

/* Returns: what is known without asking the module */
static CsCopyState
get_known_copy (CsHosted *self)
{
  if (self->migration.has_departed)
    return CS_COPY_DEPARTED;
  return self->state == CS_RESOURCE_ONLINE && !self->migration.is_unsettled ? CS_COPY_RUNNING : CS_COPY_UNKNOWN;
}

static void
start_call (CsHosted *self, void (*run) (CsCall *call), GVariant *config)
{
  CsCall *call = cs_hosted_new_call (self, run, returned_cb);

  self->migration.deadline = g_get_monotonic_time () + (gint64) self->config.pending_timeout_ms * 1000;
  self->migration.is_unsettled = TRUE;
  cs_hosted_reset_progress (self);
  g_atomic_int_set (&self->instance.resource->migration_percent, 0);
  g_cancellable_reset (self->instance.resource->cancellable);
  call->input = g_variant_ref (config);
  cs_hosted_wake_at (self, self->migration.deadline);
  cs_hosted_run_call (self, call, TRUE);
}

static void
take_copy (CsHosted *self, CsCopyState copy)
{
  g_cancellable_reset (self->instance.resource->cancellable); /* the checks use it too */
  if (self->state != CS_RESOURCE_ONLINE)
    self->migration.is_unsettled = copy != CS_COPY_ABSENT && copy != CS_COPY_DEPARTED;
  else if (copy == CS_COPY_RUNNING)
    {
      /* A check replaces the failures that the module signaled during the migration. */
      self->migration.is_unsettled = FALSE;
      cs_hosted_forget_events (self);
      cs_hosted_suspect (self);
    }
}

static void
finish (CsHosted *self, const CsCall *call)
{
  g_autofree char *problem = g_steal_pointer (&self->migration.problem);
  CsCopyState copy = (CsCopyState) call->copy;
  gboolean has_succeeded;

  if (call->run == cs_entry_migrate_to && call->error == NULL)
    copy = CS_COPY_DEPARTED;
  if (call->run == cs_entry_migrate_prepare && call->error != NULL)
    copy = CS_COPY_ABSENT;
  has_succeeded = copy == CS_COPY_DEPARTED
                  || (call->run == cs_entry_migrate_prepare && call->error == NULL && !self->termination.is_active);
  self->migration.has_departed = copy == CS_COPY_DEPARTED;
  if (self->termination.is_active)
    copy = get_known_copy (self);
  else
    take_copy (self, copy);
  if (self->migration.order != NULL)
    answer (self, g_steal_pointer (&self->migration.order), copy, has_succeeded ? NULL : problem);
  cs_hosted_call_ended (self);
}

static void
returned_cb (CsCall *call, gpointer user_data)
{
  CsHosted *self = user_data;

  self->migration.deadline = 0;
  self->migration.is_progress_due = FALSE;
  if (call->error != NULL && self->migration.problem == NULL)
    self->migration.problem = g_strdup (call->error->message);
  if (call->run == cs_entry_migrate_to && call->error != NULL && !self->termination.is_active)
    start_call (self, cs_entry_migrate_settle, call->input);
  else
    finish (self, call);
  cs_hosted_unref (self);
}

/* The target would look for the copy by the new value. */
static const char *
find_changed_property (CsHosted *self, GVariant *config)
{
  g_autoptr (GVariant) wanted = g_variant_lookup_value (config, "Private", G_VARIANT_TYPE_VARDICT);

  if (wanted == NULL || self->config.started == NULL)
    return NULL;
  for (const ClusterPropertySpec *spec = self->instance.table->properties; spec != NULL && spec->name != NULL; spec++)
    {
      g_autoptr (GVariant) before = g_variant_lookup_value (self->config.started, spec->name, NULL);
      g_autoptr (GVariant) after = g_variant_lookup_value (wanted, spec->name, NULL);

      if ((spec->flags & CLUSTER_PROPERTY_RESTART) != 0 && before != NULL
          && (after == NULL || !g_variant_equal (before, after)))
        return spec->name;
    }
  return NULL;
}

/* Returns: (nullable): why a prepare or transfer order cannot begin */
static char *
find_problem (CsHosted *self, const CsOrder *order)
{
  const char *changed;
  CsVerdict verdict;

  if (self->instance.table->migrate_to == NULL)
    return g_strdup (_ ("the resource's module on this node does not support live migration"));
  if (order->kind == CS_ORDER_MIGRATE_PREPARE)
    return g_strdup (self->state == CS_RESOURCE_ONLINE ? _ ("the resource is already online on the target")
                                                       : cs_hosted_secrets_get_problem (self->secrets, &verdict));
  if (get_known_copy (self) != CS_COPY_RUNNING)
    return g_strdup (_ ("the resource is not online"));
  changed = find_changed_property (self, order->config);
  if (changed == NULL)
    return NULL;
  return g_strdup_printf (
    _ ("property '%s' was changed and needs a restart; undo the change, or move the group with --cold"), changed);
}

/* Begins the first waiting migration order of a resource that has nothing under way. */
void
cs_hosted_begin_migration_order (CsHosted *self)
{
  CsOrder *order = g_queue_pop_head (&self->migration.orders);
  gboolean is_settle = order->kind == CS_ORDER_MIGRATE_SETTLE;
  g_autofree char *problem = NULL;

  if (self->state != CS_RESOURCE_ONLINE)
    cs_hosted_take_config (self, order->config);
  if (order->kind == CS_ORDER_MIGRATE_PREPARE && self->state != CS_RESOURCE_ONLINE)
    self->migration.has_departed = FALSE;
  if (!is_settle)
    problem = find_problem (self, order);
  if (problem != NULL || (is_settle && get_known_copy (self) != CS_COPY_UNKNOWN))
    answer (self, order, get_known_copy (self), problem);
  else if (self->instance.table->migrate_to == NULL)
    answer (self, order, CS_COPY_ABSENT, NULL);
  else
    {
      self->migration.order = order;
      if (is_settle)
        start_call (self, cs_entry_migrate_settle, order->config);
      else
        start_call (self, order->kind == CS_ORDER_MIGRATE_TO ? cs_entry_migrate_to : cs_entry_migrate_prepare,
                    order->config);
    }
}

static void
cancel_call (CsHosted *self, const char *why)
{
  if (self->migration.problem == NULL)
    self->migration.problem = g_strdup (why);
  self->migration.deadline = 0;
  g_cancellable_cancel (self->instance.resource->cancellable);
}

/* Fails the waiting migration orders, and asks a preparation or a transfer to return. */
void
cs_hosted_cancel_migration (CsHosted *self)
{
  const char *why = _ ("the migration was canceled");
  CsOrder *order;

  if (self->migration.deadline != 0 && self->call->run != cs_entry_migrate_settle)
    cancel_call (self, why);
  while ((order = g_queue_pop_head (&self->migration.orders)) != NULL)
    answer (self, order, CS_COPY_UNKNOWN, why);
}

/* @order: (transfer full) */
void
cs_hosted_give_migration_order (CsHosted *self, CsOrder *order)
{
  if (self->orders.is_closing || order->config == NULL)
    {
      answer (self, order, CS_COPY_UNKNOWN, _ ("the resource is being stopped"));
      return;
    }
  if (order->kind == CS_ORDER_MIGRATE_SETTLE)
    cs_hosted_cancel_migration (self);
  g_queue_push_tail (&self->migration.orders, order);
  cs_hosted_advance (self);
}

/* The clusterd that gave the orders is gone, and the next one reuses their run numbers. A running call goes on. */
void
cs_hosted_forget_migration_orders (CsHosted *self)
{
  g_clear_pointer (&self->migration.order, cs_order_free);
  g_queue_clear_full (&self->migration.orders, (GDestroyNotify) cs_order_free);
  /* Progress without an order tells the next clusterd that this monitor is not idle. */
  self->migration.is_progress_due = self->migration.is_unsettled;
  self->migration.progress_told = 0;
}

/* A stop or a termination ends any copy that a migration has left here. */
void
cs_hosted_settle_migration (CsHosted *self)
{
  self->migration.is_unsettled = FALSE;
}

/* A start begins, so the outcome of the last migration no longer holds. */
void
cs_hosted_forget_migration (CsHosted *self)
{
  self->migration.is_unsettled = self->migration.has_departed = FALSE;
}

/* The module has reported a higher checkpoint during a migration call. */
void
cs_hosted_take_migration_progress (CsHosted *self, gint64 now)
{
  self->migration.deadline = now + (gint64) self->config.pending_timeout_ms * 1000;
  self->migration.is_progress_due |= self->call->run == cs_entry_migrate_to;
  cs_call_touch (self->call);
  cs_hosted_wake_at (self, self->migration.progress_told + PROGRESS_INTERVAL_US);
}

static void
report_progress (CsHosted *self)
{
  CsReport *report = cs_report_new (CS_REPORT_MIGRATION_PROGRESS, self->instance.resource->id,
                                    self->migration.order != NULL ? self->migration.order->run : 0);
  g_autofree char *progress = cs_hosted_dup_progress (self);

  report->state = self->state;
  report->checkpoint = (guint) g_atomic_int_get (&self->instance.resource->migration_percent);
  report->message = cs_hosted_secrets_scrub (self->secrets, progress);
  self->context->report (report, self->context->user_data);
}

/* Reports progress, and cancels a call that makes none. Returns: when to call it again, or %G_MAXINT64 */
gint64
cs_hosted_tick_migration (CsHosted *self, gint64 now)
{
  gint64 progress_at = self->migration.progress_told + PROGRESS_INTERVAL_US;

  if (self->migration.is_progress_due && now >= progress_at)
    {
      self->migration.is_progress_due = FALSE;
      self->migration.progress_told = now;
      report_progress (self);
    }
  if (self->migration.deadline != 0 && now >= self->migration.deadline)
    {
      g_autofree char *why =
        g_strdup_printf (_ ("no progress for %u ms (PendingTimeoutMs)"), self->config.pending_timeout_ms);

      cancel_call (self, why);
    }
  return MIN (self->migration.deadline != 0 ? self->migration.deadline : G_MAXINT64,
              self->migration.is_progress_due ? progress_at : G_MAXINT64);
}

/* Begins an online order with the key Resume. */
void
cs_hosted_begin_resume (CsHosted *self, GVariant *config)
{
  CsCall *call;

  cs_hosted_unwatch (self);
  cs_hosted_drop_sources (self);
  cs_hosted_begin_pending (self, CS_RESOURCE_ONLINE_PENDING);
  if (self->instance.table->migrate_from == NULL)
    {
      cs_hosted_terminate (self, CS_RESOURCE_FAILED,
                           _ ("the resource's module on this node does not support live migration"));
      return;
    }
  call = cs_hosted_new_call (self, cs_entry_migrate_from, cs_hosted_operated);
  call->input = g_variant_ref (config);
  cs_hosted_run_call (self, call, TRUE);
}
