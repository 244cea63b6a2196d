/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anti-affinity.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-placement.h"
#include "cs-plan.h"
#include "cs-resource-query.h"

/* Dependencies between groups in a plan: the order of the groups, and which of them follow a provider down and up. */

static void
visit (CsModel *model, CsGroup *group, GHashTable *seen, GPtrArray *order)
{
  const GArray *links = cs_group_links_get (model, group);

  if (!g_hash_table_add (seen, group))
    return;
  /* A primary role follows the instances of its clone. */
  for (guint i = 0; cs_parts[group->part].needs_instance && i < group->clone->instances->len; i++)
    visit (model, group->clone->instances->pdata[i], seen, order);
  for (guint i = 0; i < links->len; i++)
    {
      g_autoptr (GPtrArray) providers = cs_group_links_resolve (model, &g_array_index (links, CsLink, i));

      for (guint j = 0; j < providers->len; j++)
        visit (model, providers->pdata[j], seen, order);
    }
  g_ptr_array_add (order, group);
}

/* Returns: (transfer container): the groups of the plan, providers first */
GPtrArray *
cs_plan_order_groups (CsPlan *plan)
{
  g_autoptr (GHashTable) seen = NULL;
  GPtrArray *order;

  if (!cs_group_links_is_in_use (plan->engine->model))
    return g_ptr_array_ref (plan->scope);
  seen = g_hash_table_new (NULL, NULL);
  order = g_ptr_array_new ();
  for (guint i = 0; i < plan->scope->len; i++)
    visit (plan->engine->model, plan->scope->pdata[i], seen, order);
  return order;
}

/* Notes what the providers of @group do to it. Their outlooks must be complete. */
void
cs_plan_follow_providers (CsPlan *plan, CsGroup *group)
{
  const GArray *links = cs_group_links_get (plan->engine->model, group);
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  gboolean cannot_start = FALSE, cannot_restart = FALSE;

  outlook->is_interrupted = outlook->is_displaced;
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      g_autoptr (GPtrArray) providers = cs_group_links_resolve (plan->engine->model, link);
      gboolean is_kept = FALSE, is_served = FALSE, is_affected = FALSE;

      if (link->flags & CS_LINK_OPTIONAL)
        continue;
      for (guint j = 0; j < providers->len; j++)
        {
          CsGroupOutlook *its = cs_plan_get_group_outlook (plan, providers->pdata[j]);

          is_affected |= cs_plan_concerns (plan, providers->pdata[j]);
          if ((link->flags & CS_LINK_SAME_NODE)
              && !g_str_equal (cs_group_get_owner (group), cs_group_get_owner (providers->pdata[j])))
            continue;
          is_kept |= its->keeps_serving;
          is_served |= its->will_serve;
        }
      outlook->is_interrupted |= !is_kept && cs_link_is_binding (link);
      outlook->is_touched |= is_affected && !is_kept;
      cannot_start |= !is_served;
      cannot_restart |= !is_served && cs_link_is_binding (link);
    }
  outlook->lacks_provider = cannot_start
                            && (outlook->is_interrupted || outlook->has_moved
                                || !cs_resources_have_state (group->resources, CS_RESOURCE_ONLINE));
  outlook->awaits_provider = outlook->lacks_provider || cannot_restart;
}

static gboolean
keeps_running (CsPlan *plan, CsGroup *group)
{
  return group->state == CS_GROUP_ONLINE && !cs_plan_get_group_outlook (plan, group)->has_moved;
}

static gboolean
gives_way (CsPlan *plan, CsGroup *group, CsGroup *rival)
{
  CsModel *model = plan->engine->model;

  if (cs_plan_get_group_outlook (plan, rival)->lacks_provider)
    return FALSE;
  if (cs_anti_affinity_displaces (model, rival, group))
    return TRUE;
  return keeps_running (plan, rival) == keeps_running (plan, group) ? cs_anti_affinity_outranks (rival, group)
                                                                    : keeps_running (plan, rival);
}

/* As cs_rivals_look(). */
void
cs_plan_follow_rivals (CsPlan *plan, CsPlacement *placement, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (plan->engine->model, cs_group_get_owner (group));
  CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);
  CsGroup *rival;

  if (owner == NULL || !cs_group_links_is_any_enforcing (plan->engine->model)
      || !cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE)
      || !cs_anti_affinity_is_tagged (group))
    return;
  rival = cs_placement_find_rival (placement, group, owner, CS_RIVAL_BLOCKING);
  if (rival == NULL || !gives_way (plan, group, rival))
    return;
  outlook->is_displaced = outlook->is_interrupted = TRUE;
  outlook->is_touched |= cs_plan_concerns (plan, rival);
  if (cs_plan_concerns (plan, group))
    g_ptr_array_add (
      plan->notes,
      g_strdup_printf (_ ("“%s” will not run: it cannot share a node with “%s”, and no other node can take it"),
                       cs_group_get_name (group), cs_group_get_name (rival)));
}

static guint
latest (CsPlan *plan, GPtrArray *groups, gboolean online)
{
  guint ms = 0;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, groups->pdata[i]);

      ms = MAX (ms, online ? outlook->started_ms : outlook->stopped_ms);
    }
  g_ptr_array_unref (groups);
  return ms;
}

/* Returns when the providers of @group have started, or without @online, when its dependents have stopped. */
guint
cs_plan_when_group_begins (CsPlan *plan, CsGroup *group, gboolean online)
{
  CsModel *model = plan->engine->model;
  const GArray *links = cs_group_links_get (model, group);
  guint ms = 0;

  if (!online)
    return latest (plan, cs_group_links_list_dependents (model, group), FALSE);
  for (guint i = 0; i < links->len; i++)
    {
      guint ready_ms = latest (plan, cs_group_links_resolve (model, &g_array_index (links, CsLink, i)), TRUE);

      ms = MAX (ms, ready_ms);
    }
  return ms;
}
