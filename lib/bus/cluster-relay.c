/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-relay.h"

/* Used by the connection's worker thread only. */
typedef struct
{
  char *direct_sender; /* whose broadcasts reach this connection */
} Relay;

static void
relay_free (gpointer data)
{
  Relay *relay = data;

  g_free (relay->direct_sender);
  g_free (relay);
}

/* Returns NULL if @wrapper does not hold a signal. */
static GDBusMessage *
unwrap (GDBusMessage *wrapper)
{
  GVariant *body = g_dbus_message_get_body (wrapper);
  g_autoptr (GVariant) arguments = NULL;
  const char *interface, *member;
  GDBusMessage *message;

  if (body == NULL || !g_variant_is_of_type (body, G_VARIANT_TYPE (CLUSTER_RELAY_TYPE)))
    return NULL;
  g_variant_get (body, "(&s&sv)", &interface, &member, &arguments);
  if (!g_dbus_is_interface_name (interface) || !g_dbus_is_member_name (member)
      || !g_variant_is_of_type (arguments, G_VARIANT_TYPE_TUPLE))
    return NULL;

  /* The sender stays the one that the bus vouches for, so nobody can use this to forge a signal. */
  message = g_dbus_message_new_signal (g_dbus_message_get_path (wrapper), interface, member);
  g_dbus_message_set_sender (message, g_dbus_message_get_sender (wrapper));
  g_dbus_message_set_serial (message, g_dbus_message_get_serial (wrapper));
  g_dbus_message_set_body (message, arguments);
  return message;
}

static GDBusMessage *
filter_cb (GDBusConnection *connection, GDBusMessage *message, gboolean is_incoming, gpointer user_data)
{
  g_autoptr (GDBusMessage) owned = message;
  const char *sender = g_dbus_message_get_sender (message);
  Relay *relay = user_data;

  if (!is_incoming || g_dbus_message_get_message_type (message) != G_DBUS_MESSAGE_TYPE_SIGNAL
      || !g_str_has_prefix (g_dbus_message_get_path (message), "/org/cluster"))
    return g_steal_pointer (&owned);

  /* On a bus without the policy, both copies arrive, the broadcast first. */
  if (g_strcmp0 (g_dbus_message_get_interface (message), CLUSTER_RELAY_INTERFACE) == 0)
    return g_strcmp0 (sender, relay->direct_sender) != 0 ? unwrap (message) : NULL;

  if (g_strcmp0 (sender, relay->direct_sender) != 0)
    {
      g_free (relay->direct_sender);
      relay->direct_sender = g_strdup (sender);
    }
  return g_steal_pointer (&owned);
}

/**
 * cluster_relay_accept:
 * @connection: a client's connection
 *
 * Turns relayed signals back into the original ones, so that ordinary subscriptions on @connection receive them.
 * Further calls for the same connection do nothing.
 */
void
cluster_relay_accept (GDBusConnection *connection)
{
  if (g_object_replace_data (G_OBJECT (connection), CLUSTER_RELAY_INTERFACE, NULL, connection, NULL, NULL))
    g_dbus_connection_add_filter (connection, filter_cb, g_new0 (Relay, 1), relay_free);
}
