/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "replica-ballot.h"
#include "replica-control.h"
#include "replica-follower.h"
#include "replica-rejoin.h"
#include "replica-relay.h"
#include "replica-reserve.h"
#include "replica-seal.h"
#include "replica-takeover.h"

/* A replica that gets nothing from a running primary for this many ReplicaTimeoutMs is copied again. */
#define STALLED_TIMEOUTS 30
/* With more log than this left to replay, a switchover would keep the clients waiting. */
#define BACKLOG_MAX (256 << 20)
/* A replica with more lag than this is the last choice for a switchover. */
#define CLOSE_LAG (3 * G_TIME_SPAN_SECOND)
/* How long a replica expects a seal after the cluster has announced a promotion. */
#define SEAL_WAIT G_TIME_SPAN_SECOND

/* A switchover needs the score of its target to last through the short time without a primary. */
static void
withdraw_if_overdue (ReplicaInstance *self)
{
  if (self->healthy_at == 0 || g_get_monotonic_time () > replica_server_get_deadline (self->server, self->healthy_at))
    replica_instance_withdraw (self);
}

/* Returns for how long the replica has got nothing although the primary has more. */
static gint64
measure_stall (ReplicaInstance *self, const ReplicaReading *own, const ReplicaReading *primary)
{
  gint64 now = g_get_monotonic_time ();

  if (own->position != self->position || (own->position == primary->position && self->is_ready))
    self->advanced_at = now;
  self->position = own->position;
  return now - self->advanced_at;
}

/* A restored copy may have confirmed anything that the primary had when they met again. */
static gboolean
redeem (ReplicaInstance *self, const ReplicaReading *own, guint64 owed, GError **error)
{
  if (self->server->marker.state != REPLICA_COPY_RESTORED || owed == 0 || own->replayed < owed)
    return TRUE;
  self->owed = 0;
  return replica_custody_mark (self->custody, REPLICA_COPY_INTACT, error);
}

static gboolean
is_joining (gpointer node, gpointer state, gpointer unused)
{
  return g_str_equal (state, REPLICA_STATE_JOINING);
}

/* A restart that can wait leaves the other replicas to confirm commits meanwhile. */
static gboolean
restart_if_needed (ReplicaInstance *self, const ReplicaReading *own, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaRestart need =
    server->driver->needs_restart != NULL ? server->driver->needs_restart (server) : REPLICA_RESTART_NONE;
  g_autoptr (GHashTable) states =
    need == REPLICA_RESTART_WANTED && own->is_streaming ? replica_instance_list_states (self, NULL) : NULL;

  if (need != REPLICA_RESTART_REQUIRED && (states == NULL || g_hash_table_find (states, is_joining, NULL) != NULL))
    return TRUE;
  replica_instance_set_state (self, REPLICA_STATE_JOINING);
  replica_instance_set_status (self, "%s", _ ("Restarting with the limits of the primary"));
  return server->driver->stop (server, error);
}

/* What makes this node a poor primary although its data is complete, or NULL. */
static const char *
find_obstacle (ReplicaInstance *self)
{
  if (replica_control_has_flag (self, REPLICA_FLAG_BLOCKED))
    return _ ("Its port accepts no connections from the primary. Check the firewall");
  return self->server->obstacle;
}

static gboolean
is_last_resort (ReplicaInstance *self)
{
  return self->server->is_last_resort || self->server->other_collation != NULL;
}

/* Positions can be compared only within one history, and only while the primary answers. */
static void
measure_lag (ReplicaInstance *self, const ReplicaReading *own, const ReplicaReading *primary)
{
  gint64 limit = cluster_resource_get_integer (self->server->resource, "MaxLagMs") * G_TIME_SPAN_MILLISECOND;
  gint64 lag = replica_lag_measure (&self->lag, self->record->generation, primary->position, own->replayed,
                                    g_get_monotonic_time ());

  self->sample.lag = lag;
  self->sample.has_lag = TRUE;
  self->is_close = replica_lag_is_within (&self->lag, lag, CLOSE_LAG, self->is_close);
  self->is_fresh = limit == 0 || replica_lag_is_within (&self->lag, lag, limit, self->is_fresh);
}

/* The cluster refuses a switchover to a node without a score. */
static void
report_streaming (ReplicaInstance *self, const ReplicaReading *own)
{
  const char *primary = self->record->primary;
  g_autoptr (GError) error = NULL;
  g_autofree char *collation =
    replica_control_awaits_acceptance (self) ? replica_control_explain_collation (self) : NULL;
  const char *obstacle = collation != NULL ? collation : find_obstacle (self);
  gboolean serves_readers = self->is_fresh && self->server->other_collation == NULL;
  int score = self->is_close && !is_last_resort (self) ? REPLICA_SCORE_READY : REPLICA_SCORE_BEHIND;

  if (!own->is_streaming)
    {
      withdraw_if_overdue (self);
      replica_instance_set_status (self, own->is_copying ? _ ("Copying the database from %s") : _ ("Connecting to %s"),
                                   primary);
      return;
    }
  if (!self->server->driver->check_room (self->server, &error))
    obstacle = error->message;
  else if (own->position > own->replayed + BACKLOG_MAX || self->server->marker.state == REPLICA_COPY_RESTORED)
    obstacle = _ ("Its replay has not caught up");
  self->healthy_at = g_get_monotonic_time ();
  self->is_ready = TRUE;
  self->is_settled = self->lag.is_exact;
  replica_instance_set_score (self, obstacle == NULL ? score : REPLICA_SCORE_NONE);
  replica_instance_set_state (self, serves_readers ? REPLICA_STATE_REPLICA : REPLICA_STATE_LAGGING);
  if (obstacle == NULL)
    replica_instance_set_status (self, _ ("Streaming from %s"), primary);
  else
    replica_instance_set_status (self, _ ("Streaming from %s, but not ready for a switchover. %s"), primary, obstacle);
}

static gboolean
stream (ReplicaInstance *self, const ReplicaReading *own, const ReplicaReading *primary, GError **error)
{
  ReplicaServer *server = self->server;
  gint64 stall = measure_stall (self, own, primary);
  g_autoptr (GError) problem = NULL;

  measure_lag (self, own, primary);
  /* Redis shows no position while it copies. */
  if (server->driver->is_stranded == NULL)
    self->advanced_at = g_get_monotonic_time ();
  else if (stall > G_TIME_SPAN_SECOND && server->driver->is_stranded (server, self->record->primary, own->position))
    return replica_rejoin_copy (
      self, server->marker.state == REPLICA_COPY_INTACT ? REPLICA_DISPOSAL_OUTDATED : REPLICA_DISPOSAL_KEEP, error);
  else if (!own->is_streaming && !self->has_copied
           && stall > STALLED_TIMEOUTS * replica_server_get_deadline (server, 0))
    return replica_rejoin_copy (self, REPLICA_DISPOSAL_KEEP, error);
  if (self->owed == 0 && server->marker.state == REPLICA_COPY_RESTORED)
    self->owed = primary->position;
  if (!redeem (self, own, self->owed, error))
    return FALSE;
  server->driver->shadow (server, self->record->primary, &problem);
  if (!g_cancellable_is_cancelled (server->hurry))
    replica_server_show (server, "problem", problem != NULL ? problem->message : NULL);
  self->is_fresh &= !server->has_old_rules;
  report_streaming (self, own);
  return TRUE;
}

/* The node that the record names may have been evicted. */
static gboolean
can_follow (ReplicaInstance *self)
{
  const ReplicaRecord *record = self->record;
  g_autofree char *address = record != NULL ? replica_server_dup_address (self->server, record->primary, NULL) : NULL;

  return address != NULL && replica_record_is_open (record) && !record->is_sealed
         && !g_str_equal (record->primary, self->node);
}

/* Without a log, nothing can show that restored data is a part of the primary's. */
static gboolean
is_unverifiable (ReplicaInstance *self)
{
  return !self->server->driver->has_log && self->server->marker.state == REPLICA_COPY_RESTORED;
}

/* @own is NULL if the local server does not run or has no position yet. */
static gboolean
serve_primary (ReplicaInstance *self, const ReplicaReading *own, const ReplicaReading *primary, GError **error)
{
  ReplicaData data = replica_instance_classify (self);
  g_autofree char *command = NULL;

  if (data == REPLICA_DATA_FOREIGN && self->has_data && !replica_takeover_is_former_replica (self)
      && !replica_election_outdates_record (self->record, &self->server->marker))
    {
      command = replica_instance_format_command (self, REPLICA_VERB_REBUILD);
      replica_instance_withdraw (self);
      replica_instance_set_status (self,
                                   _ ("%s holds other data, so %s does not replicate. To set that data aside, run: %s"),
                                   self->server->directory, self->node, command);
      self->is_settled = self->is_ready = TRUE;
      return TRUE;
    }
  if (data < REPLICA_DATA_EARLIER || !self->server->findings.is_usable || is_unverifiable (self))
    return replica_rejoin_copy (self, REPLICA_DISPOSAL_KEEP, error);
  if (own == NULL)
    return TRUE;
  return data == REPLICA_DATA_CURRENT ? stream (self, own, primary, error) : replica_rejoin_repair (self, own, error);
}

static void
stand_for_election (ReplicaInstance *self, const ReplicaReading *own)
{
  g_auto (ReplicaBallot) ballot = { 0 };
  gboolean was_primary = self->record != NULL && g_str_equal (self->record->primary, self->node);

  self->advanced_at = g_get_monotonic_time ();
  if (self->record == NULL)
    replica_takeover_publish (self);
  else if (replica_instance_lacks_data (self))
    replica_instance_set_state (self, REPLICA_STATE_EMPTY);
  replica_ballot_hold (&ballot, self, own);
  if (g_cancellable_is_cancelled (self->server->hurry))
    return;
  self->is_ready |= own != NULL || self->server->process == NULL;
  self->sample.is_deferring = ballot.is_deferring;
  /* Only a running server can fetch what it lacks. */
  if (ballot.verdict == REPLICA_VERDICT_BEHIND)
    replica_reserve_end (self);
  if (ballot.verdict == REPLICA_VERDICT_PROMOTE)
    {
      int score = find_obstacle (self) != NULL || is_last_resort (self) ? REPLICA_SCORE_BEHIND : REPLICA_SCORE_AHEAD;

      self->healthy_at = g_get_monotonic_time ();
      replica_instance_set_score (self, was_primary || ballot.is_forced ? REPLICA_SCORE_PRIMARY : score);
      replica_instance_set_status (self, "%s", _ ("Ready for promotion"));
      return;
    }
  if (ballot.verdict == REPLICA_VERDICT_BEHIND && self->server->driver->has_log)
    replica_instance_set_score (self, REPLICA_SCORE_BEHIND);
  else if (self->record == NULL || ballot.is_blocked)
    replica_instance_set_score (self, REPLICA_SCORE_NONE);
  else
    withdraw_if_overdue (self);
  replica_instance_set_status (self, "%s", ballot.reason);
}

/* A primary that no replica reaches acknowledges no commits while its record names them. The cluster can move the role
 * away from it only while one of them has a score. The primary must know the cause before it would continue alone. */
static void
wait_for_primary (ReplicaInstance *self, gboolean is_running)
{
  const ReplicaRule *rule = &self->record->rule;
  gboolean is_strict = replica_server_has_mode (self->server, "strict");
  gint64 timeout = replica_server_get_deadline (self->server, 0), absence = g_get_monotonic_time () - self->healthy_at;

  if (!is_running || !(is_strict || self->server->driver->has_log) || rule->copies == 0
      || !replica_rule_contains (rule, self->node))
    {
      withdraw_if_overdue (self);
      return;
    }
  self->sample.is_shut_out = !is_strict && absence > timeout / 2;
  if (absence > timeout)
    {
      replica_instance_set_score (self,
                                  replica_control_awaits_acceptance (self) ? REPLICA_SCORE_NONE : REPLICA_SCORE_BEHIND);
      replica_instance_set_state (self, REPLICA_STATE_JOINING);
    }
}

static gboolean
has_primary_elsewhere (ReplicaInstance *self)
{
  g_auto (GStrv) primaries = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_PRIMARY);

  return g_strv_contains ((const char *const *) primaries, self->record->primary);
}

/* An election is about to wait until this replica has obeyed the seal. A query to a lost primary would delay that. */
static gboolean
is_seal_near (ReplicaInstance *self)
{
  gint64 now = g_get_monotonic_time ();

  if (g_atomic_int_compare_and_exchange (&self->is_promotion_announced, TRUE, FALSE) && self->record != NULL)
    {
      self->announced_at = now;
      self->announced_in = self->record->generation;
    }
  return self->is_ready && self->server->driver->has_log && can_follow (self) && self->record->end == 0
         && self->record->generation == self->announced_in && now < self->announced_at + SEAL_WAIT
         && !has_primary_elsewhere (self);
}

/* Sets @reading to that of the server that the record names, and returns whether it is this generation's primary. */
static gboolean
read_primary (ReplicaInstance *self, ReplicaReading *reading, GError **error)
{
  return can_follow (self) && self->server->driver->read (self->server, self->record->primary, reading, error)
         && reading->is_primary && g_str_equal (reading->history, self->record->history);
}

/* A primary that does not answer may still need this replica's confirmations. One that was demoted or has stopped does
 * not, and may come back with other data. */
static gboolean
is_gone (const ReplicaReading *own, const ReplicaReading *primary, const GError *unreachable)
{
  if (unreachable == NULL)
    return !primary->is_primary;
  return !own->is_streaming && g_error_matches (unreachable, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY);
}

gboolean
replica_follower_refresh (ReplicaInstance *self, ReplicaReading *own, gboolean *is_running, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaData data = replica_instance_classify (self);

  *is_running = FALSE;
  if (replica_reserve_update (self))
    return TRUE;
  if (!server->findings.is_usable || data < REPLICA_DATA_ELECTED || is_unverifiable (self))
    return server->process == NULL || server->driver->stop (server, error);
  if (!replica_instance_start (self, error) || !replica_instance_read (self, own, error)
      || (data == REPLICA_DATA_EARLIER && !replica_rejoin_try (self, own, error))
      || (data == REPLICA_DATA_CURRENT && !redeem (self, own, self->record->end, error))
      || (server->process != NULL && !restart_if_needed (self, own, error)))
    return FALSE;
  if (!own->has_position)
    self->advanced_at = g_get_monotonic_time ();
  *is_running = server->process != NULL;
  return !*is_running || server->driver->maintain (server, FALSE, error);
}

gboolean
replica_follower_step (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaReading own = { 0 }, primary = { 0 };
  g_autoptr (GError) unreachable = NULL;
  gboolean is_running, has_primary;

  if (!replica_instance_load_record (self, error))
    return FALSE;
  replica_seal_obey (self);
  replica_relay_answer (self);
  /* This comes first, because the server may be unable to start. */
  if (replica_control_has_flag (self, REPLICA_VERB_REBUILD) && read_primary (self, &primary, NULL))
    return replica_rejoin_copy (
      self, replica_control_has_flag (self, REPLICA_FLAG_DISCARD) ? REPLICA_DISPOSAL_DISCARD : REPLICA_DISPOSAL_KEEP,
      error);
  if (!replica_follower_refresh (self, &own, &is_running, error))
    {
      withdraw_if_overdue (self);
      return FALSE;
    }
  if (is_seal_near (self))
    return TRUE;
  has_primary = read_primary (self, &primary, &unreachable);
  self->sample.has_primary = has_primary;
  self->sample.primary_position = primary.position;
  if (unreachable != NULL && self->sample.unreachable == NULL)
    self->sample.unreachable = g_error_copy (unreachable);
  if (is_running && replica_instance_classify (self) == REPLICA_DATA_CURRENT
      && (has_primary || is_gone (&own, &primary, unreachable))
      && !server->driver->follow (server, has_primary ? self->record->primary : NULL, error))
    return FALSE;
  is_running &= own.has_position;
  if (has_primary)
    return serve_primary (self, is_running ? &own : NULL, &primary, error);
  if (g_cancellable_is_cancelled (server->hurry))
    return TRUE;
  if (unreachable != NULL && has_primary_elsewhere (self))
    {
      wait_for_primary (self, is_running);
      replica_instance_set_status (self, _ ("Cannot reach the primary %s: %s"), self->record->primary,
                                   unreachable->message);
    }
  else
    stand_for_election (self, is_running ? &own : NULL);
  return TRUE;
}
