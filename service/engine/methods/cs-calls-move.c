/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-move.h"
#include "cs-calls-submit.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-drift.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fitness.h"
#include "cs-followers.h"
#include "cs-group-steps.h"
#include "cs-live-moves.h"
#include "cs-local-data.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-reviews.h"
#include "cs-ties.h"
#include "cs-unreplicated.h"

/* Calls that send a group to another node. */

static void
refuse (CsRequest  *request,
        CsGroup    *group,
        const char *why)
{
  cs_request_return_new_error (request, CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
                               group->clone != NULL ? _("Group “%s” cannot switch over: %s") : _("Group “%s” cannot move: %s"), cs_group_get_name (group), why);
}

/* The node that is named, when it can own the group. */
static gboolean
take_named (CsEngine    *self,
            CsRequest   *request,
            CsPlacement *placement,
            CsGroup     *group,
            const char  *path,
            CsPlace     *place)
{
  g_autofree char *why_not = NULL, *text = NULL;

  place->node = cs_calls_find_node (self, request, path);
  if (place->node == NULL)
    return FALSE;
  place->rule = "operator";
  placement->ignores_failures = group->part == CS_PART_PRIMARY;
  placement->leaves_data = cs_group_is_desired (group) ? NULL : group; /* the operator may have copied it */
  if (g_str_equal (place->node->id, cs_group_get_owner (group)))
    return TRUE;
  why_not = cs_placement_why_not (placement, group, place->node);
  if (why_not == NULL)
    why_not = cs_colocation_why_not (placement, group, place->node);
  if (why_not == NULL)
    why_not = cs_fitness_why_barred (placement, group, place->node, CS_TO_OBEY);
  if (why_not == NULL)
    return TRUE;
  text = g_strdup_printf (group->clone != NULL ? _("node “%s” cannot be promoted: %s") : _("node “%s” cannot run it: %s"),
                          cs_node_get_name (place->node), why_not);
  refuse (request, group, text);
  return FALSE;
}

/* Nothing is taken from a node that cannot be asked and is not known to have stopped. */
static gboolean
check_owner (CsEngine  *self,
             CsRequest *request,
             CsGroup   *group)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));

  if (owner == NULL || cs_node_is_admitted (owner) || cs_ownership_is_free (self, group))
    return TRUE;
  cs_request_return_new_error (request, CLUSTER_ERROR_NODE_DOWN,
                               _("Group “%s” is owned by node “%s”, which is %s and may still be running its resources. "
                                 "Wait until the node is fenced or rejoins, or power it off and run: cluster node "
                                 "confirm-down %s"), cs_group_get_name (group), cs_node_get_name (owner), cs_node_describe_state (owner),
                               CS_WORD (cs_node_get_name (owner)));
  return FALSE;
}

/* A test of a failover chooses its node as a failure does, which no primary can refuse. */
static gboolean
check_data (CsEngine *self, CsRequest *request, CsGroup *group, CsNode *node)
{
  g_autoptr(GPtrArray) primaries = cs_ties_list_primaries (self->model, group);

  for (guint i = 0; i < primaries->len; i++)
    {
      const char *why = cs_group_find_unreplicated_data (primaries->pdata[i]);

      if (why != NULL && !g_str_equal (node->id, cs_group_get_owner (primaries->pdata[i])))
        {
          refuse (request, group, why);
          return FALSE;
        }
    }
  return TRUE;
}

/* Makes @change send the group there: its owner hands it over, or it is given when nobody has it. */
void
cs_calls_send_group (CsEngine      *self,
                     CsTransaction *change,
                     CsGroup       *group,
                     CsNode        *node,
                     const char    *reason)
{
  cs_ownership_require_node (self, change, node);
  cs_ownership_direct (self, change, group, node, reason);
}

static void
add_event (CsEngine      *self,
           CsTransaction *change,
           CsRequest     *request,
           CsGroup       *group,
           CsPlace       *place,
           const char    *kind)
{
  g_autofree char *message = g_strdup_printf (group->clone != NULL ? _("Promotion of node “%s” requested") : _("Move to node “%s” requested"),
                                              cs_node_get_name (place->node));
  GVariantDict inputs;

  if (request->plan)
    return;
  g_variant_dict_init (&inputs, place->inputs);
  /* Of events, the input "node" is who owns the group from then on. */
  if (cs_ownership_is_free (self, group))
    g_variant_dict_insert (&inputs, "node", "s", cs_node_get_name (place->node));
  g_variant_dict_insert (&inputs, "author", "s", request->author != NULL ? request->author : "");
  g_variant_dict_insert (&inputs, "reason", "s", request->reason != NULL ? request->reason : "");
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, kind, group->path, cs_group_get_name (group), place->rule,
                                                  g_variant_dict_end (&inputs), message));
}

/* Returns the primary role that @request moves to @path, or NULL after refusing the request. */
static CsGroup *
choose_primary (CsEngine   *self,
                CsRequest  *request,
                CsGroup    *clone,
                const char *path)
{
  const char *from = NULL;
  CsGroup *primary = NULL;
  CsNode *node;

  if (!cs_group_is_promotable (clone))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Group “%s” is not a clone with primaries"), cs_group_get_name (clone));
      return NULL;
    }
  if (g_variant_lookup (request->options, "from", "&o", &from) || !g_str_equal (path, "/"))
    {
      node = cs_calls_find_node (self, request, from != NULL ? from : path);
      if (node == NULL)
        return NULL;
      primary = cs_clone_get_primary (clone, node->id);
      if (primary == NULL && from != NULL)
        {
          cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Node “%s” is not a primary of “%s”"),
                                       cs_node_get_name (node), cs_group_get_name (clone));
          return NULL;
        }
    }
  if (primary == NULL)
    primary = cs_clone_get_primary (clone, "");
  return primary != NULL ? primary : clone->primaries->pdata[0];
}

/* Adds the request for a cold move of the tie to @change. Returns FALSE after refusing a live move that cannot work. */
static gboolean
choose_method (CsEngine      *self,
               CsRequest     *request,
               CsTransaction *change,
               CsGroup       *group)
{
  g_autoptr(GPtrArray) members = cs_ties_collect (self->model, group);
  gboolean is_cold = g_str_equal (request->method, "TestFailover");
  g_autofree char *conflict = NULL;

  g_variant_lookup (request->options, "cold", "b", &is_cold);
  conflict = cs_live_moves_why_no_restart (self, group, is_cold);
  if (conflict != NULL)
    {
      refuse (request, group, conflict);
      return FALSE;
    }
  for (guint i = 0; i < members->len && is_cold; i++)
    cs_engine_set (change, CS_OBJECT_GROUP, ((CsGroup *) members->pdata[i])->id, "ColdMove", g_variant_new_boolean (TRUE));
  return TRUE;
}

static void
warn_about_data (CsEngine  *self,
                 CsRequest *request,
                 CsGroup   *group)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  CsReviewItem item;

  for (guint i = 0; owner != NULL && i < group->resources->len; i++)
    for (gsize position = 0; cs_review_next (cs_reviews_get (self, group->resources->pdata[i], owner), &position, CLUSTER_REVIEW_FACT, &item);)
      if (g_str_has_prefix (item.name, CS_FACT_DATA) && !cs_local_data_is_accepted (group->resources->pdata[i], item.name))
        cs_request_add_warning (request, CS_FORMAT (_("The data in %s stays on node “%s”. To return to it, run: cluster move %s %s"),
                                                    item.name + strlen (CS_FACT_DATA), cs_node_get_name (owner),
                                                    CS_WORD (cs_group_get_name (group)), CS_WORD (cs_node_get_name (owner))));
}

/* Data may have appeared since the last review. Returns the path of the group to review before @request moves it, "" for
 * all groups, or NULL. */
const char *
cs_calls_choose_review (CsEngine  *self,
                        CsRequest *request)
{
  CsNode *node = request->kind == CS_OBJECT_NODE ? cs_model_get_node (self->model, request->object_id) : NULL;
  g_autoptr(GPtrArray) groups = NULL;
  const char *object = NULL;
  gboolean drains = FALSE;

  if (node != NULL)
    g_variant_lookup (request->options, "drain", "b", &drains);
  if (request->kind == CS_OBJECT_GROUP && (g_str_equal (request->method, "Move") || g_str_equal (request->method, "TestFailover")))
    groups = cs_ties_collect (self->model, cs_model_get_group (self->model, request->object_id));
  else if (drains || g_str_equal (request->method, "Drill"))
    groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  for (guint i = 0; groups != NULL && i < groups->len; i++)
    if ((node == NULL || cs_local_data_get_node (self, groups->pdata[i]) == node) && cs_local_data_is_possible (self, groups->pdata[i]))
      object = object == NULL ? ((CsGroup *) groups->pdata[i])->path : "";
  return object;
}

static void
send (CsEngine    *self,
      CsRequest   *request,
      CsPlaceCase  which,
      const char  *kind)
{
  CsGroup *group = cs_model_get_group (self->model, request->object_id);
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
  g_autoptr(CsTransaction) change = NULL;
  g_auto(CsPlace) place = { NULL };
  const char *path;

  g_variant_get (request->parameters, "(&o)", &path);
  if (cs_group_is_clone (group) || g_str_equal (request->method, "Promote"))
    group = choose_primary (self, request, group, path);
  if (group == NULL)
    return;
  if (!g_str_equal (path, "/") && !take_named (self, request, placement, group, path, &place))
    return;
  if (place.node == NULL && !cs_placement_choose (placement, group, which, cs_group_get_owner (group), &place))
    {
      refuse (request, group, place.why_not);
      return;
    }
  if (g_str_equal (place.node->id, cs_group_get_owner (group)) && !cs_ownership_is_moving (group))
    {
      /* It is there. */
      if (request->plan)
        cs_calls_submit (self, request, cs_engine_new_change (self, request), NULL, NULL, NULL);
      else
        cs_request_return_changed (request, NULL, 0, NULL);
      return;
    }
  if (!check_owner (self, request, group) || !check_data (self, request, group, place.node))
    return;
  warn_about_data (self, request, group);
  change = cs_engine_new_change (self, request);
  if (request->plan)
    change->summary = g_strdup_printf (_("Move of group “%s” to node “%s” requested"), cs_group_get_name (group), cs_node_get_name (place.node));
  cs_calls_send_group (self, change, group, place.node, request->reason != NULL ? request->reason : _("requested by an operator"));
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "Failovers");
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "DrainedFrom");
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "ChosenOwner", g_variant_new_string (place.node->id));
  add_event (self, change, request, group, &place, kind);
  cs_colocation_send_companions (placement, change, group, place.node, TRUE);
  if (!request->plan)
    cs_step_note_manual_moves (self, change);
  if (choose_method (self, request, change, group))
    cs_calls_submit (self, request, g_steal_pointer (&change), "move", NULL, NULL);
}

void
cs_method_group_move (CsEngine  *self,
                      CsRequest *request)
{
  send (self, request, CS_PLACE_BEST, "move-requested");
}

/* As if its node had been lost, but that it is taken offline there in order. */
void
cs_method_group_test_failover (CsEngine  *self,
                               CsRequest *request)
{
  send (self, request, CS_PLACE_NODE_LOSS, "failover-tested");
}

/* Whether the owner can run the group now; else sends it to one that can, if there is one. */
void
cs_calls_find_host (CsEngine      *self,
                    CsTransaction *change,
                    CsRequest     *request,
                    CsGroup       *group)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  g_autoptr(CsPlacement) placement = NULL;
  g_autofree char *why_not = NULL;
  g_auto(CsPlace) place = { NULL };

  if (cs_group_is_clone (group) || group->state == CS_GROUP_ONLINE) /* what runs on a paused node stays */
    return;
  placement = cs_placement_new (self, NULL);
  if (owner != NULL && !cs_ownership_is_free (self, group) && (why_not = cs_placement_why_not (placement, group, owner)) == NULL
      && cs_placement_find_rival (placement, group, owner, CS_RIVAL_ENFORCED) == NULL)
    return;
  if (!cs_placement_choose (placement, group, CS_PLACE_START, cs_group_get_owner (group), &place) || (owner != NULL && !cs_node_is_admitted (owner) && !cs_ownership_is_free (self, group)))
    return;
  if ((place.node == owner && !cs_ownership_is_free (self, group)) || cs_followers_await_promotion (placement, group, place.node))
    return;
  cs_calls_send_group (self, change, group, place.node, _("its previous owner cannot bring it online"));
  add_event (self, change, request, group, &place, "move");
  cs_colocation_send_companions (placement, change, group, place.node, FALSE);
}
