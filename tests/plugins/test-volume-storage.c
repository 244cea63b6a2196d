/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-fixture.h"

static char *
map (const char *path)
{
  int fd = open (path, O_RDWR);
  char *bytes = mmap (NULL, 4, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);

  close (fd);
  return bytes;
}

START_TEST (everything_arrives)
{
  const char *pack =
    "tar -C /mnt -cS --sort=name --acls --xattrs --xattrs-include='*' --pax-option=delete=atime,delete=ctime,exthdr.name=x --exclude=sparse a 'b [*] %é' | sort";

  SH (
    "set -e; cd /mnt; mkdir a/in 'b [*] %%é'; ln -s b* link; ln a/file link/hard; cd a; truncate -s 48M sparse; mkfifo pipe;"
    "touch -- \"$(printf -- '-x\\n\\377')\"; ln -s /nowhere dangling; chown 123:456 . file; chmod 2750 . file; setfacl -m u:77:r file;"
    "setfacl -dm g:78:rx .; /usr/bin/python3 -c 'import os; [os.setxattr(p, n + \".x\", b\"1\") for p in (\".\", \"file\") for n in (\"user\", \"security\")]'");
  SH ("%s >/run/before", pack);
  memcpy (directories, CLUSTER_ARGV ("/mnt/a/in", "/mnt//a/", "/mnt/link", "/mnt/new/one"), sizeof directories);
  PASSES (IMPORT (FALSE));
  take_over ();
  SH ("%s | cmp - /run/before", pack);
  SH (
    "cd /mnt; [ \"$(stat -c '%%s %%b' a/sparse)\" = '50331648 0' ] && mountpoint -q a && mountpoint -q link/ && mountpoint -q new/one");
  PASSES (volume_files_unmount (&site, FALSE, &error));
  SH ("cd /mnt; grep -qx old a.before-cluster/file && [ ! -e a/file -a -d a/in -a -s a/README.cluster-volume ]");
  ck_assert (g_variant_lookup (state, "secret", "s", NULL));
}
END_TEST

START_TEST (the_last_pass_misses_no_change)
{
  char *bytes = map ("/mnt/a/file");

  SH ("cd /mnt/a; mkdir x y; for f in same edited gone kind x/f y/f; do echo $f >$f; touch -d @1 $f; done");
  bytes[0] = 'b';
  /* Younger files are always copied again. */
  g_usleep (2 * G_TIME_SPAN_SECOND);
  PASSES (IMPORT (FALSE));
  SH ("debugfs -R 'stat incoming/%%2Fmnt%%2Fa/same' %s 2>&1 | grep crtime >/run/before", site.device);
  bytes[1] = 'a';
  FAILS (IMPORT (TRUE), "'/mnt/a/file' is still open for writing");
  munmap (bytes, 4);
  SH ("cd /mnt/a; echo EDITED >edited; touch -d @1 edited; rm gone kind; mkdir kind; mv x z; mv y x; mv z y");
  take_over ();
  SH ("diff -r /mnt/a /mnt/a.before-cluster && grep -qx bad /mnt/a/file");
  SH ("debugfs -R 'stat data/%%2Fmnt%%2Fa/same' %s 2>&1 | grep crtime | cmp - /run/before", site.device);
}
END_TEST

START_TEST (a_refused_import_changes_nothing)
{
  GPid user = start ("exec setsid sh -c 'exec 3</mnt/a/file; echo; exec sleep 60'");

  FAILS (IMPORT (TRUE), "still in use by");
  ck_assert_int_eq (waitpid (user, NULL, WNOHANG), 0);
  kill (user, SIGKILL);
  assert_killed (user);
  user = start ("exec setsid /usr/bin/python3 -uc 'import socket, time; s = socket.socket(socket.AF_UNIX);"
                " s.bind(\"/mnt/a/milter\"); print(); time.sleep(60)'");
  FAILS (IMPORT (TRUE), "still in use by python3");
  kill (user, SIGKILL);
  assert_killed (user);
  SH ("mkdir /mnt/a/in && mount -t tmpfs none /mnt/a/in && fallocate -l 40M /mnt/a/in/large");
  FAILS (IMPORT (FALSE), "would hide");
  directories[0] = "/mnt/a/in";
  FAILS (IMPORT (FALSE), "choose a larger size");
  SH ("rm /mnt/a/in/large");
  SH ("printf '#!/bin/sh\\n/usr/bin/rsync \"$@\" && touch /mnt/a/in/late' | install /dev/stdin /run/rsync"
      " && mount -t tmpfs none /usr/local/sbin && mv /run/rsync /usr/local/sbin");
  FAILS (IMPORT (TRUE), "files changed during the last pass");
  SH ("umount /usr/local/sbin");
  SH ("debugfs -w -R 'ssv inodes_per_group 0' %s 2>/dev/null", site.device);
  FAILS (IMPORT (FALSE), "damaged file system");
  SH ("mkfs.ext4 -qF -L other %s >/dev/null", site.device);
  FAILS (IMPORT (FALSE), "does not belong");
  SH ("grep -qx old /mnt/a/file && [ $(e2label %s) = other ]", site.device);
}
END_TEST

START_TEST (an_import_is_repeatable_until_the_first_use)
{
  PASSES (IMPORT (TRUE));
  SH ("echo second >/mnt/a/file");
  take_over ();
  SH ("grep -qx second /mnt/a/file && echo third >/mnt/a/file");
  PASSES (IMPORT (FALSE));
  take_over ();
  SH ("grep -qx third /mnt/a/file");
}
END_TEST

START_TEST (a_mount_point_keeps_its_originals_inside)
{
  directories[0] = "/mnt";
  SH ("mount -o remount,noexec /mnt");
  take_over ();
  SH ("grep -qx old /mnt/a/file && findmnt -O noexec %s /mnt >/dev/null", site.device);
  PASSES (volume_files_unmount (&site, FALSE, &error));
  SH ("grep -qx old /mnt/.before-cluster/a/file && [ ! -e /mnt/a/file ]");
}
END_TEST

START_TEST (a_directory_is_added_where_the_service_ran)
{
  take_over ();
  PASSES (volume_files_unmount (&site, FALSE, &error));
  /* From here on, this is the other node. */
  PASSES (volume_locks_keep (NULL, &error));
  site.resource->node_name[0]++;
  SH ("cd /mnt; rm -r a*; mkdir a b; echo stale >a/file; echo added >b/file");
  directories[1] = "/mnt/b";
  volume_files_tend_standby (&site);
  SH ("cd /mnt; [ ! -e a/file -a -e b/file ] && grep -qx stale a.before-cluster/file");
  for (int i = 0; i < 2; i++)
    {
      restart ();
      ck_assert (is_degraded ("the files of '/mnt/b' are on"));
      SH ("grep -qx old /mnt/a/file && ! mountpoint -q /mnt/b");
    }
  /* Each directory has its own source. */
  SH ("mkdir /mnt/c && echo later >/mnt/c/file");
  directories[2] = "/mnt/c";
  restart ();
  SH ("grep -qx later /mnt/c/file && mountpoint -q /mnt/c && ! mountpoint -q /mnt/b");
  site.resource->node_name[0]--;
  restart ();
  ck_assert (!is_degraded (""));
  SH ("grep -qx added /mnt/b/file && mountpoint -q /mnt/b");
  directories[0] = "/mnt";
  restart ();
  ck_assert (is_degraded ("not replicated"));
  SH ("grep -qx old /mnt/a/file");
}
END_TEST

START_TEST (only_a_full_volume_stays_healthy)
{
  take_over ();
  PASSES (volume_files_grow (&site, &error));
  SH ("dumpe2fs -h %s 2>&1 | grep -x 'Block count: *%d' >/dev/null", site.device, (31 << 20) / 4096);
  SH ("! cat /dev/zero >/mnt/a/large 2>/dev/null");
  site.resource->node_name[0]++;
  restart ();
  ck_assert (is_degraded ("disk-full"));
  SH ("umount /mnt/a");
  FAILS (volume_files_check (&site, &error), "no longer mounted on '/mnt/a'");
  restart ();
  SH ("mount -o remount,ro " ROOT);
  FAILS (volume_files_check (&site, &error), "no longer writable");
  restart ();
}
END_TEST

START_TEST (the_device_is_released_in_every_namespace)
{
  GPid user, contained, bystander;

  take_over ();
  user = start ("cd /mnt/a; echo; exec sleep 60");
  contained = start ("exec unshare -m sh -c 'exec 3>>/mnt/a/file; echo; exec sleep 60'");
  bystander = start ("exec unshare -m sh -c 'echo; exec sleep 60'");
  SH ("umount " ROOT);
  PASSES (volume_files_unmount (&site, TRUE, &error));
  assert_killed (user);
  assert_killed (contained);
  SH ("e2fsck -p %s >/dev/null && ! touch /mnt/a/late 2>/dev/null", site.device);
  ck_assert_int_eq (waitpid (bystander, NULL, WNOHANG), 0);
  kill (bystander, SIGKILL);
  assert_killed (bystander);
  SH ("mount %s /mnt/a.before-cluster", site.device);
  PASSES (volume_files_unmount (&site, TRUE, &error));
  SH ("umount /mnt/a.before-cluster");
}
END_TEST

START_TEST (no_frozen_write_is_acknowledged)
{
  GPid writers[2];

  take_over ();
  SH ("cd /mnt/a; cp file 0; cp file 1; sync -f .; fsfreeze -f /run/disk");
  for (int i = 0; i < 2; i++)
    {
      writers[i] = fork ();
      if (writers[i] == 0 && i == 0)
        _exit (write (open ("/mnt/a/0", O_WRONLY | O_SYNC), "x", 1) != 1);
      if (writers[i] == 0)
        _exit (msync (memset (map ("/mnt/a/1"), 'x', 1), 4, MS_SYNC));
      SH ("until grep -q '^State:.D' /proc/%d/status; do sleep 0.01; done", writers[i]);
    }
  PASSES (volume_users_silence (&site, &error));
  ck_assert_int_eq (open ("/mnt/a/file", O_WRONLY), -1);
  FAILS (volume_files_check (&site, &error), "no longer writable");
  SH ("fsfreeze -u /run/disk");
  assert_killed (writers[0]);
  assert_killed (writers[1]);
  restart ();
  SH ("grep -qx old /mnt/a/file");
}
END_TEST

START_TEST (a_kernel_user_forbids_the_thaw)
{
  take_over ();
  SH ("cd /mnt; mkdir top low a/up a/work; %s",
      _i == 0 ? "mkfs.ext2 -q a/image 1M >/dev/null && mount -o loop a/image top"
              : "mount -t overlay -o lowerdir=/mnt/low,upperdir=/mnt/a/up,workdir=/mnt/a/work none top");
  FAILS (volume_users_silence (&site, &error), _i == 0 ? "/dev/loop" : "overlayfs");
  SH ("umount /mnt/top");
}
END_TEST

START_TEST (only_an_empty_unused_disk_is_taken)
{
  guint64 size;
  int fd = open (site.device, O_WRONLY);

  FAILS (volume_disk_check_empty (site.device, &size, &error), "in use");
  close (fd);
  PASSES (volume_disk_check_empty (site.device, &size, &error));
  ck_assert_uint_eq (size, 32 << 20);
  FAILS (volume_disk_check_empty (fixture.device, &size, &error), "in use");
  FAILS (volume_disk_check_empty (fixture.image, &size, &error), "not a disk");
  SH ("echo x | dd of=%s seek=2047 status=none", site.device);
  FAILS (volume_disk_check_empty (site.device, &size, &error), "unknown data");
  SH ("mkfs.ext4 -qF %s", site.device);
  FAILS (volume_disk_check_empty (site.device, &size, &error), "(ext4)");
}
END_TEST

START_TEST (bad_input_is_refused)
{
  static const char *const paths[][2] = { { "", "absolute" },
                                          { "/mnt/../etc", "absolute" },
                                          { "//", "its own" },
                                          { "/var/lib/", "its own" },
                                          { "/run/x", "its own" },
                                          { "/mnt/system", "its own '/etc'" },
                                          { "/mnt/a/file", "not a directory" },
                                          { "/mnt/circle", "not a directory" },
                                          { "/mnt/foreign/x", "belong to root" } };
  static const char *const sizes[] = { "", "20", "-1G", "31M", "1e3G", "1025T", "20GG" };
  guint64 size;

  SH ("cd /mnt; ln -s ../etc system; ln -s circle circle; ln -s a foreign; chown -h 1 foreign");
  for (gsize i = 0; i < G_N_ELEMENTS (paths); i++)
    FAILS (volume_directories_resolve (CLUSTER_ARGV (paths[i][0]), &error) != NULL, paths[i][1]);
  for (gsize i = 0; i < G_N_ELEMENTS (sizes); i++)
    FAILS (volume_pool_parse_size (sizes[i], &size, &error), "not a size");
  PASSES (volume_pool_parse_size ("1.5 GiB", &size, &error));
  ck_assert_uint_eq (size, 1536 << 20);
}
END_TEST

static void
assert_preflight_says (const char *text, gboolean is_said)
{
  g_autoptr (GVariant) input = g_variant_ref_sink (g_variant_new_parsed (
    "{'Size': <'32M'>, 'Directories': <['/mnt/a']>, 'owners': <[('user ann', @u 2000, @u 7777, '/a b', '/bin/sh'), "
    "('group root', 0, 0, '', '')]>}"));
  g_autoptr (GVariant) output = NULL;
  g_autofree char *reply = NULL;

  PASSES (volume_preflight_control ("check-create", input, &output, &error) == CLUSTER_RESOURCE_DONE);
  reply = g_variant_print (output, FALSE);
  ck_assert_msg ((strstr (reply, text) != NULL) == is_said, "%s: %s", text, reply);
}

START_TEST (the_accounts_must_work_on_both_nodes)
{
  SH ("echo ann:x:2000:0::/mnt/a: >/run/passwd && mount --bind /run/passwd /etc/passwd && chown 2000 /mnt/a/file");
  assert_preflight_says ("('user ann', ", TRUE);
  assert_preflight_says ("other IDs", FALSE);
  SH ("echo ann:x:2001:0::/mnt/a: >/run/passwd && mkdir /mnt/a/.ssh && touch /mnt/a/.ssh/authorized_keys");
  assert_preflight_says ("usermod --uid 2000 'ann'", TRUE);
  assert_preflight_says ("ann could not log in", TRUE);
  FAILS (IMPORT (TRUE), "ann could not log in");
  SH ("umount /etc/passwd");
  assert_preflight_says ("useradd --uid 2000 --gid 7777 --home-dir '/a b' --shell '/bin/sh' 'ann'", TRUE);
}
END_TEST

static gboolean
needs_fencing (void)
{
  g_autoptr (GVariant) config = g_variant_ref_sink (g_variant_new_parsed ("{'Running': <true>}"));
  g_autoptr (ClusterReview) review = cluster_review_new (config);

  volume_files_review (&site, review);
  return g_variant_lookup (state, "needs-fencing", "b", NULL);
}

/* test-file-system-durability.c has the servers' other settings. */
START_TEST (a_server_must_sync_or_be_fenced)
{
  static const ClusterPropertySpec properties[] = { MOUNT_DURABILITY_PROPERTY, { NULL } };

  cluster_resource_set_properties (site.resource, properties, state);
  site.resource->mount_points = g_strdupv ((char **) directories);
  SH (
    "mount -t tmpfs none /etc/mysql && printf '[mysqld]\\ndatadir=/mnt/a\\nlog_bin=/mnt/log/a\\n' >/etc/mysql/my.cnf");
  SH ("install -d -o mysql /mnt/a/mysql /mnt/log");
  take_over ();
  SH ("findmnt -no OPTIONS /mnt/a | grep -qw sync && touch /mnt/log/a && ls " ROOT "/data/*/mysql/*/a >/dev/null");
  ck_assert (!needs_fencing ());
  SH ("echo innodb_flush_log_at_trx_commit=2 >>/etc/mysql/my.cnf");
  ck_assert (needs_fencing ());
  PASSES (volume_files_unmount (&site, FALSE, &error));
  ck_assert (needs_fencing ());
  PASSES (volume_files_mount (&site, &error));
  SH ("sed -i /flush/d /etc/mysql/my.cnf");
  ck_assert (!needs_fencing ());
  SH ("umount /etc/mysql");
}
END_TEST

static void
add_tests (TCase *tests)
{
  tcase_add_test (tests, everything_arrives);
  tcase_add_test (tests, the_last_pass_misses_no_change);
  tcase_add_test (tests, a_refused_import_changes_nothing);
  tcase_add_test (tests, an_import_is_repeatable_until_the_first_use);
  tcase_add_test (tests, a_mount_point_keeps_its_originals_inside);
  tcase_add_test (tests, a_directory_is_added_where_the_service_ran);
  tcase_add_test (tests, only_a_full_volume_stays_healthy);
  tcase_add_test (tests, the_device_is_released_in_every_namespace);
  tcase_add_test (tests, no_frozen_write_is_acknowledged);
  tcase_add_loop_test (tests, a_kernel_user_forbids_the_thaw, 0, 2);
  tcase_add_test (tests, only_an_empty_unused_disk_is_taken);
  tcase_add_test (tests, bad_input_is_refused);
  tcase_add_test (tests, the_accounts_must_work_on_both_nodes);
  tcase_add_test (tests, a_server_must_sync_or_be_fenced);
}
