/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-placement-rules.h"
#include "cs-rules.h"
#include "cs-unreplicated.h"

/* Which rules apply to a group, and what they mean for its owner. */

/* Returns: (transfer full) (nullable): why a mandatory rule keeps @group off @node */
char *
cs_placement_rules_why_not (CsModel *model, CsGroup *group, CsNode *node)
{
  char *why = cs_rules_why_not (model, group, CS_GROUP_PLACEMENT_RULES, node);

  if (why == NULL && cs_parts[group->part].has_primary_rules)
    why = cs_rules_why_not (model, group, CS_GROUP_PRIMARY_RULES, node);
  return why;
}

/* Returns: (transfer full) (nullable): the same for its owner, which the text names */
char *
cs_placement_rules_why_not_owner (CsModel *model, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (model, cs_group_get_owner (group));
  g_autofree char *why = owner != NULL ? cs_placement_rules_why_not (model, group, owner) : NULL;

  return why != NULL ? g_strdup_printf (_ ("node “%s” cannot run it: %s"), cs_node_get_name (owner), why) : NULL;
}

/* Whether the rules of @group do not allow its owner. */
gboolean
cs_placement_rules_exclude_owner (CsModel *model, CsGroup *group)
{
  gboolean has_primary_rules =
    cs_parts[group->part].has_primary_rules && cs_rules_are_set (group, CS_GROUP_PRIMARY_RULES);
  CsNode *owner;

  if (!has_primary_rules && !cs_rules_are_set (group, CS_GROUP_PLACEMENT_RULES))
    return FALSE;
  owner = cs_model_get_node (model, cs_group_get_owner (group));
  return owner != NULL
         && (!cs_rules_allow (model, group, CS_GROUP_PLACEMENT_RULES, owner)
             || (has_primary_rules && !cs_rules_allow (model, group, CS_GROUP_PRIMARY_RULES, owner)));
}

/* Whether @group must stop on its owner. A group on hold is left alone. */
gboolean
cs_placement_rules_evict (CsModel *model, CsGroup *group)
{
  return cs_placement_rules_exclude_owner (model, group) && !cs_group_is_held (group)
         && cs_group_find_unreplicated_data (group) == NULL;
}

/* Returns: how much the rules of @group prefer @node */
gint64
cs_placement_rules_get_score (CsModel *model, CsGroup *group, CsNode *node)
{
  return cs_rules_get_score (
    model, group, cs_parts[group->part].has_primary_rules ? CS_GROUP_PRIMARY_RULES : CS_GROUP_PLACEMENT_RULES, node);
}
