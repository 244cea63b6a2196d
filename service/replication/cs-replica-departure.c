/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-node.h"
#include "cs-replica-private.h"

/*
 * Dynamic votes: a voter that the log records as down gives up its vote. This is an ordinary change of the voters,
 * which needs a majority of the old and of the new ones, so safety does not depend on the node really being off
 * (docs/decisions/0033-dynamic-votes.md, tests/models/votes.pml).
 */

static GVariant *
lookup (CsTree *tree, guint32 node, const char *name, const GVariantType *type)
{
  g_autofree char *key = g_strdup_printf ("/nodes/%u/%s", node, name);
  GVariant *value = cs_tree_lookup (tree, key, NULL);

  return value != NULL && g_variant_is_of_type (value, type) ? value : NULL;
}

static guint64
read_number (CsTree *tree, guint32 node, const char *name)
{
  GVariant *value = lookup (tree, node, name, G_VARIANT_TYPE_UINT64);

  return value != NULL ? g_variant_get_uint64 (value) : 0;
}

/* Fills in what @tree says about the membership of @wanted->node. */
void
cs_replica_read_departure (CsWanted *wanted, CsTree *tree)
{
  GVariant *value = lookup (tree, wanted->node, "Membership", G_VARIANT_TYPE_STRING);
  const char *membership = value != NULL ? g_variant_get_string (value, NULL) : "";
  gboolean is_down = g_str_equal (membership, CS_MEMBERSHIP_DOWN);

  wanted->is_up = g_str_equal (membership, CS_MEMBERSHIP_UP);
  wanted->is_stopped = is_down || g_str_equal (membership, CS_MEMBERSHIP_FENCED);
  if (is_down && read_number (tree, wanted->node, "LostAt") == 0)
    wanted->left = read_number (tree, wanted->node, "Incarnation");
  wanted->has_released = wanted->left != 0 && read_number (tree, wanted->node, "Ended") == wanted->left;
}

/* Returns NULL unless @node is configured to vote. */
const CsWanted *
cs_replica_get_wanted (CsReplica *self, guint32 node)
{
  for (guint i = 0; self->wanted != NULL && i < self->wanted->len; i++)
    if (g_array_index (self->wanted, CsWanted, i).node == node)
      return &g_array_index (self->wanted, CsWanted, i);
  return NULL;
}

/* Whether @node is down and absent, or its service has released its vote and is about to exit. */
gboolean
cs_replica_has_departed (CsReplica *self, guint32 node)
{
  const CsWanted *wanted = cs_replica_get_wanted (self, node);
  const CsPeer *peer = cs_replica_get_peer (self, node);

  if (wanted == NULL || !wanted->is_stopped)
    return FALSE;
  if (node != self->node && (peer == NULL || !peer->is_present))
    return TRUE;
  return wanted->has_released && wanted->left == (node == self->node ? self->incarnation : peer->incarnation);
}

gboolean
cs_replica_is_any_up (CsReplica *self)
{
  for (guint i = 0; i < self->wanted->len; i++)
    if (g_array_index (self->wanted, CsWanted, i).is_up)
      return TRUE;
  return FALSE;
}

/* Whether this service and all others have left. The witness then vouches for nothing more, so that it can vote for
 * whichever node starts first. */
gboolean
cs_replica_have_all_left (CsReplica *self)
{
  const CsWanted *own = cs_replica_get_wanted (self, self->node);

  return own != NULL && own->left != 0 && own->left == self->incarnation && !cs_replica_is_any_up (self);
}
