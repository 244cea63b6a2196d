/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-catalog.h"
#include "cluster-format.h"
#include "cluster-translator.h"

/*
 * A message is a format of the catalog with its arguments filled in, or several messages joined by punctuation.
 * An argument can be a message too. Of the possible readings, the one that explains the most text is used.
 * Text that the catalog does not explain stays as it is.
 */

#define TEXT_MAX 4096     /* bytes; longer text is not translated */
#define SEARCHES_MAX 200  /* of the catalog, for one text */
#define READINGS_MAX 8192 /* that are remembered */
#define LETTERS_MIN 8     /* a format such as "%s of %s" would match text that is not ours */

typedef struct
{
  char *text;
  gsize score;          /* bytes of the original that are literal text of a format */
  gboolean is_complete; /* no other reading can be better */
} Reading;

struct _ClusterTranslator
{
  ClusterCatalog *catalog;
  GHashTable *readings; /* by the English text */
  guint n_searches;
};

static const Reading *read_text (ClusterTranslator *self, const char *start, gsize length);

static void
reading_free (gpointer data)
{
  g_free (((Reading *) data)->text);
  g_free (data);
}

/* Returns: (transfer full) (nullable): %NULL if this process shows its messages in English */
ClusterTranslator *
cluster_translator_new (void)
{
  ClusterCatalog *catalog = cluster_catalog_open ();
  ClusterTranslator *self;

  if (catalog == NULL)
    return NULL;
  self = g_new0 (ClusterTranslator, 1);
  self->catalog = catalog;
  self->readings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, reading_free);
  return self;
}

void
cluster_translator_free (ClusterTranslator *self)
{
  cluster_catalog_free (self->catalog);
  g_hash_table_unref (self->readings);
  g_free (self);
}

static gboolean
is_specific (const char *format, const ClusterFormatMatch *match)
{
  gboolean has_text = FALSE;
  guint letters = 0;

  for (guint i = 0; i < match->n_arguments; i++)
    has_text |= match->arguments[i].kind == CLUSTER_ARGUMENT_TEXT;
  for (const char *at = format; *at != '\0'; at++)
    letters += g_ascii_isalpha (*at) && (at == format || at[-1] != '%');
  return letters >= (has_text ? LETTERS_MIN : 1);
}

/* Reads a part of a message, unless it may be a name: a single word, or a quoted word of a shell command. */
static Reading
read_part (ClusterTranslator *self, const char *start, gsize length)
{
  Reading reading;

  if (memchr (start, ' ', length) == NULL || *start == '\'')
    return (Reading){ g_strndup (start, length), 0, TRUE };
  reading = *read_text (self, start, length);
  reading.text = g_strdup (reading.text);
  return reading;
}

/* The number that chose between the singular and the plural: the first one that agrees with the English form. */
static gulong
find_count (const ClusterFormatMatch *match, gboolean is_plural)
{
  for (guint i = 0; i < match->n_arguments && is_plural; i++)
    if (match->arguments[i].kind == CLUSTER_ARGUMENT_NUMBER)
      {
        gulong count = g_ascii_strtoull (match->arguments[i].start, NULL, 10);

        if (count != 1)
          return count;
      }
  return is_plural ? 2 : 1;
}

/* Replaces @best if @text, read as @match, scores higher. @translation is the translated format. */
static void
try_match (ClusterTranslator *self,
           const char *text,
           const ClusterFormatMatch *match,
           const char *translation,
           Reading *best)
{
  g_autoptr (GPtrArray) arguments = g_ptr_array_new_with_free_func (g_free);
  Reading reading = { NULL, strlen (text), TRUE };

  for (guint i = 0; i < match->n_arguments; i++)
    {
      const ClusterArgument *argument = &match->arguments[i];
      Reading inner = argument->kind == CLUSTER_ARGUMENT_TEXT
                        ? read_part (self, argument->start, argument->length)
                        : (Reading){ g_strndup (argument->start, argument->length), 0, TRUE };

      g_ptr_array_add (arguments, inner.text);
      reading.score -= argument->length - inner.score;
      reading.is_complete &=
        inner.is_complete && g_strstr_len (argument->start, (gssize) argument->length, "; ") == NULL;
    }
  if (reading.score <= best->score)
    return;
  reading.text = cluster_format_fill (translation, (const char *const *) arguments->pdata, arguments->len);
  if (reading.text == NULL)
    return;
  g_free (best->text);
  *best = reading;
}

static void
try_formats (ClusterTranslator *self, const char *text, Reading *best)
{
  for (guint i = 0; i < cluster_catalog_get_size (self->catalog); i++)
    {
      const char *plural, *format = cluster_catalog_get (self->catalog, i, &plural);
      ClusterFormatMatch match;
      gboolean is_plural = plural != NULL && cluster_format_match (plural, text, &match);

      if ((!is_plural && !cluster_format_match (format, text, &match)) || !is_specific (format, &match))
        continue;
      try_match (self, text, &match,
                 plural != NULL ? g_dngettext (GETTEXT_PACKAGE, format, plural, find_count (&match, is_plural))
                                : g_dgettext (GETTEXT_PACKAGE, format),
                 best);
    }
}

/* Reads @text as two messages, at each separator outside quotes. */
static void
try_parts (ClusterTranslator *self, const char *text, Reading *best)
{
  gboolean is_quoted = FALSE;

  for (const char *at = text; *at != '\0' && !best->is_complete; at++)
    {
      gsize kept = *at == '.' ? 1 : 0; /* a period belongs to its sentence */
      Reading left, right;

      if (g_str_has_prefix (at, is_quoted ? "”" : "“"))
        is_quoted = !is_quoted;
      if (is_quoted || at[1] != ' ' || strchr (";:.", *at) == NULL)
        continue;
      left = read_part (self, text, at - text + kept);
      /* The format of an error's prefix includes the colon and the space. */
      if (left.score == 0 && *at == ':' && at[2] != '\0')
        {
          kept = 2;
          g_free (left.text);
          left = read_part (self, text, at - text + kept);
        }
      right = read_part (self, at + 2, strlen (at + 2));
      if (left.score + right.score >= MAX (best->score, 1))
        {
          g_free (best->text);
          best->text = g_strdup_printf ("%s%.*s%s", left.text, (int) (2 - kept), at + kept, right.text);
          best->score = left.score + right.score;
          best->is_complete = left.is_complete && right.is_complete;
        }
      g_free (left.text);
      g_free (right.text);
    }
}

/* Returns: (transfer none): the best reading of @length bytes at @start */
static const Reading *
read_text (ClusterTranslator *self, const char *start, gsize length)
{
  char *text = g_strndup (start, length);
  Reading *reading = g_hash_table_lookup (self->readings, text);

  if (reading != NULL)
    {
      g_free (text);
      return reading;
    }
  reading = g_new0 (Reading, 1);
  reading->text = g_strdup (text);
  g_hash_table_insert (self->readings, text, reading);
  if (++self->n_searches > SEARCHES_MAX)
    return reading;
  try_formats (self, text, reading);
  try_parts (self, text, reading);
  return reading;
}

/* A hint can be a clause of a reason with its first letter in uppercase. */
static char *
translate_capitalized (ClusterTranslator *self, const char *text, gsize score)
{
  g_autofree char *clause = g_strdup_printf ("%c%s", g_ascii_tolower (*text), text + 1);
  const Reading *reading = read_text (self, clause, strlen (clause));
  char first[8] = "";

  if (reading->score <= score || *reading->text == '\0')
    return NULL;
  g_unichar_to_utf8 (g_unichar_totitle (g_utf8_get_char (reading->text)), first);
  return g_strconcat (first, g_utf8_next_char (reading->text), NULL);
}

/* Returns: (transfer full): the translation of @text, in which unknown parts are unchanged */
char *
cluster_translator_translate (ClusterTranslator *self, const char *text)
{
  gsize length = strlen (text);
  g_autofree char *result = NULL;
  const Reading *reading;

  if (length == 0 || length > TEXT_MAX)
    return g_strdup (text);
  /* A search that was cut short has left incomplete readings. */
  if (self->n_searches > SEARCHES_MAX || g_hash_table_size (self->readings) > READINGS_MAX)
    g_hash_table_remove_all (self->readings);
  self->n_searches = 0;
  reading = read_text (self, text, length);
  if (!reading->is_complete && g_ascii_isupper (*text))
    result = translate_capitalized (self, text, reading->score);
  if (result == NULL)
    result = g_strdup (reading->text);
  return g_utf8_validate (result, -1, NULL) ? g_steal_pointer (&result) : g_strdup (text);
}
