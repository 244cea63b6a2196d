/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "forged-signal.h"

/* As any user may: a signal to each connection of the system bus by its name, which no rule keeps out. Returns when all have read it. */
void
forged_signal_send (const char *path,
                    const char *interface,
                    const char *member,
                    const char *arguments)
{
  g_autoptr(GDBusConnection) bus = g_dbus_connection_new_for_address_sync (g_getenv ("DBUS_SYSTEM_BUS_ADDRESS"), G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
                                                                           | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL, NULL, NULL);
  g_autoptr(GVariant) reply = NULL;
  g_autofree const char **names = NULL;

  ck_assert_ptr_nonnull (bus);
  reply = g_dbus_connection_call_sync (bus, "org.freedesktop.DBus", "/", "org.freedesktop.DBus", "ListNames", NULL, NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL);
  g_variant_get (reply, "(^a&s)", &names);
  for (guint i = 0; names[i] != NULL; i++)
    if (*names[i] == ':')
      {
        g_autoptr(GVariant) answer = NULL;

        g_dbus_connection_emit_signal (bus, names[i], path, interface, member, g_variant_new_parsed (arguments), NULL);
        answer = g_dbus_connection_call_sync (bus, names[i], "/", "org.freedesktop.DBus.Peer", "Ping", NULL, NULL, G_DBUS_CALL_FLAGS_NONE, 5000, NULL, NULL);
      }
  g_dbus_connection_close_sync (bus, NULL, NULL);
}
