/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-trusted-path.h"
#include "cs-type-catalog.h"
#include "cs-type-description.h"

#define CACHE_TYPE "(saa{sv})"

struct _CsTypeCatalog
{
  char       *directory;     /* (owned) */
  char       *run_dir;       /* (owned) */
  GPtrArray  *descriptors;   /* (owned): CsTypeDescriptor */
  GHashTable *serving;       /* (owned): type → its descriptor */
  GHashTable *descriptions;  /* (owned): type → GVariant */
};

static char *
dup_cache_path (CsTypeCatalog          *self,
                const CsTypeDescriptor *descriptor)
{
  g_autofree char *file = g_strconcat (descriptor->name, ".types", NULL);

  return g_build_filename (self->run_dir, "monitor", file, NULL);
}

/* The descriptions of a module that has not changed since it was last asked, so that a start needs no monitor for it. */
static void
read_cache (CsTypeCatalog          *self,
            const CsTypeDescriptor *descriptor)
{
  g_autofree char *path = dup_cache_path (self, descriptor);
  g_autofree char *key = cs_type_descriptor_dup_key (descriptor);
  g_autoptr(GPtrArray) described = NULL;
  g_autoptr(GVariant) cache = NULL;
  g_autoptr(GVariant) types = NULL;
  char *text;
  gsize length;
  const char *cached_key;

  if (!g_file_get_contents (path, &text, &length, NULL))
    return;
  cache = g_variant_ref_sink (g_variant_new_from_data (G_VARIANT_TYPE (CACHE_TYPE), text, length, FALSE, g_free, text));
  if (!g_variant_is_normal_form (cache))
    return;
  g_variant_get (cache, "(&s@aa{sv})", &cached_key, &types);
  if (g_str_equal (key, cached_key))
    described = cs_type_catalog_describe (self, descriptor->name, types);
}

static void
write_cache (CsTypeCatalog          *self,
             const CsTypeDescriptor *descriptor,
             GVariant               *types)
{
  g_autofree char *path = dup_cache_path (self, descriptor);
  g_autofree char *key = cs_type_descriptor_dup_key (descriptor);
  g_autoptr(GVariant) cache = g_variant_ref_sink (g_variant_new ("(s@aa{sv})", key, types));
  g_autoptr(GError) error = NULL;

  if (!g_file_set_contents_full (path, g_variant_get_data (cache), g_variant_get_size (cache), G_FILE_SET_CONTENTS_CONSISTENT, 0600, &error))
    g_message (_("Cannot cache the resource types of '%s', so they will be queried again at the next start: %s"), descriptor->module, error->message);
}

/* A module that is installed later does not replace a type, whose resources may be running. */
static void
add_descriptor (CsTypeCatalog    *self,
                CsTypeDescriptor *descriptor,
                gboolean          may_replace)
{
  g_ptr_array_add (self->descriptors, descriptor);
  for (guint i = 0; descriptor->types[i] != NULL; i++)
    {
      const CsTypeDescriptor *other = g_hash_table_lookup (self->serving, descriptor->types[i]);

      if (other == NULL || (may_replace && cs_type_descriptor_precedes (descriptor, other, descriptor->types[i])))
        g_hash_table_insert (self->serving, g_strdup (descriptor->types[i]), descriptor);
    }
}

/**
 * cs_type_catalog_new:
 * @directory: where descriptors and modules are
 * @run_dir: directory of sockets and records
 *
 * Returns: (transfer full): a catalog that knows nothing yet
 */
CsTypeCatalog *
cs_type_catalog_new (const char *directory,
                     const char *run_dir)
{
  CsTypeCatalog *self = g_new0 (CsTypeCatalog, 1);

  self->directory = g_strdup (directory);
  self->run_dir = g_strdup (run_dir);
  self->descriptors = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_type_descriptor_free);
  self->serving = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->descriptions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  return self;
}

/**
 * cs_type_catalog_load:
 * @self: a catalog
 * @error: %CLUSTER_ERROR_MODULE_FAILED: the directory is not there or cannot be trusted
 *
 * Reads the descriptors that it does not have yet, and their cached descriptions. An invalid one is logged and left out.
 *
 * Returns: whether the directory could be read
 */
gboolean
cs_type_catalog_load (CsTypeCatalog  *self,
                      GError        **error)
{
  g_autofree char *path = cs_trusted_path_resolve (self->directory, TRUE, error);
  g_autoptr(GDir) directory = NULL;
  guint n_known = self->descriptors->len;
  const char *file;

  if (path == NULL)
    return FALSE;
  directory = g_dir_open (path, 0, error);
  while (directory != NULL && (file = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *name = NULL;
      g_autoptr(GError) local_error = NULL;
      CsTypeDescriptor *descriptor;

      if (!g_str_has_suffix (file, ".type"))
        continue;
      name = g_strndup (file, strlen (file) - strlen (".type"));
      if (cs_type_catalog_get_descriptor (self, name) != NULL)
        continue;
      descriptor = cs_type_descriptor_load (path, name, &local_error);
      if (descriptor != NULL)
        add_descriptor (self, descriptor, n_known == 0);
      else
        g_warning (_("Ignoring a resource type file: %s"), local_error->message);
    }
  for (guint i = n_known; i < self->descriptors->len; i++)
    read_cache (self, g_ptr_array_index (self->descriptors, i));
  return directory != NULL;
}

/**
 * cs_type_catalog_get_descriptor:
 * @self: a catalog
 * @name: name of a descriptor
 *
 * Returns: (transfer none) (nullable): the descriptor
 */
const CsTypeDescriptor *
cs_type_catalog_get_descriptor (CsTypeCatalog *self,
                                const char    *name)
{
  for (guint i = 0; i < self->descriptors->len; i++)
    {
      const CsTypeDescriptor *descriptor = g_ptr_array_index (self->descriptors, i);

      if (g_str_equal (descriptor->name, name))
        return descriptor;
    }
  return NULL;
}

/**
 * cs_type_catalog_find:
 * @self: a catalog
 * @type: name of a type
 *
 * Returns: (transfer none) (nullable): the descriptor that serves it
 */
const CsTypeDescriptor *
cs_type_catalog_find (CsTypeCatalog *self,
                      const char    *type)
{
  return g_hash_table_lookup (self->serving, type);
}

/**
 * cs_type_catalog_list_unknown:
 * @self: a catalog
 *
 * Returns: (transfer container) (element-type CsTypeDescriptor): those that serve a type nothing is known of: to be asked
 */
GPtrArray *
cs_type_catalog_list_unknown (CsTypeCatalog *self)
{
  GPtrArray *unknown = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer type;
  gpointer descriptor;

  g_hash_table_iter_init (&iter, self->serving);
  while (g_hash_table_iter_next (&iter, &type, &descriptor))
    if (!g_hash_table_contains (self->descriptions, type) && !g_ptr_array_find (unknown, descriptor, NULL))
      g_ptr_array_add (unknown, descriptor);
  return unknown;
}

/* A module that replaces a type keeps that type's traits, unless it has its own. */
static GVariant *
add_traits (CsTypeCatalog *self,
            const char    *type,
            GVariant      *description)
{
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (description);
  GVariant *traits = cs_type_catalog_find (self, type)->traits;

  for (guint i = 0; i < self->descriptors->len && traits == NULL; i++)
    {
      const CsTypeDescriptor *other = g_ptr_array_index (self->descriptors, i);

      if (g_strv_contains ((const char *const *) other->types, type))
        traits = other->traits;
    }
  if (traits != NULL)
    g_variant_dict_insert_value (&dict, "Traits", traits);
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

/**
 * cs_type_catalog_describe:
 * @self: a catalog
 * @descriptor: name of a descriptor
 * @types: `aa{sv}`: what its module says
 *
 * Keeps it, and in the cache when every type is well.
 *
 * Returns: (transfer full) (element-type GVariant): the descriptions that are new or other than before
 */
GPtrArray *
cs_type_catalog_describe (CsTypeCatalog *self,
                          const char    *descriptor,
                          GVariant      *types)
{
  const CsTypeDescriptor *serving = cs_type_catalog_get_descriptor (self, descriptor);
  GPtrArray *changed = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  gboolean is_well = TRUE;
  GVariantIter iter;
  GVariant *said;

  g_variant_iter_init (&iter, types);
  while (serving != NULL && (said = g_variant_iter_next_value (&iter)) != NULL)
    {
      g_autoptr(GVariant) owned = said;
      g_autoptr(GVariant) complete = cs_type_description_complete (owned, serving), description = NULL;
      GVariant *old;
      const char *name;

      if (complete == NULL || !g_variant_lookup (complete, "Name", "&s", &name) || cs_type_catalog_find (self, name) != serving)
        continue;
      description = add_traits (self, name, complete);
      is_well = is_well && !g_variant_lookup (description, "Problem", "&s", NULL);
      old = g_hash_table_lookup (self->descriptions, name);
      if (old != NULL && g_variant_equal (old, description))
        continue;
      g_hash_table_insert (self->descriptions, g_strdup (name), g_variant_ref (description));
      g_ptr_array_add (changed, g_steal_pointer (&description));
    }
  if (serving != NULL && is_well && changed->len > 0)
    write_cache (self, serving, types);
  return changed;
}

/**
 * cs_type_catalog_to_variant:
 * @self: a catalog
 *
 * Returns: (transfer floating): `aa{sv}`, what is known of every type
 */
GVariant *
cs_type_catalog_to_variant (CsTypeCatalog *self)
{
  GVariantBuilder builder;
  GHashTableIter iter;
  gpointer description;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  g_hash_table_iter_init (&iter, self->descriptions);
  while (g_hash_table_iter_next (&iter, NULL, &description))
    g_variant_builder_add_value (&builder, description);
  return g_variant_builder_end (&builder);
}

/**
 * cs_type_catalog_free:
 * @self: (transfer full): a catalog
 *
 * Frees @self.
 */
void
cs_type_catalog_free (CsTypeCatalog *self)
{
  g_hash_table_unref (self->serving);
  g_hash_table_unref (self->descriptions);
  g_ptr_array_unref (self->descriptors);
  g_free (self->directory);
  g_free (self->run_dir);
  g_free (self);
}
