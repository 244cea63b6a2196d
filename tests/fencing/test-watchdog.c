/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "cs-watchdog.h"

/* cluster-watchdog as a program, with a file that stands for the device: it says until when the machine may run. */

#define LIMIT_US (60 * G_USEC_PER_SEC)
#define FOR_EVER_MS (G_MAXINT64 / 1000)

static struct
{
  const char *program;
  char *folder, *page, *device;
  pid_t process;
  CsWatchdog *watchdog;
} fixture;

static gint64
now_us (void)
{
  struct timespec time;

  clock_gettime (CLOCK_BOOTTIME, &time);
  return (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
}

/* Until when the machine may run, in ms. */
static gint64
fed_until (void)
{
  g_autofree char *text = NULL;

  return g_file_get_contents (fixture.device, &text, NULL, NULL) ? g_ascii_strtoll (text, NULL, 10) : 0;
}

static gboolean
is_fed_beyond (gint64 ms)
{
  return fed_until () > ms;
}

/* It is fed no more, and its time is over. */
static gboolean
is_ended (gint64 ignored)
{
  gint64 until = fed_until ();

  return until != 0 && until <= now_us () / 1000;
}

static gboolean
is_reset_after (gint64 ms)
{
  return fed_until () >= ms && is_ended (0);
}

static gboolean
is_past (gint64 us)
{
  return now_us () > us;
}

static void
await (gboolean (*is_so) (gint64 value),
       gint64     value)
{
  gint64 limit_us = now_us () + LIMIT_US;

  while (!is_so (value))
    {
      ck_assert_int_lt (now_us (), limit_us);
      g_usleep (2000);
    }
}

static void
spawn (void)
{
  fixture.process = fork ();
  if (fixture.process == 0)
    execl (fixture.program, "cluster-watchdog", "--page", fixture.page, "--lab-device", fixture.device, NULL);
  ck_assert_int_gt (fixture.process, 0);
}

static gboolean
is_stopped (gint64 ignored)
{
  return fed_until () == FOR_EVER_MS;
}

static void
start (void)
{
  spawn ();
  await (is_fed_beyond, now_us () / 1000);
}

/* The device must be running as soon as the deadline is accepted. */
static void
arm (void)
{
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, now_us () + LIMIT_US));
  ck_assert (!is_stopped (0));
}

static int
end (int signal_number)
{
  int status = 0;

  kill (fixture.process, signal_number);
  ck_assert_int_eq (waitpid (fixture.process, &status, 0), fixture.process);
  fixture.process = 0;
  return status;
}

static void
set_up (void)
{
  fixture.folder = g_dir_make_tmp ("watchdog-XXXXXX", NULL);
  fixture.page = g_build_filename (fixture.folder, "page", NULL);
  fixture.device = g_build_filename (fixture.folder, "device", NULL);
  fixture.watchdog = cs_watchdog_new (fixture.page);
  start ();
  await (is_stopped, 0);
}

static void
tear_down (void)
{
  if (fixture.process > 0)
    end (SIGKILL);
  cs_watchdog_free (fixture.watchdog);
  g_unlink (fixture.page);
  g_unlink (fixture.device);
  g_rmdir (fixture.folder);
  g_free (fixture.page);
  g_free (fixture.device);
  g_free (fixture.folder);
}

START_TEST (the_device_runs_only_while_there_is_a_deadline)
{
  guint timeout_ms;

  ck_assert_str_eq (cs_watchdog_get_kind (fixture.watchdog, &timeout_ms), "hardware");
  ck_assert_uint_eq (timeout_ms, 250); /* the device expires at the deadline, but may be 5% slow */
  arm ();
  await (is_fed_beyond, fed_until ());
  ck_assert (!is_stopped (0));
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, G_MAXINT64));
  await (is_stopped, 0);
  ck_assert_int_eq (end (SIGTERM), 0);
  ck_assert_int_eq (fed_until (), FOR_EVER_MS); /* the device is closed */
  ck_assert_str_eq (cs_watchdog_get_kind (fixture.watchdog, &timeout_ms), "none");
  ck_assert (!cs_watchdog_feed_until (fixture.watchdog, now_us () + LIMIT_US));
}
END_TEST

START_TEST (it_ends_the_machine_when_the_time_is_over_and_not_before)
{
  /* A whole millisecond, because the simulated device cannot express a finer deadline. */
  gint64 deadline_us = now_us () / 1000 * 1000 + 6 * G_USEC_PER_SEC;

  arm ();
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, deadline_us));
  await (is_reset_after, deadline_us / 1000);
  ck_assert (is_ended (0));
  ck_assert (!cs_watchdog_feed_until (fixture.watchdog, G_MAXINT64)); /* too late */
}
END_TEST

/* If the kernel hung now, the device alone would reset the machine in time. A later deadline revives it. */
START_TEST (the_device_is_not_fed_beyond_the_deadline)
{
  gint64 deadline_us;

  arm ();
  deadline_us = now_us () + 5100 * G_TIME_SPAN_MILLISECOND;
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, deadline_us));
  await (is_past, deadline_us - 3500 * G_TIME_SPAN_MILLISECOND);
  ck_assert_int_le (fed_until (), deadline_us / 1000 + 250);
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, deadline_us + LIMIT_US));
  await (is_fed_beyond, deadline_us / 1000 + 250);
}
END_TEST

START_TEST (a_deadline_is_refused_if_the_device_does_not_start)
{
  guint timeout_ms;

  end (SIGKILL);
  ck_assert (!cs_watchdog_feed_until (fixture.watchdog, now_us () + G_USEC_PER_SEC));
  ck_assert_str_eq (cs_watchdog_get_kind (fixture.watchdog, &timeout_ms), "none");

  /* The refused deadline does not make the next process reset the machine. */
  g_unlink (fixture.device);
  spawn ();
  await (is_stopped, 0);
  arm ();
}
END_TEST

START_TEST (the_page_of_version_0_1_is_understood)
{
  const struct
  {
    guint32 magic, kind, timeout_ms, bell;
    gint64 deadline_us;
  } page = { 0x31646f67, 4, 5000, 0, G_MAXINT64 };
  guint timeout_ms;

  end (SIGKILL);
  ck_assert (g_file_set_contents (fixture.page, (const char *) &page, sizeof page, NULL));
  ck_assert_str_eq (cs_watchdog_get_kind (fixture.watchdog, &timeout_ms), "hardware");
  ck_assert_uint_eq (timeout_ms, 5250);
}
END_TEST

START_TEST (it_ends_the_machine_at_once_when_told_to)
{
  ck_assert (cs_watchdog_reboot (fixture.watchdog));
  await (is_ended, 0);
}
END_TEST

static gboolean
is_given_up (gint64 ignored)
{
  guint timeout_ms;

  return g_str_equal (cs_watchdog_get_kind (fixture.watchdog, &timeout_ms), "none");
}

START_TEST (a_test_lets_the_device_expire_and_gives_it_up_if_the_machine_survives)
{
  cs_watchdog_test (fixture.watchdog);
  await (is_ended, 0);
  ck_assert (!is_given_up (0));
  await (is_given_up, 0);
}
END_TEST

START_TEST (told_to_end_it_goes_on_as_long_as_somebody_counts_on_it)
{
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, now_us () + LIMIT_US));
  kill (fixture.process, SIGTERM);
  await (is_fed_beyond, fed_until ());
  await (is_fed_beyond, fed_until ());
  ck_assert_int_eq (waitpid (fixture.process, NULL, WNOHANG), 0);
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, G_MAXINT64));
  ck_assert_int_eq (end (SIGTERM), 0);
}
END_TEST

START_TEST (its_successor_knows_the_time)
{
  gint64 deadline_us = now_us () + LIMIT_US;

  ck_assert (cs_watchdog_feed_until (fixture.watchdog, deadline_us));
  end (SIGKILL);
  ck_assert_int_lt (fed_until (), FOR_EVER_MS); /* the device goes on */
  start ();
  await (is_fed_beyond, fed_until ());
  ck_assert (!is_ended (0));

  /* Taking the device would feed it beyond this deadline, so the successor resets the machine instead. */
  end (SIGKILL);
  deadline_us = now_us () + 4 * G_USEC_PER_SEC;
  ck_assert (cs_watchdog_feed_until (fixture.watchdog, deadline_us));
  g_unlink (fixture.device);
  spawn ();
  await (is_ended, 0);
}
END_TEST

int
main (int    argc,
      char **argv)
{
  const TTest *const tests[] = {
    the_device_runs_only_while_there_is_a_deadline, it_ends_the_machine_when_the_time_is_over_and_not_before, it_ends_the_machine_at_once_when_told_to,
    told_to_end_it_goes_on_as_long_as_somebody_counts_on_it, its_successor_knows_the_time, the_device_is_not_fed_beyond_the_deadline,
    the_page_of_version_0_1_is_understood, a_deadline_is_refused_if_the_device_does_not_start,
    a_test_lets_the_device_expire_and_gives_it_up_if_the_machine_survives,
  };
  Suite *suite = suite_create ("watchdog");
  TCase *cases = tcase_create ("watchdog");
  SRunner *runner;
  int failed;

  fixture.program = argv[1];
  tcase_add_checked_fixture (cases, set_up, tear_down);
  tcase_set_timeout (cases, 100);
  for (guint i = 0; i < G_N_ELEMENTS (tests); i++)
    tcase_add_test (cases, tests[i]);
  suite_add_tcase (suite, cases);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
