/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-format.h"

/* Recovers the arguments of a printf format from its output, and fills a format without calling printf. */

#define OPENING_QUOTE "“"
#define CLOSING_QUOTE "”"
#define ATTEMPTS_MAX 64 /* limits backtracking */

/*
 * @format points behind a percent sign. Sets @index if the conversion names its argument, as in "%2$s".
 *
 * Returns: (nullable): the conversion character; %NULL if it is not supported
 */
static const char *
read_conversion (const char *format, guint *index)
{
  if (format[0] >= '1' && format[0] <= '9' && format[1] == '$')
    {
      *index = format[0] - '1';
      format += 2;
    }
  format += strspn (format, ".0123456789hlz");
  return *format != '\0' && strchr ("sdiucfgox", *format) != NULL ? format : NULL;
}

typedef struct
{
  const char *format;
  ClusterFormatMatch *match;
  guint attempts;
} Matcher;

static gboolean match_from (Matcher *self, const char *format, const char *text, guint position);

/* The shortest text that lets the @rest of the format match. */
static gboolean
match_text (Matcher *self, const char *rest, ClusterArgument *argument, guint position)
{
  const char *start = argument->start;
  gsize literal = strcspn (rest, "%");

  if (rest[literal] == '\0')
    {
      gsize length = strlen (start);

      argument->length = length - MIN (literal, length);
      return g_str_equal (start + argument->length, rest);
    }
  for (const char *end = strchr (start, *rest); literal > 0 && end != NULL; end = strchr (end + 1, *rest))
    {
      if (strncmp (end, rest, literal) != 0)
        continue;
      argument->length = end - start;
      if (++self->attempts > ATTEMPTS_MAX)
        return FALSE;
      if (match_from (self, rest, end, position))
        return TRUE;
    }
  return FALSE;
}

/* @format points at a conversion, which is number @position in the format. */
static gboolean
match_argument (Matcher *self, const char *format, const char *text, guint position)
{
  guint index = position;
  const char *conversion = read_conversion (format + 1, &index), *end;
  gsize quote = strlen (OPENING_QUOTE);
  ClusterArgument *argument;

  if (conversion == NULL || index >= CLUSTER_FORMAT_ARGUMENTS_MAX || index > self->match->n_arguments)
    return FALSE;
  self->match->n_arguments = MAX (self->match->n_arguments, index + 1);
  argument = &self->match->arguments[index];
  *argument = (ClusterArgument){ CLUSTER_ARGUMENT_TEXT, text, 0 };
  if (strchr ("diu", *conversion) != NULL)
    {
      argument->kind = CLUSTER_ARGUMENT_NUMBER;
      end = text + strspn (text, "-0123456789");
      end = end > text ? end : NULL;
    }
  else if ((gsize) (format - self->format) >= quote && g_str_has_prefix (format - quote, OPENING_QUOTE)
           && g_str_has_prefix (conversion + 1, CLOSING_QUOTE))
    {
      argument->kind = CLUSTER_ARGUMENT_QUOTED;
      end = strstr (text, CLOSING_QUOTE);
    }
  else
    return match_text (self, conversion + 1, argument, position + 1);
  if (end == NULL)
    return FALSE;
  argument->length = end - text;
  return match_from (self, conversion + 1, end, position + 1);
}

static gboolean
match_from (Matcher *self, const char *format, const char *text, guint position)
{
  for (;; format++, text++)
    {
      if (*format == '%' && format[1] != '%')
        return match_argument (self, format, text, position);
      if (*format == '%')
        format++;
      if (*format != *text)
        return FALSE;
      if (*format == '\0')
        return TRUE;
    }
}

/* Returns: whether printing @format can give @text. If so, @match has the arguments. */
gboolean
cluster_format_match (const char *format, const char *text, ClusterFormatMatch *match)
{
  Matcher matcher = { format, match, 0 };

  match->n_arguments = 0;
  return match_from (&matcher, format, text, 0);
}

/* Returns: (transfer full) (nullable): %NULL if @format has an unknown conversion or needs more arguments */
char *
cluster_format_fill (const char *format, const char *const *arguments, guint n_arguments)
{
  g_autoptr (GString) text = g_string_new (NULL);
  guint position = 0;

  for (; *format != '\0'; format++)
    {
      guint index = position;

      if (*format != '%' || *++format == '%')
        {
          g_string_append_c (text, *format);
          continue;
        }
      format = read_conversion (format, &index);
      if (format == NULL || index >= n_arguments)
        return NULL;
      g_string_append (text, arguments[index]);
      position++;
    }
  return g_string_free (g_steal_pointer (&text), FALSE);
}
