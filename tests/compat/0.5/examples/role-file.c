/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A complete promotable resource type. A file stands for a replicated server: it contains "primary", or "replica of"
 * and the node that it follows. The example shows roles, the promotion score and notifications. Build it with `make`
 * and install it with `make install`. See ../../resource-api.md.
 */

#include <cluster-resource-attributes.h>
#include <errno.h>
#include <glib/gstdio.h>

static const ClusterPropertySpec properties[] = {
  { "Path", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | CLUSTER_PROPERTY_RESTART,
    "The file that shows the role of this instance" },
  { NULL },
};

/* This type keeps no state in memory, so any pointer serves as its instance. */
static gpointer
role_file_open (ClusterResource *resource, GError **error)
{
  return resource;
}

static ClusterResourceResult
write_file (ClusterResource *resource, const char *text, GError **error)
{
  g_autofree char *path = cluster_resource_dup_string (resource, "Path");

  return g_file_set_contents (path, text, -1, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

/* @primary: (nullable): the node to replicate from */
static ClusterResourceResult
follow (ClusterResource *resource, const char *primary, GError **error)
{
  g_autofree char *text = g_strconcat ("replica of ", primary != NULL ? primary : "nobody", NULL);

  return write_file (resource, text, error);
}

/* A node without a score is never promoted. A real server would score by how current its data is. The cluster service
 * may be restarting, which is no failure of the resource: the next check tries again. */
static void
offer_promotion (ClusterResource *resource)
{
  g_autoptr (GError) error = NULL;

  if (!cluster_resource_set_promotion_score (resource, NULL, 100, CLUSTER_ATTRIBUTE_REBOOT, &error))
    cluster_resource_log (resource, G_LOG_LEVEL_INFO, "cannot set the promotion score: %s", error->message);
}

/* Every instance starts as a replica. */
static ClusterResourceResult
role_file_online (ClusterResource *resource, GError **error)
{
  g_auto (GStrv) primaries = cluster_resource_dup_nodes (resource, CLUSTER_NODES_PRIMARY);

  if (cluster_resource_get_max_primaries (resource) != 1)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT,
                           "this type needs a clone with one primary: cluster group create NAME --clone --primaries=1");
      return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
    }
  return follow (resource, primaries[0], error);
}

/* The monitor has demoted a primary before it calls this. */
static ClusterResourceResult
role_file_offline (ClusterResource *resource, GError **error)
{
  g_autofree char *path = cluster_resource_dup_string (resource, "Path");

  if (g_unlink (path) == 0 || errno == ENOENT)
    return CLUSTER_RESOURCE_DONE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, "cannot remove '%s': %s", path, g_strerror (errno));
  return CLUSTER_RESOURCE_FAILED;
}

/* Must also stop a primary. Another node is promoted as soon as this returns, unless something remains. */
static void
role_file_terminate (ClusterResource *resource)
{
  g_autoptr (GError) error = NULL;

  if (role_file_offline (resource, &error) != CLUSTER_RESOURCE_DONE && cluster_resource_was_started (resource))
    cluster_resource_signal_remains (resource, "%s", error->message);
}

/* Reports the role that the server really has. The monitor compares it with the one that the cluster assigned. */
static ClusterRole
role_file_role (ClusterResource *resource, GError **error)
{
  g_autofree char *path = cluster_resource_dup_string (resource, "Path");
  g_autofree char *text = NULL;

  if (!g_file_get_contents (path, &text, NULL, error))
    return CLUSTER_ROLE_UNKNOWN;
  return g_str_equal (text, "primary") ? CLUSTER_ROLE_PRIMARY : CLUSTER_ROLE_REPLICA;
}

static gboolean
role_file_is_alive (ClusterResource *resource, GError **error)
{
  if (role_file_role (resource, error) == CLUSTER_ROLE_UNKNOWN)
    return FALSE;
  offer_promotion (resource);
  return TRUE;
}

static ClusterResourceResult
role_file_promote (ClusterResource *resource, GError **error)
{
  return write_file (resource, "primary", error);
}

static ClusterResourceResult
role_file_demote (ClusterResource *resource, GError **error)
{
  return follow (resource, NULL, error);
}

/* Replicas switch to the new primary after its promotion. */
static ClusterResourceResult
role_file_notify (ClusterResource *resource, ClusterNotifyPhase phase, ClusterNotifyAction action, GError **error)
{
  g_auto (GStrv) promoted = cluster_resource_dup_nodes (resource, CLUSTER_NODES_PROMOTING);

  if (phase != CLUSTER_NOTIFY_POST || action != CLUSTER_NOTIFY_PROMOTE
      || cluster_resource_get_role (resource) != CLUSTER_ROLE_REPLICA)
    return CLUSTER_RESOURCE_DONE;
  return follow (resource, promoted[0], error);
}

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "role-file",
  .display_name = "Role File",
  .description = "A file that shows whether its node is the primary or a replica",
  .version = "1.0",
  .flags = CLUSTER_RESOURCE_FLAG_CONFIRM, /* the first check, which sets the score, follows the start at once */
  .properties = properties,
  .is_alive_poll_ms = 10000,
  .open = role_file_open,
  .online = role_file_online,
  .offline = role_file_offline,
  .terminate = role_file_terminate,
  .is_alive = role_file_is_alive,
  .promote = role_file_promote,
  .demote = role_file_demote,
  .notify = role_file_notify,
  .role = role_file_role,
};

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  if (g_str_equal (type_name, table.type_name) && table.abi >= abi_min && table.abi <= abi_max)
    return &table;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, "this module implements '%s' with ABI %u", table.type_name,
               table.abi);
  return NULL;
}
