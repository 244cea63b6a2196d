/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-dictionary-layout.h"

gsize
cs_dictionary_align (gsize position)
{
  return (position + 7) & ~(gsize) 7;
}

/* @container_size includes the offsets. */
gsize
cs_dictionary_get_offset_width (gsize container_size)
{
  return container_size <= G_MAXUINT8 ? 1 : container_size <= G_MAXUINT16 ? 2 : container_size <= G_MAXUINT32 ? 4 : 8;
}

static gsize
read_offset (const char *data, gsize width)
{
  gsize offset = 0;

  while (width-- > 0)
    offset = offset << 8 | (guint8) data[width];
  return offset;
}

/* Places the cursor before the first entry. @dictionary must be in normal form, and outlive the cursor. */
void
cs_dictionary_cursor_init (CsDictionaryCursor *self, GVariant *dictionary)
{
  gsize size = g_variant_get_size (dictionary);
  gsize width = cs_dictionary_get_offset_width (size);

  *self = (CsDictionaryCursor){ .data = g_variant_get_data (dictionary), .size = size };
  if (size > 0)
    self->next_offset = read_offset (self->data + size - width, width);
}

/* Returns: whether there was another entry */
gboolean
cs_dictionary_cursor_next (CsDictionaryCursor *self)
{
  gsize width = cs_dictionary_get_offset_width (self->size);
  gsize end;

  if (self->next_offset >= self->size)
    return FALSE;
  end = read_offset (self->data + self->next_offset, width);
  self->entry = self->data + self->next_entry;
  self->entry_size = end - self->next_entry;
  self->next_entry = cs_dictionary_align (end);
  self->next_offset += width;
  return TRUE;
}
