/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-process-private.h"

/* Starts a process with a mount namespace of its own. With @root, it also gets that root, and @served below it. */
static pid_t
start_container (const char *root, const char *served)
{
  g_autofree char *target = root != NULL ? g_build_filename (root, "data", NULL) : NULL;
  int ready[2];
  pid_t pid;

  ck_assert_int_eq (pipe (ready), 0);
  pid = fork ();
  if (pid == 0)
    {
      if (unshare (CLONE_NEWNS) != 0
          || (root != NULL
              && (mount ("tmpfs", root, "tmpfs", 0, NULL) != 0 || mkdir (target, 0755) != 0
                  || (served != NULL && mount (served, target, NULL, MS_BIND, NULL) != 0) || chroot (root) != 0)))
        _exit (1);
      close (ready[1]);
      pause ();
    }
  close (ready[1]);
  ck_assert_int_eq (read (ready[0], &(char){ 0 }, 1), 0);
  close (ready[0]);
  return pid;
}

START_TEST (only_containers_on_the_volume_are_frozen)
{
  g_autofree char *root = g_dir_make_tmp ("root-XXXXXX", NULL), *served = g_dir_make_tmp ("served-XXXXXX", NULL);
  g_autoptr (GHashTable) signaled = g_hash_table_new (NULL, NULL);
  pid_t pids[3];
  siginfo_t info;

  ck_assert_int_eq (unshare (CLONE_NEWNS), 0);
  ck_assert_int_eq (mount (NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
  ck_assert_int_eq (mount ("tmpfs", served, "tmpfs", 0, NULL), 0);
  pids[0] = start_container (root, served);
  pids[1] = start_container (root, NULL);
  pids[2] = start_container (NULL, NULL);
  cluster_process_signal_containers ((const char *[]){ served, NULL }, SIGUSR1, signaled);
  ck_assert (g_hash_table_size (signaled) == 1 && g_hash_table_contains (signaled, GINT_TO_POINTER (pids[0])));
  for (guint i = 0; i < G_N_ELEMENTS (pids); i++)
    {
      if (i > 0)
        kill (pids[i], SIGKILL);
      ck_assert_int_eq (waitid (P_PID, (id_t) pids[i], &info, WEXITED), 0);
      ck_assert_int_eq (info.si_status, i == 0 ? SIGUSR1 : SIGKILL);
    }
  ck_assert (umount (served) == 0 && rmdir (served) == 0 && rmdir (root) == 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("process-containers");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, only_containers_on_the_volume_are_frozen);
  suite_add_tcase (suite, tests);
  if (geteuid () != 0)
    {
      srunner_free (runner);
      puts ("needs root, to create mount namespaces");
      return 77;
    }
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
