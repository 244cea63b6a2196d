/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-text-file.h"
#include "cs-config-read.h"
#include "cs-config-values.h"
#include "cs-migrate-config.h"
#include "cs-migrate.h"
#include "cs-secret.h"
#include "cs-text-private.h"

/* Compares a file in format 2 or 3 with the configuration in force, and makes the transaction that applies it. */

typedef struct
{
  const CsConfigSource *source;
  const CsConfigImport *import;
  CsConfigObjects *objects;
  CsTransaction *change;
  guint format;
  const CsConfigObject *scope; /* (nullable) */
  CsConfigValues *section;     /* the one that is being compared */
} Reader;

/* Properties without which an object cannot exist. A section that lacks one leaves it as it is. */
static const struct
{
  CsObjectKind kind;
  const char *property;
} essentials[] = {
  { CS_OBJECT_CLUSTER, "Name" },
  { CS_OBJECT_FENCE_DEVICE, "Agent" },
  { CS_OBJECT_RESOURCE, "Group" },
  { CS_OBJECT_RESOURCE, "Type" },
};

static gboolean
is_essential (const CsConfigObject *object, const char *property)
{
  for (guint i = 0; i < G_N_ELEMENTS (essentials); i++)
    if (essentials[i].kind == object->kind->kind && g_str_equal (essentials[i].property, property))
      return TRUE;
  return FALSE;
}

static const char *
keep_id (CsObjectKind kind, const char *id, gpointer user_data, GError **error)
{
  return id;
}

/* Ignores the order of dictionaries and sets, and the spelling of an expression. @reference: (nullable) */
static gboolean
is_equivalent (GVariant *stored, GVariant *wanted, const CsConfigReference *reference)
{
  g_autoptr (GVariant) first = NULL, second = NULL;

  if (!g_variant_is_of_type (stored, g_variant_get_type (wanted)))
    return FALSE;
  if (reference != NULL && reference->is_expression)
    {
      first = cs_config_translate (reference, stored, keep_id, NULL, NULL);
      return first != NULL && g_variant_equal (first, wanted);
    }
  if ((reference == NULL || !reference->is_set) && !g_variant_is_of_type (stored, G_VARIANT_TYPE ("a{ss}")))
    return g_variant_equal (stored, wanted);
  first = cs_config_sort (stored);
  second = cs_config_sort (wanted);
  return g_variant_equal (first, second);
}

/* With --merge, the entries that the section does not mention stay in the dictionary. */
static GVariant *
build_dictionary (GHashTable *members, GVariant *kept)
{
  g_autoptr (GVariant) dictionary = NULL;
  GVariantBuilder builder;
  GHashTableIter iter;
  gpointer key, text;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{ss}"));
  for (gsize i = 0;
       kept != NULL && g_variant_is_of_type (kept, G_VARIANT_TYPE ("a{ss}")) && i < g_variant_n_children (kept); i++)
    {
      g_variant_get_child (kept, i, "{&s&s}", &key, &text);
      if (!g_hash_table_contains (members, key))
        g_variant_builder_add (&builder, "{ss}", key, text);
    }
  g_hash_table_iter_init (&iter, members);
  while (g_hash_table_iter_next (&iter, &key, &text))
    if (text != NULL)
      g_variant_builder_add (&builder, "{ss}", key, text);
  dictionary = g_variant_ref_sink (g_variant_builder_end (&builder));
  return cs_config_sort (dictionary);
}

/* Gives the property with the @key its default. */
static void
reset (Reader *self, const char *key, const ClusterPropertySpec *spec)
{
  GVariant *stored = cs_tree_lookup (self->source->tree, key, NULL);

  if (stored != NULL && !cs_config_means_unset (spec, stored))
    cs_transaction_delete (self->change, key);
}

/* Returns: (transfer full) (nullable): the default of @property, if it must be stored */
static GVariant *
dup_stored_default (Reader *self, const char *property)
{
  const CsChangedDefault *changed =
    cs_migrate_find_default (self->section->object->kind->kind, self->section->type, property);

  return changed != NULL ? g_variant_ref_sink (g_variant_new_string (changed->value)) : NULL;
}

static gboolean
apply_value (Reader *self, const char *path, CsConfigValue *wanted, GError **error)
{
  const CsConfigObject *object = self->section->object;
  const CsConfigReference *reference = cs_config_find_reference (object->kind->kind, path);
  g_autofree char *key = cs_config_kind_build_key (object->kind, object->id, path);
  GVariant *stored = cs_tree_lookup (self->source->tree, key, NULL);
  g_autoptr (GVariant) meant = NULL;
  gboolean is_empty;
  CsKey parts;

  if (!cs_tree_key_check (key, error))
    return FALSE;
  cs_tree_set (self->import->lines, key, g_variant_new_boolean (TRUE), wanted->line);
  if (wanted->members != NULL)
    wanted->value = build_dictionary (wanted->members, self->import->is_merge ? stored : NULL);
  if (wanted->value == NULL)
    wanted->value = dup_stored_default (self, path);
  is_empty = wanted->value == NULL || cs_config_means_unset (wanted->spec, wanted->value);
  if (is_empty && is_essential (object, path))
    return cs_config_syntax_refuse (error, _ ("%s must not be empty"), path);
  if (stored != NULL && (is_empty || g_variant_get_size (wanted->value) <= 1)
      && !self->source->exported (key, self->source->user_data))
    return cs_config_syntax_refuse (
      error, _ ("%s is a secret and cannot be deleted with an empty value. Remove the line to keep the secret"),
      strrchr (key, '/') + 1);
  meant = is_empty ? NULL
                   : cs_secret_unmask (wanted->value,
                                       cs_key_parse (key, &parts) && cs_secret_can_be_in (&parts) ? stored : NULL);
  if (is_empty)
    reset (self, key, wanted->spec);
  else if (stored == NULL || !(cs_text_means_the_same (key, stored, meant) || is_equivalent (stored, meant, reference)))
    {
      if (wanted->spec != NULL && !cs_property_check (wanted->spec, wanted->value, error))
        return FALSE;
      cs_transaction_set (self->change, key, wanted->value);
    }
  return TRUE;
}

static gboolean
reset_private (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Reader *self = user_data;
  const char *name = strrchr (key, '/') + 1;
  g_autofree char *path = g_strconcat ("private/", name, NULL);

  if (!g_hash_table_contains (self->section->values, path) && self->source->exported (key, self->source->user_data))
    reset (self, key, cs_config_find_spec (self->section->declared, name));
  return TRUE;
}

/* Gives the properties that the section does not mention their defaults. Secrets stay. */
static gboolean
reset_unmentioned (Reader *self, GError **error)
{
  const CsConfigObject *object = self->section->object;
  g_autofree char *folder = cs_config_kind_build_key (object->kind, object->id, "private/");

  for (const ClusterPropertySpec *spec = cs_model_get_table (self->source->model, object->kind->kind)->specs;
       spec->name != NULL; spec++)
    {
      g_autofree char *key = cs_config_kind_build_key (object->kind, object->id, spec->name);
      g_autoptr (GVariant) fallback = dup_stored_default (self, spec->name);
      GVariant *stored = cs_tree_lookup (self->source->tree, key, NULL);

      if (g_hash_table_contains (self->section->values, spec->name))
        continue;
      if (object->is_new && is_essential (object, spec->name))
        return cs_config_syntax_refuse (error, _ ("the %s “%s” has no %s"), object->kind->word, object->name,
                                        spec->name);
      if (fallback != NULL)
        {
          if ((object->is_new || !self->import->is_merge) && (stored == NULL || !g_variant_equal (stored, fallback)))
            cs_transaction_set (self->change, key, fallback);
        }
      else if (!self->import->is_merge && !is_essential (object, spec->name) && stored != NULL
               && cs_config_has_property (self->source, object->kind, spec))
        reset (self, key, spec);
    }
  if (!self->import->is_merge)
    cs_tree_visit (self->source->tree, folder, reset_private, self);
  return TRUE;
}

/* The id of the group that @object is in now, or NULL. */
static const char *
get_present_group (Reader *self, const CsConfigObject *object)
{
  CsResource *resource =
    object->kind->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->source->model, object->id) : NULL;

  return resource != NULL && resource->group != NULL ? resource->group->id : NULL;
}

static gboolean
is_in_scope (Reader *self, const CsConfigObject *object, const char *group)
{
  return self->scope == NULL || self->scope == object
         || (self->scope->kind->kind == CS_OBJECT_GROUP && g_strcmp0 (group, self->scope->id) == 0);
}

/* A resource that stays must not be left in a group that is deleted, and a section must not reach beyond the scope. */
static gboolean
check_place (Reader *self, GError **error)
{
  const CsConfigObject *object = self->section->object;
  const CsConfigValue *given =
    object->kind->kind == CS_OBJECT_RESOURCE ? g_hash_table_lookup (self->section->values, "Group") : NULL;
  const char *present = get_present_group (self, object);
  const char *group = given != NULL && given->value != NULL ? g_variant_get_string (given->value, NULL) : present;

  if (!is_in_scope (self, object, group) || (present != NULL && !is_in_scope (self, object, present)))
    return cs_config_syntax_refuse (error, _ ("the section is outside the file's scope, which is the %s “%s”"),
                                    self->scope->kind->word, self->scope->name);
  return given != NULL || present == NULL
         || cs_config_objects_find (self->objects, CS_OBJECT_GROUP,
                                    cs_model_get_name (self->source->model, CS_OBJECT_GROUP, present), error)
              != NULL;
}

static int
compare_paths (gconstpointer a, gconstpointer b)
{
  return strcmp (a, b);
}

static gboolean
apply_section (Reader *self, const CsConfigObject *object, GError **error)
{
  g_auto (CsConfigValues) section = { self->source, self->objects, self->import->warnings, object };
  g_autofree char *name_key = cs_config_kind_build_key (object->kind, object->id, "Name");
  guint line = object->section != NULL ? object->section->line : 0;
  g_autoptr (GList) paths = NULL;
  gboolean is_done;

  if (!cs_tree_key_check (name_key, error))
    return cs_config_syntax_locate_error (line, error);
  if (!cs_config_values_read (&section, error))
    return FALSE;
  cs_migrate_config_section (&section, self->format, self->import->is_merge, self->change);
  self->section = &section;
  is_done =
    (check_place (self, error) && reset_unmentioned (self, error)) || cs_config_syntax_locate_error (line, error);
  if (line != 0)
    cs_tree_set (self->import->lines, name_key, g_variant_new_boolean (TRUE), line);
  if (object->is_new && (object->kind->flags & CS_CONFIG_CREATED) != 0)
    cs_transaction_set (self->change, name_key, g_variant_new_string (object->name));
  paths = g_list_sort (g_hash_table_get_keys (section.values), compare_paths);
  for (GList *path = paths; is_done && path != NULL; path = path->next)
    {
      CsConfigValue *value = g_hash_table_lookup (section.values, path->data);

      is_done = value->is_settled || apply_value (self, path->data, value, error)
                || cs_config_syntax_locate_error (value->line, error);
    }
  self->section = NULL;
  return is_done;
}

static gboolean
delete_key (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  cs_transaction_delete (user_data, key);
  return TRUE;
}

static gboolean
read_scope (Reader *self, const CsConfigEntry *entry, GError **error)
{
  g_autofree char *word = NULL, *name = NULL;
  const CsConfigKind *kind;

  if (!cs_config_syntax_parse_header (entry->text, &word, &name, error))
    return FALSE;
  kind = cs_config_objects_find_kind (word, error);
  self->scope = kind != NULL ? cs_config_objects_find (self->objects, kind->kind, name, error) : NULL;
  return self->scope != NULL;
}

/* The first line is the format, which the caller has seen. */
static gboolean
read_head (Reader *self, const CsConfigSection *head, GError **error)
{
  for (guint i = 1; i < head->entries->len; i++)
    {
      const CsConfigEntry *entry = head->entries->pdata[i];

      if (i > 1 || g_ascii_strcasecmp (entry->name, "scope") != 0 || entry->text == NULL)
        cs_config_syntax_refuse (error, _ ("“%s” must be in a section, such as [cluster] or [group NAME]"),
                                 entry->name);
      else if (read_scope (self, entry, error))
        continue;
      return cs_config_syntax_locate_error (entry->line, error);
    }
  return TRUE;
}

static gboolean
apply_objects (Reader *self, GError **error)
{
  GPtrArray *objects = cs_config_objects_list (self->objects);

  for (guint i = 0; !self->import->is_merge && i < objects->len; i++)
    {
      CsConfigObject *object = objects->pdata[i];

      object->is_dropped = object->section == NULL && (object->kind->flags & CS_CONFIG_KEPT) == 0
                           && is_in_scope (self, object, get_present_group (self, object));
    }
  for (guint i = 0; i < objects->len; i++)
    {
      const CsConfigObject *object = objects->pdata[i];
      g_autofree char *folder = cs_config_kind_build_key (object->kind, object->id, "");

      if (object->is_dropped && (object->kind->flags & CS_CONFIG_CREATED) != 0)
        cs_tree_visit (self->source->tree, folder, delete_key, self->change);
      else if ((object->is_dropped || object->section != NULL) && !apply_section (self, object, error))
        return FALSE;
    }
  return TRUE;
}

/**
 * cs_config_read:
 * @source: the configuration in force
 * @text: a file that starts with `format = 2` or `format = 3`, as cluster_text_decode() returns it
 * @import: how to apply it
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the line
 *
 * See docs/configuration.md. The result still has to pass the checks of every import.
 *
 * Returns: (transfer full) (nullable): the transaction that applies the file; empty if the file means what is in force
 */
CsTransaction *
cs_config_read (const CsConfigSource *source, const char *text, const CsConfigImport *import, GError **error)
{
  g_autoptr (GPtrArray) sections = cs_config_syntax_parse (text, error);
  g_autoptr (CsConfigObjects) objects =
    sections != NULL ? cs_config_objects_new (source->model, sections, import->seed, error) : NULL;
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  Reader self = { source, import, objects, change, cluster_text_get_format (text) };

  if (objects == NULL || !read_head (&self, sections->pdata[0], error) || !apply_objects (&self, error))
    return NULL;
  return g_steal_pointer (&change);
}
