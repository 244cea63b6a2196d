/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-clauses.h"
#include "cluster-expression.h"

/*
 * What a resource depends on is an expression: `disk & (address-1 | address-2)`. People see a list instead: all that is joined by &, a line each.
 * Whether an expression is right the service says; here a wrong one is taken apart and put together again without a loss.
 */

/* Finds the first & or | outside of all brackets; %NULL when there is none. */
static const char *
find_sign (const char   *at,
           ClusterToken  sign,
           const char  **behind)
{
  g_autoptr(GString) name = g_string_new (NULL);
  int depth = 0;

  while (*at != '\0')
    {
      const char *begin = at;
      ClusterToken token = cluster_expression_scan (&at, name);

      if (depth == 0 && token == sign)
        {
          *behind = at;
          return begin;
        }
      depth += token == CLUSTER_TOKEN_OPEN ? 1 : token == CLUSTER_TOKEN_CLOSE ? -1 : 0;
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

  if (inner == NULL || strpbrk (inner, "()") != NULL || find_sign (inner, CLUSTER_TOKEN_AND, &behind) != NULL)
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

      end = find_sign (at, CLUSTER_TOKEN_AND, &behind);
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
      gboolean needs_brackets = n_clauses > 1 && find_sign (clauses[i], CLUSTER_TOKEN_OR, &behind) != NULL && find_sign (clauses[i], CLUSTER_TOKEN_AND, &behind) == NULL;

      if (*clauses[i] != '\0')
        g_string_append_printf (expression, needs_brackets ? "%s(%s)" : "%s%s", expression->len > 0 ? " & " : "", clauses[i]);
    }
  return g_string_free (expression, FALSE);
}
