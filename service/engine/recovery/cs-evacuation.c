/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-evacuation.h"
#include "cs-event.h"
#include "cs-group-links.h"
#include "cs-local-state.h"
#include "cs-migration-record.h"
#include "cs-moves.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-run.h"
#include "cs-ties.h"

/* A node that is about to be fenced for a failed stop first moves its other groups away, so that they stop cleanly. */

/* The group that cannot be stopped is down meanwhile. Fencing reboots a guest, so a live migration gets longer. */
#define STOP_LIMIT_US (30 * G_TIME_SPAN_SECOND)
#define MIGRATION_LIMIT_US (5 * G_TIME_SPAN_MINUTE)

/* A group cannot leave if it must share a node with @stuck, or must wait for @stuck to stop. */
static gboolean
is_held_back (CsEngine *self, CsGroup *group, CsGroup *stuck)
{
  g_autoptr (GPtrArray) tie = cs_ties_collect (self->model, group);

  for (guint i = 0; i < tie->len; i++)
    {
      const CsLink *link = cs_group_links_find (self->model, stuck, tie->pdata[i]);

      if (cs_remains_find (tie->pdata[i]) != NULL || (link != NULL && cs_link_is_binding (link)))
        return TRUE;
    }
  return FALSE;
}

static gboolean
send_away (CsEngine *self, CsPlacement *placement, CsGroup *group)
{
  const char *why = _ ("its node is about to be fenced");
  g_auto (CsPlace) place = { NULL };
  g_autofree char *message = NULL;
  CsTransaction *change;

  if (cs_drain_choose (placement, group, &place) != CS_DRAIN_LEAVES)
    return FALSE;
  message = g_strdup_printf (_ ("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group),
                             cs_node_get_name (place.node), why);
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, place.node);
  cs_ownership_send (self, change, group, place.node, why);
  /* This prevents a failback until the node has rejoined. */
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "ChosenOwner", g_variant_new_string (place.node->id));
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "move", group->path,
                                                  cs_group_get_name (group), "OnStopFailure", place.inputs, message));
  cs_placement_assign (placement, group, place.node);
  cs_colocation_send_companions (placement, change, group, place.node, FALSE);
  cs_moves_commit (self, group, change);
  return TRUE;
}

/* Sends away the running groups that can leave this node. The evacuation for @stuck began at the steady time @since_us.
 * Returns whether fencing should still wait. */
gboolean
cs_evacuation_continue (CsEngine *self, CsGroup *stuck, gint64 since_us)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  gint64 age_us = self->now.steady_us - since_us;
  gboolean waits = FALSE;

  cs_room_sort (self->model, groups);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      gboolean is_migrating = cs_migration_is_active (group);

      if (!cs_ownership_is_mine (self, group) || cs_parts[group->part].is_pinned || is_held_back (self, group, stuck)
          || age_us >= (is_migrating ? MIGRATION_LIMIT_US : STOP_LIMIT_US))
        continue;
      if (is_migrating || cs_engine_group_run (group)->is_change_asked
          || !g_str_equal (cs_placement_get_place (placement, group), cs_group_get_owner (group)))
        waits = TRUE;
      else if (cs_activity_of_group (group) != CS_ACTIVITY_NONE)
        waits |= send_away (self, placement, group);
    }
  return waits;
}
