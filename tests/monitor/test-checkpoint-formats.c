/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint-merge.h"
#include "cs-checkpoint-store.h"
#include "cs-migrate.h"
#include "cs-restore-checkpoints.h"

/* Checkpoints as each release has stored them. The argument is tests/compat/checkpoint-format.txt. */

static const char *fixture;

static CsTree *
read_fixture (void)
{
  CsTree *tree = cs_tree_new ();
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = NULL;

  ck_assert (g_file_get_contents (fixture, &text, NULL, NULL));
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit (lines[i], " ", 2);
      g_autoptr (GVariant) value = *lines[i] == '/' ? g_variant_parse (NULL, fields[1], NULL, NULL, NULL) : NULL;

      if (value != NULL)
        cs_tree_set (tree, fields[0], value, i);
    }
  return tree;
}

/* With _i == 1, after the restore of a backup into a new cluster. */
START_TEST (the_stored_formats_are_read)
{
  g_autoptr (CsTree) stored = read_fixture (), empty = cs_tree_new (), restored = cs_tree_new ();
  g_autoptr (CsCheckpointHead) head = NULL;
  g_autoptr (GVariant) chunks = NULL, files = NULL, index = NULL, base = NULL;
  g_autofree char *text = NULL, *key = NULL;

  cs_restore_checkpoints (empty, stored, restored);
  head = cs_checkpoint_head_read (_i == 0 ? stored : restored, "r", "/etc/app");
  chunks = cs_checkpoint_head_dup_chunks (head, _i == 0 ? stored : restored, head->current);
  files = cs_checkpoint_chunks_join (chunks);
  text = g_variant_print (files, FALSE);
  ck_assert_str_eq (text, "[('', 16877, 'root', 'root', []), ('conf', 33184, 'root', 'daemon', [0x6f, 0x6b]), "
                          "('link', 41471, 'root', 'root', [0x63, 0x6f, 0x6e, 0x66])]");
  ck_assert_str_eq (head->node, _i == 0 ? "2" : "");
  key = g_strconcat (head->folder, "/nodes/2", NULL);
  ck_assert_ptr_null (cs_tree_lookup (restored, key, NULL));
  base = g_variant_lookup_value (cs_tree_lookup (stored, key, NULL), "base", NULL);
  index = cs_checkpoint_index_new (files);
  ck_assert (g_variant_equal (base, index));
}
END_TEST

static int
apply (CsTransaction *change, CsTree *tree, guint64 revision)
{
  g_autoptr (CsApplied) applied = cs_transaction_apply (change, tree, revision, 0);

  return applied->failed_condition;
}

START_TEST (a_single_value_becomes_a_version)
{
  g_autoptr (CsTree) tree = read_fixture ();
  g_autoptr (CsTransaction) first = cs_migrate_checkpoint (tree, "r", "/etc/old.conf");
  g_autoptr (CsTransaction) second = cs_migrate_checkpoint (tree, "r", "/etc/old.conf");
  g_autoptr (CsCheckpointHead) head = NULL;
  g_autoptr (GVariant) chunks = NULL, files = NULL;
  g_autofree char *key = NULL, *text = NULL;

  ck_assert_ptr_null (cs_migrate_checkpoint (tree, "r", "/etc/app"));
  ck_assert_int_eq (apply (first, tree, 100), -1);
  ck_assert_int_ne (apply (second, tree, 101), -1);
  ck_assert_ptr_null (cs_migrate_checkpoint (tree, "r", "/etc/old.conf"));
  head = cs_checkpoint_head_read (tree, "r", "/etc/old.conf");
  ck_assert (head->is_inherited && head->serial != 0);
  ck_assert_str_eq (head->node, "1");
  key = g_strconcat (head->folder, "/nodes/1", NULL);
  ck_assert (g_variant_lookup (cs_tree_lookup (tree, key, NULL), "is-author", "b", NULL));
  chunks = cs_checkpoint_head_dup_chunks (head, tree, head->current);
  files = cs_checkpoint_chunks_join (chunks);
  text = g_variant_print (files, FALSE);
  ck_assert_str_eq (text, "[('', 33152, 'root', 'root', [0x6f, 0x6c, 0x64])]");
}
END_TEST

/* It has the largest size that was stored, and replaces a version in chunks. */
START_TEST (a_single_value_is_newer_than_chunks)
{
  g_autoptr (CsTree) tree = read_fixture ();
  g_autofree char *key = cs_checkpoint_build_key ("r", "/etc/app");
  g_autofree char *text = g_strnfill (CS_CHECKPOINT_VALUE_MAX - 100, 'x');
  g_autoptr (GVariant) files =
    g_variant_ref_sink (g_variant_new_parsed ("[('', uint32 33152, 'root', 'root', %^ay)]", text));
  g_autoptr (CsCheckpointHead) before = cs_checkpoint_head_read (tree, "r", "/etc/app"), after = NULL;
  g_autoptr (GVariant) chunks = NULL, joined = NULL;
  g_autoptr (CsTransaction) change = NULL;
  g_autofree char *record_key = g_strconcat (before->folder, "/nodes/2", NULL);

  cs_tree_set (tree, key, g_variant_new ("(s@" CS_CHECKPOINT_FILES_TYPE ")", "2", files), 50);
  change = cs_migrate_checkpoint (tree, "r", "/etc/app");
  ck_assert_int_eq (apply (change, tree, 100), -1);
  after = cs_checkpoint_head_read (tree, "r", "/etc/app");
  chunks = cs_checkpoint_head_dup_chunks (after, tree, after->current);
  joined = cs_checkpoint_chunks_join (chunks);
  ck_assert_uint_gt (g_variant_n_children (chunks), 1);
  ck_assert (g_variant_equal (joined, files));
  ck_assert (g_variant_equal (after->good, before->good));
  ck_assert_uint_eq (after->serial, before->serial + 50);
  ck_assert (g_variant_lookup (cs_tree_lookup (tree, record_key, NULL), "serial", "t", NULL));
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("checkpoint-formats");
  TCase *tcase = tcase_create ("formats");
  SRunner *runner = srunner_create (suite);
  int failed;

  fixture = argv[1];
  tcase_set_timeout (tcase, 60);
  tcase_add_loop_test (tcase, the_stored_formats_are_read, 0, 2);
  tcase_add_test (tcase, a_single_value_becomes_a_version);
  tcase_add_test (tcase, a_single_value_is_newer_than_chunks);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
