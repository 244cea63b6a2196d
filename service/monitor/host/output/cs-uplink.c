/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "cluster-interface-info.h"
#include "cs-monitor-wire.h"
#include "cs-uplink.h"

#define RETRY_FIRST_MS 50
#define RETRY_MAX_MS 1000

struct _CsUplink
{
  char *run_dir;                 /* (owned) */
  const CsUplinkEvents *events;
  gpointer user_data;
  GSocketClient *client;         /* (owned) */
  GDBusConnection *connection;   /* (owned) (nullable) */
  guint retry_ms;
};

static void
try_to_connect (CsUplink *self);

static gboolean
retry_cb (gpointer user_data)
{
  try_to_connect (user_data);
  return G_SOURCE_REMOVE;
}

static void
retry_later (CsUplink *self)
{
  g_timeout_add (self->retry_ms, retry_cb, self);
  self->retry_ms = MIN (self->retry_ms * 2, RETRY_MAX_MS);
}

static void
closed_cb (GDBusConnection *connection,
           gboolean         is_remote,
           GError          *error,
           CsUplink        *self)
{
  g_signal_handlers_disconnect_by_data (connection, self);
  g_clear_object (&self->connection);
  self->retry_ms = RETRY_FIRST_MS;
  self->events->changed (NULL, self->user_data);
  retry_later (self);
}

static void
method_call_cb (GDBusConnection       *connection,
                const char            *sender,
                const char            *path,
                const char            *interface,
                const char            *method,
                GVariant              *parameters,
                GDBusMethodInvocation *invocation,
                gpointer               user_data)
{
  CsUplink *self = user_data;

  self->events->method (invocation, self->user_data);
}

static void
connected_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  static const GDBusInterfaceVTable vtable = { .method_call = method_call_cb };
  CsUplink *self = user_data;

  self->connection = g_dbus_connection_new_finish (result, NULL);
  if (self->connection == NULL)
    {
      retry_later (self);
      return;
    }
  g_dbus_connection_set_exit_on_close (self->connection, FALSE);
  g_signal_connect (self->connection, "closed", G_CALLBACK (closed_cb), self);
  g_dbus_connection_register_object (self->connection, CS_MONITOR_PATH, (GDBusInterfaceInfo *) &org_cluster_resource_monitor_interface, &vtable, self, NULL, NULL);
  self->events->changed (self->connection, self->user_data);
  g_dbus_connection_start_message_processing (self->connection);
}

/* The one who listens must be the owner of the run directory, or root: nobody else is obeyed. */
static gboolean
is_service (CsUplink          *self,
            GSocketConnection *connection)
{
  g_autoptr(GCredentials) credentials = g_socket_get_credentials (g_socket_connection_get_socket (connection), NULL);
  struct stat info;
  uid_t uid;

  if (credentials == NULL || stat (self->run_dir, &info) < 0)
    return FALSE;
  uid = g_credentials_get_unix_user (credentials, NULL);
  return uid == info.st_uid || uid == 0;
}

static void
socket_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  CsUplink *self = user_data;
  g_autoptr(GSocketConnection) connection = g_socket_client_connect_finish (G_SOCKET_CLIENT (source), result, NULL);

  if (connection == NULL)
    {
      retry_later (self);
      return;
    }
  if (!is_service (self, connection))
    {
      g_warning (_("refusing to connect: the socket in '%s' does not belong to the cluster service"), self->run_dir);
      retry_later (self);
      return;
    }
  g_dbus_connection_new (G_IO_STREAM (connection), NULL,
                         G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_DELAY_MESSAGE_PROCESSING, NULL, NULL, connected_cb, self);
}

static void
try_to_connect (CsUplink *self)
{
  g_autofree char *path = g_build_filename (self->run_dir, CS_MONITOR_SOCKET, NULL);
  g_autoptr(GSocketAddress) address = g_unix_socket_address_new (path);

  g_socket_client_connect_async (self->client, G_SOCKET_CONNECTABLE (address), NULL, socket_cb, self);
}

/**
 * cs_uplink_new:
 * @run_dir: directory of sockets and records
 * @events: what to call, valid as long as the process
 * @user_data: for @events
 *
 * Begins to connect.
 *
 * Returns: (transfer full): the uplink; lives as long as the process
 */
CsUplink *
cs_uplink_new (const char           *run_dir,
               const CsUplinkEvents *events,
               gpointer              user_data)
{
  CsUplink *self = g_new0 (CsUplink, 1);

  self->run_dir = g_strdup (run_dir);
  self->events = events;
  self->user_data = user_data;
  self->client = g_socket_client_new ();
  self->retry_ms = RETRY_FIRST_MS;
  try_to_connect (self);
  return self;
}
