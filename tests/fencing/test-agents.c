/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-fence-client.h"
#include "cs-fence-executor.h"
#include "cs-fence-operations.h"

/* cluster-fence as a program, with agents that do as a file says. */

static const char agent[] = "#!/bin/sh\n"
                            "d=${0%/*}\n"
                            "in=$(cat)\n"
                            "case $in in *action=metadata*)\n"
                            "echo '<resource-agent name=\"fence_lab\"><parameters><parameter name=\"plug\" obsoletes=\"port\"/><parameter name=\"passwd\"/></parameters>'\n"
                            "echo '<actions><action name=\"off\"/><action name=\"on\"/><action name=\"status\"/><action name=\"monitor\"/></actions></resource-agent>'\n"
                            "exit 0 ;; esac\n"
                            "echo \"$in\" >>$d/said; echo \"arguments: $#\" >>$d/said; [ -z \"$HOME\" ] && echo 'no environment' >>$d/said\n"
                            "mode=$(cat $d/mode)\n"
                            "[ $mode = hang ] && { sleep 1000 & echo $! >$d/child; sleep 1000; }\n"
                            "[ $mode = fail ] && { echo 'cannot reach it with hush' >&2; exit 1; }\n"
                            "case $in in\n"
                            "*action=off*) echo off >$d/state ;;\n"
                            "*action=on*) echo on >$d/state ;;\n"
                            "*action=status*) [ $mode = lie-and-hang ] && { echo hang >$d/mode; exit 0; }\n"
                            "[ $mode != lie ] && [ $(cat $d/state) = off ] && exit 2 ;;\n"
                            "esac\n"
                            "exit 0\n";

static struct
{
  const char *program;
  char *folder, *secrets, *socket;
  CsFenceClient *client;
  pid_t process;
} fixture;

static void
put (const char *folder,
     const char *name,
     const char *text,
     int         mode)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);

  ck_assert (g_file_set_contents (path, text, -1, NULL));
  ck_assert_int_eq (chmod (path, mode), 0);
}

static char *
get (const char *name)
{
  g_autofree char *path = g_build_filename (fixture.folder, name, NULL);
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, NULL);
  return text != NULL ? text : g_strdup ("");
}

static void
set_up (void)
{
  fixture.folder = g_dir_make_tmp ("fence-XXXXXX", NULL);
  fixture.secrets = g_build_filename (fixture.folder, "secrets.d", NULL);
  fixture.socket = g_build_filename (fixture.folder, "socket", NULL);
  g_mkdir (fixture.secrets, 0700);
  put (fixture.folder, "fence_lab", agent, 0755);
  put (fixture.folder, "mode", "well", 0644);
  put (fixture.folder, "state", "on", 0644);
  fixture.client = cs_fence_client_new (fixture.socket);
  fixture.process = fork ();
  if (fixture.process == 0)
    {
      execl (fixture.program, fixture.program, "--user=root", "--socket", fixture.socket, "--agents", fixture.folder, "--secrets", fixture.secrets, NULL);
      _exit (127);
    }
  while (access (fixture.socket, F_OK) != 0)
    g_usleep (1000);
}

static void
tear_down (void)
{
  g_autofree char *command = g_strdup_printf ("rm -rf %s", fixture.folder);

  cs_fence_client_unref (fixture.client);
  kill (fixture.process, SIGTERM);
  waitpid (fixture.process, NULL, 0);
  ck_assert_int_eq (system (command), 0);
  g_free (fixture.folder);
  g_free (fixture.secrets);
  g_free (fixture.socket);
}

/* Until it listens; a socket that is bound may not listen yet. */
static GVariant *
ask (const char  *operation,
     const char  *name,
     guint        limit_ms,
     const char  *parameters,
     GError     **error)
{
  g_autoptr(GVariant) values = g_variant_ref_sink (g_variant_new_parsed (parameters));

  for (;;)
    {
      g_autoptr(GError) problem = NULL;
      GVariant *result = cs_fence_client_call (fixture.client, g_variant_new ("(ssssu@a{ss})", operation, name, "n2", "7", limit_ms, values), NULL, &problem);

      if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED))
        continue;
      if (problem != NULL)
        g_propagate_error (error, g_steal_pointer (&problem));
      return result;
    }
}

START_TEST (agents_that_can_be_used_are_listed)
{
  g_autoptr(GVariant) result = NULL;
  g_autofree char *text = NULL;

  put (fixture.folder, "fence_apc", agent, 0755);
  put (fixture.folder, "fence_scsi", agent, 0755);
  put (fixture.folder, "fence_dummy", agent, 0755);
  put (fixture.folder, "fence_of_everybody", agent, 0777);
  put (fixture.folder, "fence_notes", agent, 0644);
  result = ask ("agents", "", 0, "@a{ss} {}", NULL);
  text = g_variant_print (result, FALSE);
  ck_assert_str_eq (text, "{'agents': <['fence_apc', 'fence_lab']>}");
}
END_TEST

START_TEST (a_plug_counts_under_its_former_name)
{
  g_autoptr(GVariant) result = ask ("status", "fence_lab", 0, "{'port': '3'}", NULL);
  g_autofree char *said = get ("said");

  ck_assert_ptr_nonnull (result);
  ck_assert_ptr_nonnull (strstr (said, "port=3\n"));
  ck_assert_ptr_null (strstr (said, "plug="));
}
END_TEST

START_TEST (an_agent_is_asked_as_it_wants)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) result = NULL, status = NULL;
  g_autofree char *said = NULL;
  const char *text;
  gboolean is_verified;

  put (fixture.secrets, "bmc", "hush\n", 0600);
  result = ask ("off", "fence_lab", 0, "{'passwd': 'secret:bmc', 'verbose': '1'}", &error);
  ck_assert_msg (result != NULL, "%s", error != NULL ? error->message : "");
  ck_assert (g_variant_lookup (result, "verified", "b", &is_verified));
  ck_assert (is_verified);
  said = get ("said");
  ck_assert_ptr_nonnull (strstr (said, "passwd=hush\n"));
  ck_assert_ptr_nonnull (strstr (said, "verbose=1\n"));
  ck_assert_ptr_nonnull (strstr (said, "nodename=n2\nplug=7\naction=off\n"));
  ck_assert_ptr_nonnull (strstr (said, "arguments: 0\n"));
  ck_assert_ptr_nonnull (strstr (said, "no environment\n"));
  status = ask ("status", "fence_lab", 0, "@a{ss} {}", &error);
  ck_assert (g_variant_lookup (status, "status", "&s", &text));
  ck_assert_str_eq (text, "off");
}
END_TEST

START_TEST (an_agent_that_lies_is_found_out)
{
  g_autoptr(GError) error = NULL;

  put (fixture.folder, "mode", _i == 0 ? "lie" : "lie-and-hang", 0644);
  ck_assert_ptr_null (ask ("off", "fence_lab", 3000, "@a{ss} {}", &error));
  ck_assert_ptr_nonnull (strstr (error->message, "the power status is still on"));
}
END_TEST

START_TEST (an_agent_that_hangs_is_killed_with_all_it_started)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *child = NULL;
  gint64 begun_us = g_get_monotonic_time ();

  put (fixture.folder, "mode", "hang", 0644);
  ck_assert_ptr_null (ask ("monitor", "fence_lab", 1000, "@a{ss} {}", &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT));
  ck_assert_int_lt (g_get_monotonic_time () - begun_us, 20 * G_USEC_PER_SEC);
  child = get ("child");
  ck_assert_int_gt (atoi (child), 0);
  while (kill (atoi (child), 0) == 0) /* until it is reaped by whoever inherited it */
    {
      g_autofree char *path = g_strdup_printf ("/proc/%d/stat", atoi (child)), *stat = NULL;

      if (!g_file_get_contents (path, &stat, NULL, NULL) || strstr (stat, ") Z ") != NULL)
        break;
      g_usleep (1000);
    }
}
END_TEST

START_TEST (what_it_says_is_told_without_secrets)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *said = NULL;

  put (fixture.folder, "mode", "fail", 0644);
  ck_assert_ptr_null (ask ("monitor", "fence_lab", 0, "{'passwd': 'hush'}", &error));
  ck_assert_ptr_nonnull (strstr (error->message, "cannot reach it with ***"));
  ck_assert_ptr_null (strstr (error->message, "hush"));
  said = get ("said");
  ck_assert_ptr_nonnull (strstr (strstr (strstr (said, "action=monitor") + 1, "action=monitor") + 1, "action=monitor")); /* three times */
}
END_TEST

START_TEST (the_program_waits_for_the_next_call)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) first = ask ("monitor", "fence_lab", 0, "@a{ss} {}", NULL), second = NULL;

  ck_assert_ptr_nonnull (first);
  ck_assert_int_eq (g_unlink (fixture.socket), 0); /* no other can be started */
  second = ask ("monitor", "fence_lab", 0, "@a{ss} {}", NULL);
  ck_assert_ptr_nonnull (second);
  cs_fence_client_let_go (fixture.client);
  ck_assert_ptr_null (ask ("monitor", "fence_lab", 0, "@a{ss} {}", &error));
}
END_TEST

/* Installs an agent that has @actions (words with `_` are parameters), logs what it is asked for, and knows every plug but 9. */
static void
put_plain_agent (const char *actions)
{
  g_autofree char *text = g_strdup_printf ("#!/bin/sh\n"
                                           "d=${0%%/*}\n"
                                           "while IFS== read -r key value; do eval \"$key=\\$value\"; done\n"
                                           "if [ $action = metadata ]; then\n"
                                           "  echo '<resource-agent name=\"fence_plain\"><parameter name=\"plug\"/>'\n"
                                           "  for a in %s; do case $a in *_*) echo \"<parameter name='$a'/>\" ;; *) echo \"<action name='$a'/>\" ;; esac; done\n"
                                           "  echo '</resource-agent>'; exit\n"
                                           "fi\n"
                                           "printf '%%s ' $action >>$d/said\n"
                                           "[ \"$plug\" != 9 ] || { echo 'no such plug'; exit 1; }\n", actions);
  g_autoptr(GVariant) metadata = NULL;

  put (fixture.folder, "fence_plain", text, 0755);
  metadata = ask ("metadata", "fence_plain", 0, "@a{ss} {}", NULL);
  ck_assert_ptr_nonnull (metadata);
}

static void
keep_result (GObject      *source,
             GAsyncResult *result,
             gpointer      outcome)
{
  *(GVariant **) outcome = cs_fence_executor_run_finish (result);
}

#define DEVICE(name, action, parameters) "('" name "', 'fence_plain', '7', '" action "', uint32 0, @a{ss} {" parameters "})"

static const struct
{
  const char *actions, *verb, *level, *plugs, *said, *message;
} orders[] = {
  { "reboot", "fence", DEVICE ("a", "off", ""), "", "reboot ", "" },
  { "reboot", "fence", DEVICE ("a", "reboot", ""), "", "reboot ", "" },
  { "reboot", "fence", DEVICE ("a", "off", "") "," DEVICE ("b", "off", ""), "", "", "cannot share a fence level" },
  { "on off reboot", "fence", DEVICE ("a", "reboot", "'method': 'cycle'"), "", "reboot ", "" },
  { "on off reboot", "fence", DEVICE ("a", "off", "'method': 'cycle'"), "", "off ", "" },
  { "on status", "fence", DEVICE ("a", "off", ""), "", "", "cannot fence a node" },
  { "on off monitor", "status", DEVICE ("a", "off", ""), "", "monitor ", "" },
  { "on off status", "monitor", DEVICE ("a", "off", ""), "'n1': '1'", "status ", "" },
  { "on off status monitor", "monitor", DEVICE ("a", "off", ""), "'n1': '1', 'n2': '9'", "status status status status ", "no such plug" },
  { "on off monitor", "monitor", DEVICE ("a", "off", ""), "'n1': '1', 'n2': '2'", "monitor monitor ", "" },
  { "on off status port_as_ip", "monitor", DEVICE ("a", "off", ""), "'n1': '1', 'n2': '2'", "status ", "controls a single machine" },
  { "on off status port_as_ip", "monitor", DEVICE ("a", "off", "'port_as_ip': '1'"), "'n1': '1', 'n2': '2'", "status status ", "" },
};

START_TEST (a_check_fails_if_a_running_node_is_reported_off)
{
  g_autoptr(GVariant) outcome = NULL;
  gboolean ok, is_running = _i % 2 == 0;

  put (fixture.folder, "state", "off", 0644);
  g_variant_unref (ask ("metadata", "fence_lab", 0, "@a{ss} {}", NULL));
  cs_fence_executor_run_async (fixture.client,
                               g_variant_new_parsed ("{'verb': <%s>, 'target': <'n2'>, 'plugs': <{'n2': '7'}>, 'running': <[%s]>,"
                                                     " 'levels': <[[('a', 'fence_lab', '7', 'off', uint32 0, @a{ss} {})]]>}",
                                                     _i < 2 ? "status" : "monitor", is_running ? "n2" : "n1"),
                               NULL, keep_result, &outcome);
  while (outcome == NULL)
    g_main_context_iteration (NULL, TRUE);
  ck_assert (g_variant_lookup (outcome, "ok", "b", &ok));
  ck_assert_int_eq (ok, !is_running);
}
END_TEST

START_TEST (a_withdrawn_order_does_not_outlast_its_delay)
{
  g_autoptr(GCancellable) withdrawal = g_cancellable_new ();
  g_autoptr(GVariant) outcome = NULL;
  const char *message;
  gboolean ok;

  cs_fence_executor_run_async (fixture.client,
                               g_variant_new_parsed ("{'verb': <'fence'>, 'target': <'n2'>, 'levels': <[[('a', 'fence_lab', '7', 'off', uint32 600000, @a{ss} {})],"
                                                     " [('b', 'fence_lab', '7', 'off', 0, {})]]>}"),
                               withdrawal, keep_result, &outcome);
  g_cancellable_cancel (withdrawal);
  while (outcome == NULL)
    g_main_context_iteration (NULL, TRUE);
  ck_assert (g_variant_lookup (outcome, "ok", "b", &ok) && g_variant_lookup (outcome, "message", "&s", &message));
  ck_assert (!ok);
  ck_assert_str_eq (message, "");
}
END_TEST

/* The agent hangs before it switches the power. With _i, the device has accepted its order all the same. */
START_TEST (a_withdrawn_order_ends_its_agent)
{
  g_autoptr (GCancellable) withdrawal = g_cancellable_new ();
  g_autofree char *child = g_build_filename (fixture.folder, "child", NULL);
  g_autoptr (GVariant) outcome = NULL;
  const char *message;
  gboolean ok;

  put (fixture.folder, "mode", "hang", 0644);
  cs_fence_executor_run_async (fixture.client,
                               g_variant_new_parsed ("{'verb': <'fence'>, 'target': <'n2'>, 'levels': <[[('a', "
                                                     "'fence_lab', '7', 'off', uint32 0, {'power_timeout': '600'})]]>}"),
                               withdrawal, keep_result, &outcome);
  while (!g_file_test (child, G_FILE_TEST_EXISTS))
    g_usleep (10 * G_TIME_SPAN_MILLISECOND);
  put (fixture.folder, "mode", "well", 0644);
  put (fixture.folder, "state", _i ? "off" : "on", 0644);
  g_cancellable_cancel (withdrawal);
  while (outcome == NULL)
    g_main_context_iteration (NULL, TRUE);
  ck_assert (g_variant_lookup (outcome, "ok", "b", &ok) && g_variant_lookup (outcome, "message", "&s", &message));
  ck_assert_int_eq (ok, _i);
  ck_assert_str_eq (message, "");
}
END_TEST

START_TEST (an_agent_is_asked_for_the_actions_that_it_has)
{
  g_autofree char *order = g_strdup_printf ("{'verb': <'%s'>, 'target': <'n2'>, 'levels': <[[%s]]>, 'plugs': <@a{ss} {%s}>}", orders[_i].verb, orders[_i].level, orders[_i].plugs);
  g_autoptr(GVariant) outcome = NULL;
  g_autofree char *said = NULL;
  const char *message;
  gboolean ok;

  put_plain_agent (orders[_i].actions);
  cs_fence_executor_run_async (fixture.client, g_variant_new_parsed (order), NULL, keep_result, &outcome);
  while (outcome == NULL)
    g_main_context_iteration (NULL, TRUE);
  ck_assert (g_variant_lookup (outcome, "ok", "b", &ok) && g_variant_lookup (outcome, "message", "&s", &message));
  ck_assert_msg (ok == (*orders[_i].message == '\0') && strstr (message, orders[_i].message) != NULL, "%s", message);
  said = get ("said");
  ck_assert_str_eq (said, orders[_i].said);
}
END_TEST

static const struct
{
  const char *operation, *agent, *parameters;
  int code;
} refused[] = {
  { "rm", "fence_lab", "@a{ss} {}", CLUSTER_ERROR_INVALID_ARGUMENT },
  { "off", "fence_none", "@a{ss} {}", CLUSTER_ERROR_NOT_FOUND },
  { "off", "sh", "@a{ss} {}", CLUSTER_ERROR_INVALID_ARGUMENT },
  { "off", "../fence_lab", "@a{ss} {}", CLUSTER_ERROR_INVALID_ARGUMENT },
  { "off", "fence_open", "@a{ss} {}", CLUSTER_ERROR_NOT_AUTHORIZED },
  { "off", "fence_others", "@a{ss} {}", CLUSTER_ERROR_NOT_AUTHORIZED },
  { "off", "fence_lab", "{'action': 'on'}", CLUSTER_ERROR_INVALID_ARGUMENT },
  { "off", "fence_lab", "{'a': 'b\\naction=on'}", CLUSTER_ERROR_INVALID_ARGUMENT },
  { "off", "fence_lab", "{'a=b': 'c'}", CLUSTER_ERROR_INVALID_ARGUMENT },
  { "off", "fence_lab", "{'passwd': 'secret:none'}", CLUSTER_ERROR_NOT_FOUND },
  { "off", "fence_lab", "{'passwd': 'secret:../mode'}", CLUSTER_ERROR_INVALID_NAME },
  { "off", "fence_lab", "{'passwd': 'secret:open'}", CLUSTER_ERROR_NOT_AUTHORIZED },
};

START_TEST (the_rest_is_refused)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *others = g_build_filename (fixture.folder, "fence_others", NULL), *state = NULL;

  put (fixture.folder, "fence_open", agent, 0777);
  put (fixture.folder, "fence_others", agent, 0755);
  ck_assert_int_eq (chown (others, 12345, 0), 0);
  put (fixture.secrets, "open", "hush\n", 0644);
  ck_assert_ptr_null (ask (refused[_i].operation, refused[_i].agent, 0, refused[_i].parameters, &error));
  ck_assert_msg (error->domain == CLUSTER_ERROR && error->code == refused[_i].code, "%s", error->message);
  state = get ("state");
  ck_assert_str_eq (state, "on");
}
END_TEST

/* Like Debian's agents for hypervisors, this one knows only "running" and everything else. */
static const char hypervisor[] = "#!/bin/sh\n"
                                 "d=${0%/*}\n"
                                 "case $(sed -n s/^action=//p):$(cat $d/state) in\n"
                                 "metadata:*) echo action=metadata | $d/fence_lab ;;\n"
                                 "off:running) printf off >$d/state; printf 'off ' >>$d/said ;;\n"
                                 "off:*) [ ${0##*/} = fence_xvm ] || echo 'Success: Already OFF' ;;\n"
                                 "on:locked|on:error) exit 1 ;;\n"
                                 "on:*) printf running >$d/state; printf 'on ' >>$d/said ;;\n"
                                 "status:running) ;;\n"
                                 "status:*) exit 2 ;;\n"
                                 "esac\n";

static const struct
{
  const char *agent, *state, *switches;
  gboolean is_fenced;
} machines[] = {
  { "fence_virsh", "running", "off ", TRUE },
  { "fence_virsh", "suspended", "on off ", TRUE },
  { "fence_vmware_rest", "locked", "", FALSE },
  { "fence_xvm", "running", "off ", TRUE },
  { "fence_xvm", "suspended", "on off ", TRUE },
  { "fence_lpar", "error", "", FALSE },
  { "fence_ibmz", "error", "", FALSE },
  { "fence_unknown", "suspended", "on off ", TRUE },
  { "fence_ipmilan", "off", "", TRUE },
};

START_TEST (a_suspended_machine_is_not_taken_for_off)
{
  g_autoptr(GVariant) result = NULL;
  g_autofree char *said = NULL;

  put (fixture.folder, machines[_i].agent, hypervisor, 0755);
  put (fixture.folder, "state", machines[_i].state, 0644);
  result = ask ("reboot", machines[_i].agent, 0, "@a{ss} {}", NULL);
  said = get ("said");
  ck_assert_int_eq (result != NULL, machines[_i].is_fenced);
  ck_assert_str_eq (said, machines[_i].switches);
}
END_TEST

int
main (int    argc,
      char **argv)
{
  Suite *suite = suite_create ("fencing-agents");
  TCase *tcase = tcase_create ("agents");
  SRunner *runner;
  int n_failed;

  if (geteuid () != 0)
    return 77; /* to be refused for its owner a file must be another's */
  fixture.program = argc > 1 ? argv[1] : "";
  tcase_add_checked_fixture (tcase, set_up, tear_down);
  tcase_set_timeout (tcase, 60);
  tcase_add_test (tcase, agents_that_can_be_used_are_listed);
  tcase_add_test (tcase, a_plug_counts_under_its_former_name);
  tcase_add_test (tcase, an_agent_is_asked_as_it_wants);
  tcase_add_loop_test (tcase, an_agent_that_lies_is_found_out, 0, 2);
  tcase_add_test (tcase, an_agent_that_hangs_is_killed_with_all_it_started);
  tcase_add_test (tcase, what_it_says_is_told_without_secrets);
  tcase_add_test (tcase, the_program_waits_for_the_next_call);
  tcase_add_loop_test (tcase, an_agent_is_asked_for_the_actions_that_it_has, 0, G_N_ELEMENTS (orders));
  tcase_add_test (tcase, a_withdrawn_order_does_not_outlast_its_delay);
  tcase_add_loop_test (tcase, a_withdrawn_order_ends_its_agent, 0, 2);
  tcase_add_loop_test (tcase, the_rest_is_refused, 0, G_N_ELEMENTS (refused));
  tcase_add_loop_test (tcase, a_check_fails_if_a_running_node_is_reported_off, 0, 4);
  tcase_add_loop_test (tcase, a_suspended_machine_is_not_taken_for_off, 0, G_N_ELEMENTS (machines));
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
