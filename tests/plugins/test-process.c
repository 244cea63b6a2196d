/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-cgroup.h"
#include "cluster-process-private.h"
#include "module-host.h"

/* Run three times, with the process tree in a cgroup of either version and without (CLUSTER_PROCESS_TREE); where there is no cgroup to be had all
 * three are without. */

static ModuleHost *host;
static ClusterResource *resource;
static char *stray;

static void
setup (void)
{
  prctl (PR_SET_CHILD_SUBREAPER, 1);
  host = module_host_new (NULL, NULL, "application", NULL);
  resource = module_host_get_resource (host);
  stray = g_build_filename (g_getenv ("CLUSTER_BUILD_DIR"), "tests", "plugins", "stray", NULL);
}

static void
teardown (void)
{
  module_host_free (host);
  g_free (stray);
}

/* Up to the first NULL: arguments */
static ClusterProcess *
spawn (gboolean    capture,
       const char *first,
       ...)
{
  g_autoptr(GPtrArray) arguments = g_ptr_array_new ();
  g_autoptr(GError) error = NULL;
  ClusterProcessOptions options = { .capture = capture };
  ClusterProcess *process;
  va_list more;

  va_start (more, first);
  for (const char *argument = first; argument != NULL; argument = va_arg (more, const char *))
    g_ptr_array_add (arguments, (gpointer) argument);
  va_end (more);
  g_ptr_array_add (arguments, NULL);
  options.argv = (const char *const *) arguments->pdata;
  process = cluster_process_spawn (resource, &options, &error);
  ck_assert_msg (process != NULL, "%s", error != NULL ? error->message : "");
  return process;
}

static void
fail_to_spawn (const ClusterProcessOptions *options,
               ClusterError                 code,
               const char                  *text)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterProcess) process = cluster_process_spawn (resource, options, &error);

  ck_assert_ptr_null (process);
  ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, code) && strstr (error->message, text) != NULL, "%d: %s", error->code, error->message);
}

static void
wait_until_dead (pid_t pid)
{
  for (guint i = 0; i < 5000 && kill (pid, 0) == 0; i++)
    {
      cluster_process_reap_orphans ();
      g_usleep (1000);
    }
  ck_assert_int_ne (kill (pid, 0), 0);
}

static pid_t
wait_for_pid_file (const char *path)
{
  g_autofree char *text = NULL;

  for (guint i = 0; i < 5000; i++)
    {
      g_clear_pointer (&text, g_free);
      if (g_file_get_contents (path, &text, NULL, NULL) && strchr (text, '\n') != NULL)
        break;
      g_usleep (1000);
    }
  ck_assert_ptr_nonnull (text);
  unlink (path);
  return atoi (text);
}

START_TEST (an_end_is_known)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "exit", "7", NULL);

  ck_assert (cluster_process_wait (process, 5000, NULL, &error));
  ck_assert (!cluster_process_is_running (process));
  ck_assert (WIFEXITED (cluster_process_get_wait_status (process)));
  ck_assert_int_eq (WEXITSTATUS (cluster_process_get_wait_status (process)), 7);
}
END_TEST

START_TEST (a_signal_is_known)
{
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, NULL);

  ck_assert (cluster_process_is_running (process));
  ck_assert (!cluster_process_tree_is_empty (resource));
  cluster_process_signal (process, SIGKILL);
  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
  ck_assert_int_eq (WTERMSIG (cluster_process_get_wait_status (process)), SIGKILL);
  ck_assert (cluster_process_tree_is_empty (resource));
}
END_TEST

START_TEST (a_wait_has_a_limit)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GCancellable) cancellable = g_cancellable_new ();
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, NULL);

  ck_assert (!cluster_process_wait (process, 20, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT));
  g_clear_error (&error);
  g_cancellable_cancel (cancellable);
  ck_assert (!cluster_process_wait (process, G_MAXUINT, cancellable, &error));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED));
}
END_TEST

START_TEST (output_is_captured)
{
  g_autoptr(ClusterProcess) process = spawn (TRUE, "/bin/sh", "-c", "echo out; echo err >&2", NULL);
  g_autofree char *output = NULL;
  g_autofree char *errors = NULL;

  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
  output = cluster_process_dup_output (process, 1);
  errors = cluster_process_dup_output (process, 2);
  ck_assert_str_eq (output, "out\n");
  ck_assert_str_eq (errors, "err\n");
}
END_TEST

START_TEST (errors_alone_are_captured)
{
  g_autoptr(ClusterProcess) process = spawn (CLUSTER_PROCESS_CAPTURE_ERRORS, "/bin/sh", "-c", "echo printed; echo wrong >&2; cat", NULL);
  g_autofree char *output = NULL;
  g_autofree char *errors = NULL;

  ck_assert (cluster_process_wait (process, 10000, NULL, NULL));
  ck_assert_int_eq (cluster_process_get_wait_status (process), 0);
  output = cluster_process_dup_output (process, 1);
  errors = cluster_process_dup_output (process, 2);
  ck_assert_str_eq (output, "");
  ck_assert_str_eq (errors, "wrong\n");
}
END_TEST

START_TEST (the_end_of_much_output_is_kept)
{
  g_autoptr(ClusterProcess) process = spawn (TRUE, stray, "flood", "4000", "exit", "0", NULL);
  g_autofree char *output = NULL;

  ck_assert (cluster_process_wait (process, 10000, NULL, NULL));
  output = cluster_process_dup_output (process, 1);
  ck_assert_uint_le (strlen (output), 64 * 1024);
  ck_assert_uint_gt (strlen (output), 60 * 1024);
  ck_assert (g_str_has_prefix (output, "…"));
  ck_assert (g_str_has_suffix (output, "\nthe end\n"));
}
END_TEST

START_TEST (output_goes_to_the_log)
{
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "say", "all is well", NULL);

  ck_assert (module_host_wait_log (host, "all is well\n", 5000));
  ck_assert (cluster_process_is_running (process));
}
END_TEST

/* A daemon whose parent's output was captured must be able to print later. */
START_TEST (a_daemon_may_print_later)
{
  g_autoptr(ClusterProcess) process = spawn (TRUE, "/bin/sh", "-c", "(while :; do echo later || exit; sleep 0.01; done) & exit 0", NULL);

  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
  cluster_process_free (g_steal_pointer (&process));
  ck_assert (module_host_wait_log (host, "later\nlater\n", 5000));
  ck_assert (!cluster_process_tree_is_empty (resource));
}
END_TEST

START_TEST (input_and_environment)
{
  const char *argv[] = { "sh", "-c", "cat | wc -c; echo $CLUSTER_RESOURCE $CLUSTER_RESOURCE_ID $A $HOME; pwd; ulimit -Sn", NULL };
  const char *environment[] = { "A=one", "CLUSTER_RESOURCE_ID=forged", "A=two", NULL };
  g_autofree char *input = g_strnfill (1024 * 1024, 'x');
  ClusterProcessOptions options = { .argv = argv, .environment = environment, .directory = "/usr", .input = input, .capture = TRUE };
  g_autoptr(ClusterProcess) process = cluster_process_spawn (resource, &options, NULL);
  g_autofree char *output = NULL;
  g_autofree char *expected = g_strdup_printf ("1048576\napplication %s two\n/usr\n", cluster_resource_get_id (resource));

  ck_assert_ptr_nonnull (process);
  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
  output = cluster_process_dup_output (process, 1);
  ck_assert_msg (g_str_has_prefix (output, expected), "%s", output);
}
END_TEST

START_TEST (nothing_is_inherited)
{
  g_autoptr(ClusterProcess) process = NULL;
  g_autofree char *output = NULL;
  int leaked = open ("/dev/null", O_RDONLY);

  signal (SIGPIPE, SIG_IGN);
  process = spawn (TRUE, "/bin/sh", "-c", "ls /proc/self/fd | wc -l; grep -h SigIgn: /proc/self/status", NULL);
  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
  output = cluster_process_dup_output (process, 1);
  /* Three streams and the folder that ls reads */
  ck_assert_str_eq (output, "4\nSigIgn:\t0000000000000000\n");
  close (leaked);
}
END_TEST

START_TEST (another_user)
{
  const char *argv[] = { "sh", "-c", "id -un; id -Gn; touch /root/x 2>/dev/null || echo refused", NULL };
  ClusterProcessOptions options = { .argv = argv, .user = "nobody", .capture = TRUE };
  g_autoptr(ClusterProcess) process = NULL;
  g_autofree char *output = NULL;

  if (geteuid () != 0)
    return;
  process = cluster_process_spawn (resource, &options, NULL);
  ck_assert_ptr_nonnull (process);
  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
  output = cluster_process_dup_output (process, 1);
  ck_assert_str_eq (output, "nobody\nnogroup\nrefused\n");
  ck_assert_uint_eq (geteuid (), 0);
}
END_TEST

START_TEST (what_cannot_be_started)
{
  const char *missing[] = { "/no/such/program", NULL };
  const char *unknown[] = { "no-such-program", NULL };
  const char *folder[] = { "/usr", NULL };
  const char *plain[] = { "/etc/passwd", NULL };
  const char *empty[] = { "", NULL };
  const char *good[] = { "/bin/true", NULL };
  const char *wrong[] = { "no equals sign", NULL };
  g_autofree char *long_text = g_strnfill (1024 * 1024, 'x');
  const char *too_long[] = { "/bin/true", long_text, NULL };

  fail_to_spawn (&(ClusterProcessOptions) { .argv = missing }, CLUSTER_ERROR_NOT_FOUND, "/no/such/program");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = unknown }, CLUSTER_ERROR_NOT_FOUND, "no-such-program");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = empty }, CLUSTER_ERROR_NOT_FOUND, "install");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = folder }, CLUSTER_ERROR_NOT_AUTHORIZED, "/usr");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = plain }, CLUSTER_ERROR_NOT_AUTHORIZED, "/etc/passwd");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = too_long }, CLUSTER_ERROR_INVALID_ARGUMENT, "too long");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = good, .directory = "/no/such" }, CLUSTER_ERROR_NOT_FOUND, "/no/such");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = good, .user = "no-such-user" }, CLUSTER_ERROR_NOT_FOUND, "no-such-user");
  fail_to_spawn (&(ClusterProcessOptions) { .argv = good, .environment = wrong }, CLUSTER_ERROR_INVALID_ARGUMENT, "NAME=VALUE");
  ck_assert (cluster_process_tree_is_empty (resource));
}
END_TEST

START_TEST (a_tree_is_stopped)
{
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "children", "5", "say", "ready", NULL);

  ck_assert (module_host_wait_log (host, "ready", 5000));
  ck_assert (cluster_process_tree_stop (resource, SIGTERM, 10000, NULL));
  ck_assert (cluster_process_tree_is_empty (resource));
  ck_assert (!cluster_process_is_running (process));
}
END_TEST

START_TEST (a_stopped_tree_is_stopped)
{
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "say", "ready", "stop", NULL);

  ck_assert (module_host_wait_log (host, "ready", 5000));
  ck_assert (cluster_process_tree_stop (resource, SIGTERM, 10000, NULL));
  ck_assert (!cluster_process_is_running (process));
}
END_TEST

START_TEST (what_refuses_to_die_is_killed)
{
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "ignore-signals", "children", "100", "say", "ready", NULL);

  ck_assert (module_host_wait_log (host, "ready", 5000));
  ck_assert (!cluster_process_tree_stop (resource, SIGTERM, 50, NULL));
  ck_assert (cluster_process_tree_is_empty (resource));
  ck_assert (!cluster_process_is_running (process));
}
END_TEST

START_TEST (a_daemon_is_found)
{
  g_autofree char *path = g_build_filename (module_host_get_run_dir (host), "pid", NULL);
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "daemonize", "close-files", "sessions", "3", "pid-file", path, NULL);
  pid_t pid = wait_for_pid_file (path);

  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
  ck_assert (!cluster_process_tree_is_empty (resource));
  cluster_process_tree_kill (resource);
  ck_assert (cluster_process_tree_is_empty (resource));
  wait_until_dead (pid);
}
END_TEST

START_TEST (a_daemon_is_adopted)
{
  g_autofree char *path = g_build_filename (module_host_get_run_dir (host), "pid", NULL);
  g_autoptr(ClusterProcess) starter = spawn (FALSE, stray, "daemonize", "pid-file", path, NULL);
  pid_t pid = wait_for_pid_file (path);
  g_autoptr(ClusterProcess) daemon = NULL;
  g_autoptr(GError) error = NULL;

  ck_assert (cluster_process_wait (starter, 5000, NULL, NULL));
  daemon = cluster_process_adopt (resource, pid, &error);
  ck_assert_msg (daemon != NULL, "%s", error != NULL ? error->message : "");
  ck_assert (cluster_process_is_running (daemon));
  ck_assert (!cluster_process_wait (daemon, 10, NULL, NULL));
  cluster_process_signal (daemon, SIGTERM);
  ck_assert (cluster_process_wait (daemon, 5000, NULL, NULL));
  ck_assert_int_eq (cluster_process_get_wait_status (daemon), -1);
}
END_TEST

START_TEST (a_frozen_tree_handles_no_signal)
{
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "say", "ready", NULL);
  siginfo_t info;

  ck_assert (module_host_wait_log (host, "ready", 5000));
  cluster_process_signal_servers (resource, SIGSTOP, NULL);
  ck_assert_int_eq (waitid (P_PID, (id_t) cluster_process_get_pid (process), &info, WSTOPPED), 0);
  cluster_process_signal (process, SIGTERM);
  ck_assert (!cluster_process_wait (process, 100, NULL, NULL));
  cluster_process_signal_servers (resource, SIGCONT, NULL);
  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
}
END_TEST

START_TEST (a_stranger_is_not_adopted)
{
  g_autoptr(GError) error = NULL;

  ck_assert_ptr_null (cluster_process_adopt (resource, 1, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND));
  ck_assert_ptr_null (cluster_process_adopt (resource, getppid (), NULL));
  ck_assert_ptr_null (cluster_process_adopt (resource, -1, NULL));
}
END_TEST

/* What another process, clusterd, does for a monitor that is gone */
START_TEST (a_dead_monitors_tree_is_swept)
{
  g_autoptr(ClusterProcess) process = spawn (FALSE, stray, "sessions", "2", "say", "ready", NULL);
  pid_t sweeper;
  int status;

  ck_assert (module_host_wait_log (host, "ready", 5000));
  sweeper = fork ();
  if (sweeper == 0)
    {
      cluster_process_tree_sweep (module_host_get_run_dir (host), cluster_resource_get_id (resource));
      _exit (0);
    }
  ck_assert_int_eq (waitpid (sweeper, &status, 0), sweeper);
  ck_assert_int_eq (status, 0);
  ck_assert (cluster_process_tree_is_empty (resource));
  ck_assert (cluster_process_wait (process, 5000, NULL, NULL));
}
END_TEST

START_TEST (another_resource_is_left_alone)
{
  g_autoptr(ModuleHost) other = module_host_new (NULL, NULL, "other", NULL);
  g_autoptr(ClusterProcess) mine = spawn (FALSE, stray, NULL);
  const char *argv[] = { stray, NULL };
  g_autoptr(ClusterProcess) others =
    cluster_process_spawn (module_host_get_resource (other), &(ClusterProcessOptions) { .argv = argv }, NULL);

  cluster_process_tree_kill (resource);
  ck_assert (!cluster_process_is_running (mine));
  ck_assert (cluster_process_is_running (others));
}
END_TEST

/* Children that somebody else waits for keep their status; orphans do not stay zombies. */
START_TEST (only_orphans_are_reaped)
{
  g_autofree char *path = g_build_filename (module_host_get_run_dir (host), "pid", NULL);
  g_autoptr(ClusterProcess) known = spawn (FALSE, stray, "exit", "3", NULL);
  pid_t foreign = fork ();
  siginfo_t info;
  pid_t orphan;
  int status;

  if (foreign == 0)
    _exit (5);
  cluster_process_free (spawn (FALSE, stray, "daemonize", "pid-file", path, "exit", "0", NULL));
  orphan = wait_for_pid_file (path);
  ck_assert_int_eq (waitid (P_PID, foreign, &info, WEXITED | WNOWAIT), 0);
  cluster_process_reap_orphans ();
  ck_assert_int_eq (waitpid (foreign, &status, 0), foreign);
  ck_assert_int_eq (WEXITSTATUS (status), 5);
  wait_until_dead (orphan);
  ck_assert (cluster_process_wait (known, 5000, NULL, NULL));
  ck_assert_int_eq (WEXITSTATUS (cluster_process_get_wait_status (known)), 3);
}
END_TEST

/* Monitors and alert programs are children of clusterd in sessions of their own. */
START_TEST (only_a_subreaper_takes_unknown_children)
{
  gboolean is_subreaper = _i;
  pid_t child = fork ();
  siginfo_t info;

  if (child == 0)
    _exit (setsid () < 0);
  ck_assert_int_eq (prctl (PR_SET_CHILD_SUBREAPER, is_subreaper), 0);
  ck_assert_int_eq (waitid (P_PID, child, &info, WEXITED | WNOWAIT), 0);
  ck_assert_uint_eq (cluster_process_reap_orphans (), is_subreaper ? 1 : 0);
  ck_assert_int_eq (waitpid (child, NULL, 0), is_subreaper ? -1 : child);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("process");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, an_end_is_known);
  tcase_add_test (tests, a_signal_is_known);
  tcase_add_test (tests, a_wait_has_a_limit);
  tcase_add_test (tests, output_is_captured);
  tcase_add_test (tests, errors_alone_are_captured);
  tcase_add_test (tests, the_end_of_much_output_is_kept);
  tcase_add_test (tests, output_goes_to_the_log);
  tcase_add_test (tests, a_daemon_may_print_later);
  tcase_add_test (tests, input_and_environment);
  tcase_add_test (tests, nothing_is_inherited);
  tcase_add_test (tests, another_user);
  tcase_add_test (tests, what_cannot_be_started);
  tcase_add_test (tests, a_tree_is_stopped);
  tcase_add_test (tests, a_stopped_tree_is_stopped);
  tcase_add_test (tests, what_refuses_to_die_is_killed);
  tcase_add_test (tests, a_daemon_is_found);
  tcase_add_test (tests, a_daemon_is_adopted);
  tcase_add_test (tests, a_frozen_tree_handles_no_signal);
  tcase_add_test (tests, a_stranger_is_not_adopted);
  tcase_add_test (tests, a_dead_monitors_tree_is_swept);
  tcase_add_test (tests, another_resource_is_left_alone);
  tcase_add_test (tests, only_orphans_are_reaped);
  tcase_add_loop_test (tests, only_a_subreaper_takes_unknown_children, 0, 2);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
