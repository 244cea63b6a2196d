/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-attributes.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-ledger.h"
#include "cs-phrase.h"
#include "cs-rules.h"
#include "cs-validate.h"

static gboolean
is_set_anywhere (CsEngine *self, GPtrArray *nodes, const char *name)
{
  for (guint i = 0; i < nodes->len; i++)
    if (cs_attributes_get (self->model, ((CsNode *) nodes->pdata[i])->id, name) != NULL)
      return TRUE;
  return FALSE;
}

static void
validate_list (CsEngine *self, CsGroup *group, guint property, GPtrArray *nodes, GVariantBuilder *findings)
{
  const char *advice = _ ("Compare the rules with the output of: cluster attribute list");
  const char *rules = group->properties.specs[property].name;
  CsNode *allowed = NULL;
  guint count = 0;

  for (guint i = 0; i < nodes->len; i++)
    if (cs_rules_allow (self->model, group, property, nodes->pdata[i]))
      {
        allowed = nodes->pdata[i];
        count++;
      }
  if (allowed == NULL)
    cs_validate_find (findings, group->path, "error", advice, _ ("No node satisfies the %s of group “%s”"), rules,
                      cs_group_get_name (group));
  else if (count == 1 && nodes->len > 1)
    cs_validate_find (findings, group->path, "warning", advice,
                      _ ("Only node “%s” satisfies the %s of group “%s”, so failover is not possible"),
                      cs_node_get_name (allowed), rules, cs_group_get_name (group));
}

/* Finds rules that leave @group too few nodes, and attributes that are probably misspelled. */
void
cs_validate_rules (CsEngine *self, CsGroup *group, GVariantBuilder *findings)
{
  g_autoptr (GPtrArray) nodes = NULL, names = NULL;

  if (!cs_rules_are_set (group, CS_GROUP_PLACEMENT_RULES) && !cs_rules_are_set (group, CS_GROUP_PRIMARY_RULES))
    return;
  nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  names = cs_rules_list_attributes (group);
  validate_list (self, group, CS_GROUP_PLACEMENT_RULES, nodes, findings);
  if (cs_group_is_promotable (group))
    validate_list (self, group, CS_GROUP_PRIMARY_RULES, nodes, findings);
  else if (cs_rules_are_set (group, CS_GROUP_PRIMARY_RULES))
    cs_validate_find (findings, group->path, "warning", _ ("Use PlacementRules instead."),
                      _ ("The PrimaryRules of group “%s” have no effect, because it is not a promotable clone"),
                      cs_group_get_name (group));
  for (guint i = 0; i < names->len; i++)
    if (!is_set_anywhere (self, nodes, names->pdata[i]) && !g_str_has_prefix (names->pdata[i], CS_DRBD_MARK_PREFIX))
      cs_validate_find (findings, group->path, "warning",
                        CS_FORMAT (_ ("Check the spelling, or run: cluster attribute set %s VALUE --node=NODE"),
                                   CS_WORD (names->pdata[i])),
                        _ ("A rule of group “%s” reads attribute “%s”, which no node has"), cs_group_get_name (group),
                        (const char *) names->pdata[i]);
}

/* Finds demands that limit nothing, which are probably misspelled. */
void
cs_validate_demands (CsEngine *self, CsGroup *group, GVariantBuilder *findings)
{
  const char *advice = _ ("Check the spelling, or add the name to the Capacity of the nodes."), *name;
  GVariantIter iter;

  g_variant_iter_init (&iter, cs_properties_get (&group->properties, CS_GROUP_DEMANDS));
  while (g_variant_iter_next (&iter, "{&s&s}", &name, NULL))
    if (!cs_ledger_has_name (self->model, name))
      cs_validate_find (findings, group->path, "warning", advice,
                        _ ("The demand “%s” of group “%s” has no effect, because the cluster has no such capacity"),
                        name, cs_group_get_name (group));
}
