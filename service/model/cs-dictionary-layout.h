/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The serialized form of an `a{sv}`. Source: the GVariant specification 1.0.
 *
 *   dictionary: the entries, each aligned, and then the offset of the end of each
 *   entry:      the key with its terminator, the aligned value, a zero byte, the value's type, the key's size
 *
 * Offsets are little-endian, and their width depends on the size of their container. */

typedef struct
{
  const char *entry; /* the current one */
  gsize entry_size;
  /*< private >*/
  const char *data;
  gsize size;
  gsize next_offset; /* the position of the offset that ends the next entry */
  gsize next_entry;
} CsDictionaryCursor;

gsize cs_dictionary_align (gsize position);
gsize cs_dictionary_get_offset_width (gsize container_size);
void cs_dictionary_cursor_init (CsDictionaryCursor *self, GVariant *dictionary);
gboolean cs_dictionary_cursor_next (CsDictionaryCursor *self);

G_END_DECLS
