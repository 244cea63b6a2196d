/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-pair.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-quorum.h"
#include "cs-runtime.h"
#include "cs-safety.h"
#include "cs-timers.h"

/* What one of two voters knows about the other one. */

#define RESTART_US (3 * G_USEC_PER_SEC) /* a service that only restarts is back by then */

/* Whether the node's last service recorded a clean exit in the log, which both nodes then had on disk. Its next service
 * decides nothing before it has met this node. A service that left its resources running gets time to restart. */
gboolean
cs_pair_has_left (CsEngine *self, CsNode *node)
{
  guint64 ended = cs_properties_get_uint64 (&node->properties, CS_NODE_ENDED),
          known = cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION);
  gint64 *since_us = g_hash_table_lookup (self->presence->absent_since, node->id);

  if (node->last_incarnation == 0 || node->last_incarnation != known)
    return FALSE;
  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_DOWN)
      && cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) == 0)
    return TRUE;
  if (ended != known || since_us == NULL)
    return FALSE;
  if (self->now.steady_us < *since_us + RESTART_US)
    cs_timers_set (self->timers, CS_TIMER_FENCING, node->id, *since_us + RESTART_US);
  return self->now.steady_us >= *since_us + RESTART_US;
}

/* Returns the other of two voters. NULL if there are more than two, if one is a majority alone, or if this node has no
 * vote. */
static CsNode *
get_other (CsEngine *self)
{
  CsMembership *membership = self->presence->membership;
  const char *here = cs_model_get_local_node_id (self->model);

  if (!cs_membership_is_pair (membership)
      || !g_ptr_array_find_with_equal_func (membership->voters, here, g_str_equal, NULL))
    return NULL;
  return cs_model_get_node (self->model,
                            membership->voters->pdata[g_str_equal (membership->voters->pdata[0], here) ? 1 : 0]);
}

/* Returns the other of two voters if it has vanished, or else NULL. */
CsNode *
cs_pair_get_lost (CsEngine *self)
{
  CsNode *node = get_other (self);

  return node != NULL && !node->is_up && (cs_pair_has_left (self, node) || !cs_presence_is_away (self, node->id))
           ? node
           : NULL;
}

gboolean
cs_pair_is_synced (CsEngine *self)
{
  CsMember *here = cs_membership_find (self->presence->membership, cs_model_get_local_node_id (self->model));

  return here != NULL && here->is_synced;
}

/* A node that has restarted since it last met the other one may have an older log, so it never fences. With a Corosync
 * quorum device, only the side that has its vote fences. */
gboolean
cs_pair_may_fence (CsEngine *self, CsNode *lost)
{
  return cs_pair_is_synced (self) && self->presence->membership->has_votes && !cs_pair_has_left (self, lost);
}

/* Whether the configuration calls for other voters than this pair. The other node may already use them. */
static gboolean
may_gain_majority (CsEngine *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (cs_properties_get_uint (&node->properties, CS_NODE_VOTES) != cs_quorum_get_votes (self, node))
        return TRUE;
    }
  return cs_tree_lookup (cs_model_get_tree (self->model), "/witness/Id", NULL) != NULL
         && cs_tree_lookup (cs_model_get_tree (self->model), CS_WITNESS_SUSPENDED_KEY, NULL) == NULL;
}

/* Whether a majority would take a group from this node without proof that it has stopped. */
static gboolean
may_lose_groups_unfenced (CsEngine *self)
{
  return g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY), "none")
         || cs_safety_count_owned (self->model, cs_model_get_local_node_id (self->model), NULL) > 0;
}

/* Whether resources may keep running when the lease ends. The other of two voters decides nothing alone until this node
 * is proven to be off, so time alone never lets it take over, and stopping would only cause an outage. That does not
 * hold if the other one may have a majority with a new voter, and needs no proof. */
gboolean
cs_pair_runs_on (CsEngine *self)
{
  return get_other (self) != NULL && cs_pair_is_synced (self)
         && !(may_gain_majority (self) && may_lose_groups_unfenced (self));
}

/* Whether changes must wait until this node may commit alone. */
gboolean
cs_pair_is_undecided (CsEngine *self)
{
  return self->survivor->asked_us != 0 || cs_pair_get_lost (self) != NULL;
}

/* Describes, for users, what must happen before this node continues. Call it only if cs_pair_get_lost() returns a node.
 */
CsWhy *
cs_pair_why (CsEngine *self)
{
  CsNode *lost = cs_pair_get_lost (self);
  const char *name = cs_node_get_name (lost);
  g_autofree char *hazard = cs_fencing_describe_hazard (self, lost), *id = cs_fencing_make_intent_id (lost);

  if (!cs_pair_is_synced (self))
    return cs_why_new (
      CS_FORMAT (_ ("no quorum without “%s”, which may have newer data because this node restarted"), name),
      CS_FORMAT (_ ("start that node or, if it is permanently lost, run: cluster quorum force %s"),
                 CS_WORD (cs_model_get_name (self->model, CS_OBJECT_NODE, cs_model_get_local_node_id (self->model)))));
  if (cs_pair_has_left (self, lost))
    return cs_why_printf (_ ("“%s” left cleanly, and this node is about to continue alone"), name);
  if (!cs_fencing_has_levels (self, lost) && hazard == NULL && cs_quorum_has_device (self))
    return cs_why_new (
      CS_FORMAT (_ ("no quorum without “%s”, which has no fence device, and a quorum device cannot replace a witness "
                    "(cluster quorum witness server Host=HOST)"),
                 name),
      CS_FORMAT (_ ("if that node is powered off, run: cluster node confirm-down %s"), CS_WORD (name)));
  if (!cs_fencing_has_levels (self, lost))
    return cs_why_new (hazard != NULL ? CS_FORMAT (_ ("no quorum without “%s”, and %s"), name, hazard)
                                      : CS_FORMAT (_ ("no quorum without “%s”, which has no fence device"), name),
                       CS_FORMAT (_ ("if it is powered off, run: cluster node confirm-down %s"), CS_WORD (name)));
  if (!self->presence->membership->has_votes)
    return cs_why_new (
      CS_FORMAT (_ ("no quorum without “%s”, and the quorum device is unreachable or votes for that node"), name),
      CS_FORMAT (_ ("restore the device, or power that node off and run: cluster node confirm-down %s"),
                 CS_WORD (name)));
  if (cs_fencing_is_held (self, lost, id))
    return cs_why_new (
      CS_FORMAT (_ ("no quorum without “%s”, which went down in place of this node during a fence drill"), name),
      CS_FORMAT (_ ("if it is powered off, run: cluster node confirm-down %s"), CS_WORD (name)));
  if (self->survivor->tries > 0)
    return cs_why_printf (_ ("no quorum without “%s”, and fencing attempt %u failed: %s"), name, self->survivor->tries,
                          self->survivor->message);
  if (cs_fencing_get_return (self, lost->id) != 0)
    return cs_why_printf (
      _ (
        "no quorum without “%s”, where Corosync was stopped, and fencing starts unless it rejoins within a few seconds"),
      name);
  return cs_why_printf (_ ("no quorum until “%s” is fenced, which is in progress"), name);
}
