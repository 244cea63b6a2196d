/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "replica-ballot.h"
#include "replica-control.h"
#include "replica-follower.h"
#include "replica-leader.h"
#include "replica-promotion.h"
#include "replica-reach.h"
#include "replica-relay.h"
#include "replica-reserve.h"
#include "replica-seal.h"

#define POLL_MS 20
/* A log may end in an incomplete entry. If more than this cannot be replayed, the log is damaged. */
#define INCOMPLETE_MAX (1 << 20)
/* How long the first promotion waits for the initial copies. Larger databases finish them in the background. */
#define FIRST_COPIES_WAIT (60 * G_TIME_SPAN_SECOND)

/* In a failover, the most advanced replica gets the first chance. If the cluster asks again, that node is not
 * available as a primary, and this one fetches the missing commits from it. Clients may be unable to reach a node that
 * this one cannot reach, so such a node gets its chance only if there is no other way. */
static gboolean
should_decline (ReplicaInstance *self, const ReplicaBallot *ballot)
{
  if (!self->server->driver->has_log)
    return TRUE;
  return self->record->end == 0 && self->declined != self->record->generation
         && (ballot->source != NULL ? g_str_equal (ballot->source, ballot->leader) : !ballot->has_enough);
}

/* The log that this node lacks may hold commits that did not wait for a replica, so it is fetched if possible. A
 * demoted primary answers again when it has restarted. */
static gboolean
may_get_tail (ReplicaInstance *self, const ReplicaBallot *ballot)
{
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);

  return ballot->source != NULL
         || (self->record->end != 0 && g_strv_contains ((const char *const *) active, self->record->primary));
}

static void
decline (ReplicaInstance *self, const ReplicaBallot *ballot)
{
  self->declined = self->record->generation;
  cluster_resource_set_promotion_score (self->server->resource, ballot->leader, REPLICA_SCORE_AHEAD,
                                        CLUSTER_ATTRIBUTE_REBOOT, NULL);
  replica_instance_set_score (self, self->server->driver->has_log ? REPLICA_SCORE_BEHIND : REPLICA_SCORE_NONE);
}

/* Repeats the election while this node catches up or others may still answer, until nothing has moved for
 * ReplicaTimeoutMs. */
static gboolean
win_election (ReplicaInstance *self, ReplicaBallot *ballot, GError **error)
{
  ReplicaServer *server = self->server;
  gint64 moved_at = g_get_monotonic_time ();
  guint64 position = 0;

  do
    {
      ReplicaReading own = { 0 };
      gboolean is_running = FALSE, is_late, has_won;

      replica_reach_choose_routes (self->routes, server);
      replica_seal_obey (self);
      replica_follower_refresh (self, &own, &is_running, NULL);
      replica_ballot_hold (ballot, self, is_running && own.has_position ? &own : NULL);
      is_late = g_get_monotonic_time () > replica_server_get_deadline (server, moved_at);
      is_late &= own.position <= position;
      has_won =
        ballot->verdict == REPLICA_VERDICT_PROMOTE || (ballot->has_enough && (is_late || !may_get_tail (self, ballot)));
      if (has_won && !self->has_failed && (!ballot->is_early || is_late))
        return TRUE;
      if (ballot->verdict == REPLICA_VERDICT_BEHIND && (self->reserved_end != 0 || should_decline (self, ballot)))
        {
          decline (self, ballot);
          break;
        }
      if (ballot->verdict == REPLICA_VERDICT_BEHIND && ballot->source != NULL
          && !server->driver->follow (server, ballot->source, error))
        return FALSE;
      if (own.position > position)
        {
          position = own.position;
          moved_at = g_get_monotonic_time ();
          replica_server_report (server, _ ("catching up with the other nodes"));
        }
      else if (self->record == NULL || is_late || (ballot->is_blocked && !ballot->is_forced))
        {
          replica_instance_set_score (self, REPLICA_SCORE_NONE);
          break;
        }
      if (!replica_server_pause (server, POLL_MS, error))
        return FALSE;
    }
  while (!self->has_failed);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       ballot->reason != NULL ? ballot->reason : _ ("The database server has failed"));
  return FALSE;
}

/* Commits wait for the replicas that are about to reconnect, and not for a primary that was lost. */
static void
expect_replicas (ReplicaInstance *self, const ReplicaRecord *previous)
{
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);
  g_autofree const char **nodes = NULL;

  g_hash_table_remove_all (self->seen);
  g_hash_table_remove_all (self->reach);
  for (guint i = 0; previous != NULL && active[i] != NULL; i++)
    if (!g_str_equal (active[i], self->node)
        && (replica_rule_contains (&previous->rule, active[i])
            || (previous->end != 0 && g_str_equal (active[i], previous->primary))))
      replica_leader_expect (self, active[i]);
  nodes = (const char **) g_hash_table_get_keys_as_array (self->seen, NULL);
  replica_leader_make_rule (self, nodes, &self->applied);
  self->is_strict = replica_server_has_mode (self->server, "strict");
  self->barrier = self->unconfirmed = 0;
  self->unconfirmed_us = 0;
}

static gboolean
await_server (ReplicaInstance *self, ReplicaReading *own, GError **error)
{
  for (;;)
    {
      g_autoptr (GError) problem = NULL;

      if (replica_instance_start (self, &problem) && replica_instance_read (self, own, &problem) && own->has_position)
        return TRUE;
      if (self->has_failed && problem != NULL)
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return FALSE;
        }
      replica_server_report (self->server, _ ("replaying the log"));
      if (!replica_server_pause (self->server, POLL_MS, error))
        return FALSE;
    }
}

static gboolean
check_replayed (ReplicaInstance *self, guint64 replayed, guint64 required, GError **error)
{
  g_autofree char *command = replica_instance_format_command (self, REPLICA_VERB_FORCE);

  if (replayed >= required)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _ ("%s cannot replay all acknowledged commits, so it is not promoted. To accept the loss, run: %s"),
               self->node, command);
  return FALSE;
}

static gboolean
finish_replay (ReplicaInstance *self, ReplicaReading *own, GError **error)
{
  ReplicaServer *server = self->server;

  return await_server (self, own, error) && server->driver->follow (server, NULL, error)
         && server->driver->finish_replay (server, error) && replica_instance_read (self, own, error);
}

/* The election compared what the servers have received. This checks the data itself, while the node can still refuse.
 */
static gboolean
verify (ReplicaInstance *self, ReplicaBallot *ballot, ReplicaReading *own, GError **error)
{
  ReplicaServer *server = self->server;
  gboolean is_reserved = replica_reserve_read (self, own);
  ReplicaMarker found;

  replica_server_examine (server);
  if (server->process == NULL && replica_instance_classify (self) < REPLICA_DATA_ELECTED
      && (server->findings.was_writable || server->findings.wants_recovery))
    {
      self->has_failed = !replica_custody_check (self->custody, error);
      return !self->has_failed;
    }
  if (!(is_reserved ? replica_reserve_check (self, error) : finish_replay (self, own, error)))
    return FALSE;
  if (self->record == NULL || ballot->is_forced)
    return TRUE;
  if (!replica_custody_assess (self->custody, self->record, &found, error))
    return FALSE;
  if (found.state != server->marker.state || found.generation != server->marker.generation)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("The files in %s were replaced outside the cluster"),
                   server->directory);
      self->has_failed = TRUE;
      return FALSE;
    }
  if (is_reserved)
    return TRUE;
  ballot->required = replica_election_get_required (ballot->required, own->position, INCOMPLETE_MAX);
  ballot->is_forced = own->replayed < ballot->required && replica_control_has_flag (self, REPLICA_VERB_FORCE);
  return ballot->is_forced || check_replayed (self, own->replayed, ballot->required, error);
}

/* Data that no record describes becomes a new database. */
static ReplicaRecord *
draft_record (ReplicaInstance *self, const ReplicaBallot *ballot)
{
  const ReplicaMarker *marker = &self->server->marker;
  gboolean is_known = self->record != NULL && g_str_equal (marker->database, self->record->database);
  g_autofree char *database = is_known ? g_strdup (marker->database) : g_uuid_string_random ();
  ReplicaRecord *next = replica_record_new_next (self->record, database, self->node, ballot->epoch);

  /* With the time, a record that was restored from a backup does not reuse the generation of a newer copy. */
  next->generation = MAX (next->generation, (guint64) (g_get_real_time () / G_TIME_SPAN_SECOND));
  if (is_known)
    next->generation = MAX (next->generation, marker->generation + 1);
  next->base = next->generation;
  return next;
}

/* The server acknowledges nothing until the new record is stored. If the promotion fails before that, the old record
 * is still true, and the old primary or another replica can take the role. */
static gboolean
take_over (ReplicaInstance *self, const ReplicaBallot *ballot, ReplicaReading *own, GError **error)
{
  ReplicaServer *server = self->server;
  const ReplicaRecord *previous = ballot->is_forced ? NULL : self->record;
  g_autoptr (ReplicaRecord) next = draft_record (self, ballot);
  gboolean is_resumed = server->marker.state == REPLICA_COPY_PROMOTING;
  ReplicaMarker marker = { .generation = previous != NULL ? previous->generation : 0,
                           .state = REPLICA_COPY_PROMOTING,
                           .elected = is_resumed ? server->marker.elected : own->replayed,
                           .is_sole = server->marker.is_sole || server->marker.state == REPLICA_COPY_EXTENDED };
  gboolean is_planned = previous == NULL || previous->end != 0;
  gboolean keeps_timeline = self->reserved_end != 0;

  self->reserved_end = 0;
  expect_replicas (self, previous);
  if (!replica_custody_set_marker (self->custody, next->database, &marker, error))
    return FALSE;
  self->is_primary = self->has_data = TRUE;
  server->promoted_generation = next->generation;
  if (!server->driver->promote (server, &self->applied, is_planned, &next->start, error)
      || !replica_instance_read (self, own, error))
    return FALSE;
  if (keeps_timeline)
    next->start = own->position;
  if (previous != NULL && !check_replayed (self, next->start, ballot->required, error))
    return FALSE;
  if (previous != NULL && keeps_timeline)
    replica_record_resume (next, previous, next->start, ballot->tail);
  else if (previous != NULL)
    replica_record_continue (next, previous, is_resumed ? MIN (marker.elected, next->start) : next->start,
                             ballot->tail);
  replica_server_examine (server);
  next->system = server->findings.system;
  next->timeline = server->findings.timeline;
  g_free (next->history);
  next->history = g_strdup (own->history);
  g_clear_pointer (&self->record, replica_record_free);
  self->record = g_steal_pointer (&next);
  marker = (ReplicaMarker){ .generation = self->record->generation };
  if (!server->driver->maintain (server, TRUE, error) || !replica_instance_store_record (self, error)
      || !replica_custody_set_marker (self->custody, self->record->database, &marker, error))
    return FALSE;
  server->promoted_generation = 0;
  return self->applied.copies > 0 || replica_leader_enforce (self, &self->applied, error);
}

static gboolean
are_copies_done (ReplicaInstance *self, GHashTable *before)
{
  g_autoptr (GHashTable) states = replica_instance_list_states (self, NULL);
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);

  for (guint i = 0; states != NULL && active[i] != NULL; i++)
    if (!g_str_equal (active[i], self->node)
        && g_strcmp0 (g_hash_table_lookup (before, active[i]), REPLICA_STATE_EMPTY) == 0
        && (!replica_rule_contains (&self->record->rule, active[i])
            || g_strcmp0 (g_hash_table_lookup (states, active[i]), REPLICA_STATE_REPLICA) != 0))
      return FALSE;
  return states != NULL && replica_rule_equal (&self->record->rule, &self->applied);
}

/* A new database is then protected by the time its address is online. */
static void
await_first_copies (ReplicaInstance *self, GHashTable *before)
{
  gint64 deadline = g_get_monotonic_time () + FIRST_COPIES_WAIT;

  do
    replica_server_report (self->server, _ ("waiting for the replicas to copy the database"));
  while (!(replica_leader_step (self, NULL) && are_copies_done (self, before)) && !self->has_failed
         && g_get_monotonic_time () < deadline && replica_server_pause (self->server, 200, NULL));
}

ClusterResourceResult
replica_promotion_promote (ReplicaInstance *self, GError **error)
{
  g_auto (ReplicaBallot) ballot = { 0 };
  g_autoptr (GHashTable) first_states = NULL;
  ReplicaReading own = { 0 };
  gboolean has_won, is_done;

  /* A candidate that declined may have raised the score of this node. */
  self->score = 0;
  replica_relay_begin (self);
  has_won = replica_seal_place (self, error) && win_election (self, &ballot, error);
  replica_relay_end (self);
  if (!has_won || !verify (self, &ballot, &own, error))
    return self->has_failed ? CLUSTER_RESOURCE_FAILED : CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  if (self->record == NULL)
    first_states = replica_instance_list_states (self, NULL);
  is_done = take_over (self, &ballot, &own, error);
  /* A recovery that has failed would only fail again, so the cluster asks once more. */
  if (ballot.is_forced && (is_done || self->server->findings.wants_recovery))
    replica_control_set_flag (self, REPLICA_VERB_FORCE, FALSE, NULL);
  if (!is_done)
    return CLUSTER_RESOURCE_FAILED;
  if (first_states != NULL)
    await_first_copies (self, first_states);
  return CLUSTER_RESOURCE_DONE;
}

gboolean
replica_promotion_demote (ReplicaInstance *self, GError **error)
{
  g_autoptr (GError) problem = NULL;

  if (!self->server->driver->demote (self->server, &self->record->end, error))
    return FALSE;
  self->is_primary = FALSE;
  self->healthy_at = g_get_monotonic_time ();
  if (replica_custody_stamp (self->custody, self->server->process == NULL, NULL))
    self->record->stamp = self->server->marker.stamp;
  /* With the final position on record, a replica that has reached it needs no other node's answer. */
  if (!replica_instance_store_record (self, &problem))
    cluster_resource_log (self->server->resource, G_LOG_LEVEL_WARNING, "%s", problem->message);
  replica_reserve_begin (self);
  return TRUE;
}
