/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-comparison.h"
#include "cluster-snapshot-kind.h"
#include "cluster-translate.h"

/* Another object's property says the same the other way round, or it is a number that is another one each time it is looked at. */
static const char *const silent[] = {
  "Dependents", "Epoch", "Groups", "Health", "Interfaces", "LatencyUs", "MonitorProcess", "Problems", "ReasonParts", "Resources", "Revision", NULL,
};

static void
value_change_free (gpointer data)
{
  ClusterValueChange *self = data;

  g_free (self->name);
  g_clear_pointer (&self->before, g_variant_unref);
  g_clear_pointer (&self->after, g_variant_unref);
  g_free (self);
}

static void
object_change_free (gpointer data)
{
  ClusterObjectChange *self = data;

  g_free (self->path);
  g_free (self->interface);
  g_ptr_array_unref (self->values);
  g_free (self);
}

static ClusterObjectChange *
object_change_new (const char *path,
                   const char *interface)
{
  ClusterObjectChange *self = g_new0 (ClusterObjectChange, 1);

  self->path = g_strdup (path);
  self->interface = g_strdup (interface);
  self->values = g_ptr_array_new_with_free_func (value_change_free);
  return self;
}

/* ---- values ---- */

static void
add_value (ClusterObjectChange *self,
           const char          *name,
           gboolean             is_private,
           GVariant            *before,
           GVariant            *after)
{
  ClusterValueChange *change;

  if (before == after || (before != NULL && after != NULL && g_variant_equal (before, after)))
    return;
  change = g_new0 (ClusterValueChange, 1);
  change->name = g_strdup (name);
  change->is_private = is_private;
  change->before = before != NULL ? g_variant_ref (before) : NULL;
  change->after = after != NULL ? g_variant_ref (after) : NULL;
  g_ptr_array_add (self->values, change);
}

/* The value of @name in @properties, which usually has it at the same place as the other one. */
static GVariant *
look_up (GVariant   *properties,
         const char *name,
         gsize       place)
{
  if (place < g_variant_n_children (properties))
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (properties, place), key = g_variant_get_child_value (entry, 0);

      if (g_str_equal (g_variant_get_string (key, NULL), name))
        {
          g_autoptr(GVariant) boxed = g_variant_get_child_value (entry, 1);

          return g_variant_get_variant (boxed);
        }
    }
  return g_variant_lookup_value (properties, name, NULL);
}

/* Each private property is one of its own, and may have come or gone. */
static void
compare_private (ClusterObjectChange *self,
                 GVariant            *before,
                 GVariant            *after)
{
  for (gsize i = 0; i < g_variant_n_children (after); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (after, i), key = g_variant_get_child_value (entry, 0);
      const char *name = g_variant_get_string (key, NULL);
      g_autoptr(GVariant) old = look_up (before, name, i), new = look_up (after, name, i);

      add_value (self, name, TRUE, old, new);
    }
  for (gsize i = 0; i < g_variant_n_children (before); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (before, i), key = g_variant_get_child_value (entry, 0);
      const char *name = g_variant_get_string (key, NULL);
      g_autoptr(GVariant) old = look_up (before, name, i), new = look_up (after, name, i);

      if (new == NULL)
        add_value (self, name, TRUE, old, NULL);
    }
}

/* What one side cannot know is no difference: of the past, much is not kept. */
static void
compare_properties (ClusterObjectChange *self,
                    GVariant            *before,
                    GVariant            *after)
{
  for (gsize i = 0; i < g_variant_n_children (after); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (after, i), key = g_variant_get_child_value (entry, 0);
      const char *name = g_variant_get_string (key, NULL);
      g_autoptr(GVariant) old = g_strv_contains (silent, name) ? NULL : look_up (before, name, i);
      g_autoptr(GVariant) new = old != NULL ? look_up (after, name, i) : NULL;

      if (old == NULL)
        continue;
      if (g_str_equal (name, "PrivateProperties") && g_variant_is_of_type (old, G_VARIANT_TYPE_VARDICT) && g_variant_is_of_type (new, G_VARIANT_TYPE_VARDICT))
        compare_private (self, old, new);
      else
        add_value (self, name, FALSE, old, new);
    }
}

/* ---- objects ---- */

static GHashTable *
index_objects (GVariant *objects)
{
  GHashTable *index = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);

  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (objects, i), path = g_variant_get_child_value (entry, 0);

      g_hash_table_insert (index, g_variant_dup_string (path, NULL), g_variant_get_child_value (entry, 1));
    }
  return index;
}

/* Looks at each object of @objects; those that @others, by path, do not have are new or, the other way round, gone. */
static void
compare_objects (GPtrArray  *changes,
                 GVariant   *objects,
                 GHashTable *others,
                 gboolean    is_back)
{
  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (objects, i), path = g_variant_get_child_value (entry, 0);
      g_autoptr(GVariant) interfaces = g_variant_get_child_value (entry, 1);
      GVariant *other = g_hash_table_lookup (others, g_variant_get_string (path, NULL));

      for (gsize j = 0; j < g_variant_n_children (interfaces); j++)
        {
          g_autoptr(GVariant) pair = g_variant_get_child_value (interfaces, j), key = g_variant_get_child_value (pair, 0);
          const char *interface = g_variant_get_string (key, NULL);
          g_autoptr(GVariant) known = other != NULL ? g_variant_lookup_value (other, interface, G_VARIANT_TYPE_VARDICT) : NULL;
          g_autoptr(GVariant) properties = g_variant_get_child_value (pair, 1);
          ClusterObjectChange *change;

          if (cluster_snapshot_kind_find (interface, NULL) == NULL || (is_back && known != NULL))
            continue;
          change = object_change_new (g_variant_get_string (path, NULL), interface);
          change->is_new = known == NULL && !is_back;
          change->is_gone = known == NULL && is_back;
          if (known != NULL)
            compare_properties (change, known, properties);
          if (known == NULL || change->values->len > 0)
            g_ptr_array_add (changes, change);
          else
            object_change_free (change);
        }
    }
}

static int
compare_kinds (gconstpointer a,
               gconstpointer b)
{
  const ClusterObjectChange *one = *(const ClusterObjectChange *const *) a, *other = *(const ClusterObjectChange *const *) b;
  guint place = 0, other_place = 0;

  cluster_snapshot_kind_find (one->interface, &place);
  cluster_snapshot_kind_find (other->interface, &other_place);
  return (place > other_place) - (place < other_place);
}

/**
 * cluster_comparison_make:
 * @before: a{oa{sa{sv}}}: the objects of a cluster at one time
 * @after: at another time, or those of another cluster
 *
 * Compares what a snapshot keeps. An object is the same when its path is.
 *
 * Returns: (transfer full) (element-type ClusterObjectChange): each object that is new, gone or different, one kind after the other
 */
GPtrArray *
cluster_comparison_make (GVariant *before,
                         GVariant *after)
{
  /* libcluster has already translated the objects that come from it. */
  g_autoptr(GVariant) first = cluster_translate_value (before), second = cluster_translate_value (after);
  g_autoptr(GHashTable) old = index_objects (first), new = index_objects (second);
  GPtrArray *changes = g_ptr_array_new_with_free_func (object_change_free);

  compare_objects (changes, second, old, FALSE);
  compare_objects (changes, first, new, TRUE);
  g_ptr_array_sort (changes, compare_kinds);
  return changes;
}

/**
 * cluster_object_change_find:
 * @self: what is different of an object
 * @name: a property that is no private one
 *
 * Returns: (transfer none) (nullable): how it changed; %NULL: it did not
 */
const ClusterValueChange *
cluster_object_change_find (const ClusterObjectChange *self,
                            const char                *name)
{
  for (guint i = 0; i < self->values->len; i++)
    {
      const ClusterValueChange *change = self->values->pdata[i];

      if (!change->is_private && g_str_equal (change->name, name))
        return change;
    }
  return NULL;
}
