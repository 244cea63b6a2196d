/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-dictionary-lookup.h"

/* A serialized `a{sv}` has its entries, each aligned to 8 bytes and beginning with its key, and then the offset of the
 * end of each. Source: the GVariant specification 1.0, "Framing Offsets" and "Arrays". */

static gsize
get_offset_width (gsize size)
{
  return size <= G_MAXUINT8 ? 1 : size <= G_MAXUINT16 ? 2 : size <= G_MAXUINT32 ? 4 : 8;
}

static guint64
read_offset (const guint8 *data, gsize width)
{
  guint64 offset = 0;

  memcpy (&offset, data, width);
  return GUINT64_FROM_LE (offset);
}

/* Returns: the position of the first entry with @key, or -1. It stays within the data even if that is malformed. */
static gssize
find_entry (GVariant *dictionary, const char *key)
{
  const guint8 *data = g_variant_get_data (dictionary);
  gsize size = g_variant_get_size (dictionary);
  gsize n_entries = data != NULL ? g_variant_n_children (dictionary) : 0;
  gsize width = get_offset_width (size);
  gsize offsets = size - n_entries * width;
  gsize key_size = strlen (key) + 1;
  guint64 start = 0;

  for (gsize i = 0; i < n_entries && start < offsets && key_size <= offsets - start; i++)
    {
      if (memcmp (data + start, key, key_size) == 0)
        return i;
      start = (read_offset (data + offsets + i * width, width) + 7) & ~(guint64) 7;
    }
  return -1;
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
  gssize position;

  g_return_val_if_fail (g_variant_is_of_type (dictionary, G_VARIANT_TYPE_VARDICT), NULL);
  position = find_entry (dictionary, key);
  if (position < 0)
    return NULL;
  entry = g_variant_get_child_value (dictionary, position);
  boxed = g_variant_get_child_value (entry, 1);
  value = g_variant_get_variant (boxed);
  return type == NULL || g_variant_is_of_type (value, type) ? g_steal_pointer (&value) : NULL;
}

/* @format has no wildcards. A pointer that it borrows with `&` is valid as long as @dictionary. */
gboolean
cs_dictionary_lookup (GVariant *dictionary, const char *key, const char *format, ...)
{
  g_autoptr(GVariant) value = cs_dictionary_lookup_value (dictionary, key, NULL);
  va_list arguments;

  if (value == NULL || !has_format (value, format))
    return FALSE;
  va_start (arguments, format);
  g_variant_get_va (value, format, NULL, &arguments);
  va_end (arguments);
  return TRUE;
}
