/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-standing.h"

#define KEY "admin-standing"

/* @client may be NULL. */
gboolean
admin_standing_has (ClusterClient *client, AdminStanding standing)
{
  return client != NULL && (GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (client), KEY)) & standing) != 0;
}

/* Whether a button that changes the cluster can work. @client may be NULL. */
gboolean
admin_standing_can_change (ClusterClient *client)
{
  return client != NULL && cluster_client_get_connected (client)
         && !admin_standing_has (client, ADMIN_STANDING_READ_ONLY);
}

/* Menus and buttons follow the signals of the client, so a change is announced as a change of its cluster. */
void
admin_standing_set (ClusterClient *client, AdminStanding standing, gboolean is_on)
{
  static const char *const no_properties[] = { NULL };
  guint all = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (client), KEY));

  if (admin_standing_has (client, standing) == is_on)
    return;
  g_object_set_data (G_OBJECT (client), KEY, GUINT_TO_POINTER (all ^ standing));
  if (cluster_client_get_cluster (client) != NULL)
    g_signal_emit_by_name (client, "object-changed", cluster_client_get_cluster (client), no_properties);
}
