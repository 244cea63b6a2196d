/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fencing.h"
#include "cs-quorum.h"

/* Who votes, and what is left of the majority when nodes fail. What counts is whose disks the log needs, not what the network counts. */

static gboolean
votes (CsNode *node)
{
  return cs_properties_get_uint (&node->properties, CS_NODE_VOTES) > 0;
}

/* (transfer container) (element-type CsNode): as the log says or, when that is not known, as it is configured */
GPtrArray *
cs_quorum_list_voters (CsEngine *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  GPtrArray *known = self->standing.membership != NULL ? self->standing.membership->voters : NULL, *voters = g_ptr_array_new ();

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (known != NULL && known->len > 0 ? g_ptr_array_find_with_equal_func (known, node->id, g_str_equal, NULL) : votes (node))
        g_ptr_array_add (voters, node);
    }
  return voters;
}

/* The witness, which the log counts while it needs it. */
static gboolean
witness_votes (CsEngine *self)
{
  CsMembership *membership = self->standing.membership;

  return membership != NULL && g_ptr_array_find_with_equal_func (membership->voters, CS_MEMBERSHIP_WITNESS, g_str_equal, NULL);
}

/* @down: (nullable): set of ids of nodes that are thought of as gone, beside those that are. @count: (out) */
CsQuorumOutlook
cs_quorum_judge (CsEngine      *self,
                 GHashTable    *down,
                 CsQuorumCount *count)
{
  g_autoptr(GPtrArray) voters = cs_quorum_list_voters (self);
  CsNode *missing = NULL;
  gboolean may_fence = TRUE;

  *count = (CsQuorumCount) { .all = voters->len };
  if (witness_votes (self))
    {
      count->all++;
      count->left += self->standing.membership->has_witness ? 1 : 0;
    }
  count->needed = count->all / 2 + 1;
  for (guint i = 0; i < voters->len; i++)
    {
      CsNode *node = voters->pdata[i];
      CsMember *member = self->standing.membership != NULL ? cs_membership_find (self->standing.membership, node->id) : NULL;

      if (!node->is_up || (down != NULL && g_hash_table_contains (down, node->id)))
        missing = node;
      else if (member == NULL || !member->is_full)
        {
          count->left++;
          may_fence &= member == NULL || !member->has_device || member->has_device_vote;
        }
    }
  if (count->left >= count->needed)
    return CS_QUORUM_HOLDS;
  return count->all == 2 && count->left == 1 && missing != NULL && may_fence && cs_fencing_has_levels (self, missing) ? CS_QUORUM_NEEDS_FENCING : CS_QUORUM_IS_LOST;
}

/* Whether those that are there have the majority when that node votes no more, and so many others fail. */
gboolean
cs_quorum_keeps_without (CsEngine *self,
                         CsNode   *gone,
                         guint     failures)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint all = 0, here = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsMember *member = self->standing.membership != NULL ? cs_membership_find (self->standing.membership, node->id) : NULL;

      if (node == gone || !votes (node))
        continue;
      all++;
      here += node->is_up && (member == NULL || !member->is_full) ? 1 : 0;
    }
  if (all > 0 && all % 2 == 0 && self->standing.membership != NULL && self->standing.membership->has_witness)
    {
      all++;
      here++;
    }
  return here > all / 2 + failures;
}

/**
 * cs_engine_survives_next:
 * @self: an engine
 *
 * Returns: whether the cluster goes on by itself whichever one voter fails next
 */
gboolean
cs_engine_survives_next (CsEngine *self)
{
  g_autoptr(GPtrArray) voters = cs_quorum_list_voters (self);
  CsQuorumCount count;

  if (cs_quorum_judge (self, NULL, &count) != CS_QUORUM_HOLDS || (witness_votes (self) && self->standing.membership->has_witness && count.left == count.needed))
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
