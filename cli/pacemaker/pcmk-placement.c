/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-dependencies.h"
#include "pcmk-parts.h"
#include "pcmk-ties.h"

/* Turns scores into priorities, preferred owners, rules and failback. */

#define DEFAULT_PRIORITY 2000
#define MAX_PRIORITY 4999
/* A longer chain of negative colocations is treated like a cycle. */
#define MAX_CHAIN 64

/* The dependent of a negative colocation gives way. In the cluster, the group with the lower priority does. */
static void
rank_rivals (PcmkConversion *self)
{
  for (guint i = 0; i < self->groups->len; i++)
    {
      PcmkGroup *group = self->groups->pdata[i];

      group->priority = CLAMP (group->priority, 1 + MAX_CHAIN - DEFAULT_PRIORITY, MAX_PRIORITY - DEFAULT_PRIORITY);
    }
  for (guint round = 0; round <= MAX_CHAIN; round++)
    for (guint i = 0; i < self->colocations->len; i++)
      {
        const PcmkColocation *colocation = &g_array_index (self->colocations, PcmkColocation, i);
        PcmkGroup *loser = colocation->dependent->group, *winner = colocation->provider->group;

        if (colocation->score > 0 || loser->priority < winner->priority)
          continue;
        loser->priority = MAX (winner->priority - 1, 1 - DEFAULT_PRIORITY);
        if (round == MAX_CHAIN)
          pcmk_loss (
            self, colocation->constraint,
            _ (
              "The negative colocations form a cycle, so it is unclear which group gives way. Give the more important group the higher Priority."));
      }
}

/* Returns: the difference between the scores of the best node and the node that takes over from it */
static int
get_lead (PcmkConversion *self, GArray *preferences, PcmkNodes nodes)
{
  int best = -PCMK_INFINITY, second = -PCMK_INFINITY;

  for (guint i = 0; i < self->nodes->len; i++)
    {
      int score = (nodes & PCMK_NODE (i)) != 0 ? pcmk_preferences_get_score (preferences, i) : -PCMK_INFINITY;

      second = MAX (second, MIN (score, best));
      best = MAX (best, score);
    }
  return second == -PCMK_INFINITY ? 0 : best - second;
}

/* Pacemaker moves a tie whenever a difference in score outweighs its stickiness. AutoFailback is all or nothing. */
static gboolean
decide_failback (PcmkConversion *self, GPtrArray *tie, GArray *preferences)
{
  int stickiness = pcmk_tie_get_stickiness (tie), lead = get_lead (self, preferences, pcmk_tie_get_nodes (tie));
  gboolean moves = lead > stickiness, stays = lead > 0 && !moves;
  const PcmkGroup *group = ((PcmkPlacement *) tie->pdata[0])->group;

  for (guint i = 0; i < preferences->len && stickiness < PCMK_INFINITY; i++)
    {
      const PcmkPreference *preference = &g_array_index (preferences, PcmkPreference, i);
      int weight = ABS (preference->score);

      if (preference->kind < PCMK_PREFER_VARYING)
        continue;
      moves |= weight == 0 || weight + lead > stickiness;
      stays |= weight == 0 ? stickiness > 0 : weight > lead && weight - lead <= stickiness;
    }
  if (moves && stays)
    pcmk_loss (
      self, group->element,
      _ (
        "Stickiness outweighed only some preferences of “%s”, but now each of them moves the group. To keep it on its node, remove AutoFailback."),
      group->section->name);
  return moves;
}

static int
compare_scores (gconstpointer one, gconstpointer other)
{
  return ((const PcmkPreference *) other)->score - ((const PcmkPreference *) one)->score;
}

/* Returns: (transfer full): one preference for each condition, the strongest first */
static GArray *
add_up (GArray *preferences)
{
  GArray *sums = g_array_new (FALSE, FALSE, sizeof (PcmkPreference));

  for (guint i = 0; i < preferences->len; i++)
    {
      const PcmkPreference *preference = &g_array_index (preferences, PcmkPreference, i);
      PcmkPreference *sum = NULL;

      for (guint j = 0; j < sums->len; j++)
        if (g_str_equal (g_array_index (sums, PcmkPreference, j).condition, preference->condition))
          sum = &g_array_index (sums, PcmkPreference, j);
      if (sum == NULL)
        g_array_append_vals (sums, preference, 1);
      else
        sum->score = CLAMP (sum->score + preference->score, -PCMK_INFINITY, PCMK_INFINITY);
    }
  g_array_sort (sums, compare_scores);
  return sums;
}

/* A failover goes down the list of preferred owners, so a list means "the best node" only if the group starts from the
 * top, or has no choice. A list also cannot say that two nodes are equal. */
static gboolean
write_owners (PcmkConversion *self, PcmkPlacement *placement, GArray *sums, gboolean fails_back)
{
  g_autoptr (GPtrArray) owners = g_ptr_array_new ();

  if (pcmk_placement_is_primary (placement) || (!fails_back && pcmk_nodes_count (placement->usable) > 2))
    return FALSE;
  for (guint i = 0; i < sums->len; i++)
    {
      const PcmkPreference *sum = &g_array_index (sums, PcmkPreference, i);

      if (sum->kind != PCMK_PREFER_NODE || sum->score <= 0 || (i > 0 && sum->score == sum[-1].score))
        return FALSE;
      g_ptr_array_add (owners, (gpointer) pcmk_conversion_get_node_name (self, __builtin_ctzll (sum->nodes)));
    }
  pcmk_section_set_list (placement->group->section, "PreferredOwners", owners);
  return TRUE;
}

static void
add_rules (PcmkPlacement *placement, GArray *sums)
{
  for (guint i = 0; i < sums->len; i++)
    {
      const PcmkPreference *sum = &g_array_index (sums, PcmkPreference, i);

      if (sum->kind == PCMK_PREFER_HIGHEST)
        g_ptr_array_add (placement->rules, g_strconcat ("prefer highest ", sum->condition, NULL));
      else if (sum->score != 0 && (sum->kind != PCMK_PREFER_NODE || (sum->nodes & placement->banned) == 0))
        g_ptr_array_add (placement->rules, g_strdup_printf ("%s %s weight %d", sum->score > 0 ? "prefer" : "avoid",
                                                            sum->condition, ABS (sum->score)));
    }
}

/* The cluster reads the preferences of one member: that with the highest priority, and then a provider. */
static int
get_rank (const PcmkPlacement *member)
{
  const GPtrArray *dependencies = member->group->dependencies;

  for (guint i = 0; i < dependencies->len; i++)
    {
      const PcmkDependency *dependency = dependencies->pdata[i];

      if ((dependency->needs & PCMK_NEEDS_SAME_NODE) != 0
          && (!dependency->provider->is_clone || (dependency->needs & PCMK_NEEDS_PRIMARY) != 0))
        return member->group->priority * 2;
    }
  return member->group->priority * 2 + 1;
}

static void
write_tie (PcmkConversion *self, GPtrArray *tie)
{
  g_autoptr (GArray) preferences = pcmk_tie_list_preferences (tie);
  g_autoptr (GArray) sums = add_up (preferences);
  const PcmkPlacement *first = tie->pdata[0];
  gboolean is_instances = first->group->is_clone && !pcmk_placement_is_primary (first);
  gboolean fails_back = !is_instances && decide_failback (self, tie, sums);
  int best = G_MININT;

  for (guint i = 0; i < tie->len; i++)
    best = MAX (best, get_rank (tie->pdata[i]));
  for (guint i = 0; i < tie->len && sums->len > 0; i++)
    {
      PcmkPlacement *member = tie->pdata[i];

      if (pcmk_placement_is_primary (member))
        pcmk_note (self, member->group->element,
                   _ ("The agent’s promotion score chooses the primary. Preferences only decide among equal scores."));
      else if (get_rank (member) < best)
        continue;
      if (is_instances || !write_owners (self, member, sums, fails_back))
        add_rules (member, sums);
      pcmk_section_set (member->group->section, "AutoFailback", fails_back ? "yes" : NULL);
    }
}

void
pcmk_write_placement (PcmkConversion *self)
{
  rank_rivals (self);
  pcmk_ties_foreach (self, write_tie);
  for (guint i = 0; i < self->groups->len; i++)
    {
      PcmkGroup *group = self->groups->pdata[i];

      if (group->priority != 0)
        pcmk_section_set_number (group->section, "Priority", DEFAULT_PRIORITY + group->priority);
      pcmk_section_set_list (group->section, "PlacementRules", group->placement.rules);
      pcmk_section_set_list (group->section, "PrimaryRules", group->primary_placement.rules);
    }
}
