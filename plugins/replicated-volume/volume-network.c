/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/random.h>

#include "cluster-resource-private.h"
#include "cluster-resource-state.h"
#include "volume-network.h"
#include "volume-subnet.h"
#include "volume-tool.h"

#define DEFAULT_DETECTION_MS 2400

/* Returns this node's address in the network by which the cluster reaches @peer, unless that is the first one. */
static char *
find_detour (ClusterResource *resource, const char *peer)
{
  g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (resource, peer);
  g_autofree char *first = cluster_resource_dup_node_address (resource, peer);

  return g_strcmp0 (addresses[0], first) != 0 ? volume_subnet_find_source (addresses[0]) : NULL;
}

char *
volume_network_dup_address (ClusterResource *resource, const char *known, const char *peer, GError **error)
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
