/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-resource-private.h"

/* Each set is one list of the clone's description, minus another. */
static const struct
{
  const char *key;
  const char *except; /* (nullable) */
} node_sets[] = {
  [CLUSTER_NODES_ALL] = { "Nodes", NULL },
  [CLUSTER_NODES_ACTIVE] = { "Active", NULL },
  [CLUSTER_NODES_INACTIVE] = { "Nodes", "Active" },
  [CLUSTER_NODES_PRIMARY] = { "Primaries", NULL },
  [CLUSTER_NODES_REPLICA] = { "Active", "Primaries" },
  [CLUSTER_NODES_STARTING] = { "Starting", NULL },
  [CLUSTER_NODES_STOPPING] = { "Stopping", NULL },
  [CLUSTER_NODES_PROMOTING] = { "Promoting", NULL },
  [CLUSTER_NODES_DEMOTING] = { "Demoting", NULL },
};

static GVariant *
ref_clone (ClusterResource *resource)
{
  GVariant *clone;

  g_mutex_lock (&resource->lock);
  clone = resource->clone != NULL ? g_variant_ref (resource->clone) : NULL;
  g_mutex_unlock (&resource->lock);
  return clone;
}

static guint
get_count (ClusterResource *resource, const char *key)
{
  g_autoptr (GVariant) clone = ref_clone (resource);
  guint count = 0;

  if (clone != NULL)
    g_variant_lookup (clone, key, "u", &count);
  return count;
}

/**
 * cluster_resource_set_clone: (skip)
 * @resource: a resource
 * @clone: (nullable): `a{sv}` that describes its clone, or %NULL if it is in a plain group; consumed if it is floating
 */
void
cluster_resource_set_clone (ClusterResource *resource, GVariant *clone)
{
  GVariant *old;

  g_mutex_lock (&resource->lock);
  old = resource->clone;
  resource->clone = clone != NULL ? g_variant_ref_sink (clone) : NULL;
  g_mutex_unlock (&resource->lock);
  g_clear_pointer (&old, g_variant_unref);
}

/**
 * cluster_resource_get_max_instances:
 * @resource: a resource
 *
 * Returns: the number of instances that the resource's clone is meant to have, or 0 if its group is not a clone
 *
 * Since: 0.2
 */
guint
cluster_resource_get_max_instances (ClusterResource *resource)
{
  return get_count (resource, "MaxInstances");
}

/**
 * cluster_resource_get_max_primaries:
 * @resource: a resource
 *
 * Returns: the number of primaries that the resource's clone may have, or 0 if nothing in its group is ever promoted
 *
 * Since: 0.2
 */
guint
cluster_resource_get_max_primaries (ClusterResource *resource)
{
  return get_count (resource, "MaxPrimaries");
}

/**
 * cluster_resource_has_notifications:
 * @resource: a resource
 *
 * Returns: whether the resource's group is a clone whose setting Notify is on
 *
 * Since: 0.2
 */
gboolean
cluster_resource_has_notifications (ClusterResource *resource)
{
  g_autoptr (GVariant) clone = ref_clone (resource);
  gboolean is_on = clone != NULL;

  if (clone != NULL)
    g_variant_lookup (clone, "Notify", "b", &is_on);
  return is_on;
}

/**
 * cluster_resource_dup_nodes:
 * @resource: a resource
 * @set: which nodes
 *
 * Lists nodes of the resource's clone, including the local node if it belongs to @set.
 *
 * Returns: (transfer full): node names; empty if the group is not a clone
 *
 * Since: 0.2
 */
char **
cluster_resource_dup_nodes (ClusterResource *resource, ClusterNodeSet set)
{
  g_autoptr (GVariant) clone = ref_clone (resource);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autofree const char **nodes = NULL;
  g_autofree const char **except = NULL;

  if (clone == NULL || (gsize) set >= G_N_ELEMENTS (node_sets)
      || !g_variant_lookup (clone, node_sets[set].key, "^a&s", &nodes))
    return g_strv_builder_end (builder);
  if (node_sets[set].except != NULL)
    g_variant_lookup (clone, node_sets[set].except, "^a&s", &except);
  for (gsize i = 0; nodes[i] != NULL; i++)
    if (except == NULL || !g_strv_contains (except, nodes[i]))
      g_strv_builder_add (builder, nodes[i]);
  return g_strv_builder_end (builder);
}

/**
 * cluster_resource_dup_node_address:
 * @resource: a resource of a clone
 * @node: the name of one of the clone's nodes
 *
 * Returns: (transfer full) (nullable): the IP address that the cluster uses for @node, or %NULL if it is unknown
 *
 * Since: 0.2
 */
char *
cluster_resource_dup_node_address (ClusterResource *resource, const char *node)
{
  g_autoptr (GVariant) clone = ref_clone (resource);
  g_autoptr (GVariant) addresses = NULL;
  char *address = NULL;

  if (clone != NULL && g_variant_lookup (clone, "Addresses", "@a{ss}", &addresses))
    g_variant_lookup (addresses, node, "s", &address);
  return address;
}

/**
 * cluster_resource_dup_node_addresses:
 * @resource: a resource of a clone
 * @node: the name of one of the clone's nodes
 *
 * Lists the node's addresses in all cluster networks. Connect to the first, and accept connections from all. The order
 * changes when a network fails or returns.
 *
 * Returns: (transfer full): the IP addresses, or an empty list if they are unknown
 *
 * Since: 0.4
 */
char **
cluster_resource_dup_node_addresses (ClusterResource *resource, const char *node)
{
  g_autoptr (GVariant) clone = ref_clone (resource);
  g_autoptr (GVariant) all = NULL;
  char **addresses;

  if (clone != NULL && g_variant_lookup (clone, "AllAddresses", "@a{sas}", &all)
      && g_variant_lookup (all, node, "^as", &addresses))
    return addresses;
  addresses = g_new0 (char *, 2);
  addresses[0] = cluster_resource_dup_node_address (resource, node);
  return addresses;
}

/* Returns: (transfer full) (nullable): VirtualAddresses of the clone, see CsOrder; NULL if the service has not sent it
 */
GVariant *
cluster_resource_dup_virtual_addresses (ClusterResource *resource)
{
  g_autoptr (GVariant) clone = ref_clone (resource);

  return clone != NULL ? g_variant_lookup_value (clone, "VirtualAddresses", G_VARIANT_TYPE ("a(su)")) : NULL;
}

/**
 * cluster_resource_get_role:
 * @resource: a resource
 *
 * Returns: the role that the cluster expects the resource to have. It is %CLUSTER_ROLE_UNKNOWN during `promote` and
 *   `demote`, after they have failed, and after a check has found another role. `terminate` sees the last value
 *
 * Since: 0.2
 */
ClusterRole
cluster_resource_get_role (ClusterResource *resource)
{
  return (ClusterRole) g_atomic_int_get (&resource->role);
}

/**
 * cluster_resource_set_wants_notify:
 * @resource: a resource whose `online` is running
 * @wants_notify: whether to call `notify` for this resource; the default is %TRUE
 *
 * Lets a type that has a `notify` entry point decline notifications for one resource, which speeds up its failover.
 *
 * Since: 0.2
 */
void
cluster_resource_set_wants_notify (ClusterResource *resource, gboolean wants_notify)
{
  g_atomic_int_set (&resource->declines_notify, !wants_notify);
}

/**
 * cluster_resource_set_check_interval:
 * @resource: a resource with an entry point running
 * @interval_ms: the time between calls of `is_alive`, or 0 for the resource's IsAlivePollIntervalMs
 *
 * Overrides the interval until the resource stops, for example to check a primary more often than a replica.
 *
 * Since: 0.2
 */
void
cluster_resource_set_check_interval (ClusterResource *resource, guint interval_ms)
{
  g_atomic_int_set (&resource->check_interval_ms, (int) MIN (interval_ms, (guint) G_MAXINT));
}
