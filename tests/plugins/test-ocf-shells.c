/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "agent-fixture.h"

/* So many resources of one agent that a shell is kept for it */
#define MANY 32

static char *
read_out (void)
{
  g_autofree char *out = g_build_filename (agent_fixture_directory, "out", NULL);
  char *text = NULL;

  ck_assert (g_file_get_contents (out, &text, NULL, NULL));
  ck_assert_int_eq (unlink (out), 0);
  return text;
}

/* Returns: the process that ran the agent */
static int
check (ModuleHost *host,
       char      **rest)
{
  g_autofree char *text = NULL;

  ck_assert (module_host_is_alive (host, NULL));
  text = read_out ();
  if (rest != NULL)
    *rest = g_strdup (strchr (text, '\n'));
  return atoi (text);
}

static GPtrArray *
open_many (const char *name)
{
  GPtrArray *hosts = g_ptr_array_new_with_free_func ((GDestroyNotify) module_host_free);

  for (guint i = 0; i < MANY; i++)
    g_ptr_array_add (hosts, agent_fixture_open (name, "{'Agent': <'ocf:test:%s'>, 'Parameters': <{'out': '%s/out', 'fake': 'a\\nb \"$HOME\" `id` \\'ü'}>,"
                                                " 'MonitorTimeoutMs': <uint32 2000>}", name, agent_fixture_directory));
  return hosts;
}

/* Checks each once. Returns: the process that ran the last two; 0: each had its own */
static int
check_all (GPtrArray *hosts,
           char     **first,
           char     **last)
{
  int before = 0;
  int pid = 0;

  for (guint i = 0; i < hosts->len; i++)
    {
      before = pid;
      pid = check (hosts->pdata[i], i == 0 ? first : i == hosts->len - 1 ? last : NULL);
    }
  return pid == before ? pid : 0;
}

static void
wait_for_end (int pid)
{
  int pidfd = pidfd_open (pid, 0);
  struct pollfd end = { .fd = pidfd, .events = POLLIN };

  if (pidfd < 0)
    return;
  ck_assert_int_eq (poll (&end, 1, 10000), 1);
  close (pidfd);
}

START_TEST (a_kept_shell_gives_all_that_a_process_would)
{
  g_autofree char *first = NULL;
  g_autofree char *last = NULL;
  g_autoptr(GPtrArray) hosts = NULL;
  int kept;

  agent_fixture_make ("kept", "{ echo $$; echo \"$0 $#$* `basename \"$0\"` `basename a/b/` `basename -s .c x/y.c` `umask`\"; set -o; env | grep -v ^_= | sort\n"
                              "for f in 0 3 4 5 6 7 8 9; do readlink /proc/self/fd/$f; done; } > $OCF_RESKEY_out; exit 0");
  hosts = open_many ("kept");
  ck_assert_int_eq (check_all (hosts, &first, NULL), 0);
  kept = check (hosts->pdata[0], &last);
  ck_assert_int_eq (check (hosts->pdata[1], NULL), kept);
  ck_assert (strstr (first, "\nb \"$HOME\" `id` 'ü\n") != NULL);
  ck_assert_str_eq (first, last);
  g_ptr_array_set_size (hosts, 2);
  wait_for_end (kept);
  ck_assert_int_ne (check (hosts->pdata[1], NULL), check (hosts->pdata[0], NULL));
}
END_TEST

START_TEST (started_resources_count_before_their_first_check)
{
  g_autoptr(GPtrArray) hosts = NULL;

  agent_fixture_make ("started", "[ $1 != monitor ] || echo $$ > $OCF_RESKEY_out; exit 0");
  hosts = open_many ("started");
  for (guint i = 0; i < MANY - 1; i++)
    ck_assert_int_eq (module_host_online (hosts->pdata[i], NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_ne (check (hosts->pdata[0], NULL), check (hosts->pdata[1], NULL));
  ck_assert_int_eq (module_host_online (hosts->pdata[MANY - 1], NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (check (hosts->pdata[2], NULL), check (hosts->pdata[3], NULL));
  ck_assert_int_eq (module_host_offline (hosts->pdata[MANY - 1], NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_ne (check (hosts->pdata[4], NULL), check (hosts->pdata[5], NULL));
}
END_TEST

START_TEST (what_is_not_well_is_asked_again)
{
  g_autofree char *state = g_build_filename (agent_fixture_directory, "state", NULL);
  g_autofree char *times = g_build_filename (agent_fixture_directory, "times", NULL);
  g_autofree char *text = NULL;
  g_auto(GStrv) lines = NULL;
  g_autoptr(GPtrArray) hosts = NULL;

  agent_fixture_make ("again", "echo $$ > $OCF_RESKEY_out; [ -e ${OCF_RESKEY_out%out}state ] && exit 0\n"
                               "echo $$ >> ${OCF_RESKEY_out%out}times; echo 'ocf-exit-reason:it has left' >&2; exit 7");
  ck_assert (g_file_set_contents (state, "", 0, NULL));
  hosts = open_many ("again");
  check_all (hosts, NULL, NULL);
  ck_assert_int_ne (check_all (hosts, NULL, NULL), 0);
  ck_assert_int_eq (unlink (state), 0);
  agent_fixture_assert_dead (hosts->pdata[0], "it has left");
  ck_assert (g_file_get_contents (times, &text, NULL, NULL));
  lines = g_strsplit (text, "\n", -1);
  ck_assert_uint_eq (g_strv_length (lines), 3);
  ck_assert_str_ne (lines[0], lines[1]);
  ck_assert (g_file_set_contents (state, "", 0, NULL));
  ck_assert_int_eq (check (hosts->pdata[0], NULL), atoi (lines[0]));
}
END_TEST

START_TEST (a_lost_shell_is_no_failure)
{
  g_autoptr(GPtrArray) hosts = NULL;
  int kept;

  agent_fixture_make ("lost", "echo $$ > $OCF_RESKEY_out");
  hosts = open_many ("lost");
  check_all (hosts, NULL, NULL);
  kept = check_all (hosts, NULL, NULL);
  ck_assert_int_ne (kept, 0);
  ck_assert_int_eq (kill (kept, SIGKILL), 0);
  ck_assert_int_ne (check_all (hosts, NULL, NULL), kept);
  ck_assert_int_ne (check_all (hosts, NULL, NULL), 0);
}
END_TEST

START_TEST (a_check_that_hangs_is_ended)
{
  g_autofree char *hang = g_build_filename (agent_fixture_directory, "hang", NULL);
  g_autofree char *text = NULL;
  g_autoptr(GPtrArray) hosts = NULL;

  agent_fixture_make ("hanging", "[ -e ${OCF_RESKEY_out%out}hang ] && { sleep 1000 & echo $! > $OCF_RESKEY_out; wait; }; echo $$ > $OCF_RESKEY_out");
  hosts = open_many ("hanging");
  check_all (hosts, NULL, NULL);
  ck_assert_int_ne (check_all (hosts, NULL, NULL), 0);
  ck_assert (g_file_set_contents (hang, "", 0, NULL));
  agent_fixture_assert_dead (hosts->pdata[0], "timed out after 2000 ms");
  text = read_out ();
  wait_for_end (atoi (text));
  ck_assert_int_eq (unlink (hang), 0);
  ck_assert_int_ne (check_all (hosts, NULL, NULL), 0);
}
END_TEST

START_TEST (other_agents_run_as_ever)
{
  g_autoptr(GPtrArray) hosts = NULL;

  ck_assert (g_file_set_contents ("/usr/lib/ocf/resource.d/test/other", "#!/bin/bash\necho $$ > $OCF_RESKEY_out\n", -1, NULL));
  ck_assert_int_eq (g_chmod ("/usr/lib/ocf/resource.d/test/other", 0755), 0);
  hosts = open_many ("other");
  check_all (hosts, NULL, NULL);
  ck_assert_int_eq (check_all (hosts, NULL, NULL), 0);
}
END_TEST

/* bash reads all scripts there will ever be before it runs the first. */
START_TEST (a_shell_that_reads_ahead_is_not_kept)
{
  g_autoptr(GPtrArray) hosts = NULL;

  ck_assert_int_eq (unshare (CLONE_NEWNS), 0);
  ck_assert_int_eq (mount ("/bin/bash", "/bin/sh", NULL, MS_BIND, NULL), 0);
  agent_fixture_make ("ahead", "echo $$ > $OCF_RESKEY_out");
  hosts = open_many ("ahead");
  check_all (hosts, NULL, NULL);
  ck_assert_int_eq (check_all (hosts, NULL, NULL), 0);
}
END_TEST

/* An update: what dash makes of it is success. */
START_TEST (an_agent_may_become_another_program)
{
  g_autoptr(GPtrArray) hosts = NULL;

  agent_fixture_make ("updated", "echo $$ > $OCF_RESKEY_out");
  hosts = open_many ("updated");
  check_all (hosts, NULL, NULL);
  ck_assert_int_ne (check_all (hosts, NULL, NULL), 0);
  ck_assert (g_file_set_contents ("/usr/lib/ocf/resource.d/test/updated", "#!/bin/bash\n[[ 1 == 1 ]] && { echo 'ocf-exit-reason:it has left' >&2; exit 7; }\nexit 0\n", -1, NULL));
  ck_assert_int_eq (g_chmod ("/usr/lib/ocf/resource.d/test/updated", 0755), 0);
  agent_fixture_assert_dead (hosts->pdata[0], "it has left");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("ocf-shells");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (agent_fixture_prepare () != 0)
    return 77;
  signal (SIGPIPE, SIG_IGN); /* as in a monitor */
  tcase_add_checked_fixture (tests, agent_fixture_setup, agent_fixture_teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, a_kept_shell_gives_all_that_a_process_would);
  tcase_add_test (tests, started_resources_count_before_their_first_check);
  tcase_add_test (tests, what_is_not_well_is_asked_again);
  tcase_add_test (tests, a_lost_shell_is_no_failure);
  tcase_add_test (tests, a_check_that_hangs_is_ended);
  tcase_add_test (tests, other_agents_run_as_ever);
  tcase_add_test (tests, a_shell_that_reads_ahead_is_not_kept);
  tcase_add_test (tests, an_agent_may_become_another_program);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
