/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-application-groups.h"
#include "admin-group-summary.h"
#include "admin-health.h"
#include "admin-moment.h"
#include "admin-service.h"
#include "admin-value.h"

/* Whether each other node could take over an application. A node that is not ready is lost redundancy, and so yellow.
 */

#define MAX_ROWS 4

static gboolean
is_possible_owner (GPtrArray *resources, ClusterObject *node)
{
  g_autoptr (GVariant) can_host = cluster_object_get_value (node, "CanHost");

  for (guint i = 0; i < resources->len; i++)
    {
      g_autoptr (GPtrArray) owners = admin_value_list_objects (resources->pdata[i], "PossibleOwners");

      if (owners->len > 0 && !g_ptr_array_find (owners, node, NULL))
        return FALSE;
    }
  return can_host == NULL || g_variant_get_boolean (can_host);
}

/* A clone that has all the instances it wants has no use for other nodes. */
static gboolean
is_left_out (ClusterObject *group, ClusterObject *node)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (group);
  g_autoptr (GVariant) count = cluster_object_get_value (group, "InstanceCount");

  return instances->len > 0 && count != NULL && g_variant_get_uint32 (count) > 0
         && instances->len >= g_variant_get_uint32 (count)
         && admin_clone_find_instance (instances, CLUSTER_NODE (node)) == NULL;
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return g_strcmp0 (cluster_object_get_name (*(ClusterObject *const *) a),
                    cluster_object_get_name (*(ClusterObject *const *) b));
}

/* Returns: (transfer container) (element-type ClusterObject): the nodes that are meant to take over, by name */
GPtrArray *
admin_group_summary_list_standbys (ClusterObject *group)
{
  ClusterObject *front = admin_group_summary_get_front (group);
  GListModel *nodes = cluster_client_get_nodes (cluster_object_get_client (group));
  g_autoptr (GPtrArray) resources = admin_value_list_objects (group, "Resources");
  g_autoptr (GPtrArray) serving = admin_service_list_nodes (front);
  GPtrArray *standbys = g_ptr_array_new ();

  if (front != group)
    g_ptr_array_extend_and_steal (resources, admin_value_list_objects (front, "Resources"));
  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr (ClusterObject) node = g_list_model_get_item (nodes, i);

      if (cluster_group_get_owner (CLUSTER_GROUP (front)) != CLUSTER_NODE (node)
          && !(admin_clone_is_promotable (front) && g_ptr_array_find (serving, node, NULL))
          && is_possible_owner (resources, node) && !is_left_out (group, node))
        g_ptr_array_add (standbys, node);
    }
  g_ptr_array_sort (standbys, compare_names);
  return standbys;
}

/* Returns: (nullable): the first problem of the application on @node that has one of @kinds, or any kind for NULL */
static AdminRemark *
find_problem (ClusterObject *group, ClusterObject *node, const char *const *kinds)
{
  GPtrArray *problems = admin_health_get_own (group);

  for (guint i = 0; problems != NULL && i < problems->len; i++)
    {
      ClusterProblem *problem = admin_remark_get_problem (problems->pdata[i]);

      if ((node == NULL || g_str_equal (cluster_problem_get_node (problem), cluster_object_get_name (node)))
          && (kinds == NULL || g_strv_contains (kinds, cluster_problem_get_kind (problem))))
        return problems->pdata[i];
    }
  return NULL;
}

static char *
describe_problem (AdminRemark *problem)
{
  return g_strdup (*admin_remark_get_text (problem) != '\0' ? admin_remark_get_text (problem)
                                                            : admin_remark_get_title (problem));
}

/* Returns: (nullable): why @node could not take over now */
static char *
dup_obstacle (ClusterObject *group, ClusterObject *node, const char *refusal)
{
  static const char *const kinds[] = { "standby-failed", "standby-unreachable", "resource-failed", NULL };
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (group);
  const AdminInstance *instance = admin_clone_find_instance (instances, CLUSTER_NODE (node));
  AdminRemark *problem = find_problem (group, node, kinds);
  char *fault;

  if (!g_str_equal (admin_state_of (node)->name, "up"))
    return g_strdup_printf (_ ("State of the node: %s"), admin_state_get_word (admin_state_of (node)));
  if (problem != NULL)
    return describe_problem (problem);
  if (instance != NULL && (fault = admin_service_dup_fault (group, node)) != NULL)
    return fault;
  if (instance != NULL && !g_str_equal (instance->state, "online") && !admin_value_is (group, "State", "offline"))
    return g_strdup_printf (_ ("State of its instance: %s"), admin_state_get_word (admin_state_find (instance->state)));
  return refusal != NULL && *refusal != '\0' ? g_strdup (refusal) : NULL;
}

static char *
describe_experience (ClusterObject *group, ClusterObject *node)
{
  ClusterObject *front = admin_group_summary_get_front (group);
  g_autoptr (GVariant) times = cluster_object_get_value (front, "LastRan");
  g_autofree char *time = NULL;
  guint64 time_us = 0;

  if (times == NULL || (cluster_group_is_clone (CLUSTER_GROUP (front)) && !admin_clone_is_promotable (front)))
    return NULL;
  if (!g_variant_lookup (times, cluster_object_get_path (node), "t", &time_us) || time_us == 0)
    return g_strdup (_ ("Untried. A drill tests it."));
  time = admin_moment_format (time_us);
  return g_strdup_printf (_ ("Last served here: %s"), time);
}

static void
add_standby (GPtrArray *rows, ClusterObject *group, ClusterObject *node, GHashTable *refusals)
{
  const char *refusal = refusals != NULL ? g_hash_table_lookup (refusals, cluster_object_get_path (node)) : "";
  g_autofree char *text = dup_obstacle (group, node, refusal), *title = NULL;
  AdminRemark *risk = find_problem (group, node, NULL);
  const char *state = "warning", *format = _ ("%s is not ready");

  if (text == NULL && risk != NULL)
    {
      format = _ ("%s needs attention");
      text = describe_problem (risk);
    }
  else if (text == NULL)
    {
      state = refusal != NULL ? "ready" : "pending";
      format = refusal != NULL ? _ ("%s is ready") : _ ("Checking %s…");
      text = describe_experience (group, node);
    }
  title = g_strdup_printf (format, cluster_object_get_name (node));
  admin_group_summary_add (rows, node, state, title, text);
}

/* In a large cluster, the nodes with the same verdict share a row. */
static void
merge (GPtrArray *rows, ClusterObject *group, const char *state, const char *title)
{
  g_autoptr (GPtrArray) nodes = g_ptr_array_new ();
  g_autofree char *names = NULL;

  for (guint i = 0; i < rows->len; i++)
    if (admin_remark_get_state (rows->pdata[i]) == admin_state_find (state))
      g_ptr_array_add (nodes, admin_remark_get_object (rows->pdata[i]));
  if (rows->len <= MAX_ROWS || nodes->len < 2)
    return;
  names = admin_group_summary_join_names (nodes);
  for (guint i = rows->len; i-- > 0;)
    if (admin_remark_get_state (rows->pdata[i]) == admin_state_find (state))
      g_ptr_array_remove_index (rows, i);
  admin_group_summary_add (rows, group, state, title, names);
}

/* Returns: (nullable): what keeps the application from failing over, however ready the nodes are */
static char *
dup_hindrance (ClusterObject *group)
{
  static const char *const kinds[] = { "no-standby",  "no-replica", "no-room",        "group-held",
                                       "maintenance", "no-quorum",  "quorum-at-risk", NULL };
  AdminRemark *problem = find_problem (group, NULL, kinds);
  ClusterObject *front = admin_group_summary_get_front (group);
  ClusterCluster *cluster = cluster_client_get_cluster (cluster_object_get_client (group));

  if (problem == NULL)
    problem = find_problem (CLUSTER_OBJECT (cluster), NULL, kinds);
  if (problem != NULL)
    return g_strdup (admin_remark_get_title (problem));
  if (admin_value_is (front, "FailoverProtection", "none"))
    return g_strdup (_ ("The group needs fencing to leave a lost node."));
  if (admin_value_is (front, "FailoverProtection", "partial"))
    return g_strdup (_ ("Only some of its nodes can be fenced."));
  return NULL;
}

/* @refusals has the path of each node for which a move was planned, and the refusal or an empty string. It is NULL if
 * no plans can be made. */
GPtrArray *
admin_group_summary_of_standbys (ClusterObject *group, GHashTable *refusals)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GPtrArray) standbys = admin_group_summary_list_standbys (group);
  g_autofree char *hindrance = dup_hindrance (group);

  for (guint i = 0; i < standbys->len; i++)
    add_standby (rows, group, standbys->pdata[i], refusals);
  merge (rows, group, "pending", _ ("Checking…"));
  merge (rows, group, "ready", _ ("Ready"));
  merge (rows, group, "warning", _ ("Not ready"));
  if (standbys->len == 0)
    admin_group_summary_add (rows, group, "info", _ ("No standby"), _ ("No other node may run the group."));
  else if (hindrance != NULL)
    admin_group_summary_add (rows, group, "warning", _ ("Failover is not assured"), hindrance);
  return rows;
}
