/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-clone.h"
#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-clone.h"
#include "cs-dictionary.h"
#include "cs-mount-order.h"

/* The expression with names for ids: ids are for programs. */
static char *
expression_of_names (CsModel      *model,
                     CsExpression *expression)
{
  g_autoptr(CsExpression) named = cs_expression_new ();

  for (guint i = 0; i < expression->clauses->len; i++)
    {
      GPtrArray *ids = expression->clauses->pdata[i];
      GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

      for (guint j = 0; j < ids->len; j++)
        {
          CsResource *provider = cs_model_get_resource (model, ids->pdata[j]);

          g_ptr_array_add (names, g_strdup (provider != NULL ? cs_resource_get_name (provider) : ids->pdata[j]));
        }
      g_ptr_array_add (named->clauses, names);
    }
  return cs_expression_to_string (named);
}

static void
add_dependencies (CsBusTable *values,
                  CsModel    *model,
                  CsResource *resource)
{
  g_autoptr(CsExpression) declared = resource->expression != NULL ? cs_mount_order_dup_declared (resource) : NULL;
  g_autoptr(GPtrArray) ids = declared != NULL ? cs_expression_get_ids (declared) : g_ptr_array_new ();
  g_autoptr(GPtrArray) dependents = g_ptr_array_sized_new (resource->dependents->len);
  g_autofree char *text = declared != NULL ? expression_of_names (model, declared) : NULL;

  for (guint i = 0; i < resource->dependents->len; i++)
    if (cs_mount_order_is_declared (resource->dependents->pdata[i], resource))
      g_ptr_array_add (dependents, ((CsResource *) resource->dependents->pdata[i])->id);
  cs_bus_values_add_paths (values, "Dependencies", CS_OBJECT_RESOURCE, (const char *const *) ids->pdata, ids->len);
  cs_bus_values_add_string (values, "DependencyExpression", text);
  cs_bus_values_add_paths (values, "Dependents", CS_OBJECT_RESOURCE, (const char *const *) dependents->pdata, dependents->len);
}

static void
add_health_entry (GVariantBuilder  *entries,
                  CsModel          *model,
                  const CsResource *resource)
{
  CsNode *node;

  if ((resource->degradations == NULL && resource->figures == NULL && resource->check.state == CS_HEALTH_NONE) || resource->group == NULL)
    return;
  node = cs_model_get_node (model, cs_group_get_holder (resource->group));
  if (node == NULL)
    return;
  g_variant_builder_open (entries, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (entries, "node", g_variant_new_object_path (node->path));
  cs_dictionary_add (entries, "degradations", resource->degradations != NULL ? resource->degradations : g_variant_new ("a(sss)", NULL));
  cs_dictionary_add (entries, "figures", resource->figures != NULL ? resource->figures : g_variant_new ("a{sv}", NULL));
  if (resource->check.state != CS_HEALTH_NONE)
    {
      cs_dictionary_add (entries, "check", g_variant_new_string (cs_health_state_to_string (resource->check.state)));
      cs_dictionary_add (entries, "check-acts", g_variant_new_boolean (resource->check.acts));
      cs_dictionary_add (entries, "check-message", g_variant_new_string (resource->check.message));
    }
  g_variant_builder_close (entries);
}

static void
add_health (CsBusTable *values,
            CsModel    *model,
            CsResource *resource)
{
  GVariantBuilder entries;

  g_variant_builder_init (&entries, G_VARIANT_TYPE ("aa{sv}"));
  add_health_entry (&entries, model, resource);
  for (guint i = 0; i < resource->parts->len; i++)
    add_health_entry (&entries, model, resource->parts->pdata[i]);
  cs_bus_table_add (values, "Health", g_variant_builder_end (&entries));
}

/**
 * cs_bus_render_resource:
 * @values: a table that is being filled
 * @model: the model
 * @resource: a resource
 *
 * Adds the properties of org.cluster.Resource.
 */
void
cs_bus_render_resource (CsBusTable *values,
                        CsModel    *model,
                        CsResource *resource)
{
  g_autofree const char **owners = cs_properties_get_strv (&resource->properties, CS_RESOURCE_POSSIBLE_OWNERS);
  CsGroup *group = resource->group;

  cs_bus_values_add_string (values, "Id", resource->id);
  cs_bus_values_add_common (values, &resource->properties);
  cs_bus_values_add_private (values, &resource->properties, resource->private_properties, TRUE, resource->type);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (resource->revision));
  cs_bus_values_add_string (values, "State", cs_resource_state_to_string (resource->state));
  cs_bus_values_add_string (values, "StateDetail", resource->detail);
  cs_bus_values_add_reason (values, resource->why, resource->cannot_stop);
  cs_bus_values_add_path (values, "Group", CS_OBJECT_GROUP, group != NULL ? group->id : NULL);
  cs_bus_values_add_path (values, "OwnerNode", CS_OBJECT_NODE, group != NULL ? cs_group_get_shown_owner (group) : NULL);
  cs_bus_values_add_paths (values, "PossibleOwners", CS_OBJECT_NODE, owners, -1);
  cs_bus_table_add (values, "MonitorProcess", g_variant_new_uint32 (resource->monitor_process));
  cs_bus_values_add_times (values, "Failures", resource->failures);
  add_dependencies (values, model, resource);
  add_health (values, model, resource);
  cs_bus_clone_add_resource (values, model, resource);
}
