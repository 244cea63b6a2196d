/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-plain-value.h"
#include "cluster-spelling.h"
#include "cs-config-values.h"
#include "cs-group-links.h"
#include "cs-traits.h"

/* Turns the lines of one section of format 2 into typed values. */

#define PRIVATE "private/"

/* The property that a line sets. */
typedef struct
{
  const ClusterPropertySpec *spec; /* (nullable) */
  const char *name;
  const char *member; /* (nullable): the entry of a dictionary */
  gboolean is_private;
} Target;

static void
free_value (gpointer data)
{
  CsConfigValue *value = data;

  g_clear_pointer (&value->value, g_variant_unref);
  g_clear_pointer (&value->members, g_hash_table_unref);
  g_free (value);
}

static const ClusterPropertySpec *
get_common (CsConfigValues *self)
{
  return cs_model_get_table (self->source->model, self->object->kind->kind)->specs;
}

static gboolean
refuse_unknown (CsConfigValues *self, const char *written, GError **error)
{
  ClusterSuggestion suggestion = { written };

  for (const ClusterPropertySpec *spec = get_common (self); spec->name != NULL; spec++)
    if (cs_config_has_property (self->source, self->object->kind, spec))
      cluster_suggestion_consider (&suggestion, spec->name);
  for (const ClusterPropertySpec *spec = self->declared; spec != NULL && spec->name != NULL; spec++)
    cluster_suggestion_consider (&suggestion, spec->name);
  cs_config_syntax_refuse (error, _ ("this %s has no property “%s”"), self->object->kind->word, written);
  cluster_suggestion_add_to_error (&suggestion, error);
  return FALSE;
}

static gboolean
find_target (CsConfigValues *self, const CsConfigEntry *entry, Target *target, GError **error)
{
  const ClusterPropertySpec *spec = cs_config_find_spec (get_common (self), entry->name);
  gboolean is_private = spec == NULL;

  if (entry->member != NULL && g_ascii_strcasecmp (entry->name, "private") == 0)
    {
      spec = cs_config_find_spec (self->declared, entry->member);
      *target = (Target){ spec, spec != NULL ? spec->name : entry->member, NULL, TRUE };
      return spec != NULL || self->declared == NULL || refuse_unknown (self, entry->member, error);
    }
  if (spec != NULL && !cs_config_has_property (self->source, self->object->kind, spec))
    return cs_config_syntax_refuse (error, _ ("%s cannot be set in a configuration file. Remove the line"), spec->name);
  if (spec == NULL)
    spec = cs_config_find_spec (self->declared, entry->name);
  /* The parameters of fence agents are in lower case, and need no prefix. */
  if (spec == NULL && (self->object->kind->kind != CS_OBJECT_FENCE_DEVICE || !g_ascii_islower (*entry->name)))
    return refuse_unknown (self, entry->name, error);
  if (entry->member != NULL && (spec == NULL || !g_str_equal (spec->type, "a{ss}")))
    return cs_config_syntax_refuse (error, _ ("%s is not a dictionary, so it has no entry “%s”"), entry->name,
                                    entry->member);
  *target = (Target){ spec, spec != NULL ? spec->name : entry->name, entry->member, is_private };
  return TRUE;
}

static const char *
name_to_id (CsObjectKind kind, const char *name, gpointer user_data, GError **error)
{
  const CsConfigObject *object = cs_config_objects_find (user_data, kind, name, error);

  return object != NULL ? object->id : NULL;
}

/* Returns the text of @entry with what is implied by its context spelled out. */
static char *
complete_text (CsConfigValues *self, const CsConfigEntry *entry, const ClusterPropertySpec *spec)
{
  const char *text = entry->text;
  char *choice = spec->choices != NULL ? cluster_spelling_find_choice (spec->choices, text) : NULL;

  if (choice != NULL)
    return choice;
  /* "delay" is a parameter of every fence agent, in seconds. */
  if (self->object->kind->kind == CS_OBJECT_FENCE_DEVICE && g_str_equal (entry->name, "delay")
      && text[strspn (text, G_CSET_DIGITS ".")] == '\0')
    return g_strconcat (text, "s", NULL);
  if (g_str_equal (spec->type, "as") && !entry->is_quoted && (*text == '"' || *text == '\''))
    return g_strconcat ("[", text, "]", NULL);
  return g_strdup (text);
}

static GVariant *
parse_known (CsConfigValues *self, const CsConfigEntry *entry, const Target *target, GError **error)
{
  const ClusterPropertySpec *spec = target->spec;
  const CsConfigReference *reference =
    target->is_private ? NULL : cs_config_find_reference (self->object->kind->kind, spec->name);
  g_autofree char *text = complete_text (self, entry, spec), *warning = NULL;
  g_autoptr (GVariant) value = NULL;

  if (entry->type != NULL && !g_str_equal (entry->type, spec->type))
    {
      cs_config_syntax_refuse (error, _ ("%s has the type “%s”, not “%s”"), spec->name, spec->type, entry->type);
      return NULL;
    }
  if (!cluster_plain_value_check_unit (spec->name, entry->member != NULL ? entry->member : entry->name, text, &warning,
                                       error))
    return NULL;
  if (warning != NULL)
    g_ptr_array_add (self->warnings, g_strdup_printf (_ ("Line %u: %s"), entry->line, warning));
  value = cluster_plain_value_parse (spec->name, spec->type, spec->unit, text, error);
  if (value != NULL && target->is_private)
    cs_traits_rename_choice (self->type, spec->name, &value);
  if (value == NULL || reference == NULL)
    return g_steal_pointer (&value);
  return cs_config_translate (reference, value, name_to_id, self->objects, error);
}

static gboolean
add_member (CsConfigValue *value, const CsConfigEntry *entry, GError **error)
{
  if (entry->type != NULL)
    return cs_config_syntax_refuse (error, _ ("the entries of %s are strings. Remove “:%s”"), entry->name, entry->type);
  if (value->members == NULL)
    value->members = g_hash_table_new (g_str_hash, g_str_equal);
  return g_hash_table_insert (value->members, entry->member, entry->text)
         || cs_config_syntax_refuse (error, _ ("%s contains “%s” twice. Remove one of them"), entry->name,
                                     entry->member);
}

/* A line of DependsOn names a group. The strings that it stores outlive the values. */
static gboolean
add_link (CsConfigValues *self, CsConfigValue *value, const CsConfigEntry *entry, GError **error)
{
  const CsConfigObject *provider = cs_config_objects_find (self->objects, CS_OBJECT_GROUP, entry->member, error);
  CsConfigEntry stored = *entry;
  CsLinkFlags flags = 0;

  if (provider == NULL || (entry->text != NULL && !cs_link_flags_parse (entry->text, &flags, error)))
    return FALSE;
  if (value->members != NULL && g_hash_table_contains (value->members, provider->id))
    return cs_config_syntax_refuse (error, _ ("%s contains “%s” twice. Remove one of them"), entry->name,
                                    entry->member);
  stored.member = (char *) provider->id;
  stored.text = entry->text != NULL ? (char *) cs_link_flags_to_string (flags) : NULL;
  return add_member (value, &stored, error);
}

static gboolean
read_entry (CsConfigValues *self, const CsConfigEntry *entry, GError **error)
{
  g_autofree char *path = NULL;
  CsConfigValue *value;
  Target target = { NULL, "" };

  if (!find_target (self, entry, &target, error))
    return FALSE;
  if (*target.name == '\0' || strchr (target.name, '/') != NULL)
    return cs_config_syntax_refuse (error, _ ("the name of a private property must not be empty or contain “/”"));
  path = g_strconcat (target.is_private ? PRIVATE : "", target.name, NULL);
  value = g_hash_table_lookup (self->values, path);
  if (value != NULL && (value->members == NULL || target.member == NULL))
    return cs_config_syntax_refuse (error, _ ("%s is already set on line %u. Remove one of the lines"), target.name,
                                    value->line);
  if (value == NULL)
    {
      value = g_new0 (CsConfigValue, 1);
      *value = (CsConfigValue){ entry->line, target.spec };
      g_hash_table_insert (self->values, g_steal_pointer (&path), value);
    }
  if (target.member != NULL && !target.is_private && g_str_equal (target.name, "DependsOn"))
    return add_link (self, value, entry, error);
  if (target.member != NULL)
    return add_member (value, entry, error);
  if (entry->text == NULL)
    return TRUE;
  if (target.spec != NULL)
    value->value = parse_known (self, entry, &target, error);
  else
    value->value =
      cluster_plain_value_parse (target.name, entry->type != NULL ? entry->type : "s", NULL, entry->text, error);
  return value->value != NULL;
}

/* The type comes first, because it declares the other properties. A resource may keep a type whose module is not
 * installed. */
static gboolean
read_type (CsConfigValues *self, const CsConfigEntry **line, char **name, GError **error)
{
  CsResource *resource = cs_model_get_resource (self->source->model, self->object->id);
  const char *written = resource != NULL ? cs_resource_get_type_name (resource) : NULL;
  const CsConfigObject *found = NULL;
  CsResourceType *type;

  for (guint i = 0; *line == NULL && i < self->object->section->entries->len; i++)
    {
      const CsConfigEntry *entry = self->object->section->entries->pdata[i];

      if (cluster_spelling_is_property ("Type", entry->name) && entry->text != NULL)
        *line = entry;
    }
  if (*line == NULL && written == NULL)
    return cs_config_syntax_refuse (
      error, _ ("the resource “%s” has no Type. To list the types, run: cluster type list"), self->object->name);
  if (*line != NULL && g_strcmp0 ((*line)->text, written) != 0)
    {
      found = cs_config_objects_find (self->objects, CS_OBJECT_RESOURCE_TYPE, (*line)->text, error);
      if (found == NULL)
        return FALSE;
      written = found->id;
    }
  *name = g_strdup (written);
  type = cs_model_get_type_by_name (self->source->model, written);
  self->declared = type != NULL ? type->specs : NULL;
  return TRUE;
}

static gboolean
split_address (CsConfigValues *self, GError **error)
{
  g_autoptr (GHashTable) pair =
    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  const ClusterPropertySpec *spec = cs_config_find_spec (self->declared, "PrefixLength");
  CsConfigValue *address = g_hash_table_lookup (self->values, PRIVATE "Address");
  CsConfigValue *length = g_hash_table_lookup (self->values, PRIVATE "PrefixLength");

  if (spec == NULL || address == NULL || address->value == NULL)
    return TRUE;
  g_hash_table_insert (pair, g_strdup ("Address"), g_variant_ref (address->value));
  if (length != NULL && length->value != NULL)
    g_hash_table_insert (pair, g_strdup ("PrefixLength"), g_variant_ref (length->value));
  if (!cluster_plain_value_split_address (pair, error))
    return cs_config_syntax_locate_error (address->line, error);
  if (g_hash_table_lookup (pair, "Address") == address->value)
    return TRUE;
  g_variant_unref (address->value);
  address->value = g_variant_ref (g_hash_table_lookup (pair, "Address"));
  length = g_new0 (CsConfigValue, 1);
  *length = (CsConfigValue){ address->line, spec, g_variant_ref (g_hash_table_lookup (pair, "PrefixLength")) };
  g_hash_table_insert (self->values, g_strdup (PRIVATE "PrefixLength"), length);
  return TRUE;
}

/**
 * cs_config_values_read:
 * @self: the input; an object without a section has no values
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the line
 *
 * Returns: whether every line of the object's section was understood
 */
gboolean
cs_config_values_read (CsConfigValues *self, GError **error)
{
  const CsConfigSection *section = self->object->section;
  const CsConfigEntry *type_line = NULL;
  g_autofree char *type = NULL;

  self->values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_value);
  if (section == NULL)
    return TRUE;
  if (self->object->kind->kind == CS_OBJECT_RESOURCE && !read_type (self, &type_line, &type, error))
    return cs_config_syntax_locate_error (type_line != NULL ? type_line->line : section->line, error);
  self->type = type != NULL ? cs_model_get_type_by_name (self->source->model, type) : NULL;
  for (guint i = 0; i < section->entries->len; i++)
    {
      CsConfigEntry entry = *(const CsConfigEntry *) section->entries->pdata[i];

      if (section->entries->pdata[i] == type_line)
        entry.text = type;
      if (!read_entry (self, &entry, error))
        return cs_config_syntax_locate_error (entry.line, error);
    }
  return split_address (self, error);
}

/**
 * cs_config_values_clear:
 * @self: values
 *
 * Frees what cs_config_values_read() set.
 */
void
cs_config_values_clear (CsConfigValues *self)
{
  g_clear_pointer (&self->values, g_hash_table_unref);
}
