/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-match.h"

/* How well what somebody types fits a text, in any script. */

/**
 * admin_match_fold:
 * @text: a text
 *
 * Returns: (transfer full): the same without what nobody types when looking for it: capital letters, accents, vowel points, wide and joined forms
 */
char *
admin_match_fold (const char *text)
{
  g_autofree char *whole = NULL, *decomposed = NULL;
  GString *bare;

  if (g_str_is_ascii (text))
    return g_ascii_strdown (text, -1);
  whole = g_utf8_make_valid (text, -1);
  decomposed = g_utf8_normalize (whole, -1, G_NORMALIZE_ALL);
  bare = g_string_sized_new (strlen (decomposed));
  for (const char *at = decomposed; *at != '\0'; at = g_utf8_next_char (at))
    if (!g_unichar_ismark (g_utf8_get_char (at)))
      g_string_append_unichar (bare, g_utf8_get_char (at));
  g_free (decomposed);
  decomposed = g_string_free (bare, FALSE);
  return g_utf8_casefold (decomposed, -1);
}

/**
 * admin_match_split:
 * @typed: what somebody typed
 *
 * Returns: (transfer full): its words, for admin_match_rate()
 */
char **
admin_match_split (const char *typed)
{
  g_autofree char *folded = admin_match_fold (typed);
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  const char *start = folded;

  for (const char *at = folded;; at = g_utf8_next_char (at))
    if (*at == '\0' || g_unichar_isspace (g_utf8_get_char (at)))
      {
        g_autofree char *word = g_strndup (start, (gsize) (at - start));

        if (*word != '\0')
          g_strv_builder_add (builder, word);
        if (*at == '\0')
          return g_strv_builder_end (builder);
        start = g_utf8_next_char (at);
      }
}

static gboolean
begins_word (const char *text,
             const char *at)
{
  return at == text || !g_unichar_isalnum (g_utf8_get_char (g_utf8_prev_char (at)));
}

/* 0: not there, 1: within a word, 2: at the start of one, 3: at the start of the text, 4: all of it. */
static guint
rate_word (const char *text,
           const char *word)
{
  guint best = 0;

  for (const char *at = strstr (text, word); at != NULL && best < 2; at = strstr (g_utf8_next_char (at), word))
    best = at == text ? (at[strlen (word)] == '\0' ? 4 : 3) : begins_word (text, at) ? 2 : 1;
  return best;
}

/**
 * admin_match_rate:
 * @title: what something is called, folded
 * @around: what is said about it, folded
 * @words: (array zero-terminated=1): what is looked for
 *
 * Returns: how well it fits; 0: a word is missing
 */
guint
admin_match_rate (const char  *title,
                  const char  *around,
                  char       **words)
{
  guint sum = 0, n_words = 0;

  for (; words[n_words] != NULL; n_words++)
    {
      guint of_title = rate_word (title, words[n_words]);
      guint of_around = of_title > 0 ? 0 : rate_word (around, words[n_words]);

      if (of_title == 0 && of_around == 0)
        return 0;
      sum += of_title > 0 ? 10 * of_title : MIN (of_around, 2);
    }
  return n_words > 0 ? 1 + sum * 10 / n_words : 1;
}
