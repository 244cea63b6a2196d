/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-translate.h"
#include "cluster.h"
#include "cluster-client-private.h"
#include "cluster-sync.h"

/* Calls of a client: the one place from which the service is asked. */

static ClusterEndpoint
get_endpoint (ClusterClient *self)
{
  return (ClusterEndpoint) { self->connection, cluster_client_peek_owner (self), self->is_interactive,
                             self->is_interactive ? CLUSTER_INTERACTIVE_TIMEOUT_MS : CLUSTER_CALL_TIMEOUT_MS };
}

/* A call over a connection that was closed before certainly did nothing. */
static gboolean
check_open (ClusterClient  *self,
            GError        **error)
{
  if (self->record != NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                           _("This view shows a past state of the cluster and is read-only. Return to the live cluster "
                             "first"));
      return FALSE;
    }
  if (self->connection != NULL && !g_dbus_connection_is_closed (self->connection))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The connection to the bus is closed. Reconnect "
                                                                        "to the cluster"));
  return FALSE;
}

static void
invoked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  GVariant *reply = cluster_endpoint_call_finish (G_DBUS_CONNECTION (source), result, GPOINTER_TO_INT (g_task_get_task_data (task)), &error);

  if (reply != NULL)
    g_task_return_pointer (task, reply, (GDestroyNotify) g_variant_unref);
  else
    g_task_return_error (task, error);
}

/* @parameters: consumed when floating; @reply_type: (nullable): any other reply is an error */
void
cluster_client_invoke_async (ClusterClient       *self,
                             const char          *path,
                             const char          *interface,
                             const char          *method,
                             GVariant            *parameters,
                             const GVariantType  *reply_type,
                             GCancellable        *cancellable,
                             GAsyncReadyCallback  callback,
                             gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, cancellable, callback, user_data);
  g_autoptr(GVariant) own_parameters = g_variant_ref_sink (parameters);
  ClusterEndpoint endpoint = get_endpoint (self);
  GError *error = NULL;

  if (!check_open (self, &error))
    {
      g_task_return_error (task, error);
      return;
    }
  g_task_set_task_data (task, GINT_TO_POINTER (cluster_translate_is_for (interface, method)), NULL);
  cluster_endpoint_call (&endpoint, path, interface, method, own_parameters, reply_type, cancellable, invoked_cb, g_steal_pointer (&task));
}

GVariant *
cluster_client_invoke_finish (ClusterClient    *self,
                              GAsyncResult     *result,
                              ClusterCallKind   kind,
                              GError          **error)
{
  GError *fault = NULL;
  GVariant *reply = g_task_propagate_pointer (G_TASK (result), &fault);

  if (reply == NULL)
    g_propagate_error (error, cluster_fault_translate (fault, kind));
  return reply;
}

GVariant *
cluster_client_invoke_sync (ClusterClient       *self,
                            const char          *path,
                            const char          *interface,
                            const char          *method,
                            GVariant            *parameters,
                            const GVariantType  *reply_type,
                            ClusterCallKind      kind,
                            GCancellable        *cancellable,
                            GError             **error)
{
  g_autoptr(GVariant) own_parameters = g_variant_ref_sink (parameters);
  ClusterEndpoint endpoint = get_endpoint (self);
  GError *fault = NULL;
  GVariant *reply;

  if (!check_open (self, error))
    return NULL;
  reply = cluster_endpoint_call_sync (&endpoint, path, interface, method, own_parameters, reply_type, cancellable, &fault);
  if (reply == NULL)
    g_propagate_error (error, cluster_fault_translate (fault, kind));
  return reply;
}

static void
fetched_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  ClusterClient *self = CLUSTER_CLIENT (source);
  const char *path = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(GVariant) reply = cluster_client_invoke_finish (self, result, CLUSTER_CALL_READS, &error);

  if (reply == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  if (cluster_store_lookup (self->store, path) == NULL)
    {
      g_autoptr(GVariant) properties = g_variant_get_child_value (reply, 0);

      cluster_cache_put (cluster_store_get_cache (self->store), cluster_kind_find_for_path (path)->id, path, properties);
    }
  g_task_return_pointer (task, g_object_ref (cluster_store_lookup (self->store, path)), g_object_unref);
}

/**
 * cluster_client_fetch_object_async:
 * @self: a client
 * @path: an object path, for example of a newly created object
 * @cancellable: (nullable): cancels the wait
 * @callback: called with the object
 * @user_data: data for @callback
 *
 * Gets the object at a path. If the client does not have it yet, fetches it from the service.
 */
void
cluster_client_fetch_object_async (ClusterClient       *self,
                                   const char          *path,
                                   GCancellable        *cancellable,
                                   GAsyncReadyCallback  callback,
                                   gpointer             user_data)
{
  g_autoptr(GTask) task = NULL;
  ClusterObject *known;
  const ClusterKindInfo *kind;

  g_return_if_fail (CLUSTER_IS_CLIENT (self));
  g_return_if_fail (path != NULL);

  task = g_task_new (self, cancellable, callback, user_data);
  kind = cluster_kind_find_for_path (path);
  if (kind == NULL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("The object %s does not exist"), path);
      return;
    }
  known = cluster_store_lookup (self->store, path);
  if (known != NULL)
    {
      g_task_return_pointer (task, g_object_ref (known), g_object_unref);
      return;
    }
  g_task_set_task_data (task, g_strdup (path), g_free);
  cluster_client_invoke_async (self, path, "org.freedesktop.DBus.Properties", "GetAll",
                               g_variant_new ("(s)", kind->interface), G_VARIANT_TYPE ("(a{sv})"), cancellable, fetched_cb,
                               g_steal_pointer (&task));
}

/**
 * cluster_client_fetch_object_finish:
 * @self: a client
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_NOT_FOUND if the object does not exist
 *
 * Finishes [method@Cluster.Client.fetch_object_async].
 *
 * Returns: (transfer full): the object, which is already in the client's list
 */
ClusterObject *
cluster_client_fetch_object_finish (ClusterClient  *self,
                                    GAsyncResult   *result,
                                    GError        **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * cluster_client_fetch_object_sync:
 * @self: a client
 * @path: an object path, for example of a newly created object
 * @cancellable: (nullable): cancels the wait
 * @error: %CLUSTER_ERROR_NOT_FOUND if the object does not exist
 *
 * Gets the object at a path, and blocks if it has to be fetched from the service.
 *
 * Returns: (transfer full): the object, which is already in the client's list
 */
ClusterObject *
cluster_client_fetch_object_sync (ClusterClient  *self,
                                  const char     *path,
                                  GCancellable   *cancellable,
                                  GError        **error)
{
  g_auto(ClusterSync) sync = { 0 };

  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  g_return_val_if_fail (path != NULL, NULL);
  cluster_sync_begin (&sync);
  cluster_client_fetch_object_async (self, path, cancellable, cluster_sync_done_cb, &sync);
  return cluster_client_fetch_object_finish (self, cluster_sync_wait (&sync), error);
}
