/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-engine.h"
#include "cs-failback.h"
#include "cs-fencing.h"
#include "cs-freeze.h"
#include "cs-gossip.h"
#include "cs-harmless.h"
#include "cs-hearing.h"
#include "cs-holder-check.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-maintenance-state.h"
#include "cs-problem-watch.h"
#include "cs-quorum.h"
#include "cs-reach-observer.h"
#include "cs-regroup.h"
#include "cs-retry.h"
#include "cs-review-gossip.h"
#include "cs-review-schedule.h"
#include "cs-reviews.h"
#include "cs-room-keeper.h"
#include "cs-run.h"
#include "cs-sbd-check.h"
#include "cs-self-fencing.h"
#include "cs-shutdown-state.h"
#include "cs-shutdown.h"
#include "cs-step-check.h"
#include "cs-survivor.h"
#include "cs-unfenced.h"
#include "cs-watch.h"

/* Entry points for membership, leases and fencing. Each one notes the time and passes the event to its topic. */

/* Sets how far the local time is ahead of UTC, for failback windows. */
void
cs_engine_set_utc_offset (CsEngine *self, int seconds)
{
  self->failback->utc_offset_s = seconds;
}

/* The size of this machine. It is the node's capacity unless one is configured. */
void
cs_engine_set_size (CsEngine *self, guint64 memory_mib, guint n_cpus)
{
  self->room->memory_mib = memory_mib;
  self->room->n_cpus = n_cpus;
  self->room->is_due = TRUE;
}

/* A network interface has changed, so the instances of a clone may have to use other addresses for each other. */
void
cs_engine_note_links (CsEngine *self)
{
  const GPtrArray *clones = cs_model_get_clones (self->model);

  for (guint i = 0; i < clones->len; i++)
    cs_engine_mark_group (self, clones->pdata[i]);
}

/* A node has joined and knows nothing yet, so the next gossip is complete. */
void
cs_engine_greet (CsEngine *self, const CsClock *now)
{
  self->now = *now;
  self->gossip->sends_all = TRUE;
}

/* Takes everything offline cleanly, and keeps the desired states for the next start. The node first moves
 * its groups to other nodes where it can. CS_ACTION_EXIT follows when everything is offline. */
void
cs_engine_shut_down (CsEngine *self, gboolean with_machine, const CsClock *now)
{
  self->now = *now;
  self->shutdown->with_machine |= with_machine;
  cs_shutdown_begin (self,
                     with_machine ? _ ("the machine is shutting down")
                                  : _ ("the cluster service is being stopped with its resources"),
                     FALSE);
}

/* Whether this node is taking everything offline, so that no group may be sent to it. */
gboolean
cs_engine_is_shutting_down (CsEngine *self)
{
  return self->shutdown->is_begun;
}

/* The service is about to exit and leave its resources running. Withdraws the promises to fence and freeze. */
void
cs_engine_withdraw (CsEngine *self, const CsClock *now)
{
  self->now = *now;
  cs_self_fencing_withdraw (self);
  cs_freeze_withdraw (self);
}

/* Whether the resources may outlive the lease without this service: OnLeaseLost or maintenance mode keeps them, or the
 * service exits cleanly and no other node takes them over without proof. */
gboolean
cs_engine_leaves_running (CsEngine *self)
{
  const char *policy = cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY);

  return !cs_self_fencing_is_counted_on (self)
         && (cs_lease_always_keeps (self) || cs_maintenance_outlives_lease (self)
             || (self->watch->is_withdrawn && !g_str_equal (policy, "none")));
}

/* Whether the lease has ended with OnLeaseLost=auto, and all that had to stop has stopped. The rest may then outlive
 * this service too. */
gboolean
cs_engine_is_past_lease (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = NULL;

  if (!self->lease->is_over || !self->is_settled || !cs_lease_is_selective (self))
    return FALSE;
  groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  for (guint i = 0; i < groups->len; i++)
    if (cs_activity_of_group (groups->pdata[i]) != CS_ACTIVITY_NONE && !cs_lease_keeps (self, groups->pdata[i]))
      return FALSE;
  return TRUE;
}

/* Takes the @status of a CS_ACTION_GOSSIP on the node with the id @node. Malformed gossip is ignored. */
void
cs_engine_hear (CsEngine *self, const char *node, GVariant *status, const CsClock *now)
{
  self->now = *now;
  if (cs_review_gossip_hear (self, node, status))
    cs_problem_watch_note_group (self, NULL); /* an answer about the node itself marks no group */
  cs_hearing_receive (self, node, status);
}

/* Takes the result of the CS_ACTION_FENCE order @id, which any node may have given. @device succeeded or failed, and
 * said @message. @failed is as in CsFencesDone. All nodes get results, because the coordinator may have changed since
 * the order. */
void
cs_engine_fence_result (CsEngine *self,
                        const char *id,
                        gboolean ok,
                        const char *device,
                        const char *const *failed,
                        const char *message,
                        const CsClock *now)
{
  self->now = *now;
  if (!cs_sbd_check_take_result (self, id, ok, message))
    cs_step_check_note_fence_answer (self, id, ok, device, message);
  cs_fencing_take_result (self, id, ok, device, failed, message);
}

/* Takes the @output (a{sv}) of a CS_ACTION_OBSERVE, or NULL if the observation could not be made. */
void
cs_engine_observed (CsEngine *self, guint64 ticket, GVariant *output, const CsClock *now)
{
  self->now = *now;
  if (!cs_holder_check_take (self, ticket, output))
    cs_observer_take (self, ticket, output);
}

/* This machine has gained a link, an address or a disk. Failed resources are retried early, and the other nodes are
 * told if a group waits for a node. If a resource could have caused the change (@may_be_own), it is ignored while a
 * resource starts or stops here; otherwise one retry would trigger the next. */
void
cs_engine_machine_changed (CsEngine *self, gboolean may_be_own, const CsClock *now)
{
  self->now = *now;
  cs_retry_note_machine_change (self, may_be_own);
  self->reviews->machine_changed_us = now->wall_us;
  cs_review_schedule_all (self);
}

/* Describes this machine's watchdog: `hardware`, `weak`, `virtual`, `busy` or `none`. @timeout_ms runs from the last
 * keepalive to the reset; 0 means no reset. Call this before cs_engine_start() and on every change. */
void
cs_engine_set_watchdog (CsEngine *self, const char *watchdog, guint timeout_ms, const CsClock *now)
{
  self->now = *now;
  cs_self_fencing_set_watchdog (self, watchdog, timeout_ms);
}

/* Returns the steady time until which the watchdog may be fed: G_MAXINT64 for no limit, 0 for no change. Call this
 * after cs_engine_take_actions(), and apply it before any of the actions. */
gint64
cs_engine_get_deadline (CsEngine *self)
{
  return cs_self_fencing_get_deadline (self);
}

/* Returns the steady time at which this node's lease ends, or G_MAXINT64 if it needs none. With OnLeaseLost=auto,
 * that includes a node that has already stopped what needs one. */
gint64
cs_engine_get_lease_end (CsEngine *self)
{
  return self->lease->is_over && cs_lease_is_selective (self) ? G_MAXINT64 : self->lease->until_us;
}

/* Whether the resource types must be known before the engine is settled, because only harmless groups may keep running.
 */
gboolean
cs_engine_needs_traits (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    if (((CsGroup *) groups->pdata[i])->stand_in != NULL
        || (self->lease->is_over && cs_harmless_is_opted_in (self->model, groups->pdata[i])))
      return TRUE;
  return self->lease->is_over && cs_lease_is_selective (self);
}

/* Whether other nodes may be running @group in place of this node. Nothing replaces a harmless instance. */
gboolean
cs_engine_may_be_replaced (CsEngine *self, CsGroup *group)
{
  if (cs_lease_is_irrelevant (self, group))
    return group->clone == NULL && !cs_group_is_clone (group)
           && (cs_unfenced_may_be_replaced (self, group) || (self->lease->is_over && !cs_lease_runs_on (self)));
  return cs_unfenced_may_be_replaced (self, group);
}

/* Whether other nodes may take over this node's groups once it has been silent for long enough. If so, its resources
 * must not outlive its lease. */
gboolean
cs_engine_is_counted_on (CsEngine *self)
{
  return cs_self_fencing_is_counted_on (self);
}

/* The service is exiting and leaves its resources running. Returns the transaction to commit first, or NULL if none is
 * needed. Without it the others would fence this node, and the other of two voters would wait for its vote. */
CsTransaction *
cs_engine_take_leave (CsEngine *self, const CsClock *now)
{
  self->now = *now;
  return cs_shutdown_take_leave (self);
}

/* Whether the cluster survives the failure of any one voter without an operator. */
gboolean
cs_engine_survives_next (CsEngine *self)
{
  return cs_quorum_survives_next (self);
}

/* Takes the result of CS_ACTION_SURVIVE or CS_ACTION_FORCE. That this node now leads arrives with the membership. */
void
cs_engine_went_on (CsEngine *self, const GError *error, const CsClock *now)
{
  self->now = *now;
  cs_survivor_went_on (self, error);
}

/* A node has joined or left, the leader has changed, or quorum was lost or regained. @membership is copied. Call this
 * once before cs_engine_start(). This node runs only what it owns, and only when it is admitted and holds a lease. */
void
cs_engine_set_membership (CsEngine *self, const CsMembership *membership, const CsClock *now)
{
  self->now = *now;
  cs_regroup_set_membership (self, membership);
}

/* Sets the lease, in steady time. Every later leader was elected after @from_us; 0 means that the lease is inherited
 * from the previous service. @until_us is G_MAXINT64 if no lease is needed. @may_start says that this node has applied
 * everything the lease was granted for and has stayed a member since. When the lease ends, all resources are terminated
 * at once, unless OnLeaseLost keeps them. A plain renewal is cheap. */
void
cs_engine_set_lease (CsEngine *self, gint64 from_us, gint64 until_us, gboolean may_start, const CsClock *now)
{
  cs_lease_set (self, from_us, until_us, may_start, now);
}

/* Whether another voter's groups have a higher total priority than this node's. Failed groups do not count. */
gboolean
cs_engine_serves_less (CsEngine *self)
{
  return cs_survivor_serves_less (self);
}
