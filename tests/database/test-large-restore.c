/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "calls-fixture.h"
#include "cluster-error.h"
#include "cs-checkpoint.h"

#define LARGE_FOLDER CS_CHECKPOINT_VERSIONS "r/hash"
#define CHUNKS LARGE_FOLDER "/chunks/"
#define N_LARGE 18

/* Backs up @count large values under @prefix, and deletes them. Returns: the parameters of Restore */
static char *
lose_large_data (const char *prefix, guint count)
{
  g_autofree char *bytes = g_malloc0 (CS_CHECKPOINT_VALUE_MAX),
                  *parameters = g_strdup_printf ("('%s',)", fixture.directory);
  g_autoptr (GVariant) value =
    g_variant_ref_sink (g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, bytes, CS_CHECKPOINT_VALUE_MAX, 1));
  g_autoptr (GPtrArray) keys = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *backup = NULL;
  CsTransaction *loss = cs_transaction_new ();
  const char *digests[N_LARGE];
  g_auto (GStrv) parts = NULL;

  for (guint i = 0; i < count; i++)
    {
      g_ptr_array_add (keys, g_strdup_printf ("%s%u", prefix, i));
      digests[i] = strrchr (keys->pdata[i], '/') + 1;
      fixture_set (&fixture, keys->pdata[i], value);
    }
  fixture_set (&fixture, LARGE_FOLDER "/head",
               g_variant_new ("(ts@as@asb)", (guint64) 1, "1",
                              g_variant_new_strv (digests, g_str_equal (prefix, CHUNKS) ? count : 0),
                              g_variant_new_strv (NULL, 0), FALSE));
  backup = must ("Cluster", "Backup", parameters, NULL);
  parts = g_strsplit (strstr (backup, "'path': <'"), "'", 5);
  cs_transaction_delete_tree (loss, "/checkpoints");
  cs_transaction_delete_tree (loss, "/applications");
  cs_database_submit (fixture.database, loss, 0, NULL, NULL);
  MUST ("Database", "Set", "('/applications/later', <1>)", NULL);
  return g_strdup_printf ("('%s',)", parts[3]);
}

static gboolean
has_key (const char *key)
{
  return cs_tree_lookup (cs_database_get_tree (fixture.database), key, NULL) != NULL;
}

/* The first case needs two batches. Each of the others exceeds one entry of the log. */
START_TEST (a_restore_brings_back_large_data)
{
  static const char *const prefixes[] = { CHUNKS, CHUNKS, "/applications/large/", "/checkpoints/r/" };
  guint count = _i == 0 ? 2 : N_LARGE;
  g_autofree char *restore = lose_large_data (prefixes[_i], count), *options = NULL;
  guint64 revision;

  revision = cs_database_get_revision (fixture.database);
  options = g_strdup_printf ("{'confirm': <'demo'>, 'expect-revision': <uint64 %" G_GUINT64_FORMAT ">}", revision);
  refused ("Cluster", "Restore", restore, "{'confirm': <'demo'>, 'expect-revision': <uint64 1>}",
           CLUSTER_ERROR_CONFLICT);
  ck_assert_uint_eq (cs_database_get_revision (fixture.database), revision);
  MUST ("Cluster", "Restore", restore, options);
  for (guint i = 0; i < count; i++)
    {
      g_autofree char *key = g_strdup_printf ("%s%u", prefixes[_i], i);

      ck_assert_msg (has_key (key), "%s is missing", key);
    }
  ck_assert (has_key (LARGE_FOLDER "/head"));
  refused ("Database", "Get", "('/applications/later',)", NULL, CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

/* A large restore is checked before the staging and after it. Each entry is submitted during one of these checks. */
static gboolean
interfere_cb (CsRequest *request, CsTransaction *restore, gpointer user_data)
{
  CsTransaction **changes = user_data;
  CsTransaction **due = &changes[has_key (CHUNKS "1")];

  if (*due != NULL)
    cs_database_submit (fixture.database, g_steal_pointer (due), 0, NULL, NULL);
  return TRUE;
}

START_TEST (a_change_during_the_staging_is_a_conflict)
{
  g_autofree char *restore = lose_large_data (CHUNKS, 2);
  g_autofree char *options =
    g_strdup_printf ("{'confirm': <'demo'>, 'expect-revision': <uint64 %" G_GUINT64_FORMAT ">}",
                     cs_database_get_revision (fixture.database));
  CsTransaction *changes[] = { cs_transaction_new (), NULL };

  cs_transaction_set (changes[0], "/applications/meanwhile", g_variant_new_int32 (1));
  cs_database_calls_set_check (calls, NULL, interfere_cb, changes);
  refused ("Cluster", "Restore", restore, options, CLUSTER_ERROR_CONFLICT);
  ck_assert (has_key ("/applications/meanwhile"));
}
END_TEST

START_TEST (a_restore_fails_if_a_staged_chunk_is_swept_away)
{
  g_autofree char *restore = lose_large_data (CHUNKS, 2);
  CsTransaction *changes[] = { NULL, cs_transaction_new () };

  cs_transaction_delete (changes[1], CHUNKS "0");
  cs_database_calls_set_check (calls, NULL, interfere_cb, changes);
  refused ("Cluster", "Restore", restore, "{'confirm': <'demo'>}", CLUSTER_ERROR_CONFLICT);
  ck_assert (!has_key (LARGE_FOLDER "/head"));
  MUST ("Cluster", "Restore", restore, "{'confirm': <'demo'>}");
  ck_assert (has_key (LARGE_FOLDER "/head") && has_key (CHUNKS "0"));
}
END_TEST

int
main (int argc, char **argv)
{
  gboolean is_long = g_strcmp0 (argv[1], "--long") == 0;
  Suite *suite = suite_create ("large-restore");
  TCase *tcase = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_set_timeout (tcase, is_long ? 180 : 30);
  tcase_add_loop_test (tcase, a_restore_brings_back_large_data, 0, is_long ? 4 : 1);
  tcase_add_test (tcase, a_change_during_the_staging_is_a_conflict);
  tcase_add_test (tcase, a_restore_fails_if_a_staged_chunk_is_swept_away);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
