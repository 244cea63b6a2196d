/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdio.h>
#include <string.h>

#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "mount-fixture.h"

/* The servers' real tools read the settings. The commands run in /etc, and $M is the mount point. */

#define SH(...) ck_assert (fixture_run ("cd /etc && " __VA_ARGS__))
#define MARIADB "printf '[mysqld]\\ndatadir=%s\\n' $M >mysql/my.cnf; "
#define LOG_BIN MARIADB "echo log_bin=/mnt/log/bin.log >>mysql/my.cnf; "
#define SAMBA "printf '[global]\\n[s]\\npath=%s/s\\n' $M >samba/smb.conf; "
#define WRITABLE "echo writable=yes >>samba/smb.conf; "
#define KEA(text) "echo '{ \"Dhcp4\": { \"lease-database\": { " text " } } }' | sed \"s|@|$M|\" >kea/kea-dhcp4.conf; "
#define CUPS "echo RequestRoot $M/spool >cups/cups-files.conf; echo LogLevel warn >cups/cupsd.conf; "
#define POSTGRESQL "mkdir -p postgresql/15/a; cd postgresql/15/a; echo \"data_directory='$M'\" >postgresql.conf; "
#define REDIS "printf 'dir \"%s\"\\r\\nappendonly no\\nappendfsync everysec\\n' $M >redis/redis.conf; "
#define REDIS_LOG "echo 'include /etc/redis/*.inc' >>redis/redis.conf; echo 'appendonly yes' >redis/log.inc; "

static ModuleHost *host;

static void
set_up (void)
{
  fixture_renew ();
  SH ("for d in mysql samba kea cups postgresql redis /mnt; do mount -t tmpfs -o mode=755 none $d || exit; done");
  SH ("mkdir $M && mount %s $M && install -d -o mysql -g mysql $M/mysql /mnt/log && umount $M", fixture.device);
  host = fixture_new_host (", 'Options': <'noatime,commit=7'>");
  module_host_get_resource (host)->mount_points = g_strsplit (fixture.mount_point, ":", -1);
}

static void
tear_down (void)
{
  fixture_take_offline (host);
  SH ("! grep '%s ' /proc/self/mountinfo && ! grep -s Cluster cups/cupsd.conf", fixture.device);
  module_host_free (host);
}

/* The other options must stay. */
static gboolean
is_synchronous (void)
{
  SH ("findmnt -no OPTIONS $M | grep -q 'noatime.*commit=7'");
  return fixture_run ("findmnt -no OPTIONS $M | grep -qw sync");
}

/* @warning is a part of the only one, or NULL if there must be none. */
static void
review (const char *warning)
{
  g_autoptr (GVariant) config = g_variant_ref_sink (g_variant_new_parsed ("{'Running': <true>}"));
  g_autoptr (ClusterReview) result = cluster_review_new (config);
  guint n_warnings = 0;

  module_host_get_table (host)->review (module_host_get_resource (host), result);
  for (guint i = 0; i < result->items->len; i++)
    {
      const ClusterReviewItem *item = &g_array_index (result->items, ClusterReviewItem, i);

      if (item->kind != CLUSTER_REVIEW_WARNING)
        continue;
      ck_assert_msg (warning != NULL && strstr (item->text, warning) != NULL, "%s", item->text);
      n_warnings++;
    }
  ck_assert_uint_eq (n_warnings, warning != NULL);
}

static void
set_policy (const char *policy)
{
  g_autofree char *properties = g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'%s'>, 'SyncWrites': <'%s'>}",
                                                 fixture.device, fixture.mount_point, policy);

  module_host_set (host, properties);
}

static const struct
{
  const char *commands;
  gboolean is_synchronous;
  const char *warning;
} settings[] = {
  { MARIADB, FALSE },
  { LOG_BIN, TRUE },
  { MARIADB "echo log-bin >>mysql/my.cnf", TRUE },
  { LOG_BIN "echo sync-binlog=1 >>mysql/my.cnf", FALSE },
  { LOG_BIN "echo skip-log-bin >>mysql/my.cnf", FALSE },
  { MARIADB "echo log_bin_trust_function_creators=1 >>mysql/my.cnf", FALSE },
  { MARIADB "echo default_storage_engine=MyISAM >>mysql/my.cnf", TRUE },
  { MARIADB "echo log_bin=/mnt/bin >>mysql/my.cnf", TRUE, "belongs to the server's user" },
  { MARIADB "echo innodb-flush-log-at-trx-commit=2 >>mysql/my.cnf", FALSE, "trx_commit = 1" },
  { MARIADB "echo skip-innodb-doublewrite >>mysql/my.cnf", FALSE, "innodb_doublewrite = ON" },
  { LOG_BIN "printf 'datadir=/mnt\\ninnodb_flush_log_at_trx_commit=0\\n' >>mysql/my.cnf", FALSE },
  { SAMBA, FALSE },
  { SAMBA WRITABLE, TRUE },
  { SAMBA WRITABLE "printf 'comment=B\\374ro\\n' >>samba/smb.conf", TRUE },
  { SAMBA "echo write list=ann >>samba/smb.conf", TRUE },
  { SAMBA "sed -i '1a read only=no' samba/smb.conf", TRUE },
  { SAMBA WRITABLE "ln -s $M /mnt/link; echo path=/mnt/link/%U >>samba/smb.conf", TRUE },
  { SAMBA WRITABLE "echo path=$M-other >>samba/smb.conf", FALSE },
  { SAMBA WRITABLE "sed -i '1a strict sync=no' samba/smb.conf", FALSE, "strict sync = yes" },
  { KEA ("\"name\": \"@/leases\" /* } \"persist\": false */"), TRUE },
  { KEA ("\"name\": \"@/leases\", \"persist\": false"), FALSE, "persist" },
  { KEA ("\"type\": \"memfile\""), FALSE },
  { CUPS, TRUE },
  { CUPS "echo DirtyCleanInterval 1m >>cups/cupsd.conf", FALSE, "DirtyCleanInterval 0" },
  { POSTGRESQL, FALSE },
  { POSTGRESQL "echo full_page_writes=off >>postgresql.conf", FALSE, "full_page_writes = on" },
  { REDIS, FALSE, "CONFIG SET appendonly yes" },
  { REDIS REDIS_LOG, FALSE, "appendfsync always" },
  { REDIS REDIS_LOG "echo 'appendfsync always' >>redis/log.inc", FALSE },
  { REDIS "echo 'dir /mnt' >>redis/redis.conf", FALSE },
};

START_TEST (the_start_follows_the_settings)
{
  SH ("%s", settings[_i].commands);
  fixture_bring_online (host);
  ck_assert_int_eq (is_synchronous (), settings[_i].is_synchronous);
  review (settings[_i].warning);
  ck_assert_int_eq (is_synchronous (), settings[_i].is_synchronous);
}
END_TEST

START_TEST (a_review_follows_changes)
{
  fixture_bring_online (host);
  SH ("%s", MARIADB "mkdir $M/shop; touch $M/mysql/user.MYD");
  review (NULL);
  ck_assert (!is_synchronous ());
  SH ("touch $M/shop/orders.MYD");
  review (NULL);
  ck_assert (is_synchronous ());
  set_policy ("no");
  review ("SyncWrites=auto");
  ck_assert (!is_synchronous ());
  SH ("rm $M/shop/orders.MYD");
  set_policy ("yes");
  review (NULL);
  ck_assert (is_synchronous ());
  set_policy ("auto");
  SH ("echo '[broken' >samba/smb.conf");
  review (NULL);
  ck_assert (is_synchronous ());
  SH ("rm samba/smb.conf; " POSTGRESQL "echo \"synchronous_commit = 'off'\" >$M/postgresql.auto.conf");
  review ("synchronous_commit = on");
  ck_assert (!is_synchronous ());
  SH ("mount -o remount,sync $M; rm $M/postgresql.auto.conf");
  review (NULL);
  ck_assert (is_synchronous ());
}
END_TEST

START_TEST (a_hand_back_removes_the_additions)
{
  g_autoptr (GVariant) output = NULL;

  SH (CUPS "chown :lp cups/cupsd.conf; cp cups/cupsd.conf /mnt");
  fixture_bring_online (host);
  SH ("grep -q '^DirtyCleanInterval 0' cups/cupsd.conf");
  ck_assert_int_eq (module_host_control (host, "hand-back", "{'plan': <false>}", &output, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (!is_synchronous ());
  SH ("cmp cups/cupsd.conf /mnt/cupsd.conf && [ $(stat -c %%G cups/cupsd.conf) = lp ]");
}
END_TEST

START_TEST (a_bind_mount_counts)
{
  g_autofree char *properties = g_strdup_printf (
    "{'Device': <'%s/mysql'>, 'MountPoint': <'/mnt/leases'>, 'Options': <'bind'>}", fixture.mount_point);
  g_autoptr (ModuleHost) bind = module_host_new ("file-system", "file-system", "leases", properties);
  ClusterResource *resource = module_host_get_resource (bind);

  g_free (resource->run_directory);
  resource->run_directory = g_strdup (module_host_get_run_dir (host));
  SH (KEA ("\"name\": \"/mnt/leases/4.csv\""));
  fixture_bring_online (host);
  ck_assert (!is_synchronous ());
  fixture_bring_online (bind);
  ck_assert (is_synchronous ());
  ck_assert_int_eq (module_host_offline (bind, NULL), CLUSTER_RESOURCE_DONE);
}
END_TEST

static void
restart (void)
{
  fixture_take_offline (host);
  fixture_bring_online (host);
}

START_TEST (the_binary_log_moves_with_the_disk)
{
  SH ("%s", LOG_BIN "chmod 2750 /mnt/log; echo first >/mnt/log/bin.1; chown mysql /mnt/log/bin.1");
  fixture_bring_online (host);
  SH ("echo second >>/mnt/log/bin.1; [ $(stat -c %%U%%a /mnt/log) = mysql2750 ]");
  fixture_take_offline (host);
  SH ("[ $(cat /mnt/log/bin.1) = first ]");
  fixture_bring_online (host);
  SH ("grep -q first /mnt/log/bin.1 && grep -q second /mnt/log/bin.1");
  fixture_take_offline (host);
  SH ("rm -r /mnt/log");
  fixture_bring_online (host);
  SH ("grep -q second /mnt/log/bin.1");
  review (NULL);
}
END_TEST

START_TEST (a_log_in_use_moves_at_the_next_start)
{
  fixture_bring_online (host);
  SH ("%s", LOG_BIN);
  review (NULL);
  SH ("mountpoint -q /mnt/log && echo stored >/mnt/log/bin.1");
  SH ("%s", MARIADB);
  restart ();
  SH ("%s",
      LOG_BIN "echo local >/mnt/log/bin.1; cp /bin/sleep mysql/mariadbd; cd $M; setsid --fork /etc/mysql/mariadbd 60");
  review ("cluster offline");
  SH ("! mountpoint -q /mnt/log");
  restart ();
  review (NULL);
  SH ("mountpoint -q /mnt/log && grep -q local /mnt/log/bin.1 && grep -rq stored $M/mysql");
}
END_TEST

START_TEST (a_log_on_another_disk_stays_there)
{
  ClusterResource *resource = module_host_get_resource (host);

  g_strfreev (resource->mount_points);
  resource->mount_points = g_strsplit ("/mnt/log", ":", -1);
  SH ("%s", LOG_BIN);
  fixture_bring_online (host);
  SH ("! mountpoint -q /mnt/log");
  ck_assert (!is_synchronous ());
}
END_TEST

START_TEST (the_plan_names_the_cost)
{
  g_autofree char *input = g_strdup_printf ("{'MountPoint': <'%s'>}", fixture.mount_point), *plan = NULL;
  g_autoptr (GVariant) output = NULL;

  SH ("%s", LOG_BIN CUPS);
  ck_assert_int_eq (module_host_type_control (host, "plan-takeover", input, &output, NULL), CLUSTER_RESOURCE_DONE);
  plan = g_variant_print (output, FALSE);
  ck_assert_msg (g_pattern_match_simple ("*MariaDB, CUPS*slower*SyncWrites=no*DirtyCleanInterval*/mnt/log*", plan),
                 "%s", plan);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("file-system-durability");
  TCase *tests = tcase_create ("servers");
  SRunner *runner = srunner_create (suite);
  int status = 77;

  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_set_timeout (tests, 60);
  tcase_add_loop_test (tests, the_start_follows_the_settings, 0, G_N_ELEMENTS (settings));
  tcase_add_test (tests, a_review_follows_changes);
  tcase_add_test (tests, a_hand_back_removes_the_additions);
  tcase_add_test (tests, a_bind_mount_counts);
  tcase_add_test (tests, the_binary_log_moves_with_the_disk);
  tcase_add_test (tests, a_log_in_use_moves_at_the_next_start);
  tcase_add_test (tests, a_log_on_another_disk_stays_there);
  tcase_add_test (tests, the_plan_names_the_cost);
  suite_add_tcase (suite, tests);
  if (fixture_open ()
      && fixture_run (
        "which my_print_defaults pg_conftool smbd >/dev/null && test -d /etc/kea -a -d /etc/cups -a -d /etc/redis"
        " && chmod 755 %s",
        fixture.directory))
    {
      g_setenv ("M", fixture.mount_point, TRUE);
      srunner_run_all (runner, CK_ENV);
      status = srunner_ntests_failed (runner) == 0 ? 0 : 1;
    }
  else
    puts ("needs root, loop devices, MariaDB, PostgreSQL, Samba, Kea, CUPS and Redis");
  srunner_free (runner);
  fixture_close ();
  return status;
}
