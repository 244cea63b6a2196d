/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-aim.h"
#include "admin-change.h"
#include "admin-editor-private.h"

/* The editor of an object that is still to be made: what is written is looked at by the service as if it were made now. */

/**
 * admin_editor_new_draft:
 * @connection: the connection to its cluster
 * @kind: `resource`, `group` or `alert`
 * @parent: its group; of a group the cluster
 * @type: (nullable): of a resource its type
 *
 * Returns: (transfer full): an editor for what it shall be
 */
AdminEditor *
admin_editor_new_draft (AdminConnection     *connection,
                        const char          *kind,
                        ClusterObject       *parent,
                        ClusterResourceType *type)
{
  AdminEditor *self = g_object_new (ADMIN_TYPE_EDITOR, NULL);
  g_autoptr(GVariant) declared = type != NULL ? cluster_object_get_value (CLUSTER_OBJECT (type), "Properties") : NULL;

  self->connection = g_object_ref (connection);
  self->parent = g_strdup (cluster_object_get_path (parent));
  self->type = type != NULL ? g_strdup (cluster_object_get_name (CLUSTER_OBJECT (type))) : NULL;
  self->form = admin_form_new_draft (kind, declared, type != NULL ? cluster_resource_type_get_display_name (type) : "");
  admin_editor_take_defaults (self, type);
  admin_editor_follow (self);
  return self;
}

/**
 * admin_editor_new_fence_draft:
 * @connection: the connection to its cluster
 * @agent: the name of a fence agent
 * @declared: its parameters, as DescribeFenceAgent lists them
 *
 * Returns: (transfer full): an editor for a new fence device
 */
AdminEditor *
admin_editor_new_fence_draft (AdminConnection *connection,
                              const char      *agent,
                              GVariant        *declared)
{
  AdminEditor *self = g_object_new (ADMIN_TYPE_EDITOR, NULL);

  self->connection = g_object_ref (connection);
  self->parent = g_strdup ("/org/cluster/Cluster");
  self->agent = g_strdup (agent);
  self->form = admin_form_new_draft ("fence", declared, "");
  admin_editor_follow (self);
  return self;
}

/**
 * admin_editor_set_parent:
 * @self: the editor of an object that is still to be made
 * @parent: another group for it
 */
void
admin_editor_set_parent (AdminEditor   *self,
                         ClusterObject *parent)
{
  g_free (self->parent);
  self->parent = g_strdup (cluster_object_get_path (parent));
  self->is_gone = FALSE;
  admin_editor_set_busy (self, self->is_busy);
}

static GVariant *
get_dictionary (GPtrArray  *changes,
                const char *method)
{
  for (guint i = 0; i < changes->len; i++)
    if (g_str_equal (((AdminChange *) changes->pdata[i])->method, method))
      return g_variant_get_child_value (((AdminChange *) changes->pdata[i])->arguments, 0);
  return g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
}

/*
 * admin_editor_build_creation:
 * @self: the editor of an object that is still to be made
 * @changes: (element-type AdminChange): what is written of it
 * @name: its name
 * @method: (out): the method of its parent that makes it
 *
 * Returns: (transfer floating): what the method is given
 */
GVariant *
admin_editor_build_creation (AdminEditor  *self,
                             GPtrArray    *changes,
                             const char   *name,
                             const char  **method)
{
  g_autoptr(GVariant) common = get_dictionary (changes, "SetProperties"), private = get_dictionary (changes, "SetPrivateProperties");

  if (self->agent != NULL)
    {
      g_auto(GVariantDict) all = G_VARIANT_DICT_INIT (common);

      *method = "CreateFenceDevice";
      if (g_variant_n_children (private) > 0)
        g_variant_dict_insert_value (&all, "PrivateProperties", private);
      return g_variant_new ("(ss@a{sv})", name, self->agent, g_variant_dict_end (&all));
    }
  *method = self->type != NULL ? "CreateResource" : g_str_equal (admin_form_get_kind (self->form), "alert") ? "CreateAlert" : "CreateGroup";
  return self->type != NULL ? g_variant_new ("(ss@a{sv}@a{sv})", name, self->type, common, private) : g_variant_new ("(s@a{sv})", name, common);
}

/* Returns: (transfer floating): the arguments of the method that creates the object */
GVariant *
admin_editor_get_arguments (AdminEditor *self)
{
  g_autoptr(GPtrArray) changes = admin_change_list (self->form, self->nodes, NULL);
  const char *method;

  return admin_editor_build_creation (self, changes, admin_form_get_name (self->form, 0), &method);
}

/**
 * admin_editor_get_creation:
 * @self: the editor of an object that is still to be made
 *
 * Returns: (transfer full): the commands that make it, one a line
 */
char *
admin_editor_get_creation (AdminEditor *self)
{
  ClusterObject *parent = admin_editor_find_object (self, self->parent);
  g_autofree char *group = g_strconcat ("--group=", parent != NULL ? cluster_object_get_name (parent) : "", NULL);
  g_autofree char *type = g_strconcat ("--type=", self->type, NULL);
  g_autofree char *agent = self->agent != NULL ? g_strconcat ("--agent=", self->agent, NULL) : NULL;
  const char *const options[] = { group, type, NULL }, *const others[] = { agent, NULL };

  return admin_aim_commands (self->client, admin_change_list_creation (self->form, self->nodes, self->type != NULL ? options : others));
}
