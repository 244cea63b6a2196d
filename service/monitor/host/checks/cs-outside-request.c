/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include "cluster-error.h"
#include "cs-health-request.h"
#include "cs-observation.h"
#include "cs-outside-request.h"

/* A request to another node. The kernel of that node answers the handshake even when its processors are saturated, so
 * a handshake of its own tells a closed port from a slow server. */

/* The kernel repeats a lost SYN after one second. */
#define HANDSHAKE_MS 1500

/* A firewall that rejects a connection sends an ICMP error, which connect() reports like a reset. */
static gboolean
has_icmp_error (int fd)
{
  struct msghdr message = { 0 };

  return recvmsg (fd, &message, MSG_ERRQUEUE | MSG_DONTWAIT) >= 0;
}

/* Returns an errno. The last ACK is delayed and replaced by a reset, so the server never accepts the connection. */
static int
shake_hands (GSocket *socket, GSocketAddress *target)
{
  struct pollfd wait = { .fd = g_socket_get_fd (socket), .events = POLLOUT };
  gboolean is_ipv6 = g_socket_address_get_family (target) == G_SOCKET_FAMILY_IPV6;
  struct sockaddr_storage native;
  int code = 0;

  g_socket_address_to_native (target, &native, sizeof native, NULL);
  g_socket_set_option (socket, IPPROTO_TCP, TCP_QUICKACK, 0, NULL);
  g_socket_set_option (socket, is_ipv6 ? IPPROTO_IPV6 : IPPROTO_IP, is_ipv6 ? IPV6_RECVERR : IP_RECVERR, 1, NULL);
  setsockopt (wait.fd, SOL_SOCKET, SO_LINGER, &(struct linger){ .l_onoff = 1 }, sizeof (struct linger));
  if (connect (wait.fd, (struct sockaddr *) &native, (socklen_t) g_socket_address_get_native_size (target)) == 0)
    return 0;
  if (errno != EINPROGRESS)
    return errno;
  code = poll (&wait, 1, HANDSHAKE_MS);
  if (code <= 0)
    return code == 0 ? ETIMEDOUT : errno;
  g_socket_get_option (socket, SOL_SOCKET, SO_ERROR, &code, NULL);
  return code;
}

static CsRequestResult
test_port (const CsHealthUrl *url, char **message)
{
  g_autoptr (GSocketAddress) target = g_inet_socket_address_new_from_string (url->host, url->port);
  g_autoptr (GSocket) socket = target != NULL ? g_socket_new (g_socket_address_get_family (target),
                                                              G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, NULL)
                                              : NULL;
  int code = socket != NULL ? shake_hands (socket, target) : EINVAL;
  gboolean is_rejected = code != 0 && socket != NULL && has_icmp_error (g_socket_get_fd (socket));

  if (code == 0)
    return CS_REQUEST_PASSED;
  if (code == ECONNREFUSED)
    {
      *message = g_strdup_printf ("%s: %s", url->shown, _ ("connection refused"));
      return is_rejected ? CS_REQUEST_BLOCKED : CS_REQUEST_RESET;
    }
  /* A silent host gives a timeout or "no route to host" in turn. One text for both avoids needless gossip. */
  *message = g_strdup_printf ("%s: %s", url->shown, _ ("no connection"));
  return is_rejected || code == ETIMEDOUT || code == EHOSTUNREACH ? CS_REQUEST_BLOCKED : CS_REQUEST_UNKNOWN;
}

/* UDP has no handshake, so the request without its name stands in for one. Like a client, it does not see a reply from
 * another address. */
static CsRequestResult
test_udp_port (const CsHealthUrl *url, guint timeout_ms, char **message)
{
  g_autofree char *text = g_strdup_printf ("%s://:%u", url->scheme->name, url->port), *outcome = NULL;
  g_autoptr (CsHealthUrl) plain = cs_health_url_parse (text, url->host, NULL);
  CsHealthAnswer answer = cs_health_request_run (plain, timeout_ms, &outcome);

  if (answer == CS_ANSWER_PASSED)
    return CS_REQUEST_PASSED;
  *message =
    g_strdup_printf ("%s: %s", url->shown,
                     answer == CS_ANSWER_REFUSED ? _ ("connection refused") : _ ("no UDP reply from that address"));
  if (answer == CS_ANSWER_UNKNOWN)
    return CS_REQUEST_UNKNOWN;
  return answer == CS_ANSWER_REFUSED ? CS_REQUEST_RESET : CS_REQUEST_BLOCKED;
}

/* Answers CS_OBSERVE_REQUEST, and blocks meanwhile. Returns a full reference. */
GVariant *
cs_outside_request_run (GVariant *input, GError **error)
{
  static const CsRequestResult results[] = {
    [CS_ANSWER_PASSED] = CS_REQUEST_PASSED,   [CS_ANSWER_MISSED] = CS_REQUEST_ERROR,
    [CS_ANSWER_CLOSED] = CS_REQUEST_SLOW, /* a maintenance page may exempt the owner's own address */
    [CS_ANSWER_REFUSED] = CS_REQUEST_ERROR,   [CS_ANSWER_TIMED_OUT] = CS_REQUEST_SLOW,
    [CS_ANSWER_UNKNOWN] = CS_REQUEST_UNKNOWN,
  };
  const char *text = "", *address = "";
  g_autoptr (CsHealthUrl) url = NULL;
  g_autofree char *message = NULL, *valid = NULL;
  gboolean is_port_only = FALSE;
  guint timeout_ms = HANDSHAKE_MS;
  CsRequestResult result;

  g_variant_lookup (input, "url", "&s", &text);
  g_variant_lookup (input, "address", "&s", &address);
  g_variant_lookup (input, "timeout-ms", "u", &timeout_ms);
  g_variant_lookup (input, "port-only", "b", &is_port_only);
  url = g_hostname_is_ip_address (address) ? cs_health_url_parse_at (text, address, NULL) : NULL;
  if (url == NULL || url->host == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _ ("the request needs a URL and an IP address"));
      return NULL;
    }
  result = (url->scheme->flags & CS_SCHEME_UDP) ? test_udp_port (url, timeout_ms, &message) : test_port (url, &message);
  if (result == CS_REQUEST_PASSED && !is_port_only && url->scheme->judge != NULL)
    result = results[cs_health_request_run (url, timeout_ms, &message)];
  valid = g_utf8_make_valid (message != NULL ? message : "", -1);
  return g_variant_ref_sink (g_variant_new_parsed ("{'result': <%u>, 'message': <%s>}", (guint) result, valid));
}
