/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-private.h"
#include "cs-level.h"

/**
 * cs_database_set_identity:
 * @self: a database that is not open
 * @node: this node; 1 unless set
 * @cluster: (nullable): identity of its cluster, which must be the database's; %NULL: whatever the database says
 * @may_found: with a new database this node makes itself the first voter of a new cluster (so unless set); else it waits until the nodes
 *   of the cluster bring it up
 *
 * Says whose database it is to be.
 */
void
cs_database_set_identity (CsDatabase *self,
                          guint32     node,
                          const char *cluster,
                          gboolean    may_found)
{
  g_return_if_fail (self->store == NULL);
  g_free (self->cluster);
  self->cluster = g_strdup (cluster);
  self->identity = (CsDatabaseIdentity) { .node = node, .cluster = self->cluster, .may_found = may_found, .understood = self->identity.understood };
}

/**
 * cs_database_set_understood:
 * @self: a database that is not open
 * @level: highest level of the protocol that this service understands; 0: what this version does
 *
 * A database of a cluster that has raised itself above is not opened.
 */
void
cs_database_set_understood (CsDatabase *self,
                            guint       level)
{
  g_return_if_fail (self->store == NULL);
  self->identity.understood = level;
}

/**
 * cs_database_get_understood:
 * @self: a database
 *
 * Returns: highest level of the protocol that this service understands
 */
guint
cs_database_get_understood (CsDatabase *self)
{
  return self->identity.understood != 0 ? self->identity.understood : CS_MESSAGE_LEVEL;
}

/**
 * cs_database_get_level:
 * @self: a database
 *
 * Returns: the level of the protocol that the cluster has raised itself to, and at least %CS_LEVEL_OLDEST
 */
guint
cs_database_get_level (CsDatabase *self)
{
  return cs_database_is_unraised (self) ? CS_LEVEL_OLDEST : cs_replica_get_level (self->replica);
}

/* Whether the log has not reached CS_LEVEL_OLDEST: it is new, or an earlier release has left it at a lower level. */
gboolean
cs_database_is_unraised (CsDatabase *self)
{
  return self->replica == NULL || cs_replica_get_level (self->replica) < CS_LEVEL_OLDEST;
}

/* Whether this node must stay apart from releases before 0.6. It acts at CS_LEVEL_OLDEST even if the log has a lower
 * level, and they would not. A database that is being fetched shows the cluster's level only when it is up to date. */
gboolean
cs_database_is_exclusive (CsDatabase *self)
{
  self->is_exclusive = cs_database_is_unraised (self) && (self->is_exclusive || cs_database_is_synced (self));
  return self->is_exclusive;
}

/**
 * cs_database_raise_level:
 * @self: an open database
 * @level: of the protocol; every node must understand it
 * @timeout_ms: then it is in doubt; 0: a minute
 * @done: (nullable): told the outcome
 * @user_data: for @done
 *
 * Raises the cluster's protocol, for good: a node that does not understand @level is part of it no more.
 */
void
cs_database_raise_level (CsDatabase     *self,
                         guint           level,
                         guint           timeout_ms,
                         CsDatabaseDone  done,
                         gpointer        user_data)
{
  CsReplicaRequest request = { .kind = CS_ENTRY_LEVEL, .is_essential = TRUE };
  g_autoptr(GBytes) payload = cs_entry_payload_new (g_variant_new_uint32 (level));

  if (!cs_database_check_ready (self, done, user_data))
    return;
  request.payload = payload;
  cs_database_request (self, &request, NULL, timeout_ms, done, user_data);
}

/**
 * cs_database_set_timing:
 * @self: a database
 * @timing: how long to wait for what
 *
 * Sets what follows from the network's own times.
 */
void
cs_database_set_timing (CsDatabase            *self,
                        const CsReplicaTiming *timing)
{
  self->timing = *timing;
  if (self->replica != NULL)
    cs_replica_set_timing (self->replica, timing);
  cs_database_pump (self, FALSE);
}

/**
 * cs_database_get_incarnation:
 * @self: an open database
 *
 * Returns: number of this start of the service on this node; it rises with every start
 */
guint64
cs_database_get_incarnation (CsDatabase *self)
{
  return self->incarnation;
}

/**
 * cs_database_view:
 * @self: an open database
 * @view: which nodes are together now
 *
 * Tells it of a change of the membership.
 */
void
cs_database_view (CsDatabase   *self,
                  const CsView *view)
{
  CsReplicaTime now = cs_database_clock_read ();

  g_clear_pointer (&self->view, cs_view_free);
  self->view = cs_view_copy (view);
  if (self->replica == NULL || self->has_failed)
    return;
  cs_replica_view (self->replica, &now, view, &self->answers);
  cs_database_queue_answers (self);
  cs_database_pump (self, FALSE);
}

/**
 * cs_database_message:
 * @self: an open database
 * @message: from any node, this one too
 *
 * Tells it what came from the network. A message that is not for the replica is ignored.
 */
void
cs_database_message (CsDatabase      *self,
                     const CsMessage *message)
{
  CsReplicaTime now = cs_database_clock_read ();

  if (self->replica == NULL || self->has_failed || message->type >= CS_MESSAGE_STATUS)
    return;
  cs_replica_message (self->replica, &now, message, &self->answers);
  cs_database_queue_answers (self);
  cs_database_pump_soon (self);
}

/**
 * cs_database_leads:
 * @self: a database
 *
 * Returns: whether this node leads, and may decide: its epoch is committed and applied
 */
gboolean
cs_database_leads (CsDatabase *self)
{
  return self->replica != NULL && cs_replica_leads (self->replica);
}

/**
 * cs_database_get_leader:
 * @self: a database
 *
 * Returns: the node that leads; 0: none is known
 */
guint32
cs_database_get_leader (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_leader (self->replica) : 0;
}

/**
 * cs_database_get_foremost:
 * @self: a database
 *
 * Returns: of the nodes that are there, the one that has most of the log; 0: not known
 */
guint32
cs_database_get_foremost (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_foremost (self->replica) : 0;
}

/**
 * cs_database_has_contact:
 * @self: a database
 *
 * Returns: whether a leader was heard of lately; if not, what is read here may be old
 */
gboolean
cs_database_has_contact (CsDatabase *self)
{
  return self->replica != NULL && cs_replica_has_contact (self->replica);
}

/**
 * cs_database_is_evicted:
 * @self: a database
 *
 * Returns: whether this node may have been gone for the others without having noticed: it starts nothing until its lease is renewed
 */
gboolean
cs_database_is_evicted (CsDatabase *self)
{
  return self->replica != NULL && cs_replica_is_evicted (self->replica);
}

/**
 * cs_database_get_lease:
 * @self: a database
 * @commit: (out) (optional): what was committed when it was given: nothing is started before that is applied
 *
 * Returns: until when this node may run what is its own, CLOCK_BOOTTIME in microseconds; %G_MAXINT64: it is the only voter; 0: not at all
 */
gint64
cs_database_get_lease (CsDatabase *self,
                       guint64    *commit)
{
  guint64 ignored;

  if (commit == NULL)
    commit = &ignored;
  *commit = 0;
  return self->replica != NULL ? cs_replica_get_lease (self->replica, commit) : 0;
}

/**
 * cs_database_get_lease_start:
 * @self: a database
 *
 * Returns: what the lease is counted from, CLOCK_BOOTTIME in microseconds: whoever leads later was made leader after it; 0: there was none
 */
gint64
cs_database_get_lease_start (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_lease_start (self->replica) : 0;
}

/**
 * cs_database_get_established:
 * @self: a database
 *
 * Returns: since when this node leads, CLOCK_BOOTTIME in microseconds; 0: it does not
 */
gint64
cs_database_get_established (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_established (self->replica) : 0;
}

/**
 * cs_database_get_last_heard:
 * @self: a database
 * @node: a node
 *
 * Returns: when this leader last received that node's answer to a heartbeat, CLOCK_BOOTTIME in microseconds; 0: never
 */
gint64
cs_database_get_last_heard (CsDatabase *self,
                            guint32     node)
{
  return self->replica != NULL ? cs_replica_get_last_heard (self->replica, node) : 0;
}

/**
 * cs_database_get_voters:
 * @self: a database
 *
 * Returns: (transfer none) (nullable): whose disks count; %NULL: that is not known now
 */
const CsVoters *
cs_database_get_voters (CsDatabase *self)
{
  return self->replica != NULL && self->had_revision == 0 ? cs_replica_get_voters (self->replica) : NULL;
}

/**
 * cs_database_resign:
 * @self: a database
 *
 * Lets another node lead, before this one stops.
 */
void
cs_database_resign (CsDatabase *self)
{
  CsReplicaTime now = cs_database_clock_read ();

  if (self->replica == NULL)
    return;
  cs_replica_resign (self->replica, &now);
  cs_database_pump (self, FALSE);
}

/* What was asked is answered from the main loop. */
static void
go_on (CsDatabase *self)
{
  cs_database_queue_answers (self);
  cs_database_pump (self, FALSE);
}

/**
 * cs_database_survive:
 * @self: an open database, one of two voters
 * @basis: what shows that the other one is off
 * @timeout_ms: then it is in doubt; 0: a minute
 * @done: (nullable): told the outcome
 * @user_data: for @done
 *
 * Goes on alone, since the only other voter is known to be off.
 */
void
cs_database_survive (CsDatabase     *self,
                     const char     *basis,
                     guint           timeout_ms,
                     CsDatabaseDone  done,
                     gpointer        user_data)
{
  CsReplicaTime now = cs_database_clock_read ();
  guint64 token;

  if (!cs_database_check_ready (self, done, user_data))
    return;
  token = cs_database_register (self, NULL, timeout_ms, done, user_data);
  cs_replica_survive (self->replica, &now, basis, token, &self->answers);
  go_on (self);
}

/**
 * cs_database_force:
 * @self: an open database without a leader
 * @timeout_ms: then it is in doubt; 0: a minute
 * @done: (nullable): told the outcome
 * @user_data: for @done
 *
 * Overrules the majority: what this node has is the database from then on, as a new generation, with this node as its only voter. What only
 * others have is lost.
 */
void
cs_database_force (CsDatabase     *self,
                   guint           timeout_ms,
                   CsDatabaseDone  done,
                   gpointer        user_data)
{
  CsReplicaTime now = cs_database_clock_read ();
  guint64 token;

  if (!cs_database_check_ready (self, done, user_data))
    return;
  token = cs_database_register (self, NULL, timeout_ms, done, user_data);
  cs_replica_force (self->replica, &now, token, &self->answers);
  go_on (self);
}

/**
 * cs_database_read_index:
 * @self: an open database
 * @timeout_ms: then it fails; 0: a minute
 * @done: told the revision, when it is applied here; or %CLUSTER_ERROR_NO_QUORUM
 * @user_data: for @done
 *
 * Waits until this node has applied all that was done anywhere before the question. What is read in @done reflects it.
 */
void
cs_database_read_index (CsDatabase     *self,
                        guint           timeout_ms,
                        CsDatabaseDone  done,
                        gpointer        user_data)
{
  CsReplicaTime now = cs_database_clock_read ();
  guint64 token;

  if (!cs_database_check_ready (self, done, user_data))
    return;
  token = cs_database_register (self, NULL, timeout_ms, done, user_data);
  cs_replica_read (self->replica, &now, token, &self->answers);
  go_on (self);
}
