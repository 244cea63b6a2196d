/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include "cs-replica-fork.h"
#include "cs-replica-private.h"

/*
 * Going on without a majority: the survivor of two whose other one was fenced, and the operator's word.
 *
 * Both make an epoch whose first entry is a configuration of this node alone. It is decided by this disk, here and on whoever reads it
 * later; the others come back as voters when they have what this one has.
 */

static void
go_on_alone (CsReplica  *self,
             const char *basis)
{
  g_autoptr(CsVoters) voters = cs_voters_new ();

  cs_voters_add (voters, self->node, self->database);
  cs_replica_candidate (self, CS_REASON_TRANSFER);
  cs_replica_append_own (self, CS_ENTRY_CONFIG, g_variant_new ("(@a(us)s)", cs_voters_to_variant (voters), basis));
  self->propose_at = 0;
}

/* Whether this node votes, and no other one is a majority by itself, which could have committed what this one never saw. */
static gboolean
has_a_say (CsReplica *self,
           CsVoters  *voters)
{
  for (guint i = 0; i < voters->voters->len; i++)
    {
      CsVoter *voter = voters->voters->pdata[i];

      if (voter->node != self->node && voter->votes >= cs_voters_get_majority (voters))
        return FALSE;
    }
  return cs_voters_contains (voters, self->node, self->database);
}

static gboolean
votes_everywhere (CsReplica *self)
{
  return has_a_say (self, self->voters)
         && (self->voters_before == NULL || self->voters_before->voters->len == 0 || has_a_say (self, self->voters_before));
}

static gboolean
may_survive (CsReplica *self)
{
  return self->failure == NULL && !self->is_full && !self->is_installing && cs_replica_is_synced (self) && votes_everywhere (self);
}

static gboolean
is_one_of_two (CsReplica *self)
{
  for (guint i = 0; i < self->voters->voters->len; i++)
    {
      CsVoter *voter = self->voters->voters->pdata[i];
      CsPeer *peer = voter->node != self->node ? cs_replica_get_peer (self, voter->node) : NULL;

      if (peer != NULL && peer->is_present)
        return FALSE;
    }
  /* Until the removal of a third voter is committed, the other node may have a majority with it. */
  return self->voters->voters->len == 2 && (self->voters_before == NULL || self->voters_before->voters->len <= 2);
}

/**
 * cs_replica_survive:
 * @self: a replica
 * @now: the time
 * @basis: identity of the fencing that is confirmed, of the other node, begun after that one was lost
 * @token: names the change in its answer
 * @answers: (element-type CsReplicaAnswer): answers are appended
 *
 * One of two voters goes on alone: the other one is known to be off. Never after a restart, until the two have met again: what this
 * one missed meanwhile only the other one has. Never when it was, or is to be, removed, nor when the other one has, or is to have,
 * more votes. Else %CS_ANSWER_NO_QUORUM.
 */
void
cs_replica_survive (CsReplica           *self,
                    const CsReplicaTime *now,
                    const char          *basis,
                    guint64              token,
                    GQueue              *answers)
{
  g_autofree char *text = g_strconcat (CS_REPLICA_BASIS_FENCE, basis, NULL);
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (!may_survive (self) || !is_one_of_two (self))
    {
      cs_replica_answer (answers, token, CS_ANSWER_NO_QUORUM, 0, -1, NULL);
      return;
    }
  go_on_alone (self, text);
  cs_replica_wait_for_last (self, token);
}

/* Whether @peer no longer has the database with which it is listed in @voters. */
static gboolean
has_lost_vote (CsVoters *voters,
               CsPeer   *peer)
{
  CsVoter *voter = voters != NULL ? cs_voters_lookup (voters, peer->node) : NULL;

  return voter != NULL && peer->database != NULL && !g_str_equal (voter->database, peer->database);
}

static gboolean
is_pair_with (CsVoters *voters,
              CsPeer   *peer)
{
  return voters->voters->len == 2 && cs_voters_lookup (voters, peer->node) != NULL;
}

/*
 * cs_replica_outlive:
 *
 * The other of two voters has come back with a new database. Its old one is as certainly gone as if the node had been fenced, and no majority
 * could ever replace it. So this node continues alone, on the conditions of cs_replica_survive(), and makes the peer a voter again later.
 *
 * Returns: whether it does
 */
gboolean
cs_replica_outlive (CsReplica *self,
                    CsPeer    *peer)
{
  gboolean is_ours = peer->last_index == 0 || (peer->generation == self->generation && g_str_equal (peer->lineage, self->lineage));

  if (!cs_replica_knows_state (self, peer) || !is_ours || !may_survive (self) || !is_pair_with (self->voters, peer)
      || (self->voters_before != NULL && !is_pair_with (self->voters_before, peer))
      || !(has_lost_vote (self->voters, peer) || has_lost_vote (self->voters_before, peer)))
    return FALSE;
  go_on_alone (self, CS_REPLICA_BASIS_FENCE "database-lost");
  return TRUE;
}

/**
 * cs_replica_has_lost_vote:
 * @self: a replica
 * @node: this node or another
 *
 * Returns: whether @node is a voter, but is known to have lost the database that it voted with
 */
gboolean
cs_replica_has_lost_vote (CsReplica *self,
                          guint32    node)
{
  CsPeer *peer = cs_replica_get_peer (self, node);

  if (node == self->node)
    return cs_voters_lookup (self->applied_voters, node) != NULL && !cs_voters_contains (self->applied_voters, node, self->database);
  return peer != NULL && has_lost_vote (self->applied_voters, peer);
}

/* The same whenever it is made from the same: nothing here is random. */
static char *
make_lineage (CsReplica *self)
{
  g_autofree char *text = g_strdup_printf ("%s/%" PRIu64 "/%u/%s/%" PRIu64, self->lineage, self->generation, self->node, self->database,
                                           cs_log_get_last_index (&self->log));
  g_autoptr(GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);

  g_checksum_update (checksum, (const guchar *) text, strlen (text));
  g_checksum_update (checksum, cs_log_get_last_hash (&self->log), CS_ENTRY_HASH_SIZE);
  return g_strndup (g_checksum_get_string (checksum), 32);
}

/* Continues alone in a generation above every one that is known here or on the witness. */
void
cs_replica_begin_generation (CsReplica *self)
{
  g_autofree char *basis = NULL;
  char *lineage;

  if (self->lineage_before == NULL)
    {
      self->lineage_before = g_strdup (self->lineage);
      self->generation_before = self->generation;
    }
  self->generation = MAX (self->generation, self->witness.generation) + 1;
  lineage = make_lineage (self);
  g_free (self->lineage);
  self->lineage = lineage;
  self->is_lineage_new = TRUE;
  basis = g_strdup_printf (CS_REPLICA_BASIS_FORCE "%" PRIu64, self->generation);
  go_on_alone (self, basis);
}

/**
 * cs_replica_force:
 * @self: a replica
 * @now: the time
 * @token: names the change in its answer
 * @answers: (element-type CsReplicaAnswer): answers are appended
 *
 * An operator says that this node goes on with what it has, whatever the others have: a new generation begins. Nodes of an older one are
 * overwritten when they return, and what only they had is lost. %CS_ANSWER_BUSY while there is a leader, unless another history competes with it.
 */
void
cs_replica_force (CsReplica           *self,
                  const CsReplicaTime *now,
                  guint64              token,
                  GQueue              *answers)
{
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL || self->is_full || self->is_installing || (cs_replica_has_contact (self) && cs_replica_get_rival (self) == 0))
    {
      cs_replica_answer (answers, token, self->failure != NULL ? CS_ANSWER_IN_DOUBT : self->is_full ? CS_ANSWER_FULL : CS_ANSWER_BUSY,
                         0, -1, NULL);
      return;
    }
  cs_replica_begin_generation (self);
  cs_replica_wait_for_last (self, token);
}
