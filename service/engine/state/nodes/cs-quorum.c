/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-fencing-order.h"
#include "cs-presence.h"
#include "cs-quorum.h"

/* Who votes, and what is left of the majority when nodes fail. What counts is whose disks the log needs, not what the network counts. */

static guint
get_configured (CsNode *node)
{
  return cs_properties_get_uint (&node->properties, CS_NODE_VOTES);
}

/* As the log says or, when that is not known, as it is configured. */
guint
cs_quorum_get_votes (CsEngine *self,
                     CsNode   *node)
{
  CsMembership *membership = self->presence->membership;

  return membership->voters->len > 0 ? cs_membership_get_votes (membership, node->id) : get_configured (node);
}

/* (transfer container) (element-type CsNode) */
GPtrArray *
cs_quorum_list_voters (CsEngine *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  GPtrArray *voters = g_ptr_array_new ();

  for (guint i = 0; i < nodes->len; i++)
    if (cs_quorum_get_votes (self, nodes->pdata[i]) > 0)
      g_ptr_array_add (voters, nodes->pdata[i]);
  return voters;
}

/* The witness, which the log counts while it needs it. */
static gboolean
witness_votes (CsEngine *self)
{
  CsMembership *membership = self->presence->membership;

  return g_ptr_array_find_with_equal_func (membership->voters, CS_MEMBERSHIP_WITNESS, g_str_equal, NULL);
}

/* @down: (nullable): set of ids of nodes that are thought of as gone, beside those that are. @count: (out) */
CsQuorumOutlook
cs_quorum_judge (CsEngine      *self,
                 GHashTable    *down,
                 CsQuorumCount *count)
{
  g_autoptr(GPtrArray) voters = cs_quorum_list_voters (self);
  CsNode *missing = NULL;
  gboolean may_fence = TRUE, reaches_witness = TRUE;

  *count = (CsQuorumCount) { 0 };
  for (guint i = 0; i < voters->len; i++)
    {
      CsNode *node = voters->pdata[i];
      CsMember *member = cs_membership_find (self->presence->membership, node->id);
      guint votes = cs_quorum_get_votes (self, node);

      count->all += votes;
      if (!node->is_up || (down != NULL && g_hash_table_contains (down, node->id)))
        missing = node;
      else if (member == NULL || !member->is_full)
        {
          count->left += votes;
          may_fence &= member == NULL || !member->has_device || member->has_device_vote;
          reaches_witness &= member == NULL || !member->lacks_witness;
        }
    }
  if (witness_votes (self))
    {
      gboolean is_gone = down != NULL && g_hash_table_contains (down, cs_model_get_local_node_id (self->model));

      count->all++;
      count->left += reaches_witness && (is_gone || self->presence->membership->has_witness);
    }
  count->needed = count->all / 2 + 1;
  if (count->left >= count->needed)
    return CS_QUORUM_HOLDS;
  if (voters->len != 2 || 2 * count->left != count->all)
    return CS_QUORUM_IS_LOST;
  return missing != NULL && may_fence && cs_fencing_has_levels (self, missing) ? CS_QUORUM_NEEDS_FENCING : CS_QUORUM_IS_LOST;
}

/* The votes are those of @then (nullable), or the present ones; @changed (nullable) gets @new_votes. */
static gboolean
keeps_majority (CsEngine *self,
                CsModel  *then,
                CsNode   *changed,
                guint     new_votes,
                gboolean  one_fails)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint all = 0, here = 0, most = 0;
  gboolean lacks_witness = FALSE;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsMember *member = cs_membership_find (self->presence->membership, node->id);
      CsNode *later = then != NULL ? cs_model_get_node (then, node->id) : NULL;
      guint votes = node == changed ? new_votes : get_configured (later != NULL ? later : node);

      if (node != changed && votes == get_configured (node) && !node->is_up && cs_quorum_get_votes (self, node) == 0)
        continue; /* as after ForceQuorum: it votes again only when it is back */
      all += votes;
      if (!node->is_up || (member != NULL && member->is_full))
        continue;
      here += votes;
      lacks_witness |= votes > 0 && member != NULL && member->lacks_witness;
      most = MAX (most, votes);
    }
  if (all > 0 && all % 2 == 0 && self->presence->membership->has_witness)
    {
      all++;
      here += !(one_fails && lacks_witness);
    }
  return here > all / 2 + (one_fails ? most : 0);
}

/* Whether those that are there have the majority when that node has so many votes; @one_fails: also without the heaviest of them. */
gboolean
cs_quorum_keeps_with (CsEngine *self,
                      CsNode   *changed,
                      guint     new_votes,
                      gboolean  one_fails)
{
  return keeps_majority (self, NULL, changed, new_votes, one_fails);
}

/* Whether the nodes that are up would have a majority with the votes of the configuration @then. */
gboolean
cs_quorum_keeps_in (CsEngine *self,
                    CsModel  *then)
{
  return keeps_majority (self, then, NULL, 0, FALSE);
}

/*
 * The node that is configured to have more votes than all other voters together, or NULL. @changed: (nullable): is thought to have @new_votes;
 * NULL: they are those of a node that is yet to be added
 */
CsNode *
cs_quorum_find_outweighing (CsEngine *self,
                            CsNode   *changed,
                            guint     new_votes)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsNode *heaviest = NULL;
  guint all = changed == NULL ? new_votes : 0, most = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      guint votes = nodes->pdata[i] == changed ? new_votes : get_configured (nodes->pdata[i]);

      all += votes;
      heaviest = votes > most ? nodes->pdata[i] : heaviest;
      most = MAX (most, votes);
    }
  return most > all / 2 && most < all ? heaviest : NULL;
}

/* (transfer full): for people: what that costs */
char *
cs_quorum_describe_outweighing (const char *name)
{
  return g_strdup_printf (_("“%s” has a majority of the votes by itself, so committed changes may exist only on its "
                            "disk and the cluster loses quorum without it"), name);
}

/* Whether Corosync has a quorum device, other than the witness, on a node that is there. */
gboolean
cs_quorum_has_device (CsEngine *self)
{
  for (guint i = 0; i < self->presence->membership->members->len; i++)
    if (((CsMember *) self->presence->membership->members->pdata[i])->has_device)
      return TRUE;
  return FALSE;
}

/* Whether a node of this cluster can have so many votes. The algorithms of a quorum device count nodes: corosync-qdevice(8). */
gboolean
cs_quorum_check_votes (CsEngine  *self,
                       guint      votes,
                       GError   **error)
{
  if (votes > CS_MEMBERSHIP_VOTES_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The number of votes must be between 0 and %u, "
                                                                         "not %u"), CS_MEMBERSHIP_VOTES_MAX, votes);
  else if (votes > 1 && cs_quorum_has_device (self))
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                         _("The Corosync quorum device supports only one vote per node. Keep one vote, or remove the "
                           "device from corosync.conf"));
  else
    return TRUE;
  return FALSE;
}

/* See cs_engine_survives_next(). */
gboolean
cs_quorum_survives_next (CsEngine *self)
{
  g_autoptr(GPtrArray) voters = cs_quorum_list_voters (self);
  CsQuorumCount count;

  if (cs_quorum_judge (self, NULL, &count) != CS_QUORUM_HOLDS || (witness_votes (self) && self->presence->membership->has_witness && count.left == count.needed))
    return FALSE;
  for (guint i = 0; i < voters->len; i++)
    {
      CsNode *node = voters->pdata[i];
      g_autoptr(GHashTable) down = g_hash_table_new (g_str_hash, g_str_equal);

      g_hash_table_add (down, node->id);
      if (node->is_up && cs_quorum_judge (self, down, &count) == CS_QUORUM_IS_LOST)
        return FALSE;
    }
  return TRUE;
}

/* Whether the other nodes need no witness after a clean shutdown of @node, because it gives up its vote. */
gboolean
cs_quorum_outlasts_departure (CsEngine *self, CsNode *node)
{
  g_autoptr (GPtrArray) voters = cs_quorum_list_voters (self);

  for (guint i = 0; i < voters->len; i++)
    {
      CsNode *voter = voters->pdata[i];
      CsMember *member = cs_membership_find (self->presence->membership, voter->id);

      if (member == NULL || member->is_full || (voter != node && !(cs_node_is_admitted (voter) && voter->is_synced)))
        return FALSE;
    }
  return witness_votes (self) && voters->len > 1;
}
