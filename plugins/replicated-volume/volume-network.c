/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <sys/random.h>

#include "cluster-resource-attributes.h"
#include "cluster-resource-private.h"
#include "cluster-resource-state.h"
#include "volume-network.h"
#include "volume-tool.h"

/* Manual configurations of DRBD begin at 7788. */
#define FIRST_PORT 7700
#define LAST_PORT 7787
#define DEFAULT_DETECTION_MS 2400

static char *
format_if_within (struct sockaddr *native, GInetAddressMask *subnet)
{
  g_autoptr(GSocketAddress) address = NULL;
  GInetAddress *host;

  if (native == NULL || native->sa_family != g_inet_address_mask_get_family (subnet))
    return NULL;
  address = g_socket_address_new_from_native (native, native->sa_family == AF_INET ? sizeof (struct sockaddr_in)
                                                                                   : sizeof (struct sockaddr_in6));
  host = g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (address));
  return g_inet_address_mask_matches (subnet, host) ? g_inet_address_to_string (host) : NULL;
}

static char *
find_in_subnet (const char *network, const char *known, GError **error)
{
  g_autoptr(GInetAddressMask) subnet = g_inet_address_mask_new_from_string (network, NULL);
  struct ifaddrs *list;
  char *best = NULL;

  if (subnet != NULL && getifaddrs (&list) == 0)
    {
      for (const struct ifaddrs *entry = list; entry != NULL; entry = entry->ifa_next)
        {
          g_autofree char *text = format_if_within (entry->ifa_addr, subnet);

          if (best != NULL && g_strcmp0 (text, known) != 0)
            continue;
          g_free (best);
          best = g_steal_pointer (&text);
        }
      freeifaddrs (list);
    }
  if (best == NULL)
    volume_fail (error, CLUSTER_ERROR_NOT_FOUND, _("This node has no address in the volume's network %s"), network);
  return best;
}

static gboolean
is_free (guint port)
{
  g_autoptr(GSocket) socket = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);
  g_autoptr(GSocketAddress) any = g_inet_socket_address_new_from_string ("0.0.0.0", port);
  g_autofree char *device = g_strdup_printf ("/sys/block/drbd%u", port);

  return !g_file_test (device, G_FILE_TEST_EXISTS) && (socket == NULL || g_socket_bind (socket, any, TRUE, NULL));
}

char *
volume_network_dup_address (ClusterResource *resource, const char *known, GError **error)
{
  g_autofree char *network = cluster_resource_dup_string (resource, "Network");
  char *address;

  if (*network != '\0')
    return find_in_subnet (network, known, error);
  address = cluster_resource_dup_node_address (resource, cluster_resource_get_node_name (resource));
  if (address == NULL)
    volume_fail (error, CLUSTER_ERROR_NOT_FOUND, _("This node has no cluster address. Set the property Network"));
  return address;
}

guint
volume_network_reserve_port (ClusterResource *resource, const char *name, GError **error)
{
  guint wanted = cluster_resource_get_integer (resource, "Port");

  for (guint port = wanted != 0 ? wanted : FIRST_PORT; port <= (wanted != 0 ? wanted : LAST_PORT); port++)
    {
      g_autofree char *attribute = g_strdup_printf ("volume-port.%u", port);
      g_autofree char *owner = NULL;

      if (!cluster_resource_get_attribute (resource, CLUSTER_ATTRIBUTE_CLUSTER, attribute, &owner, error))
        return 0;
      if (g_strcmp0 (owner, name) == 0)
        return port;
      if (owner == NULL && is_free (port))
        return cluster_resource_replace_attribute (resource, attribute, NULL, name, error) ? port : 0;
    }
  volume_fail (error, CLUSTER_ERROR_EXISTS, _("The volume's port is in use. Set the property Port to a free one"));
  return 0;
}

char *
volume_network_dup_secret (ClusterResource *resource, GError **error)
{
  guint64 revision = 0;
  g_autoptr(GVariant) state = cluster_resource_load_state (resource, &revision, NULL, error);
  g_autofree char *secret = NULL;
  GVariantDict changed;
  guint8 bytes[33];

  if (state == NULL || g_variant_lookup (state, "secret", "s", &secret))
    return g_steal_pointer (&secret);
  if (getentropy (bytes, sizeof bytes) != 0)
    {
      volume_fail_on_path (error, "getentropy");
      return NULL;
    }
  secret = g_base64_encode (bytes, sizeof bytes);
  g_variant_dict_init (&changed, state);
  g_variant_dict_insert (&changed, "secret", "s", secret);
  return cluster_resource_save_state (resource, g_variant_dict_end (&changed), revision, error)
           ? g_steal_pointer (&secret)
           : NULL;
}

guint
volume_network_get_detection_ms (ClusterResource *resource)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&resource->lock);
  guint detection_ms = 0;

  if (resource->clone != NULL)
    g_variant_lookup (resource->clone, "DetectionMs", "u", &detection_ms);
  return detection_ms != 0 ? detection_ms : DEFAULT_DETECTION_MS;
}
