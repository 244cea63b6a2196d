/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-explain.h"
#include "cs-explanation.h"
#include "cs-failover-history.h"
#include "cs-fencing-decide.h"
#include "cs-forecast.h"
#include "cs-group-links.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-move-wait.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-rescue.h"
#include "cs-self-fencing-wait.h"
#include "cs-unfenced.h"

/* Where a group is, where it would go and why not elsewhere; what a node is doing. */

static const char *
describe_rule (CsGroup       *group,
               const CsPlace *place)
{
  static const char *const words[][2] = {
    { "PreferredOwners", N_("preferred owner") },
    { "NoObstacle", N_("the other nodes are less fit") },
    { "PlacementRules", N_("placement rules") },
    { "PromotionScore", N_("promotion score") },
    { "NextNode", N_("next node") },
    { "LastOwner", N_("last owner") },
    { "FewestGroups", N_("fewest groups") },
    { "LowestLoad", N_("lowest load") },
    { "Capacity", N_("capacity") },
    { "SameNode", N_("same-node dependency") },
    { "PreferNode", N_("prefer-node dependency") },
    { "AntiAffinity", N_("anti-affinity") },
  };
  g_autofree const char **preferred = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);
  const char *rule = place->rule;

  /* The order of failover continues with the other nodes after the last preferred owner. */
  if (g_str_equal (rule, "PreferredOwners") && !g_strv_contains (preferred, place->node->id))
    rule = "NextNode";
  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (g_str_equal (rule, words[i][0]))
      return _(words[i][1]);
  return rule;
}

/* @skipped: (nullable): the name of a node that needs no mention */
static void
say_excluded (CsExplanation *explanation,
              CsGroup       *group,
              GVariant      *inputs,
              const char    *skipped)
{
  g_autoptr(GVariant) excluded = g_variant_lookup_value (inputs, "excluded", G_VARIANT_TYPE ("a{ss}"));
  GVariantIter iter;
  const char *name, *why;

  g_variant_iter_init (&iter, excluded);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &why))
    if (g_strcmp0 (name, skipped) != 0)
      cs_explain_say (explanation, _("Node “%s” cannot take “%s”: %s."), name, cs_group_get_name (group), why);
}

static void
say_first_owner (CsEngine      *self,
                 CsGroup       *group,
                 CsExplanation *explanation)
{
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
  g_auto(CsPlace) place = { NULL };
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  const char *name = cs_group_get_name (group);
  const char *from = *cs_group_get_owner (group) == '\0' ? cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER) : cs_group_get_owner (group);

  if (owner != NULL)
    cs_explain_say (explanation, _("The last owner of “%s”, node “%s”, is down."), name, cs_node_get_name (owner));
  else
    cs_explain_say (explanation, _("Group “%s” has no owner."), name);
  if (cs_rescue_choose (placement, group, CS_PLACE_START, from, &place))
    cs_explain_say (explanation, _("“%s” would start on node “%s” (%s)."), name, cs_node_get_name (place.node), describe_rule (group, &place));
  say_excluded (explanation, group, place.inputs, NULL);
}

static void
say_displaced (const CsForecast *forecast,
               CsGroup          *group,
               CsExplanation    *explanation)
{
  for (guint i = 0; i < forecast->outcomes->len; i++)
    {
      const CsOutcome *other = forecast->outcomes->pdata[i];

      if (other->impact == CS_IMPACT_DISPLACED && other->cause == group)
        cs_explain_say (explanation, _("“%s” would displace “%s”."), cs_group_get_name (group), cs_group_get_name (other->group));
    }
}

/* @helped is the outcome after an operator has cleared the obstacle of @outcome, or else @outcome itself. */
static void
lead_outcome (const CsOutcome *outcome,
              const CsOutcome *helped,
              CsExplanation   *explanation)
{
  CsGroup *group = outcome->group;
  const char *name = cs_group_get_name (group), *from = cs_node_get_name (outcome->from);
  const CsObstacle *obstacle = helped->obstacle.kind != CS_OBSTACLE_NONE ? &helped->obstacle : &outcome->obstacle;
  gboolean is_primary = group->part == CS_PART_PRIMARY;

  if (obstacle->kind == CS_OBSTACLE_NO_NODE && is_primary)
    cs_explain_lead (explanation, _("If “%s” fails, no other node can be promoted."), from);
  else if (obstacle->kind == CS_OBSTACLE_NO_NODE)
    cs_explain_lead (explanation, _("If “%s” fails, no other node can run “%s”."), from, name);
  else if (obstacle->kind != CS_OBSTACLE_NONE)
    cs_explain_lead (explanation, _("If “%s” fails, “%s” cannot fail over automatically: %s."), from, name, obstacle->reason);
  else if (outcome->doubt != NULL)
    cs_explain_lead (explanation, _("If “%s” fails, “%s” is tried on “%s”, where it may not start."), from, name, cs_node_get_name (outcome->place.node));
  else if (is_primary)
    cs_explain_lead (explanation, _("If “%s” fails, “%s” is promoted."), from, cs_node_get_name (outcome->place.node));
  else
    cs_explain_lead (explanation, _("If “%s” fails, “%s” moves to “%s” (%s)."), from, name, cs_node_get_name (outcome->place.node), describe_rule (group, &outcome->place));
  if (helped->doubt != NULL)
    cs_explain_lead (explanation, "%s", helped->doubt);
  if (obstacle->remedy != NULL && obstacle->kind != CS_OBSTACLE_HOLD)
    cs_explain_advise_command (explanation, _("To make a failover possible, run: %s"), obstacle->remedy);
  if (!is_primary && helped->place.node != NULL && (obstacle->kind != CS_OBSTACLE_NONE || helped->doubt != NULL))
    cs_explain_say (explanation, _("When a failover is possible, “%s” moves to “%s” (%s)."), name, cs_node_get_name (helped->place.node), describe_rule (group, &helped->place));
}

/* Says what becomes of @group, a plain group or a primary role, if its @owner fails. */
void
cs_explain_failover (CsEngine      *self,
                     CsGroup       *group,
                     CsNode        *owner,
                     CsExplanation *explanation)
{
  g_autoptr(CsForecast) forecast = cs_forecast_new_for_node (self, owner, NULL, 0), attended = NULL;
  const CsOutcome *outcome = cs_forecast_find (forecast, group), *helped = outcome;

  if (cs_obstacle_needs_operator (outcome->obstacle.kind))
    {
      attended = cs_forecast_new_for_node (self, owner, NULL, CS_FORECAST_ATTENDED);
      helped = cs_forecast_find (attended, group);
    }
  lead_outcome (outcome, helped, explanation);
  say_displaced (attended != NULL ? attended : forecast, group, explanation);
  if (group->part != CS_PART_PRIMARY && helped->place.inputs != NULL)
    say_excluded (explanation, group, helped->place.inputs, cs_node_get_name (owner));
  cs_explain_standbys (self, group, helped->place.node, explanation);
}

static gboolean
is_unclean (CsNode *node)
{
  return !node->is_up && g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST);
}

/* What ends the wait for an unclean node. */
static void
lead_fencing (CsEngine      *self,
              CsNode        *node,
              CsExplanation *explanation)
{
  g_autofree char *fencing = cs_fencing_describe (self, node);
  const char *name = cs_node_get_name (node);
  int rest_s = cs_self_fencing_get_rest (self, node);

  cs_explain_lead (explanation, _("Node “%s” has not been fenced: %s."), name, fencing);
  if (rest_s >= 0)
    cs_explain_lead (explanation, _("Its watchdog allows failover in %s at the latest."), CS_DURATION ((gint64) rest_s * 1000));
  cs_explain_advise_command (explanation, _("Bring node “%s” back, or make sure that it is powered off and run: cluster node confirm-down %s"), name, CS_WORD (name));
}

/* Returns: whether the owner of @group was lost and is not known to be down */
gboolean
cs_explain_unclean_owner (CsEngine      *self,
                          CsGroup       *group,
                          CsExplanation *explanation)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));

  if (owner == NULL || !is_unclean (owner) || cs_pair_get_lost (self) == owner)
    return FALSE;
  if (cs_unfenced_awaits_freeze (self, group, owner))
    {
      cs_explain_lead (explanation, _("Group “%s” fails over in a few seconds, when the lost node “%s” has frozen its servers."),
                       cs_group_get_name (group), cs_node_get_name (owner));
      return TRUE;
    }
  cs_explain_lead (explanation, _("Group “%s” is waiting for fencing of node “%s”, which was lost and may still be running it."),
                   cs_group_get_name (group), cs_node_get_name (owner));
  if (cs_unfenced_is_waived (self, group, owner))
    cs_explain_lead (explanation, _("“%s” fails over without fencing after UnfencedTakeoverDelayMs (FencingPolicy=none)."), cs_group_get_name (group));
  else
    lead_fencing (self, owner, explanation);
  return TRUE;
}

void
cs_explain_move (CsEngine      *self,
                 CsGroup       *group,
                 CsExplanation *explanation)
{
  const char *id = cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO);
  CsNode *target = cs_model_get_node (self->model, id);
  g_autofree char *step = cs_migration_describe (self, group), *failure = cs_migration_describe_failure (self, group);

  if (cs_ownership_is_moving (group) && group->clone != NULL && (target == NULL || cs_parts[group->part].is_pinned))
    cs_explain_lead (explanation,
                     _(cs_parts[group->part].releasing),
                     cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (group)), cs_group_get_name (group),
                     cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON));
  else if (cs_ownership_is_moving (group))
    cs_explain_lead (explanation, _("Group “%s” is moving to node “%s”: %s."), cs_group_get_name (group), target != NULL ? cs_node_get_name (target) : id,
                     cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON));
  if (step != NULL)
    cs_explain_lead (explanation, _("Current step: %s."), step);
  if (failure != NULL && group->state == CS_GROUP_ONLINE)
    cs_explain_lead (explanation, _("Last migration: %s."), failure);
}

void
cs_explain_place (CsEngine      *self,
                  CsGroup       *group,
                  CsExplanation *explanation)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  const char *name = cs_group_get_name (group);
  guint count = cs_failover_count (self, group);

  if (cs_ownership_is_free (self, group))
    say_first_owner (self, group, explanation);
  else if (owner != NULL && owner->is_up)
    {
      if (group->state != CS_GROUP_ONLINE)
        cs_explain_say (explanation, _("Node “%s” owns “%s”."), cs_node_get_name (owner), name);
      if (nodes->len == 1)
        cs_explain_say (explanation, _("The cluster has only one node, so failover is not possible."));
      else if (!cs_ownership_is_moving (group))
        cs_explain_failover (self, group, owner, explanation);
    }
  if (count > 0)
    cs_explain_say (explanation,
                    g_dngettext (GETTEXT_PACKAGE, "“%s” has failed over %u time in the last %s.", "“%s” has failed over %u times in the last %s.", count),
                    name, count, CS_DURATION (cs_properties_get_uint64 (&group->properties, CS_GROUP_FAILOVER_PERIOD)));
}

/* Returns: whether the membership of @node is anything but ordinary */
static gboolean
lead_membership (CsEngine      *self,
                 CsNode        *node,
                 CsExplanation *explanation)
{
  gboolean is_fenced = g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_FENCED);
  const char *name = cs_node_get_name (node), *basis = cs_properties_get_string (&node->properties, CS_NODE_STOPPED_BY);

  if (is_unclean (node))
    {
      cs_explain_lead (explanation, _("Node “%s” is unclean: it was lost and may still be running its groups."), name);
      lead_fencing (self, node, explanation);
    }
  else if (cs_node_is_unreachable (node))
    cs_explain_lead (explanation, _("Node “%s” is unreachable. It may still be running."), name);
  else if (is_fenced && node->is_up && !cs_node_is_admitted (node))
    {
      cs_explain_lead (explanation, _("Node “%s” cannot rejoin: it was declared down (%s), but its cluster service kept running."), name, basis);
      cs_explain_advise (explanation, _("Reboot node “%s”, or run this command on it: systemctl restart clusterd"), name);
    }
  else if (is_fenced)
    cs_explain_lead (explanation, _("Node “%s” is confirmed down (%s)."), name, basis);
  else if (node->is_up && !cs_node_is_admitted (node))
    cs_explain_lead (explanation, _("Node “%s” joins as soon as its database is up to date and the cluster has quorum."), name);
  else
    return FALSE;
  return TRUE;
}

/* The groups that a drain has left on @node. */
static void
lead_left_groups (CsEngine      *self,
                  CsNode        *node,
                  CsExplanation *explanation)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      g_auto(CsPlace) place = { NULL };

      if (!g_str_equal (cs_group_get_owner (group), node->id))
        continue;
      if (cs_group_is_maintained (group))
        cs_explain_lead (explanation, _("Group “%s” is in maintenance mode, so its resources are not started, stopped or moved."), cs_group_get_name (group));
      else if (cs_group_is_held (group))
        cs_explain_lead (explanation, _("Group “%s” is on hold, so it is not restarted or moved automatically."), cs_group_get_name (group));
      else if ((place.why_not = cs_move_wait_find_stopped (self, group)) != NULL
               || (!cs_parts[group->part].is_pinned && !cs_rescue_choose (placement, group, CS_PLACE_NODE_LOSS, node->id, &place)))
        cs_explain_lead (explanation, _("“%s” cannot move: %s."), cs_group_get_name (group), place.why_not);
    }
}

void
cs_explain_node (CsEngine      *self,
                 CsNode        *node,
                 CsExplanation *explanation)
{
  const char *reason = cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON), *drain = cs_properties_get_string (&node->properties, CS_NODE_DRAIN);
  const char *name = cs_node_get_name (node);
  gboolean is_paused = cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED), is_stopped = cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED);

  if (!lead_membership (self, node, explanation) && !(node->is_up && (is_paused || is_stopped)))
    cs_explain_lead (explanation, node->is_up ? _("Node “%s” is up.") : _("Node “%s” is down."), name);
  if (is_stopped)
    {
      cs_explain_lead (explanation, _("Node “%s” was stopped and hosts no groups."), name);
      cs_explain_advise_command (explanation, _("To start the node, run: cluster node start %s"), CS_WORD (name));
    }
  if (is_paused && *reason != '\0')
    cs_explain_lead (explanation, _("Node “%s” is paused (“%s”), so no resources start on it."), name, reason);
  else if (is_paused)
    cs_explain_lead (explanation, _("Node “%s” is paused, so no resources start on it."), name);
  if (is_paused)
    cs_explain_advise_command (explanation, _("To resume the node, run: cluster node resume %s"), CS_WORD (name));
  if (g_str_equal (drain, "draining"))
    cs_explain_lead (explanation, _("Its groups are moving to other nodes."));
  else if (g_str_equal (drain, "failed"))
    {
      cs_explain_lead (explanation, _("The drain could not move all of its groups."));
      lead_left_groups (self, node, explanation);
    }
  cs_explain_last_fenced (self, node, explanation);
}

static char *
why_excluded (CsPlacement *placement,
              CsGroup     *group,
              CsNode      *node)
{
  char *why = cs_placement_why_not (placement, group, node);

  if (why == NULL && !cs_group_is_clone (group) && cs_group_links_has_any (placement->engine->model, group))
    why = cs_colocation_why_not_alone (placement, group, node);
  return why;
}

/* Returns: (transfer floating): the reply of Cluster.Explain with the option `exclusions` */
GVariant *
cs_explain_exclusions (CsEngine *self)
{
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  GVariantBuilder list;

  g_variant_builder_init (&list, G_VARIANT_TYPE ("a(oo)"));
  for (guint i = 0; i < groups->len; i++)
    for (guint j = 0; j < placement->nodes->len; j++)
      {
        CsGroup *group = groups->pdata[i];
        CsNode *node = placement->nodes->pdata[j];
        g_autofree char *unavailable = cs_placement_why_not (placement, NULL, node);
        g_autofree char *why = unavailable == NULL ? why_excluded (placement, group, node) : NULL;

        if (why != NULL)
          g_variant_builder_add (&list, "(oo)", group->path, node->path);
      }
  return g_variant_new_parsed ("{'exclusions': %v}", g_variant_builder_end (&list));
}
