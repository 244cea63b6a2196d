/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-dependencies.h"
#include "pcmk-parts.h"
#include "pcmk-ties.h"

/* Constraints that convert one by one can still behave differently together, because Pacemaker adds up scores where the
 * cluster applies rules in turn. This file reports such combinations, and errs on the side of a loss. tests/pacemaker
 * looks for combinations that it misses. */

static const char *
get_name (const PcmkPlacement *placement)
{
  return placement->group->section->name;
}

static gboolean
has_preferences (GPtrArray *tie)
{
  g_autoptr (GArray) preferences = pcmk_tie_list_preferences (tie);

  return preferences->len > 0;
}

/* Returns: whether the tie does not treat all of @nodes alike */
static gboolean
is_selective (GPtrArray *tie, PcmkNodes nodes)
{
  for (guint i = 0; i < tie->len; i++)
    if (((PcmkPlacement *) tie->pdata[i])->has_varying_ban)
      return TRUE;
  return (nodes & ~pcmk_tie_get_nodes (tie)) != 0 || has_preferences (tie);
}

/* Returns: whether the cluster has to choose the nodes of a clone's instances, or of its several primaries */
static gboolean
is_sparse (const PcmkPlacement *placement)
{
  int count = pcmk_placement_is_primary (placement) ? placement->group->n_primaries : placement->group->n_instances;

  return !pcmk_placement_is_single (placement) && count > 0 && count < (int) pcmk_nodes_count (placement->usable);
}

/* Returns: whether one of its resources stays failed instead of moving the group */
static gboolean
has_passive_member (const PcmkGroup *group)
{
  for (guint i = 0; i < group->members->len; i++)
    if (pcmk_section_get (((PcmkResource *) group->members->pdata[i])->section, "RestartAction") != NULL)
      return TRUE;
  return FALSE;
}

static gboolean
is_only_primary (const PcmkPlacement *placement)
{
  return pcmk_placement_is_primary (placement) && pcmk_placement_is_single (placement);
}

/* Returns: whether the plain @group moves a primary, directly or through other plain groups */
static gboolean
moves_primary (PcmkGroup *group, guint visit)
{
  if (group->is_clone || group->visit == visit)
    return FALSE;
  group->visit = visit;
  for (guint i = 0; i < group->dependencies->len; i++)
    {
      const PcmkDependency *dependency = group->dependencies->pdata[i];

      if ((dependency->needs & (PCMK_NEEDS_SAME_NODE | PCMK_NEEDS_OPTIONALLY | PCMK_NEEDS_TO_FOLLOW))
            == PCMK_NEEDS_SAME_NODE
          && ((dependency->needs & PCMK_NEEDS_PRIMARY) != 0 ? dependency->provider->n_primaries == 1
                                                            : moves_primary (dependency->provider, visit)))
        return TRUE;
    }
  return FALSE;
}

/* A primary moves another primary that it needs, and the plain groups between them. */
static gboolean
joins_primaries (PcmkConversion *self, const PcmkColocation *colocation)
{
  return is_only_primary (colocation->dependent)
         && (is_only_primary (colocation->provider) || moves_primary (colocation->provider->group, ++self->visit));
}

static void
audit_preferences (PcmkConversion *self, GPtrArray *tie)
{
  g_autoptr (GArray) preferences = pcmk_tie_list_preferences (tie);
  const PcmkPlacement *first = tie->pdata[0];
  gboolean is_plain = tie->len == 1 && !first->group->is_promotable;

  for (guint i = 0; i < preferences->len; i++)
    is_plain &= g_array_index (preferences, PcmkPreference, i).kind < PCMK_PREFER_VARYING;
  for (guint i = 0; i < preferences->len; i++)
    {
      const PcmkPreference *preference = &g_array_index (preferences, PcmkPreference, i);

      if (preference->score < 0 && !is_plain)
        pcmk_loss (
          self, preference->constraint,
          _ (
            "In Pacemaker, this negative score bans a node unless other scores make up for it. Choose between “forbid” and “avoid” in the group’s rules."));
      if (is_sparse (first) || is_sparse (&first->group->placement))
        pcmk_loss (
          self, preference->constraint,
          _ (
            "The instances of “%s” do not return to a preferred node. Select their nodes with a “require” rule in PlacementRules."),
          get_name (first));
    }
}

static void
audit_instances (PcmkConversion *self, const PcmkGroup *clone)
{
  if (is_sparse (&clone->placement) && clone->dependencies->len > 0)
    pcmk_loss (
      self, clone->element,
      _ (
        "An instance of “%s” waits for its provider instead of moving to a spare node. Remove InstanceCount, so that every node has an instance."),
      clone->section->name);
  for (guint i = 1; i < clone->members->len; i++)
    if (pcmk_section_get (((PcmkResource *) clone->members->pdata[i])->section, "FenceOnFailure") == NULL)
      pcmk_loss (
        self, clone->element,
        _ (
          "When a member of “%s” keeps failing, the members before it now keep running on that node. If they must not, set FenceOnFailure=yes on the later members."),
        clone->section->name);
}

static void
audit_tie (PcmkConversion *self, GPtrArray *tie)
{
  const PcmkPlacement *root = NULL, *first = tie->pdata[0];
  PcmkNodes nodes = pcmk_tie_get_nodes (tie);
  gboolean is_uneven = FALSE;

  audit_preferences (self, tie);
  if (first->group->is_clone && !pcmk_placement_is_primary (first))
    audit_instances (self, first->group);
  for (guint i = 0; i < tie->len; i++)
    {
      const PcmkPlacement *member = tie->pdata[i];

      /* Pacemaker counts a member once for each path to it, and only while it runs. */
      is_uneven |= member->n_followed > 1 || member->group->is_stopped != first->group->is_stopped
                   || member->group->has_stopped_member || has_passive_member (member->group)
                   || (pcmk_nodes_count (nodes) < 2 && member->usable != nodes);
      if (member->n_followed == 0 && root != NULL && is_only_primary (root) && is_only_primary (member))
        pcmk_note (
          self, member->group->element,
          _ (
            "The primaries of “%1$s” and “%2$s” now move together, because a resource needs both. Pacemaker could leave them apart, with that resource stopped."),
          get_name (root), get_name (member));
      else if (member->n_followed == 0 && root != NULL)
        pcmk_loss (
          self, member->group->element,
          _ (
            "Pacemaker placed “%1$s” and “%2$s” independently, but a group that needs both now moves them together. If that is wrong, remove one of its same-node dependencies."),
          get_name (root), get_name (member));
      if (member->n_followed == 0)
        root = member;
    }
  if (is_uneven && (has_preferences (tie) || (nodes == 0 && tie->len > 2)))
    pcmk_loss (
      self, first->group->element,
      _ (
        "The locations of “%s” and the resources colocated with it cannot be combined exactly, so they may run on another node. Set PreferredOwners and AutoFailback on one of the groups."),
      get_name (first));
}

static void
audit_together (PcmkConversion *self, const PcmkColocation *colocation)
{
  const PcmkPlacement *dependent = colocation->dependent, *provider = colocation->provider;

  if (dependent->group->is_clone && (!provider->group->is_clone || pcmk_placement_is_primary (provider))
      && !joins_primaries (self, colocation))
    pcmk_loss (
      self, colocation->constraint,
      _ (
        "“%2$s” does not move when the clone “%1$s” cannot run beside it. Put the resources of both into one clone, with PrimaryOnly=yes for those that run on one node."),
      get_name (dependent), get_name (provider));
  else if (provider->group->is_promotable && !pcmk_placement_is_primary (provider))
    pcmk_loss (
      self, colocation->constraint,
      _ (
        "“%1$s” runs beside any instance of “%2$s”, and no longer draws the primary to its node. If it needs the primary, run: cluster group depend %1$s %2$s --same-node --primary"),
      get_name (dependent), get_name (provider));
  else if (has_passive_member (provider->group))
    pcmk_loss (
      self, colocation->constraint,
      _ (
        "“%1$s” can now move “%2$s”, which has a resource that is not critical. To prevent that, set RestartAction=restart on the resources of “%1$s”."),
      get_name (dependent), get_name (provider));
  else if (is_sparse (provider) || is_sparse (&provider->group->placement))
    pcmk_loss (
      self, colocation->constraint,
      _ (
        "The instances of “%2$s” do not move to the nodes that “%1$s” needs. Remove InstanceCount, or select the clone’s nodes with a “require” rule in PlacementRules."),
      get_name (dependent), get_name (provider));
  else if (!colocation->has_influence && pcmk_placement_is_single (provider)
           && (dependent->tie->len > 2 || is_selective (dependent->tie, provider->usable)))
    pcmk_loss (
      self, colocation->constraint,
      _ (
        "“%1$s” had no influence on “%2$s”, but its locations, stickiness and dependents now count for both. Remove the rules and the AutoFailback that should not move “%2$s”."),
      get_name (dependent), get_name (provider));
}

static void
audit_apart (PcmkConversion *self, const PcmkColocation *colocation)
{
  const PcmkPlacement *ends[] = { colocation->dependent, colocation->provider };
  gboolean is_simple = xmlChildElementCount (pcmk_xml_first (colocation->constraint, "resource_set")) <= 2;

  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    is_simple &= pcmk_placement_is_single (ends[i]) && !is_sparse (&ends[i]->group->placement) && ends[i]->tie->len == 1
                 && ends[i]->group->tags->len == 1 && !is_selective (ends[i]->tie, ends[1 - i]->usable);
  if (!is_simple)
    pcmk_loss (
      self, colocation->constraint,
      _ (
        "“%1$s” and “%2$s” are kept apart, but Pacemaker weighed that against their other constraints, so another group may move or stop. Check each node with “cluster quorum what-if”, and adjust Priority."),
      get_name (ends[0]), get_name (ends[1]));
  else if (colocation->score > -PCMK_INFINITY)
    pcmk_loss (
      self, colocation->constraint,
      _ (
        "When “%1$s” and “%2$s” share a node, one of them now moves to a free node, whatever its stickiness. To choose the time of that move, set FailbackWindow on both."),
      get_name (ends[0]), get_name (ends[1]));
}

void
pcmk_audit_placement (PcmkConversion *self)
{
  pcmk_ties_foreach (self, audit_tie);
  for (guint i = 0; i < self->colocations->len; i++)
    {
      const PcmkColocation *colocation = &g_array_index (self->colocations, PcmkColocation, i);

      (colocation->score > 0 ? audit_together : audit_apart) (self, colocation);
    }
}
