/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "redis-tunnel.h"
#include "tunnel-checks.h"
#include "tunnel-device.h"

#define REQUIRED "required"
/* The other instances send receipts only when they start too. */
#define PEERS_WAIT (15 * G_TIME_SPAN_SECOND)

static char *
dup_attribute (RedisTunnel *self)
{
  return g_strconcat ("tunnel-", self->name, NULL);
}

static gboolean
store (RedisTunnel *self, ReplicaServer *server, gboolean is_required, GError **error)
{
  g_autofree char *attribute = dup_attribute (self);

  if (is_required != self->is_required
      && !cluster_resource_set_attribute (server->resource, CLUSTER_ATTRIBUTE_CLUSTER, attribute,
                                          is_required ? REQUIRED : NULL, CLUSTER_ATTRIBUTE_PERMANENT, error))
    return FALSE;
  self->is_required = is_required;
  return TRUE;
}

/* A node that is down is as silent as a firewall, so one answer is enough. */
static gboolean
reach_a_peer (ClusterResource *resource, GError **error)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (resource, CLUSTER_NODES_ALL);
  const char *closed = NULL;

  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (resource, nodes[i]);

      if (g_str_equal (nodes[i], cluster_resource_get_node_name (resource)))
        continue;
      for (guint j = 0; addresses[j] != NULL; j++)
        if (tunnel_checks_reach_udp (addresses[j], NULL))
          return TRUE;
      closed = nodes[i];
    }
  return closed == NULL || tunnel_checks_fail_closed (closed, error);
}

static gboolean
check_ports (ClusterResource *resource, GError **error)
{
  gint64 until = g_get_monotonic_time () + PEERS_WAIT;

  if (!tunnel_device_send_receipts (error))
    return FALSE;
  while (g_get_monotonic_time () < until)
    if (reach_a_peer (resource, NULL))
      return TRUE;
  return reach_a_peer (resource, error);
}

gboolean
redis_tunnel_open (RedisTunnel *self, ReplicaServer *server, gboolean is_new, GError **error)
{
  g_autofree char *id = replica_server_dup_id (server), *attribute = NULL, *value = NULL;

  self->name = g_strconcat ("redis-", id, NULL);
  attribute = dup_attribute (self);
  if (!cluster_resource_get_attribute (server->resource, CLUSTER_ATTRIBUTE_CLUSTER, attribute, &value, error))
    return FALSE;
  self->is_required = value != NULL;
  if (is_new && cluster_tunnel_is_enabled (server->resource)
      && (!tunnel_checks_find_software (error) || !check_ports (server->resource, error)
          || !store (self, server, TRUE, error)))
    return FALSE;
  self->tunnel = cluster_tunnel_new (server->resource,
                                     (ClusterTunnelOptions){ self->name, .uid = server->uid, .port = server->port });
  cluster_tunnel_choose (self->tunnel, self->is_required);
  return TRUE;
}

void
redis_tunnel_clear (RedisTunnel *self)
{
  g_clear_pointer (&self->tunnel, cluster_tunnel_free);
  g_clear_pointer (&self->name, g_free);
}

void
redis_tunnel_update (RedisTunnel *self, ReplicaServer *server)
{
  char *address = cluster_tunnel_dup_address (server->resource, cluster_resource_get_node_name (server->resource));
  guint length = g_strv_length (server->served);

  if (address == NULL || g_strv_contains ((const char *const *) server->served, address))
    g_free (address);
  else
    {
      server->served = g_renew (char *, server->served, length + 2);
      server->served[length] = address;
      server->served[length + 1] = NULL;
    }
  if (self->tunnel != NULL)
    store (self, server, redis_tunnel_is_used (self), NULL);
}

gboolean
redis_tunnel_is_used (RedisTunnel *self)
{
  return self->tunnel != NULL && cluster_tunnel_choose (self->tunnel, FALSE);
}

char *
redis_tunnel_dup_address (RedisTunnel *self, ReplicaServer *server, const char *node, GError **error)
{
  char *address = NULL;

  if (self->tunnel != NULL && !redis_tunnel_is_used (self))
    return replica_server_dup_address (server, node, error);
  if (self->tunnel != NULL && cluster_tunnel_is_up (self->tunnel))
    address = cluster_tunnel_dup_address (server->resource, node);
  if (address == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The tunnel to node “%s” is not set up"), node);
  return address;
}

gboolean
redis_tunnel_hand_back (RedisTunnel *self, ReplicaServer *server, GError **error)
{
  g_autofree char *address =
    redis_tunnel_dup_address (self, server, cluster_resource_get_node_name (server->resource), error);

  return address != NULL && tunnel_device_hand_back (self->name, address, server->unit, error);
}
