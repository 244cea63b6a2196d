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
is_stopped (CsHosted *self)
{
  return self->state == CS_RESOURCE_OFFLINE || self->state == CS_RESOURCE_FAILED;
}

static gboolean
has_flag (const CsOrder *order, const char *key)
{
  gboolean is_set;

  return order->config != NULL && g_variant_lookup (order->config, key, "b", &is_set) && is_set;
}

static const char *
find_missing_property (CsHosted *self)
{
  for (const ClusterPropertySpec *spec = self->instance.table->properties; spec != NULL && spec->name != NULL; spec++)
    {
      g_autoptr(GVariant) value = cluster_resource_get_property (self->instance.resource, spec->name);

      if ((spec->flags & CLUSTER_PROPERTY_REQUIRED) == 0)
        continue;
      if (value == NULL || (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && g_variant_get_string (value, NULL)[0] == '\0'))
        return spec->name;
    }
  return NULL;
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

static void
set_config (CsHosted *self,
            GVariant *config)
{
  if (config == NULL)
    return;
  g_variant_ref (config);
  g_clear_pointer (&self->config, g_variant_unref);
  self->config = config;
}

/* Of a start, or of the end of what another monitor has left. */
void
cs_hosted_take_config (CsHosted *self,
                       GVariant *config)
{
  set_config (self, config);
  if (config != NULL && is_stopped (self))
    {
      g_clear_pointer (&self->instance.resource->mount_points, g_strfreev);
      g_variant_lookup (config, "GroupMounts", "^as", &self->instance.resource->mount_points);
      g_clear_pointer (&self->started, g_variant_unref);
      self->started = g_variant_lookup_value (config, "Started", G_VARIANT_TYPE_VARDICT);
      g_atomic_int_set (&self->instance.resource->was_started, self->started != NULL);
      if (self->started == NULL)
        self->started = g_variant_lookup_value (config, "Private", G_VARIANT_TYPE_VARDICT);
    }
  cs_hosted_apply_config (self);
}

static void
reopened_cb (CsCall   *call,
             gpointer  user_data)
{
  CsHosted *self = user_data;
  ClusterResource *old = self->instance.resource;

  set_config (self, self->next != NULL ? self->next->config : NULL);
  self->instance.resource = cs_hosted_new_resource (self, old->id);
  g_clear_pointer (&self->instance.handed_back, g_variant_unref);
  cluster_process_forget (old);
  cluster_resource_free (old);
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

/* Returns: (nullable): why the resource cannot start; the verdict is then set */
static char *
find_start_problem (CsHosted *self)
{
  const char *missing = cs_hosted_secrets_get_problem (self->secrets, &self->verdict);

  if (missing != NULL)
    return g_strdup (missing);
  missing = find_missing_property (self);
  if (missing == NULL)
    return NULL;
  self->verdict = CS_VERDICT_NOT_ON_ANY_NODE;
  return g_strdup_printf (_("property '%s' must be set before the resource can come online"), missing);
}

static void
begin_online (CsHosted *self,
              CsOrder  *order)
{
  G_GNUC_UNUSED g_autoptr(CsOrder) owned = order;
  g_autofree char *problem = NULL;
  gboolean is_resume = has_flag (order, "Resume");
  guint priority;

  self->run = order->run;
  self->start_rank = cs_order_lookup_priority (order, &priority) ? CS_RANK_START + priority : CS_RANK_URGENT;
  cs_hosted_take_config (self, order->config);
  if (self->state == CS_RESOURCE_ONLINE && !(is_resume && self->migration.is_unsettled))
    {
      cs_hosted_enter (self, CS_RESOURCE_ONLINE, NULL);
      cs_hosted_advance (self);
      return;
    }
  self->migration.is_unsettled = self->migration.has_departed = FALSE;
  if (is_resume)
    {
      cs_hosted_begin_resume (self, order->config);
      return;
    }
  problem = find_start_problem (self);
  if (problem != NULL && self->instance.found == NULL)
    {
      cs_hosted_enter (self, CS_RESOURCE_FAILED, problem);
      cs_hosted_advance (self);
      return;
    }
  /* A copy that cannot be adopted must be terminated before the failure is reported. */
  g_free (self->instance.refusal);
  self->instance.refusal = g_steal_pointer (&problem);
  self->instance.refusal_result = self->verdict == CS_VERDICT_NOT_ON_ANY_NODE ? CLUSTER_RESOURCE_NOT_ON_ANY_NODE
                                  : self->verdict == CS_VERDICT_NOT_ON_THIS_NODE ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED;
  g_atomic_int_set (&self->instance.resource->was_recently_online, has_flag (order, "RecentlyOnline"));
  g_atomic_int_set (&self->instance.resource->may_overlap, has_flag (order, "MayOverlap"));
  g_atomic_int_set (&self->instance.resource->is_first_start, has_flag (order, "FirstStart"));
  self->state = CS_RESOURCE_ONLINE_PENDING;
  cs_hosted_begin_pending (self);
  cs_hosted_start_call (self, cs_entry_online, cs_hosted_operated);
}

static void
begin_offline (CsHosted *self,
               CsOrder  *order)
{
  g_autoptr(CsOrder) owned = order;

  self->run = owned->run;
  if (self->instance.found != NULL)
    cs_hosted_take_config (self, owned->config);
  else if (is_stopped (self))
    {
      cs_hosted_enter (self, CS_RESOURCE_OFFLINE, NULL);
      cs_hosted_advance (self);
      return;
    }
  self->state = CS_RESOURCE_OFFLINE_PENDING;
  self->migration.is_unsettled = FALSE;
  cs_hosted_unwatch (self);
  cs_hosted_fail_role_orders (self, NULL);
  cs_hosted_take_clone (self, owned->config);
  cs_hosted_begin_pending (self);
  cs_hosted_start_call (self, cs_entry_offline, cs_hosted_operated);
}

/* Begins the online or offline that waits. */
static void
begin_next (CsHosted *self)
{
  CsOrder *order = self->next;

  if (self->state != CS_RESOURCE_ONLINE && order->config != NULL && (has_new_names (self, order->config) || self->instance.handed_back != NULL))
    {
      cs_hosted_start_call (self, cs_entry_close, reopened_cb);
      return;
    }
  self->next = NULL;
  g_clear_pointer (&self->instance.found, g_variant_unref);
  if (is_stopped (self) && has_flag (order, "Found"))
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

  self->call = NULL;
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
  if (call->run == cs_entry_probe && self->run == 0 && cs_hosted_is_idle (self) && !self->is_closing && !g_atomic_int_get (&self->instance.is_open))
    {
      self->is_closing = TRUE;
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

  self->call = control;
  wait->began_us = g_get_real_time ();
  /* Whoever asked has given up: the module is not bothered. */
  if (g_get_monotonic_time () >= wait->deadline)
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("timed out because the resource was busy"));
  else if (self->state != CS_RESOURCE_ONLINE && control->table->arbitrate != NULL && g_str_equal (control->verb, "arbitrate"))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                 _("'arbitrate' could take the device away from its owner; send it to the node where the resource is online"));
  else if (control->run == cs_entry_probe && !is_stopped (self) && g_variant_lookup (control->input, "Routine", "b", NULL))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("the resource has started on this node"));
  else if (g_str_equal (control->verb, CLUSTER_HAND_BACK_VERB) || (self->instance.handed_back != NULL && control->run != cs_entry_probe))
    cs_hosted_admit_hand_back (self, control);
  else if (self->state != CS_RESOURCE_ONLINE && g_str_equal (control->verb, "reload"))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("the resource is not online on this node"));
  else if (control->run == cs_entry_probe && !is_stopped (self))
    control->run = g_variant_lookup (control->input, "HealthCheck", "b", NULL) ? cs_entry_probe_health : cs_entry_probe_online;
  else if (is_stopped (self)) /* a termination has left it cancelled */
    cluster_resource_renew_cancellable (self->instance.resource);
  g_clear_pointer (&self->instance.checks, g_ptr_array_unref);
  if (control->run == cs_entry_probe_health)
    self->instance.checks = cs_hosted_checks_list (self);
  if (control->error != NULL)
    {
      controlled_cb (control, wait);
      cs_call_free (control);
    }
  else
    cs_call_pool_run (self->context->calls, control);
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
  g_queue_push_tail (&self->controls, call);
  cs_hosted_advance (self);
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

  cs_hosted_take_back (self);
  cs_hosted_checks_wake (self);
  /* Some role orders are answered without a call. */
  while (self->call == NULL && self->next == NULL && !g_queue_is_empty (&self->role_orders))
    cs_hosted_begin_role_order (self);
  if (self->call != NULL || self->is_terminating || self->is_waiting)
    return;
  if (self->is_awaiting_check && !cs_hosted_is_to_stop (self))
    return;
  if (self->is_closing)
    cs_hosted_start_call (self, cs_entry_close, closed_cb);
  else if (self->next != NULL)
    begin_next (self);
  else if (!g_queue_is_empty (&self->migration.orders))
    {
      cs_hosted_begin_migration_order (self);
      cs_hosted_advance (self); /* it may have been answered without a call */
    }
  else if ((control = g_queue_pop_head (&self->controls)) != NULL)
    start_control (self, control);
  else if (self->state == CS_RESOURCE_ONLINE && !self->migration.is_unsettled)
    {
      if (self->suspicion != NULL && !self->is_maintained)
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
  g_clear_pointer (&self->next, cs_order_free);
  if (order->kind == CS_ORDER_OFFLINE)
    cs_hosted_cancel_migration (self);
  if (order->kind == CS_ORDER_OFFLINE && self->state == CS_RESOURCE_ONLINE_PENDING)
    request_cancel (self);
  /* A failover waits neither for a probe nor for a reload. */
  if (self->call != NULL && (self->call->run == cs_entry_probe || (order->kind == CS_ORDER_OFFLINE && g_strcmp0 (self->call->verb, "reload") == 0)))
    g_cancellable_cancel (self->instance.resource->cancellable);
  self->next = order;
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
    cs_call_pool_set_limit (self->context->calls, self->call, self->deadlock_timeout_ms);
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
      g_clear_pointer (&self->next, cs_order_free);
      self->run = order->run;
      if (order->config != NULL && is_stopped (self) && !self->is_terminating)
        cs_hosted_take_config (self, order->config);
      self->is_confirmed = cs_order_is_confirmed (order);
      g_atomic_int_set (&self->instance.is_left, order->config != NULL);
      cs_hosted_terminate (self, CS_RESOURCE_OFFLINE, NULL);
      return;

    case CS_ORDER_CANCEL:
      request_cancel (self);
      return;

    case CS_ORDER_UPDATE:
      set_config (self, order->config);
      cs_hosted_apply_config (self);
      return;

    case CS_ORDER_CLOSE:
      g_clear_pointer (&self->next, cs_order_free);
      self->is_closing = TRUE;
      cs_hosted_cancel_migration (self);
      if (!is_stopped (self) || self->migration.is_unsettled)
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
  g_clear_pointer (&self->next, cs_order_free);
  cs_hosted_cancel_migration (self);
  if (!is_stopped (self) || self->migration.is_unsettled)
    cs_hosted_terminate (self, CS_RESOURCE_OFFLINE, why);
}
