/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"
#include "cs-checkpoint-pass.h"
#include "cs-checkpoint-store.h"

/* Passes over a checkpoint. The nodes "a" and "b" are two directories, and ask_cb() stands in for clusterd. */

typedef struct
{
  const char *name;
  gboolean may_save;
  GVariantDict *record;
  CsCheckpointMemo memo;
} Node;

static char *place;
static Node a, b;
static GVariant *current, *good; /* chunks; @good is offered to a start if it is set */
static guint64 serial;
static gsize sent; /* the bytes of the chunks in the last save */
static const char *test_command;

static void
shell (const char *script)
{
  g_autofree char *command = g_strdup_printf ("cd '%s' && umask 022 && %s", place, script);

  /* NOLINTNEXTLINE(bugprone-command-processor): it is a shell script */
  ck_assert_msg (system (command) == 0, "%s", script);
}

static GVariant *
load (Node *node)
{
  g_autoptr (GVariant) record = g_variant_ref_sink (g_variant_dict_end (node->record));
  g_auto (GVariantDict) state = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_unref (node->record);
  node->record = g_variant_dict_new (record);
  g_variant_dict_insert_value (&state, "record", record);
  g_variant_dict_insert (&state, "serial", "t", serial);
  g_variant_dict_insert (&state, "may-save", "b", node->may_save);
  g_variant_dict_insert (&state, "has-head", "b", current != NULL);
  if (current != NULL)
    g_variant_dict_insert_value (&state, "current", current);
  if (good != NULL)
    g_variant_dict_insert_value (&state, "good", good);
  return g_variant_ref_sink (g_variant_dict_end (&state));
}

/* Saves @chunks as the current version. Returns: the number of transactions */
static guint
store (CsTree *tree, GVariant *chunks)
{
  static guint64 revision;
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_head_read (tree, "r", "/etc/app");
  gboolean is_complete = FALSE;
  guint count;

  ck_assert (cs_checkpoint_store_check_room (head, tree, chunks, NULL));
  g_variant_unref (head->current);
  head->current = g_variant_ref_sink (cs_checkpoint_list_digests (chunks));
  for (count = 0; !is_complete; count++)
    {
      g_autoptr (CsTransaction) change = cs_transaction_new ();
      g_autoptr (CsApplied) applied = NULL;

      is_complete = cs_checkpoint_store_add_chunks (head, tree, chunks, change);
      if (is_complete)
        cs_checkpoint_head_write (head, tree, NULL, change);
      applied = cs_transaction_apply (change, tree, ++revision, 0);
      ck_assert_int_eq (applied->failed_condition, -1);
    }
  return count;
}

static void
save (GVariant *options)
{
  g_autoptr (GVariant) chunks = g_variant_lookup_value (options, "chunks", NULL), before = current;
  g_autoptr (CsTree) tree = cs_tree_new ();
  g_autoptr (CsCheckpointHead) head = NULL;

  if (before != NULL)
    store (tree, before);
  store (tree, chunks);
  head = cs_checkpoint_head_read (tree, "r", "/etc/app");
  current = cs_checkpoint_head_dup_chunks (head, tree, head->current);
  sent = g_variant_get_size (chunks);
  serial++;
}

static GVariant *
ask_cb (gpointer data,
        const char *method,
        GVariant *arguments,
        GVariant *options,
        GCancellable *cancellable,
        GError **error)
{
  Node *node = data;
  GVariantIter iter;
  const char *key;
  GVariant *value;

  if (g_str_equal (method, "LoadCheckpoint"))
    return load (node);
  if (g_str_equal (method, "SaveCheckpoint"))
    save (options);
  g_variant_iter_init (&iter, options);
  while (g_variant_iter_loop (&iter, "{&sv}", &key, &value))
    g_variant_dict_insert_value (node->record, key, value);
  return g_variant_ref_sink (g_variant_new_boolean (TRUE));
}

static gboolean
run (Node *node, CsCheckpointMode mode)
{
  static const ClusterResourceHost host = { 0 };
  g_autofree char *path = g_build_filename (place, node->name, NULL),
                  *packages = g_build_filename (place, "status", NULL);
  g_autoptr (GVariant) config = g_variant_ref_sink (g_variant_new_parsed ("{'ConfigurationTest': <%s>}", test_command));
  ClusterResource *resource = cluster_resource_new (&host, NULL, "0123456789abcdef", "r", "t", "g", node->name, place);
  CsCheckpointPass pass = { resource, config, path, mode, NULL, packages, &node->memo };
  gboolean ok;

  resource->ask = ask_cb;
  resource->ask_data = node;
  ok = cs_checkpoint_pass_run (&pass, NULL);
  g_free (pass.look);
  cluster_resource_free (resource);
  return ok;
}

/* Returns the node's problems as letters: Failed, Unsaved and Replaced. */
static const char *
troubles (Node *node)
{
  g_autoptr (GVariant) copies = g_variant_dict_lookup_value (node->record, "copies", NULL);
  g_autofree char *failed = NULL, *unsaved = NULL, *text = NULL;

  g_variant_dict_lookup (node->record, "failed", "s", &failed);
  g_variant_dict_lookup (node->record, "unsaved", "s", &unsaved);
  text = g_strconcat (failed != NULL && *failed != '\0' ? "F" : "", unsaved != NULL && *unsaved != '\0' ? "U" : "",
                      copies != NULL && g_variant_n_children (copies) > 0 ? "R" : "", NULL);
  return g_intern_string (text);
}

static void
poll_all (const char *of_a, const char *of_b)
{
  run (&a, CS_CHECKPOINT_POLL);
  run (&b, CS_CHECKPOINT_POLL);
  run (&a, CS_CHECKPOINT_POLL);
  ck_assert_str_eq (troubles (&a), of_a);
  ck_assert_str_eq (troubles (&b), of_b);
}

static void
set_up (void)
{
  g_autofree char *here = g_get_current_dir ();

  place = g_build_filename (here, "checkpoints-XXXXXX", NULL);
  ck_assert_ptr_nonnull (g_mkdtemp (place));
  a = (Node){ "a", TRUE, g_variant_dict_new (NULL) };
  b = (Node){ "b", FALSE, g_variant_dict_new (NULL) };
  test_command = "";
  shell ("mkdir -p a/d && echo 1 >a/x && echo 1 >a/y && echo 1 >a/d/z && ln -s x a/link");
}

static void
tear_down (void)
{
  shell ("rm -r \"$PWD\"");
  g_free (place);
  cs_checkpoint_memo_set (&a.memo, NULL, NULL);
  cs_checkpoint_memo_set (&b.memo, NULL, NULL);
  g_variant_dict_unref (a.record);
  g_variant_dict_unref (b.record);
  g_clear_pointer (&current, g_variant_unref);
  g_clear_pointer (&good, g_variant_unref);
}

/* Both nodes have the first version. Then @edit runs, and they poll. */
static const struct
{
  gboolean is_clone;
  const char *edit;
  const char *of_a, *of_b;
  const char *check;
} edits[] = {
  { FALSE, "echo 2 >a/x; rm -r a/d; chmod 600 a/y", "", "",
    "diff -r a b && [ $(stat -c %a b/y) = 600 ] && [ ! -e .b.before-cluster ] && grep -q 1 .b.*.d/*/b/x && grep -q 1 .b.*.d/*/b/d/z" },
  { FALSE, "echo 2 >a/x.1@12:00~; mkdir a/d~; echo 2 >a/d~/z; echo 3 >b/y~; echo 3 >b/y.dpkg-old", "", "",
    "[ ! -e b/x.1@12:00~ ] && [ ! -e b/d~ ] && [ -e b/y~ ]" },
  { FALSE, "echo 2 >a/x; echo 2 >b/x", "", "", "diff -r a b" },
  { FALSE, "echo 2 >a/x; echo 3 >b/y", "", "U", "grep -q 2 b/x && grep -q 3 b/y && grep -q 1 a/y" },
  { FALSE, "echo 2 >a/x; echo 3 >b/x", "", "R", "diff -r a b && grep -q 3 .b.before-cluster/x" },
  { FALSE, "rm -r a/d; echo 3 >b/d/new", "", "R", "diff -r a b && grep -q 3 .b.before-cluster/d/new" },
  { FALSE, "rm -r b", "", "", "diff -r a b" },
  { FALSE, "rm -r a", "F", "", "[ -e b/x ] && [ ! -e a ]" },
  { FALSE, "mv a c; ln -s c a", "F", "", "[ -e b/x ] && [ ! -L b ]" },
  { FALSE, "chmod 777 b/d; echo 2 >a/d/z", "", "F", "grep -q 1 b/d/z" },
  { FALSE, "echo 2 >a/.x.swp; mkfifo a/pipe", "", "", "[ ! -e b/.x.swp ] && [ ! -e b/pipe ]" },
  { TRUE, "echo 2 >a/x; echo 3 >b/y", "", "", "diff -r a b && grep -q 2 b/x && grep -q 3 a/y" },
  { TRUE, "echo 2 >a/x; echo 3 >b/x", "", "R", "diff -r a b && grep -q 3 .b.before-cluster/x" },
};

START_TEST (edits_are_merged_file_by_file)
{
  poll_all ("", "");
  b.may_save = edits[_i].is_clone;
  shell (edits[_i].edit);
  poll_all (edits[_i].of_a, edits[_i].of_b);
  shell (edits[_i].check);
}
END_TEST

START_TEST (a_small_edit_sends_few_chunks)
{
  shell ("seq 500000 >a/large");
  poll_all ("", "");
  shell ("echo longer >>a/d/z");
  poll_all ("", "");
  shell ("diff -r a b");
  ck_assert_uint_lt (sent, 3 * CS_CHECKPOINT_CHUNK_MAX);
}
END_TEST

START_TEST (a_kept_copy_ends_by_a_command_or_by_itself)
{
  poll_all ("", "");
  shell ("echo 2 >a/x; echo 2 >a/y; echo 3 >b/x");
  poll_all ("", "R");
  ck_assert (run (&b, CS_CHECKPOINT_USE_LOCAL));
  poll_all ("", "");
  shell ("diff -r a b && grep -q 3 a/x && grep -q 2 a/y && grep -q 2 .b.before-cluster-*/x");

  shell ("echo 4 >a/x; echo 5 >b/x");
  poll_all ("", "R");
  shell ("echo 5 >a/x");
  poll_all ("", "");

  shell ("echo 6 >b/x");
  poll_all ("", "U");
  ck_assert (run (&b, CS_CHECKPOINT_USE_CLUSTER));
  poll_all ("", "");
  shell ("diff -r a b && grep -q 6 .b.before-cluster*/x");
}
END_TEST

START_TEST (the_last_ten_replaced_versions_are_kept)
{
  poll_all ("", "");
  for (guint i = 2; i <= 13; i++)
    {
      g_autofree char *edit = g_strdup_printf ("echo %u >a/x", i);

      shell (edit);
      poll_all ("", "");
    }
  shell ("[ \"$(cat .b.before-cluster.d/*/b/x | xargs)\" = \"$(seq 3 12 | xargs)\" ] && ! ls .b.*.d/*/b/y 2>/dev/null");
  shell ("[ $(stat -c %a .b.before-cluster.d) = 700 ]");
}
END_TEST

/* With _i == 1, the standby's edit is the later one. */
START_TEST (a_conflict_records_which_edit_is_newer)
{
  gint64 saved_us = 0, kept_us = 0;

  poll_all ("", "");
  shell (_i == 0 ? "echo 3 >b/x; sleep 0.05; echo 2 >a/x" : "echo 2 >a/x; sleep 0.05; echo 3 >b/x");
  poll_all ("", "R");
  ck_assert (g_variant_dict_lookup (a.record, "edited", "x", &saved_us));
  ck_assert (g_variant_dict_lookup (b.record, "copy-edited", "x", &kept_us));
  ck_assert_int_eq (kept_us > saved_us, _i);
}
END_TEST

START_TEST (only_own_work_is_a_problem_at_the_first_contact)
{
  shell ("mkdir b; echo stock >b/x; printf 'Conffiles:\\n %s %.32s\\n' $PWD/b/x \"$(md5sum <b/x)\" >status");
  if (_i == 1)
    shell ("echo mine >>b/x");
  poll_all ("", _i == 1 ? "R" : "");
  shell ("diff -r a b && grep -q stock .b.before-cluster/x");
}
END_TEST

START_TEST (a_start_replaces_the_edits_of_a_standby_but_not_its_upgraded_files)
{
  poll_all ("", "");
  shell ("echo mine >b/x; echo upgraded >b/y; printf 'Conffiles:\\n %s %.32s\\n' $PWD/b/y \"$(md5sum <b/y)\" >status");
  ck_assert (run (&b, CS_CHECKPOINT_START));
  ck_assert_str_eq (troubles (&b), "R");
  shell ("grep -q 1 b/x && grep -q upgraded b/y && grep -q mine .b.before-cluster/x");
}
END_TEST

START_TEST (files_that_cannot_be_read_do_not_block_a_start)
{
  poll_all ("", "");
  shell ("truncate -s 17M a/large b/large");
  ck_assert (run (&a, CS_CHECKPOINT_START));
  ck_assert_str_eq (troubles (&a), "F");
  ck_assert (run (&b, CS_CHECKPOINT_START));
  ck_assert_str_eq (troubles (&b), "R");
  shell ("[ -e a/large ] && [ ! -e b/large ] && [ -e b/x ] && [ -e .b.before-cluster/large ]");
}
END_TEST

START_TEST (a_rejected_version_is_not_saved_and_not_started)
{
  poll_all ("", "");
  test_command = "/bin/false";
  shell ("echo typo >a/x");
  poll_all ("U", "");
  ck_assert (!run (&a, CS_CHECKPOINT_PUBLISH));
  ck_assert (run (&a, CS_CHECKPOINT_START));
  poll_all ("R", "");
  shell ("diff -r a b && grep -q typo .a.before-cluster/x");
}
END_TEST

START_TEST (a_fallback_that_does_not_help_is_undone)
{
  g_autoptr (GVariant) first = NULL;

  poll_all ("", "");
  first = g_variant_ref (current);
  shell ("echo new >a/x");
  poll_all ("", "");
  for (guint i = 0; i < 2; i++)
    {
      good = g_variant_ref (first);
      ck_assert (run (&a, CS_CHECKPOINT_START));
      ck_assert_str_eq (troubles (&a), "R");
      shell ("grep -q 1 a/x && grep -q new .a.before-cluster/x");
      g_clear_pointer (&good, g_variant_unref);
      poll_all ("", "");
    }
  shell ("grep -q new a/x && ! ls .a.before-cluster-* 2>/dev/null");
}
END_TEST

static GVariant *
split_random (gsize size, const char *prefix)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);
  g_autoptr (GString) data = g_string_new (prefix);
  g_autoptr (GVariant) files = NULL, joined = NULL;
  GVariant *chunks;

  while (data->len < size)
    g_string_append_printf (data, "%x", g_rand_int (random));
  files = g_variant_ref_sink (
    g_variant_new_parsed ("[('', %u, 'root', 'root', %@ay)]", S_IFREG,
                          g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, data->str, data->len, 1)));
  chunks = cs_checkpoint_chunks_split (files, NULL);
  joined = cs_checkpoint_chunks_join (chunks);
  ck_assert (cs_checkpoint_files_equal (files, joined));
  return chunks;
}

START_TEST (a_small_edit_is_a_small_transaction_and_the_total_is_limited)
{
  g_autoptr (GVariant) before = split_random (3 << 20, ""), after = split_random (3 << 20, "an inserted line\n");
  g_autoptr (GVariant) files = cs_checkpoint_chunks_join (after), unsent = cs_checkpoint_chunks_split (files, after);
  g_autofree guint8 *zeros = g_malloc0 (CS_CHECKPOINT_CHUNK_MAX);
  g_autoptr (GVariant) filler =
    g_variant_ref_sink (g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, zeros, CS_CHECKPOINT_CHUNK_MAX, 1));
  g_autoptr (CsTree) tree = cs_tree_new ();
  g_autoptr (CsCheckpointHead) head = NULL;

  head = cs_checkpoint_head_read (tree, "r", "/etc/app");
  ck_assert (!cs_checkpoint_store_check_room (head, tree, unsent, NULL));
  ck_assert_uint_ge (store (tree, before), 4);
  ck_assert_uint_eq (store (tree, after), 1);
  ck_assert_uint_eq (cs_tree_get_size (tree), 1 + g_variant_n_children (after));
  for (guint i = 0; i < (CS_CHECKPOINT_TOTAL_MAX - (2 << 20)) / CS_CHECKPOINT_CHUNK_MAX; i++)
    {
      g_autofree char *key = g_strdup_printf (CS_CHECKPOINT_VERSIONS "other/path/chunks/%u", i);

      cs_tree_set (tree, key, filler, 1);
    }
  ck_assert (!cs_checkpoint_store_check_room (head, tree, after, NULL));
  ck_assert (!cs_checkpoint_store_check_room (head, tree, unsent, NULL));
}
END_TEST

int
main (void)
{
  g_autofree char *here = g_get_current_dir (), *file = g_build_filename (here, "x", NULL);
  Suite *suite;
  TCase *tcase;
  SRunner *runner;
  int failed;

  if (!cs_checkpoint_check_parents (file, FALSE, NULL))
    {
      g_print ("a directory above the build is writable by others\n");
      return 77;
    }
  suite = suite_create ("checkpoint-passes");
  tcase = tcase_create ("passes");
  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, set_up, tear_down);
  tcase_add_loop_test (tcase, edits_are_merged_file_by_file, 0, G_N_ELEMENTS (edits));
  tcase_add_test (tcase, a_small_edit_sends_few_chunks);
  tcase_add_test (tcase, a_kept_copy_ends_by_a_command_or_by_itself);
  tcase_add_test (tcase, the_last_ten_replaced_versions_are_kept);
  tcase_add_loop_test (tcase, a_conflict_records_which_edit_is_newer, 0, 2);
  tcase_add_loop_test (tcase, only_own_work_is_a_problem_at_the_first_contact, 0, 2);
  tcase_add_test (tcase, a_start_replaces_the_edits_of_a_standby_but_not_its_upgraded_files);
  tcase_add_test (tcase, files_that_cannot_be_read_do_not_block_a_start);
  tcase_add_test (tcase, a_rejected_version_is_not_saved_and_not_started);
  tcase_add_test (tcase, a_fallback_that_does_not_help_is_undone);
  tcase_add_test (tcase, a_small_edit_is_a_small_transaction_and_the_total_is_limited);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
