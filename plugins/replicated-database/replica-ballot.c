/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "replica-ballot.h"
#include "replica-control.h"

static void
add_reading (ReplicaInstance *self, GHashTable *positions, const char *node, const ReplicaReading *reading)
{
  if (!reading->is_primary && reading->has_position && replica_record_is_open (self->record)
      && g_str_equal (reading->history, self->record->history))
    replica_positions_set (positions, node, reading->position);
}

static void
ask (ReplicaInstance *self, GHashTable *positions, const char *node)
{
  ReplicaReading reading;

  if (!g_str_equal (node, self->node) && self->server->driver->read (self->server, node, &reading, NULL))
    add_reading (self, positions, node, &reading);
}

/* A node that is down costs a timeout. The old primary and the nodes without a running instance are therefore asked
 * only if the others cannot settle the election. */
static ReplicaVerdict
poll_nodes (ReplicaInstance *self, GHashTable *positions, const char **leader)
{
  const ReplicaRecord *record = self->record;
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);
  ReplicaData data = replica_instance_classify (self);
  ReplicaVerdict verdict = replica_election_decide (record, self->node, data, positions, leader);

  if (verdict == REPLICA_VERDICT_UNFIT || (verdict == REPLICA_VERDICT_PROMOTE && record->end != 0))
    return verdict;
  for (guint i = 0; active[i] != NULL; i++)
    if (!g_str_equal (active[i], record->primary))
      ask (self, positions, active[i]);
  verdict = replica_election_decide (record, self->node, data, positions, leader);
  if (verdict != REPLICA_VERDICT_UNPROVEN)
    return verdict;
  ask (self, positions, record->primary);
  for (guint i = 0; record->rule.nodes[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *) active, record->rule.nodes[i]))
      ask (self, positions, record->rule.nodes[i]);
  return replica_election_decide (record, self->node, data, positions, leader);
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
    _("%s may lack acknowledged commits, so it is not promoted. Waiting for: %s. To accept the loss, run: %s"),
       self->node, missing->str, command);
}

static void
hold_election (ReplicaBallot *ballot, ReplicaInstance *self, const ReplicaReading *own, const char *command)
{
  g_autoptr (GHashTable) positions = replica_positions_new ();
  const char *leader = NULL;

  if (own != NULL)
    add_reading (self, positions, self->node, own);
  ballot->verdict = own != NULL ? poll_nodes (self, positions, &leader) : REPLICA_VERDICT_UNFIT;
  if (ballot->verdict == REPLICA_VERDICT_BEHIND)
    {
      ballot->leader = g_strdup (leader);
      ballot->reason = g_strdup_printf (_("%s has newer data than %s"), leader, self->node);
    }
  else if (ballot->verdict != REPLICA_VERDICT_PROMOTE)
    ballot->reason = explain_unproven (self, positions, command);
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
    ballot->reason = g_strdup_printf (_("Waiting until one of the nodes with data (%s) is chosen"), with_data->str);
  else if (ballot->verdict == REPLICA_VERDICT_CONFLICT)
    ballot->reason =
      g_strdup_printf (_("Several nodes have data (%s), so none is promoted. To use the data of %s, run: %s"),
                          with_data->str, self->node, command);
  else if (ballot->verdict == REPLICA_VERDICT_UNFIT)
    ballot->reason = g_strdup_printf (_("Waiting to copy the existing data from %s"), with_data->str);
  else if (ballot->verdict == REPLICA_VERDICT_UNPROVEN)
    ballot->reason = g_strdup_printf (
      _("The first start waits until every node has checked for existing data. To use the data of %s now, run: %s"),
         self->node, command);
}

void
replica_ballot_hold (ReplicaBallot *ballot, ReplicaInstance *self, const ReplicaReading *own)
{
  g_autofree char *command = replica_instance_format_command (self, REPLICA_VERB_FORCE);

  replica_ballot_clear (ballot);
  if (!self->server->is_usable)
    {
      ballot->verdict = REPLICA_VERDICT_UNFIT;
      ballot->reason = g_strdup_printf (_("%s has no usable data. Waiting for a primary to copy from"), self->node);
      return;
    }
  if (self->record == NULL)
    hold_first_election (ballot, self, command);
  else
    hold_election (ballot, self, own, command);
  if (ballot->verdict != REPLICA_VERDICT_PROMOTE && replica_control_is_confirmed (self, REPLICA_VERB_FORCE))
    {
      ballot->verdict = REPLICA_VERDICT_PROMOTE;
      ballot->is_forced = TRUE;
    }
}

void
replica_ballot_clear (ReplicaBallot *ballot)
{
  g_clear_pointer (&ballot->leader, g_free);
  g_clear_pointer (&ballot->reason, g_free);
  ballot->is_forced = FALSE;
}
