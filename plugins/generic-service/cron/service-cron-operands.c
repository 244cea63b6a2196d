/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "service-cron-operands.h"

/* Their last operand is read too. Any other program is taken to write there, as cp and rsync do. */
#define READERS "^(.*/)?(tar|zip|7z|find|du|rm|grep|chown|chmod|for|restic|borg|bup|tarsnap|clamscan|tmpreaper)$"
/* Their operands are not files, or are only looked at. */
#define BYSTANDERS "^(.*/)?(echo|printf|logger|mail|test|\\[+|df|mountpoint|mkdir|tr|cut|awk|expr|systemctl|service)$"
#define UNREAD_OPTIONS "^--(exclude|output|target|dest|te?mp|log|repo|cache)[a-z-]*(?<!-caches)$"
#define VALUE_MAX 4096

static gboolean
matches (const char *pattern, const char *word)
{
  return g_regex_match_simple (pattern, word, G_REGEX_RAW, 0);
}

static char *
replace (const char *text, const char *pattern, const char *replacement)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_RAW, 0, NULL);
  char *result = g_regex_replace_literal (regex, text, -1, 0, replacement, 0, NULL);

  return result != NULL ? result : g_strdup (text);
}

static char *expand (const char *text, GHashTable *variables);

static gboolean
expand_match (const GMatchInfo *match, GString *result, gpointer variables)
{
  g_autofree char *name = g_match_info_fetch (match, 1), *value = g_match_info_fetch (match, 2);
  g_autofree char *used = *name == '\0' ? g_match_info_fetch (match, 3) : NULL;
  const char *known = used != NULL ? g_hash_table_lookup (variables, used) : NULL;

  if (used != NULL)
    g_string_append (result, known != NULL && strlen (known) <= VALUE_MAX ? known : "$");
  else
    g_hash_table_insert (variables, g_steal_pointer (&name), expand (g_strdelimit (value, "()\n=", ' '), variables));
  return FALSE;
}

/* Takes the assignments out of @text, and puts their values where they are used. An unknown value becomes $. */
static char *
expand (const char *text, GHashTable *variables)
{
  g_autoptr (GRegex) regex =
    g_regex_new ("(?<![^\\s;&(])(\\w+)=(\"[^\"]*\"|'[^']*'|\\([^)]*\\)|[^\\s;&|]*)|\\$\\{?(\\w+)(?:\\[@\\])?\\}?",
                 G_REGEX_RAW, 0, NULL);
  char *result = g_regex_replace_eval (regex, text, -1, 0, 0, expand_match, variables, NULL);

  return result != NULL ? result : g_strdup (text);
}

/* Returns: (transfer none) (nullable): the path of @word in @directory (nullable); for a pattern, its directory */
static char *
add_named (ServiceCronOperands *self, const char *word, const char *directory)
{
  char *path, *pattern;

  if (*word != '/' && (directory == NULL || strchr ("$~", *word) != NULL))
    return NULL;
  path = g_canonicalize_filename (word, *word == '/' ? "/" : directory);
  pattern = strstr (path, "/*");
  if (pattern != NULL)
    pattern[pattern == path ? 1 : 0] = '\0';
  g_ptr_array_add (self->named, path);
  return path;
}

/* Returns the working directory after the command, which begins in @start. Both are nullable, and borrowed. */
static const char *
add_command (ServiceCronOperands *self, char **words, const char *start)
{
  const char *directory = start, *previous = "";
  gboolean is_reader = FALSE, is_tar = FALSE;
  char *last = NULL;

  for (guint i = 0; words[i] != NULL && *words[i] != '#'; i++)
    {
      const char *word = words[i];

      if (*word == '\0' || (*word == '-' && matches ("^(cd|pushd)$", previous)))
        continue;
      if (matches ("^(cd|pushd)$", previous))
        return add_named (self, word, directory);
      if (!is_reader && matches (BYSTANDERS, word))
        break;
      if (is_tar && matches ("^(-[a-zA-Z]*C|--directory)$", previous))
        directory = add_named (self, word, directory);
      else if (is_tar && matches ("^(-C|--directory=).", word))
        directory = add_named (self, word[1] == 'C' ? word + 2 : strchr (word, '=') + 1, directory);
      else if (!is_reader && matches (READERS, word))
        {
          is_reader = TRUE;
          is_tar = g_str_has_suffix (word, "tar");
        }
      else if (*word != '-' && !matches (UNREAD_OPTIONS, previous) && (*previous != '\0' || strchr (word, '/') != NULL))
        {
          if (last != NULL)
            g_ptr_array_add (self->read, last);
          last = add_named (self, word, directory);
        }
      previous = word;
    }
  if (last != NULL && is_reader)
    g_ptr_array_add (self->read, last);
  return start;
}

void
service_cron_operands_init (ServiceCronOperands *self, const char *text)
{
  g_autoptr (GHashTable) variables = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autofree char *flat = replace (text, "\\$(\\((?:[^()]++|(?1))*\\))|`[^`]*`", "$_");
  g_autofree char *expanded = expand (flat, variables), *unquoted = replace (expanded, "[\"']", "");
  g_autofree char *plain = replace (unquoted, "\\\\\\n|\\\\[()]|(?:\\b\\d|&)?>[>&]?[ \\t]*[^\\s;&|()]*", " ");
  g_auto (GStrv) commands = g_strsplit_set (plain, ";|&()\n", -1);
  const char *directory = NULL;

  *self = (ServiceCronOperands){ g_ptr_array_new_with_free_func (g_free), g_ptr_array_new () };
  for (guint i = 0; commands[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit_set (commands[i], " \t", -1);

      directory = add_command (self, words, directory);
    }
}

void
service_cron_operands_clear (ServiceCronOperands *self)
{
  g_clear_pointer (&self->read, g_ptr_array_unref);
  g_clear_pointer (&self->named, g_ptr_array_unref);
}
