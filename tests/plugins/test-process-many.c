/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>

#include "cluster-process-source.h"
#include "module-host.h"

/* A monitor with many running programs: what each of them adds to a launch and to the main loop. */

#define N_PROGRAMS 150

static ModuleHost *host;
static ClusterProcess *programs[N_PROGRAMS];
static GSource *sources[N_PROGRAMS];
static guint n_calls[N_PROGRAMS];

static gboolean
exited_cb (gpointer count)
{
  ++*(guint *) count;
  return G_SOURCE_REMOVE;
}

static ClusterProcess *
spawn (const char *const *argv, gboolean capture)
{
  ClusterProcessOptions options = { .argv = argv, .capture = capture };
  g_autoptr (GError) error = NULL;
  ClusterProcess *process = cluster_process_spawn (module_host_get_resource (host), &options, &error);

  ck_assert_msg (process != NULL, "%s", error != NULL ? error->message : "");
  return process;
}

static void
set_up (void)
{
  host = module_host_new (NULL, NULL, "application", NULL);
  for (guint i = 0; i < N_PROGRAMS; i++)
    {
      programs[i] = spawn ((const char *[]){ "sleep", "60", NULL }, FALSE);
      sources[i] = cluster_process_source_new (programs[i]);
      g_source_set_callback (sources[i], exited_cb, &n_calls[i], NULL);
      cluster_process_source_attach (sources[i]);
    }
}

static void
end_program (guint i)
{
  cluster_process_signal (programs[i], SIGKILL);
  ck_assert (cluster_process_wait (programs[i], 10000, NULL, NULL));
}

static void
tear_down (void)
{
  for (guint i = 0; i < N_PROGRAMS; i++)
    {
      g_source_destroy (sources[i]);
      g_source_unref (sources[i]);
      end_program (i);
      cluster_process_free (programs[i]);
    }
  module_host_free (host);
}

static void
dispatch_all (void)
{
  while (g_main_context_iteration (NULL, FALSE))
    continue;
}

START_TEST (only_the_source_of_an_exited_process_is_attached)
{
  end_program (77);
  dispatch_all ();
  for (guint i = 0; i < N_PROGRAMS; i++)
    {
      ck_assert_uint_eq (n_calls[i], i == 77);
      ck_assert (i == 77 || g_source_get_context (sources[i]) == NULL);
    }
}
END_TEST

START_TEST (every_exit_is_reported_once_unless_its_source_was_destroyed)
{
  g_source_destroy (sources[3]);
  for (guint i = 0; i < N_PROGRAMS; i++)
    end_program (i);
  dispatch_all ();
  for (guint i = 0; i < N_PROGRAMS; i++)
    ck_assert_uint_eq (n_calls[i], i != 3);
}
END_TEST

/* The descriptor is already in the epoll set, so this source has to be attached directly. */
START_TEST (a_second_source_of_a_process_reports_its_exit)
{
  g_source_unref (sources[5]);
  end_program (5);
  sources[5] = cluster_process_source_new (programs[5]);
  g_source_set_callback (sources[5], exited_cb, &n_calls[5], NULL);
  cluster_process_source_attach (sources[5]);
  dispatch_all ();
  ck_assert_uint_eq (n_calls[5], 1);
}
END_TEST

/* FDSize is the capacity of the descriptor table, which the kernel sizes for the highest descriptor that it copied. */
START_TEST (a_launch_does_not_copy_the_descriptors_of_other_programs)
{
  const char *argv[] = { "sh", "-c", "ls /proc/$$/fd; grep FDSize /proc/$$/status", NULL };
  g_autoptr (ClusterProcess) process = spawn (argv, TRUE);
  g_autofree char *output = NULL;

  ck_assert (cluster_process_wait (process, 10000, NULL, NULL));
  output = cluster_process_dup_output (process, 1);
  ck_assert_str_eq (output, "0\n1\n2\nFDSize:\t64\n");
  ck_assert (cluster_process_is_running (programs[N_PROGRAMS - 1]));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("process-many");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, only_the_source_of_an_exited_process_is_attached);
  tcase_add_test (tests, every_exit_is_reported_once_unless_its_source_was_destroyed);
  tcase_add_test (tests, a_second_source_of_a_process_reports_its_exit);
  tcase_add_test (tests, a_launch_does_not_copy_the_descriptors_of_other_programs);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
