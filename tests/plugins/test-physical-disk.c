/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include "cluster-resource-private.h"
#include "mount-fixture.h"

/* Disks without reservations: files that stand for one, and a loop device as any block device is. */

static char *name;
static char *path;

static ModuleHost *
open_disk (const char *path_of_disk,
           const char *more)
{
  g_autofree char *properties = g_strdup_printf ("{'Path': <'%s'>%s}", path_of_disk, more);

  return module_host_new ("physical-disk", "physical-disk", name, properties);
}

static gboolean
is_attached (void)
{
  return fixture_run ("losetup --associated '%s' | grep -q .", path);
}

/* Returns: (nullable): what the disk's name in /dev leads to */
static char *
dup_link (void)
{
  g_autofree char *plain = g_strdelimit (g_strdup (name), " ", '_');
  g_autofree char *link = g_build_filename ("/dev/cluster", plain, NULL);

  return g_file_read_link (link, NULL);
}

static void
setup (void)
{
  path = g_build_filename (fixture.directory, "an image", NULL);
  name = g_strdup_printf ("test disk %d", (int) getpid ());
  ck_assert (fixture_run ("truncate --size 8M '%s'", path));
}

static void
teardown (void)
{
  fixture_run ("losetup --noheadings --output NAME --associated '%s' | xargs --no-run-if-empty losetup --detach", path);
  g_rmdir ("/dev/cluster");
}

START_TEST (an_image_comes_and_goes)
{
  g_autoptr(ModuleHost) host = open_disk (path, "");
  g_autofree char *link = NULL;
  g_autofree char *mapped = NULL;
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  ck_assert (is_attached ());
  mapped = dup_link ();
  ck_assert_msg (mapped != NULL && strchr (mapped, ' ') == NULL, "%s", mapped);
  ck_assert (g_str_has_prefix (mapped, "/dev/loop"));
  ck_assert (module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  ck_assert_msg (module_host_is_alive (host, &error), "%s", error != NULL ? error->message : "");
  fixture_take_offline (host);
  ck_assert (!is_attached ());
  link = dup_link ();
  ck_assert_ptr_null (link);
  ck_assert (!module_host_is_alive (host, &error));
  fixture_take_offline (host);
  fixture_bring_online (host);
  module_host_terminate (host);
  ck_assert (!is_attached ());
}
END_TEST

static GVariant *
poll_standbys (gpointer names, const char *method, GVariant *arguments, GVariant *options, GCancellable *cancellable, GError **error)
{
  return g_variant_parse (G_VARIANT_TYPE_STRING_ARRAY, names, NULL, NULL, NULL);
}

/* 0: no standby reads the disk; 1: one does; 2: none does, but the user has set the timeout. */
START_TEST (silence_is_a_failure_only_if_a_failover_helps)
{
  g_autoptr(ModuleHost) host = open_disk (path, "");
  ClusterResource *resource = module_host_get_resource (host);
  g_autofree char *hasty = g_strdup_printf ("{'Path': <'%s'>, 'CheckTimeoutMs': <@u 100>}", path);
  g_autofree char *usual = g_strdup_printf ("{'Path': <'%s'>}", path), *question = g_strdup_printf ("{'storage': <'%s'>}", path);
  g_autofree char *programs = g_strconcat (fixture.directory, ":/usr/sbin:/usr/bin", NULL);
  g_autoptr(GVariant) input = g_variant_parse (NULL, question, NULL, NULL, NULL), output = NULL;
  gboolean is_reachable = FALSE;

  fixture_bring_online (host);
  module_host_get_table (host)->resource_type_control ("physical-disk", "check-reach", input, &output, NULL);
  ck_assert (g_variant_lookup (output, "reachable", "b", &is_reachable) && is_reachable);
  ck_assert (fixture_run ("printf '#!/bin/sh\\nexec sleep 60\\n' | install /dev/stdin '%s/dd'", fixture.directory));
  resource->environment = g_environ_setenv (resource->environment, "PATH", programs, TRUE);
  resource->ask = poll_standbys;
  resource->ask_data = (gpointer) (_i == 1 ? "['n2']" : "[]");
  module_host_set (host, hasty);
  if (_i != 2) /* the short timeout then counts as the default */
    g_clear_pointer (&resource->stored, g_variant_unref);
  ck_assert_int_eq (module_host_is_alive (host, NULL), _i == 0);
  ck_assert_int_eq (resource->degradations != NULL, _i == 0);
  ck_assert (fixture_run ("rm '%s/dd'", fixture.directory));
  module_host_set (host, usual);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_ptr_null (resource->degradations);
  fixture_take_offline (host);
}
END_TEST

START_TEST (an_image_is_for_one)
{
  g_autoptr(ModuleHost) first = open_disk (path, "");
  g_autoptr(ModuleHost) second = open_disk (path, "");

  fixture_bring_online (first);
  fixture_fail_online (second, CLUSTER_RESOURCE_FAILED, "locked");
  module_host_terminate (second);
  ck_assert (is_attached ());
  ck_assert (module_host_is_alive (first, NULL));
  fixture_take_offline (first);
  fixture_bring_online (second);
  fixture_take_offline (second);
}
END_TEST

START_TEST (what_is_in_use_stays)
{
  g_autoptr(ModuleHost) other = open_disk (path, "");
  g_autoptr(ModuleHost) host = open_disk (path, "");
  g_autofree char *device = NULL;
  g_autoptr(GError) error = NULL;
  int fd;

  fixture_bring_online (host);
  device = dup_link ();
  fd = open (device, O_RDONLY | O_CLOEXEC);
  ck_assert_int_ge (fd, 0);
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, "still in use") != NULL, "%s", error->message);
  ck_assert (!module_host_terminate (host));
  fixture_fail_online (other, CLUSTER_RESOURCE_FAILED, "locked");
  close (fd);
  fixture_take_offline (host);
  ck_assert (!is_attached ());
}
END_TEST

/* A monitor died; the lock went with it, the loop device did not. */
START_TEST (a_left_loop_device_is_taken_over)
{
  g_autoptr(ModuleHost) host = open_disk (path, "");
  g_autoptr(ModuleHost) cleaner = open_disk (path, "");

  ck_assert (fixture_run ("losetup --find '%s'", path));
  fixture_bring_online (host);
  ck_assert (module_host_wait_log (host, "adopting", 0));
  ck_assert (fixture_run ("test $(losetup --associated '%s' | wc -l) = 1", path));
  fixture_take_offline (host);
  ck_assert (fixture_run ("losetup --find '%s'", path));
  module_host_terminate (cleaner);
  ck_assert (!is_attached ());
}
END_TEST

START_TEST (a_lost_device_is_found)
{
  g_autoptr(ModuleHost) host = open_disk (path, "");
  g_autofree char *device = NULL;
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  device = dup_link ();
  ck_assert (fixture_run ("losetup --detach %s", device));
  ck_assert (!module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "disappeared") != NULL, "%s", error->message);
  module_host_terminate (host);
  fixture_bring_online (host);
  fixture_take_offline (host);
}
END_TEST

/* The file system of a group is on the disk of the group. */
START_TEST (a_file_system_is_mounted_by_its_name)
{
  g_autofree char *properties = g_strdup_printf ("{'Device': <'/dev/cluster/test_disk_%d'>, 'MountPoint': <'%s'>}", (int) getpid (), fixture.mount_point);
  g_autoptr(ModuleHost) disk = open_disk (path, "");
  g_autoptr(ModuleHost) file_system = module_host_new ("file-system", "file-system", "data", properties);

  fixture_fail_online (file_system, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "is not available on this node");
  ck_assert (fixture_run ("mkfs.ext4 -q -F '%s'", path));
  fixture_bring_online (disk);
  fixture_bring_online (file_system);
  ck_assert (fixture_is_mounted ());
  ck_assert (module_host_is_alive (disk, NULL));
  fixture_take_offline (file_system);
  fixture_take_offline (disk);
}
END_TEST

START_TEST (a_block_device_comes_and_goes)
{
  g_autoptr(ModuleHost) host = open_disk (fixture.device, ", 'Reservation': <'none'>");
  g_autofree char *link = NULL;

  fixture_bring_online (host);
  link = dup_link ();
  ck_assert_str_eq (link, fixture.device);
  ck_assert (module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  ck_assert (module_host_is_alive (host, NULL));
  fixture_take_offline (host);
}
END_TEST

START_TEST (a_block_device_in_use_is_refused)
{
  g_autoptr(ModuleHost) host = open_disk (fixture.device, ", 'Reservation': <'none'>");

  ck_assert (fixture_run ("mkfs.ext4 -q -F %s && mkdir -p %s && mount %s %s", fixture.device, fixture.mount_point, fixture.device,
                          fixture.mount_point));
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "in use on this node");
  ck_assert (module_host_terminate (host));
  ck_assert_int_eq (umount2 (fixture.mount_point, 0), 0);
  fixture_bring_online (host);
  fixture_take_offline (host);
}
END_TEST

START_TEST (an_image_can_be_arbitrated)
{
  g_autoptr(ModuleHost) first = open_disk (path, "");
  g_autoptr(ModuleHost) second = open_disk (path, "");
  const ClusterResourceTable *table = module_host_get_table (first);
  g_autoptr(GError) error = NULL;

  ck_assert (table->flags & CLUSTER_RESOURCE_FLAG_QUORUM);
  ck_assert_int_eq (table->arbitrate (module_host_get_resource (first), &error), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (table->arbitrate (module_host_get_resource (second), &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, "locked") != NULL, "%s", error->message);
  ck_assert_int_eq (table->release (module_host_get_resource (first), NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (table->arbitrate (module_host_get_resource (second), NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (table->release (module_host_get_resource (second), NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (!is_attached ());
}
END_TEST

START_TEST (a_disk_without_reservations_cannot_be_arbitrated)
{
  g_autoptr(ModuleHost) host = open_disk (fixture.device, ", 'Reservation': <'none'>");
  g_autoptr(GError) error = NULL;

  ck_assert_int_eq (module_host_get_table (host)->arbitrate (module_host_get_resource (host), &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, "quorum disk") != NULL, "%s", error->message);
}
END_TEST

START_TEST (what_cannot_come_online)
{
  const struct
  {
    const char *path;
    const char *more;
    ClusterResourceResult result;
    const char *text;
  } cases[] = {
    { "", "", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "Path is empty" },
    { "sdb", "", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "absolute path" },
    { "/dev/sdb", ", 'Reservation': <'nvme'>", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "nvme" },
    { "/dev/disk/by-id/missing", "", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "missing" },
    { "/dev/null", "", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "not a block device or a regular file" },
    { path, ", 'Reservation': <'scsi'>", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "is a file" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(ModuleHost) host = open_disk (cases[i].path, cases[i].more);

      fixture_fail_online (host, cases[i].result, cases[i].text);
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
  g_autoptr(ModuleHost) host = open_disk (path, "");
  g_autofree char *input = g_strdup_printf ("{'Path': <'%s'>}", path);
  g_autofree char *disks = ask (host, "choices", "{'property': <'Path'>}");
  g_autofree char *is_right = ask (host, "check", input);
  g_autofree char *is_missing = ask (host, "check", "{'Path': <'/dev/disk/by-id/missing'>}");
  g_autofree char *is_valid = ask (host, "validate", "{'Path': <'/dev/disk/by-id/missing'>}");
  g_autofree char *is_invalid = ask (host, "validate", "{'Path': <'sdb'>}");

  ck_assert_msg (strstr (disks, "choices") != NULL && strstr (disks, "loop") == NULL, "%s", disks);
  ck_assert_str_eq (is_right, "{'problems': <@aa{sv} []>}");
  ck_assert_str_eq (is_valid, "{'problems': <@aa{sv} []>}");
  ck_assert_msg (strstr (is_missing, "missing") != NULL, "%s", is_missing);
  ck_assert_msg (strstr (is_invalid, "absolute path") != NULL, "%s", is_invalid);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("physical-disk");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (!fixture_open ())
    {
      fixture_close ();
      printf ("needs root and a loop device, to stand for a disk\n");
      return 77;
    }
  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, an_image_comes_and_goes);
  tcase_add_loop_test (tests, silence_is_a_failure_only_if_a_failover_helps, 0, 3);
  tcase_add_test (tests, an_image_is_for_one);
  tcase_add_test (tests, what_is_in_use_stays);
  tcase_add_test (tests, a_left_loop_device_is_taken_over);
  tcase_add_test (tests, a_lost_device_is_found);
  tcase_add_test (tests, a_file_system_is_mounted_by_its_name);
  tcase_add_test (tests, a_block_device_comes_and_goes);
  tcase_add_test (tests, a_block_device_in_use_is_refused);
  tcase_add_test (tests, an_image_can_be_arbitrated);
  tcase_add_test (tests, a_disk_without_reservations_cannot_be_arbitrated);
  tcase_add_test (tests, what_cannot_come_online);
  tcase_add_test (tests, wizards_are_answered);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  fixture_close ();
  return n_failed == 0 ? 0 : 1;
}
