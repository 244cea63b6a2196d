/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-excerpt.h"

static char *
cut_at (const char *text, const char *end)
{
  g_autofree char *start = g_strndup (text, end - text);

  return g_strconcat (start, CLUSTER_EXCERPT_MARK, NULL);
}

char *
cluster_excerpt_bytes (const char *text, gsize max_bytes)
{
  g_autofree char *valid = g_utf8_make_valid (text, (gssize) strnlen (text, max_bytes + 1));

  if (strlen (valid) <= max_bytes)
    return g_steal_pointer (&valid);
  return cut_at (valid, g_utf8_prev_char (valid + max_bytes - strlen (CLUSTER_EXCERPT_MARK) + 1));
}

char *
cluster_excerpt_characters (const char *text, glong max_characters)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);

  if (g_utf8_strlen (valid, -1) <= max_characters)
    return g_steal_pointer (&valid);
  return cut_at (valid, g_utf8_offset_to_pointer (valid, max_characters - 1));
}
