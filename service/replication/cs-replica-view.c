/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-replica-fork.h"
#include "cs-replica-private.h"

/* Who is there, and where everybody stands. */

static GVariant *
hash_to_variant (const guint8 *hash)
{
  return g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, hash, CS_ENTRY_HASH_SIZE, 1);
}

/*
 * cs_replica_send_state:
 * @flags: %CS_STATE_ASKS, or 0
 *
 * Tells all where this node stands.
 */
void
cs_replica_send_state (CsReplica *self,
                       guint32    flags)
{
  CsLog *log = &self->log;
  CsEntry *committed = cs_log_lookup (log, self->commit);
  const guint8 *commit_hash = committed != NULL ? committed->hash : log->base_hash; /* below the base nothing is committed last */

  flags |= self->is_full || self->is_installing ? 0 : CS_STATE_STORAGE;
  flags |= self->cannot_lead ? 0 : CS_STATE_LEADS;
  self->stated_at = self->now.monotonic_us;
  cs_replica_send (self, CS_MESSAGE_STATE, 0, self->leader_epoch,
                   g_variant_new ("(utttt@ayt@aytstsu)", self->view != NULL ? self->view->ring_node : 0,
                                  self->view != NULL ? self->view->ring_sequence : 0, self->promised, cs_log_get_last_epoch (log),
                                  cs_log_get_last_index (log), hash_to_variant (cs_log_get_last_hash (log)), self->commit,
                                  hash_to_variant (commit_hash), self->config_index, self->database, self->generation, self->lineage,
                                  flags));
}

/* Whether it is known where a node stands that is there. */
gboolean
cs_replica_knows_state (CsReplica *self,
                        CsPeer    *peer)
{
  return peer->is_present && peer->has_state && self->view != NULL && peer->ring_node == self->view->ring_node
         && peer->ring_sequence == self->view->ring_sequence;
}

/*
 * What somebody knows to be committed is so everywhere. One that was not told before it stopped may need to know: that a change of the
 * voters is done, after which those who were removed can no longer help it.
 */
static void
note_commit (CsReplica *self,
             CsPeer    *peer,
             GVariant  *bytes)
{
  CsEntry *entry = cs_log_lookup (&self->log, peer->commit);
  gsize length;
  const guint8 *hash = g_variant_get_fixed_array (bytes, &length, 1);

  if (entry != NULL && length == CS_ENTRY_HASH_SIZE && memcmp (entry->hash, hash, length) == 0 && peer->generation == self->generation
      && g_str_equal (peer->lineage, self->lineage))
    cs_replica_commit_to (self, peer->commit);
}

static void
note_state (CsReplica       *self,
            CsPeer          *peer,
            const CsMessage *message)
{
  g_autoptr(GVariant) hash = NULL;
  const char *database, *lineage;

  g_variant_get (message->payload, "(uttttayt@ayt&st&su)", &peer->ring_node, &peer->ring_sequence, &peer->promised, &peer->last_epoch,
                 &peer->last_index, NULL, &peer->commit, &hash, NULL, &database, &peer->generation, &lineage, &peer->flags);
  g_free (peer->lineage);
  peer->lineage = g_strdup (lineage);
  cs_peer_set_database (peer, database);
  peer->has_state = TRUE;
  /* A machine that was reverted with its memory has lost entries without a restart. */
  if (peer->last_index < peer->match)
    peer->match = 0;
  note_commit (self, peer, hash);
  cs_replica_fork_compare (self, peer, hash);
}

void
cs_replica_hear_state (CsReplica       *self,
                       CsPeer          *peer,
                       const CsMessage *message)
{
  note_state (self, peer, message);
  self->seen_epoch = MAX (self->seen_epoch, peer->promised);
  if ((peer->flags & CS_STATE_ASKS) != 0 && self->now.monotonic_us >= self->stated_at + self->timing.state_us / 5)
    cs_replica_send_state (self, 0);
  if (!peer->has_state || cs_replica_fork_doubts (self, peer) || cs_replica_outlive (self, peer))
    return;
  if (self->role == CS_ROLE_SYNC)
    cs_replica_judge (self, FALSE);
  else if (self->role == CS_ROLE_FOLLOWER && self->leader == peer->node && message->epoch != self->leader_epoch
           && peer->promised >= self->leader_epoch)
    cs_replica_sync (self, CS_REASON_VIEW, FALSE); /* it leads no more, by its own word */
  else if (self->role == CS_ROLE_LEADER && peer->is_present)
    {
      if (peer->promised > self->promised)
        cs_replica_transfer (self);
      else
        cs_replica_feed (self, peer);
    }
}

static void
note_view (CsReplica    *self,
           const CsView *view)
{
  gboolean is_in = cs_view_contains (view, self->node);

  for (guint i = 0; is_in && i < view->nodes->len; i++)
    if (g_array_index (view->nodes, guint32, i) != self->node)
      cs_replica_ensure_peer (self, g_array_index (view->nodes, guint32, i));
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];
      gboolean was_present = peer->is_present;

      peer->is_present = is_in && cs_view_contains (view, peer->node);
      if (peer->is_present)
        continue;
      if (was_present)
        peer->left_at = self->now.monotonic_us;
      peer->has_state = FALSE;
      peer->next = peer->heartbeat = peer->suspect_epoch = 0;
    }
  g_clear_pointer (&self->view, cs_view_free);
  self->view = cs_view_copy (view);
}

static gboolean
follows_somebody_there (CsReplica *self)
{
  CsPeer *leader = self->leader != 0 ? cs_replica_get_peer (self, self->leader) : NULL;

  return self->role == CS_ROLE_FOLLOWER && leader != NULL && leader->is_present && cs_replica_has_contact (self);
}

/**
 * cs_replica_view:
 * @self: a replica
 * @now: the time
 * @view: which nodes are together now
 * @answers: (element-type CsReplicaAnswer): answers are appended
 *
 * The network says who is there. A leader that still has a majority goes on; those who have none look for one.
 */
void
cs_replica_view (CsReplica           *self,
                 const CsReplicaTime *now,
                 const CsView        *view,
                 GQueue              *answers)
{
  gboolean follows;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL)
    return;
  note_view (self, view);
  if (view->was_evicted)
    {
      self->is_evicted = TRUE;
      self->evicted_at = now->monotonic_us;
    }
  follows = follows_somebody_there (self);
  if (self->role == CS_ROLE_LEADER)
    {
      cs_replica_send_state (self, CS_STATE_ASKS);
      if (cs_replica_has_company (self))
        cs_replica_heartbeat (self);
      if (cs_replica_offers_witness (self))
        self->witness.due_at = 0;
      self->window[0] = self->window[1] = self->window[2] = self->window[3] = 0;
    }
  else if (follows)
    cs_replica_send_state (self, CS_STATE_ASKS);
  else if (cs_replica_is_handing_over (self) && !cs_replica_has_company (self))
    return; /* the other node's departure was noticed late, and a new candidacy would make no offer */
  else if (self->role != CS_ROLE_CANDIDATE || !cs_replica_is_alone (self))
    cs_replica_sync (self, CS_REASON_VIEW, TRUE);
}
