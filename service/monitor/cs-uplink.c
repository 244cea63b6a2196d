/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <sys/stat.h>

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
  CsChannel *channel;            /* (owned) (nullable) */
  gboolean is_open;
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
opened_cb (CsChannel *channel,
           gpointer   user_data)
{
  CsUplink *self = user_data;

  self->is_open = TRUE;
  self->events->changed (channel, self->user_data);
}

static void
received_cb (CsChannel    *channel,
             GDBusMessage *message,
             gpointer      user_data)
{
  CsUplink *self = user_data;
  CsInvocation *invocation;

  if (g_dbus_message_get_message_type (message) == G_DBUS_MESSAGE_TYPE_METHOD_CALL && (invocation = cs_invocation_accept (channel, message)) != NULL)
    self->events->method (invocation, self->user_data);
}

static void
closed_cb (CsChannel *channel,
           gpointer   user_data)
{
  CsUplink *self = user_data;

  if (self->is_open)
    {
      self->is_open = FALSE;
      self->retry_ms = RETRY_FIRST_MS;
      self->events->changed (NULL, self->user_data);
    }
  g_clear_object (&self->channel);
  retry_later (self);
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
  static const CsChannelEvents events = { opened_cb, received_cb, closed_cb };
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
  self->channel = cs_channel_new (connection, CS_STREAM_CLIENT, &events, self);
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
