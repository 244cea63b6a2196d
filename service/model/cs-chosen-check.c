/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-chosen-check.h"

/* The health check that the cluster has chosen is stored beside the configuration, so that no export, file or undo sees
 * it. In the model, its values stand in for the properties that the user has not set. */

/* Returns an empty string if there is none. */
static const char *
get_check_command (const CsResource *resource)
{
  GVariant *value = g_hash_table_lookup (resource->private_properties, "CheckCommand");
  const char *command =
    value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : "";

  return command + strspn (command, " \t\n");
}

/* Returns a floating value, or NULL if @text does not fit @spec. */
static GVariant *
parse_value (const ClusterPropertySpec *spec, const char *text)
{
  guint64 number;

  if (g_str_equal (spec->type, "s"))
    return g_variant_new_string (text);
  if (!g_ascii_string_to_unsigned (text, 10, (guint64) spec->min, (guint64) spec->max, &number, NULL))
    return NULL;
  return g_variant_new_uint32 ((guint32) number);
}

static gboolean
is_unset (const CsProperties *properties, guint property)
{
  GVariant *value = properties->values[property];

  return value == NULL
         || (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && *g_variant_get_string (value, NULL) == '\0');
}

static void
replace (CsProperties *properties, guint property, GVariant *value)
{
  g_clear_pointer (&properties->values[property], g_variant_unref);
  properties->values[property] = value != NULL ? g_variant_ref_sink (value) : NULL;
}

/* The properties of @resource have just been loaded. Afterwards, ChosenCheck lists only the values that apply. */
void
cs_chosen_check_apply (CsResource *resource)
{
  static const guint parts[] = { CS_RESOURCE_HEALTH_CHECK, CS_RESOURCE_HEALTH_CHECK_INTERVAL,
                                 CS_RESOURCE_HEALTH_CHECK_MISSES, CS_RESOURCE_OUTSIDE_CHECK };
  GVariantBuilder used = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  CsProperties *properties = &resource->properties;
  g_autoptr (GVariant) chosen = g_steal_pointer (&properties->values[CS_RESOURCE_CHOSEN_CHECK]);

  if (chosen == NULL || !cs_chosen_check_is_wanted (resource))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      const ClusterPropertySpec *spec = &properties->specs[parts[i]];
      GVariant *value;
      const char *text;

      if (!is_unset (properties, parts[i]) || !g_variant_lookup (chosen, spec->name, "&s", &text)
          || (value = parse_value (spec, text)) == NULL)
        continue;
      replace (properties, parts[i], value);
      g_variant_builder_add (&used, "{ss}", spec->name, text);
    }
  replace (properties, CS_RESOURCE_CHOSEN_CHECK, g_variant_builder_end (&used));
}

/* Whether the HealthCheck of @resource is the cluster's choice. */
gboolean
cs_chosen_check_is_used (const CsResource *resource)
{
  return resource->properties.values[CS_RESOURCE_CHOSEN_CHECK] != NULL;
}

/* Whether the user has left the check to the cluster. A check that nobody asked for must never fence a node. */
gboolean
cs_chosen_check_is_wanted (const CsResource *resource)
{
  return cs_chosen_check_is_used (resource)
         || (is_unset (&resource->properties, CS_RESOURCE_HEALTH_CHECK) && *get_check_command (resource) == '\0'
             && !cs_properties_get_boolean (&resource->properties, CS_RESOURCE_FENCE_ON_FAILURE));
}

/* Whether the property HealthCheck has a URL or a command. Otherwise a module's CheckCommand takes its place. */
gboolean
cs_resource_has_common_check (const CsResource *resource)
{
  const char *check = cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK);

  return *check != '\0' && !g_str_equal (check, CS_HEALTH_CHECK_NONE);
}

/* Returns the URL or command, or an empty string if there is none. */
const char *
cs_resource_get_health_check (const CsResource *resource)
{
  return cs_resource_has_common_check (resource)
           ? cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK)
           : get_check_command (resource);
}

/* Whether HealthCheckAction is `recover`, which `auto` means for a CheckCommand. */
gboolean
cs_resource_check_demands_recovery (const CsResource *resource)
{
  const char *action = cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK_ACTION);

  if (g_str_equal (action, "auto"))
    return !cs_resource_has_common_check (resource) && *get_check_command (resource) != '\0';
  return g_str_equal (action, "recover");
}
