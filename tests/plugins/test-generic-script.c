/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "module-host.h"

/* The script writes down each verb; a file named after a verb is what it does then. */
static const char script[] = "#!/bin/sh\n"
                             "cd \"$(dirname \"$0\")\"\n"
                             "echo $1 >> verbs\n"
                             "if [ -e $1 ]; then . ./$1; fi\n"
                             "exit 0\n";

static char *directory;
static char *path;
static ModuleHost *host;

static char *
build_path (const char *name)
{
  return g_build_filename (directory, name, NULL);
}

static void
on_verb (const char *verb,
         const char *commands)
{
  g_autofree char *file = build_path (verb);

  ck_assert (g_file_set_contents (file, commands, -1, NULL));
}

static void
assert_verbs (const char *expected)
{
  g_autofree char *file = build_path ("verbs");
  g_autofree char *verbs = NULL;

  ck_assert (g_file_get_contents (file, &verbs, NULL, NULL));
  g_strdelimit (g_strchomp (verbs), "\n", ' ');
  ck_assert_str_eq (verbs, expected);
}

static char *
dup_properties (guint check_timeout_ms)
{
  return g_strdup_printf ("{'ScriptPath': <'%s'>, 'Parameters': <{'size': 'zwölf \"$HOME\" `id`'}>, 'CheckTimeoutMs': <uint32 %u>}",
                          path, check_timeout_ms);
}

static void
setup (void)
{
  g_autofree char *properties = NULL;

  prctl (PR_SET_CHILD_SUBREAPER, 1);
  directory = g_dir_make_tmp ("cluster-test-XXXXXX", NULL);
  path = build_path ("script");
  ck_assert (g_file_set_contents (path, script, -1, NULL));
  g_chmod (path, 0755);
  properties = dup_properties (20000);
  host = module_host_new ("generic-script", "generic-script", "script", properties);
}

static void
teardown (void)
{
  const char *argv[] = { "rm", "-rf", directory, NULL };

  module_host_free (host);
  g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL);
  g_free (directory);
  g_free (path);
}

static void
bring_online (void)
{
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_msg (result == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
}

static void
fail_online (ClusterResourceResult  expected,
             const char            *text)
{
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_ptr_nonnull (error);
  ck_assert_msg (result == expected && strstr (error->message, text) != NULL, "%d %s", result, error->message);
}

START_TEST (each_verb_is_called)
{
  g_autoptr(GError) error = NULL;

  bring_online ();
  ck_assert (module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  ck_assert (module_host_is_alive (host, &error));
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_DONE);
  assert_verbs ("open online looks-alive is-alive offline close");
}
END_TEST

START_TEST (terminate_is_called)
{
  bring_online ();
  module_host_terminate (host);
  assert_verbs ("open online terminate close");
  /* Nothing is online any more: nobody is to be told twice. */
  module_host_terminate (host);
  assert_verbs ("open online terminate close");
}
END_TEST

START_TEST (what_another_monitor_started_is_terminated)
{
  module_host_terminate (host);
  assert_verbs ("terminate close");
}
END_TEST

START_TEST (parameters_arrive)
{
  on_verb ("online", "printf '%s %s' \"$CLUSTER_RESOURCE\" \"$CLUSTER_PARAM_size\" > out");
  bring_online ();
  {
    g_autofree char *file = build_path ("out");
    g_autofree char *text = NULL;

    ck_assert (g_file_get_contents (file, &text, NULL, NULL));
    ck_assert_str_eq (text, "script zwölf \"$HOME\" `id`");
  }
}
END_TEST

START_TEST (failures_are_told)
{
  g_autoptr(GError) error = NULL;

  on_verb ("online", "seq 1000; echo first >&2; echo no disk today >&2; exit 9");
  fail_online (CLUSTER_RESOURCE_FAILED, "exit code 9: no disk today");
  ck_assert (module_host_wait_log (host, "online: …", 1000));
  ck_assert (module_host_wait_log (host, "online: 1000", 1000));
  ck_assert (module_host_wait_log (host, "online: first", 1000));
  module_host_terminate (host);
  on_verb ("online", "kill -9 $$");
  fail_online (CLUSTER_RESOURCE_FAILED, "signal 9");
  on_verb ("online", "");
  on_verb ("open", "exit 1");
  fail_online (CLUSTER_RESOURCE_FAILED, "open' failed with exit code 1");
  on_verb ("open", "exit 3");
  bring_online ();
  on_verb ("is-alive", "echo it is dead >&2; exit 1");
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "it is dead") != NULL, "%s", error->message);
  on_verb ("offline", "exit 1");
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_FAILED);
}
END_TEST

START_TEST (a_script_may_not_know_all)
{
  on_verb ("looks-alive", "exit 3");
  on_verb ("open", "exit 3");
  on_verb ("close", "exit 3");
  on_verb ("terminate", "exit 3");
  bring_online ();
  ck_assert (module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  on_verb ("looks-alive", "exit 1");
  ck_assert (!module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  on_verb ("is-alive", "exit 3");
  ck_assert (!module_host_is_alive (host, NULL));
}
END_TEST

START_TEST (a_check_that_hangs_fails)
{
  g_autofree char *properties = dup_properties (300);
  g_autoptr(GError) error = NULL;

  on_verb ("is-alive", "sleep 100");
  bring_online ();
  module_host_set (host, properties);
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT));
}
END_TEST

static gpointer
terminate (gpointer data)
{
  g_autofree char *file = build_path ("begun");

  for (guint i = 0; i < 5000 && !g_file_test (file, G_FILE_TEST_EXISTS); i++)
    g_usleep (1000);
  module_host_terminate (host);
  return NULL;
}

START_TEST (terminate_ends_a_start)
{
  g_autoptr(GError) error = NULL;
  GThread *thread = g_thread_new ("terminate", terminate, NULL);
  gint64 before = g_get_monotonic_time ();

  on_verb ("online", "trap '' TERM; touch begun; sleep 100");
  ck_assert_int_eq (module_host_online (host, &error), CLUSTER_RESOURCE_FAILED);
  g_thread_join (thread);
  ck_assert_int_lt (g_get_monotonic_time () - before, 20 * G_USEC_PER_SEC);
  ck_assert (cluster_process_tree_is_empty (module_host_get_resource (host)));
}
END_TEST

START_TEST (daemons_do_not_outlive_offline)
{
  on_verb ("online", "(setsid sleep 100 >/dev/null 2>&1 &)");
  bring_online ();
  ck_assert (!cluster_process_tree_is_empty (module_host_get_resource (host)));
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (cluster_process_tree_is_empty (module_host_get_resource (host)));
}
END_TEST

START_TEST (what_cannot_start)
{
  g_autofree char *plain = g_strdup_printf ("{'ScriptPath': <'%s/online'>}", directory);
  g_autofree char *long_text = g_strnfill (1024 * 1024, 'x');
  g_autofree char *too_long = g_strdup_printf ("{'ScriptPath': <'%s'>, 'Parameters': <{'a': '%s'}>}", path, long_text);

  on_verb ("online", "");
  module_host_set (host, "{}");
  fail_online (CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "ScriptPath");
  module_host_set (host, "{'ScriptPath': <'relative'>}");
  fail_online (CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "relative");
  module_host_set (host, "{'ScriptPath': <'/no/such/script'>}");
  fail_online (CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "/no/such/script");
  module_host_set (host, "{'ScriptPath': <'/bin/true'>, 'Parameters': <{'größe': 'x'}>}");
  fail_online (CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "größe");
  module_host_set (host, too_long);
  fail_online (CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "longer");
  module_host_set (host, plain);
  fail_online (CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "Permission denied");
}
END_TEST

START_TEST (problems_are_found_before)
{
  g_autoptr(GVariant) output = NULL;
  g_autofree char *text = NULL;

  ck_assert_int_eq (module_host_type_control (host, "validate", "{'ScriptPath': <'x'>, 'Parameters': <{'1': 'x'}>}", &output, NULL), CLUSTER_RESOURCE_DONE);
  text = g_variant_print (output, FALSE);
  ck_assert (strstr (text, "'ScriptPath'") != NULL && strstr (text, "'Parameters'") != NULL);
}
END_TEST

START_TEST (what_is_alive_after_terminate_failed_remains)
{
  on_verb ("terminate", "exit 1");
  ck_assert_int_eq (module_host_online (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (!module_host_terminate (host));
  ck_assert (!module_host_terminate (host));
  on_verb ("is-alive", "exit 1");
  ck_assert (module_host_terminate (host));
}
END_TEST

START_TEST (offline_stands_in_for_terminate)
{
  on_verb ("terminate", "exit 3");
  on_verb ("offline", "exit 1");
  ck_assert_int_eq (module_host_online (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (!module_host_terminate (host));
  on_verb ("offline", "exit 0");
  ck_assert (module_host_terminate (host));
  assert_verbs ("open online terminate offline is-alive terminate offline close");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("generic-script");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, each_verb_is_called);
  tcase_add_test (tests, terminate_is_called);
  tcase_add_test (tests, what_another_monitor_started_is_terminated);
  tcase_add_test (tests, parameters_arrive);
  tcase_add_test (tests, failures_are_told);
  tcase_add_test (tests, a_script_may_not_know_all);
  tcase_add_test (tests, a_check_that_hangs_fails);
  tcase_add_test (tests, terminate_ends_a_start);
  tcase_add_test (tests, daemons_do_not_outlive_offline);
  tcase_add_test (tests, what_cannot_start);
  tcase_add_test (tests, problems_are_found_before);
  tcase_add_test (tests, what_is_alive_after_terminate_failed_remains);
  tcase_add_test (tests, offline_stands_in_for_terminate);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
