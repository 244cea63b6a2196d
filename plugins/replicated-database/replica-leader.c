/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "replica-control.h"
#include "replica-leader.h"
#include "replica-reach.h"

#define POLL_MS 20
/* The checks from outside need about 15 s to move a group whose port is closed. */
#define FAILOVER_WAIT (30 * G_TIME_SPAN_SECOND)

/* The cluster does not announce that it has given a stop up, so a release expires. */
static gboolean
is_released (ReplicaInstance *self, const char *node)
{
  const gint64 *since = g_hash_table_lookup (self->released, node);

  return since != NULL && g_get_monotonic_time () <= replica_server_get_deadline (self->server, *since);
}

static void
mark_released (ReplicaInstance *self, const char *const *nodes)
{
  gint64 now = g_get_monotonic_time ();

  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_hash_table_remove (self->seen, nodes[i]);
      g_hash_table_insert (self->released, g_strdup (nodes[i]), g_memdup2 (&now, sizeof now));
    }
}

/* If a running replica cannot connect, clients may be unable to as well. A primary that continued alone could then not
 * be replaced, so it first gives the cluster time for a failover. */
static gboolean
awaits_failover (ReplicaInstance *self, gint64 now)
{
  g_autofree char *node = NULL;
  gboolean is_recent = FALSE;

  for (guint i = 0; self->record->rule.copies > 0 && self->record->rule.nodes[i] != NULL; i++)
    {
      const gint64 *seen_at = g_hash_table_lookup (self->seen, self->record->rule.nodes[i]);

      is_recent |= seen_at != NULL && now <= replica_server_get_deadline (self->server, *seen_at) + FAILOVER_WAIT;
    }
  return is_recent && (!replica_control_find_flag (self, REPLICA_FLAG_SHUT_OUT, &node, NULL) || node != NULL);
}

static void
choose_target (ReplicaInstance *self, GHashTable *positions, ReplicaRule *target)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) nodes = NULL;
  gint64 now = g_get_monotonic_time ();
  GHashTableIter iter;
  gpointer node, seen_at;

  g_hash_table_iter_init (&iter, positions);
  while (g_hash_table_iter_next (&iter, &node, NULL))
    if (!is_released (self, node))
      replica_leader_expect (self, node);
  g_hash_table_iter_init (&iter, self->seen);
  while (g_hash_table_iter_next (&iter, &node, &seen_at))
    if (now <= replica_server_get_deadline (self->server, *(gint64 *) seen_at))
      g_strv_builder_add (builder, node);
  nodes = g_strv_builder_end (builder);
  if (nodes[0] == NULL && (replica_server_has_mode (self->server, "strict") || awaits_failover (self, now)))
    replica_leader_make_rule (self, (const char *const *) self->record->rule.nodes, target);
  else
    replica_leader_make_rule (self, (const char *const *) nodes, target);
}

/* Whether the target rule would keep commits waiting for a replica that has not reached @position. */
static gboolean
is_target_behind (ReplicaInstance *self, guint64 position)
{
  g_autoptr (GHashTable) positions = replica_positions_new ();
  g_auto (ReplicaRule) target = { 0 };
  gboolean is_enforced;

  if (!self->server->driver->list_replicas (self->server, positions, &is_enforced, NULL))
    return FALSE;
  choose_target (self, positions, &target);
  return replica_positions_count (positions, &target, position) < target.copies;
}

/* Takes the stored record as the truth, since a write that failed may still have been committed. */
static gboolean
reload_record (ReplicaInstance *self, GError **error)
{
  g_autoptr (ReplicaRecord) stored = NULL;

  if (!replica_instance_fetch_record (self, &stored, error))
    return FALSE;
  if (stored != NULL && stored->generation > self->record->generation)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _ ("%s was promoted while this primary was still running"), stored->primary);
      self->has_failed = TRUE;
      return FALSE;
    }
  if (stored != NULL && stored->generation == self->record->generation && stored->is_sealed)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                           _ ("Another node has begun to take over while this primary was still running"));
      self->has_failed = TRUE;
      return FALSE;
    }
  if (stored == NULL || stored->generation < self->record->generation)
    {
      g_free (self->record->replaces);
      self->record->replaces = stored != NULL ? g_strdup (stored->replaces) : NULL;
      self->record->rule.copies = 0;
      self->barrier = 0;
      return replica_instance_store_record (self, error);
    }
  replica_record_free (self->record);
  self->record = g_steal_pointer (&stored);
  return TRUE;
}

static gboolean
take_step (ReplicaInstance *self, ReplicaStep step, const ReplicaRule *target, const ReplicaRule *next, GError **error)
{
  ReplicaReading own;

  switch (step)
    {
    case REPLICA_STEP_RECORD:
      replica_rule_set (&self->record->rule, (const char *const *) next->nodes, next->copies);
      return replica_instance_store_record (self, error);
    case REPLICA_STEP_APPLY:
      replica_rule_clear (&self->applied);
      self->barrier = 0;
      if (!replica_leader_enforce (self, target, error))
        return FALSE;
      replica_rule_set (&self->applied, (const char *const *) target->nodes, target->copies);
      return TRUE;
    case REPLICA_STEP_MEASURE:
      if (!replica_instance_read (self, &own, error))
        return FALSE;
      self->barrier = MAX (own.position, 1);
      return TRUE;
    case REPLICA_STEP_DONE:
    case REPLICA_STEP_WAIT:
      break;
    }
  return TRUE;
}

static gboolean
move_rule (ReplicaInstance *self, GHashTable *positions, GError **error)
{
  g_auto (ReplicaRule) target = { 0 };
  g_auto (ReplicaRule) next = { 0 };
  ReplicaStep step;

  choose_target (self, positions, &target);
  if (self->is_strict != replica_server_has_mode (self->server, "strict"))
    replica_rule_clear (&self->applied);
  do
    {
      step = replica_election_plan_step (&self->record->rule, &self->applied, &target, self->barrier, positions, &next);
      if (!take_step (self, step, &target, &next, error))
        return FALSE;
    }
  while (step != REPLICA_STEP_DONE && step != REPLICA_STEP_WAIT);
  self->is_settled =
    step == REPLICA_STEP_DONE
    && g_hash_table_size (positions) + 1 >= cluster_resource_get_max_instances (self->server->resource);
  return TRUE;
}

static gboolean
is_confirmed (ReplicaInstance *self, GHashTable *positions, guint64 position)
{
  return self->applied.nodes != NULL
         && replica_positions_count (positions, &self->applied, position) >= self->applied.copies;
}

/* Under load the replicas have never confirmed the present position, so an earlier one is remembered until they have.
 */
static void
note_acknowledged (ReplicaInstance *self, GHashTable *positions, guint64 present)
{
  if (self->unconfirmed_us == 0)
    self->unconfirmed_us = g_get_monotonic_time ();
  if (!is_confirmed (self, positions, self->unconfirmed))
    {
      if (self->applied.copies > 0)
        self->sample.stalled_us = g_get_monotonic_time () - self->unconfirmed_us;
      return;
    }
  replica_custody_note_acknowledged (self->custody,
                                     is_confirmed (self, positions, present) ? present : self->unconfirmed);
  self->unconfirmed = present;
  self->unconfirmed_us = g_get_monotonic_time ();
}

static gboolean
check_ports (ReplicaInstance *self, GHashTable *positions, GError **error)
{
  g_autofree const char **nodes = replica_reach_list_blocked (self->reach, self->server, positions);

  return replica_control_assign_flag (self, REPLICA_FLAG_BLOCKED, nodes, error);
}

static void
report (ReplicaInstance *self, GHashTable *positions)
{
  const ReplicaRule *rule = &self->record->rule;
  g_autofree char *nodes = g_strjoinv (", ", rule->nodes);

  self->sample.has_replica_count = TRUE;
  if (replica_server_has_mode (self->server, "asynchronous"))
    self->sample.replicas = g_hash_table_size (positions);
  else
    self->sample.replicas = rule->copies > 0 ? replica_positions_count (positions, rule, 0) : 0;
  if (g_hash_table_size (positions) == 0 && (self->applied.copies > 0 || self->is_strict))
    replica_instance_set_status (self, "%s", _ ("No replica is connected, so commits wait"));
  else if (rule->copies > 0)
    replica_instance_set_status (self, _ ("Commits are confirmed by %u of: %s"), rule->copies, nodes);
  else if (replica_server_has_mode (self->server, "asynchronous"))
    replica_instance_set_status (self, "%s", _ ("Replication is asynchronous, so a failover needs confirmation"));
  else
    replica_instance_set_status (self, "%s", _ ("No replica is synchronous, so a failover needs confirmation"));
}

void
replica_leader_make_rule (ReplicaInstance *self, const char *const *nodes, ReplicaRule *rule)
{
  replica_rule_set (rule, nodes, 0);
  if (!replica_server_has_mode (self->server, "asynchronous"))
    rule->copies = replica_election_count_copies (g_strv_length (rule->nodes));
}

gboolean
replica_leader_enforce (ReplicaInstance *self, const ReplicaRule *rule, GError **error)
{
  gboolean is_strict = replica_server_has_mode (self->server, "strict");
  ReplicaRule guarded = { rule->nodes, MAX (rule->copies, is_strict ? 1U : 0U) };

  if (!self->server->driver->enforce (self->server, &guarded, error))
    return FALSE;
  self->is_strict = is_strict;
  return TRUE;
}

void
replica_leader_expect (ReplicaInstance *self, const char *node)
{
  gint64 now = g_get_monotonic_time ();

  g_hash_table_insert (self->seen, g_strdup (node), g_memdup2 (&now, sizeof now));
}

/* The rule changes by the same steps as after a timeout, so the record stays true. Until the remaining replicas have
 * caught up, those that leave still confirm commits. */
void
replica_leader_release (ReplicaInstance *self, const char *const *nodes)
{
  gint64 deadline = replica_server_get_deadline (self->server, g_get_monotonic_time ());
  g_autoptr (GError) error = NULL;
  ReplicaReading own;

  mark_released (self, nodes);
  if (replica_instance_read (self, &own, NULL))
    while (g_get_monotonic_time () < deadline && is_target_behind (self, own.position)
           && replica_server_pause (self->server, POLL_MS, NULL))
      continue;
  mark_released (self, nodes);
  if (!replica_leader_step (self, &error))
    replica_instance_set_status (self, "%s", error->message);
}

void
replica_leader_readmit (ReplicaInstance *self, const char *const *nodes)
{
  for (guint i = 0; nodes[i] != NULL; i++)
    g_hash_table_remove (self->released, nodes[i]);
}

gboolean
replica_leader_step (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;
  g_autoptr (GHashTable) positions = replica_positions_new ();
  gboolean is_enforced = TRUE, is_changed;
  ReplicaReading own;
  guint64 epoch;

  if (!replica_instance_read (self, &own, error) || !server->driver->maintain (server, TRUE, error)
      || !reload_record (self, error) || !replica_instance_fetch_epoch (self, &epoch, error)
      || !server->driver->list_replicas (server, positions, &is_enforced, error))
    return FALSE;
  note_acknowledged (self, positions, own.durable);
  /* After a forced quorum, the rule on record is proven again from the start. */
  is_enforced &= epoch == self->record->epoch;
  self->record->epoch = epoch;
  /* Redis changes its replication ID when the first replica connects. */
  is_changed = !is_enforced || !g_str_equal (own.history, self->record->history);
  if (!is_enforced)
    {
      replica_rule_clear (&self->applied);
      self->record->rule.copies = 0;
    }
  g_free (self->record->history);
  self->record->history = g_strdup (own.history);
  if ((is_changed && !replica_instance_store_record (self, error)) || !move_rule (self, positions, error))
    return FALSE;
  replica_instance_set_score (self, REPLICA_SCORE_PRIMARY);
  replica_instance_set_state (self, REPLICA_STATE_PRIMARY);
  report (self, positions);
  /* The primary still serves, so a copy that was changed beside it has lost, and must not hold up a failover. */
  return replica_control_assign_flag (self, REPLICA_FLAG_CONTEST, NULL, error) && check_ports (self, positions, error);
}
