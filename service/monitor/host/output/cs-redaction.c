/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cs-redaction.h"
#include "cs-secret.h"

/* Keeps private keys and passwords out of the text of a configuration file. In doubt, it hides too much. */

#define SECRET_NAME "(?i)(\\.(key|keytab|p12|pfx|jks)$|passw|secret|shadow|token|credential|priv|psk|[._-]key[._-])"

/* The rest of a line is hidden after one of these. */
#define SECRET_WORD                                                                                                    \
  "(?im)((?:passw(?:or)?d|passphrase|(?<!proxy_|proxy|cgi_|sgi_|grpc_|cached_|by)pass(?![a-z])|(?<![a-z])(?:pwd?|psk)" \
  "(?![a-z])|(?:root|bind)pw|secret|token|credential|authorization|bearer|masterauth|stats\\s+auth|username\\s*="      \
  "(?=.*%)|(?<!certificate_|certificate)key(?![a-z])|basic_?auth|^\\s*user\\s+\\S+\\s+o(?:n|ff)(?=\\s))[\\w-]*[\"']?"  \
  "|_auth(?=\\s*=)|://[^/\\s:@]*:(?=[^/\\s]*@)|https?://(?=[^/\\s:@]+@)|(?=\\$[0-9a-z]{1,6}\\$\\S{8}))[^\\n]+"

/* A YAML key that is named like a secret, and the lines below it that hold its value. */
#define SECRET_BLOCK                                                                                                            \
  "(?im)^([ \\t]*+)([^\\n:]*(?:pass|pwd|secret|token|credential|key|psk)[\\w-]*[\"']?:)[ \\t]*(?:[|>][-+0-9]*)?[ \\t]*(?:#.*)?" \
  "(?:(?:[ \\t]*\\r?\\n)++\\1(?:[ \\t]+\\S|- )[^\\n]*+)++"

/* Whether every user of this node can read the file at @path. A file that is kept from some may hold anything. */
gboolean
cs_redaction_is_public (const char *path)
{
  g_autofree char *real = realpath (path, NULL);
  struct stat info;

  if (real == NULL || stat (real, &info) != 0 || (info.st_mode & S_IROTH) == 0)
    return FALSE;
  for (char *slash = strrchr (real, '/'); slash != real; slash = strrchr (real, '/'))
    {
      *slash = '\0';
      if (stat (real, &info) != 0 || (info.st_mode & S_IXOTH) == 0)
        return FALSE;
    }
  return TRUE;
}

/* Returns the text that may be shown, or NULL for a file that is binary, is private to its owner or holds a key. */
char *
cs_redaction_dup_text (const char *path, guint mode, GBytes *content)
{
  g_autoptr (GRegex) words = g_regex_new (SECRET_WORD, 0, 0, NULL);
  g_autoptr (GRegex) blocks = g_regex_new (SECRET_BLOCK, 0, 0, NULL);
  gsize size;
  const char *data = g_bytes_get_data (content, &size);
  g_autofree char *text = NULL, *flat = NULL;

  if ((mode & (S_IRGRP | S_IROTH)) == 0 || g_regex_match_simple (SECRET_NAME, strrchr (path, '/'), 0, 0)
      || (size > 0 && memchr (data, '\0', size) != NULL))
    return NULL;
  text = g_utf8_make_valid (size > 0 ? data : "", (gssize) size);
  if (strstr (text, "PRIVATE KEY") != NULL || strstr (text, "Static key") != NULL)
    return NULL;
  flat = g_regex_replace (blocks, text, -1, 0, "\\1\\2 " CS_SECRET_PLACEHOLDER, 0, NULL);
  return flat != NULL ? g_regex_replace (words, flat, -1, 0, "\\1 " CS_SECRET_PLACEHOLDER, 0, NULL) : NULL;
}

/* Assignments that say who ran the test and where it failed. The search goes on behind them. */
#define HARMLESS "(?i)['\"]?(?<![\\w.-])(?:e?[ug]id|groups|pid|errno|line|port|mode) ?= ?[\\w()]*['\"]?(*SKIP)(*FAIL)|"

/* A quotation, or outside one, the value of an assignment, a password or a URL's password. */
#define QUOTED_OR_ASSIGNED                                                                                             \
  "(?i)(?<!\\w)(['\"])(.*?)\\1(?!\\w)|(\\w ?= ?|passw(?:or)?d:? +|://[^/\\s:@]*:(?=[^/\\s]*@))\\S+"

static gboolean
hide_cb (const GMatchInfo *match, GString *result, gpointer words)
{
  g_autofree char *quote = g_match_info_fetch (match, 1), *text = g_match_info_fetch (match, *quote != '\0' ? 2 : 3);
  g_autofree char *shown = NULL;
  const char *equals = strchr (text, '=');

  if (*quote == '\0')
    shown = g_strconcat (text, CS_SECRET_PLACEHOLDER, NULL);
  else if (equals != NULL)
    shown = g_strdup_printf ("%.*s=" CS_SECRET_PLACEHOLDER, (int) (equals - text), text);
  else
    shown = g_strdup (text);
  if (*quote != '\0' && (strchr (shown, ' ') != NULL || strstr (shown, "://") != NULL || *shown == '$'))
    {
      g_autofree char *whole = shown;

      shown = g_regex_replace (words, whole, -1, 0, "\\1 " CS_SECRET_PLACEHOLDER, 0, NULL);
    }
  g_string_append_printf (result, "%s%s%s", quote, shown, quote);
  return FALSE;
}

/* A server may also repeat the line of its file, indented and without quotes. */
static gboolean
hide_line_cb (const GMatchInfo *match, GString *result, gpointer words)
{
  g_autofree char *line = g_match_info_fetch (match, 0);
  g_autofree char *shown = g_regex_replace (words, line, -1, 0, "\\1 " CS_SECRET_PLACEHOLDER, 0, NULL);

  g_string_append (result, shown != NULL ? shown : CS_SECRET_PLACEHOLDER);
  return FALSE;
}

/* Returns the @output of a configuration test, which must be UTF-8, for everyone who may view the cluster. A server
 * quotes the line that it rejects. The setting's name may be the typo, so every assigned value is hidden. */
char *
cs_redaction_dup_output (const char *output)
{
  g_autoptr (GRegex) words = g_regex_new (SECRET_WORD, 0, 0, NULL);
  g_autoptr (GRegex) values = g_regex_new (HARMLESS QUOTED_OR_ASSIGNED, 0, 0, NULL);
  g_autoptr (GRegex) indented = g_regex_new ("^[ \\t]+\\S.*", G_REGEX_MULTILINE, 0, NULL);
  g_autofree char *rest = g_regex_replace_eval (values, output, -1, 0, 0, hide_cb, words, NULL);
  char *shown = rest != NULL ? g_regex_replace_eval (indented, rest, -1, 0, 0, hide_line_cb, words, NULL) : NULL;

  return shown != NULL ? shown : g_strdup (CS_SECRET_PLACEHOLDER);
}
