/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-attributes.h"
#include "cs-rule-syntax.h"

/* One placement rule, evaluated while it is parsed. docs/placement.md has the grammar. */

#define OPERATOR_CHARACTERS "=!<>"

typedef enum
{
  TOKEN_END,
  TOKEN_WORD,
  TOKEN_QUOTED,
  TOKEN_SYMBOL,
} TokenKind;

typedef struct
{
  const char *rest;
  TokenKind kind;
  char token[CS_RULE_BYTES_MAX + 1];
  const char *problem; /* the first one, untranslated; the token is then TOKEN_END */
  const char *start;   /* of the token, or of the problem */
  CsRuleLookup look_up;
  gpointer user_data;
} Parser;

static const struct
{
  const char *symbol;
  const char *word;
  gboolean if_less, if_equal, if_greater;
} operators[] = {
  { "=", "eq", FALSE, TRUE, FALSE },  { "==", "eq", FALSE, TRUE, FALSE }, { "!=", "ne", TRUE, FALSE, TRUE },
  { "<", "lt", TRUE, FALSE, FALSE },  { "<=", "lte", TRUE, TRUE, FALSE }, { ">", "gt", FALSE, FALSE, TRUE },
  { ">=", "gte", FALSE, TRUE, TRUE },
};

static gboolean
fail (Parser *self, const char *problem)
{
  if (self->problem == NULL)
    self->problem = problem;
  self->kind = TOKEN_END;
  return FALSE;
}

static void
advance (Parser *self)
{
  const char *at = self->rest + strspn (self->rest, " \t"), *closing;
  gsize length;

  if (self->problem != NULL)
    return;
  self->start = at;
  if (*at == '\'' || *at == '"')
    {
      closing = strchr (at + 1, *at);
      if (closing == NULL)
        {
          fail (self, N_ ("the closing quote is missing"));
          return;
        }
      self->kind = TOKEN_QUOTED;
      g_strlcpy (self->token, at + 1, closing - at);
      self->rest = closing + 1;
      return;
    }
  length = *at == '(' || *at == ')' ? 1 : strspn (at, OPERATOR_CHARACTERS);
  self->kind = length > 0 ? TOKEN_SYMBOL : *at != '\0' ? TOKEN_WORD : TOKEN_END;
  if (length == 0)
    length = strcspn (at, " \t()'\"" OPERATOR_CHARACTERS);
  g_strlcpy (self->token, at, length + 1);
  self->rest = at + length;
}

/* Consumes the token if it is this keyword or symbol. */
static gboolean
consume (Parser *self, const char *text)
{
  if ((self->kind != TOKEN_WORD && self->kind != TOKEN_SYMBOL) || g_ascii_strcasecmp (self->token, text) != 0)
    return FALSE;
  advance (self);
  return TRUE;
}

static gboolean
is_operand (Parser *self)
{
  return self->kind == TOKEN_WORD || self->kind == TOKEN_QUOTED;
}

/* Consumes the name of an attribute. Returns: (nullable): its value */
static const char *
read_attribute (Parser *self)
{
  const char *value;

  if (!is_operand (self)
      || (!g_str_equal (self->token, CS_RULE_NODE_NAME) && !cs_attribute_check (self->token, "", NULL)))
    {
      fail (self, N_ ("expected the name of an attribute"));
      return NULL;
    }
  value = self->look_up != NULL ? self->look_up (self->token, self->user_data) : NULL;
  advance (self);
  return value;
}

static int
compare (const char *left, const char *right)
{
  double first, second;

  if (cs_attribute_parse_number (left, &first) && cs_attribute_parse_number (right, &second))
    return (first > second) - (first < second);
  return strcmp (left, right);
}

static gboolean
read_comparison (Parser *self)
{
  const char *value = read_attribute (self);

  for (guint i = 0; i < G_N_ELEMENTS (operators); i++)
    {
      int order;

      if (!consume (self, operators[i].symbol) && !consume (self, operators[i].word))
        continue;
      if (!is_operand (self))
        return fail (self, N_ ("expected a value"));
      order = value != NULL ? compare (value, self->token) : 0;
      advance (self);
      if (value == NULL) /* only != holds */
        return operators[i].if_less && operators[i].if_greater;
      return order < 0 ? operators[i].if_less : order > 0 ? operators[i].if_greater : operators[i].if_equal;
    }
  return fail (self, N_ ("expected one of = != < <= > >="));
}

static gboolean read_expression (Parser *self, guint depth);

static gboolean
read_term (Parser *self, guint depth)
{
  gboolean holds;

  if (depth > CS_RULE_DEPTH_MAX)
    return fail (self, N_ ("it is nested too deeply"));
  if (consume (self, "not"))
    return !read_term (self, depth + 1);
  if (consume (self, "defined"))
    return read_attribute (self) != NULL;
  if (!consume (self, "("))
    return read_comparison (self);
  holds = read_expression (self, depth + 1);
  return consume (self, ")") ? holds : fail (self, N_ ("expected a closing parenthesis"));
}

static gboolean
read_expression (Parser *self, guint depth)
{
  gboolean any = FALSE;

  do
    {
      gboolean all = TRUE;

      do
        all &= read_term (self, depth);
      while (consume (self, "and"));
      any |= all;
    }
  while (consume (self, "or"));
  return any;
}

static int
read_preference (Parser *self)
{
  gboolean holds = read_expression (self, 0);
  guint64 weight = CS_RULE_DEFAULT_WEIGHT;

  if (consume (self, "weight"))
    {
      if (!is_operand (self) || !g_ascii_string_to_unsigned (self->token, 10, 1, CS_SCORE_INFINITY, &weight, NULL))
        fail (self, N_ ("expected a weight from 1 to 1000000"));
      advance (self);
    }
  return holds ? (int) weight : 0;
}

static int
read_highest (Parser *self)
{
  const char *value = read_attribute (self);
  double number;

  if (value == NULL || !cs_attribute_parse_number (value, &number))
    return 0;
  return (int) CLAMP (number, -G_MAXINT, G_MAXINT);
}

static void
read_rule (Parser *self, CsRuleResult *result)
{
  advance (self);
  if (consume (self, "require"))
    result->excludes = !read_expression (self, 0);
  else if (consume (self, "forbid"))
    result->excludes = read_expression (self, 0);
  else if (consume (self, "avoid"))
    result->score = -read_preference (self);
  else if (consume (self, "prefer"))
    result->score = consume (self, "highest") ? read_highest (self) : read_preference (self);
  else
    fail (self, N_ ("expected require, forbid, prefer or avoid"));
  if (self->kind != TOKEN_END)
    fail (self, N_ ("expected the end of the rule"));
}

/**
 * cs_rule_evaluate:
 * @rule: its text
 * @look_up: (nullable) (scope call): called for every attribute in the rule; without it, none is set
 * @user_data: for @look_up
 * @result: (out): what the rule says about the node
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: whether the rule is valid
 */
gboolean
cs_rule_evaluate (const char *rule, CsRuleLookup look_up, gpointer user_data, CsRuleResult *result, GError **error)
{
  Parser self = { .rest = rule, .look_up = look_up, .user_data = user_data };

  *result = (CsRuleResult){ FALSE, 0 };
  if (strlen (rule) > CS_RULE_BYTES_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("A rule can be at most %d bytes long"),
                   CS_RULE_BYTES_MAX);
      return FALSE;
    }
  read_rule (&self, result);
  if (self.problem != NULL && *self.start != '\0')
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The rule “%s” is not valid at “%s”: %s"),
                 rule, self.start, _ (self.problem));
  else if (self.problem != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The rule “%s” is incomplete: %s"), rule,
                 _ (self.problem));
  return self.problem == NULL;
}

/* Checks the value of PlacementRules or PrimaryRules, an `as`. */
gboolean
cs_rule_check_list (GVariant *rules, GError **error)
{
  g_autofree const char **texts = g_variant_get_strv (rules, NULL);
  CsRuleResult result;

  if (g_variant_n_children (rules) > CS_RULES_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("A list can have at most %d rules"),
                   CS_RULES_MAX);
      return FALSE;
    }
  for (guint i = 0; texts[i] != NULL; i++)
    if (!cs_rule_evaluate (texts[i], NULL, NULL, &result, error))
      return FALSE;
  return TRUE;
}
