/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-duration.h"
#include "cluster-error.h"
#include "cluster-relay.h"
#include "cli-connection.h"
#include "cli-exit.h"

static CliConnection *
take_bus (GDBusConnection *bus)
{
  CliConnection *self = g_new0 (CliConnection, 1);

  g_dbus_connection_set_exit_on_close (bus, FALSE);
  cluster_relay_accept (bus);
  self->bus = bus;
  self->timeout_ms = CLI_CALL_TIMEOUT_MS;
  self->may_ask = TRUE;
  return self;
}

/**
 * cli_connection_open:
 * @address: (nullable): D-Bus address of a bus; %NULL: CLUSTER_BUS_ADDRESS of the environment, else the system bus
 * @error: %CLI_EXIT_UNREACHABLE
 *
 * Connects to the bus; whether the service is there shows with the first call. Waits.
 *
 * Returns: (transfer full): the connection
 */
CliConnection *
cli_connection_open (const char  *address,
                     GError     **error)
{
  g_autoptr(GDBusConnection) bus = NULL;
  g_autoptr(GError) local = NULL;

  (void) CLUSTER_ERROR; /* so that GDBus knows the names of the errors */
  address = cluster_endpoint_choose_address (address);
  if (address != NULL && *address != '\0')
    bus = g_dbus_connection_new_for_address_sync (address, G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
                                                  | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL, NULL, &local);
  else
    bus = g_bus_get_sync (G_BUS_TYPE_SYSTEM, NULL, &local);
  if (bus == NULL)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE, _("Cannot connect to the bus “%s”: %s"),
                   address != NULL && *address != '\0' ? address : _("system bus"), local->message);
      return NULL;
    }
  return take_bus (g_steal_pointer (&bus));
}

/**
 * cli_connection_open_remote:
 * @remote: the way to a cluster on other machines
 * @error: %CLI_EXIT_UNREACHABLE, with what to do
 *
 * Connects to the first of its nodes that answers. ssh may ask questions, and waits for the answers.
 *
 * Returns: (transfer full): the connection
 */
CliConnection *
cli_connection_open_remote (ClusterRemote  *remote,
                            GError        **error)
{
  g_autoptr(GError) local = NULL;
  GDBusConnection *bus = cluster_remote_connect_sync (remote, NULL, &local);
  CliConnection *self;

  if (bus == NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE, local->message);
      return NULL;
    }
  self = take_bus (bus);
  self->remote = g_object_ref (remote);
  self->may_ask = cluster_remote_get_interactive (remote);
  return self;
}

static void
owner_changed_cb (GDBusConnection *bus,
                  const char      *sender,
                  const char      *path,
                  const char      *interface,
                  const char      *signal,
                  GVariant        *parameters,
                  gpointer         user_data)
{
  CliConnection *self = user_data;

  self->lost (self->lost_data);
}

static void
closed_cb (GDBusConnection *bus,
           gboolean         remote_peer_vanished,
           GError          *error,
           gpointer         user_data)
{
  CliConnection *self = user_data;

  self->lost (self->lost_data);
}

/**
 * cli_connection_watch:
 * @self: a connection
 * @lost: (nullable): told on the main context when the service ends, or the connection; instead of who was told before
 * @user_data: for @lost
 *
 * Watches over the connection from now on.
 */
void
cli_connection_watch (CliConnection     *self,
                      CliConnectionLost  lost,
                      gpointer           user_data)
{
  if (self->lost != NULL)
    {
      g_dbus_connection_signal_unsubscribe (self->bus, (guint) self->watches[0]);
      g_signal_handler_disconnect (self->bus, self->watches[1]);
    }
  self->lost = lost;
  self->lost_data = user_data;
  if (lost == NULL)
    return;
  self->watches[0] = g_dbus_connection_signal_subscribe (self->bus, "org.freedesktop.DBus", "org.freedesktop.DBus", "NameOwnerChanged",
                                                         "/org/freedesktop/DBus", CLUSTER_SERVICE_NAME, G_DBUS_SIGNAL_FLAGS_NONE,
                                                         owner_changed_cb, self, NULL);
  self->watches[1] = g_signal_connect (self->bus, "closed", G_CALLBACK (closed_cb), self);
}

/**
 * cli_connection_free:
 * @self: a connection
 *
 * Ends the connection.
 */
void
cli_connection_free (CliConnection *self)
{
  cli_connection_watch (self, NULL, NULL);
  g_clear_object (&self->bus);
  g_clear_object (&self->remote);
  g_free (self);
}

static ClusterEndpoint
get_endpoint (CliConnection *self)
{
  return (ClusterEndpoint) { self->bus, NULL, self->may_ask, self->timeout_ms };
}

static void
explain_error (CliConnection  *self,
               GError         *local,
               GError        **error)
{
  g_autofree char *limit = cluster_duration_format (self->timeout_ms * G_TIME_SPAN_MILLISECOND);

  g_dbus_error_strip_remote_error (local);
  if (g_error_matches (local, G_DBUS_ERROR, G_DBUS_ERROR_SERVICE_UNKNOWN)
      || g_error_matches (local, G_DBUS_ERROR, G_DBUS_ERROR_NAME_HAS_NO_OWNER))
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE,
                 _("The cluster service is not running on %s. To start it, run there: systemctl start clusterd"),
                 self->remote != NULL ? cluster_remote_get_host (self->remote) : _("this machine"));
  else if (g_error_matches (local, G_IO_ERROR, G_IO_ERROR_CLOSED)
           || g_error_matches (local, G_DBUS_ERROR, G_DBUS_ERROR_NO_REPLY))
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE,
                 _("The connection to the cluster service was lost, so the result of the request is unknown. To check "
                   "it, run: cluster status"));
  else if (g_error_matches (local, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_RUNNING,
                 _("The cluster service did not respond within %s, so the result of the request is unknown. To check "
                   "it, run: cluster status"), limit);
  else
    g_propagate_error (error, g_error_copy (local));
}

/**
 * cli_connection_call:
 * @self: a connection
 * @path: an object
 * @interface: its interface
 * @method: a method
 * @parameters: (nullable): all its arguments, a tuple; a floating reference is taken
 * @reply_type: the type of the answer, a tuple
 * @error: what the service answered, without GDBus's prefix; %CLI_EXIT_UNREACHABLE when nobody has its name on the bus
 *
 * Calls a method and waits for the answer, at most @timeout_ms of @self.
 *
 * Returns: (transfer full): the answer
 */
GVariant *
cli_connection_call (CliConnection  *self,
                     const char     *path,
                     const char     *interface,
                     const char     *method,
                     GVariant       *parameters,
                     const char     *reply_type,
                     GError        **error)
{
  ClusterEndpoint endpoint = get_endpoint (self);
  g_autoptr(GError) local = NULL;
  GVariant *reply = cluster_endpoint_call_sync (&endpoint, path, interface, method, parameters, G_VARIANT_TYPE (reply_type), NULL, &local);

  if (reply == NULL)
    explain_error (self, local, error);
  return reply;
}

/* Returns: (transfer full) (nullable): the properties of one object, an `a{sv}`. Errors are as for cli_connection_call(). */
GVariant *
cli_connection_read (CliConnection         *self,
                     const char            *path,
                     const ClusterKindInfo *kind,
                     GError               **error)
{
  g_autoptr(GVariant) reply = cli_connection_call (self, path, "org.freedesktop.DBus.Properties", "GetAll",
                                                   g_variant_new ("(s)", kind->interface), "(a{sv})", error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

/* Returns: (transfer full) (nullable): all objects, an `a{oa{sa{sv}}}`. Errors are as for cli_connection_call(). */
GVariant *
cli_connection_list (CliConnection  *self,
                     GError        **error)
{
  ClusterEndpoint endpoint = get_endpoint (self);
  g_autoptr(GError) local = NULL;
  GVariant *objects = cluster_endpoint_list_sync (&endpoint, NULL, &local);

  if (objects == NULL)
    explain_error (self, local, error);
  return objects;
}
