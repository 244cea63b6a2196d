/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "backup-databases.h"
#include "backup-install.h"
#include "backup-owners.h"
#include "backup-packaged.h"
#include "backup-verbs.h"

static const struct
{
  const char *first, *second, *commands[2];
} lacks[] = {
  { "{}",
    "{}",
    { "groupadd --gid 1002 hr; useradd --system --uid 999 --user-group app; useradd --uid 1001 --user-group key",
      "groupadd --gid 1002 hr; useradd --system --uid 999 --user-group app" } },
  { "{'user:key': 7, 'group:x': 1002, 'user:x': 998}",
    "{'user:y': 999, 'group:y': 1000, 'group:app': 5}",
    { "groupadd --gid 1001 hr; useradd --system --uid 997 --user-group app",
      "groupadd --gid 1001 hr; useradd --system --uid 997 --gid app app" } },
  { "{'user:key': 7, 'user:app': 500}",
    "{'user:y': 500, 'group:hr': 2000}",
    { "groupadd --gid 2000 hr; usermod --uid 999 app", "useradd --system --uid 999 --user-group app" } },
  { "{'user:key': 7, 'user:app': 500, 'group:hr': 9}", "{'user:app': 500, 'group:hr': 9}", { NULL, NULL } },
};

static GVariant *
parse_accounts (BackupTask *task, const char *text)
{
  return backup_task_hold (task, g_variant_parse (G_VARIANT_TYPE ("a{su}"), text, NULL, NULL, NULL));
}

START_TEST (suggested_ids_are_free_on_both_nodes)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", "/nonexistent", g_variant_new ("a{sv}", NULL));
  GVariant *nodes[] = { parse_accounts (task, lacks[_i].first), parse_accounts (task, lacks[_i].second), NULL };
  const char **commands =
    backup_owners_suggest (task, parse_accounts (task, "{'user:app': 999, 'user:key': 1001, 'group:hr': 1002}"), nodes,
                           CLUSTER_ARGV ("user:key"), CLUSTER_ARGV ("user:app", "group:hr"));

  ck_assert_pstr_eq (commands[0], lacks[_i].commands[0]);
  ck_assert_pstr_eq (commands[1], lacks[_i].commands[1]);
}
END_TEST

static char *place;
static const char *database_program;

/* Runs @script in the test's directory, and returns its output. */
static const char *
shell (BackupTask *task, const char *script)
{
  g_autoptr (GError) error = NULL;
  char *output = cluster_run_for_output (
    &(ClusterRun){ .argv = CLUSTER_ARGV ("sh", "-ec", script, database_program), .directory = place }, 30000, &error);

  ck_assert_msg (output != NULL, "%s", error->message);
  return g_strchomp (backup_task_keep (task, output));
}

static void
make_place (void)
{
  place = g_dir_make_tmp ("backup-XXXXXX", NULL);
}

static void
remove_place (void)
{
  cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("rm", "-rf", place) }, 30000, NULL, NULL);
  g_free (place);
}

static const struct
{
  const char *kind, *version, *refusal;
} refusals[] = {
  { "postgresql", "../../..", "PG_VERSION has no version" },
  { "postgresql", "15", "its directory does not belong to a server's account" },
  { "mariadb", "", "its directory does not belong to a server's account" },
  { "load-mariadb", "", "its directory does not belong to a server's account" },
};

/* In the user namespace, the directory belongs to root. */
START_TEST (restored_files_choose_no_program_for_root)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));
  const char *script = backup_task_format (
    task, "echo %s >PG_VERSION; ! unshare -rm sh -ec 'mount -t tmpfs run /run; exec \"$@\"' - \"$0\" %s \"$PWD\" 2>&1",
    refusals[_i].version, refusals[_i].kind);

  ck_assert_str_eq (shell (task, script), refusals[_i].refusal);
}
END_TEST

/* The owner of the target exchanges the staging directory for a link while restic runs. */
START_TEST (restored_files_follow_no_link)
{
  g_autoptr (BackupTask) task = backup_task_new (
    "job", place,
    g_variant_new_parsed (
      "{'input': <{'to': <%s>, 'paths': <['/page']>}>, 'settings': <{'Repository': <'/none'>, 'Password': <'x'>}>}",
      place));
  g_autoptr (GError) error = NULL;

  g_file_set_contents_full (
    backup_task_format (task, "%s/restic", place),
    "#!/bin/sh -e\ncd \"${0%/*}\"\n"
    "case $* in *--target*) ;; *) exec echo '[{\"id\":\"a1\",\"hostname\":\"w.1\",\"tags\":[\"cluster-backup\"]}]' ;; esac\n"
    "until [ \"$1\" = --target ]; do shift; done\n"
    "staging=$(echo .cluster-restore-*); mv $staging moved; ln -s other $staging; echo restored >\"$2/page\"\n",
    -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL);
  shell (task, "mkdir -p other/files; echo mine >other/files/page");
  g_setenv ("PATH", backup_task_format (task, "%s:%s", place, g_getenv ("PATH")), TRUE);
  ck_assert_msg (backup_files_restore (task, &error), "%s", error->message);
  ck_assert_str_eq (shell (task, "cat page other/files/page"), "restored\nmine");
}
END_TEST

START_TEST (a_failed_restore_returns_the_local_data)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));
  GVariant *manifest = backup_task_hold (task, g_variant_new_parsed ("{'data': <[{'path': <%s>}, {'path': <%s>}]>}",
                                                                     backup_task_format (task, "%s/a", place),
                                                                     backup_task_format (task, "%s/b", place)));

  shell (task,
         "mkdir -p a a.kept b root$PWD; echo restored >a/page; echo present >a.kept/page; echo untouched >b/page");
  ck_assert (backup_install_revert_data (task, manifest, backup_task_format (task, "%s/root", place), ".kept", NULL));
  ck_assert_str_eq (shell (task, "cat a/page b/page; ls"), "present\nuntouched\na\nb\nroot");
}
END_TEST

/* The manifest names each inner path first. */
START_TEST (nested_configuration_is_restored_whole)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));
  GVariant *manifest = backup_task_hold (
    task, g_variant_new_parsed ("{'configuration': <[%s, %s]>, 'mentions': <[%s, %s]>}",
                                backup_task_format (task, "%s/a/b", place), backup_task_format (task, "%s/a", place),
                                backup_task_format (task, "%s/c/d", place), backup_task_format (task, "%s/c", place)));

  shell (task,
         "mkdir -p a root$PWD; touch a/old; ln -s /bin/true systemctl; cd root$PWD; mkdir a c; touch a/b a/x c/d c/y");
  g_setenv ("PATH", backup_task_format (task, "%s:%s", place, g_getenv ("PATH")), TRUE);
  ck_assert (backup_install_configuration (task, manifest, backup_task_format (task, "%s/root", place),
                                           backup_task_format (task, "%s/kept", place), NULL));
  ck_assert_str_eq (shell (task, "echo a/* c/*; ls kept$PWD/a"), "a/b a/x c/d c/y\nold");
}
END_TEST

static const char *const nestings[][3] = {
  { "volume", "further", "refused" },
  { "disk", "local", "refused" },
  { "local", "further", NULL },
  { "volume", "volume", NULL },
};

START_TEST (no_directory_is_moved_with_a_mount_in_it)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));
  GVariant *manifest = backup_task_hold (
    task, g_variant_new_parsed ("{'data': <[{'path': <'/srv/a'>, 'kind': <%s>}, {'path': <'/srv'>, 'kind': <%s>}]>}",
                                nestings[_i][0], nestings[_i][1]));

  ck_assert_int_eq (backup_install_check_nesting (task, manifest, "", NULL), nestings[_i][2] == NULL);
}
END_TEST

/* anna and bob have exchanged their IDs, carl is missing, and 1004 and 1005 had no name. */
START_TEST (owners_and_acls_are_mapped_by_name)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));
  g_autoptr (GHashTable) ids = backup_owners_new_set ();
  GVariant *then = parse_accounts (task, "{'user:anna': 1001, 'user:bob': 1002, 'user:carl': 1003, 'group:hr': 1002}");
  GVariant *now = parse_accounts (task, "{'user:anna': 1002, 'user:bob': 1001, 'user:x': 1004, 'group:hr': 2000}");

  shell (task, "mkdir d; touch a c e f; ln a b; chown 1001:1002 a; chmod 4750 a; chown 1003 c; chown 1004 e; "
               "chown 1005 f; setfacl -m u:1001:r,u:1002:w,d:g:1002:rwx d");
  backup_owners_scan (task, place, ids);
  ck_assert_str_eq (backup_task_keep (task, g_strjoinv (" ", (char **) backup_owners_name (task, ids, then))),
                    "group:hr user:anna user:bob user:carl");
  ck_assert (backup_owners_map (task, place, ids, then, now, NULL, NULL));
  ck_assert_str_eq (shell (task, "stat -c %u:%g:%a b; stat -c %u c e f; getfacl -ncE d | grep '[0-9]'"),
                    "1002:2000:4750\n60578\n60579\n1005\nuser:1001:-w-\nuser:1002:r--\ndefault:group:2000:rwx");
}
END_TEST

START_TEST (unchanged_files_of_packages_are_recognized)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));
  g_autoptr (GHashTable) packaged = NULL;
  g_autoptr (GString) found = g_string_new (NULL);

  shell (
    task,
    "mkdir -p dpkg/info ucf; for name in a b c d e f; do echo $name >$name; done; ln -s a g; "
    "printf \"$PWD/%s\\n\" a b c d g >dpkg/info/p.list; md5sum $PWD/a $PWD/b | sed 's, /, ,' >dpkg/info/p.md5sums; "
    "md5sum $PWD/c $PWD/d | awk '{ print \"\", $2, $1 }' >dpkg/status; md5sum $PWD/e >ucf/hashfile; "
    "echo edit | tee b >d");
  packaged = backup_packaged_read (place);
  for (const char *name = "abcdefg"; *name != '\0'; name++)
    g_string_append_c (found,
                       "SEP"[backup_packaged_get_origin (packaged, backup_task_format (task, "%s/%c", place, *name))]);
  ck_assert_str_eq (found->str, "PEPEPSP");
}
END_TEST

/* The names say nothing. */
START_TEST (databases_are_recognized)
{
  g_autoptr (BackupTask) task =
    backup_task_new ("job", place, g_variant_new_parsed ("{'settings': <{'Exclude': <['cache']>}>}"));
  g_autoptr (GPtrArray) databases = g_ptr_array_new (), found = g_ptr_array_new ();
  int mapped;

  shell (
    task,
    "mkdir -p a/mysql b/c/global d cache; touch a/ibdata1 b/c/global/pg_control b/c/PG_VERSION d/appendonly.aof.manifest; "
    "printf 'SQLite format 3' >e; truncate -s 4096 e f.db; cp e cache; ln -s e g; echo row | tee h i log read e-wal");
  ck_assert_int_ge (open (backup_task_format (task, "%s/h", place), O_RDWR), 0);
  ck_assert_int_ge (open (backup_task_format (task, "%s/e-wal", place), O_RDWR), 0);
  ck_assert_int_ge (open (backup_task_format (task, "%s/log", place), O_WRONLY), 0);
  ck_assert_int_ge (open (backup_task_format (task, "%s/read", place), O_RDONLY), 0);
  mapped = open (backup_task_format (task, "%s/i", place), O_RDWR);
  ck_assert_ptr_ne (mmap (NULL, 4, PROT_READ | PROT_WRITE, MAP_SHARED, mapped, 0), MAP_FAILED);
  /* Only root can follow the links to mapped files. */
  if (geteuid () == 0)
    close (mapped);
  backup_databases_find (task, place, G_MAXINT, databases);
  for (guint i = 0; i < databases->len; i++)
    {
      const BackupDatabase *database = databases->pdata[i];

      g_ptr_array_add (found,
                       (char *) backup_task_format (task, "%s=%s", database->path + strlen (place), database->kind));
    }
  g_ptr_array_sort (found, cluster_compare_strings);
  g_ptr_array_add (found, NULL);
  ck_assert_str_eq (backup_task_keep (task, g_strjoinv (" ", (char **) found->pdata)),
                    "/a=mariadb /b/c=postgresql /d=redis /e=sqlite /h=open /i=open");
}
END_TEST

START_TEST (a_database_without_a_copy_must_not_change)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));
  g_autoptr (GPtrArray) databases = g_ptr_array_new (), saved = g_ptr_array_new ();

  shell (task, "mkdir level; touch level/CURRENT level/LOCK");
  backup_databases_find (task, place, G_MAXINT, databases);
  ck_assert (backup_databases_copy (task, databases, "/dev/null/work", saved, NULL));
  ck_assert (backup_databases_check (task, databases, NULL));
  shell (task, "echo row >>level/CURRENT");
  ck_assert (!backup_databases_check (task, databases, NULL));
}
END_TEST

START_TEST (a_copy_is_compared_by_its_files)
{
  g_autoptr (BackupTask) task = backup_task_new ("job", place, g_variant_new ("a{sv}", NULL));

  ck_assert_str_eq (shell (task, "mkdir db work; mkfifo db/pipe; echo 1 >db/rows; set -- $PWD/db $PWD/work; "
                                 "\"$0\" copy other $1 $1 $2; \"$0\" compare $1 $2 && echo same; "
                                 "echo 2 >db/rows; \"$0\" compare $1 $2 >/dev/null || echo changed; "
                                 "rm -r db; \"$0\" compare $1 $2 >/dev/null || echo gone"),
                    "same\nchanged\ngone");
}
END_TEST

static TCase *
create_file_cases (void)
{
  TCase *cases = tcase_create ("files");

  tcase_set_timeout (cases, 60);
  tcase_add_checked_fixture (cases, make_place, remove_place);
  if (cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("unshare", "-rm", "true") }, 30000, NULL, NULL))
    tcase_add_loop_test (cases, restored_files_choose_no_program_for_root, 0, G_N_ELEMENTS (refusals));
  else
    g_print ("Skipped restored_files_choose_no_program_for_root: it needs user namespaces\n");
  if (geteuid () == 0
      && cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("setfacl", "--version") }, 30000, NULL, NULL))
    tcase_add_test (cases, owners_and_acls_are_mapped_by_name);
  else
    g_print ("Skipped owners_and_acls_are_mapped_by_name: it needs root and setfacl\n");
  tcase_add_loop_test (cases, suggested_ids_are_free_on_both_nodes, 0, G_N_ELEMENTS (lacks));
  tcase_add_test (cases, unchanged_files_of_packages_are_recognized);
  tcase_add_test (cases, restored_files_follow_no_link);
  tcase_add_test (cases, a_failed_restore_returns_the_local_data);
  tcase_add_test (cases, nested_configuration_is_restored_whole);
  tcase_add_loop_test (cases, no_directory_is_moved_with_a_mount_in_it, 0, G_N_ELEMENTS (nestings));
  tcase_add_test (cases, databases_are_recognized);
  tcase_add_test (cases, a_copy_is_compared_by_its_files);
  tcase_add_test (cases, a_database_without_a_copy_must_not_change);
  return cases;
}

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("backup-files");
  SRunner *runner = srunner_create (suite);
  g_autofree char *program = g_canonicalize_filename (argc > 1 ? argv[1] : BACKUP_DATABASE_PROGRAM, NULL);
  int failed;

  database_program = program;
  suite_add_tcase (suite, create_file_cases ());
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
