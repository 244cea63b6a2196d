/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

#include "volume-subnet.h"
#include "volume-tool.h"

#define CONNECT_TIMEOUT_S 4

static char *
format_if_within (struct sockaddr *native, GInetAddressMask *subnet)
{
  g_autoptr (GSocketAddress) address = NULL;
  GInetAddress *host;

  if (native == NULL || native->sa_family != g_inet_address_mask_get_family (subnet))
    return NULL;
  address = g_socket_address_new_from_native (native, native->sa_family == AF_INET ? sizeof (struct sockaddr_in)
                                                                                   : sizeof (struct sockaddr_in6));
  host = g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (address));
  return g_inet_address_mask_matches (subnet, host) ? g_inet_address_to_string (host) : NULL;
}

char *
volume_subnet_find_address (const char *network, const char *known, GError **error)
{
  g_autoptr (GInetAddressMask) subnet = g_inet_address_mask_new_from_string (network, NULL);
  struct ifaddrs *list;
  char *best = NULL;

  if (subnet != NULL && getifaddrs (&list) == 0)
    {
      for (const struct ifaddrs *entry = list; entry != NULL; entry = entry->ifa_next)
        {
          g_autofree char *text = format_if_within (entry->ifa_addr, subnet);

          if (text == NULL || (best != NULL && g_strcmp0 (text, known) != 0))
            continue;
          g_free (best);
          best = g_steal_pointer (&text);
        }
      freeifaddrs (list);
    }
  if (best == NULL)
    volume_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("This node has no address in the volume's network %s"), network);
  return best;
}

char *
volume_subnet_find_source (const char *address)
{
  g_autoptr (GSocketAddress) peer = g_inet_socket_address_new_from_string (address, 1), source = NULL;
  g_autoptr (GSocket) probe = NULL;

  if (peer != NULL)
    probe = g_socket_new (g_socket_address_get_family (peer), G_SOCKET_TYPE_DATAGRAM, G_SOCKET_PROTOCOL_UDP, NULL);
  if (probe != NULL && g_socket_connect (probe, peer, NULL, NULL))
    source = g_socket_get_local_address (probe, NULL);
  return source != NULL ? g_inet_address_to_string (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (source)))
                        : NULL;
}

/* The other node answers with a reset if nothing listens. A firewall is silent, or answers with ICMP. */
gboolean
volume_subnet_check_port (const char *address, guint port, GError **error)
{
  g_autoptr (GSocketAddress) peer = g_inet_socket_address_new_from_string (address, port);
  g_autoptr (GSocket) probe = NULL;
  g_autoptr (GError) problem = NULL;
  gboolean is_ipv6 = strchr (address, ':') != NULL;

  if (peer == NULL)
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("'%.64s' is not an IP address"), address);
  probe = g_socket_new (g_socket_address_get_family (peer), G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, error);
  if (probe == NULL
      || !g_socket_set_option (probe, is_ipv6 ? IPPROTO_IPV6 : IPPROTO_IP, is_ipv6 ? IPV6_RECVERR : IP_RECVERR, 1,
                               error))
    return FALSE;
  g_socket_set_timeout (probe, CONNECT_TIMEOUT_S);
  if (g_socket_connect (probe, peer, NULL, &problem)
      || (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED)
          && recvmsg (g_socket_get_fd (probe), &(struct msghdr){ 0 }, MSG_ERRQUEUE | MSG_DONTWAIT) < 0))
    return TRUE;
  return volume_fail (
    error, CLUSTER_ERROR_FAILED,
    _ ("cannot reach TCP port %u of %s, which replication needs; open it in the firewalls of both nodes"), port,
    address);
}
