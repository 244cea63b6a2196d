/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent-fixture.h"
#include "cluster-process-private.h"

/* The order of ocf-tester, as far as an agent that is not promotable goes, through our own executor */
START_TEST (conformance)
{
  g_autoptr(ModuleHost) host = agent_fixture_open_dummy ();
  g_autofree char *description = agent_fixture_ask (host, "describe", "{'Agent': <'ocf:heartbeat:Dummy'>}");
  g_autofree char *problems = NULL;
  g_autofree char *parameters = g_strdup_printf ("{'state': '%s/state'}", agent_fixture_directory);
  g_autofree char *state = g_build_filename (agent_fixture_directory, "state", NULL);

  ck_assert_msg (strstr (description, "'state'") != NULL && strstr (description, "('start', uint32 20000, ") != NULL, "%s", description);
  problems = agent_fixture_validate (host, "ocf:heartbeat:Dummy", parameters);
  ck_assert_str_eq (problems, "{'problems': <@aa{sv} []>}");
  agent_fixture_assert_dead (host, "not running");
  agent_fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  agent_fixture_take_offline (host);
  agent_fixture_assert_dead (host, "exit code 7");
  agent_fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  agent_fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  agent_fixture_take_offline (host);
  agent_fixture_assert_dead (host, "No process state file found");
  agent_fixture_take_offline (host);
  agent_fixture_assert_dead (host, "No process state file found");
  agent_fixture_bring_online (host);
  ck_assert (g_file_test (state, G_FILE_TEST_EXISTS));
  module_host_terminate (host);
  ck_assert (!g_file_test (state, G_FILE_TEST_EXISTS));
}
END_TEST

START_TEST (any_name_and_value)
{
  g_autofree char *properties = g_strdup_printf ("{'Agent': <'heartbeat:Dummy'>, 'Parameters': <{'fake': 'a\\nb \"$HOME\" `id` ü'}>}");
  g_autoptr(ModuleHost) host = module_host_new ("ocf-agent", "ocf-agent", "../../tmp/a b; übel", properties);

  agent_fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  agent_fixture_take_offline (host);
  agent_fixture_assert_dead (host, "not running");
}
END_TEST

START_TEST (exit_codes)
{
  static const struct
  {
    int code;
    ClusterResourceResult result;
  } cases[] = {
    { 1, CLUSTER_RESOURCE_FAILED },
    { 2, CLUSTER_RESOURCE_NOT_ON_THIS_NODE },
    { 3, CLUSTER_RESOURCE_NOT_ON_THIS_NODE },
    { 4, CLUSTER_RESOURCE_NOT_ON_THIS_NODE },
    { 5, CLUSTER_RESOURCE_NOT_ON_THIS_NODE },
    { 6, CLUSTER_RESOURCE_NOT_ON_ANY_NODE },
    { 7, CLUSTER_RESOURCE_FAILED },
    { 8, CLUSTER_RESOURCE_FAILED },
    { 124, CLUSTER_RESOURCE_FAILED },
  };

  agent_fixture_make ("codes", "echo noise >&2; echo 'ocf-exit-reason:first' >&2; echo \"ocf-exit-reason:$OCF_RESKEY_why\" >&2\n"
                       "[ $1 = start ] && exit $OCF_RESKEY_code; exit 0");
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(ModuleHost) host = agent_fixture_open ("codes", "{'Agent': <'ocf:test:codes'>, 'Parameters': <{'code': '%d', 'why': 'because'}>}", cases[i].code);

      agent_fixture_fail_online (host, cases[i].result, "because");
    }
  {
    g_autoptr(ModuleHost) host = agent_fixture_open ("codes", "{'Agent': <'ocf:test:codes'>, 'Parameters': <{'code': '190'}>}");

    agent_fixture_bring_online (host);
  }
}
END_TEST

START_TEST (only_documented_codes_are_alive)
{
  static const struct
  {
    int basic, deep;
    guint depth;
    gboolean is_alive;
  } cases[] = {
    { 0, 1, 0, TRUE }, { 190, 1, 0, TRUE }, { 3, 0, 0, FALSE }, { 8, 0, 0, FALSE }, { 191, 0, 0, FALSE },
    { 0, 3, 10, TRUE }, { 3, 3, 10, FALSE }, { 7, 3, 10, FALSE }, { 0, 1, 10, FALSE },
  };

  agent_fixture_make ("checks", "[ $1 = monitor ] || exit 0; [ $OCF_CHECK_LEVEL = 0 ] && exit $OCF_RESKEY_basic; exit $OCF_RESKEY_deep");
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(ModuleHost) host = agent_fixture_open ("checks", "{'Agent': <'ocf:test:checks'>, 'Parameters': <{'basic': '%d', 'deep': '%d'}>,"
                                                       " 'MonitorDepth': <uint32 %u>}", cases[i].basic, cases[i].deep, cases[i].depth);

      ck_assert_msg (module_host_is_alive (host, NULL) == cases[i].is_alive, "case %zu", i);
    }
}
END_TEST

START_TEST (lost_connectivity_is_a_failure)
{
  g_autoptr(ModuleHost) host = agent_fixture_open ("link", "{'Agent': <'ocf:test:ethmonitor'>, 'Parameters': <{'interface': 'eth7'}>}");
  g_autofree char *folder = g_build_filename (module_host_get_run_dir (host), "node-attributes", "node1", NULL);
  g_autofree char *parent = g_path_get_dirname (folder);

  agent_fixture_make ("ethmonitor", "case $1 in start) attrd_updater -n ethmonitor-eth7 -v 1;; monitor) attrd_updater -n ethmonitor-eth7 -v 0;;\n"
                      "stop) attrd_updater -D -n ethmonitor-eth7;; esac");
  agent_fixture_bring_online (host);
  agent_fixture_assert_dead (host, "ethmonitor-eth7=0");
  agent_fixture_take_offline (host);
  ck_assert_int_eq (rmdir (folder), 0);
  rmdir (parent);
}
END_TEST

START_TEST (the_environment)
{
  g_autofree char *out = g_build_filename (agent_fixture_directory, "out", NULL);
  g_autofree char *text = NULL;
  static const char *const expected[] = {
    "OCF_ROOT=/usr/lib/ocf\n", "OCF_RA_VERSION_MAJOR=1\n", "OCF_RA_VERSION_MINOR=1\n", "OCF_RESOURCE_INSTANCE=environment\n",
    "OCF_RESOURCE_TYPE=environment\n", "OCF_EXIT_REASON_PREFIX=ocf-exit-reason:\n", "OCF_CHECK_LEVEL=10\n", "OCF_RESKEY_CRM_meta_name=monitor\n",
    "OCF_RESKEY_CRM_meta_interval=10000\n", "OCF_RESKEY_CRM_meta_timeout=20000\n", "OCF_RESKEY_CRM_meta_on_node=node1\n", "/ocf-compat\n",
    "HA_LOGFACILITY=none\n", "HA_RSCTMP=", "OCF_RESOURCE_PROVIDER=test\n", "CLUSTER_RESOURCE=environment\n",
  };

  agent_fixture_make ("environment", "env | sort > $OCF_RESKEY_out; exit 0");
  {
    g_autoptr(ModuleHost) host = agent_fixture_open ("environment", "{'Agent': <'ocf:test:environment'>, 'Parameters': <{'out': '%s'}>,"
                                             " 'MonitorDepth': <uint32 10>}", out);

    ck_assert (module_host_is_alive (host, NULL));
    ck_assert (g_file_get_contents (out, &text, NULL, NULL));
  }
  for (gsize i = 0; i < G_N_ELEMENTS (expected); i++)
    ck_assert_msg (strstr (text, expected[i]) != NULL, "%s in %s", expected[i], text);
}
END_TEST

static const struct
{
  const char *agent;
  const char *condition;
} expectations[] = {
  { "nfsnotify", "[ $HA_SBIN_DIR = /usr/sbin ]" },
  { "level", "[ $OCF_CHECK_LEVEL = 20 ]" },
  { "named", ". $OCF_ROOT/lib/heartbeat/ocf-shellfuncs; [ $(ocf_local_nodename) = node1 ]" },
};

START_TEST (agents_find_what_they_expect)
{
  const char *agent = expectations[_i].agent;
  g_autoptr(ModuleHost) host = NULL;

  agent_fixture_make (agent, expectations[_i].condition);
  host = agent_fixture_open (agent, "{'Agent': <'ocf:test:%s'>, 'Parameters': <{'OCF_CHECK_LEVEL': '20'}>}", agent);
  ck_assert_msg (module_host_is_alive (host, NULL), "%s", expectations[_i].condition);
}
END_TEST

/* What the recurring monitor is given is kept from one to the next, but not longer than it is right. */
START_TEST (a_monitor_follows_the_properties)
{
  g_autofree char *first = g_build_filename (agent_fixture_directory, "first", NULL);
  g_autofree char *second = g_build_filename (agent_fixture_directory, "second", NULL);
  g_autofree char *changed = g_strdup_printf ("{'Agent': <'ocf:test:following'>, 'Parameters': <{'out': '%s'}>}", second);
  g_autofree char *deeper = g_strdup_printf ("{'Agent': <'ocf:test:following'>, 'Parameters': <{'out': '%s'}>, 'MonitorDepth': <uint32 20>,"
                                             " 'MonitorTimeoutMs': <uint32 33000>}", second);
  g_autofree char *text = NULL;
  g_autoptr(ModuleHost) host = NULL;

  agent_fixture_make ("following", "[ $1 = monitor ] && env > $OCF_RESKEY_out; exit 0");
  host = agent_fixture_open ("following", "{'Agent': <'ocf:test:following'>, 'Parameters': <{'out': '%s'}>}", first);
  agent_fixture_bring_online (host);
  for (guint i = 0; i < 2; i++)
    {
      ck_assert (module_host_is_alive (host, NULL));
      ck_assert_int_eq (unlink (first), 0);
    }
  module_host_set (host, changed);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_int_eq (unlink (second), 0);
  module_host_set (host, deeper);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (g_file_get_contents (second, &text, NULL, NULL));
  ck_assert_msg (strstr (text, "OCF_CHECK_LEVEL=20\n") != NULL && strstr (text, "OCF_RESKEY_CRM_meta_timeout=33000\n") != NULL, "%s", text);
  ck_assert_int_ne (access (first, F_OK), 0);
}
END_TEST

/* More than the pipe holds, to both streams, and the reason behind it */
START_TEST (a_monitor_may_print_much)
{
  g_autoptr(ModuleHost) host = NULL;

  agent_fixture_make ("loud", "[ $1 = monitor ] || exit 0\nhead -c 300000 /dev/zero; head -c 300000 /dev/zero | tr '\\0' '\\n' >&2\n"
                      "echo 'ocf-exit-reason:hoarse' >&2; exit 1");
  host = agent_fixture_open ("loud", "{'Agent': <'ocf:test:loud'>}");
  agent_fixture_bring_online (host);
  agent_fixture_assert_dead (host, "hoarse");
}
END_TEST

START_TEST (a_slow_agent_is_ended)
{
  g_autoptr(ModuleHost) host = NULL;
  gint64 before = g_get_monotonic_time ();

  agent_fixture_make ("slow", "[ $1 = start ] && sleep 100; exit 0");
  host = agent_fixture_open ("slow", "{'Agent': <'ocf:test:slow'>, 'StartTimeoutMs': <uint32 200>}");
  agent_fixture_fail_online (host, CLUSTER_RESOURCE_FAILED, "200 ms");
  ck_assert_int_lt (g_get_monotonic_time () - before, 20 * G_USEC_PER_SEC);
  module_host_terminate (host);
  ck_assert (cluster_process_tree_is_empty (module_host_get_resource (host)));
}
END_TEST

static gpointer
terminate (gpointer data)
{
  g_autofree char *begun = g_build_filename (agent_fixture_directory, "begun", NULL);

  for (guint i = 0; i < 5000 && !g_file_test (begun, G_FILE_TEST_EXISTS); i++)
    g_usleep (1000);
  module_host_terminate (data);
  return NULL;
}

/* Terminate ends a start, and runs the agent's stop after it, not beside it. */
START_TEST (terminate_ends_a_start)
{
  g_autofree char *stopped = g_build_filename (agent_fixture_directory, "stopped", NULL);
  g_autoptr(ModuleHost) host = NULL;
  g_autoptr(GError) error = NULL;
  GThread *thread;

  agent_fixture_make ("hang", "[ $1 = start ] && { trap '' TERM; touch $OCF_RESKEY_dir/begun; sleep 100; }\n"
                      "[ $1 = stop ] && touch $OCF_RESKEY_dir/stopped; exit 0");
  host = agent_fixture_open ("hang", "{'Agent': <'ocf:test:hang'>, 'Parameters': <{'dir': '%s'}>}", agent_fixture_directory);
  thread = g_thread_new ("terminate", terminate, host);
  ck_assert_int_eq (module_host_online (host, &error), CLUSTER_RESOURCE_FAILED);
  g_thread_join (thread);
  ck_assert (g_file_test (stopped, G_FILE_TEST_EXISTS));
  ck_assert (cluster_process_tree_is_empty (module_host_get_resource (host)));
}
END_TEST

START_TEST (anything_runs)
{
  g_autofree char *pid_file = g_build_filename (agent_fixture_directory, "pid", NULL);
  g_autoptr(ModuleHost) host = agent_fixture_open ("anything", "{'Agent': <'ocf:heartbeat:anything'>, 'Parameters': <{'binfile': '/bin/sleep',"
                                           " 'cmdline_options': '1000', 'pidfile': '%s'}>}", pid_file);
  g_autofree char *text = NULL;

  agent_fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (!cluster_process_tree_is_empty (module_host_get_resource (host)));
  ck_assert (g_file_get_contents (pid_file, &text, NULL, NULL));
  ck_assert_int_eq (kill (atoi (text), SIGKILL), 0);
  for (guint i = 0; i < 5000 && kill (atoi (text), 0) == 0; i++)
    {
      cluster_process_reap_orphans ();
      g_usleep (1000);
    }
  agent_fixture_assert_dead (host, "exit code");
  module_host_terminate (host);
  agent_fixture_bring_online (host);
  agent_fixture_take_offline (host);
  ck_assert (cluster_process_tree_is_empty (module_host_get_resource (host)));
}
END_TEST

/* Agents that work on the machine itself: an address in this process's own network namespace */
START_TEST (an_address_comes_and_goes)
{
  g_autoptr(ModuleHost) host = agent_fixture_open ("address", "{'Agent': <'ocf:heartbeat:IPaddr2'>, 'Parameters': <{'ip': '192.0.2.7', 'cidr_netmask': '24',"
                                           " 'nic': 'v0'}>}");

  ck_assert_int_eq (system ("ip link add v0 type veth peer name v1 && ip link set v0 up && ip link set v1 up"), 0);
  agent_fixture_assert_dead (host, "not running");
  agent_fixture_bring_online (host);
  ck_assert_int_eq (system ("ip addr show dev v0 | grep -q 192.0.2.7/24"), 0);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_int_eq (system ("ip addr del 192.0.2.7/24 dev v0"), 0);
  agent_fixture_assert_dead (host, "not running");
  agent_fixture_bring_online (host);
  agent_fixture_take_offline (host);
  ck_assert_int_ne (system ("ip addr show dev v0 | grep -q 192.0.2.7/24"), 0);
}
END_TEST

START_TEST (a_file_system_is_mounted)
{
  g_autoptr(ModuleHost) host = agent_fixture_open ("files", "{'Agent': <'ocf:heartbeat:Filesystem'>, 'Parameters': <{'device': '%s', 'directory': '%s/mount',"
                                           " 'fstype': 'none', 'options': 'bind'}>}", agent_fixture_directory, agent_fixture_directory);
  g_autofree char *mount_point = g_build_filename (agent_fixture_directory, "mount", NULL);
  g_autofree char *seen = g_build_filename (agent_fixture_directory, "mount", "mount", NULL);

  ck_assert_int_eq (mkdir (mount_point, 0755), 0);
  agent_fixture_bring_online (host);
  ck_assert (g_file_test (seen, G_FILE_TEST_IS_DIR));
  ck_assert (module_host_is_alive (host, NULL));
  module_host_terminate (host);
  ck_assert (!g_file_test (seen, G_FILE_TEST_IS_DIR));
}
END_TEST

START_TEST (pacemakers_tools_are_ours)
{
  g_autoptr(ModuleHost) host = NULL;

  agent_fixture_make ("tools", "[ $1 = start ] || exit 0\n"
                       "[ \"$(crm_node -n)\" = node1 ] || exit 1\n"
                       "${HA_SBIN_DIR}/attrd_updater -n score -v 5 || exit 1\n"
                       "[ \"$(${HA_SBIN_DIR}/crm_attribute -l reboot -n score -G -q)\" = 5 ] || exit 1\n"
                       "if ${HA_SBIN_DIR}/cibadmin --modify 2>/dev/null; then exit 1; fi\n"
                       "attrd_updater -n score -D");
  host = agent_fixture_open ("tools", "{'Agent': <'ocf:test:tools'>}");
  agent_fixture_bring_online (host);
  {
    g_autofree char *folder = g_build_filename (module_host_get_run_dir (host), "node-attributes", "node1", NULL);
    g_autofree char *parent = g_path_get_dirname (folder);

    ck_assert_int_eq (rmdir (folder), 0);
    rmdir (parent);
  }
}
END_TEST

#define N_DUMMIES 100
#define N_WORKERS 8

typedef struct
{
  ModuleHost *hosts[N_DUMMIES];
  int next; /* (atomic) */
  int n_online; /* (atomic) */
} Crowd;

static gpointer
bring_crowd_online (gpointer data)
{
  Crowd *crowd = data;
  int i;

  while ((i = g_atomic_int_add (&crowd->next, 1)) < N_DUMMIES)
    if (module_host_online (crowd->hosts[i], NULL) == CLUSTER_RESOURCE_DONE)
      g_atomic_int_inc (&crowd->n_online);
  return NULL;
}

/* Alone it is a fifth of a second; the limit is for a machine that is busy with much else, and less than one after another would take there. */
START_TEST (a_hundred_come_online_quickly)
{
  GThread *threads[N_WORKERS];
  Crowd crowd = { .next = 0 };
  gint64 before;

  for (guint i = 0; i < N_DUMMIES; i++)
    {
      g_autofree char *name = g_strdup_printf ("dummy%u", i);

      crowd.hosts[i] = agent_fixture_open (name, "{'Agent': <'ocf:heartbeat:Dummy'>, 'Parameters': <{'state': '%s/%u'}>}", agent_fixture_directory, i);
    }
  before = g_get_monotonic_time ();
  for (guint i = 0; i < N_WORKERS; i++)
    threads[i] = g_thread_new ("worker", bring_crowd_online, &crowd);
  for (guint i = 0; i < N_WORKERS; i++)
    g_thread_join (threads[i]);
  printf ("%d agents started in %d ms\n", crowd.n_online, (int) ((g_get_monotonic_time () - before) / 1000));
  ck_assert_int_eq (crowd.n_online, N_DUMMIES);
  ck_assert_int_lt (g_get_monotonic_time () - before, 10 * G_USEC_PER_SEC);
  for (guint i = 0; i < N_DUMMIES; i++)
    module_host_free (crowd.hosts[i]);
}
END_TEST

START_TEST (after_a_stop_that_fails_the_monitor_decides)
{
  static const struct
  {
    int start, stop, monitor;
    gboolean is_down;
  } cases[] = {
    { 0, 1, 0, FALSE }, { 0, 1, 1, FALSE }, { 0, 5, 5, FALSE }, { 0, 1, 7, TRUE }, { 0, 7, 1, TRUE },
    { 1, 1, 0, FALSE }, { 1, 1, 1, TRUE }, { 2, 2, 2, TRUE }, { 5, 5, 5, TRUE }, { 6, 6, 0, TRUE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *body = g_strdup_printf ("case $1 in start) exit %d;; stop) exit %d;; monitor) exit %d;; esac", cases[i].start, cases[i].stop,
                                               cases[i].monitor);
      g_autoptr(ModuleHost) host = agent_fixture_open ("stubborn", "{'Agent': <'ocf:test:stubborn'>}");

      agent_fixture_make ("stubborn", body);
      module_host_online (host, NULL);
      ck_assert_msg (module_host_terminate (host) == cases[i].is_down, "%s", body);
    }
}
END_TEST

START_TEST (only_terminate_switches_a_guest_off)
{
  static const char *const cases[][2] = { { "VirtualDomain", "force_stop" }, { "podman", "force_kill" }, { "docker", "force_kill" } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *body = g_strdup_printf ("[ $1 != stop ] || $OCF_RESKEY_%s", cases[i][1]);
      g_autoptr(ModuleHost) host = agent_fixture_open ("guest", "{'Agent': <'test:%s'>, 'Parameters': <{'%s': 'false'}>}", cases[i][0], cases[i][1]);

      agent_fixture_make (cases[i][0], body);
      agent_fixture_bring_online (host);
      ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_FAILED);
      ck_assert (module_host_terminate (host));
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("ocf-agent");
  TCase *tests = tcase_create ("all");
  gboolean is_root = geteuid () == 0;
  SRunner *runner;
  int n_failed;

  if (agent_fixture_prepare () != 0)
    return 77;
  tcase_add_checked_fixture (tests, agent_fixture_setup, agent_fixture_teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, conformance);
  tcase_add_test (tests, any_name_and_value);
  tcase_add_test (tests, exit_codes);
  tcase_add_test (tests, only_documented_codes_are_alive);
  tcase_add_test (tests, lost_connectivity_is_a_failure);
  tcase_add_test (tests, the_environment);
  tcase_add_loop_test (tests, agents_find_what_they_expect, 0, G_N_ELEMENTS (expectations));
  tcase_add_test (tests, a_monitor_follows_the_properties);
  tcase_add_test (tests, a_monitor_may_print_much);
  tcase_add_test (tests, a_slow_agent_is_ended);
  tcase_add_test (tests, terminate_ends_a_start);
  /* It changes its user with su, which knows no namespaces. */
  if (is_root)
    tcase_add_test (tests, anything_runs);
  tcase_add_test (tests, an_address_comes_and_goes);
  tcase_add_test (tests, a_file_system_is_mounted);
  tcase_add_test (tests, pacemakers_tools_are_ours);
  tcase_add_test (tests, a_hundred_come_online_quickly);
  tcase_add_test (tests, after_a_stop_that_fails_the_monitor_decides);
  tcase_add_test (tests, only_terminate_switches_a_guest_off);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
