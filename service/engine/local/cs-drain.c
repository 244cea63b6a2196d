/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-definitions.h"
#include "cs-drain.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-live-moves.h"
#include "cs-migration-change.h"
#include "cs-move-wait.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-room-grant.h"
#include "cs-run.h"
#include "cs-sequence.h"
#include "cs-shutdown-state.h"
#include "cs-volumes.h"

/*
 * A node that is drained, stopped or about to leave sends its groups away: all at once, the important ones first. What nobody else can own,
 * and what is on hold, stays.
 */

static void
sent (CsEngine     *self,
      const char   *subject,
      const GError *error)
{
  self->drain->is_sending = FALSE;
  if (error == NULL || cs_engine_may_repeat (error))
    self->due->drain = TRUE;
  else
    cs_engine_try_again (self);
}

/* Why groups are to leave this node, NULL: they are not. */
static const char *
why_send (CsEngine *self,
          CsNode   *here)
{
  if (self->shutdown->is_begun)
    return self->shutdown->is_cluster_wide ? NULL : _("the cluster service on its node is stopping");
  if (cs_properties_get_boolean (&here->properties, CS_NODE_STOPPED))
    return _("its node was stopped");
  return cs_node_is_draining (here) ? _("its node is being drained") : NULL;
}

/* A node that shuts down cannot keep its groups. */
static gboolean
may_stay (CsEngine *self, CsNode *owner)
{
  return owner != NULL && !self->shutdown->is_begun && !cs_properties_get_boolean (&owner->properties, CS_NODE_STOPPED);
}

/* What becomes of @group when its owner is drained. */
CsDrainChoice
cs_drain_choose (CsPlacement *placement,
                 CsGroup     *group,
                 CsPlace     *place)
{
  gboolean is_pinned = cs_parts[group->part].is_pinned;
  CsNode *owner = cs_model_get_node (placement->engine->model, cs_group_get_owner (group));

  if (is_pinned && (cs_clone_get_primary (group->clone, group->node) != NULL || cs_live_moves_need_instance (placement->engine, group)))
    return CS_DRAIN_WAITS;
  place->why_not = cs_live_moves_why_no_drain (placement->engine, group);
  if (place->why_not == NULL && may_stay (placement->engine, owner))
    place->why_not = cs_move_wait_find_stopped (placement->engine, group);
  if (cs_group_is_held (group) || place->why_not != NULL)
    return CS_DRAIN_STAYS;
  placement->room_mode = cs_room_grant_is_denied (group) ? CS_ROOM_IGNORED : CS_ROOM_FREE; /* it can wait anywhere */
  placement->is_maintenance = !is_pinned && may_stay (placement->engine, owner)
                              && cs_sequence_is_pause_reason (cs_properties_get_string (&owner->properties, CS_NODE_PAUSE_REASON));
  if (!cs_live_moves_choose (placement, group, place) && placement->engine->shutdown->is_begun)
    {
      cs_place_clear (place); /* the guest cannot stay, so it gets one more attempt */
      cs_placement_choose (placement, group, CS_PLACE_BEST, cs_group_get_owner (group), place);
    }
  placement->room_mode = CS_ROOM_FREE;
  placement->is_maintenance = FALSE;
  if (place->node == NULL && !is_pinned && !placement->engine->shutdown->is_begun && cs_group_is_resynchronizing (placement->engine->model, group))
    return CS_DRAIN_WAITS;
  return place->node != NULL || is_pinned ? CS_DRAIN_LEAVES : CS_DRAIN_STAYS;
}

static void
send_one (CsEngine      *self,
          CsTransaction *change,
          CsPlacement   *placement,
          CsGroup       *group,
          CsPlace       *place,
          const char    *why)
{
  CsNode *here = cs_model_get_node (self->model, cs_group_get_owner (group));
  g_autofree char *message = g_strdup_printf (_("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group), cs_node_get_name (place->node), why);

  cs_ownership_require_node (self, change, place->node);
  cs_ownership_send (self, change, group, place->node, why);
  if (cs_node_is_draining (here))
    cs_engine_set (change, CS_OBJECT_GROUP, group->id, "DrainedFrom", g_variant_new_string (here->id));
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "move", group->path, cs_group_get_name (group), place->rule, place->inputs, message));
  cs_placement_assign (placement, group, place->node);
}

typedef struct
{
  CsTransaction *change;
  guint n_moving;
  guint n_left;
} Drain;

static void
look_at_group (CsEngine    *self,
               CsPlacement *placement,
               CsGroup     *group,
               const char  *why,
               Drain       *drain)
{
  g_auto(CsPlace) place = { NULL };
  CsDrainChoice choice;

  if (cs_ownership_is_moving (group) || cs_engine_group_run (group)->is_change_asked || cs_migration_is_active (group))
    {
      drain->n_moving++;
      return;
    }
  if (group->state == CS_GROUP_OFFLINE && group->part == CS_PART_NONE && cs_presence_get_only_node (self) != NULL)
    return; /* it has nowhere to go, and nothing of it runs */
  choice = cs_drain_choose (placement, group, &place);
  drain->n_left += choice == CS_DRAIN_STAYS && group->resources->len > 0 ? 1 : 0;
  if (choice == CS_DRAIN_WAITS && group->part == CS_PART_PRIMARY)
    {
      drain->n_moving++;
      cs_engine_try_again (self);
    }
  if (choice != CS_DRAIN_LEAVES)
    return;
  if (drain->change == NULL)
    drain->change = cs_engine_new_change (self, NULL);
  if (place.node == NULL)
    cs_ownership_send (self, drain->change, group, NULL, why);
  else
    send_one (self, drain->change, placement, group, &place, why);
  drain->n_moving++;
}

void
cs_drain_add_outcome (CsEngine      *self,
                      CsTransaction *change,
                      CsNode        *node,
                      guint          n_left)
{
  g_autofree char *message = NULL;

  if (n_left == 0)
    message = g_strdup_printf (_("Node “%s” is drained"), cs_node_get_name (node));
  else
    message = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Node “%s” is not drained: %u group is on hold or cannot run on another node",
                                            "Node “%s” is not drained: %u groups are on hold or cannot run on another node", n_left),
                               cs_node_get_name (node), n_left);
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, "Drain");
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "Drain", g_variant_new_string (n_left == 0 ? "drained" : "failed"));
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, n_left == 0 ? CS_EVENT_NOTICE : CS_EVENT_WARNING, "node-drain", node->path, cs_node_get_name (node),
                                                  NULL, NULL, message));
}

/* Nothing is on its way any more. */
static void
end_drain (CsEngine *self,
           CsNode   *here,
           guint     n_left)
{
  CsTransaction *change;

  if (!cs_node_is_draining (here))
    return;
  change = cs_engine_new_change (self, NULL);
  cs_drain_add_outcome (self, change, here, n_left);
  self->drain->is_sending = TRUE;
  cs_engine_commit_own (self, change, sent, "");
}

void
cs_drain_look (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  const char *why = here != NULL && cs_node_is_admitted (here) ? why_send (self, here) : NULL;
  g_autoptr(CsPlacement) placement = NULL;
  g_autoptr(GPtrArray) groups = NULL;
  Drain drain = { NULL };

  if (why == NULL || !self->due->drain || self->drain->is_sending)
    return;
  self->due->drain = FALSE;
  placement = cs_placement_new (self, NULL);
  groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  cs_room_sort (self->model, groups);
  for (guint i = 0; i < groups->len; i++)
    if (cs_ownership_may_run_here (self, groups->pdata[i]))
      look_at_group (self, placement, groups->pdata[i], why, &drain);
  if (drain.change != NULL)
    {
      self->drain->is_sending = TRUE;
      cs_engine_commit_own (self, drain.change, sent, "");
    }
  else if (drain.n_moving == 0 && !cs_definitions_are_leaving (self))
    end_drain (self, here, drain.n_left);
}

/* Whether @node is stopped, and has yet to hand over a group. */
gboolean
cs_drain_is_handing_over (CsEngine *self, CsNode *node)
{
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  if (!node->is_up || !cs_node_is_admitted (node) || !cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED))
    return FALSE;
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      g_auto(CsPlace) place = { NULL };

      if (g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO), node->id))
        return TRUE;
      if (g_strv_contains (cs_ownership_get_hosts (self, group).ids, node->id)
          && (cs_ownership_is_moving (group) || cs_migration_is_active (group)
              || cs_drain_choose (placement, group, &place) == CS_DRAIN_LEAVES))
        return TRUE;
    }
  return FALSE;
}

/* The pause of the node has run out. */
void
cs_drain_forget (CsEngine      *self,
                 CsTransaction *change,
                 CsNode        *node)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  cs_ownership_drop (self, change, CS_OBJECT_NODE, node->id, "Drain");
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_DRAINED_FROM), node->id))
        cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "DrainedFrom");
    }
}

/* Each request to empty a node tries every guest on every other node once. */
void
cs_drain_forget_failed_migrations (CsEngine *self, CsTransaction *change, CsNode *node)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    if (cs_migration_read (groups->pdata[i]).state == CS_MIGRATION_FAILED && g_str_equal (cs_group_get_owner (groups->pdata[i]), node->id))
      cs_migration_advance (self, change, groups->pdata[i], CS_MIGRATION_NONE, NULL);
}

/* @change also pauses @node. The node sends its groups away when it applies the change. */
void
cs_drain_begin (CsEngine *self, CsTransaction *change, CsNode *node, gboolean is_cold)
{
  if (!cs_ownership_is_stopped (node))
    cs_engine_set (change, CS_OBJECT_NODE, node->id, "Drain", g_variant_new_string ("draining"));
  else
    cs_ownership_drop (self, change, CS_OBJECT_NODE, node->id, "Drain");
  cs_drain_forget_failed_migrations (self, change, node);
  if (is_cold)
    cs_engine_set (change, CS_OBJECT_NODE, node->id, "ColdDrain", g_variant_new_boolean (TRUE));
  else
    cs_ownership_drop (self, change, CS_OBJECT_NODE, node->id, "ColdDrain");
}
