/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "tunnel-checks.h"
#include "tunnel-device.h"
#include "tunnel-rules.h"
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

gboolean
volume_subnet_check_link (GVariant *input, GVariantDict *reply, GError **error)
{
  const char *network = "", *peer = "", *recorded = NULL;
  g_autofree char *address = NULL;
  gboolean is_encrypted;
  guint32 port = 0;

  g_variant_lookup (input, "Network", "&s", &network);
  address = *network != '\0' ? volume_subnet_find_address (network, NULL, error) : tunnel_device_dup_endpoint ();
  if (address != NULL)
    g_variant_dict_insert (reply, "address", "s", address);
  else if (*network != '\0')
    return FALSE;
  g_variant_lookup (input, "peer", "&s", &peer);
  g_variant_lookup (input, "recorded-address", "&s", &recorded);
  /* A replacement has the peer's address from the record, and learns the one outside the tunnel from the peer. */
  if (!g_variant_lookup (input, "is-encrypted", "b", &is_encrypted))
    is_encrypted = tunnel_rules_is_address (peer) || tunnel_rules_is_address (recorded);
  if (tunnel_rules_is_address (peer) && !g_variant_lookup (input, "address", "&s", &peer))
    peer = "";
  /* The peer is asked first, so it sends receipts by the time that this node tests its port. */
  if (is_encrypted)
    return tunnel_checks_find_software (error) && tunnel_device_send_receipts (error)
           && (*peer == '\0' || tunnel_checks_reach_udp (peer, error));
  return *peer == '\0' || !g_variant_lookup (input, "port", "u", &port)
         || tunnel_checks_reach_tcp (peer, port, CONNECT_TIMEOUT_S, NULL)
         || volume_fail (
           error, CLUSTER_ERROR_FAILED,
           _ ("cannot reach TCP port %u of %s, which replication needs; open it in the firewalls of both nodes"), port,
           peer);
}
