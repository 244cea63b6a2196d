/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-node-lines.h"

static char **
split (const char *text)
{
  g_autofree char *body = g_strndup (text, strlen (text) - g_str_has_suffix (text, "\n"));

  return g_strsplit (body, "\n", -1);
}

static gboolean
is_comment (const char *line)
{
  line += strspn (line, " \t\r");
  return *line == '#' || *line == '\0';
}

/* Returns the name of the setting in lowercase, "" for a match without one, or NULL for a common line. */
static char *
find_name (const GRegex *regex, const char *line)
{
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *name = NULL;

  if (!g_regex_match (regex, line, 0, &match))
    return NULL;
  name = g_match_info_fetch (match, 1);
  return g_ascii_strdown (name != NULL ? name : "", -1);
}

/* Moves the lines of @own that set @wanted, or any name if that is NULL, to @text. */
static void
move_settings (const GRegex *regex, char **own, const char *wanted, GString *text)
{
  for (guint i = 0; own[i] != NULL; i++)
    {
      g_autofree char *name = is_comment (own[i]) ? NULL : find_name (regex, own[i]);

      if (name == NULL || *name == '\0' || (wanted != NULL && !g_str_equal (name, wanted)))
        continue;
      g_string_append_printf (text, "%s\n", own[i]);
      *own[i] = '\0';
    }
}

GRegex *
cluster_node_lines_compile (const char *pattern)
{
  return g_regex_new (pattern, G_REGEX_RAW | G_REGEX_CASELESS, 0, NULL);
}

char *
cluster_node_lines_remove (const GRegex *regex, const char *text)
{
  g_auto (GStrv) lines = split (text);
  GString *rest = g_string_new (NULL);
  gboolean has_own = FALSE, has_common = FALSE;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *name = find_name (regex, lines[i]);

      has_own |= name != NULL && *name != '\0';
      has_common |= name == NULL && !is_comment (lines[i]);
      if (name == NULL)
        g_string_append_printf (rest, "%s\n", lines[i]);
    }
  return g_string_free (rest, has_own && !has_common);
}

char *
cluster_node_lines_merge (const GRegex *regex, const char *incoming, const char *own)
{
  g_auto (GStrv) lines = split (incoming), own_lines = split (own);
  GString *text = g_string_new (NULL);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *name = is_comment (lines[i]) ? NULL : find_name (regex, lines[i]);
      gboolean is_own = name != NULL && *name != '\0';
      gsize length = text->len;

      if (is_own)
        move_settings (regex, own_lines, name, text);
      if (text->len == length)
        g_string_append_printf (text, "%s%s\n", is_own ? "#" : "", lines[i]);
    }
  move_settings (regex, own_lines, NULL, text);
  return g_string_free (text, FALSE);
}
