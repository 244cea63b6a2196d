/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster.h"
#include "cluster-client-private.h"

/* A client of a cluster on other machines. */

/*
 * cluster_client_learn_addresses:
 *
 * Tells the way to the cluster where else its nodes are. A saved connection that cannot be written is no reason to fail: it works as it is.
 */
void
cluster_client_learn_addresses (ClusterClient *self)
{
  GListModel *interfaces = cluster_client_get_network_interfaces (self);
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (self));
  g_autoptr(GVariant) local = cluster != NULL ? cluster_object_get_value (cluster, "LocalNode") : NULL;
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new (), own_builder = g_strv_builder_new ();
  g_autoptr(GError) error = NULL;
  g_auto(GStrv) addresses = NULL, own = NULL;

  for (guint i = 0; i < g_list_model_get_n_items (interfaces); i++)
    {
      g_autoptr(ClusterObject) interface = g_list_model_get_item (interfaces, i);
      g_autoptr(GVariant) address = cluster_object_get_value (interface, "Address"), node = cluster_object_get_value (interface, "Node");

      if (address != NULL && g_variant_is_of_type (address, G_VARIANT_TYPE_STRING))
        g_strv_builder_add (local != NULL && node != NULL && g_variant_equal (local, node) ? own_builder : builder, g_variant_get_string (address, NULL));
    }
  /* They are needed when the node that answers now is dead, and each way to a dead one takes seconds. */
  own = g_strv_builder_end (own_builder);
  g_strv_builder_addv (builder, (const char **) own);
  addresses = g_strv_builder_end (builder);
  if (addresses[0] != NULL && !cluster_remote_learn_addresses (self->remote, (const char * const *) addresses, &error))
    g_info ("%s", error->message);
}

/**
 * cluster_client_new_remote_async:
 * @remote: the remote connection settings
 * @cancellable: (nullable): cancels the connection attempt
 * @callback: called when all objects are loaded
 * @user_data: data for @callback
 *
 * Connects to a remote cluster. Finish with [ctor@Cluster.Client.new_remote_finish]. On failure,
 * [method@Cluster.Remote.get_step] returns the step that failed. If @remote allows prompts, polkit may prompt too;
 * see [method@Cluster.Client.set_interactive].
 */
void
cluster_client_new_remote_async (ClusterRemote       *remote,
                                 GCancellable        *cancellable,
                                 GAsyncReadyCallback  callback,
                                 gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_REMOTE (remote));
  g_async_initable_new_async (CLUSTER_TYPE_CLIENT, G_PRIORITY_DEFAULT, cancellable, callback, user_data, "remote", remote,
                              "interactive", cluster_remote_get_interactive (remote), NULL);
}

/**
 * cluster_client_new_remote_finish:
 * @result: the result that was passed to the callback
 * @error: the same errors as [ctor@Cluster.Client.new_remote_sync]
 *
 * Finishes [func@Cluster.Client.new_remote_async]. [ctor@Cluster.Client.new_finish] does the same.
 *
 * Returns: (transfer full): a client with all objects loaded
 *
 * Since: 0.2
 */
ClusterClient *
cluster_client_new_remote_finish (GAsyncResult  *result,
                                  GError       **error)
{
  return cluster_client_new_finish (result, error);
}

/**
 * cluster_client_new_remote_sync:
 * @remote: the remote connection settings
 * @cancellable: (nullable): cancels the connection attempt
 * @error: the errors of [method@Cluster.Remote.connect_finish] and [ctor@Cluster.Client.new_finish]
 *
 * Connects to a remote cluster, and blocks until all objects are loaded.
 *
 * Returns: (transfer full): a client
 */
ClusterClient *
cluster_client_new_remote_sync (ClusterRemote  *remote,
                                GCancellable   *cancellable,
                                GError        **error)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (remote), NULL);
  return g_initable_new (CLUSTER_TYPE_CLIENT, cancellable, error, "remote", remote,
                         "interactive", cluster_remote_get_interactive (remote), NULL);
}

/**
 * cluster_client_get_remote:
 * @self: a client
 *
 * Gets the remote connection settings.
 *
 * Returns: (nullable) (transfer none): the remote, or %NULL if the client was created without one
 */
ClusterRemote *
cluster_client_get_remote (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return self->remote;
}
