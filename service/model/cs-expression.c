/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-expression.h"

/*
 * expression = clause { ("&" | "and") clause }
 * clause     = term | "(" term { ("|" | "or") term } ")" | term { ("|" | "or") term }   (the latter when it stands alone)
 * term       = word without blanks and ()&|"  |  "quoted, with \" and \\"
 */

#define BLANKS " \t\n\v\f\r"

typedef enum
{
  TOKEN_END,
  TOKEN_WORD,
  TOKEN_AND,
  TOKEN_OR,
  TOKEN_OPEN,
  TOKEN_CLOSE,
  TOKEN_WRONG,
} Token;

typedef struct
{
  const char *text;
  const char *at;
  GString *word;
  guint terms;
} Scanner;

static Token
scan_quoted (Scanner *scanner)
{
  for (scanner->at++; *scanner->at != '\0' && *scanner->at != '"'; scanner->at++)
    {
      if (*scanner->at == '\\' && scanner->at[1] != '\0')
        scanner->at++;
      g_string_append_c (scanner->word, *scanner->at);
    }
  if (*scanner->at != '"')
    return TOKEN_WRONG;
  scanner->at++;
  return TOKEN_WORD;
}

static Token
scan (Scanner *scanner)
{
  g_string_truncate (scanner->word, 0);
  while (g_ascii_isspace (*scanner->at))
    scanner->at++;
  switch (*scanner->at)
    {
    case '\0':
      return TOKEN_END;
    case '&':
      scanner->at++;
      return TOKEN_AND;
    case '|':
      scanner->at++;
      return TOKEN_OR;
    case '(':
      scanner->at++;
      return TOKEN_OPEN;
    case ')':
      scanner->at++;
      return TOKEN_CLOSE;
    case '"':
      return scan_quoted (scanner);
    default:
      break;
    }
  while (*scanner->at != '\0' && strchr (BLANKS "&|()\"", *scanner->at) == NULL)
    g_string_append_c (scanner->word, *scanner->at++);
  if (g_ascii_strcasecmp (scanner->word->str, "and") == 0)
    return TOKEN_AND;
  if (g_ascii_strcasecmp (scanner->word->str, "or") == 0)
    return TOKEN_OR;
  return TOKEN_WORD;
}

static void
add_term (GPtrArray  *clause,
          const char *id)
{
  if (!g_ptr_array_find_with_equal_func (clause, id, g_str_equal, NULL))
    g_ptr_array_add (clause, g_strdup (id));
}

/* Reads `term { or term }`; returns the token behind it. */
static Token
parse_alternatives (Scanner   *scanner,
                    GPtrArray *clause,
                    Token      token)
{
  for (;;)
    {
      if (token != TOKEN_WORD || ++scanner->terms > CS_EXPRESSION_TERMS_MAX)
        return TOKEN_WRONG;
      add_term (clause, scanner->word->str);
      token = scan (scanner);
      if (token != TOKEN_OR)
        return token;
      token = scan (scanner);
    }
}

static gboolean
parse_clauses (Scanner      *scanner,
               CsExpression *self)
{
  Token token = scan (scanner);

  if (token == TOKEN_END)
    return TRUE;
  for (;;)
    {
      GPtrArray *clause = g_ptr_array_new_with_free_func (g_free);
      gboolean is_bracketed = token == TOKEN_OPEN;

      g_ptr_array_add (self->clauses, clause);
      token = parse_alternatives (scanner, clause, is_bracketed ? scan (scanner) : token);
      if (is_bracketed)
        token = token == TOKEN_CLOSE ? scan (scanner) : TOKEN_WRONG;
      else if (clause->len > 1 && (token != TOKEN_END || self->clauses->len > 1))
        return FALSE; /* a | b & c: which binds? brackets say */
      if (token == TOKEN_END)
        return TRUE;
      if (token != TOKEN_AND)
        return FALSE;
      token = scan (scanner);
    }
}

/**
 * cs_expression_new:
 *
 * Returns: (transfer full): an expression without clauses: nothing is needed
 */
CsExpression *
cs_expression_new (void)
{
  CsExpression *self = g_new0 (CsExpression, 1);

  self->clauses = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  return self;
}

/**
 * cs_expression_parse:
 * @text: `a & (b | c)`, also with `and` and `or`; names with blanks in double quotes; "" for nothing
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT with the place
 *
 * Returns: (transfer full): the expression, or %NULL
 */
CsExpression *
cs_expression_parse (const char  *text,
                     GError     **error)
{
  g_autoptr(CsExpression) self = cs_expression_new ();
  g_autoptr(GString) word = g_string_new (NULL);
  Scanner scanner = { text, text, word, 0 };

  if (!parse_clauses (&scanner, self))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("Syntax error in the dependency expression at byte %d. Use a form such as a & (b | c), with at most %d names, and put names that contain spaces in "
                     "double quotes"),
                   (int) (scanner.at - scanner.text), CS_EXPRESSION_TERMS_MAX);
      return NULL;
    }
  return g_steal_pointer (&self);
}

/**
 * cs_expression_free:
 * @self: (transfer full): an expression
 *
 * Frees @self.
 */
void
cs_expression_free (CsExpression *self)
{
  g_ptr_array_unref (self->clauses);
  g_free (self);
}

static void
append_term (GString    *text,
             const char *term)
{
  gboolean is_plain = *term != '\0' && strpbrk (term, BLANKS "&|()\"\\") == NULL && g_ascii_strcasecmp (term, "and") != 0 && g_ascii_strcasecmp (term, "or") != 0;

  if (is_plain)
    {
      g_string_append (text, term);
      return;
    }
  g_string_append_c (text, '"');
  for (; *term != '\0'; term++)
    {
      if (*term == '"' || *term == '\\')
        g_string_append_c (text, '\\');
      g_string_append_c (text, *term);
    }
  g_string_append_c (text, '"');
}

/**
 * cs_expression_to_string:
 * @self: an expression
 *
 * Returns: (transfer full): its text; cs_expression_parse() reads it back
 */
char *
cs_expression_to_string (CsExpression *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < self->clauses->len; i++)
    {
      GPtrArray *clause = self->clauses->pdata[i];

      g_string_append (text, i > 0 ? " & " : "");
      g_string_append (text, clause->len > 1 ? "(" : "");
      for (guint j = 0; j < clause->len; j++)
        {
          g_string_append (text, j > 0 ? " | " : "");
          append_term (text, clause->pdata[j]);
        }
      g_string_append (text, clause->len > 1 ? ")" : "");
    }
  return g_string_free (text, FALSE);
}

/**
 * cs_expression_contains:
 * @self: an expression
 * @id: a resource id
 *
 * Returns: whether @id stands in it
 */
gboolean
cs_expression_contains (CsExpression *self,
                        const char   *id)
{
  for (guint i = 0; i < self->clauses->len; i++)
    if (g_ptr_array_find_with_equal_func (self->clauses->pdata[i], id, g_str_equal, NULL))
      return TRUE;
  return FALSE;
}

/**
 * cs_expression_add_clause:
 * @self: an expression
 * @id: a resource id
 *
 * Makes @id needed, beside what is already.
 */
void
cs_expression_add_clause (CsExpression *self,
                          const char   *id)
{
  GPtrArray *clause = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (clause, g_strdup (id));
  g_ptr_array_add (self->clauses, clause);
}

/**
 * cs_expression_remove:
 * @self: an expression
 * @id: a resource id
 *
 * Takes @id out of every clause; a clause left empty goes too.
 *
 * Returns: whether it stood there
 */
gboolean
cs_expression_remove (CsExpression *self,
                      const char   *id)
{
  gboolean found = FALSE;

  for (guint i = self->clauses->len; i-- > 0;)
    {
      GPtrArray *clause = self->clauses->pdata[i];
      guint at;

      if (!g_ptr_array_find_with_equal_func (clause, id, g_str_equal, &at))
        continue;
      found = TRUE;
      g_ptr_array_remove_index (clause, at);
      if (clause->len == 0)
        g_ptr_array_remove_index (self->clauses, i);
    }
  return found;
}

/**
 * cs_expression_get_ids:
 * @self: an expression
 *
 * Returns: (transfer container) (element-type utf8): every id once, in order; the strings belong to @self
 */
GPtrArray *
cs_expression_get_ids (CsExpression *self)
{
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < self->clauses->len; i++)
    {
      GPtrArray *clause = self->clauses->pdata[i];

      for (guint j = 0; j < clause->len; j++)
        if (g_hash_table_add (seen, clause->pdata[j]))
          g_ptr_array_add (ids, clause->pdata[j]);
    }
  return ids;
}
