/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "ocf-run-options.h"

/* Reads the parameter run_opts of the container agents. Source: podman-run(1), docker-run(1). */

/* The agents split the options at blanks, and know no quotes. */
char **
ocf_run_options_split (const char *options)
{
  g_autofree char *trimmed = g_strstrip (g_strdup (options));

  return *trimmed != '\0' ? g_regex_split_simple ("[ \t\n]+", trimmed, 0, 0) : g_new0 (char *, 1);
}

/* Returns the value if @words begin with the long option @name, or else NULL. Sets @count to its number of words. */
const char *
ocf_run_options_get (char **words, const char *name, guint *count)
{
  *count = g_str_equal (words[0], name) ? 2 : 1;
  if (*count == 2)
    return words[1];
  return g_str_has_prefix (words[0], name) && words[0][strlen (name)] == '=' ? words[0] + strlen (name) + 1 : NULL;
}

/* Likewise for -v, which may follow switches, as in -itv. */
static const char *
get_short_volume (char **words, guint *count)
{
  const char *rest = *words[0] == '-' ? words[0] + 1 + strspn (words[0] + 1, "diPt") : "";

  if (*rest++ != 'v')
    return NULL;
  *count = *rest == '\0' ? 2 : 1;
  return *count == 2 ? words[1] : rest + (*rest == '=');
}

/* [SOURCE:]DESTINATION[:OPTIONS]. The changes to an overlay (O) do not reach its source. */
static void
read_volume (const char *value, OcfRunMount *mount)
{
  g_auto (GStrv) parts = g_strsplit (*value != '\0' ? value : "/", ":", 3), flags = NULL;
  gboolean has_source = parts[1] != NULL && *parts[1] == '/';

  flags = g_strsplit (parts[has_source + 1] != NULL ? parts[has_source + 1] : "", ",", -1);
  mount->source = g_strdup (has_source ? parts[0] : "");
  mount->destination = g_canonicalize_filename (parts[has_source], "/");
  mount->is_read_only = g_strv_contains ((const char **) flags, "ro") || g_strv_contains ((const char **) flags, "O");
}

static void
read_mount (const char *value, OcfRunMount *mount)
{
  g_auto (GStrv) fields = g_strsplit (value, ",", -1);
  const char *source = "", *destination = "/";
  gboolean has_files = TRUE;

  for (char **key = fields; *key != NULL; key++)
    {
      char *text = strchrnul (*key, '=');

      if (*text != '\0')
        *text++ = '\0';
      if (g_str_equal (*key, "type"))
        has_files = g_str_equal (text, "bind") || g_str_equal (text, "volume");
      else if (g_str_equal (*key, "source") || g_str_equal (*key, "src"))
        source = text;
      else if (g_str_equal (*key, "target") || g_str_equal (*key, "destination") || g_str_equal (*key, "dst"))
        destination = text;
      else if (g_str_equal (*key, "readonly") || g_str_equal (*key, "ro"))
        mount->is_read_only = !g_str_equal (text, "false") && !g_str_equal (text, "0");
    }
  mount->source = has_files ? g_strdup (source) : NULL;
  mount->destination = g_canonicalize_filename (destination, "/");
}

static void
clear_mount (gpointer data)
{
  g_free (((OcfRunMount *) data)->source);
  g_free (((OcfRunMount *) data)->destination);
}

/* Returns: (element-type OcfRunMount) */
GArray *
ocf_run_options_list_mounts (char **words)
{
  GArray *mounts = g_array_new (FALSE, FALSE, sizeof (OcfRunMount));

  g_array_set_clear_func (mounts, clear_mount);
  for (guint i = 0; words[i] != NULL; i++)
    {
      OcfRunMount mount = { .first = i };
      const char *value;

      if ((value = ocf_run_options_get (words + i, "--volume", &mount.count)) != NULL
          || (value = get_short_volume (words + i, &mount.count)) != NULL)
        read_volume (value, &mount);
      else if ((value = ocf_run_options_get (words + i, "--mount", &mount.count)) != NULL)
        read_mount (value, &mount);
      else if ((value = ocf_run_options_get (words + i, "--tmpfs", &mount.count)) != NULL)
        {
          read_volume (value, &mount);
          g_clear_pointer (&mount.source, g_free);
        }
      else
        continue;
      g_array_append_val (mounts, mount);
      i += mount.count - 1;
    }
  return mounts;
}
