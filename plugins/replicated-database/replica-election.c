/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "replica-election.h"

static guint
count_at (const ReplicaRule *rule, GHashTable *positions, guint64 least)
{
  guint count = 0;

  for (guint i = 0; rule->nodes[i] != NULL; i++)
    {
      const guint64 *position = g_hash_table_lookup (positions, rule->nodes[i]);

      count += position != NULL && *position >= least;
    }
  return count;
}

/* Whether one of the nodes that answered must have the last acknowledged commit. */
static gboolean
is_proven (const ReplicaRecord *record, GHashTable *positions)
{
  guint silent = g_strv_length (record->rule.nodes) - count_at (&record->rule, positions, 0);

  return g_hash_table_contains (positions, record->primary) || silent < record->rule.copies;
}

/* Of equal positions, the first name wins. Returns 0 if nobody answered. */
static guint64
find_leader (GHashTable *positions, const char **leader)
{
  GHashTableIter iter;
  gpointer node, value;
  guint64 best = 0;

  *leader = NULL;
  g_hash_table_iter_init (&iter, positions);
  while (g_hash_table_iter_next (&iter, &node, &value))
    {
      guint64 position = *(const guint64 *) value;

      if (*leader == NULL || position > best || (position == best && strcmp (node, *leader) < 0))
        {
          best = position;
          *leader = node;
        }
    }
  return best;
}

GHashTable *
replica_positions_new (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
}

void
replica_positions_set (GHashTable *positions, const char *node, guint64 position)
{
  g_hash_table_insert (positions, g_strdup (node), g_memdup2 (&position, sizeof position));
}

ReplicaData
replica_election_classify (const ReplicaRecord *record, const ReplicaMarker *marker, const char *node)
{
  /* A marker from the future means that the cluster's own database was restored from a backup. */
  if (record == NULL || !g_str_equal (marker->database, record->database) || marker->generation > record->generation)
    return REPLICA_DATA_FOREIGN;
  /* A promotion that was interrupted has not written its marker yet. */
  if (marker->generation == record->generation
      || (g_str_equal (record->primary, node) && !replica_record_is_open (record)))
    return REPLICA_DATA_CURRENT;
  if (marker->generation < record->base)
    return REPLICA_DATA_DIVERGED;
  return marker->generation + 1 == record->generation ? REPLICA_DATA_PREVIOUS : REPLICA_DATA_OLD;
}

gboolean
replica_election_may_follow (const ReplicaRecord *record, ReplicaData data, guint64 position)
{
  return replica_record_is_open (record) && data == REPLICA_DATA_PREVIOUS && position <= record->start;
}

ReplicaVerdict
replica_election_decide (const ReplicaRecord *record,
                         const char *node,
                         ReplicaData data,
                         GHashTable *positions,
                         const char **leader)
{
  const guint64 *own = g_hash_table_lookup (positions, node);
  guint64 best = find_leader (positions, leader);

  if (data != REPLICA_DATA_CURRENT)
    return REPLICA_VERDICT_UNFIT;
  /* The primary stores a commit before it sends it. It can be behind only if its disk was restored. */
  if (g_str_equal (node, record->primary))
    return own != NULL && *own < best ? REPLICA_VERDICT_BEHIND : REPLICA_VERDICT_PROMOTE;
  if (own == NULL)
    return REPLICA_VERDICT_UNFIT;
  if (record->end != 0)
    {
      if (*own >= record->end)
        return REPLICA_VERDICT_PROMOTE;
      return best >= record->end ? REPLICA_VERDICT_BEHIND : REPLICA_VERDICT_UNPROVEN;
    }
  if (!is_proven (record, positions))
    return REPLICA_VERDICT_UNPROVEN;
  return *own < best ? REPLICA_VERDICT_BEHIND : REPLICA_VERDICT_PROMOTE;
}

ReplicaVerdict
replica_election_decide_first (guint expected, guint reported, guint with_data, gboolean has_data)
{
  if (with_data > 1)
    return REPLICA_VERDICT_CONFLICT;
  if (with_data == 1 && !has_data)
    return REPLICA_VERDICT_UNFIT;
  return reported < expected ? REPLICA_VERDICT_UNPROVEN : REPLICA_VERDICT_PROMOTE;
}

guint
replica_election_count_copies (guint replicas)
{
  return (replicas + 1) / 2;
}

/* The record must be true at every moment. It is first weakened until it covers both the old rule and the new one.
 * It is tightened only when the commits that the old rule acknowledged also satisfy the new one. */
ReplicaStep
replica_election_plan_step (const ReplicaRule *recorded,
                            const ReplicaRule *applied,
                            const ReplicaRule *target,
                            guint64 barrier,
                            GHashTable *positions,
                            ReplicaRule *next)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) both = NULL;

  g_strv_builder_addv (builder, (const char **) recorded->nodes);
  g_strv_builder_addv (builder, (const char **) target->nodes);
  both = g_strv_builder_end (builder);
  replica_rule_set (next, (const char *const *) both, MIN (recorded->copies, target->copies));
  if (!replica_rule_equal (next, recorded))
    return REPLICA_STEP_RECORD;
  if (!replica_rule_equal (applied, target))
    return REPLICA_STEP_APPLY;
  if (replica_rule_equal (recorded, target))
    return REPLICA_STEP_DONE;
  if (barrier == 0)
    return REPLICA_STEP_MEASURE;
  if (count_at (target, positions, barrier) < target->copies)
    return REPLICA_STEP_WAIT;
  replica_rule_set (next, (const char *const *) target->nodes, target->copies);
  return REPLICA_STEP_RECORD;
}
