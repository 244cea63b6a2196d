/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-listing.h"
#include "cli-model-private.h"

/* Keeps a model up to date from the signals of the service. */

static void
object_changed (CliModel *self, const char *path, const char *interface, GVariant *changed)
{
  CliObject *object = g_hash_table_lookup (self->objects, path);
  g_autoptr(GVariant) before = NULL;

  if (g_str_equal (interface, "org.cluster.Quorum"))
    object = self->quorum;
  if (object == NULL)
    return;
  before = g_variant_ref (object->properties);
  cli_object_update (object, changed);
  g_clear_pointer (&self->names, g_hash_table_unref);
  self->changed (self, object, before, FALSE, self->user_data);
}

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
  g_autoptr(GVariant) content = NULL;
  const char *object = NULL;

  if (g_str_equal (signal, "PropertiesChanged") && g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(sa{sv}as)")))
    {
      g_variant_get (parameters, "(&s@a{sv}as)", &object, &content, NULL);
      object_changed (self, path, object, content);
    }
  else if (g_str_equal (signal, "InterfacesAdded")
           && g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(oa{sa{sv}})")))
    {
      g_variant_get (parameters, "(&o@a{sa{sv}})", &object, &content);
      cli_model_add (self, object, content);
      if (cli_model_get (self, object) != NULL)
        self->changed (self, cli_model_get (self, object), NULL, FALSE, self->user_data);
    }
  else if (g_str_equal (signal, "InterfacesRemoved") && g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(oas)")))
    {
      g_variant_get (parameters, "(&oas)", &object, NULL);
      if (cli_model_get (self, object) != NULL)
        self->changed (self, cli_model_get (self, object), cli_model_get (self, object)->properties, TRUE,
                       self->user_data);
      g_hash_table_remove (self->objects, object);
      g_clear_pointer (&self->names, g_hash_table_unref);
    }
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
  g_autoptr(GVariant) objects = NULL;

  self->changed = changed;
  self->user_data = user_data;
  self->connection = connection;
  self->subscriptions[0] = g_dbus_connection_signal_subscribe (
    connection->bus, CLI_SERVICE_NAME, "org.freedesktop.DBus.Properties", "PropertiesChanged", NULL, NULL,
    G_DBUS_SIGNAL_FLAGS_NONE, signal_cb, self, NULL);
  self->subscriptions[1] =
    g_dbus_connection_signal_subscribe (connection->bus, CLI_SERVICE_NAME, "org.freedesktop.DBus.ObjectManager", NULL,
                                        "/org/cluster", NULL, G_DBUS_SIGNAL_FLAGS_NONE, signal_cb, self, NULL);
  cli_connection_watch (connection, lost, self);
  objects = cli_listing_read (connection, error);
  if (objects == NULL)
    return FALSE;
  cli_model_add_all (self, objects);
  return TRUE;
}
