/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-definitions.h"
#include "cs-drain.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-lease.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-quorum.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-shutdown.h"
#include "cs-timers.h"
#include "cs-traits.h"

/*
 * The end of the service: everything goes offline or, when others stay, away; then this node says in the log that it is
 * down, so that nobody has to wonder what it may still run.
 */

#define LINGER_US (9 * G_TIME_SPAN_MINUTE)   /* less than systemd allows */
#define ALL_KNOW_US (5 * G_TIME_SPAN_SECOND) /* by then each node that was told to shut down has said that it does */
#define EVENTS_US (5 * G_TIME_SPAN_SECOND)   /* enough for an election */
#define VOTE_US (10 * G_TIME_SPAN_SECOND)

/* Another node is still taking its resources offline. Without the vote of this one its lease might end, and they would
 * be terminated. */
static gboolean
is_needed (CsEngine *self)
{
  CsMembership *membership = self->presence->membership;
  gint64 passed_us = self->now.steady_us - self->shutdown->since_us;

  if (passed_us >= LINGER_US || self->lease->from_us == 0 || !cs_lease_is_held (self))
    return FALSE;
  for (guint i = 0; i < membership->members->len; i++)
    {
      CsMember *member = membership->members->pdata[i];
      CsNode *node = cs_model_get_node (self->model, member->node);

      if (node != NULL && !node->is_local && cs_node_is_admitted (node)
          && (!member->can_host || (self->shutdown->is_cluster_wide && passed_us < ALL_KNOW_US)))
        return TRUE;
    }
  return FALSE;
}

/* A resource may take minutes to stop. A node that leads looks after the others until it has left. */
gboolean
cs_shutdown_still_decides (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  if (!self->shutdown->is_begun)
    return TRUE;
  return !self->shutdown->is_cluster_wide && !self->shutdown->has_ended && here != NULL
         && (cs_node_is_admitted (here) || is_needed (self));
}

static gboolean
is_group_leaving (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  if (self->drain->is_sending || (self->due->drain && !self->shutdown->is_cluster_wide))
    return TRUE;
  for (guint i = 0; i < groups->len; i++)
    if (cs_ownership_is_mine (self, groups->pdata[i]) && !cs_migration_is_active (groups->pdata[i])
        && (cs_ownership_is_moving (groups->pdata[i]) || cs_engine_group_run (groups->pdata[i])->is_change_asked))
      return TRUE;
  return cs_definitions_are_leaving (self);
}

static void
left (CsEngine *self, const char *subject, const GError *error)
{
  self->drain->is_sending = FALSE;
  self->due->drain = TRUE;
  self->shutdown->has_left = error == NULL || !cs_engine_may_repeat (error);
}

/* Whether nothing is left to be said in the log. */
static gboolean
has_left (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  CsTransaction *change;

  if (self->shutdown->has_left || here == NULL || !self->presence->membership->has_quorum
      || !cs_node_is_admitted (here))
    return TRUE;
  if (is_group_leaving (self))
    return FALSE;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_ownership_require_idle (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_DOWN));
  if (!self->shutdown->with_machine)
    cs_engine_set (change, CS_OBJECT_NODE, here->id, "StoppedBy", g_variant_new_string ("service"));
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "node-left", here->path,
                                                  cs_node_get_name (here), NULL, NULL,
                                                  _("The node left the cluster cleanly")));
  self->drain->is_sending = TRUE;
  cs_engine_commit_own (self, change, left, "");
  return FALSE;
}

/* When all leave, the last ones are no majority any more: what they have to say cannot get into the log, and is not
 * waited for. */
static gboolean
is_among_last (CsEngine *self)
{
  return self->shutdown->is_cluster_wide && !self->presence->membership->has_quorum;
}

/* Starts a wait of @length_us unless *@until_us is set. Returns whether it lasts. */
static gboolean
wait_at_most (CsEngine *self, gint64 *until_us, gint64 length_us)
{
  if (*until_us == 0)
    *until_us = self->now.steady_us + length_us;
  if (self->now.steady_us >= *until_us)
    return FALSE;
  cs_timers_set (self->timers, CS_TIMER_FENCING, "shutdown", *until_us);
  return TRUE;
}

/* Without quorum, or after the last node has left, events may never be committed. */
static gboolean
waits_for_events (CsEngine *self)
{
  gboolean can_commit = self->presence->membership->has_quorum && !self->shutdown->has_left;

  if (can_commit)
    self->shutdown->events_until_us = 0;
  return self->record->in_flight > 0
         && (can_commit || wait_at_most (self, &self->shutdown->events_until_us, EVENTS_US));
}

/* Whether the cluster database shows it when a replica misses data. That holds for a primary that can acknowledge
 * nothing without its replica or a change of its record. */
static gboolean
are_replicas_tracked (CsEngine *self)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    if (cs_resource_is_promotable (resources->pdata[i])
        && !cs_resource_has_trait (resources->pdata[i], CS_TRAIT_SAFE_WITHOUT_FENCING))
      return FALSE;
  return TRUE;
}

/* Whether the nodes that stay need this node to give up its vote, because they have no majority of their own. The only
 * voter instead allows the replica to hand the cluster over through the witness. */
static gboolean
should_release_vote (CsEngine *self, CsNode *here)
{
  const CsMembership *membership = self->presence->membership;
  g_autoptr (GPtrArray) voters = cs_quorum_list_voters (self);
  guint all = cs_membership_get_votes (membership, CS_MEMBERSHIP_WITNESS), staying = 0;
  gboolean has_successor = FALSE;

  if (cs_membership_get_votes (membership, here->id) == 0)
    return FALSE;
  if (membership->voters->len == 1)
    return membership->has_witness && self->shutdown->vote_until_us == 0 && are_replicas_tracked (self);
  for (guint i = 0; i < voters->len; i++)
    {
      CsNode *node = voters->pdata[i];

      all += cs_quorum_get_votes (self, node);
      staying += cs_ownership_is_stopped (node) ? 0 : cs_quorum_get_votes (self, node);
      has_successor |= cs_node_is_admitted (node);
    }
  return membership->voters->len > 2 && has_successor && staying <= all / 2;
}

static void
released (CsEngine *self, const char *subject, const GError *error)
{
  self->shutdown->is_releasing = FALSE;
}

/* The old voters must agree to the new ones, so this node stays until its vote is gone. */
static gboolean
waits_for_vote (CsEngine *self, CsNode *here)
{
  CsShutdown *shutdown = self->shutdown;
  CsTransaction *change;

  if (here == NULL || !shutdown->has_left || !cs_ownership_is_stopped (here)
      || !(shutdown->is_releasing || should_release_vote (self, here)))
    return FALSE;
  if (shutdown->vote_until_us == 0)
    {
      change = cs_engine_new_change (self, NULL);
      cs_ownership_require_node (self, change, here);
      cs_engine_set (change, CS_OBJECT_NODE, here->id, "Ended", g_variant_new_uint64 (here->incarnation));
      shutdown->is_releasing = TRUE;
      cs_engine_commit_own (self, change, released, "");
    }
  return wait_at_most (self, &shutdown->vote_until_us, VOTE_US);
}

void
cs_shutdown_look (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  if (!self->shutdown->is_begun || self->shutdown->has_ended || !self->is_settled || cs_activity_of_node (self) != CS_ACTIVITY_NONE)
    return;
  if (!is_among_last (self) && (waits_for_events (self) || !has_left (self)))
    return;
  /* Two that could not say that they have left would wait for each other. It is looked at with each renewal of the
   * lease. */
  if (is_needed (self) && !(self->shutdown->has_left && here != NULL && cs_node_is_admitted (here)))
    return;
  if (waits_for_vote (self, here))
    return;
  cs_action_add (self, CS_ACTION_EXIT, NULL);
  self->shutdown->has_ended = TRUE;
}

/* See cs_engine_take_leave(). */
CsTransaction *
cs_shutdown_take_leave (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  CsTransaction *change;

  cs_engine_send_record (self);
  if (here == NULL || !self->presence->membership->has_quorum
      || !cs_node_is_admitted (here))
    return NULL;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Ended", g_variant_new_uint64 (here->incarnation));
  return change;
}
