/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-access.h"
#include "admin-standing.h"

/*
 * A user who may look without a password, and change nothing without one, gets a read-only window. It never asks for a
 * password until the user unlocks it.
 */

#define UNLOCKED_KEY "admin-is-unlocked"

static void
set_read_only (ClusterClient *client, gboolean is_read_only)
{
  cluster_client_set_interactive (client, !is_read_only);
  admin_standing_set (client, ADMIN_STANDING_READ_ONLY, is_read_only);
}

static void
checked_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (ClusterClient) client = user_data;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr (GVariantIter) granted = NULL;
  gboolean may_view = FALSE, may_change = FALSE, is_granted;
  const char *action;

  if (reply == NULL)
    return;
  g_variant_get (reply, "(a{sb})", &granted);
  while (g_variant_iter_next (granted, "{&sb}", &action, &is_granted))
    *(g_str_equal (action, "org.cluster.view") ? &may_view : &may_change) |= is_granted;
  set_read_only (client, may_view && !may_change);
}

/* Asks the node of @client what the user may do. Each node has its own groups and rules. */
void
admin_access_check (AdminConnection *connection, ClusterClient *client)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));

  if (cluster != NULL && g_object_get_data (G_OBJECT (connection), UNLOCKED_KEY) == NULL)
    cluster_object_query_async (cluster, "CheckAccess",
                                g_variant_new_parsed ("(['org.cluster.view', 'org.cluster.operate', "
                                                      "'org.cluster.configure', 'org.cluster.administer'],)"),
                                NULL, NULL, checked_cb, g_object_ref (client));
}

/* Offers all actions for as long as @connection lasts. The node asks for a password when a call needs one. */
void
admin_access_unlock (AdminConnection *connection)
{
  g_object_set_data (G_OBJECT (connection), UNLOCKED_KEY, connection);
  set_read_only (admin_connection_get_live_client (connection), FALSE);
}
