/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "postgresql-bundle.h"
#include "postgresql-rules.h"
#include "replica-file.h"

/* The syntax of access rules, and carrying configuration files. One directory is the primary and then the replica. */

static const struct
{
  const char *rule;
  gboolean is_in_file;  /* it passes the check of pg_hba.conf, which ignores options */
  gboolean is_property; /* AccessRules may have it */
} rules[] = {
  { "host all former all reject", TRUE, TRUE },
  { "local \"my db\", shop +staff peer map=staff", TRUE, TRUE },
  { "hostssl all all 2001:db8::1/64 cert clientname=DN", TRUE, TRUE },
  { "hostnossl all all 10.0.0.0 255.0.0.0 md5", TRUE, TRUE },
  { "host all all .example.org ldap ldapserver=a ldapbasedn=\"dc=example,dc=org\"", TRUE, TRUE },
  { "host all all all ldap ldapserver=a ldapbasedn=dc=example,dc=org", TRUE, FALSE },
  { "host all all all ldap ldapbasedn=a ldapbindpasswd=secret", TRUE, FALSE },
  { "host all all all ldap ldapserver=a", TRUE, FALSE },
  { "host all @admins all md5", TRUE, FALSE },
  { "host all all \\\n all md5 # comment", TRUE, FALSE },
  { "host all all all md5\nlocal all all trust", TRUE, FALSE },
  { "host all all all md5 clientcert=verify-ca", TRUE, FALSE },
  { "host all all all peer", TRUE, FALSE },
  { "include other.conf", TRUE, FALSE },
  { "", TRUE, FALSE },
  { "host all app 10.77.1.0/240 scram-sha-256", FALSE, FALSE },
  { "host all app example.org/24 md5", FALSE, FALSE },
  { "host all app 10.0.0.1 md5", FALSE, FALSE },
  { "host all app md5", FALSE, FALSE },
  { "local all all scram", FALSE, FALSE },
  { "hots all all all md5", FALSE, FALSE },
  { "host \"all all all md5", FALSE, FALSE },
};

START_TEST (rules_are_checked)
{
  guint count = 0;

  ck_assert_int_eq (postgresql_rules_check_file ("pg_hba.conf", rules[_i].rule, &count, NULL), rules[_i].is_in_file);
  ck_assert_int_eq (postgresql_rules_check (rules[_i].rule, NULL), rules[_i].is_property);
}
END_TEST

static const struct
{
  const char *text;
  gboolean admits_network;
} access_files[] = {
  { "local all all peer\nhost all all 127.0.0.1/32 md5\r\nhost replication all ::1/128 md5", FALSE },
  { "host all all 127.0.0.1 255.255.255.255 md5\nhost all all localhost md5\n", FALSE },
  { "# host all all all md5\nhost all former all reject\n", FALSE },
  { "local all all peer\r\n\thostssl shop app 192.0.2.0/24 cert # the shop\r\n", TRUE },
  { "host replication backup \\\n  backup.example.org md5", TRUE },
  { "host \"a b\", c all ::/0 md5", TRUE },
  { "host all all 127.0.0.1/0 md5", TRUE },
};

START_TEST (network_rules_are_found)
{
  ck_assert_int_eq (postgresql_rules_admit_network (access_files[_i].text), access_files[_i].admits_network);
}
END_TEST

static void
shell (const char *top, const char *script)
{
  const char *argv[] = { "sh", "-ec", script, NULL };
  int status;

  ck_assert (g_spawn_sync (top, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL));
  ck_assert_msg (status == 0, "%s in %s", script, top);
}

#define NEW_INSTANCE                                                                                                   \
  "rm -rf etc outside; mkdir -p etc/conf.d; cd etc; echo 'local all all peer' >pg_hba.conf; echo '#' >pg_ident.conf; " \
  "printf \"data_directory = '/data'\\nshared_buffers = 128MB\\ninclude_dir = 'conf.d'\\n\" >postgresql.conf"

/* The scripts run in the configuration directory. */
static const struct
{
  const char *primary;
  const char *replica;
  const char *check;
  gboolean has_replaced_edits;
} sites[] = {
  { "sed -i s/128MB/1GB/ postgresql.conf; echo 'host all a all reject' >>pg_hba.conf; echo 'm a b' >>pg_ident.conf",
    "true",
    "grep -q 1GB postgresql.conf; grep -q reject pg_hba.conf; grep -q 'm a b' pg_ident.conf; grep -rq 128MB ../backups" },
  { "echo \"INCLUDE 'sub/a'\" >>postgresql.conf; mkdir sub; echo \"include_if_exists = 'b'\" >sub/a; "
    "printf '# caf\\351\\nx.y=1' >sub/b; chmod 604 sub/b; echo a.b=1 >conf.d/a.conf; echo a.b=2 >conf.d/cluster-server.conf",
    "true", "grep -q x.y sub/b; [ $(stat -c %a sub/b) = 604 ]; [ \"$(ls conf.d)\" = a.conf ]" },
  { "printf 'host all @admins all md5\\ninclude_dir rules\\n' >>pg_hba.conf; echo ann >admins; mkdir rules; "
    "echo 'host all b all reject' >rules/1.conf",
    "mkdir rules; echo 'host all all all trust' >rules/0.conf",
    "grep -q ann admins; [ \"$(ls rules)\" = 1.conf ]; grep -rq trust ../backups", TRUE },
  { "echo \"listen_addresses = '10.0.0.1'\" >>postgresql.conf",
    "echo \"data_directory = '/own'\" >conf.d/own.conf; echo 'work_mem = 1MB' >>conf.d/own.conf",
    "grep -q '^#listen' postgresql.conf; [ \"$(cat conf.d/own.conf)\" = \"data_directory = '/own'\" ]", TRUE },
  { "true", "echo \"data_directory = '/own'\" >own; echo \"include 'own'\" >>postgresql.conf",
    "tail -n 1 postgresql.conf | grep -q /own", TRUE },
  { "mkdir ../outside; echo work_mem=9MB >../outside/a.conf; echo \"include_dir '../outside'\" >>postgresql.conf",
    "true", "tail -n 1 postgresql.conf | grep -q 9MB; ! grep -q '^include_dir .*outside' postgresql.conf" },
  { "echo \"hba_file = '$PWD/other.conf'\" >>postgresql.conf; echo 'host all a all reject' >other.conf", "true",
    "grep -q reject other.conf" },
  { "echo \"ssl_key_file = '/no/such.key'\" >>postgresql.conf",
    "touch own.key; echo \"ssl_key_file = '$PWD/own.key'\" >>postgresql.conf",
    "[ \"$(grep ssl postgresql.conf)\" = \"ssl_key_file = '$PWD/own.key'\" ]" },
  { "echo \"include '../postgresql.conf'\" >conf.d/loop.conf", "true", "test -e conf.d/loop.conf" },
};

START_TEST (files_are_carried)
{
  g_autofree char *top = g_dir_make_tmp ("postgresql-files-XXXXXX", NULL);
  g_autofree char *root = g_strconcat (top, "/etc/", NULL), *config = g_strconcat (root, "postgresql.conf", NULL);
  g_autofree char *backups = g_strconcat (top, "/backups", NULL), *bundle = NULL;
  g_auto (PostgresqlInstallation) installation = { config, root, backups, g_get_user_name (), getuid (), getgid () };
  g_autoptr (PostgresqlFiles) files = NULL;
  g_autoptr (GError) error = NULL;

  shell (top, NEW_INSTANCE);
  shell (root, sites[_i].primary);
  files = postgresql_files_read (config, root, installation.user);
  bundle = postgresql_bundle_format (files);
  shell (top, NEW_INSTANCE);
  shell (root, sites[_i].replica);
  ck_assert (!postgresql_bundle_install ("{'files': <1>}", &installation, NULL));
  ck_assert_msg (postgresql_bundle_install (bundle, &installation, &error), "%s", error != NULL ? error->message : "");
  ck_assert_ptr_null (installation.skipped);
  ck_assert_int_eq (installation.has_replaced_edits, sites[_i].has_replaced_edits);
  shell (root, sites[_i].check);
  shell (top, "rm -r \"$PWD\"");
}
END_TEST

#define OWN_RULES                                                                                                      \
  "sed -i -e '1i host a a all md5" POSTGRESQL_MARK "' -e '$a host z z all md5" POSTGRESQL_MARK "' pg_hba.conf"
#define LISTS "echo 'host all @banned all reject' >>pg_hba.conf; echo ann >banned"

/* The replica has the files of the script @earlier from the primary, and then runs its own script. */
static const struct
{
  const char *earlier, *primary, *replica, *check;
  gboolean has_replaced_edits;
} revocations[] = {
  { "true", "echo 'host all a all reject' >>pg_hba.conf; echo 'host p p all md5" POSTGRESQL_MARK "' >>pg_hba.conf",
    OWN_RULES, "[ \"$(cut -d ' ' -f 2,3 pg_hba.conf | xargs)\" = 'a a all all all a z z' ]" },
  { "true", "true", OWN_RULES, "[ $(wc -l <pg_hba.conf) = 3 ]; [ ! -e ../backups ]" },
  { "echo 'host all a all trust' >>pg_hba.conf", "true", "true",
    "! grep -q trust pg_hba.conf || exit 1; grep -rq trust ../backups" },
  { "true", "true", "echo 'host all a all trust' >>pg_hba.conf",
    "! grep -q trust pg_hba.conf || exit 1; grep -rq trust ../backups", TRUE },
  { LISTS, LISTS "; echo bob >>banned; echo work_mem=9MB >>postgresql.conf", "true",
    "grep -q bob banned; ! grep -q 9MB postgresql.conf" },
  { "echo 'include_dir d' >>pg_hba.conf; mkdir d; echo 'host all a all trust' >d/a.conf",
    "echo 'include_dir d' >>pg_hba.conf; mkdir d; echo 'host all b all trust' >d/b.conf", "true",
    "[ \"$(ls d)\" = b.conf ]" },
  { "true", "mkdir ../outside; echo 'host all a all reject' >../outside/a; echo 'include ../outside/a' >>pg_hba.conf",
    "true", "tail -n 1 pg_hba.conf | grep -q reject" },
  { "true", "mkdir ../outside; echo a >../outside/a; echo 'host all @../outside/a all reject' >>pg_hba.conf", "true",
    NULL },
};

static char *
bundle_rules (const char *top, const char *root, const char *script)
{
  g_autofree char *path = g_strconcat (root, "pg_hba.conf", NULL);
  g_autoptr (PostgresqlFiles) files = NULL;

  shell (top, NEW_INSTANCE);
  shell (root, script);
  files = postgresql_files_read_rules (path, POSTGRESQL_FILE_ACCESS, root, g_get_user_name ());
  return postgresql_bundle_format_rules (files);
}

START_TEST (access_rules_are_carried)
{
  g_autofree char *top = g_dir_make_tmp ("postgresql-files-XXXXXX", NULL);
  g_autofree char *root = g_strconcat (top, "/etc/", NULL), *path = g_strconcat (root, "pg_hba.conf", NULL);
  g_autofree char *backups = g_strconcat (top, "/backups", NULL);
  g_autofree char *bundle = bundle_rules (top, root, revocations[_i].primary);
  g_autofree char *earlier = bundle_rules (top, root, revocations[_i].earlier);
  g_auto (PostgresqlInstallation) installation = { NULL, root, backups, g_get_user_name (), getuid (), getgid () };

  shell (root, revocations[_i].replica);
  ck_assert_ptr_null (strchr (bundle, '\n'));
  ck_assert_int_eq (
    postgresql_bundle_install_rules (bundle, earlier, path, POSTGRESQL_FILE_ACCESS, &installation, NULL),
    revocations[_i].check != NULL);
  ck_assert_int_eq (installation.has_replaced_edits, revocations[_i].has_replaced_edits);
  shell (root, revocations[_i].check != NULL ? revocations[_i].check : "! grep -q outside pg_hba.conf");
  shell (top, "rm -r \"$PWD\"");
}
END_TEST

static const struct
{
  const char *fstab, *path, *unmounted;
} mounts[] = {
  { "/dev/a /no/data ext4 nofail 0 0", "/no/data/15/main", "/no/data" },
  { "/dev/a /no/data/ ext4 defaults", "/no/data", "/no/data" },
  { "/dev/a / ext4 defaults\n/dev/b /no/my\\040data xfs defaults", "/no/my data/main", "/no/my data" },
  { "/dev/a /proc/sys/kernel ext4 defaults", "/proc/sys/kernel/random", "/proc/sys/kernel" },
  { "/dev/a /no/data ext4 defaults", "/no/database", NULL },
  { "/dev/a /no/data ext4 noauto", "/no/data", NULL },
  { "#/dev/a /no/data ext4 defaults\n/dev/b none swap sw", "/no/data", NULL },
  { "proc /proc proc defaults", "/proc/sys", NULL },
};

START_TEST (missing_volumes_are_found)
{
  g_autofree char *fstab = NULL, *found = NULL;

  close (g_file_open_tmp (NULL, &fstab, NULL));
  ck_assert (g_file_set_contents (fstab, mounts[_i].fstab, -1, NULL));
  found = replica_file_find_unmounted (fstab, mounts[_i].path);
  unlink (fstab);
  ck_assert_pstr_eq (found, mounts[_i].unmounted);
}
END_TEST

/* An entry of Settings, and the value that the server gets */
static const char *const quoted[][2] = {
  { "'%m [%p] '", "%m [%p] " },
  { "'test ! -f /a/%f && cp %p /a/%f'  # comment", "test ! -f /a/%f && cp %p /a/%f" },
  { "'it''s \\'a\\'\\t\\101\\v\\\\'", "it's 'a'\tAv\\" },
  { "''", "" },
  { "\"$user\", public", "\"$user\", public" },
  { "'/my tools/archive' '%p'", "'/my tools/archive' '%p'" },
  { "'open", "'open" },
};

START_TEST (quotes_mean_what_they_do_in_postgresql_conf)
{
  g_autofree char *value = postgresql_files_unquote (quoted[_i][0]);

  ck_assert_str_eq (value, quoted[_i][1]);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("postgresql-files");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 60);
  tcase_add_loop_test (all, rules_are_checked, 0, G_N_ELEMENTS (rules));
  tcase_add_loop_test (all, network_rules_are_found, 0, G_N_ELEMENTS (access_files));
  tcase_add_loop_test (all, files_are_carried, 0, G_N_ELEMENTS (sites));
  tcase_add_loop_test (all, access_rules_are_carried, 0, G_N_ELEMENTS (revocations));
  tcase_add_loop_test (all, missing_volumes_are_found, 0, G_N_ELEMENTS (mounts));
  tcase_add_loop_test (all, quotes_mean_what_they_do_in_postgresql_conf, 0, G_N_ELEMENTS (quoted));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
