/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-process-private.h"
#include "cluster-resource-private.h"

/**
 * cluster_resource_new: (skip)
 * @host: the monitor's functions, valid as long as the resource
 * @host_data: the monitor's own object
 * @id: 16 hexadecimal digits
 * @name: name for people
 * @type_name: its type
 * @group_name: its group
 * @node_name: this node
 * @run_directory: where records of started processes are kept
 *
 * Returns: (transfer full): a resource without properties
 */
ClusterResource *
cluster_resource_new (const ClusterResourceHost *host,
                      gpointer                   host_data,
                      const char                *id,
                      const char                *name,
                      const char                *type_name,
                      const char                *group_name,
                      const char                *node_name,
                      const char                *run_directory)
{
  ClusterResource *resource = g_new0 (ClusterResource, 1);

  resource->host = host;
  resource->host_data = host_data;
  resource->id = g_strdup (id);
  resource->name = g_strdup (name);
  resource->type_name = g_strdup (type_name);
  resource->group_name = g_strdup (group_name);
  resource->node_name = g_strdup (node_name);
  resource->run_directory = g_strdup (run_directory);
  resource->properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  resource->cancellable = g_cancellable_new ();
  g_mutex_init (&resource->lock);
  return resource;
}

/* Every start needs the defaults, so each is parsed once and shared. Returns: (transfer full) (nullable): %NULL if it is invalid */
static GVariant *
dup_default (const ClusterPropertySpec *spec)
{
  static GMutex lock;
  static GHashTable *parsed; /* "TYPE TEXT" → GVariant */
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&lock);
  g_autofree char *key = g_strconcat (spec->type, " ", spec->fallback, NULL);
  GVariant *value;

  if (parsed == NULL)
    parsed = g_hash_table_new (g_str_hash, g_str_equal);
  value = g_hash_table_lookup (parsed, key);
  if (value != NULL)
    return g_variant_ref (value);
  value = g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL);
  if (value == NULL)
    return NULL;
  g_variant_get_data (value); /* serializing it later would free strings that another thread has borrowed */
  g_hash_table_insert (parsed, g_steal_pointer (&key), g_variant_ref (value));
  return value;
}

static void
add_defaults (GHashTable                *properties,
              const ClusterPropertySpec *specs)
{
  for (const ClusterPropertySpec *spec = specs; spec != NULL && spec->name != NULL; spec++)
    if (spec->fallback != NULL && !g_hash_table_contains (properties, spec->name))
      {
        GVariant *value = dup_default (spec);

        if (value != NULL)
          g_hash_table_insert (properties, g_strdup (spec->name), value);
      }
}

static gboolean
is_of_declared_type (const ClusterPropertySpec *specs,
                     const char                *name,
                     GVariant                  *value)
{
  for (const ClusterPropertySpec *spec = specs; spec != NULL && spec->name != NULL; spec++)
    if (g_str_equal (spec->name, name))
      return g_variant_is_of_type (value, G_VARIANT_TYPE (spec->type));
  return TRUE;
}

/**
 * cluster_resource_set_properties: (skip)
 * @resource: a resource
 * @specs: (nullable): the type's table, ended by an entry without a name
 * @values: (nullable): `a{sv}`; what is not in the table is kept as it is, a value of another type than the table's counts as unset
 *
 * Replaces all private properties; what is unset gets the table's default.
 */
void
cluster_resource_set_properties (ClusterResource           *resource,
                                 const ClusterPropertySpec *specs,
                                 GVariant                  *values)
{
  g_autoptr(GHashTable) properties = NULL;
  GHashTable *old;

  properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  if (values != NULL)
    {
      GVariantIter iter;
      const char *name;
      GVariant *value;

      g_variant_iter_init (&iter, values);
      while (g_variant_iter_next (&iter, "{&sv}", &name, &value))
        {
          g_autoptr(GVariant) owned = value;

          if (is_of_declared_type (specs, name, owned))
            g_hash_table_insert (properties, g_strdup (name), g_steal_pointer (&owned));
        }
    }
  add_defaults (properties, specs);

  g_mutex_lock (&resource->lock);
  old = resource->properties;
  resource->properties = g_steal_pointer (&properties);
  g_clear_pointer (&resource->stored, g_variant_unref);
  resource->stored = values != NULL ? g_variant_ref (values) : NULL;
  g_mutex_unlock (&resource->lock);
  g_hash_table_unref (old);
}

/* Whether a user has set the private property @name. Such a value applies even where the default makes an exception. */
gboolean
cluster_resource_is_set (ClusterResource *resource,
                         const char      *name)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&resource->lock);

  return resource->stored != NULL && g_variant_lookup (resource->stored, name, "*", NULL);
}

/**
 * cluster_resource_renew_cancellable: (skip)
 * @resource: a resource with no entry point running
 *
 * Gives it a fresh cancellable, for the next online or offline.
 */
void
cluster_resource_renew_cancellable (ClusterResource *resource)
{
  g_autoptr(GCancellable) old = NULL;

  g_mutex_lock (&resource->lock);
  old = g_steal_pointer (&resource->cancellable);
  resource->cancellable = g_cancellable_new ();
  g_mutex_unlock (&resource->lock);
}

/**
 * cluster_resource_take_remains: (skip)
 * @resource: a resource
 *
 * Returns: (transfer full) (nullable): what cluster_resource_signal_remains() has said since this was asked last
 */
char *
cluster_resource_take_remains (ClusterResource *resource)
{
  char *remains;

  g_mutex_lock (&resource->lock);
  remains = g_steal_pointer (&resource->remains);
  g_mutex_unlock (&resource->lock);
  return remains;
}

/**
 * cluster_resource_free: (skip)
 * @resource: (transfer full): a resource that was closed
 *
 * Frees @resource; not its instance, which is the module's.
 */
void
cluster_resource_free (ClusterResource *resource)
{
  cluster_process_forget (resource);
  g_free (resource->id);
  g_free (resource->reviewed_id);
  g_free (resource->name);
  g_free (resource->type_name);
  g_free (resource->group_name);
  g_strfreev (resource->mount_points);
  g_strfreev (resource->node_addresses);
  g_strfreev (resource->disks);
  g_strfreev (resource->brought_paths);
  g_free (resource->node_name);
  g_free (resource->run_directory);
  g_free (resource->remains);
  g_clear_pointer (&resource->stored, g_variant_unref);
  g_clear_pointer (&resource->clone, g_variant_unref);
  g_strfreev (resource->environment);
  g_hash_table_unref (resource->properties);
  g_object_unref (resource->cancellable);
  cluster_resource_clear_health (resource);
  g_mutex_clear (&resource->lock);
  g_free (resource);
}
