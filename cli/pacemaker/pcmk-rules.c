/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>
#include <string.h>

#include "pcmk-rules.h"

/* Rules can refer to each other. */
#define MAX_DEPTH 8
#define MAX_LENGTH 4096

/* Returns: (nullable): the word as a placement rule needs it, or NULL if a rule cannot contain it */
char *
pcmk_rules_quote (const char *word)
{
  if (*word != '\0' && word[strspn (word, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "-_.#")] == '\0'
      && !pcmk_text_is (word, "and or not defined highest weight eq ne lt lte gt gte"))
    return g_strdup (word);
  return strpbrk (word, "'\n") == NULL ? g_strdup_printf ("'%s'", word) : NULL;
}

static gboolean
append_expression (PcmkConversion *self, GString *text, xmlNode *expression)
{
  static const char *const operators[][2] = { { "eq", "=" },   { "ne", "!=" }, { "lt", "<" },
                                              { "lte", "<=" }, { "gt", ">" },  { "gte", ">=" } };
  const char *attribute = pcmk_xml_get (expression, "attribute"), *operation = pcmk_xml_get (expression, "operation"),
             *value = pcmk_xml_get (expression, "value");
  const char *source = pcmk_xml_get (expression, "value-source");
  PcmkSection *node = g_strcmp0 (attribute, "#uname") == 0 ? pcmk_conversion_find_node (self, value) : NULL;
  g_autofree char *name = NULL, *word = value != NULL ? pcmk_rules_quote (node != NULL ? node->name : value) : NULL;

  /* Every node is a cluster node. */
  if (pcmk_text_is (attribute, "#kind") && pcmk_text_is (operation, "eq ne"))
    {
      g_string_append (text, pcmk_text_is (operation, "eq") == pcmk_text_is (value, "cluster") ? "defined #uname"
                                                                                               : "not defined #uname");
      return TRUE;
    }
  if (attribute == NULL
      || (*attribute == '#' && !g_str_equal (attribute, "#uname") && !g_str_has_prefix (attribute, "#health"))
      || strchr (attribute, '%') != NULL || (source != NULL && !g_str_equal (source, "literal"))
      || pcmk_text_is (pcmk_xml_get (expression, "type"), "version") || (name = pcmk_rules_quote (attribute)) == NULL)
    return FALSE;
  if (pcmk_text_is (operation, "defined not_defined"))
    {
      g_string_append_printf (text, "%sdefined %s", pcmk_text_is (operation, "defined") ? "" : "not ", name);
      return TRUE;
    }
  for (guint i = 0; word != NULL && i < G_N_ELEMENTS (operators); i++)
    if (pcmk_text_is (operation, operators[i][0]))
      {
        g_string_append_printf (text, "%s %s %s", name, operators[i][1], word);
        return TRUE;
      }
  return FALSE;
}

static gboolean
append_rule (PcmkConversion *self, GString *text, xmlNode *rule, guint depth)
{
  const char *separator = pcmk_text_is (pcmk_xml_get (rule, "boolean-op"), "or") ? " or " : " and ";
  xmlNode *first = pcmk_xml_first (rule, NULL);

  if (depth > MAX_DEPTH || text->len > MAX_LENGTH || pcmk_xml_get (rule, "id-ref") != NULL)
    return FALSE;
  if (first == NULL)
    g_string_append (text, "defined #uname");
  PCMK_FOREACH (child, rule, NULL)
  {
    gboolean is_nested = pcmk_xml_is (child, "rule");

    g_string_append_printf (text, "%s%s", child != first ? separator : "", is_nested ? "(" : "");
    if (is_nested ? !append_rule (self, text, pcmk_cib_follow (self->cib, child), depth + 1)
                  : !pcmk_xml_is (child, "expression") || !append_expression (self, text, child))
      return FALSE;
    g_string_append (text, is_nested ? ")" : "");
  }
  return TRUE;
}

/* Returns: (nullable): the condition of a location rule in the syntax of placement rules, or NULL if they cannot
 * express it */
char *
pcmk_rules_format_condition (PcmkConversion *self, xmlNode *rule)
{
  GString *text = g_string_new (NULL);

  return g_string_free (text, !append_rule (self, text, rule, 0));
}

char *
pcmk_rules_format_node (const char *node)
{
  g_autofree char *word = pcmk_rules_quote (node);

  return g_strconcat ("#uname = ", word != NULL ? word : "''", NULL);
}

static gboolean
read_number (const char *text, double *number)
{
  char *end;

  *number = g_ascii_strtod (text, &end);
  return end != text && *end == '\0';
}

static gboolean
accepts (const char *operation, int order)
{
  return pcmk_text_is (operation, order < 0 ? "lt lte ne" : order > 0 ? "gt gte ne" : "eq lte gte");
}

/* Pacemaker ignores letter case, and compares by the expression's type. Placement rules go by the values. */
static gboolean
holds (PcmkConversion *self, xmlNode *expression, const char *actual)
{
  const char *operation = pcmk_xml_get (expression, "operation"), *value = pcmk_xml_get (expression, "value");
  const char *type = pcmk_xml_get (expression, "type");
  double left, right;
  int ours, theirs;

  if (actual == NULL || pcmk_text_is (operation, "defined not_defined") || value == NULL)
    return pcmk_text_is (operation, actual == NULL ? "not_defined ne" : "defined ne");
  theirs = g_ascii_strcasecmp (actual, value);
  ours = pcmk_text_is (pcmk_xml_get (expression, "attribute"), "#uname #kind") ? theirs : strcmp (actual, value);
  if (read_number (actual, &left) && read_number (value, &right))
    {
      ours = (left > right) - (left < right);
      if (type != NULL ? !pcmk_text_is (type, "string") : !pcmk_text_is (operation, "eq ne"))
        theirs = ours;
    }
  if (accepts (operation, ours) != accepts (operation, theirs))
    pcmk_loss (
      self, expression,
      _ (
        "The rule now matches other nodes, because letter case matters and numbers are compared as numbers. Correct its value in PlacementRules."));
  return accepts (operation, ours);
}

/* An attribute that no node has permanently is taken to be written by an agent. */
static gboolean
match_expression (PcmkConversion *self, xmlNode *expression, PcmkNodes *nodes)
{
  const char *attribute = pcmk_xml_get (expression, "attribute");
  gboolean is_fixed = FALSE;

  *nodes = 0;
  for (guint i = 0; i < self->nodes->len; i++)
    {
      PcmkSection *node = self->nodes->pdata[i];
      const char *actual = pcmk_text_is (attribute, "#uname")  ? node->name
                           : pcmk_text_is (attribute, "#kind") ? "cluster"
                                                               : pcmk_section_get_entry (node, "Attributes", attribute);

      is_fixed |= actual != NULL;
      *nodes |= holds (self, expression, actual) ? PCMK_NODE (i) : 0;
    }
  *nodes = is_fixed ? *nodes : 0;
  return is_fixed;
}

/**
 * pcmk_rules_match:
 * @self: a conversion
 * @rule: a rule that pcmk_rules_format_condition() has accepted
 * @nodes: (out): the nodes that always meet its condition
 *
 * Returns: whether the other nodes never meet it
 */
gboolean
pcmk_rules_match (PcmkConversion *self, xmlNode *rule, PcmkNodes *nodes)
{
  gboolean is_or = pcmk_text_is (pcmk_xml_get (rule, "boolean-op"), "or") && pcmk_xml_first (rule, NULL) != NULL;
  gboolean is_fixed = TRUE;

  *nodes = is_or ? 0 : self->hosts;
  PCMK_FOREACH (child, rule, NULL)
  {
    PcmkNodes matched;

    is_fixed &= pcmk_xml_is (child, "rule") ? pcmk_rules_match (self, pcmk_cib_follow (self->cib, child), &matched)
                                            : match_expression (self, child, &matched);
    *nodes = is_or ? *nodes | matched : *nodes & matched;
  }
  return is_fixed;
}

/* Returns: (nullable): the node, if the rule is only "#uname eq NODE" */
const char *
pcmk_rules_get_only_node (xmlNode *rule)
{
  xmlNode *expression = pcmk_xml_first (rule, NULL);

  if (!pcmk_xml_is (expression, "expression") || pcmk_xml_next (expression, NULL) != NULL
      || pcmk_xml_get (expression, "value-source") != NULL
      || !pcmk_text_is (pcmk_xml_get (expression, "attribute"), "#uname")
      || !pcmk_text_is (pcmk_xml_get (expression, "operation"), "eq"))
    return NULL;
  return pcmk_xml_get (expression, "value");
}
