/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-entry-role.h"
#include "cs-hosted-private.h"

/*
 * Role orders of a hosted resource: promote, demote and notify. They wait in a queue and run one at a time while the
 * resource is online. `role.order` is the running one until it has been answered. A timeout or a terminate answers it
 * before its call returns.
 */

static_assert ((int) CS_ROLE_REPLICA == (int) CLUSTER_ROLE_REPLICA);
static_assert ((int) CS_ROLE_PRIMARY == (int) CLUSTER_ROLE_PRIMARY);
static_assert ((int) CS_ROLE_UNKNOWN == (int) CLUSTER_ROLE_UNKNOWN);

void
cs_hosted_set_role (CsHosted *self, ClusterRole role)
{
  g_atomic_int_set (&self->instance.resource->role, (int) role);
}

/* Returns: the role to report. A promotable resource that is stopping may be a primary until it is down */
CsRole
cs_hosted_get_role (CsHosted *self)
{
  CsRole role = (CsRole) cluster_resource_get_role (self->instance.resource);

  return role != CS_ROLE_NONE && self->state != CS_RESOURCE_ONLINE ? CS_ROLE_UNKNOWN : role;
}

gboolean
cs_hosted_wants_notify (CsHosted *self)
{
  ClusterResource *resource = self->instance.resource;

  return self->instance.table->notify != NULL && cluster_resource_has_notifications (resource)
         && !g_atomic_int_get (&resource->declines_notify);
}

/* Shows the module the clone that @config (nullable) describes, if it describes one. */
void
cs_hosted_take_clone (CsHosted *self, GVariant *config)
{
  g_autoptr (GVariant) clone = config != NULL ? g_variant_lookup_value (config, "Clone", G_VARIANT_TYPE_VARDICT) : NULL;

  if (clone != NULL)
    cluster_resource_set_clone (self->instance.resource, clone);
}

/* @order: (transfer full); @problem: (nullable): why it failed */
static void
answer (CsHosted *self, CsOrder *order, const char *problem)
{
  CsReport *report = cs_report_new (CS_REPORT_ANSWERED, order->resource_id, order->run);

  report->state = self->state;
  report->role = cs_hosted_get_role (self);
  report->succeeded = problem == NULL;
  report->message = cs_hosted_secrets_scrub (self->secrets, problem);
  self->context->report (report, self->context->user_data);
  cs_order_free (order);
}

static void
answer_running (CsHosted *self, const char *problem)
{
  self->role.deadline = 0;
  if (self->role.order != NULL)
    answer (self, g_steal_pointer (&self->role.order), problem);
}

/* Fails all role orders of a resource that leaves the online state. @why: (nullable) */
void
cs_hosted_fail_role_orders (CsHosted *self, const char *why)
{
  const char *problem = why != NULL ? why : _ ("the resource is being stopped");
  CsOrder *order;

  answer_running (self, problem);
  while ((order = g_queue_pop_head (&self->role.orders)) != NULL)
    answer (self, order, problem);
}

/* The clusterd that gave the orders is gone, and the next one reuses their run numbers. A running call goes on. */
void
cs_hosted_forget_role_orders (CsHosted *self)
{
  g_clear_pointer (&self->role.order, cs_order_free);
  g_queue_clear_full (&self->role.orders, (GDestroyNotify) cs_order_free);
}

/* The resource may be half promoted, so it is terminated, even in maintenance. */
static void
fail_change (CsHosted *self, const CsCall *call, const char *cause)
{
  g_autofree char *message = call->run == cs_entry_promote ? g_strdup_printf (_ ("the promotion failed: %s"), cause)
                                                           : g_strdup_printf (_ ("the demotion failed: %s"), cause);

  answer_running (self, cause); /* first, so that the engine blames the promotion and not the instance */
  cs_hosted_fail_now (self, message);
}

static void
finish_change (CsHosted *self, const CsCall *call)
{
  ClusterResource *resource = self->instance.resource;
  gboolean is_primary = call->run == cs_entry_promote && call->error == NULL;

  if (call->result == CLUSTER_RESOURCE_FAILED)
    {
      fail_change (self, call, call->error->message);
      return;
    }
  cs_hosted_set_role (self, is_primary ? CLUSTER_ROLE_PRIMARY : CLUSTER_ROLE_REPLICA);
  if (call->error != NULL)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("refused the promotion: %s"), call->error->message);
  else
    cluster_resource_log (resource, G_LOG_LEVEL_INFO, is_primary ? _ ("'%s' was promoted") : _ ("'%s' was demoted"),
                          resource->name);
  answer_running (self, call->error != NULL ? call->error->message : NULL);
  cs_hosted_suspect (self);
}

static void
finish_notify (CsHosted *self, const CsCall *call)
{
  if (call->error != NULL)
    cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, _ ("ignoring a failed notification: %s"),
                          call->error->message);
  g_cancellable_reset (self->instance.resource->cancellable); /* after a timeout; the checks use it too */
  answer_running (self, call->error != NULL ? call->error->message : NULL);
  /* Agents set their scores in their checks. */
  if (g_str_equal (cs_hosted_get_text (call->input, "Phase"), "post"))
    cs_hosted_suspect (self);
}

static void
returned_cb (CsCall *call, gpointer user_data)
{
  CsHosted *self = user_data;

  cs_hosted_release_call (self);
  if (!self->termination.is_active && call->run == cs_entry_notify)
    finish_notify (self, call);
  else if (!self->termination.is_active)
    finish_change (self, call);
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

static void
start_call (CsHosted *self, CsOrder *order, void (*run) (CsCall *call))
{
  CsCall *call = cs_hosted_new_call (self, run, returned_cb);

  self->role.order = order;
  self->role.deadline = g_get_monotonic_time () + (gint64) self->config.pending_timeout_ms * 1000;
  cs_hosted_reset_progress (self);
  g_cancellable_reset (self->instance.resource->cancellable); /* the start may have outrun a cancel */
  if (run != cs_entry_notify)
    cs_hosted_set_role (self, CLUSTER_ROLE_UNKNOWN);
  call->input = order->config != NULL ? g_variant_ref (order->config) : NULL;
  cs_hosted_wake_at (self, self->role.deadline);
  cs_hosted_run_call (self, call, TRUE);
}

/* Begins the first waiting role order of an online resource that has no call under way. */
void
cs_hosted_begin_role_order (CsHosted *self)
{
  CsOrder *order = g_queue_pop_head (&self->role.orders);
  CsRole role = cs_hosted_get_role (self);
  CsRole wanted = order->kind == CS_ORDER_PROMOTE ? CS_ROLE_PRIMARY : CS_ROLE_REPLICA;

  cs_hosted_take_clone (self, order->config);
  if (order->kind == CS_ORDER_NOTIFY ? !cs_hosted_wants_notify (self) : role == wanted)
    answer (self, order, NULL);
  else if (order->kind == CS_ORDER_NOTIFY)
    start_call (self, order, cs_entry_notify);
  else if (role == CS_ROLE_NONE)
    answer (self, order, _ ("the resource is not promotable"));
  else
    start_call (self, order, wanted == CS_ROLE_PRIMARY ? cs_entry_promote : cs_entry_demote);
}

/* @order: (transfer full). It is refused at once during a start, which may take hours and must not hold up the other
 * instances. */
void
cs_hosted_give_role_order (CsHosted *self, CsOrder *order)
{
  if (self->state != CS_RESOURCE_ONLINE)
    {
      answer (self, order, _ ("the resource is not online"));
      return;
    }
  g_queue_push_tail (&self->role.orders, order);
  cs_hosted_advance (self);
}

/* The module has reported a higher checkpoint during a role order. */
void
cs_hosted_take_role_progress (CsHosted *self, gint64 now)
{
  self->role.deadline = now + (gint64) self->config.pending_timeout_ms * 1000;
  cs_call_touch (self->call);
}

/* Enforces the timeout of the running role order. Returns: when to call it again, or %G_MAXINT64 */
gint64
cs_hosted_tick_role (CsHosted *self, gint64 now)
{
  g_autofree char *cause = NULL;

  if (self->role.deadline == 0)
    return G_MAXINT64;
  if (now < self->role.deadline)
    return self->role.deadline;
  cause = g_strdup_printf (_ ("no progress for %u ms (PendingTimeoutMs)"), self->config.pending_timeout_ms);
  if (self->call->run == cs_entry_notify)
    {
      g_cancellable_cancel (self->instance.resource->cancellable);
      answer_running (self, cause);
    }
  else
    fail_change (self, self->call, cause);
  return G_MAXINT64;
}

static void
first_role_cb (CsCall *call, gpointer user_data)
{
  CsHosted *self = user_data;

  cs_hosted_set_role (self, call->role);
  if (call->error != NULL && !self->termination.is_active)
    cs_hosted_terminate (self, CS_RESOURCE_FAILED, call->error->message);
  if (self->termination.is_active)
    cs_hosted_call_ended (self);
  else
    {
      cs_hosted_release_call (self);
      cs_hosted_enter_online (self);
    }
  cs_hosted_unref (self);
}

/* Ends a successful start. The report that the resource is online carries its role. */
void
cs_hosted_finish_start (CsHosted *self)
{
  if (cs_entry_has_roles (self->instance.table, self->instance.resource))
    cs_hosted_start_call (self, cs_entry_first_role, first_role_cb);
  else
    cs_hosted_enter_online (self);
}

/* Returns: (transfer floating) (nullable): its entry of the signal Holding, or %NULL if it is not in a clone */
GVariant *
cs_hosted_to_held_role (CsHosted *self)
{
  if (cluster_resource_get_max_instances (self->instance.resource) == 0)
    return NULL;
  return g_variant_new ("{s(ub)}", cs_hosted_get_id (self), cs_hosted_get_role (self), cs_hosted_wants_notify (self));
}
