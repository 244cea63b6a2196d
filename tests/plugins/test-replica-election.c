/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "replica-election.h"
#include "replica-simulation.h"

#define RECORD "database=d generation=7 base=3 start=50 history=h primary=n1 "

static guint n_seeds = 400;

static const struct
{
  const char *rest;      /* of the record */
  const char *positions; /* of n1, n2, …; - for no answer */
  const char *node;
  ReplicaVerdict verdict;
} elections[] = {
  /* Three nodes */
  { "replicas=n2/n3 copies=1 end=0", "- 90 80", "n2", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3 copies=1 end=0", "- 90 80", "n3", REPLICA_VERDICT_BEHIND },
  { "replicas=n2/n3 copies=1 end=0", "- 90 -", "n2", REPLICA_VERDICT_UNPROVEN },
  { "replicas=n2/n3 copies=1 end=0", "90 90 -", "n2", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3 copies=1 end=0", "- - 80", "n2", REPLICA_VERDICT_UNFIT },
  /* The old primary needs nobody, unless its disk was restored from a snapshot. */
  { "replicas=n2/n3 copies=1 end=0", "90 - -", "n1", REPLICA_VERDICT_PROMOTE },
  { "replicas=n2/n3 copies=1 end=0", "60 90 -", "n1", REPLICA_VERDICT_BEHIND },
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
  { "replicas=n2/n3 copies=1 end=90", "- 85 80", "n2", REPLICA_VERDICT_UNPROVEN },
  { "replicas=n2/n3 copies=1 end=90", "- 85 90", "n2", REPLICA_VERDICT_BEHIND },
};

START_TEST (decides_known_cases)
{
  g_autofree char *text = g_strconcat (RECORD, elections[_i].rest, NULL);
  g_autoptr (ReplicaRecord) record = replica_record_parse (text);
  g_autoptr (GHashTable) positions = replica_positions_new ();
  g_auto (GStrv) words = g_strsplit (elections[_i].positions, " ", -1);
  const char *leader;

  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '-')
      replica_positions_set (positions, (char[]){ 'n', (char) ('1' + i), '\0' }, g_ascii_strtoull (words[i], NULL, 10));
  ck_assert_int_eq (replica_election_decide (record, elections[_i].node, REPLICA_DATA_CURRENT, positions, &leader),
                    elections[_i].verdict);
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

START_TEST (classifies_data)
{
  static const ReplicaData by_generation[] = {
    REPLICA_DATA_DIVERGED, REPLICA_DATA_DIVERGED, REPLICA_DATA_DIVERGED, REPLICA_DATA_OLD,     REPLICA_DATA_OLD,
    REPLICA_DATA_OLD,      REPLICA_DATA_PREVIOUS, REPLICA_DATA_CURRENT,  REPLICA_DATA_FOREIGN,
  };
  g_autoptr (ReplicaRecord) record = replica_record_parse (RECORD "replicas= copies=0 end=0");
  g_autoptr (ReplicaRecord) forced = replica_record_new_next (record, "d", "n2", TRUE);

  for (guint i = 0; i < G_N_ELEMENTS (by_generation); i++)
    ck_assert_int_eq (replica_election_classify (record, &(ReplicaMarker){ "d", i }, "n2"), by_generation[i]);
  ck_assert_int_eq (replica_election_classify (record, &(ReplicaMarker){ "other", 7 }, "n2"), REPLICA_DATA_FOREIGN);
  ck_assert_int_eq (replica_election_classify (forced, &(ReplicaMarker){ "d", 7 }, "n1"), REPLICA_DATA_DIVERGED);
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

START_TEST (never_loses_an_acknowledged_commit)
{
  SimulationCounts counts = { 0 };

  for (guint32 seed = 0; seed < n_seeds; seed++)
    {
      const char *violation = replica_simulation_run (seed, MUTANT_NONE, &counts);

      ck_assert_msg (violation == NULL, "seed %u: %s", seed, violation);
    }
  /* Refusing every promotion would be safe too. */
  ck_assert_uint_gt (counts.acknowledged, 10 * n_seeds);
  ck_assert_uint_gt (counts.failovers, n_seeds);
  ck_assert_uint_gt (counts.refusals, n_seeds);
}
END_TEST

START_TEST (finds_each_mutant)
{
  SimulationCounts counts = { 0 };
  guint32 seed = 0;

  while (replica_simulation_run (seed, (Mutant) _i, &counts) == NULL)
    ck_assert_msg (++seed < 2000, "mutant %d survives", _i);
}
END_TEST

/* The optional argument is the number of seeds. */
int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("replica election");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  if (argc > 1)
    n_seeds = (guint) g_ascii_strtoull (argv[1], NULL, 10);
  tcase_set_timeout (all, 0);
  tcase_add_loop_test (all, decides_known_cases, 0, G_N_ELEMENTS (elections));
  tcase_add_test (all, first_promotion_protects_existing_data);
  tcase_add_test (all, classifies_data);
  tcase_add_test (all, parses_only_valid_records);
  tcase_add_test (all, never_loses_an_acknowledged_commit);
  tcase_add_loop_test (all, finds_each_mutant, MUTANT_NONE + 1, N_MUTANTS);
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
