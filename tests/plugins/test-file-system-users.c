/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-resource-private.h"
#include "mount-fixture.h"

/* Who keeps a file system from being unmounted, and what becomes of them. */

/* Starts what uses the file system until it is told to end. Returns: its process; it is ready */
static pid_t
start_user (const char *command)
{
  g_autofree char *script = g_strdup_printf ("cd '%s' && %s", fixture.mount_point, command);
  int ready[2];
  char byte;
  pid_t pid;

  ck_assert_int_eq (pipe (ready), 0);
  pid = fork ();
  if (pid == 0)
    {
      prctl (PR_SET_PDEATHSIG, SIGKILL);
      dup2 (ready[1], 1);
      close (ready[0]);
      close (ready[1]);
      execl ("/bin/sh", "sh", "-c", script, NULL);
      _exit (127);
    }
  close (ready[1]);
  ck_assert_int_eq (read (ready[0], &byte, 1), 1);
  close (ready[0]);
  return pid;
}

static int
end_of (pid_t pid)
{
  int status = 0;

  ck_assert_int_eq (waitpid (pid, &status, 0), pid);
  return WIFSIGNALED (status) ? WTERMSIG (status) : -WEXITSTATUS (status);
}

START_TEST (users_are_asked_and_then_killed)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'StopTimeoutMs': <uint32 300>");
  pid_t polite;
  pid_t stubborn;

  fixture_bring_online (host);
  polite = start_user ("echo && exec sleep 1000");
  stubborn = start_user ("trap '' TERM && exec 3>file && echo && while :; do read x <&- || sleep 0.1; done");
  fixture_take_offline (host);
  ck_assert_int_eq (end_of (polite), SIGTERM);
  ck_assert_int_eq (end_of (stubborn), SIGKILL);
  ck_assert (module_host_wait_log (host, "killing the processes that use", 0));
}
END_TEST

/* A database that was started without its disk would write into what is mounted over its files. */
START_TEST (what_uses_the_files_below_is_not_covered)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  g_autofree char *file = g_build_filename (fixture.mount_point, "file", NULL);
  pid_t user;

  g_mkdir (fixture.mount_point, 0755);
  ck_assert (g_file_set_contents (file, "below", -1, NULL));
  user = start_user ("exec setsid sh -c 'echo && exec sleep 1000'");
  fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "could corrupt a file system mounted there");
  ck_assert (!fixture_is_mounted ());
  kill (user, SIGKILL);
  ck_assert_int_eq (end_of (user), SIGKILL);
  fixture_bring_online (host);
  fixture_take_offline (host);
  ck_assert_int_eq (g_unlink (file), 0);
}
END_TEST

/* In a container the same path is another folder: its database is no reason not to mount, and is not killed with those that use the disk. */
START_TEST (a_container_with_the_same_path_is_left_alone)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'StopTimeoutMs': <uint32 100>");
  g_autofree char *file = g_build_filename (fixture.mount_point, "file", NULL), *other = g_build_filename (fixture.directory, "other", NULL);
  g_autofree char *inside = g_strdup_printf ("mount --bind %s %s && cd %s && exec 3>file && echo && exec sleep 1000", other, fixture.mount_point, fixture.mount_point);
  g_autofree char *command = g_strdup_printf ("cd / && exec unshare --mount --propagation private setsid sh -c '%s'", inside);
  pid_t container;
  pid_t user;

  g_mkdir (fixture.mount_point, 0755);
  g_mkdir (other, 0755);
  ck_assert (g_file_set_contents (file, "below", -1, NULL));
  container = start_user (command);
  fixture_bring_online (host);
  user = start_user ("echo && exec sleep 1000");
  fixture_take_offline (host);
  ck_assert_int_eq (end_of (user), SIGTERM);
  ck_assert_int_eq (waitpid (container, NULL, WNOHANG), 0);
  kill (container, SIGKILL);
  ck_assert_int_eq (end_of (container), SIGKILL);
  ck_assert_int_eq (g_unlink (file), 0);
}
END_TEST

START_TEST (users_are_spared)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'StopTimeoutMs': <uint32 100>, 'KillUsers': <'none'>");
  g_autofree char *name = NULL;
  g_autoptr(GError) error = NULL;
  pid_t user;

  fixture_bring_online (host);
  user = start_user ("echo && exec sleep 1000");
  name = g_strdup_printf ("sleep (%d)", (int) user);
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, name) != NULL, "%s", error->message);
  ck_assert (!module_host_terminate (host));
  ck_assert (fixture_is_mounted ());
  ck_assert (module_host_wait_log (host, name, 0));
  ck_assert_int_eq (kill (user, SIGTERM), 0);
  ck_assert_int_eq (end_of (user), SIGTERM);
  fixture_take_offline (host);
}
END_TEST

START_TEST (users_are_only_asked)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'StopTimeoutMs': <uint32 200>, 'KillUsers': <'term'>");
  g_autoptr(GError) error = NULL;
  pid_t stubborn;

  fixture_bring_online (host);
  stubborn = start_user ("trap '' TERM && echo && exec sleep 1000");
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_int_eq (kill (stubborn, SIGKILL), 0);
  ck_assert_int_eq (end_of (stubborn), SIGKILL);
  fixture_take_offline (host);
}
END_TEST

START_TEST (terminate_kills_at_once)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  gint64 before;
  pid_t stubborn;

  fixture_bring_online (host);
  stubborn = start_user ("trap '' TERM && echo && exec sleep 1000");
  before = g_get_monotonic_time ();
  module_host_terminate (host);
  ck_assert (!fixture_is_mounted ());
  /* Not StopTimeoutMs, which is 20 s */
  ck_assert_int_lt (g_get_monotonic_time () - before, 15 * G_USEC_PER_SEC);
  ck_assert_int_eq (end_of (stubborn), SIGKILL);
}
END_TEST

START_TEST (lazily_when_asked)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'StopTimeoutMs': <uint32 50>, 'KillUsers': <'none'>, 'LazyUnmount': <true>");
  pid_t user;

  fixture_bring_online (host);
  user = start_user ("echo && exec sleep 1000");
  fixture_take_offline (host);
  ck_assert_int_eq (kill (user, SIGTERM), 0);
  ck_assert_int_eq (end_of (user), SIGTERM);
}
END_TEST

/* Another namespace keeps a copy of the mount, and the device with it. */
START_TEST (a_device_that_is_still_in_use_is_told)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'KillUsers': <'none'>");
  g_autoptr(GError) error = NULL;
  pid_t other;

  fixture_bring_online (host);
  other = start_user ("cd / && exec unshare --mount --propagation private sh -c 'echo && exec sleep 1000'");
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, "in use") != NULL, "%s", error->message);
  ck_assert (!module_host_terminate (host));
  ck_assert_int_eq (kill (other, SIGKILL), 0);
  end_of (other);
  fixture_bring_online (host);
  fixture_take_offline (host);
}
END_TEST

static void
assert_spared (pid_t pid)
{
  ck_assert_int_eq (waitpid (pid, NULL, WNOHANG), 0);
  kill (pid, SIGKILL);
  ck_assert_int_eq (end_of (pid), SIGKILL);
}

START_TEST (an_unused_copy_is_unmounted)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  pid_t other;

  fixture_bring_online (host);
  other = start_user ("cd / && exec unshare --mount --propagation private sh -c 'echo && exec sleep 1000'");
  fixture_take_offline (host);
  ck_assert (!fixture_run ("grep -q ' %s ' /proc/%d/mountinfo", fixture.mount_point, (int) other));
  assert_spared (other);
}
END_TEST

START_TEST (a_copy_that_cannot_be_unmounted_ends_with_its_namespace)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  pid_t other;

  fixture_bring_online (host);
  other = start_user ("exec unshare --mount --propagation private sh -c 'here=$PWD && cd / && mount -t tmpfs cover $here && echo && exec sleep 1000'");
  fixture_take_offline (host);
  ck_assert_int_eq (end_of (other), SIGTERM);
}
END_TEST

#define PYTHON(code) "python3 -c \"import ctypes, os, socket, time; " code "; os.chdir('/'); print(flush=True); time.sleep(1000)\""
#define LISTEN "s = socket.socket(socket.AF_UNIX); "

static const char *const hidden_users[] = {
  "exec " PYTHON (LISTEN "s.bind(os.getcwd() + '/socket')"),
  "exec unshare --net " PYTHON (LISTEN "s.bind('relative'); os.unlink('relative')"),
  "exec unshare --mount --propagation private sh -c 'mount --bind . /mnt && here=$PWD && cd /mnt && umount $here && echo && exec sleep 1000'",
  "cp /bin/sh file && exec " PYTHON ("f = os.open('file', 0); ctypes.CDLL(None).mmap(None, 4096, 1, 1, f, 0); os.close(f)"),
};

/* Each kind of user, on a block device and on a file system without one */
START_TEST (users_are_found_under_any_path)
{
  g_autofree char *memory = g_strdup_printf ("{'Device': <'tmpfs'>, 'MountPoint': <'%s'>, 'FileSystemType': <'tmpfs'>}", fixture.mount_point);
  g_autoptr(ModuleHost) host = _i % 2 == 0 ? fixture_new_host ("") : module_host_new ("file-system", "file-system", "data", memory);
  pid_t user;

  fixture_bring_online (host);
  user = start_user (hidden_users[_i / 2]);
  fixture_take_offline (host);
  ck_assert_int_eq (end_of (user), SIGTERM);
}
END_TEST

/* fuser -m would name every user of the file system that the directory is on. */
START_TEST (users_of_the_source_of_a_bind_mount_are_left_alone)
{
  g_autofree char *source = g_build_filename (fixture.directory, "source", NULL);
  g_autofree char *properties = g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'%s'>, 'Options': <'bind'>}", source, fixture.mount_point);
  g_autoptr(ModuleHost) host = module_host_new ("file-system", "file-system", "data", properties);
  pid_t neighbour;
  pid_t user;

  g_mkdir (source, 0755);
  fixture_bring_online (host);
  neighbour = start_user ("cd ../source && exec unshare --mount sh -c 'echo && exec sleep 1000'");
  user = start_user ("echo && exec sleep 1000");
  fixture_take_offline (host);
  ck_assert_int_eq (end_of (user), SIGTERM);
  assert_spared (neighbour);
}
END_TEST

START_TEST (a_mount_below_is_not_hidden)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");

  ck_assert (fixture_run ("mkdir -p %s/log && mount -t tmpfs inner %s/log", fixture.mount_point, fixture.mount_point));
  fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "would hide");
  ck_assert (!fixture_is_mounted ());
  ck_assert (fixture_run ("umount %s/log && rmdir %s/log", fixture.mount_point, fixture.mount_point));
  fixture_bring_online (host);
  fixture_take_offline (host);
}
END_TEST

/* By a mount on the same directory, and by one above it. The other mount is left alone. */
START_TEST (a_covered_mount_has_failed)
{
  g_autofree char *inner = g_build_filename (fixture.mount_point, "inner", NULL);
  g_autofree char *properties = g_strdup_printf ("{'Device': <'%s'>, 'MountPoint': <'%s'>}", fixture.device, inner);
  g_autoptr(ModuleHost) host = module_host_new ("file-system", "file-system", "data", properties);
  const char *covered = _i == 0 ? inner : fixture.mount_point;
  g_autofree char *message = NULL;

  fixture_bring_online (host);
  ck_assert (fixture_run ("mount -t tmpfs cover %s", covered));
  ck_assert (module_host_wait_failure (host, 20000, &message));
  ck_assert_msg (strstr (message, "hides the file system") != NULL, "%s", message);
  ck_assert (!module_host_is_alive (host, NULL));
  ck_assert (!module_host_terminate (host));
  ck_assert (fixture_run ("grep -q 'tmpfs cover' /proc/self/mountinfo && umount %s", covered));
  ck_assert (module_host_terminate (host));
  ck_assert_int_eq (g_rmdir (inner), 0);
}
END_TEST

START_TEST (it_remains_while_something_is_mounted_below)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'KillUsers': <'none'>");

  fixture_bring_online (host);
  ck_assert (fixture_run ("mount -t tmpfs below %s/lost+found", fixture.mount_point));
  ck_assert (!module_host_terminate (host));
  ck_assert (fixture_run ("umount %s/lost+found", fixture.mount_point));
  ck_assert (module_host_terminate (host));
  ck_assert (!fixture_is_mounted ());
}
END_TEST

START_TEST (a_start_without_the_device_ends_nothing)
{
  g_autoptr(ModuleHost) host = fixture_new_host (", 'Device': <'/dev/nothing'>");

  ck_assert (fixture_run ("mkdir %s && mount -t tmpfs other %s", fixture.mount_point, fixture.mount_point));
  fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "is not available on this node");
  ck_assert (module_host_terminate (host));
  ck_assert (fixture_is_mounted ());
}
END_TEST

START_TEST (who_uses_a_folder_of_a_longer_name_is_left_alone)
{
  g_autoptr(ModuleHost) host = fixture_new_host ("");
  pid_t neighbour;
  pid_t user;

  fixture_bring_online (host);
  neighbour = start_user ("mkdir -p \"$PWD copy\" && cd \"$PWD copy\" && echo && exec sleep 1000");
  user = start_user ("echo && exec sleep 1000");
  fixture_take_offline (host);
  ck_assert_int_eq (end_of (user), SIGTERM);
  kill (neighbour, SIGKILL);
  ck_assert_int_eq (end_of (neighbour), SIGKILL);
}
END_TEST

static const struct
{
  const char *in_directory, *on_disk, *properties;
  gboolean is_first_start, is_mounted;
} coverings[] = {
  { "echo mail >ann", ":", "", TRUE, FALSE },
  { "echo mail >ann", "echo other >readme", "", TRUE, FALSE },
  { "mkdir ann; echo mail >ann/1", "mkdir ann", "", TRUE, FALSE },
  { "echo mail >ann; echo 1 >pid", "echo newer mail >ann", "", TRUE, TRUE },
  { "mkdir ann; touch ann/lock", ":", "", TRUE, TRUE },
  { "echo mail >ann", ":", ", 'HideExistingFiles': <true>", TRUE, TRUE },
  { "echo mail >ann", ":", "", FALSE, TRUE },
};

START_TEST (the_first_mount_hides_no_data)
{
  g_autoptr(ModuleHost) host = fixture_new_host (coverings[_i].properties);

  fixture_bring_online (host);
  ck_assert (fixture_run ("cd %s && { %s; }", fixture.mount_point, coverings[_i].on_disk));
  fixture_take_offline (host);
  ck_assert (fixture_run ("cd %s && { %s; }", fixture.mount_point, coverings[_i].in_directory));
  module_host_get_resource (host)->is_first_start = coverings[_i].is_first_start;
  if (coverings[_i].is_mounted)
    fixture_bring_online (host);
  else
    fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "/ann'; copy the data");
  ck_assert_int_eq (fixture_is_mounted (), coverings[_i].is_mounted);
  fixture_take_offline (host);
  ck_assert (fixture_run ("cd %s && rm -r ann && rm -f pid", fixture.mount_point));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("file-system-users");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (!fixture_open ())
    {
      fixture_close ();
      printf ("needs root and a loop device, to mount file systems\n");
      return 77;
    }
  tcase_add_checked_fixture (tests, fixture_renew, NULL);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, users_are_asked_and_then_killed);
  tcase_add_test (tests, what_uses_the_files_below_is_not_covered);
  tcase_add_test (tests, a_container_with_the_same_path_is_left_alone);
  tcase_add_loop_test (tests, the_first_mount_hides_no_data, 0, G_N_ELEMENTS (coverings));
  tcase_add_test (tests, users_are_spared);
  tcase_add_test (tests, users_are_only_asked);
  tcase_add_test (tests, terminate_kills_at_once);
  tcase_add_test (tests, lazily_when_asked);
  tcase_add_test (tests, a_device_that_is_still_in_use_is_told);
  tcase_add_test (tests, an_unused_copy_is_unmounted);
  tcase_add_test (tests, a_copy_that_cannot_be_unmounted_ends_with_its_namespace);
  tcase_add_loop_test (tests, users_are_found_under_any_path, 0, 2 * G_N_ELEMENTS (hidden_users));
  tcase_add_test (tests, users_of_the_source_of_a_bind_mount_are_left_alone);
  tcase_add_test (tests, a_mount_below_is_not_hidden);
  tcase_add_loop_test (tests, a_covered_mount_has_failed, 0, 2);
  tcase_add_test (tests, it_remains_while_something_is_mounted_below);
  tcase_add_test (tests, a_start_without_the_device_ends_nothing);
  tcase_add_test (tests, who_uses_a_folder_of_a_longer_name_is_left_alone);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  fixture_close ();
  return n_failed == 0 ? 0 : 1;
}
