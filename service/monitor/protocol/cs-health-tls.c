/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-health-tls.h"

/* The check asks whether the server answers. A certificate rarely names the IP address, and no restart renews it. */
static gboolean
accept_certificate_cb (GTlsConnection *connection,
                       GTlsCertificate *certificate,
                       GTlsCertificateFlags errors,
                       gpointer user_data)
{
  return TRUE;
}

gboolean
cs_health_tls_is_available (void)
{
  return g_tls_backend_supports_tls (g_tls_backend_get_default ());
}

/* RFC 5246, section 7.4.1.2: a ClientHello with one cipher suite. A server may refuse it, but does so with an alert. */
void
cs_health_tls_greet (GString *request)
{
  static const char hello[] = "\x16\x03\x01\x00\x2d\x01\x00\x00\x29\x03\x03"
                              "Cluster Server asks for TLS.\r\n\r\n" /* the random bytes end a plain request */
                              "\x00\x00\x02\xc0\x2f\x01\x00";

  g_string_append_len (request, hello, sizeof hello - 1);
}

/* Whether @reply begins like a record with an alert or a handshake. */
gboolean
cs_health_tls_is_record (const GString *reply)
{
  return reply->str[0] == 0x15 || reply->str[0] == 0x16;
}

/* GIO resumes earlier sessions over a socket connection, and those show the certificate from before a renewal. It does
 * not over any other kind of stream. */
GIOStream *
cs_health_tls_new (GIOStream *plain, const CsHealthUrl *url, GError **error)
{
  g_autoptr (GSocketConnectable) identity = g_network_address_new (url->server_name, url->port);
  g_autoptr (GIOStream) base =
    g_simple_io_stream_new (g_io_stream_get_input_stream (plain), g_io_stream_get_output_stream (plain));
  GIOStream *stream;

  if (!cs_health_tls_is_available ())
    {
      g_set_error_literal (error, G_TLS_ERROR, G_TLS_ERROR_UNAVAILABLE,
                           _ ("TLS is not available on this node; install the package glib-networking, and reboot"));
      return NULL;
    }
  stream = g_tls_client_connection_new (base, identity, error);
  if (stream == NULL)
    return NULL;
  g_object_set_data_full (G_OBJECT (base), "connection", g_object_ref (plain), g_object_unref);
  g_tls_connection_set_database (G_TLS_CONNECTION (stream), NULL);
  g_tls_connection_set_require_close_notify (G_TLS_CONNECTION (stream), FALSE);
  g_signal_connect (stream, "accept-certificate", G_CALLBACK (accept_certificate_cb), NULL);
  return stream;
}
