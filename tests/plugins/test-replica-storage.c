/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <sys/statvfs.h>

#include "replica-storage.h"

#define MIB ((guint64) 1 << 20)
#define GIB (1024 * MIB)

static const struct
{
  guint64 size, available;
  guint64 largest_copy;
} disks[] = {
  { 100 * GIB, 30 * GIB, 20 * GIB },    /* a tenth stays free */
  { 4000 * GIB, 100 * GIB, 80 * GIB },  /* but at most 20 GiB */
  { 1000 * MIB, 900 * MIB, 644 * MIB }, /* and at least 256 MiB */
};

static struct statvfs simulated;

/* Replaces the C library's function. */
int
statvfs (const char *path, struct statvfs *status) /* NOLINT(readability-inconsistent-declaration-parameter-name) */
{
  *status = simulated;
  return 0;
}

START_TEST (data_that_is_set_aside_leaves_a_reserve)
{
  g_autoptr (GError) error = NULL;

  simulated =
    (struct statvfs){ .f_frsize = 4096, .f_blocks = disks[_i].size / 4096, .f_bavail = disks[_i].available / 4096 };
  ck_assert (replica_storage_check_spare_room ("/srv", disks[_i].largest_copy, NULL));
  ck_assert (!replica_storage_check_spare_room ("/srv", disks[_i].largest_copy + 1, &error));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE));
  /* The database may fill its own file system. */
  ck_assert (replica_storage_check_room ("/srv", disks[_i].available, NULL));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("replica-storage");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_loop_test (all, data_that_is_set_aside_leaves_a_reserve, 0, G_N_ELEMENTS (disks));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
