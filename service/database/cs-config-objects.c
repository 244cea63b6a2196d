/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-spelling.h"
#include "cs-config-objects.h"

#define ID_DIGITS 16

/* The ways to compare names, from strict to lenient. A stricter match wins, because a cluster may have both "web" and
 * "Web". */
typedef enum
{
  MATCH_EXACT,
  MATCH_NORMAL_FORM,
  MATCH_FOLDED,
  N_MATCHES,
} Match;

struct CsConfigObjects
{
  GPtrArray *objects; /* (element-type CsConfigObject) */
  GHashTable *index;  /* make_key() -> object, or NULL if several objects match */
};

static void
free_object (gpointer data)
{
  g_free (((CsConfigObject *) data)->id);
  g_free (data);
}

static char *
make_key (CsObjectKind kind, Match match, const char *name)
{
  g_autofree char *simple = NULL;

  if (match != MATCH_EXACT)
    simple = match == MATCH_FOLDED ? cluster_spelling_fold (name) : g_utf8_normalize (name, -1, G_NORMALIZE_NFC);
  return g_strdup_printf ("%u/%u/%s", kind, match, simple != NULL ? simple : name);
}

static void
index_name (CsConfigObjects *self, CsConfigObject *object, const char *name)
{
  for (Match match = MATCH_EXACT; match < N_MATCHES; match++)
    {
      char *key = make_key (object->kind->kind, match, name);
      gboolean is_unique =
        !g_hash_table_contains (self->index, key) || g_hash_table_lookup (self->index, key) == object;

      g_hash_table_insert (self->index, key, is_unique ? object : NULL);
    }
}

static CsConfigObject *
lookup (CsConfigObjects *self, CsObjectKind kind, Match match, const char *name)
{
  g_autofree char *key = make_key (kind, match, name);

  return g_hash_table_lookup (self->index, key);
}

static CsConfigObject *
add_object (CsConfigObjects *self, const CsConfigKind *kind, const char *id, const char *name)
{
  CsConfigObject *object = g_new0 (CsConfigObject, 1);

  object->kind = kind;
  object->id = g_strdup (id);
  object->name = name;
  g_ptr_array_add (self->objects, object);
  index_name (self, object, name);
  return object;
}

static void
add_existing (CsConfigObjects *self, CsModel *model, const CsConfigKind *kind)
{
  g_autoptr (GPtrArray) list = cs_model_list (model, kind->kind);

  if (kind->kind == CS_OBJECT_CLUSTER)
    index_name (self, add_object (self, kind, "", ""), cs_model_get_name (model, kind->kind, ""));
  for (guint i = 0; i < list->len; i++)
    {
      const char *id = *(const char **) list->pdata[i], *name = cs_model_get_name (model, kind->kind, id);
      const char *fixed = cs_config_kind_get_fixed_name (kind, model, id);
      CsConfigObject *object = add_object (self, kind, id, fixed != NULL ? fixed : name);

      if (fixed != NULL && lookup (self, kind->kind, MATCH_EXACT, name) == NULL)
        index_name (self, object, name);
    }
}

static gboolean
has_entry (const CsConfigSection *section, const char *property)
{
  for (guint i = 0; i < section->entries->len; i++)
    if (cluster_spelling_is_property (property, ((const CsConfigEntry *) section->entries->pdata[i])->name))
      return TRUE;
  return FALSE;
}

static gboolean
refuse_duplicate (const CsConfigObject *object, GError **error)
{
  return cs_config_syntax_refuse (error, _ ("the %s “%s” already has a section on line %u. Merge the two sections"),
                                  object->kind->word, object->name, object->section->line);
}

static gboolean
create (CsConfigObjects *self,
        const CsConfigKind *kind,
        const CsConfigSection *section,
        const char *seed,
        GError **error)
{
  g_autofree char *unique = g_strdup_printf ("%s/%s/%s", seed, kind->word, section->name);
  g_autofree char *id = g_compute_checksum_for_string (G_CHECKSUM_SHA256, unique, -1);
  gboolean is_type = kind->kind == CS_OBJECT_RESOURCE_TYPE;
  CsConfigObject *object = lookup (self, kind->kind, MATCH_NORMAL_FORM, section->name);

  if (object != NULL && object->section != NULL)
    return refuse_duplicate (object, error);
  if (*section->name == '\0' || strchr (section->name, '/') != NULL)
    return cs_config_syntax_refuse (error, _ ("the section needs a name without “/”, as in [%s NAME]"), kind->word);
  if ((kind->flags & CS_CONFIG_CREATED) == 0 && !(is_type && has_entry (section, "Module")))
    {
      object = cs_config_objects_find (self, kind->kind, section->name, error);
      return object != NULL && refuse_duplicate (object, error);
    }
  id[ID_DIGITS] = '\0';
  object = add_object (self, kind, is_type ? section->name : id, section->name);
  object->section = section;
  object->is_new = TRUE;
  return TRUE;
}

/* Gives each of @sections to the object that it names in this way, and sets those entries to NULL. */
static gboolean
match_sections (CsConfigObjects *self, GPtrArray *sections, Match match, GError **error)
{
  for (guint i = 0; i < sections->len; i++)
    {
      const CsConfigSection *section = sections->pdata[i];
      const CsConfigKind *kind = section != NULL ? cs_config_objects_find_kind (section->kind, error) : NULL;
      CsConfigObject *object = kind != NULL ? lookup (self, kind->kind, match, section->name) : NULL;

      if (section != NULL && kind == NULL)
        return cs_config_syntax_locate_error (section->line, error);
      if (object == NULL || (object->section != NULL && match == MATCH_FOLDED))
        continue;
      if (object->section != NULL)
        return refuse_duplicate (object, error) || cs_config_syntax_locate_error (section->line, error);
      object->section = section;
      sections->pdata[i] = NULL;
    }
  return TRUE;
}

/**
 * cs_config_objects_new:
 * @model: the cluster; must not change while the result is used
 * @sections: (element-type CsConfigSection): what cs_config_syntax_parse() returned; must outlive the result
 * @seed: a random string, from which the ids of new objects are derived
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the line
 *
 * Returns: (transfer full) (nullable): all objects of the cluster, and those that the file creates
 */
CsConfigObjects *
cs_config_objects_new (CsModel *model, GPtrArray *sections, const char *seed, GError **error)
{
  g_autoptr (CsConfigObjects) self = g_new0 (CsConfigObjects, 1);
  g_autoptr (GPtrArray) open = g_ptr_array_new ();

  self->objects = g_ptr_array_new_with_free_func (free_object);
  self->index = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (const CsConfigKind *kind = cs_config_kinds; kind->word != NULL; kind++)
    add_existing (self, model, kind);
  for (guint i = 1; i < sections->len; i++)
    g_ptr_array_add (open, sections->pdata[i]);
  for (Match match = MATCH_EXACT; match < N_MATCHES; match++)
    if (!match_sections (self, open, match, error))
      return NULL;
  for (guint i = 0; i < open->len; i++)
    {
      const CsConfigSection *section = open->pdata[i];

      if (section != NULL && !create (self, cs_config_objects_find_kind (section->kind, NULL), section, seed, error))
        {
          cs_config_syntax_locate_error (section->line, error);
          return NULL;
        }
    }
  return g_steal_pointer (&self);
}

/**
 * cs_config_objects_free:
 * @self: (transfer full): the objects
 */
void
cs_config_objects_free (CsConfigObjects *self)
{
  g_hash_table_unref (self->index);
  g_ptr_array_unref (self->objects);
  g_free (self);
}

/**
 * cs_config_objects_list:
 * @self: the objects
 *
 * Returns: (transfer none) (element-type CsConfigObject): those of the cluster, then the new ones
 */
GPtrArray *
cs_config_objects_list (CsConfigObjects *self)
{
  return self->objects;
}

/**
 * cs_config_objects_find:
 * @self: the objects
 * @kind: a kind of object
 * @name: a name as the user wrote it
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with a suggestion and without the line
 *
 * Returns: (transfer none) (nullable): the object, if it exists after the file is applied
 */
CsConfigObject *
cs_config_objects_find (CsConfigObjects *self, CsObjectKind kind, const char *name, GError **error)
{
  const CsConfigKind *row = cs_config_kind_get (kind);
  ClusterSuggestion suggestion = { name };
  CsConfigObject *object = NULL;

  for (Match match = MATCH_EXACT; object == NULL && match < N_MATCHES; match++)
    object = lookup (self, kind, match, name);
  if (object != NULL && object->is_dropped && (row->flags & CS_CONFIG_CREATED) != 0)
    {
      cs_config_syntax_refuse (
        error,
        _ ("the %s “%s” would be deleted because the file has no section for it. Add the section, or use --merge"),
        row->word, name);
      return NULL;
    }
  if (object != NULL)
    return object;
  for (guint i = 0; i < self->objects->len; i++)
    if (((CsConfigObject *) self->objects->pdata[i])->kind == row)
      cluster_suggestion_consider (&suggestion, ((CsConfigObject *) self->objects->pdata[i])->name);
  cs_config_syntax_refuse (error, _ ("the %s “%s” does not exist"), row->word, name);
  cluster_suggestion_add_to_error (&suggestion, error);
  return NULL;
}

/**
 * cs_config_objects_find_kind:
 * @word: the first word of a header
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with a suggestion and without the line
 *
 * Returns: (nullable): the kind of section
 */
const CsConfigKind *
cs_config_objects_find_kind (const char *word, GError **error)
{
  ClusterSuggestion suggestion = { word };

  for (const CsConfigKind *kind = cs_config_kinds; kind->word != NULL; kind++)
    if (g_ascii_strcasecmp (kind->word, word) == 0
        || cluster_spelling_is_property (cs_path_kind_to_string (kind->kind), word))
      return kind;
  for (const CsConfigKind *kind = cs_config_kinds; kind->word != NULL; kind++)
    cluster_suggestion_consider (&suggestion, kind->word);
  cs_config_syntax_refuse (error, _ ("“%s” is not a valid section type. A section header looks like [group NAME]"),
                           word);
  cluster_suggestion_add_to_error (&suggestion, error);
  return NULL;
}
