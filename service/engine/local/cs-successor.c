/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-instances.h"
#include "cs-lease.h"
#include "cs-ownership.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-successor.h"
#include "cs-timers.h"

/* A replica can catch up only while its primary runs. If nodes are rebooted in quick succession, the node that shuts
 * down therefore keeps its primaries until a replica can take over, or for a minute. */

#define WAIT_US G_TIME_SPAN_MINUTE

/* Whether @instance is on its way to being promotable. */
static gboolean
is_catching_up (CsEngine *self, CsGroup *instance)
{
  g_autofree char *no_score = cs_clone_placement_why_no_score (self, instance->clone, instance->node);
  gboolean is_starting = FALSE;

  for (guint i = 0; i < instance->resources->len; i++)
    {
      const CsInstanceStatus *status = cs_instances_get_current (self, instance->resources->pdata[i]);

      if (status != NULL && status->phase == CS_INSTANCE_BLOCKED)
        return FALSE;
      is_starting |= status == NULL || status->phase != CS_INSTANCE_RUNNING;
    }
  return is_starting || no_score != NULL;
}

/* A node that is still joining counts too. */
static gboolean
has_candidate (CsEngine *self, CsGroup *clone)
{
  const GPtrArray *members = self->presence->membership->members;
  g_autoptr (GHashTable) joined = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (CsPlacement) placement = NULL;

  for (guint i = 0; i < members->len; i++)
    g_hash_table_add (joined, ((CsMember *) members->pdata[i])->node);
  placement = cs_placement_new (self, joined);
  for (guint i = 0; i < members->len; i++)
    {
      CsNode *node = cs_model_get_node (self->model, ((CsMember *) members->pdata[i])->node);
      CsGroup *instance = node != NULL ? cs_clone_get_instance (clone, node->id) : NULL;
      g_autofree char *why_not = instance != NULL ? cs_placement_why_not (placement, instance, node) : NULL;

      if (instance != NULL && why_not == NULL && is_catching_up (self, instance))
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_awaited (CsEngine *self, CsGroup *clone, const char *here)
{
  CsGroup *primary = cs_clone_get_primary (clone, here);
  g_autoptr (CsPlacement) placement = NULL;
  g_auto (CsPlace) place = { NULL };

  if (primary == NULL || !cs_ownership_is_mine (self, primary) || cs_ownership_is_moving (primary)
      || cs_group_is_held (primary) || !cs_clone_placement_acts_as_primary (self, clone, here)
      || !has_candidate (self, clone))
    return FALSE;
  placement = cs_placement_new (self, NULL);
  return !cs_placement_choose (placement, primary, CS_PLACE_BEST, here, &place);
}

/* Returns a clone whose primary on this node waits for a replica, or NULL. */
static CsGroup *
find_awaited (CsEngine *self)
{
  const GPtrArray *clones = cs_model_get_clones (self->model);
  CsNode *here = cs_presence_get_local_node (self);

  if (self->shutdown->is_cluster_wide || self->now.steady_us >= self->shutdown->since_us + WAIT_US || here == NULL
      || !cs_node_is_admitted (here) || !cs_lease_is_held (self))
    return NULL;
  for (guint i = 0; i < clones->len; i++)
    if (is_awaited (self, clones->pdata[i], here->id))
      return clones->pdata[i];
  return NULL;
}

/* Begins or ends the wait. Must run before the groups are reconciled. */
void
cs_successor_look (CsEngine *self)
{
  CsShutdown *shutdown = self->shutdown;
  CsGroup *clone;

  if (!shutdown->is_begun || shutdown->successor == CS_SUCCESSOR_SETTLED)
    return;
  clone = find_awaited (self);
  if (clone == NULL && shutdown->successor == CS_SUCCESSOR_AWAITED)
    {
      self->due->drain = TRUE;
      cs_engine_mark_all (self);
      cs_timers_clear (self->timers, CS_TIMER_FENCING, "successor");
    }
  else if (clone != NULL && shutdown->successor == CS_SUCCESSOR_UNKNOWN)
    {
      cs_timers_set (self->timers, CS_TIMER_FENCING, "successor", shutdown->since_us + WAIT_US);
      cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "shutdown", clone->path,
                                            cs_group_get_name (clone), NULL, NULL,
                                            _ ("The shutdown waits up to a minute for a replica that can take over")));
    }
  shutdown->successor = clone != NULL ? CS_SUCCESSOR_AWAITED : CS_SUCCESSOR_SETTLED;
}

/* Whether @group is a primary role on this node, or its instance, and keeps running during the wait. */
gboolean
cs_successor_keeps_running (CsEngine *self, CsGroup *group)
{
  const char *here = cs_model_get_local_node_id (self->model);

  return self->shutdown->successor == CS_SUCCESSOR_AWAITED && group->part != CS_PART_NONE
         && g_str_equal (cs_group_get_owner (group), here) && cs_clone_get_primary (group->clone, here) != NULL;
}
