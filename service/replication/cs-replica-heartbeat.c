/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"

/*
 * Heartbeats, and the lease that comes of them.
 *
 * A lease is dated without comparing clocks: this node answered heartbeat k at t; heartbeat k+1 says that the leader has that answer;
 * heartbeat k+2 of the same leader says that a majority answered k+1. So when k+1 was sent, which was after t, that majority had not
 * promised anything to a later leader: whoever leads later was made so after t, and counts from then.
 *
 * Since all count acknowledgements, an entry may be known to be committed somewhere before the leader knows it. So what must be applied
 * under a lease, and by a read, goes by the last entry of the leader's log.
 *
 * An answer counts only until the next heartbeat. If answers take longer than the interval, the leader therefore waits for them, or no
 * lease would ever be renewed. The argument above does not depend on when heartbeats are sent.
 */

#define LEASE_HEARTBEATS 3

/* A round lasts at most this fraction of the lease: a lease is up to three rounds old, and a leader resigns when two take half a lease. */
#define ROUND_DIVISOR 5
/* A minority is waited for only this fraction longer than the majority, which needs enough of its lease to replace a leader that fails. */
#define MINORITY_DIVISOR 8

static guint64
get_answered (const CsVoter *voter,
              gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer;

  if (cs_replica_is_me (self, voter))
    return self->heartbeat;
  peer = cs_replica_get_voter_peer (self, voter);
  return peer != NULL ? peer->heartbeat : 0;
}

static void
note_round (CsReplica *self,
            guint64    number,
            gboolean   was_listed,
            gboolean   has_majority,
            guint64    last_index)
{
  CsRound *last = &self->rounds[(number + CS_ROUNDS - 1) % CS_ROUNDS];
  CsRound *before = &self->rounds[(number + CS_ROUNDS - 2) % CS_ROUNDS];

  if (number > 1 && was_listed && last->number == number - 1 && last->epoch == self->promised)
    last->is_listed = TRUE;
  if (number > 2 && has_majority && before->number == number - 2 && before->epoch == self->promised && before->is_listed)
    {
      self->lease_from = MAX (self->lease_from, before->answered_at);
      self->lease_until = MAX (self->lease_until, before->answered_at + self->timing.lease_us);
      self->lease_commit = last_index;
      if (before->answered_at >= self->evicted_at)
        self->is_evicted = FALSE;
    }
  self->rounds[number % CS_ROUNDS] = (CsRound) { number, self->promised, self->now.monotonic_us, FALSE };
}

static void
send_heartbeat (CsReplica *self,
                gboolean   has_majority,
                GVariant  *answered)
{
  self->heartbeat_at = self->now.monotonic_us + self->timing.heartbeat_us;
  cs_replica_send (self, CS_MESSAGE_HEARTBEAT, 0, self->promised,
                   g_variant_new ("(tttutb@a(ut)ts)", self->heartbeat, self->commit, cs_log_get_last_index (&self->log),
                                  self->view != NULL ? self->view->ring_node : 0, self->view != NULL ? self->view->ring_sequence : 0, has_majority,
                                  answered, self->generation, self->lineage));
}

/*
 * cs_replica_heartbeat:
 *
 * The leader says that it is there, who answered last, and whether that was a majority.
 */
void
cs_replica_heartbeat (CsReplica *self)
{
  gboolean has_majority = self->heartbeat > 0 && cs_replica_get_decided (self, get_answered) >= self->heartbeat;
  guint64 last = cs_log_get_last_index (&self->log);
  GVariantBuilder answered;

  g_variant_builder_init (&answered, G_VARIANT_TYPE ("a(ut)"));
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (self->heartbeat > 0 && peer->heartbeat == self->heartbeat)
        g_variant_builder_add (&answered, "(ut)", peer->node, peer->incarnation);
    }
  self->heartbeat++;
  note_round (self, self->heartbeat, TRUE, has_majority, last);
  self->heartbeat_sent_at = self->now.monotonic_us;
  self->round_decided_at = cs_replica_outweighs (self) ? self->heartbeat_sent_at : 0;
  self->witness.due_at = 0;
  send_heartbeat (self, has_majority, g_variant_builder_end (&answered));
  /* Its own answer is a majority's, and no other one may ever come. */
  if (cs_replica_outweighs (self))
    {
      self->majority_at = self->heartbeat_sent_at;
      cs_replica_read_answered (self);
    }
}

/* This very process: one before it may have answered the same heartbeat earlier. */
static gboolean
is_listed (CsReplica *self,
           GVariant  *list)
{
  for (gsize i = 0; i < g_variant_n_children (list); i++)
    {
      guint64 incarnation;
      guint32 node;

      g_variant_get_child (list, i, "(ut)", &node, &incarnation);
      if (node == self->node)
        return incarnation == self->incarnation;
    }
  return FALSE;
}

static void
answer_heartbeat (CsReplica *self,
                  guint64    number)
{
  guint8 digest[CS_DIGEST_SIZE];

  cs_digest_to_bytes (&self->digest, digest);
  self->heartbeat = number;
  cs_replica_send (self, CS_MESSAGE_HEARTBEAT_ACK, self->leader, self->promised,
                   g_variant_new ("(ttst@ay)", number, MIN (self->match, self->log.durable), self->database, self->applied,
                                  g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, digest, sizeof digest, 1)));
}

/* What was committed when a leader of the day said so is applied here: so this node has met those who know. */
static void
note_synced (CsReplica *self,
             guint64    commit)
{
  CsEntry *entry = cs_log_lookup (&self->log, commit);
  guint64 epoch = entry != NULL ? entry->epoch : commit == self->log.base_index ? self->log.base_epoch : 0;

  if (epoch != self->promised || self->match < commit || self->applied < commit)
    return;
  self->has_caught_up = TRUE;
  if (cs_voters_contains (self->applied_voters, self->node, self->database))
    self->is_synced = TRUE;
}

void
cs_replica_hear_heartbeat (CsReplica       *self,
                           CsPeer          *peer,
                           const CsMessage *message)
{
  g_autoptr(GVariant) answered = NULL;
  guint64 number, commit, last, generation;
  const char *lineage;
  gboolean has_majority;

  g_variant_get (message->payload, "(tttutb@a(ut)t&s)", &number, &commit, &last, NULL, NULL, &has_majority, &answered, &generation, &lineage);
  if ((guint32) message->epoch != message->from || !cs_replica_accepts (self, generation, lineage))
    return;
  if (message->epoch < self->promised)
    {
      cs_replica_reject_stale (self, message);
      return;
    }
  cs_replica_adopt (self, message->epoch, message->from);
  cs_replica_commit_to (self, MIN (commit, self->match));
  note_synced (self, commit);
  /* A number once answered is never answered again: the lease counts from the answer the leader has. */
  if (number <= self->heartbeat)
    return;
  note_round (self, number, is_listed (self, answered), has_majority, last);
  answer_heartbeat (self, number);
}

/* What the node has at an index is compared with what this one had there. */
static void
note_digest (CsReplica *self,
             CsPeer    *peer,
             guint64    index,
             GVariant  *bytes)
{
  CsPastDigest *past = &self->past[index % CS_PAST_DIGESTS];
  gsize length;
  const guint8 *data = g_variant_get_fixed_array (bytes, &length, 1);
  CsDigest digest;

  if (length != CS_DIGEST_SIZE || index == 0 || past->index != index)
    return;
  cs_digest_from_bytes (&digest, data);
  peer->check_index = index;
  peer->checks = cs_digest_equal (&digest, &past->digest);
}

/* It takes that many heartbeats until the others have a lease of a new leader, and may start what it gives them: they come at once. */
static gboolean
is_lease_awaited (CsReplica *self)
{
  return self->role == CS_ROLE_LEADER && self->heartbeat < LEASE_HEARTBEATS && cs_replica_heartbeat_may_hurry (self);
}

/* Whether a slow witness could still decide this round. */
static gboolean
awaits_witness (CsReplica *self)
{
  return self->round_decided_at == 0 && cs_replica_witness_votes (self) && self->witness.is_reached
         && self->witness.peer->heartbeat != self->heartbeat && self->heartbeat_sent_at < self->witness.peer->slow_until;
}

/* When the next heartbeat is due. Only a voter that has recently answered late is waited for, not one that is silent. */
static gint64
get_round_end (CsReplica *self)
{
  gint64 end = self->heartbeat_sent_at + self->timing.lease_us / ROUND_DIVISOR;

  if (self->heartbeat == 0)
    return self->heartbeat_at;
  if (awaits_witness (self))
    return MAX (end, self->heartbeat_sent_at + self->timing.heartbeat_us);
  if (self->round_decided_at != 0)
    end = MIN (end, self->round_decided_at + self->timing.lease_us / MINORITY_DIVISOR);
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (peer->is_present && peer->heartbeat != self->heartbeat && self->heartbeat_sent_at < peer->slow_until)
        return MAX (end, self->heartbeat_sent_at + self->timing.heartbeat_us);
    }
  return self->heartbeat_sent_at + self->timing.heartbeat_us;
}

/* The last heartbeat was answered. */
static void
note_answer (CsReplica *self,
             CsPeer    *peer)
{
  peer->heartbeat = self->heartbeat;
  if (cs_replica_get_decided (self, get_answered) < self->heartbeat)
    return;
  if (self->round_decided_at == 0)
    self->round_decided_at = self->now.monotonic_us;
  self->majority_at = MAX (self->majority_at, self->heartbeat_sent_at);
  cs_replica_read_answered (self);
  if (is_lease_awaited (self))
    cs_replica_heartbeat (self);
}

void
cs_replica_hear_heartbeat_ack (CsReplica       *self,
                               CsPeer          *peer,
                               const CsMessage *message)
{
  g_autoptr(GVariant) digest = NULL;
  guint64 number, match, applied;
  const char *database;

  if (self->role != CS_ROLE_LEADER || message->epoch != self->promised)
    return;
  g_variant_get (message->payload, "(tt&st@ay)", &number, &match, &database, &applied, &digest);
  cs_peer_set_database (peer, database);
  peer->heard_at = self->now.monotonic_us;
  note_digest (self, peer, applied, digest);
  if (number < self->heartbeat || self->now.monotonic_us > self->heartbeat_sent_at + self->timing.heartbeat_us)
    peer->slow_until = self->now.monotonic_us + self->timing.lease_us;
  if (number == self->heartbeat)
    note_answer (self, peer);
}

/* The witness was asked after that heartbeat was sent, and had promised nothing to a later leader. */
void
cs_replica_witness_answered (CsReplica *self,
                             guint64    heartbeat)
{
  if (heartbeat == 0)
    return;
  if (heartbeat < self->heartbeat || self->now.monotonic_us > self->heartbeat_sent_at + self->timing.heartbeat_us)
    self->witness.peer->slow_until = self->now.monotonic_us + self->timing.lease_us;
  if (heartbeat != self->heartbeat)
    return;
  note_answer (self, self->witness.peer);
  /* The next request to a slow witness follows at once, and must not be wasted on this round. */
  if (self->role == CS_ROLE_LEADER && self->now.monotonic_us >= get_round_end (self))
    cs_replica_heartbeat (self);
}

/* Whether the next heartbeat may be sent before its time: nobody who is there would be left out by it. */
static gboolean
everybody_answered (CsReplica *self)
{
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (peer->is_present && peer->heartbeat != self->heartbeat)
        return FALSE;
    }
  return !cs_replica_witness_is_needed (self) || self->witness.peer->heartbeat == self->heartbeat;
}

gboolean
cs_replica_heartbeat_may_hurry (CsReplica *self)
{
  return self->heartbeat > 0 && everybody_answered (self);
}

static gboolean
suspects (CsReplica *self)
{
  return self->role == CS_ROLE_FOLLOWER && self->leader != 0 && self->probes_back >= 3;
}

static guint64
get_suspecting (const CsVoter *voter,
                gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer;

  if (cs_replica_is_me (self, voter))
    return suspects (self);
  peer = cs_replica_get_voter_peer (self, voter);
  return peer != NULL && peer->suspect_epoch == self->leader_epoch && self->leader_epoch != 0
         && self->now.monotonic_us <= peer->suspect_at + 4 * self->timing.heartbeat_us;
}

/*
 * cs_replica_is_suspected:
 *
 * Whether the leader is silent for this node, or for a majority.
 */
gboolean
cs_replica_is_suspected (CsReplica *self)
{
  return suspects (self) || cs_replica_get_decided (self, get_suspecting) > 0;
}

static void
look_for_another (CsReplica *self)
{
  if (self->role == CS_ROLE_FOLLOWER && self->leader != 0 && cs_replica_get_decided (self, get_suspecting) > 0)
    cs_replica_sync (self, CS_REASON_SUSPECT, FALSE);
}

void
cs_replica_hear_suspect (CsReplica       *self,
                         CsPeer          *peer,
                         const CsMessage *message)
{
  peer->suspect_epoch = message->epoch;
  peer->suspect_at = self->now.monotonic_us;
  look_for_another (self);
}

/* One of this node's own: so the network works, and still the leader is silent. */
void
cs_replica_hear_probe (CsReplica       *self,
                       CsPeer          *peer,
                       const CsMessage *message)
{
  guint64 number;

  g_variant_get (message->payload, "(t)", &number);
  if (peer != NULL || self->role != CS_ROLE_FOLLOWER || self->leader == 0 || number < self->probe_first)
    return;
  self->probes_back++;
  if (!suspects (self))
    return;
  cs_replica_send (self, CS_MESSAGE_SUSPECT, 0, self->leader_epoch, g_variant_new ("(u)", self->leader));
  look_for_another (self);
}

/* Whether anybody answers heartbeats: be it this node itself, whose lease comes of them. */
gboolean
cs_replica_has_listener (CsReplica *self)
{
  return cs_replica_has_company (self) || cs_replica_witness_votes (self) || cs_replica_outweighs (self);
}

static gint64
get_probe_at (CsReplica *self)
{
  return MAX (self->contact_at + 2 * self->timing.heartbeat_us, self->probe_at + self->timing.heartbeat_us);
}

void
cs_replica_heartbeat_tick (CsReplica *self)
{
  gint64 now = self->now.monotonic_us;

  if (self->role == CS_ROLE_LEADER)
    {
      if (!cs_replica_is_alone (self) && now > self->majority_at + self->timing.lease_us / 2)
        cs_replica_sync (self, CS_REASON_VIEW, FALSE);
      else if (cs_replica_has_listener (self) && now >= get_round_end (self))
        cs_replica_heartbeat (self);
      else if (cs_replica_has_listener (self) && now >= self->heartbeat_at) /* repeated, so that nobody suspects the leader meanwhile */
        send_heartbeat (self, FALSE, g_variant_new_array (G_VARIANT_TYPE ("(ut)"), NULL, 0));
    }
  else if (self->role == CS_ROLE_FOLLOWER && self->leader != 0 && now >= get_probe_at (self))
    {
      self->probe_at = now;
      if (cs_replica_has_company (self))
        cs_replica_send (self, CS_MESSAGE_PROBE, self->node, self->promised, g_variant_new ("(t)", ++self->probe));
      else /* a late message came from a leader that has left, and no other node can confirm its silence */
        cs_replica_sync (self, CS_REASON_VIEW, FALSE);
    }
}

gint64
cs_replica_heartbeat_get_wake (CsReplica *self)
{
  if (self->role == CS_ROLE_LEADER && cs_replica_has_listener (self))
    return MIN (self->heartbeat_at, get_round_end (self));
  if (self->role == CS_ROLE_LEADER && !cs_replica_is_alone (self))
    return self->majority_at + self->timing.lease_us / 2 + 1;
  if (self->role == CS_ROLE_FOLLOWER && self->leader != 0)
    return get_probe_at (self);
  return G_MAXINT64;
}
