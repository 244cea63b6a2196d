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

#define POLL_MS 20
/* How long the first promotion waits for the initial copies. Larger databases finish them in the background. */
#define FIRST_COPIES_WAIT (60 * G_TIME_SPAN_SECOND)

/* In a failover, the most advanced replica gets the first chance. If the cluster asks again, that node is not
 * available as a primary, and this one fetches the missing commits from it. */
static gboolean
should_decline (ReplicaInstance *self)
{
  return !self->server->driver->can_catch_up || (self->record->end == 0 && self->declined != self->record->generation);
}

static void
decline (ReplicaInstance *self, const ReplicaBallot *ballot)
{
  self->declined = self->record->generation;
  cluster_resource_set_promotion_score (self->server->resource, ballot->leader, REPLICA_SCORE_AHEAD,
                                        CLUSTER_ATTRIBUTE_REBOOT, NULL);
  replica_instance_set_score (self, self->server->driver->can_catch_up ? REPLICA_SCORE_BEHIND : REPLICA_SCORE_NONE);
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
      gboolean is_running = FALSE;

      replica_follower_refresh (self, &own, &is_running, NULL);
      replica_ballot_hold (ballot, self, is_running && own.has_position ? &own : NULL);
      if (ballot->verdict == REPLICA_VERDICT_PROMOTE)
        return TRUE;
      if (ballot->verdict == REPLICA_VERDICT_BEHIND && should_decline (self))
        {
          decline (self, ballot);
          break;
        }
      if (ballot->verdict == REPLICA_VERDICT_BEHIND && !server->driver->follow (server, ballot->leader, error))
        return FALSE;
      if (own.position > position)
        {
          position = own.position;
          moved_at = g_get_monotonic_time ();
          replica_server_report (server, _("catching up with the other nodes"));
        }
      if (self->record == NULL || g_get_monotonic_time () > replica_server_get_deadline (server, moved_at))
        {
          replica_instance_set_score (self, REPLICA_SCORE_NONE);
          break;
        }
      if (!replica_server_pause (server, POLL_MS, error))
        return FALSE;
    }
  while (!self->has_failed);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, ballot->reason);
  return FALSE;
}

/* Commits wait for the replicas that are about to reconnect, and not for a primary that was lost. */
static void
expect_replicas (ReplicaInstance *self, const ReplicaRecord *previous)
{
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);
  g_autofree const char **nodes = NULL;

  g_hash_table_remove_all (self->seen);
  for (guint i = 0; previous != NULL && active[i] != NULL; i++)
    if (!g_str_equal (active[i], self->node)
        && (replica_rule_contains (&previous->rule, active[i])
            || (previous->end != 0 && g_str_equal (active[i], previous->primary))))
      replica_leader_expect (self, active[i]);
  nodes = (const char **) g_hash_table_get_keys_as_array (self->seen, NULL);
  replica_leader_make_rule (self, nodes, &self->applied);
  self->barrier = 0;
}

/* Data that no record describes becomes a new database. */
static gboolean
claim_data (ReplicaInstance *self, GError **error)
{
  g_autofree char *database = g_uuid_string_random ();

  if (replica_instance_classify (self) != REPLICA_DATA_FOREIGN)
    return TRUE;
  self->has_data = TRUE;
  return replica_server_write_marker (self->server, database, 0, error);
}

static gboolean
await_server (ReplicaInstance *self, GError **error)
{
  ReplicaReading own;

  if (!replica_instance_start (self, error))
    return FALSE;
  while (!replica_instance_read (self, &own, NULL) || !own.has_position)
    if (!replica_server_pause (self->server, POLL_MS, error))
      return FALSE;
  return TRUE;
}

/* The new record names this node as the only one with all commits before the server accepts any. */
static gboolean
take_over (ReplicaInstance *self, gboolean is_forced, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaRecord *next;
  ReplicaReading own;

  if (!claim_data (self, error) || !await_server (self, error))
    return FALSE;
  next = replica_record_new_next (self->record, server->marker.database, self->node, is_forced);
  expect_replicas (self, is_forced ? NULL : self->record);
  g_clear_pointer (&self->record, replica_record_free);
  self->record = next;
  if (!replica_instance_store_record (self, error))
    return FALSE;
  server->marker.generation = next->generation;
  self->is_primary = TRUE;
  if (!server->driver->promote (server, &self->applied, &next->start, error)
      || !replica_instance_read (self, &own, error)
      || !replica_server_write_marker (server, next->database, next->generation, error))
    return FALSE;
  g_free (next->history);
  next->history = g_strdup (own.history);
  return replica_instance_store_record (self, error);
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
    replica_server_report (self->server, _("waiting for the replicas to copy the database"));
  while (!(replica_leader_step (self, NULL) && are_copies_done (self, before)) && !self->has_failed
         && g_get_monotonic_time () < deadline && replica_server_pause (self->server, 200, NULL));
}

ClusterResourceResult
replica_promotion_promote (ReplicaInstance *self, GError **error)
{
  g_auto (ReplicaBallot) ballot = { 0 };
  g_autoptr (GHashTable) first_states = NULL;

  if (!replica_instance_load_record (self, error) || !win_election (self, &ballot, error))
    return self->has_failed ? CLUSTER_RESOURCE_FAILED : CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  if (self->record == NULL)
    first_states = replica_instance_list_states (self, NULL);
  if (!take_over (self, ballot.is_forced, error))
    return CLUSTER_RESOURCE_FAILED;
  if (ballot.is_forced)
    replica_control_withdraw (self, REPLICA_VERB_FORCE, NULL);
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
  /* With the final position on record, a replica that has reached it needs no other node's answer. */
  if (self->record->end != 0 && !replica_instance_store_record (self, &problem))
    cluster_resource_log (self->server->resource, G_LOG_LEVEL_WARNING, "%s", problem->message);
  return TRUE;
}
