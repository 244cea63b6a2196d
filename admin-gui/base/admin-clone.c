/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-clone.h"

/* Where the instances of a clone run, and in which role. */

/* clang-format off */
static const struct
{
  const char *role;
  const char *word;
} roles[] = {
  { "primary", N_("Primary") },
  { "replica", N_("Replica") },
  { "promoting", N_("Promoting…") },
  { "demoting", N_("Demoting…") },
};
/* clang-format on */

static void
free_instance (gpointer data)
{
  AdminInstance *self = data;

  g_object_unref (self->node);
  g_free (self->state);
  g_free (self->role);
  g_free (self->reason);
  g_free (self);
}

static char *
dup_text (GVariant *entry, const char *key)
{
  const char *text = "";

  g_variant_lookup (entry, key, "&s", &text);
  return g_strdup (text);
}

static gboolean
is_primary (const AdminInstance *self)
{
  return g_str_equal (self->role, "primary");
}

static int
compare_instances (gconstpointer a, gconstpointer b)
{
  const AdminInstance *first = *(AdminInstance *const *) a, *second = *(AdminInstance *const *) b;

  if (is_primary (first) != is_primary (second))
    return is_primary (first) ? -1 : 1;
  return g_strcmp0 (cluster_object_get_name (first->node), cluster_object_get_name (second->node));
}

/* Returns: (element-type AdminInstance): primaries first, then by node name. Empty unless @object is or is in a clone.
 */
GPtrArray *
admin_clone_list_instances (ClusterObject *object)
{
  GPtrArray *instances = g_ptr_array_new_with_free_func (free_instance);
  ClusterClient *client = cluster_object_get_client (object);
  g_autoptr (GVariant) states = cluster_object_get_value (object, "InstanceStates");

  for (gsize i = 0; client != NULL && states != NULL && i < g_variant_n_children (states); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (states, i);
      const char *path;
      ClusterObject *node =
        g_variant_lookup (entry, "node", "&o", &path) ? cluster_client_get_object (client, path) : NULL;
      AdminInstance *instance;

      if (node == NULL)
        continue;
      instance = g_new0 (AdminInstance, 1);
      instance->node = g_object_ref (node);
      instance->state = dup_text (entry, "state");
      instance->role = dup_text (entry, "role");
      instance->reason = dup_text (entry, "reason");
      instance->has_score = g_variant_lookup (entry, "score", "i", &instance->score);
      g_ptr_array_add (instances, instance);
    }
  g_ptr_array_sort (instances, compare_instances);
  return instances;
}

const AdminInstance *
admin_clone_find_instance (GPtrArray *instances, ClusterNode *node)
{
  for (guint i = 0; i < instances->len; i++)
    if (((AdminInstance *) instances->pdata[i])->node == CLUSTER_OBJECT (node))
      return instances->pdata[i];
  return NULL;
}

/* Whether @node has an instance of @group that is not offline. */
gboolean
admin_clone_is_active_on (ClusterGroup *group, ClusterNode *node)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (CLUSTER_OBJECT (group));
  const AdminInstance *instance = admin_clone_find_instance (instances, node);

  return instance != NULL && !g_str_equal (instance->state, "offline");
}

gboolean
admin_clone_is_promotable (ClusterObject *object)
{
  return CLUSTER_IS_GROUP (object) && cluster_group_is_clone (CLUSTER_GROUP (object))
         && cluster_group_get_primary_count (CLUSTER_GROUP (object)) > 0;
}

/* Whether it makes sense to ask for a move of @group, or of its primary role, to @node. */
gboolean
admin_clone_is_destination (ClusterGroup *group, ClusterNode *node)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (CLUSTER_OBJECT (group));
  const AdminInstance *instance = admin_clone_find_instance (instances, node);

  if (cluster_group_is_clone (group) && !admin_clone_is_promotable (CLUSTER_OBJECT (group)))
    return FALSE;
  return cluster_group_get_owner (group) != node && (instance == NULL || !is_primary (instance));
}

/* Returns: (nullable): NULL if @role is empty */
const char *
admin_clone_get_role_word (const char *role)
{
  for (guint i = 0; i < G_N_ELEMENTS (roles); i++)
    if (g_str_equal (roles[i].role, role))
      return _ (roles[i].word);
  return NULL;
}

/* Returns: (nullable): the nodes where it runs, as in "oak (primary), ash, elm". NULL if @object has no instances. */
char *
admin_clone_dup_nodes (ClusterObject *object)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (object);
  GString *text;

  if (instances->len == 0)
    return NULL;
  text = g_string_new (NULL);
  for (guint i = 0; i < instances->len; i++)
    {
      const AdminInstance *instance = instances->pdata[i];
      const char *name = cluster_object_get_name (instance->node);

      if (!g_str_equal (instance->state, "online") && !g_str_equal (instance->state, "partial")
          && *instance->role == '\0')
        continue;
      g_string_append (text, text->len > 0 ? ", " : "");
      if (is_primary (instance))
        /* Translators: %s is the node that has the primary role of a clone */
        g_string_append_printf (text, _ ("%s (primary)"), name);
      else
        g_string_append (text, name);
    }
  return g_string_free (text, FALSE);
}
