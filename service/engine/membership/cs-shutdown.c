/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-private.h"
#include "cs-event.h"

/*
 * The end of the service: everything goes offline or, when others stay, away; then this node says in the log that it is down, so that nobody
 * has to wonder what it may still run.
 */

#define LINGER_US (9 * G_TIME_SPAN_MINUTE) /* systemd gives the service ten */
#define ALL_KNOW_US (5 * G_TIME_SPAN_SECOND) /* by then each node that was told to shut down has said that it does */

/* @with_all: the whole cluster is shut down: nothing is sent to other nodes. */
void
cs_leaving_begin (CsEngine   *self,
                  const char *reason,
                  gboolean    with_all)
{
  if (self->is_shutting_down)
    {
      self->standing.leaves_with_all |= with_all;
      return;
    }
  self->is_shutting_down = TRUE;
  self->standing.leaves_since_us = self->now.steady_us;
  self->standing.leaves_with_all = with_all;
  self->standing.is_sending_due = TRUE;
  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "shutdown", CS_PATH_ROOT "/Cluster",
                                        cs_model_get_name (self->model, CS_OBJECT_CLUSTER, ""), NULL, NULL, reason));
  cs_engine_mark_all (self);
}

/**
 * cs_engine_shut_down:
 * @self: an engine
 * @reason: why, for the record
 * @now: the time
 *
 * Takes everything offline, in order; what is to be online stays to be online, for the next start. One of several nodes hands its groups over
 * to others first, where it can. An action %CS_ACTION_EXIT follows when all is down.
 */
void
cs_engine_shut_down (CsEngine      *self,
                     const char    *reason,
                     const CsClock *now)
{
  self->now = *now;
  cs_leaving_begin (self, reason, FALSE);
}

/**
 * cs_engine_is_shutting_down:
 * @self: an engine
 *
 * Returns: whether it takes everything offline, so that the others must send it no group
 */
gboolean
cs_engine_is_shutting_down (CsEngine *self)
{
  return self->is_shutting_down;
}

/* Another node is still taking its resources offline. Without the vote of this one its lease might end, and they would be terminated. */
static gboolean
is_needed (CsEngine *self)
{
  CsMembership *membership = self->standing.membership;
  gint64 passed_us = self->now.steady_us - self->standing.leaves_since_us;

  if (membership == NULL || passed_us >= LINGER_US || self->standing.lease_from_us == 0 || !cs_standing_has_lease (self))
    return FALSE;
  for (guint i = 0; i < membership->members->len; i++)
    {
      CsMember *member = membership->members->pdata[i];
      CsNode *node = cs_model_get_node (self->model, member->node);

      if (node != NULL && !node->is_local && cs_node_is_admitted (node) && (!member->can_host || (self->standing.leaves_with_all && passed_us < ALL_KNOW_US)))
        return TRUE;
    }
  return FALSE;
}

/* A resource may take minutes to stop. A node that leads looks after the others until it has left. */
gboolean
cs_leaving_still_decides (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  if (!self->is_shutting_down)
    return TRUE;
  return !self->standing.leaves_with_all && !self->has_ended && here != NULL && (cs_node_is_admitted (here) || is_needed (self));
}

/* Then its resources have ended with its lease. A policy that was set later it knows nothing of. */
static gboolean
has_ended_unfenced (CsEngine *self,
                    CsNode   *node)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_NODE, node->id, "Ended");
  guint64 ended_at = 0, set_at = 0;

  cs_tree_lookup (cs_model_get_tree (self->model), key, &ended_at);
  cs_tree_lookup (cs_model_get_tree (self->model), "/cluster/FencingPolicy", &set_at);
  return set_at < ended_at && g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY), "none");
}

/*
 * Whether the last service of another node was stopped in order, and its machine is still there: what it owns runs on, and that is no
 * failure however long it lasts.
 */
gboolean
cs_leaving_is_unattended (CsEngine *self,
                          CsNode   *node)
{
  guint64 ended = cs_properties_get_uint64 (&node->properties, CS_NODE_ENDED);

  return ended != 0 && ended == cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION) && node->last_incarnation <= ended && !node->is_up &&
         !cs_standing_is_alone (self) && cs_membership_has_machine (self->standing.membership, node->id) && !has_ended_unfenced (self, node);
}

/* Whether nothing of any group runs here. */
gboolean
cs_leaving_is_all_down (CsEngine *self)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResourceRun *run = cs_engine_resource_run (resources->pdata[i]);

      if ((run->here != CS_RESOURCE_OFFLINE && run->here != CS_RESOURCE_FAILED) || run->is_left)
        return FALSE;
    }
  return TRUE;
}

static gboolean
is_group_leaving (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  if (self->standing.is_sending || (self->standing.is_sending_due && !self->standing.leaves_with_all))
    return TRUE;
  for (guint i = 0; i < groups->len; i++)
    if (cs_ownership_is_mine (self, groups->pdata[i]) &&
        (cs_ownership_is_moving (groups->pdata[i]) || cs_engine_group_run (groups->pdata[i])->is_change_asked))
      return TRUE;
  return FALSE;
}

static void
left (CsEngine     *self,
      const char   *subject,
      const GError *error)
{
  self->standing.is_sending = FALSE;
  self->standing.is_sending_due = TRUE;
  self->standing.has_left = error == NULL || !cs_engine_may_repeat (error);
}

/* Whether nothing is left to be said in the log. */
static gboolean
has_left (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  CsTransaction *change;

  if (self->standing.has_left || here == NULL || cs_standing_is_alone (self) || !self->standing.membership->has_quorum || !cs_node_is_admitted (here))
    return TRUE;
  if (is_group_leaving (self))
    return FALSE;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_ownership_require_idle (self, change, here);
  cs_calls_set (change, CS_OBJECT_NODE, here->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_DOWN));
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "node-left", here->path, cs_node_get_name (here), NULL, NULL, _("Left in order")));
  self->standing.is_sending = TRUE;
  cs_engine_commit_own (self, change, left, "");
  return FALSE;
}

/* When all leave, the last ones are no majority any more: what they have to say cannot get into the log, and is not waited for. */
static gboolean
is_among_last (CsEngine *self)
{
  return self->standing.leaves_with_all && self->standing.membership != NULL && !self->standing.membership->has_quorum;
}

void
cs_leaving_look (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  CsAction *action;

  if (!self->is_shutting_down || self->has_ended || !self->is_settled || !cs_leaving_is_all_down (self))
    return;
  if (!is_among_last (self) && (self->records_busy > 0 || !has_left (self)))
    return;
  /* Two that could not say that they have left would wait for each other. It is looked at with each renewal of the lease. */
  if (is_needed (self) && !(self->standing.has_left && here != NULL && cs_node_is_admitted (here)))
    return;
  action = g_new0 (CsAction, 1);
  action->kind = CS_ACTION_EXIT;
  g_ptr_array_add (self->actions, action);
  self->has_ended = TRUE;
}

/**
 * cs_engine_take_leave:
 * @self: an engine
 * @now: the time
 *
 * The service ends and leaves running what runs here. The others have to know, or they would cut this node off, and of two wait for its vote.
 *
 * Returns: (transfer full) (nullable): what is to be put into the log before; %NULL: nobody has to know
 */
CsTransaction *
cs_engine_take_leave (CsEngine      *self,
                      const CsClock *now)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  CsTransaction *change;

  self->now = *now;
  cs_engine_send_record (self);
  if (here == NULL || cs_standing_is_alone (self) || !self->standing.membership->has_quorum || !cs_node_is_admitted (here))
    return NULL;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_calls_set (change, CS_OBJECT_NODE, here->id, "Ended", g_variant_new_uint64 (here->incarnation));
  return change;
}
