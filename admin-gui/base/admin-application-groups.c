/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-groups.h"
#include "admin-clone.h"
#include "admin-value.h"

/* An application is a group, or a clone together with the groups of addresses that follow it.
 * The answers depend on several objects, so ask again when AdminHealth emits `changed`. */

#define LOOSE (CLUSTER_DEPENDENCY_OPTIONAL | CLUSTER_DEPENDENCY_START_ONLY)

static gboolean
has_only_addresses (ClusterObject *group)
{
  g_autoptr (GPtrArray) resources = admin_value_list_objects (group, "Resources");

  for (guint i = 0; i < resources->len; i++)
    if (!admin_value_is (resources->pdata[i], "Type", "ip-address")
        && !admin_value_is (resources->pdata[i], "Type", "network-name"))
      return FALSE;
  return resources->len > 0;
}

/* Returns: (nullable): NULL also if @group follows several clones, because it then belongs to none of them */
static ClusterGroup *
find_followed_clone (ClusterGroup *group)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (group));
  g_autoptr (GVariant) providers = cluster_object_get_value (CLUSTER_OBJECT (group), "DependsOn");
  ClusterGroup *found = NULL;

  for (gsize i = 0; client != NULL && providers != NULL && i < g_variant_n_children (providers); i++)
    {
      ClusterDependencyFlags flags;
      ClusterObject *provider;
      const char *path;

      g_variant_get_child (providers, i, "{&o&s}", &path, NULL);
      provider = cluster_client_get_object (client, path);
      if (!CLUSTER_IS_GROUP (provider) || !cluster_group_is_clone (CLUSTER_GROUP (provider)))
        continue;
      cluster_group_get_dependency_flags (group, CLUSTER_GROUP (provider), &flags);
      if ((flags & CLUSTER_DEPENDENCY_SAME_NODE) == 0 || (flags & LOOSE) != 0)
        continue;
      if (found != NULL)
        return NULL;
      found = CLUSTER_GROUP (provider);
    }
  return found;
}

/* Returns: (transfer none): the group that names the application of @group. That is @group, unless it is a part. */
ClusterGroup *
admin_application_groups_get_main (ClusterGroup *group)
{
  ClusterGroup *clone = cluster_group_is_clone (group) ? NULL : find_followed_clone (group);

  return clone != NULL && has_only_addresses (CLUSTER_OBJECT (group)) ? clone : group;
}

/* Whether @group only holds the addresses of another group's application. */
gboolean
admin_application_groups_is_part (ClusterGroup *group)
{
  return admin_application_groups_get_main (group) != group;
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return g_strcmp0 (cluster_object_get_name (*(ClusterObject *const *) a),
                    cluster_object_get_name (*(ClusterObject *const *) b));
}

/* Returns: (element-type ClusterGroup): the groups whose main group is @group, by name */
GPtrArray *
admin_application_groups_list_parts (ClusterGroup *group)
{
  GPtrArray *parts = admin_value_list_objects (CLUSTER_OBJECT (group), "Dependents");

  for (guint i = parts->len; i-- > 0;)
    if (admin_application_groups_get_main (parts->pdata[i]) != group)
      g_ptr_array_remove_index (parts, i);
  g_ptr_array_sort (parts, compare_names);
  return parts;
}

/* Returns: (element-type ClusterGroup): the main group of @group's application, then its parts */
GPtrArray *
admin_application_groups_list (ClusterGroup *group)
{
  ClusterGroup *main_group = admin_application_groups_get_main (group);
  GPtrArray *groups = admin_application_groups_list_parts (main_group);

  g_ptr_array_insert (groups, 0, main_group);
  return groups;
}

/* Returns: (transfer container) (element-type ClusterGroup): the groups whose node clients reach, and which a move of
 * @group means. For a load balancer, those are its addresses, because its servers run everywhere. Otherwise it is
 * @group. */
GPtrArray *
admin_application_groups_list_fronts (ClusterGroup *group)
{
  gboolean is_everywhere = cluster_group_is_clone (group) && cluster_group_get_primary_count (group) == 0;
  GPtrArray *fronts = is_everywhere ? admin_application_groups_list_parts (group) : g_ptr_array_new ();

  if (fronts->len == 0)
    g_ptr_array_add (fronts, group);
  return fronts;
}

/* Returns: (transfer container) (element-type ClusterGroup): what has to move so that @group serves on @node */
GPtrArray *
admin_application_groups_list_moving (ClusterGroup *group, ClusterNode *node)
{
  GPtrArray *fronts = admin_application_groups_list_fronts (group);

  for (guint i = fronts->len; i-- > 0;)
    if (!admin_clone_is_destination (fronts->pdata[i], node))
      g_ptr_array_remove_index (fronts, i);
  return fronts;
}

gboolean
admin_application_groups_can_move_to (ClusterGroup *group, ClusterNode *node)
{
  g_autoptr (GPtrArray) moving = admin_application_groups_list_moving (group, node);

  return moving->len > 0;
}

/* Returns: the virtual IP addresses or the host names of @group, separated by commas. May be empty. */
char *
admin_application_groups_dup_addresses (ClusterGroup *group, gboolean wants_names)
{
  g_autoptr (GPtrArray) resources = admin_value_list_objects (CLUSTER_OBJECT (group), "Resources");
  GString *list = g_string_new (NULL);

  for (guint i = 0; i < resources->len; i++)
    {
      g_autoptr (GVariant) values = cluster_object_get_value (resources->pdata[i], "PrivateProperties");
      const char *address;

      if (values != NULL && admin_value_is (resources->pdata[i], "Type", wants_names ? "network-name" : "ip-address")
          && g_variant_lookup (values, wants_names ? "HostName" : "Address", "&s", &address))
        g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "", address);
    }
  return admin_value_flatten (g_string_free (list, FALSE));
}
