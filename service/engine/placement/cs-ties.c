/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-ties.h"

/* A tie is a set of groups that same-node dependencies connect, directly or through others. It moves as a whole. Every
 * function returns a container of CsGroup, in an order that is the same on all nodes. */

static void
add_providers (CsModel *model, CsGroup *group, GPtrArray *groups)
{
  const GArray *links = cs_group_links_get (model, group);

  for (guint i = 0; i < links->len; i++)
    if (cs_group_links_is_tie (model, group, &g_array_index (links, CsLink, i)))
      g_ptr_array_extend_and_steal (groups, cs_group_links_resolve (model, &g_array_index (links, CsLink, i)));
}

static void
add_neighbors (CsModel *model, CsGroup *group, GPtrArray *groups)
{
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (model, group);

  add_providers (model, group, groups);
  for (guint i = 0; i < dependents->len; i++)
    if (cs_group_links_is_tie (model, dependents->pdata[i], cs_group_links_find (model, dependents->pdata[i], group)))
      g_ptr_array_add (groups, dependents->pdata[i]);
}

static GPtrArray *
walk (CsModel *model, CsGroup *group, void (*add) (CsModel *, CsGroup *, GPtrArray *))
{
  GPtrArray *groups = g_ptr_array_new ();
  g_autoptr (GHashTable) seen = NULL;

  g_ptr_array_add (groups, group);
  if (cs_group_is_clone (group) || !cs_group_links_has_any (model, group))
    return groups;
  seen = g_hash_table_new (NULL, NULL);
  g_hash_table_add (seen, group);
  for (guint i = 0; i < groups->len; i++)
    {
      g_autoptr (GPtrArray) next = g_ptr_array_new ();

      add (model, groups->pdata[i], next);
      for (guint j = 0; j < next->len; j++)
        if (g_hash_table_add (seen, next->pdata[j]))
          g_ptr_array_add (groups, next->pdata[j]);
    }
  return groups;
}

/* The tie of @group, beginning with @group. */
GPtrArray *
cs_ties_collect (CsModel *model, CsGroup *group)
{
  return walk (model, group, add_neighbors);
}

/* @group, followed by the members of its tie that it depends on. */
GPtrArray *
cs_ties_collect_providers (CsModel *model, CsGroup *group)
{
  return walk (model, group, add_providers);
}

/* The groups that are tied to @group directly. */
GPtrArray *
cs_ties_list_neighbors (CsModel *model, CsGroup *group)
{
  GPtrArray *groups = g_ptr_array_new ();

  add_neighbors (model, group, groups);
  return groups;
}

/* @group, followed by the members of its tie that have the same owner and the same destination. */
GPtrArray *
cs_ties_list_fellow_movers (CsModel *model, CsGroup *group)
{
  GPtrArray *groups = cs_ties_collect (model, group);

  for (guint i = groups->len; i-- > 1;)
    {
      CsGroup *other = groups->pdata[i];

      if (!g_str_equal (cs_group_get_owner (other), cs_group_get_owner (group))
          || !g_variant_equal (cs_properties_get (&other->properties, CS_GROUP_MOVING_TO),
                               cs_properties_get (&group->properties, CS_GROUP_MOVING_TO)))
        g_ptr_array_remove_index (groups, i);
    }
  return groups;
}

static GPtrArray *
keep_primaries (GPtrArray *groups)
{
  for (guint i = groups->len; i-- > 0;)
    if (((CsGroup *) groups->pdata[i])->part != CS_PART_PRIMARY)
      g_ptr_array_remove_index (groups, i);
  return groups;
}

/* The primary roles in the tie of @group. */
GPtrArray *
cs_ties_list_primaries (CsModel *model, CsGroup *group)
{
  return keep_primaries (cs_ties_collect (model, group));
}

/* The primary roles in the tie of @group that it depends on. */
GPtrArray *
cs_ties_list_needed_primaries (CsModel *model, CsGroup *group)
{
  GPtrArray *needed = cs_ties_collect_providers (model, group);

  g_ptr_array_remove_index (needed, 0);
  return keep_primaries (needed);
}

static int
count_providers (CsModel *model, CsGroup *group)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (model, group);

  return (int) needed->len - 1;
}

static int
count_providers_of_primary (CsModel *model, const CsGroup *clone)
{
  return clone->primaries->len == 1 ? count_providers (model, clone->primaries->pdata[0]) : 0;
}

static int
compare_clones (gconstpointer a, gconstpointer b, gpointer model)
{
  return count_providers_of_primary (model, *(CsGroup *const *) a)
         - count_providers_of_primary (model, *(CsGroup *const *) b);
}

/* All clones, in the order in which their primaries are elected: providers first. */
GPtrArray *
cs_ties_order_clones (CsModel *model)
{
  const GPtrArray *clones = cs_model_get_clones (model);
  GPtrArray *ordered = g_ptr_array_sized_new (clones->len);

  for (guint i = 0; i < clones->len; i++)
    g_ptr_array_add (ordered, clones->pdata[i]);
  g_ptr_array_sort_with_data (ordered, compare_clones, model);
  return ordered;
}

/* Whether @group is a primary role that is tied to another one on which it depends. */
gboolean
cs_ties_is_dependent_primary (CsModel *model, CsGroup *group)
{
  return group->part == CS_PART_PRIMARY && count_providers (model, group) > 0;
}

/* Returns: (nullable): a primary role in the tie of @group, which is @group itself if possible */
CsGroup *
cs_ties_find_primary (CsModel *model, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_model_get_clones (model)->len > 0 ? cs_ties_collect (model, group) : NULL;

  for (guint i = 0; members != NULL && i < members->len; i++)
    if (((CsGroup *) members->pdata[i])->part == CS_PART_PRIMARY)
      return members->pdata[i];
  return NULL;
}

/* A primary with AutoFailback leads; then a member with preferred owners; then the one with the highest priority; then
 * one that is only a provider. */
static guint
rank (CsModel *model, CsGroup *group)
{
  g_autoptr (GPtrArray) providers = g_ptr_array_new ();
  gboolean has_preference =
    g_variant_n_children (cs_properties_get (&group->properties, CS_GROUP_PREFERRED_OWNERS)) > 0;

  if (group->part == CS_PART_PRIMARY && cs_properties_get_boolean (&group->properties, CS_GROUP_AUTO_FAILBACK))
    return G_MAXUINT;
  add_providers (model, group, providers);
  return (has_preference ? 1U << 16 : 0) + cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) * 2
         + (providers->len == 0 ? 1 : 0);
}

/* Returns the member whose PreferredOwners and AutoFailback count for the tie of @group. With one member deciding,
 * conflicting preferences cannot move the tie back and forth. */
CsGroup *
cs_ties_get_leader (CsModel *model, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (model, group);
  CsGroup *leader = group;

  for (guint i = 1; i < members->len; i++)
    {
      CsGroup *member = members->pdata[i];
      guint its = rank (model, member), best = rank (model, leader);

      if (its > best || (its == best && g_strcmp0 (member->id, leader->id) < 0))
        leader = member;
    }
  return leader;
}
