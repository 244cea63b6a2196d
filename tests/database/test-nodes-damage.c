/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-log-table.h"
#include "cs-opening.h"
#include "nodes.h"

/* Nodes whose database is behind, apart, damaged, lost, old or another one: they learn it from the others, and nothing acknowledged is lost. */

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

static char *
get_path (guint32     id,
          const char *name)
{
  return g_build_filename (nodes.all[id].fixture.directory, name, NULL);
}

/* Drops the log of a node that is closed, up to what is applied. */
static void
forget_log (guint32 id)
{
  g_autoptr(CsDatabaseFile) file = cs_database_file_open (nodes.all[id].fixture.directory, CS_DATABASE_NAME, NULL);
  g_autoptr(CsTree) tree = cs_tree_new ();
  CsReplicaStart start;

  ck_assert (cs_tables_load (file->sql, &file->tables, &start, tree, NULL));
  cs_replica_start_clear (&start);
  while (file->tables.meta.base_index < file->tables.meta.applied)
    {
      file->tables.log_bytes = 2 * CS_LOG_TABLE_BYTES;
      ck_assert (cs_tables_compact (file->sql, &file->tables, NULL));
    }
}

static void
reopen_all (void)
{
  for (guint i = 1; i <= 3; i++)
    if (nodes.all[i].fixture.database == NULL)
      nodes_must_open (&nodes, i);
  nodes_wait_equal (&nodes);
}

static void
check_all (const char *key,
           guint       number)
{
  for (guint i = 1; i <= 3; i++)
    ck_assert_uint_eq (nodes_get (&nodes, i, key), number);
}

START_TEST (a_node_too_far_behind_gets_a_snapshot)
{
  nodes_close (&nodes, 3);
  for (guint i = 1; i <= 20; i++)
    nodes_set (&nodes, 2, "/applications/a", i);
  for (guint i = 1; i <= 2; i++)
    nodes_close (&nodes, i);
  forget_log (1);
  forget_log (2);
  reopen_all ();
  check_all ("/applications/a", 20);
  ck_assert_uint_eq (nodes.all[3].replaced, 1);
  ck_assert (nodes_was_noticed (&nodes, 3, "database-replaced"));
  nodes_set (&nodes, 3, "/applications/a", 21);
  nodes_wait_equal (&nodes);
  check_all ("/applications/a", 21);
  /* What it got holds after a restart. */
  nodes_close (&nodes, 3);
  nodes_must_open (&nodes, 3);
  ck_assert_int_eq (cs_database_get_recovery (nodes.all[3].fixture.database)->kind, CS_RECOVERY_NONE);
  nodes_wait_equal (&nodes);
  ck_assert_uint_eq (nodes.all[3].replaced, 1);
}
END_TEST

static gboolean
has_one_voter (gpointer database)
{
  return cs_database_get_voters (database)->voters->len == 1;
}

static gboolean
has_value (gpointer database)
{
  return cs_tree_lookup (cs_database_get_tree (database), "/applications/a", NULL) != NULL;
}

START_TEST (a_node_without_a_vote_does_not_begin_a_cluster_of_its_own)
{
  g_autofree char *path = get_path (3, CS_DATABASE_NAME);

  nodes_set (&nodes, 1, "/nodes/2/Votes", 0);
  nodes_set (&nodes, 1, "/nodes/3/Votes", 0);
  nodes_run_until (has_one_voter, nodes.all[3].fixture.database, "one voter");
  nodes_set (&nodes, 1, "/applications/a", 1);
  nodes_run_until (has_value, nodes.all[3].fixture.database, "the value");
  nodes_close (&nodes, 3);
  ck_assert (g_file_set_contents (path, "rubbish", -1, NULL));
  nodes_must_open (&nodes, 3);
  ck_assert_uint_eq (cs_database_get_revision (nodes.all[3].fixture.database), 0);
  nodes_run_until (has_value, nodes.all[3].fixture.database, "the value, anew");
}
END_TEST

static guint
count_files (guint32     id,
             const char *folder)
{
  g_autofree char *path = get_path (id, folder);
  g_autoptr(GDir) dir = g_dir_open (path, 0, NULL);
  guint count = 0;

  while (dir != NULL && g_dir_read_name (dir) != NULL)
    count++;
  return count;
}

/* The disk answers a little after the tree is as it should be. */
static gboolean
was_discarded (gpointer data)
{
  return nodes_was_noticed (&nodes, GPOINTER_TO_UINT (data), "changes-discarded");
}

static gboolean
has_more_entries (gpointer data)
{
  CsDatabaseFile *file = cs_database_file_open (nodes.all[1].fixture.directory, CS_DATABASE_NAME, NULL);
  g_autoptr(CsRows) status = cs_sql_query (file->sql, CS_SQL_LOG_STATUS, NULL);
  gboolean has_more = (guint64) cs_rows_get_int64 (status, 0, 1) > *(guint64 *) data;

  g_clear_pointer (&status, cs_rows_free);
  cs_database_file_close (file);
  return has_more;
}

static gboolean
leads_elsewhere (gpointer data)
{
  return cs_database_leads (nodes.all[2].fixture.database) || cs_database_leads (nodes.all[3].fixture.database);
}

START_TEST (a_tail_that_was_never_acknowledged_gives_way)
{
  CsTransaction *transaction = cs_transaction_new ();
  Outcome outcome = { 0 };
  guint64 last = cs_database_get_revision (nodes.all[1].fixture.database);

  /* The leader writes on its disk what nobody else hears of; the others go on without it. */
  ck_assert_uint_eq (nodes_wait_leader (&nodes), 1);
  nodes.all[1].is_mute = TRUE;
  cs_transaction_set (transaction, "/applications/lonely", g_variant_new_uint32 (1));
  transaction->request_id = g_strdup ("lonely");
  cs_database_submit (nodes.all[1].fixture.database, transaction, 0, outcome_cb, &outcome);
  nodes_run_until (has_more_entries, &last, "the lonely entry");
  nodes.all[1].side = 1;
  nodes.all[1].is_mute = FALSE;
  nodes_tell_view (&nodes);
  nodes_run_until (leads_elsewhere, NULL, "another leader");
  for (guint i = 1; i <= 5; i++)
    nodes_set (&nodes, 2, "/applications/a", i);
  ck_assert (!outcome.is_done || outcome.error != NULL);

  nodes.all[1].side = 0;
  nodes_tell_view (&nodes);
  nodes_wait_equal (&nodes);
  fixture_wait (&outcome);
  check_all ("/applications/a", 5);
  nodes_run_until (was_discarded, GUINT_TO_POINTER (1), "the discarded entry");
  ck_assert_uint_eq (count_files (1, "discarded"), 1);
  outcome_clear (&outcome);
  nodes_close (&nodes, 1);
  nodes_must_open (&nodes, 1);
  ck_assert_int_eq (cs_database_get_recovery (nodes.all[1].fixture.database)->kind, CS_RECOVERY_NONE);
  nodes_wait_equal (&nodes);
}
END_TEST

static gboolean
has_no_leader (gpointer data)
{
  return cs_database_get_leader (nodes.all[1].fixture.database) == 0;
}

/* Node 1 is told to go on alone; what the two others did meanwhile is lost, and kept aside with them. */
START_TEST (a_forced_quorum_overrules_the_others)
{
  Outcome outcome = { 0 };

  nodes_set (&nodes, 1, "/applications/a", 1);
  nodes_wait_equal (&nodes);
  nodes_close (&nodes, 1);
  nodes_set (&nodes, 2, "/applications/a", 2);
  nodes_close (&nodes, 2);
  nodes_close (&nodes, 3);
  nodes_must_open (&nodes, 1);
  nodes_run_until (has_no_leader, NULL, "node 1 to be alone");
  cs_database_force (nodes.all[1].fixture.database, 0, outcome_cb, &outcome);
  fixture_wait (&outcome);
  ck_assert_msg (outcome.error == NULL, "%s", outcome.error != NULL ? outcome.error->message : "");
  ck_assert_uint_eq (nodes_get (&nodes, 1, "/applications/a"), 1);
  nodes_wait_leader (&nodes);
  nodes_set (&nodes, 1, "/applications/b", 3);
  reopen_all ();
  check_all ("/applications/a", 1);
  check_all ("/applications/b", 3);
  ck_assert (nodes_was_noticed (&nodes, 2, "database-replaced: The other nodes continued with forced quorum"));
  ck_assert (nodes_was_noticed (&nodes, 3, "database-replaced: The other nodes continued with forced quorum"));
  nodes_set (&nodes, 2, "/applications/a", 4);
  nodes_wait_equal (&nodes);
  check_all ("/applications/a", 4);
}
END_TEST

static gboolean
was_renewed (gpointer data)
{
  return nodes_was_noticed (&nodes, GPOINTER_TO_UINT (data), "database-recovered");
}

static void
write_until_checked (guint32 id)
{
  static guint number = 0;

  /* A CHECK entry comes after so many. */
  for (guint i = 0; i < CS_REPLICA_CHECK_ENTRIES + 20; i++)
    nodes_set (&nodes, id, "/applications/a", ++number);
}

START_TEST (a_follower_that_differs_learns_anew)
{
  g_autofree char *damaged = NULL;

  nodes_close (&nodes, 3);
  nodes_falsify (nodes.all[3].fixture.directory);
  nodes_must_open (&nodes, 3);
  ck_assert_uint_eq (nodes_get (&nodes, 3, "/applications/false"), 666);
  nodes_wait_leader (&nodes);
  write_until_checked (1);
  nodes_run_until (was_renewed, GUINT_TO_POINTER (3), "node 3 to notice");
  nodes_wait_equal (&nodes);
  check_all ("/applications/false", 0);
  ck_assert_ptr_null (nodes.all[3].fixture.failure);
  ck_assert_ptr_null (nodes.all[1].fixture.failure);
  ck_assert_uint_ge (nodes.all[3].replaced, 1);
  damaged = g_strdup (cs_database_get_recovery (nodes.all[3].fixture.database)->damaged_path);
  ck_assert (g_file_test (damaged, G_FILE_TEST_EXISTS));
  nodes_set (&nodes, 3, "/applications/b", 4);
  nodes_wait_equal (&nodes);
  check_all ("/applications/b", 4);
}
END_TEST

static gboolean
first_leads (gpointer data)
{
  return cs_database_leads (nodes.all[1].fixture.database);
}

START_TEST (a_leader_that_differs_learns_anew_and_not_the_others)
{
  for (guint i = 1; i <= 3; i++)
    nodes_close (&nodes, i);
  nodes_falsify (nodes.all[1].fixture.directory);
  for (guint i = 1; i <= 3; i++)
    nodes_must_open (&nodes, i);
  /* All have the same log, so the one with the lowest number is to lead. */
  if (nodes_wait_leader (&nodes) != 1)
    {
      cs_database_resign (nodes.all[nodes_wait_leader (&nodes)].fixture.database);
      nodes_run_until (first_leads, NULL, "node 1 to lead");
    }
  write_until_checked (2);
  nodes_run_until (was_renewed, GUINT_TO_POINTER (1), "node 1 to notice");
  nodes_wait_equal (&nodes);
  check_all ("/applications/false", 0);
  ck_assert (!nodes_was_noticed (&nodes, 2, "database-recovered"));
  ck_assert (!nodes_was_noticed (&nodes, 3, "database-recovered"));
}
END_TEST

static void
check_learnt (guint32 id)
{
  const CsRecovery *recovery = cs_database_get_recovery (nodes.all[id].fixture.database);

  ck_assert_int_eq (recovery->kind, CS_RECOVERY_LEARNING);
  ck_assert_ptr_nonnull (strstr (recovery->message, "from the other nodes"));
  nodes_wait_equal (&nodes);
  check_all ("/applications/a", 9);
  nodes_set (&nodes, id, "/applications/a", 10);
  nodes_wait_equal (&nodes);
  check_all ("/applications/a", 10);
}

START_TEST (a_damaged_file_is_learnt_anew)
{
  g_autofree char *path = get_path (2, CS_DATABASE_NAME);

  nodes_set (&nodes, 1, "/applications/a", 9);
  nodes_close (&nodes, 2);
  ck_assert_int_eq (truncate (path, 5000), 0);
  nodes_must_open (&nodes, 2);
  check_learnt (2);
}
END_TEST

/* Node 1 may begin a cluster: not when there is one. */
START_TEST (a_lost_file_of_the_founder_is_learnt_anew)
{
  g_autofree char *path = get_path (1, CS_DATABASE_NAME);

  nodes_set (&nodes, 1, "/applications/a", 9);
  nodes_close (&nodes, 1);
  ck_assert_int_eq (unlink (path), 0);
  nodes_must_open (&nodes, 1);
  check_learnt (1);
}
END_TEST

/* Neither the file nor the mark tell that others have it, too: a backup does. It is not restored, that would overrule them. */
START_TEST (a_backup_of_the_founder_does_not_overrule_the_others)
{
  g_autofree char *path = get_path (1, CS_DATABASE_NAME);
  g_autofree char *mark = get_path (1, "cluster.mark");
  g_autoptr(GAsyncResult) result = NULL;
  g_autofree char *backup = NULL;

  nodes_set (&nodes, 1, "/applications/a", 8);
  cs_database_backup_async (nodes.all[1].fixture.database, NULL, fixture_result_cb, &result);
  backup = cs_database_backup_finish (nodes.all[1].fixture.database, fixture_wait_result (&result), NULL);
  ck_assert_ptr_nonnull (backup);
  g_clear_object (&result);
  nodes_set (&nodes, 1, "/applications/a", 9);
  nodes_close (&nodes, 1);
  ck_assert_int_eq (unlink (path), 0);
  ck_assert_int_eq (unlink (mark), 0);
  nodes_must_open (&nodes, 1);
  check_learnt (1);
}
END_TEST

START_TEST (an_old_copy_is_learnt_anew)
{
  g_autofree char *path = get_path (3, CS_DATABASE_NAME);
  g_autofree char *old = NULL;
  gsize size;

  nodes_close (&nodes, 3);
  ck_assert (g_file_get_contents (path, &old, &size, NULL));
  nodes_must_open (&nodes, 3);
  nodes_wait_equal (&nodes);
  nodes_set (&nodes, 1, "/applications/a", 9);
  nodes_wait_equal (&nodes);
  nodes_close (&nodes, 3);
  ck_assert (g_file_set_contents (path, old, size, NULL));
  nodes_must_open (&nodes, 3);
  check_learnt (3);
}
END_TEST

START_TEST (the_database_of_another_cluster_is_refused)
{
  Fixture *fixture = &nodes.all[2].fixture;
  g_autoptr(GError) error = NULL;

  nodes_close (&nodes, 2);
  fixture_prepare (fixture);
  cs_database_set_identity (fixture->database, 2, "00000000-1111-2222-3333-444444444444", FALSE);
  ck_assert (!cs_database_open (fixture->database, fixture->tree, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE));
  ck_assert_ptr_nonnull (strstr (error->message, NODES_CLUSTER));
  fixture_close (fixture);
  g_clear_error (&error);
  fixture_prepare (fixture);
  cs_database_set_identity (fixture->database, 3, NODES_CLUSTER, FALSE);
  ck_assert (!cs_database_open (fixture->database, fixture->tree, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE));
  ck_assert_ptr_nonnull (strstr (error->message, "node 2"));
  fixture_close (fixture);
  reopen_all ();
}
END_TEST

START_TEST (a_row_of_the_log_that_has_changed_is_not_passed_on)
{
  g_autoptr(CsDatabaseFile) file = NULL;
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(GPtrArray) entries = NULL;
  g_autoptr(GError) error = NULL;
  guint64 last = nodes_set (&nodes, 1, "/applications/a", 1);
  CsReplicaStart start;

  nodes_close (&nodes, 1);
  file = cs_database_file_open (nodes.all[1].fixture.directory, CS_DATABASE_NAME, NULL);
  ck_assert (cs_tables_load (file->sql, &file->tables, &start, tree, NULL));
  cs_replica_start_clear (&start);
  ck_assert (cs_sql_run (file->sql, "UPDATE log SET time = time + 1", NULL));
  entries = cs_log_table_read (file->sql, &file->tables, 1, last, &error);
  ck_assert (entries == NULL && g_error_matches (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("nodes damage");
  TCase *tcase = tcase_create ("nodes damage");
  SRunner *runner;
  int failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, a_node_too_far_behind_gets_a_snapshot);
  tcase_add_test (tcase, a_tail_that_was_never_acknowledged_gives_way);
  tcase_add_test (tcase, a_forced_quorum_overrules_the_others);
  tcase_add_test (tcase, a_follower_that_differs_learns_anew);
  tcase_add_test (tcase, a_leader_that_differs_learns_anew_and_not_the_others);
  tcase_add_test (tcase, a_damaged_file_is_learnt_anew);
  tcase_add_test (tcase, a_lost_file_of_the_founder_is_learnt_anew);
  tcase_add_test (tcase, a_backup_of_the_founder_does_not_overrule_the_others);
  tcase_add_test (tcase, an_old_copy_is_learnt_anew);
  tcase_add_test (tcase, a_node_without_a_vote_does_not_begin_a_cluster_of_its_own);
  tcase_add_test (tcase, the_database_of_another_cluster_is_refused);
  tcase_add_test (tcase, a_row_of_the_log_that_has_changed_is_not_passed_on);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
