/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <sys/socket.h>

#include "cluster-error.h"
#include "cs-witness-protocol.h"
#include "cs-witness-remote.h"

/* Passes the requests of clusterd to a witness server. */

/* Shorter than the wait of clusterd, so that it learns the cause. */
#define EXCHANGE_TIMEOUT_S 2
#define SETUP_TIMEOUT_S 10

void
cs_witness_remote_clear (CsWitnessRemote *self)
{
  g_clear_object (&self->stream);
  g_clear_pointer (&self->target, g_free);
}

static gboolean
accept_certificate_cb (GTlsConnection *connection, GTlsCertificate *peer, GTlsCertificateFlags errors, gpointer token)
{
  g_autofree char *fingerprint = cs_witness_protocol_fingerprint (peer);

  return g_str_has_prefix (token, fingerprint);
}

static gboolean
is_this_machine (GSocketConnection *connection)
{
  g_autoptr (GSocketAddress) peer = g_socket_connection_get_remote_address (connection, NULL);
  GInetAddress *address = peer != NULL ? g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (peer)) : NULL;
  struct ifaddrs *interfaces;
  gboolean is_own;

  if (address == NULL || getifaddrs (&interfaces) != 0)
    return FALSE;
  is_own = g_inet_address_get_is_loopback (address);
  for (struct ifaddrs *item = interfaces; item != NULL && !is_own; item = item->ifa_next)
    if (item->ifa_addr != NULL && item->ifa_addr->sa_family == g_inet_address_get_family (address))
      {
        g_autoptr (GSocketAddress) own =
          g_socket_address_new_from_native (item->ifa_addr, g_socket_address_get_native_size (peer));

        is_own = g_inet_address_equal (address, g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (own)));
      }
  freeifaddrs (interfaces);
  return is_own;
}

static GIOStream *
open_stream (const char *host, const char *token, guint timeout_s, GError **error)
{
  g_autoptr (GSocketClient) client =
    g_object_new (G_TYPE_SOCKET_CLIENT, "enable-proxy", FALSE, "timeout", timeout_s, NULL);
  g_autoptr (GSocketConnection) connection =
    g_socket_client_connect_to_host (client, host, CS_WITNESS_PORT, NULL, error);
  g_autoptr (GIOStream) stream = connection != NULL ? cs_witness_protocol_start_tls (connection, NULL, error) : NULL;
  gboolean is_open;
  gulong handler;

  if (stream == NULL)
    return NULL;
  if (is_this_machine (connection))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("%s is a node of this cluster. The witness server must be on another machine"), host);
      return NULL;
    }
  handler = g_signal_connect (stream, "accept-certificate", G_CALLBACK (accept_certificate_cb), (gpointer) token);
  is_open = g_tls_connection_handshake (G_TLS_CONNECTION (stream), NULL, error);
  g_signal_handler_disconnect (stream, handler);
  return is_open ? g_steal_pointer (&stream) : NULL;
}

static GVariant *
send_request (CsWitnessRemote *self, GVariant *request, GError **error)
{
  GVariant *reply = NULL;

  if (cs_witness_protocol_write (g_io_stream_get_output_stream (self->stream), request, error))
    reply = cs_witness_protocol_read (g_io_stream_get_input_stream (self->stream), CS_WITNESS_REPLY, error);
  if (reply == NULL)
    cs_witness_remote_clear (self);
  return reply;
}

/* Repeats the request once if the connection was closed, so that a restart of the server goes unnoticed. */
static GVariant *
ask (CsWitnessRemote *self, const char *host, const char *token, guint timeout_s, GVariant *request, GError **error)
{
  g_autofree char *target = g_strconcat (token, host, NULL);
  g_autoptr (GError) cause = NULL;
  GVariant *reply = NULL;

  if (self->stream != NULL && g_str_equal (self->target, target))
    reply = send_request (self, request, &cause);
  if (reply == NULL && !g_error_matches (cause, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    {
      g_clear_error (&cause);
      cs_witness_remote_clear (self);
      self->target = g_steal_pointer (&target);
      if (g_tls_backend_supports_tls (g_tls_backend_get_default ()))
        self->stream = open_stream (host, token, timeout_s, &cause);
      else
        g_set_error_literal (&cause, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                             _ ("TLS is not available on this node; install the package glib-networking, and reboot"));
      reply = self->stream != NULL ? send_request (self, request, &cause) : NULL;
    }
  if (g_error_matches (cause, G_TLS_ERROR, G_TLS_ERROR_BAD_CERTIFICATE))
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
      _ (
        "The witness server did not issue this token, or has lost its store. To enroll again, run: cluster quorum witness server Host=%s"),
      host);
  else if (cause != NULL && cause->domain == CLUSTER_ERROR)
    g_propagate_error (error, g_steal_pointer (&cause));
  else if (cause != NULL)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
      _ (
        "Cannot reach the witness server %s: %s. Check cluster-witness-server.socket and the firewall there (TCP port %u by default)"),
      host, cause->message, CS_WITNESS_PORT);
  return reply;
}

static void
explain_refusal (guint status, const char *host, GError **error)
{
  static const char *const reasons[] = {
    [CS_WITNESS_STATUS_INVALID] = N_ ("The witness server does not understand this version's requests"),
    [CS_WITNESS_STATUS_UNKNOWN_KEY] = N_ ("The witness server has no record for this token"),
    [CS_WITNESS_STATUS_OTHER_WITNESS] = N_ ("The witness server has no record of this witness"),
    [CS_WITNESS_STATUS_TOKEN_USED] = N_ ("This token has already been used"),
    [CS_WITNESS_STATUS_ROLLED_BACK] = N_ ("The witness server was restored to an earlier state and no longer votes"),
    [CS_WITNESS_STATUS_LATE] = N_ ("The witness server has a newer connection from a node with this ID"),
    [CS_WITNESS_STATUS_LIMIT] = N_ ("This cluster has too many nodes or connections on the witness server"),
    [CS_WITNESS_STATUS_STORE_FAILED] =
      N_ ("The witness server cannot read or write this cluster's record. Check its disk"),
  };
  int code = status == CS_WITNESS_STATUS_OTHER_WITNESS ? CLUSTER_ERROR_NOT_FOUND : CLUSTER_ERROR_INVALID_STATE;

  if (status >= G_N_ELEMENTS (reasons))
    status = CS_WITNESS_STATUS_INVALID;
  if (status == CS_WITNESS_STATUS_INVALID || status == CS_WITNESS_STATUS_LATE
      || status == CS_WITNESS_STATUS_STORE_FAILED)
    g_set_error_literal (error, CLUSTER_ERROR, code, _ (reasons[status]));
  else
    g_set_error (error, CLUSTER_ERROR, code, _ ("%s. To enroll again, run: cluster quorum witness server Host=%s"),
                 _ (reasons[status]), host);
}

/* Like cs_witness_server_run(). The field `path` is the host, and there are also `token` and `seen`. Blocks. */
GVariant *
cs_witness_remote_run (CsWitnessRemote *self, const char *operation, GVariant *fields, GError **error)
{
  g_autoptr (GVariant) block = g_variant_lookup_value (fields, "block", CS_WITNESS_BLOCK_TYPE);
  g_autoptr (GVariant) seen = g_variant_lookup_value (fields, "seen", CS_WITNESS_BLOCKS_TYPE);
  g_autoptr (GVariant) request = NULL, reply = NULL, blocks = NULL;
  const char *host = "", *token = "", *cluster = "", *witness = "";
  guint status;

  g_variant_lookup (fields, "path", "&s", &host);
  g_variant_lookup (fields, "token", "&s", &token);
  g_variant_lookup (fields, "cluster", "&s", &cluster);
  g_variant_lookup (fields, "witness", "&s", &witness);
  if (!g_regex_match_simple ("^[0-9a-f]{64}-[0-9a-f]{64}$", token, 0, 0))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _ ("Invalid token. Copy the whole line that “cluster-witness-server enroll” prints"));
      return NULL;
    }
  request = g_variant_ref_sink (
    g_variant_new ("(ussss**)", CS_WITNESS_PROTOCOL, operation, strchr (token, '-') + 1, cluster, witness,
                   seen != NULL ? seen : g_variant_new_array (CS_WITNESS_BLOCK_TYPE, NULL, 0),
                   g_variant_new_maybe (CS_WITNESS_BLOCK_TYPE, block)));
  reply =
    ask (self, host, token, g_str_equal (operation, "exchange") ? EXCHANGE_TIMEOUT_S : SETUP_TIMEOUT_S, request, error);
  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(u*)", &status, &blocks);
  if (status == CS_WITNESS_STATUS_OK)
    return g_variant_new_parsed ("{'blocks': %v}", blocks);
  if (status == CS_WITNESS_STATUS_LATE)
    cs_witness_remote_clear (self);
  explain_refusal (status, host, error);
  return NULL;
}
