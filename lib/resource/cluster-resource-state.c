/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-resource-state.h"

/* Consumes @options. The call is not cancellable, because terminate needs it too. */
static GVariant *
ask (ClusterResource *resource, const char *method, GVariant *options, GError **error)
{
  g_autoptr (GVariant) arguments = g_variant_ref_sink (g_variant_new ("(s)", cluster_resource_get_id (resource))),
                       owned = g_variant_ref_sink (options);

  if (resource->ask != NULL)
    return resource->ask (resource->ask_data, method, arguments, owned, NULL, error);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _ ("the cluster service is not running"));
  return NULL;
}

/**
 * cluster_resource_load_state:
 * @resource: a resource
 * @revision: (out) (optional): for cluster_resource_save_state()
 * @is_owner: (out) (optional): whether this node owned the resource's group at that revision
 * @error: return location for an error
 *
 * Reads this node's copy of the saved state, which needs no quorum. Blocks for at most 10 seconds.
 *
 * Returns: (transfer full) (nullable): an `a{sv}`, which is empty if nothing was saved
 *
 * Since: 0.3
 */
GVariant *
cluster_resource_load_state (ClusterResource *resource, guint64 *revision, gboolean *is_owner, GError **error)
{
  g_autoptr (GVariant) reply =
    ask (resource, "LoadState", g_variant_new_parsed ("{'type': <%s>}", resource->type_name), error);
  GVariant *state = NULL;

  if (reply != NULL)
    {
      /* Strings that the caller borrows from a value stay valid only if it is not serialized later. */
      g_variant_get_data (reply);
      g_variant_get (reply, "(@a{sv}tb)", &state, revision, is_owner);
    }
  return state;
}

/**
 * cluster_resource_save_state:
 * @resource: a resource
 * @state: an `a{sv}` of at most 1000 KiB; consumed if it is floating
 * @revision: from cluster_resource_load_state(). The call fails if any node has saved since then
 * @error: return location for an error
 *
 * Replaces the saved state, which is treated as a secret. Blocks for at most 10 seconds.
 *
 * Returns: whether a majority of the nodes has stored it
 *
 * Since: 0.3
 */
gboolean
cluster_resource_save_state (ClusterResource *resource, GVariant *state, guint64 revision, GError **error)
{
  g_autoptr (GVariant) reply = ask (
    resource, "SaveState",
    g_variant_new_parsed ("{'type': <%s>, 'value': <%@a{sv}>, 'revision': <%t>}", resource->type_name, state, revision),
    error);

  return reply != NULL;
}

/**
 * cluster_resource_may_overlap:
 * @resource: a resource whose `online` is running
 *
 * Tells whether a node that was not fenced may still run a copy, until its lease ends. This concerns only resources
 * that are safe without fencing. Such a copy is no reason to fail the start.
 *
 * Returns: whether another node may still run a stale copy
 *
 * Since: 0.4
 */
gboolean
cluster_resource_may_overlap (ClusterResource *resource)
{
  return g_atomic_int_get (&resource->may_overlap);
}
