/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <sys/fanotify.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "service-observer-queue.h"
#include "service-observer-record.h"

/* Observes this process on a small machine: empty file systems in a private mount namespace. */

static const char *const tops[] = { "/etc", "/srv", "/var" };
static ServicePackages *packages;
static ServiceRecord *record;
static GString *events;
static gboolean is_stranger;

static void
put_bytes (const char *path, const char *data, gssize size)
{
  g_autofree char *directory = g_path_get_dirname (path);

  ck_assert_int_eq (g_mkdir_with_parents (directory, 0755), 0);
  ck_assert (g_file_set_contents_full (path, data, size, G_FILE_SET_CONTENTS_NONE, 0644, NULL));
}

static void
use (const char *path, gboolean is_write)
{
  put_bytes (path, "text", -1);
  service_record_note (record, path, is_write);
}

static void
assert_record (const char *expected)
{
  GVariant *news = service_record_settle (record);
  g_autoptr (GVariant) value = news != NULL ? g_variant_ref_sink (news) : NULL;
  g_autofree char *text = value != NULL ? g_variant_print (value, FALSE) : NULL;

  ck_assert_pstr_eq (text, expected);
}

static void
set_up (void)
{
  ck_assert_int_eq (unshare (CLONE_NEWNS), 0);
  for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
    ck_assert_int_eq (mount ("none", tops[i], "tmpfs", 0, "mode=755"), 0);
  put_bytes ("/var/lib/post/shipped", "text", -1);
  put_bytes ("/var/lib/post/patched", "text", -1);
  put_bytes ("/var/lib/dpkg/status",
             "Package: post\nConffiles:\n /etc/plain 1cb251ec0d568de6a929b520c4aed8d1\n"
             " /etc/edited 00000000000000000000000000000000 obsolete\nDescription: mail\n",
             -1);
  put_bytes ("/var/lib/dpkg/info/post.list", "/etc/plain\n/etc/edited\n/var/lib/post/shipped\n/var/lib/post/patched\n",
             -1);
  packages = service_packages_new ();
  record = service_record_new (packages, NULL);
  events = g_string_new (NULL);
}

static void
tear_down (void)
{
  g_string_free (events, TRUE);
  service_record_free (record);
  service_packages_free (packages);
  for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
    umount2 (tops[i], MNT_DETACH);
}

START_TEST (a_file_counts_unless_a_package_has_installed_it_so)
{
  const struct timespec later[] = { { .tv_nsec = UTIME_OMIT }, { .tv_sec = time (NULL) + 60 } };

  ck_assert_int_eq (utimensat (AT_FDCWD, "/var/lib/post/patched", later, 0), 0);
  service_record_note (record, "/var/lib/post/shipped", FALSE);
  service_record_note (record, "/var/lib/post/patched", FALSE);
  use ("/etc/plain", FALSE);
  use ("/etc/edited", FALSE);
  use ("/etc/ssl/private/site.key", FALSE);
  assert_record ("(['/etc/edited', '/etc/ssl/private/site.key', '/var/lib/post/patched'], [])");
  use ("/etc/edited", FALSE);
  assert_record (NULL);
}
END_TEST

static const char *const harmless[] = {
  "/etc/passwd",
  "/etc/resolv.conf",
  "/etc/ld.so.cache",
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/mysql/debian.cnf",
  "/etc/ssl/private/ssl-cert-snakeoil.key",
  "/var/log/samba/log.smbd",
  "/var/cache/samba/names.tdb",
  "/var/tmp/upload",
  "/var/lib/php/sessions/sess_1",
  "/var/lib/nginx/body/1",
  "/var/spool/exim4/db/retry",
  "/srv/app/app.log",
  "/srv/app/app.pid",
  "/srv/app/__pycache__/app.pyc",
};

START_TEST (the_files_of_the_machine_logs_and_caches_do_not_count)
{
  use (harmless[_i], FALSE);
  use (harmless[_i], TRUE);
  assert_record (NULL);
}
END_TEST

START_TEST (a_write_counts_if_it_leaves_data)
{
  use ("/srv/share/plans/new\n\xff", TRUE);
  use ("/srv/single.db", TRUE);
  use ("/srv/renamed/file.part", TRUE);
  ck_assert_int_eq (rename ("/srv/renamed/file.part", "/srv/renamed/file"), 0);
  use ("/srv/scratch/file", TRUE);
  ck_assert_int_eq (unlink ("/srv/scratch/file"), 0);
  put_bytes ("/var/log/db/bin.000001", "\376bin\0\1", 6);
  service_record_note (record, "/var/log/db/bin.000001", TRUE);
  assert_record ("([], ['/srv/renamed/', '/srv/share/plans/', '/srv/single.db', '/var/log/db/'])");
}
END_TEST

START_TEST (many_files_become_their_directory)
{
  for (guint i = 0; i < 400; i++)
    {
      g_autofree char *code = g_strdup_printf ("/srv/app/lib/%u/code", i),
                      *data = g_strdup_printf ("/srv/files/%u/a", i);

      use (code, FALSE);
      use (data, TRUE);
    }
  use ("/etc/app", FALSE);
  assert_record ("(['/etc/app', '/srv/app/lib/'], ['/srv/files/'])");
}
END_TEST

START_TEST (a_record_is_bounded)
{
  g_autoptr (GVariant) news = NULL;

  for (guint i = 0; i < 2000; i++)
    {
      g_autofree char *path = g_strdup_printf ("/srv/%u", i);

      use (path, FALSE);
    }
  news = g_variant_ref_sink (service_record_settle (record));
  ck_assert_uint_lt (g_variant_get_size (news), 4000);
}
END_TEST

static gpointer
find_cb (int pid, gpointer user_data)
{
  return pid == getpid () && !is_stranger ? events : NULL;
}

static void
note_cb (gpointer found, const char *path, gboolean is_write, gpointer user_data)
{
  g_string_append_printf (found, "%s %s;", is_write ? "write" : "open", path);
}

static gboolean
is_common_cb (const char *path, gpointer user_data)
{
  return g_str_has_suffix (path, "/shipped");
}

static const ServiceQueueListener listener = { find_cb, note_cb, is_common_cb };

static void
assert_events (const char *expected)
{
  while (g_main_context_iteration (NULL, FALSE))
    continue;
  ck_assert_str_eq (events->str, expected);
  g_string_truncate (events, 0);
}

START_TEST (a_queue_names_the_files)
{
  g_autoptr (ServiceQueue) opens = service_queue_new (FALSE, _i, &listener);
  g_autoptr (ServiceQueue) writes = service_queue_new (TRUE, _i, &listener);

  ck_assert (service_queue_add_mount (opens, "/var") && service_queue_add_mount (writes, "/srv"));
  close (open ("/var/lib/post/shipped", O_RDONLY));
  assert_events ("open /var/lib/post/shipped;");
  put_bytes ("/srv/a b/c", "text", -1);
  assert_events ("write /srv/a b/c;");
}
END_TEST

START_TEST (a_busy_file_is_ignored_for_a_while)
{
  g_autoptr (ServiceQueue) queue = service_queue_new (FALSE, _i, &listener);

  ck_assert (service_queue_add_mount (queue, "/var"));
  for (guint i = 0; i < 10; i++)
    {
      close (open ("/var/lib/post/shipped", O_RDONLY));
      assert_events (i < 4 ? "open /var/lib/post/shipped;" : "");
    }
  service_queue_forget (queue);
  close (open ("/var/lib/post/shipped", O_RDONLY));
  assert_events ("open /var/lib/post/shipped;");
}
END_TEST

START_TEST (other_processes_mute_only_common_files)
{
  g_autoptr (ServiceQueue) queue = service_queue_new (FALSE, FALSE, &listener);

  ck_assert (service_queue_add_mount (queue, "/var"));
  for (guint i = 0; i <= 20; i++)
    {
      is_stranger = i < 20;
      close (open ("/var/lib/post/shipped", O_RDONLY));
      close (open ("/var/lib/post/patched", O_RDONLY));
      assert_events (is_stranger ? "" : "open /var/lib/post/patched;");
    }
}
END_TEST

START_TEST (a_queue_listens_again_after_a_flood)
{
  g_autoptr (ServiceQueue) queue = service_queue_new (TRUE, TRUE, &listener);

  ck_assert (service_queue_add_mount (queue, "/srv"));
  is_stranger = TRUE;
  for (guint i = 0; i < 150000; i++)
    {
      g_autofree char *path = g_strdup_printf ("/srv/%u", i);

      close (creat (path, 0644));
      unlink (path);
      if (i % 200 == 0)
        g_main_context_iteration (NULL, FALSE);
    }
  is_stranger = FALSE;
  while (strstr (events->str, "write /srv/after;") == NULL)
    {
      put_bytes ("/srv/after", "text", -1);
      g_main_context_iteration (NULL, TRUE);
    }
}
END_TEST

START_TEST (waiting_events_keep_no_mount_busy)
{
  g_autoptr (ServiceQueue) queue = service_queue_new (TRUE, TRUE, &listener);

  ck_assert (service_queue_add_mount (queue, "/srv"));
  put_bytes ("/srv/first", "text", -1);
  assert_events ("write /srv/first;");
  put_bytes ("/srv/directory/second", "text", -1);
  ck_assert_int_eq (umount ("/srv"), 0);
  assert_events ("");
}
END_TEST

int
main (void)
{
  Suite *suite;
  TCase *tests;
  SRunner *runner;
  int n_failed;

  if (unshare (CLONE_NEWNS) != 0 || mount (NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0
      || close (fanotify_init (FAN_CLASS_NOTIF, O_RDONLY)) != 0)
    {
      puts ("needs root, for a mount namespace and fanotify");
      return 77;
    }
  suite = suite_create ("service-observer");
  tests = tcase_create ("all");
  runner = srunner_create (suite);
  tcase_set_timeout (tests, 30);
  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_add_test (tests, a_file_counts_unless_a_package_has_installed_it_so);
  tcase_add_loop_test (tests, the_files_of_the_machine_logs_and_caches_do_not_count, 0, G_N_ELEMENTS (harmless));
  tcase_add_test (tests, a_write_counts_if_it_leaves_data);
  tcase_add_test (tests, many_files_become_their_directory);
  tcase_add_test (tests, a_record_is_bounded);
  tcase_add_loop_test (tests, a_queue_names_the_files, 0, 2);
  tcase_add_loop_test (tests, a_busy_file_is_ignored_for_a_while, 0, 2);
  tcase_add_test (tests, other_processes_mute_only_common_files);
  tcase_add_test (tests, a_queue_listens_again_after_a_flood);
  tcase_add_test (tests, waiting_events_keep_no_mount_busy);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
