/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <string.h>

G_BEGIN_DECLS

/* Returns the string @key of the a{sv} @dictionary, or "" if it has none. It is valid as long as @dictionary. */
static inline const char *
cluster_lookup_text (GVariant *dictionary, const char *key)
{
  const char *text = "";

  g_variant_lookup (dictionary, key, "&s", &text);
  return text;
}

/* Returns the boolean @key of the a{sv} @dictionary, or FALSE if it has none. */
static inline gboolean
cluster_lookup_flag (GVariant *dictionary, const char *key)
{
  gboolean flag = FALSE;

  g_variant_lookup (dictionary, key, "b", &flag);
  return flag;
}

/* Orders an array of strings by their bytes, for qsort(), bsearch() and g_ptr_array_sort(). */
static inline int
cluster_compare_strings (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

G_END_DECLS
