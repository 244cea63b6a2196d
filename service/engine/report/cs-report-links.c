/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anti-affinity.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-phase.h"
#include "cs-phrase.h"
#include "cs-report-links.h"
#include "cs-ties.h"

/* What Explain, Validate and jobs say about a group's dependencies and anti-affinity. */

#define TOLD_MAX 10

static CsGroup *
find_rival_on_owner (CsEngine *self, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  g_autoptr (CsPlacement) placement = NULL;

  if (owner == NULL || group->state != CS_GROUP_ONLINE || !cs_anti_affinity_is_tagged (group))
    return NULL;
  placement = cs_placement_new (self, NULL);
  return cs_placement_find_rival (placement, group, owner, CS_RIVAL_ANY);
}

static void
explain_primaries (CsEngine *self, CsGroup *group, CsExplanation *explanation)
{
  CsGroup *member = cs_group_is_clone (group) && group->primaries->len == 1 ? group->primaries->pdata[0] : group;
  g_autoptr (GPtrArray) primaries = cs_ties_list_primaries (self->model, member);

  for (guint i = member->part == CS_PART_PRIMARY ? 1 : 0; i < MIN (primaries->len, TOLD_MAX); i++)
    cs_explain_say (explanation,
                    member->part == CS_PART_PRIMARY
                      ? _ ("The primaries of “%s” and “%s” move together to a node on which both can be promoted.")
                      : _ ("If “%s” cannot run beside the primary of “%s”, both move to a node that can be promoted."),
                    cs_group_get_name (group), cs_group_get_name (primaries->pdata[i]));
}

void
cs_explain_links (CsEngine *self, CsGroup *group, CsExplanation *explanation)
{
  const GArray *links = cs_group_links_get (self->model, group);
  const GPtrArray *dependents = cs_group_links_get_dependent_ids (self->model, group);
  CsGroup *user = cs_group_is_clone (group) ? NULL : cs_phase_find_user (self, group, TRUE),
          *rival = find_rival_on_owner (self, group);
  CsGroup *leader = cs_ties_get_leader (self->model, group);
  const char *name = cs_group_get_name (group);

  if (user != NULL && group->state != CS_GROUP_OFFLINE)
    cs_explain_lead (explanation, _ ("“%s” is waiting for its dependent “%s” to stop."), name,
                     cs_group_get_name (user));
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (self->model, link->provider);

      if (provider != NULL)
        cs_explain_say (explanation, _ ("“%s” depends on “%s” (%s), whose state is %s."), name,
                        cs_group_get_name (provider), cs_link_flags_to_string (link->flags),
                        cs_group_state_to_string (provider->state));
    }
  for (guint i = 0; i < MIN (dependents->len, TOLD_MAX); i++)
    cs_explain_say (explanation, _ ("“%s” depends on “%s”."),
                    cs_model_get_name (self->model, CS_OBJECT_GROUP, dependents->pdata[i]), name);
  explain_primaries (self, group, explanation);
  if (leader != group && g_variant_n_children (cs_properties_get (&leader->properties, CS_GROUP_PREFERRED_OWNERS)) > 0)
    cs_explain_say (explanation, _ ("“%s” moves with “%s”, and follows its preferred owners."), name,
                    cs_group_get_name (leader));
  if (rival != NULL)
    cs_explain_say (explanation, _ ("“%s” shares its node with “%s”, although they have the same AntiAffinity tag."),
                    name, cs_group_get_name (rival));
}

static guint
count_common_nodes (CsEngine *self, GPtrArray *groups)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint count = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      gboolean is_common = TRUE;

      for (guint j = 0; j < groups->len && is_common; j++)
        is_common = cs_group_allows_owner (groups->pdata[j], ((CsNode *) nodes->pdata[i])->id);
      count += is_common ? 1 : 0;
    }
  return count;
}

static void
validate_tie (CsEngine *self, CsGroup *group, GVariantBuilder *findings)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (self->model, group);
  g_autofree const char **tags = cs_properties_get_strv (&group->properties, CS_GROUP_ANTI_AFFINITY);
  CsGroup *leader = cs_ties_get_leader (self->model, group);
  GVariant *preferred = cs_properties_get (&group->properties, CS_GROUP_PREFERRED_OWNERS);
  const char *name = cs_group_get_name (group);

  if (needed->len > 1 && count_common_nodes (self, needed) == 0)
    cs_validate_find (findings, group->path, "error", _ ("Give their resources a common possible owner."),
                      _ ("No node can run group “%s” together with the groups that it needs on the same node"), name);
  if (g_variant_n_children (preferred) > 0
      && !g_variant_equal (preferred, cs_properties_get (&leader->properties, CS_GROUP_PREFERRED_OWNERS)))
    cs_validate_find (findings, group->path, "warning",
                      CS_FORMAT (_ ("To clear them, run: cluster group owners %s"), CS_WORD (name)),
                      _ ("The preferred owners of group “%s” are ignored, because it moves with group “%s”"), name,
                      cs_group_get_name (leader));
  for (guint i = 1; i < needed->len; i++)
    {
      CsGroup *provider = needed->pdata[i];
      g_autofree const char **others = cs_properties_get_strv (&provider->properties, CS_GROUP_ANTI_AFFINITY);

      for (guint j = 0; tags[j] != NULL; j++)
        if (g_strv_contains (others, tags[j]))
          cs_validate_find (
            findings, group->path, "warning", _ ("Remove the tag from one of the groups."),
            _ ("The AntiAffinity tag “%s” cannot separate groups “%s” and “%s”, which must run on the same node"),
            tags[j], name, cs_group_get_name (provider));
    }
}

void
cs_validate_links (CsEngine *self, CsGroup *group, GVariantBuilder *findings)
{
  const GArray *links = cs_group_links_get (self->model, group);
  const char *name = cs_group_get_name (group);
  CsGroup *rival = find_rival_on_owner (self, group);

  for (guint i = 0; i < links->len && cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE); i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (self->model, link->provider);

      if (provider != NULL && cs_link_is_binding (link)
          && !cs_properties_get_boolean (&provider->properties, CS_GROUP_PERSISTENT_STATE))
        cs_validate_find (
          findings, group->path, "warning",
          CS_FORMAT (_ ("To start it, run: cluster group online %s"), CS_WORD (cs_group_get_name (provider))),
          _ ("Group “%s” cannot run, because it depends on group “%s”, which is offline"), name,
          cs_group_get_name (provider));
    }
  if (cs_group_links_has_any (self->model, group))
    validate_tie (self, group, findings);
  if (rival != NULL && cs_anti_affinity_outranks (rival, group))
    cs_validate_find (findings, group->path, "warning",
                      CS_FORMAT (_ ("To separate them, run: cluster group move %s"), CS_WORD (name)),
                      _ ("Groups “%s” and “%s” have the same AntiAffinity tag, but run on the same node"), name,
                      cs_group_get_name (rival));
  if (cs_properties_get_boolean (&group->properties, CS_GROUP_ENFORCE_ANTI_AFFINITY)
      && g_variant_n_children (cs_properties_get (&group->properties, CS_GROUP_ANTI_AFFINITY)) == 0)
    cs_validate_find (findings, group->path, "warning",
                      CS_FORMAT (_ ("To add a tag, run: cluster group set %s AntiAffinity=TAG"), CS_WORD (name)),
                      _ ("EnforceAntiAffinity has no effect on group “%s”, which has no AntiAffinity tag"), name);
}

/* Returns how long an operation on @group may have to wait for the groups that dependencies connect it to. */
guint64
cs_links_get_wait_ms (CsEngine *self, CsGroup *group)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();
  guint64 total_ms = 0;

  g_ptr_array_add (groups, group->clone != NULL ? group->clone : group);
  g_hash_table_add (seen, groups->pdata[0]);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *one = groups->pdata[i];
      const GArray *links = cs_group_links_get (self->model, one);
      const GPtrArray *dependents = cs_group_links_get_dependent_ids (self->model, one);
      guint64 longest_ms = 0;

      for (guint j = 0; j < links->len + dependents->len; j++)
        {
          CsGroup *next = cs_model_get_group (self->model, j < links->len ? g_array_index (links, CsLink, j).provider
                                                                          : dependents->pdata[j - links->len]);

          if (next != NULL && g_hash_table_add (seen, next))
            g_ptr_array_add (groups, next);
        }
      for (guint j = 0; i > 0 && j < one->resources->len; j++)
        longest_ms =
          MAX (longest_ms, cs_resource_get_effective (one->resources->pdata[j], CS_RESOURCE_PENDING_TIMEOUT));
      total_ms += longest_ms;
    }
  return total_ms;
}
