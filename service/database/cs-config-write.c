/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-plain-value.h"
#include "cs-config-syntax.h"
#include "cs-config-write.h"
#include "cs-migrate-config.h"
#include "cs-migrate.h"
#include "cs-secret.h"

typedef struct
{
  const CsConfigKind *kind;
  char *id;
  char *key;
  const char *name;
  const char *group; /* the name of the group that it is, or belongs to; otherwise empty */
} Object;

typedef struct
{
  const CsConfigSource *source;
  guint format;
  GString *text;
  GPtrArray *objects;               /* (element-type Object) */
  const CsConfigKind *kind;         /* of the objects that are being collected or written */
  const ClusterPropertySpec *specs; /* (nullable): what the type of the resource that is being written declares */
  const CsResourceType *type;       /* (nullable): of the object that is being written */
} Writer;

static void
free_object (gpointer data)
{
  Object *object = data;

  g_free (object->id);
  g_free (object->key);
  g_free (object);
}

static const char *
get_string (const CsConfigSource *source, const CsConfigKind *kind, const char *id, const char *property)
{
  g_autofree char *key = cs_config_kind_build_key (kind, id, property);
  GVariant *value = cs_tree_lookup (source->tree, key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : "";
}

/* An id without an object is written as it is, so that applying the file reports it. */
static const char *
id_to_name (CsObjectKind kind, const char *id, gpointer user_data, GError **error)
{
  const Writer *self = user_data;
  const char *name = get_string (self->source, cs_config_kind_get (kind), id, "Name");

  return *name != '\0' ? name : id;
}

static gboolean
collect_object (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Writer *self = user_data;
  const char *start = key + strlen (self->kind->folder);
  g_autofree char *id = g_strndup (start, strcspn (start, "/"));
  const Object *last = self->objects->len > 0 ? self->objects->pdata[self->objects->len - 1] : NULL;
  Object *object;

  if (last != NULL && last->kind == self->kind && g_str_equal (last->id, id))
    return TRUE;
  object = g_new0 (Object, 1);
  object->kind = self->kind;
  object->id = g_steal_pointer (&id);
  object->key = cs_config_kind_build_key (self->kind, object->id, NULL);
  object->name = cs_config_kind_get_fixed_name (self->kind, self->source->model, object->id);
  if (object->name == NULL)
    object->name =
      (self->kind->flags & CS_CONFIG_RENAMED) == 0 ? get_string (self->source, self->kind, object->id, "Name") : "";
  object->group = self->kind->kind == CS_OBJECT_GROUP ? object->name : "";
  if (self->kind->kind == CS_OBJECT_RESOURCE)
    object->group =
      id_to_name (CS_OBJECT_GROUP, get_string (self->source, self->kind, object->id, "Group"), self, NULL);
  g_ptr_array_add (self->objects, object);
  return TRUE;
}

/* Each group is followed by its resources. The order depends neither on ids nor on the locale. */
static int
compare_objects (gconstpointer a, gconstpointer b)
{
  const Object *first = *(const Object *const *) a, *second = *(const Object *const *) b;
  int order = strcmp (first->group, second->group);

  if (order == 0 && first->kind != second->kind)
    order = first->kind < second->kind ? -1 : 1;
  return order != 0 ? order : strcmp (first->name, second->name);
}

static void
end_line (GString *text, const char *value)
{
  g_string_append (text, " = ");
  cs_config_syntax_append_value (text, value);
  g_string_append_c (text, '\n');
}

/* A dictionary has one line for each entry. A duration shows its unit in the value, not in the name. */
static void
write_property (GString *text, const ClusterPropertySpec *specs, const ClusterPropertySpec *spec, GVariant *value)
{
  g_autofree char *name =
    g_strndup (spec->name, strlen (spec->name) - (g_str_has_suffix (spec->name, "Ms") ? strlen ("Ms") : 0));
  g_autofree char *plain = cluster_plain_value_format (spec->name, spec->unit, value);
  g_autoptr (GVariant) sorted = NULL;
  const char *key, *item;
  GVariantIter iter;

  if (!g_variant_is_of_type (value, G_VARIANT_TYPE ("a{ss}")) || g_variant_n_children (value) == 0)
    {
      gboolean has_unit = *plain != '\0' && g_ascii_isalpha (plain[strlen (plain) - 1]);

      g_string_append (text,
                       has_unit && *name != '\0' && cs_config_find_spec (specs, name) == spec ? name : spec->name);
      end_line (text, plain);
      return;
    }
  sorted = cs_config_sort (value);
  g_variant_iter_init (&iter, sorted);
  while (g_variant_iter_next (&iter, "{&s&s}", &key, &item))
    {
      g_string_append (text, spec->name);
      cs_config_syntax_append_member (text, key);
      end_line (text, item);
    }
}

static gboolean
is_omitted (Writer *self, const ClusterPropertySpec *spec, GVariant *value)
{
  return self->format == 2 ? cs_migrate_config_omits (spec, value) : cs_config_means_unset (spec, value);
}

static void
write_common (Writer *self, const Object *object, const ClusterPropertySpec *specs, const ClusterPropertySpec *spec)
{
  g_autofree char *key = cs_config_kind_build_key (object->kind, object->id, spec->name);
  GVariant *stored = cs_tree_lookup (self->source->tree, key, NULL);
  const CsConfigReference *reference = cs_config_find_reference (object->kind->kind, spec->name);
  const CsChangedDefault *changed = cs_migrate_find_default (object->kind->kind, self->type, spec->name);
  g_autoptr (GVariant) named = NULL, sorted = NULL, shown = NULL, former = NULL;

  /* Without a line, the object would get or keep the present default. */
  if (stored == NULL && changed != NULL)
    stored = former = g_variant_ref_sink (g_variant_new_string (changed->former));
  if (stored == NULL || !g_variant_is_of_type (stored, G_VARIANT_TYPE (spec->type))
      || !cs_config_has_property (self->source, object->kind, spec)
      || (changed == NULL && is_omitted (self, spec, stored)))
    return;
  named = reference != NULL ? cs_config_translate (reference, stored, id_to_name, self, NULL) : NULL;
  if (named != NULL && reference->is_set)
    stored = sorted = cs_config_sort (named);
  else if (named != NULL)
    stored = named;
  shown = cs_secret_show_in_export (self->source->tree, key, stored, self->source->shows_private);
  if (shown != NULL)
    write_property (self->text, specs, spec, shown);
}

static gboolean
write_private (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Writer *self = user_data;
  const char *name = strrchr (key, '/') + 1;
  const ClusterPropertySpec *common = cs_model_get_table (self->source->model, self->kind->kind)->specs;
  const ClusterPropertySpec *spec = cs_config_find_spec (self->specs, name);
  g_autoptr (GVariant) shown = cs_secret_show_in_export (self->source->tree, key, value, self->source->shows_private);
  g_autofree char *plain = NULL;

  if (spec != NULL && (!g_str_equal (spec->name, name) || !g_variant_is_of_type (value, G_VARIANT_TYPE (spec->type))))
    spec = NULL;
  if (shown == NULL || !self->source->exported (key, self->source->user_data))
    {
      g_string_append (self->text, "# ");
      cs_config_syntax_append_value (self->text, name);
      g_string_append (self->text, " is a secret and stays in the database\n");
    }
  else if (is_omitted (self, spec, value))
    return TRUE;
  else if (spec != NULL && cs_config_syntax_is_word (name) && cs_config_find_spec (common, name) == NULL
           && g_ascii_strcasecmp (name, "private") != 0)
    write_property (self->text, self->specs, spec, shown);
  else
    {
      g_string_append (self->text, "private");
      cs_config_syntax_append_member (self->text, name);
      if (spec == NULL && !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
        g_string_append_printf (self->text, ":%s", g_variant_get_type_string (value));
      plain = cluster_plain_value_format (name, spec != NULL ? spec->unit : NULL, shown);
      end_line (self->text, plain);
    }
  return TRUE;
}

static void
append_header (GString *text, const Object *object)
{
  g_string_append (text, object->kind->word);
  if (object->kind->kind == CS_OBJECT_CLUSTER)
    return;
  g_string_append_c (text, ' ');
  cs_config_syntax_append_value (text, object->name);
}

static void
write_object (Writer *self, const Object *object)
{
  const ClusterPropertySpec *specs = cs_model_get_table (self->source->model, object->kind->kind)->specs;
  g_autofree char *folder = cs_config_kind_build_key (object->kind, object->id, "private/");
  CsResourceType *type = NULL;
  gsize start = self->text->len, header_end;

  if (object->kind->kind == CS_OBJECT_RESOURCE)
    type = cs_model_get_type_by_name (self->source->model, get_string (self->source, object->kind, object->id, "Type"));
  self->kind = object->kind;
  self->specs = type != NULL ? type->specs : NULL;
  self->type = type;
  g_string_append (self->text, "\n[");
  append_header (self->text, object);
  header_end = g_string_append (self->text, "]\n")->len;
  for (const ClusterPropertySpec *spec = specs; spec->name != NULL; spec++)
    write_common (self, object, specs, spec);
  cs_tree_visit (self->source->tree, folder, write_private, self);
  /* For these kinds, an empty section means the same as none. */
  if (self->text->len == header_end && (object->kind->flags & (CS_CONFIG_CREATED | CS_CONFIG_KEPT)) == 0)
    g_string_truncate (self->text, start);
}

/* Collects the object with the key @scope, and the resources that the model has in it. */
static void
collect_scope (Writer *self, const char *scope)
{
  const Object *object;
  CsGroup *group;

  for (self->kind = cs_config_kinds; self->kind->word != NULL && !g_str_has_prefix (scope, self->kind->folder);
       self->kind++)
    ;
  if (self->kind->word == NULL)
    return;
  collect_object (scope, NULL, 0, self);
  object = self->objects->pdata[0];
  g_string_append (self->text, "scope = ");
  append_header (self->text, object);
  g_string_append_c (self->text, '\n');
  group = self->kind->kind == CS_OBJECT_GROUP ? cs_model_get_group (self->source->model, object->id) : NULL;
  self->kind = cs_config_kind_get (CS_OBJECT_RESOURCE);
  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      g_autofree char *key =
        cs_config_kind_build_key (self->kind, ((CsResource *) group->resources->pdata[i])->id, NULL);

      collect_object (key, NULL, 0, self);
    }
}

/**
 * cs_config_write:
 * @source: a configuration
 * @format: 2 or 3
 * @scope: (nullable): the key of the only object to write; a group includes its resources
 *
 * Writes the configuration without secrets. See docs/configuration.md.
 *
 * Returns: (transfer full): the text
 */
char *
cs_config_write (const CsConfigSource *source, guint format, const char *scope)
{
  g_autoptr (GPtrArray) objects = g_ptr_array_new_with_free_func (free_object);
  Writer self = { source, format, g_string_new (NULL), objects };

  g_string_printf (self.text, "# Cluster Server configuration\nformat = %u\n", format);
  if (scope != NULL)
    collect_scope (&self, scope);
  for (self.kind = cs_config_kinds; scope == NULL && self.kind->word != NULL; self.kind++)
    cs_tree_visit (source->tree, self.kind->kind == CS_OBJECT_CLUSTER ? "/cluster/" : self.kind->folder, collect_object,
                   &self);
  g_ptr_array_sort (objects, compare_objects);
  for (guint i = 0; i < objects->len; i++)
    {
      const Object *object = objects->pdata[i];

      if (*object->name != '\0' || object->kind->kind == CS_OBJECT_CLUSTER)
        write_object (&self, object);
    }
  return g_string_free (self.text, FALSE);
}
