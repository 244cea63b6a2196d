/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "cs-lease-record.h"
#include "monitor-fixture.h"

/* Who outlives whom: clusterd (here the pool), the monitor, the application. */

static MonitorFixture *fixture;

static void
setup (void)
{
  fixture = monitor_fixture_new ();
}

static void
teardown (void)
{
  monitor_fixture_free (fixture);
}

static gboolean
is_gone (gpointer data)
{
  return !monitor_fixture_is_process (*(guint *) data);
}

static void
kill_monitor (guint monitor)
{
  ck_assert_int_eq (kill ((pid_t) monitor, SIGKILL), 0);
  monitor_fixture_wait (is_gone, &monitor, "the monitor to die");
}

static guint
start_application (const char *id)
{
  /* The main process must not exec: it has no mark meanwhile, so a kill could miss it. */
  monitor_fixture_run (fixture, id, "", "sleep 1000 & wait", ", 'IsAlivePollIntervalMs': <uint32 100000>");
  monitor_fixture_expect_online (fixture, id);
  monitor_fixture_wait_marked (id, 2);
  return cs_monitor_pool_get_process (fixture->pool, id);
}

START_TEST (resources_outlive_the_service)
{
  g_autoptr(CsReport) report = NULL;
  guint64 run;
  guint monitor;

  monitor_fixture_start (fixture);
  monitor = start_application (ID_A);
  run = fixture->run;
  monitor_fixture_drop_pool (fixture);
  ck_assert (monitor_fixture_is_process (monitor));
  monitor_fixture_start (fixture);
  report = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  ck_assert_int_eq (report->state, CS_RESOURCE_ONLINE);
  ck_assert_uint_eq (report->run, run);
  ck_assert_uint_eq (report->process, monitor);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "online"), 1);
  /* It obeys the new one, and its death is noticed. */
  monitor_fixture_kill_marked (ID_A);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_A));
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED));
  start_application (ID_A);
}
END_TEST

START_TEST (an_application_that_died_meanwhile)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  start_application (ID_A);
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_kill_marked (ID_A);
  monitor_fixture_wait_trace (fixture, "terminate", 1);
  monitor_fixture_start (fixture);
  report = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  if (report->state != CS_RESOURCE_FAILED)
    cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

static gint64
from_now (gint64 ms)
{
  struct timespec now;

  clock_gettime (CLOCK_BOOTTIME, &now);
  return ((gint64) now.tv_sec * 1000 + now.tv_nsec / 1000000 + ms) * 1000;
}

static gboolean
is_past (gpointer data)
{
  return *(gint64 *) data <= from_now (0);
}

/* A monitor looks at the record each second: it has done so when this returns. */
static void
expect_to_run_on (void)
{
  gint64 until_us = from_now (1500);

  monitor_fixture_wait (is_past, &until_us, "the time to pass");
  monitor_fixture_wait_marked (ID_A, 2);
}

static gboolean
is_ended (gpointer id)
{
  return monitor_fixture_count_marked (id) == 0;
}

/* Of another user than clusterd, where there are any. */
START_TEST (the_lease_ends_while_the_service_is_away)
{
  g_autoptr(CsReport) report = NULL;
  mode_t mask = umask (0077);
  guint monitor;

  cs_lease_record_save (fixture->run_dir, from_now (_i * 3000 - 1000), TRUE);
  umask (mask);
  if (geteuid () == 0)
    monitor_fixture_add_type (fixture, "vendor", "vendor-resource", "Types=mock\nReplaces=mock\nRunAs=dynamic\n");
  monitor_fixture_start (fixture);
  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, "{'Name': <'a'>, 'Type': <'mock'>, 'Private': <{'Command': <'sleep 1000 & exec sleep 1000'>}>}");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_wait_marked (ID_A, 2);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_wait (is_ended, ID_A, "the application to end");
  monitor_fixture_start (fixture);
  report = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  if (report->state != CS_RESOURCE_OFFLINE)
    {
      cs_report_free (report);
      report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE);
    }
  ck_assert_ptr_nonnull (strstr (report->message, "lease"));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
  ck_assert_uint_eq (cs_monitor_pool_get_process (fixture->pool, ID_A), monitor);
}
END_TEST

START_TEST (resources_run_on_as_long_as_they_may)
{
  monitor_fixture_start (fixture);
  start_application (ID_A);
  monitor_fixture_drop_pool (fixture);
  expect_to_run_on (); /* without a record */
  cs_lease_record_save (fixture->run_dir, from_now (-1000), FALSE);
  expect_to_run_on ();
  /* A successor that prolongs the lease in time, but never gets to this monitor. */
  cs_lease_record_save (fixture->run_dir, from_now (1200), TRUE);
  cs_lease_record_save (fixture->run_dir, from_now (3600000), TRUE);
  expect_to_run_on ();
  cs_lease_record_save (fixture->run_dir, from_now (0), TRUE);
  monitor_fixture_wait (is_ended, ID_A, "the application to end");
}
END_TEST

START_TEST (a_resource_that_does_not_end_with_the_lease)
{
  guint monitor;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, "terminate=hang", "sleep 1000 & exec sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_wait_marked (ID_A, 2);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  cs_lease_record_save (fixture->run_dir, from_now (0), TRUE);
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_wait (is_gone, &monitor, "the monitor to end");
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

START_TEST (a_monitor_that_died_meanwhile)
{
  guint monitor;

  monitor_fixture_start (fixture);
  monitor = start_application (ID_A);
  monitor_fixture_drop_pool (fixture);
  kill_monitor (monitor);
  ck_assert_uint_ge (monitor_fixture_count_marked (ID_A), 1);
  monitor_fixture_start (fixture);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
  ck_assert_uint_eq (cs_monitor_pool_get_process (fixture->pool, ID_A), 0);
  start_application (ID_A);
}
END_TEST

START_TEST (a_monitor_that_does_not_come_back)
{
  guint monitor;

  fixture->limits.attach_timeout_ms = 500;
  monitor_fixture_start (fixture);
  monitor = start_application (ID_A);
  monitor_fixture_drop_pool (fixture);
  kill ((pid_t) monitor, SIGSTOP);
  monitor_fixture_start (fixture);
  ck_assert (!monitor_fixture_is_process (monitor));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

START_TEST (a_monitor_that_is_killed)
{
  g_autoptr(CsReport) report = NULL;
  guint monitor;

  monitor_fixture_start (fixture);
  monitor = start_application (ID_A);
  kill_monitor (monitor);
  report = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert (!report->culprit);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
  ck_assert_uint_ne (start_application (ID_A), monitor);
}
END_TEST

/* A mount, say: no process, so the death of the monitor did not end it. */
START_TEST (what_a_dead_monitor_left_is_ended_by_another)
{
  g_autofree char *config = g_strdup_printf ("{'Name': <'a'>, 'Type': <'mock'>, 'Private': <{'Trace': <'%s'>}>}", fixture->trace);

  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
  kill_monitor (cs_monitor_pool_get_process (fixture->pool, ID_A));
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A));
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 0);
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, config);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "open"), 2);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 1);
}
END_TEST

static void
expect_left (const char *expected)
{
  g_autoptr(GString) ids = g_string_new (NULL);

  for (GList *link = fixture->reports.head; link != NULL; link = link->next)
    if (((CsReport *) link->data)->kind == CS_REPORT_LEFT)
      g_string_append (ids, ((CsReport *) link->data)->resource_id);
  ck_assert_str_eq (ids->str, expected);
}

START_TEST (each_service_is_told_what_was_left_until_it_is_ended)
{
  guint monitor;

  monitor_fixture_start (fixture);
  start_application (ID_B);
  monitor = start_application (ID_A);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_B, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_B, CS_RESOURCE_OFFLINE));
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_start (fixture);
  expect_left ("");
  monitor_fixture_drop_pool (fixture);
  kill_monitor (monitor);
  monitor_fixture_start (fixture);
  expect_left (ID_A);
  /* A monitor that was only asked about it calls it offline. */
  g_variant_unref (monitor_fixture_control (fixture, "mock", ID_A, "check", 5000, NULL));
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_start (fixture);
  expect_left (ID_A);
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, "{'Name': <'a'>, 'Type': <'mock'>}");
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  monitor_fixture_drop_pool (fixture);
  kill_monitor (monitor);
  monitor_fixture_start (fixture);
  expect_left ("");
}
END_TEST

START_TEST (a_start_that_fails_early_has_not_ended_what_was_left)
{
  monitor_fixture_start (fixture);
  kill_monitor (start_application (ID_A));
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A));
  monitor_fixture_online (fixture, ID_A, "open=fail");
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED));
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_start (fixture);
  expect_left (ID_A);
}
END_TEST

START_TEST (application_then_monitor)
{
  guint monitor;

  monitor_fixture_start (fixture);
  monitor = start_application (ID_A);
  kill ((pid_t) monitor, SIGSTOP);
  monitor_fixture_kill_marked (ID_A);
  kill_monitor (monitor);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

START_TEST (separate_monitors)
{
  guint shared;
  guint own;

  monitor_fixture_start (fixture);
  shared = start_application (ID_A);
  monitor_fixture_run (fixture, ID_B, "", NULL, ", 'SeparateMonitor': <true>");
  monitor_fixture_expect_online (fixture, ID_B);
  own = cs_monitor_pool_get_process (fixture->pool, ID_B);
  ck_assert_uint_ne (own, shared);
  kill_monitor (own);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_B));
  ck_assert (monitor_fixture_is_process (shared));
  /* Offline, and back in the common one. */
  monitor_fixture_run (fixture, ID_B, "", NULL, NULL);
  monitor_fixture_expect_online (fixture, ID_B);
  ck_assert_uint_eq (cs_monitor_pool_get_process (fixture->pool, ID_B), shared);
}
END_TEST

START_TEST (a_vendor_replaces_a_type)
{
  const char *text;

  /* The same file under another name stands for a vendor's. */
  monitor_fixture_add_type (fixture, "vendor", "vendor-resource", "Types=mock\nReplaces=mock\nRunAs=root\n");
  monitor_fixture_start (fixture);
  ck_assert (g_variant_lookup (monitor_fixture_get_type (fixture, "mock"), "Module", "&s", &text));
  ck_assert_str_eq (text, "libvendor-resource.so");
  ck_assert (g_variant_lookup (monitor_fixture_get_type (fixture, "mock-second"), "Module", "&s", &text));
  ck_assert_str_eq (text, "libmock-resource.so");
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

START_TEST (files_that_others_may_write_are_left_out)
{
  g_autofree char *path = g_build_filename (fixture->type_dir, "vendor.type", NULL);

  monitor_fixture_add_type (fixture, "vendor", "vendor-resource", "Types=open-to-all\nRunAs=root\n");
  ck_assert_int_eq (chmod (path, 0666), 0);
  monitor_fixture_start (fixture);
  for (guint i = 0; i < fixture->types->len; i++)
    {
      const char *name;

      ck_assert (g_variant_lookup (g_ptr_array_index (fixture->types, i), "Name", "&s", &name));
      ck_assert_str_ne (name, "open-to-all");
    }
}
END_TEST

static guint64
read_status (guint       pid,
             const char *key)
{
  g_autofree char *path = g_strdup_printf ("/proc/%u/status", pid);
  g_autofree char *text = NULL;
  const char *line;

  ck_assert (g_file_get_contents (path, &text, NULL, NULL));
  line = strstr (text, key);
  ck_assert_ptr_nonnull (line);
  return g_ascii_strtoull (line + strlen (key) + 1, NULL, 16);
}

START_TEST (rights_are_given_up)
{
  g_autoptr(GVariant) answer = NULL;
  guint user = 0;
  guint monitor;

  if (geteuid () != 0)
    return;
  monitor_fixture_add_type (fixture, "vendor", "vendor-resource", "Types=mock\nReplaces=mock\nRunAs=dynamic\nCapabilities=CAP_NET_RAW\n");
  monitor_fixture_start (fixture);
  answer = monitor_fixture_control (fixture, "mock", NULL, "choices", 5000, NULL);
  ck_assert (g_variant_lookup (answer, "user", "u", &user));
  ck_assert_uint_ge (user, 61184);
  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, "{'Name': <'a'>, 'Type': <'mock'>, 'Private': <{'Command': <'sleep 1000 & exec sleep 1000'>}>}");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  ck_assert_uint_eq (read_status (monitor, "CapPrm:"), 1u << 13);
  ck_assert_uint_eq (read_status (monitor, "CapEff:"), 1u << 13);
  ck_assert_uint_eq (read_status (monitor, "CapBnd:"), 1u << 13);
  ck_assert_uint_eq (read_status (monitor, "CapAmb:"), 1u << 13);
  ck_assert_uint_eq (read_status (monitor, "NoNewPrivs:"), 1);
  /* Also what such a monitor leaves is found. */
  kill_monitor (monitor);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

START_TEST (a_thousand_resources)
{
  const guint n = 1000;
  gint64 began;
  gdouble seconds;

  monitor_fixture_start (fixture);
  began = g_get_monotonic_time ();
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *id = g_strdup_printf ("%016x", 0x1000 + i);

      monitor_fixture_give (fixture, CS_ORDER_ONLINE, id, "{'Name': <'r'>, 'Type': <'mock'>, 'LooksAlivePollIntervalMs': <uint32 60000>, 'IsAlivePollIntervalMs': <uint32 60000>}");
    }
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *id = g_strdup_printf ("%016x", 0x1000 + i);

      monitor_fixture_expect_online (fixture, id);
    }
  seconds = (g_get_monotonic_time () - began) / 1e6;
  /* with sanitizers it is the order that counts, not the time */
  ck_assert_msg (seconds < 15 || g_getenv ("CLUSTER_TEST_SANITIZED") != NULL, "%f s", seconds);
  if (g_getenv ("MONITOR_TEST_MEASURE") != NULL)
    {
      g_autofree char *path = g_strdup_printf ("/proc/%u/smaps_rollup", cs_monitor_pool_get_process (fixture->pool, "0000000000001000"));
      g_autofree char *text = NULL;

      g_file_get_contents (path, &text, NULL, NULL);
      g_print ("%u online in %f s\n%s", n, seconds, text);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-lives");
  TCase *tcase = tcase_create ("lives");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, resources_outlive_the_service);
  tcase_add_test (tcase, an_application_that_died_meanwhile);
  tcase_add_loop_test (tcase, the_lease_ends_while_the_service_is_away, 0, 2); /* it is over; it ends soon */
  tcase_add_test (tcase, resources_run_on_as_long_as_they_may);
  tcase_add_test (tcase, a_resource_that_does_not_end_with_the_lease);
  tcase_add_test (tcase, a_monitor_that_died_meanwhile);
  tcase_add_test (tcase, a_monitor_that_does_not_come_back);
  tcase_add_test (tcase, a_monitor_that_is_killed);
  tcase_add_test (tcase, what_a_dead_monitor_left_is_ended_by_another);
  tcase_add_test (tcase, each_service_is_told_what_was_left_until_it_is_ended);
  tcase_add_test (tcase, a_start_that_fails_early_has_not_ended_what_was_left);
  tcase_add_test (tcase, application_then_monitor);
  tcase_add_test (tcase, separate_monitors);
  tcase_add_test (tcase, a_vendor_replaces_a_type);
  tcase_add_test (tcase, files_that_others_may_write_are_left_out);
  tcase_add_test (tcase, rights_are_given_up);
  tcase_add_test (tcase, a_thousand_resources);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
