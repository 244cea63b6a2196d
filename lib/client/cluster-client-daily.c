/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster.h"
#include "cluster-client-private.h"
#include "cluster-object-make.h"
#include "cluster-sync.h"

/* What programs do with a client every day, in one call. */

static void
report_no_cluster (ClusterClient       *self,
                   GAsyncReadyCallback  callback,
                   gpointer             user_data)
{
  g_task_report_new_error (self, callback, user_data, report_no_cluster, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                           _("No cluster was found. The cluster service is not running, or this machine is not in a "
                             "cluster"));
}

static GVariant *
empty_unless (GVariant *properties)
{
  return properties != NULL ? properties : g_variant_new ("a{sv}", NULL);
}

/**
 * cluster_client_create_group_async:
 * @self: a client
 * @name: the name, unique among groups
 * @properties: (nullable): an `a{sv}` of common properties that differ from the defaults
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called with the group
 * @user_data: data for @callback
 *
 * Creates an empty group. @properties and @options are consumed if they are floating.
 */
void
cluster_client_create_group_async (ClusterClient       *self,
                                   const char          *name,
                                   GVariant            *properties,
                                   GVariant            *options,
                                   GCancellable        *cancellable,
                                   GAsyncReadyCallback  callback,
                                   gpointer             user_data)
{
  g_autoptr(GVariant) arguments = NULL;
  g_autoptr(GVariant) own_options = NULL;
  ClusterCluster *cluster;

  g_return_if_fail (CLUSTER_IS_CLIENT (self));
  g_return_if_fail (name != NULL);

  arguments = g_variant_ref_sink (g_variant_new ("(s@a{sv})", name, empty_unless (properties)));
  own_options = g_variant_ref_sink (empty_unless (options));
  cluster = cluster_client_get_cluster (self);
  if (cluster != NULL)
    cluster_object_make_async (CLUSTER_OBJECT (cluster), "CreateGroup", arguments, own_options, self, cancellable, callback, user_data);
  else
    report_no_cluster (self, callback, user_data);
}

/**
 * cluster_client_create_group_finish:
 * @self: a client
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_EXISTS, %CLUSTER_ERROR_INVALID_NAME, or the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Client.create_group_async].
 *
 * Returns: (transfer full): the group, which is already in the list of groups
 */
ClusterGroup *
cluster_client_create_group_finish (ClusterClient  *self,
                                    GAsyncResult   *result,
                                    GError        **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * cluster_client_create_group_sync:
 * @self: a client
 * @name: the name, unique among groups
 * @properties: (nullable): an `a{sv}` of common properties that differ from the defaults
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Client.create_group_finish]
 *
 * Creates an empty group, and blocks until the change is durable.
 *
 * Returns: (transfer full): the group, which is already in the list of groups
 */
ClusterGroup *
cluster_client_create_group_sync (ClusterClient  *self,
                                  const char     *name,
                                  GVariant       *properties,
                                  GVariant       *options,
                                  GCancellable   *cancellable,
                                  GError        **error)
{
  g_auto(ClusterSync) sync = { 0 };

  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  g_return_val_if_fail (name != NULL, NULL);
  cluster_sync_begin (&sync);
  cluster_client_create_group_async (self, name, properties, options, cancellable, cluster_sync_done_cb, &sync);
  return cluster_client_create_group_finish (self, cluster_sync_wait (&sync), error);
}

static void
got_events_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) list = NULL;
  GPtrArray *events;

  if (reply == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  events = g_ptr_array_new_with_free_func (g_object_unref);
  list = g_variant_get_child_value (reply, 0);
  for (gsize i = 0; i < g_variant_n_children (list); i++)
    {
      g_autoptr(GVariant) event = g_variant_get_child_value (list, i);

      g_ptr_array_add (events, cluster_event_new (event));
    }
  g_task_return_pointer (task, events, (GDestroyNotify) g_ptr_array_unref);
}

/**
 * cluster_client_get_events_async:
 * @self: a client
 * @filter: (nullable): an `a{sv}` with `since` (t), `until` (t), `after` and `before` (t: event IDs), `limit` (u),
 *   `object` (o), `severity` (s: the minimum) or `kind` (s); %NULL for all events
 * @cancellable: (nullable): cancels the wait
 * @callback: called with the events
 * @user_data: data for @callback
 *
 * Lists recorded events. @filter is consumed if it is floating.
 */
void
cluster_client_get_events_async (ClusterClient       *self,
                                 GVariant            *filter,
                                 GCancellable        *cancellable,
                                 GAsyncReadyCallback  callback,
                                 gpointer             user_data)
{
  g_autoptr(GVariant) own_filter = NULL;
  ClusterCluster *cluster;

  g_return_if_fail (CLUSTER_IS_CLIENT (self));

  own_filter = g_variant_ref_sink (empty_unless (filter));
  if (self->record != NULL)
    {
      cluster_record_get_events_async (self->record, own_filter, g_task_new (self, cancellable, callback, user_data));
      return;
    }
  cluster = cluster_client_get_cluster (self);
  if (cluster != NULL)
    cluster_object_query_async (CLUSTER_OBJECT (cluster), "Events", NULL, own_filter, cancellable, got_events_cb,
                                g_task_new (self, cancellable, callback, user_data));
  else
    report_no_cluster (self, callback, user_data);
}

/**
 * cluster_client_get_events_finish:
 * @self: a client
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT for an invalid filter, or the errors of
 *   [method@Cluster.Object.query_finish]
 *
 * Finishes [method@Cluster.Client.get_events_async].
 *
 * Returns: (transfer container) (element-type ClusterEvent): the events, oldest first
 */
GPtrArray *
cluster_client_get_events_finish (ClusterClient  *self,
                                  GAsyncResult   *result,
                                  GError        **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * cluster_client_get_events_sync:
 * @self: a client
 * @filter: (nullable): an `a{sv}`: see [method@Cluster.Client.get_events_async]
 * @cancellable: (nullable): cancels the wait
 * @error: the errors of [method@Cluster.Client.get_events_finish]
 *
 * Lists recorded events, and blocks until the reply arrives.
 *
 * Returns: (transfer container) (element-type ClusterEvent): the events, oldest first
 */
GPtrArray *
cluster_client_get_events_sync (ClusterClient  *self,
                                GVariant       *filter,
                                GCancellable   *cancellable,
                                GError        **error)
{
  g_auto(ClusterSync) sync = { 0 };

  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  cluster_sync_begin (&sync);
  cluster_client_get_events_async (self, filter, cancellable, cluster_sync_done_cb, &sync);
  return cluster_client_get_events_finish (self, cluster_sync_wait (&sync), error);
}
