/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-action-state.h"
#include "admin-action.h"
#include "admin-application-groups.h"
#include "admin-standing.h"
#include "admin-value.h"

/**
 * admin_action_get_all:
 * @n_actions: (out): how many there are
 *
 * Returns: (array length=n_actions): the table
 */
const AdminAction *
admin_action_get_all (guint *n_actions)
{
  static GArray *all;

  if (all == NULL)
    {
      guint n_first, n_second;
      const AdminAction *first = admin_action_get_for_objects (&n_first), *second = admin_action_get_for_cluster (&n_second);

      all = g_array_new (FALSE, FALSE, sizeof (AdminAction));
      g_array_append_vals (all, first, n_first);
      g_array_append_vals (all, second, n_second);
    }
  *n_actions = all->len;
  return &g_array_index (all, AdminAction, 0);
}

/**
 * admin_action_find:
 * @name: name of an action
 *
 * Returns: (nullable): the action
 */
const AdminAction *
admin_action_find (const char *name)
{
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    if (g_str_equal (actions[i].name, name))
      return &actions[i];
  return admin_action_find_remedy (name);
}

/**
 * admin_action_find_by_job:
 * @kind: (nullable): kind of a job
 *
 * Returns: (nullable): the action that such a job carries out
 */
const AdminAction *
admin_action_find_by_job (const char *kind)
{
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    if (actions[i].job != NULL && g_strcmp0 (actions[i].job, kind) == 0)
      return &actions[i];
  return NULL;
}

static guint
get_scope (ClusterObject *object)
{
  return CLUSTER_IS_GROUP (object) ? ADMIN_SCOPE_GROUP
         : CLUSTER_IS_RESOURCE_OBJECT (object) ? ADMIN_SCOPE_RESOURCE
         : CLUSTER_IS_NODE (object) ? ADMIN_SCOPE_NODE
         : CLUSTER_IS_FENCE_DEVICE (object) ? ADMIN_SCOPE_FENCE_DEVICE
         : CLUSTER_IS_RESOURCE_TYPE (object) ? ADMIN_SCOPE_RESOURCE_TYPE
         : CLUSTER_IS_NETWORK (object) ? ADMIN_SCOPE_NETWORK
         : CLUSTER_IS_NETWORK_INTERFACE (object) ? ADMIN_SCOPE_INTERFACE
         : CLUSTER_IS_ALERT (object) ? ADMIN_SCOPE_ALERT
         : CLUSTER_IS_CLUSTER (object) ? ADMIN_SCOPE_CLUSTER : 0;
}

/**
 * admin_action_is_for:
 * @self: an action
 * @object: an object
 *
 * Returns: whether it can be done to objects of that kind
 */
gboolean
admin_action_is_for (const AdminAction *self,
                     ClusterObject     *object)
{
  return (self->scope & get_scope (object)) != 0;
}

/* Returns: (transfer container) (element-type ClusterObject): what the action means for an application: the servers of
 * a group are reloaded, and the addresses of a load balancer are moved. For everything else, that is @object. */
GPtrArray *
admin_action_list_subjects (const AdminAction *self,
                            ClusterObject     *object)
{
  static const char *const moves[] = { "Move", "TestFailover", "Cluster.Drill", NULL };
  GPtrArray *subjects;

  if (CLUSTER_IS_GROUP (object) && g_strv_contains (moves, self->method))
    return admin_application_groups_list_fronts (CLUSTER_GROUP (object));
  if (CLUSTER_IS_GROUP (object) && g_str_equal (self->method, "Online") && !admin_action_can_online (object))
    return admin_application_groups_list_fronts (CLUSTER_GROUP (object));
  if (CLUSTER_IS_GROUP (object) && g_str_equal (self->method, "Reload"))
    {
      subjects = admin_value_list_objects (CLUSTER_OBJECT (admin_application_groups_get_main (CLUSTER_GROUP (object))), "Resources");
      for (guint i = subjects->len; i-- > 0;)
        if (!admin_action_is_server (subjects->pdata[i]))
          g_ptr_array_remove_index (subjects, i);
      return subjects;
    }
  subjects = g_ptr_array_new ();
  g_ptr_array_add (subjects, object);
  return subjects;
}

/* @added is the set of @targets, because thousands may be selected. */
static void
add_subjects (const AdminAction *self,
              ClusterObject     *object,
              GPtrArray         *targets,
              GHashTable        *added)
{
  g_autoptr(GPtrArray) subjects = admin_action_list_subjects (self, object);

  for (guint i = 0; i < subjects->len; i++)
    if ((self->is_possible == NULL || self->is_possible (subjects->pdata[i])) && g_hash_table_add (added, subjects->pdata[i]))
      g_ptr_array_add (targets, g_object_ref (subjects->pdata[i]));
}

/* What the action would be done to when this is selected: the object or, where that is allowed, what it belongs to. */
static ClusterObject *
find_target (const AdminAction *self,
             ClusterObject     *selected)
{
  ClusterClient *client = cluster_object_get_client (selected);

  if (!admin_standing_can_change (client) || cluster_client_get_silent (client))
    return NULL;
  if (admin_action_is_for (self, selected) || (CLUSTER_IS_GROUP (selected) && g_str_equal (self->method, "Reload")))
    return selected;
  if (!(self->scope & ADMIN_SCOPE_BELOW))
    return NULL;
  if (self->scope & ADMIN_SCOPE_CLUSTER)
    return CLUSTER_OBJECT (cluster_client_get_cluster (client));
  if (CLUSTER_IS_RESOURCE_OBJECT (selected))
    return CLUSTER_OBJECT (cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (selected)));
  return NULL;
}

/* Without a selection, an action on the cluster has the cluster, and the wizard for a resource starts with the first group. */
static ClusterObject *
find_default_target (const AdminAction *self,
                     ClusterClient     *client)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  g_autoptr(ClusterObject) group = g_list_model_get_item (cluster_client_get_groups (client), 0);
  ClusterObject *start = self->scope & ADMIN_SCOPE_CLUSTER ? cluster : group;

  return start != NULL && (self->scope & ADMIN_SCOPE_BELOW) ? find_target (self, start) : NULL;
}

/* What is typed is for one object; several are planned together, where options have no place. */
static gboolean
is_for_one (const AdminAction *self)
{
  return self->fuss == ADMIN_FUSS_GUARD || self->option != NULL || self->argument >= ADMIN_ARGUMENT_NEW_NAME || g_str_equal (self->method, "Resume")
         || g_str_equal (self->method, "Reload");
}

/**
 * admin_action_find_targets:
 * @self: an action
 * @selection: (element-type ClusterObject): what is selected
 * @client: (nullable): where that is; what is done to the whole cluster is possible with nothing selected
 *
 * Of several objects those that are in another state already are left alone.
 *
 * Returns: (transfer full) (nullable) (element-type ClusterObject): what the action would be done to; %NULL when it is not possible now
 */
GPtrArray *
admin_action_find_targets (const AdminAction *self,
                           GListModel        *selection,
                           ClusterClient     *client)
{
  g_autoptr(GPtrArray) targets = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr(GHashTable) added = g_hash_table_new (NULL, NULL);
  ClusterObject *fallback = client != NULL && g_list_model_get_n_items (selection) == 0 ? find_default_target (self, client) : NULL;

  if (fallback != NULL && (self->is_possible == NULL || self->is_possible (fallback)))
    g_ptr_array_add (targets, g_object_ref (fallback));
  for (guint i = 0; i < g_list_model_get_n_items (selection); i++)
    {
      g_autoptr(ClusterObject) selected = g_list_model_get_item (selection, i);
      ClusterObject *target = find_target (self, selected);

      if (target == NULL)
        return NULL;
      add_subjects (self, target, targets, added);
    }
  if (targets->len == 0 || (targets->len > 1 && is_for_one (self)))
    return NULL;
  return g_steal_pointer (&targets);
}

/**
 * admin_action_takes_until:
 * @self: an action
 *
 * Returns: whether its method can take itself back at a given time
 */
gboolean
admin_action_takes_until (const AdminAction *self)
{
  static const char *const methods[] = { "Offline", "Hold", "Pause", "AcknowledgeProblem", NULL };

  return g_strv_contains (methods, self->method) || self->argument == ADMIN_ARGUMENT_ON;
}

/**
 * admin_action_dup_title:
 * @self: an action
 *
 * Returns: (transfer full): its label without what only a menu needs: access key and ellipsis
 */
char *
admin_action_dup_title (const AdminAction *self)
{
  g_auto(GStrv) parts = g_strsplit (_(self->label), "_", -1);
  g_autofree char *text = g_strjoinv ("", parts);

  return g_strndup (text, g_str_has_suffix (text, "…") ? strlen (text) - strlen ("…") : strlen (text));
}

/**
 * admin_action_get_callee:
 * @self: an action
 * @object: what it is done to
 * @method: (out) (transfer none): name of the method to call
 *
 * Returns: (transfer none): whose method that is
 */
ClusterObject *
admin_action_get_callee (const AdminAction  *self,
                         ClusterObject      *object,
                         const char        **method)
{
  const char *dot = strchr (self->method, '.');
  ClusterClient *client = cluster_object_get_client (object);
  ClusterObject *other = NULL;

  *method = dot != NULL ? dot + 1 : self->method;
  if (client != NULL && g_str_has_prefix (self->method, "Cluster."))
    other = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  else if (dot != NULL && client != NULL)
    other = g_str_has_prefix (self->method, "Setup.") ? CLUSTER_OBJECT (cluster_client_get_setup (client)) : CLUSTER_OBJECT (cluster_client_get_quorum (client));
  return other != NULL ? other : object;
}

/* Returns: (nullable): the option in which the method takes the chosen node, if that is not an argument */
const char *
admin_action_get_node_option (const AdminAction *self)
{
  static const char *const methods[] = { "ClearFailures", "ConfirmOffline", "ResolveCheckpoint", NULL };

  return g_strv_contains (methods, self->method) ? "node" : g_str_equal (self->method, "Sync") ? "from" : NULL;
}
