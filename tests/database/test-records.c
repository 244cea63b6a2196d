/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-event.h"
#include "fixture.h"
#include "sanitized.h"

static Fixture fixture;

static void
setup (void)
{
  fixture_init (&fixture, NULL);
  fixture_must_open (&fixture);
}

static void
teardown (void)
{
  fixture_clear (&fixture);
}

static void
reopen (void)
{
  fixture_close (&fixture);
  fixture_must_open (&fixture);
}

static guint64
submit_with_id (const char *id,
                guint       number,
                GError    **error)
{
  CsTransaction *transaction = cs_transaction_new ();

  cs_transaction_set (transaction, "/applications/a/n", g_variant_new_uint32 (number));
  transaction->request_id = g_strdup (id);
  return fixture_commit (&fixture, transaction, error);
}

static guint64
add_event (guint       number,
           const char *severity,
           const char *object)
{
  CsTransaction *transaction = cs_transaction_new ();

  cs_transaction_add_event (transaction, cs_event_new (1000 + number, severity, "test", object, "name", NULL, NULL, "something happened"));
  return fixture_commit (&fixture, transaction, NULL);
}

static GVariant *
read_events (const char *filter)
{
  g_autoptr(GVariant) dict = g_variant_parse (G_VARIANT_TYPE_VARDICT, filter, NULL, NULL, NULL);
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GError) error = NULL;
  GVariant *events;

  cs_database_events_async (fixture.database, dict, fixture_result_cb, &result);
  events = cs_database_events_finish (fixture.database, fixture_wait_result (&result), &error);
  ck_assert_msg (events != NULL, "%s", error != NULL ? error->message : "");
  return events;
}

static guint64
get_event_id (GVariant *events,
              gsize     number)
{
  g_autoptr(GVariant) event = g_variant_get_child_value (events, number);
  guint64 id = 0;

  ck_assert (g_variant_lookup (event, "id", "t", &id));
  return id;
}

START_TEST (events_are_numbered_and_filtered)
{
  g_autoptr(GVariant) all = NULL, last = NULL, after = NULL, before = NULL, severe = NULL, object = NULL, since = NULL;

  for (guint i = 0; i < 10; i++)
    add_event (i, i % 2 == 0 ? CS_EVENT_INFO : CS_EVENT_ERROR, i == 3 ? "/org/cluster/group/x" : "/org/cluster/Cluster");
  all = read_events ("{}");
  ck_assert_uint_eq (g_variant_n_children (all), 10);
  for (guint i = 0; i < 10; i++)
    ck_assert_uint_eq (get_event_id (all, i), i + 1);
  last = read_events ("{'limit': <uint32 3>}");
  ck_assert_uint_eq (get_event_id (last, 0), 8);
  after = read_events ("{'after': <uint64 2>, 'limit': <uint32 3>}");
  ck_assert_uint_eq (get_event_id (after, 0), 3);
  ck_assert_uint_eq (g_variant_n_children (after), 3);
  before = read_events ("{'before': <uint64 5>, 'limit': <uint32 3>}");
  ck_assert_uint_eq (get_event_id (before, 0), 2);
  ck_assert_uint_eq (g_variant_n_children (before), 3);
  severe = read_events ("{'severity': <'warning'>}");
  ck_assert_uint_eq (g_variant_n_children (severe), 5);
  object = read_events ("{'object': <objectpath '/org/cluster/group/x'>}");
  ck_assert_uint_eq (g_variant_n_children (object), 1);
  since = read_events ("{'since': <uint64 1004>, 'until': <uint64 1006>}");
  ck_assert_uint_eq (g_variant_n_children (since), 3);
}
END_TEST

START_TEST (events_are_bounded)
{
  g_autoptr(GVariant) all = NULL;

  fixture_set (&fixture, "/cluster/EventsKept", g_variant_new_uint32 (100));
  for (guint i = 0; i < 150; i++)
    add_event (i, CS_EVENT_INFO, "/org/cluster/Cluster");
  all = read_events ("{}");
  ck_assert_uint_le (g_variant_n_children (all), 100);
  ck_assert_uint_eq (get_event_id (all, g_variant_n_children (all) - 1), 150);
  reopen ();
  add_event (0, CS_EVENT_INFO, "/org/cluster/Cluster");
  g_clear_pointer (&all, g_variant_unref);
  all = read_events ("{'limit': <uint32 1>}");
  ck_assert_uint_eq (get_event_id (all, 0), 151);
}
END_TEST

static GVariant *
read_history (const char       *filter,
              CsDatabaseVisible visible)
{
  g_autoptr(GVariant) dict = g_variant_parse (G_VARIANT_TYPE_VARDICT, filter, NULL, NULL, NULL);
  g_autoptr(GAsyncResult) result = NULL;
  GVariant *history;

  cs_database_history_async (fixture.database, dict, visible, NULL, fixture_result_cb, &result);
  history = cs_database_history_finish (fixture.database, fixture_wait_result (&result), NULL);
  ck_assert_ptr_nonnull (history);
  return history;
}

static gboolean
hide_password (const char *key,
               gpointer    user_data)
{
  return !g_str_has_suffix (key, "/Password");
}

START_TEST (history_lists_revisions_newest_first_without_secrets)
{
  g_autoptr(GVariant) history = NULL, object = NULL;
  g_autofree char *text = NULL;

  fixture_set (&fixture, "/groups/g1/Name", g_variant_new_string ("web"));
  fixture_set (&fixture, "/resources/r1/private/Password", g_variant_new_string ("sesame"));
  submit_with_id ("no summary", 1, NULL);
  history = read_history ("{}", hide_password);
  text = g_variant_print (history, FALSE);
  ck_assert_uint_eq (g_variant_n_children (history), 2);
  ck_assert_ptr_null (strstr (text, "sesame"));
  ck_assert_ptr_nonnull (strstr (text, "'secret': <true>"));
  ck_assert_int_lt (strstr (text, "Password") - text, strstr (text, "'web'") - text);
  object = read_history ("{'object': <objectpath '/org/cluster/group/g1'>}", NULL);
  ck_assert_uint_eq (g_variant_n_children (object), 1);
}
END_TEST

static CsTransaction *
get_undo (guint64   revision,
          GError  **error)
{
  g_autoptr(GAsyncResult) result = NULL;

  cs_database_undo_async (fixture.database, revision, NULL, fixture_result_cb, &result);
  return cs_database_undo_finish (fixture.database, fixture_wait_result (&result), error);
}

START_TEST (undo_takes_back_what_nothing_built_on)
{
  g_autoptr(GError) error = NULL;
  guint64 first = fixture_set (&fixture, "/groups/g1/Name", g_variant_new_string ("web"));
  guint64 second = fixture_set (&fixture, "/groups/g1/Name", g_variant_new_string ("www"));
  CsTransaction *transaction = get_undo (first, &error);

  ck_assert_ptr_null (transaction);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT));
  ck_assert_ptr_nonnull (strstr (error->message, "Name of “www”"));
  g_clear_error (&error);

  reopen ();
  fixture_commit (&fixture, get_undo (second, &error), &error);
  ck_assert_ptr_null (error);
  ck_assert_str_eq (g_variant_get_string (cs_tree_lookup (fixture.tree, "/groups/g1/Name", NULL), NULL), "web");
  /* Nothing is built on the first any more. */
  fixture_commit (&fixture, get_undo (first, &error), &error);
  ck_assert_ptr_null (error);
  ck_assert_ptr_null (cs_tree_lookup (fixture.tree, "/groups/g1/Name", NULL));
  ck_assert_ptr_null (get_undo (999999, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND));
}
END_TEST

START_TEST (undo_that_is_overtaken_is_refused)
{
  g_autoptr(GError) error = NULL;
  guint64 revision = fixture_set (&fixture, "/groups/g1/Name", g_variant_new_string ("web"));
  CsTransaction *transaction = get_undo (revision, &error);

  fixture_set (&fixture, "/groups/g1/Name", g_variant_new_string ("www"));
  fixture_commit (&fixture, transaction, &error);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT));
  ck_assert_str_eq (g_variant_get_string (cs_tree_lookup (fixture.tree, "/groups/g1/Name", NULL), NULL), "www");
}
END_TEST

START_TEST (the_state_of_then_is_what_it_was)
{
  guint64 revisions[20];

  for (guint i = 0; i < 20; i++)
    {
      g_autofree char *key = g_strdup_printf ("/applications/k%u", i % 3);

      revisions[i] = fixture_set (&fixture, key, g_variant_new_uint32 (i + 1));
    }
  for (guint i = 0; i < 20; i++)
    {
      g_autoptr(GAsyncResult) result = NULL;
      g_autoptr(CsTree) tree = NULL;
      guint64 revision;

      cs_database_state_at_async (fixture.database, revisions[i], 0, fixture_result_cb, &result);
      tree = cs_database_state_at_finish (fixture.database, fixture_wait_result (&result), &revision, NULL);
      ck_assert_uint_eq (revision, revisions[i]);
      for (guint k = 0; k < 3; k++)
        {
          g_autofree char *key = g_strdup_printf ("/applications/k%u", k);
          GVariant *value = cs_tree_lookup (tree, key, NULL);
          guint expected = i >= k ? i - (i - k) % 3 + 1 : 0;

          ck_assert_uint_eq (value != NULL ? g_variant_get_uint32 (value) : 0, expected);
        }
    }
}
END_TEST

START_TEST (changes_since_lists_keys_and_says_when_it_cannot)
{
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GVariant) changes = NULL;
  guint64 first = fixture_set (&fixture, "/applications/a", g_variant_new_uint32 (1));
  guint64 revision;
  g_autofree char **keys = NULL;

  fixture_set (&fixture, "/applications/b/c", g_variant_new_uint32 (1));
  cs_database_changes_since_async (fixture.database, first, NULL, 0, fixture_result_cb, &result);
  changes = cs_database_changes_since_finish (fixture.database, fixture_wait_result (&result), NULL);
  ck_assert_uint_eq (g_variant_n_children (changes), 1);
  g_variant_get_child (changes, 0, "(t^a&s)", &revision, &keys);
  ck_assert_str_eq (keys[0], "/applications/b/c");
}
END_TEST

START_TEST (the_log_is_compacted_and_history_is_not)
{
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GVariant) history = NULL;
  g_autoptr(GError) error = NULL;
  guint64 revision = fixture_set (&fixture, "/groups/g1/Name", g_variant_new_string ("web"));
  Outcome last = { 0 };

  for (guint i = 0; i < 14500; i++)
    {
      CsTransaction *transaction = cs_transaction_new ();

      cs_transaction_set (transaction, "/applications/a/n", g_variant_new_uint32 (i));
      last = (Outcome) { 0 };
      cs_database_submit (fixture.database, transaction, 0, i % 1000 == 999 ? outcome_cb : NULL, &last);
      if (i % 1000 == 999)
        fixture_wait (&last);
    }
  reopen ();
  cs_database_changes_since_async (fixture.database, revision, NULL, 0, fixture_result_cb, &result);
  ck_assert_ptr_null (cs_database_changes_since_finish (fixture.database, fixture_wait_result (&result), &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_RESYNC));
  history = read_history ("{}", NULL);
  ck_assert_uint_eq (g_variant_n_children (history), 1);
  g_clear_error (&error);
  fixture_commit (&fixture, get_undo (revision, &error), &error);
  ck_assert_ptr_null (error);
  ck_assert_ptr_null (cs_tree_lookup (fixture.tree, "/groups/g1/Name", NULL));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("records");
  TCase *tcase = tcase_create ("records");
  SRunner *runner;
  int failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, events_are_numbered_and_filtered);
  tcase_add_test (tcase, events_are_bounded);
  tcase_add_test (tcase, history_lists_revisions_newest_first_without_secrets);
  tcase_add_test (tcase, undo_takes_back_what_nothing_built_on);
  tcase_add_test (tcase, undo_that_is_overtaken_is_refused);
  tcase_add_test (tcase, the_state_of_then_is_what_it_was);
  tcase_add_test (tcase, changes_since_lists_keys_and_says_when_it_cannot);
  if (!IS_SANITIZED)
    tcase_add_test (tcase, the_log_is_compacted_and_history_is_not);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
