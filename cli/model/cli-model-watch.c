/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-model-private.h"

/* Keeps a model up to date from the signals of the service. */

static void
signal_cb (GDBusConnection *bus,
           const char *sender,
           const char *path,
           const char *interface,
           const char *signal,
           GVariant *parameters,
           gpointer user_data)
{
  CliModel *self = user_data;

  cluster_cache_take_signal (self->objects, path, interface, signal, parameters);
}

static void
lost (gpointer user_data)
{
  CliModel *self = user_data;

  self->changed (self, NULL, NULL, FALSE, self->user_data);
}

/**
 * cli_model_watch:
 * @self: a model without objects
 * @connection: a connection, which outlives the model
 * @changed: told of each change
 * @user_data: for @changed
 * @error: as cli_connection_call()
 *
 * Reads all objects and keeps them up to date on the main context from now on. The subscriptions come first, so that no
 * change between the two is lost; a change that the answer already shows only comes twice.
 *
 * Returns: whether it worked
 */
gboolean
cli_model_watch (CliModel *self, CliConnection *connection, CliModelChanged changed, gpointer user_data, GError **error)
{
  g_autoptr (GVariant) objects = NULL;

  self->connection = connection;
  self->subscriptions[0] = g_dbus_connection_signal_subscribe (
    connection->bus, CLUSTER_SERVICE_NAME, "org.freedesktop.DBus.Properties", "PropertiesChanged", NULL, NULL,
    G_DBUS_SIGNAL_FLAGS_NONE, signal_cb, self, NULL);
  self->subscriptions[1] =
    g_dbus_connection_signal_subscribe (connection->bus, CLUSTER_SERVICE_NAME, "org.freedesktop.DBus.ObjectManager",
                                        NULL, "/org/cluster", NULL, G_DBUS_SIGNAL_FLAGS_NONE, signal_cb, self, NULL);
  cli_connection_watch (connection, lost, self);
  objects = cli_connection_list (connection, error);
  if (objects != NULL)
    cluster_cache_fill (self->objects, objects);
  self->changed = changed;
  self->user_data = user_data;
  return objects != NULL;
}
