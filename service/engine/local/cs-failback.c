/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-agreed-time.h"
#include "cs-anchors.h"
#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failback.h"
#include "cs-fitness.h"
#include "cs-followers.h"
#include "cs-group-links.h"
#include "cs-live-moves.h"
#include "cs-move-wait.h"
#include "cs-moves.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-placement-rules.h"
#include "cs-placement.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-ties.h"
#include "cs-timers.h"
#include "cs-trial.h"

/*
 * A group with AutoFailback goes back by itself when a node that it prefers to its owner can own it again, inside its FailbackWindow. It
 * does not go back to where it failed within FailoverPeriod, nor to a node that was resumed without failback. Where an operator sent it, it
 * stays until such a node comes back anew, for nobody wants to fight the cluster over where a group is.
 */

#define LOOK_AGAIN_US (60 * G_USEC_PER_SEC)
#define HOUR_S 3600

gboolean
cs_failback_is_in_window (CsEngine *self,
                          CsGroup  *group)
{
  gint64 local_s = cs_agreed_time_get (self) / G_USEC_PER_SEC + self->failback->utc_offset_s;
  int hour = (int) (local_s / HOUR_S % 24), from, to;

  g_variant_get (cs_properties_get (&group->properties, CS_GROUP_FAILBACK_WINDOW), "(ii)", &from, &to);
  if (from < 0 || to < 0)
    return TRUE;
  return from <= to ? hour >= from && hour <= to : hour >= from || hour <= to;
}

/* Whether an operator sent it to where it is, and has not said since what it prefers. */
static gboolean
is_chosen (CsEngine *self,
           CsGroup  *group)
{
  guint64 since = cs_ownership_get_token (self, group);

  return g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_CHOSEN_OWNER), cs_group_get_owner (group)) &&
         cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "PreferredOwners") < since && cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "AutoFailback") < since;
}

/* Agents give a small score to a replica that is not current, and up to ten times a current replica's score to the primary. */
static gboolean
is_behind (CsEngine *self,
           CsGroup  *primary,
           CsNode   *node)
{
  int score, other;

  cs_clone_get_score (self->model, primary->clone, node->id, &score);
  for (guint i = 0; i < primary->clone->instances->len; i++)
    {
      CsGroup *instance = primary->clone->instances->pdata[i];

      if (!cs_ownership_is_free (self, instance) && cs_clone_get_score (self->model, primary->clone, instance->node, &other)
          && score < (cs_clone_get_primary (primary->clone, instance->node) != NULL ? other / 10 : other))
        return TRUE;
    }
  return cs_clone_placement_is_sick (primary->clone, node->id);
}

/* Whether an instance that @group needs on @node does not serve yet, or is flaky. A plan assumes that it will serve. */
static gboolean
awaits_instance (CsEngine *self,
                 CsGroup  *group,
                 CsNode   *node,
                 gint64   *wait_us)
{
  const GArray *links = cs_group_links_get (self->model, group);

  for (guint i = 0; i < links->len && group->part == CS_PART_NONE && cs_group_is_desired (group) && cs_trial_get (self->model) == NULL; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *clone = cs_model_get_group (self->model, link->provider), *instance = NULL;

      if (clone != NULL && cs_group_is_clone (clone) && !(link->flags & CS_LINK_PRIMARY) && cs_group_links_is_anchor (self->model, group, link))
        instance = cs_clone_get_instance (clone, node->id);
      if (instance != NULL && cs_phase_read (self, instance).kind != CS_PHASE_ONLINE)
        return TRUE;
      for (guint j = 0; instance != NULL && j < instance->resources->len; j++)
        if (((CsResource *) instance->resources->pdata[j])->check.is_flaky)
          {
            *wait_us = MIN (*wait_us, LOOK_AGAIN_US);
            return TRUE;
          }
    }
  return FALSE;
}

static gboolean
may_go_back_to (CsEngine    *self,
                CsPlacement *placement,
                CsGroup     *group,
                CsNode      *node,
                gint64      *wait_us)
{
  g_autofree char *why_not = NULL;
  g_autoptr(GPtrArray) members = NULL;
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  gint64 barred_us;

  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_FAILBACK), "none"))
    return FALSE;
  if (is_chosen (self, group) && cs_engine_get_revision (self, CS_OBJECT_NODE, node->id, "Membership") < cs_ownership_get_token (self, group))
    return FALSE;
  if (owner != NULL && cs_anchors_count_preferred (placement, group, node) < cs_anchors_count_preferred (placement, group, owner))
    return FALSE;
  why_not = cs_placement_why_not (placement, group, node);
  if (why_not == NULL)
    why_not = cs_colocation_why_not (placement, group, node);
  members = cs_ties_collect (self->model, group);
  for (guint i = 0; i < members->len; i++)
    if (cs_placement_would_share (placement, members->pdata[i], node)
        || (cs_parts[((CsGroup *) members->pdata[i])->part].is_scored && is_behind (self, members->pdata[i], node)))
      return FALSE;
  barred_us = why_not == NULL ? cs_fitness_get_wait (placement, group, node, CS_TO_IMPROVE) : G_MAXINT64;
  if (barred_us != 0)
    *wait_us = MIN (*wait_us, barred_us);
  return barred_us == 0 && !awaits_instance (self, group, node, wait_us);
}

/* The node that the group's rules prefer most, if they prefer it to the owner. */
static CsNode *
favorite_node (CsEngine    *self,
               CsPlacement *placement,
               CsGroup     *group,
               gint64       score,
               gint64      *wait_us)
{
  CsNode *favorite = NULL;

  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      gint64 its_score = cs_placement_rules_get_score (self->model, group, node);

      if (its_score <= score || !may_go_back_to (self, placement, group, node, wait_us))
        continue;
      favorite = node;
      score = its_score;
    }
  return favorite;
}

/* The first in the list of preferred owners, before the owner itself, that can own it. @wait_us: (inout): lowered when one can in so much time. */
static CsNode *
better_node (CsEngine    *self,
             CsPlacement *placement,
             CsGroup     *group,
             gint64      *wait_us)
{
  g_autofree const char **preferred = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  gint64 score = owner != NULL ? cs_placement_rules_get_score (self->model, group, owner) : 0;
  CsNode *favorite = favorite_node (self, placement, group, score, wait_us);

  if (favorite != NULL)
    return favorite;
  for (guint i = 0; preferred[i] != NULL && !g_str_equal (preferred[i], cs_group_get_owner (group)); i++)
    {
      CsNode *node = cs_model_get_node (self->model, preferred[i]);

      if (node != NULL && cs_placement_rules_get_score (self->model, group, node) >= score && may_go_back_to (self, placement, group, node, wait_us))
        return node;
    }
  return NULL;
}

/* Returns: (nullable): the node that the group should go back to now. @wait_us: (inout): lowered when it may go back in so much time. */
CsNode *
cs_failback_get_target (CsEngine    *self,
                        CsPlacement *placement,
                        CsGroup     *group,
                        gint64      *wait_us)
{
  g_autofree char *stopped = NULL;
  CsNode *node;

  if (!cs_properties_get_boolean (&group->properties, CS_GROUP_AUTO_FAILBACK) || cs_group_is_held (group) || cs_ownership_is_moving (group)
      || cs_ties_get_leader (self->model, group) != group || cs_live_moves_are_paused (self, group))
    return NULL;
  node = better_node (self, placement, group, wait_us);
  stopped = node != NULL ? cs_move_wait_find_stopped (self, group) : NULL;
  if (stopped != NULL || (node != NULL && cs_followers_await_promotion (placement, group, node)))
    {
      *wait_us = MIN (*wait_us, LOOK_AGAIN_US);
      return NULL;
    }
  if (node == NULL || cs_failback_is_in_window (self, group))
    return node;
  *wait_us = MIN (*wait_us, LOOK_AGAIN_US);
  return NULL;
}

static void
go_back (CsEngine    *self,
         CsPlacement *placement,
         CsGroup     *group,
         CsNode      *node)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  const char *why = _("failback to a preferred owner");
  g_autofree char *message = g_strdup_printf (_("Group “%s” is failing back to its preferred owner “%s”"), cs_group_get_name (group), cs_node_get_name (node));
  GVariantDict inputs;

  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert_value (&inputs, "PreferredOwners", cs_properties_get (&group->properties, CS_GROUP_PREFERRED_OWNERS));
  g_variant_dict_insert_value (&inputs, "FailbackWindow", cs_properties_get (&group->properties, CS_GROUP_FAILBACK_WINDOW));
  cs_ownership_require_node (self, change, node);
  cs_ownership_send (self, change, group, node, why);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "failback", group->path, cs_group_get_name (group), "AutoFailback",
                                                  g_variant_dict_end (&inputs), message));
  cs_colocation_send_companions (placement, change, group, node, FALSE);
  cs_moves_commit (self, group, change);
}

void
cs_failback_look (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = NULL;
  g_autoptr(CsPlacement) placement = NULL;
  gint64 wait_us = G_MAXINT64;

  if (!self->due->failback || !self->is_settled || self->shutdown->is_begun)
    return;
  self->due->failback = FALSE;
  groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  placement = cs_placement_new (self, NULL);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      gint64 pull_us;
      CsNode *node;

      if (!cs_properties_get_boolean (&group->properties, CS_GROUP_AUTO_FAILBACK) || !cs_ownership_is_mine (self, group)
          || cs_engine_group_run (group)->is_change_asked)
        continue;
      pull_us = cs_followers_get_wait (placement, group);
      if (pull_us > 0)
        wait_us = MIN (wait_us, pull_us);
      node = cs_failback_get_target (self, placement, groups->pdata[i], &wait_us);
      if (node == NULL)
        continue;
      go_back (self, placement, groups->pdata[i], node);
      cs_placement_assign (placement, groups->pdata[i], node);
    }
  if (wait_us != G_MAXINT64) /* the wall clock may be set meanwhile */
    cs_timers_set (self->timers, CS_TIMER_FAILBACK, "", self->now.steady_us + MIN (wait_us, LOOK_AGAIN_US));
}
