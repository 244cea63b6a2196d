/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "cluster-resource-private.h"
#include "cluster-run.h"
#include "module-host.h"

#define LIMIT_MS 20000
#define SHELL(script) CLUSTER_ARGV ("sh", "-c", script)
/* Prints the ID of a child once that leads a session. The child holds standard error. */
#define DAEMON "mkfifo up; setsid sh -c 'echo $$ >up; exec sleep 60' & cat up; "

typedef enum
{
  NO_RESOURCE,
  IN_RESOURCE,
  OWN_TREE,
  N_PLACES,
} Place;

static ModuleHost *host;
static ClusterResource *resource;
static ClusterRunResult result;
static GError *error;
static char *directory;

static void
setup (void)
{
  prctl (PR_SET_CHILD_SUBREAPER, 1);
  host = module_host_new (NULL, NULL, "application", NULL);
  resource = module_host_get_resource (host);
  directory = g_dir_make_tmp ("run-XXXXXX", NULL);
}

static void
teardown (void)
{
  g_autofree char *fifo = g_build_filename (directory, "up", NULL);

  cluster_process_tree_kill (resource);
  module_host_free (host);
  cluster_run_result_clear (&result);
  g_clear_error (&error);
  g_unlink (fifo);
  g_rmdir (directory);
  g_free (directory);
}

static gboolean
run_at (Place place, ClusterRun run, guint limit_ms)
{
  cluster_run_result_clear (&result);
  g_clear_error (&error);
  run.resource = place != NO_RESOURCE ? resource : NULL;
  run.has_own_tree = place == OWN_TREE;
  run.directory = directory;
  return cluster_run (&run, limit_ms, &result, &error);
}

static void
assert_error (int code, const char *message)
{
  ck_assert (g_error_matches (error, CLUSTER_ERROR, code));
  ck_assert_str_eq (error->message, message);
}

static int
parse_pid (const char *text)
{
  return (int) strtol (text, NULL, 10);
}

static gboolean
ends_within (int pid, int timeout_ms)
{
  struct pollfd end = { .fd = pidfd_open (pid, 0), .events = POLLIN };
  gboolean has_ended = end.fd < 0 || poll (&end, 1, timeout_ms) == 1;

  ck_assert_int_gt (pid, 1);
  if (end.fd >= 0)
    close (end.fd);
  return has_ended;
}

static void
assert_survives (int pid)
{
  ck_assert (!ends_within (pid, 200));
  kill (pid, SIGKILL);
}

START_TEST (output_and_status_are_returned)
{
  ck_assert (run_at (_i, (ClusterRun){ .argv = SHELL ("cat; echo note >&2"), .input = "text" }, LIMIT_MS));
  ck_assert_str_eq (result.output, "text");
  ck_assert_str_eq (result.errors, "note\n");
  ck_assert (run_at (_i, (ClusterRun){ .argv = SHELL ("exit 3"), .accepts_any_status = TRUE }, LIMIT_MS));
  ck_assert_int_eq (result.exit_code, 3);
  ck_assert (!run_at (_i, (ClusterRun){ .argv = SHELL ("kill -9 $$"), .name = "tool" }, LIMIT_MS));
  assert_error (CLUSTER_ERROR_FAILED, "'tool' was killed by signal 9 (Killed)");
  ck_assert (result.has_ended && result.exit_code == -1);
  ck_assert (!run_at (_i, (ClusterRun){ .argv = CLUSTER_ARGV ("no-such-tool"), .accepts_any_status = TRUE }, LIMIT_MS));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) && !result.has_started);
}
END_TEST

START_TEST (the_reason_is_chosen)
{
  static const char *const messages[] = {
    [CLUSTER_RUN_QUOTE_ALL] = "'sh' exited with code 2: one two",
    [CLUSTER_RUN_QUOTE_FIRST_LINE] = "'sh' exited with code 2: one",
    [CLUSTER_RUN_QUOTE_LAST_LINE] = "'sh' exited with code 2: two",
    [CLUSTER_RUN_QUOTE_NOTHING] = "'sh' exited with code 2",
  };

  run_at (NO_RESOURCE, (ClusterRun){ .argv = SHELL ("printf '\\none\\ntwo\\n' >&2; exit 2"), .quote = _i }, LIMIT_MS);
  assert_error (CLUSTER_ERROR_FAILED, messages[_i]);
}
END_TEST

START_TEST (the_environment_is_inherited_only_without_a_resource)
{
  const char *const *argv = SHELL ("echo $INHERITED.$GIVEN.$CLUSTER_RESOURCE");

  g_setenv ("INHERITED", "a", TRUE);
  ck_assert (run_at (NO_RESOURCE, (ClusterRun){ .argv = argv }, LIMIT_MS));
  ck_assert_str_eq (result.output, "a..\n");
  ck_assert (run_at (NO_RESOURCE, (ClusterRun){ .argv = argv, .environment = CLUSTER_ARGV ("GIVEN=b") }, LIMIT_MS));
  ck_assert_str_eq (result.output, ".b.\n");
  ck_assert (run_at (OWN_TREE, (ClusterRun){ .argv = argv, .environment = CLUSTER_ARGV ("GIVEN=b") }, LIMIT_MS));
  ck_assert_str_eq (result.output, ".b.application\n");
}
END_TEST

START_TEST (an_identity_is_taken)
{
  g_autoptr (GArray) groups = g_array_append_vals (g_array_new (FALSE, FALSE, sizeof (gid_t)), &(gid_t){ 7003 }, 1);
  const ClusterProcessUser identity = { .is_switched = TRUE, .uid = 7001, .gid = 7002, .groups = groups };
  gboolean is_done =
    cluster_run (&(ClusterRun){ .argv = SHELL ("id -u; id -G"), .identity = &identity }, LIMIT_MS, &result, &error);

  if (geteuid () != 0)
    ck_assert (!is_done && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED));
  else
    ck_assert_pstr_eq (result.output, "7001\n7002 7003\n");
}
END_TEST

/* Its children are in its group, in another group, and in another session. */
START_TEST (a_program_that_hangs_is_killed_with_its_tree)
{
  const char *script = "trap '' TERM; sleep 60 & echo $!; timeout 60 sleep 60 & echo $!; " DAEMON "echo $$; wait";
  g_auto (GStrv) pids = NULL;

  ck_assert (!run_at (_i, (ClusterRun){ .argv = SHELL (script), .accepts_any_status = TRUE }, 1500));
  assert_error (CLUSTER_ERROR_TIMED_OUT, "'sh' did not exit within 1500 ms");
  ck_assert (result.has_started && !result.has_ended);
  pids = g_strsplit (g_strchomp (result.output), "\n", -1);
  ck_assert_uint_eq (g_strv_length (pids), 4);
  for (guint i = 0; pids[i] != NULL; i++)
    ck_assert_msg (ends_within (parse_pid (pids[i]), 5000), "process %u is left", i);
}
END_TEST

START_TEST (a_limit_leaves_the_application_alone)
{
  const ClusterProcessOptions options = { .argv = CLUSTER_ARGV ("sleep", "60") };
  g_autoptr (ClusterProcess) application = cluster_process_spawn (resource, &options, NULL);

  ck_assert (!run_at (_i, (ClusterRun){ .argv = options.argv }, 100));
  assert_survives (cluster_process_get_pid (application));
}
END_TEST

static void
cancel_cb (int pid, guint waited_ms, gpointer cancellable)
{
  g_object_set_data (cancellable, "pid", GINT_TO_POINTER (pid));
  g_cancellable_cancel (cancellable);
}

START_TEST (only_a_cancellable_can_replace_the_limit)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  ClusterRun run = { .argv = CLUSTER_ARGV ("sleep", "60"), .tick = cancel_cb, .tick_data = cancellable, .tick_ms = 50 };

  ck_assert (!run_at (_i, run, CLUSTER_RUN_UNTIL_CANCELLED));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT) && !result.has_started);
  run.cancellable = cancellable;
  ck_assert (!run_at (_i, run, CLUSTER_RUN_UNTIL_CANCELLED));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED));
  ck_assert (ends_within (GPOINTER_TO_INT (g_object_get_data (G_OBJECT (cancellable), "pid")), 5000));
  ck_assert (!run_at (_i, run, CLUSTER_RUN_UNTIL_CANCELLED));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) && !result.has_started);
}
END_TEST

START_TEST (a_child_that_holds_the_pipe_is_not_waited_for)
{
  gint64 began = g_get_monotonic_time ();

  ck_assert (run_at (_i, (ClusterRun){ .argv = SHELL ("sleep 60 & echo $!") }, LIMIT_MS));
  ck_assert_int_lt (g_get_monotonic_time () - began, 10 * G_TIME_SPAN_SECOND);
  if (_i == IN_RESOURCE)
    assert_survives (parse_pid (result.output));
  else
    ck_assert (ends_within (parse_pid (result.output), 5000));
}
END_TEST

START_TEST (a_daemon_survives_the_limit)
{
  ck_assert (!run_at (_i, (ClusterRun){ .argv = SHELL (DAEMON "wait"), .starts_daemon = TRUE }, 1500));
  assert_survives (parse_pid (result.output));
}
END_TEST

/* It prints more than a pipe holds after the run has returned, and then reports to the next run. */
START_TEST (a_daemon_may_print_later)
{
  const char *script = "mkfifo up; (cat up; seq 30000 && echo alive >up) &";

  ck_assert (run_at (_i, (ClusterRun){ .argv = SHELL (script), .starts_daemon = TRUE }, LIMIT_MS));
  ck_assert (run_at (_i, (ClusterRun){ .argv = SHELL ("echo >up; cat up") }, LIMIT_MS));
  ck_assert_str_eq (result.output, "alive\n");
}
END_TEST

START_TEST (output_is_whole_or_an_error)
{
  ck_assert (run_at (_i, (ClusterRun){ .argv = SHELL ("echo first; yes | head -c 1000000") }, LIMIT_MS));
  ck_assert (g_str_has_prefix (result.output, "first\n") && result.output_size == 1000006);
  ck_assert (
    !run_at (_i, (ClusterRun){ .argv = SHELL ("trap '' PIPE; yes; sleep 60"), .accepts_any_status = TRUE }, LIMIT_MS));
  assert_error (CLUSTER_ERROR_FAILED, "'sh' printed more than 64 MiB");
  ck_assert (!result.has_ended && result.output_size == 0);
}
END_TEST

START_TEST (a_flood_does_not_defeat_the_limit)
{
  ck_assert (!run_at (_i, (ClusterRun){ .argv = SHELL ("yes & yes >&2"), .output = CLUSTER_RUN_OUTPUT_TAIL }, 1000));
  assert_error (CLUSTER_ERROR_TIMED_OUT, "'sh' did not exit within 1000 ms");
  ck_assert_uint_eq (result.output_size, 64 * 1024);
  ck_assert_uint_eq (strlen (result.errors), 64 * 1024);
  ck_assert_uint_le (strlen (result.reason), 600);
}
END_TEST

START_TEST (output_need_not_be_utf8)
{
  static const char bytes[] = "a\xff\0z";
  ClusterRun run = { .argv = SHELL ("cat; printf 'caf\\351' >&2; exit 1"), .input = bytes, .input_size = 4 };

  ck_assert (!run_at (_i, run, LIMIT_MS));
  ck_assert_str_eq (result.output, "a\uFFFD\uFFFDz");
  assert_error (CLUSTER_ERROR_FAILED, "'sh' exited with code 1: caf\uFFFD");
  run.output = CLUSTER_RUN_OUTPUT_BYTES;
  ck_assert (!run_at (_i, run, LIMIT_MS));
  ck_assert_uint_eq (result.output_size, 4);
  ck_assert_mem_eq (result.output, bytes, sizeof bytes);
}
END_TEST

static char *
scrub (ClusterResource *owner, const char *text)
{
  GString *hidden = g_string_new (text);

  ck_assert_ptr_eq (owner, resource);
  g_string_replace (hidden, "swordfish", "***", 0);
  return g_string_free (hidden, FALSE);
}

/* The secret lies across the cut of the reason, and then across that of the output. */
START_TEST (errors_have_no_secrets)
{
  static ClusterResourceHost hiding;
  ClusterRun run = { .argv = SHELL ("printf %0590dswordfish%0100d 0 0 >&2; exit 1"),
                     .input = "swordfish",
                     .environment = CLUSTER_ARGV ("PASSWORD=swordfish") };

  hiding = *resource->host;
  hiding.scrub = scrub;
  resource->host = &hiding;
  ck_assert (!run_at (_i, run, LIMIT_MS));
  ck_assert_msg (strstr (error->message, "0***0") != NULL && strstr (error->message, "sw") == NULL, "%s",
                 error->message);
  run.argv = SHELL ("printf 'swordfish%065528d\\n' 0 >&2; exit 1");
  ck_assert (!run_at (_i, run, LIMIT_MS));
  ck_assert_msg (strstr (error->message, "fish") == NULL, "%s", error->message);
}
END_TEST

START_TEST (output_may_go_to_the_journal)
{
  ck_assert (run_at (IN_RESOURCE,
                     (ClusterRun){ .argv = SHELL ("echo one; echo two >&2"), .output = CLUSTER_RUN_OUTPUT_JOURNAL },
                     LIMIT_MS));
  ck_assert (module_host_wait_log (host, "one\ntwo\n", 5000));
}
END_TEST

static gpointer
reap_thread (gpointer is_over)
{
  while (!g_atomic_int_get ((int *) is_over))
    cluster_process_reap_orphans ();
  return NULL;
}

START_TEST (the_monitor_does_not_take_the_status)
{
  int is_over = FALSE;
  GThread *reaper = g_thread_new ("reaper", reap_thread, &is_over);

  for (guint i = 0; i < 20; i++)
    {
      run_at (NO_RESOURCE, (ClusterRun){ .argv = SHELL ("exit 7") }, LIMIT_MS);
      ck_assert_int_eq (result.exit_code, 7);
    }
  g_atomic_int_set (&is_over, TRUE);
  g_thread_join (reaper);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("run");
  TCase *tests = tcase_create ("run");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 40);
  tcase_add_loop_test (tests, output_and_status_are_returned, 0, N_PLACES);
  tcase_add_loop_test (tests, the_reason_is_chosen, 0, CLUSTER_RUN_QUOTE_NOTHING + 1);
  tcase_add_test (tests, the_environment_is_inherited_only_without_a_resource);
  tcase_add_test (tests, an_identity_is_taken);
  tcase_add_loop_test (tests, a_program_that_hangs_is_killed_with_its_tree, 0, N_PLACES);
  tcase_add_loop_test (tests, a_limit_leaves_the_application_alone, 0, N_PLACES);
  tcase_add_loop_test (tests, only_a_cancellable_can_replace_the_limit, 0, N_PLACES);
  tcase_add_loop_test (tests, a_child_that_holds_the_pipe_is_not_waited_for, 0, N_PLACES);
  tcase_add_loop_test (tests, a_daemon_survives_the_limit, 0, OWN_TREE);
  tcase_add_loop_test (tests, a_daemon_may_print_later, 0, OWN_TREE);
  tcase_add_loop_test (tests, output_is_whole_or_an_error, 0, OWN_TREE);
  tcase_add_loop_test (tests, a_flood_does_not_defeat_the_limit, 0, OWN_TREE);
  tcase_add_loop_test (tests, output_need_not_be_utf8, 0, N_PLACES);
  tcase_add_loop_test (tests, errors_have_no_secrets, IN_RESOURCE, N_PLACES);
  tcase_add_test (tests, output_may_go_to_the_journal);
  tcase_add_test (tests, the_monitor_does_not_take_the_status);
  suite_add_tcase (suite, tests);

  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
