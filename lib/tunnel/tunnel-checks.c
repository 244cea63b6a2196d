/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "tunnel-checks.h"
#include "tunnel-rules.h"

#define MODPROBE_TIMEOUT_MS 60000
/* A kernel sends a host only one refusal each second. */
#define UDP_ATTEMPTS 8
#define UDP_WAIT (500 * G_TIME_SPAN_MILLISECOND)
#define ETHERNET_MTU 1500

static GSocket *
connect_udp (const char *address)
{
  g_autoptr (GSocketAddress) peer = g_inet_socket_address_new_from_string (address, TUNNEL_PORT);
  g_autoptr (GSocket) probe = NULL;

  if (peer != NULL)
    probe = g_socket_new (g_socket_address_get_family (peer), G_SOCKET_TYPE_DATAGRAM, G_SOCKET_PROTOCOL_UDP, NULL);
  return probe != NULL && g_socket_connect (probe, peer, NULL, NULL) ? g_steal_pointer (&probe) : NULL;
}

gboolean
tunnel_checks_find_software (GError **error)
{
  static const char *const programs[][2] = {
    { "ip", "iproute2" }, { "modprobe", "kmod" }, { "nft", "nftables" }, { "wg", "wireguard-tools" }
  };
  g_autoptr (GString) missing = g_string_new (NULL);

  for (gsize i = 0; i < G_N_ELEMENTS (programs); i++)
    {
      g_autofree char *path = g_find_program_in_path (programs[i][0]);

      if (path == NULL)
        g_string_append_printf (missing, " %s", programs[i][1]);
    }
  if (missing->len > 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _ ("this node lacks programs that encrypted replication needs; run: apt install%s"), missing->str);
  else if (g_file_test ("/sys/module/wireguard", G_FILE_TEST_EXISTS)
           || cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("modprobe", "--dry-run", "wireguard") },
                           MODPROBE_TIMEOUT_MS, NULL, NULL))
    return TRUE;
  else
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                         _ ("the running kernel has no module 'wireguard'; boot a kernel that has it, such as "
                            "Debian's, or on a private link run: cluster cluster set EncryptReplication=no"));
  return FALSE;
}

/* The other node answers with "port unreachable". A firewall is silent, or sends another error. */
gboolean
tunnel_checks_reach_udp (const char *address, GError **error)
{
  g_autoptr (GSocket) probe = connect_udp (address);

  for (guint i = 0; probe != NULL && i < UDP_ATTEMPTS; i++)
    {
      int code = 0;

      if (send (g_socket_get_fd (probe), "", 1, 0) < 0)
        code = errno;
      else if (g_socket_condition_timed_wait (probe, G_IO_IN, UDP_WAIT, NULL, NULL))
        g_socket_get_option (probe, SOL_SOCKET, SO_ERROR, &code, NULL);
      if (code == ECONNREFUSED)
        return TRUE;
    }
  return tunnel_checks_fail_closed (address, error);
}

/* The other node answers with a reset if nothing listens. A firewall is silent, or answers with ICMP. */
gboolean
tunnel_checks_reach_tcp (const char *address, guint port, guint timeout_s, GCancellable *cancellable)
{
  g_autoptr (GSocketAddress) peer = g_inet_socket_address_new_from_string (address, port);
  g_autoptr (GSocket) probe = NULL;
  g_autoptr (GError) problem = NULL;
  gboolean is_ipv6 = strchr (address, ':') != NULL;

  if (peer != NULL)
    probe = g_socket_new (g_socket_address_get_family (peer), G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, NULL);
  if (probe == NULL
      || !g_socket_set_option (probe, is_ipv6 ? IPPROTO_IPV6 : IPPROTO_IP, is_ipv6 ? IPV6_RECVERR : IP_RECVERR, 1,
                               NULL))
    return FALSE;
  g_socket_set_timeout (probe, timeout_s);
  return g_socket_connect (probe, peer, cancellable, &problem)
         || (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED)
             && recvmsg (g_socket_get_fd (probe), &(struct msghdr){ 0 }, MSG_ERRQUEUE | MSG_DONTWAIT) < 0);
}

gboolean
tunnel_checks_fail_closed (const char *peer, GError **error)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _ ("the tunnel for replication cannot reach %s; allow UDP port %u and the interface %s in the firewalls "
                  "of both nodes. With ufw, run: ufw allow %u/udp && ufw allow in on %s"),
               peer, TUNNEL_PORT, TUNNEL_INTERFACE, TUNNEL_PORT, TUNNEL_INTERFACE);
  return FALSE;
}

guint
tunnel_checks_get_path_mtu (const char *address)
{
  g_autoptr (GSocket) probe = connect_udp (address);
  gboolean is_ipv6 = strchr (address, ':') != NULL;
  int mtu = 0;

  if (probe != NULL)
    g_socket_get_option (probe, is_ipv6 ? IPPROTO_IPV6 : IPPROTO_IP, is_ipv6 ? IPV6_MTU : IP_MTU, &mtu, NULL);
  return mtu > 0 ? (guint) mtu : ETHERNET_MTU;
}
