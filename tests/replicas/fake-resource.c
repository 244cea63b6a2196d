/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-process-quote.h"
#include "cluster-resource-health.h"
#include "fake-world.h"

/* The part of the Resource API that the module uses, except for attributes and processes. */

static gboolean
is_in_set (const FakeNode *node, ClusterNodeSet set)
{
  gboolean is_primary = node == world.owner && world.is_promoted;

  switch (set)
    {
    case CLUSTER_NODES_ALL:
      return node->is_placed;
    case CLUSTER_NODES_ACTIVE:
      return node->is_active;
    case CLUSTER_NODES_INACTIVE:
      return node->is_placed && !node->is_active;
    case CLUSTER_NODES_PRIMARY:
      return is_primary;
    case CLUSTER_NODES_REPLICA:
      return node->is_active && !is_primary;
    case CLUSTER_NODES_STARTING:
      return node->monitor != NULL && node->monitor->state == FAKE_STATE_STARTING;
    case CLUSTER_NODES_STOPPING:
      return node == world.stopping;
    case CLUSTER_NODES_PROMOTING:
      return node == world.successor;
    case CLUSTER_NODES_DEMOTING:
      return node == world.demoting;
    }
  g_assert_not_reached ();
}

static void G_GNUC_PRINTF (2, 0) tell (ClusterResource *resource, const char *format, va_list arguments)
{
  g_autofree char *text = world.is_verbose && !resource->is_dead ? g_strdup_vprintf (format, arguments) : NULL;

  if (text != NULL)
    world_tell (resource->node, "%s", text);
}

const char *
cluster_resource_get_id (ClusterResource *resource)
{
  return resource->node->name;
}

const char *
cluster_resource_get_name (ClusterResource *resource)
{
  return "db-server";
}

const char *
cluster_resource_get_type_name (ClusterResource *resource)
{
  return "simulated";
}

const char *
cluster_resource_get_group_name (ClusterResource *resource)
{
  return "db";
}

const char *
cluster_resource_get_node_name (ClusterResource *resource)
{
  return resource->node->name;
}

gpointer
cluster_resource_get_instance (ClusterResource *resource)
{
  return resource->keeper;
}

GCancellable *
cluster_resource_get_cancellable (ClusterResource *resource)
{
  return resource->cancellable;
}

char *
cluster_resource_dup_string (ClusterResource *resource, const char *name)
{
  return g_strdup (g_str_equal (name, "Replication") ? world.mode : "");
}

gint64
cluster_resource_get_integer (ClusterResource *resource, const char *name)
{
  if (g_str_equal (name, "ReplicaTimeoutMs"))
    return REPLICA_TIMEOUT / G_TIME_SPAN_MILLISECOND;
  if (g_str_equal (name, "CheckTimeoutMs"))
    return 30000;
  if (g_str_equal (name, "MaxLagMs"))
    return 10000;
  g_error ("The simulation has no value for the property %s", name);
}

gboolean
cluster_resource_get_boolean (ClusterResource *resource, const char *name)
{
  if (g_str_equal (name, "ExpendableUnloggedTables"))
    return world.accepts_loss;
  g_error ("The simulation has no value for the property %s", name);
}

guint
cluster_resource_get_pending_timeout_ms (ClusterResource *resource)
{
  return 900000;
}

guint
cluster_resource_get_max_instances (ClusterResource *resource)
{
  return world.n_nodes;
}

guint
cluster_resource_get_max_primaries (ClusterResource *resource)
{
  return 1;
}

char **
cluster_resource_dup_nodes (ClusterResource *resource, ClusterNodeSet set)
{
  char **names = g_new0 (char *, NODES_MAX + 1), **next = names;

  FOR_EACH_NODE (node)
    if (is_in_set (node, set))
      *next++ = g_strdup (node->name);
  return names;
}

char *
cluster_resource_dup_node_address (ClusterResource *resource, const char *node)
{
  return world_dup_address (world_find_node (node), 0);
}

/* The cluster knows of cables, but not of firewalls. */
char **
cluster_resource_dup_node_addresses (ClusterResource *resource, const char *node)
{
  const FakeNode *peer = world_find_node (node);
  char **addresses = g_new0 (char *, NETWORKS_MAX + 1);
  guint first = 0;

  while (first < world.n_networks && !world_has_link (resource->node, peer, first))
    first++;
  for (guint i = 0; i < world.n_networks; i++)
    addresses[i] = world_dup_address (peer, (first + i) % world.n_networks);
  return addresses;
}

void
cluster_resource_log (ClusterResource *resource, GLogLevelFlags level, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  tell (resource, format, arguments);
  va_end (arguments);
}

void
cluster_resource_signal_failure (ClusterResource *resource, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  tell (resource, format, arguments);
  va_end (arguments);
  resource->has_failed = TRUE;
}

void
cluster_resource_signal_remains (ClusterResource *resource, const char *format, ...)
{
  world_violate ("%s cannot be terminated", resource->node->name);
}

gboolean
cluster_resource_report (ClusterResource *resource, guint checkpoint, const char *format, ...)
{
  return !resource->is_dead;
}

char *
cluster_resource_quote (ClusterResource *resource, const char *text, gsize max_bytes)
{
  return g_utf8_make_valid (text, (gssize) MIN (strlen (text), max_bytes));
}

void
cluster_resource_set_status (ClusterResource *resource, const char *name, GVariant *value)
{
  if (value != NULL)
    g_variant_unref (g_variant_ref_sink (value));
}

void
cluster_resource_set_figures (ClusterResource *resource, GVariant *figures)
{
  const char *role = "";
  guint stalled_s;

  resource->is_stalled = figures != NULL && g_variant_lookup (figures, "stalled-seconds", "u", &stalled_s);
  if (resource->is_silent && figures != NULL && g_variant_lookup (figures, "role", "&s", &role)
      && g_str_equal (role, "primary") && !resource->is_stalled)
    world_violate ("a primary that does not respond reports no stall");
  cluster_resource_set_status (resource, "figures", figures);
}

void
cluster_resource_set_degraded (ClusterResource *resource, const char *key, const char *message, const char *control)
{
  if (g_str_equal (key, "outage"))
    resource->has_outage = message != NULL;
  if (message != NULL && control != NULL)
    resource->advice = g_intern_string (control);
}
