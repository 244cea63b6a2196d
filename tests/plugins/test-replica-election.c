/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "replica-election.h"
#include "replica-lag.h"

#define RECORD "database=d generation=7 base=3 start=50 history=h primary=n1 "
#define MARKER(number, kind) (&(ReplicaMarker){ .database = "d", .generation = (number), .state = REPLICA_COPY_##kind })
#define UUID "7c599ddb-a7bd-42c3-adcb-abec3f58e313"

static const struct
{
  const char *rest;      /* of the record */
  const char *positions; /* of n1, n2, …; - for no answer */
  const char *node;
  ReplicaVerdict verdict;
  gboolean has_enough; /* although it is behind */
} elections[] = {
  /* Three nodes */
  { "replicas=n2/n3 copies=1 end=0", "- 90 80", "n2", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3 copies=1 end=0", "- 90 80", "n3", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3 copies=1 end=0", "- 90 -", "n2", REPLICA_VERDICT_UNPROVEN },
  { "replicas=n2/n3 copies=1 end=0", "90 90 -", "n2", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3 copies=1 end=0", "- - 80", "n2", REPLICA_VERDICT_UNFIT },
  /* The old primary needs nobody, unless its disk was restored from a snapshot. */
  { "replicas=n2/n3 copies=1 end=0", "90 - -", "n1", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3 copies=1 end=0", "60 90 80", "n1", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3 copies=1 end=0", "60 90 -", "n2", REPLICA_VERDICT_UNPROVEN },
  { "replicas=n2/n3 copies=1 end=0", "40 - -", "n1", REPLICA_VERDICT_UNPROVEN },
  { "replicas=n2/n3 copies=1 end=90", "60 - -", "n1", REPLICA_VERDICT_UNPROVEN },
  /* The old primary has gone on after its demotion. */
  { "replicas=n2/n3 copies=1 end=90", "95 90 -", "n2", REPLICA_VERDICT_BEHIND },
  /* After a forced quorum, every copy must answer. */
  { "replicas=n2/n3 copies=1 end=0 epoch=5", "90 90 -", "n1", REPLICA_VERDICT_OUTDATED },
  { "replicas=n2/n3 copies=1 end=0 epoch=5", "90 90 80", "n1", REPLICA_VERDICT_PROMOTE },
  /* Two nodes, before and after the primary went on alone */
  { "replicas=n2 copies=1 end=0", "- 90", "n2", REPLICA_VERDICT_PROMOTE },
  { "replicas= copies=0 end=0", "- 90", "n2", REPLICA_VERDICT_UNPROVEN },
  /* A node that is not synchronous proves nothing. */
  { "replicas=n2 copies=1 end=0", "- - 95", "n3", REPLICA_VERDICT_UNPROVEN },
  /* Five nodes survive two failures. */
  { "replicas=n2/n3/n4/n5 copies=2 end=0", "- 90 80 70 -", "n2", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3/n4/n5 copies=2 end=0", "- 90 80 - -", "n2", REPLICA_VERDICT_UNPROVEN },
  /* A switchover loses nothing, even with asynchronous replication. */
  { "replicas=n2/n3 copies=0 end=90", "- 90 -", "n2", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3 copies=0 end=90", "- 85 80", "n2", REPLICA_VERDICT_UNPROVEN },
  { "replicas=n2/n3 copies=1 end=90", "- 85 -", "n2", REPLICA_VERDICT_UNPROVEN },
  { "replicas=n2/n3 copies=1 end=90", "- 85 90", "n2", REPLICA_VERDICT_BEHIND },
  /* What only the old primary or too few replicas have was never acknowledged. */
  { "replicas=n2/n3 copies=1 end=90", "- 85 80", "n2", REPLICA_VERDICT_BEHIND, TRUE },
  { "replicas=n2/n3 copies=1 end=90", "- 85 80", "n3", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3 copies=1 end=0", "90 85 85", "n3", REPLICA_VERDICT_BEHIND, TRUE },
  { "replicas=n2/n3 copies=0 end=0", "90 85 85", "n3", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3 copies=1 end=0", "90 45 45", "n3", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3 copies=1 end=0 epoch=5", "90 85 85", "n3", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3/n4/n5 copies=2 end=0", "- 90 80 70 60", "n3", REPLICA_VERDICT_BEHIND, TRUE },
  { "replicas=n2/n3/n4/n5 copies=2 end=0", "- 90 80 70 60", "n4", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3/n4/n5 copies=2 end=0", "- 90 80 70 -", "n3", REPLICA_VERDICT_BEHIND },
};

START_TEST (decides_known_cases)
{
  g_autofree char *text = g_strconcat (RECORD, elections[_i].rest, NULL);
  g_autoptr (ReplicaRecord) record = replica_record_parse (text);
  g_autoptr (GHashTable) positions = replica_positions_new ();
  g_auto (GStrv) words = g_strsplit (elections[_i].positions, " ", -1);
  ReplicaElection election = { .record = record,
                               .node = elections[_i].node,
                               .marker = MARKER (7, INTACT),
                               .positions = positions,
                               .n_copies = g_strv_length (words) };

  for (guint i = 0; words[i] != NULL; i++)
    {
      guint64 position = g_ascii_strtoull (words[i], NULL, 10);

      if (position != 0)
        replica_positions_set (positions, (char[]){ 'n', (char) ('1' + i), '\0' }, position);
      election.replayed = MAX (election.replayed, position);
    }
  ck_assert_int_eq (replica_election_decide (&election).verdict, elections[_i].verdict);
  ck_assert_int_eq (replica_election_decide_without_tail (&election).verdict,
                    elections[_i].has_enough ? REPLICA_VERDICT_PROMOTE : elections[_i].verdict);
}
END_TEST

START_TEST (first_promotion_protects_existing_data)
{
  ck_assert_int_eq (replica_election_decide_first (3, 3, 0, FALSE), REPLICA_VERDICT_PROMOTE);
  ck_assert_int_eq (replica_election_decide_first (3, 2, 0, FALSE), REPLICA_VERDICT_UNPROVEN);
  ck_assert_int_eq (replica_election_decide_first (3, 3, 1, TRUE), REPLICA_VERDICT_PROMOTE);
  ck_assert_int_eq (replica_election_decide_first (3, 3, 1, FALSE), REPLICA_VERDICT_UNFIT);
  ck_assert_int_eq (replica_election_decide_first (3, 3, 2, TRUE), REPLICA_VERDICT_CONFLICT);
}
END_TEST

/* No replica has reached the barrier, so a rule is recorded only if the earlier one implies it. */
START_TEST (drops_a_replica_at_once_if_enough_copies_remain)
{
  g_autoptr (ReplicaRecord) two_of_three = replica_record_parse (RECORD "replicas=n2/n3/n4 copies=2 end=0");
  g_autoptr (ReplicaRecord) one_of_two = replica_record_parse (RECORD "replicas=n2/n3 copies=1 end=0");
  g_autoptr (ReplicaRecord) one = replica_record_parse (RECORD "replicas=n2 copies=1 end=0");
  g_autoptr (GHashTable) positions = replica_positions_new ();
  g_auto (ReplicaRule) next = { 0 };

  ck_assert_int_eq (
    replica_election_plan_step (&two_of_three->rule, &two_of_three->rule, &one_of_two->rule, 0, positions, &next),
    REPLICA_STEP_RECORD);
  ck_assert (replica_rule_equal (&next, &one_of_two->rule));
  ck_assert_int_eq (replica_election_plan_step (&one_of_two->rule, &one->rule, &one->rule, 60, positions, &next),
                    REPLICA_STEP_WAIT);
}
END_TEST

START_TEST (classifies_data)
{
  static const ReplicaData by_generation[] = {
    REPLICA_DATA_DIVERGED, REPLICA_DATA_DIVERGED, REPLICA_DATA_DIVERGED, REPLICA_DATA_DIVERGED, REPLICA_DATA_DIVERGED,
    REPLICA_DATA_EARLIER,  REPLICA_DATA_EARLIER,  REPLICA_DATA_CURRENT,  REPLICA_DATA_FOREIGN,
  };
  g_autoptr (ReplicaRecord) record = replica_record_parse (RECORD "replicas= copies=0 end=0 branches=6:50:1/5:40:2");
  g_autoptr (ReplicaRecord) forced = replica_record_new_next (record, "d", "n2", 0);

  for (guint i = 0; i < G_N_ELEMENTS (by_generation); i++)
    ck_assert_int_eq (replica_election_classify (record, MARKER (i, INTACT)), by_generation[i]);
  ck_assert_int_eq (replica_election_classify (record, &(ReplicaMarker){ .database = "other", .generation = 7 }),
                    REPLICA_DATA_FOREIGN);
  ck_assert_int_eq (replica_election_classify (forced, MARKER (7, INTACT)), REPLICA_DATA_DIVERGED);
}
END_TEST

START_TEST (reports_only_a_proven_loss)
{
  g_autoptr (ReplicaRecord) record = replica_record_parse (RECORD "replicas= copies=0 end=0 branches=6:50:1/4:40:2");
  g_autoptr (ReplicaRecord) forced = replica_record_new_next (record, "d", "n2", 0);
  ReplicaMarker *primary = MARKER (6, INTACT);

  primary->acknowledged = 50;
  ck_assert (!replica_election_proves_loss (record, primary, 60));
  primary->acknowledged = 51;
  ck_assert (replica_election_proves_loss (record, primary, 60));
  ck_assert (!replica_election_proves_loss (forced, primary, 60));
  ck_assert (!replica_election_proves_loss (record, MARKER (4, INTACT), 40));
  ck_assert (replica_election_proves_loss (record, MARKER (4, INTACT), 41));
  ck_assert (!replica_election_proves_loss (record, MARKER (4, DIVERGED), 41));
  for (guint generation = 0; generation <= 8; generation++)
    ck_assert_int_eq (replica_election_proves_loss (record, MARKER (generation, INTACT), 0),
                      generation == 5 || generation == 8);
}
END_TEST

START_TEST (rewinds_only_what_is_proven_unacknowledged)
{
  g_autoptr (ReplicaRecord) record = replica_record_parse (RECORD "replicas= copies=0 end=0 branches=6:50:1/5:40:2");
  ReplicaMarker *witness = MARKER (6, INTACT);

  witness->acknowledged = 55;
  ck_assert_int_eq (replica_election_plan_join (record, MARKER (6, INTACT), 50), REPLICA_JOIN_FOLLOW);
  ck_assert_int_eq (replica_election_plan_join (record, MARKER (6, INTACT), 60), REPLICA_JOIN_REWIND);
  ck_assert_int_eq (replica_election_plan_join (record, witness, 60), REPLICA_JOIN_SET_ASIDE);
  ck_assert_int_eq (replica_election_plan_join (record, MARKER (6, EXTENDED), 60), REPLICA_JOIN_SET_ASIDE);
  ck_assert_int_eq (replica_election_plan_join (record, MARKER (5, INTACT), 41), REPLICA_JOIN_SET_ASIDE);
  /* A Redis server that has restarted */
  ck_assert_int_eq (replica_election_plan_join (record, MARKER (6, INTACT), 0), REPLICA_JOIN_SET_ASIDE);
  ck_assert_int_eq (replica_election_plan_join (record, MARKER (5, INTACT), 0), REPLICA_JOIN_FOLLOW);
}
END_TEST

static const struct
{
  const char *node;
  ReplicaFindings findings;
  ReplicaCopyState state;
  ReplicaData data;
} assessments[] = {
  { "n2", { .system = 11, .timeline = 4 }, REPLICA_COPY_INTACT, REPLICA_DATA_CURRENT },
  { "n2", { .system = 12, .timeline = 4 }, REPLICA_COPY_INTACT, REPLICA_DATA_FOREIGN },
  { "n2", { .system = 11, .timeline = 5 }, REPLICA_COPY_DIVERGED, REPLICA_DATA_DIVERGED },
  { "n2", { .system = 11, .timeline = 5, .was_writable = TRUE }, REPLICA_COPY_DIVERGED, REPLICA_DATA_DIVERGED },
  { "n2", { .was_writable = TRUE }, REPLICA_COPY_DIVERGED, REPLICA_DATA_DIVERGED },
  { "n2", { .is_restored = TRUE }, REPLICA_COPY_RESTORED, REPLICA_DATA_CURRENT },
  { "n2", { .is_restored = TRUE, .wants_recovery = TRUE }, REPLICA_COPY_DIVERGED, REPLICA_DATA_DIVERGED },
  /* The whole machine was rolled back to before its demotion. */
  { "n1", { .was_writable = TRUE }, REPLICA_COPY_RESTORED, REPLICA_DATA_CURRENT },
};

START_TEST (assesses_the_files)
{
  g_autoptr (ReplicaRecord) record =
    replica_record_parse (RECORD "replicas= copies=0 end=90 system=11 timeline=4 stamp=9");
  ReplicaMarker *marker = MARKER (7, INTACT);

  replica_marker_assess (marker, MARKER (7, INTACT), &assessments[_i].findings, record, assessments[_i].node);
  ck_assert_int_eq (marker->state, assessments[_i].state);
  ck_assert_int_eq (replica_election_classify (record, marker), assessments[_i].data);
  /* A later timeline needs the operator only if the copy was writable or was run by hand. */
  if (assessments[_i].findings.timeline > record->timeline)
    ck_assert_int_eq (replica_marker_contests (marker, record), assessments[_i].findings.was_writable);
}
END_TEST

/* These texts are stored formats, and never change. */
START_TEST (reads_the_formats_of_each_release)
{
  static const char marker_3[] =
    UUID " 7 state=promoting copy=1 stamp=2 extent=3 seal=6 acknowledged=4 elected=5 sole=1 closed=1 owner=a%20b\n";
  static const char record_3[] =
    "primary=n1 replicas=n2/n3 copies=1 generation=7 base=3 start=50 end=90 database=d history=d%2F7 "
    "system=11 timeline=4 stamp=9 epoch=5 branches=6:50:1/5:40:2";
  g_autoptr (ReplicaRecord) old = replica_record_parse (RECORD "replicas= copies=0 end=0");
  g_autoptr (ReplicaRecord) record = replica_record_parse (record_3);
  g_autofree char *record_text = replica_record_format (record);
  g_autofree char *marker_text = NULL;
  ReplicaMarker marker;

  replica_marker_parse (&marker, UUID " 7\r\n");
  ck_assert (marker.generation == 7 && marker.state == REPLICA_COPY_INTACT);
  ck_assert_int_eq (replica_election_plan_join (old, MARKER (6, INTACT), 50), REPLICA_JOIN_FOLLOW);
  ck_assert_int_eq (replica_election_plan_join (old, MARKER (6, INTACT), 51), REPLICA_JOIN_SET_ASIDE);
  replica_marker_parse (&marker, marker_3);
  marker_text = replica_marker_format (&marker);
  ck_assert_str_eq (marker_text, marker_3);
  ck_assert_str_eq (record_text, record_3);
}
END_TEST

START_TEST (continues_an_interrupted_promotion_of_release_0_2)
{
  g_autoptr (ReplicaRecord) begun =
    replica_record_parse ("database=d generation=7 base=3 start=50 history= primary=n1 replicas= copies=0 end=0");
  g_autoptr (ReplicaRecord) finished = replica_record_parse (RECORD "replicas= copies=0 end=0");
  ReplicaMarker *chosen = MARKER (6, INTACT), *other = MARKER (6, INTACT), *outdated = MARKER (6, INTACT);

  replica_marker_assess (chosen, MARKER (6, INTACT), &(ReplicaFindings){ 0 }, begun, "n1");
  replica_marker_assess (other, MARKER (6, INTACT), &(ReplicaFindings){ 0 }, begun, "n2");
  replica_marker_assess (outdated, MARKER (6, INTACT), &(ReplicaFindings){ 0 }, finished, "n1");
  ck_assert_int_eq (replica_election_classify (begun, chosen), REPLICA_DATA_CURRENT);
  ck_assert_uint_eq (chosen->generation, 7);
  ck_assert_uint_eq (other->generation, 6);
  ck_assert_uint_eq (outdated->generation, 6);
}
END_TEST

START_TEST (parses_only_valid_records)
{
  static const char *const invalid[] = {
    "",
    "nonsense",
    RECORD "replicas=n2 copies=1",
    RECORD "replicas=n2 copies=2 end=0",
    RECORD "replicas=n2 copies=1 end=-1",
  };
  g_autoptr (ReplicaRecord) record = replica_record_parse (RECORD "replicas=n3/a%20b%3D copies=1 end=0 later=field");
  g_autofree char *text = replica_record_format (record);
  g_autoptr (ReplicaRecord) again = replica_record_parse (text);

  ck_assert (replica_rule_contains (&again->rule, "a b="));
  ck_assert (replica_rule_equal (&record->rule, &again->rule));
  for (guint i = 0; i < G_N_ELEMENTS (invalid); i++)
    ck_assert_ptr_null (replica_record_parse (invalid[i]));
}
END_TEST

START_TEST (measures_lag_from_the_first_missing_position)
{
  ReplicaLag lag = { 0 };

  ck_assert_int_eq (replica_lag_measure (&lag, 1, 100, 100, 1), 0);
  /* The first write after a long pause is not late. */
  ck_assert_int_eq (replica_lag_measure (&lag, 1, 200, 100, 5000), 0);
  ck_assert_int_eq (replica_lag_measure (&lag, 1, 300, 100, 5010), 10);
  ck_assert_int_eq (replica_lag_measure (&lag, 1, 300, 200, 5015), 5);
  ck_assert_int_eq (replica_lag_measure (&lag, 1, 300, 300, 5020), 0);
  for (guint i = 0; i < 4 * REPLICA_LAG_SAMPLES; i++)
    ck_assert_int_eq (replica_lag_measure (&lag, 1, 400 + i, 300, 6000 + i), i);
  ck_assert_int_eq (replica_lag_measure (&lag, 2, 350, 300, 9000), 0);
}
END_TEST

START_TEST (limits_the_lag_without_flapping)
{
  static const struct
  {
    guint64 generation, primary, replayed;
    gint64 now;
    gboolean is_within;
  } rounds[] = {
    /* A replica that has just connected may be hours behind. */
    { 1, 900, 100, 0, FALSE },
    { 1, 910, 500, 1, FALSE },
    { 1, 920, 910, 2, TRUE },
    /* It falls behind, and must catch up to half of the limit of 10. */
    { 1, 930, 910, 12, TRUE },
    { 1, 940, 910, 13, FALSE },
    { 1, 950, 920, 20, FALSE },
    { 1, 950, 940, 21, TRUE },
    /* A switchover changes nothing. */
    { 2, 990, 950, 22, TRUE },
    { 2, 990, 950, 40, FALSE },
    { 3, 999, 950, 41, FALSE },
    { 3, 999, 999, 42, TRUE },
  };
  ReplicaLag lag = { 0 };
  gboolean is_within = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (rounds); i++)
    {
      gint64 time =
        replica_lag_measure (&lag, rounds[i].generation, rounds[i].primary, rounds[i].replayed, rounds[i].now);

      is_within = replica_lag_is_within (&lag, time, 10, is_within);
      ck_assert_msg (is_within == rounds[i].is_within, "round %u", i);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("replica election");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_loop_test (all, decides_known_cases, 0, G_N_ELEMENTS (elections));
  tcase_add_test (all, first_promotion_protects_existing_data);
  tcase_add_test (all, drops_a_replica_at_once_if_enough_copies_remain);
  tcase_add_test (all, classifies_data);
  tcase_add_test (all, reports_only_a_proven_loss);
  tcase_add_test (all, measures_lag_from_the_first_missing_position);
  tcase_add_test (all, limits_the_lag_without_flapping);
  tcase_add_test (all, rewinds_only_what_is_proven_unacknowledged);
  tcase_add_loop_test (all, assesses_the_files, 0, G_N_ELEMENTS (assessments));
  tcase_add_test (all, reads_the_formats_of_each_release);
  tcase_add_test (all, continues_an_interrupted_promotion_of_release_0_2);
  tcase_add_test (all, parses_only_valid_records);
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
