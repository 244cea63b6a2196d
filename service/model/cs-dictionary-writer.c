/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-dictionary-layout.h"
#include "cs-dictionary-writer.h"

#define USUAL_BYTES 500
#define USUAL_ENTRIES 16

static void
align (GString *data)
{
  for (gsize end = cs_dictionary_align (data->len); data->len < end;)
    g_string_append_c (data, '\0');
}

/* Completes the container that begins at @start. Its offsets count toward the size that determines their width. */
static void
append_offsets (GString *data, gsize start, const gsize *offsets, gsize n_offsets)
{
  gsize width = 1;

  while (cs_dictionary_get_offset_width (data->len - start + n_offsets * width) > width)
    width *= 2;
  for (gsize i = 0; i < n_offsets; i++)
    for (gsize byte = 0; byte < width; byte++)
      g_string_append_c (data, (char) (offsets[i] >> 8 * byte));
}

/* Every writer must be finished with cs_dictionary_writer_end(). */
void
cs_dictionary_writer_init (CsDictionaryWriter *self)
{
  self->data = g_string_sized_new (USUAL_BYTES);
  self->ends = g_array_sized_new (FALSE, FALSE, sizeof (gsize), USUAL_ENTRIES);
}

/* Consumes @value if it is floating. */
void
cs_dictionary_writer_add (CsDictionaryWriter *self, const char *key, GVariant *value)
{
  g_autoptr(GVariant) given = g_variant_ref_sink (value), normal = NULL;
  gsize key_size = strlen (key) + 1, start, value_start;

  g_return_if_fail (given != NULL && g_utf8_validate (key, -1, NULL));
  normal = g_variant_get_normal_form (given);
  align (self->data);
  start = self->data->len;
  g_string_append_len (self->data, key, (gssize) key_size);
  align (self->data);
  value_start = self->data->len;
  g_string_set_size (self->data, value_start + g_variant_get_size (normal));
  g_variant_store (normal, self->data->str + value_start);
  g_string_append_c (self->data, '\0');
  g_string_append (self->data, g_variant_get_type_string (normal));
  append_offsets (self->data, start, &key_size, 1);
  g_array_append_val (self->ends, self->data->len);
}

/* Adds the entries of another `a{sv}`, which is not consumed. */
void
cs_dictionary_writer_add_all (CsDictionaryWriter *self, GVariant *dictionary)
{
  g_autoptr(GVariant) normal = NULL;
  CsDictionaryCursor cursor;

  g_return_if_fail (g_str_equal (g_variant_get_type_string (dictionary), "a{sv}"));
  normal = g_variant_get_normal_form (dictionary);
  cs_dictionary_cursor_init (&cursor, normal);
  while (cs_dictionary_cursor_next (&cursor))
    {
      align (self->data);
      g_string_append_len (self->data, cursor.entry, (gssize) cursor.entry_size);
      g_array_append_val (self->ends, self->data->len);
    }
}

/* Returns: (transfer floating): the dictionary */
GVariant *
cs_dictionary_writer_end (CsDictionaryWriter *self)
{
  g_autoptr(GString) data = g_steal_pointer (&self->data);
  g_autoptr(GArray) ends = g_steal_pointer (&self->ends);
  g_autoptr(GBytes) bytes = NULL;

  append_offsets (data, 0, (const gsize *) ends->data, ends->len);
  bytes = g_bytes_new (data->str, data->len); /* a copy without the spare capacity */
  return g_variant_new_from_bytes (G_VARIANT_TYPE_VARDICT, bytes, TRUE);
}
