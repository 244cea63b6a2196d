/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-harmless.h"
#include "cs-lease.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-protection.h"
#include "cs-safety.h"
#include "cs-unfenced.h"

/* When a group may start without proof that an absent node has stopped it: because the group is safe, or because the
 * administrator has waived fencing. */

/* A stale copy is expected for this long. No lease with the built-in timeouts is longer. */
#define OVERLAP_US (3 * G_TIME_SPAN_MINUTE)
/* For a monitor to wake up and to signal its processes. The clocks may also differ by 1%. */
#define FREEZE_MARGIN_US (500 * G_TIME_SPAN_MILLISECOND)

/* The configuration may have changed since @node was last in contact. */
static gboolean
may_keep_running (CsEngine *self, CsGroup *group, CsNode *node)
{
  return !cs_lease_is_stop_promised (node, group) && !cs_harmless_is_group (self->model, group);
}

/* Whether a majority takes the safe @group from the lost @node, if no proof arrives. */
gboolean
cs_unfenced_is_enough (CsEngine *self, CsGroup *group, CsNode *node)
{
  return cs_safety_is_safe (self->model, group)
         && (!cs_safety_has_left_running (node) || cs_harmless_needs_no_quorum (self->model, group))
         && !may_keep_running (self, group, node) && cs_safety_get_freeze_ms (self->model, group, node) != G_MAXUINT;
}

/* Returns the steady time at which @node has frozen the servers that @group waits for. Its deadlines count from the
 * start of a lease, as its watchdog's does; see cs-self-fencing-wait.c. */
static gint64
get_frozen_us (CsEngine *self, CsGroup *group, const CsNode *node)
{
  const CsMembership *membership = self->presence->membership;
  gint64 freeze_us = cs_safety_get_freeze_ms (self->model, group, node) * G_TIME_SPAN_MILLISECOND, heard_us;

  if (freeze_us == 0)
    return 0;
  if (membership->leads_since_us == 0 || !cs_membership_is_silent (membership, node->id, &heard_us))
    return G_MAXINT64;
  return MAX (heard_us, membership->leads_since_us) + freeze_us + freeze_us / 100 + FREEZE_MARGIN_US;
}

/* Whether @group needs no proof, but waits until @node has frozen a primary. */
gboolean
cs_unfenced_awaits_freeze (CsEngine *self, CsGroup *group, CsNode *node)
{
  return cs_unfenced_is_enough (self, group, node) && cs_safety_get_freeze_ms (self->model, group, node) != 0;
}

/* Like cs_unfenced_is_enough(), for a group with AllowUnfencedTakeover, after the delay. */
gboolean
cs_unfenced_is_waived (CsEngine *self, CsGroup *group, CsNode *node)
{
  return cs_safety_is_waived (self->model, group) && !may_keep_running (self, group, node);
}

static gint64
get_waived_us (CsEngine *self, const CsNode *node, gint64 since_us)
{
  const CsMembership *membership = self->presence->membership;
  gint64 delay_us = cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_UNFENCED_TAKEOVER_DELAY)
                    * G_TIME_SPAN_MILLISECOND;

  /* If only the service or only Corosync is gone, the resources need time to stop. */
  if (cs_membership_has_machine (membership, node->id) || cs_membership_has_left_ring (membership, node->id))
    delay_us = MAX (delay_us, 2 * CS_PRESENCE_AWAY_US);
  if (delay_us != 0) /* the owner's lease is longer by as much */
    delay_us += membership->device_wait_ms * G_TIME_SPAN_MILLISECOND;
  return since_us + delay_us;
}

/* Returns the steady time from which @group may be taken from the lost @node without proof, or G_MAXINT64. */
gint64
cs_unfenced_get_takeover_us (CsEngine *self, CsGroup *group, CsNode *node)
{
  const gint64 *since_us = g_hash_table_lookup (self->presence->absent_since, node->id);
  gint64 from_us = G_MAXINT64;

  if (since_us == NULL)
    return G_MAXINT64;
  if (cs_unfenced_is_enough (self, group, node))
    from_us = MAX (MAX (*since_us, cs_fencing_get_return (self, node->id)), get_frozen_us (self, group, node));
  if (cs_unfenced_is_waived (self, group, node))
    from_us = MIN (from_us, get_waived_us (self, node, *since_us));
  return from_us;
}

/* Whether @group starts without asking the absent @node for a stray copy. */
gboolean
cs_unfenced_excuses (CsEngine *self, CsGroup *group, const CsNode *node)
{
  const gint64 *since_us = g_hash_table_lookup (self->presence->absent_since, node->id);
  guint delay_ms = cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_UNFENCED_TAKEOVER_DELAY);

  if (since_us == NULL)
    return FALSE;
  if (cs_safety_is_waived (self->model, group) && self->now.steady_us >= *since_us + delay_ms * G_TIME_SPAN_MILLISECOND)
    return TRUE;
  /* A service that is restarting, and a machine that boots with the whole cluster, will answer soon. */
  return cs_safety_is_safe (self->model, group) && !cs_presence_is_away (self, node->id)
         && cs_presence_get_awaited (self, node->id) <= self->now.steady_us;
}

/* Whether this node has lost a majority of the machines, which then takes the safe @group before the lease ends here.
 */
gboolean
cs_unfenced_may_be_replaced (CsEngine *self, CsGroup *group)
{
  const CsMembership *membership = self->presence->membership;
  CsNode *here = cs_presence_get_local_node (self);

  return !membership->has_quorum && here != NULL && cs_presence_get_margin (self) < 0
         && cs_safety_is_safe (self->model, group);
}

/* Whether a node that was lost a moment ago, and was not fenced, may still run the safe group of @resource. Any
 * absent node may run a group that needs no lease. */
gboolean
cs_unfenced_may_overlap (CsEngine *self, CsResource *resource)
{
  CsGroup *group = resource->group;
  GHashTableIter iter;
  gpointer id, since_us;

  g_hash_table_iter_init (&iter, self->presence->absent_since);
  while (g_hash_table_iter_next (&iter, &id, &since_us))
    {
      const CsNode *node = cs_model_get_node (self->model, id);

      if (node != NULL && cs_safety_has_left_running (node) && cs_lease_is_irrelevant (self, group))
        continue; /* without its service, it would never give way */
      if (node != NULL && cs_lease_is_irrelevant (self, group) && cs_probe_was_ever_started (resource))
        return TRUE;
      if (node != NULL && self->now.steady_us < *(gint64 *) since_us + OVERLAP_US
          && cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) != 0
          && *cs_properties_get_string (&node->properties, CS_NODE_STOPPED_BY) == '\0')
        return cs_safety_is_safe (self->model, group);
    }
  return FALSE;
}
