/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-checkpoint.h"
#include "cs-clone-config.h"
#include "cs-clone.h"
#include "cs-dictionary.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-freeze-promise.h"
#include "cs-freeze-state.h"
#include "cs-health-check.h"
#include "cs-instances.h"
#include "cs-last-online.h"
#include "cs-learned.h"
#include "cs-ledger.h"
#include "cs-level.h"
#include "cs-local-data.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-mount-order.h"
#include "cs-probe-state.h"
#include "cs-provider-paths.h"
#include "cs-recovery-state.h"
#include "cs-resource-config.h"
#include "cs-run.h"
#include "cs-secret.h"
#include "cs-traits.h"
#include "cs-unfenced.h"
#include "cs-volumes.h"

/* The configuration that a resource monitor gets with an order. */

/* Whether a checkpoint of @resource has a good version that differs from its current one. */
gboolean
cs_resource_config_has_fallback (CsEngine *self, CsResource *resource)
{
  g_autofree const char **paths = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);

  if (!cs_properties_get_boolean (&resource->properties, CS_RESOURCE_CHECKPOINT_FALLBACK))
    return FALSE;
  for (guint i = 0; paths[i] != NULL; i++)
    {
      g_autofree char *folder =
        cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, cs_resource_get_definition (resource)->id, paths[i]);
      g_autofree char *key = g_strconcat (folder, "/head", NULL);
      GVariant *head = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
      g_autoptr (GVariant) current = NULL, good = NULL;

      if (head == NULL || !g_variant_is_of_type (head, G_VARIANT_TYPE (CS_CHECKPOINT_HEAD_TYPE)))
        continue;
      g_variant_get (head, "(ts@as@asb)", NULL, NULL, &current, &good, NULL);
      if (g_variant_n_children (good) > 0 && !g_variant_equal (good, current))
        return TRUE;
    }
  return FALSE;
}

static GVariant *
list_mount_points (CsGroup *group)
{
  GVariantBuilder paths = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      g_autofree char *path = cs_mount_order_dup_path (group->resources->pdata[i]);
      g_auto (GStrv) directories = cs_volume_dup_directories (group->resources->pdata[i]);

      for (guint j = 0; directories[j] != NULL; j++)
        g_variant_builder_add (&paths, "s", directories[j]);
      if (path != NULL)
        g_variant_builder_add (&paths, "s", path);
    }
  return g_variant_builder_end (&paths);
}

/* The mount points and addresses that arrive with the group. A configuration test may fail without them. */
static void
add_group_places (CsGroup *group, GVariantBuilder *config)
{
  GVariantBuilder addresses = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      GVariant *address = g_hash_table_lookup (resource->private_properties, "Address");

      if (address != NULL && g_variant_is_of_type (address, G_VARIANT_TYPE_STRING))
        g_variant_builder_add_value (&addresses, address);
    }
  cs_dictionary_add (config, "MountPoints", list_mount_points (group));
  cs_dictionary_add (config, "GroupAddresses", g_variant_builder_end (&addresses));
}

/* Returns whether reviews inspect @resource. */
static gboolean
add_inspection (CsEngine *self, CsResource *resource, GVariantBuilder *config)
{
  const char *unit = cs_resource_get_trait_value (resource, CS_TRAIT_UNIT);
  CsGroup *group = cs_resource_get_definition (resource)->group;

  if (!cs_local_data_is_inspected (self, resource))
    return FALSE;
  cs_dictionary_add (config, "InspectedUnit", g_variant_new_string (unit != NULL ? unit : ""));
  if (cs_local_data_may_move (self, group) || (group != NULL && cs_group_has_volume (group)))
    cs_dictionary_add (config, "MayMove", g_variant_new_boolean (TRUE));
  return TRUE;
}

/* Adds what must be the same on all nodes. Most resources declare nothing. */
static void
add_declarations (CsEngine *self, CsResource *resource, GVariantBuilder *config)
{
  static const struct
  {
    const char *key;
    guint property;
  } lists[] = {
    { "ConfigurationPaths", CS_RESOURCE_CONFIGURATION_PATHS },
    { "Packages", CS_RESOURCE_PACKAGES },
    { "Users", CS_RESOURCE_USERS },
    { "AcceptedDifferences", CS_RESOURCE_ACCEPTED_DIFFERENCES },
  };
  const char *test = cs_properties_get_string (&resource->properties, CS_RESOURCE_CONFIGURATION_TEST);

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    if (g_variant_n_children (cs_properties_get (&resource->properties, lists[i].property)) > 0)
      cs_dictionary_add (config, lists[i].key, cs_properties_get (&resource->properties, lists[i].property));
  /* With this, storage takes over directories that an older node would not mount. */
  if (cs_resource_has_trait (resource, CS_TRAIT_MOUNTS) && cs_level_is_reached (self->model, CS_LEVEL_7))
    cs_dictionary_add (config, "GroupMounts", list_mount_points (cs_resource_get_definition (resource)->group));
  if (*test != '\0')
    cs_dictionary_add (config, "ConfigurationTest", g_variant_new_string (test));
  if (add_inspection (self, resource, config) || *test != '\0'
      || g_variant_n_children (cs_properties_get (&resource->properties, CS_RESOURCE_CONFIGURATION_PATHS)) > 0)
    {
      cs_dictionary_add (config, "CheckpointPaths", cs_properties_get (&resource->properties, CS_RESOURCE_CHECKPOINTS));
      add_group_places (cs_resource_get_definition (resource)->group, config);
      if (cs_learned_get (self, resource) != NULL)
        cs_dictionary_add (config, "Learned", cs_learned_get (self, resource));
    }
}

/* The monitors of release 0.5 need both keys, in this form. */
static void
add_checkpoints (CsResource *resource, GVariantBuilder *config)
{
  g_autofree const char **paths = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);
  GVariantBuilder given = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_GIVEN_TYPE));

  for (guint i = 0; paths[i] != NULL; i++)
    g_variant_builder_add (&given, "(stb" CS_CHECKPOINT_FILES_TYPE ")", paths[i], (guint64) 0, FALSE, NULL);
  cs_dictionary_add (config, "Checkpoints", g_variant_builder_end (&given));
  cs_dictionary_add (config, "CheckpointVersions", g_variant_new_boolean (TRUE));
}

static void
add_instance (CsEngine *self, CsResource *resource, GVariantBuilder *config)
{
  cs_dictionary_add (config, "Clone", cs_clone_config_new (self, resource, NULL));
  if (cs_freeze_is_ordered (self, resource))
    cs_dictionary_add (config, "Frozen", g_variant_new_boolean (TRUE));
  if (cs_doubt_accepts_role (self, resource))
    cs_dictionary_add (config, "AcceptRole", g_variant_new_boolean (TRUE));
}

static void
add_brought_paths (CsEngine *self, CsResource *resource, GVariantBuilder *config)
{
  g_auto (GStrv) paths = cs_provider_paths_list_storage (self, cs_resource_get_definition (resource));

  if (paths[0] != NULL)
    cs_dictionary_add (config, "BroughtPaths", g_variant_new_strv ((const char *const *) paths, -1));
}

GVariant *
cs_resource_config_new (CsEngine *self, CsResource *resource, gboolean is_start)
{
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  g_autoptr (GPtrArray) secrets = cs_secret_list (resource);
  GVariantBuilder config, private_properties;
  GHashTableIter iter;
  gpointer name, value;

  g_variant_builder_init (&private_properties, G_VARIANT_TYPE_VARDICT);
  g_hash_table_iter_init (&iter, resource->private_properties);
  while (g_hash_table_iter_next (&iter, &name, &value))
    cs_dictionary_add (&private_properties, name, value);
  g_variant_builder_init (&config, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (&config, "Name", g_variant_new_string (cs_resource_get_name (resource)));
  cs_dictionary_add (&config, "Type", g_variant_new_string (cs_resource_get_type_name (resource)));
  cs_dictionary_add (&config, "Group",
                     g_variant_new_string (resource->group != NULL ? cs_group_get_name (resource->group) : ""));
  cs_dictionary_add (&config, "Node", g_variant_new_string (node != NULL ? cs_node_get_name (node) : ""));
  cs_dictionary_add (
    &config, "SeparateMonitor",
    g_variant_new_boolean (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_SEPARATE_MONITOR)));
  cs_dictionary_add (&config, "PendingTimeoutMs",
                     g_variant_new_uint32 (cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT)));
  cs_dictionary_add (&config, "DeadlockTimeoutMs",
                     g_variant_new_uint32 (cs_resource_get_effective (resource, CS_RESOURCE_DEADLOCK_TIMEOUT)));
  cs_dictionary_add (&config, "LooksAlivePollIntervalMs",
                     g_variant_new_uint32 (cs_resource_get_effective (resource, CS_RESOURCE_LOOKS_ALIVE_POLL)));
  cs_dictionary_add (&config, "IsAlivePollIntervalMs",
                     g_variant_new_uint32 (cs_resource_get_effective (resource, CS_RESOURCE_IS_ALIVE_POLL)));
  cs_dictionary_add (
    &config, "Maintenance",
    g_variant_new_boolean (cs_resource_is_maintained (resource) || cs_doubt_awaits_check (self, resource)));
  if (g_variant_n_children (cs_properties_get (&resource->properties, CS_RESOURCE_CHECKPOINTS)) > 0)
    add_checkpoints (resource, &config);
  if (cs_engine_resource_run (resource)->remains == CS_REMAINS_CONFIRMED)
    cs_dictionary_add (&config, "Confirmed", g_variant_new_boolean (TRUE));
  if (is_start && resource->group != NULL)
    cs_dictionary_add (&config, "Priority",
                       g_variant_new_uint32 (cs_ledger_get_priority (self->model, resource->group)));
  if (is_start && cs_last_online_is_recent (self, resource))
    cs_dictionary_add (&config, "RecentlyOnline", g_variant_new_boolean (TRUE));
  if (is_start && resource->group != NULL && cs_unfenced_may_overlap (self, resource))
    cs_dictionary_add (&config, "MayOverlap", g_variant_new_boolean (TRUE));
  if (cs_instances_is_local (self, resource))
    add_instance (self, resource, &config);
  if (resource->group != NULL && resource->group->clone != NULL
      && cs_freeze_is_server (cs_resource_get_definition (resource)))
    cs_dictionary_add (&config, "ServedPaths", list_mount_points (resource->group->clone));
  if (cs_resource_has_trait (resource, CS_TRAIT_HAS_DEFINITION))
    add_brought_paths (self, resource, &config);
  add_declarations (self, resource, &config);
  cs_dictionary_add (&config, "AwaitCheck", g_variant_new_boolean (!cs_recovery_lets_run (resource)));
  cs_dictionary_add (&config, "Diagnose", g_variant_new_boolean (TRUE)); /* for the monitors of release 0.5 */
  cs_health_check_add_config (self, resource, &config);
  cs_probes_add_config (self, resource, &config);
  cs_migration_add_config (self, resource, is_start, &config);
  if (secrets->len > 0)
    cs_dictionary_add (&config, "Secrets", g_variant_new_strv ((const char *const *) secrets->pdata, secrets->len));
  cs_dictionary_add (&config, "Private", g_variant_builder_end (&private_properties));
  return g_variant_builder_end (&config);
}
