/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "compat-nodes.h"

#define CALL_LIMIT_MS 10000

static void
node_free (gpointer data)
{
  CompatNode *node = data;

  g_free (node->name);
  g_free (node);
}

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  const CompatNode *first = *(CompatNode *const *) a, *second = *(CompatNode *const *) b;

  return (first->id > second->id) - (first->id < second->id);
}

/* @objects: `a{oa{sa{sv}}}`. Returns the property of the first object that has @interface, or NULL. */
static GVariant *
find_property (GVariant *objects, const char *interface, const char *name, const GVariantType *type)
{
  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      g_autoptr(GVariant) interfaces = NULL, properties = NULL;

      g_variant_get_child (objects, i, "{&o@a{sa{sv}}}", NULL, &interfaces);
      properties = g_variant_lookup_value (interfaces, interface, G_VARIANT_TYPE_VARDICT);
      if (properties != NULL)
        return g_variant_lookup_value (properties, name, type);
    }
  return NULL;
}

static GPtrArray *
read_nodes (GVariant *objects)
{
  GPtrArray *nodes = g_ptr_array_new_with_free_func (node_free);
  g_autoptr(GVariant) local = find_property (objects, "org.cluster.Cluster", "LocalNode", G_VARIANT_TYPE_OBJECT_PATH);
  g_autoptr(GVariant) members =
               find_property (objects, "org.cluster.Quorum", "Members", G_VARIANT_TYPE_OBJECT_PATH_ARRAY);
  g_autofree const char **present = members != NULL ? g_variant_get_objv (members, NULL) : NULL;

  for (gsize i = 0; local != NULL && present != NULL && i < g_variant_n_children (objects); i++)
    {
      g_autoptr(GVariant) interfaces = NULL, properties = NULL;
      const char *path, *id, *name;
      CompatNode *node;

      g_variant_get_child (objects, i, "{&o@a{sa{sv}}}", &path, &interfaces);
      properties = g_variant_lookup_value (interfaces, "org.cluster.Node", G_VARIANT_TYPE_VARDICT);
      if (properties == NULL || !g_variant_lookup (properties, "Id", "&s", &id)
          || !g_variant_lookup (properties, "Name", "&s", &name))
        continue;
      node = g_new0 (CompatNode, 1);
      node->id = g_ascii_strtoull (id, NULL, 10);
      node->name = g_strdup (name);
      node->is_local = g_str_equal (path, g_variant_get_string (local, NULL));
      node->is_member = node->is_local || g_strv_contains (present, path);
      g_ptr_array_add (nodes, node);
    }
  g_ptr_array_sort (nodes, compare_ids);
  return nodes;
}

/**
 * compat_nodes_list:
 * @local_name: the node that runs the agent
 * @error: the Cluster Service of that node does not answer on the system bus
 *
 * Returns: (transfer full) (element-type CompatNode): all nodes of the cluster, ordered by id
 */
GPtrArray *
compat_nodes_list (const char *local_name, GError **error)
{
  g_autoptr(GDBusConnection) bus = g_bus_get_sync (G_BUS_TYPE_SYSTEM, NULL, error);
  g_autoptr(GVariant) reply = NULL, objects = NULL;
  g_autoptr(GPtrArray) nodes = NULL;

  if (bus != NULL)
    reply = g_dbus_connection_call_sync (
      bus, "org.cluster.Service", "/org/cluster", "org.freedesktop.DBus.ObjectManager", "GetManagedObjects", NULL,
      G_VARIANT_TYPE ("(a{oa{sa{sv}}})"), G_DBUS_CALL_FLAGS_NO_AUTO_START, CALL_LIMIT_MS, NULL, error);
  if (reply == NULL)
    return NULL;
  objects = g_variant_get_child_value (reply, 0);
  nodes = read_nodes (objects);
  for (guint i = 0; i < nodes->len; i++)
    {
      const CompatNode *node = nodes->pdata[i];

      if (node->is_local && g_str_equal (node->name, local_name))
        return g_steal_pointer (&nodes);
    }
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND,
               _("the cluster service on the system bus does not belong to node '%s'"), local_name);
  return NULL;
}
