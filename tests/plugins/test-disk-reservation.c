/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include "cluster-resource-private.h"
#include "mount-fixture.h"

/* A loop device for reading, and for reservations a simulated disk in the place of sg_persist(8): simulated-disk.py. */

#define PROGRAM "/usr/bin/sg_persist"
#define RESOURCE_ID "0123456789abcdef"

static char *state;

static ModuleHost *
open_disk (const char *node,
           const char *reservation)
{
  g_autofree char *properties = g_strdup_printf ("{'Path': <'%s'>, 'Reservation': <'%s'>}", fixture.device, reservation);
  g_autofree char *name = g_strdup_printf ("test-disk-%s", node);
  ModuleHost *host = module_host_new ("physical-disk", "physical-disk", name, properties);
  ClusterResource *resource = module_host_get_resource (host);

  /* The same resource on another node */
  g_free (resource->id);
  resource->id = g_strdup (RESOURCE_ID);
  g_free (resource->node_name);
  resource->node_name = g_strdup (node);
  return host;
}

static char *
read_state (const char *name)
{
  g_autofree char *path = g_build_filename (state, name, NULL);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? g_strstrip (text) : g_strdup ("");
}

static void
write_state (const char *name,
             const char *text)
{
  g_autofree char *path = g_build_filename (state, name, NULL);

  ck_assert (g_file_set_contents (path, text, -1, NULL));
}

static guint
count_keys (void)
{
  g_autofree char *keys = read_state ("keys");
  g_auto(GStrv) words = g_strsplit (keys, "\n", -1);

  return *keys == '\0' ? 0 : g_strv_length (words);
}

static void
setup (void)
{
  write_state ("keys", "");
  write_state ("holder", "");
  write_state ("answers", "");
}

START_TEST (it_is_reserved_and_released)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "auto");
  g_autofree char *keys = NULL;
  g_autofree char *holder = NULL;
  g_autofree char *after = NULL;

  fixture_bring_online (host);
  keys = read_state ("keys");
  holder = read_state ("holder");
  ck_assert_uint_eq (strlen (holder), 16);
  ck_assert_str_eq (keys, holder);
  ck_assert (module_host_is_alive (host, NULL));
  fixture_take_offline (host);
  after = read_state ("holder");
  ck_assert_str_eq (after, "");
  ck_assert_uint_eq (count_keys (), 0);
  fixture_bring_online (host);
  module_host_terminate (host);
  ck_assert_uint_eq (count_keys (), 0);
}
END_TEST

START_TEST (an_old_owner_is_pushed_out)
{
  g_autoptr(ModuleHost) first = open_disk ("node1", "scsi");
  g_autoptr(ModuleHost) second = open_disk ("node2", "scsi");
  g_autofree char *before = NULL;
  g_autofree char *after = NULL;
  g_autoptr(GError) error = NULL;

  fixture_bring_online (first);
  before = read_state ("holder");
  fixture_bring_online (second);
  after = read_state ("holder");
  ck_assert_str_ne (before, after);
  /* The same resource, another node */
  ck_assert (strncmp (before, after, 8) == 0);
  ck_assert_uint_eq (count_keys (), 1);
  ck_assert (!module_host_is_alive (first, &error));
  ck_assert_msg (strstr (error->message, "was taken over by the node") != NULL, "%s", error->message);
  /* It finds nothing of its own, and leaves the other alone. */
  module_host_terminate (first);
  ck_assert (module_host_is_alive (second, NULL));
  fixture_take_offline (second);
}
END_TEST

START_TEST (old_registrations_are_removed)
{
  g_autoptr(ModuleHost) first = open_disk ("node1", "scsi");
  g_autoptr(ModuleHost) second = open_disk ("node2", "scsi");

  fixture_bring_online (first);
  write_state ("holder", "");
  fixture_bring_online (second);
  ck_assert_uint_eq (count_keys (), 1);
}
END_TEST

START_TEST (a_key_on_two_paths_is_preempted_once)
{
  g_autoptr(ModuleHost) first = open_disk ("node1", "scsi");
  g_autoptr(ModuleHost) second = open_disk ("node2", "scsi");
  g_autofree char *key = NULL;
  g_autofree char *twice = NULL;

  fixture_bring_online (first);
  key = read_state ("holder");
  twice = g_strconcat (key, "\n", key, NULL);
  write_state ("keys", twice);
  write_state ("holder", "");
  fixture_bring_online (second);
  ck_assert_uint_eq (count_keys (), 1);
}
END_TEST

/* Replaces sysfs and mpathpersist for this test, which runs in a process of its own. In @script, $dev is the directory of the loop device. */
static void
mock_sysfs (const char *script)
{
  ck_assert_int_eq (unshare (CLONE_NEWNS), 0);
  ck_assert (fixture_run ("mount -t tmpfs none /usr/local/sbin && ln -s %s /usr/local/sbin/mpathpersist", PROGRAM));
  ck_assert (fixture_run ("mount -t tmpfs none /sys/class/block && cd /sys/class/block && dev=$(basename %s) && mkdir -p $dev && echo 1 >$dev/size && "
                          "map () { mkdir -p $1/dm && echo $2 >$1/dm/uuid; } && on () { mkdir -p $1/slaves/$2 $2/holders/$1; } && %s",
                          fixture.device, script));
}

static void
assert_last_command (const char *expected)
{
  g_autofree char *last = read_state ("last");

  ck_assert_str_eq (last, expected);
}

START_TEST (the_only_partition_is_reserved_through_its_multipath_disk)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");

  mock_sysfs ("map $dev part1-mpath-36 && map dm-900 mpath-36 && on $dev dm-900");
  fixture_bring_online (host);
  ck_assert_uint_eq (count_keys (), 1);
  assert_last_command ("mpathpersist /dev/dm-900");
  fixture_take_offline (host);
  ck_assert_uint_eq (count_keys (), 0);
}
END_TEST

START_TEST (a_part_of_a_shared_multipath_disk_is_refused)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "auto");

  mock_sysfs (_i == 0 ? "map $dev part1-mpath-36 && map dm-900 mpath-36 && on $dev dm-900 && on dm-901 dm-900"
                      : "map $dev LVM-abc && map dm-900 mpath-36 && on $dev dm-900");
  fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "only a whole disk");
  ck_assert_uint_eq (count_keys (), 0);
}
END_TEST

START_TEST (a_partition_does_not_reserve_its_siblings)
{
  g_autoptr(ModuleHost) relaxed = open_disk ("node1", "auto");
  g_autoptr(ModuleHost) strict = open_disk ("node1", "scsi");

  mock_sysfs ("mkdir -p mock/sibling && mv $dev mock && ln -s mock/$dev . && touch mock/sibling/partition $dev/partition");
  fixture_fail_online (strict, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "only a whole disk");
  fixture_bring_online (relaxed);
  assert_last_command ("sg_persist /dev/mock");
  ck_assert (module_host_wait_log (relaxed, "only fencing protects it", 0));
  ck_assert_ptr_nonnull (module_host_get_resource (relaxed)->degradations);
  ck_assert_uint_eq (count_keys (), 0);
}
END_TEST

START_TEST (partition_maps_do_not_count_as_users)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");
  int fd = open (fixture.device, O_RDONLY | O_EXCL | O_CLOEXEC);

  ck_assert_int_ge (fd, 0);
  mock_sysfs ("map $dev mpath-36 && map dm-901 part1-mpath-36 && on dm-901 $dev");
  fixture_bring_online (host);
  fixture_take_offline (host);
  ck_assert (fixture_run ("echo LVM-abc >/sys/class/block/dm-901/dm/uuid"));
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "in use");
  close (fd);
}
END_TEST

START_TEST (mpathpersist_has_exit_codes_of_its_own)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "auto");

  mock_sysfs ("map $dev mpath-36");
  write_state ("answers", "9 15 2 8");
  fixture_bring_online (host);
  ck_assert_uint_eq (count_keys (), 1);
  fixture_take_offline (host);
  write_state ("answers", "0 0 0 1 1");
  fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "reservation_key file");
  write_state ("answers", "0 0 0 0 11");
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "reserved by another node");
  ck_assert (fixture_run ("mkdir -p /sys/class/block/$(basename %s)/slaves/nvme0n1", fixture.device));
  fixture_bring_online (host);
  ck_assert_uint_eq (count_keys (), 0);
}
END_TEST

START_TEST (aptpl_is_used_if_the_disk_accepts_it)
{
  const char *answers[] = { "", "0 0 0 5", "0 0 0 2 2 2 2 2" };
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");
  g_autofree char *aptpl = NULL;

  write_state ("answers", answers[_i]);
  fixture_bring_online (host);
  aptpl = read_state ("aptpl");
  ck_assert_str_eq (aptpl, _i == 0 ? "yes" : "no");
  ck_assert_int_eq (module_host_wait_log (host, "did not accept APTPL", 0), _i != 0);
  fixture_take_offline (host);
}
END_TEST

START_TEST (strangers_are_left_alone)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");

  write_state ("keys", "abcdef");
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "0xabcdef");
  write_state ("holder", "abcdef");
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "0xabcdef");
  ck_assert_uint_eq (count_keys (), 1);
  write_state ("holder", "");
  write_state ("keys", "");
  fixture_bring_online (host);
}
END_TEST

START_TEST (a_cleared_reservation_is_found)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");
  g_autoptr(GError) error = NULL;

  fixture_bring_online (host);
  write_state ("holder", "");
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "was lost") != NULL, "%s", error->message);
}
END_TEST

START_TEST (a_unit_attention_is_no_failure)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");

  write_state ("answers", "6\n6\n0\n6\n26\n0\n");
  fixture_bring_online (host);
  write_state ("answers", "29 2 2 2 11 27");
  ck_assert (module_host_is_alive (host, NULL));
}
END_TEST

START_TEST (a_disk_that_cannot)
{
  g_autoptr(ModuleHost) relaxed = open_disk ("node1", "auto");
  g_autoptr(ModuleHost) strict = open_disk ("node1", "scsi");

  write_state ("answers", "9");
  fixture_bring_online (relaxed);
  ck_assert_uint_eq (count_keys (), 0);
  write_state ("answers", "9");
  ck_assert (module_host_is_alive (relaxed, NULL));
  write_state ("answers", "9");
  fixture_take_offline (relaxed);
  write_state ("answers", "9");
  fixture_fail_online (strict, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "does not support");
  /* A disk that is in trouble is not taken for one that cannot. */
  write_state ("answers", "3");
  fixture_fail_online (relaxed, CLUSTER_RESOURCE_FAILED, "exit code 3");
}
END_TEST

START_TEST (a_quorum_disk_is_defended)
{
  g_autoptr(ModuleHost) first = open_disk ("node1", "scsi");
  g_autoptr(ModuleHost) second = open_disk ("node2", "scsi");
  const ClusterResourceTable *table = module_host_get_table (first);
  g_autofree char *before = NULL;
  g_autofree char *after = NULL;
  g_autoptr(GError) error = NULL;

  ck_assert_int_eq (table->arbitrate (module_host_get_resource (first), NULL), CLUSTER_RESOURCE_DONE);
  before = read_state ("holder");
  ck_assert_int_eq (table->arbitrate (module_host_get_resource (second), &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, "renewing its reservation") != NULL, "%s", error->message);
  after = read_state ("holder");
  ck_assert_str_eq (before, after);
  ck_assert_uint_eq (count_keys (), 1);
  ck_assert_int_eq (table->release (module_host_get_resource (first), NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_uint_eq (count_keys (), 0);
}
END_TEST

START_TEST (a_quorum_disk_whose_node_died_is_taken)
{
  g_autoptr(ModuleHost) dead = open_disk ("node1", "scsi");
  g_autoptr(ModuleHost) second = open_disk ("node2", "scsi");
  const ClusterResourceTable *table = module_host_get_table (dead);
  g_autofree char *before = NULL;
  g_autofree char *after = NULL;

  /* Online without a defense: nobody answers the challenge. */
  fixture_bring_online (dead);
  before = read_state ("holder");
  ck_assert_int_eq (table->arbitrate (module_host_get_resource (second), NULL), CLUSTER_RESOURCE_DONE);
  after = read_state ("holder");
  ck_assert_str_ne (before, after);
  ck_assert_uint_eq (count_keys (), 1);
  ck_assert_int_eq (table->release (module_host_get_resource (second), NULL), CLUSTER_RESOURCE_DONE);
}
END_TEST

START_TEST (a_lost_quorum_disk_is_told)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");
  const ClusterResourceTable *table = module_host_get_table (host);
  g_autofree char *message = NULL;

  fixture_bring_online (host);
  ck_assert_int_eq (table->arbitrate (module_host_get_resource (host), NULL), CLUSTER_RESOURCE_DONE);
  write_state ("keys", "abcdef");
  write_state ("holder", "abcdef");
  ck_assert (module_host_wait_failure (host, 10000, &message));
  ck_assert_msg (strstr (message, "was taken") != NULL, "%s", message);
  ck_assert_int_eq (table->release (module_host_get_resource (host), NULL), CLUSTER_RESOURCE_DONE);
}
END_TEST

/* Every command line that the simulated disk was given: the real program must understand it, though the loop device then refuses. */
START_TEST (the_real_program_takes_the_same_words)
{
  g_autofree char *log = read_state ("log");
  g_auto(GStrv) lines = g_strsplit (log, "\n", -1);
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; lines[i] != NULL && *lines[i] != '\0'; i++)
    {
      if (!g_hash_table_add (seen, lines[i]))
        continue;
      ck_assert_msg (fixture_run ("%s/real %s %s >/dev/null 2>&1; code=$?; test $code = 72 || test $code = 75", fixture.directory, lines[i],
                                  fixture.device), "%s", lines[i]);
    }
  ck_assert_uint_ge (g_hash_table_size (seen), 10);
}
END_TEST

/* Puts the simulated disk in the place of the program, for this test's namespace alone. */
static gboolean
prepare_program (void)
{
  g_autofree char *source = g_build_filename (g_getenv ("CLUSTER_SOURCE_DIR"), "tests", "plugins", "simulated-disk.py", NULL);
  g_autofree char *stand_in = g_build_filename (fixture.directory, "sg_persist", NULL);

  state = g_build_filename (fixture.directory, "state", NULL);
  return g_mkdir (state, 0755) == 0 && fixture_run ("cp %s %s/real", PROGRAM, fixture.directory)
         && fixture_run ("sed 's|@STATE@|%s|' %s >%s && chmod 755 %s", state, source, stand_in, stand_in)
         && mount (stand_in, PROGRAM, NULL, MS_BIND, NULL) == 0;
}

START_TEST (it_stays_reserved_while_it_is_in_use)
{
  g_autoptr(ModuleHost) host = open_disk ("node1", "scsi");
  int fd;

  fixture_bring_online (host);
  fd = open (fixture.device, O_RDONLY | O_EXCL | O_CLOEXEC);
  ck_assert_int_ge (fd, 0);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_FAILED);
  ck_assert (!module_host_terminate (host));
  ck_assert_uint_eq (count_keys (), 1);
  close (fd);
  ck_assert (module_host_terminate (host));
  ck_assert_uint_eq (count_keys (), 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("disk-reservation");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (!fixture_open () || !g_file_test (PROGRAM, G_FILE_TEST_IS_EXECUTABLE) || !prepare_program ())
    {
      fixture_close ();
      printf ("needs root, a loop device and %s (sg3-utils)\n", PROGRAM);
      return 77;
    }
  tcase_add_checked_fixture (tests, setup, NULL);
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, it_is_reserved_and_released);
  tcase_add_test (tests, an_old_owner_is_pushed_out);
  tcase_add_test (tests, old_registrations_are_removed);
  tcase_add_test (tests, a_key_on_two_paths_is_preempted_once);
  tcase_add_test (tests, the_only_partition_is_reserved_through_its_multipath_disk);
  tcase_add_loop_test (tests, a_part_of_a_shared_multipath_disk_is_refused, 0, 2);
  tcase_add_test (tests, a_partition_does_not_reserve_its_siblings);
  tcase_add_test (tests, partition_maps_do_not_count_as_users);
  tcase_add_test (tests, mpathpersist_has_exit_codes_of_its_own);
  tcase_add_loop_test (tests, aptpl_is_used_if_the_disk_accepts_it, 0, 3);
  tcase_add_test (tests, strangers_are_left_alone);
  tcase_add_test (tests, a_cleared_reservation_is_found);
  tcase_add_test (tests, a_unit_attention_is_no_failure);
  tcase_add_test (tests, a_disk_that_cannot);
  tcase_add_test (tests, a_quorum_disk_is_defended);
  tcase_add_test (tests, a_quorum_disk_whose_node_died_is_taken);
  tcase_add_test (tests, a_lost_quorum_disk_is_told);
  tcase_add_test (tests, the_real_program_takes_the_same_words);
  tcase_add_test (tests, it_stays_reserved_while_it_is_in_use);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  g_rmdir ("/dev/cluster");
  fixture_close ();
  return n_failed == 0 ? 0 : 1;
}
