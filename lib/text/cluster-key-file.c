/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-key-file.h"
#include "cluster-line.h"
#include "cluster-text-file.h"

#define KEY_FILE_MAX_BYTES ((gsize) 4 * 1024 * 1024)

/* Gives the word at the start of @text the letter case that it has in @words. @ends: the characters that may follow it.
 */
static void
fix_case (char *text, const char *const *words, const char *ends)
{
  for (guint i = 0; words != NULL && words[i] != NULL; i++)
    {
      gsize length = strlen (words[i]);

      if (g_ascii_strncasecmp (text, words[i], length) == 0 && strchr (ends, text[length]) != NULL)
        for (gsize j = 0; j < length; j++)
          text[j] = words[i][j];
    }
}

/* GKeyFile rejects a backslash that starts no escape sequence, as in CORP\anna. Here it stands for itself. */
static void
append_entry (GString *clean, const char *line)
{
  for (const char *p = line; *p != '\0'; p++)
    {
      g_string_append_c (clean, *p);
      if (*p == '\\')
        g_string_append_c (clean, p[1] != '\0' && strchr ("sntr\\;", p[1]) != NULL ? *++p : '\\');
    }
}

static void
append_line (GString *clean, char *line, const char *const *words)
{
  gsize length = strlen (g_strstrip (line));

  if (line[0] == '[' && line[length - 1] == ']')
    {
      line[length - 1] = '\0';
      fix_case (g_strstrip (line + 1), words, " ");
      g_string_append_printf (clean, "[%s]", line + 1);
    }
  else if (line[0] == '#')
    g_string_append (clean, line);
  else
    {
      fix_case (line, words, " \t=[");
      append_entry (clean, line);
    }
}

/**
 * cluster_key_file_load:
 * @file: an empty key file
 * @data: the contents of a file
 * @length: its size in bytes
 * @words: (nullable): keys, and first words of group names, that are accepted in any letter case
 * @error: as for cluster_text_decode(); %G_KEY_FILE_ERROR
 *
 * Loads a key file that a person may have edited. Blanks around lines are ignored. Comments and translations are kept.
 *
 * Returns: whether @data is a key file
 */
gboolean
cluster_key_file_load (GKeyFile *file, const char *data, gsize length, const char *const *words, GError **error)
{
  g_autofree char *text = cluster_text_decode (data, length, error);
  g_autoptr (GString) clean = g_string_new (NULL);
  char *rest = text;

  if (text == NULL)
    return FALSE;
  while (rest != NULL && *rest != '\0')
    {
      append_line (clean, strsep (&rest, "\n"), words);
      g_string_append_c (clean, '\n');
    }
  return g_key_file_load_from_data (file, clean->str, clean->len,
                                    G_KEY_FILE_KEEP_COMMENTS | G_KEY_FILE_KEEP_TRANSLATIONS, error);
}

/**
 * cluster_key_file_read:
 * @file: an empty key file
 * @path: the file to read
 * @words: (nullable): as for cluster_key_file_load()
 * @error: as for cluster_text_read_file() and cluster_key_file_load(); the message names @path
 *
 * Returns: whether the file was loaded
 */
gboolean
cluster_key_file_read (GKeyFile *file, const char *path, const char *const *words, GError **error)
{
  g_autofree char *text = cluster_text_read_file (path, KEY_FILE_MAX_BYTES, error);

  if (text == NULL)
    return FALSE;
  if (cluster_key_file_load (file, text, strlen (text), words, error))
    return TRUE;
  g_prefix_error (error, "%s: ", path);
  return FALSE;
}

/**
 * cluster_key_file_get_list:
 * @file: a key file
 * @group: a group
 * @key: a key
 *
 * A "#" between blanks starts a comment, and double quotes around the list or around each item are ignored.
 *
 * Returns: (transfer full): the items without surrounding blanks, and without empty items; empty if the key is missing
 */
char **
cluster_key_file_get_list (GKeyFile *file, const char *group, const char *key)
{
  g_auto (GStrv) items = g_key_file_get_string_list (file, group, key, NULL, NULL);
  g_autoptr (GStrvBuilder) list = g_strv_builder_new ();
  gboolean is_quoted = items != NULL && items[0] != NULL && items[0][0] == '"', has_ended = FALSE;

  for (guint i = 0; items != NULL && items[i] != NULL && !has_ended; i++)
    {
      char *comment = strstr (items[i], " # ");

      has_ended = comment != NULL;
      if (has_ended)
        *comment = '\0';
      if (is_quoted)
        g_strdelimit (items[i], "\"", ' ');
      if (*g_strstrip (items[i]) != '\0')
        g_strv_builder_add (list, items[i]);
    }
  return g_strv_builder_end (list);
}

/* Removes the comment after each value. This is not for files that a program writes, since GKeyFile escapes no "#". */
void
cluster_key_file_remove_comments (GKeyFile *file)
{
  g_auto (GStrv) groups = g_key_file_get_groups (file, NULL);

  for (guint i = 0; groups[i] != NULL; i++)
    {
      g_auto (GStrv) keys = g_key_file_get_keys (file, groups[i], NULL, NULL);

      for (guint j = 0; keys[j] != NULL; j++)
        {
          g_autofree char *value = g_key_file_get_value (file, groups[i], keys[j], NULL);

          if (strchr (value, '#') == NULL)
            continue;
          cluster_line_remove_comment (value);
          g_key_file_set_value (file, groups[i], keys[j], g_strchomp (value));
        }
    }
}
