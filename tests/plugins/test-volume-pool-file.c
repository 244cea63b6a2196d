/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdio.h>
#include <string.h>

#include "cluster-error.h"
#include "mount-fixture.h"
#include "volume-space.h"
#include "volume-survey.h"

/* The decisions about a pool in a file, and the file itself on the fixture's device at /mnt. LVM needs the VM lab. */

#define MIB ((guint64) 1 << 20)
#define GIB (MIB << 10)
#define POOL "/mnt/pool/file"
#define SH(...) ck_assert (fixture_run (__VA_ARGS__))

static GError *error;

static void
assert_refused (gboolean is_done, const char *text)
{
  ck_assert (!is_done);
  ck_assert_msg (strstr (error->message, text) != NULL, "%s", error->message);
  g_clear_error (&error);
}

START_TEST (the_file_system_keeps_room)
{
  ck_assert_uint_eq (volume_pool_file_get_spare (4 * GIB), GIB);
  ck_assert_uint_eq (volume_pool_file_get_spare (80 * GIB), 8 * GIB);
  ck_assert_uint_eq (volume_pool_file_get_spare (4096 * GIB), 20 * GIB);
}
END_TEST

START_TEST (the_file_grows_only_by_what_is_lacking)
{
  VolumeSpace space = { .is_file = TRUE,
                        .unused = 100 * MIB,
                        .growth = 2 * GIB,
                        .room = { .size = 501 * MIB, .available = 3 * GIB, .spare = GIB },
                        .file.size = 500 * MIB };
  g_autofree char *plan = volume_space_describe (&space, 610 * MIB);

  ck_assert_ptr_null (volume_space_describe (&space, 100 * MIB));
  ck_assert_msg (g_pattern_match_simple ("Reserve 512.0*MiB in * leaves 2.5*GiB free*", plan), "%s", plan);
  ck_assert (volume_space_check (&space, 2 * GIB + 100 * MIB, NULL));
  assert_refused (volume_space_check (&space, 2 * GIB + 104 * MIB, &error), "MiB too little; free some space");
}
END_TEST

START_TEST (an_unfinished_survey_does_not_understate_the_data)
{
  VolumeSurvey many = { .bytes = MIB, .n_inodes = 1024 }, late = { .deadline = 1 };

  ck_assert_uint_eq (volume_survey_get_space (&many), 8 * MIB);
  ck_assert (volume_survey_add (&late, "/usr", NULL, NULL));
  ck_assert_uint_eq (late.bytes, 0);
  ck_assert_uint_gt (volume_survey_get_space (&late), 10 * MIB);
}
END_TEST

static void
set_up (void)
{
  SH ("mkfs.ext4 -qF -b 4096 -J size=4 %s >/dev/null && mount %s /mnt", fixture.device, fixture.device);
}

static void
tear_down (void)
{
  fixture_run ("losetup -nO NAME -j " POOL
               " | xargs -r losetup -d; timeout 20 sh -c 'until umount -q /mnt; do :; done'");
}

START_TEST (other_file_systems_are_refused)
{
  VolumeFileRoom room;

  SH ("mkdir /mnt/pool && mount -t tmpfs none /mnt/pool");
  assert_refused (volume_pool_file_measure (POOL, &room, &error), "needs ext4 or XFS");
  SH ("umount /mnt/pool /mnt && mount -o data=journal %s /mnt", fixture.device);
  assert_refused (volume_pool_file_measure (POOL, &room, &error), "cannot use direct I/O");
}
END_TEST

START_TEST (the_space_stays_reserved)
{
  g_autofree char *device = NULL, *again = NULL;
  VolumeFileRoom room;

  ck_assert (volume_pool_file_measure (POOL, &room, NULL) && volume_pool_file_attach (POOL, &device, NULL));
  ck_assert (device == NULL && room.size == 0 && room.sector_size == 512);
  assert_refused (volume_pool_file_grow (POOL, 64 * MIB, &error) != NULL, POOL);
  SH ("[ ! -e " POOL " ]");

  device = volume_pool_file_grow (POOL, 2 * MIB, NULL);
  again = volume_pool_file_grow (POOL, 4 * MIB, NULL);
  ck_assert_pstr_eq (device, again);
  assert_refused (volume_pool_file_grow (POOL, 64 * MIB, &error) != NULL, POOL);
  SH ("[ $(blockdev --getsize64 %s) = 4194304 -a $(losetup -nO DIO %s) = 1 ]", device, device);
  SH ("! blkdiscard -f %s 2>/dev/null && ! fallocate --punch-hole -l 1M %s 2>/dev/null", device, device);
  SH ("[ $(stat -c %%s:%%a " POOL ") = 4194304:600 -a $(stat -c %%b " POOL ") -ge 8192 ]");
  ck_assert (volume_pool_file_remove (POOL, device, NULL));
  SH ("[ ! -e /mnt/pool ]");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("volume-pool-file");
  TCase *decisions = tcase_create ("decisions"), *files = tcase_create ("files");
  SRunner *runner = srunner_create (suite);
  gboolean has_device = fixture_open ();
  int n_failed;

  tcase_add_test (decisions, the_file_system_keeps_room);
  tcase_add_test (decisions, the_file_grows_only_by_what_is_lacking);
  tcase_add_test (decisions, an_unfinished_survey_does_not_understate_the_data);
  suite_add_tcase (suite, decisions);
  tcase_add_checked_fixture (files, set_up, tear_down);
  tcase_set_timeout (files, 60);
  tcase_add_test (files, other_file_systems_are_refused);
  tcase_add_test (files, the_space_stays_reserved);
  if (has_device)
    suite_add_tcase (suite, files);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  fixture_close ();
  if (n_failed > 0 || has_device)
    return n_failed > 0;
  puts ("the tests of the file need root and loop devices");
  return 77;
}
