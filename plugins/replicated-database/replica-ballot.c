/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "replica-ballot.h"
#include "replica-control.h"
#include "replica-relay.h"
#include "replica-reserve.h"

typedef struct
{
  ReplicaElection election;
  char *source;           /* as in ReplicaBallot */
  char *writable;         /* a node whose server answered as a primary */
  gboolean has_deposed;   /* the primary of the sealed record still runs */
  gboolean has_unsealed;  /* a replica has answered, and has yet to obey the seal */
  guint n_detached;       /* servers that answered and follow nobody */
  gboolean has_restarted; /* one of the voters has, so its files may have changed */
} Poll;

static gboolean
is_ahead (Poll *poll, const char *node, const char *other)
{
  const guint64 *position = g_hash_table_lookup (poll->election.positions, node);
  const guint64 *others = g_hash_table_lookup (poll->election.positions, other);

  return position != NULL && others != NULL && *position > *others;
}

static void
add_reading (ReplicaInstance *self, Poll *poll, const char *node, const ReplicaReading *reading)
{
  const ReplicaRecord *record = self->record;
  /* After the last write, the stream of Redis still carries pings. */
  guint64 limit = !self->server->driver->has_log && record->end != 0 ? record->end : G_MAXUINT64;
  guint64 complete = MAX (reading->replayed, reading->durable);
  gboolean is_current = replica_record_is_open (record) && g_str_equal (reading->history, record->history);
  gboolean was_primary = g_str_equal (node, record->primary);

  if (reading->is_primary && record->is_sealed && was_primary && is_current)
    poll->has_deposed = TRUE;
  else if (reading->is_primary && poll->writable == NULL)
    poll->writable = g_strdup (node);
  if (reading->is_primary || !reading->has_position)
    return;
  poll->election.n_answers++;
  poll->n_detached += !reading->is_attached;
  if (!is_current)
    return;
  /* Outside promote, the answers only decide the scores. */
  if (reading->may_confirm && record->is_sealed && self->question != NULL && !was_primary)
    {
      poll->has_unsealed = TRUE;
      return;
    }
  poll->has_restarted |= reading->has_restarted;
  replica_positions_set (poll->election.positions, node, MIN (reading->position, limit));
  poll->election.replayed = MAX (poll->election.replayed, MIN (complete, limit));
  if (!is_ahead (poll, node, self->node))
    poll->election.replayed_behind = MAX (poll->election.replayed_behind, complete);
}

static void
ask (ReplicaInstance *self, Poll *poll, const char *node)
{
  ReplicaReading reading;
  gboolean is_direct;

  if (g_str_equal (node, self->node))
    return;
  is_direct = self->server->driver->read (self->server, node, &reading, NULL);
  if (is_direct || (replica_rule_contains (&self->record->rule, node) && replica_relay_ask (self, node, &reading)))
    add_reading (self, poll, node, &reading);
  if (is_direct && is_ahead (poll, node, poll->source != NULL ? poll->source : self->node))
    {
      g_free (poll->source);
      poll->source = g_strdup (node);
    }
}

/* An instance that cannot start does not stop a server that was started by hand. */
static void
ask_rival (ReplicaInstance *self, Poll *poll)
{
  g_autofree char *rival = NULL;

  if (replica_control_find_flag (self, REPLICA_FLAG_CONTEST, &rival, NULL) && rival != NULL)
    ask (self, poll, rival);
}

/* After a clean demotion, the old primary and its successor need no other node's answer. */
static gboolean
is_switchover (ReplicaInstance *self)
{
  g_auto (GStrv) demoting = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_DEMOTING);

  return self->record->end != 0 && !g_str_equal (self->record->primary, self->node)
         && g_strv_contains ((const char *const *) demoting, self->record->primary);
}

/* A node that is down or slow costs a timeout. The nodes without a running instance, and the other replicas in a
 * switchover, are therefore asked only if the others cannot settle the election. */
static ReplicaOutcome
poll_nodes (ReplicaInstance *self, Poll *poll)
{
  const ReplicaRecord *record = self->record;
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);
  ReplicaOutcome outcome = replica_election_decide (&poll->election);

  if (outcome.verdict == REPLICA_VERDICT_UNFIT || outcome.verdict == REPLICA_VERDICT_CONTESTED)
    return outcome;
  if (g_strv_contains ((const char *const *) active, record->primary))
    ask (self, poll, record->primary);
  outcome = replica_election_decide (&poll->election);
  if (is_switchover (self) && (outcome.verdict == REPLICA_VERDICT_PROMOTE || outcome.verdict == REPLICA_VERDICT_BEHIND))
    return outcome;
  for (guint i = 0; active[i] != NULL; i++)
    if (!g_str_equal (active[i], record->primary))
      ask (self, poll, active[i]);
  outcome = replica_election_decide (&poll->election);
  if (outcome.verdict != REPLICA_VERDICT_UNPROVEN || poll->has_unsealed)
    return outcome;
  if (!g_strv_contains ((const char *const *) active, record->primary))
    ask (self, poll, record->primary);
  for (guint i = 0; record->rule.nodes[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *) active, record->rule.nodes[i]))
      ask (self, poll, record->rule.nodes[i]);
  return replica_election_decide (&poll->election);
}

/* A node publishes its state once it has stopped any other server and examined its data. */
static gboolean
have_all_looked (ReplicaInstance *self, char **nodes)
{
  g_autoptr (GHashTable) states = replica_instance_list_states (self, NULL);

  for (guint i = 0; states != NULL && nodes[i] != NULL; i++)
    if (!g_hash_table_contains (states, nodes[i]))
      return FALSE;
  return states != NULL;
}

static char *
explain_unproven (ReplicaInstance *self, GHashTable *positions, const char *command)
{
  const ReplicaRecord *record = self->record;
  g_autoptr (GString) missing = g_string_new (record->primary);

  for (guint i = 0; record->end == 0 && record->rule.copies > 0 && record->rule.nodes[i] != NULL; i++)
    if (!g_hash_table_contains (positions, record->rule.nodes[i]))
      g_string_append_printf (missing, ", %s", record->rule.nodes[i]);
  return g_strdup_printf (
    _ ("%s may lack acknowledged commits, so it is not promoted. Waiting for: %s. To accept the loss, run: %s"),
    self->node, missing->str, command);
}

static char *
explain_refusal (ReplicaInstance *self, const ReplicaBallot *ballot, GHashTable *positions, const char *command)
{
  const ReplicaMarker *marker = &self->server->marker;

  if (ballot->verdict == REPLICA_VERDICT_BEHIND)
    return g_strdup_printf (_ ("%s has newer data than %s"), ballot->leader, self->node);
  if (ballot->verdict == REPLICA_VERDICT_OUTDATED)
    return g_strdup_printf (
      _ (
        "Quorum was forced, so another node may have newer data than %s. Waiting for all nodes. To accept a possible loss, run: %s"),
      self->node, command);
  if (self->server->findings.wants_recovery)
    return g_strdup_printf (_ ("%s is set up to recover from a backup. To restore the whole database from it, run: %s"),
                            self->node, command);
  if (replica_marker_contests (marker, self->record))
    return g_strdup_printf (
      _ (
        "The data of %s has changes that the cluster has no record of. To use it and set the other copies aside, run: %s"),
      self->node, command);
  if (marker->state == REPLICA_COPY_RESTORED || g_str_equal (self->record->primary, self->node))
    return g_strdup_printf (
      _ (
        "The data of %s was restored, replaced or partly lost, so it is not promoted. To use it and set the other copies aside, run: %s"),
      self->node, command);
  return explain_unproven (self, positions, command);
}

/* When every copy has answered, waiting cannot help. Only the most advanced one offers itself. */
static char *
explain_rollback (ReplicaInstance *self, const ReplicaBallot *ballot, const char *command)
{
  if (!g_str_equal (ballot->leader, self->node))
    return g_strdup_printf (_ ("%s has newer data than %s"), ballot->leader, self->node);
  return g_strdup_printf (_ ("The last primary, %s, has lost data, probably because it was restored from a backup. "
                             "%s has the newest copy, but may lack acknowledged commits. To accept the loss, run: %s"),
                          self->record->primary, self->node, command);
}

static void
take_outcome (ReplicaBallot *ballot, ReplicaInstance *self, Poll *poll, ReplicaOutcome outcome)
{
  /* A deposed primary is harmless only if the election has shown that too few replicas are left to it. */
  if (poll->has_deposed && poll->writable == NULL && outcome.verdict != REPLICA_VERDICT_PROMOTE
      && outcome.verdict != REPLICA_VERDICT_BEHIND)
    poll->writable = g_strdup (self->record->primary);
  ballot->is_early |= poll->has_unsealed;
  ballot->verdict = poll->writable != NULL ? REPLICA_VERDICT_CONTESTED : outcome.verdict;
  ballot->has_writer = poll->writable != NULL;
  ballot->leader = g_strdup (outcome.leader);
  ballot->source = g_steal_pointer (&poll->source);
  if (ballot->verdict == REPLICA_VERDICT_BEHIND)
    {
      outcome = replica_election_decide_without_tail (&poll->election);
      ballot->has_enough = outcome.verdict == REPLICA_VERDICT_PROMOTE;
    }
  ballot->required = outcome.required;
  ballot->tail = outcome.tail == REPLICA_TAIL_UNACKNOWLEDGED && (!self->server->driver->has_log || poll->has_restarted)
                   ? REPLICA_TAIL_UNKNOWN
                   : outcome.tail;
}

static void
hold_election (ReplicaBallot *ballot, ReplicaInstance *self, const ReplicaReading *own, const char *command)
{
  ReplicaServer *server = self->server;
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ALL);
  g_autoptr (GHashTable) positions = replica_positions_new ();
  g_autoptr (GError) error = NULL;
  g_autofree char *rival = NULL;
  ReplicaOutcome outcome = { .verdict = REPLICA_VERDICT_UNFIT };
  Poll poll = { .election = { .record = self->record,
                              .node = self->node,
                              .marker = &server->marker,
                              .positions = positions,
                              .n_copies = cluster_resource_get_max_instances (server->resource),
                              .epoch = ballot->epoch,
                              .forgets_position = !server->driver->has_log } };

  ballot->is_early = !have_all_looked (self, nodes);
  if (own != NULL && replica_control_find_flag (self, REPLICA_FLAG_CONTEST, &rival, &error))
    {
      poll.election.is_contested = rival != NULL;
      add_reading (self, &poll, self->node, own);
      outcome = poll_nodes (self, &poll);
    }
  if (replica_control_has_flag (self, REPLICA_VERB_FORCE))
    ask_rival (self, &poll);
  /* The old primary hears every copy first. Those that are still attached to it would follow it unchecked. */
  ballot->is_early |= g_str_equal (self->record->primary, self->node) && poll.n_detached < g_strv_length (nodes);
  ballot->is_blocked = rival != NULL || server->marker.state == REPLICA_COPY_RESTORED;
  take_outcome (ballot, self, &poll, outcome);
  if (error != NULL)
    ballot->reason = g_strdup (error->message);
  else if (own == NULL && server->process != NULL)
    ballot->reason = g_strdup (_ ("The server is reading its log"));
  else if (poll.writable != NULL)
    ballot->reason = g_strdup_printf (_ ("A writable server is running on %s"), poll.writable);
  else if (ballot->verdict == REPLICA_VERDICT_CONTESTED)
    ballot->reason = g_strdup_printf (
      _ ("The data of %s was changed or restored outside the cluster. To set it aside and use the data of %s, run: %s"),
      rival, self->node, command);
  else if (ballot->verdict == REPLICA_VERDICT_UNPROVEN && g_hash_table_size (positions) >= poll.election.n_copies
           && g_hash_table_contains (positions, self->record->primary))
    ballot->reason = explain_rollback (self, ballot, command);
  else if (ballot->verdict != REPLICA_VERDICT_PROMOTE)
    ballot->reason = explain_refusal (self, ballot, positions, command);
  g_free (poll.writable);
}

static void
hold_first_election (ReplicaBallot *ballot, ReplicaInstance *self, const char *command)
{
  ClusterResource *resource = self->server->resource;
  g_autoptr (GHashTable) states = replica_instance_list_states (self, NULL);
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (resource, CLUSTER_NODES_ALL);
  g_autoptr (GString) with_data = g_string_new (NULL);
  guint n_reported = 0, n_with_data = 0;

  for (guint i = 0; states != NULL && nodes[i] != NULL; i++)
    {
      const char *state = g_hash_table_lookup (states, nodes[i]);

      n_reported += state != NULL;
      if (state != NULL && !g_str_equal (state, REPLICA_STATE_EMPTY))
        g_string_append_printf (with_data, n_with_data++ > 0 ? ", %s" : "%s", nodes[i]);
    }
  ballot->verdict = replica_election_decide_first (cluster_resource_get_max_instances (resource), n_reported,
                                                   n_with_data, self->has_data);
  if (ballot->verdict == REPLICA_VERDICT_CONFLICT && !self->has_data)
    ballot->reason = g_strdup_printf (_ ("Waiting until one of the nodes with data (%s) is chosen"), with_data->str);
  else if (ballot->verdict == REPLICA_VERDICT_CONFLICT)
    ballot->reason =
      g_strdup_printf (_ ("Several nodes have data (%s), so none is promoted. To use the data of %s, run: %s"),
                       with_data->str, self->node, command);
  else if (ballot->verdict == REPLICA_VERDICT_UNFIT)
    ballot->reason = g_strdup_printf (_ ("Waiting to copy the existing data from %s"), with_data->str);
  else if (ballot->verdict == REPLICA_VERDICT_UNPROVEN && !self->has_data)
    ballot->reason = g_strdup_printf (
      _ (
        "The first start waits until every node has checked for existing data. To begin with an empty database on fewer nodes, run: cluster group set %s InstanceCount=%u"),
      cluster_resource_get_group_name (resource), MAX (n_reported, 1));
  else if (ballot->verdict == REPLICA_VERDICT_UNPROVEN)
    ballot->reason = g_strdup_printf (
      _ ("The first start waits until every node has checked for existing data. To use the data of %s now, run: %s"),
      self->node, command);
}

/* Returns what rules out a promotion whatever the other copies hold, or NULL. */
static char *
find_obstacle (ReplicaBallot *ballot, ReplicaInstance *self)
{
  ReplicaServer *server = self->server;
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ALL);
  gboolean is_replica = self->record != NULL && !g_str_equal (self->record->primary, self->node);
  g_autoptr (GError) error = NULL;
  g_autofree char *chosen = NULL;
  char *reservation;

  if (self->record != NULL ? replica_instance_lacks_data (self) : !server->findings.is_usable)
    return g_strdup_printf (_ ("%s has no usable data. Waiting for a primary to copy from"), self->node);
  if (!replica_instance_fetch_epoch (self, &ballot->epoch, &error)
      || !replica_control_find_flag (self, REPLICA_VERB_FORCE, &chosen, &error)
      || (is_replica && !server->driver->check_room (server, &error)))
    return g_strdup (error->message);
  if (chosen != NULL && g_strv_contains ((const char *const *) nodes, chosen))
    return g_strdup_printf (_ ("Waiting for %s, which was chosen with force-promote"), chosen);
  if (is_replica && replica_control_awaits_acceptance (self))
    return replica_control_explain_collation (self);
  reservation = is_replica ? replica_reserve_find_obstacle (self) : NULL;
  ballot->is_deferring = reservation != NULL;
  return reservation;
}

/* After a restore of whole machines, one copy can be of a later generation than the record. It has won an election
 * against the others, or followed the winner, so it has all their acknowledged commits. That does not hold if the
 * record's primary has served since: it clears the flag. Nor does it after a forced quorum. */
static gboolean
is_only_newer_copy (ReplicaInstance *self, const ReplicaBallot *ballot)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ALL);
  g_autofree char *rival = NULL;

  return self->record != NULL && replica_election_outdates_record (self->record, &self->server->marker)
         && ballot->epoch == self->record->epoch
         && g_strv_length (nodes) >= cluster_resource_get_max_instances (self->server->resource)
         && have_all_looked (self, nodes) && replica_control_has_flag (self, REPLICA_FLAG_CONTEST)
         && replica_control_find_flag (self, REPLICA_FLAG_CONTEST, &rival, NULL) && rival == NULL;
}

static void
check_inheritance (ReplicaBallot *ballot, ReplicaInstance *self, const char *command)
{
  ReplicaServer *server = self->server;
  g_autoptr (GError) error = NULL;

  if (self->record == NULL || g_str_equal (self->record->primary, self->node)
      || server->driver->check_inheritance == NULL || server->driver->check_inheritance (server, &error)
      || (ballot->verdict != REPLICA_VERDICT_PROMOTE && !ballot->has_enough))
    return;
  ballot->verdict = REPLICA_VERDICT_UNFIT;
  ballot->has_enough = FALSE;
  g_free (ballot->reason);
  ballot->reason = g_strdup_printf (_ ("%s. To promote %s anyway, run: %s"), error->message, self->node, command);
}

/* Promotes without an election, but not beside a second server that may take writes. */
static void
force (ReplicaBallot *ballot, ReplicaInstance *self)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *node = NULL, *command = NULL;

  if (replica_control_find_stray (self, &node, &error) && node == NULL)
    {
      ballot->verdict = REPLICA_VERDICT_PROMOTE;
      ballot->is_forced = TRUE;
      return;
    }
  ballot->is_blocked |= node != NULL;
  g_free (ballot->reason);
  command = replica_instance_format_probe (self);
  ballot->reason =
    node == NULL
      ? g_strdup (error->message)
      : g_strdup_printf (
          _ ("A server that the cluster did not start is running on %s, so %s is not promoted. Stop it, and run: %s"),
          node, self->node, command);
}

void
replica_ballot_hold (ReplicaBallot *ballot, ReplicaInstance *self, const ReplicaReading *own)
{
  g_autofree char *command = replica_instance_format_command (self, REPLICA_VERB_FORCE);
  ReplicaReading stopped;

  if (replica_reserve_read (self, &stopped))
    own = &stopped;
  replica_ballot_clear (ballot);
  ballot->reason = find_obstacle (ballot, self);
  ballot->is_blocked = ballot->reason != NULL;
  /* The other nodes must not wait for one that has nothing to promote. */
  if (replica_instance_lacks_data (self))
    replica_control_set_flag (self, REPLICA_VERB_FORCE, FALSE, NULL);
  if (ballot->is_blocked)
    return;
  if (self->record == NULL)
    hold_first_election (ballot, self, command);
  else
    hold_election (ballot, self, own, command);
  check_inheritance (ballot, self, command);
  if (ballot->verdict != REPLICA_VERDICT_PROMOTE && !ballot->has_writer && !replica_instance_lacks_data (self)
      && (replica_control_has_flag (self, REPLICA_VERB_FORCE) || is_only_newer_copy (self, ballot)))
    force (ballot, self);
}

void
replica_ballot_clear (ReplicaBallot *ballot)
{
  g_free (ballot->leader);
  g_free (ballot->source);
  g_free (ballot->reason);
  *ballot = (ReplicaBallot){ .verdict = REPLICA_VERDICT_UNFIT };
}
