/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-attributes.h"
#include "cs-rule-syntax.h"
#include "cs-rules.h"

typedef struct
{
  CsModel *model;
  CsNode *node;
} Subject;

static const char *
look_up_cb (const char *name, gpointer user_data)
{
  Subject *subject = user_data;

  if (g_str_equal (name, CS_RULE_NODE_NAME))
    return cs_node_get_name (subject->node);
  return cs_attributes_get (subject->model, subject->node->id, name);
}

static const char *
collect_cb (const char *name, gpointer user_data)
{
  if (!g_str_equal (name, CS_RULE_NODE_NAME) && !g_ptr_array_find_with_equal_func (user_data, name, g_str_equal, NULL))
    g_ptr_array_add (user_data, g_strdup (name));
  return NULL;
}

gboolean
cs_rules_are_set (CsGroup *group, guint property)
{
  return g_variant_n_children (cs_properties_get (&group->properties, property)) > 0;
}

/* Returns: (transfer none) (nullable): the first mandatory rule that excludes @node. @score is the sum of the others */
static const char *
evaluate (CsModel *model, CsGroup *group, guint property, CsNode *node, gint64 *score)
{
  g_autofree const char **rules = NULL;
  Subject subject = { model, node };
  const char *violated = NULL;

  *score = 0;
  if (!cs_rules_are_set (group, property))
    return NULL;
  rules = cs_properties_get_strv (&group->properties, property);
  for (guint i = 0; rules[i] != NULL; i++)
    {
      CsRuleResult result;

      if (!cs_rule_evaluate (rules[i], look_up_cb, &subject, &result, NULL))
        continue;
      if (result.excludes && violated == NULL)
        violated = rules[i];
      *score += result.score;
    }
  return violated;
}

/* Whether @node satisfies every `require` and `forbid` rule. */
gboolean
cs_rules_allow (CsModel *model, CsGroup *group, guint property, CsNode *node)
{
  gint64 score;

  return evaluate (model, group, property, node, &score) == NULL;
}

/* Returns: (transfer full) (nullable): why the rules exclude @node, with the values that they saw */
char *
cs_rules_why_not (CsModel *model, CsGroup *group, guint property, CsNode *node)
{
  gint64 score;
  const char *rule = evaluate (model, group, property, node, &score);
  g_autoptr (GPtrArray) names = NULL;
  g_autoptr (GString) values = NULL;
  CsRuleResult result;

  if (rule == NULL)
    return NULL;
  names = g_ptr_array_new_with_free_func (g_free);
  values = g_string_new (NULL);
  cs_rule_evaluate (rule, collect_cb, names, &result, NULL);
  for (guint i = 0; i < names->len; i++)
    {
      const char *name = names->pdata[i], *value = cs_attributes_get (model, node->id, name);

      g_string_append (values, i > 0 ? "; " : "");
      if (value != NULL)
        g_string_append_printf (values, _ ("attribute “%s” is “%s”"), name, value);
      else
        g_string_append_printf (values, _ ("attribute “%s” is not set"), name);
    }
  if (names->len == 0)
    return g_strdup_printf (_ ("the rule “%s” excludes it"), rule);
  return g_strdup_printf (_ ("the rule “%s” excludes it (%s)"), rule, values->str);
}

/* Returns: how much the `prefer` and `avoid` rules favor @node */
gint64
cs_rules_get_score (CsModel *model, CsGroup *group, guint property, CsNode *node)
{
  gint64 score;

  evaluate (model, group, property, node, &score);
  return score;
}

/* Returns: (transfer full) (element-type utf8): the attributes that the rules of both properties read */
GPtrArray *
cs_rules_list_attributes (CsGroup *group)
{
  static const guint properties[] = { CS_GROUP_PLACEMENT_RULES, CS_GROUP_PRIMARY_RULES };
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);
  CsRuleResult result;

  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    {
      g_autofree const char **rules = cs_properties_get_strv (&group->properties, properties[i]);

      for (guint j = 0; rules[j] != NULL; j++)
        cs_rule_evaluate (rules[j], collect_cb, names, &result, NULL);
    }
  return names;
}
