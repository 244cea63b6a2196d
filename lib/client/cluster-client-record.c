/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster.h"
#include "cluster-client-private.h"

/* A client that shows the cluster as it was: everything that reads objects works with it unchanged. */

/**
 * cluster_client_new_recorded:
 * @source: (nullable): a client of the same cluster, used to fetch events
 *
 * Creates a client without a connection, for showing a past state of the cluster. Load its objects with
 * [method@Cluster.Client.show_record].
 *
 * The client is read-only and is never [property@Cluster.Client:connected]. It can list events. Every other call
 * fails with %CLUSTER_ERROR_INVALID_STATE.
 *
 * Returns: (transfer full): a client without objects
 */
ClusterClient *
cluster_client_new_recorded (ClusterClient *source)
{
  ClusterClient *self;

  g_return_val_if_fail (source == NULL || CLUSTER_IS_CLIENT (source), NULL);
  self = g_object_new (CLUSTER_TYPE_CLIENT, NULL);
  self->record = cluster_record_new (source);
  return self;
}

/**
 * cluster_client_show_record:
 * @self: a client created by cluster_client_new_recorded()
 * @time_us: the time of the state, in microseconds UTC
 * @objects: an `a{oa{sa{sv}}}`: the reply of StateAt, or of GetManagedObjects at that time
 * @events: (nullable): an `aa{sv}` of the events up to that time, oldest first, or %NULL to fetch them from the
 *   source client
 *
 * Loads the state of the cluster at another time. Objects that exist in both states are updated in place, as after
 * a restart of the service. Then [signal@Cluster.Client::ready] is emitted. @objects and @events are consumed if
 * they are floating.
 */
void
cluster_client_show_record (ClusterClient *self,
                            guint64        time_us,
                            GVariant      *objects,
                            GVariant      *events)
{
  g_autoptr(GVariant) own_objects = NULL;

  g_return_if_fail (CLUSTER_IS_CLIENT (self));
  g_return_if_fail (self->record != NULL);
  g_return_if_fail (g_variant_is_of_type (objects, G_VARIANT_TYPE ("a{oa{sa{sv}}}")));
  g_return_if_fail (events == NULL || g_variant_is_of_type (events, G_VARIANT_TYPE ("aa{sv}")));

  own_objects = g_variant_ref_sink (objects);
  cluster_record_set (self->record, time_us, events);
  cluster_cache_load (cluster_store_get_cache (self->store), own_objects);
  cluster_client_tell_ready (self);
}

/**
 * cluster_client_get_record_time:
 * @self: a client
 *
 * Gets the time of the state that the client shows.
 *
 * Returns: the time in microseconds UTC, or 0 for a live client
 */
guint64
cluster_client_get_record_time (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), 0);
  return self->record != NULL ? cluster_record_get_time_us (self->record) : 0;
}
