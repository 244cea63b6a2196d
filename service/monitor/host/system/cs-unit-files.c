/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glob.h>
#include <string.h>

#include "cs-unit-files.h"

/* The files that define a systemd unit. They are read directly, because an edit counts before a daemon-reload. */

/* In rising order of precedence. Source: systemd.unit(5), without the directories that a boot empties. */
static const char *const directories[] = { "/usr/lib/systemd/system", "/usr/local/lib/systemd/system",
                                           "/etc/systemd/system" };

static char *
complete_name (const char *unit)
{
  static const char *const suffixes[] = { ".service", ".target", ".socket", ".timer", ".path", ".mount" };

  for (guint i = 0; i < G_N_ELEMENTS (suffixes); i++)
    if (g_str_has_suffix (unit, suffixes[i]))
      return g_strdup (unit);
  return g_strconcat (unit, ".service", NULL);
}

/* Adds the possible paths of the unit and of its template, each followed by @suffix. */
static void
add_places (const char *unit, const char *suffix, GPtrArray *paths)
{
  g_autofree char *name = complete_name (unit);
  const char *at = strchr (name, '@'), *type = strrchr (name, '.');

  for (guint i = 0; strchr (name, '/') == NULL && i < G_N_ELEMENTS (directories); i++)
    {
      if (at != NULL)
        g_ptr_array_add (paths,
                         g_strdup_printf ("%s/%.*s@%s%s", directories[i], (int) (at - name), name, type, suffix));
      g_ptr_array_add (paths, g_strdup_printf ("%s/%s%s", directories[i], name, suffix));
    }
}

static void
read_values (const char *path, const char *unit, const char *key, GPtrArray *values)
{
  g_autofree char *text = NULL, *name = complete_name (unit);
  const char *at = strchr (name, '@');
  g_auto (GStrv) lines = NULL;

  if (!g_file_test (path, G_FILE_TEST_IS_REGULAR) || !g_file_get_contents (path, &text, NULL, NULL))
    return;
  *strrchr (name, '.') = '\0';
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) sides = g_strsplit (lines[i], "=", 2);
      GString *value;

      if (g_strv_length (sides) != 2 || !g_str_equal (g_strstrip (sides[0]), key))
        continue;
      value = g_string_new (g_strstrip (sides[1]));
      g_string_replace (value, "%i", at != NULL ? at + 1 : "", 0);
      g_ptr_array_add (values, g_string_free (value, FALSE));
    }
}

/* Returns the values of @key in the unit file that counts, followed by those in the drop-ins. */
static GPtrArray *
list_values (const char *unit, const char *key)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) patterns = g_ptr_array_new_with_free_func (g_free);
  GPtrArray *values = g_ptr_array_new_with_free_func (g_free);
  guint last;

  add_places (unit, "", files);
  for (last = files->len; last > 0 && !g_file_test (files->pdata[last - 1], G_FILE_TEST_EXISTS); last--)
    continue;
  if (last > 0)
    read_values (files->pdata[last - 1], unit, key, values);
  add_places (unit, ".d/*.conf", patterns);
  for (guint i = 0; i < patterns->len; i++)
    {
      glob_t found = { 0 };

      glob (patterns->pdata[i], GLOB_NOESCAPE, NULL, &found);
      for (gsize j = 0; j < found.gl_pathc; j++)
        read_values (found.gl_pathv[j], unit, key, values);
      globfree (&found);
    }
  return values;
}

/* Adds the unit's files, its drop-in directories and its environment files in /etc. They need not exist. */
void
cs_unit_files_add_paths (const char *unit, GPtrArray *paths)
{
  g_autoptr (GPtrArray) files = list_values (unit, "EnvironmentFile");

  add_places (unit, "", paths);
  add_places (unit, ".d", paths);
  for (guint i = 0; i < files->len; i++)
    {
      const char *path = files->pdata[i];

      path += *path == '-';
      if (g_str_has_prefix (path, "/etc/"))
        g_ptr_array_add (paths, g_strdup (path));
    }
}

/* Returns the last value of @key, or NULL if it is unset or empty. */
char *
cs_unit_files_dup_setting (const char *unit, const char *key)
{
  g_autoptr (GPtrArray) values = list_values (unit, key);
  const char *value = values->len > 0 ? values->pdata[values->len - 1] : "";

  return *value != '\0' ? g_strdup (value) : NULL;
}
