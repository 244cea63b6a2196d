/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-readiness.h"
#include "cs-sequence.h"
#include "cs-ties.h"
#include "cs-unreplicated.h"
#include "cs-volumes.h"

/* If the node runs something, and nothing of it could go elsewhere, returns the first group's reason. Otherwise NULL. */
static char *
why_no_way_out (CsEngine *self,
                CsNode   *node)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
  g_autofree char *why = NULL;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      g_auto(CsPlace) place = { NULL };

      if (!g_str_equal (cs_group_get_owner (group), node->id) || group->state == CS_GROUP_OFFLINE)
        continue;
      if (cs_parts[group->part].is_pinned) /* it just stops */
        continue;
      if (cs_placement_choose (placement, group, CS_PLACE_BEST, node->id, &place) || cs_group_is_resynchronizing (self->model, group))
        return NULL;
      if (why == NULL)
        why = g_strdup_printf (_("“%s” cannot move: %s"), cs_group_get_name (group), place.why_not);
    }
  return g_steal_pointer (&why);
}

/* Refuses @request to empty @node if a primary would have to stay behind. */
static gboolean
check_primaries (CsEngine *self, CsRequest *request, CsNode *node)
{
  const GPtrArray *clones = cs_model_get_clones (self->model);

  for (guint i = 0; i < clones->len && cs_node_is_admitted (node); i++)
    {
      CsGroup *primary = cs_clone_get_primary (clones->pdata[i], node->id);
      const char *why = primary != NULL ? cs_group_find_unreplicated_data (primary) : NULL;

      if (why == NULL)
        continue;
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_POSSIBLE_OWNER, _("Group “%s” cannot leave node “%s”: %s"),
                                   cs_group_get_name (primary), cs_node_get_name (node), why);
      return FALSE;
    }
  return TRUE;
}

static gboolean
may_come_back (CsEngine *self,
               CsGroup  *group,
               CsNode   *node)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));

  /* A follower stays with its primary, which has no instance there yet. */
  if (group->part == CS_PART_NONE && cs_ties_find_primary (self->model, group) != NULL)
    return FALSE;
  return g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_DRAINED_FROM), node->id) && !cs_group_is_held (group) && owner != NULL && owner != node &&
         cs_node_is_admitted (owner) && cs_node_is_admitted (node);
}

/* To the groups that prefer it, a node that is resumed is one that comes back. */
static void
forget_choice (CsEngine      *self,
               CsTransaction *change,
               CsGroup       *group,
               CsNode        *node)
{
  g_autofree const char **preferred = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);

  if (g_strv_contains (preferred, node->id))
    cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "ChosenOwner");
}

/* @failback: immediately: what was drained from the node goes back now; policy: what has AutoFailback does by itself; none: it does not. */
static void
bring_back (CsEngine      *self,
            CsTransaction *change,
            CsNode        *node,
            const char    *failback)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  gboolean is_required = FALSE;

  if (g_str_equal (failback, "none"))
    cs_engine_set (change, CS_OBJECT_NODE, node->id, "Failback", g_variant_new_string ("none"));
  else
    cs_ownership_drop (self, change, CS_OBJECT_NODE, node->id, "Failback");
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (!g_str_equal (failback, "none"))
        forget_choice (self, change, group, node);
      if (!g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_DRAINED_FROM), node->id))
        continue;
      cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "DrainedFrom");
      if (g_str_equal (failback, "immediately") && g_str_equal (cs_group_get_owner (group), node->id) && cs_ownership_is_moving (group))
        cs_ownership_call_back (self, change, group);
      if (!g_str_equal (failback, "immediately") || !may_come_back (self, group, node))
        continue;
      if (!is_required)
        cs_ownership_require_node (self, change, node);
      is_required = TRUE;
      cs_ownership_send (self, change, group, node, _("its node was resumed"));
    }
}

void
cs_method_node_pause (CsEngine  *self,
                      CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  gboolean drain = FALSE, is_cold = FALSE;
  g_autofree char *why_not = NULL;
  guint64 until = 0;

  g_variant_lookup (request->options, "drain", "b", &drain);
  g_variant_lookup (request->options, "cold", "b", &is_cold);
  g_variant_lookup (request->options, "until", "t", &until);
  if (drain && !check_primaries (self, request, node))
    return;
  why_not = drain ? why_no_way_out (self, node) : NULL;
  if (why_not != NULL)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
                                   _("Cannot drain node “%s”: %s. Take its groups offline, or "
                                     "pause the node without draining: cluster node pause %s"), cs_node_get_name (node), why_not, CS_WORD (cs_node_get_name (node)));
      return;
    }
  change->summary = g_strdup_printf (_("Node “%s” paused"), cs_node_get_name (node));
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "Paused", g_variant_new_boolean (TRUE));
  /* These reasons mark the pauses that a drill or an update may end. An operator's pause must not pass for one. */
  if (request->reason != NULL && cs_sequence_is_pause_reason (request->reason))
    cs_engine_set (change, CS_OBJECT_NODE, node->id, "PauseReason", g_variant_new_printf ("“%s”", request->reason));
  else if (request->reason != NULL)
    cs_engine_set (change, CS_OBJECT_NODE, node->id, "PauseReason", g_variant_new_string (request->reason));
  else
    cs_engine_unset (change, CS_OBJECT_NODE, node->id, "PauseReason");
  if (until != 0)
    cs_engine_set (change, CS_OBJECT_NODE, node->id, "PauseUntil", g_variant_new_uint64 (until));
  else
    cs_engine_unset (change, CS_OBJECT_NODE, node->id, "PauseUntil");
  if (drain)
    cs_drain_begin (self, change, node, is_cold);
  else
    cs_ownership_drop (self, change, CS_OBJECT_NODE, node->id, "Drain");
  cs_calls_note_operator (self, change, request, "node-paused", change->summary);
  cs_calls_submit (self, request, g_steal_pointer (&change), drain ? "drain" : NULL, NULL, NULL);
}

void
cs_method_node_resume (CsEngine  *self,
                       CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(CsTransaction) change = NULL;
  const char *failback = "policy";

  g_variant_lookup (request->options, "failback", "&s", &failback);
  if (!g_str_equal (failback, "none") && !g_str_equal (failback, "immediately") && !g_str_equal (failback, "policy"))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("Failback must be none, immediately or "
                                                                              "policy, not “%s”"), failback);
      return;
    }
  change = cs_engine_new_change (self, request);
  change->summary = g_strdup_printf (_("Node “%s” resumed"), cs_node_get_name (node));
  cs_engine_unset (change, CS_OBJECT_NODE, node->id, "Paused");
  cs_engine_unset (change, CS_OBJECT_NODE, node->id, "PauseReason");
  cs_engine_unset (change, CS_OBJECT_NODE, node->id, "PauseUntil");
  cs_ownership_drop (self, change, CS_OBJECT_NODE, node->id, "Drain");
  bring_back (self, change, node, failback);
  cs_calls_note_operator (self, change, request, "node-resumed", change->summary);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_node_stop (CsEngine  *self,
                     CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);

  if (!check_primaries (self, request, node))
    return;
  change->summary = g_strdup_printf (_("Node “%s” stopped. Its groups move to other nodes or go offline"), cs_node_get_name (node));
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "Stopped", g_variant_new_boolean (TRUE));
  cs_drain_forget_failed_migrations (self, change, node);
  cs_calls_note_operator (self, change, request, "node-stopped", change->summary);
  cs_calls_submit (self, request, g_steal_pointer (&change), "stop", NULL, NULL);
}

void
cs_method_node_start (CsEngine  *self,
                      CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);

  change->summary = g_strdup_printf (_("Node “%s” started"), cs_node_get_name (node));
  cs_engine_unset (change, CS_OBJECT_NODE, node->id, "Stopped");
  cs_calls_note_operator (self, change, request, "node-started", change->summary);
  cs_calls_submit (self, request, g_steal_pointer (&change), "start", NULL, NULL);
}

void
cs_method_node_check_readiness (CsEngine *self, CsRequest *request)
{
  gboolean allows_downtime = FALSE;
  g_auto (GStrv) obstacles = NULL;

  g_variant_lookup (request->options, "allow-downtime", "b", &allows_downtime);
  obstacles = cs_readiness_list_obstacles (self, cs_model_get_node (self->model, request->object_id), allows_downtime);
  cs_request_return (request, g_variant_new ("(^as)", obstacles));
}
