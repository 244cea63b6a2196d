/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>

#include "cs-alert-client.h"
#include "cs-dictionary.h"

/* cluster-alert keeps the time limit. This is extra time for systemd to start it. */
#define START_MS 15000

typedef struct
{
  GVariant *request;
  GSocketConnection *connection;
  GCancellable *cancellable;
  guint timeout_id;
  CsAlertSent done;
  gpointer user_data;
  char reply[4096];
} Call;

static void
finish (Call *call, CsAlertResult result, const char *message)
{
  call->done (result, message, call->user_data);
  g_clear_handle_id (&call->timeout_id, g_source_remove);
  g_clear_object (&call->connection);
  g_object_unref (call->cancellable);
  g_variant_unref (call->request);
  g_free (call);
}

static void
fail (Call *call, const GError *error)
{
  g_autofree char *message =
    g_strdup_printf (_ ("cluster-alert did not respond (%s); run: systemctl status cluster-alert.socket"),
                     error != NULL ? error->message : _ ("no reply"));

  finish (call, CS_ALERT_FAILED, message);
}

static gboolean
timeout_cb (gpointer user_data)
{
  Call *call = user_data;

  call->timeout_id = 0;
  g_cancellable_cancel (call->cancellable);
  return G_SOURCE_REMOVE;
}

static void
read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  Call *call = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = NULL;
  g_autoptr (GVariant) reply = NULL;
  const char *message;
  gsize length = 0;
  guint code;

  g_input_stream_read_all_finish (G_INPUT_STREAM (source), result, &length, &error);
  bytes = g_bytes_new (call->reply, length);
  reply = g_variant_ref_sink (g_variant_new_from_bytes (CS_ALERT_REPLY_TYPE, bytes, FALSE));
  if (error != NULL || !g_variant_is_normal_form (reply))
    {
      fail (call, error);
      return;
    }
  g_variant_get (reply, "(u&s)", &code, &message);
  finish (call, code <= CS_ALERT_RESULT_MAX ? code : CS_ALERT_FAILED, message);
}

static void
written_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  Call *call = user_data;
  g_autoptr (GError) error = NULL;

  if (g_output_stream_write_all_finish (G_OUTPUT_STREAM (source), result, NULL, &error)
      && g_socket_shutdown (g_socket_connection_get_socket (call->connection), FALSE, TRUE, &error))
    g_input_stream_read_all_async (g_io_stream_get_input_stream (G_IO_STREAM (call->connection)), call->reply,
                                   sizeof call->reply, G_PRIORITY_DEFAULT, call->cancellable, read_cb, call);
  else
    fail (call, error);
}

static void
connected_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  Call *call = user_data;
  g_autoptr (GError) error = NULL;

  if (g_socket_connection_connect_finish (call->connection, result, &error))
    g_output_stream_write_all_async (g_io_stream_get_output_stream (G_IO_STREAM (call->connection)),
                                     g_variant_get_data (call->request), g_variant_get_size (call->request),
                                     G_PRIORITY_DEFAULT, call->cancellable, written_cb, call);
  else
    fail (call, error);
}

static gboolean
no_socket_cb (gpointer user_data)
{
  fail (user_data, NULL);
  return G_SOURCE_REMOVE;
}

static GVariant *
new_request (CsModel *model, CsAlert *alert, GVariant *event, guint timeout_ms)
{
  const char *sender = cs_model_get_name (model, CS_OBJECT_NODE, cs_model_get_local_node_id (model));
  GVariantBuilder request;

  g_variant_builder_init (&request, CS_ALERT_REQUEST_TYPE);
  for (guint i = 0; i < alert->properties.count; i++)
    cs_dictionary_add (&request, cs_alert_specs[i].name,
                       i == CS_ALERT_TIMEOUT ? g_variant_new_uint32 (timeout_ms)
                                             : cs_properties_get (&alert->properties, i));
  cs_dictionary_add (&request, "cluster", g_variant_new_string (cs_model_get_name (model, CS_OBJECT_CLUSTER, "")));
  cs_dictionary_add (&request, "sender", g_variant_new_string (sender != NULL ? sender : ""));
  cs_dictionary_add (&request, "event", event);
  return g_variant_ref_sink (g_variant_builder_end (&request));
}

/* Has cluster-alert deliver @event, within the timeout of @alert and at most @limit_ms. Never blocks. */
void
cs_alert_client_send (const CsAlertClient *self,
                      CsAlert *alert,
                      GVariant *event,
                      guint limit_ms,
                      CsAlertSent done,
                      gpointer user_data)
{
  guint timeout_ms = MIN (cs_properties_get_uint (&alert->properties, CS_ALERT_TIMEOUT), limit_ms);
  g_autoptr (GSocketAddress) address = g_unix_socket_address_new (self->socket_path);
  g_autoptr (GSocket) socket =
    g_socket_new (G_SOCKET_FAMILY_UNIX, G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_DEFAULT, NULL);
  Call *call = g_new0 (Call, 1);

  call->request = new_request (self->model, alert, event, timeout_ms);
  call->cancellable = g_cancellable_new ();
  call->done = done;
  call->user_data = user_data;
  if (socket == NULL)
    {
      g_idle_add (no_socket_cb, call);
      return;
    }
  call->timeout_id = g_timeout_add (timeout_ms + START_MS, timeout_cb, call);
  call->connection = g_socket_connection_factory_create_connection (socket);
  g_socket_connection_connect_async (call->connection, address, call->cancellable, connected_cb, call);
}
