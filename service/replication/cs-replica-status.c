/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"

/* What a replica says of itself. */

/**
 * cs_replica_is_open:
 * @self: a replica
 *
 * Returns: whether it leads and takes requests
 */
gboolean
cs_replica_is_open (CsReplica *self)
{
  return self->is_open;
}

/**
 * cs_replica_leads:
 * @self: a replica
 *
 * Returns: whether this node leads, and what it decides from now on counts: its EPOCH entry is committed and applied
 */
gboolean
cs_replica_leads (CsReplica *self)
{
  return self->is_open;
}

/**
 * cs_replica_is_full:
 * @self: a replica
 *
 * Returns: whether its disk is full
 */
gboolean
cs_replica_is_full (CsReplica *self)
{
  return self->is_full;
}

/**
 * cs_replica_get_failure:
 * @self: a replica
 *
 * Returns: (nullable): why it must not go on
 */
const char *
cs_replica_get_failure (CsReplica *self)
{
  return self->failure;
}

/**
 * cs_replica_differs:
 * @self: a replica
 *
 * Returns: whether it failed because its data is not what the others agreed on
 */
gboolean
cs_replica_differs (CsReplica *self)
{
  return self->differs;
}

/**
 * cs_replica_get_disputant:
 * @self: a replica
 *
 * Returns: a voter whose data differed when this node last checked as leader, with no majority for either; 0: none
 */
guint32
cs_replica_get_disputant (CsReplica *self)
{
  return self->disputant;
}

/**
 * cs_replica_is_outdated:
 * @self: a replica
 *
 * Returns: whether it failed because only a newer version of the service understands what the log or the snapshot holds
 */
gboolean
cs_replica_is_outdated (CsReplica *self)
{
  return self->is_outdated;
}

/**
 * cs_replica_get_level:
 * @self: a replica
 *
 * Returns: the level of the protocol that the cluster has raised itself to: what a higher one brings is not to be written yet
 */
guint
cs_replica_get_level (CsReplica *self)
{
  return self->level;
}

/**
 * cs_replica_get_epoch:
 * @self: a replica
 *
 * Returns: the epoch promised last
 */
guint64
cs_replica_get_epoch (CsReplica *self)
{
  return self->promised;
}

/**
 * cs_replica_get_applied:
 * @self: a replica
 *
 * Returns: index of the last entry applied
 */
guint64
cs_replica_get_applied (CsReplica *self)
{
  return self->applied;
}

/**
 * cs_replica_get_commit:
 * @self: a replica
 *
 * Returns: index of the last entry known to be committed
 */
guint64
cs_replica_get_commit (CsReplica *self)
{
  return self->commit;
}

/**
 * cs_replica_get_digest:
 * @self: a replica
 *
 * Returns: digest of the tree
 */
const CsDigest *
cs_replica_get_digest (CsReplica *self)
{
  return &self->digest;
}

/**
 * cs_replica_get_voters:
 * @self: a replica
 *
 * Returns: (transfer none): the voters, as the last entry that is applied says
 */
const CsVoters *
cs_replica_get_voters (CsReplica *self)
{
  return self->applied_voters;
}

/**
 * cs_replica_get_leader:
 * @self: a replica
 *
 * Returns: the node that leads; 0: not known
 */
guint32
cs_replica_get_leader (CsReplica *self)
{
  return self->leader;
}

/* The time of the last event is near enough: with others there is one at each heartbeat. */
static gboolean
is_recent (CsReplica *self,
           gint64     time)
{
  return self->now.monotonic_us - time <= CS_CONTACT_HEARTBEATS * self->timing.heartbeat_us;
}

/**
 * cs_replica_has_contact:
 * @self: a replica
 *
 * Returns: whether a leader was heard of lately, or a majority by this leader; else what this node shows may be stale
 */
gboolean
cs_replica_has_contact (CsReplica *self)
{
  if (self->role == CS_ROLE_LEADER)
    return cs_replica_is_alone (self) || is_recent (self, self->majority_at);
  return self->role == CS_ROLE_FOLLOWER && self->leader != 0 && is_recent (self, self->contact_at);
}

/**
 * cs_replica_is_synced:
 * @self: a replica
 *
 * Returns: whether, since it was started, it applied an entry of the epoch of the day while it was among the voters: it has all that
 *   was done before it was started. One that is not to vote need not have been among them
 */
gboolean
cs_replica_is_synced (CsReplica *self)
{
  if (cs_voters_contains (self->applied_voters, self->node, self->database))
    return self->is_synced;
  return self->is_voteless && self->has_caught_up;
}

/**
 * cs_replica_is_evicted:
 * @self: a replica
 *
 * Returns: whether all others left it since it had a lease last: nothing may be started
 */
gboolean
cs_replica_is_evicted (CsReplica *self)
{
  return self->is_evicted && !cs_replica_is_alone (self);
}

/**
 * cs_replica_get_lease:
 * @self: a replica
 * @commit: (out) (optional): what must be applied here before something may be started under this lease
 *
 * Until when no other node takes over what this one runs.
 *
 * Returns: a time as in #CsReplicaTime, maybe past; %G_MAXINT64: there is no other voter; 0: there never was one
 */
gint64
cs_replica_get_lease (CsReplica *self,
                      guint64   *commit)
{
  /* The only voter needs no lease, unless the witness shows that quorum was forced without it. */
  gboolean is_alone = cs_replica_is_alone (self) && self->witness.generation <= self->generation;

  if (commit != NULL)
    *commit = is_alone ? 0 : self->lease_commit;
  return is_alone ? G_MAXINT64 : self->lease_until;
}

/**
 * cs_replica_get_lease_start:
 * @self: a replica
 *
 * Returns: what the lease is counted from: whoever leads later was made leader after it; 0: there never was one
 */
gint64
cs_replica_get_lease_start (CsReplica *self)
{
  return self->lease_from;
}

/**
 * cs_replica_get_generation:
 * @self: a replica
 *
 * Returns: how often an operator overruled the majority
 */
guint64
cs_replica_get_generation (CsReplica *self)
{
  return self->generation;
}

/**
 * cs_replica_get_established:
 * @self: a replica
 *
 * Returns: when this leader got the promises of a majority; 0: it does not lead
 */
gint64
cs_replica_get_established (CsReplica *self)
{
  return self->role == CS_ROLE_LEADER ? self->established : 0;
}

/**
 * cs_replica_get_last_heard:
 * @self: a replica
 * @node: a node
 *
 * Returns: when that node's last answer to a heartbeat of this node came; 0: none did
 */
gint64
cs_replica_get_last_heard (CsReplica *self,
                           guint32    node)
{
  CsPeer *peer = cs_replica_get_peer (self, node);

  return peer != NULL ? peer->heard_at : 0;
}

/**
 * cs_replica_is_pending:
 * @self: a replica
 * @request_id: an id
 *
 * Returns: whether a request with that id is in the log but not applied
 */
gboolean
cs_replica_is_pending (CsReplica  *self,
                       const char *request_id)
{
  return g_hash_table_contains (self->pending_ids, request_id) || g_hash_table_contains (self->pendings, request_id);
}

/**
 * cs_replica_find_request:
 * @self: a replica
 * @request_id: an id
 *
 * Returns: (nullable): what became of it
 */
const CsDedupItem *
cs_replica_find_request (CsReplica  *self,
                         const char *request_id)
{
  return cs_dedup_lookup (self->dedup, request_id);
}
