/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <malloc.h>
#include <unistd.h>

#include "admin-memory.h"

/*
 * The list of a large cluster comes as one message, which GDBus takes apart into a million pieces: of 10,000 resources 170 MB, needed for a moment. GLib
 * before 2.76 keeps such pieces for itself when they are free, and glibc what GLib gives back.
 */

/**
 * admin_memory_prepare:
 * @argv: of main(), where this comes first
 *
 * GLib reads how it is to handle memory before main() is called: the program begins once more, in the same process.
 */
void
admin_memory_prepare (char **argv)
{
  if (glib_check_version (2, 76, 0) == NULL || g_getenv ("G_SLICE") != NULL)
    return;
  g_setenv ("G_SLICE", "always-malloc", TRUE);
  /* When that is not possible it goes on with more memory. */
  execv ("/proc/self/exe", argv);
}

static gboolean
give_back_cb (gpointer user_data)
{
  malloc_trim (0);
  return G_SOURCE_REMOVE;
}

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  GVariant *reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);

  g_clear_pointer (&reply, g_variant_unref);
  g_timeout_add_seconds (1, give_back_cb, NULL);
}

/**
 * admin_memory_give_back:
 * @connection: over which a long list was read
 *
 * Returns to the system what the list needed. GDBus keeps a message until the next one comes: so one is asked for.
 */
void
admin_memory_give_back (GDBusConnection *connection)
{
  g_dbus_connection_call (connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "GetId", NULL, NULL,
                          G_DBUS_CALL_FLAGS_NONE, -1, NULL, answered_cb, NULL);
}
