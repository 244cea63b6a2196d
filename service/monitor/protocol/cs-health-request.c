/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "cluster-duration.h"
#include "cluster-udp.h"
#include "cs-health-request.h"
#include "cs-health-tls.h"

/* The timeout is counted in slices, so a stall of this process costs the server at most one of them. */
#define SLICE_MS 250
#define REPLY_MAX (16 * 1024)
/* After the verdict, the rest of the reply is read within these limits. */
#define DRAIN_MAX (256 * 1024)
#define DRAIN_MS 1000
#define CLEAN_UP_MS 1000
/* A datagram can be lost or dropped, so it is repeated after the first slice, and then at this interval. */
#define RESEND_MS 1000

/* Exactly one asynchronous operation is pending at any time. The callback of the last one frees the request. */
struct CsHealthRequest
{
  CsHealthUrl *url;
  CsHealthFunc done; /* NULL once it has been called, or the request is canceled */
  gpointer user_data;
  gboolean is_poke;
  gboolean only_greets; /* a poke that needs TLS on a node without it */
  guint timeout_ms, left_ms;
  GSource *timer;
  GCancellable *cancellable;
  gboolean is_resolved;
  GSocket *socket;   /* of the last attempt to connect */
  GIOStream *stream; /* (nullable) */
  ClusterExpiry expiry;
  CsExpiryFunc tell_expiry; /* (nullable) */
  GString *request, *reply;
  gsize n_read;
  gint64 unread_bytes; /* in the server's UDP socket, at the last look */
  char buffer[8192];
};

static void read_more (CsHealthRequest *self);
static void connect_and_ask (CsHealthRequest *self);

static void
note_certificate (CsHealthRequest *self)
{
  if (G_IS_TLS_CONNECTION (self->stream))
    cluster_expiry_add (&self->expiry, g_tls_connection_get_peer_certificate (G_TLS_CONNECTION (self->stream)));
}

static void
disconnect (CsHealthRequest *self)
{
  /* The socket is closed first, so that closing a TLS stream cannot block. */
  if (self->socket != NULL)
    g_socket_close (self->socket, NULL);
  g_clear_object (&self->stream);
  g_clear_object (&self->socket);
}

static void
request_free (CsHealthRequest *self)
{
  g_source_destroy (self->timer);
  g_source_unref (self->timer);
  disconnect (self);
  g_object_unref (self->cancellable);
  g_string_free (self->request, TRUE);
  g_string_free (self->reply, TRUE);
  cs_health_url_unref (self->url);
  g_free (self);
}

static void
conclude (CsHealthRequest *self, CsHealthAnswer answer, const char *outcome)
{
  CsHealthFunc done = self->done;
  g_autofree char *message = NULL;

  if (done == NULL)
    return;
  self->done = NULL;
  /* Another machine may serve the target of a redirect, as when a proxy in front terminates TLS. */
  if ((answer == CS_ANSWER_MISSED || answer == CS_ANSWER_REFUSED) && self->url->is_redirected && self->reply->len == 0)
    {
      answer = CS_ANSWER_PASSED;
      outcome = _ ("the target of the redirect is not served here");
    }
  message = g_strconcat (self->url->shown, outcome != NULL ? ": " : NULL, outcome, NULL);
  note_certificate (self);
  if (self->tell_expiry != NULL)
    self->tell_expiry (answer, &self->expiry, self->user_data);
  done (answer, message, self->user_data);
}

/* Whether @error comes from this node, and not from the server. */
static gboolean
is_local_error (CsHealthRequest *self, const GError *error)
{
  return self->socket == NULL || g_error_matches (error, G_TLS_ERROR, G_TLS_ERROR_UNAVAILABLE)
         || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_TOO_MANY_OPEN_FILES)
         || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE)
         || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_PERMISSION_DENIED)
         || g_str_has_suffix (error->message, g_strerror (EADDRNOTAVAIL));
}

static void
fail (CsHealthRequest *self, const GError *error)
{
  gboolean is_refused = g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED);

  conclude (self,
            is_local_error (self, error) ? CS_ANSWER_UNKNOWN
            : is_refused                 ? CS_ANSWER_REFUSED
                                         : CS_ANSWER_MISSED,
            is_refused ? _ ("connection refused") : error->message);
  request_free (self);
}

static void
set_timer (CsHealthRequest *self)
{
  g_source_set_ready_time (self->timer,
                           g_get_monotonic_time () + MIN (self->left_ms, SLICE_MS) * G_TIME_SPAN_MILLISECOND);
}

/* Returns -1 unless the server has a socket on this node. */
static gint64
count_unread (CsHealthRequest *self)
{
  g_autoptr (GSocketAddress) server = g_socket_get_remote_address (self->socket, NULL);

  return server != NULL ? cluster_udp_count_unread (G_INET_SOCKET_ADDRESS (server)) : -1;
}

/* The queue of a busy server may never be empty, but only that of a hung one never shrinks. */
static void
judge_queue (CsHealthRequest *self)
{
  gint64 before = self->unread_bytes;

  self->unread_bytes = count_unread (self);
  if (self->unread_bytes < 0)
    conclude (self, CS_ANSWER_UNKNOWN, _ ("the port's socket is not on this node"));
  else if (self->unread_bytes == 0 || self->unread_bytes < before)
    conclude (self, CS_ANSWER_PASSED, _ ("the server reads its requests"));
  if (self->done == NULL)
    g_cancellable_cancel (self->cancellable);
}

static gboolean
send_datagram (CsHealthRequest *self, GError **error)
{
  return g_socket_send_with_blocking (self->socket, self->request->str, self->request->len, FALSE, NULL, error) >= 0;
}

static void
follow_datagram (CsHealthRequest *self)
{
  const CsHealthScheme *scheme = self->url->scheme;
  guint waited_ms = self->timeout_ms - self->left_ms;

  if (scheme->flags & CS_SCHEME_LOCAL)
    judge_queue (self);
  else if (waited_ms == SLICE_MS || waited_ms % RESEND_MS == 0)
    {
      if (scheme->rephrase != NULL)
        scheme->rephrase (self->request);
      send_datagram (self, NULL);
    }
}

static gboolean
dispatch_timer (GSource *source, GSourceFunc callback, gpointer user_data)
{
  CsHealthRequest *self = user_data;
  g_autofree char *duration = NULL, *outcome = NULL;

  self->left_ms -= MIN (self->left_ms, SLICE_MS);
  if ((self->url->scheme->flags & CS_SCHEME_UDP) && self->stream != NULL && self->done != NULL)
    follow_datagram (self);
  if (self->left_ms > 0)
    {
      set_timer (self);
      return G_SOURCE_CONTINUE;
    }
  duration = cluster_duration_format_spaced (self->timeout_ms);
  outcome = g_strdup_printf (self->is_resolved ? _ ("no answer within %s") : _ ("the name was not resolved within %s"),
                             duration);
  conclude (self, self->is_resolved ? CS_ANSWER_TIMED_OUT : CS_ANSWER_UNKNOWN, outcome);
  g_cancellable_cancel (self->cancellable);
  return G_SOURCE_REMOVE;
}

static void
judge (CsHealthRequest *self, gboolean is_end)
{
  g_autofree char *outcome = NULL;
  CsHealthAnswer answer =
    self->is_poke ? CS_ANSWER_PASSED : self->url->scheme->judge (self->url, self->reply, is_end, &outcome);

  if (self->only_greets && !cs_health_tls_is_record (self->reply))
    answer = CS_ANSWER_MISSED;
  if (answer != CS_ANSWER_PENDING)
    conclude (self, answer, outcome);
  else if (is_end)
    conclude (self, CS_ANSWER_MISSED,
              self->reply->len == 0 ? _ ("the connection was closed without an answer")
                                    : _ ("the answer is incomplete"));
  if (self->done == NULL)
    self->left_ms = DRAIN_MS;
}

/* The redirect to HTTPS or to a first page works even while the application is dead. Its target gets the time left. */
static gboolean
follow_redirect (CsHealthRequest *self)
{
  CsHealthUrl *next = self->is_poke ? NULL : cs_health_schemes_find_redirect (self->url, self->reply);

  if (next == NULL)
    return FALSE;
  note_certificate (self);
  disconnect (self);
  cs_health_url_unref (self->url);
  self->url = next;
  connect_and_ask (self);
  return TRUE;
}

static void
read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsHealthRequest *self = user_data;
  g_autoptr (GError) error = NULL;
  gssize count = g_input_stream_read_finish (G_INPUT_STREAM (source), result, &error);

  if (count < 0)
    {
      fail (self, error);
      return;
    }
  self->n_read += (gsize) count;
  if (self->done != NULL)
    {
      g_string_append_len (self->reply, self->buffer, count);
      if (follow_redirect (self))
        return;
      judge (self, count == 0 || self->reply->len >= REPLY_MAX || (self->url->scheme->flags & CS_SCHEME_UDP));
    }
  if (self->done != NULL || (count > 0 && (self->url->scheme->flags & CS_SCHEME_DRAIN) && self->n_read < DRAIN_MAX))
    read_more (self);
  else
    request_free (self);
}

static void
read_more (CsHealthRequest *self)
{
  g_input_stream_read_async (g_io_stream_get_input_stream (self->stream), self->buffer, sizeof self->buffer,
                             G_PRIORITY_DEFAULT, self->cancellable, read_cb, self);
}

static void
written_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsHealthRequest *self = user_data;
  g_autoptr (GError) error = NULL;

  if (!g_output_stream_write_all_finish (G_OUTPUT_STREAM (source), result, NULL, &error))
    {
      fail (self, error);
      return;
    }
  if (self->url->scheme->flags & CS_SCHEME_HALF_CLOSE)
    g_socket_shutdown (self->socket, FALSE, TRUE, NULL);
  read_more (self);
}

static gboolean
begin_tls (CsHealthRequest *self, GError **error)
{
  g_autoptr (GIOStream) stream = cs_health_tls_new (self->stream, self->url, error);

  return stream != NULL && g_set_object (&self->stream, stream);
}

static void
connected_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsHealthRequest *self = user_data;
  GSocketConnection *connection = NULL;
  g_autoptr (GError) error = NULL;

  g_signal_handlers_disconnect_by_data (source, self);
  if (G_IS_SOCKET_CLIENT (source))
    connection = g_socket_client_connect_finish (G_SOCKET_CLIENT (source), result, &error);
  else if (g_socket_connection_connect_finish (G_SOCKET_CONNECTION (source), result, &error))
    connection = g_object_ref (G_SOCKET_CONNECTION (source));
  self->stream = G_IO_STREAM (connection);
  if (connection != NULL)
    g_set_object (&self->socket, g_socket_connection_get_socket (connection));
  if (connection == NULL
      || ((self->url->scheme->flags & CS_SCHEME_TLS) && !self->only_greets && !begin_tls (self, &error))
      || ((self->url->scheme->flags & CS_SCHEME_UDP) && !send_datagram (self, &error)))
    fail (self, error);
  else if (self->url->scheme->flags & CS_SCHEME_UDP)
    read_more (self);
  else if (self->url->scheme->judge == NULL)
    {
      setsockopt (g_socket_get_fd (self->socket), SOL_SOCKET, SO_LINGER, &(struct linger){ .l_onoff = 1 },
                  sizeof (struct linger));
      g_socket_close (self->socket, NULL);
      conclude (self, CS_ANSWER_PASSED, _ ("connected"));
      request_free (self);
    }
  else
    g_output_stream_write_all_async (g_io_stream_get_output_stream (self->stream), self->request->str,
                                     self->request->len, G_PRIORITY_DEFAULT, self->cancellable, written_cb, self);
}

static void
event_cb (GSocketClient *client,
          GSocketClientEvent event,
          GSocketConnectable *connectable,
          GIOStream *connection,
          gpointer user_data)
{
  CsHealthRequest *self = user_data;

  if (event != G_SOCKET_CLIENT_CONNECTING)
    return;
  self->is_resolved = TRUE;
  g_set_object (&self->socket, g_socket_connection_get_socket (G_SOCKET_CONNECTION (connection)));
  /* The last ACK of the handshake is delayed, and a reset replaces it. The server never accepts the connection, so it
   * neither logs nor counts it. */
  if (self->url->scheme->judge == NULL)
    g_socket_set_option (self->socket, IPPROTO_TCP, TCP_QUICKACK, 0, NULL);
}

static GSocketConnectable *
new_target (const CsHealthUrl *url)
{
  if (url->host == NULL)
    return G_SOCKET_CONNECTABLE (g_unix_socket_address_new (url->path));
  if (g_hostname_is_ip_address (url->host))
    return G_SOCKET_CONNECTABLE (g_inet_socket_address_new_from_string (url->host, url->port));
  return g_network_address_new (url->host, url->port);
}

/* GSocketClient leaks its task, and with it the main context, if a connection fails after more than 250 ms. An IP
 * address does not need it. Returns whether the attempt has begun. */
static gboolean
connect_directly (CsHealthRequest *self, GSocketAddress *address, GSocketType type)
{
  g_autoptr (GSocket) socket =
    g_socket_new (g_socket_address_get_family (address), type, G_SOCKET_PROTOCOL_DEFAULT, NULL);
  g_autoptr (GSocketConnection) connection = NULL;

  if (socket == NULL)
    return FALSE;
  connection = g_socket_connection_factory_create_connection (socket);
  event_cb (NULL, G_SOCKET_CLIENT_CONNECTING, NULL, G_IO_STREAM (connection), self);
  g_socket_connection_connect_async (connection, address, self->cancellable, connected_cb, self);
  return TRUE;
}

static void
connect_and_ask (CsHealthRequest *self)
{
  const CsHealthUrl *url = self->url;
  g_autoptr (GSocketClient) client = g_socket_client_new ();
  g_autoptr (GSocketConnectable) target = new_target (url);

  g_string_truncate (self->request, 0);
  g_string_truncate (self->reply, 0);
  if (self->only_greets)
    cs_health_tls_greet (self->request);
  else if (self->is_poke)
    url->scheme->poke (url, self->request);
  else if (url->scheme->ask != NULL)
    url->scheme->ask (url, self->request);
  if (target == NULL) /* the zone of an IPv6 address names no interface; the resolver reports that */
    target = g_network_address_new (url->host, url->port);
  if (url->scheme->flags & CS_SCHEME_UDP)
    g_socket_client_set_socket_type (client, G_SOCKET_TYPE_DATAGRAM);
  if (G_IS_INET_SOCKET_ADDRESS (target)
      && connect_directly (self, G_SOCKET_ADDRESS (target), g_socket_client_get_socket_type (client)))
    return;
  g_socket_client_set_enable_proxy (client, FALSE);
  g_signal_connect (client, "event", G_CALLBACK (event_cb), self);
  g_socket_client_connect_async (client, target, self->cancellable, connected_cb, self);
}

static CsHealthRequest *
start (CsHealthUrl *url, gboolean is_poke, guint timeout_ms, CsHealthFunc done, gpointer user_data)
{
  static GSourceFuncs timer_funcs = { .dispatch = dispatch_timer };
  CsHealthRequest *self = g_new0 (CsHealthRequest, 1);

  self->url = cs_health_url_ref (url);
  self->done = done;
  self->user_data = user_data;
  self->is_poke = is_poke;
  self->only_greets = is_poke && (url->scheme->flags & CS_SCHEME_TLS) && !cs_health_tls_is_available ();
  self->timeout_ms = self->left_ms = timeout_ms;
  self->cancellable = g_cancellable_new ();
  self->request = g_string_new (NULL);
  self->reply = g_string_new (NULL);
  self->timer = g_source_new (&timer_funcs, sizeof (GSource));
  g_source_set_priority (self->timer, G_PRIORITY_DEFAULT + 1); /* an answer that has arrived is read first */
  g_source_set_callback (self->timer, NULL, self, NULL);
  set_timer (self);
  g_source_attach (self->timer, g_main_context_get_thread_default ());
  connect_and_ask (self);
  return self;
}

CsHealthRequest *
cs_health_request_start (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data)
{
  return start (url, FALSE, timeout_ms, done, user_data);
}

/* Sends the `poke` of the scheme, which must have one. Any reply passes. */
CsHealthRequest *
cs_health_request_poke (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data)
{
  return start (url, TRUE, timeout_ms, done, user_data);
}

/* @func gets the request's user data. */
void
cs_health_request_watch_expiry (CsHealthRequest *self, CsExpiryFunc func)
{
  self->tell_expiry = func;
}

/* The callback will not be called. The request is freed in a later iteration of its main context. */
void
cs_health_request_cancel (CsHealthRequest *self)
{
  self->done = NULL;
  g_cancellable_cancel (self->cancellable);
}

typedef struct
{
  CsHealthAnswer answer;
  char **message;
} Outcome;

static void
ran_cb (CsHealthAnswer answer, const char *message, gpointer user_data)
{
  Outcome *outcome = user_data;

  outcome->answer = answer;
  *outcome->message = g_strdup (message);
}

static gboolean
expire_cb (gpointer user_data)
{
  return G_SOURCE_REMOVE;
}

/* Makes one request, and blocks until it has ended. */
CsHealthAnswer
cs_health_request_run (CsHealthUrl *url, guint timeout_ms, char **message)
{
  g_autoptr (GMainContext) context = g_main_context_new ();
  Outcome outcome = { CS_ANSWER_PENDING, message };
  g_autoptr (GSource) limit = NULL;
  GCancellable *alive;

  g_main_context_push_thread_default (context);
  alive = cs_health_request_start (url, timeout_ms, ran_cb, &outcome)->cancellable;
  g_object_add_weak_pointer (G_OBJECT (alive), (gpointer *) &alive);
  while (outcome.answer == CS_ANSWER_PENDING)
    g_main_context_iteration (context, TRUE);
  /* For a host name, GSocketClient may never release the cancellable. See connect_directly(). */
  limit = g_timeout_source_new (DRAIN_MS + CLEAN_UP_MS);
  g_source_set_callback (limit, expire_cb, NULL, NULL);
  g_source_attach (limit, context);
  while (alive != NULL && !g_source_is_destroyed (limit))
    g_main_context_iteration (context, TRUE);
  g_source_destroy (limit);
  g_clear_weak_pointer (&alive);
  g_main_context_pop_thread_default (context);
  return outcome.answer;
}
