/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-fixture.h"

START_TEST (a_standby_takes_no_writes)
{
  const char *refuses =
    "! mkdir /mnt/a/in/new 2>/dev/null && ! touch /mnt/a/new /mnt/a/in/new 2>/dev/null && [ ! -e /mnt/a/new ]";

  SH ("mkdir /mnt/a/in /mnt/a/maildrop");
  take_over ();
  /* A restored backup of the standby must not get the volume locked. */
  SH ("touch /mnt/a/README.cluster-volume");
  PASSES (volume_locks_keep (directories, &error));
  SH ("echo mail >/mnt/a/maildrop/1 && touch /mnt/a/in/served");
  PASSES (volume_files_unmount (&site, FALSE, &error));
  SH ("%s && rm -r /mnt/a.before-cluster", refuses);
  volume_files_tend_standby (&site);
  ck_assert (!is_degraded (""));
  SH ("touch /mnt/a/maildrop/2 && ! echo mail >/mnt/a/maildrop/2 2>/dev/null");
  SH ("find /mnt/a/maildrop -mindepth 1 -delete && ! echo mail >/mnt/a/maildrop/2 2>/dev/null");
  restart ();
  SH ("grep -qx mail /mnt/a/maildrop/1 && echo more >/mnt/a/maildrop/2");
  /* As after a hand-back */
  PASSES (volume_locks_keep (NULL, &error));
  PASSES (volume_files_check (&site, &error));
  PASSES (volume_files_unmount (&site, FALSE, &error));
  SH ("rm -r /mnt/a");
}
END_TEST

#define INSTALL(script) SH ("echo '" script "' >/run/script && grep -qx 0 /run/result")

/* It runs each line that it gets in a child, and returns the exit code. */
static GPid
start_installer (void)
{
  SH ("rm -f /run/script /run/result && mkfifo /run/script /run/result");
  return start ("echo; exec 3<>/run/script; while read -r line <&3; do sh -c \"$line\"; echo $? >/run/result; done");
}

START_TEST (only_a_running_installer_may_write)
{
  GPid installer = start_installer ();

  SH ("mkdir /mnt/a/maildrop");
  take_over ();
  PASSES (volume_files_unmount (&site, FALSE, &error));
  for (int i = 0; i < 2; i++)
    {
      PASSES (volume_locks_admit_installer (installer, &error));
      /* A second dpkg, which fails on the lock of the first */
      PASSES (volume_locks_admit_installer (getpid (), &error));
      PASSES (volume_locks_dismiss_installer (getpid (), &error));
      volume_files_tend_standby (&site);
      ck_assert (!is_degraded (""));
      if (i == 1)
        INSTALL ("grep -qx flag /mnt/a/in/flag");
      INSTALL ("mkdir -p /mnt/a/in && echo flag >/mnt/a/flag && echo flag >/mnt/a/in/flag && chown -R 1 /mnt/a");
      SH ("for file in flag in/flag new in/new maildrop/1; do ! (echo other >/mnt/a/$file) 2>/dev/null || exit; done");
      SH ("grep -qx flag /mnt/a/flag && grep -qx flag /mnt/a/in/flag && [ ! -s /mnt/a/new -a ! -s /mnt/a/in/new ]");
      if (i == 0)
        PASSES (volume_locks_dismiss_installer (installer, &error));
      else
        {
          kill (installer, SIGKILL);
          assert_killed (installer);
          SH ("timeout 30 sh -c 'until findmnt -no FS-OPTIONS /mnt/a | grep -q ^ro; do :; done'");
          volume_files_tend_standby (&site);
        }
      SH ("! touch /mnt/a/late 2>/dev/null && ! (echo mail >/mnt/a/maildrop/2) 2>/dev/null");
      SH ("[ \"$(LC_ALL=C ls /mnt/a | xargs)\" = 'README.cluster-volume maildrop' ]");
    }
}
END_TEST

START_TEST (no_data_gets_past_an_installer)
{
  GPid installer = start_installer ();
  int earlier;

  take_over ();
  PASSES (volume_files_unmount (&site, FALSE, &error));
  earlier = open ("/mnt/a", O_RDONLY | O_CLOEXEC);
  PASSES (volume_locks_admit_installer (installer, &error));
  SH ("echo data >/mnt/outside && ! mv /mnt/outside /mnt/a/ 2>/dev/null && ! ln /mnt/outside /mnt/a/link 2>/dev/null");
  SH ("! unshare --mount sh -c 'echo data >/mnt/a/private' 2>/dev/null");
  ck_assert_int_eq (renameat (AT_FDCWD, "/mnt/outside", earlier, "renamed"), -1);
  close (earlier);
  for (int i = 0; i < 100; i++)
    {
      g_autofree char *directory = g_strdup_printf ("/mnt/a/%d", i), *file = g_strconcat (directory, "/file", NULL);

      ck_assert_int_eq (mkdir (directory, 0700), 0);
      ck_assert_int_eq (open (file, O_WRONLY | O_CREAT, 0600), -1);
    }
  SH ("! grep -rqx data /mnt/a && grep -qx data /mnt/outside");
  /* A failover does not wait for dpkg. */
  restart ();
  PASSES (volume_locks_dismiss_installer (installer, &error));
  SH ("grep -qx old /mnt/a/file && echo new >/mnt/a/file");
  kill (installer, SIGKILL);
  assert_killed (installer);
}
END_TEST

START_TEST (a_directory_is_copied_while_the_volume_serves)
{
  VolumeSite added = site;

  added.directories = CLUSTER_ARGV ("/mnt/b");
  take_over ();
  SH ("cd /mnt; mkdir b; echo first >b/file; echo gone >b/gone; fallocate -l 20M a/large; fallocate -l 12M b/large");
  FAILS (volume_import_begin_addition (&added, NULL, NULL, &error), "choose a larger size");
  SH ("rm /mnt/b/large");
  PASSES (volume_import_begin_addition (&added, NULL, NULL, &error));
  FAILS (volume_files_check_imported (&added, &error), "not on the volume");
  SH ("grep -qx first " ROOT "/incoming/*/file && echo second >/mnt/b/file && rm /mnt/b/gone");
  directories[1] = "/mnt/b";
  restart ();
  PASSES (volume_files_check_imported (&added, &error));
  SH ("grep -qx second /mnt/b/file && [ ! -e /mnt/b/gone -a ! -e " ROOT "/incoming ] && grep -qx old /mnt/a/file");
}
END_TEST

static void
add_tests (TCase *tests)
{
  tcase_add_test (tests, a_standby_takes_no_writes);
  tcase_add_test (tests, only_a_running_installer_may_write);
  tcase_add_test (tests, no_data_gets_past_an_installer);
  tcase_add_test (tests, a_directory_is_copied_while_the_volume_serves);
}
