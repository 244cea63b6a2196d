/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"

/* The other nodes, and what a majority of the voters has. */

CsPeer *
cs_replica_get_peer (CsReplica *self,
                     guint32    node)
{
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (peer->node == node)
        return peer;
    }
  return NULL;
}

/* In the order of the nodes, so that nothing depends on who was heard of first. */
CsPeer *
cs_replica_ensure_peer (CsReplica *self,
                        guint32    node)
{
  CsPeer *peer = cs_replica_get_peer (self, node);
  guint i = 0;

  if (peer != NULL)
    return peer;
  while (i < self->peers->len && ((CsPeer *) self->peers->pdata[i])->node < node)
    i++;
  peer = cs_peer_new (node);
  g_ptr_array_insert (self->peers, i, peer);
  return peer;
}

/* Whether there is anybody to talk to. */
gboolean
cs_replica_has_company (CsReplica *self)
{
  for (guint i = 0; i < self->peers->len; i++)
    if (((CsPeer *) self->peers->pdata[i])->is_present)
      return TRUE;
  return FALSE;
}

/*
 * cs_replica_send:
 *
 * Sends @payload to node @to, or to all when it is 0. Nobody is spoken to who is not there.
 */
void
cs_replica_send (CsReplica     *self,
                 CsMessageType  type,
                 guint32        to,
                 guint64        epoch,
                 GVariant      *payload)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (payload);
  CsMessage *message;

  if (!cs_replica_has_company (self))
    return;
  message = cs_message_new (type, self->node, to, owned);
  message->incarnation = self->incarnation;
  message->epoch = epoch;
  message->sequence = ++self->sequence;
  g_ptr_array_add (self->outbox, message);
}

gboolean
cs_replica_is_me (CsReplica     *self,
                  const CsVoter *voter)
{
  return voter->node == self->node && g_str_equal (voter->database, self->database);
}

/* The node that is the voter, with that very database; NULL: it was not heard of, or has another one. */
CsPeer *
cs_replica_get_voter_peer (CsReplica     *self,
                           const CsVoter *voter)
{
  CsPeer *peer = voter->node == CS_WITNESS_NODE ? self->witness.peer : voter->node != self->node ? cs_replica_get_peer (self, voter->node) : NULL;

  return peer != NULL && g_strcmp0 (peer->database, voter->database) == 0 ? peer : NULL;
}

/*
 * cs_replica_get_decided:
 *
 * The lowest of what a majority of each configuration in force has. Without voters, in a new database, it is this node alone that
 * decides if it founds the cluster, else nobody.
 */
guint64
cs_replica_get_decided (CsReplica      *self,
                        CsAcknowledged  acknowledged)
{
  guint64 decided;

  if (self->voters->voters->len == 0)
    {
      CsVoter me = { self->node, self->database, 1 };

      return self->is_founding ? acknowledged (&me, self) : 0;
    }
  decided = cs_voters_get_decided (self->voters, acknowledged, self);
  if (self->voters_before != NULL && self->voters_before->voters->len > 0)
    decided = MIN (decided, cs_voters_get_decided (self->voters_before, acknowledged, self));
  return decided;
}

static guint64
get_me (const CsVoter *voter,
        gpointer       user_data)
{
  return cs_replica_is_me (user_data, voter);
}

/* Whether there are other voters, and this one is a majority without them. */
gboolean
cs_replica_outweighs (CsReplica *self)
{
  return !cs_replica_is_alone (self) && cs_replica_get_decided (self, get_me) > 0;
}

gboolean
cs_replica_is_voter (CsReplica  *self,
                     guint32     node,
                     const char *database)
{
  return cs_voters_contains (self->voters, node, database)
         || (self->voters_before != NULL && cs_voters_contains (self->voters_before, node, database));
}

static guint64
get_present (const CsVoter *voter,
             gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer = cs_replica_get_peer (self, voter->node);

  if (voter->node == CS_WITNESS_NODE)
    return cs_replica_get_voter_peer (self, voter) != NULL && cs_replica_witness_is_there (self);
  if (voter->node == self->node)
    return self->view == NULL || cs_view_contains (self->view, self->node);
  return peer != NULL && peer->is_present;
}

/* Whether those who are there could decide anything. */
gboolean
cs_replica_view_decides (CsReplica *self)
{
  return cs_replica_get_decided (self, get_present) > 0;
}
