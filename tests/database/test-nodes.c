/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-database-calls.h"
#include "cs-mark.h"
#include "nodes.h"

/* Several databases in one process, with a network between them. */

static Nodes nodes;

static void
setup (void)
{
  nodes_init (&nodes, 3);
  nodes_form (&nodes);
}

static void
teardown (void)
{
  nodes_clear (&nodes);
}

START_TEST (three_nodes_become_voters)
{
  for (guint i = 1; i <= 3; i++)
    {
      CsDatabase *database = nodes.all[i].fixture.database;

      ck_assert_uint_eq (cs_database_get_voters (database)->voters->len, 3);
      ck_assert (cs_database_has_contact (database));
      ck_assert_uint_eq (cs_database_get_leader (database), 1);
      ck_assert_int_eq (cs_database_leads (database), i == 1);
      ck_assert_uint_gt (cs_database_get_incarnation (database), 0);
      ck_assert_uint_ge (nodes.all[i].voters_changed, i == 1 ? 2 : 1);
      ck_assert_ptr_null (nodes.all[i].fixture.failure);
    }
}
END_TEST

START_TEST (what_a_follower_is_asked_is_done_everywhere)
{
  guint64 index = nodes_set (&nodes, 2, "/applications/a", 7);

  /* It is answered where it was asked when it is applied there. */
  ck_assert_uint_eq (nodes_get (&nodes, 2, "/applications/a"), 7);
  ck_assert_uint_ge (cs_database_get_revision (nodes.all[2].fixture.database), index);
  nodes_wait_equal (&nodes);
  for (guint i = 1; i <= 3; i++)
    ck_assert_uint_eq (nodes_get (&nodes, i, "/applications/a"), 7);
}
END_TEST

START_TEST (a_condition_fails_at_a_follower_as_at_the_leader)
{
  CsTransaction *transaction = cs_transaction_new ();
  g_autoptr(GError) error = NULL;

  nodes_set (&nodes, 3, "/applications/a", 1);
  cs_transaction_add_condition (transaction, CS_CONDITION_ABSENT, "/applications/a", NULL, 0);
  cs_transaction_set (transaction, "/applications/a", g_variant_new_uint32 (2));
  fixture_commit (&nodes.all[3].fixture, transaction, &error);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT));
  ck_assert_ptr_nonnull (strstr (error->message, "/applications/a"));
}
END_TEST

START_TEST (a_request_is_known_at_every_node)
{
  CsTransaction *transaction = cs_transaction_new ();
  Outcome outcome = { 0 };
  guint64 index, revision;

  cs_transaction_set (transaction, "/applications/a", g_variant_new_uint32 (1));
  transaction->request_id = g_strdup ("mine");
  index = fixture_commit (&nodes.all[2].fixture, transaction, NULL);
  nodes_wait_equal (&nodes);
  ck_assert_int_eq (cs_database_get_request (nodes.all[3].fixture.database, "mine", &revision), CS_REQUEST_STATE_COMMITTED);
  ck_assert_uint_eq (revision, index);

  cs_database_cancel_request (nodes.all[3].fixture.database, "mine", 0, outcome_cb, &outcome);
  fixture_wait (&outcome);
  ck_assert (g_error_matches (outcome.error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE));
  outcome_clear (&outcome);
  cs_database_cancel_request (nodes.all[3].fixture.database, "later", 0, outcome_cb, &outcome);
  fixture_wait (&outcome);
  ck_assert_ptr_null (outcome.error);
  nodes_wait_equal (&nodes);
  ck_assert_int_eq (cs_database_get_request (nodes.all[1].fixture.database, "later", NULL), CS_REQUEST_STATE_CANCELLED);
}
END_TEST

START_TEST (another_one_leads_when_the_leader_is_gone)
{
  Outcome outcomes[20];
  guint32 leader = nodes_wait_leader (&nodes);
  guint32 other = leader == 2 ? 3 : 2;

  nodes_set (&nodes, other, "/applications/a", 1);
  for (guint i = 0; i < G_N_ELEMENTS (outcomes); i++)
    {
      CsTransaction *transaction = cs_transaction_new ();
      g_autofree char *key = g_strdup_printf ("/applications/many/%u", i);

      cs_transaction_set (transaction, key, g_variant_new_uint32 (i + 1));
      transaction->request_id = g_strdup (key);
      fixture_submit (&nodes.all[other].fixture, transaction, &outcomes[i]);
    }
  nodes_close (&nodes, leader);
  /* Whoever was under way is asked again of the next leader, and done once. */
  for (guint i = 0; i < G_N_ELEMENTS (outcomes); i++)
    {
      fixture_wait (&outcomes[i]);
      ck_assert_msg (outcomes[i].error == NULL, "%s", outcomes[i].error != NULL ? outcomes[i].error->message : "");
    }
  ck_assert_uint_ne (nodes_wait_leader (&nodes), leader);
  nodes_set (&nodes, other, "/applications/a", 2);
  nodes_must_open (&nodes, leader);
  nodes_wait_equal (&nodes);
  for (guint i = 0; i < G_N_ELEMENTS (outcomes); i++)
    {
      g_autofree char *key = g_strdup_printf ("/applications/many/%u", i);

      ck_assert_uint_eq (nodes_get (&nodes, leader, key), i + 1);
    }
  ck_assert_uint_eq (nodes_get (&nodes, leader, "/applications/a"), 2);
}
END_TEST

START_TEST (a_node_that_was_away_catches_up_from_the_log)
{
  nodes_close (&nodes, 3);
  for (guint i = 1; i <= 60; i++)
    nodes_set (&nodes, 1 + i % 2, "/applications/a", i);
  nodes_must_open (&nodes, 3);
  nodes_wait_equal (&nodes);
  ck_assert_uint_eq (nodes_get (&nodes, 3, "/applications/a"), 60);
  ck_assert_uint_eq (nodes.all[3].replaced, 0);
}
END_TEST

/* After all of them have started anew, what the third lacks is only on their disks. */
START_TEST (it_catches_up_from_a_log_that_is_only_on_the_disk)
{
  nodes_close (&nodes, 3);
  for (guint i = 1; i <= 30; i++)
    nodes_set (&nodes, 1, "/applications/a", i);
  nodes_close (&nodes, 1);
  nodes_close (&nodes, 2);
  for (guint i = 1; i <= 3; i++)
    nodes_must_open (&nodes, i);
  nodes_wait_equal (&nodes);
  ck_assert_uint_eq (nodes_get (&nodes, 3, "/applications/a"), 30);
  ck_assert_uint_eq (nodes.all[3].replaced, 0);
}
END_TEST

START_TEST (it_gets_past_an_entry_that_is_larger_than_what_is_read_at_once)
{
  CsTransaction *transaction = cs_transaction_new ();
  g_autofree char *text = g_strnfill (900 * 1000, 'x');
  Outcome outcome = { 0 };

  nodes_close (&nodes, 3);
  for (guint i = 0; i < 5; i++)
    {
      g_autofree char *key = g_strdup_printf ("/applications/large-%u", i);

      cs_transaction_set (transaction, key, g_variant_new_string (text));
    }
  cs_database_submit (nodes.all[1].fixture.database, transaction, 0, outcome_cb, &outcome);
  fixture_wait (&outcome);
  ck_assert_ptr_null (outcome.error);
  for (guint i = 1; i <= 3; i++)
    nodes_set (&nodes, 1, "/applications/a", i);
  nodes_close (&nodes, 1);
  nodes_close (&nodes, 2);
  for (guint i = 1; i <= 3; i++)
    nodes_must_open (&nodes, i);
  nodes_wait_equal (&nodes);
  ck_assert_uint_eq (nodes_get (&nodes, 3, "/applications/a"), 3);
}
END_TEST

static gboolean
third_is_marked (gpointer data)
{
  CsMark mark;

  cs_mark_read (&mark, nodes.all[3].fixture.directory);
  cs_mark_clear (&mark);
  return mark.voters == 3 && mark.index > 0;
}

/* Its power may fail before it ever stops in order; an older copy of its database must be known for that even then. */
START_TEST (a_node_that_has_joined_has_its_mark_while_it_runs)
{
  nodes_run_until (third_is_marked, NULL, "the mark of node 3");
}
END_TEST

static gboolean
third_is_synced (gpointer data)
{
  return cs_database_is_synced (nodes.all[3].fixture.database);
}

/* It may host groups again, also when nobody writes anything. */
START_TEST (a_node_that_came_back_is_synced)
{
  nodes_close (&nodes, 3);
  nodes_must_open (&nodes, 3);
  nodes_run_until (third_is_synced, NULL, "node 3 to be synced");
}
END_TEST

START_TEST (alone_it_says_who_is_missing)
{
  CsTransaction *transaction = cs_transaction_new ();
  Outcome outcome = { 0 };

  nodes_close (&nodes, 2);
  nodes_close (&nodes, 3);
  cs_transaction_set (transaction, "/applications/a", g_variant_new_uint32 (2));
  cs_database_submit (nodes.all[1].fixture.database, transaction, 20000, outcome_cb, &outcome);
  fixture_wait (&outcome);
  ck_assert_ptr_nonnull (outcome.error);
  ck_assert_msg (g_error_matches (outcome.error, CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM), "%s", outcome.error->message);
  ck_assert_msg (strstr (outcome.error->message, "/nodes/2/Name, /nodes/3/Name") != NULL, "%s", outcome.error->message);
  ck_assert_msg (strstr (outcome.error->message, "of 3 votes") != NULL, "%s", outcome.error->message);
  outcome_clear (&outcome);
  cs_database_read_index (nodes.all[1].fixture.database, 300, outcome_cb, &outcome);
  fixture_wait (&outcome);
  ck_assert_ptr_nonnull (outcome.error);
  outcome_clear (&outcome);
}
END_TEST

START_TEST (a_linearizable_read_has_all_that_was_done_before)
{
  for (guint i = 1; i <= 20; i++)
    {
      Outcome outcome = { 0 };
      guint64 index = nodes_set (&nodes, 1, "/applications/a", i);

      cs_database_read_index (nodes.all[3].fixture.database, 0, outcome_cb, &outcome);
      fixture_wait (&outcome);
      ck_assert_msg (outcome.error == NULL, "%s", outcome.error != NULL ? outcome.error->message : "");
      ck_assert_uint_ge (outcome.index, index);
      ck_assert_uint_eq (nodes_get (&nodes, 3, "/applications/a"), i);
    }
}
END_TEST

static void
answer_cb (CsRequest    *request,
           GVariant     *result,
           const GError *error,
           gpointer      user_data)
{
  Outcome *outcome = user_data;

  outcome->is_done = TRUE;
  outcome->error = error != NULL ? g_error_copy (error) : NULL;
  if (result != NULL)
    g_variant_get_child (result, 1, "t", &outcome->index);
}

static void
get (guint32     id,
     const char *options,
     Outcome    *outcome)
{
  CsDatabaseCalls *calls = cs_database_calls_new (nodes.all[id].fixture.database, "n");
  g_autoptr(GVariant) parameters = g_variant_ref_sink (g_variant_new ("(s)", "/applications/a"));
  g_autoptr(GVariant) dict = g_variant_ref_sink (g_variant_new_parsed (options));
  CsRequest *request;

  *outcome = (Outcome) { 0 };
  request = cs_request_new (CS_OBJECT_DATABASE, "", "org.cluster.Database", "Get", parameters, dict, answer_cb, outcome);
  request->timeout_ms = 500;
  cs_database_calls_dispatch (calls, request);
  cs_request_unref (request);
  cs_database_calls_free (calls);
  fixture_wait (outcome);
}

START_TEST (get_is_of_here_or_of_all)
{
  Outcome outcome;
  guint64 index = nodes_set (&nodes, 1, "/applications/a", 1);

  get (3, "{'linearizable': <true>}", &outcome);
  ck_assert_ptr_null (outcome.error);
  ck_assert_uint_ge (outcome.index, index);
  nodes.all[3].side = 1;
  nodes_tell_view (&nodes);
  nodes_set (&nodes, 1, "/applications/a", 2);
  get (3, "@a{sv} {}", &outcome);
  ck_assert_ptr_null (outcome.error);
  get (3, "{'linearizable': <true>}", &outcome);
  ck_assert_ptr_nonnull (outcome.error);
  outcome_clear (&outcome);
}
END_TEST

START_TEST (a_follower_has_history_and_backups)
{
  g_autoptr(GAsyncResult) history_result = NULL, backup_result = NULL, restore_result = NULL;
  CsDatabase *database = nodes.all[3].fixture.database;
  g_autoptr(GVariant) history = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *path = NULL;
  CsTransaction *restore;

  nodes_set (&nodes, 1, "/applications/a", 1);
  nodes_wait_equal (&nodes);
  cs_database_backup_async (database, NULL, fixture_result_cb, &backup_result);
  path = cs_database_backup_finish (database, fixture_wait_result (&backup_result), &error);
  ck_assert_msg (path != NULL, "%s", error != NULL ? error->message : "");
  nodes_set (&nodes, 2, "/applications/a", 2);
  nodes_wait_equal (&nodes);
  cs_database_history_async (database, NULL, NULL, NULL, fixture_result_cb, &history_result);
  history = cs_database_history_finish (database, fixture_wait_result (&history_result), NULL);
  ck_assert_uint_eq (g_variant_n_children (history), 2);
  /* A backup made with others is a state like any other, which all of them then take over as a change. */
  cs_database_restore_async (database, path, fixture_result_cb, &restore_result);
  restore = cs_database_restore_finish (database, fixture_wait_result (&restore_result), &error);
  ck_assert_msg (restore != NULL, "%s", error != NULL ? error->message : "");
  ck_assert_uint_gt (fixture_commit (&nodes.all[3].fixture, restore, &error), 0);
  nodes_wait_equal (&nodes);
  for (guint i = 1; i <= 3; i++)
    ck_assert_uint_eq (nodes_get (&nodes, i, "/applications/a"), 1);
}
END_TEST

START_TEST (all_of_it_is_there_after_all_were_off)
{
  guint64 incarnation = cs_database_get_incarnation (nodes.all[2].fixture.database);

  nodes_set (&nodes, 2, "/applications/a", 5);
  for (guint i = 1; i <= 3; i++)
    nodes_close (&nodes, i);
  for (guint i = 3; i >= 1; i--)
    nodes_must_open (&nodes, i);
  nodes_wait_equal (&nodes);
  for (guint i = 1; i <= 3; i++)
    ck_assert_uint_eq (nodes_get (&nodes, i, "/applications/a"), 5);
  ck_assert_uint_gt (cs_database_get_incarnation (nodes.all[2].fixture.database), incarnation);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("nodes");
  TCase *tcase = tcase_create ("nodes");
  SRunner *runner;
  int failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, three_nodes_become_voters);
  tcase_add_test (tcase, what_a_follower_is_asked_is_done_everywhere);
  tcase_add_test (tcase, a_condition_fails_at_a_follower_as_at_the_leader);
  tcase_add_test (tcase, a_request_is_known_at_every_node);
  tcase_add_test (tcase, another_one_leads_when_the_leader_is_gone);
  tcase_add_test (tcase, a_node_that_was_away_catches_up_from_the_log);
  tcase_add_test (tcase, it_catches_up_from_a_log_that_is_only_on_the_disk);
  tcase_add_test (tcase, it_gets_past_an_entry_that_is_larger_than_what_is_read_at_once);
  tcase_add_test (tcase, a_node_that_has_joined_has_its_mark_while_it_runs);
  tcase_add_test (tcase, a_node_that_came_back_is_synced);
  tcase_add_test (tcase, alone_it_says_who_is_missing);
  tcase_add_test (tcase, a_linearizable_read_has_all_that_was_done_before);
  tcase_add_test (tcase, get_is_of_here_or_of_all);
  tcase_add_test (tcase, a_follower_has_history_and_backups);
  tcase_add_test (tcase, all_of_it_is_there_after_all_were_off);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
