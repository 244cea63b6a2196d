/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-expression.h"

#define BLANKS " \t\n\v\f\r"
#define DELIMITERS BLANKS "&|()\""

static ClusterToken
scan_quoted (const char **at, GString *name)
{
  for ((*at)++; **at != '\0' && **at != '"'; (*at)++)
    {
      if (**at == '\\' && (*at)[1] != '\0')
        (*at)++;
      g_string_append_c (name, **at);
    }
  if (**at != '"')
    return CLUSTER_TOKEN_INVALID;
  (*at)++;
  return CLUSTER_TOKEN_NAME;
}

static ClusterToken
classify_word (const char *word)
{
  if (g_ascii_strcasecmp (word, "and") == 0)
    return CLUSTER_TOKEN_AND;
  return g_ascii_strcasecmp (word, "or") == 0 ? CLUSTER_TOKEN_OR : CLUSTER_TOKEN_NAME;
}

/**
 * cluster_expression_scan:
 * @at: (inout): a position in an expression; moved past the next token
 * @name: receives the unquoted text of a name
 *
 * Returns: the token; %CLUSTER_TOKEN_INVALID if a quote is not closed
 */
ClusterToken
cluster_expression_scan (const char **at, GString *name)
{
  static const char operators[] = "&|()";
  static const ClusterToken tokens[] = { CLUSTER_TOKEN_AND, CLUSTER_TOKEN_OR, CLUSTER_TOKEN_OPEN, CLUSTER_TOKEN_CLOSE };
  const char *sign;

  g_string_truncate (name, 0);
  *at += strspn (*at, BLANKS);
  if (**at == '\0')
    return CLUSTER_TOKEN_END;
  if (**at == '"')
    return scan_quoted (at, name);
  sign = strchr (operators, **at);
  if (sign != NULL)
    {
      (*at)++;
      return tokens[sign - operators];
    }
  g_string_append_len (name, *at, (gssize) strcspn (*at, DELIMITERS));
  *at += name->len;
  return classify_word (name->str);
}

/* Returns: (transfer full): @name as it is written in an expression, in quotes if it needs them */
char *
cluster_expression_quote (const char *name)
{
  GString *quoted;

  if (*name != '\0' && strpbrk (name, DELIMITERS "\\") == NULL && classify_word (name) == CLUSTER_TOKEN_NAME)
    return g_strdup (name);
  quoted = g_string_new ("\"");
  for (; *name != '\0'; name++)
    {
      if (*name == '"' || *name == '\\')
        g_string_append_c (quoted, '\\');
      g_string_append_c (quoted, *name);
    }
  return g_string_free (g_string_append_c (quoted, '"'), FALSE);
}

/**
 * cluster_expression_format:
 * @clauses: (element-type GPtrArray): the required clauses, each an array of alternative names
 *
 * Returns: (transfer full): the expression, such as `a & (b | c)`
 */
char *
cluster_expression_format (GPtrArray *clauses)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < clauses->len; i++)
    {
      GPtrArray *names = clauses->pdata[i];

      g_string_append_printf (text, "%s%s", i > 0 ? " & " : "", names->len > 1 ? "(" : "");
      for (guint j = 0; j < names->len; j++)
        {
          g_autofree char *quoted = cluster_expression_quote (names->pdata[j]);

          g_string_append_printf (text, "%s%s", j > 0 ? " | " : "", quoted);
        }
      g_string_append (text, names->len > 1 ? ")" : "");
    }
  return g_string_free (text, FALSE);
}
