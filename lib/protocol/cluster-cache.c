/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-cache.h"
#include "cluster-translate.h"

struct _ClusterCache
{
  const ClusterCacheFuncs *funcs;
  gpointer owner;
  ClusterTranslator *translator;        /* (nullable) */
  GHashTable *objects[CLUSTER_N_KINDS]; /* by path */
};

/* The objects of one message. */
typedef struct
{
  gboolean keeps_known; /* objects that are already cached are not updated */
  GPtrArray *added[CLUSTER_N_KINDS];
  GHashTable *missing[CLUSTER_N_KINDS]; /* (nullable): cached paths that a complete list has not mentioned yet */
} Batch;

ClusterCache *
cluster_cache_new (const ClusterCacheFuncs *funcs, gpointer owner)
{
  ClusterCache *self = g_new0 (ClusterCache, 1);

  self->funcs = funcs;
  self->owner = owner;
  self->translator = cluster_translator_new ();
  for (guint kind = 0; kind < CLUSTER_N_KINDS; kind++)
    self->objects[kind] = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, funcs->unref);
  return self;
}

void
cluster_cache_free (ClusterCache *self)
{
  for (guint kind = 0; kind < CLUSTER_N_KINDS; kind++)
    g_hash_table_unref (self->objects[kind]);
  g_clear_pointer (&self->translator, cluster_translator_free);
  g_free (self);
}

/* Returns: (transfer none) (nullable): the object */
gpointer
cluster_cache_lookup (ClusterCache *self, ClusterKind kind, const char *path)
{
  return g_hash_table_lookup (self->objects[kind], path);
}

/* Returns: (transfer container): the objects of @kind, in no particular order */
GPtrArray *
cluster_cache_list (ClusterCache *self, ClusterKind kind)
{
  GPtrArray *list = g_ptr_array_sized_new (g_hash_table_size (self->objects[kind]));
  GHashTableIter iter;
  gpointer object;

  g_hash_table_iter_init (&iter, self->objects[kind]);
  while (g_hash_table_iter_next (&iter, NULL, &object))
    g_ptr_array_add (list, object);
  return list;
}

/* Holds a reference, because a callback may remove the object. */
static void
update (ClusterCache *self, gpointer object, GVariant *properties, gboolean is_complete)
{
  g_autoptr (GVariant) translated = cluster_translate_with (self->translator, properties);

  self->funcs->update (self->owner, self->funcs->ref (object), translated, is_complete);
  self->funcs->unref (object);
}

static void
begin_batch (ClusterCache *self, Batch *batch)
{
  *batch = (Batch){ 0 };
  for (guint kind = 0; kind < CLUSTER_N_KINDS; kind++)
    batch->added[kind] = g_ptr_array_new_with_free_func (self->funcs->unref);
}

static void
end_batch (ClusterCache *self, Batch *batch)
{
  self->funcs->added (self->owner, batch->added);
  for (guint kind = 0; kind < CLUSTER_N_KINDS; kind++)
    g_ptr_array_unref (batch->added[kind]);
}

static void
take_object (ClusterCache *self, Batch *batch, ClusterKind kind, const char *path, GVariant *properties)
{
  gpointer object = cluster_cache_lookup (self, kind, path);
  g_autoptr (GVariant) translated = NULL;

  if (batch->missing[kind] != NULL)
    g_hash_table_remove (batch->missing[kind], path);
  if (object != NULL)
    {
      if (!batch->keeps_known)
        update (self, object, properties, TRUE);
      return;
    }
  translated = cluster_translate_with (self->translator, properties);
  object = self->funcs->create (self->owner, &cluster_kinds[kind], path, translated);
  if (object == NULL)
    return;
  g_hash_table_insert (self->objects[kind], g_strdup (path), object);
  g_ptr_array_add (batch->added[kind], self->funcs->ref (object));
}

/*
 * @entry holds a path and an `a{sa{sv}}`. Unknown interfaces are ignored.
 * Children are read by index, because format strings would first serialize the whole message.
 */
static void
take_entry (ClusterCache *self, Batch *batch, GVariant *entry)
{
  g_autoptr (GVariant) path = g_variant_get_child_value (entry, 0);
  g_autoptr (GVariant) interfaces = g_variant_get_child_value (entry, 1);

  for (gsize i = 0; i < g_variant_n_children (interfaces); i++)
    {
      g_autoptr (GVariant) interface = g_variant_get_child_value (interfaces, i);
      g_autoptr (GVariant) name = g_variant_get_child_value (interface, 0);
      g_autoptr (GVariant) properties = g_variant_get_child_value (interface, 1);
      const ClusterKindInfo *kind = cluster_kind_find_for_interface (g_variant_get_string (name, NULL));

      if (kind != NULL)
        take_object (self, batch, kind->id, g_variant_get_string (path, NULL), properties);
    }
}

static void
take_entries (ClusterCache *self, Batch *batch, GVariant *objects)
{
  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (objects, i);

      take_entry (self, batch, entry);
    }
}

/* Adds one object, or replaces its properties with the `a{sv}` @properties. */
void
cluster_cache_put (ClusterCache *self, ClusterKind kind, const char *path, GVariant *properties)
{
  Batch batch;

  begin_batch (self, &batch);
  take_object (self, &batch, kind, path, properties);
  end_batch (self, &batch);
}

void
cluster_cache_remove (ClusterCache *self, ClusterKind kind, const char *path)
{
  gpointer object = cluster_cache_lookup (self, kind, path);

  if (object == NULL)
    return;
  self->funcs->ref (object);
  if (self->funcs->removing != NULL)
    self->funcs->removing (self->owner, kind, object);
  g_hash_table_remove (self->objects[kind], path);
  if (self->funcs->removed != NULL)
    self->funcs->removed (self->owner, kind, object);
  self->funcs->unref (object);
}

/* Makes the cache equal to @objects, an `a{oa{sa{sv}}}`. Objects that remain keep their identity. */
void
cluster_cache_load (ClusterCache *self, GVariant *objects)
{
  GHashTableIter iter;
  gpointer path;
  Batch batch;

  begin_batch (self, &batch);
  for (guint kind = 0; kind < CLUSTER_N_KINDS; kind++)
    {
      batch.missing[kind] = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      g_hash_table_iter_init (&iter, self->objects[kind]);
      while (g_hash_table_iter_next (&iter, &path, NULL))
        g_hash_table_add (batch.missing[kind], g_strdup (path));
    }
  take_entries (self, &batch, objects);
  for (guint kind = 0; kind < CLUSTER_N_KINDS; kind++)
    {
      g_hash_table_iter_init (&iter, batch.missing[kind]);
      while (g_hash_table_iter_next (&iter, &path, NULL))
        cluster_cache_remove (self, kind, path);
      g_hash_table_unref (batch.missing[kind]);
    }
  end_batch (self, &batch);
}

/* Adds those of @objects, an `a{oa{sa{sv}}}`, that are not cached yet. The others stay untouched. */
void
cluster_cache_fill (ClusterCache *self, GVariant *objects)
{
  Batch batch;

  begin_batch (self, &batch);
  batch.keeps_known = TRUE;
  take_entries (self, &batch, objects);
  end_batch (self, &batch);
}

static void
take_added (ClusterCache *self, GVariant *parameters)
{
  Batch batch;

  begin_batch (self, &batch);
  take_entry (self, &batch, parameters);
  end_batch (self, &batch);
}

static void
take_removed (ClusterCache *self, GVariant *parameters)
{
  g_autofree const char **interfaces = NULL;
  const char *path;

  g_variant_get (parameters, "(&o^a&s)", &path, &interfaces);
  for (guint i = 0; interfaces[i] != NULL; i++)
    {
      const ClusterKindInfo *kind = cluster_kind_find_for_interface (interfaces[i]);

      if (kind != NULL)
        cluster_cache_remove (self, kind->id, path);
    }
}

static void
take_changed (ClusterCache *self, const char *path, GVariant *parameters)
{
  g_autoptr (GVariant) changed = NULL;
  const ClusterKindInfo *kind;
  const char *interface;
  gpointer object;

  g_variant_get (parameters, "(&s@a{sv}@as)", &interface, &changed, NULL);
  kind = cluster_kind_find_for_interface (interface);
  object = kind != NULL ? cluster_cache_lookup (self, kind->id, path) : NULL;
  if (object != NULL)
    update (self, object, changed, FALSE);
}

/* Applies a signal of the service. Signals that do not add, remove or change a cached object are ignored. */
void
cluster_cache_take_signal (ClusterCache *self,
                           const char *path,
                           const char *interface,
                           const char *name,
                           GVariant *parameters)
{
  gboolean is_manager = g_str_equal (interface, "org.freedesktop.DBus.ObjectManager");
  const char *type = g_variant_get_type_string (parameters);

  if (is_manager && g_str_equal (name, "InterfacesAdded") && g_str_equal (type, "(oa{sa{sv}})"))
    take_added (self, parameters);
  else if (is_manager && g_str_equal (name, "InterfacesRemoved") && g_str_equal (type, "(oas)"))
    take_removed (self, parameters);
  else if (g_str_equal (interface, "org.freedesktop.DBus.Properties") && g_str_equal (name, "PropertiesChanged")
           && g_str_equal (type, "(sa{sv}as)"))
    take_changed (self, path, parameters);
}
