/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "calls-fixture.h"
#include "cluster-error.h"

START_TEST (an_application_keeps_what_it_writes)
{
  g_autofree char *got = NULL, *many = NULL, *list = NULL, *all = NULL, *snapshot = NULL;

  MUST ("Database", "Set", "('/applications/a/x', <uint32 5>)", NULL);
  MUST ("Database", "Set", "('/applications/a/y/z', <'deep'>)", NULL);
  got = must ("Database", "Get", "('/applications/a/x',)", "{'linearizable': <true>}");
  ck_assert (g_str_has_prefix (got, "(<uint32 5>,"));
  many = must ("Database", "GetMany", "(['/applications/a/x', '/nothing', '/applications/a/x'],)", NULL);
  ck_assert (g_str_has_prefix (many, "({'/applications/a/x': <uint32 5>}"));
  list = must ("Database", "List", "('/applications/a',)", "{'values': <true>}");
  ck_assert (g_str_has_prefix (list, "(['/applications/a/x', '/applications/a/y'], {'/applications/a/x': <uint32 5>}"));
  all = must ("Database", "List", "('/',)", "{'recursive': <true>}");
  ck_assert_ptr_nonnull (strstr (all, "'/cluster/Name'"));
  snapshot = must ("Database", "Snapshot", "()", "{'key': <'/applications/a/y'>}");
  ck_assert (g_str_has_prefix (snapshot, "({'/applications/a/y/z': <'deep'>}"));
  MUST ("Database", "Flush", "()", NULL);

  refused ("Database", "Delete", "('/applications/a/y',)", NULL, CLUSTER_ERROR_NOT_EMPTY);
  refused ("Database", "Delete", "('/applications/b',)", NULL, CLUSTER_ERROR_NOT_FOUND);
  MUST ("Database", "Delete", "('/applications/a',)", "{'recursive': <true>}");
  refused ("Database", "Get", "('/applications/a/x',)", NULL, CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

START_TEST (cluster_objects_are_not_written_here)
{
  static const char *const keys[] = { "/cluster/Name", "/groups/a/Name", "/resources/a/Name", "/nodes/1/Name", "/types/x/Module", "/networks/a/b",
                                      "/other", "/applications", "/applicationsx/a" };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      g_autofree char *set = g_strdup_printf ("('%s', <1>)", keys[i]);
      g_autofree char *transact = g_strdup_printf ("(@a(sa{sv}) [], [('delete-tree', '%s', <false>)])", keys[i]);

      refused ("Database", "Set", set, NULL, CLUSTER_ERROR_CORE_OBJECT);
      refused ("Database", "Transact", transact, NULL, CLUSTER_ERROR_CORE_OBJECT);
    }
  refused ("Database", "Set", "('no key', <1>)", NULL, CLUSTER_ERROR_INVALID_NAME);
  refused ("Database", "Set", "('/applications//x', <1>)", NULL, CLUSTER_ERROR_INVALID_NAME);
  refused ("Database", "Get", "('applications',)", NULL, CLUSTER_ERROR_INVALID_NAME);
}
END_TEST

START_TEST (a_transaction_is_all_or_nothing)
{
  g_autofree char *kept = NULL;

  MUST ("Database", "Transact", "([('absent', {'key': <'/applications/a/x'>})], [('set', '/applications/a/x', <1>), ('set', '/applications/a/y', <2>)])", NULL);
  refused ("Database", "Transact",
           "([('equal', {'key': <'/applications/a/x'>, 'value': <<7>>})], [('set', '/applications/a/x', <9>), ('delete', '/applications/a/y', <false>)])",
           NULL, CLUSTER_ERROR_CONFLICT);
  MUST ("Database", "Transact", "([('equal', {'key': <'/applications/a/x'>, 'value': <1>})], [('delete', '/applications/a/y', <false>)])", NULL);
  kept = must ("Database", "List", "('/applications/a',)", NULL);
  ck_assert (g_str_has_prefix (kept, "(['/applications/a/x']"));
  refused ("Database", "Transact", "(@a(sa{sv}) [], [('erase', '/applications/a/x', <9>)])", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
  refused ("Database", "Transact", "([('equal', {'key': <'/applications/a/x'>})], @a(ssv) [])", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
  refused ("Database", "Transact", "([('exists', {'key': <'/applications/a/x'>, 'also': <1>})], @a(ssv) [])", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
  refused ("Database", "Transact", "(@a(sa{sv}) [], @a(ssv) [])", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

START_TEST (a_value_is_bounded)
{
  g_autofree char *filling = g_strnfill (1024 * 1024, 'x');
  g_autofree char *parameters = g_strdup_printf ("('/applications/a', <'%s'>)", filling);

  refused ("Database", "Set", parameters, NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

START_TEST (a_secret_is_never_read_out)
{
  g_autofree char *snapshot = NULL, *export = NULL, *history = NULL;

  fixture_set (&fixture, "/resources/r/private/Password", g_variant_new_string ("sesame"));
  refused ("Database", "Get", "('/resources/r/private/Password',)", NULL, CLUSTER_ERROR_NOT_AUTHORIZED);
  refused ("Database", "Transact", "([('equal', {'key': <'/resources/r/private/Password'>, 'value': <'sesame'>})], @a(ssv) [])", NULL,
           CLUSTER_ERROR_NOT_AUTHORIZED);
  MUST ("Database", "Transact", "([('exists', {'key': <'/resources/r/private/Password'>}), ('equal', {'key': <'/cluster/Name'>, 'value': <'demo'>})], @a(ssv) [])", NULL);
  snapshot = must ("Database", "Snapshot", "()", NULL);
  export = must ("Cluster", "Export", "()", NULL);
  history = must ("Cluster", "History", "()", NULL);
  ck_assert_ptr_null (strstr (snapshot, "sesame"));
  ck_assert_ptr_null (strstr (export, "sesame"));
  ck_assert_ptr_null (strstr (history, "sesame"));
}
END_TEST

START_TEST (the_common_options_are_honoured)
{
  g_autofree char *plan = NULL, *first = NULL, *second = NULL, *state = NULL;
  g_autofree char *old = g_strdup_printf ("{'expect-revision': <uint64 %" G_GUINT64_FORMAT ">}", cs_database_get_revision (fixture.database));

  plan = must ("Database", "Set", "('/applications/a', <1>)", "{'plan': <true>}");
  ck_assert_ptr_nonnull (strstr (plan, "'steps': <@a(sossu) []>"));
  ck_assert_ptr_nonnull (strstr (plan, "'changes': <[{'action': <'set'>, 'key': <'/applications/a'>, 'after': <1>}]>"));
  refused ("Database", "Get", "('/applications/a',)", NULL, CLUSTER_ERROR_NOT_FOUND);

  MUST ("Database", "Set", "('/applications/a', <1>)", old);
  refused ("Database", "Set", "('/applications/a', <2>)", old, CLUSTER_ERROR_CONFLICT);

  first = must ("Database", "Set", "('/applications/b', <1>)", "{'request-id': <'r1'>}");
  second = must ("Database", "Set", "('/applications/b', <2>)", "{'request-id': <'r1'>}");
  ck_assert_str_eq (first, second);
  state = must ("Database", "GetRequest", "('r1',)", NULL);
  ck_assert (g_str_has_prefix (state, "('committed'"));
  refused ("Database", "CancelRequest", "('r1',)", NULL, CLUSTER_ERROR_INVALID_STATE);
  MUST ("Database", "CancelRequest", "('r2',)", NULL);
  refused ("Database", "Set", "('/applications/b', <2>)", "{'request-id': <'r2'>}", CLUSTER_ERROR_NOT_COMMITTED);
}
END_TEST

START_TEST (a_restore_needs_the_name_and_a_backup)
{
  g_autofree char *parameters = g_strdup_printf ("('%s',)", fixture.directory);
  g_autofree char *backup = NULL, *path = NULL, *restore = NULL, *list = NULL;
  g_auto(GStrv) parts = NULL;

  refused ("Cluster", "Backup", "('relative',)", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
  backup = must ("Cluster", "Backup", parameters, NULL);
  parts = g_strsplit (strstr (backup, "'path': <'"), "'", 5);
  path = g_strdup (parts[3]);
  list = must ("Cluster", "ListBackups", parameters, NULL);
  ck_assert_ptr_nonnull (strstr (list, path));
  refused ("Cluster", "ListBackups", "('/does/not/exist',)", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
  MUST ("Cluster", "ListBackups", "('',)", NULL);
  MUST ("Database", "Set", "('/applications/a', <1>)", NULL);
  restore = g_strdup_printf ("('%s',)", path);
  refused ("Cluster", "Restore", restore, NULL, CLUSTER_ERROR_CONFIRMATION_NEEDED);
  refused ("Cluster", "Restore", restore, "{'confirm': <'demos'>}", CLUSTER_ERROR_CONFIRMATION_NEEDED);
  MUST ("Cluster", "Restore", restore, "{'confirm': <'demo'>}");
  refused ("Database", "Get", "('/applications/a',)", NULL, CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

/* As many at a time as one likes to read. */
START_TEST (history_goes_back_in_steps)
{
  g_autofree char *first = NULL, *second = NULL, *options = NULL;
  guint64 revision;

  MUST ("Cluster", "Import", "('format = 1\\n[/cluster]\\nName = \\'one\\'\\n',)", "{'reason': <'the first'>}");
  MUST ("Cluster", "Import", "('format = 1\\n[/cluster]\\nName = \\'two\\'\\n',)", "{'reason': <'the second'>}");
  revision = cs_database_get_revision (fixture.database);
  options = g_strdup_printf ("{'limit': <uint32 1>, 'before': <uint64 %" G_GUINT64_FORMAT ">}", revision);
  first = must ("Cluster", "History", "()", "{'limit': <uint32 1>}");
  second = must ("Cluster", "History", "()", options);
  ck_assert (strstr (first, "the second") != NULL && strstr (first, "the first") == NULL);
  ck_assert (strstr (second, "the first") != NULL && strstr (second, "the second") == NULL);
}
END_TEST

/* People know an object by its name. */
START_TEST (what_was_built_on_is_named)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *undo = NULL;

  MUST ("Cluster", "Import", "('format = 1\\n[/groups/a1]\\nName = \\'SQL\\'\\nPriority = uint32 1\\n',)", "{'merge': <true>}");
  MUST ("Cluster", "Import", "('format = 1\\n[/groups/a1]\\nPriority = uint32 2\\n',)", "{'merge': <true>}");
  undo = g_strdup_printf ("(uint64 %" G_GUINT64_FORMAT ",)", cs_database_get_revision (fixture.database));
  MUST ("Cluster", "Import", "('format = 1\\n[/groups/a1]\\nPriority = uint32 3\\n',)", "{'merge': <true>}");
  ck_assert_ptr_null (call ("Cluster", "Undo", undo, NULL, &error));
  ck_assert_msg (strstr (error->message, "Priority of “SQL”") != NULL, "%s", error->message);
}
END_TEST

/* Made, taken back, made again, started: that it was started is no obstacle to take it back. */
START_TEST (what_was_started_is_taken_back)
{
  g_autofree char *undo = NULL;

  MUST ("Cluster", "Import", "('format = 1\\n[/groups/a1]\\nName = \\'SQL\\'\\nPersistentState = false\\n',)", "{'merge': <true>}");
  undo = g_strdup_printf ("(uint64 %" G_GUINT64_FORMAT ",)", cs_database_get_revision (fixture.database));
  MUST ("Cluster", "Import", "('format = 1\\n[/groups/a1]\\nPersistentState = true\\n',)", "{'merge': <true>}");
  MUST ("Cluster", "Undo", undo, NULL);
  ck_assert_ptr_null (cs_tree_lookup (fixture.tree, "/groups/a1/Name", NULL));
  ck_assert_ptr_null (cs_tree_lookup (fixture.tree, "/groups/a1/PersistentState", NULL));
}
END_TEST

static guint64
set_name (const char *name)
{
  g_autofree char *arguments = g_strdup_printf ("('format = 1\\n[/cluster]\\nName = \\'%s\\'\\n',)", name);

  MUST ("Cluster", "Import", arguments, NULL);
  return cs_database_get_revision (fixture.database);
}

START_TEST (several_revisions_are_undone_together)
{
  guint64 first = set_name ("one"), second = set_name ("two"), third = set_name ("three");
  g_autofree char *last = g_strdup_printf ("(uint64 %" G_GUINT64_FORMAT ",)", third), *answer = NULL;
  g_autofree char *gap = g_strdup_printf ("{'earlier': <[uint64 %" G_GUINT64_FORMAT "]>}", first);
  g_autofree char *unordered = g_strdup_printf ("{'earlier': <[uint64 %" G_GUINT64_FORMAT "]>}", third);
  g_autofree char *all = g_strdup_printf ("{'earlier': <[uint64 %" G_GUINT64_FORMAT ", %" G_GUINT64_FORMAT "]>}", first, second);

  refused ("Cluster", "Undo", last, gap, CLUSTER_ERROR_CONFLICT);
  refused ("Cluster", "Undo", last, unordered, CLUSTER_ERROR_INVALID_ARGUMENT);
  answer = must ("Cluster", "Undo", last, all);
  ck_assert_ptr_nonnull (strstr (answer, "Undone: Import, and 2 more changes"));
  ck_assert_uint_eq (cs_database_get_revision (fixture.database), third + 1);
  ck_assert_str_eq (g_variant_get_string (cs_tree_lookup (fixture.tree, "/cluster/Name", NULL), NULL), "demo");
}
END_TEST

START_TEST (import_and_undo_are_revisions)
{
  g_autofree char *undo = NULL, *history = NULL;
  guint64 revision;

  MUST ("Cluster", "Import", "('format = 1\\n[/cluster]\\nName = \\'other\\'\\n',)", "{'reason': <'because'>}");
  revision = cs_database_get_revision (fixture.database);
  ck_assert_str_eq (g_variant_get_string (cs_tree_lookup (fixture.tree, "/cluster/Name", NULL), NULL), "other");
  undo = g_strdup_printf ("(uint64 %" G_GUINT64_FORMAT ",)", revision);
  MUST ("Cluster", "Undo", undo, NULL);
  ck_assert_str_eq (g_variant_get_string (cs_tree_lookup (fixture.tree, "/cluster/Name", NULL), NULL), "demo");
  refused ("Cluster", "Undo", undo, NULL, CLUSTER_ERROR_CONFLICT);
  history = must ("Cluster", "History", "()", NULL);
  ck_assert_ptr_nonnull (strstr (history, "'because'"));
  ck_assert_ptr_nonnull (strstr (history, "'uid 0 (root)'"));
  ck_assert_ptr_nonnull (strstr (history, "'n1'"));
  refused ("Cluster", "Import", "('format = 1\\n[/cluster]\\nName\\n',)", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

static gboolean
check_cb (CsRequest     *request,
          CsTransaction *transaction,
          gpointer       user_data)
{
  cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, "a cluster has a name");
  return FALSE;
}

START_TEST (what_makes_no_sense_is_not_imported)
{
  cs_database_calls_set_check (calls, NULL, check_cb, NULL);
  refused ("Cluster", "Import", "('format = 1\\n[/groups/a]\\nName = \\'x\\'\\n',)", NULL, CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_ptr_nonnull (cs_tree_lookup (fixture.tree, "/cluster/Name", NULL));
}
END_TEST

START_TEST (changes_and_events_are_listed)
{
  g_autofree char *changes = NULL, *events = NULL;

  MUST ("Database", "Set", "('/applications/a', <1>)", NULL);
  changes = must ("Database", "ChangesSince", "(uint64 0,)", "{'key': <'/applications'>}");
  ck_assert_ptr_nonnull (strstr (changes, "/applications/a"));
  ck_assert_ptr_null (strstr (changes, "/cluster/Name"));
  events = must ("Cluster", "Events", "()", "{'limit': <uint32 5>}");
  ck_assert_str_eq (events, "([],)");
  refused ("Cluster", "Events", "()", "{'severity': <'awful'>}", CLUSTER_ERROR_INVALID_ARGUMENT);
  refused ("Cluster", "StateAt", "(uint64 5,)", NULL, CLUSTER_ERROR_NOT_READY);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("calls");
  TCase *tcase = tcase_create ("calls");
  SRunner *runner;
  int failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_set_timeout (tcase, 30);
  tcase_add_test (tcase, an_application_keeps_what_it_writes);
  tcase_add_test (tcase, cluster_objects_are_not_written_here);
  tcase_add_test (tcase, a_transaction_is_all_or_nothing);
  tcase_add_test (tcase, a_value_is_bounded);
  tcase_add_test (tcase, a_secret_is_never_read_out);
  tcase_add_test (tcase, the_common_options_are_honoured);
  tcase_add_test (tcase, a_restore_needs_the_name_and_a_backup);
  tcase_add_test (tcase, history_goes_back_in_steps);
  tcase_add_test (tcase, what_was_built_on_is_named);
  tcase_add_test (tcase, what_was_started_is_taken_back);
  tcase_add_test (tcase, import_and_undo_are_revisions);
  tcase_add_test (tcase, several_revisions_are_undone_together);
  tcase_add_test (tcase, what_makes_no_sense_is_not_imported);
  tcase_add_test (tcase, changes_and_events_are_listed);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
