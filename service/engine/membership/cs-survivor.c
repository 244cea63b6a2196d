/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-fence-turns.h"
#include "cs-fencing-order.h"
#include "cs-lease.h"
#include "cs-listening.h"
#include "cs-pair.h"
#include "cs-presence.h"
#include "cs-quorum.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-survivor.h"
#include "cs-timers.h"
#include "cs-trial.h"

/*
 * Going on without a majority. One of two voters whose other one has vanished can put nothing into the log before that one is known to be
 * off: so it has it cut off on its own account, by rules that let at most one of the two go on. And the word of an operator.
 */

#define LEASE_AGE_MS 3000 /* twice the usual age of a lease when it is renewed */
#define ANSWER_US (30 * G_USEC_PER_SEC)
#define CORRECTION_US (55 * G_USEC_PER_SEC) /* clients wait a minute */
#define ASK_AGAIN_US (5 * G_USEC_PER_SEC)

void
cs_survivor_clear (CsSurvivor *self)
{
  g_clear_pointer (&self->request, cs_request_unref);
  g_clear_pointer (&self->levels, g_variant_unref);
  g_clear_pointer (&self->message, g_free);
}

/* Returns the call that was waiting for quorum. */
static CsRequest *
take_request (CsSurvivor *self)
{
  g_clear_pointer (&self->levels, g_variant_unref);
  self->is_tried = FALSE;
  return g_steal_pointer (&self->request);
}

/* @failed: (out) (optional): the part of the sum that belongs to failed groups */
static guint
sum_priorities (CsEngine   *self,
                const char *node,
                guint      *failed)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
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

static guint
sum_healthy (CsEngine   *self,
             const char *node)
{
  guint failed, sum = sum_priorities (self, node, &failed);

  return sum - failed;
}

/* See cs_engine_serves_less(). */
gboolean
cs_survivor_serves_less (CsEngine *self)
{
  g_autoptr(GPtrArray) voters = cs_quorum_list_voters (self);
  guint own = sum_healthy (self, cs_model_get_local_node_id (self->model));

  for (guint i = 0; i < voters->len; i++)
    if (sum_healthy (self, ((CsNode *) voters->pdata[i])->id) > own)
      return TRUE;
  return FALSE;
}

/* Whether this node noticed the loss of @lost late, as after a pause of its virtual machine. The other node has then been counting for some time. */
static gboolean
is_late (CsEngine *self,
         CsNode   *lost)
{
  CsMembership *membership = self->presence->membership;
  gint64 usual_ms = LEASE_AGE_MS + membership->detection_ms + membership->device_wait_ms;

  return membership->detection_ms != 0 && self->lease->from_us != 0 && !cs_membership_has_machine (membership, lost->id) &&
         self->now.steady_us - self->lease->from_us > usual_ms * G_TIME_SPAN_MILLISECOND;
}

/*
 * When both nodes are alive but partitioned, each waits for its turn before it fences the other. The replicated configuration gives one node an
 * even turn and the other an odd one, so they never act together. A node that knows it is the worse survivor moves back by whole rounds: one if
 * its healthy groups no longer outweigh the other node's, two if it has no link. It also outwaits the delay of the devices that fence it.
 * After a wedge, one more round lets the other node finish restarting Corosync. A node that is late also waits one more round, or its turn
 * could fall together with that of the other node.
 */
guint
cs_survivor_get_delay_ms (CsEngine *self,
                          CsNode   *lost)
{
  const char *here = cs_model_get_local_node_id (self->model);
  CsNode *node = cs_model_get_node (self->model, here);
  guint failed, own = sum_priorities (self, here, &failed), other = sum_priorities (self, lost->id, NULL);
  gboolean is_first = own != other ? own > other : g_ascii_strtoull (here, NULL, 10) < g_ascii_strtoull (lost->id, NULL, 10);
  guint rounds = self->presence->membership->is_unplugged ? 2 : failed > 0 && own - failed <= other ? 1 : 0;
  guint delay_ms = (2 * (rounds + self->presence->membership->was_wedged + is_late (self, lost)) + (is_first ? 0 : 1)) * cs_fence_turns_get_length_ms (self);

  return rounds > 0 && node != NULL ? delay_ms + cs_fencing_get_device_delay_ms (self, node) : delay_ms;
}

void
cs_survivor_failed (CsEngine   *self,
                    guint       tries,
                    const char *message)
{
  g_autoptr(CsRequest) request = self->survivor->is_tried ? take_request (self->survivor) : NULL;

  if (request != NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NO_QUORUM,
                                 _("Fencing failed with the new settings too, so this node has no quorum and has not saved them: %s"), message);
  self->survivor->tries = tries;
  g_free (self->survivor->message);
  self->survivor->message = g_strdup (message);
  cs_engine_mark_all (self);
}

static void
act (CsEngine     *self,
     CsActionKind  kind,
     const char   *basis)
{
  cs_action_add (self, kind, g_variant_new_string (basis));
}

/* The other one is known to be off: nobody else can go on. Asks for it again after a while, as long as it comes to nothing. */
void
cs_survivor_go_on (CsEngine   *self,
                   const char *basis)
{
  if (self->survivor->asked_us != 0 && self->now.steady_us < self->survivor->asked_us + ASK_AGAIN_US)
    return;
  self->survivor->asked_us = self->now.steady_us;
  cs_timers_set (self->timers, CS_TIMER_FENCING, "survivor", self->now.steady_us + ASK_AGAIN_US);
  act (self, CS_ACTION_SURVIVE, basis);
}

static void
hold (CsEngine       *self,
      CsRequest      *request,
      CsSurvivorGoOn  go_on,
      gint64          length_us)
{
  g_autoptr(CsRequest) replaced = take_request (self->survivor);

  if (replaced != NULL)
    cs_request_return_new_error (replaced, CLUSTER_ERROR_NO_QUORUM, _("This node does not have quorum"));
  self->survivor->request = cs_request_ref (request);
  self->survivor->go_on = go_on;
  self->survivor->until_us = self->now.steady_us + length_us;
  cs_timers_set (self->timers, CS_TIMER_FENCING, "survivor", self->survivor->until_us);
}

/* An operator says that the other one of two is off. @go_on: the rest, when this node may decide. */
void
cs_survivor_confirm (CsEngine       *self,
                     CsRequest      *request,
                     CsSurvivorGoOn  go_on)
{
  g_autofree char *why = NULL;

  if (cs_pair_is_synced (self))
    {
      hold (self, request, go_on, ANSWER_US);
      act (self, CS_ACTION_SURVIVE, "operator");
      return;
    }
  why = cs_why_free_to_text (cs_pair_why (self));
  cs_request_return_new_error (request, CLUSTER_ERROR_NO_QUORUM, _("Confirming that the node is powered off is not "
                                                                   "enough: %s"), why);
}

/* An operator overrules the majority. */
void
cs_survivor_force (CsEngine       *self,
                   CsRequest      *request,
                   CsSurvivorGoOn  go_on)
{
  self->listening->is_over = TRUE; /* the others are off, by that word */
  hold (self, request, go_on, ANSWER_US);
  act (self, CS_ACTION_FORCE, "operator");
}

/* Returns the fence levels of @lost after @change, or NULL if they are no correction. Another delay would move this
 * node's order into the other node's turn. */
static GVariant *
make_corrected_levels (CsEngine *self, CsNode *lost, CsFenceDevice *device, CsTransaction *change)
{
  g_autoptr(GVariant) before = g_variant_ref_sink (cs_fencing_make_levels (self, lost)), after = NULL;
  guint delay_ms = cs_fencing_get_device_delay_ms (self, lost);
  CsTrial *trial = cs_trial_begin (self->model);

  cs_trial_include_device (trial, device);
  if (cs_trial_apply (trial, change) && cs_fencing_has_levels (self, lost)
      && cs_fencing_get_device_delay_ms (self, lost) == delay_ms)
    after = g_variant_ref_sink (cs_fencing_make_levels (self, lost));
  cs_trial_end (trial);
  return after != NULL && !g_variant_equal (before, after) ? g_steal_pointer (&after) : NULL;
}

/* One of two voters cannot commit the @change of a fence device that it needs to regain quorum. It fences with the new
 * settings in its next turn instead, and calls @go_on once it has quorum. Returns whether it has taken @request. */
gboolean
cs_survivor_try_correction (CsEngine *self, CsRequest *request, CsTransaction *change, CsSurvivorGoOn go_on)
{
  CsSurvivor *survivor = self->survivor;
  CsNode *lost = cs_pair_get_lost (self);
  GVariant *levels;

  if (lost == NULL || !cs_pair_may_fence (self, lost) || (survivor->request != NULL && survivor->levels == NULL))
    return FALSE;
  levels = make_corrected_levels (self, lost, cs_model_get_fence_device (self->model, request->object_id), change);
  if (levels == NULL)
    return FALSE;
  hold (self, request, go_on, CORRECTION_US);
  survivor->levels = levels;
  return TRUE;
}

/* Returns the fence levels for an order against @target. The caller owns the reference. */
GVariant *
cs_survivor_use_levels (CsEngine *self, CsNode *target)
{
  if (self->survivor->levels == NULL || cs_pair_get_lost (self) != target)
    return g_variant_ref_sink (cs_fencing_make_levels (self, target));
  self->survivor->is_tried = TRUE;
  return g_variant_ref (self->survivor->levels);
}

/* What waited until this node may decide. */
static void
look_at_request (CsEngine *self,
                 gboolean  is_lost)
{
  g_autoptr(CsRequest) request = NULL;
  /* A correction can also be committed by the other node, if that has returned. */
  gboolean is_rejoined = self->survivor->levels != NULL && cs_membership_is_pair (self->presence->membership) && cs_lease_is_held (self);

  if ((cs_presence_leads (self) || is_rejoined) && self->presence->membership->has_quorum && !is_lost)
    {
      request = take_request (self->survivor);
      self->survivor->go_on (self, request);
    }
  else if (self->now.steady_us >= self->survivor->until_us)
    {
      request = take_request (self->survivor);
      cs_request_return_new_error (request, CLUSTER_ERROR_TIMED_OUT, _("Timed out waiting for this node to regain "
                                                                       "quorum. Check “cluster quorum show” and "
                                                                       "“journalctl -u clusterd”, then try again"));
    }
}

/* A survivor has quorum a moment before its database accepts changes. */
static gboolean
has_coordinator (CsEngine *self)
{
  const CsMembership *membership = self->presence->membership;

  return membership->leads || (membership->leader != NULL && !g_str_equal (membership->leader, cs_model_get_local_node_id (self->model)));
}

void
cs_survivor_look (CsEngine *self)
{
  CsNode *lost = cs_pair_get_lost (self);

  if (lost == NULL && self->presence->membership->has_quorum && has_coordinator (self))
    {
      gboolean has_survived = self->survivor->asked_us != 0;

      self->survivor->asked_us = self->survivor->tries = 0;
      if (has_survived)
        cs_engine_send_record (self); /* the events of the fencing precede the decisions that follow from it */
    }
  else if (lost != NULL && cs_pair_has_left (self, lost) && cs_pair_is_synced (self) && self->is_started && !self->shutdown->is_begun)
    cs_survivor_go_on (self, "left in order");
  if (self->survivor->request != NULL)
    look_at_request (self, lost != NULL);
}

/* See cs_engine_went_on(). */
void
cs_survivor_went_on (CsEngine      *self,
                     const GError  *error)
{
  g_autoptr(CsRequest) request = NULL;

  if (error == NULL || self->survivor->request == NULL)
    return;
  request = take_request (self->survivor);
  cs_request_return_error (request, error);
}
