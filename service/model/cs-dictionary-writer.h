/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Builds an `a{sv}` that will be serialized anyway, such as an event. It writes the same bytes as a GVariantBuilder,
 * which first allocates three values for every entry. */
typedef struct
{
  /*< private >*/
  GString *data;
  GArray *ends; /* gsize, of each entry */
} CsDictionaryWriter;

void cs_dictionary_writer_init (CsDictionaryWriter *self);
void cs_dictionary_writer_add (CsDictionaryWriter *self, const char *key, GVariant *value);
void cs_dictionary_writer_add_all (CsDictionaryWriter *self, GVariant *dictionary);
GVariant *cs_dictionary_writer_end (CsDictionaryWriter *self);

G_END_DECLS
