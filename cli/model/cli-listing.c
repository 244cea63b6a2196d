/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-listing.h"

/**
 * cli_listing_read:
 * @connection: a connection
 * @error: as cli_connection_call()
 *
 * Reads all objects, as the bytes of one value where the service can do that. Waits.
 *
 * Returns: (transfer full): an `a{oa{sa{sv}}}`
 */
GVariant *
cli_listing_read (CliConnection  *connection,
                  GError        **error)
{
  g_autoptr(GError) fault = NULL;
  g_autoptr(GVariant) reply = cli_connection_call (connection, "/org/cluster/Cluster", "org.cluster.Cluster", "GetObjects", NULL, "(ay)", &fault);
  g_autoptr(GVariant) array = NULL, objects = NULL;
  g_autoptr(GBytes) bytes = NULL;

  if (g_error_matches (fault, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD))
    {
      reply = cli_connection_call (connection, "/org/cluster", "org.freedesktop.DBus.ObjectManager", "GetManagedObjects", NULL, "(a{oa{sa{sv}}})", error);
      return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
    }
  if (reply == NULL)
    {
      g_propagate_error (error, g_steal_pointer (&fault));
      return NULL;
    }
  array = g_variant_get_child_value (reply, 0);
  bytes = g_variant_get_data_as_bytes (array);
  objects = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE ("a{oa{sa{sv}}}"), bytes, FALSE));
  return G_BYTE_ORDER == G_LITTLE_ENDIAN ? g_variant_get_normal_form (objects) : g_variant_byteswap (objects);
}
