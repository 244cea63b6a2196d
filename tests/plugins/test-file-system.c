/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>

#include "cluster-resource-private.h"
#include "mount-fixture.h"

/* File systems on a loop device, mounted in a namespace of the test's own. */

START_TEST (it_comes_and_goes)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  g_autofree char *file = g_build_filename (fixture.mount_point, "kept", NULL);
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  ck_assert (fixture_is_mounted ());
  ck_assert_msg (module_host_is_alive (host, &error), "%s", error != NULL ? error->message : "");
  ck_assert (g_file_set_contents (file, "kept", -1, NULL));
  fixture_take_offline (host);
  ck_assert (!g_file_test (file, G_FILE_TEST_EXISTS));
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "no longer mounted") != NULL, "%s", error->message);
  fixture_take_offline (host);
  fixture_bring_online (host);
  ck_assert (g_file_test (file, G_FILE_TEST_EXISTS));
  module_host_terminate (host);
  ck_assert (!fixture_is_mounted ());
}
END_TEST

START_TEST (a_vanished_mount_is_an_event)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  g_autofree char *message = NULL;
  gint64 before;

  fixture_bring_online (host);
  before = g_get_monotonic_time ();
  ck_assert_int_eq (umount2 (fixture.mount_point, 0), 0);
  ck_assert (module_host_wait_failure (host, 20000, &message));
  ck_assert_int_lt (g_get_monotonic_time () - before, 500 * 1000);
  ck_assert_msg (strstr (message, "no longer mounted") != NULL, "%s", message);
  module_host_terminate (host);
  fixture_bring_online (host);
  fixture_take_offline (host);
}
END_TEST

START_TEST (a_file_system_that_becomes_read_only_has_failed)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  g_autofree char *message = NULL;
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  ck_assert (fixture_run ("mount -o remount,ro %s", fixture.mount_point));
  ck_assert (module_host_wait_failure (host, 20000, &message));
  ck_assert_msg (strstr (message, "read-only") != NULL, "%s", message);
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "read-only") != NULL, "%s", error->message);
}
END_TEST

/* What ext4 does on a damaged disk; no change of the table tells of it, the check does. */
START_TEST (an_error_of_the_disk_is_found)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'Options': <'errors=remount-ro'>");
  g_autofree char *name = g_path_get_basename (fixture.device);
  g_autofree char *trigger = g_strdup_printf ("/sys/fs/ext4/%s/trigger_fs_error", name);
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  if (!fixture_run ("test -w %s", trigger))
    return;
  ck_assert (fixture_run ("echo test >%s", trigger));
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "read-only") != NULL, "%s", error->message);
}
END_TEST

START_TEST (read_only_by_option_is_well)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'Options': <'ro,noatime'>, 'WriteCheck': <true>");

  fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (fixture_run ("! touch %s/file 2>/dev/null", fixture.mount_point));
  fixture_take_offline (host);
}
END_TEST

START_TEST (a_full_file_system_fails_the_write_check)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'WriteCheck': <true>");
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (fixture_run ("test -z \"$(ls -A %s | grep -v lost+found)\"", fixture.mount_point));
  fixture_run ("dd if=/dev/zero of=%s/filler bs=64k 2>/dev/null; dd if=/dev/zero of=%s/rest bs=512 2>/dev/null", fixture.mount_point, fixture.mount_point);
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "not writable") != NULL, "%s", error->message);
}
END_TEST

START_TEST (a_full_file_system_is_degraded)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");

  fixture_bring_online (host);
  fixture_run ("dd if=/dev/zero of=%s/filler bs=64k 2>/dev/null", fixture.mount_point);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_ptr_nonnull (module_host_get_resource (host)->degradations);
  ck_assert (fixture_run ("rm %s/filler && sync -f %s", fixture.mount_point, fixture.mount_point));
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_ptr_null (module_host_get_resource (host)->degradations);
  fixture_take_offline (host);
}
END_TEST

START_TEST (recorded_errors_are_reported)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'FsckPolicy': <'never'>");

  ck_assert (fixture_run ("debugfs -w -R 'ssv error_count 1' %s 2>/dev/null", fixture.device));
  fixture_bring_online (host);
  ck_assert_ptr_nonnull (module_host_get_resource (host)->degradations);
  fixture_take_offline (host);
}
END_TEST

START_TEST (a_mount_below_is_not_ours)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'StopTimeoutMs': <uint32 50>, 'KillUsers': <'none'>");
  g_autofree char *below = g_build_filename (fixture.mount_point, "below", NULL);
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  ck_assert_int_eq (g_mkdir (below, 0755), 0);
  ck_assert_int_eq (mount ("tmpfs", below, "tmpfs", 0, NULL), 0);
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, "below it") != NULL, "%s", error->message);
  ck_assert_int_eq (umount2 (below, 0), 0);
  fixture_take_offline (host);
}
END_TEST

/* A monitor died; the next one goes on with what is mounted. */
START_TEST (a_left_mount_is_taken_over)
{
  g_autoptr(ModuleHost) first = fixture_new_host ("");
  g_autoptr(ModuleHost) second = fixture_new_host ("");
  g_autofree char *message = NULL;

  fixture_bring_online (first);
  fixture_bring_online (second);
  ck_assert (module_host_wait_log (second, "adopting", 0));
  ck_assert (fixture_run ("test $(grep -c ' %s ' /proc/self/mountinfo) = 1", fixture.mount_point));
  fixture_take_offline (second);
  ck_assert (module_host_wait_failure (first, 20000, &message));
}
END_TEST

START_TEST (what_is_mounted_elsewhere_is_refused)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  g_autofree char *other = g_build_filename (fixture.directory, "other", NULL);

  ck_assert_int_eq (g_mkdir (other, 0755), 0);
  ck_assert (fixture_run ("mount %s %s", fixture.device, other));
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "already mounted");
  module_host_terminate (host);
  ck_assert (fixture_run ("mountpoint -q %s", other));
  ck_assert_int_eq (umount2 (other, 0), 0);
  g_rmdir (other);
  fixture_bring_online (host);
  fixture_take_offline (host);
}
END_TEST

START_TEST (a_taken_directory_is_refused)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");

  g_mkdir (fixture.mount_point, 0755);
  ck_assert_int_eq (mount ("tmpfs", fixture.mount_point, "tmpfs", 0, NULL), 0);
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "tmpfs");
  module_host_terminate (host);
  ck_assert (fixture_is_mounted ());
  ck_assert_int_eq (umount2 (fixture.mount_point, 0), 0);
}
END_TEST

START_TEST (a_dirty_file_system_is_corrected)
{
  g_autoptr(ModuleHost) host = fixture_new_host (_i == 0 ? "" : ", 'FileSystemType': <'auto'>");

  ck_assert (fixture_run ("debugfs -w -R 'set_super_value state 2' %s 2>/dev/null", fixture.device));
  fixture_bring_online (host);
  ck_assert (module_host_wait_log (host, "fsck repaired", 0));
  fixture_take_offline (host);
}
END_TEST

START_TEST (a_damaged_file_system_is_not_mounted)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'FsckPolicy': <'force'>");

  ck_assert (fixture_run ("debugfs -w -R 'clri <2>' %s 2>/dev/null", fixture.device));
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "manually");
  ck_assert (!fixture_is_mounted ());
}
END_TEST

START_TEST (fsck_can_be_left_out)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'FsckPolicy': <'never'>");

  ck_assert (fixture_run ("debugfs -w -R 'set_super_value state 2' %s 2>/dev/null", fixture.device));
  fixture_bring_online (host);
  ck_assert (!module_host_wait_log (host, "fsck repaired", 0));
  fixture_take_offline (host);
}
END_TEST

START_TEST (by_label_and_by_nothing)
{
  g_autofree char *by_label = g_strdup_printf ("{'Device': <'LABEL=%s'>, 'MountPoint': <'%s/'>, 'FileSystemType': <'ext4'>}", fixture.label,
                                               fixture.mount_point);
  g_autofree char *in_memory = g_strdup_printf ("{'Device': <'tmpfs'>, 'MountPoint': <'%s'>, 'FileSystemType': <'tmpfs'>, 'Options': <'size=1m'>}",
                                                fixture.mount_point);
  g_autoptr(ModuleHost) labelled = module_host_new ("file-system", "file-system", "labelled", by_label);
  g_autoptr(ModuleHost) memory = module_host_new ("file-system", "file-system", "memory", in_memory);

  fixture_bring_online (labelled);
  ck_assert (fixture_run ("grep ' %s ' /proc/self/mountinfo | grep -q %s", fixture.mount_point, fixture.device));
  fixture_take_offline (labelled);
  fixture_bring_online (memory);
  ck_assert (module_host_is_alive (memory, NULL));
  fixture_take_offline (memory);
}
END_TEST

START_TEST (what_cannot_come_online)
{
  const struct
  {
    char *properties;
    ClusterResourceResult result;
    const char *text;
  } cases[] = {
    { g_strdup ("{}"), CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "Device is empty" },
    { g_strdup ("{'Device': <'--all'>, 'MountPoint': <'/srv/x'>}"), CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "starts with" },
    { g_strdup ("{'Device': <'/dev/null'>, 'MountPoint': <'srv'>}"), CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "absolute path" },
    { g_strdup ("{'Device': <'/dev/null'>, 'MountPoint': <'/srv/..'>}"), CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "root directory" },
    { g_strdup ("{'Device': <'/dev/null'>, 'MountPoint': <'/srv/x'>, 'FileSystemType': <'a b'>}"), CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "a b" },
    { g_strdup ("{'Device': <'/dev/null'>, 'MountPoint': <'/srv/x'>, 'Options': <'ro,offset=512'>}"), CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "'offset'" },
    { g_strdup ("{'Device': <'/srv'>, 'MountPoint': <'/srv/x'>, 'Options': <'rbind'>}"), CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "'rbind'" },
    { g_strdup ("{'Device': <'/dev/null'>, 'MountPoint': <'/srv/x'>}"), CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "not a block device" },
    { g_strdup ("{'Device': <'/dev/missing'>, 'MountPoint': <'/srv/x'>}"), CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "/dev/missing" },
    { g_strdup ("{'Device': <'UUID=no-such'>, 'MountPoint': <'/srv/x'>}"), CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "UUID=no-such" },
    { g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'/srv/x'>}", fixture.image), CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "physical-disk" },
    { g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'/srv/x'>}", fixture.directory), CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "bind" },
    { g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'%s/x'>, 'CreateMountPoint': <false>}", fixture.device, fixture.directory),
      CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "CreateMountPoint" },
    { g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'%s'>, 'FileSystemType': <'vfat'>}", fixture.device, fixture.mount_point), CLUSTER_RESOURCE_FAILED, "" },
    { g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'%s'>, 'Options': <'nonsense'>}", fixture.device, fixture.mount_point), CLUSTER_RESOURCE_FAILED,
      "with the configured Options: mount: " },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(ModuleHost) host = module_host_new ("file-system", "file-system", "data", cases[i].properties);

      fixture_fail_online (host, cases[i].result, cases[i].text);
      ck_assert (!fixture_is_mounted ());
      g_free (cases[i].properties);
    }
}
END_TEST

static char *
ask (ModuleHost *host,
     const char *verb,
     const char *input)
{
  g_autoptr(GVariant) output = NULL;
  g_autoptr(GError) error = NULL;

  ck_assert_msg (module_host_type_control (host, verb, input, &output, &error) == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
  return g_variant_print (output, FALSE);
}

START_TEST (wizards_are_answered)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  g_autofree char *right = g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'%s'>}", fixture.device, fixture.mount_point);
  g_autofree char *wrong = g_strdup_printf ("{'Device': <'/dev/missing'>, 'MountPoint': <'%s'>}", fixture.mount_point);
  g_autofree char *devices = ask (host, "choices", "{'property': <'Device'>}");
  g_autofree char *types = ask (host, "choices", "{'property': <'FileSystemType'>}");
  g_autofree char *is_right = ask (host, "check", right);
  g_autofree char *is_missing = ask (host, "check", wrong);
  g_autofree char *is_valid = ask (host, "validate", wrong);
  g_autofree char *is_invalid = ask (host, "validate", "{'Device': <'/dev/sda'>, 'MountPoint': <'x'>}");
  g_autofree char *is_taken = NULL;

  ck_assert_msg (strstr (devices, "'UUID=") != NULL && strstr (devices, fixture.device) != NULL, "%s", devices);
  ck_assert_msg (strstr (types, "'ext4'") != NULL, "%s", types);
  ck_assert_str_eq (is_right, "{'problems': <@aa{sv} []>}");
  ck_assert_str_eq (is_valid, "{'problems': <@aa{sv} []>}");
  ck_assert_msg (strstr (is_missing, "'Device'") != NULL, "%s", is_missing);
  ck_assert_msg (strstr (is_invalid, "'MountPoint'") != NULL, "%s", is_invalid);
  g_mkdir (fixture.mount_point, 0755);
  ck_assert_int_eq (mount ("tmpfs", fixture.mount_point, "tmpfs", 0, NULL), 0);
  is_taken = ask (host, "check", right);
  ck_assert_int_eq (umount2 (fixture.mount_point, 0), 0);
  ck_assert_msg (strstr (is_taken, "tmpfs") != NULL, "%s", is_taken);
}
END_TEST

START_TEST (a_bound_directory_comes_and_goes)
{
  g_autofree char *more = g_strdup_printf (", 'Device': <'%s/bound'>, 'Options': <'bind'>", fixture.directory);
  g_autoptr(ModuleHost) host = fixture_new_host (more);

  ck_assert (fixture_run ("mkdir %s/bound", fixture.directory));
  fixture_bring_online (host);
  fixture_take_offline (host);
  ck_assert (fixture_run ("mount --bind %s/bound %s", fixture.directory, fixture.mount_point));
  fixture_bring_online (host);
  ck_assert (fixture_run ("cd %s && mv bound old && mkdir bound", fixture.directory));
  fixture_take_offline (host);
}
END_TEST

START_TEST (nothing_is_mounted_through_a_link)
{
  g_autofree char *more = g_strdup_printf (", 'MountPoint': <'%s/link/mount'>", fixture.directory);
  g_autoptr(ModuleHost) host = fixture_new_host (more);

  ck_assert (fixture_run ("ln -s . %s/link", fixture.directory));
  ck_assert_int_ne (module_host_online (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (module_host_terminate (host));
  ck_assert (!fixture_is_mounted ());
  fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, fixture.mount_point);
}
END_TEST

START_TEST (the_write_check_follows_no_link)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'WriteCheck': <true>");

  fixture_bring_online (host);
  ck_assert (fixture_run ("echo kept >%s/precious && ln -s %s/precious %s/.cluster-check-%s", fixture.directory, fixture.directory, fixture.mount_point,
                          cluster_resource_get_id (module_host_get_resource (host))));
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (fixture_run ("grep -qx kept %s/precious", fixture.directory));
  fixture_take_offline (host);
}
END_TEST

/* As when a snapshot with the same UUID appears. */
START_TEST (what_was_mounted_is_unmounted_wherever_its_name_leads_by_now)
{
  g_autofree char *more = g_strdup_printf (", 'Device': <'%s/name'>", fixture.directory);
  g_autoptr(ModuleHost) host = fixture_new_host (more);

  ck_assert (fixture_run ("cd %s && ln -s %s name && mknod snapshot b 7 4711", fixture.directory, fixture.device));
  fixture_bring_online (host);
  ck_assert (fixture_run ("cd %s && ln -sf snapshot name", fixture.directory));
  fixture_take_offline (host);
  ck_assert (!fixture_is_mounted ());
}
END_TEST

/* In this namespace @script is what runs in place of @program, until umount2() of what is returned. */
static char *
replace_program (const char *program,
                 const char *script)
{
  g_autofree char *path = g_build_filename (fixture.directory, "stand-in", NULL), *found = g_find_program_in_path (program);

  ck_assert (g_file_set_contents_full (path, script, -1, G_FILE_SET_CONTENTS_NONE, 0755, NULL));
  ck_assert_int_eq (mount (path, found, NULL, MS_BIND, NULL), 0);
  return g_steal_pointer (&found);
}

static gpointer
online_in_thread (gpointer host)
{
  return GINT_TO_POINTER (module_host_online (host, NULL));
}

/* Its disk is a file on a frozen file system: mount(2) waits for that, and no signal ends it. It thaws two seconds after it is seen to wait. */
START_TEST (no_mount_arrives_after_terminate)
{
  g_autofree char *more = g_strdup_printf (", 'Device': <'%s/slow'>, 'FsckPolicy': <'never'>", fixture.directory);
  g_autoptr(ModuleHost) host = fixture_new_host (more);
  gboolean is_down, is_mounted;
  GThread *thread;

  ck_assert (fixture_run ("cd %s && mkdir outer && mkfs.ext4 -q outer.image 16m >/dev/null && mount -o loop outer.image outer && mkfs.ext4 -q outer/image 4m >/dev/null && ln -s $(losetup --find --show outer/image) slow && fsfreeze -f outer",
                          fixture.directory));
  thread = g_thread_new ("online", online_in_thread, host);
  fixture_run ("cd %s; timeout 20 sh -c 'until pgrep --runstates D --full \"target $PWD\" >/dev/null; do :; done'; setsid sh -c 'sleep 2; fsfreeze -u outer' &", fixture.directory);
  is_down = module_host_terminate (host);
  g_thread_join (thread);
  is_mounted = fixture_is_mounted ();
  umount2 (fixture.mount_point, 0);
  ck_assert (fixture_run ("cd %s && losetup -d $(readlink slow) && timeout 20 sh -c 'until umount outer 2>/dev/null; do :; done'", fixture.directory));
  ck_assert (is_down && !is_mounted);
}
END_TEST

START_TEST (an_fsck_that_works_is_given_time)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  g_autofree char *script = g_strdup_printf ("#!/bin/sh\ntimeout 2.5 sh -c 'while dd if=%s of=/dev/null iflag=direct bs=4k count=1; do :; done' 2>/dev/null\nexit 4\n", fixture.device);
  g_autofree char *replaced = replace_program ("fsck", script);
  ClusterResourceResult result = module_host_online (host, NULL);

  ck_assert_int_eq (umount2 (replaced, MNT_DETACH), 0);
  ck_assert_int_eq (result, CLUSTER_RESOURCE_FAILED);
  ck_assert_uint_ge (module_host_get_checkpoint (host), 2);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("file-system");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (!fixture_open ())
    {
      fixture_close ();
      printf ("needs root and a loop device, to mount file systems\n");
      return 77;
    }
  tcase_add_checked_fixture (tests, fixture_renew, NULL);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, it_comes_and_goes);
  tcase_add_test (tests, a_vanished_mount_is_an_event);
  tcase_add_test (tests, a_file_system_that_becomes_read_only_has_failed);
  tcase_add_test (tests, an_error_of_the_disk_is_found);
  tcase_add_test (tests, read_only_by_option_is_well);
  tcase_add_test (tests, a_full_file_system_fails_the_write_check);
  tcase_add_test (tests, a_full_file_system_is_degraded);
  tcase_add_test (tests, recorded_errors_are_reported);
  tcase_add_test (tests, a_mount_below_is_not_ours);
  tcase_add_test (tests, a_left_mount_is_taken_over);
  tcase_add_test (tests, what_is_mounted_elsewhere_is_refused);
  tcase_add_test (tests, a_taken_directory_is_refused);
  tcase_add_loop_test (tests, a_dirty_file_system_is_corrected, 0, 2);
  tcase_add_test (tests, a_damaged_file_system_is_not_mounted);
  tcase_add_test (tests, fsck_can_be_left_out);
  tcase_add_test (tests, by_label_and_by_nothing);
  tcase_add_test (tests, what_cannot_come_online);
  tcase_add_test (tests, wizards_are_answered);
  tcase_add_test (tests, a_bound_directory_comes_and_goes);
  tcase_add_test (tests, nothing_is_mounted_through_a_link);
  tcase_add_test (tests, the_write_check_follows_no_link);
  tcase_add_test (tests, what_was_mounted_is_unmounted_wherever_its_name_leads_by_now);
  tcase_add_test (tests, no_mount_arrives_after_terminate);
  tcase_add_test (tests, an_fsck_that_works_is_given_time);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  fixture_close ();
  return n_failed == 0 ? 0 : 1;
}
