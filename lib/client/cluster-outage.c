/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-sync.h"
#include "cluster.h"

/**
 * ClusterOutage:
 *
 * An immutable record of a time in which a group did not serve.
 */
struct _ClusterOutage
{
  GObject parent_instance;

  GVariant *fields;
};

G_DEFINE_FINAL_TYPE (ClusterOutage, cluster_outage, G_TYPE_OBJECT)

static const char *
get_text (ClusterOutage *self, const char *key, const char *format)
{
  const char *text = "";

  g_return_val_if_fail (CLUSTER_IS_OUTAGE (self), NULL);
  g_variant_lookup (self->fields, key, format, &text);
  return text;
}

static guint64
get_time (ClusterOutage *self, const char *key)
{
  guint64 time_us = 0;

  g_return_val_if_fail (CLUSTER_IS_OUTAGE (self), 0);
  g_variant_lookup (self->fields, key, "t", &time_us);
  return time_us;
}

static void
answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GTask) task = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);

  if (reply != NULL)
    g_task_return_pointer (task, g_steal_pointer (&reply), (GDestroyNotify) g_variant_unref);
  else
    g_task_return_error (task, g_steal_pointer (&error));
}

static void
cluster_outage_finalize (GObject *object)
{
  g_clear_pointer (&CLUSTER_OUTAGE (object)->fields, g_variant_unref);
  G_OBJECT_CLASS (cluster_outage_parent_class)->finalize (object);
}

static void
cluster_outage_class_init (ClusterOutageClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_outage_finalize;
}

static void
cluster_outage_init (ClusterOutage *self)
{
}

/**
 * cluster_client_get_outages_async:
 * @self: a client
 * @filter: (nullable): an `a{sv}` with `since` (t), `object` (o: a group), `limit` (u) or `periods` (b: also list the
 *   times in which the groups were online)
 * @cancellable: (nullable): cancels the wait
 * @callback: called with the outages
 * @user_data: data for @callback
 *
 * Lists the recorded outages. @filter is consumed if it is floating.
 */
void
cluster_client_get_outages_async (ClusterClient *self,
                                  GVariant *filter,
                                  GCancellable *cancellable,
                                  GAsyncReadyCallback callback,
                                  gpointer user_data)
{
  g_autoptr (GVariant) own_filter = filter != NULL ? g_variant_ref_sink (filter) : NULL;
  ClusterCluster *cluster;

  g_return_if_fail (CLUSTER_IS_CLIENT (self));
  cluster = cluster_client_get_cluster (self);
  if (cluster_client_get_record_time (self) != 0)
    g_task_report_new_error (self, callback, user_data, NULL, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                             _ ("A snapshot has no record of outages."));
  else if (cluster == NULL)
    g_task_report_new_error (self, callback, user_data, NULL, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                             _ ("No cluster was found. The cluster service is not running, or this machine is not in a "
                                "cluster"));
  else
    cluster_object_query_async (CLUSTER_OBJECT (cluster), "GetOutages", NULL, own_filter, cancellable, answered_cb,
                                g_task_new (self, cancellable, callback, user_data));
}

/**
 * cluster_client_get_outages_finish:
 * @self: a client
 * @result: the result that was passed to the callback
 * @availability: (out) (optional) (transfer full): an `aa{sv}` with each group's availability over 30 days, as
 *   described for the D-Bus method `GetOutages`
 * @error: the errors of [method@Cluster.Object.query_finish]
 *
 * Finishes [method@Cluster.Client.get_outages_async].
 *
 * Returns: (transfer container) (element-type ClusterOutage): the outages, newest first
 */
GPtrArray *
cluster_client_get_outages_finish (ClusterClient *self, GAsyncResult *result, GVariant **availability, GError **error)
{
  g_autoptr (GVariant) reply = NULL, list = NULL;
  GPtrArray *outages;

  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  reply = g_task_propagate_pointer (G_TASK (result), error);
  if (reply == NULL)
    return NULL;
  list = g_variant_get_child_value (reply, 0);
  outages = g_ptr_array_new_with_free_func (g_object_unref);
  for (gsize i = 0; i < g_variant_n_children (list); i++)
    {
      ClusterOutage *outage = g_object_new (CLUSTER_TYPE_OUTAGE, NULL);

      outage->fields = g_variant_get_child_value (list, i);
      g_ptr_array_add (outages, outage);
    }
  if (availability != NULL)
    *availability = g_variant_get_child_value (reply, 1);
  return outages;
}

/**
 * cluster_client_get_outages_sync:
 * @self: a client
 * @filter: (nullable): an `a{sv}`: see [method@Cluster.Client.get_outages_async]
 * @availability: (out) (optional) (transfer full): see [method@Cluster.Client.get_outages_finish]
 * @cancellable: (nullable): cancels the wait
 * @error: the errors of [method@Cluster.Client.get_outages_finish]
 *
 * Lists the recorded outages, and blocks until the reply arrives.
 *
 * Returns: (transfer container) (element-type ClusterOutage): the outages, newest first
 */
GPtrArray *
cluster_client_get_outages_sync (ClusterClient *self,
                                 GVariant *filter,
                                 GVariant **availability,
                                 GCancellable *cancellable,
                                 GError **error)
{
  g_auto (ClusterSync) sync = { 0 };

  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  cluster_sync_begin (&sync);
  cluster_client_get_outages_async (self, filter, cancellable, cluster_sync_done_cb, &sync);
  return cluster_client_get_outages_finish (self, cluster_sync_wait (&sync), availability, error);
}

/**
 * cluster_outage_get_group_path:
 * @self: an outage
 *
 * Gets the group, which may have been deleted since.
 *
 * Returns: (transfer none): its object path
 */
const char *
cluster_outage_get_group_path (ClusterOutage *self)
{
  return get_text (self, "group", "&o");
}

/**
 * cluster_outage_get_name:
 * @self: an outage
 *
 * Gets the name of the group.
 *
 * Returns: (transfer none): the name
 */
const char *
cluster_outage_get_name (ClusterOutage *self)
{
  return get_text (self, "name", "&s");
}

/**
 * cluster_outage_get_kind:
 * @self: an outage
 *
 * Gets whether the outage was planned.
 *
 * Returns: (transfer none): `planned` or `unplanned`; with the filter `periods`, also `online`
 */
const char *
cluster_outage_get_kind (ClusterOutage *self)
{
  return get_text (self, "kind", "&s");
}

/**
 * cluster_outage_get_node:
 * @self: an outage
 *
 * Gets the node that served the group before the outage.
 *
 * Returns: (transfer none): its name, or an empty string
 */
const char *
cluster_outage_get_node (ClusterOutage *self)
{
  return get_text (self, "node", "&s");
}

/**
 * cluster_outage_get_cause_text:
 * @self: an outage
 *
 * Gets the cause.
 *
 * Returns: (transfer none): a text for people
 */
const char *
cluster_outage_get_cause_text (ClusterOutage *self)
{
  return get_text (self, "cause-text", "&s");
}

/**
 * cluster_outage_get_ended_text:
 * @self: an outage
 *
 * Gets what ended the outage.
 *
 * Returns: (transfer none): a text for people, which is empty while the outage lasts
 */
const char *
cluster_outage_get_ended_text (ClusterOutage *self)
{
  return get_text (self, "ended-text", "&s");
}

/**
 * cluster_outage_get_start_us:
 * @self: an outage
 *
 * Gets the start.
 *
 * Returns: microseconds UTC since 1970
 */
guint64
cluster_outage_get_start_us (ClusterOutage *self)
{
  return get_time (self, "start");
}

/**
 * cluster_outage_get_end_us:
 * @self: an outage
 *
 * Gets the end.
 *
 * Returns: microseconds UTC since 1970, or 0 while the outage lasts
 */
guint64
cluster_outage_get_end_us (ClusterOutage *self)
{
  return get_time (self, "end");
}

/**
 * cluster_outage_get_fields:
 * @self: an outage
 *
 * Gets all fields, as in the reply of the D-Bus method `GetOutages`.
 *
 * Returns: (transfer none): an `a{sv}`
 */
GVariant *
cluster_outage_get_fields (ClusterOutage *self)
{
  g_return_val_if_fail (CLUSTER_IS_OUTAGE (self), NULL);
  return self->fields;
}
