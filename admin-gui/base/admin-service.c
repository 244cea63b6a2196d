/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-groups.h"
#include "admin-clone.h"
#include "admin-health.h"
#include "admin-resource-health.h"
#include "admin-service.h"
#include "admin-value.h"

/* Whether a group or a resource serves its clients, which its State does not tell. */

static ClusterObject *
get_group (ClusterObject *object)
{
  return CLUSTER_IS_RESOURCE_OBJECT (object)
           ? CLUSTER_OBJECT (cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)))
           : object;
}

static ClusterObject *
get_main (ClusterObject *group)
{
  return CLUSTER_OBJECT (admin_application_groups_get_main (CLUSTER_GROUP (group)));
}

/* Every fault comes with a problem. Asking for that first spares the lists of a large cluster the rest. */
static gboolean
may_have_fault (ClusterObject *object)
{
  ClusterObject *group = get_group (object);

  return CLUSTER_IS_GROUP (group) && admin_health_has_problem (get_main (group), NULL, NULL);
}

/* Returns: (transfer container) (element-type ClusterObject): the nodes on which a group or a resource runs for its
 * clients: its owner, its primaries, or the instances of a clone without roles */
GPtrArray *
admin_service_list_nodes (ClusterObject *object)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (object);
  ClusterObject *group = get_group (object);
  ClusterNode *owner = group != NULL ? cluster_group_get_owner (CLUSTER_GROUP (group)) : NULL;
  gboolean needs_primary = object == group && admin_clone_is_promotable (group);
  GPtrArray *nodes = g_ptr_array_new ();

  for (guint i = 0; i < instances->len; i++)
    {
      const AdminInstance *instance = instances->pdata[i];

      if (needs_primary ? g_str_equal (instance->role, "primary")
                        : g_str_equal (instance->state, "online") || g_str_equal (instance->state, "partial"))
        g_ptr_array_add (nodes, instance->node);
    }
  if (instances->len == 0 && owner != NULL
      && (admin_value_is (object, "State", "online") || admin_value_is (object, "State", "partial")))
    g_ptr_array_add (nodes, owner);
  return nodes;
}

/* Returns: (nullable): why a group or a resource does not serve on @node although it runs there */
char *
admin_service_dup_fault (ClusterObject *object, ClusterObject *node)
{
  g_autoptr (GPtrArray) resources = NULL;
  char *fault = NULL;

  if (!may_have_fault (object))
    return NULL;
  if (CLUSTER_IS_RESOURCE_OBJECT (object))
    {
      g_autoptr (GVariant) entry = admin_resource_health_dup (object, node);

      return admin_resource_health_dup_fault (
        entry, !admin_health_has_problem (object, "check-unproven", cluster_object_get_name (node)));
    }
  resources = admin_value_list_objects (object, "Resources");
  for (guint i = 0; i < resources->len && fault == NULL; i++)
    fault = admin_service_dup_fault (resources->pdata[i], node);
  return fault != NULL || get_main (object) == object ? fault : admin_service_dup_fault (get_main (object), node);
}

/* Returns: (transfer none) (nullable): the problem that says that @group itself is down, even if it is acknowledged */
AdminRemark *
admin_service_find_outage (ClusterObject *group)
{
  static const char *const kinds[] = { "group-down", "group-unreachable", "no-primary", NULL };
  GPtrArray *problems = admin_health_get_own (group);

  for (guint i = 0; problems != NULL && i < problems->len; i++)
    if (admin_remark_get_object (problems->pdata[i]) == group
        && g_strv_contains (kinds, cluster_problem_get_kind (admin_remark_get_problem (problems->pdata[i]))))
      return problems->pdata[i];
  return NULL;
}

static guint
count_faults (ClusterObject *object, GPtrArray *nodes)
{
  guint count = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      g_autofree char *fault = admin_service_dup_fault (object, nodes->pdata[i]);

      count += fault != NULL;
    }
  return count;
}

static gboolean
is_down_itself (ClusterObject *object)
{
  g_autoptr (GPtrArray) nodes = admin_service_list_nodes (object);

  return admin_service_find_outage (object) != NULL || (nodes->len > 0 && count_faults (object, nodes) == nodes->len);
}

/* A resource of a replicated database serves through its primary. */
static gboolean
fails_as_primary (ClusterObject *resource)
{
  ClusterObject *group = get_group (resource);
  g_autoptr (GPtrArray) nodes = admin_clone_is_promotable (group) ? admin_service_list_nodes (group) : NULL;

  return nodes != NULL && nodes->len > 0 && count_faults (resource, nodes) == nodes->len;
}

/* Whether @object should serve and does not. A load balancer is also down if all its addresses are. */
gboolean
admin_service_is_down (ClusterObject *object)
{
  g_autoptr (GPtrArray) fronts = NULL;

  if (!may_have_fault (object))
    return FALSE;
  if (is_down_itself (object))
    return TRUE;
  if (!CLUSTER_IS_GROUP (object))
    return fails_as_primary (object);
  fronts = admin_application_groups_list_fronts (CLUSTER_GROUP (object));
  for (guint i = 0; i < fronts->len; i++)
    if (!is_down_itself (fronts->pdata[i]))
      return FALSE;
  return TRUE;
}

/* Whether @object runs on a node on which it does not serve. */
gboolean
admin_service_is_impaired (ClusterObject *object)
{
  g_autoptr (GPtrArray) nodes = may_have_fault (object) ? admin_service_list_nodes (object) : NULL;

  return nodes != NULL && count_faults (object, nodes) > 0;
}
