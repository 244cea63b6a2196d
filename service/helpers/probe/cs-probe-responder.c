/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <time.h>

#include "cs-probe-port-wire.h"
#include "cs-probe-responder.h"

#define REQUEST_TIMEOUT_MS 2000
#define ERRORS_MAX 10

struct _CsProbeResponder
{
  GHashTable *listeners; /* port -> GSocketService */
  GHashTable *entries;   /* port -> CsProbePortEntry */
  gint64 until_us;
  GQueue clients; /* Client, oldest first */
};

typedef struct
{
  CsProbeResponder *responder;
  GSocketConnection *connection;
  guint16 port;
  GSource *input;
  guint timeout_id;
  gsize length;
  char request[CS_PROBE_RESPONDER_REQUEST_MAX];
} Client;

static void
finish (Client *client, const char *status)
{
  g_autofree char *reply = g_strdup_printf (
    "HTTP/1.1 %s\r\nContent-Length: 0\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n", status);

  g_socket_send_with_blocking (g_socket_connection_get_socket (client->connection), reply, strlen (reply), FALSE, NULL,
                               NULL);
  g_queue_remove (&client->responder->clients, client);
  g_clear_handle_id (&client->timeout_id, g_source_remove);
  g_source_destroy (client->input);
  g_source_unref (client->input);
  g_object_unref (client->connection);
  g_free (client);
}

/* Reads the limit in `lag=16MB` like PostgreSQL's sizes. Like Patroni, it takes any other text for no limit. */
static guint64
parse_lag_limit (const char *query)
{
  static const char *const units[] = { "B", "kB", "MB", "GB", "TB" };
  g_autoptr (GHashTable) parameters = g_uri_parse_params (query, -1, "&", G_URI_PARAMS_WWW_FORM, NULL);
  const char *text = parameters != NULL ? g_hash_table_lookup (parameters, "lag") : NULL;
  char *unit = NULL;
  double number = text != NULL && g_ascii_isdigit (*text) ? g_ascii_strtod (text, &unit) : 0;

  for (guint i = 0; unit != NULL && i < G_N_ELEMENTS (units) && number < (double) G_MAXINT64; i++)
    {
      if (*g_strchug (unit) == '\0' || g_ascii_strcasecmp (unit, units[i]) == 0)
        return (guint64) number;
      number *= 1024;
    }
  return G_MAXUINT64;
}

/* @target is that of the request. The paths are the health checks of Patroni's REST API. Any other path asks for the
 * primary, as all paths did in release 0.4. That includes /health, because load balancers send writes there. */
static gboolean
is_wanted (const CsProbePortEntry *entry, const char *target)
{
  static const struct
  {
    const char *path;
    gboolean primary, synchronous, asynchronous;
  } roles[] = {
    { "/replica", FALSE, TRUE, TRUE },
    { "/read-only", TRUE, TRUE, TRUE },
    { "/sync", FALSE, TRUE, FALSE },
    { "/synchronous", FALSE, TRUE, FALSE },
    { "/quorum", FALSE, TRUE, FALSE },
    { "/async", FALSE, FALSE, TRUE },
    { "/asynchronous", FALSE, FALSE, TRUE },
    { "/read-only-sync", TRUE, TRUE, FALSE },
    { "/read-only-synchronous", TRUE, TRUE, FALSE },
    { "/read-only-quorum", TRUE, TRUE, FALSE },
    { "/standby-leader", FALSE, FALSE, FALSE },
    { "/standby_leader", FALSE, FALSE, FALSE },
  };
  g_autofree char *path = NULL, *query = NULL;

  if (!g_uri_split (target, G_URI_FLAGS_ENCODED | G_URI_FLAGS_PARSE_RELAXED, NULL, NULL, NULL, NULL, &path, &query,
                    NULL, NULL))
    return entry->serves;
  if (g_str_has_suffix (path, "/"))
    path[strlen (path) - 1] = '\0';
  for (guint i = 0; i < G_N_ELEMENTS (roles); i++)
    {
      if (!g_str_equal (path, roles[i].path))
        continue;
      if ((entry->replica & CS_PROBE_REPLICA) == 0)
        return entry->serves && roles[i].primary;
      return ((entry->replica & CS_PROBE_SYNCHRONOUS) != 0 ? roles[i].synchronous : roles[i].asynchronous)
             && (query == NULL || cs_probe_port_decode_lag (entry->replica) <= parse_lag_limit (query));
    }
  return entry->serves;
}

/* The lease is compared now, so that a hung or stopped clusterd leaves no stale answer. */
static gboolean
is_serving (Client *client, gsize line_length)
{
  const CsProbePortEntry *entry = g_hash_table_lookup (client->responder->entries, GUINT_TO_POINTER (client->port));
  g_autofree char *line = g_utf8_make_valid (client->request, (gssize) line_length);
  g_auto (GStrv) words = g_strsplit (line, " ", 3);
  struct timespec now;

  clock_gettime (CLOCK_BOOTTIME, &now);
  return now.tv_sec * G_TIME_SPAN_SECOND + now.tv_nsec / 1000 < client->responder->until_us && entry != NULL
         && is_wanted (entry, g_strv_length (words) == 3 ? words[1] : "/");
}

static gboolean
contains (const char *data, gsize length, const char *text)
{
  return memmem (data, length, text, strlen (text)) != NULL;
}

/* Returns the status for what the client has sent, or NULL if more is needed. */
static const char *
choose_status (Client *client)
{
  const char *line_end = memchr (client->request, '\n', client->length);

  if (line_end != NULL && !contains (client->request, line_end - client->request, " HTTP/1."))
    return "400 Bad Request";
  if (line_end != NULL
      && (contains (client->request, client->length, "\n\r\n") || contains (client->request, client->length, "\n\n")))
    return is_serving (client, line_end - client->request) ? "200 OK" : "503 Service Unavailable";
  return client->length == sizeof client->request ? "431 Request Header Fields Too Large" : NULL;
}

static gboolean
readable_cb (GSocket *socket, GIOCondition condition, gpointer user_data)
{
  Client *client = user_data;
  g_autoptr (GError) error = NULL;
  gssize count = g_socket_receive_with_blocking (socket, client->request + client->length,
                                                 sizeof client->request - client->length, FALSE, NULL, &error);
  const char *status;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_WOULD_BLOCK))
    return G_SOURCE_CONTINUE;
  client->length += MAX (count, 0);
  status = count > 0 ? choose_status (client) : "400 Bad Request";
  if (status == NULL)
    return G_SOURCE_CONTINUE;
  finish (client, status);
  return G_SOURCE_REMOVE;
}

static gboolean
timeout_cb (gpointer user_data)
{
  Client *client = user_data;

  client->timeout_id = 0;
  finish (client, "408 Request Timeout");
  return G_SOURCE_REMOVE;
}

static gboolean
incoming_cb (GSocketService *service, GSocketConnection *connection, GObject *unused, CsProbeResponder *self)
{
  g_autoptr (GSocketAddress) address = g_socket_connection_get_local_address (connection, NULL);
  Client *client;

  if (address == NULL)
    return TRUE;
  /* Idle connections must not lock the load balancer out. */
  if (self->clients.length >= CS_PROBE_RESPONDER_CLIENTS_MAX)
    finish (g_queue_peek_head (&self->clients), "408 Request Timeout");
  client = g_new0 (Client, 1);
  client->responder = self;
  client->connection = g_object_ref (connection);
  client->port = g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (address));
  client->timeout_id = g_timeout_add (REQUEST_TIMEOUT_MS, timeout_cb, client);
  client->input = g_socket_create_source (g_socket_connection_get_socket (connection), G_IO_IN, NULL);
  g_source_set_callback (client->input, G_SOURCE_FUNC (readable_cb), client, NULL);
  g_source_attach (client->input, NULL);
  g_queue_push_tail (&self->clients, client);
  return TRUE;
}

static GSocketService *
open_listener (CsProbeResponder *self, guint16 port, GError **error)
{
  g_autoptr (GSocketService) service =
    g_object_new (G_TYPE_SOCKET_SERVICE, "active", FALSE, "listen-backlog", CS_PROBE_RESPONDER_CLIENTS_MAX, NULL);

  if (!g_socket_listener_add_inet_port (G_SOCKET_LISTENER (service), port, NULL, error))
    return NULL;
  g_signal_connect (service, "incoming", G_CALLBACK (incoming_cb), self);
  g_socket_service_start (service);
  return g_steal_pointer (&service);
}

static void
close_listener (gpointer service)
{
  g_signal_handlers_disconnect_matched (service, G_SIGNAL_MATCH_FUNC, 0, 0, NULL, incoming_cb, NULL);
  g_socket_service_stop (service);
  g_socket_listener_close (service);
  g_object_unref (service);
}

CsProbeResponder *
cs_probe_responder_new (void)
{
  CsProbeResponder *self = g_new0 (CsProbeResponder, 1);

  self->listeners = g_hash_table_new_full (NULL, NULL, NULL, close_listener);
  self->entries = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  return self;
}

void
cs_probe_responder_free (CsProbeResponder *self)
{
  while (self->clients.length > 0)
    finish (g_queue_peek_head (&self->clients), "503 Service Unavailable");
  g_hash_table_unref (self->listeners);
  g_hash_table_unref (self->entries);
  g_free (self);
}

/* Opens the ports of @table, a CS_PROBE_PORT_TABLE_TYPE, and closes all others. Returns: (transfer floating): the reply
 */
GVariant *
cs_probe_responder_set_table (CsProbeResponder *self, GVariant *table)
{
  g_autoptr (GHashTable) old = self->listeners;
  g_autoptr (GPtrArray) errors = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GVariant) list = g_variant_get_child_value (table, 1);
  gsize count;
  const CsProbePortEntry *entries = g_variant_get_fixed_array (list, &count, sizeof (CsProbePortEntry));

  self->listeners = g_hash_table_new_full (NULL, NULL, NULL, close_listener);
  g_hash_table_remove_all (self->entries);
  g_variant_get_child (table, 0, "x", &self->until_us);
  for (gsize i = 0; i < count; i++)
    {
      guint16 port = entries[i].port;
      g_autoptr (GError) error = NULL;
      gpointer listener = NULL;

      if (!g_hash_table_steal_extended (old, GUINT_TO_POINTER (port), NULL, &listener))
        listener = open_listener (self, port, &error);
      if (listener == NULL && errors->len < ERRORS_MAX)
        g_ptr_array_add (errors, g_strdup_printf ("ProbePort %u: %s", port, error->message));
      if (listener != NULL)
        g_hash_table_insert (self->listeners, GUINT_TO_POINTER (port), listener);
      g_hash_table_insert (self->entries, GUINT_TO_POINTER (port), g_memdup2 (&entries[i], sizeof entries[i]));
    }
  return g_variant_new_strv ((const char *const *) errors->pdata, errors->len);
}
