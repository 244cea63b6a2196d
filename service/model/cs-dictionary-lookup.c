/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-dictionary-layout.h"
#include "cs-dictionary-lookup.h"

static gboolean
is_readable_in_place (GVariant *dictionary)
{
  return g_str_equal (g_variant_get_type_string (dictionary), "a{sv}") && g_variant_is_normal_form (dictionary);
}

/* Leaves @cursor at the first entry with @key. Returns: its position, or -1 */
static gssize
find_entry (GVariant *dictionary, const char *key, CsDictionaryCursor *cursor)
{
  cs_dictionary_cursor_init (cursor, dictionary);
  for (gssize i = 0; cs_dictionary_cursor_next (cursor); i++)
    if (g_str_equal (cursor->entry, key))
      return i;
  return -1;
}

/* Returns: the type that @format reads if read_in_place() supports it, otherwise 0 */
static char
get_simple_type (const char *format)
{
  static const char *const formats[] = { "&s", "&o", "t", "u", "b", NULL };

  if (!g_strv_contains (formats, format))
    return '\0';
  return format[strlen (format) - 1];
}

static gboolean
read_in_place (GVariant *dictionary, const char *key, char type, gpointer result)
{
  CsDictionaryCursor cursor;
  const char *value, *type_end;

  if (find_entry (dictionary, key, &cursor) < 0)
    return FALSE;
  type_end = cursor.entry + cursor.entry_size - cs_dictionary_get_offset_width (cursor.entry_size);
  if (type_end[-1] != type || type_end[-2] != '\0')
    return FALSE;
  if (result == NULL)
    return TRUE;
  value = cursor.entry + cs_dictionary_align (strlen (key) + 1);
  if (type == 's' || type == 'o')
    *(const char **) result = value;
  else if (type == 'b')
    *(gboolean *) result = *value != 0;
  else
    memcpy (result, value, type == 't' ? sizeof (guint64) : sizeof (guint32));
  return TRUE;
}

/* g_variant_check_format_string() would log a mismatch as a bug, but here it can be bad input. */
static gboolean
has_format (GVariant *value, const char *format)
{
  const char *type = g_variant_get_type_string (value);

  for (; *format != '\0'; format++)
    if (strchr ("&@^", *format) == NULL && *format != *type++)
      return FALSE;
  return *type == '\0';
}

GVariant *
cs_dictionary_lookup_value (GVariant *dictionary, const char *key, const GVariantType *type)
{
  g_autoptr(GVariant) entry = NULL, boxed = NULL, value = NULL;
  CsDictionaryCursor cursor;
  gssize position;

  if (!is_readable_in_place (dictionary))
    return g_variant_lookup_value (dictionary, key, type);
  position = find_entry (dictionary, key, &cursor);
  if (position < 0)
    return NULL;
  entry = g_variant_get_child_value (dictionary, position);
  boxed = g_variant_get_child_value (entry, 1);
  value = g_variant_get_variant (boxed);
  return type == NULL || g_variant_is_of_type (value, type) ? g_steal_pointer (&value) : NULL;
}

static gboolean
read_with_glib (GVariant *dictionary, const char *key, const char *format, va_list *arguments)
{
  g_autoptr(GVariant) value = cs_dictionary_lookup_value (dictionary, key, NULL);

  if (value == NULL || !has_format (value, format))
    return FALSE;
  g_variant_get_va (value, format, NULL, arguments);
  return TRUE;
}

/* @format has no wildcards. A pointer that it borrows with `&` is valid as long as @dictionary. */
gboolean
cs_dictionary_lookup (GVariant *dictionary, const char *key, const char *format, ...)
{
  char type = get_simple_type (format);
  gboolean is_found;
  va_list arguments;

  /* Serializing it later would free the children that a borrowed pointer points into. */
  g_variant_get_data (dictionary);
  va_start (arguments, format);
  if (type != '\0' && is_readable_in_place (dictionary))
    is_found = read_in_place (dictionary, key, type, va_arg (arguments, gpointer));
  else
    is_found = read_with_glib (dictionary, key, format, &arguments);
  va_end (arguments);
  return is_found;
}
