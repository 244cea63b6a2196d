/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-relay.h"
#include "cs-bus-signals.h"
#include "cs-bus-wire.h"

struct _CsBusSignals
{
  GDBusConnection *connection;
  GPtrArray *viewers; /* CsBusCaller: they may view, but the bus's policy keeps broadcasts from them */
};

CsBusSignals *
cs_bus_signals_new (GDBusConnection *connection)
{
  CsBusSignals *self = g_new0 (CsBusSignals, 1);

  self->connection = g_object_ref (connection);
  self->viewers = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_bus_caller_unref);
  return self;
}

void
cs_bus_signals_free (CsBusSignals *self)
{
  g_ptr_array_unref (self->viewers);
  g_object_unref (self->connection);
  g_free (self);
}

static void
forget_departed (CsBusSignals *self)
{
  for (guint i = self->viewers->len; i > 0; i--)
    if (g_cancellable_is_cancelled (((CsBusCaller *) self->viewers->pdata[i - 1])->gone))
      g_ptr_array_remove_index_fast (self->viewers, i - 1);
}

/**
 * cs_bus_signals_add_viewer:
 * @self: the signals
 * @caller: a caller that polkit has allowed to view the cluster
 *
 * Makes sure that @caller receives signals until it disconnects.
 */
void
cs_bus_signals_add_viewer (CsBusSignals *self, CsBusCaller *caller)
{
  if (caller->is_trusted || caller->receives_signals)
    return;

  forget_departed (self);
  caller->receives_signals = TRUE;
  g_ptr_array_add (self->viewers, cs_bus_caller_ref (caller));
}

/**
 * cs_bus_signals_emit:
 * @self: the signals
 * @path: the object
 * @interface: its interface
 * @member: the signal
 * @arguments: a tuple; a floating reference is taken over
 *
 * Broadcasts a signal and relays it to the viewers. A signal that the bus would not accept is dropped with a warning.
 */
void
cs_bus_signals_emit (CsBusSignals *self,
                     const char *path,
                     const char *interface,
                     const char *member,
                     GVariant *arguments)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (arguments);
  g_autoptr (GError) error = NULL;

  if (!cs_bus_wire_check (owned, &error))
    {
      g_warning (_ ("The signal %s of %s was not sent: %s"), member, path, error->message);
      return;
    }

  /* Sending fails only on a closed connection, which is reported elsewhere. */
  g_dbus_connection_emit_signal (self->connection, NULL, path, interface, member, owned, NULL);
  forget_departed (self);
  for (guint i = 0; i < self->viewers->len; i++)
    g_dbus_connection_emit_signal (self->connection, ((CsBusCaller *) self->viewers->pdata[i])->name, path,
                                   CLUSTER_RELAY_INTERFACE, CLUSTER_RELAY_SIGNAL,
                                   g_variant_new (CLUSTER_RELAY_TYPE, interface, member, owned), NULL);
}

/* Runs in the connection's worker thread, in the order in which the bus gets the messages. */
static GDBusMessage *
name_filter_cb (GDBusConnection *connection, GDBusMessage *message, gboolean is_incoming, gpointer user_data)
{
  const char *member = g_dbus_message_get_member (message);
  gboolean *has_name = user_data;
  GDBusMessage *unicast;

  if (is_incoming)
    return message;
  if (g_strcmp0 (member, "RequestName") == 0 || g_strcmp0 (member, "ReleaseName") == 0)
    *has_name = g_str_equal (member, "RequestName");
  if (*has_name || g_dbus_message_get_message_type (message) != G_DBUS_MESSAGE_TYPE_SIGNAL)
    return message;

  /* Not dropped: g_dbus_connection_flush() waits forever for a queued message that a filter drops. */
  unicast = g_dbus_message_copy (message, NULL);
  g_dbus_message_set_destination (unicast, g_dbus_connection_get_unique_name (connection));
  g_object_unref (message);
  return unicast;
}

/**
 * cs_bus_signals_require_name:
 * @connection: the service's connection, before anything is exported on it
 *
 * Addresses signals to @connection itself while it has no well-known name. The bus's policy recognizes the service by
 * that name, and would deliver them to every user.
 */
void
cs_bus_signals_require_name (GDBusConnection *connection)
{
  g_dbus_connection_add_filter (connection, name_filter_cb, g_new0 (gboolean, 1), g_free);
}
