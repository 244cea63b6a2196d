/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <sys/inotify.h>
#include <sys/mount.h>
#include <unistd.h>

#include "service-inspect-parts.h"

/* Inspects the package "post" on a small machine: empty file systems in a private mount namespace. */

#define USER 4321
#define UNIT "/lib/systemd/system/post.service"

static const char *const tops[] = { "/etc", "/home", "/opt", "/srv", "/var" };
static ServiceSurvey survey;

static void
put (const char *path, const char *text, uid_t owner)
{
  g_autofree char *directory = g_path_get_dirname (path);

  ck_assert_int_eq (g_mkdir_with_parents (directory, 0755), 0);
  ck_assert (g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, NULL));
  ck_assert_int_eq (chown (path, owner, 0), 0);
}

static void
set_up (void)
{
  ck_assert_int_eq (unshare (CLONE_NEWNS), 0);
  for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
    ck_assert_int_eq (mount ("none", tops[i], "tmpfs", 0, "mode=755"), 0);
  put ("/etc/fstab", "none /opt tmpfs defaults\nnone /home tmpfs defaults\nnone /srv/ tmpfs defaults\n", 0);
  put ("/var/lib/dpkg/status", "Package: post\nPriority: optional\n\nPackage: dash\nPriority: required\n", 0);
  put ("/var/lib/dpkg/info/post:amd64.list", UNIT "\n/etc/post\n/etc/pam.d/post\n/etc/monit/post\n/usr/sbin/sendmail\n",
       0);
  put ("/var/lib/dpkg/info/dash.list", "/bin/dash\n", 0);
  put ("/var/lib/dpkg/info/perl.list", "/usr/bin/perl\n/etc/perl\n", 0);
  service_survey_init (&survey);
  g_hash_table_add (survey.uids, GUINT_TO_POINTER (USER));
  service_inspect_package (&survey, "/usr" UNIT, TRUE);
}

static void
tear_down (void)
{
  service_survey_clear (&survey);
  for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
    umount2 (tops[i], MNT_DETACH);
}

static void
assert_value (GVariant *floating, const char *expected)
{
  g_autoptr (GVariant) value = g_variant_ref_sink (floating);
  g_autofree char *text = g_variant_print (value, FALSE);

  ck_assert_str_eq (text, expected);
}

static void
assert_data (const char *configuration, const char *expected)
{
  put ("/etc/post/main.conf", configuration, 0);
  g_ptr_array_set_size (survey.data, 0);
  g_ptr_array_set_size (survey.in_homes, 0);
  service_inspect_configuration (&survey);
  service_inspect_data (&survey);
  assert_value (service_set_to_variant (survey.data), expected);
}

START_TEST (paths_are_found_outside_comments)
{
  service_survey_scan (&survey,
                       "# /no\n; /no\n// /no\nroot \"/a/b/\"; # /no\n--db=sqlite:////c/d.db http://no/no\n"
                       "maildir:/e/%d/%n /f/../g /h\xff /",
                       survey.mentions);
  assert_value (service_set_to_variant (survey.mentions), "['/a/b', '/c/d.db', '/e', '/g', '/var/mail']");
}
END_TEST

START_TEST (the_files_of_the_machine_and_of_interpreters_are_no_configuration)
{
  service_inspect_package (&survey, "/usr/bin/dash", FALSE);
  service_inspect_package (&survey, "/usr/bin/perl", FALSE);
  service_survey_scan (&survey, "/etc/hosts /etc/ssh/key /srv/run.sh /usr/share/post.conf", survey.arguments);
  service_inspect_configuration (&survey);
  assert_value (service_set_to_variant (survey.packages), "['perl', 'post']");
  assert_value (
    service_set_to_variant (survey.configuration),
    "['/etc/default/post', '/etc/pam.d/post', '/etc/perl.conf', '/etc/post', '/etc/post.*', '/etc/postd.*', '/srv/run.sh']");
  ck_assert (!survey.is_base_system);
}
END_TEST

START_TEST (data_is_found_by_owner_and_by_name)
{
  put ("/var/lib/queue/1", "x", USER);
  put ("/var/lib/queue.before-cluster/1", "x", USER);
  put ("/var/lib/other/1", "x", USER + 1);
  put ("/var/mail/ann", "x", USER + 1);
  put ("/var/spool/post/lock", "", USER);
  put ("/var/log/post/today", "x", USER);
  put ("/srv/pages/index.html", "x", 0);
  put ("/srv/wiki/a/b/upload", "x", USER);
  put ("/srv/unused/index.html", "x", 0);
  put ("/etc/post/sites-available/old", "/srv/unused", 0);
  put ("/var/lib/cluster-replicated/db", "x", USER);
  put ("/etc/postd.conf", "path = /srv/wiki", 0);
  assert_data ("/srv/pages /var/log/post",
               "['/srv/pages', '/srv/wiki', '/var/lib/queue', '/var/mail', '/var/spool/post']");
  assert_value (service_inspect_rate_data (&survey),
                "{'/srv/pages': 'named', '/srv/wiki': 'written', '/var/lib/queue': 'written', '/var/mail': 'written'}");
}
END_TEST

START_TEST (a_cache_counts_only_if_it_is_named)
{
  put ("/var/cache/post/zone", "x", USER);
  assert_data ("", "[]");
  assert_data ("options { directory \"/var/cache/post\"; };", "['/var/cache/post']");
  assert_value (service_inspect_rate_data (&survey), "{'/var/cache/post': 'doubtful'}");
}
END_TEST

START_TEST (mailboxes_are_found_in_home_directories)
{
  static const char *const settings[] = { "mail_location = maildir:~/Maildir",
                                          "# \xff\nhome_mailbox = Maildir/",
                                          "%h/Maildir",
                                          "%{home}/Maildir",
                                          "directory = $home/Maildir",
                                          "/home/%u/Maildir" };

  put ("/home/ann/Maildir/new/1", "x", USER + 1);
  put ("/home/ann/.profile", "x", USER + 1);
  assert_data ("# ~/Maildir\n ; ~/Maildir\n~/mail ~/.profile", "[]");
  for (guint i = 0; i < G_N_ELEMENTS (settings); i++)
    assert_data (settings[i], "['/home']");
  assert_value (service_inspect_rate_data (&survey), "{'/home': 'written'}");
  service_set_add (survey.skipped, "/home");
  assert_data (settings[0], "[]");
}
END_TEST

START_TEST (data_on_other_mounts_does_not_hold_a_group)
{
  put ("/srv/wiki/disk/page", "x", USER);
  put ("/etc/fstab", "none /srv tmpfs noauto\n", 0);
  assert_data ("/srv/wiki", "['/srv/wiki']");
  assert_value (service_inspect_rate_data (&survey), "{'/srv/wiki': 'doubtful'}");
  service_set_add (survey.skipped, "/srv/wiki/disk");
  assert_value (service_inspect_rate_data (&survey), "{}");
  ck_assert_int_eq (symlink ("/srv/wiki/disk", "/var/lib/post"), 0);
  assert_data ("/var/lib/post", "['/srv/wiki']");
  assert_value (g_variant_new_take_string (service_inspect_resolve (&survey, "/var/lib/post/")), "'/srv/wiki/disk'");
}
END_TEST

START_TEST (an_argument_may_contain_blanks_and_punctuation)
{
  static const char *const words[] = { "/srv/customer files", "--root=/srv/a,b (old)", "-/srv/x:y", "-d/srv/#1",
                                       "/bin/app /srv/plain" };

  put ("/srv/customer files/a", "x", 0);
  put ("/srv/customer/a", "x", 0);
  put ("/srv/a,b (old)/a", "x", 0);
  put ("/srv/x:y/a", "x", 0);
  put ("/srv/#1/a", "x", 0);
  put ("/srv/plain/a", "x", 0);
  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    service_survey_add_argument (&survey, words[i]);
  assert_data ("", "['/srv/#1', '/srv/a,b (old)', '/srv/customer files', '/srv/plain', '/srv/x:y']");
}
END_TEST

static void
put_link (const char *path, const char *target, uid_t owner)
{
  ck_assert_int_eq (symlink (target, path), 0);
  ck_assert_int_eq (lchown (path, owner, 0), 0);
}

START_TEST (links_that_leave_the_data_or_the_configuration_are_followed)
{
  put ("/var/lib/post/queue", "x", USER);
  put ("/etc/post/main.conf", "", 0);
  put ("/etc/wiki/settings.php", "x", 0);
  put ("/etc/other/secret", "x", 0);
  put ("/etc/hosts", "x", 0);
  put ("/home/deploy/site.inc", "x", 0);
  put ("/home/uploads/picture", "x", USER);
  ck_assert_int_eq (chown ("/home/uploads", USER, 0), 0);
  put ("/var/cache/wiki/page", "x", USER);
  put_link ("/var/lib/post/settings.php", "../../../etc/wiki/settings.php", 0);
  put_link ("/var/lib/post/uploads", "/home/uploads", USER);
  put_link ("/var/lib/post/secret", "/etc/other/secret", USER);
  put_link ("/var/lib/post/pages", "/var/cache/wiki", 0);
  put_link ("/var/lib/post/hosts", "/etc/hosts", 0);
  put_link ("/var/lib/post/loop", "loop", 0);
  put_link ("/home/uploads/back", "/var/lib/post", USER);
  put_link ("/etc/post/site", "/home/deploy/site.inc", 0);
  assert_data ("", "['/var/lib/post']");
  service_inspect_links (&survey);
  assert_value (service_set_to_variant (survey.linked), "['/etc/wiki/settings.php', '/home/deploy/site.inc']");
  assert_value (service_set_to_variant (survey.data), "['/home/uploads', '/var/lib/post']");
}
END_TEST

START_TEST (only_a_binary_log_is_data)
{
  put ("/var/log/post/today", "text", USER);
  put ("/var/log/db/error", "text", USER);
  ck_assert (g_file_set_contents ("/var/log/db/bin.000001", "\376bin\0\1", 6, NULL));
  ck_assert (g_file_set_contents ("/var/log/wtmp", "\7\0\0\0", 4, NULL));
  service_inspect_add_open_file (&survey, "/var/log/post/today");
  service_inspect_add_open_file (&survey, "/var/log/wtmp");
  service_inspect_add_open_file (&survey, "/var/log/db/bin.000001");
  assert_value (service_inspect_rate_data (&survey), "{'/var/log/db': 'written'}");
}
END_TEST

START_TEST (observed_paths_become_lessons_for_all_nodes)
{
  g_autoptr (GVariant) lessons = g_variant_ref_sink (g_variant_new_parsed (
    "{'unit': 'post', '/etc/known': 'file', '/srv/share/old': 'file', '/srv/share': 'data', '/home/code': 'bulk'}"));
  g_autoptr (GVariant) record = g_variant_ref_sink (g_variant_new_parsed (
    "(['/etc/known', '/etc/new', '/etc/post/main.conf', '/etc/gone', '/srv/share/a', '/home/lib/'],"
    " ['/var/opt/app/uploads/2027/'])"));
  g_autoptr (GPtrArray) files = NULL;

  put ("/etc/known", "x", 0);
  put ("/etc/new", "x", 0);
  put ("/srv/share/a", "x", 0);
  put ("/home/lib/a", "x", 0);
  put ("/home/code/a/b", "x", 0);
  put ("/home/code/__pycache__/b", "x", 0);
  put ("/var/opt/app/uploads/2027/a", "x", USER + 1);
  ck_assert_int_eq (chown ("/var/opt/app/uploads", USER + 1, 0), 0);
  assert_data ("", "[]");
  service_inspect_recall_data (&survey, lessons, record);
  assert_value (service_set_to_variant (survey.data), "['/srv/share', '/var/opt/app/uploads']");
  assert_value (service_inspect_list_news (&survey, lessons, record),
                "{'/var/opt/app/uploads': 'data', '/etc/new': 'file', '/home/lib': 'bulk'}");
  files = service_inspect_recall_files (&survey, lessons);
  assert_value (service_set_to_variant (files), "['/etc/known']");
  assert_value (service_inspect_measure_bulk (&survey, lessons), "{'/home/code': '1 files'}");
}
END_TEST

START_TEST (code_in_a_named_directory_is_compared)
{
  static const char *const reads[] = { "/opt/inv/helper.py", "/opt/inv/db/old",   "/opt/inv/open/old",
                                       "/opt/inv/own/a",     "/opt/lib/a.py",     "/opt/share/a",
                                       "/srv/app/a.js",      "/srv/pages/a.html", "/var/lib/post/a" };
  g_autoptr (GVariant) lessons = g_variant_ref_sink (g_variant_new ("a{ss}", NULL));
  g_autoptr (GVariant) record = g_variant_ref_sink (g_variant_new (
    "(@as@as)", g_variant_new_strv (reads, G_N_ELEMENTS (reads)), g_variant_new_parsed ("['/opt/inv/db/']")));

  for (guint i = 0; i < G_N_ELEMENTS (reads); i++)
    put (reads[i], "x", 0);
  put ("/opt/share/b", "x", USER);
  ck_assert_int_eq (chown ("/opt/inv/own", USER, 0), 0);
  service_set_add (survey.written, "/opt/inv/open/new");
  service_inspect_start_path (&survey, "/opt/inv", TRUE);
  service_inspect_start_path (&survey, "/srv/app/a.js", TRUE);
  service_inspect_start_path (&survey, "/srv/pages", FALSE);
  service_inspect_start_path (&survey, "/var/lib/post", TRUE);
  service_inspect_add_data (&survey, "/opt/lib");
  service_inspect_add_data (&survey, "/var/lib/post");
  service_survey_scan (&survey, "/opt/inv /opt/share /srv/app /srv/pages", survey.arguments);
  service_inspect_data (&survey);
  service_inspect_recall_data (&survey, lessons, record);
  assert_value (service_set_to_variant (survey.data),
                "['/opt/inv', '/opt/lib', '/opt/share', '/srv/app', '/srv/pages', '/var/lib/post']");
  assert_value (
    service_inspect_list_news (&survey, lessons, record),
    "{'/opt/inv/db': 'data', '/opt/inv/helper.py': 'file', '/opt/lib/a.py': 'file', '/srv/app/a.js': 'file'}");
}
END_TEST

START_TEST (a_link_that_selects_a_release_is_compared)
{
  g_autoptr (GVariant) none = g_variant_ref_sink (g_variant_new ("a{ss}", NULL)), lessons = NULL;

  put ("/opt/shop/releases/3/app.py", "x", 0);
  put ("/srv/disk/a", "x", 0);
  put_link ("/opt/shop/current", "releases/3", 0);
  put_link ("/opt/live", "/opt/shop/current/", 0);
  put_link ("/opt/loop", "loop", 0);
  put_link ("/opt/moved", "/srv/disk", 0);
  service_set_add (survey.skipped, "/srv/disk");
  service_inspect_start_path (&survey, "/", TRUE);
  service_inspect_start_path (&survey, "/bin/sh", TRUE);
  service_inspect_start_path (&survey, "/opt/loop", TRUE);
  service_inspect_start_path (&survey, "/opt/moved/a", TRUE);
  service_inspect_start_path (&survey, "/opt/live/app.py", TRUE);
  assert_value (service_set_to_variant (survey.code), "['/opt/shop/releases/3']");
  lessons = g_variant_ref_sink (service_inspect_list_news (&survey, none, NULL));
  assert_value (service_inspect_measure_bulk (&survey, lessons),
                "{'/opt/live': 'a link to /opt/shop/current/', '/opt/shop/current': 'a link to releases/3'}");
  ck_assert_int_eq (unlink ("/opt/shop/current"), 0);
  assert_value (service_inspect_measure_bulk (&survey, lessons),
                "{'/opt/live': 'a broken link to /opt/shop/current/', '/opt/shop/current': 'no link'}");
}
END_TEST

/* Returns the bytes of inotify's events for what an inspection opens in a directory with @count subdirectories. */
static gssize
measure_opens (guint count)
{
  int watch = inotify_init1 (IN_NONBLOCK);
  char events[65536];
  gssize size;

  for (guint i = 0; i < count; i++)
    {
      g_autofree char *path = g_strdup_printf ("/srv/pages/%u", i);

      g_mkdir_with_parents (path, 0755);
    }
  ck_assert_int_ge (inotify_add_watch (watch, "/srv/pages", IN_OPEN | IN_CLOSE), 0);
  assert_data ("/srv/pages", "['/srv/pages']");
  assert_value (service_inspect_rate_data (&survey), "{'/srv/pages': 'named'}");
  size = read (watch, events, sizeof events);
  close (watch);
  return size;
}

START_TEST (ten_times_the_data_costs_no_more)
{
  gssize small = measure_opens (600);

  ck_assert (small > 0 && small < 1000);
  ck_assert_int_eq (measure_opens (6000), small);
}
END_TEST

static const struct
{
  const char *unit, *setting, *command, *user, *test;
} checks[] = {
  { "haproxy.service", "ExecReload", "/bin/app -c $CONFIG", "", "haproxy -c -f /etc/haproxy/haproxy.cfg" },
  { "app.service", "ExecStartPre", "/bin/app -t -g 'a b;'", "", "/bin/app -t -g 'a b;'" },
  { "app.service", "ExecReload", "/bin/appctl configtest", "", "/bin/appctl configtest" },
  { "app.service", "ExecStartPre", "/bin/app-checkconf", "", "/bin/app-checkconf" },
  { "app.service", "ExecStartPre", "/bin/app -t", "app", NULL },
  { "app.service", "ExecStartPre", "/bin/app -t -c $CONFIG", "", NULL },
  { "app.service", "ExecStartPre", "/bin/app -t 5", "", NULL },
  { "app.service", "ExecStartPre", "/bin/other -t", "", NULL },
};

static GVariant *
new_commands (const char *line)
{
  g_auto (GStrv) words = NULL;

  ck_assert (g_shell_parse_argv (line, NULL, &words, NULL));
  return g_variant_new_parsed ("[(%s, %^as, false, @t 0, @t 0, @t 0, @t 0, @u 0, 0, 0)]", words[0], words);
}

START_TEST (a_configuration_test_is_known_or_shown_by_the_unit)
{
  g_autoptr (GVariant) settings =
    g_variant_ref_sink (g_variant_new_parsed ("{'ExecStart': %v, %s: %v, 'User': <%s>}", new_commands ("/bin/app"),
                                              checks[_i].setting, new_commands (checks[_i].command), checks[_i].user));
  g_autofree char *test = service_inspect_find_test (checks[_i].unit, settings);

  ck_assert_pstr_eq (test, checks[_i].test);
}
END_TEST

int
main (void)
{
  Suite *suite;
  TCase *tests;
  SRunner *runner;
  int n_failed;

  if (unshare (CLONE_NEWNS) != 0 || mount (NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
    {
      puts ("needs root, for a mount namespace");
      return 77;
    }
  suite = suite_create ("service-inspection");
  tests = tcase_create ("all");
  runner = srunner_create (suite);
  tcase_set_timeout (tests, 30);
  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_add_test (tests, paths_are_found_outside_comments);
  tcase_add_test (tests, the_files_of_the_machine_and_of_interpreters_are_no_configuration);
  tcase_add_test (tests, data_is_found_by_owner_and_by_name);
  tcase_add_test (tests, a_cache_counts_only_if_it_is_named);
  tcase_add_test (tests, mailboxes_are_found_in_home_directories);
  tcase_add_test (tests, data_on_other_mounts_does_not_hold_a_group);
  tcase_add_test (tests, an_argument_may_contain_blanks_and_punctuation);
  tcase_add_test (tests, links_that_leave_the_data_or_the_configuration_are_followed);
  tcase_add_test (tests, only_a_binary_log_is_data);
  tcase_add_test (tests, observed_paths_become_lessons_for_all_nodes);
  tcase_add_test (tests, code_in_a_named_directory_is_compared);
  tcase_add_test (tests, a_link_that_selects_a_release_is_compared);
  tcase_add_test (tests, ten_times_the_data_costs_no_more);
  tcase_add_loop_test (tests, a_configuration_test_is_known_or_shown_by_the_unit, 0, G_N_ELEMENTS (checks));
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
