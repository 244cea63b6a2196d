/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixfdlist.h>
#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-monitor-private.h"
#include "cs-monitor-wire.h"

/* After it could not be ended. */
#define END_AGAIN_S 5

G_DEFINE_FINAL_TYPE (CsMonitor, cs_monitor, G_TYPE_OBJECT)

static void
drop_connection (CsMonitor *self)
{
  g_clear_handle_id (&self->start_timeout, g_source_remove);
  g_clear_handle_id (&self->ping_timeout, g_source_remove);
  g_clear_handle_id (&self->flush_source, g_source_remove);
  g_cancellable_cancel (self->cancellable);
  if (self->connection == NULL)
    return;
  g_clear_signal_handler (&self->closed_handler, self->connection);
  if (self->subscription != 0)
    g_dbus_connection_signal_unsubscribe (self->connection, self->subscription);
  if (self->registration != 0)
    g_dbus_connection_unregister_object (self->connection, self->registration);
  self->subscription = self->registration = 0;
  g_dbus_connection_close (self->connection, NULL, NULL, NULL);
  g_clear_object (&self->connection);
}

static void ended_cb (GObject *source, GAsyncResult *result, gpointer user_data);

/* A dead disk may come back to life, and systemd to reason: as long as something is left, nothing of it can run here again. */
static gboolean
end_again_cb (gpointer user_data)
{
  CsMonitor *self = CS_MONITOR (user_data);
  g_auto(GStrv) held = NULL;

  if (self->events == NULL)
    return G_SOURCE_REMOVE;
  held = self->events->list_held (self, self->user_data);
  cs_monitor_process_end_async (self->process, held, ended_cb, g_object_ref (self));
  return G_SOURCE_REMOVE;
}

static void
ended_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(CsMonitor) self = CS_MONITOR (user_data);
  g_autoptr(GError) error = NULL;

  if (!cs_monitor_process_end_finish (CS_MONITOR_PROCESS (source), result, &error) && self->events != NULL)
    g_timeout_add_seconds_full (G_PRIORITY_DEFAULT, END_AGAIN_S, end_again_cb, g_object_ref (self), g_object_unref);
  if (self->culprit == NULL && self->board >= 0)
    self->culprit = cs_call_culprit_read (self->board);
  self->state = CS_MONITOR_GONE;
  for (guint i = 0; i < self->controls->len; i++)
    {
      CsMonitorControl *control = g_ptr_array_index (self->controls, i);

      g_task_return_new_error (control->task, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, "%s", self->message);
    }
  g_ptr_array_set_size (self->controls, 0);
  if (self->events != NULL)
    self->events->gone (self, self->message, self->culprit, error, self->user_data);
}

/**
 * cs_monitor_end:
 * @self: a monitor
 * @message: why, for people
 *
 * Ends it by force with all its resources; @gone follows. A second call changes nothing.
 */
void
cs_monitor_end (CsMonitor  *self,
                const char *message)
{
  g_auto(GStrv) held = NULL;

  if (self->state >= CS_MONITOR_ENDING)
    return;
  self->state = CS_MONITOR_ENDING;
  self->message = g_strdup (message);
  drop_connection (self);
  held = self->events->list_held (self, self->user_data);
  cs_monitor_process_end_async (self->process, held, ended_cb, g_object_ref (self));
}

/**
 * cs_monitor_end_with:
 * @self: a monitor
 * @format: printf() format of why
 *
 * As cs_monitor_end().
 */
void
cs_monitor_end_with (CsMonitor  *self,
                     const char *format,
                     ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  cs_monitor_end (self, message);
}

static void
exited_cb (CsMonitorProcess *process,
           const char       *how,
           CsMonitor        *self)
{
  cs_monitor_end_with (self, _("resource monitor '%s' %s"), cs_monitor_get_instance (self), how);
}

static void
closed_cb (GDBusConnection *connection,
           gboolean         is_remote,
           GError          *error,
           CsMonitor       *self)
{
  cs_monitor_end_with (self, _("resource monitor '%s' exited"), cs_monitor_get_instance (self));
}

static void
attached_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(CsMonitor) self = CS_MONITOR (user_data);
  g_autoptr(GUnixFDList) descriptors = NULL;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL;
  g_autoptr(GVariant) types = NULL;
  g_autoptr(GVariant) held = NULL;
  const char *problem;
  int index;

  reply = g_dbus_connection_call_with_unix_fd_list_finish (G_DBUS_CONNECTION (source), &descriptors, result, &error);
  if (self->state != CS_MONITOR_ATTACHING)
    return;
  if (reply == NULL)
    {
      cs_monitor_end_with (self, _("resource monitor '%s' did not report its resource types: %s"), cs_monitor_get_instance (self), error->message);
      return;
    }
  g_variant_get (reply, "(h@aa{sv}@a(stus)&s)", &index, &types, &held, &problem);
  if (descriptors != NULL && index >= 0 && index < g_unix_fd_list_get_length (descriptors))
    self->board = g_unix_fd_list_get (descriptors, index, NULL);
  g_clear_handle_id (&self->start_timeout, g_source_remove);
  self->state = CS_MONITOR_READY;
  self->ping_timeout = g_timeout_add (self->limits->ping_interval_ms, cs_monitor_ping, self);
  cs_monitor_flush_soon (self);
  self->events->attached (self, types, held, problem, self->user_data);
}

static void
connected_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(CsMonitor) self = CS_MONITOR (user_data);
  g_autoptr(GError) error = NULL;
  g_autoptr(GDBusConnection) connection = g_dbus_connection_new_finish (result, &error);

  if (self->state != CS_MONITOR_ATTACHING)
    return;
  if (connection == NULL)
    {
      /* The monitor reconnects. The start timeout still applies. */
      self->state = CS_MONITOR_STARTING;
      return;
    }
  self->connection = g_steal_pointer (&connection);
  g_dbus_connection_set_exit_on_close (self->connection, FALSE);
  self->closed_handler = g_signal_connect (self->connection, "closed", G_CALLBACK (closed_cb), self);
  cs_monitor_listen (self);
  g_dbus_connection_start_message_processing (self->connection);
  cs_monitor_ask_protocol (self);
  g_dbus_connection_call_with_unix_fd_list (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Attach", NULL,
                                            G_VARIANT_TYPE ("(haa{sv}a(stus)s)"), G_DBUS_CALL_FLAGS_NONE, G_MAXINT, NULL, self->cancellable,
                                            attached_cb, g_object_ref (self));
}

static gboolean
start_timeout_cb (gpointer user_data)
{
  CsMonitor *self = CS_MONITOR (user_data);

  self->start_timeout = 0;
  cs_monitor_end_with (self, _("resource monitor '%s' was killed because its startup timed out; either its module hangs while loading, or it cannot connect to the cluster "
                               "service"),
            cs_monitor_get_instance (self));
  return G_SOURCE_REMOVE;
}

static void
started_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(CsMonitor) self = CS_MONITOR (user_data);
  g_autoptr(GError) error = NULL;

  if (!cs_monitor_process_start_finish (CS_MONITOR_PROCESS (source), result, &error))
    cs_monitor_end (self, error->message);
  else if (self->state == CS_MONITOR_STARTING || self->state == CS_MONITOR_ATTACHING)
    self->start_timeout = g_timeout_add (self->limits->start_timeout_ms, start_timeout_cb, self);
}

static void
cs_monitor_dispose (GObject *object)
{
  CsMonitor *self = CS_MONITOR (object);

  drop_connection (self);
  if (self->process != NULL)
    g_signal_handlers_disconnect_by_data (self->process, self);
  g_clear_object (&self->process);
  G_OBJECT_CLASS (cs_monitor_parent_class)->dispose (object);
}

static void
cs_monitor_finalize (GObject *object)
{
  CsMonitor *self = CS_MONITOR (object);

  if (self->board >= 0)
    close (self->board);
  g_object_unref (self->cancellable);
  cs_outbox_free (self->outbox);
  g_ptr_array_unref (self->controls);
  g_clear_pointer (&self->culprit, cs_call_culprit_free);
  g_clear_pointer (&self->held_roles, g_variant_unref);
  g_free (self->message);
  G_OBJECT_CLASS (cs_monitor_parent_class)->finalize (object);
}

static void
cs_monitor_class_init (CsMonitorClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = cs_monitor_dispose;
  G_OBJECT_CLASS (klass)->finalize = cs_monitor_finalize;
}

static void
cs_monitor_init (CsMonitor *self)
{
  self->board = -1;
  self->cancellable = g_cancellable_new ();
  self->outbox = cs_outbox_new ();
  self->controls = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_monitor_control_free);
}

/**
 * cs_monitor_new:
 * @process: (transfer full): its process
 * @limits: limits, valid as long as the monitor
 * @events: what to call, valid as long as the monitor is not detached
 * @user_data: for @events
 *
 * Returns: (transfer full): the monitor, doing nothing yet
 */
CsMonitor *
cs_monitor_new (CsMonitorProcess       *process,
                const CsMonitorLimits  *limits,
                const CsMonitorEvents  *events,
                gpointer                user_data)
{
  CsMonitor *self = g_object_new (CS_TYPE_MONITOR, NULL);

  self->process = process;
  self->limits = limits;
  self->events = events;
  self->user_data = user_data;
  g_signal_connect (process, "exited", G_CALLBACK (exited_cb), self);
  return self;
}

/**
 * cs_monitor_start:
 * @self: a new monitor
 *
 * Starts its process and waits for it to connect. The start's limit counts from when the process runs.
 */
void
cs_monitor_start (CsMonitor *self)
{
  self->state = CS_MONITOR_STARTING;
  cs_monitor_process_start_async (self->process, started_cb, g_object_ref (self));
}

/**
 * cs_monitor_await:
 * @self: a new monitor whose process was there before this clusterd
 *
 * Ends it unless it connects within the attach timeout, and then attaches within the same time.
 */
void
cs_monitor_await (CsMonitor *self)
{
  self->state = CS_MONITOR_STARTING;
  self->is_awaited = TRUE;
  self->start_timeout = g_timeout_add (self->limits->attach_timeout_ms, start_timeout_cb, self);
}

/**
 * cs_monitor_connect:
 * @self: a monitor
 * @stream: a connection that its process has made
 * @pid: its process
 *
 * Begins to talk to it. A second connection of the same process is dropped.
 */
void
cs_monitor_connect (CsMonitor *self,
                    GIOStream *stream,
                    int        pid)
{
  g_autofree char *guid = g_dbus_generate_guid ();
  g_autoptr(GError) error = NULL;

  if (self->state != CS_MONITOR_STARTING)
    return;
  self->state = CS_MONITOR_ATTACHING;
  /* The handshake takes several iterations of the main loop, which are slow while a large cluster loads. */
  if (self->is_awaited)
    {
      self->is_awaited = FALSE;
      g_clear_handle_id (&self->start_timeout, g_source_remove);
      self->start_timeout = g_timeout_add (self->limits->attach_timeout_ms, start_timeout_cb, self);
    }
  cs_monitor_process_set_pid (self->process, pid);
  /* For the clusterd after this one. A monitor that was spawned has written the same. */
  if (!cs_monitor_record_write (cs_monitor_process_get_record (self->process), cs_monitor_process_get_run_dir (self->process), &error))
    g_warning (_("The cluster service will not be able to reattach to resource monitor '%s' after a restart: %s"), cs_monitor_get_instance (self), error->message);
  g_dbus_connection_new (stream, guid, G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_SERVER | G_DBUS_CONNECTION_FLAGS_DELAY_MESSAGE_PROCESSING, NULL,
                         self->cancellable, connected_cb, g_object_ref (self));
}

/**
 * cs_monitor_give:
 * @self: a monitor that is usable
 * @order: (transfer full): an order for a resource of it
 *
 * Sends it with the other orders of this turn of the loop, once the monitor is attached. A start may wait for a later round.
 */
void
cs_monitor_give (CsMonitor *self,
                 CsOrder   *order)
{
  cs_outbox_add (self->outbox, order);
  cs_monitor_flush_soon (self);
}

/**
 * cs_monitor_control:
 * @self: a monitor that is usable
 * @call: `(ssa{sv}sa{sv}u)`, the arguments of Control; a floating reference is taken over
 * @timeout_ms: the longest to wait
 * @task: (transfer full): returns the `a{sv}` answer, or %CLUSTER_ERROR_MODULE_FAILED, %CLUSTER_ERROR_TIMED_OUT, %CLUSTER_ERROR_UNSUPPORTED
 *
 * Calls a module's control entry point.
 */
void
cs_monitor_control (CsMonitor *self,
                    GVariant  *call,
                    guint      timeout_ms,
                    GTask     *task)
{
  CsMonitorControl *control = g_new0 (CsMonitorControl, 1);

  control->call = g_variant_ref_sink (call);
  control->timeout_ms = timeout_ms;
  control->task = task;
  g_ptr_array_add (self->controls, control);
  cs_monitor_flush_soon (self);
}

/**
 * cs_monitor_leave:
 * @self: an attached monitor that has nothing online and nothing to do
 *
 * Tells it to close its resources and end; killed if it takes longer than a start may.
 */
void
cs_monitor_leave (CsMonitor *self)
{
  if (self->state != CS_MONITOR_READY || !cs_outbox_is_empty (self->outbox) || self->controls->len > 0 || self->n_in_flight > 0)
    return;
  g_dbus_connection_call (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Leave", NULL, NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL, NULL);
  self->state = CS_MONITOR_LEAVING;
  self->start_timeout = g_timeout_add (self->limits->start_timeout_ms, start_timeout_cb, self);
}

/**
 * cs_monitor_detach:
 * @self: a monitor
 *
 * Lets go of it without ending it; nothing is called back any more.
 */
void
cs_monitor_detach (CsMonitor *self)
{
  self->events = NULL;
  if (self->process != NULL)
    g_signal_handlers_disconnect_by_data (self->process, self);
  self->state = CS_MONITOR_GONE;
  drop_connection (self);
}

/**
 * cs_monitor_is_usable:
 * @self: a monitor
 *
 * Returns: whether orders may be given to it
 */
gboolean
cs_monitor_is_usable (CsMonitor *self)
{
  return self->state >= CS_MONITOR_STARTING && self->state <= CS_MONITOR_READY;
}

/**
 * cs_monitor_is_attached:
 * @self: a monitor
 *
 * Returns: whether it is connected and its module loaded
 */
gboolean
cs_monitor_is_attached (CsMonitor *self)
{
  return self->state == CS_MONITOR_READY;
}

/**
 * cs_monitor_get_instance:
 * @self: a monitor
 *
 * Returns: (transfer none): its name
 */
const char *
cs_monitor_get_instance (CsMonitor *self)
{
  return cs_monitor_process_get_record (self->process)->instance;
}

/**
 * cs_monitor_get_descriptor:
 * @self: a monitor
 *
 * Returns: (transfer none): name of the descriptor whose module it loads
 */
const char *
cs_monitor_get_descriptor (CsMonitor *self)
{
  return cs_monitor_process_get_record (self->process)->descriptor;
}

/**
 * cs_monitor_get_pid:
 * @self: a monitor
 *
 * Returns: number of its process, 0 when it is not known
 */
guint
cs_monitor_get_pid (CsMonitor *self)
{
  return (guint) cs_monitor_process_get_record (self->process)->pid;
}

/**
 * cs_monitor_get_process:
 * @self: a monitor
 *
 * Returns: (transfer none): its process
 */
CsMonitorProcess *
cs_monitor_get_process (CsMonitor *self)
{
  return self->process;
}
