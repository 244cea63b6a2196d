/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "pcmk-dependencies.h"
#include "pcmk-parts.h"
#include "pcmk-ties.h"

/* A tie is a set of groups and primaries that mandatory colocations keep on one node. Pacemaker places a tie by the sum
 * of its members' scores and stickiness. */

static void
join (PcmkPlacement *one, PcmkPlacement *other)
{
  GPtrArray *larger = one->tie->len > other->tie->len ? one->tie : other->tie;
  g_autoptr (GPtrArray) smaller = g_ptr_array_ref (larger == one->tie ? other->tie : one->tie);

  for (guint i = 0; smaller != larger && i < smaller->len; i++)
    {
      PcmkPlacement *member = smaller->pdata[i];

      g_ptr_array_unref (member->tie);
      member->tie = g_ptr_array_ref (larger);
      g_ptr_array_add (larger, member);
    }
}

static void
find_usable_nodes (PcmkConversion *self, PcmkGroup *group)
{
  if (group->visit == self->visit)
    return;
  group->visit = self->visit;
  group->placement.usable = self->hosts & ~group->placement.banned;
  for (guint i = 0; i < group->dependencies->len; i++)
    {
      const PcmkDependency *dependency = group->dependencies->pdata[i];
      PcmkGroup *provider = dependency->provider;

      if ((dependency->needs & (PCMK_NEEDS_SAME_NODE | PCMK_NEEDS_FOR_PRIMARY)) != PCMK_NEEDS_SAME_NODE)
        continue;
      find_usable_nodes (self, provider);
      group->placement.usable &=
        (dependency->needs & PCMK_NEEDS_PRIMARY) != 0 ? provider->primary_placement.usable : provider->placement.usable;
    }
  group->primary_placement.usable = group->placement.usable & ~group->primary_placement.banned;
}

void
pcmk_find_ties (PcmkConversion *self)
{
  for (guint i = 0; i < self->colocations->len; i++)
    {
      const PcmkColocation *colocation = &g_array_index (self->colocations, PcmkColocation, i);

      if (colocation->score < PCMK_INFINITY || !pcmk_placement_is_single (colocation->dependent)
          || !pcmk_placement_is_single (colocation->provider))
        continue;
      colocation->dependent->n_followed++;
      join (colocation->dependent, colocation->provider);
    }
  self->visit++;
  for (guint i = 0; i < self->groups->len; i++)
    find_usable_nodes (self, self->groups->pdata[i]);
}

guint
pcmk_nodes_count (PcmkNodes nodes)
{
  return __builtin_popcountll (nodes);
}

/* Returns: the sum of the scores that do not depend on an agent's attributes */
int
pcmk_preferences_get_score (GArray *preferences, guint node)
{
  int score = 0;

  for (guint i = 0; i < preferences->len && score < PCMK_INFINITY; i++)
    {
      const PcmkPreference *preference = &g_array_index (preferences, PcmkPreference, i);

      if ((preference->nodes & PCMK_NODE (node)) != 0)
        score = preference->score == PCMK_INFINITY ? PCMK_INFINITY
                                                   : CLAMP (score + preference->score, -PCMK_INFINITY, PCMK_INFINITY);
    }
  return score;
}

gboolean
pcmk_placement_is_primary (const PcmkPlacement *placement)
{
  return placement == &placement->group->primary_placement;
}

/* Returns: whether it is on one node at a time */
gboolean
pcmk_placement_is_single (const PcmkPlacement *placement)
{
  return pcmk_placement_is_primary (placement) ? placement->group->n_primaries == 1 : !placement->group->is_clone;
}

/* Returns: the nodes that can run all members */
PcmkNodes
pcmk_tie_get_nodes (GPtrArray *tie)
{
  PcmkNodes nodes = G_MAXUINT64;

  for (guint i = 0; i < tie->len; i++)
    nodes &= ((PcmkPlacement *) tie->pdata[i])->usable;
  return nodes;
}

/* The stickiness of a clone holds its instances, but not the primary role. */
int
pcmk_tie_get_stickiness (GPtrArray *tie)
{
  int stickiness = 0;

  for (guint i = 0; i < tie->len; i++)
    {
      const PcmkPlacement *member = tie->pdata[i];

      if (!pcmk_placement_is_primary (member))
        stickiness = CLAMP (stickiness + member->group->stickiness, 0, PCMK_INFINITY);
    }
  return stickiness;
}

/* Returns: (transfer full): the preferences of all members. Those of a clone also count for its primary */
GArray *
pcmk_tie_list_preferences (GPtrArray *tie)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (PcmkPreference));

  for (guint i = 0; i < tie->len; i++)
    {
      const PcmkPlacement *member = tie->pdata[i];
      const GArray *of_group = member->group->placement.preferences;

      g_array_append_vals (all, of_group->data, of_group->len);
      if (pcmk_placement_is_primary (member))
        g_array_append_vals (all, member->preferences->data, member->preferences->len);
    }
  return all;
}

/* The instances of a clone count as a tie with one member. */
void
pcmk_ties_foreach (PcmkConversion *self, void (*visit) (PcmkConversion *self, GPtrArray *tie))
{
  for (guint i = 0; i < self->groups->len; i++)
    {
      PcmkGroup *group = self->groups->pdata[i];

      if (group->placement.tie->pdata[0] == &group->placement)
        visit (self, group->placement.tie);
      if (group->is_promotable && group->primary_placement.tie->pdata[0] == &group->primary_placement)
        visit (self, group->primary_placement.tie);
    }
}
