/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-hosted-private.h"

static guint
get_number (GVariantDict *config, const char *key, guint of_type, guint fallback)
{
  guint number = 0;

  g_variant_dict_lookup (config, key, "u", &number);
  if (number == 0)
    number = of_type;
  return number != 0 ? number : fallback;
}

/* A module finds what it has started by its properties: with a new MountPoint it would leave the old one mounted. */
static GVariant *
keep_started_properties (CsHosted *self, GVariant *wanted)
{
  const ClusterPropertySpec *specs = self->instance.table->properties;
  GVariantDict dict;

  if (wanted != NULL && (self->config.started == NULL || g_variant_equal (self->config.started, wanted)))
    return g_variant_ref (wanted);
  g_variant_dict_init (&dict, wanted);
  for (const ClusterPropertySpec *spec = specs; self->config.started != NULL && spec != NULL && spec->name != NULL;
       spec++)
    if ((spec->flags & CLUSTER_PROPERTY_RESTART) != 0)
      {
        g_autoptr (GVariant) value = g_variant_lookup_value (self->config.started, spec->name, NULL);

        if (value != NULL)
          g_variant_dict_insert_value (&dict, spec->name, value);
        else
          g_variant_dict_remove (&dict, spec->name);
      }
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

static void
apply_properties (CsHosted *self, GVariant *wanted)
{
  g_autoptr (GVariant) values = keep_started_properties (self, wanted), resolved = NULL;

  cs_hosted_secrets_take_config (self->secrets, self->config.values, cs_hosted_is_stopped (self));
  resolved = cs_hosted_secrets_resolve (self->secrets, values);
  cluster_resource_set_properties (self->instance.resource, self->instance.table->properties, resolved);
}

/**
 * cs_hosted_get_text:
 * @config: (nullable): a configuration
 * @key: one of its texts
 *
 * Returns: (transfer none): the text, empty when there is none
 */
const char *
cs_hosted_get_text (GVariant *config, const char *key)
{
  const char *text = "";

  if (config != NULL)
    g_variant_lookup (config, key, "&s", &text);
  return text;
}

/* @config: (nullable) */
void
cs_hosted_set_config (CsHosted *self, GVariant *config)
{
  if (config == NULL)
    return;
  g_variant_ref_sink (config);
  g_clear_pointer (&self->config.values, g_variant_unref);
  self->config.values = config;
}

/* The configuration is that of a start. Its properties that need a restart hold until the next start. */
void
cs_hosted_note_start_config (CsHosted *self)
{
  g_clear_pointer (&self->instance.resource->mount_points, g_strfreev);
  g_variant_lookup (self->config.values, "GroupMounts", "^as", &self->instance.resource->mount_points);
  g_clear_pointer (&self->config.started, g_variant_unref);
  self->config.started = g_variant_lookup_value (self->config.values, "Started", G_VARIANT_TYPE_VARDICT);
  g_atomic_int_set (&self->instance.resource->was_started, self->config.started != NULL);
  if (self->config.started == NULL)
    self->config.started = g_variant_lookup_value (self->config.values, "Private", G_VARIANT_TYPE_VARDICT);
}

/* Takes the intervals and limits from the configuration, and shows its properties to the module. */
void
cs_hosted_read_config (CsHosted *self)
{
  const ClusterResourceTable *table = self->instance.table;
  ClusterResource *resource = self->instance.resource;
  g_auto (GVariantDict) config =
    G_VARIANT_DICT_INIT (self->config.values); /* a lookup in the variant would decode every entry again */
  g_autoptr (GVariant) private_values = g_variant_dict_lookup_value (&config, "Private", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) clone = g_variant_dict_lookup_value (&config, "Clone", G_VARIANT_TYPE_VARDICT);
  gboolean was_maintained = self->config.is_maintained;
  gboolean is_maintained = FALSE;

  self->config.is_server = g_variant_dict_contains (&config, "ServedPaths");
  g_variant_dict_lookup (&config, "Maintenance", "b", &is_maintained);
  cluster_resource_set_clone (resource, clone);
  cs_checkpoints_configure (self->instance.checkpoints, self->config.values);
  self->config.is_maintained = is_maintained;
  if (is_maintained || was_maintained)
    g_atomic_int_set (&self->instance.resource->maintained_until_s,
                      is_maintained ? G_MAXINT : (int) (g_get_monotonic_time () / G_USEC_PER_SEC) + 1);
  self->config.pending_timeout_ms = get_number (&config, "PendingTimeoutMs", table->pending_timeout_ms, 180000);
  self->config.deadlock_timeout_ms = get_number (&config, "DeadlockTimeoutMs", table->deadlock_timeout_ms, 300000);
  self->config.looks_alive_ms = get_number (&config, "LooksAlivePollIntervalMs", table->looks_alive_poll_ms, 5000);
  self->config.is_alive_ms = get_number (&config, "IsAlivePollIntervalMs", table->is_alive_poll_ms, 60000);
  apply_properties (self, private_values);
  g_mutex_lock (&resource->lock);
  resource->pending_timeout_ms = self->config.pending_timeout_ms;
  g_clear_pointer (&resource->brought_paths, g_strfreev);
  g_variant_dict_lookup (&config, "BroughtPaths", "^as", &resource->brought_paths);
  g_mutex_unlock (&resource->lock);
}

/* Returns: (nullable): the name of a required property that is not set */
const char *
cs_hosted_find_missing_property (CsHosted *self)
{
  for (const ClusterPropertySpec *spec = self->instance.table->properties; spec != NULL && spec->name != NULL; spec++)
    {
      g_autoptr (GVariant) value = cluster_resource_get_property (self->instance.resource, spec->name);

      if ((spec->flags & CLUSTER_PROPERTY_REQUIRED) == 0)
        continue;
      if (value == NULL
          || (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && g_variant_get_string (value, NULL)[0] == '\0'))
        return spec->name;
    }
  return NULL;
}

void
cs_hosted_clear_config (CsHosted *self)
{
  g_clear_pointer (&self->config.values, g_variant_unref);
  g_clear_pointer (&self->config.started, g_variant_unref);
}
