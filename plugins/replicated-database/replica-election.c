/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "replica-election.h"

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

/* A copy of a later generation than the record's does not start, so it cannot answer. */
static gboolean
have_all_answered (const ReplicaElection *election)
{
  if (election->forgets_position && g_str_equal (election->node, election->record->primary))
    return election->n_answers >= election->n_copies;
  return g_hash_table_size (election->positions) >= election->n_copies
         && g_hash_table_contains (election->positions, election->record->primary);
}

static ReplicaOutcome
compare_positions (const ReplicaElection *election, guint64 own)
{
  const ReplicaRecord *record = election->record;
  const guint64 *primary = g_hash_table_lookup (election->positions, record->primary);
  guint silent = g_strv_length (record->rule.nodes) - replica_positions_count (election->positions, &record->rule, 0);
  ReplicaOutcome outcome = { .verdict = REPLICA_VERDICT_UNPROVEN, .tail = REPLICA_TAIL_NONE };
  guint64 best = find_leader (election->positions, &outcome.leader);

  outcome.required = MAX (MAX (record->start, record->end), election->replayed);
  /* Only the demoted primary has the end of its log, but the replicas have all that it acknowledged. */
  if (best < record->end && best >= record->start && silent < record->rule.copies && !election->forgets_position)
    return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_BEHIND, .leader = record->primary };
  if (best < outcome.required)
    return outcome;
  /* The primary stores a commit before it sends it. If it is behind, it has lost data, and its answer proves nothing.
   */
  if (primary != NULL && *primary >= outcome.required)
    best = *primary;
  else if (record->end == 0 && silent < record->rule.copies)
    outcome.tail = REPLICA_TAIL_UNACKNOWLEDGED;
  else if (record->end == 0)
    return outcome;
  outcome.verdict = own < best ? REPLICA_VERDICT_BEHIND : REPLICA_VERDICT_PROMOTE;
  return outcome;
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

guint
replica_positions_count (GHashTable *positions, const ReplicaRule *rule, guint64 least)
{
  guint count = 0;

  for (guint i = 0; rule->nodes[i] != NULL; i++)
    {
      const guint64 *position = g_hash_table_lookup (positions, rule->nodes[i]);

      count += position != NULL && *position >= least;
    }
  return count;
}

ReplicaData
replica_election_classify (const ReplicaRecord *record, const ReplicaMarker *marker)
{
  /* A marker from the future means that the record is outdated. */
  if (record == NULL || !g_str_equal (marker->database, record->database) || marker->generation > record->generation)
    return REPLICA_DATA_FOREIGN;
  if (marker->generation == record->generation && marker->state != REPLICA_COPY_DIVERGED)
    return marker->state == REPLICA_COPY_PROMOTING ? REPLICA_DATA_ELECTED : REPLICA_DATA_CURRENT;
  if (marker->state != REPLICA_COPY_INTACT && marker->state != REPLICA_COPY_RESTORED)
    return REPLICA_DATA_DIVERGED;
  return replica_record_find_branch (record, marker->generation) != NULL ? REPLICA_DATA_EARLIER : REPLICA_DATA_DIVERGED;
}

ReplicaJoin
replica_election_plan_join (const ReplicaRecord *record, const ReplicaMarker *marker, guint64 position)
{
  const ReplicaBranch *branch = replica_record_find_branch (record, marker->generation);
  gboolean is_intact = marker->state == REPLICA_COPY_INTACT;

  if (replica_election_classify (record, marker) != REPLICA_DATA_EARLIER)
    return REPLICA_JOIN_SET_ASIDE;
  if (position == 0)
    return is_intact && branch->tail == REPLICA_TAIL_NONE ? REPLICA_JOIN_FOLLOW : REPLICA_JOIN_SET_ASIDE;
  if (position <= branch->position)
    return REPLICA_JOIN_FOLLOW;
  /* A copy that contradicts the election shows that one of the answers was wrong. */
  return is_intact && branch->tail == REPLICA_TAIL_UNACKNOWLEDGED && marker->acknowledged <= branch->position
           ? REPLICA_JOIN_REWIND
           : REPLICA_JOIN_SET_ASIDE;
}

gboolean
replica_election_proves_loss (const ReplicaRecord *record, const ReplicaMarker *marker, guint64 position)
{
  const ReplicaBranch *branch = replica_record_find_branch (record, marker->generation);
  guint64 oldest = record->generation;

  if (marker->state != REPLICA_COPY_INTACT || !g_str_equal (marker->database, record->database))
    return FALSE;
  if (branch != NULL)
    return position > branch->position && marker->acknowledged != G_MAXINT64
           && (marker->acknowledged > branch->position || branch->tail == REPLICA_TAIL_NONE);
  for (guint i = 0; i < REPLICA_BRANCHES_MAX && record->branches[i].generation != 0; i++)
    oldest = MIN (oldest, record->branches[i].generation);
  /* The history has skipped a whole generation. */
  return marker->generation > oldest && marker->generation != record->generation;
}

gboolean
replica_election_outdates_record (const ReplicaRecord *record, const ReplicaMarker *marker)
{
  return marker->state == REPLICA_COPY_INTACT && g_str_equal (marker->database, record->database)
         && marker->generation > record->generation;
}

ReplicaOutcome
replica_election_decide (const ReplicaElection *election)
{
  const ReplicaRecord *record = election->record;
  const ReplicaMarker *marker = election->marker;
  const guint64 *own = g_hash_table_lookup (election->positions, election->node);
  ReplicaData data = replica_election_classify (record, marker);
  gboolean is_sealed = record->stamp != 0 && marker->state == REPLICA_COPY_INTACT;

  if ((data != REPLICA_DATA_CURRENT && data != REPLICA_DATA_ELECTED) || marker->state == REPLICA_COPY_RESTORED)
    return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_UNFIT };
  if (election->is_contested)
    return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_CONTESTED };
  if (election->epoch != record->epoch && !have_all_answered (election))
    return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_OUTDATED };
  if (data == REPLICA_DATA_ELECTED)
    return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_PROMOTE,
                             .required = election->forgets_position ? 0 : marker->elected };
  if (own != NULL)
    return compare_positions (election, *own);
  /* Only the marker vouches for this copy, and only a clean demotion confirms the marker. */
  if (g_str_equal (election->node, record->primary) && (election->forgets_position || !replica_record_is_open (record)))
    return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_PROMOTE,
                             .tail = is_sealed ? REPLICA_TAIL_NONE : REPLICA_TAIL_UNKNOWN };
  return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_UNFIT };
}

/* A replica that is ahead counts like one that has not answered. */
ReplicaOutcome
replica_election_decide_without_tail (const ReplicaElection *election)
{
  const ReplicaRule *rule = &election->record->rule;
  const guint64 *own = g_hash_table_lookup (election->positions, election->node);
  ReplicaOutcome outcome = replica_election_decide (election);
  guint unknown;

  if (outcome.verdict != REPLICA_VERDICT_BEHIND || election->forgets_position
      || election->epoch != election->record->epoch || *own < election->record->start)
    return outcome;
  unknown = g_strv_length (rule->nodes) - replica_positions_count (election->positions, rule, 0)
            + replica_positions_count (election->positions, rule, *own + 1);
  if (unknown >= rule->copies)
    return outcome;
  return (ReplicaOutcome){ .verdict = REPLICA_VERDICT_PROMOTE,
                           .required = MAX (election->record->start, election->replayed_behind),
                           .tail = REPLICA_TAIL_UNACKNOWLEDGED };
}

guint64
replica_election_get_required (guint64 required, guint64 received, guint64 slack)
{
  return MAX (required, received - MIN (received, slack));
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
  /* Each replica that leaves takes at most one copy with it. If enough remain, the target is already true. */
  if (recorded->copies >= target->copies + g_strv_length (next->nodes) - g_strv_length (target->nodes))
    replica_rule_set (next, (const char *const *) target->nodes, target->copies);
  if (!replica_rule_equal (next, recorded))
    return REPLICA_STEP_RECORD;
  if (!replica_rule_equal (applied, target))
    return REPLICA_STEP_APPLY;
  if (replica_rule_equal (recorded, target))
    return REPLICA_STEP_DONE;
  if (barrier == 0)
    return REPLICA_STEP_MEASURE;
  if (replica_positions_count (positions, target, barrier) < target->copies)
    return REPLICA_STEP_WAIT;
  replica_rule_set (next, (const char *const *) target->nodes, target->copies);
  return REPLICA_STEP_RECORD;
}
