/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-anchors.h"
#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-fitness.h"
#include "cs-followers.h"
#include "cs-group-links.h"
#include "cs-placement-rules.h"
#include "cs-placement.h"
#include "cs-preemption.h"
#include "cs-spread.h"
#include "cs-ties.h"

/* Which of the nodes that can own a group gets it. Source: Microsoft's rules for the next owner. */

/* One node as a group sees it. */
typedef struct
{
  CsNode *node;
  gboolean is_fit;
} Candidate;

/* The list of the group: preferred owners in order, then the others by their numbers. @n_preferred: (out): how many of the former. */
static GPtrArray *
list_of (CsPlacement *self,
         CsGroup     *group,
         guint       *n_preferred)
{
  g_autofree const char **preferred = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);
  GPtrArray *list = g_ptr_array_new ();

  for (guint i = 0; preferred[i] != NULL; i++)
    {
      int at = cs_placement_index_of (self, preferred[i]);

      if (at >= 0 && !g_ptr_array_find (list, self->nodes->pdata[at], NULL))
        g_ptr_array_add (list, self->nodes->pdata[at]);
    }
  *n_preferred = list->len;
  for (guint i = 0; i < self->nodes->len; i++)
    if (!g_ptr_array_find (list, self->nodes->pdata[i], NULL))
      g_ptr_array_add (list, self->nodes->pdata[i]);
  return list;
}

/* Those of the group's list that are possible. @excluded: (nullable): a{ss} to add the others to. */
static GArray *
collect (CsPlacement     *self,
         CsGroup         *group,
         GPtrArray       *list,
         CsPlaceCase      which,
         const char      *from,
         GVariantBuilder *excluded)
{
  GArray *candidates = g_array_new (FALSE, FALSE, sizeof (Candidate));

  for (guint i = 0; i < list->len; i++)
    {
      Candidate candidate = { list->pdata[i], FALSE };
      g_auto(CsFitness) fitness = { CS_FIT };
      g_autofree char *why = NULL;

      if (g_str_equal (candidate.node->id, from) && which != CS_PLACE_START)
        why = g_strdup (_("it is the current owner"));
      else
        why = cs_placement_why_not (self, group, candidate.node);
      if (why == NULL)
        fitness = cs_fitness_judge (self, group, candidate.node, 1 << which | (self->is_live ? CS_TO_MIGRATE : 0) | (self->is_maintenance ? CS_TO_MAINTAIN : 0));
      if (fitness.grade == CS_BARRED)
        why = g_steal_pointer (&fitness.why);
      if (why == NULL && which == CS_PLACE_FAILURE && cs_fitness_get_wait (self, group, candidate.node, CS_TO_DISPLACE) > 0)
        why = cs_colocation_why_displacing (self, group, candidate.node);
      if (why != NULL)
        {
          if (!self->is_quiet)
            g_variant_builder_add (excluded, "{ss}", cs_node_get_name (candidate.node), why);
          continue;
        }
      candidate.is_fit = fitness.grade == CS_FIT;
      g_array_append_val (candidates, candidate);
    }
  return candidates;
}

static CsNode *
candidate_with (GArray     *candidates,
                const char *id)
{
  for (guint i = 0; i < candidates->len; i++)
    if (g_str_equal (g_array_index (candidates, Candidate, i).node->id, id))
      return g_array_index (candidates, Candidate, i).node;
  return NULL;
}

/* Removes the nodes that @why_not objects to. Unless @is_strict, it removes none if it objects to all. */
static void
narrow (CsPlacement     *self,
        CsGroup         *group,
        char          *(*why_not) (CsPlacement *, CsGroup *, CsNode *),
        gboolean         is_strict,
        GArray          *candidates,
        GVariantBuilder *excluded)
{
  g_autoptr(GPtrArray) reasons = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < candidates->len; i++)
    {
      g_ptr_array_add (reasons, why_not (self, group, g_array_index (candidates, Candidate, i).node));
      is_strict |= reasons->pdata[i] == NULL;
    }
  for (guint i = candidates->len; is_strict && i-- > 0;)
    if (reasons->pdata[i] != NULL)
      {
        g_variant_builder_add (excluded, "{ss}", cs_node_get_name (g_array_index (candidates, Candidate, i).node), reasons->pdata[i]);
        g_array_remove_index (candidates, i);
      }
}

/* Whether a primary is chosen without a running predecessor that could pass on its data. */
static gboolean
is_election (CsGroup     *group,
             CsPlaceCase  which)
{
  return group->part == CS_PART_PRIMARY && (which == CS_PLACE_NODE_LOSS || which == CS_PLACE_START);
}

/*
 * A planned move takes the whole tie or does not happen. After a failure, a provider leaves behind the dependents that cannot follow it.
 * A follower never takes its primary away from another follower.
 * Returns: (nullable): the node to which another member of the tie has gone already
 */
static CsNode *
keep_together (CsPlacement     *self,
               CsGroup         *group,
               CsPlaceCase      which,
               const char      *from,
               GArray          *candidates,
               GVariantBuilder *excluded)
{
  CsGroup *primary = cs_ties_find_primary (self->engine->model, group);
  g_autoptr(GPtrArray) members = NULL;

  if (!cs_group_links_has_any (self->engine->model, group))
    return NULL;
  if (is_election (group, which) && cs_ties_is_dependent_primary (self->engine->model, group))
    narrow (self, group, cs_colocation_why_no_election, TRUE, candidates, excluded);
  else
    narrow (self, group, cs_colocation_why_not_alone, !self->is_recovery, candidates, excluded);
  if (is_election (group, which))
    return NULL;
  narrow (self, group, cs_colocation_why_not, which == CS_PLACE_BEST || cs_followers_pulls (self, group), candidates, excluded);
  members = cs_ties_collect (self->engine->model, group);
  for (guint i = 1; i < members->len; i++)
    {
      const char *place = cs_placement_get_place (self, members->pdata[i]);
      gboolean is_assigned = self->assigned != NULL && g_hash_table_contains (self->assigned, members->pdata[i]);

      if (primary != NULL && members->pdata[i] != primary && !is_assigned)
        continue;
      if ((is_assigned || !g_str_equal (place, from)) && candidate_with (candidates, place) != NULL)
        return candidate_with (candidates, place);
    }
  return NULL;
}

static char *
why_crossed (CsPlacement *self, CsGroup *group, CsNode *node)
{
  return cs_placement_would_share (self, group, node) ? g_strdup (_("it runs a group with the same AntiAffinity tag")) : NULL;
}

static gint64
rate_by_rules (CsPlacement *self,
               CsGroup     *group,
               CsNode      *node)
{
  return cs_placement_rules_get_score (self->engine->model, group, node);
}

static gint64
rate_by_victims (CsPlacement *self,
                 CsGroup     *group,
                 CsNode      *node)
{
  gint64 cost = cs_preemption_get_cost (self->engine, self->room, group, node);

  return cost < 0 ? G_MININT64 : -cost;
}

/* Keeps the candidates that @rate prefers most. Returns: whether that decided the choice */
static gboolean
keep_favorites (CsPlacement *self,
                CsGroup     *group,
                gint64     (*rate) (CsPlacement *, CsGroup *, CsNode *),
                GArray      *candidates)
{
  guint count = candidates->len;
  g_autofree gint64 *rates = g_new (gint64, count);
  gint64 best = G_MININT64;

  for (guint i = 0; i < count; i++)
    {
      rates[i] = rate (self, group, g_array_index (candidates, Candidate, i).node);
      best = MAX (best, rates[i]);
    }
  for (guint i = count; i-- > 0;)
    if (rates[i] < best)
      g_array_remove_index (candidates, i);
  return count > 1 && candidates->len == 1;
}

/* Keeps the fit candidates, or else the best of the last resorts. Returns: whether that decided the choice */
static gboolean
keep_fittest (CsPlacement *self, CsGroup *group, gint64 (*rate) (CsPlacement *, CsGroup *, CsNode *), GArray *candidates)
{
  for (guint i = 0; i < candidates->len; i++)
    if (!g_array_index (candidates, Candidate, i).is_fit)
      return keep_favorites (self, group, rate, candidates);
  return FALSE;
}

/* Returns: (nullable): the rule that has left only one candidate */
static const char *
apply_preferences (CsPlacement *self,
                   CsGroup     *group,
                   GArray      *candidates)
{
  if (self->room_mode == CS_ROOM_DISPLACING && keep_favorites (self, group, rate_by_victims, candidates))
    return "Capacity";
  if (cs_group_links_has_any (self->engine->model, group) && keep_favorites (self, group, cs_anchors_count_preferred, candidates))
    return "PreferNode";
  return keep_favorites (self, cs_ties_get_leader (self->engine->model, group), rate_by_rules, candidates) ? "PlacementRules" : NULL;
}

/* The next in the list below @from, round at the end. */
static CsNode *
next_below (GPtrArray  *list,
            GArray     *candidates,
            const char *from)
{
  guint begin = 0;

  for (guint i = 0; i < list->len; i++)
    if (g_str_equal (((CsNode *) list->pdata[i])->id, from))
      begin = i + 1;
  for (guint i = 0; i < list->len; i++)
    for (guint j = 0; j < candidates->len; j++)
      if (g_array_index (candidates, Candidate, j).node == list->pdata[(begin + i) % list->len])
        return g_array_index (candidates, Candidate, j).node;
  return NULL;
}

static void
pick_least_loaded (CsPlacement *self,
                   CsGroup     *group,
                   GArray      *candidates,
                   CsPlace     *place)
{
  g_autoptr(GPtrArray) nodes = g_ptr_array_sized_new (candidates->len);

  for (guint i = 0; i < candidates->len; i++)
    g_ptr_array_add (nodes, g_array_index (candidates, Candidate, i).node);
  cs_spread_choose (self, group, nodes, place);
}

static CsNode *
first_preferred (GPtrArray *list,
                 guint      n_preferred,
                 GArray    *candidates)
{
  for (guint i = 0; i < candidates->len; i++)
    for (guint j = 0; j < n_preferred; j++)
      if (g_array_index (candidates, Candidate, i).node == list->pdata[j])
        return g_array_index (candidates, Candidate, i).node;
  return NULL;
}

static gint64
rank_alone (CsPlacement *self,
            CsGroup     *primary,
            CsNode      *node)
{
  return cs_clone_placement_rank (self->engine, primary, node);
}

/* The data comes first. Fitness breaks ties, and then the list of the group. */
static CsNode *
best_ranked (CsPlacement *self,
             CsGroup     *primary,
             gint64     (*rate) (CsPlacement *, CsGroup *, CsNode *),
             GArray      *candidates)
{
  g_autoptr(GArray) best = g_array_copy (candidates);

  keep_favorites (self, primary, rate, best);
  keep_fittest (self, primary, cs_fitness_rate, best);
  return best->len > 0 ? g_array_index (best, Candidate, 0).node : NULL;
}

/* The rest of the tie and rivals only decide among the replicas with the best score. If a follower needs another node, a switchover follows. */
static CsNode *
elect (CsPlacement *self,
       CsGroup     *primary,
       GArray      *candidates)
{
  CsNode *best = best_ranked (self, primary, rank_alone, candidates);
  g_autoptr(GArray) equals = g_array_new (FALSE, FALSE, sizeof (Candidate)), suited = g_array_copy (equals);
  gboolean is_dependent = cs_ties_is_dependent_primary (self->engine->model, primary);
  int best_score, score;

  if (best == NULL || cs_clone_placement_acts_as_primary (self->engine, primary->clone, best->id)
      || (!is_dependent && g_str_equal (best->id, cs_properties_get_string (&primary->properties, CS_GROUP_LAST_OWNER))))
    return best;
  cs_clone_get_score (self->engine->model, primary->clone, best->id, &best_score);
  for (guint i = 0; i < candidates->len; i++)
    {
      Candidate candidate = g_array_index (candidates, Candidate, i);
      g_autofree char *why = NULL;

      if (!cs_clone_get_score (self->engine->model, primary->clone, candidate.node->id, &score) || score != best_score)
        continue;
      if (is_dependent && cs_colocation_has_providers_at (self, primary, candidate.node))
        return candidate.node;
      g_array_append_val (equals, candidate);
      why = cs_colocation_why_not (self, primary, candidate.node);
      if (why == NULL)
        why = cs_colocation_why_displacing (self, primary, candidate.node);
      if (why == NULL)
        g_array_append_val (suited, candidate);
    }
  return best_ranked (self, primary, cs_followers_rank, suited->len > 0 ? suited : equals);
}

/* Returns: (nullable): the primary role whose scores choose the node of @group */
static CsGroup *
find_scored (CsPlacement *self,
             CsGroup     *group,
             CsPlaceCase  which)
{
  CsGroup *primary = cs_ties_find_primary (self->engine->model, group);

  return cs_parts[group->part].is_scored || which != CS_PLACE_START ? primary : NULL;
}

static void
pick (CsPlacement *self,
      CsGroup     *group,
      CsPlaceCase  which,
      const char  *from,
      GPtrArray   *list,
      guint        n_preferred,
      GArray      *candidates,
      CsPlace     *place)
{
  gboolean goes_down_the_list = which == CS_PLACE_FAILURE || (which == CS_PLACE_NODE_LOSS && n_preferred > 0);
  CsGroup *primary = find_scored (self, group, which);

  if (primary != NULL)
    {
      place->node = is_election (group, which) ? elect (self, group, candidates) : best_ranked (self, primary, cs_followers_rank, candidates);
      place->rule = "PromotionScore";
      return;
    }
  if (goes_down_the_list)
    {
      place->node = next_below (list, candidates, from);
      place->rule = n_preferred > 0 ? "PreferredOwners" : "NextNode";
      return;
    }
  place->rule = "PreferredOwners";
  if (which != CS_PLACE_NODE_LOSS)
    place->node = first_preferred (list, n_preferred, candidates);
  if (place->node == NULL && which == CS_PLACE_START)
    {
      place->node = candidate_with (candidates, from);
      place->rule = "LastOwner";
    }
  if (place->node == NULL)
    pick_least_loaded (self, group, candidates, place);
}

static char *
say_why_not (CsGroup  *group,
             GVariant *excluded)
{
  g_autoptr(GString) text = g_string_new (NULL);
  GVariantIter iter;
  const char *name, *why, *objection = cs_clone_placement_get_objection (group);

  g_variant_iter_init (&iter, excluded);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &why))
    g_string_append_printf (text, "%s“%s”: %s", text->len > 0 ? "; " : "", name, why);
  if (cs_parts[group->part].is_scored)
    return objection != NULL && strstr (text->str, objection) != NULL ? g_strdup (objection) : g_strdup_printf (_("no node can be promoted (%s)"), text->str);
  return g_strdup_printf (_("no node can run the group (%s)"), text->str);
}

/**
 * cs_placement_choose:
 * @self: a placement
 * @group: a group
 * @which: why it needs a node
 * @from: id of the node that has it or had it, "": none
 * @place: (out): where it goes, and why
 *
 * Returns: whether a node was found
 */
gboolean
cs_placement_choose (CsPlacement *self,
                     CsGroup     *group,
                     CsPlaceCase  which,
                     const char  *from,
                     CsPlace     *place)
{
  guint n_preferred;
  g_autoptr(GPtrArray) list = list_of (self, cs_ties_get_leader (self->engine->model, group), &n_preferred);
  g_autoptr(GArray) candidates = NULL;
  g_autoptr(GVariant) excluded = NULL;
  CsNode *from_node = cs_model_get_node (self->engine->model, from);
  GVariantBuilder builder, names, inputs;
  const char *preference = NULL;

  memset (place, 0, sizeof *place);
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{ss}"));
  candidates = collect (self, group, list, which, from, &builder);
  if (which == CS_PLACE_BEST && group->part == CS_PART_PRIMARY)
    narrow (self, group, cs_clone_placement_why_no_switchover, TRUE, candidates, &builder);
  place->node = keep_together (self, group, which, from, candidates, &builder);
  place->rule = "SameNode";
  /* A start that may fail is worth a try before a rival is displaced. A start that clients cannot reach is not. */
  if (place->node == NULL && !is_election (group, which))
    keep_fittest (self, group, cs_fitness_rate_reach, candidates);
  if (place->node == NULL && !is_election (group, which) && cs_group_links_is_any_enforcing (self->engine->model))
    narrow (self, group, cs_colocation_why_displacing, FALSE, candidates, &builder);
  if (place->node == NULL && find_scored (self, group, which) == NULL && keep_fittest (self, group, cs_fitness_rate, candidates))
    preference = "NoObstacle";
  if (place->node == NULL)
    narrow (self, group, why_crossed, FALSE, candidates, &builder);
  excluded = g_variant_ref_sink (g_variant_builder_end (&builder));
  if (place->node == NULL && find_scored (self, group, which) == NULL && preference == NULL)
    preference = apply_preferences (self, group, candidates);
  if (place->node == NULL)
    pick (self, group, which, from, list, n_preferred, candidates, place);
  if (preference != NULL)
    place->rule = preference;
  if (self->is_quiet)
    return place->node != NULL;
  g_variant_builder_init (&names, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < candidates->len; i++)
    g_variant_builder_add_value (&names, cs_properties_get (&g_array_index (candidates, Candidate, i).node->properties, CS_NODE_NAME));
  g_variant_builder_init (&inputs, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (&inputs, "from", g_variant_new_string (from_node != NULL ? cs_node_get_name (from_node) : ""));
  cs_dictionary_add (&inputs, "candidates", g_variant_builder_end (&names));
  cs_dictionary_add (&inputs, "excluded", excluded);
  place->inputs = g_variant_ref_sink (g_variant_builder_end (&inputs));
  if (place->node == NULL)
    place->why_not = say_why_not (group, excluded);
  return place->node != NULL;
}
