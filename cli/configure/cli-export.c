/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cli-export.h"

/* @line is `NAME = VALUE`. Names are escaped as in a URL, so they contain no blank. */
static void
add_key (GVariantDict *keys, const char *section, const char *line)
{
  g_auto (GStrv) parts = g_strsplit (line, " = ", 2);
  g_autoptr (GVariant) value = g_strv_length (parts) == 2 ? g_variant_parse (NULL, parts[1], NULL, NULL, NULL) : NULL;
  g_autofree char *escaped = g_strconcat (section, "/", parts[0], NULL), *key = g_uri_unescape_string (escaped, NULL);

  if (value != NULL && key != NULL)
    g_variant_dict_insert_value (keys, key, value);
}

GVariantDict *
cli_export_read_keys (const char *text)
{
  GVariantDict *keys = g_variant_dict_new (NULL);
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  const char *section = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    if (*lines[i] == '[')
      section = g_strdelimit (lines[i] + 1, "]", '\0');
    else if (section != NULL && *lines[i] != '#')
      add_key (keys, section, lines[i]);
  return keys;
}
