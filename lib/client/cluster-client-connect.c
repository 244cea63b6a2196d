/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-remote-private.h"
#include "cluster.h"
#include "cluster-client-private.h"

/* How a client comes to be: the connection, then the link, then the first list. */

static void
listed (gpointer  user_data,
        GVariant *managed_objects)
{
  g_autoptr(ClusterClient) self = g_object_ref (user_data);

  cluster_cache_load (cluster_store_get_cache (self->store), managed_objects);
  if (self->remote != NULL)
    cluster_client_learn_addresses (self);
  cluster_client_set_connected (self, TRUE);
}

static void
lost (gpointer user_data)
{
  g_autoptr(ClusterClient) self = g_object_ref (user_data);

  cluster_client_set_connected (self, FALSE);
}

static void
on_event (ClusterClient *self,
          const char    *path,
          GVariant      *parameters)
{
  g_autoptr(GVariant) event = g_variant_get_child_value (parameters, 0);

  cluster_client_take_event (self, event);
}

static void
on_keys (ClusterClient *self,
         const char    *path,
         GVariant      *parameters)
{
  ClusterDatabase *database = cluster_client_get_database (self);
  g_autofree const char **keys = NULL;
  guint64 revision;

  if (database == NULL)
    return;
  g_variant_get (parameters, "(&st^a&s)", NULL, &revision, &keys);
  cluster_database_take_change (database, revision, (const char * const *) keys);
}

static void
on_finished (ClusterClient *self,
             const char    *path,
             GVariant      *parameters)
{
  ClusterObject *job = cluster_client_get_object (self, path);

  if (job != NULL)
    cluster_job_take_end (CLUSTER_JOB (job), parameters);
}

/* A signal of another signature than the contract's is passed over. */
static const struct
{
  const char *interface;
  const char *name;
  const char *signature;
  void (*take) (ClusterClient *self,
                const char    *path,
                GVariant      *parameters);
} bus_signals[] = {
  { "org.cluster.Cluster", "Event", "(a{sv})", on_event },
  { "org.cluster.Database", "Changed", "(stas)", on_keys },
  { "org.cluster.Job", "Finished", "(bss)", on_finished },
};

static void
take_signal (gpointer    user_data,
             const char *path,
             const char *interface,
             const char *name,
             GVariant   *parameters)
{
  g_autoptr(ClusterClient) self = g_object_ref (user_data);

  cluster_cache_take_signal (cluster_store_get_cache (self->store), path, interface, name, parameters);
  for (guint i = 0; i < G_N_ELEMENTS (bus_signals); i++)
    {
      if (!g_str_equal (bus_signals[i].name, name) || !g_str_equal (bus_signals[i].interface, interface))
        continue;
      if (g_variant_is_of_type (parameters, G_VARIANT_TYPE (bus_signals[i].signature)))
        bus_signals[i].take (self, path, parameters);
      return;
    }
}

static const ClusterLinkNews news = {
  .listed = listed,
  .lost = lost,
  .signal = take_signal,
};

/* ---- the steps ---- */

#define CONNECTION_FLAGS (G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION)

static char *
choose_address (ClusterClient  *self,
                GError        **error)
{
  const char *address = cluster_endpoint_choose_address (self->address);

  return address != NULL ? g_strdup (address) : g_dbus_address_get_for_bus_sync (G_BUS_TYPE_SYSTEM, NULL, error);
}

static GError *
explain_no_bus (GError     *error,
                const char *address)
{
  if (!g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    {
      g_autofree char *message = g_strdup_printf (_("Cannot connect to the message bus at %s (%s). Check the address "
                                                    "and that D-Bus is running"),
                                                  address, error->message);

      g_error_free (error);
      return g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, message);
    }
  return error;
}

static void
pulse_changed (gpointer user_data)
{
  ClusterClient *self = user_data;

  /* Another node may have been reached meanwhile. */
  if (!cluster_client_get_silent (self))
    {
      g_free (self->remote->host);
      self->remote->host = g_strdup (self->host);
      self->remote->can_ask = self->can_ask;
    }
  g_object_notify (G_OBJECT (self), "silent");
}

static void
take_connection (ClusterClient   *self,
                 GDBusConnection *connection)
{
  self->connection = connection;
  self->owns_connection = TRUE;
  g_dbus_connection_set_exit_on_close (connection, FALSE);
  if (self->remote == NULL)
    return;
  self->host = g_strdup (self->remote->host);
  self->can_ask = self->remote->can_ask;
  self->pulse = cluster_pulse_new (connection, pulse_changed, self);
}

static void
start_link (ClusterClient *self)
{
  self->link = cluster_link_new (self->connection, &news, self);
  cluster_link_set_interactive (self->link, self->is_interactive);
}

/* A service that is not there may be waited for; any other error is one. */
static gboolean
is_tolerable (ClusterClient *self,
              const GError  *error)
{
  return !self->require_service && !g_dbus_connection_is_closed (self->connection) && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY);
}

static void
attached_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  g_autoptr(GError) error = NULL;

  if (cluster_link_attach_finish (result, &error) || is_tolerable (g_task_get_source_object (task), error))
    g_task_return_boolean (task, TRUE);
  else
    g_task_return_error (task, g_steal_pointer (&error));
}

/* Takes @task and @connection. */
static void
attach (GTask           *owned_task,
        GDBusConnection *connection)
{
  ClusterClient *self = g_task_get_source_object (owned_task);

  take_connection (self, connection);
  start_link (self);
  cluster_link_attach_async (self->link, g_task_get_cancellable (owned_task), attached_cb, owned_task);
}

static void
reached_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  GDBusConnection *connection = cluster_remote_connect_finish (CLUSTER_REMOTE (source), result, &error);

  if (connection != NULL)
    attach (g_steal_pointer (&task), connection);
  else
    g_task_return_error (task, error);
}

static void
connected_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  GDBusConnection *connection = g_dbus_connection_new_for_address_finish (result, &error);

  if (connection != NULL)
    attach (g_steal_pointer (&task), connection);
  else
    g_task_return_error (task, explain_no_bus (error, g_task_get_task_data (task)));
}

static void
init_async (GAsyncInitable      *initable,
            int                  io_priority,
            GCancellable        *cancellable,
            GAsyncReadyCallback  callback,
            gpointer             user_data)
{
  ClusterClient *self = CLUSTER_CLIENT (initable);
  g_autoptr(GTask) task = g_task_new (self, cancellable, callback, user_data);
  GError *error = NULL;
  char *address;

  if (self->connection != NULL)
    {
      start_link (self);
      cluster_link_attach_async (self->link, cancellable, attached_cb, g_steal_pointer (&task));
      return;
    }
  if (self->remote != NULL)
    {
      cluster_remote_connect_async (self->remote, cancellable, reached_cb, g_steal_pointer (&task));
      return;
    }
  address = choose_address (self, &error);
  if (address == NULL)
    {
      g_task_return_error (task, explain_no_bus (error, "system"));
      return;
    }
  g_task_set_task_data (task, address, g_free);
  g_dbus_connection_new_for_address (address, CONNECTION_FLAGS, NULL, cancellable, connected_cb, g_steal_pointer (&task));
}

static gboolean
init_finish (GAsyncInitable  *initable,
             GAsyncResult    *result,
             GError         **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

void
cluster_client_async_initable_init (gpointer iface,
                                    gpointer data)
{
  ((GAsyncInitableIface *) iface)->init_async = init_async;
  ((GAsyncInitableIface *) iface)->init_finish = init_finish;
}

static gboolean
init_sync (GInitable     *initable,
           GCancellable  *cancellable,
           GError       **error)
{
  ClusterClient *self = CLUSTER_CLIENT (initable);
  g_autoptr(GError) fault = NULL;

  if (self->remote != NULL)
    {
      GDBusConnection *connection = cluster_remote_connect_sync (self->remote, cancellable, error);

      if (connection == NULL)
        return FALSE;
      take_connection (self, connection);
    }
  else if (self->connection == NULL)
    {
      g_autofree char *address = choose_address (self, &fault);
      GDBusConnection *connection = NULL;

      if (address != NULL)
        connection = g_dbus_connection_new_for_address_sync (address, CONNECTION_FLAGS, NULL, cancellable, &fault);
      if (connection == NULL)
        {
          g_propagate_error (error, explain_no_bus (g_steal_pointer (&fault), address != NULL ? address : "system"));
          return FALSE;
        }
      take_connection (self, connection);
    }
  start_link (self);
  if (cluster_link_attach_sync (self->link, cancellable, &fault) || is_tolerable (self, fault))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&fault));
  return FALSE;
}

void
cluster_client_initable_init (gpointer iface,
                              gpointer data)
{
  ((GInitableIface *) iface)->init = init_sync;
}

/**
 * cluster_client_new_async:
 * @address: (nullable): the D-Bus address of a message bus, or %NULL for the address in the environment variable
 *   `CLUSTER_BUS_ADDRESS` or, if that is unset, the system bus
 * @cancellable: (nullable): cancels the connection attempt
 * @callback: called when all objects are loaded
 * @user_data: data for @callback
 *
 * Connects to the cluster. Updates are delivered in the thread-default main context of the caller.
 */
void
cluster_client_new_async (const char          *address,
                          GCancellable        *cancellable,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  g_async_initable_new_async (CLUSTER_TYPE_CLIENT, G_PRIORITY_DEFAULT, cancellable, callback, user_data, "address", address, NULL);
}

/**
 * cluster_client_new_finish:
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_NOT_READY if the bus or the cluster service is not available;
 *   %CLUSTER_ERROR_NOT_AUTHORIZED if the caller may not view the cluster; %CLUSTER_ERROR_INCOMPATIBLE if the service
 *   is older than release 0.5; %G_IO_ERROR_CANCELLED
 *
 * Finishes [func@Cluster.Client.new_async] and [func@Cluster.Client.new_for_connection_async].
 *
 * Returns: (transfer full): a client with all objects loaded
 */
ClusterClient *
cluster_client_new_finish (GAsyncResult  *result,
                           GError       **error)
{
  g_autoptr(GObject) source = g_async_result_get_source_object (result);

  return (ClusterClient *) g_async_initable_new_finish (G_ASYNC_INITABLE (source), result, error);
}

/**
 * cluster_client_new_sync:
 * @address: (nullable): the D-Bus address of a message bus, or %NULL for the address in the environment variable
 *   `CLUSTER_BUS_ADDRESS` or, if that is unset, the system bus
 * @cancellable: (nullable): cancels the connection attempt
 * @error: the errors of [ctor@Cluster.Client.new_finish]
 *
 * Connects to the cluster, and blocks until all objects are loaded.
 *
 * Returns: (transfer full): a client
 */
ClusterClient *
cluster_client_new_sync (const char    *address,
                         GCancellable  *cancellable,
                         GError       **error)
{
  return g_initable_new (CLUSTER_TYPE_CLIENT, cancellable, error, "address", address, NULL);
}

/**
 * cluster_client_new_for_connection_async:
 * @connection: a connection to a message bus, for example over SSH; the client does not close it
 * @cancellable: (nullable): cancels the connection attempt
 * @callback: called when all objects are loaded
 * @user_data: data for @callback
 *
 * Connects to the cluster over an existing connection. Finish with [ctor@Cluster.Client.new_for_connection_finish].
 */
void
cluster_client_new_for_connection_async (GDBusConnection     *connection,
                                         GCancellable        *cancellable,
                                         GAsyncReadyCallback  callback,
                                         gpointer             user_data)
{
  g_return_if_fail (G_IS_DBUS_CONNECTION (connection));
  g_async_initable_new_async (CLUSTER_TYPE_CLIENT, G_PRIORITY_DEFAULT, cancellable, callback, user_data, "connection", connection, NULL);
}

/**
 * cluster_client_new_for_connection_finish:
 * @result: the result that was passed to the callback
 * @error: the same errors as [ctor@Cluster.Client.new_for_connection_sync]
 *
 * Finishes [func@Cluster.Client.new_for_connection_async]. [ctor@Cluster.Client.new_finish] does the same.
 *
 * Returns: (transfer full): a client with all objects loaded
 *
 * Since: 0.2
 */
ClusterClient *
cluster_client_new_for_connection_finish (GAsyncResult  *result,
                                          GError       **error)
{
  return cluster_client_new_finish (result, error);
}

/**
 * cluster_client_new_for_connection_sync:
 * @connection: a connection to a message bus, for example over SSH; the client does not close it
 * @cancellable: (nullable): cancels the connection attempt
 * @error: the errors of [ctor@Cluster.Client.new_finish]
 *
 * Connects to the cluster over an existing connection, and blocks until all objects are loaded.
 *
 * Returns: (transfer full): a client
 */
ClusterClient *
cluster_client_new_for_connection_sync (GDBusConnection  *connection,
                                        GCancellable     *cancellable,
                                        GError          **error)
{
  g_return_val_if_fail (G_IS_DBUS_CONNECTION (connection), NULL);
  return g_initable_new (CLUSTER_TYPE_CLIENT, cancellable, error, "connection", connection, NULL);
}
