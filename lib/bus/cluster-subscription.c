/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-subscription.h"

/*
 * g_dbus_connection_signal_subscribe() logs a critical if it cannot send AddMatch. The caller cannot prevent that by
 * checking first, because the GDBus worker thread can mark the connection as closed at any moment. So the match rule
 * is sent here as an ordinary call, which fails silently.
 */
struct _ClusterSubscription
{
  GDBusConnection *connection; /* (owned) */
  char *rule;                  /* (owned) */
  guint id;
};

static void
append_condition (GString *rule, const char *key, const char *value)
{
  if (value != NULL)
    g_string_append_printf (rule, ",%s='%s'", key, value);
}

/* The bus applies a rule before it handles any later call, so there is no need to wait for a reply. */
static void
send_rule (ClusterSubscription *self, const char *method)
{
  g_dbus_connection_call (self->connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus",
                          method, g_variant_new ("(s)", self->rule), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL,
                          NULL);
}

/**
 * cluster_subscription_new:
 * @connection: a connection to a message bus; it may already be closed
 * @match: the signals to receive
 * @callback: called in the current thread-default main context
 * @user_data: for @callback
 * @destroy: (nullable): frees @user_data after the subscription has ended
 *
 * Returns: (transfer full): a subscription
 */
ClusterSubscription *
cluster_subscription_new (GDBusConnection *connection,
                          const ClusterSignalMatch *match,
                          GDBusSignalCallback callback,
                          gpointer user_data,
                          GDestroyNotify destroy)
{
  ClusterSubscription *self = g_new0 (ClusterSubscription, 1);
  GString *rule = g_string_new ("type='signal'");

  append_condition (rule, "sender", match->sender);
  append_condition (rule, "interface", match->interface);
  append_condition (rule, "member", match->member);
  append_condition (rule, "path", match->path);
  append_condition (rule, "arg0", match->arg0);
  self->connection = g_object_ref (connection);
  self->rule = g_string_free (rule, FALSE);
  self->id =
    g_dbus_connection_signal_subscribe (connection, match->sender, match->interface, match->member, match->path,
                                        match->arg0, G_DBUS_SIGNAL_FLAGS_NO_MATCH_RULE, callback, user_data, destroy);
  send_rule (self, "AddMatch");
  return self;
}

/**
 * cluster_subscription_free:
 * @self: (transfer full): a subscription
 *
 * Unsubscribes and removes the match rule from the bus.
 */
void
cluster_subscription_free (ClusterSubscription *self)
{
  g_dbus_connection_signal_unsubscribe (self->connection, self->id);
  send_rule (self, "RemoveMatch");
  g_object_unref (self->connection);
  g_free (self->rule);
  g_free (self);
}
