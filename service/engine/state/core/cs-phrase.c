/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-duration.h"
#include "cluster-shell.h"
#include "cs-phrase.h"

/* Names, durations and hints inside messages. */

CsPhrase
cs_phrase_format (const char *format, ...)
{
  CsPhrase phrase;
  const char *end;
  va_list arguments;

  va_start (arguments, format);
  g_vsnprintf (phrase.text, sizeof phrase.text, format, arguments);
  va_end (arguments);
  /* Truncation can split a character. */
  if (!g_utf8_validate (phrase.text, -1, &end))
    phrase.text[end - phrase.text] = '\0';
  return phrase;
}

CsPhrase
cs_phrase_word (const char *name)
{
  g_autofree char *quoted = cluster_shell_quote (name);

  return cs_phrase_format ("%s", quoted);
}

CsPhrase
cs_phrase_duration (gint64 ms)
{
  g_autofree char *text = cluster_duration_format (CLAMP (ms, 0, G_MAXINT64 / 1000) * 1000);

  return cs_phrase_format ("%s", text);
}

/*
 * Returns: (transfer full): an error message that ends in what an operator can do. The reason of a group or a resource
 * is a CsWhy, which keeps the parts.
 */
char *
cs_phrase_with_hint (const char *cause, const char *hint)
{
  return g_strconcat (cause, "; ", hint, NULL);
}
