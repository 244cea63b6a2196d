/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-process-private.h"
#include "cs-entry-points.h"
#include "cs-entry-probe.h"
#include "cs-hosted-private.h"
#include "cs-monitor-wire.h"

static gboolean
has_flag (const CsOrder *order, const char *key)
{
  gboolean is_set;

  return order->config != NULL && g_variant_lookup (order->config, key, "b", &is_set) && is_set;
}

/* The module is handed the names it was opened with; when they have changed it is opened anew. */
static gboolean
has_new_names (CsHosted *self,
               GVariant *config)
{
  ClusterResource *resource = self->instance.resource;

  return !g_str_equal (resource->name, cs_hosted_get_text (config, "Name")) || !g_str_equal (resource->group_name, cs_hosted_get_text (config, "Group"))
         || !g_str_equal (resource->node_name, cs_hosted_get_text (config, "Node"));
}

/* Of a start, or of the end of what another monitor has left. */
void
cs_hosted_take_config (CsHosted *self,
                       GVariant *config)
{
  cs_hosted_set_config (self, config);
  if (config != NULL && cs_hosted_is_stopped (self))
    cs_hosted_note_start_config (self);
  cs_hosted_apply_config (self);
}

static void
reopened_cb (CsCall   *call,
             gpointer  user_data)
{
  CsHosted *self = user_data;
  ClusterResource *old = self->instance.resource;

  cs_hosted_set_config (self, self->orders.next != NULL ? self->orders.next->config : NULL);
  self->instance.resource = cs_hosted_new_resource (self, old->id);
  g_clear_pointer (&self->instance.handed_back, g_variant_unref);
  cluster_process_forget (old);
  cluster_resource_free (old);
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

/* Returns: (nullable): why the resource cannot start; @verdict is then set */
static char *
find_start_problem (CsHosted *self, CsVerdict *verdict)
{
  const char *missing = cs_hosted_secrets_get_problem (self->secrets, verdict);

  if (missing != NULL)
    return g_strdup (missing);
  missing = cs_hosted_find_missing_property (self);
  if (missing == NULL)
    return NULL;
  *verdict = CS_VERDICT_NOT_ON_ANY_NODE;
  return g_strdup_printf (_("property '%s' must be set before the resource can come online"), missing);
}

static void
begin_online (CsHosted *self,
              CsOrder  *order)
{
  G_GNUC_UNUSED g_autoptr(CsOrder) owned = order;
  g_autofree char *problem = NULL;
  gboolean is_resume = has_flag (order, "Resume");
  CsVerdict verdict = CS_VERDICT_NONE;
  guint priority;

  self->orders.run = order->run;
  self->orders.start_rank = cs_order_lookup_priority (order, &priority) ? CS_RANK_START + priority : CS_RANK_URGENT;
  cs_hosted_take_config (self, order->config);
  if (self->state == CS_RESOURCE_ONLINE && !(is_resume && self->migration.is_unsettled))
    {
      cs_hosted_enter (self, CS_RESOURCE_ONLINE, NULL);
      cs_hosted_advance (self);
      return;
    }
  cs_hosted_forget_migration (self);
  if (is_resume)
    {
      cs_hosted_begin_resume (self, order->config);
      return;
    }
  problem = find_start_problem (self, &verdict);
  if (problem != NULL && self->instance.found == NULL)
    {
      cs_hosted_refuse_start (self, verdict, problem);
      cs_hosted_advance (self);
      return;
    }
  /* A copy that cannot be adopted must be terminated before the failure is reported. */
  g_free (self->instance.refusal);
  self->instance.refusal = g_steal_pointer (&problem);
  self->instance.refusal_result = verdict == CS_VERDICT_NOT_ON_ANY_NODE ? CLUSTER_RESOURCE_NOT_ON_ANY_NODE
                                  : verdict == CS_VERDICT_NOT_ON_THIS_NODE ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED;
  g_atomic_int_set (&self->instance.resource->was_recently_online, has_flag (order, "RecentlyOnline"));
  g_atomic_int_set (&self->instance.resource->may_overlap, has_flag (order, "MayOverlap"));
  g_atomic_int_set (&self->instance.resource->is_first_start, has_flag (order, "FirstStart"));
  cs_hosted_begin_pending (self, CS_RESOURCE_ONLINE_PENDING);
  cs_hosted_start_call (self, cs_entry_online, cs_hosted_operated);
}

static void
begin_offline (CsHosted *self,
               CsOrder  *order)
{
  g_autoptr(CsOrder) owned = order;

  self->orders.run = owned->run;
  if (self->instance.found != NULL)
    cs_hosted_take_config (self, owned->config);
  else if (cs_hosted_is_stopped (self))
    {
      cs_hosted_enter (self, CS_RESOURCE_OFFLINE, NULL);
      cs_hosted_advance (self);
      return;
    }
  cs_hosted_settle_migration (self);
  cs_hosted_unwatch (self);
  cs_hosted_begin_pending (self, CS_RESOURCE_OFFLINE_PENDING);
  cs_hosted_fail_role_orders (self, NULL);
  cs_hosted_take_clone (self, owned->config);
  cs_hosted_start_call (self, cs_entry_offline, cs_hosted_operated);
}

/* Begins the online or offline that waits. */
static void
begin_next (CsHosted *self)
{
  CsOrder *order = self->orders.next;

  if (self->state != CS_RESOURCE_ONLINE && order->config != NULL && (has_new_names (self, order->config) || self->instance.handed_back != NULL))
    {
      cs_hosted_start_call (self, cs_entry_close, reopened_cb);
      return;
    }
  self->orders.next = NULL;
  g_clear_pointer (&self->instance.found, g_variant_unref);
  if (cs_hosted_is_stopped (self) && has_flag (order, "Found"))
    self->instance.found = g_variant_ref (order->config);
  if (order->kind == CS_ORDER_ONLINE)
    begin_online (self, order);
  else
    begin_offline (self, order);
}

static void
closed_cb (CsCall   *call,
           gpointer  user_data)
{
  CsHosted *self = user_data;

  cs_hosted_release_call (self);
  self->context->closed (self, self->context->user_data);
  cs_hosted_unref (self);
}

typedef struct
{
  CsHosted *hosted;
  CsControlFunc answer;
  gpointer user_data;
  gint64 deadline;
  gint64 began_us; /* wall time */
} ControlWait;

static void
controlled_cb (CsCall   *call,
               gpointer  user_data)
{
  ControlWait *wait = user_data;
  CsHosted *self = wait->hosted;

  if (call->error != NULL)
    {
      g_autofree char *message = call->error->message;

      call->error->message = cs_hosted_secrets_scrub (self->secrets, message);
    }
  else if (call->output != NULL)
    {
      g_autoptr(GVariant) output = call->output;

      call->output = cs_hosted_secrets_scrub_reply (self->secrets, output);
    }
  if (g_str_equal (call->verb, "reload"))
    {
      cs_configuration_review_note_reload (self->context->configuration, cs_hosted_get_id (self), wait->began_us, call->error);
      self->context->report (cs_report_new (CS_REPORT_REVIEW_DUE, cs_hosted_get_id (self), 0), self->context->user_data);
    }
  wait->answer (call, wait->user_data);
  cs_hosted_call_ended (self);
  /* clusterd sends no close for a resource that was only probed. */
  if (call->run == cs_entry_probe && self->orders.run == 0 && cs_hosted_is_idle (self) && !self->orders.is_closing && !g_atomic_int_get (&self->instance.is_open))
    {
      self->orders.is_closing = TRUE;
      self->context->closed (self, self->context->user_data);
    }
  cs_hosted_unref (self);
  g_free (wait);
}

static void
start_control (CsHosted *self,
               CsCall   *control)
{
  ControlWait *wait = control->user_data;

  wait->began_us = g_get_real_time ();
  /* Whoever asked has given up: the module is not bothered. */
  if (g_get_monotonic_time () >= wait->deadline)
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("timed out because the resource was busy"));
  else if (self->state != CS_RESOURCE_ONLINE && control->table->arbitrate != NULL && g_str_equal (control->verb, "arbitrate"))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                 _("'arbitrate' could take the device away from its owner; send it to the node where the resource is online"));
  else if (control->run == cs_entry_probe && !cs_hosted_is_stopped (self) && g_variant_lookup (control->input, "Routine", "b", NULL))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("the resource has started on this node"));
  else if (g_str_equal (control->verb, CLUSTER_HAND_BACK_VERB) || (self->instance.handed_back != NULL && control->run != cs_entry_probe))
    cs_hosted_admit_hand_back (self, control);
  else if (self->state != CS_RESOURCE_ONLINE && g_str_equal (control->verb, "reload"))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("the resource is not online on this node"));
  else if (control->run == cs_entry_probe && !cs_hosted_is_stopped (self))
    control->run = g_variant_lookup (control->input, "HealthCheck", "b", NULL) ? cs_entry_probe_health : cs_entry_probe_online;
  else if (cs_hosted_is_stopped (self)) /* a termination has left it cancelled */
    cluster_resource_renew_cancellable (self->instance.resource);
  g_clear_pointer (&self->instance.checks, g_ptr_array_unref);
  if (control->run == cs_entry_probe_health)
    self->instance.checks = cs_hosted_checks_list (self);
  cs_hosted_run_call (self, control, FALSE);
}

/**
 * cs_hosted_control:
 * @self: a resource
 * @verb: what to do
 * @input: `a{sv}`
 * @timeout_ms: after that the caller is gone
 * @answer: called with the call when it is done; it may take what it needs out of it
 * @user_data: for @answer
 *
 * Calls the module's control entry point, when nothing else is under way for the resource.
 */
void
cs_hosted_control (CsHosted      *self,
                   const char    *verb,
                   GVariant      *input,
                   guint          timeout_ms,
                   CsControlFunc  answer,
                   gpointer       user_data)
{
  CsCall *call = cs_hosted_new_call (self, g_str_equal (verb, CS_WIRE_PROBE_VERB) ? cs_entry_probe : cs_entry_control, controlled_cb);
  ControlWait *wait = g_new0 (ControlWait, 1);

  wait->hosted = self;
  wait->answer = answer;
  wait->user_data = user_data;
  wait->deadline = g_get_monotonic_time () + (gint64) timeout_ms * 1000;
  call->verb = g_strdup (verb);
  call->input = g_variant_ref_sink (input);
  call->rank = call->run == cs_entry_probe ? CS_RANK_PATIENT : CS_RANK_URGENT;
  /* A deadlock ends the monitor with all its resources. A review must not cause that. */
  if (call->run == cs_entry_probe && g_variant_lookup (input, "Routine", "b", NULL))
    call->deadlock_timeout_ms = G_MAXUINT;
  call->user_data = wait;
  g_queue_push_tail (&self->orders.controls, call);
  cs_hosted_advance (self);
}

/* When maintenance ends, a resource that was handed back is treated like a copy that a probe has found. */
static void
take_back (CsHosted *self)
{
  g_autoptr(CsOrder) waiting = NULL;
  GVariantDict config;

  if (self->call != NULL || self->instance.handed_back == NULL || self->config.is_maintained
      || self->state != CS_RESOURCE_ONLINE || self->orders.is_closing)
    return;
  waiting = g_steal_pointer (&self->orders.next);
  g_variant_dict_init (&config, self->config.values);
  g_variant_dict_insert (&config, "Found", "b", TRUE);
  self->orders.next = cs_order_new (waiting != NULL ? waiting->kind : CS_ORDER_ONLINE, self->instance.resource->id,
                             waiting != NULL ? waiting->run : self->orders.run, g_variant_dict_end (&config));
  cs_hosted_enter_quietly (self, CS_RESOURCE_OFFLINE, NULL);
  cs_hosted_unwatch (self);
  cs_hosted_drop_sources (self);
}

/**
 * cs_hosted_advance:
 * @self: a resource
 *
 * Begins what waits, when nothing is under way: closing, an order, a role or migration order, a control, a check.
 */
void
cs_hosted_advance (CsHosted *self)
{
  CsCall *control;

  take_back (self);
  cs_hosted_checks_wake (self);
  /* Some role orders are answered without a call. */
  while (self->call == NULL && self->orders.next == NULL && self->role.orders.length > 0)
    cs_hosted_begin_role_order (self);
  if (self->call != NULL || self->termination.is_active || self->is_waiting)
    return;
  if (self->is_awaiting_check && !cs_hosted_is_to_stop (self))
    return;
  if (self->orders.is_closing)
    cs_hosted_start_call (self, cs_entry_close, closed_cb);
  else if (self->orders.next != NULL)
    begin_next (self);
  else if (self->migration.orders.length > 0)
    {
      cs_hosted_begin_migration_order (self);
      cs_hosted_advance (self); /* it may have been answered without a call */
    }
  else if ((control = g_queue_pop_head (&self->orders.controls)) != NULL)
    start_control (self, control);
  else if (self->state == CS_RESOURCE_ONLINE && !self->migration.is_unsettled)
    {
      if (self->watch.is_suspect && !self->config.is_maintained)
        cs_hosted_check (self, FALSE);
      else
        cs_hosted_await_check (self);
    }
}

static void
cancelled_cb (CsCall   *call,
              gpointer  user_data)
{
  cs_hosted_unref (user_data);
}

static void
request_cancel (CsHosted *self)
{
  if (self->state != CS_RESOURCE_ONLINE_PENDING && self->state != CS_RESOURCE_OFFLINE_PENDING)
    return;
  g_cancellable_cancel (self->instance.resource->cancellable);
  cs_call_pool_run (self->context->calls, cs_hosted_new_call (self, cs_entry_cancel, cancelled_cb));
}

static void
set_next (CsHosted *self,
          CsOrder  *order)
{
  cs_hosted_drop_next (self);
  if (order->kind == CS_ORDER_OFFLINE)
    cs_hosted_cancel_migration (self);
  if (order->kind == CS_ORDER_OFFLINE && self->state == CS_RESOURCE_ONLINE_PENDING)
    request_cancel (self);
  /* A failover waits neither for a probe nor for a reload. */
  if (self->call != NULL && (self->call->run == cs_entry_probe || (order->kind == CS_ORDER_OFFLINE && g_strcmp0 (self->call->verb, "reload") == 0)))
    g_cancellable_cancel (self->instance.resource->cancellable);
  self->orders.next = order;
  cs_hosted_advance (self);
}

/* An order waits for the current call, which therefore must not wait for those of a thousand other resources, or hang. */
static void
make_way (CsHosted *self, CsOrderKind kind)
{
  if (kind != CS_ORDER_UPDATE)
    cs_hosted_checks_give_way (self);
  cs_hosted_checks_wake (self);
  if (self->call != NULL && self->call->run == cs_entry_probe)
    cs_call_pool_set_limit (self->context->calls, self->call, self->config.deadlock_timeout_ms);
  if (self->call != NULL)
    cs_call_pool_hurry (self->context->calls, self->call);
  cs_hosted_wake_at (self, g_get_monotonic_time ());
}

/**
 * cs_hosted_give:
 * @self: a resource
 * @order: (transfer full): an order for it
 *
 * Obeys: at once where that may run beside anything, else when nothing is under way. A newer online or offline replaces one that waits.
 */
void
cs_hosted_give (CsHosted *self,
                CsOrder  *order)
{
  g_autoptr(CsOrder) owned = order;

  make_way (self, order->kind);
  switch (order->kind)
    {
    case CS_ORDER_ONLINE:
    case CS_ORDER_OFFLINE:
      set_next (self, g_steal_pointer (&owned));
      return;

    case CS_ORDER_TERMINATE:
      cs_hosted_drop_next (self);
      self->orders.run = order->run;
      if (order->config != NULL && cs_hosted_is_stopped (self) && !self->termination.is_active)
        cs_hosted_take_config (self, order->config);
      cs_hosted_give_terminate_order (self, order);
      return;

    case CS_ORDER_CANCEL:
      request_cancel (self);
      return;

    case CS_ORDER_UPDATE:
      cs_hosted_set_config (self, order->config);
      cs_hosted_apply_config (self);
      return;

    case CS_ORDER_CLOSE:
      cs_hosted_drop_next (self);
      self->orders.is_closing = TRUE;
      cs_hosted_cancel_migration (self);
      if (!cs_hosted_is_stopped (self) || self->migration.is_unsettled)
        cs_hosted_terminate (self, CS_RESOURCE_OFFLINE, NULL);
      cs_hosted_advance (self);
      return;

    case CS_ORDER_PROMOTE:
    case CS_ORDER_DEMOTE:
    case CS_ORDER_NOTIFY:
      cs_hosted_give_role_order (self, g_steal_pointer (&owned));
      return;

    case CS_ORDER_MIGRATE_PREPARE:
    case CS_ORDER_MIGRATE_TO:
    case CS_ORDER_MIGRATE_SETTLE:
      cs_hosted_give_migration_order (self, g_steal_pointer (&owned));
      return;

    case CS_ORDER_PROBE: /* goes to cs_hosted_probe() */
      g_return_if_reached ();
    }
}

/**
 * cs_hosted_abandon:
 * @self: a resource
 * @why: for the clusterd that comes back
 *
 * Stops the resource at once though nobody ordered it, and forgets what was ordered.
 */
void
cs_hosted_abandon (CsHosted   *self,
                   const char *why)
{
  cs_hosted_drop_next (self);
  cs_hosted_cancel_migration (self);
  if (!cs_hosted_is_stopped (self) || self->migration.is_unsettled)
    cs_hosted_terminate (self, CS_RESOURCE_OFFLINE, why);
}

/* Forgets the online or offline order that waits. */
void
cs_hosted_drop_next (CsHosted *self)
{
  g_clear_pointer (&self->orders.next, cs_order_free);
}
