/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/random.h>

#include "cluster-resource-private.h"
#include "cluster-resource-state.h"
#include "tunnel-device.h"
#include "tunnel-rules.h"
#include "volume-network.h"
#include "volume-subnet.h"
#include "volume-tool.h"

#define DEFAULT_DETECTION_MS 2400
#define TUNNEL_PREFIX "volume-"

/* Returns this node's address in the network by which the cluster reaches @peer, unless that is the first one. */
static char *
find_detour (ClusterResource *resource, const char *peer)
{
  g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (resource, peer);
  g_autofree char *first = cluster_resource_dup_node_address (resource, peer);

  return g_strcmp0 (addresses[0], first) != 0 ? volume_subnet_find_source (addresses[0]) : NULL;
}

static char *
dup_plain_address (ClusterResource *resource, const char *known, const char *peer, GError **error)
{
  const char *node = cluster_resource_get_node_name (resource);
  g_autofree char *network = cluster_resource_dup_string (resource, "Network");
  g_auto (GStrv) own = cluster_resource_dup_node_addresses (resource, node);
  char *address;

  if (*network != '\0')
    return volume_subnet_find_address (network, known, error);
  address = peer != NULL ? find_detour (resource, peer) : g_strdup (known);
  if (address != NULL && g_strv_contains ((const char *const *) own, address))
    return address;
  g_free (address);
  address = cluster_resource_dup_node_address (resource, node);
  if (address == NULL)
    volume_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("This node has no cluster address. Set the property Network"));
  return address;
}

static char *
dup_endpoint (ClusterResource *resource)
{
  g_autofree char *network = cluster_resource_dup_string (resource, "Network");

  return *network != '\0' ? volume_subnet_find_address (network, NULL, NULL) : NULL;
}

ClusterTunnel *
volume_network_open_tunnel (ClusterResource *resource, const char *name)
{
  g_autofree char *user = g_strconcat (TUNNEL_PREFIX, name, NULL);

  return cluster_tunnel_new (resource, (ClusterTunnelOptions){ user, dup_endpoint });
}

void
volume_network_leave_tunnel (ClusterTunnel *tunnel, const char *name)
{
  g_autofree char *user = g_strconcat (TUNNEL_PREFIX, name, NULL);

  if (tunnel != NULL)
    cluster_tunnel_leave (tunnel);
  else
    tunnel_device_leave (user);
}

/* The addresses in the record show whether the volume is new or has changed over. */
char *
volume_network_dup_address (ClusterResource *resource,
                            ClusterTunnel *tunnel,
                            const VolumeConnection *known,
                            const char *peer,
                            GError **error)
{
  gboolean is_required = tunnel_rules_is_required (known->address, known->peer_address);
  char *address = dup_plain_address (resource, known->address, peer, error);

  if (address == NULL || !cluster_tunnel_choose (tunnel, is_required))
    return address;
  g_free (address);
  address = cluster_tunnel_dup_address (resource, cluster_resource_get_node_name (resource));
  if (address == NULL)
    volume_fail (error, CLUSTER_ERROR_NOT_READY, _ ("This node has no address in the tunnel"));
  return address;
}

gboolean
volume_network_is_usable (ClusterTunnel *tunnel, const VolumeConnection *connection)
{
  gboolean is_inside = tunnel_rules_is_address (connection->address);

  return is_inside == tunnel_rules_is_address (connection->peer_address)
         && is_inside == cluster_tunnel_choose (tunnel, FALSE) && (!is_inside || cluster_tunnel_is_up (tunnel));
}

char *
volume_network_dup_secret (ClusterResource *resource, GError **error)
{
  guint64 revision = 0;
  g_autoptr (GVariant) state = cluster_resource_load_state (resource, &revision, NULL, error);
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
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&resource->lock);
  guint detection_ms = 0;

  if (resource->clone != NULL)
    g_variant_lookup (resource->clone, "DetectionMs", "u", &detection_ms);
  return detection_ms != 0 ? detection_ms : DEFAULT_DETECTION_MS;
}
