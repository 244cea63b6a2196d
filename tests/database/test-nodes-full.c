/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <sched.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <unistd.h>

#include "cluster-error.h"
#include "nodes.h"

/* One of three nodes has a disk that is really full, while the others go on. */

static Nodes nodes;

#define THIRD (&nodes.all[3].fixture)

static char *
get_path (const char *name)
{
  return g_build_filename (THIRD->directory, name, NULL);
}

static void
write_megabytes (guint count)
{
  for (guint i = 0; i < count; i++)
    ck_assert_uint_gt (fixture_set (&nodes.all[1].fixture, "/applications/large", g_variant_new_take_string (g_strnfill (1000 * 1000, 'a' + i % 26))), 0);
}

static gboolean
is_full (gpointer unused)
{
  return cs_database_is_full (THIRD->database);
}

/* More is written than the reserve takes. */
static void
setup (void)
{
  static const char block[65536];
  g_autofree char *filler = NULL;
  int fd;

  nodes_init (&nodes, 3);
  ck_assert_int_eq (mount ("tmpfs", THIRD->directory, "tmpfs", 0, "size=256m"), 0);
  nodes_form (&nodes);
  filler = get_path ("filler");
  fd = g_open (filler, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  while (write (fd, block, sizeof block) > 0)
    ;
  close (fd);
  write_megabytes (12);
  nodes_run_until (is_full, NULL, "the disk to be full");
}

static void
teardown (void)
{
  nodes_close (&nodes, 3);
  umount2 (THIRD->directory, MNT_DETACH);
  nodes_clear (&nodes);
}

static gboolean
has_reserve (gpointer unused)
{
  g_autofree char *path = get_path ("cluster.reserve");

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

START_TEST (it_keeps_only_so_much_in_memory_and_catches_up_when_there_is_room)
{
  g_autofree char *filler = get_path ("filler");
  guint64 before;

  write_megabytes (30);
  before = cs_database_get_revision (nodes.all[1].fixture.database);
  write_megabytes (5);
  ck_assert_uint_lt (cs_database_get_revision (THIRD->database), before);
  g_unlink (filler);
  nodes_wait_equal (&nodes);
  nodes_run_until (has_reserve, NULL, "the reserve");
}
END_TEST

START_TEST (it_makes_no_backup_that_lacks_changes)
{
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *path = NULL;

  cs_database_backup_async (THIRD->database, nodes.all[1].fixture.directory, fixture_result_cb, &result);
  path = cs_database_backup_finish (THIRD->database, fixture_wait_result (&result), &error);
  ck_assert (path == NULL && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_STORAGE_FULL));
}
END_TEST

int
main (void)
{
  Suite *suite;
  TCase *tcase;
  SRunner *runner;
  int failed;

  if (unshare (CLONE_NEWNS) != 0 || mount (NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
    {
      g_print ("needs root, for a small disk\n");
      return 77;
    }
  suite = suite_create ("nodes-full");
  tcase = tcase_create ("full");
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, it_keeps_only_so_much_in_memory_and_catches_up_when_there_is_room);
  tcase_add_test (tcase, it_makes_no_backup_that_lacks_changes);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
