/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-clauses.h"

/*
 * What a resource depends on is an expression: `disk & (address-1 | address-2)`. People see a list instead: all that is joined by &, a line each.
 * Whether an expression is right the service says; here a wrong one is taken apart and put together again without a loss.
 */

#define SIGNS "&|()\""

/* The end of the next sign, name or quoted name. */
static const char *
skip_token (const char *at)
{
  const char *end = at + 1;

  if (*at == '"')
    {
      for (; *end != '\0' && *end != '"'; end++)
        if (*end == '\\' && end[1] != '\0')
          end++;
      return *end == '"' ? end + 1 : end;
    }
  if (strchr (SIGNS, *at) != NULL)
    return end;
  while (*end != '\0' && !g_ascii_isspace (*end) && strchr (SIGNS, *end) == NULL)
    end++;
  return end;
}

static gboolean
is_word (const char *at,
         const char *end,
         char        sign,
         const char *word)
{
  return *at == sign || (strlen (word) == (gsize) (end - at) && g_ascii_strncasecmp (at, word, strlen (word)) == 0);
}

/* Finds the first & or | outside of all brackets; %NULL when there is none. */
static const char *
find_sign (const char  *at,
           char         sign,
           const char  *word,
           const char **behind)
{
  int depth = 0;

  while (*at != '\0')
    {
      const char *end;

      if (g_ascii_isspace (*at))
        {
          at++;
          continue;
        }
      end = skip_token (at);
      if (depth == 0 && is_word (at, end, sign, word))
        {
          *behind = end;
          return at;
        }
      depth += *at == '(' ? 1 : *at == ')' ? -1 : 0;
      at = end;
    }
  return NULL;
}

/* Brackets around the whole are of no use in a line of its own. */
static char *
strip (char *clause)
{
  gsize length = strlen (g_strstrip (clause));
  const char *behind;
  g_autofree char *inner = length > 2 && *clause == '(' && clause[length - 1] == ')' ? g_strndup (clause + 1, length - 2) : NULL;

  if (inner == NULL || strpbrk (inner, "()") != NULL || find_sign (inner, '&', "and", &behind) != NULL)
    return clause;
  g_free (clause);
  return g_strdup (g_strstrip (inner));
}

/**
 * admin_clauses_split:
 * @expression: an expression
 *
 * Returns: (transfer full): what it joins by &, without brackets that are not needed
 */
char **
admin_clauses_split (const char *expression)
{
  g_autoptr(GStrvBuilder) clauses = g_strv_builder_new ();
  const char *at = expression, *end, *behind = NULL;

  do
    {
      g_autofree char *clause = NULL;

      end = find_sign (at, '&', "and", &behind);
      clause = strip (end != NULL ? g_strndup (at, (gsize) (end - at)) : g_strdup (at));
      if (*clause != '\0')
        g_strv_builder_add (clauses, clause);
      at = behind;
    }
  while (end != NULL);
  return g_strv_builder_end (clauses);
}

/**
 * admin_clauses_join:
 * @clauses: lines of the list; empty ones do not count
 *
 * Returns: (transfer full): the expression that means all of them
 */
char *
admin_clauses_join (const char *const *clauses)
{
  GString *expression = g_string_new (NULL);
  guint n_clauses = 0;
  const char *behind;

  for (guint i = 0; clauses[i] != NULL; i++)
    n_clauses += *clauses[i] != '\0';
  for (guint i = 0; clauses[i] != NULL; i++)
    {
      gboolean needs_brackets = n_clauses > 1 && find_sign (clauses[i], '|', "or", &behind) != NULL && find_sign (clauses[i], '&', "and", &behind) == NULL;

      if (*clauses[i] != '\0')
        g_string_append_printf (expression, needs_brackets ? "%s(%s)" : "%s%s", expression->len > 0 ? " & " : "", clauses[i]);
    }
  return g_string_free (expression, FALSE);
}

/**
 * admin_clauses_quote:
 * @name: name of a resource
 *
 * Returns: (transfer full): it as it stands in an expression: in quotes when it has signs of one in it
 */
char *
admin_clauses_quote (const char *name)
{
  GString *quoted;

  if (*name != '\0' && strpbrk (name, " \t\n\v\f\r" SIGNS) == NULL && g_ascii_strcasecmp (name, "and") != 0 && g_ascii_strcasecmp (name, "or") != 0)
    return g_strdup (name);
  quoted = g_string_new ("\"");
  for (; *name != '\0'; name++)
    g_string_append_printf (quoted, strchr ("\"\\", *name) != NULL ? "\\%c" : "%c", *name);
  g_string_append_c (quoted, '"');
  return g_string_free (quoted, FALSE);
}
