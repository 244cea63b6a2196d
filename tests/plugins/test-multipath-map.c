/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "cluster-multipath-map.h"
#include "cluster-multipath.h"

static const struct
{
  const char *status;
  const char *fault;
} samples[] = {
  { "2 0 0 0 2 1 A 0 1 2 8:0 A 0 0 1 E 0 1 2 8:16 A 3 0 1 ", NULL },
  { "2 0 0 0 2 2 E 0 1 2 8:0 F 1 0 1 A 0 1 2 8:16 A 0 0 1 ", "1 of 2 paths to disk 'data' has failed" },
  { "2 0 0 0 1 1 A 0 4 0 8:0 F 1 8:16 A 0 8:32 F 1 65:0 A 0 ", "2 of 4 paths to disk 'data' have failed" },
  { "2 0 0 0 1 1 A 0 1 0 8:0 A 0 ", "disk 'data' has only one path" },
  /* The first A is the state of the path group. */
  { "2 0 0 0 1 1 A 0 2 0 8:0 F 1 8:16 F 1 ", "all paths" },
  { "2 0 0 0 0 0 ", "all paths" },
};

START_TEST (lost_paths_are_described)
{
  char name[] = "data";
  ClusterMultipathMap map = { .name = name };
  g_autofree char *fault = NULL;

  cluster_multipath_map_count_paths (&map, samples[_i].status);
  fault = cluster_multipath_map_describe_fault (&map);
  if (samples[_i].fault == NULL)
    ck_assert_pstr_eq (fault, NULL);
  else
    ck_assert (fault != NULL && g_str_has_prefix (fault, samples[_i].fault));
}
END_TEST

START_TEST (other_devices_count_as_reachable)
{
  ck_assert (cluster_multipath_is_reachable (NULL, NULL));
  ck_assert (cluster_multipath_is_reachable ("/dev/null", NULL));
  ck_assert (cluster_multipath_is_reachable ("/dev/no-such-disk", NULL));
}
END_TEST

static void
run_in (const char *directory, const char *script)
{
  const char *argv[] = { "/bin/sh", "-ec", script, NULL };
  int status;

  ck_assert (g_spawn_sync (directory, (char **) argv, NULL, G_SPAWN_DEFAULT, NULL, NULL, NULL, NULL, &status, NULL));
  ck_assert_int_eq (status, 0);
}

/* A logical volume on a RAID of a local disk and a partition of a shared one. nvme1n11 and nvme11n1 are unrelated. */
START_TEST (a_failed_nvme_path_is_found_below_a_mirror)
{
  g_autofree char *sysfs = g_dir_make_tmp ("cluster-sysfs-XXXXXX", NULL);
  g_autofree char *volume = g_build_filename (sysfs, "dm-900", NULL),
                  *local = g_build_filename (sysfs, "nvme0n1", NULL);
  g_autofree char *fault = NULL;

  run_in (sysfs, "mkdir -p dm-900/slaves/md0 md0/slaves/nvme0n1 md0/slaves/nvme1n1p2 nvme0n1\n"
                 "for path in 1c1n1:live 1c2n1:live 1c3n11:connecting 11c4n1:connecting; do\n"
                 "  mkdir -p nvme${path%:*}/device; echo ${path#*:} >nvme${path%:*}/device/state\n"
                 "done");
  ck_assert (cluster_multipath_map_examine_others (sysfs, volume, &fault));
  ck_assert_pstr_eq (fault, NULL);
  run_in (sysfs, "echo connecting >nvme1c2n1/device/state");
  ck_assert (!cluster_multipath_map_examine_others (sysfs, local, &fault));
  ck_assert_pstr_eq (fault, NULL);
  ck_assert (cluster_multipath_map_examine_others (sysfs, volume, &fault));
  ck_assert (fault != NULL && g_str_has_prefix (fault, "a path to disk 'nvme1n1p2' has failed"));
  run_in (sysfs, "rm -r \"$PWD\"");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("multipath-map");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_loop_test (tests, lost_paths_are_described, 0, G_N_ELEMENTS (samples));
  tcase_add_test (tests, other_devices_count_as_reachable);
  tcase_add_test (tests, a_failed_nvme_path_is_found_below_a_mirror);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
