/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>

#include "cluster-proc-mounts.h"
#include "cs-network-mounts.h"

static const struct
{
  const char *path, *type, *utab, *fstab;
  const char *expected; /* (nullable) */
} cases[] = {
  { "/srv/db", "ext4", NULL, NULL, NULL },
  { "/", "nfs4", NULL, NULL, NULL },
  { "/srv/db", "nfs4", NULL, NULL, "srv-db" },
  { "/.a-b/c\\040d.e", "fuse.glusterfs", NULL, NULL, "\\x2ea\\x2db-c\\x20d.e" },
  { "/srv/db", "xfs", "SRC=/dev/sdb TARGET=/srv/db ROOT=/ OPTS=x-a,_netdev\n", NULL, "srv-db" },
  { "/srv/db", "xfs", "SRC=/dev/sdc TARGET=/srv/other ROOT=/ OPTS=_netdev\n", NULL, NULL },
  { "/srv/db", "xfs", NULL, "/dev/sdb\t/srv/db/  xfs noauto,_netdev 0 0\n", "srv-db" },
  { "/srv/db", "xfs", NULL, "/dev/sdb /srv/db xfs noauto,nofail\n", "srv-db" },
  { "/srv/db", "nfs", NULL, "incomplete\ncluster:/db /srv/db nfs\n", NULL },
  { "/srv/db", "cifs", NULL, "# //old/db /srv/db cifs defaults\n", "srv-db" },
  { "/srv/db", "nfs", NULL, "cluster:/db /srv/db nfs defaults 0 0\n", NULL },
  { "/srv/db", "nfs", NULL, "cluster:/db /srv/db nfs noauto,x-systemd.automount 0 0\n", NULL },
};

static char *
write_table (const char *text)
{
  char *path = NULL;

  g_close (g_file_open_tmp (NULL, &path, NULL), NULL);
  ck_assert (g_file_set_contents (path, text != NULL ? text : "", -1, NULL));
  return path;
}

START_TEST (mounts_are_classified)
{
  g_autofree char *mountinfo =
    g_strdup_printf ("22 1 0:5 / /dev rw - devtmpfs udev rw\n40 1 8:16 / %s rw shared:3 - %s /dev/sdb rw\n",
                     cases[_i].path, cases[_i].type);
  g_autofree char *kernel = write_table (mountinfo), *utab = write_table (cases[_i].utab),
                  *fstab = write_table (cases[_i].fstab);
  g_autoptr (GPtrArray) entries = cluster_proc_mounts_read (fstab), mounts = NULL;
  g_autoptr (GHashTable) names = NULL;

  g_setenv ("LIBMOUNT_UTAB", utab, TRUE);
  mounts = cluster_proc_mounts_read_with_utab (kernel);
  ck_assert (g_remove (kernel) == 0 && g_remove (utab) == 0 && g_remove (fstab) == 0);
  ck_assert_uint_eq (mounts->len, 2);
  names = cs_network_mounts_find (mounts, entries);
  ck_assert_uint_eq (g_hash_table_size (names), cases[_i].expected != NULL ? 1 : 0);
  ck_assert (cases[_i].expected == NULL || g_hash_table_contains (names, cases[_i].expected));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("network-mounts");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  tcase_set_timeout (tests, 30);
  tcase_add_loop_test (tests, mounts_are_classified, 0, G_N_ELEMENTS (cases));
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
