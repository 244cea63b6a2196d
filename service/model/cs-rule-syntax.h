/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CS_RULE_BYTES_MAX 1024
#define CS_RULE_DEPTH_MAX 32
#define CS_RULES_MAX 64
#define CS_RULE_DEFAULT_WEIGHT 100
#define CS_RULE_NODE_NAME "#uname"

/* Returns the value of an attribute, or NULL if it is not set. */
typedef const char *(*CsRuleLookup) (const char *name, gpointer user_data);

typedef struct
{
  gboolean excludes;
  int score;
} CsRuleResult;

gboolean
cs_rule_evaluate (const char *rule, CsRuleLookup look_up, gpointer user_data, CsRuleResult *result, GError **error);
gboolean cs_rule_check_list (GVariant *rules, GError **error);

G_END_DECLS
