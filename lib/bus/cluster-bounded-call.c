/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-bounded-call.h"

/*
 * The bus counts a call as pending until its reply arrives or its recipient disconnects, even if the caller has given
 * up. So replies are taken by a filter on the connection, and only a reply frees a slot: a timeout does not.
 */

#define QUEUE_KEY "cluster-bounded-call-queue"

/* The calls to one destination */
typedef struct
{
  guint n_in_flight;
  GQueue waiting; /* (owned): GTask */
} Lane;

/* The calls of one connection */
typedef struct
{
  GHashTable *lanes;   /* destination -> Lane */
  GHashTable *slots;   /* serial -> Lane, for each call in flight */
  GHashTable *callers; /* serial -> GTask (owned), while the caller still waits */
} Queue;

typedef struct
{
  GDBusMessage *message;
  GVariantType *reply_type; /* (nullable) */
  Lane *lane;
  guint32 serial; /* 0 until it is sent */
  GSource *timer; /* dispatched at the timeout and on cancellation */
} Call;

/* Guards all queues. No task is completed while it is held. */
G_LOCK_DEFINE_STATIC (queues);

static void
call_free (gpointer data)
{
  Call *call = data;

  g_object_unref (call->message);
  g_clear_pointer (&call->reply_type, g_variant_type_free);
  g_source_unref (call->timer);
  g_free (call);
}

/* Tasks hold a reference to the connection, so none is left at this point. */
static void
queue_free (gpointer data)
{
  Queue *queue = data;

  g_hash_table_unref (queue->lanes);
  g_hash_table_unref (queue->slots);
  g_hash_table_unref (queue->callers);
  g_free (queue);
}

/* Takes @task and either @reply or @error. */
static void
complete (GTask *task, GVariant *reply, GError *error)
{
  Call *call = g_task_get_task_data (task);

  g_source_destroy (call->timer);
  if (error != NULL)
    g_task_return_error (task, error);
  else
    g_task_return_pointer (task, reply, (GDestroyNotify) g_variant_unref);
  g_object_unref (task);
}

static void
complete_with_message (GTask *task, GDBusMessage *message)
{
  Call *call = g_task_get_task_data (task);
  GVariant *body = g_dbus_message_get_body (message);
  g_autoptr (GVariant) reply = g_variant_ref_sink (body != NULL ? body : g_variant_new_tuple (NULL, 0));
  GError *error = NULL;

  if (!g_dbus_message_to_gerror (message, &error) && call->reply_type != NULL
      && !g_variant_is_of_type (reply, call->reply_type))
    g_set_error (&error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT, _ ("The reply to %s has the unexpected type '%s'"),
                 g_dbus_message_get_member (call->message), g_variant_get_type_string (reply));
  complete (task, error == NULL ? g_steal_pointer (&reply) : NULL, error);
}

/* Locked. Takes @task if it succeeds. */
static gboolean
send_call (Queue *queue, GTask *task, GError **error)
{
  Call *call = g_task_get_task_data (task);
  guint32 serial = 0;

  if (!g_dbus_connection_send_message (g_task_get_source_object (task), call->message, G_DBUS_SEND_MESSAGE_FLAGS_NONE,
                                       &serial, error))
    return FALSE;
  call->serial = serial;
  call->lane->n_in_flight++;
  g_hash_table_insert (queue->slots, GUINT_TO_POINTER (serial), call->lane);
  g_hash_table_insert (queue->callers, GUINT_TO_POINTER (serial), task);
  return TRUE;
}

static void
send_waiting (Queue *queue, Lane *lane)
{
  GTask *task;

  do
    {
      GError *error = NULL;

      G_LOCK (queues);
      task = lane->n_in_flight < CLUSTER_BOUNDED_CALL_MAX ? g_queue_pop_head (&lane->waiting) : NULL;
      if (task != NULL)
        send_call (queue, task, &error);
      G_UNLOCK (queues);
      if (error != NULL)
        complete (task, NULL, error);
    }
  while (task != NULL);
}

static GDBusMessage *
filter_cb (GDBusConnection *connection, GDBusMessage *message, gboolean is_incoming, gpointer user_data)
{
  Queue *queue = user_data;
  GDBusMessageType type = g_dbus_message_get_message_type (message);
  gpointer serial, lane = NULL, task = NULL;

  if (!is_incoming || (type != G_DBUS_MESSAGE_TYPE_METHOD_RETURN && type != G_DBUS_MESSAGE_TYPE_ERROR))
    return message;
  serial = GUINT_TO_POINTER (g_dbus_message_get_reply_serial (message));
  G_LOCK (queues);
  if (g_hash_table_steal_extended (queue->slots, serial, NULL, &lane))
    ((Lane *) lane)->n_in_flight--;
  g_hash_table_steal_extended (queue->callers, serial, NULL, &task);
  G_UNLOCK (queues);
  if (lane == NULL)
    return message;
  send_waiting (queue, lane);
  if (task != NULL)
    complete_with_message (task, message);
  g_object_unref (message);
  return NULL;
}

static void
closed_cb (GDBusConnection *connection, gboolean is_remote, GError *reason, gpointer user_data)
{
  Queue *queue = user_data;
  g_autoptr (GList) tasks = NULL;
  GHashTableIter iter;
  gpointer value;

  G_LOCK (queues);
  tasks = g_hash_table_get_values (queue->callers);
  g_hash_table_remove_all (queue->callers);
  g_hash_table_remove_all (queue->slots);
  g_hash_table_iter_init (&iter, queue->lanes);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      Lane *lane = value;

      tasks = g_list_concat (tasks, lane->waiting.head);
      *lane = (Lane){ 0 };
    }
  G_UNLOCK (queues);
  for (GList *link = tasks; link != NULL; link = link->next)
    complete (link->data, NULL, g_error_new_literal (G_IO_ERROR, G_IO_ERROR_CLOSED, _ ("The connection is closed")));
}

static gboolean
expire_cb (gpointer user_data)
{
  GTask *task = user_data;
  Call *call = g_task_get_task_data (task);
  Queue *queue = g_object_get_data (g_task_get_source_object (task), QUEUE_KEY);
  GError *error = NULL;
  gboolean is_open;

  G_LOCK (queues);
  is_open = g_hash_table_remove (queue->callers, GUINT_TO_POINTER (call->serial))
            || g_queue_remove (&call->lane->waiting, task);
  G_UNLOCK (queues);
  if (!is_open)
    return G_SOURCE_REMOVE;
  if (!g_cancellable_set_error_if_cancelled (g_task_get_cancellable (task), &error))
    g_set_error (&error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT, _ ("%s did not reply in time"),
                 g_dbus_message_get_destination (call->message));
  complete (task, NULL, error);
  return G_SOURCE_REMOVE;
}

/* Locked. */
static Queue *
ensure_queue (GDBusConnection *connection)
{
  Queue *queue = g_object_get_data (G_OBJECT (connection), QUEUE_KEY);

  if (queue != NULL)
    return queue;
  queue = g_new0 (Queue, 1);
  queue->lanes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  queue->slots = g_hash_table_new (NULL, NULL);
  queue->callers = g_hash_table_new (NULL, NULL);
  g_object_set_data_full (G_OBJECT (connection), QUEUE_KEY, queue, queue_free);
  g_dbus_connection_add_filter (connection, filter_cb, queue, NULL);
  g_signal_connect (connection, "closed", G_CALLBACK (closed_cb), queue);
  return queue;
}

/* Takes @task. */
static void
submit (GTask *task, const char *destination)
{
  Call *call = g_task_get_task_data (task);
  GError *error = NULL;
  Queue *queue;

  G_LOCK (queues);
  queue = ensure_queue (g_task_get_source_object (task));
  call->lane = g_hash_table_lookup (queue->lanes, destination);
  if (call->lane == NULL)
    {
      call->lane = g_new0 (Lane, 1);
      g_hash_table_insert (queue->lanes, g_strdup (destination), call->lane);
    }
  g_task_attach_source (task, call->timer, expire_cb);
  if (!g_cancellable_set_error_if_cancelled (g_task_get_cancellable (task), &error))
    {
      if (call->lane->n_in_flight >= CLUSTER_BOUNDED_CALL_MAX || call->lane->waiting.length > 0)
        g_queue_push_tail (&call->lane->waiting, task);
      else
        send_call (queue, task, &error);
    }
  G_UNLOCK (queues);
  if (error != NULL)
    complete (task, NULL, error);
}

/**
 * cluster_bounded_call:
 * @connection: a connection to a message bus
 * @destination: a well-known name
 * @path: an object
 * @interface: its interface
 * @method: the method to call
 * @parameters: (nullable): a floating reference is consumed
 * @reply_type: (nullable): the expected type of the reply
 * @flags: as for g_dbus_connection_call()
 * @timeout_ms: the time limit, including the time spent in the queue
 * @cancellable: (nullable): ends the wait
 * @callback: (nullable): called in the thread-default main context, with @connection as its source
 * @user_data: data for @callback
 *
 * Works like g_dbus_connection_call(), but queues the call while %CLUSTER_BOUNDED_CALL_MAX calls to @destination are in
 * flight. Calls are sent in order. A call that times out or is cancelled in the queue is never sent. Thread-safe.
 */
void
cluster_bounded_call (GDBusConnection *connection,
                      const char *destination,
                      const char *path,
                      const char *interface,
                      const char *method,
                      GVariant *parameters,
                      const GVariantType *reply_type,
                      GDBusCallFlags flags,
                      guint timeout_ms,
                      GCancellable *cancellable,
                      GAsyncReadyCallback callback,
                      gpointer user_data)
{
  GTask *task = g_task_new (connection, cancellable, callback, user_data);
  Call *call = g_new0 (Call, 1);
  GDBusMessageFlags message_flags = G_DBUS_MESSAGE_FLAGS_NONE;

  if ((flags & G_DBUS_CALL_FLAGS_NO_AUTO_START) != 0)
    message_flags |= G_DBUS_MESSAGE_FLAGS_NO_AUTO_START;
  if ((flags & G_DBUS_CALL_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION) != 0)
    message_flags |= G_DBUS_MESSAGE_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION;
  call->message = g_dbus_message_new_method_call (destination, path, interface, method);
  g_dbus_message_set_flags (call->message, message_flags);
  if (parameters != NULL)
    g_dbus_message_set_body (call->message, parameters);
  call->reply_type = reply_type != NULL ? g_variant_type_copy (reply_type) : NULL;
  call->timer = g_timeout_source_new (timeout_ms);
  if (cancellable != NULL)
    {
      g_autoptr (GSource) cancelled = g_cancellable_source_new (cancellable);

      g_source_set_dummy_callback (cancelled);
      g_source_add_child_source (call->timer, cancelled);
    }
  g_task_set_task_data (task, call, call_free);
  submit (task, destination);
}

/**
 * cluster_bounded_call_finish:
 * @result: the result that the callback received
 * @error: as for g_dbus_connection_call_finish()
 *
 * Returns: (transfer full): the reply
 */
GVariant *
cluster_bounded_call_finish (GAsyncResult *result, GError **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

static void
store_result_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  *(GAsyncResult **) user_data = g_object_ref (result);
}

/**
 * cluster_bounded_call_sync:
 *
 * The blocking form of cluster_bounded_call(), with the same arguments.
 *
 * Returns: (transfer full): the reply
 */
GVariant *
cluster_bounded_call_sync (GDBusConnection *connection,
                           const char *destination,
                           const char *path,
                           const char *interface,
                           const char *method,
                           GVariant *parameters,
                           const GVariantType *reply_type,
                           GDBusCallFlags flags,
                           guint timeout_ms,
                           GCancellable *cancellable,
                           GError **error)
{
  g_autoptr (GMainContext) context = g_main_context_new ();
  g_autoptr (GAsyncResult) result = NULL;

  g_main_context_push_thread_default (context);
  cluster_bounded_call (connection, destination, path, interface, method, parameters, reply_type, flags, timeout_ms,
                        cancellable, store_result_cb, (gpointer) &result);
  while (result == NULL)
    g_main_context_iteration (context, TRUE);
  g_main_context_pop_thread_default (context);
  return cluster_bounded_call_finish (result, error);
}

/**
 * cluster_bounded_call_is_transient:
 * @error: the error of a call
 *
 * Tells a missing answer from a refusal. After a transient error the recipient may or may not have acted on the call.
 *
 * Returns: whether the recipient was slow, restarting or disconnected, or the bus was overloaded
 */
gboolean
cluster_bounded_call_is_transient (const GError *error)
{
  static const GDBusError codes[] = {
    G_DBUS_ERROR_DISCONNECTED, G_DBUS_ERROR_LIMITS_EXCEEDED, G_DBUS_ERROR_NO_MEMORY,
    G_DBUS_ERROR_NO_REPLY,     G_DBUS_ERROR_TIMED_OUT,       G_DBUS_ERROR_TIMEOUT,
  };

  for (gsize i = 0; i < G_N_ELEMENTS (codes); i++)
    if (g_error_matches (error, G_DBUS_ERROR, (int) codes[i]))
      return TRUE;
  return g_error_matches (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT)
         || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CLOSED);
}
