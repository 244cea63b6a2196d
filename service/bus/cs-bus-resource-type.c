/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-bus-render.h"
#include "cs-bus-values.h"

/* What the administrator set, else what the module says. */
static void
add_number (CsBusTable     *values,
            CsResourceType *type,
            guint           property,
            guint           of_module)
{
  guint own = cs_properties_get_uint (&type->properties, property);

  cs_bus_table_add (values, type->properties.specs[property].name, g_variant_new_uint32 (own != 0 ? own : of_module));
}

static void
add_text (CsBusTable     *values,
          CsResourceType *type,
          guint           property,
          const char     *of_module)
{
  const char *own = cs_properties_get_string (&type->properties, property);

  cs_bus_values_add_string (values, type->properties.specs[property].name, own[0] != '\0' ? own : of_module);
}

static void
add_traits (CsBusTable     *values,
            CsResourceType *type)
{
  g_autoptr(GList) names = type->traits != NULL ? g_list_sort (g_hash_table_get_keys (type->traits), (GCompareFunc) g_strcmp0) : NULL;
  GVariantBuilder traits;

  g_variant_builder_init (&traits, G_VARIANT_TYPE ("a{ss}"));
  for (GList *at = names; at != NULL; at = at->next)
    g_variant_builder_add (&traits, "{ss}", at->data, g_hash_table_lookup (type->traits, at->data));
  cs_bus_table_add (values, "Traits", g_variant_builder_end (&traits));
}

/*
 * This runs whenever a resource is created or deleted. A GVariant for each of thousands of paths would cost more than the rest of that call, so the
 * array is written in serialized form: the strings, then the end of each as a little-endian number that is just wide enough for the whole.
 */
static void
add_resources (CsBusTable     *values,
               CsResourceType *type)
{
  gsize count = type->resources->len, width = 1;
  g_autofree guint32 *ends = g_new (guint32, count);
  GString *data = g_string_new (NULL);
  g_autoptr(GBytes) bytes = NULL;

  for (gsize i = 0; i < count; i++)
    {
      const char *path = ((CsResource *) type->resources->pdata[i])->path;

      g_string_append_len (data, path, (gssize) strlen (path) + 1);
      ends[i] = GUINT32_TO_LE ((guint32) data->len);
    }
  while (width < sizeof *ends && (data->len + count * width) >> (8 * width) != 0)
    width *= 2;
  for (gsize i = 0; i < count; i++)
    g_string_append_len (data, (const char *) &ends[i], (gssize) width);
  bytes = g_string_free_to_bytes (data);
  cs_bus_table_add (values, "Resources", g_variant_new_from_bytes (G_VARIANT_TYPE_OBJECT_PATH_ARRAY, bytes, TRUE));
}

/**
 * cs_bus_render_resource_type:
 * @values: a table that is being filled
 * @model: the model
 * @type: a resource type
 *
 * Adds the properties of org.cluster.ResourceType.
 */
void
cs_bus_render_resource_type (CsBusTable     *values,
                             CsModel        *model,
                             CsResourceType *type)
{
  const char *local_node = cs_model_get_local_node_id (model);

  cs_bus_values_add_string (values, "Name", type->name);
  add_text (values, type, CS_RESOURCE_TYPE_DISPLAY_NAME, type->display_name);
  add_text (values, type, CS_RESOURCE_TYPE_DESCRIPTION, type->description);
  add_text (values, type, CS_RESOURCE_TYPE_MODULE, type->module);
  cs_bus_values_add_string (values, "Version", type->version);
  cs_bus_values_add_string (values, "Class", type->class_name);
  cs_bus_values_add_string (values, "RunAs", type->run_as);
  cs_bus_values_add_string (values, "Problem", type->problem);
  cs_bus_values_add_private (values, &type->properties, type->private_properties, FALSE, NULL);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (type->revision));
  cs_bus_table_add (values, "Properties", cs_resource_type_get_specs (type));
  cs_bus_table_add (values, "AdminExtensions", cs_properties_get (&type->properties, CS_RESOURCE_TYPE_ADMIN_EXTENSIONS));
  add_number (values, type, CS_RESOURCE_TYPE_LOOKS_ALIVE_POLL, type->looks_alive_poll_ms);
  add_number (values, type, CS_RESOURCE_TYPE_IS_ALIVE_POLL, type->is_alive_poll_ms);
  add_number (values, type, CS_RESOURCE_TYPE_PENDING_TIMEOUT, type->pending_timeout_ms);
  add_number (values, type, CS_RESOURCE_TYPE_DEADLOCK_TIMEOUT, type->deadlock_timeout_ms);
  if (type->owners != NULL)
    cs_bus_values_add_paths (values, "PossibleOwners", CS_OBJECT_NODE, (const char *const *) type->owners, -1);
  else
    cs_bus_values_add_paths (values, "PossibleOwners", CS_OBJECT_NODE, &local_node, type->is_available ? 1 : 0);
  add_traits (values, type);
  add_resources (values, type);
}
