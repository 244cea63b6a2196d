/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gnetworking.h>
#include <glib/gi18n-lib.h>

#include "cs-witness-protocol.h"

/* The connection between a node and a witness server: TLS, in which each message is a 32-bit length and a GVariant,
 * both little-endian. A token is "FINGERPRINT-KEY": the hash of the server's certificate, and the secret of one record.
 */

static GVariant *
swap_if_big_endian (GVariant *value)
{
  return G_BYTE_ORDER == G_BIG_ENDIAN ? g_variant_byteswap (value) : g_variant_ref (value);
}

/* Blocks. Consumes a floating @message. */
gboolean
cs_witness_protocol_write (GOutputStream *stream, GVariant *message, GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (message), value = swap_if_big_endian (owned);
  g_autoptr (GByteArray) frame = g_byte_array_new ();
  guint32 length = GUINT32_TO_LE (g_variant_get_size (value));

  g_byte_array_append (frame, (const guint8 *) &length, sizeof length);
  g_byte_array_append (frame, g_variant_get_data (value), g_variant_get_size (value));
  return g_output_stream_write_all (stream, frame->data, frame->len, NULL, NULL, error);
}

static gboolean
read_exactly (GInputStream *stream, gpointer data, gsize size, GError **error)
{
  gsize count;

  if (!g_input_stream_read_all (stream, data, size, &count, NULL, error))
    return FALSE;
  if (count < size)
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_CLOSED, _ ("The connection was closed"));
  return count == size;
}

/* Blocks. Returns: (transfer full) (nullable): a message of @type in normal form */
GVariant *
cs_witness_protocol_read (GInputStream *stream, const char *type, GError **error)
{
  guint32 length;

  if (!read_exactly (stream, &length, sizeof length, error))
    return NULL;
  length = GUINT32_FROM_LE (length);
  if (length > 0 && length <= CS_WITNESS_MESSAGE_MAX_BYTES)
    {
      gpointer data = g_malloc (length);
      g_autoptr (GBytes) bytes = g_bytes_new_take (data, length);
      g_autoptr (GVariant) message = NULL;

      if (!read_exactly (stream, data, length, error))
        return NULL;
      message = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (type), bytes, FALSE));
      if (g_variant_is_normal_form (message))
        return swap_if_big_endian (message);
    }
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _ ("Invalid witness message"));
  return NULL;
}

/* Returns the server's end of a TLS connection, or the client's if @own is NULL. No certificate authority is trusted.
 * GIO's usual constructors would load all of them for each connection. */
GIOStream *
cs_witness_protocol_start_tls (GSocketConnection *connection, GTlsCertificate *own, GError **error)
{
  GTlsBackend *backend = g_tls_backend_get_default ();
  GType type = own != NULL ? g_tls_backend_get_server_connection_type (backend)
                           : g_tls_backend_get_client_connection_type (backend);

  g_socket_set_option (g_socket_connection_get_socket (connection), IPPROTO_TCP, TCP_NODELAY, 1, NULL);
  return g_initable_new (type, NULL, error, "base-io-stream", connection, "use-system-certdb", FALSE, "database", NULL,
                         "certificate", own, NULL);
}

char *
cs_witness_protocol_fingerprint (GTlsCertificate *certificate)
{
  g_autoptr (GByteArray) der = NULL;

  g_object_get (certificate, "certificate", &der, NULL);
  return g_compute_checksum_for_data (G_CHECKSUM_SHA256, der->data, der->len);
}
