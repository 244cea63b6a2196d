/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-password-name.h"

static gboolean
has_any (const char *text, const char *const *words, gboolean (*match) (const char *, const char *))
{
  for (; *words != NULL; words++)
    if (match (text, *words))
      return TRUE;
  return FALSE;
}

static gboolean
contains (const char *text, const char *word)
{
  return strstr (text, word) != NULL;
}

/* OCF metadata has no flag for passwords, so their names decide. */
gboolean
cluster_password_name_matches (const char *name)
{
  static const char *const anywhere[] = { "passwd", "password", "passphrase", "secret",
                                          "apikey", "api_key",  "access_key", NULL };
  static const char *const endings[] = { "pass", "pw", "pwd", "_token", "_cookie", "_credentials", "_community", NULL };
  static const char *const harmless[] = {
    "file", "_path", "_dir", "_script", "_command", "_use_empty", "bypass", NULL
  };
  g_autofree char *lower = g_ascii_strdown (name, -1);
  g_autofree char *words = g_strdelimit (g_strconcat ("_", lower, NULL), "-.", '_');

  if (has_any (words, harmless, g_str_has_suffix) || g_str_equal (name, "PWD") || g_str_equal (name, "OLDPWD"))
    return FALSE;
  return has_any (words, anywhere, contains) || has_any (words, endings, g_str_has_suffix);
}
