/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-snapshot.h"
#include "cluster-snapshot.h"

/* ---- writing ---- */

typedef struct
{
  ClusterClient *client;       /* (owned) */
  GFile *file;                 /* (owned) */
  guint64 time_us;
  GVariant *objects;           /* (owned) */
  GVariant *events;            /* (owned) (nullable): until they are there */
  char *configuration;         /* (owned) (nullable) */
} Saving;

static void
saving_free (gpointer data)
{
  Saving *self = data;

  g_object_unref (self->client);
  g_object_unref (self->file);
  g_variant_unref (self->objects);
  g_clear_pointer (&self->events, g_variant_unref);
  g_free (self->configuration);
  g_free (self);
}

static void
add_object (GVariantBuilder *builder,
            ClusterObject   *object,
            ClusterObject   *other)
{
  ClusterObject *both[] = { object, other };

  g_variant_builder_open (builder, G_VARIANT_TYPE ("{oa{sa{sv}}}"));
  g_variant_builder_add (builder, "o", cluster_object_get_path (object));
  g_variant_builder_open (builder, G_VARIANT_TYPE ("a{sa{sv}}"));
  for (guint i = 0; i < G_N_ELEMENTS (both) && both[i] != NULL; i++)
    {
      g_autoptr(GVariant) values = cluster_object_get_values (both[i]);

      g_variant_builder_add (builder, "{s@a{sv}}", cluster_object_get_interface (both[i]), values);
    }
  g_variant_builder_close (builder);
  g_variant_builder_close (builder);
}

/**
 * admin_snapshot_collect:
 * @client: a cluster, as it is or as it was
 *
 * Returns: (transfer full): an a{oa{sa{sv}}} of the objects that a snapshot keeps, from what the client knows
 */
GVariant *
admin_snapshot_collect (ClusterClient *client)
{
  GListModel *lists[] = {
    cluster_client_get_nodes (client), cluster_client_get_groups (client), cluster_client_get_resources (client), cluster_client_get_resource_types (client),
    cluster_client_get_networks (client), cluster_client_get_network_interfaces (client), cluster_client_get_fence_devices (client),
    cluster_client_get_alerts (client),
  };
  GVariantBuilder builder;

  g_variant_builder_init (&builder, CLUSTER_SNAPSHOT_OBJECTS_TYPE);
  if (cluster_client_get_cluster (client) != NULL)
    add_object (&builder, CLUSTER_OBJECT (cluster_client_get_cluster (client)), CLUSTER_OBJECT (cluster_client_get_quorum (client)));
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    for (guint j = 0; j < g_list_model_get_n_items (lists[i]); j++)
      {
        g_autoptr(ClusterObject) object = g_list_model_get_item (lists[i], j);

        add_object (&builder, object, NULL);
      }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

static void
write_file (GTask        *task,
            gpointer      source,
            gpointer      task_data,
            GCancellable *cancellable)
{
  Saving *self = task_data;
  g_autoptr(ClusterSnapshot) snapshot = cluster_snapshot_new (self->time_us, self->objects, self->events, self->configuration);
  GError *error = NULL;

  if (cluster_snapshot_write (snapshot, self->file, cancellable, &error))
    g_task_return_boolean (task, TRUE);
  else
    g_task_return_error (task, error);
}

static void
exported_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  Saving *self = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);

  if (reply == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  g_variant_get (reply, "(s)", &self->configuration);
  g_task_run_in_thread (task, write_file);
}

static void
got_events_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  Saving *self = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(GPtrArray) events = cluster_client_get_events_finish (CLUSTER_CLIENT (source), result, &error);
  GVariantBuilder builder;

  if (events == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  g_variant_builder_init (&builder, CLUSTER_SNAPSHOT_EVENTS_TYPE);
  for (guint i = 0; i < events->len; i++)
    g_variant_builder_add_value (&builder, cluster_event_get_fields (events->pdata[i]));
  self->events = g_variant_ref_sink (g_variant_builder_end (&builder));
  /* The configuration of another time is in the objects. */
  if (cluster_client_get_record_time (self->client) != 0 || cluster_client_get_cluster (self->client) == NULL)
    g_task_run_in_thread (task, write_file);
  else
    cluster_object_query_async (CLUSTER_OBJECT (cluster_client_get_cluster (self->client)), "Export", NULL, g_variant_new_parsed ("{'redacted': <true>}"),
                                g_task_get_cancellable (task), exported_cb, g_object_ref (task));
}

/**
 * admin_snapshot_save_async:
 * @client: the cluster, as it is or as it was
 * @file: what is written, in place of what it holds
 * @cancellable: (nullable): gives up
 * @callback: called at the end
 * @user_data: for @callback
 *
 * Writes down all that can be seen of a cluster.
 */
void
admin_snapshot_save_async (ClusterClient       *client,
                           GFile               *file,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (NULL, cancellable, callback, user_data);
  guint64 time_us = cluster_client_get_record_time (client);
  Saving *self = g_new0 (Saving, 1);
  GVariantDict filter;

  self->client = g_object_ref (client);
  self->file = g_object_ref (file);
  self->time_us = time_us != 0 ? time_us : (guint64) g_get_real_time ();
  self->objects = admin_snapshot_collect (client);
  g_task_set_task_data (task, self, saving_free);
  g_variant_dict_init (&filter, NULL);
  g_variant_dict_insert (&filter, "limit", "u", (guint32) CLUSTER_SNAPSHOT_EVENTS);
  cluster_client_get_events_async (client, g_variant_dict_end (&filter), cancellable, got_events_cb, g_steal_pointer (&task));
}

/**
 * admin_snapshot_save_finish:
 * @result: what the callback was given
 * @error: that of the file or of the service
 *
 * Returns: whether it is written
 */
gboolean
admin_snapshot_save_finish (GAsyncResult  *result,
                            GError       **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

/* ---- reading ---- */

static void
free_snapshot (gpointer snapshot)
{
  cluster_snapshot_free (snapshot);
}

static void
read_file (GTask        *task,
           gpointer      source,
           gpointer      task_data,
           GCancellable *cancellable)
{
  GError *error = NULL;
  ClusterSnapshot *snapshot = cluster_snapshot_read (task_data, &error);

  if (snapshot != NULL)
    g_task_return_pointer (task, snapshot, free_snapshot);
  else
    g_task_return_error (task, error);
}

/**
 * admin_snapshot_open_async:
 * @path: name of a file
 * @cancellable: (nullable): gives up
 * @callback: called at the end
 * @user_data: for @callback
 *
 * Reads a snapshot.
 */
void
admin_snapshot_open_async (const char          *path,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (NULL, cancellable, callback, user_data);

  g_task_set_task_data (task, g_strdup (path), g_free);
  g_task_run_in_thread (task, read_file);
}

/**
 * admin_snapshot_open_finish:
 * @result: what the callback was given
 * @error: why it cannot be read
 *
 * Returns: (transfer full): a client that shows the cluster of the snapshot; %NULL on error
 */
ClusterClient *
admin_snapshot_open_finish (GAsyncResult  *result,
                            GError       **error)
{
  g_autoptr(ClusterSnapshot) snapshot = g_task_propagate_pointer (G_TASK (result), error);
  ClusterClient *client;

  if (snapshot == NULL)
    return NULL;
  client = cluster_client_new_recorded (NULL);
  cluster_client_show_record (client, snapshot->time_us, snapshot->objects, snapshot->events);
  return client;
}
