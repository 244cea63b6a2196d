/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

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

/* GIO resumes earlier sessions over a socket connection, and those show the certificate from before a renewal. It does
 * not over any other kind of stream. */
GIOStream *
cs_health_tls_new (GIOStream *plain, const CsHealthUrl *url, GError **error)
{
  g_autoptr (GSocketConnectable) identity = g_network_address_new (url->server_name, url->port);
  g_autoptr (GIOStream) base =
               g_simple_io_stream_new (g_io_stream_get_input_stream (plain), g_io_stream_get_output_stream (plain));
  GIOStream *stream = g_tls_client_connection_new (base, identity, error);

  if (stream == NULL)
    return NULL;
  g_object_set_data_full (G_OBJECT (base), "connection", g_object_ref (plain), g_object_unref);
  g_tls_connection_set_database (G_TLS_CONNECTION (stream), NULL);
  g_tls_connection_set_require_close_notify (G_TLS_CONNECTION (stream), FALSE);
  g_signal_connect (stream, "accept-certificate", G_CALLBACK (accept_certificate_cb), NULL);
  return stream;
}
