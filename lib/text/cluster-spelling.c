/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-spelling.h"

/* Longer words get no suggestion, which bounds the cost of a comparison. */
#define WORD_MAX 64

/* Includes the no-break and zero-width spaces that come with text copied from a web page. */
static gboolean
is_blank (const char *at)
{
  gunichar c = g_utf8_get_char (at);

  return g_unichar_isspace (c) || c == '\v' || c == 0x200b || c == 0xfeff;
}

/**
 * cluster_spelling_trim:
 * @text: UTF-8 text
 *
 * Returns: (transfer full): @text without leading and trailing Unicode white space
 */
char *
cluster_spelling_trim (const char *text)
{
  const char *end = text + strlen (text);

  while (text < end && is_blank (text))
    text = g_utf8_next_char (text);
  while (end > text && is_blank (g_utf8_prev_char (end)))
    end = g_utf8_prev_char (end);
  return g_strndup (text, end - text);
}

/**
 * cluster_spelling_fold:
 * @name: the name of an object
 *
 * Returns: (transfer full): a key that is equal for names that differ only in letter case, normal form or surrounding
 * blanks
 */
char *
cluster_spelling_fold (const char *name)
{
  g_autofree char *trimmed = cluster_spelling_trim (name);
  g_autofree char *folded = g_utf8_casefold (trimmed, -1);

  return g_utf8_normalize (folded, -1, G_NORMALIZE_NFC);
}

static const char *
skip_separators (const char *text)
{
  return text + strspn (text, "-_ \t");
}

/**
 * cluster_spelling_is_property:
 * @property: the name of a property on the bus, such as `FailoverPeriodMs`
 * @written: what the user wrote, such as `failover-period`
 *
 * Returns: whether @written means @property. Letter case, `-`, `_` and blanks are ignored, and the suffix `Ms` is
 * optional
 */
gboolean
cluster_spelling_is_property (const char *property, const char *written)
{
  property = skip_separators (property);
  written = skip_separators (written);
  while (*written != '\0' && g_ascii_tolower (*property) == g_ascii_tolower (*written))
    {
      property = skip_separators (property + 1);
      written = skip_separators (written + 1);
    }
  return *written == '\0' && (*property == '\0' || g_str_equal (property, "Ms"));
}

/* Whether PostgreSQL or Samba takes both names for one setting. They ignore letter case and blanks. */
gboolean
cluster_spelling_is_same_setting (const char *a, const char *b)
{
  for (;; a++, b++)
    {
      a += strspn (a, " \t");
      b += strspn (b, " \t");
      if (*a == '\0' || g_ascii_tolower (*a) != g_ascii_tolower (*b))
        return *a == *b;
    }
}

/**
 * cluster_spelling_find_choice:
 * @choices: words separated by `|` or `,`
 * @written: what the user wrote
 *
 * Returns: (transfer full) (nullable): the choice that equals @written, or else the first that differs only in letter
 * case and surrounding blanks
 */
char *
cluster_spelling_find_choice (const char *choices, const char *written)
{
  g_auto (GStrv) words = g_strsplit (choices, strchr (choices, '|') != NULL ? "|" : ",", -1);
  g_autofree char *trimmed = cluster_spelling_trim (written);

  if (g_strv_contains ((const char *const *) words, written))
    return g_strdup (written);
  for (guint i = 0; words[i] != NULL; i++)
    if (g_ascii_strcasecmp (words[i], trimmed) == 0)
      return g_strdup (words[i]);
  return NULL;
}

/* Copies at most WORD_MAX + 1 bytes in lower case, without separators, and returns their number. */
static guint
simplify (const char *word, char *simple)
{
  guint length = 0;

  for (word = skip_separators (word); *word != '\0' && length <= WORD_MAX; word = skip_separators (word + 1))
    simple[length++] = g_ascii_tolower (*word);
  return length;
}

/* The optimal string alignment distance: insertions, deletions, substitutions and swaps of neighbours. */
static guint
count_edits (const char *a, guint a_length, const char *b, guint b_length)
{
  guint8 edits[WORD_MAX + 1][WORD_MAX + 1] = { { 0 } };

  for (guint i = 0; i <= a_length; i++)
    for (guint j = 0; j <= b_length; j++)
      {
        guint best = MAX (i, j);

        if (i > 0 && j > 0)
          best = MIN (MIN (edits[i - 1][j], edits[i][j - 1]) + 1, edits[i - 1][j - 1] + (a[i - 1] != b[j - 1]));
        if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
          best = MIN (best, edits[i - 2][j - 2] + 1U);
        edits[i][j] = (guint8) best;
      }
  return edits[a_length][b_length];
}

/**
 * cluster_suggestion_consider:
 * @self: a search
 * @candidate: a known word; must outlive @self
 *
 * Keeps @candidate if it is the closest so far, and is close enough: a likely typing error, or a word that contains the
 * written one.
 */
void
cluster_suggestion_consider (ClusterSuggestion *self, const char *candidate)
{
  char written[WORD_MAX + 1], known[WORD_MAX + 1];
  guint written_length = simplify (self->written, written), known_length = simplify (candidate, known);
  guint distance;

  if (written_length == 0 || written_length > WORD_MAX || known_length > WORD_MAX)
    return;
  distance = count_edits (written, written_length, known, known_length);
  if (g_str_has_suffix (candidate, "Ms"))
    distance = MIN (distance, count_edits (written, written_length, known, known_length - 2));
  if (distance > MIN ((written_length + 1) / 3, 3)
      && (written_length < 3 || memmem (known, known_length, written, written_length) == NULL))
    return;
  if (self->best == NULL || distance < self->distance
      || (distance == self->distance && strcmp (candidate, self->best) < 0))
    {
      self->best = candidate;
      self->distance = distance;
    }
}

/**
 * cluster_suggestion_add_to_error:
 * @self: a search
 * @error: (nullable): an error that is set, with a message that does not end in a period
 *
 * Appends the suggestion to the message, if there is one.
 */
void
cluster_suggestion_add_to_error (const ClusterSuggestion *self, GError **error)
{
  g_autofree char *message = NULL;

  if (self->best == NULL || error == NULL || *error == NULL)
    return;
  message = (*error)->message;
  (*error)->message = g_strdup_printf (_ ("%s. Did you mean “%s”?"), message, self->best);
}

/**
 * cluster_spelling_to_key:
 * @name: a name on the bus, such as `FailoverPeriodMs` or `duration-ms`
 * @separator: the character between words
 *
 * Returns: (transfer full): the name in lower case, such as `failover_period_ms`
 */
char *
cluster_spelling_to_key (const char *name, char separator)
{
  GString *key = g_string_new (NULL);

  for (const char *p = name; *p != '\0'; p++)
    {
      if (g_ascii_isupper (*p) && p > name && !g_ascii_isupper (p[-1]) && p[-1] != '_' && p[-1] != '-')
        g_string_append_c (key, separator);
      g_string_append_c (key, *p == '-' ? separator : g_ascii_tolower (*p));
    }
  return g_string_free (key, FALSE);
}
