/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-plain-list.h"
#include "cluster-spelling.h"

static void
end_item (GPtrArray *items, GString *item)
{
  char *trimmed = cluster_spelling_trim (item->str);

  if (*trimmed != '\0')
    g_ptr_array_add (items, trimmed);
  else
    g_free (trimmed);
  g_string_truncate (item, 0);
}

/* Backslashes are special only directly before a separator: each pair is one backslash, and an odd one escapes the
 * separator. */
static GPtrArray *
split (const char *text, char separator)
{
  GPtrArray *items = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) item = g_string_new (NULL);
  gsize backslashes = 0;

  for (const char *p = text; *p != '\0'; p++)
    {
      if (*p == separator)
        g_string_truncate (item, item->len - (backslashes + 1) / 2);
      if (*p == separator && backslashes % 2 == 0)
        end_item (items, item);
      else
        g_string_append_c (item, *p);
      backslashes = *p == '\\' ? backslashes + 1 : 0;
    }
  end_item (items, item);
  return items;
}

static GVariant *
parse_strings (const char *text)
{
  g_autoptr (GPtrArray) items = split (text, ',');

  return g_variant_new_strv ((const char *const *) items->pdata, items->len);
}

static GVariant *
parse_levels (const char *text)
{
  g_autoptr (GPtrArray) levels = split (text, ';');
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aas"));
  for (guint i = 0; i < levels->len; i++)
    g_variant_builder_add_value (&builder, parse_strings (levels->pdata[i]));
  return g_variant_builder_end (&builder);
}

static GVariant *
parse_pairs (const char *name, const char *text, GError **error)
{
  g_autoptr (GPtrArray) items = split (text, ',');
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  g_auto (GVariantBuilder) pairs = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (guint i = 0; i < items->len; i++)
    {
      char *key = items->pdata[i], *equals = strchr (key, '=');

      /* The item is not quoted, because it may be the second half of a password. */
      if (equals == NULL || equals == key)
        {
          g_set_error (
            error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
            _ ("%s is a list such as a=1,b=2, but item %u is not NAME=VALUE. Write a comma inside a value as “\\,”"),
            name, i + 1);
          return NULL;
        }
      *equals = '\0';
      if (!g_hash_table_add (seen, g_strchomp (key)))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("%s contains “%s” twice. Remove one of them"), name, key);
          return NULL;
        }
      g_variant_builder_add (&pairs, "{ss}", key, g_strchug (equals + 1));
    }
  return g_variant_builder_end (&pairs);
}

/**
 * cluster_plain_list_parse:
 * @name: the property, for messages
 * @type: `as` for `a, b`; `a{ss}` for `a=1, b=2`; `aas` for `a; b, c`
 * @text: the list. Blanks around items, and empty items, are ignored
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: (transfer floating) (nullable): the value
 */
GVariant *
cluster_plain_list_parse (const char *name, const char *type, const char *text, GError **error)
{
  if (g_str_equal (type, "a{ss}"))
    return parse_pairs (name, text, error);
  return g_str_equal (type, "aas") ? parse_levels (text) : parse_strings (text);
}

static char *
format_item (GVariant *item)
{
  const char *key, *value;
  GString *text;

  if (g_variant_is_of_type (item, G_VARIANT_TYPE_STRING_ARRAY))
    return cluster_plain_list_format (item);
  if (g_variant_is_of_type (item, G_VARIANT_TYPE_STRING))
    text = g_string_new (g_variant_get_string (item, NULL));
  else
    {
      g_variant_get (item, "{&s&s}", &key, &value);
      text = g_string_new (NULL);
      g_string_printf (text, "%s=%s", key, value);
    }
  g_string_replace (text, ",", "\\,", 0);
  return g_string_free (text, FALSE);
}

/**
 * cluster_plain_list_format:
 * @value: an `as`, `a{ss}` or `aas`
 *
 * Returns: (transfer full): the list as plain text, which cannot express every value: an empty item is lost, for
 * example
 */
char *
cluster_plain_list_format (GVariant *value)
{
  const char *separator = g_variant_is_of_type (value, G_VARIANT_TYPE ("aas")) ? "; " : ", ";
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr (GVariant) item = g_variant_get_child_value (value, i);
      g_autofree char *formatted = format_item (item);

      g_string_append_printf (text, "%s%s", i > 0 ? separator : "", formatted);
    }
  return g_string_free (text, FALSE);
}
