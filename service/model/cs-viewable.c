/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-viewable.h"

/* The cluster cannot know what a variable or a parameter means to a program, so it shows only the few that it does
 * know. docs/secrets.md lists them. */

/* Shorter values, such as "app" or "80", occur inside other words by chance. */
#define PRINTED_LENGTH_MIN 6

static gboolean
has_suffix (const char *name, const char *const *suffixes)
{
  while (*suffixes != NULL && !g_str_has_suffix (name, *suffixes))
    suffixes++;
  return *suffixes != NULL;
}

static gboolean
is_harmless_parameter (const char *name, const char *text)
{
  static const char *const switches[] = { "0", "1", "false", "no", "off", "on", "true", "yes", NULL };
  static const char *const names[] = { "address",   "cidr_netmask",  "clientspec", "device",         "directory",
                                       "fsid",      "drbd_resource", "fstype",     "group",          "host",
                                       "host_list", "hostname",      "image",      "interface",      "ip",
                                       "name",      "nic",           "user",       "vg_access_mode", "vgname",
                                       "lvname",    "node_list",     "volgrpname", "username",       NULL };
  static const char *const paths[] = { "binary", "conf", "config", "dir",    "directory", "file",   "httpd", "log",
                                       "pgctl",  "pid",  "psql",   "pgdata", "script",    "socket", "state", NULL };
  static const char *const numbers[] = { "count", "delay", "interval", "port", "timeout", NULL };
  g_autofree char *lower = g_ascii_strdown (name, -1), *value = g_ascii_strdown (text, -1);

  if (strpbrk (text, "=?") != NULL)
    return FALSE;
  return g_strv_contains (switches, value) || g_strv_contains (names, lower)
         || (*text == '/' && strchr (text, ' ') == NULL && has_suffix (lower, paths))
         || (text[strspn (text, G_CSET_DIGITS)] == '\0' && has_suffix (lower, numbers));
}

static void
add_printable (GPtrArray *found, const char *text)
{
  if (found != NULL && *text != '\0')
    g_ptr_array_add (found, g_strconcat (strlen (text) < PRINTED_LENGTH_MIN ? CS_VIEWABLE_WORD : "", text, NULL));
}

/* A program may print only one value from its options: that of NAME=VALUE, --option=VALUE or --env=NAME=VALUE. */
static void
add_assigned (GPtrArray *found, const char *word)
{
  const char *first = strchr (word, '='), *second = first != NULL && *word == '-' ? strchr (first + 1, '=') : NULL;

  if (first != NULL)
    add_printable (found, first + 1);
  if (second != NULL)
    add_printable (found, second + 1);
}

static GStrv
split_words (const char *text)
{
  GStrv words = NULL;

  return g_shell_parse_argv (text, NULL, &words, NULL) ? words : g_strsplit (text, " ", -1);
}

/* Whether a command sets variables with env(1), or with the options of a container engine or of systemd-run. */
static gboolean
sets_variables (const char *command, GPtrArray *found)
{
  static const char *const options[] = { "-e", "-E", "--env", "--setenv", NULL };
  g_auto (GStrv) words = strchr (command, '=') != NULL && strchr (command, ' ') != NULL ? split_words (command) : NULL;
  gboolean follows_env = FALSE, has_any = FALSE;

  for (guint i = 0; words != NULL && words[i] != NULL; i++)
    {
      const char *word = words[i];
      gboolean is_assignment = word[strspn (word, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_")] == '=';

      if ((is_assignment && (follows_env || (i > 0 && g_strv_contains (options, words[i - 1]))))
          || g_str_has_prefix (word, "--env=") || g_str_has_prefix (word, "--setenv="))
        {
          has_any = TRUE;
          add_assigned (found, word);
        }
      follows_env |= g_str_equal (word, "env") || g_str_has_suffix (word, "/bin/env");
    }
  return has_any;
}

gboolean
cs_viewable_check (const char *property, const char *name, const char *text, GPtrArray *found)
{
  gboolean is_parameter = g_str_equal (property, "Parameters");
  g_auto (GStrv) words = NULL;

  if (!is_parameter && !g_str_equal (property, "Environment"))
    return name != NULL || !sets_variables (text, found);
  if (is_parameter && name != NULL && is_harmless_parameter (name, text))
    return TRUE;
  add_printable (found, text);
  words = found != NULL && strchr (text, '=') != NULL ? split_words (text) : NULL;
  for (guint i = 0; words != NULL && words[i] != NULL; i++)
    add_assigned (found, words[i]);
  return FALSE;
}
