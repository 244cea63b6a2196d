/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"
#include "cs-checkpoint-version.h"

/* The shortcuts that skip equal files must give the results of the long way. */

/* In the order of a walk, which differs from that of strcmp(). */
static const char *const names[] = { "", "a", "a/x", "a/y", "a-b", "a.d", "a.d/x", "b", "c" };

static GVariant *
new_version (GRand *random)
{
  g_auto (GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      gboolean is_directory = i == 0 || i == 1 || i == 5;
      int kind = is_directory ? 1 : g_rand_int_range (random, 0, 4);

      if (kind != 0)
        g_variant_builder_add (&files, "(suss^ay)", names[i], is_directory ? S_IFDIR | 0755 : S_IFREG | 0644, "root",
                               "root", kind == 2 ? "edited" : "");
    }
  return g_variant_ref_sink (g_variant_builder_end (&files));
}

static void
assert_index (GVariant *index, GVariant *files)
{
  g_autoptr (GVariant) found = index, expected = cs_checkpoint_index_new (files);

  ck_assert (g_variant_equal (found, expected));
}

START_TEST (a_merge_keeps_one_side_s_changes_and_an_index_follows_them)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);

  for (guint i = 0; i < 500; i++)
    {
      g_autoptr (GVariant) local = new_version (random), current = new_version (random);
      g_autoptr (GVariant) base = cs_checkpoint_index_new (local);
      g_autoptr (CsCheckpointMerge) merge = cs_checkpoint_merge_new (local, base, current, NULL, NULL);
      g_autoptr (CsCheckpointMerge) again = cs_checkpoint_merge_new (merge->files, base, current, NULL, NULL);

      ck_assert_int_eq (merge->is_local, cs_checkpoint_files_equal (local, current));
      ck_assert_uint_eq (g_variant_n_children (merge->displaced), 0);
      ck_assert (cs_checkpoint_files_is_tree (merge->files));
      ck_assert (again->is_local);
      assert_index (cs_checkpoint_index_new (merge->files), current);
      assert_index (cs_checkpoint_index_derive (current, local, base), current);
      assert_index (cs_checkpoint_index_derive (merge->files, local, base), current);
    }
}
END_TEST

START_TEST (the_memo_serves_only_its_own_version)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (2);
  CsCheckpointMemo memo = { NULL };

  for (guint i = 0; i < 20; i++)
    {
      g_autoptr (GVariant) stored = new_version (random), local = new_version (random);
      g_autoptr (GVariant) chunks = cs_checkpoint_chunks_split (stored, NULL);
      g_autoptr (GVariant) state = g_variant_ref_sink (g_variant_new_parsed ("{'current': %v}", chunks));

      for (guint pass = 0; pass < 2; pass++)
        {
          g_auto (CsCheckpointVersion) version = { NULL };
          g_autoptr (GVariant) known = memo.index != NULL ? g_variant_ref (memo.index) : NULL;

          ck_assert (cs_checkpoint_version_init (&version, "/etc/app", state, "current", NULL));
          assert_index (cs_checkpoint_version_index (&version, local, &memo), local);
          ck_assert (pass == 0 || version.index == known);
        }
    }
  cs_checkpoint_memo_set (&memo, NULL, NULL);
}
END_TEST

START_TEST (each_pattern_of_ignored_names_matches)
{
  static const char *const ignored[] = {
    "x~",        "#x#",       ".x.swp",        ".#x",           "x.dpkg-old",          "x.ucf-dist",    "x.rpmnew",
    "x.rpmsave", "x.rpmorig", ".ansible_tmp1", ".certbot.lock", ".x.before-cluster.d", ".cluster-new-1"
  };
  static const char *const kept[] = { "x.conf", ".htaccess", "x.rpm", "~x", "#x" };

  for (guint i = 0; i < G_N_ELEMENTS (ignored); i++)
    ck_assert_msg (cs_checkpoint_files_is_ignored (ignored[i]), "%s", ignored[i]);
  for (guint i = 0; i < G_N_ELEMENTS (kept); i++)
    ck_assert_msg (!cs_checkpoint_files_is_ignored (kept[i]), "%s", kept[i]);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("checkpoint-changes");
  TCase *tcase = tcase_create ("changes");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_test (tcase, a_merge_keeps_one_side_s_changes_and_an_index_follows_them);
  tcase_add_test (tcase, the_memo_serves_only_its_own_version);
  tcase_add_test (tcase, each_pattern_of_ignored_names_matches);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
