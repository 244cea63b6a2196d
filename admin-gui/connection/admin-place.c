/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-place.h"
#include "admin-section.h"

/**
 * admin_place_find:
 * @connection: a cluster
 * @place: a place in it
 *
 * Returns: (transfer full) (nullable): the #AdminSection or #ClusterObject that is there now
 */
GObject *
admin_place_find (AdminConnection *connection,
                  const char      *place)
{
  ClusterClient *client = admin_connection_get_client (connection);
  GListModel *sections = admin_connection_get_sections (connection);

  if (*place == '/')
    {
      ClusterObject *object = client != NULL ? cluster_client_get_object (client, place) : NULL;

      return object != NULL ? g_object_ref (G_OBJECT (object)) : NULL;
    }
  for (guint i = 0; i < g_list_model_get_n_items (sections); i++)
    {
      g_autoptr(AdminSection) section = g_list_model_get_item (sections, i);

      if (g_str_equal (admin_section_get_name (section), place))
        return G_OBJECT (g_steal_pointer (&section));
    }
  return NULL;
}

/**
 * admin_place_of:
 * @item: an #AdminConnection, an #AdminSection or a #ClusterObject
 *
 * Returns: (transfer none): where it is in its cluster
 */
const char *
admin_place_of (gpointer item)
{
  if (ADMIN_IS_SECTION (item))
    return admin_section_get_name (item);
  return CLUSTER_IS_OBJECT (item) ? cluster_object_get_path (item) : ADMIN_PLACE_CLUSTER;
}

/**
 * admin_place_is_in:
 * @item: an #AdminConnection, an #AdminSection or a #ClusterObject
 * @connection: a cluster
 *
 * Returns: whether it is of that cluster
 */
gboolean
admin_place_is_in (gpointer         item,
                   AdminConnection *connection)
{
  g_autoptr(GObject) there = NULL;

  if (ADMIN_IS_CONNECTION (item))
    return item == (gpointer) connection;
  there = admin_place_find (connection, admin_place_of (item));
  return (gpointer) there == item;
}

static const char *
section_of (gpointer object)
{
  if (CLUSTER_IS_NODE (object))
    return "nodes";
  if (CLUSTER_IS_GROUP (object))
    return "groups";
  if (CLUSTER_IS_RESOURCE_TYPE (object))
    return "resource-types";
  if (CLUSTER_IS_FENCE_DEVICE (object))
    return "fence-devices";
  if (CLUSTER_IS_ALERT (object))
    return "alerts";
  return CLUSTER_IS_NETWORK (object) ? "networks" : ADMIN_PLACE_CLUSTER;
}

/**
 * admin_place_above:
 * @item: an #AdminSection or a #ClusterObject
 *
 * Returns: (transfer none) (nullable): the place that it is below of; %NULL for the cluster, which is at the top
 */
const char *
admin_place_above (gpointer item)
{
  gpointer above = NULL;

  if (CLUSTER_IS_CLUSTER (item))
    return NULL;
  if (CLUSTER_IS_RESOURCE_OBJECT (item))
    above = cluster_resource_object_get_group (item);
  else if (CLUSTER_IS_NETWORK_INTERFACE (item))
    above = cluster_network_interface_get_network (item);
  return above != NULL ? cluster_object_get_path (above) : section_of (item);
}

/**
 * admin_place_dup_title:
 * @item: an #AdminSection or a #ClusterObject
 *
 * Returns: (transfer full): what its page is called
 */
char *
admin_place_dup_title (gpointer item)
{
  if (ADMIN_IS_SECTION (item))
    return g_strdup (admin_section_get_title (item));
  if (CLUSTER_IS_RESOURCE_TYPE (item))
    return g_strdup (cluster_resource_type_get_display_name (item));
  return g_strdup (cluster_object_get_name (item));
}

/**
 * admin_place_dup_way:
 * @item: an #AdminSection or a #ClusterObject
 * @cluster: name of its cluster
 *
 * Returns: (transfer full) (nullable): what it is below of, from the top; %NULL for the cluster
 */
char *
admin_place_dup_way (gpointer    item,
                     const char *cluster)
{
  if (CLUSTER_IS_CLUSTER (item))
    return NULL;
  if (CLUSTER_IS_RESOURCE_OBJECT (item) && cluster_resource_object_get_group (item) != NULL)
    return g_strdup_printf ("%s ▸ %s", cluster, cluster_object_get_name (CLUSTER_OBJECT (cluster_resource_object_get_group (item))));
  if (CLUSTER_IS_NETWORK_INTERFACE (item) && cluster_network_interface_get_network (item) != NULL)
    return g_strdup_printf ("%s ▸ %s", cluster, cluster_object_get_name (CLUSTER_OBJECT (cluster_network_interface_get_network (item))));
  return g_strdup (cluster);
}

/**
 * admin_place_find_connection:
 * @connections: (element-type AdminConnection): the clusters
 * @item: an item of one of them
 *
 * Returns: (transfer none) (nullable): which one
 */
AdminConnection *
admin_place_find_connection (GListModel *connections,
                             gpointer    item)
{
  for (guint i = 0; i < g_list_model_get_n_items (connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (connections, i);

      if (admin_place_is_in (item, connection))
        return connection;
    }
  return NULL;
}

/**
 * admin_place_get_connection:
 * @connections: (element-type AdminConnection): the clusters
 * @id: see [method@Admin.Connection.get_id]
 *
 * Returns: (transfer none) (nullable): the one that has it
 */
AdminConnection *
admin_place_get_connection (GListModel *connections,
                            const char *id)
{
  for (guint i = 0; i < g_list_model_get_n_items (connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (connections, i);

      if (g_str_equal (admin_connection_get_id (connection), id))
        return connection;
    }
  return NULL;
}

/**
 * admin_place_dup_visit:
 * @connection: a cluster
 * @place: a place in it
 *
 * Returns: (transfer full): both as one word, which can be kept, and given to `app.show-object`
 */
char *
admin_place_dup_visit (AdminConnection *connection,
                       const char      *place)
{
  return g_strconcat (admin_connection_get_id (connection), " ", place, NULL);
}

/**
 * admin_place_in_visit:
 * @visit: see admin_place_dup_visit()
 *
 * Returns: (transfer none): the place
 */
const char *
admin_place_in_visit (const char *visit)
{
  const char *space = strchr (visit, ' ');

  return space != NULL ? space + 1 : ADMIN_PLACE_CLUSTER;
}

/**
 * admin_place_find_visited:
 * @connections: (element-type AdminConnection): the clusters
 * @visit: see admin_place_dup_visit()
 *
 * Returns: (transfer none) (nullable): the cluster; %NULL when it is not open any more
 */
AdminConnection *
admin_place_find_visited (GListModel *connections,
                          const char *visit)
{
  g_autofree char *id = g_strndup (visit, strcspn (visit, " "));

  return admin_place_get_connection (connections, id);
}
