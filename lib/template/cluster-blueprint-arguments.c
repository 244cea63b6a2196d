/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-blueprint.h"
#include "cluster-expression.h"

/* Turns a blueprint into the arguments of Cluster.CreateApplication. */

static char *
build_expression (const ClusterBlueprint *self, const ClusterBlueprintResource *resource)
{
  g_autoptr (GPtrArray) clauses = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);

  for (guint i = 0; i < resource->needs->len; i++)
    {
      GArray *clause = resource->needs->pdata[i];
      GPtrArray *names = g_ptr_array_new ();

      for (guint j = 0; j < clause->len; j++)
        {
          const ClusterBlueprintResource *needed = self->resources->pdata[g_array_index (clause, guint, j)];

          g_ptr_array_add (names, needed->name);
        }
      g_ptr_array_add (clauses, names);
    }
  return cluster_expression_format (clauses);
}

/* @group: (nullable): NULL for the application's own group */
static GVariant *
list_resources (const ClusterBlueprint *self, const ClusterTemplateGroup *group)
{
  GVariantBuilder resources;

  g_variant_builder_init (&resources, G_VARIANT_TYPE ("a(sssa{sv}a{sv})"));
  for (guint i = 0; i < self->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = self->resources->pdata[i];
      g_autofree char *expression = build_expression (self, resource);

      if (resource->from->group == group)
        g_variant_builder_add (&resources, "(sss@a{sv}@a{sv})", resource->name, resource->from->type, expression,
                               resource->properties, resource->private_properties);
    }
  return g_variant_builder_end (&resources);
}

static GVariant *
list_dependents (const ClusterBlueprint *self)
{
  GVariantBuilder groups;

  g_variant_builder_init (&groups, G_VARIANT_TYPE ("a(ssa{sv}a(sssa{sv}a{sv}))"));
  for (guint i = 0; i < self->dependents->len; i++)
    {
      const ClusterBlueprintGroup *group = self->dependents->pdata[i];

      g_variant_builder_add (&groups, "(ss@a{sv}@a(sssa{sv}a{sv}))", group->name, group->from->dependency,
                             group->properties, list_resources (self, group->from));
    }
  return g_variant_builder_end (&groups);
}

/**
 * cluster_blueprint_to_arguments:
 * @self: a blueprint
 * @properties: (nullable): a{sv}: common properties of the group, which override the template's
 *
 * Returns: (transfer none): floating: what Cluster.CreateApplication takes, without the options
 */
GVariant *
cluster_blueprint_to_arguments (const ClusterBlueprint *self, GVariant *properties)
{
  g_autoptr (GVariant) given = properties != NULL ? g_variant_ref_sink (properties) : NULL;
  g_auto (GVariantDict) all = G_VARIANT_DICT_INIT (self->properties);

  for (gsize i = 0; given != NULL && i < g_variant_n_children (given); i++)
    {
      g_autoptr (GVariant) value = NULL;
      const char *name;

      g_variant_get_child (given, i, "{&sv}", &name, &value);
      g_variant_dict_insert_value (&all, name, value);
    }
  if (self->dependents->len > 0)
    g_variant_dict_insert_value (&all, "Dependents", list_dependents (self));
  return g_variant_new ("(s@a{sv}@a(sssa{sv}a{sv}))", self->name, g_variant_dict_end (&all),
                        list_resources (self, NULL));
}
