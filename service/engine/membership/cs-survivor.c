/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-fencing.h"
#include "cs-quorum.h"

/*
 * Going on without a majority. One of two voters whose other one has vanished can put nothing into the log before that one is known to be
 * off: so it has it cut off on its own account, by rules that let at most one of the two go on. And the word of an operator.
 */

#define SECOND_WAITS_MS 5000 /* of two that cut each other off, with FenceDelayMs at its default */
#define ANSWER_US (30 * G_USEC_PER_SEC)
#define ASK_AGAIN_US (5 * G_USEC_PER_SEC)
#define RESTART_US (3 * G_USEC_PER_SEC) /* a service that is only started anew is back by then */

void
cs_survivor_clear (CsSurvivor *self)
{
  g_clear_pointer (&self->request, cs_request_unref);
  g_clear_pointer (&self->message, g_free);
}

/*
 * The last service that was heard there said in the log, which both had on the disk then, that it ends: the next one decides nothing before
 * it has met this node. One that left its resources running is expected back.
 */
static gboolean
has_left_in_order (CsEngine *self,
                   CsNode   *node)
{
  guint64 ended = cs_properties_get_uint64 (&node->properties, CS_NODE_ENDED), known = cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION);
  gint64 *since_us = g_hash_table_lookup (self->standing.absent_since, node->id);

  if (node->last_incarnation == 0 || node->last_incarnation != known)
    return FALSE;
  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_DOWN) && cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) == 0)
    return TRUE;
  if (ended != known || since_us == NULL)
    return FALSE;
  if (self->now.steady_us < *since_us + RESTART_US)
    cs_timers_set (self->timers, CS_TIMER_FENCING, node->id, *since_us + RESTART_US);
  return self->now.steady_us >= *since_us + RESTART_US;
}

/* The other one of two voters; NULL: there are more than two, one of them is a majority by itself, or this node is none. */
static CsNode *
get_other (CsEngine *self)
{
  CsMembership *membership = self->standing.membership;
  const char *here = cs_model_get_local_node_id (self->model);

  if (membership == NULL || !cs_membership_is_pair (membership) || !g_ptr_array_find_with_equal_func (membership->voters, here, g_str_equal, NULL))
    return NULL;
  return cs_model_get_node (self->model, membership->voters->pdata[g_str_equal (membership->voters->pdata[0], here) ? 1 : 0]);
}

/* The other one of two voters, when it has vanished; NULL: there are more than two, or it is there. */
CsNode *
cs_survivor_get_lost (CsEngine *self)
{
  CsNode *node = get_other (self);

  return node != NULL && !node->is_up && (has_left_in_order (self, node) || !cs_standing_is_away (self, node->id)) ? node : NULL;
}

static gboolean
is_synced (CsEngine *self)
{
  CsMember *here = cs_membership_find (self->standing.membership, cs_model_get_local_node_id (self->model));

  return here != NULL && here->is_synced;
}

/*
 * A node that was started anew since it met the other one may lack what that one has, and has it cut off never. Where Corosync has a quorum
 * device, only the side that has its vote does.
 */
gboolean
cs_survivor_may_fence (CsEngine *self,
                       CsNode   *lost)
{
  return is_synced (self) && self->standing.membership->has_votes && !has_left_in_order (self, lost);
}

/*
 * Whether what runs here may run on when the lease ends. Of two voters the other one can decide nothing alone before this node is proven to be
 * off; so no time that passes lets it take anything over, and to stop here what nobody else runs would only cost. That holds for a node that is
 * about to go on, having the other one cut off; and it may promise nothing that the other one, or a witness that comes to vote, could count on.
 */
gboolean
cs_survivor_runs_on (CsEngine *self)
{
  CsNode *other = get_other (self);
  const char *policy = cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY);

  return other != NULL && is_synced (self) && cs_fencing_has_levels (self, other) && !g_str_equal (policy, "none");
}

/* @failed: (out) (optional): the part of the sum that belongs to failed groups */
static guint
sum_priorities (CsEngine   *self,
                const char *node,
                guint      *failed)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  guint sum = 0, failed_sum = 0;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      guint priority = cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY);

      if (!g_str_equal (cs_group_get_owner (group), node) || group->resources->len == 0 || !cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
        continue;
      sum += priority;
      failed_sum += group->state == CS_GROUP_FAILED ? priority : 0;
    }
  if (failed != NULL)
    *failed = failed_sum;
  return sum;
}

/*
 * When both nodes are alive but partitioned, each waits for its turn before it fences the other. The replicated configuration gives one node an
 * even turn and the other an odd one, so they never act together. A node that knows it is the worse survivor moves back by whole rounds: one if
 * its healthy groups no longer outweigh the other node's, two if it has no link. It also outwaits the delay of the devices that fence it.
 * After a wedge, one more round lets the other node finish restarting Corosync.
 */
guint
cs_survivor_get_delay_ms (CsEngine *self,
                          CsNode   *lost)
{
  const char *here = cs_model_get_local_node_id (self->model);
  CsNode *node = cs_model_get_node (self->model, here);
  guint failed, own = sum_priorities (self, here, &failed), other = sum_priorities (self, lost->id, NULL);
  guint turn_ms = cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_FENCE_DELAY);
  gboolean is_first = own != other ? own > other : g_ascii_strtoull (here, NULL, 10) < g_ascii_strtoull (lost->id, NULL, 10);
  guint rounds = self->standing.membership->is_unplugged ? 2 : failed > 0 && own - failed <= other ? 1 : 0;
  guint delay_ms = (2 * (rounds + self->standing.membership->was_wedged) + (is_first ? 0 : 1)) * (turn_ms != 0 ? turn_ms : SECOND_WAITS_MS);

  return rounds > 0 && node != NULL ? delay_ms + cs_fencing_get_device_delay_ms (self, node) : delay_ms;
}

void
cs_survivor_failed (CsEngine   *self,
                    guint       tries,
                    const char *message)
{
  self->survivor.tries = tries;
  g_free (self->survivor.message);
  self->survivor.message = g_strdup (message);
  cs_engine_mark_all (self);
}

static void
act (CsEngine     *self,
     CsActionKind  kind,
     const char   *basis)
{
  CsAction *action = g_new0 (CsAction, 1);

  action->kind = kind;
  action->status = g_variant_ref_sink (g_variant_new_string (basis));
  g_ptr_array_add (self->actions, action);
}

/* Whether there are things to be put into the log as soon as this node may do so alone. */
gboolean
cs_survivor_is_due (CsEngine *self)
{
  return self->survivor.asked_us != 0 || cs_survivor_get_lost (self) != NULL;
}

/* The other one is known to be off: nobody else can go on. Asks for it again after a while, as long as it comes to nothing. */
void
cs_survivor_go_on (CsEngine   *self,
                   const char *basis)
{
  if (self->survivor.asked_us != 0 && self->now.steady_us < self->survivor.asked_us + ASK_AGAIN_US)
    return;
  self->survivor.asked_us = self->now.steady_us;
  cs_timers_set (self->timers, CS_TIMER_FENCING, "survivor", self->now.steady_us + ASK_AGAIN_US);
  act (self, CS_ACTION_SURVIVE, basis);
}

/* (transfer full): for people: what has to happen until this node goes on. Of cs_survivor_get_lost(). */
char *
cs_survivor_describe (CsEngine *self)
{
  CsNode *lost = cs_survivor_get_lost (self);
  const char *name = cs_node_get_name (lost);

  if (!is_synced (self))
    return g_strdup_printf (_("half of the votes are missing, those of “%s”, and this node was started anew since they met last: “%s” may know more. Bring it back; if it is gone for good, "
                              "“cluster quorum force” lets this node go on with what it has"), name, name);
  if (has_left_in_order (self, lost))
    return g_strdup_printf (_("“%s” has left in order, and this node is about to go on alone"), name);
  if (!cs_fencing_has_levels (self, lost))
    return g_strdup_printf (_("half of the votes are missing, those of “%s”, and no fence device can cut it off. When you have made sure that it is off, confirm it with "
                              "“cluster node confirm-down %s”"), name, name);
  if (!self->standing.membership->has_votes)
    return g_strdup_printf (_("half of the votes are missing, those of “%s”, and the quorum device does not vote for this node: either the other one goes on, or the device "
                              "is away. Bring the device back; or make sure that the other node is off, and confirm it with “cluster node confirm-down %s”"), name, name);
  if (self->survivor.tries > 0)
    return g_strdup_printf (_("half of the votes are missing, those of “%s”, and it could not be cut off (attempt %u): %s"), name, self->survivor.tries, self->survivor.message);
  if (cs_fencing_get_return (self, lost->id) != 0)
    return g_strdup_printf (_("half of the votes are missing, those of “%s”: its Corosync was stopped in order, and unless it is back "
                              "in a few seconds its fence devices cut it off"), name);
  return g_strdup_printf (_("half of the votes are missing, those of “%s”: its fence devices are cutting it off"), name);
}

static void
hold (CsEngine       *self,
      CsRequest      *request,
      CsSurvivorGoOn  go_on)
{
  cs_survivor_clear (&self->survivor);
  self->survivor.request = cs_request_ref (request);
  self->survivor.go_on = go_on;
  self->survivor.until_us = self->now.steady_us + ANSWER_US;
  cs_timers_set (self->timers, CS_TIMER_FENCING, "survivor", self->survivor.until_us);
}

/* An operator says that the other one of two is off. @go_on: the rest, when this node may decide. */
void
cs_survivor_confirm (CsEngine       *self,
                     CsRequest      *request,
                     CsSurvivorGoOn  go_on)
{
  g_autofree char *why = NULL;

  if (is_synced (self))
    {
      hold (self, request, go_on);
      act (self, CS_ACTION_SURVIVE, "operator");
      return;
    }
  why = cs_survivor_describe (self);
  cs_request_return_new_error (request, CLUSTER_ERROR_NO_QUORUM, _("That does not suffice here: %s"), why);
}

/* An operator overrules the majority. */
void
cs_survivor_force (CsEngine       *self,
                   CsRequest      *request,
                   CsSurvivorGoOn  go_on)
{
  self->standing.listening.is_over = TRUE; /* the others are off, by that word */
  hold (self, request, go_on);
  act (self, CS_ACTION_FORCE, "operator");
}

/* What waited until this node may decide. */
static void
look_at_request (CsEngine *self,
                 gboolean  is_lost)
{
  g_autoptr(CsRequest) request = NULL;

  if (cs_standing_leads (self) && self->standing.membership->has_quorum && !is_lost)
    {
      request = g_steal_pointer (&self->survivor.request);
      self->survivor.go_on (self, request);
    }
  else if (self->now.steady_us >= self->survivor.until_us)
    {
      request = g_steal_pointer (&self->survivor.request);
      cs_request_return_new_error (request, CLUSTER_ERROR_TIMED_OUT, _("This node has not come to decide in time; look at “cluster quorum show” and the journal of clusterd, then repeat it"));
    }
}

void
cs_survivor_look (CsEngine *self)
{
  CsNode *lost = cs_survivor_get_lost (self);

  if (lost == NULL && self->standing.membership != NULL && self->standing.membership->has_quorum)
    self->survivor.asked_us = self->survivor.tries = 0;
  else if (lost != NULL && has_left_in_order (self, lost) && is_synced (self) && self->is_started && !self->is_shutting_down)
    cs_survivor_go_on (self, "left in order");
  if (self->survivor.request != NULL)
    look_at_request (self, lost != NULL);
}

/**
 * cs_engine_went_on:
 * @self: an engine
 * @error: (nullable): why not
 * @now: the time
 *
 * What became of %CS_ACTION_SURVIVE or %CS_ACTION_FORCE. That this node leads is told with the membership.
 */
void
cs_engine_went_on (CsEngine      *self,
                   const GError  *error,
                   const CsClock *now)
{
  g_autoptr(CsRequest) request = NULL;

  self->now = *now;
  if (error == NULL || self->survivor.request == NULL)
    return;
  request = g_steal_pointer (&self->survivor.request);
  cs_request_return_error (request, error);
}
