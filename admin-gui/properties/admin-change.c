/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-change.h"
#include "admin-field-text.h"

static void
free_change (gpointer data)
{
  AdminChange *self = data;

  g_free (self->path);
  g_variant_unref (self->arguments);
  g_free (self);
}

static void
add (GPtrArray  *changes,
     AdminForm  *form,
     guint       index,
     const char *method,
     GVariant   *arguments)
{
  AdminChange *self = g_new0 (AdminChange, 1);

  self->index = index;
  self->path = g_strdup (admin_form_get_path (form, index));
  self->method = method;
  self->arguments = g_variant_ref_sink (arguments);
  g_ptr_array_add (changes, self);
}

/* SetProperties, SetPrivateProperties and ResetProperties: each takes what there is for it at once. */
static void
add_values (GPtrArray     *changes,
            AdminForm     *form,
            guint          index,
            AdminProperty *only)
{
  g_auto(GVariantDict) common = G_VARIANT_DICT_INIT (NULL), private = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GPtrArray) defaults = g_ptr_array_new ();
  GPtrArray *properties = admin_form_get_properties (form);
  guint n_common = 0, n_private = 0;

  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);
      GVariant *value = admin_property_get_value (properties->pdata[i]);
      gboolean is_private = field->road == ADMIN_ROAD_PRIVATE;

      if ((only != NULL && only != properties->pdata[i]) || !admin_property_changes (properties->pdata[i], index)
          || (!is_private && field->road != ADMIN_ROAD_COMMON))
        continue;
      if (value == NULL && (field->flags & ADMIN_FIELD_JOINT))
        value = field->fallback;
      if (value == NULL)
        g_ptr_array_add (defaults, field->name);
      else
        g_variant_dict_insert_value (is_private ? &private : &common, field->name, value);
      n_common += value != NULL && !is_private;
      n_private += value != NULL && is_private;
    }
  if (n_common > 0)
    add (changes, form, index, "SetProperties", g_variant_new ("(@a{sv})", g_variant_dict_end (&common)));
  if (n_private > 0)
    add (changes, form, index, "SetPrivateProperties", g_variant_new ("(@a{sv})", g_variant_dict_end (&private)));
  if (defaults->len > 0)
    add (changes, form, index, "ResetProperties", g_variant_new ("(@as)", g_variant_new_strv ((const char *const *) defaults->pdata, defaults->len)));
}

static const char **
get_words (GVariant *value)
{
  return value != NULL ? g_variant_get_strv (value, NULL) : g_new0 (const char *, 1);
}

static GVariant *
build_paths (GVariant   *names,
             GHashTable *nodes)
{
  g_autofree const char **words = get_words (names);
  GVariantBuilder paths;

  g_variant_builder_init (&paths, G_VARIANT_TYPE_OBJECT_PATH_ARRAY);
  for (guint i = 0; words[i] != NULL; i++)
    if (g_hash_table_contains (nodes, words[i]))
      g_variant_builder_add (&paths, "o", g_hash_table_lookup (nodes, words[i]));
  return g_variant_builder_end (&paths);
}

/* Names in @here that are not in @there; no name stands for all nodes. */
static GPtrArray *
subtract_nodes (GVariant   *here,
                GVariant   *there,
                GHashTable *nodes)
{
  g_autofree const char **from = get_words (here), **without = get_words (there);
  g_autoptr(GList) all = g_list_sort (g_hash_table_get_keys (nodes), (GCompareFunc) g_strcmp0);
  GPtrArray *rest = g_ptr_array_new ();

  for (GList *l = all; l != NULL; l = l->next)
    if ((from[0] == NULL || g_strv_contains (from, l->data)) && without[0] != NULL && !g_strv_contains (without, l->data))
      g_ptr_array_add (rest, l->data);
  return rest;
}

/* First those that come, so that there is always one. */
static void
add_possible_owners (GPtrArray     *changes,
                     AdminForm     *form,
                     guint          index,
                     AdminProperty *property,
                     GHashTable    *nodes)
{
  GVariant *before = admin_property_get_before (property, index), *after = admin_property_get_value (property);
  g_autoptr(GPtrArray) come = subtract_nodes (after, before, nodes), go = subtract_nodes (before, after, nodes);

  for (guint i = 0; i < come->len; i++)
    add (changes, form, index, "AddPossibleOwner", g_variant_new ("(o)", g_hash_table_lookup (nodes, come->pdata[i])));
  for (guint i = 0; i < go->len; i++)
    add (changes, form, index, "RemovePossibleOwner", g_variant_new ("(o)", g_hash_table_lookup (nodes, go->pdata[i])));
}

static void
add_others (GPtrArray     *changes,
            AdminForm     *form,
            guint          index,
            GHashTable    *nodes,
            AdminProperty *only)
{
  GPtrArray *properties = admin_form_get_properties (form);

  for (guint i = 0; i < properties->len; i++)
    {
      AdminProperty *property = properties->pdata[i];
      GVariant *value = admin_property_get_value (property);
      const char *text = value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : "";

      if ((only != NULL && only != property) || !admin_property_changes (property, index))
        continue;
      switch (admin_property_get_field (property)->road)
        {
        case ADMIN_ROAD_PREFERRED:
          add (changes, form, index, "SetPreferredOwners", g_variant_new ("(@ao)", build_paths (value, nodes)));
          break;
        case ADMIN_ROAD_POSSIBLE:
          add_possible_owners (changes, form, index, property, nodes);
          break;
        case ADMIN_ROAD_DEPENDENCIES:
          add (changes, form, index, "SetDependencyExpression", g_variant_new ("(s)", text));
          break;
        case ADMIN_ROAD_NAME:
          add (changes, form, index, "Rename", g_variant_new ("(s)", text));
          break;
        case ADMIN_ROAD_COMMON:
        case ADMIN_ROAD_PRIVATE:
          break;
        }
    }
}

/**
 * admin_change_list:
 * @form: a form
 * @nodes: (element-type utf8 utf8): path of each node by its name
 * @only: (nullable): one of its properties; %NULL: all
 *
 * Returns: (transfer full) (element-type AdminChange): the calls that make what was written come true, object by object
 */
GPtrArray *
admin_change_list (AdminForm     *form,
                   GHashTable    *nodes,
                   AdminProperty *only)
{
  GPtrArray *changes = g_ptr_array_new_with_free_func (free_change);

  for (guint i = 0; i < admin_form_get_n_objects (form); i++)
    {
      add_values (changes, form, i, only);
      add_others (changes, form, i, nodes, only);
    }
  return changes;
}
