/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-entries.h"

/* Treats a string, a dictionary of strings (Parameters) and a list of NAME=VALUE (Environment) alike, as a series of
 * entries. */

/* Returns: (transfer floating) (nullable): the replacement of @item */
static GVariant *
map_item (GVariant *item, CsEntryFunc func, gpointer user_data)
{
  const char *name, *text, *equals, *replacement;
  g_autofree char *prefix = NULL;

  if (g_variant_is_of_type (item, G_VARIANT_TYPE_DICT_ENTRY))
    {
      g_variant_get (item, "{&s&s}", &name, &text);
      replacement = func (name, text, user_data);
      return replacement != NULL ? g_variant_new ("{ss}", name, replacement) : NULL;
    }
  text = g_variant_get_string (item, NULL);
  equals = strchr (text, '=');
  prefix = equals != NULL ? g_strndup (text, equals - text) : NULL;
  replacement = func (prefix, equals != NULL ? equals + 1 : text, user_data);
  if (replacement == NULL)
    return NULL;
  return equals != NULL ? g_variant_new_printf ("%s=%s", prefix, replacement) : g_variant_new_string (replacement);
}

/* Returns: (transfer full): @value with the replacements that @func gives, or @value itself if there are none.
 * Values of other types have no entries. */
GVariant *
cs_entries_map (GVariant *value, CsEntryFunc func, gpointer user_data)
{
  const char *type = g_variant_get_type_string (value), *replacement;
  g_autoptr (GPtrArray) items = NULL;
  gboolean is_changed = FALSE;

  if (g_str_equal (type, "s"))
    {
      replacement = func (NULL, g_variant_get_string (value, NULL), user_data);
      return g_variant_ref_sink (replacement != NULL ? g_variant_new_string (replacement) : value);
    }
  if (!g_str_equal (type, "as") && !g_str_equal (type, "a{ss}"))
    return g_variant_ref (value);
  items = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr (GVariant) item = g_variant_get_child_value (value, i);
      GVariant *mapped = map_item (item, func, user_data);

      is_changed |= mapped != NULL;
      g_ptr_array_add (items, g_variant_ref_sink (mapped != NULL ? mapped : item));
    }
  if (!is_changed)
    return g_variant_ref (value);
  return g_variant_ref_sink (g_variant_new_array (NULL, (GVariant *const *) items->pdata, items->len));
}

void
cs_entries_foreach (GVariant *value, CsEntryFunc func, gpointer user_data)
{
  g_variant_unref (cs_entries_map (value, func, user_data));
}

static const char *
note_unnamed_cb (const char *name, const char *text, gpointer user_data)
{
  *(gboolean *) user_data |= name == NULL;
  return NULL;
}

/* Whether @value consists of entries that cs_entries_lookup() can find. */
gboolean
cs_entries_are_addressable (GVariant *value)
{
  const char *type = g_variant_get_type_string (value);
  gboolean has_unnamed = FALSE;

  if (!g_str_equal (type, "as"))
    return g_str_equal (type, "s") || g_str_equal (type, "a{ss}");
  cs_entries_foreach (value, note_unnamed_cb, &has_unnamed);
  return !has_unnamed;
}

typedef struct
{
  const char *name;
  char *text;
} Search;

static const char *
search_cb (const char *name, const char *text, gpointer user_data)
{
  Search *search = user_data;

  if (g_strcmp0 (name, search->name) == 0)
    {
      g_free (search->text);
      search->text = g_strdup (text);
    }
  return NULL;
}

/* Returns: (transfer full) (nullable): the last entry of @value (nullable) called @name (nullable) */
char *
cs_entries_lookup (GVariant *value, const char *name)
{
  Search search = { name, NULL };

  if (value != NULL)
    cs_entries_foreach (value, search_cb, &search);
  return search.text;
}
