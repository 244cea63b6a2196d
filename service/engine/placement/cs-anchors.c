/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anchors.h"
#include "cs-engine-state.h"
#include "cs-phase.h"
#include "cs-ties.h"

/* A same-node dependency that is not a tie is an anchor: the dependent goes to its provider, never the reverse.
 * A prefer-node dependency does the same where it can. */

/* A plain group leaves an instance that has failed. An instance has nowhere to go, and waits. */
static gboolean
can_serve (CsPlacement *placement, CsGroup *group, CsGroup *provider)
{
  const char *place = cs_placement_get_place (placement, provider);

  if (cs_placement_index_of (placement, place) < 0)
    return FALSE;
  return !cs_parts[provider->part].is_pinned || cs_parts[group->part].is_pinned
         || !cs_phase_read (placement->engine, provider).is_stalled;
}

/* While no node can serve the dependency, every node is as good as any other. */
static gboolean
allows (CsPlacement *placement, CsGroup *group, const CsLink *link, CsNode *node)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (placement->engine->model, link);
  gboolean is_served_elsewhere = FALSE;

  for (guint i = 0; i < providers->len; i++)
    {
      if (!can_serve (placement, group, providers->pdata[i]))
        continue;
      if (g_str_equal (cs_placement_get_place (placement, providers->pdata[i]), node->id))
        return TRUE;
      is_served_elsewhere = TRUE;
    }
  return !is_served_elsewhere;
}

/* Returns: (transfer full) (nullable): which anchor keeps @group from @node. A plain group that should be offline can
 * be anywhere. */
char *
cs_anchors_why_not (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsModel *model = placement->engine->model;
  const GArray *links = cs_group_links_get (model, group);

  if (group->part == CS_PART_NONE && !cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    return NULL;
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (cs_group_links_is_anchor (model, group, link) && !allows (placement, group, link, node))
        return g_strdup_printf (link->flags & CS_LINK_PRIMARY ? _ ("“%s” needs the primary of “%s” on the same node")
                                                              : _ ("“%s” needs “%s” on the same node"),
                                cs_group_get_name (group), cs_model_get_name (model, CS_OBJECT_GROUP, link->provider));
    }
  return NULL;
}

static gboolean
is_online_at (CsPlacement *placement, const CsLink *link, CsNode *node)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (placement->engine->model, link);

  for (guint i = 0; i < providers->len; i++)
    if (g_str_equal (cs_placement_get_place (placement, providers->pdata[i]), node->id)
        && cs_phase_read (placement->engine, providers->pdata[i]).kind == CS_PHASE_ONLINE)
      return TRUE;
  return FALSE;
}

/* Whether every anchor of @group is online on @node, healthy or not. */
gboolean
cs_anchors_are_online (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  const GArray *links = cs_group_links_get (placement->engine->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (cs_group_links_is_anchor (placement->engine->model, group, link) && !is_online_at (placement, link, node))
        return FALSE;
    }
  return TRUE;
}

/* Returns a primary role that @group follows and whose owner's id is a key of @nodes, or NULL. */
CsGroup *
cs_anchors_find_owned_by (CsModel *model, CsGroup *group, GHashTable *nodes)
{
  const GArray *links = cs_group_links_get (model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      g_autoptr (GPtrArray) providers = cs_group_links_resolve (model, link);
      gboolean follows = (link->flags & CS_LINK_PREFER_NODE)
                         || (link->flags & (CS_LINK_SAME_NODE | CS_LINK_OPTIONAL)) == CS_LINK_SAME_NODE;

      for (guint j = 0; j < providers->len && (link->flags & CS_LINK_PRIMARY) && follows; j++)
        if (g_hash_table_contains (nodes, cs_group_get_owner (providers->pdata[j])))
          return providers->pdata[j];
    }
  return NULL;
}

/* Returns: (transfer container): the providers whose nodes the tie of @group prefers. Scores place a tie that has a
 * primary, so it prefers none. */
GPtrArray *
cs_anchors_list_preferred (CsPlacement *placement, CsGroup *group)
{
  CsModel *model = placement->engine->model;
  g_autoptr (GPtrArray) members = cs_ties_collect (model, group);
  GPtrArray *providers = g_ptr_array_new ();

  for (guint i = 0; i < members->len; i++)
    {
      const GArray *links = cs_group_links_get (model, members->pdata[i]);

      for (guint j = 0; j < links->len && (members->len == 1 || cs_group_is_desired (members->pdata[i])); j++)
        if (g_array_index (links, CsLink, j).flags & CS_LINK_PREFER_NODE)
          g_ptr_array_extend_and_steal (providers, cs_group_links_resolve (model, &g_array_index (links, CsLink, j)));
    }
  for (guint i = providers->len; i-- > 0;)
    if (!cs_group_is_desired (providers->pdata[i]) || !can_serve (placement, group, providers->pdata[i])
        || g_ptr_array_find (members, providers->pdata[i], NULL) || cs_ties_find_primary (model, group) != NULL)
      g_ptr_array_remove_index (providers, i);
  return providers;
}

/* Counts those of them that are on @node, or are moving there. */
gint64
cs_anchors_count_preferred (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) providers = cs_anchors_list_preferred (placement, group);
  gint64 count = 0;

  for (guint i = 0; i < providers->len; i++)
    count += g_str_equal (cs_placement_get_place (placement, providers->pdata[i]), node->id) ? 1 : 0;
  return count;
}
