/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "vm-identity.h"
#include "vm-likeness.h"

/*
 * Whether two nodes take one file for the same disk. Each node is a directory with a simulated /sys and /proc, which
 * says what storage lies below the file. In the scripts, "top" makes a device the one that holds the file.
 */

#define PRELUDE                                                                                                        \
  "mkdir -p $1/sys/dev/block $1/sys/devices $1/proc/self $1/proc/fs/nfsfs $1/proc/sys/kernel/random; cd $1; "          \
  "echo $1 >proc/sys/kernel/random/boot_id; number=$2 directory=$3; cd sys/devices; "                                  \
  "put () { mkdir -p $(dirname $1); echo \"$2\" >$1; }; "                                                              \
  "disk () { put $1/dev $1; put $1/device/wwid \"$2\"; }; "                                                            \
  "map () { put $1/dev $1; put $1/dm/uuid $2; mkdir $1/slaves; for d in $3; do ln -s ../../$d $1/slaves; done; }; "    \
  "part () { put $1/p$2/dev $1p$2; put $1/p$2/partition $2; }; "                                                       \
  "top () { ln -s ../../devices/$1 ../dev/block/$number; }; "                                                          \
  "mounted () { echo \"1 1 $number / $directory$3 rw - $1 $2 rw\" >../../proc/self/mountinfo; }; "                     \
  "as_root () { echo \"1 1 $number / / rw - $1 root rw\" >>../../proc/self/mountinfo; }; "                             \
  "fstab () { put ../../etc/fstab \"$2LABEL=a $directory auto $1 0 0\"; }; "                                           \
  "volume () { echo \"v4 $1  801 $number $2 no\" >../../proc/fs/nfsfs/volumes; }; "

static const struct
{
  const char *first, *second;
  gboolean is_same;
} layouts[] = {
  { "disk sda naa.61; top sda", "disk sdc naa.61; top sdc", TRUE },
  { "disk sda naa.61; top sda", "disk sda naa.62; top sda", FALSE },
  { "disk sda ''; top sda", "disk sda ''; top sda", FALSE },
  { "disk sda 't10.ATA QEMU HARDDISK QM00001'; top sda", "disk sda 't10.ATA QEMU HARDDISK QM00001'; top sda", FALSE },
  { "disk sda naa.61; disk sdb naa.61; map m mpath-361 'sda sdb'; top m", "disk sdx naa.61; top sdx", TRUE },
  { "map m mpath-361 ''; top m", "disk sdx naa.61; top sdx", TRUE },
  { "disk a naa.61; map m mpath-361 a; map p part1-mpath-361 m; top p", "disk b naa.61; part b 1; top b/p1", TRUE },
  { "disk a naa.61; part a 2; top a/p2", "disk b naa.61; part b 1; top b/p1", FALSE },
  { "disk a naa.61; map v LVM-x a; top v", "disk b naa.61; map m mpath-361 b; map w LVM-x m; top w", TRUE },
  { "disk a naa.61; map v LVM-x a; top v", "disk a naa.61; map v LVM-y a; top v", FALSE },
  { "disk a naa.61; map v LVM-x a; top v", "disk a naa.62; map v LVM-x a; top v", FALSE }, /* cloned nodes */
  { "disk a ''; map v LVM-x a; top v", "disk b ''; map v LVM-x b; top v", TRUE },
  { "disk a naa.61; map c CRYPT-one a; top c", "disk a naa.61; map c CRYPT-two a; top c", TRUE },
  { "mounted nfs4 filer:/guests/one /one", "mounted nfs 192.0.2.1:/guests ''", TRUE },
  { "mounted nfs4 filer:/guests ''", "mounted nfs4 filer:/others ''", FALSE },
  { "mounted nfs4 filer:/ ''; volume c0000201 1:2", "mounted nfs filer:/export ''; volume c0000201 1:2", TRUE },
  { "mounted nfs4 one:/a ''; volume c0000201 1:0", "mounted nfs4 two:/b ''; volume c0000202 1:0", FALSE },
  { "mounted fuse.glusterfs n1:guests ''", "mounted fuse.glusterfs n2:/guests ''", TRUE },
  { "mounted cifs //filer/guests ''", "mounted cifs //192.0.2.1/guests ''", TRUE },
  { "mounted btrfs /dev/sda ''", "mounted btrfs /dev/sda ''", FALSE },
};

static char *directory;

static void
run (const char *const *argv)
{
  int status;

  ck_assert (g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL));
  ck_assert_int_eq (status, 0);
}

static void
setup (void)
{
  g_autofree char *made = g_dir_make_tmp ("cluster-identity-XXXXXX", NULL);

  directory = realpath (made, NULL);
  ck_assert_int_eq (chdir (directory), 0);
  run ((const char *const[]){ "sh", "-ec", "mkdir one; touch one/disk other; ln -s one link; ln one/disk hard", NULL });
}

static void
teardown (void)
{
  run ((const char *const[]){ "rm", "-r", directory, NULL });
  g_free (directory);
}

static char **
identify_on (const char *node, const char *layout)
{
  g_autofree char *script = g_strconcat (PRELUDE, layout, NULL), *number = NULL;
  GStatBuf info;

  ck_assert_int_eq (g_stat ("one/disk", &info), 0);
  number = g_strdup_printf ("%u:%u", major (info.st_dev), minor (info.st_dev));
  run ((const char *const[]){ "sh", "-ec", script, "sh", node, number, directory, NULL });
  g_setenv ("CLUSTER_GUEST_ROOT", node, TRUE);
  return vm_identity_of_path ("one/disk");
}

/* Consumes both. */
static gboolean
overlap (char **first, char **second)
{
  g_auto (GStrv) one = first, two = second;

  return vm_identity_overlaps ((const char *const *) one, (const char *const *) two);
}

START_TEST (storage_is_recognized_on_another_node)
{
  char **first = identify_on ("n1", layouts[_i].first), **second = identify_on ("n2", layouts[_i].second);

  ck_assert_int_eq (overlap (first, second), layouts[_i].is_same);
}
END_TEST

static char **
locate_on (const char *node, const char *layout)
{
  g_strfreev (identify_on (node, layout));
  return vm_identity_of_place ("one/disk");
}

START_TEST (a_restored_file_keeps_its_place)
{
  char **first = locate_on ("n1", layouts[_i].first);

  ck_assert_int_eq (g_rename ("other", "one/disk"), 0);
  ck_assert_int_eq (overlap (first, locate_on ("n2", layouts[_i].second)), layouts[_i].is_same);
}
END_TEST

START_TEST (a_grown_drbd_device_keeps_its_place)
{
  char **first = locate_on ("n1", "disk drbd1 ''; put drbd1/size 100; top drbd1");

  ck_assert (!overlap (g_strdupv (first), locate_on ("n2", "disk drbd2 ''; put drbd2/size 100; top drbd2")));
  ck_assert (overlap (first, locate_on ("n3", "disk drbd1 ''; put drbd1/size 200; top drbd1")));
}
END_TEST

/* clang-format off */
static const struct
{
  const char *first, *second; /* NULL for the same layout */
  VmLikeness predicted, at_start, at_migration;
} pairs[] = {
#define SAME VM_LIKENESS_SAME
#define UNKNOWN VM_LIKENESS_UNKNOWN
#define UNSEEN VM_LIKENESS_UNSEEN
#define OTHER VM_LIKENESS_DIFFERENT
  { "disk a naa.61; top a", NULL, SAME, SAME, SAME },
  { "disk a naa.61; top a", "disk a naa.62; top a", UNSEEN, OTHER, OTHER },
  { "disk a naa.61; top a", "disk a ''; top a", UNSEEN, UNKNOWN, UNKNOWN },
  { "disk a ''; top a", NULL, UNKNOWN, UNKNOWN, UNKNOWN },
  { "disk zd16 ''; top zd16", NULL, UNKNOWN, UNKNOWN, OTHER },
  { "disk a ''; map v LVM-x a; top v", "disk a ''; map v LVM-y a; top v", UNSEEN, OTHER, OTHER },
  { "disk a ''; map v LVM-x a; top v", NULL, SAME, SAME, SAME },
  { "disk a ''; map v LVM-x a; top v; as_root ext4", NULL, OTHER, OTHER, OTHER }, /* cloned nodes */
  { "mounted xfs a ''; fstab defaults", NULL, OTHER, OTHER, OTHER },
  { "mounted xfs a ''; fstab defaults '#'", NULL, UNKNOWN, UNKNOWN, UNKNOWN },
  { "mounted xfs a ''; fstab rw,noauto", NULL, UNKNOWN, UNKNOWN, UNKNOWN },
  { "mounted ocfs2 a ''; fstab defaults", NULL, UNKNOWN, UNKNOWN, UNKNOWN },
  { "mounted nfs4 filer:/a ''; as_root ext4; fstab defaults", NULL, SAME, SAME, SAME },
  { "mounted nfs4 filer:/a ''", "as_root ext4", SAME, OTHER, OTHER }, /* the export is not mounted */
  { "mounted virtiofs one ''", "mounted virtiofs two ''", SAME, UNKNOWN, UNKNOWN },
  { "disk a naa.61; map drbd1 '' a; put drbd1/size 9; top drbd1",
    "disk a naa.62; map drbd2 '' a; put drbd2/size 9; top drbd2", SAME, UNKNOWN, UNKNOWN },
};
/* clang-format on */

static char **
describe_on (const char *node, const char *layout)
{
  g_strfreev (identify_on (node, layout));
  return vm_likeness_describe ("link/disk");
}

START_TEST (disks_differ_only_on_evidence)
{
  g_auto (GStrv) one = describe_on ("n1", pairs[_i].first);
  g_auto (GStrv) two = describe_on ("n2", pairs[_i].second != NULL ? pairs[_i].second : pairs[_i].first);
  const char *const *first = (const char *const *) one, *const *second = (const char *const *) two;

  ck_assert_int_eq (vm_likeness_predict (first, "n2"), pairs[_i].predicted);
  ck_assert_int_eq (vm_likeness_compare (first, second, FALSE), pairs[_i].at_start);
  ck_assert_int_eq (vm_likeness_compare (second, first, TRUE), pairs[_i].at_migration);
}
END_TEST

START_TEST (a_node_that_has_had_the_disk_need_not_see_it)
{
  g_auto (GStrv) lun = describe_on ("n1", "disk a naa.61; top a"), other = describe_on ("n4", "disk a naa.62; top a");
  g_auto (GStrv) on_n2 = vm_likeness_inherit ((const char **) lun, (const char **) lun, "n1");
  g_auto (GStrv) on_n3 = vm_likeness_inherit ((const char **) lun, (const char **) on_n2, "n2");
  g_auto (GStrv) replaced = vm_likeness_inherit ((const char **) other, (const char **) on_n3, "n3");

  g_strfreev (identify_on ("diskless", ""));
  ck_assert_int_eq (vm_likeness_predict ((const char **) on_n3, "n1"), SAME);
  ck_assert_int_eq (vm_likeness_predict ((const char **) on_n3, "n2"), SAME);
  ck_assert_int_eq (vm_likeness_predict ((const char **) on_n3, "n4"), UNSEEN);
  ck_assert_int_eq (vm_likeness_predict ((const char **) replaced, "n1"), UNSEEN);
}
END_TEST

/* A directory of the volume is bound over the images, which had a file system of their own. */
#define BOUND_DRBD                                                                                                     \
  "map drbd7 '' v; put drbd7/size 9; top drbd7; fstab defaults; "                                                      \
  "printf '1 1 %s rw - ext4 a rw\\n' '999:1 / /' \"999:2 / $directory\" \"$number / /run/volume\" "                    \
  "\"$number /images $directory\" >../../proc/self/mountinfo"

START_TEST (an_image_on_drbd_is_the_same_disk_on_each_primary)
{
  g_auto (GStrv) one = describe_on ("n1", "disk a naa.61; map v LVM-x a; " BOUND_DRBD);
  g_auto (GStrv) two = describe_on ("n2", "disk a naa.62; map v LVM-y a; " BOUND_DRBD);
  g_auto (GStrv) unmounted = describe_on ("n3", "disk a naa.63; top a; as_root ext4");

  ck_assert_int_eq (vm_likeness_predict ((const char **) one, "n3"), SAME);
  ck_assert_int_eq (vm_likeness_compare ((const char **) one, (const char **) two, FALSE), SAME);
  ck_assert_int_eq (vm_likeness_compare ((const char **) one, (const char **) unmounted, FALSE), OTHER);
}
END_TEST

START_TEST (a_lun_contains_its_volumes_and_files)
{
  const char *layout = "disk session3/target1:0:0/1:0:0:7/block/a naa.61; "
                       "put ../class/iscsi_session/session3/targetname iqn.x; "
                       "map v LVM-x session3/target1:0:0/1:0:0:7/block/a; top v";

  ck_assert (overlap (identify_on ("n1", layout), vm_identity_of_network_disk ("iscsi", "filer", NULL, "iqn.x/7")));
  ck_assert (!overlap (identify_on ("n2", layout), vm_identity_of_network_disk ("iscsi", "filer", NULL, "iqn.x/70")));
}
END_TEST

START_TEST (links_lead_to_the_same_file)
{
  ck_assert (overlap (vm_identity_of_path ("one/disk"), vm_identity_of_path ("link/../one//disk")));
  ck_assert (overlap (vm_identity_of_path ("one/disk"), vm_identity_of_path ("hard")));
  ck_assert (!overlap (vm_identity_of_path ("one/disk"), vm_identity_of_path ("other")));
  ck_assert_ptr_null (vm_identity_of_path ("missing"));
}
END_TEST

START_TEST (network_disks_have_several_spellings)
{
  ck_assert (overlap (vm_identity_of_network_disk ("rbd", "mon1", NULL, "image"),
                      vm_identity_of_network_disk ("rbd", "mon2", "6789", "rbd/image")));
  ck_assert (overlap (vm_identity_of_network_disk ("iscsi", "a", NULL, "iqn.x"),
                      vm_identity_of_network_disk ("iscsi", "b", NULL, "iqn.x/0")));
  ck_assert (overlap (vm_identity_of_network_disk ("nbd", "localhost", NULL, "disk"),
                      vm_identity_of_network_disk ("nbd", "127.0.0.1", "10809", "disk")));
  ck_assert (!overlap (vm_identity_of_network_disk ("nbd", "192.0.2.1", NULL, "disk"),
                       vm_identity_of_network_disk ("nbd", "192.0.2.2", NULL, "disk")));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("guest-identity");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_loop_test (tests, storage_is_recognized_on_another_node, 0, G_N_ELEMENTS (layouts));
  tcase_add_loop_test (tests, a_restored_file_keeps_its_place, 0, G_N_ELEMENTS (layouts));
  tcase_add_test (tests, a_grown_drbd_device_keeps_its_place);
  tcase_add_loop_test (tests, disks_differ_only_on_evidence, 0, G_N_ELEMENTS (pairs));
  tcase_add_test (tests, a_node_that_has_had_the_disk_need_not_see_it);
  tcase_add_test (tests, an_image_on_drbd_is_the_same_disk_on_each_primary);
  tcase_add_test (tests, a_lun_contains_its_volumes_and_files);
  tcase_add_test (tests, links_lead_to_the_same_file);
  tcase_add_test (tests, network_disks_have_several_spellings);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
