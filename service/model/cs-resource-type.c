/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-path.h"
#include "cs-resource-type.h"

/**
 * cs_resource_type_new:
 * @name: its id
 * @table: made from cs_resource_type_specs
 *
 * Returns: (transfer full): a type that no module offers yet
 */
CsResourceType *
cs_resource_type_new (const char            *name,
                      const CsPropertyTable *table)
{
  CsResourceType *self = g_new0 (CsResourceType, 1);

  self->name = g_strdup (name);
  self->path = cs_path_build (CS_OBJECT_RESOURCE_TYPE, name);
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->resources = g_ptr_array_new ();
  cs_properties_init (&self->properties, table);
  return self;
}

static void
clear_specs (CsResourceType *self)
{
  for (ClusterPropertySpec *spec = self->specs; spec != NULL && spec->name != NULL; spec++)
    {
      g_free ((char *) spec->name);
      g_free ((char *) spec->type);
      g_free ((char *) spec->fallback);
      g_free ((char *) spec->choices);
      g_free ((char *) spec->unit);
      g_free ((char *) spec->description);
    }
  g_clear_pointer (&self->specs, g_free);
}

static void
clear_description (CsResourceType *self)
{
  g_clear_pointer (&self->display_name, g_free);
  g_clear_pointer (&self->description, g_free);
  g_clear_pointer (&self->module, g_free);
  g_clear_pointer (&self->version, g_free);
  g_clear_pointer (&self->class_name, g_free);
  g_clear_pointer (&self->run_as, g_free);
  self->looks_alive_poll_ms = self->is_alive_poll_ms = self->pending_timeout_ms = self->deadlock_timeout_ms = 0;
  g_clear_pointer (&self->problem, g_free);
  g_clear_pointer (&self->traits, g_hash_table_unref);
  clear_specs (self);
}

static void
read_traits (CsResourceType *self,
             GVariant       *description)
{
  g_autoptr(GVariantIter) iter = NULL;
  char *name, *text;

  if (!g_variant_lookup (description, "Traits", "a{ss}", &iter))
    return;
  self->traits = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  while (g_variant_iter_next (iter, "{ss}", &name, &text))
    g_hash_table_insert (self->traits, name, text);
}

/**
 * cs_resource_type_free:
 * @self: (transfer full): a type
 *
 * Frees @self.
 */
void
cs_resource_type_free (CsResourceType *self)
{
  clear_description (self);
  cs_properties_clear (&self->properties);
  g_hash_table_unref (self->private_properties);
  g_ptr_array_unref (self->resources);
  g_strfreev (self->owners);
  g_free (self->name);
  g_free (self->path);
  g_free (self);
}

/* Fills in @spec; FALSE when the row makes no sense: a module may say anything. */
static gboolean
read_spec (GVariant            *row,
           ClusterPropertySpec *spec)
{
  g_autoptr(GVariant) fallback = NULL;
  const char *name, *type, *choices, *unit;

  g_variant_get (row, "(&s&svxx&s&su&s)", &name, &type, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
  if (*name == '\0' || strchr (name, '/') != NULL || !g_variant_type_string_is_valid (type) || !g_variant_type_is_definite (G_VARIANT_TYPE (type)))
    return FALSE;
  g_variant_get (row, "(ssvxx&s&sus)", &spec->name, &spec->type, &fallback, &spec->min, &spec->max, &choices, &unit, &spec->flags, &spec->description);
  spec->fallback = g_variant_is_of_type (fallback, G_VARIANT_TYPE (spec->type)) ? g_variant_print (fallback, FALSE) : NULL;
  spec->choices = *choices != '\0' && g_str_equal (type, "s") ? g_strdup (choices) : NULL;
  spec->unit = *unit != '\0' ? g_strdup (unit) : NULL;
  return TRUE;
}

/**
 * cs_resource_type_describe:
 * @self: a type
 * @description: (nullable): what a monitor tells of it, see cs-resource-type.h; %NULL: no module offers it any more
 *
 * Takes over what the module says.
 */
void
cs_resource_type_describe (CsResourceType *self,
                           GVariant       *description)
{
  g_autoptr(GVariant) specs = NULL;
  guint count = 0;

  clear_description (self);
  self->is_available = description != NULL;
  self->can_probe = self->can_promote = self->can_migrate = self->migrates_by_default = FALSE;
  if (description == NULL)
    return;
  g_variant_lookup (description, "DisplayName", "s", &self->display_name);
  g_variant_lookup (description, "Description", "s", &self->description);
  g_variant_lookup (description, "Module", "s", &self->module);
  g_variant_lookup (description, "Version", "s", &self->version);
  g_variant_lookup (description, "Class", "s", &self->class_name);
  g_variant_lookup (description, "RunAs", "s", &self->run_as);
  g_variant_lookup (description, "Problem", "s", &self->problem);
  read_traits (self, description);
  self->is_available = self->problem == NULL;
  if (!self->is_available)
    return;
  g_variant_lookup (description, "CanProbe", "b", &self->can_probe);
  g_variant_lookup (description, "CanPromote", "b", &self->can_promote);
  g_variant_lookup (description, "CanMigrate", "b", &self->can_migrate);
  g_variant_lookup (description, "MigratesByDefault", "b", &self->migrates_by_default);
  g_variant_lookup (description, "LooksAlivePollIntervalMs", "u", &self->looks_alive_poll_ms);
  g_variant_lookup (description, "IsAlivePollIntervalMs", "u", &self->is_alive_poll_ms);
  g_variant_lookup (description, "PendingTimeoutMs", "u", &self->pending_timeout_ms);
  g_variant_lookup (description, "DeadlockTimeoutMs", "u", &self->deadlock_timeout_ms);
  specs = g_variant_lookup_value (description, "Properties", G_VARIANT_TYPE (CS_RESOURCE_TYPE_SPECS_TYPE));
  self->specs = g_new0 (ClusterPropertySpec, (specs != NULL ? g_variant_n_children (specs) : 0) + 1);
  for (gsize i = 0; specs != NULL && i < g_variant_n_children (specs); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (specs, i);

      if (read_spec (row, &self->specs[count]))
        count++;
    }
}

static GVariant *
spec_to_row (const ClusterPropertySpec *spec)
{
  static const char *const flag_names[] = { "required", "secret", "restart-needed", NULL, "settings" };
  g_autoptr(GVariant) fallback = spec->fallback != NULL ? g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL) : NULL;
  g_auto(GStrv) choices = g_strsplit (spec->choices != NULL ? spec->choices : "", "|", -1);
  GVariantBuilder row, flags;

  g_variant_builder_init (&flags, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < G_N_ELEMENTS (flag_names); i++)
    if ((spec->flags & (1u << i)) && flag_names[i] != NULL)
      g_variant_builder_add (&flags, "s", flag_names[i]);
  g_variant_builder_init (&row, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (&row, "{sv}", "name", g_variant_new_string (spec->name));
  g_variant_builder_add (&row, "{sv}", "type", g_variant_new_string (spec->type));
  if (fallback != NULL)
    g_variant_builder_add (&row, "{sv}", "default", fallback);
  g_variant_builder_add (&row, "{sv}", "minimum", g_variant_new_int64 (spec->min));
  g_variant_builder_add (&row, "{sv}", "maximum", g_variant_new_int64 (spec->max));
  g_variant_builder_add (&row, "{sv}", "choices", g_variant_new_strv ((const char *const *) choices, -1));
  g_variant_builder_add (&row, "{sv}", "unit", g_variant_new_string (spec->unit != NULL ? spec->unit : ""));
  g_variant_builder_add (&row, "{sv}", "flags", g_variant_builder_end (&flags));
  g_variant_builder_add (&row, "{sv}", "description", g_variant_new_string (spec->description));
  return g_variant_builder_end (&row);
}

/**
 * cs_resource_type_get_specs:
 * @self: a type
 *
 * Returns: (transfer floating): the declared table as ResourceType.Properties shows it, `aa{sv}`; no `default` where there is none
 */
GVariant *
cs_resource_type_get_specs (CsResourceType *self)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (ClusterPropertySpec *spec = self->specs; spec != NULL && spec->name != NULL; spec++)
    g_variant_builder_add_value (&builder, spec_to_row (spec));
  return g_variant_builder_end (&builder);
}

/**
 * cs_resource_type_find_spec:
 * @self: a type
 * @name: a private property
 *
 * Returns: (transfer none) (nullable): its entry in the declared table
 */
const ClusterPropertySpec *
cs_resource_type_find_spec (CsResourceType *self,
                            const char     *name)
{
  for (ClusterPropertySpec *spec = self->specs; spec != NULL && spec->name != NULL; spec++)
    if (g_str_equal (spec->name, name))
      return spec;
  return NULL;
}

/**
 * cs_resource_type_is_secret:
 * @self: (nullable): a type; %NULL: unknown, so that nothing can be told from it
 * @name: a private property
 *
 * Returns: whether its value must not be shown. Without the type's table every value is kept back
 */
gboolean
cs_resource_type_is_secret (CsResourceType *self,
                            const char     *name)
{
  const ClusterPropertySpec *spec;

  if (self == NULL || self->specs == NULL)
    return TRUE;
  spec = cs_resource_type_find_spec (self, name);
  return spec == NULL || (spec->flags & CLUSTER_PROPERTY_SECRET) != 0;
}
