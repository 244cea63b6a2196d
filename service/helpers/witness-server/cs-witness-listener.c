/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <sys/socket.h>

#include "cs-witness-listener.h"
#include "cs-witness-record.h"
#include "cs-witness-store.h"

/* Accepts and authenticates connections. Each has a thread, so a slow cluster does not delay the others. */

#define CONNECTIONS_MAX 2000
#define CONNECTIONS_PER_CLUSTER 128
/* Connections without a valid key that one address may make in each period. */
#define ATTEMPTS_PER_ADDRESS 64
/* A connection that has shown no valid key is closed after one to two periods. */
#define PERIOD_S 5
#define IDLE_TIMEOUT_S 30
/* Each handshake occupies one of the 10 threads of GIO's pool, which grows only slowly. */
#define HANDSHAKES_MAX 8
/* After this time, a handshake gives way to a newer connection. */
#define HANDSHAKE_GRACE_US (500 * G_TIME_SPAN_MILLISECOND)
/* After this time a node has given up, so a handshake gives way to any connection. */
#define HANDSHAKE_LIMIT_US (2 * G_TIME_SPAN_SECOND)

typedef struct
{
  const char *directory;
  GMutex mutex; /* protects the rest, and the store of each Connection */
  guint64 last_number;
  GPtrArray *connections;
  GHashTable *stores;   /* by path */
  GHashTable *attempts; /* address → count in this period */
  GQueue waiting;       /* for a handshake, newest first */
  GQueue handshakes;    /* oldest first */
} Listener;

typedef struct
{
  Listener *listener;
  GSocketConnection *tcp;
  char *address;
  guint64 number;
  guint periods;
  GCond turn;            /* signaled when it may be able to begin its handshake */
  gint64 handshake_us;   /* when it began */
  CsWitnessStore *store; /* NULL until it is authenticated */
} Connection;

static int
add_attempts (Listener *self, const char *address, int change)
{
  int *count = g_hash_table_lookup (self->attempts, address);

  if (count == NULL)
    {
      count = g_new0 (int, 1);
      g_hash_table_insert (self->attempts, g_strdup (address), count);
    }
  return *count += change;
}

/* The key of the first request ties a connection to one record. */
static CsWitnessStatus
authenticate (Connection *connection, GVariant *request)
{
  Listener *self = connection->listener;
  g_autofree char *path = NULL;
  CsWitnessStore *store;
  const char *key;
  guint count = 0;

  g_variant_get_child (request, 2, "&s", &key);
  path = cs_witness_store_build_path (self->directory, key);
  if (!g_file_test (path, G_FILE_TEST_EXISTS))
    return CS_WITNESS_STATUS_UNKNOWN_KEY;
  g_mutex_lock (&self->mutex);
  if (!g_hash_table_contains (self->stores, path))
    g_hash_table_insert (self->stores, g_strdup (path), cs_witness_store_new (path));
  store = g_hash_table_lookup (self->stores, path);
  for (guint i = 0; i < self->connections->len; i++)
    count += ((Connection *) self->connections->pdata[i])->store == store;
  if (count < CONNECTIONS_PER_CLUSTER)
    {
      connection->store = store;
      add_attempts (self, connection->address, -1);
    }
  g_mutex_unlock (&self->mutex);
  return connection->store != NULL ? CS_WITNESS_STATUS_OK : CS_WITNESS_STATUS_LIMIT;
}

static gboolean
answer_next (Connection *connection, GIOStream *stream)
{
  g_autoptr (GVariant) request =
    cs_witness_protocol_read (g_io_stream_get_input_stream (stream), CS_WITNESS_REQUEST, NULL);
  CsWitnessStatus status;
  GVariant *reply;

  if (request == NULL)
    return FALSE;
  status = connection->store != NULL ? CS_WITNESS_STATUS_OK : authenticate (connection, request);
  reply = status == CS_WITNESS_STATUS_OK ? cs_witness_store_answer (connection->store, request, connection->number)
                                         : cs_witness_record_reply (NULL, status);
  return cs_witness_protocol_write (g_io_stream_get_output_stream (stream), reply, NULL)
         && status == CS_WITNESS_STATUS_OK;
}

static void
interrupt (Connection *connection)
{
  shutdown (g_socket_get_fd (g_socket_connection_get_socket (connection->tcp)), SHUT_RDWR);
}

static void
wake_next (Listener *self)
{
  if (self->waiting.head != NULL)
    g_cond_signal (&((Connection *) self->waiting.head->data)->turn);
}

static gint64
get_end_us (const Connection *shaking, const Connection *waiting)
{
  return shaking->handshake_us + (shaking->number < waiting->number ? HANDSHAKE_GRACE_US : HANDSHAKE_LIMIT_US);
}

static int
newest_first (gconstpointer a, gconstpointer b, gpointer user_data)
{
  return ((const Connection *) a)->number > ((const Connection *) b)->number ? -1 : 1;
}

/* The newest connection goes first, so that a node does not wait behind a backlog of stalled ones. */
static void
await_turn (Connection *connection)
{
  Listener *self = connection->listener;
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  g_queue_insert_sorted (&self->waiting, connection, newest_first, NULL);
  while (g_queue_peek_head (&self->waiting) != connection || self->handshakes.length >= HANDSHAKES_MAX)
    {
      const Connection *oldest = g_queue_peek_head (&self->handshakes);

      if (g_queue_peek_head (&self->waiting) != connection)
        g_cond_wait (&connection->turn, &self->mutex);
      else if (g_get_monotonic_time () < get_end_us (oldest, connection))
        g_cond_wait_until (&connection->turn, &self->mutex, get_end_us (oldest, connection));
      else
        interrupt (g_queue_pop_head (&self->handshakes));
    }
  connection->handshake_us = g_get_monotonic_time ();
  g_queue_push_tail (&self->handshakes, g_queue_pop_head (&self->waiting));
  wake_next (self);
}

static gboolean
shake_hands (Connection *connection, GIOStream *stream)
{
  Listener *self = connection->listener;
  gboolean is_done;

  await_turn (connection);
  is_done = g_tls_connection_handshake (G_TLS_CONNECTION (stream), NULL, NULL);
  g_mutex_lock (&self->mutex);
  g_queue_remove (&self->handshakes, connection);
  wake_next (self);
  g_mutex_unlock (&self->mutex);
  return is_done;
}

static void
serve (Connection *connection)
{
  GSocket *socket = g_socket_connection_get_socket (connection->tcp);
  g_autoptr (GTlsCertificate) certificate = NULL;
  g_autoptr (GIOStream) stream = NULL;
  g_autoptr (GError) error = NULL;

  g_socket_set_timeout (socket, IDLE_TIMEOUT_S);
  /* A silent connection does not take the place of a handshake. */
  if (!g_socket_condition_wait (socket, G_IO_IN, NULL, NULL) || g_socket_get_available_bytes (socket) <= 0)
    return;
  certificate = cs_witness_store_load_certificate (connection->listener->directory, &error);
  stream = certificate != NULL ? cs_witness_protocol_start_tls (connection->tcp, certificate, &error) : NULL;
  if (stream == NULL)
    g_message ("%s", error->message);
  else if (shake_hands (connection, stream))
    while (answer_next (connection, stream))
      ;
  /* From here on period_cb() leaves the socket alone, which closes with the stream. */
  g_mutex_lock (&connection->listener->mutex);
  connection->periods = 2;
  g_mutex_unlock (&connection->listener->mutex);
}

static void
connection_free (gpointer data)
{
  Connection *connection = data;

  g_object_unref (connection->tcp);
  g_cond_clear (&connection->turn);
  g_free (connection->address);
  g_free (connection);
}

static gpointer
connection_thread (gpointer data)
{
  Connection *connection = data;
  Listener *self = connection->listener;

  serve (connection);
  g_mutex_lock (&self->mutex);
  g_ptr_array_remove_fast (self->connections, connection);
  g_mutex_unlock (&self->mutex);
  return NULL;
}

static gboolean
incoming_cb (GSocketService *service, GSocketConnection *tcp, GObject *source, Listener *self)
{
  g_autoptr (GSocketAddress) peer = g_socket_connection_get_remote_address (tcp, NULL);
  Connection *connection;
  GThread *thread = NULL;

  if (!G_IS_INET_SOCKET_ADDRESS (peer))
    return TRUE;
  connection = g_new0 (Connection, 1);
  connection->listener = self;
  g_cond_init (&connection->turn);
  connection->tcp = g_object_ref (tcp);
  connection->address = g_inet_address_to_string (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (peer)));
  g_mutex_lock (&self->mutex);
  connection->number = ++self->last_number;
  if (self->connections->len < CONNECTIONS_MAX && add_attempts (self, connection->address, 1) <= ATTEMPTS_PER_ADDRESS)
    thread = g_thread_try_new ("connection", connection_thread, connection, NULL);
  if (thread != NULL)
    {
      g_ptr_array_add (self->connections, connection);
      g_thread_unref (thread);
    }
  else
    connection_free (connection);
  g_mutex_unlock (&self->mutex);
  return TRUE;
}

static gboolean
period_cb (gpointer data)
{
  Listener *self = data;

  g_mutex_lock (&self->mutex);
  g_hash_table_remove_all (self->attempts);
  for (guint i = 0; i < self->connections->len; i++)
    {
      Connection *connection = self->connections->pdata[i];

      if (connection->store == NULL && ++connection->periods == 2)
        interrupt (connection);
    }
  g_mutex_unlock (&self->mutex);
  return G_SOURCE_CONTINUE;
}

/* Serves until the process is killed, which is safe at any time. */
void
cs_witness_listener_run (GSocketService *service, const char *directory)
{
  Listener self = {
    .directory = directory,
    .connections = g_ptr_array_new_with_free_func (connection_free),
    .stores = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) cs_witness_store_free),
    .attempts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free),
  };

  g_mutex_init (&self.mutex);
  g_signal_connect (service, "incoming", G_CALLBACK (incoming_cb), &self);
  g_timeout_add_seconds (PERIOD_S, period_cb, &self);
  while (TRUE)
    g_main_context_iteration (NULL, TRUE);
}
