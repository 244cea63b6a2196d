/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-interface-info.h"
#include "cs-monitor-private.h"
#include "cs-monitor-wire.h"

/* Orders in one message: enough to be cheap, few enough that no message comes near a limit (a resource's configuration stays below 2 MiB). */
#define ORDERS_MAX 256
#define ORDERS_BYTES_MAX (8 * 1024 * 1024)

/**
 * cs_monitor_control_free:
 * @control: (transfer full): a control call
 *
 * Frees @control.
 */
void
cs_monitor_control_free (CsMonitorControl *control)
{
  g_variant_unref (control->call);
  g_clear_object (&control->task);
  g_clear_object (&control->monitor);
  g_free (control);
}

static void
pinged_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(CsMonitor) self = CS_MONITOR (user_data);
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);

  if (reply == NULL && g_error_matches (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    cs_monitor_end_with (self, _("resource monitor '%s' did not respond for %u ms and was killed"), cs_monitor_get_instance (self), self->limits->ping_timeout_ms);
}

/**
 * cs_monitor_ping:
 * @user_data: an attached #CsMonitor
 *
 * Asks whether its loop turns; it is ended when it does not answer in time.
 *
 * Returns: %G_SOURCE_CONTINUE
 */
gboolean
cs_monitor_ping (gpointer user_data)
{
  CsMonitor *self = CS_MONITOR (user_data);

  g_dbus_connection_call (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Ping", NULL, NULL, G_DBUS_CALL_FLAGS_NONE,
                          (int) self->limits->ping_timeout_ms, self->cancellable, pinged_cb, g_object_ref (self));
  return G_SOURCE_CONTINUE;
}

static void
take_reports (CsMonitor *self,
              GVariant  *parameters)
{
  g_autoptr(GVariant) reports = NULL;
  GVariantIter iter;
  GVariant *wire;

  if (!g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a" CS_WIRE_REPORT ")")) && !g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a" CS_WIRE_ROLE_REPORT ")"))
      && !g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a" CS_WIRE_HEALTH_REPORT ")"))
      && !g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a" CS_WIRE_CHECK_REPORT ")"))
      && !g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a" CS_WIRE_DIAGNOSIS_REPORT ")"))
      && !g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a" CS_WIRE_MIGRATION_REPORT ")"))
      && !g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a" CS_WIRE_PROBE_REPORT ")")))
    return;
  reports = g_variant_get_child_value (parameters, 0);
  g_variant_iter_init (&iter, reports);
  while (self->events != NULL && (wire = g_variant_iter_next_value (&iter)) != NULL)
    {
      g_autoptr(GVariant) owned = wire;
      g_autoptr(GError) error = NULL;
      g_autoptr(CsReport) report = cs_report_from_wire (owned, &error);

      if (report == NULL)
        {
          cs_monitor_end_with (self, _("resource monitor '%s' was killed because it sent an invalid message: %s"), cs_monitor_get_instance (self), error->message);
          return;
        }
      report->process = cs_monitor_get_pid (self);
      self->events->reported (self, report, self->user_data);
    }
}

static void
take_deadlock (CsMonitor *self,
               GVariant  *parameters)
{
  g_autofree char *call = NULL;
  const char *id;
  guint timeout_ms;

  if (self->culprit != NULL || !g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(ssu)")))
    return;
  g_variant_get (parameters, "(&ssu)", &id, &call, &timeout_ms);
  self->culprit = g_new0 (CsCallCulprit, 1);
  self->culprit->resource_id = g_strdup (id);
  self->culprit->call = g_strdup (call);
  cs_monitor_end_with (self, _("resource monitor '%s' was killed because its module's '%s' call did not return within %u ms (DeadlockTimeoutMs)"),
            cs_monitor_get_instance (self), call, timeout_ms);
}

static void
signal_cb (GDBusConnection *connection,
           const char      *sender,
           const char      *path,
           const char      *interface,
           const char      *signal,
           GVariant        *parameters,
           gpointer         user_data)
{
  g_autoptr(CsMonitor) self = g_object_ref (CS_MONITOR (user_data));
  const char *id;
  const char *text;

  if (self->held_roles == NULL && g_str_equal (signal, "Holding") && g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(" CS_WIRE_HELD_ROLES ")")))
    self->held_roles = g_variant_get_child_value (parameters, 0);
  if (self->state < CS_MONITOR_READY || self->state > CS_MONITOR_LEAVING)
    return;
  if (g_str_equal (signal, "Reported") || g_str_equal (signal, "RolesReported") || g_str_equal (signal, "HealthReported")
      || g_str_equal (signal, "Checked") || g_str_equal (signal, "Diagnosed") || g_str_equal (signal, "MigrationReported") || g_str_equal (signal, "Probed"))
    take_reports (self, parameters);
  else if (g_str_equal (signal, "Deadlocked"))
    take_deadlock (self, parameters);
  else if (g_str_equal (signal, "QuorumLost") && g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(ss)")))
    {
      g_variant_get (parameters, "(&s&s)", &id, &text);
      self->events->quorum_lost (self, id, text, self->user_data);
    }
}

static void
method_cb (GDBusConnection       *connection,
           const char            *sender,
           const char            *path,
           const char            *interface,
           const char            *method,
           GVariant              *parameters,
           GDBusMethodInvocation *invocation,
           gpointer               user_data)
{
  CsMonitor *self = CS_MONITOR (user_data);

  if (self->events != NULL && g_str_equal (method, "Ask"))
    self->events->asked (self, invocation, self->user_data);
  else
    g_dbus_method_invocation_return_error_literal (invocation, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD, method);
}

static void
send_batch (CsMonitor *self,
            GPtrArray *batch)
{
  g_autoptr(GDBusMessage) message = g_dbus_message_new_method_call (NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Give");
  GVariant *orders = g_variant_new_array (G_VARIANT_TYPE (CS_WIRE_ORDER), (GVariant *const *) batch->pdata, batch->len);

  g_dbus_message_set_flags (message, G_DBUS_MESSAGE_FLAGS_NO_REPLY_EXPECTED);
  g_dbus_message_set_body (message, g_variant_new_tuple (&orders, 1));
  /* Fails only on a connection that is closed; `closed` tells that too. */
  g_dbus_connection_send_message (self->connection, message, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL);
  g_ptr_array_set_size (batch, 0);
}

/* An error begins the next round too. The ping finds a monitor that hangs. */
static void
room_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(CsMonitor) self = CS_MONITOR (user_data);
  G_GNUC_UNUSED g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);

  cs_outbox_begin_round (self->outbox);
  cs_monitor_flush_soon (self);
}

static void
await_room (CsMonitor *self)
{
  g_dbus_connection_call (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "AwaitRoom",
                          NULL, NULL, G_DBUS_CALL_FLAGS_NONE, G_MAXINT, self->cancellable, room_cb, g_object_ref (self));
}

static void
send_orders (CsMonitor *self)
{
  gboolean ends_round;
  g_autoptr(GPtrArray) orders = cs_outbox_take (self->outbox, &ends_round);
  g_autoptr(GPtrArray) batch = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  gsize bytes = 0;

  for (guint i = 0; i < orders->len; i++)
    {
      GVariant *wire = g_variant_ref_sink (cs_order_to_wire (orders->pdata[i]));
      gsize size = g_variant_get_size (wire);

      if (batch->len == ORDERS_MAX || (batch->len > 0 && bytes + size > ORDERS_BYTES_MAX))
        {
          send_batch (self, batch);
          bytes = 0;
        }
      g_ptr_array_add (batch, wire);
      bytes += size;
    }
  if (batch->len > 0)
    send_batch (self, batch);
  if (ends_round)
    await_room (self);
}

static void
controlled_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  CsMonitorControl *control = user_data;
  g_autoptr(GTask) task = g_steal_pointer (&control->task);
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);

  control->monitor->n_in_flight--;
  cs_monitor_control_free (control);
  if (reply != NULL)
    {
      g_task_return_pointer (task, g_variant_get_child_value (reply, 0), (GDestroyNotify) g_variant_unref);
      return;
    }
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("the module did not respond in time; the call may still be running"));
  else if (error->domain != CLUSTER_ERROR && !g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the resource monitor did not respond: %s"), error->message);
  else
    {
      g_dbus_error_strip_remote_error (error);
      g_task_return_error (task, g_steal_pointer (&error));
    }
}

static gboolean
flush_cb (gpointer user_data)
{
  CsMonitor *self = CS_MONITOR (user_data);

  self->flush_source = 0;
  send_orders (self);
  for (guint i = 0; i < self->controls->len; i++)
    {
      CsMonitorControl *control = g_ptr_array_index (self->controls, i);

      control->monitor = g_object_ref (self);
      self->n_in_flight++;
      g_dbus_connection_call (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Control", control->call, G_VARIANT_TYPE ("(a{sv})"),
                              G_DBUS_CALL_FLAGS_NONE, (int) MIN (control->timeout_ms, (guint) G_MAXINT), g_task_get_cancellable (control->task),
                              controlled_cb, control);
    }
  g_free (g_ptr_array_steal (self->controls, NULL));
  return G_SOURCE_REMOVE;
}

/**
 * cs_monitor_flush_soon:
 * @self: a monitor
 *
 * Sends what waits at the end of this turn of the loop, if it is attached: what the engine decides in one go travels in one message. Whoever is told
 * of it on the bus comes after that.
 */
void
cs_monitor_flush_soon (CsMonitor *self)
{
  if (self->state == CS_MONITOR_READY && self->flush_source == 0)
    self->flush_source = g_idle_add_full (G_PRIORITY_DEFAULT - 1, flush_cb, self, NULL);
}

static void
got_protocol_cb (GObject      *source,
                 GAsyncResult *result,
                 gpointer      user_data)
{
  g_autoptr(CsMonitor) self = CS_MONITOR (user_data);
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);
  guint version = 0;

  if (reply != NULL)
    g_variant_get (reply, "(u)", &version);
  self->protocol = MIN (version, CS_MONITOR_PROTOCOL);
}

/**
 * cs_monitor_ask_protocol:
 * @self: a monitor with a new connection
 *
 * Asks for its protocol version. Call this before Attach: the answer then arrives first, and costs no round trip.
 */
void
cs_monitor_ask_protocol (CsMonitor *self)
{
  g_dbus_connection_call (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "GetProtocol", NULL, G_VARIANT_TYPE ("(u)"),
                          G_DBUS_CALL_FLAGS_NONE, G_MAXINT, self->cancellable, got_protocol_cb, g_object_ref (self));
}

/**
 * cs_monitor_get_protocol:
 * @self: a monitor
 *
 * Returns: the highest protocol version that both sides know; 0 until it has connected, and if it names none
 */
guint
cs_monitor_get_protocol (CsMonitor *self)
{
  return self->protocol;
}

/* Completes @report, a %CS_REPORT_ATTACHED, with the role that the resource had when the monitor was attached. */
void
cs_monitor_fill_held_role (CsMonitor *self,
                           CsReport  *report)
{
  guint role;

  if (self->held_roles != NULL && g_variant_lookup (self->held_roles, report->resource_id, "(ub)", &role, &report->wants_notify))
    report->role = MIN (role, CS_ROLE_UNKNOWN);
}

/**
 * cs_monitor_listen:
 * @self: a monitor with a new connection
 *
 * Takes what it says from now on.
 */
void
cs_monitor_listen (CsMonitor *self)
{
  static const GDBusInterfaceVTable vtable = { .method_call = method_cb };

  self->registration = g_dbus_connection_register_object (self->connection, CS_MONITOR_PATH, (GDBusInterfaceInfo *) &org_cluster_resource_monitor_interface,
                                                          &vtable, self, NULL, NULL);
  self->subscription = g_dbus_connection_signal_subscribe (self->connection, NULL, CS_MONITOR_INTERFACE, NULL, CS_MONITOR_PATH, NULL,
                                                           G_DBUS_SIGNAL_FLAGS_NONE, signal_cb, self, NULL);
}
