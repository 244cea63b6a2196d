/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <unistd.h>

#include "service-cron-disk.h"
#include "service-cron-merge.h"

/* The cron files of two machines in temporary directories, with the real dpkg-divert. */

#define ID "0123456789abcdef"
#define GUARD "cluster-runs-here --job " ID " wiki || exit 0; "
#define COPY "cluster-runs-here --copied-job " ID " wiki || exit 0; "
#define DUMP "0 2 * * * root mysqldump wiki | gzip >/var/backups/wiki.gz\n"
#define SHIPPED "5 3 * * * root /usr/sbin/upkeep\n"

typedef struct
{
  char *root;
  GVariant *previous;
  char **had;
  char *warnings;
} Machine;

static Machine one, two;
static GVariant *record;
static const char *added[2], *excluded[2], *storage[2];

static void
put (Machine *machine, const char *path, const char *text)
{
  g_autofree char *real = g_strconcat (machine->root, path, NULL), *directory = g_path_get_dirname (real);

  g_mkdir_with_parents (directory, 0755);
  ck_assert (g_file_set_contents (real, text, -1, NULL));
  g_chmod (real, g_str_has_prefix (text, "#!") ? 0755 : 0600);
}

/* The text is valid until the next call. */
static const char *
get (Machine *machine, const char *path)
{
  g_autofree char *real = g_strconcat (machine->root, path, NULL);
  static char *text;

  g_clear_pointer (&text, g_free);
  return g_file_get_contents (real, &text, NULL, NULL) ? text : "(missing)";
}

#define assert_has(machine, path, part)                                                                                \
  ck_assert_msg (strstr (get (machine, path), part) != NULL, "%s", get (machine, path))

/* Returns the commands that cron would run on the owner. */
static char *
list_active (Machine *machine)
{
  g_autoptr (ServiceCronFiles) files = service_cron_files_read (machine->root);
  g_autoptr (GPtrArray) jobs = service_cron_files_list_jobs (files);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < jobs->len; i++)
    {
      const ServiceCronLine *job = jobs->pdata[i];

      if (job->mark != SERVICE_CRON_RETIRED)
        g_string_append_printf (text, "%s%s %s\n", job->detail, job->schedule, job->command);
    }
  return g_string_free (text, FALSE);
}

static void
pass (Machine *machine, gboolean is_owner)
{
  g_autoptr (GVariant) clues = g_variant_ref_sink (g_variant_new_parsed (
    "{'units': <['mariadb.service']>, 'packages': <['mariadb-server', 'python3']>, 'users': <['www-data']>, "
    "'paths': <['/etc/mysql', '/etc/mariadb.*', '/etc/galera/a', '/data/sites/wiki']>, 'data': <['/var/lib/mediawiki/images', '/home', '/var/lib/php/sessions']>}"));
  g_autoptr (ServiceCronFiles) files = service_cron_files_read (machine->root);
  g_autoptr (ServiceCronChoice) choice = service_cron_choice_new (files, clues);
  g_autoptr (GHashTable) foreign = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GError) error = NULL;
  g_auto (ServiceCronMerge) merge = {
    files,   choice,  ID, "wiki", added, excluded, record, machine->previous, (const char *const *) machine->had,
    foreign, is_owner
  };

  service_cron_merge_run (&merge);
  ck_assert_msg (service_cron_files_save (files, &error), "%s", error != NULL ? error->message : "");
  if (is_owner)
    {
      g_clear_pointer (&record, g_variant_unref);
      record = g_variant_ref (merge.result);
    }
  g_clear_pointer (&machine->previous, g_variant_unref);
  machine->previous = record != NULL ? g_variant_ref (record) : NULL;
  g_ptr_array_add (merge.keys, NULL);
  g_ptr_array_add (merge.warnings, NULL);
  g_strfreev (machine->had);
  g_free (machine->warnings);
  machine->had = g_strdupv ((char **) merge.keys->pdata);
  machine->warnings = g_strjoinv ("\n", (char **) merge.warnings->pdata);
}

/* A second round must change nothing. */
static void
settle (Machine *owner, Machine *standby)
{
  g_autoptr (GVariant) first = NULL;

  pass (owner, TRUE);
  pass (standby, FALSE);
  first = g_variant_ref (record);
  pass (owner, TRUE);
  pass (standby, FALSE);
  ck_assert (g_variant_equal (first, record));
}

static void
release (Machine *machine, gboolean is_last_owner)
{
  g_autoptr (ServiceCronFiles) files = service_cron_files_read (machine->root);

  service_cron_merge_release (files, ID, is_last_owner, (char **) storage);
  ck_assert (service_cron_files_save (files, NULL));
}

static void
install (Machine *machine, const char *shipped)
{
  g_autofree char *sum = g_compute_checksum_for_string (G_CHECKSUM_MD5, shipped, -1);
  g_autofree char *status =
    g_strdup_printf ("Package: mariadb-server\nSource: mariadb (1)\nConffiles:\n /etc/cron.d/upkeep %s\n\n"
                     "Package: mariadb-client\nSource: mariadb\n\nPackage: python3\n\n"
                     "Package: logrotate\nConffiles:\n /etc/cron.daily/logrotate %s\n",
                     sum, sum);

  put (machine, "/var/lib/dpkg/status", status);
  put (machine, "/var/lib/dpkg/info/mariadb-server.list", "/lib/systemd/system/mariadb.service\n");
  put (machine, "/var/lib/dpkg/info/mariadb-client.list", "/usr/bin/mysqldump\n");
  put (machine, "/var/lib/dpkg/info/python3.list", "/usr/bin/pydoc3\n");
}

static void
set_up (void)
{
  for (Machine *machine = &one; machine != NULL; machine = machine == &one ? &two : NULL)
    {
      *machine = (Machine){ .root = g_dir_make_tmp ("cron-XXXXXX", NULL), .had = g_new0 (char *, 1) };
      install (machine, SHIPPED);
      put (machine, "/etc/cron.d/.placeholder", "");
      put (machine, "/etc/cron.daily/logrotate", "#!/bin/sh\nls /etc/mysql\n");
      put (machine, "/var/spool/cron/crontabs/.placeholder", "");
      put (machine, "/usr/local/bin/nightly", "#!/bin/sh\nset -e\nmysqldump wiki\n");
      put (machine, "/usr/local/bin/save-host",
           "#!/bin/sh\nTREES=\"/etc /var/lib/mediawiki\"\ntar czf /b/$(date +%F).tgz \\\n  $TREES\n");
      put (machine, "/usr/local/bin/save-wiki",
           "#!/bin/sh\nTO=/root\ncd /\ndf / /var\necho $((4 / 2))\nrsync -a /var/lib/mediawiki \"$TO\"/ 2>&1\n");
      put (machine, "/usr/local/bin/tidy", "#!/bin/sh\n# not /etc/mysql\nrm /tmp/x\n");
    }
  added[0] = excluded[0] = storage[0] = NULL;
}

static void
tear_down (void)
{
  for (Machine *machine = &one; machine != NULL; machine = machine == &one ? &two : NULL)
    {
      g_autoptr (GSubprocess) remover =
        g_subprocess_new (G_SUBPROCESS_FLAGS_NONE, NULL, "rm", "-rf", machine->root, NULL);

      g_subprocess_wait (remover, NULL, NULL);
      g_clear_pointer (&machine->previous, g_variant_unref);
      g_strfreev (machine->had);
      g_free (machine->warnings);
      g_free (machine->root);
    }
  g_clear_pointer (&record, g_variant_unref);
}

static const struct
{
  const char *line;
  gboolean is_taken;
} choices[] = {
  { DUMP, TRUE },
  { "@daily\troot  PW='a b' nice -n 5 /usr/bin/mysqldump wiki >/b/$(date +\\%F) # \xff %in%put \n", TRUE },
  { "* * * * * www-data php /usr/share/mediawiki/maintenance/runJobs.php\n", TRUE },
  { "* * * * * root tar cf /b/x '/etc/mysql'\n", TRUE },
  { "* * * * * root cat /etc/mariadb.conf\n", TRUE },
  { "* * * * * root nightly\n", TRUE },
  { "@daily root tar czf /var/backups/host.tgz /etc /var/lib/mediawiki\n", FALSE },
  { "@daily root find /var/log /var/lib/mediawiki -name '*.old' -delete\n", FALSE },
  { "@daily root nice restic backup /var/lib/mediawiki /home/ >/dev/null 2>&1\n", FALSE },
  { "@daily root rsync -a --exclude /var/lib/mediawiki / host:/b\n", FALSE },
  { "@daily root rm -f /var/lib/mediawiki/*.old /var/log/*.old\n", FALSE },
  { "@daily root tar cf /b/x /etc/mysql /data/sites\n", FALSE },
  { "@daily root tar cf /b/x -C / etc var/lib/mediawiki\n", FALSE },
  { "@daily root mysqldump wiki >/b/w; cd /etc && tar cf /b/x .\n", FALSE },
  { "@daily root save-host\n", FALSE },
  { "@daily root save-wiki\n", TRUE },
  { "@daily root tar cf /var/backups/x /etc/galera /var/lib/mediawiki >>/var/log/x.log 2>&1\n", TRUE },
  { "@daily root cd /root && mysqldump wiki >w.sql && cp w.sql /home/\n", TRUE },
  { "@daily root tar czf /var/backups/w-$(date +\\%F).tgz -C /var/lib mediawiki\n", TRUE },
  { "@daily root tar czf /b/x --directory=/var/lib ./mediawiki/images\n", TRUE },
  { "@daily root cd /var/lib && tar czf /b/x mediawiki\n", TRUE },
  { "@daily root sh -c 'cd /var; rsync -a lib/mediawiki/ /b'\n", TRUE },
  { "@daily root tar czf /b/x -C /var/lib other\n", FALSE },
  { "@daily root cd /etc && systemctl reload mysql\n", FALSE },
  { "* * * * * root /usr/local/bin/tidy\n", FALSE },
  { "* * * * * www-data php /var/www/other/cron.php\n", FALSE },
  { "* * * * * root cat /etc/mysql-other /home/ann/x\n", FALSE },
  { "* * * * * root find /var/lib/php/sessions -delete\n", FALSE },
  { "* * * * * root pydoc3 x; systemctl reload mysqldump\n", FALSE },
  { "* * * * * root cluster-runs-here wiki && mysqldump wiki\n", FALSE },
  { "@reboot root mysqldump wiki\n", FALSE },
  { "# 0 2 * * * root mysqldump wiki\n", FALSE },
  { "0 2 * * * root mysqldump cron-ignores-a-file-without-a-final-newline", FALSE },
};

START_TEST (only_the_jobs_of_the_application_are_taken_and_their_text_stays)
{
  put (&one, "/etc/cron.d/site", choices[_i].line);
  settle (&one, &two);
  ck_assert_int_eq (strstr (get (&one, "/etc/cron.d/site"), GUARD) != NULL, choices[_i].is_taken);
  ck_assert_int_eq (strstr (get (&two, "/etc/cron.d/site"), COPY) != NULL, choices[_i].is_taken);
  ck_assert_str_eq (get (&one, "/etc/cron.daily/logrotate"), "#!/bin/sh\nls /etc/mysql\n");
  ck_assert_str_eq (two.warnings, "");
  release (&one, TRUE);
  release (&two, FALSE);
  ck_assert_str_eq (get (&one, "/etc/cron.d/site"), choices[_i].line);
  ck_assert_str_eq (get (&two, "/etc/cron.d/site"), "(missing)");
}
END_TEST

static void
assert_alike (const char *part)
{
  g_autofree char *first = list_active (&one), *second = list_active (&two);

  ck_assert_str_eq (first, second);
  ck_assert_ptr_nonnull (strstr (first, part));
}

START_TEST (edits_follow_from_either_owner)
{
  put (&one, "/etc/cron.d/site", "PW=old\n" DUMP);
  put (&two, "/etc/cron.d/site", "PW=old\n" DUMP);
  settle (&one, &two);
  put (&one, "/etc/cron.d/site", "PW=new\n" DUMP);
  settle (&one, &two);
  ck_assert_str_eq (two.warnings, "");
  assert_has (&two, "/etc/cron.d/site", "#cluster-retired");
  settle (&two, &one);
  ck_assert_uint_eq (g_strv_length (two.had), 1);
  assert_has (&one, "/etc/cron.d/site", "PW=new\n0 2 * * * root /");
  settle (&one, &two);
  put (&one, "/etc/cron.d/site", "");
  settle (&one, &two);
  assert_alike ("logrotate");
  release (&two, FALSE);
  ck_assert_str_eq (get (&two, "/etc/cron.d/site"), "PW=old\n" DUMP);
}
END_TEST

START_TEST (a_crontab_keeps_its_other_jobs_and_their_variables)
{
  g_autofree char *path = g_strconcat ("/var/spool/cron/crontabs/", g_get_user_name (), NULL), *active = NULL;

  put (&one, path, "MAILTO=dba\n0 2 * * * mysqldump wiki\n1 1 * * * uptime\n");
  put (&two, path, "MAILTO=ann\n2 2 * * * df\n");
  settle (&one, &two);
  assert_has (&one, path, GUARD "mysqldump wiki\n1 1 * * * uptime\n");
  ck_assert_str_eq (get (&two, path), "MAILTO=ann\n2 2 * * * df\n");
  settle (&two, &one);
  release (&two, TRUE);
  active = list_active (&two);
  ck_assert_ptr_nonnull (strstr (active, "MAILTO=dba\n0 2 * * * mysqldump wiki\n"));
  ck_assert_ptr_null (strstr (active, "uptime"));
}
END_TEST

START_TEST (a_package_upgrades_its_untouched_file)
{
  const char *upgraded = "6 4 * * * root /usr/sbin/upkeep --new\n";

  put (&one, "/etc/cron.d/upkeep", SHIPPED);
  put (&two, "/etc/cron.d/upkeep", SHIPPED);
  settle (&one, &two);
  assert_has (&two, "/etc/cron.d/upkeep", GUARD "/usr/sbin/upkeep\n");
  assert_has (&two, "/var/lib/dpkg/diversions", "/etc/cron.d/upkeep\n/etc/cron.d.cluster/upkeep\n");
  ck_assert_str_eq (get (&two, "/etc/cron.d.cluster/upkeep"), SHIPPED);
  install (&one, upgraded);
  put (&one, "/etc/cron.d.cluster/upkeep", upgraded);
  settle (&one, &two);
  assert_has (&one, "/etc/cron.d/upkeep", GUARD "/usr/sbin/upkeep --new\n");
  assert_has (&two, "/etc/cron.d/upkeep", GUARD "/usr/sbin/upkeep\n");
  release (&one, TRUE);
  ck_assert_str_eq (get (&one, "/etc/cron.d/upkeep"), upgraded);
  ck_assert_str_eq (get (&one, "/var/lib/dpkg/diversions"), "");
}
END_TEST

START_TEST (an_edit_of_a_package_s_file_follows_without_changing_the_standby_s_original)
{
  g_autofree char *edited = NULL;

  put (&one, "/etc/cron.d/upkeep", SHIPPED);
  put (&two, "/etc/cron.d/upkeep", SHIPPED);
  if (_i == 1)
    settle (&one, &two);
  edited = g_strdup (get (&one, "/etc/cron.d/upkeep"));
  *strstr (edited, "5 3 *") = '9';
  put (&one, "/etc/cron.d/upkeep", edited);
  settle (&one, &two);
  assert_alike ("9 3 * * *");
  ck_assert_str_eq (get (&one, "/etc/cron.d.cluster/upkeep"), "9 3 * * * root /usr/sbin/upkeep\n");
  ck_assert_str_eq (get (&two, "/etc/cron.d.cluster/upkeep"), SHIPPED);
}
END_TEST

START_TEST (a_script_is_called_through_its_guard)
{
  put (&one, "/etc/cron.daily/dump", "#!/usr/bin/perl\nopen '/etc/mysql/a';\n");
  settle (&one, &two);
  assert_has (&two, "/etc/cron.daily/dump", COPY "exec /etc/cron.daily.cluster/dump \"$@\"\n");
  put (&one, _i == 0 ? "/etc/cron.daily/dump" : "/etc/cron.daily.cluster/dump", "#!/bin/sh\nmysqldump b\n");
  settle (&one, &two);
  assert_has (&one, "/etc/cron.daily/dump", GUARD);
  assert_alike ("mysqldump b");
  release (&one, TRUE);
  release (&two, FALSE);
  ck_assert_str_eq (get (&one, "/etc/cron.daily/dump"), "#!/bin/sh\nmysqldump b\n");
  ck_assert_str_eq (get (&two, "/etc/cron.daily/dump"), "(missing)");
  ck_assert_str_eq (get (&two, "/etc/cron.daily.cluster/dump"), "(missing)");
}
END_TEST

START_TEST (a_symbolic_link_comes_back)
{
  g_autofree char *path = g_strconcat (one.root, "/etc/cron.d/site", NULL);

  put (&one, "/opt/cron", DUMP);
  ck_assert_int_eq (symlink ("../../opt/cron", path), 0);
  settle (&one, &two);
  ck_assert_str_eq (get (&one, "/opt/cron"), DUMP);
  put (&one, "/opt/cron", "@weekly root mysqldump b\n");
  settle (&one, &two);
  assert_alike ("@weekly");
  release (&one, TRUE);
  ck_assert (g_file_test (path, G_FILE_TEST_IS_SYMLINK));
}
END_TEST

START_TEST (a_person_adds_and_excludes_jobs)
{
  put (&one, "/etc/cron.d/site", DUMP "@daily root report\n");
  put (&two, "/etc/cron.d/site", DUMP);
  added[0] = "report";
  settle (&one, &two);
  assert_has (&two, "/etc/cron.d/site", COPY "report");
  added[0] = NULL;
  excluded[0] = "mysqldump wiki";
  settle (&one, &two);
  ck_assert_str_eq (get (&one, "/etc/cron.d/site"), DUMP "@daily root report\n");
  ck_assert_str_eq (get (&two, "/etc/cron.d/site"), DUMP);
}
END_TEST

START_TEST (a_job_that_cannot_follow_is_reported_and_not_lost)
{
  g_autofree char *filler = g_strnfill (950, 'x'), *line = g_strconcat ("@daily root mysqldump ", filler, "\n", NULL);

  put (&one, "/etc/cron.d/long", line);
  put (&one, "/etc/cron.d/site", "@daily no-such-user PW=secret mysqldump -psecret\n");
  put (&two, "/etc/cron.d/own", DUMP);
  settle (&one, &two);
  ck_assert_str_eq (get (&one, "/etc/cron.d/long"), line);
  ck_assert_ptr_nonnull (strstr (one.warnings, "too long"));
  ck_assert_ptr_nonnull (strstr (two.warnings, "owner lacks the cron job /etc/cron.d/own"));
  ck_assert_ptr_nonnull (strstr (two.warnings, "/etc/cron.d/site (@daily mysqldump) cannot run, because the user"));
  pass (&two, TRUE);
  settle (&two, &one);
  assert_has (&one, "/etc/cron.d/site", GUARD "PW=secret");
  assert_has (&one, "/etc/cron.d/own", COPY);
}
END_TEST

START_TEST (a_job_of_the_machine_follows_if_it_is_named_or_packaged)
{
  const char *shipped = "@daily root find /var/log /etc/mysql\n";

  install (&one, shipped);
  put (&one, "/etc/cron.d/upkeep", shipped);
  put (&one, "/etc/cron.d/site", "@daily root save-host\n");
  added[0] = "save-host";
  pass (&one, TRUE);
  assert_has (&one, "/etc/cron.d/upkeep", GUARD);
  assert_has (&one, "/etc/cron.d/site", GUARD);
}
END_TEST

START_TEST (a_released_job_needs_its_storage)
{
  g_autofree char *perl = g_strconcat (one.root, "/etc/cron.daily/perl", NULL);

  storage[0] = "/srv/a 5%";
  put (&one, "/etc/cron.d/site", "@daily root mysqldump wiki\n@daily root uptime\n");
  put (&one, "/etc/cron.d/upkeep", SHIPPED);
  put (&one, "/etc/cron.daily/dump", "#!/bin/sh\nmysqldump b\n");
  put (&one, "/etc/cron.daily/perl", "#!/usr/bin/perl\nopen '/etc/mysql/a';\n");
  /* A second adoption adds no second check. */
  for (guint i = 0; i < 2; i++)
    {
      settle (&one, &two);
      release (&one, _i == 1);
      ck_assert_str_eq (get (&one, "/etc/cron.d/site"),
                        "@daily root mountpoint -q '/srv/a 5\\%' || exit 0; mysqldump wiki\n@daily root uptime\n");
      ck_assert_str_eq (get (&one, "/etc/cron.daily/dump"),
                        "#!/bin/sh\nmountpoint -q '/srv/a 5%' || exit 0;\nmysqldump b\n");
      ck_assert_str_eq (get (&one, "/etc/cron.d/upkeep"), SHIPPED);
      ck_assert_int_eq (g_file_test (perl, G_FILE_TEST_IS_EXECUTABLE), _i == 1);
      g_clear_pointer (&record, g_variant_unref);
      g_clear_pointer (&one.previous, g_variant_unref);
    }
}
END_TEST

START_TEST (a_purged_package_leaves_no_job)
{
  put (&one, "/etc/cron.d/upkeep", SHIPPED);
  put (&two, "/etc/cron.d/upkeep", SHIPPED);
  settle (&one, &two);
  put (&two, "/var/lib/dpkg/status", "Package: python3\n");
  settle (&one, &two);
  ck_assert_str_eq (get (&two, "/etc/cron.d/upkeep"), "(missing)");
  ck_assert_str_eq (get (&two, "/etc/cron.d.cluster/upkeep"), "(missing)");
  ck_assert_str_eq (get (&two, "/var/lib/dpkg/diversions"), "");
  assert_has (&one, "/etc/cron.d/upkeep", GUARD);
}
END_TEST

START_TEST (a_simultaneous_edit_is_not_overwritten)
{
  g_autofree char *path = g_strconcat (one.root, "/etc/cron.d/site", NULL);
  g_autoptr (GError) error = NULL;
  struct stat info;

  put (&one, "/etc/cron.d/site", "edited\n");
  ck_assert_int_eq (stat (path, &info), 0);
  ck_assert (!service_cron_disk_replace (path, _i == 0 ? "read\n" : NULL, "guarded\n", &info, &error));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_BUSY));
  ck_assert_str_eq (get (&one, "/etc/cron.d/site"), "edited\n");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("service-cron");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_add_loop_test (tests, only_the_jobs_of_the_application_are_taken_and_their_text_stays, 0,
                       G_N_ELEMENTS (choices));
  tcase_add_test (tests, edits_follow_from_either_owner);
  tcase_add_test (tests, a_crontab_keeps_its_other_jobs_and_their_variables);
  tcase_add_test (tests, a_package_upgrades_its_untouched_file);
  tcase_add_loop_test (tests, an_edit_of_a_package_s_file_follows_without_changing_the_standby_s_original, 0, 2);
  tcase_add_loop_test (tests, a_script_is_called_through_its_guard, 0, 2);
  tcase_add_test (tests, a_symbolic_link_comes_back);
  tcase_add_test (tests, a_person_adds_and_excludes_jobs);
  tcase_add_test (tests, a_job_that_cannot_follow_is_reported_and_not_lost);
  tcase_add_test (tests, a_job_of_the_machine_follows_if_it_is_named_or_packaged);
  tcase_add_loop_test (tests, a_released_job_needs_its_storage, 0, 2);
  tcase_add_test (tests, a_purged_package_leaves_no_job);
  tcase_add_loop_test (tests, a_simultaneous_edit_is_not_overwritten, 0, 2);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
