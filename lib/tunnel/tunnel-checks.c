/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <errno.h>
#include <glib/gi18n-lib.h>
#include <linux/errqueue.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netinet/ip_icmp.h>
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
/* Neither a kernel nor iptables sends these codes of "destination unreachable". */
#define RECEIPT_IPV4 ICMP_PREC_VIOLATION
#define RECEIPT_IPV6 ICMP6_DST_UNREACH_BEYONDSCOPE

static GSocket *
connect_udp (const char *address)
{
  g_autoptr (GSocketAddress) peer = g_inet_socket_address_new_from_string (address, TUNNEL_PORT);
  g_autoptr (GSocket) probe = NULL;

  if (peer != NULL)
    probe = g_socket_new (g_socket_address_get_family (peer), G_SOCKET_TYPE_DATAGRAM, G_SOCKET_PROTOCOL_UDP, NULL);
  return probe != NULL && g_socket_connect (probe, peer, NULL, NULL) ? g_steal_pointer (&probe) : NULL;
}

static gboolean
queue_errors (GSocket *probe)
{
  gboolean is_ipv6 = g_socket_get_family (probe) == G_SOCKET_FAMILY_IPV6;

  return g_socket_set_option (probe, is_ipv6 ? IPPROTO_IPV6 : IPPROTO_IP, is_ipv6 ? IPV6_RECVERR : IP_RECVERR, 1, NULL);
}

/* Takes the oldest error of @probe, and returns whether that is a receipt. */
static gboolean
take_receipt (GSocket *probe)
{
  alignas (struct cmsghdr) char control[256];
  struct msghdr message = { .msg_control = control, .msg_controllen = sizeof control };
  struct sock_extended_err found;

  if (recvmsg (g_socket_get_fd (probe), &message, MSG_ERRQUEUE | MSG_DONTWAIT) < 0 || CMSG_FIRSTHDR (&message) == NULL)
    return FALSE;
  memcpy (&found, CMSG_DATA (CMSG_FIRSTHDR (&message)), sizeof found);
  if (found.ee_origin == SO_EE_ORIGIN_ICMP6)
    return found.ee_type == ICMP6_DST_UNREACH && found.ee_code == RECEIPT_IPV6;
  return found.ee_origin == SO_EE_ORIGIN_ICMP && found.ee_type == ICMP_DEST_UNREACH && found.ee_code == RECEIPT_IPV4;
}

/* Each attempt takes its time, because the other node may not send receipts yet. */
static gboolean
try_udp (const char *address)
{
  g_autoptr (GSocket) probe = connect_udp (address);
  gint64 until = g_get_monotonic_time () + UDP_WAIT;

  if (probe != NULL && queue_errors (probe) && send (g_socket_get_fd (probe), "", 1, 0) == 1
      && g_socket_condition_timed_wait (probe, G_IO_IN, UDP_WAIT, NULL, NULL) && take_receipt (probe))
    return TRUE;
  g_usleep (MAX (until - g_get_monotonic_time (), 0));
  return FALSE;
}

static GSocket *
connect_tcp (const char *address, guint port, guint timeout_s, GCancellable *cancellable, GError **error)
{
  g_autoptr (GSocketAddress) peer = g_inet_socket_address_new_from_string (address, port);
  g_autoptr (GSocket) probe = NULL;

  if (peer != NULL)
    probe = g_socket_new (g_socket_address_get_family (peer), G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, NULL);
  if (probe == NULL || !queue_errors (probe))
    return NULL;
  g_socket_set_timeout (probe, timeout_s);
  g_socket_connect (probe, peer, cancellable, error);
  return g_steal_pointer (&probe);
}

static gboolean
bind_shared (GSocket *listener, const char *address, GError **error)
{
  struct sockaddr_in own = { .sin_family = AF_INET, .sin_port = htons (TUNNEL_PORT) };

  /* g_socket_bind() would clear SO_REUSEPORT. */
  if (inet_pton (AF_INET, address, &own.sin_addr) == 1
      && g_socket_set_option (listener, SOL_SOCKET, SO_REUSEPORT, 1, NULL)
      && bind (g_socket_get_fd (listener), (struct sockaddr *) &own, sizeof own) == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s:%u/tcp: %s", address, TUNNEL_PORT, g_strerror (errno));
  return FALSE;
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

/* WireGuard never answers a stranger, and "port unreachable" can also come from a firewall that rejects. */
char *
tunnel_checks_format_receipts (void)
{
  return g_strdup_printf ("udp dport %u udp length 9 reject with icmp type %u\n"
                          "udp dport %u udp length 9 reject with icmpv6 type %u\n",
                          TUNNEL_PORT, RECEIPT_IPV4, TUNNEL_PORT, RECEIPT_IPV6);
}

gboolean
tunnel_checks_reach_udp (const char *address, GError **error)
{
  for (guint i = 0; i < UDP_ATTEMPTS; i++)
    if (try_udp (address))
      return TRUE;
  return tunnel_checks_fail_closed (address, error);
}

/* The other node answers with a reset if nothing listens. Most firewalls are silent, or answer with ICMP. */
gboolean
tunnel_checks_reach_tcp (const char *address, guint port, guint timeout_s, GCancellable *cancellable)
{
  g_autoptr (GError) problem = NULL;
  g_autoptr (GSocket) probe = connect_tcp (address, port, timeout_s, cancellable, &problem);

  return probe != NULL
         && (problem == NULL
             || (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED)
                 && recvmsg (g_socket_get_fd (probe), &(struct msghdr){ 0 }, MSG_ERRQUEUE | MSG_DONTWAIT) < 0));
}

GSocket *
tunnel_checks_listen (const char *address, GError **error)
{
  g_autoptr (GSocket) listener =
    g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, error);

  if (listener == NULL)
    return NULL;
  g_socket_set_blocking (listener, FALSE);
  g_socket_set_listen_backlog (listener, SOMAXCONN);
  return bind_shared (listener, address, error) && g_socket_listen (listener, error) ? g_steal_pointer (&listener)
                                                                                     : NULL;
}

void
tunnel_checks_drain (GSocket *listener)
{
  GSocket *connection;

  while ((connection = g_socket_accept (listener, NULL, NULL)) != NULL)
    g_object_unref (connection);
}

gboolean
tunnel_checks_reach_listener (const char *address, guint timeout_s, GCancellable *cancellable)
{
  g_autoptr (GError) problem = NULL;
  g_autoptr (GSocket) probe = connect_tcp (address, TUNNEL_PORT, timeout_s, cancellable, &problem);

  return probe != NULL && problem == NULL;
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
