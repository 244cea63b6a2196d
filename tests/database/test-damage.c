/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include <glib/gstdio.h>

#include "cluster-error.h"
#include "fixture.h"
#include "sanitized.h"

/* What a damaged, lost, replaced, full or read-only disk comes to: a clear word, nothing silently empty, the service alive. */

#define FLIPS (IS_SANITIZED ? 10 : 120)

static Fixture fixture;

static char *
get_path (const char *name)
{
  return g_build_filename (fixture.directory, name, NULL);
}

static void
set_number (guint number)
{
  fixture_set (&fixture, "/applications/a/n", g_variant_new_uint32 (number));
}

static guint
get_number (void)
{
  GVariant *value = cs_tree_lookup (fixture.tree, "/applications/a/n", NULL);

  return value != NULL ? g_variant_get_uint32 (value) : 0;
}

static void
back_up (void)
{
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *path = NULL;

  cs_database_backup_async (fixture.database, NULL, fixture_result_cb, &result);
  path = cs_database_backup_finish (fixture.database, fixture_wait_result (&result), &error);
  ck_assert_msg (path != NULL, "%s", error != NULL ? error->message : "");
  ck_assert (g_file_test (path, G_FILE_TEST_IS_REGULAR));
}

static void
setup (void)
{
  fixture_init (&fixture, NULL);
  fixture_must_open (&fixture);
  set_number (1);
  back_up ();
  set_number (2);
  fixture_close (&fixture);
}

static void
teardown (void)
{
  fixture_clear (&fixture);
}

static void
check_restored (guint expected)
{
  const CsRecovery *recovery = cs_database_get_recovery (fixture.database);

  ck_assert_int_eq (recovery->kind, CS_RECOVERY_RESTORED);
  ck_assert_ptr_nonnull (recovery->message);
  ck_assert_uint_eq (get_number (), expected);
  /* above everything that was ever given out */
  ck_assert_uint_gt (cs_database_get_revision (fixture.database), 999999999);
  set_number (77);
  fixture_close (&fixture);
  fixture_must_open (&fixture);
  ck_assert_int_eq (cs_database_get_recovery (fixture.database)->kind, CS_RECOVERY_NONE);
  ck_assert_uint_eq (get_number (), 77);
}

static void
write_file (const char *path,
            const char *data,
            gsize       size)
{
  ck_assert (g_file_set_contents (path, data, size, NULL));
}

START_TEST (a_flipped_bit_is_found_or_does_not_matter)
{
  g_autofree char *path = get_path ("cluster.db");
  g_autofree char *mark_path = get_path ("cluster.mark");
  g_autofree char *good = NULL, *mark = NULL;
  g_autoptr(GRand) rand = g_rand_new_with_seed (5);
  guint restored = 0;
  gsize size, mark_size;

  ck_assert (g_file_get_contents (path, &good, &size, NULL));
  ck_assert (g_file_get_contents (mark_path, &mark, &mark_size, NULL));
  for (guint i = 0; i < FLIPS; i++)
    {
      g_autofree char *bad = g_memdup2 (good, size);

      bad[g_rand_int_range (rand, 0, size)] ^= 1 << g_rand_int_range (rand, 0, 8);
      write_file (path, bad, size);
      write_file (mark_path, mark, mark_size);
      fixture_must_open (&fixture);
      if (cs_database_get_recovery (fixture.database)->kind == CS_RECOVERY_RESTORED)
        restored++;
      ck_assert_uint_eq (get_number (), cs_database_get_recovery (fixture.database)->kind == CS_RECOVERY_RESTORED ? 1 : 2);
      fixture_close (&fixture);
    }
  ck_assert (restored > 0 || IS_SANITIZED);
}
END_TEST

START_TEST (a_truncated_file_is_replaced_by_the_backup)
{
  g_autofree char *path = get_path ("cluster.db");
  g_autofree char *good = NULL;
  gsize size;

  ck_assert (g_file_get_contents (path, &good, &size, NULL));
  write_file (path, good, size / 2);
  fixture_must_open (&fixture);
  ck_assert_ptr_nonnull (cs_database_get_recovery (fixture.database)->damaged_path);
  ck_assert (g_file_test (cs_database_get_recovery (fixture.database)->damaged_path, G_FILE_TEST_EXISTS));
  check_restored (1);
}
END_TEST

START_TEST (an_empty_file_is_damage)
{
  g_autofree char *path = get_path ("cluster.db");

  write_file (path, "", 0);
  fixture_must_open (&fixture);
  check_restored (1);
}
END_TEST

START_TEST (rubbish_is_damage)
{
  g_autofree char *path = get_path ("cluster.db");
  g_autofree char *rubbish = g_strnfill (50000, 'r');

  write_file (path, rubbish, 50000);
  fixture_must_open (&fixture);
  check_restored (1);
}
END_TEST

START_TEST (a_deleted_file_is_missed)
{
  g_autofree char *path = get_path ("cluster.db");

  g_unlink (path);
  fixture_must_open (&fixture);
  ck_assert_ptr_null (cs_database_get_recovery (fixture.database)->damaged_path);
  check_restored (1);
}
END_TEST

START_TEST (an_older_copy_is_noticed)
{
  g_autofree char *path = get_path ("cluster.db");
  g_autofree char *old = NULL;
  gsize size;

  ck_assert (g_file_get_contents (path, &old, &size, NULL));
  fixture_must_open (&fixture);
  set_number (3);
  fixture_close (&fixture);
  write_file (path, old, size);
  fixture_must_open (&fixture);
  check_restored (2);
}
END_TEST

START_TEST (without_a_backup_it_is_empty_and_says_so)
{
  g_autofree char *path = get_path ("cluster.db");
  g_autofree char *backups = get_path ("backup");

  fixture_delete (backups);
  write_file (path, "no", 2);
  fixture_must_open (&fixture);
  ck_assert_int_eq (cs_database_get_recovery (fixture.database)->kind, CS_RECOVERY_EMPTIED);
  ck_assert_ptr_nonnull (strstr (cs_database_get_recovery (fixture.database)->message, "empty"));
  ck_assert_uint_eq (get_number (), 0);
  ck_assert_uint_gt (cs_database_get_revision (fixture.database), 999999999);
}
END_TEST

START_TEST (a_damaged_backup_is_passed_over)
{
  g_autofree char *path = get_path ("cluster.db");
  g_autofree char *newest = get_path ("backup/cluster-29991231T235959Z-r5000000000.db");

  write_file (newest, "no backup at all", 16);
  write_file (path, "no", 2);
  fixture_must_open (&fixture);
  check_restored (1);
  ck_assert_uint_gt (cs_database_get_revision (fixture.database), 5000000000);
}
END_TEST

static CsTransaction *
get_restore (const char *path,
             GError    **error)
{
  g_autoptr(GAsyncResult) result = NULL;

  cs_database_restore_async (fixture.database, path, fixture_result_cb, &result);
  return cs_database_restore_finish (fixture.database, fixture_wait_result (&result), error);
}

static char *
find_backup (void)
{
  g_autofree char *folder = get_path ("backup");
  g_autoptr(GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name = dir != NULL ? g_dir_read_name (dir) : NULL;

  return name != NULL ? g_build_filename (folder, name, NULL) : NULL;
}

START_TEST (a_restore_is_one_revision_more)
{
  g_autofree char *path = find_backup ();
  g_autofree char *damaged = get_path ("damaged");
  g_autoptr(GError) error = NULL;
  guint64 revision;

  fixture_must_open (&fixture);
  fixture_set (&fixture, "/applications/b", g_variant_new_uint32 (9));
  revision = cs_database_get_revision (fixture.database);
  fixture_commit (&fixture, get_restore (path, &error), &error);
  ck_assert_ptr_null (error);
  ck_assert_uint_eq (cs_database_get_revision (fixture.database), revision + 1);
  ck_assert_uint_eq (get_number (), 1);
  ck_assert_ptr_null (cs_tree_lookup (fixture.tree, "/applications/b", NULL));

  write_file (damaged, "no backup", 9);
  ck_assert_ptr_null (get_restore (damaged, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  g_clear_error (&error);
  ck_assert_ptr_null (get_restore ("/dev/zero", &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  g_clear_error (&error);
  ck_assert_ptr_null (get_restore ("/nonexistent", &error));
  ck_assert_ptr_nonnull (error);
}
END_TEST

START_TEST (backups_are_made_when_due_and_pruned)
{
  g_autofree char *folder = get_path ("backup");
  gint64 deadline = g_get_monotonic_time () + 20 * G_TIME_SPAN_SECOND;
  guint count = 0;

  fixture_delete (folder);
  fixture_must_open (&fixture);
  fixture_set (&fixture, "/cluster/BackupsKept", g_variant_new_uint32 (2));
  fixture_set (&fixture, "/cluster/BackupIntervalMs", g_variant_new_uint32 (1));
  while (count < 6 && g_get_monotonic_time () < deadline)
    {
      g_autofree char *path = NULL;

      set_number (100 + count);
      while (path == NULL && g_get_monotonic_time () < deadline)
        {
          g_main_context_iteration (NULL, FALSE);
          path = find_backup ();
        }
      count++;
    }
  ck_assert_uint_eq (count, 6);
  fixture_close (&fixture);
  {
    g_autoptr(GDir) dir = g_dir_open (folder, 0, NULL);
    guint files = 0;

    while (g_dir_read_name (dir) != NULL)
      files++;
    ck_assert_uint_le (files, 2);
    ck_assert_uint_ge (files, 1);
  }
}
END_TEST

START_TEST (a_backup_goes_where_it_may_be_written_only)
{
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GError) error = NULL;

  fixture_must_open (&fixture);
  cs_database_backup_async (fixture.database, "/nonexistent/there", fixture_result_cb, &result);
  ck_assert_ptr_null (cs_database_backup_finish (fixture.database, fixture_wait_result (&result), &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
}
END_TEST

static gboolean
mount_small_disk (void)
{
  fixture_init (&fixture, NULL);
  if (unshare (CLONE_NEWNS) == 0 && mount (NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0
      && mount ("tmpfs", fixture.directory, "tmpfs", 0, "size=24m") == 0)
    return TRUE;
  g_print ("a small disk needs root: not tested\n");
  return FALSE;
}

static gboolean
fill_disk (const char *path)
{
  static char block[65536];
  int fd = g_open (path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

  memset (block, 'f', sizeof block);
  while (write (fd, block, sizeof block) > 0)
    ;
  return close (fd) == 0;
}

static void
write_until_full (const char *filler)
{
  g_autofree char *text = g_strnfill (20000, 'x');

  for (guint i = 0; i < 2000; i++)
    {
      CsTransaction *transaction = cs_transaction_new ();
      g_autofree char *key = g_strdup_printf ("/applications/full/%u", i);
      g_autoptr(GError) error = NULL;

      fill_disk (filler);
      cs_transaction_set (transaction, key, g_variant_new_string (text));
      transaction->author = g_strdup ("test");
      fixture_commit (&fixture, transaction, &error);
      if (error == NULL)
        continue;
      ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_STORAGE_FULL));
      ck_assert_ptr_null (cs_tree_lookup (fixture.tree, key, NULL));
      return;
    }
  ck_abort_msg ("the disk never got full");
}

static gboolean
tick_cb (gpointer user_data)
{
  return G_SOURCE_CONTINUE;
}

START_TEST (a_full_disk_is_said_and_left_again)
{
  g_autofree char *filler = NULL;
  g_autoptr(GError) error = NULL;
  CsTransaction *own = cs_transaction_new ();
  gint64 deadline = g_get_monotonic_time () + 20 * G_TIME_SPAN_SECOND;
  guint timer, size;

  if (!mount_small_disk ())
    return;
  filler = get_path ("filler");
  fixture_must_open (&fixture);
  write_until_full (filler);
  ck_assert (cs_database_is_full (fixture.database));
  ck_assert_uint_eq (fixture.full_signals, 1);
  ck_assert_ptr_null (fixture.failure);

  /* what the service itself must write still fits: it has the reserve */
  cs_transaction_set (own, "/groups/g/Owner", g_variant_new_string ("1"));
  ck_assert_uint_gt (fixture_commit (&fixture, own, &error), 0);
  ck_assert_ptr_null (error);
  size = cs_tree_get_size (fixture.tree);

  g_unlink (filler);
  timer = g_timeout_add (100, tick_cb, NULL);
  while (fixture.is_full && g_get_monotonic_time () < deadline)
    g_main_context_iteration (NULL, TRUE);
  g_source_remove (timer);
  ck_assert (!cs_database_is_full (fixture.database));
  set_number (5);
  fixture_close (&fixture);
  fixture_must_open (&fixture);
  ck_assert_uint_eq (cs_tree_get_size (fixture.tree), size + 1);
  ck_assert_uint_eq (get_number (), 5);
  fixture_close (&fixture);
  umount2 (fixture.directory, MNT_DETACH);
  fixture_clear (&fixture);
}
END_TEST

START_TEST (a_disk_full_from_the_start_is_said)
{
  g_autofree char *filler = NULL;
  g_autoptr(GError) error = NULL;

  if (!mount_small_disk ())
    return;
  filler = get_path ("filler");
  fill_disk (filler);
  ck_assert (!fixture_open (&fixture, &error));
  ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_STORAGE_FULL), "%s", error->message);
  umount2 (fixture.directory, MNT_DETACH);
  fixture_clear (&fixture);
}
END_TEST

START_TEST (the_reserve_lets_it_start_on_a_full_disk)
{
  g_autofree char *filler = NULL;

  if (!mount_small_disk ())
    return;
  filler = get_path ("filler");
  fixture_must_open (&fixture);
  set_number (1);
  fixture_close (&fixture);
  fill_disk (filler);
  fixture_must_open (&fixture);
  ck_assert_uint_eq (get_number (), 1);
  fixture_close (&fixture);
  umount2 (fixture.directory, MNT_DETACH);
  fixture_clear (&fixture);
}
END_TEST

START_TEST (a_read_only_disk_is_said)
{
  g_autoptr(GError) error = NULL;

  if (!mount_small_disk ())
    return;
  fixture_must_open (&fixture);
  set_number (1);
  fixture_close (&fixture);
  ck_assert_int_eq (mount (NULL, fixture.directory, NULL, MS_REMOUNT | MS_RDONLY, NULL), 0);
  ck_assert (!fixture_open (&fixture, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED));
  ck_assert_ptr_nonnull (strstr (error->message, "read-write"));
  umount2 (fixture.directory, MNT_DETACH);
  fixture_clear (&fixture);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("damage");
  TCase *tcase = tcase_create ("damage");
  TCase *disk = tcase_create ("disk");
  SRunner *runner;
  int failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, a_flipped_bit_is_found_or_does_not_matter);
  tcase_add_test (tcase, a_truncated_file_is_replaced_by_the_backup);
  tcase_add_test (tcase, an_empty_file_is_damage);
  tcase_add_test (tcase, rubbish_is_damage);
  tcase_add_test (tcase, a_deleted_file_is_missed);
  tcase_add_test (tcase, an_older_copy_is_noticed);
  tcase_add_test (tcase, without_a_backup_it_is_empty_and_says_so);
  tcase_add_test (tcase, a_damaged_backup_is_passed_over);
  tcase_add_test (tcase, a_restore_is_one_revision_more);
  tcase_add_test (tcase, backups_are_made_when_due_and_pruned);
  tcase_add_test (tcase, a_backup_goes_where_it_may_be_written_only);
  suite_add_tcase (suite, tcase);
  tcase_set_timeout (disk, 120);
  tcase_add_test (disk, a_full_disk_is_said_and_left_again);
  tcase_add_test (disk, a_disk_full_from_the_start_is_said);
  tcase_add_test (disk, the_reserve_lets_it_start_on_a_full_disk);
  tcase_add_test (disk, a_read_only_disk_is_said);
  suite_add_tcase (suite, disk);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
