/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-database-key.h"
#include "admin-past.h"
#include "admin-value.h"

/* The cluster at another time, as StateAt answers: its configuration in words, and what is different from another. */

typedef struct
{
  const char *kind;     /* (nullable): no configuration */
  const char *id;
  GHashTable *values;   /* name -> value */
} Item;

static void
item_free (gpointer data)
{
  Item *item = data;

  g_hash_table_unref (item->values);
  g_free (item);
}

/* The cluster has most of its own in one dictionary. */
static void
collect (GHashTable *values,
         GVariant   *properties,
         const char *prefix)
{
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, properties);
  while (g_variant_iter_next (&iter, "{&sv}", &name, &value))
    {
      gboolean is_settings = g_str_equal (name, "Settings"), is_private = g_str_equal (name, "PrivateProperties");

      if (*prefix == '\0' && (is_settings || is_private) && g_variant_is_of_type (value, G_VARIANT_TYPE_VARDICT))
        {
          collect (values, value, is_private ? "private/" : "");
          g_variant_unref (value);
        }
      else
        g_hash_table_insert (values, g_strconcat (prefix, name, NULL), value);
    }
}

/* Path -> Item. The lexicon gets the names first: one object speaks of another. */
static GHashTable *
read_objects (GVariant     *objects,
              AdminLexicon *lexicon)
{
  GHashTable *items = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, item_free);

  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      g_autoptr(GVariant) interfaces = NULL, properties = NULL;
      const char *path, *interface;
      GVariant *name, *type;
      Item *item;

      g_variant_get_child (objects, i, "{&o@a{sa{sv}}}", &path, &interfaces);
      if (g_variant_n_children (interfaces) == 0)
        continue;
      g_variant_get_child (interfaces, 0, "{&s@a{sv}}", &interface, &properties);
      item = g_new (Item, 1);
      item->kind = admin_database_key_kind_of (interface);
      item->id = g_strcmp0 (item->kind, "cluster") == 0 ? "" : strrchr (path, '/') + 1;
      item->values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
      collect (item->values, properties, "");
      g_hash_table_insert (items, (gpointer) path, item);
      name = g_hash_table_lookup (item->values, "Name");
      type = g_hash_table_lookup (item->values, "Type");
      if (g_strcmp0 (item->kind, "type") == 0 && name != NULL)
        item->id = g_variant_get_string (name, NULL);
      if (item->kind != NULL && name != NULL)
        admin_lexicon_learn (lexicon, item->kind, item->id, "Name", name);
      if (item->kind != NULL && type != NULL)
        admin_lexicon_learn (lexicon, item->kind, item->id, "Type", type);
    }
  return items;
}

static GList *
sort_names (GHashTable *first,
            GHashTable *second)
{
  GList *names = g_hash_table_get_keys (first);
  GHashTableIter iter;
  gpointer name;

  g_hash_table_iter_init (&iter, second);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    if (!g_hash_table_contains (first, name))
      names = g_list_prepend (names, name);
  return g_list_sort (names, (GCompareFunc) strcmp);
}

/* @was: (nullable), @is: (nullable): one of them is there */
static AdminDifference *
compare_item (const Item   *was,
              const Item   *is,
              AdminLexicon *lexicon)
{
  const Item *item = is != NULL ? is : was;
  AdminDifference *difference = admin_difference_new (admin_lexicon_dup_title (lexicon, item->kind, item->id));
  g_autoptr(GList) names = NULL;

  if (was == NULL || is == NULL)
    {
      admin_difference_set_fate (difference, is == NULL);
      return difference;
    }
  names = sort_names (was->values, is->values);
  for (GList *l = names; l != NULL; l = l->next)
    {
      GVariant *old = g_hash_table_lookup (was->values, l->data), *new = g_hash_table_lookup (is->values, l->data);

      if (old == NULL || new == NULL || !g_variant_equal (old, new))
        admin_difference_add_value (difference, lexicon, item->kind, item->id, l->data, old, new);
    }
  return difference;
}

static void
add_if_any (GPtrArray       *list,
            AdminDifference *difference)
{
  if (admin_difference_count (difference) > 0)
    g_ptr_array_add (list, difference);
  else
    g_object_unref (difference);
}

/**
 * admin_past_compare:
 * @before: the objects at a time, as StateAt answers
 * @after: the objects at another time
 * @lexicon: learns the names of what is gone
 *
 * Returns: (transfer full) (element-type AdminDifference): what is different, object by object
 */
GPtrArray *
admin_past_compare (GVariant     *before,
                    GVariant     *after,
                    AdminLexicon *lexicon)
{
  GPtrArray *list = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr(GHashTable) new = read_objects (after, lexicon), old = read_objects (before, lexicon);

  for (gsize i = 0; i < g_variant_n_children (after); i++)
    {
      const char *path;
      const Item *item;

      g_variant_get_child (after, i, "{&o@a{sa{sv}}}", &path, NULL);
      item = g_hash_table_lookup (new, path);
      if (item != NULL && item->kind != NULL)
        add_if_any (list, compare_item (g_hash_table_lookup (old, path), item, lexicon));
    }
  for (gsize i = 0; i < g_variant_n_children (before); i++)
    {
      const char *path;
      const Item *item;

      g_variant_get_child (before, i, "{&o@a{sa{sv}}}", &path, NULL);
      item = g_hash_table_lookup (old, path);
      if (item != NULL && item->kind != NULL && !g_hash_table_contains (new, path))
        add_if_any (list, compare_item (item, NULL, lexicon));
    }
  return list;
}

/**
 * admin_past_describe:
 * @objects: the objects at a time, as StateAt answers
 * @lexicon: learns the names of what is gone
 *
 * Returns: (transfer full) (element-type AdminDifference): the configuration then, object by object: what is as nobody set it is left out
 */
GPtrArray *
admin_past_describe (GVariant     *objects,
                     AdminLexicon *lexicon)
{
  GPtrArray *list = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr(GHashTable) items = read_objects (objects, lexicon), none = g_hash_table_new (g_str_hash, g_str_equal);

  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      AdminDifference *difference;
      g_autoptr(GList) names = NULL;
      const char *path;
      const Item *item;

      g_variant_get_child (objects, i, "{&o@a{sa{sv}}}", &path, NULL);
      item = g_hash_table_lookup (items, path);
      if (item == NULL || item->kind == NULL)
        continue;
      difference = admin_difference_new (admin_lexicon_dup_title (lexicon, item->kind, item->id));
      names = sort_names (item->values, none);
      for (GList *l = names; l != NULL; l = l->next)
        {
          GVariant *value = g_hash_table_lookup (item->values, l->data);
          g_autofree char *label = admin_lexicon_dup_label (lexicon, item->kind, item->id, l->data);
          g_autofree char *text = label != NULL ? admin_lexicon_dup_value (lexicon, item->kind, item->id, l->data, value) : NULL;

          if (label != NULL && !admin_value_is_nothing (text) && !g_str_equal (l->data, "Name")
              && !admin_lexicon_is_default (lexicon, item->kind, item->id, l->data, value))
            admin_difference_add (difference, label, NULL, text);
        }
      g_ptr_array_add (list, difference);
    }
  return list;
}
