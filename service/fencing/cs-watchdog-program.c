/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <grp.h>
#include <libintl.h>
#include <linux/futex.h>
#include <locale.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <systemd/sd-daemon.h>
#include <time.h>
#include <unistd.h>

#include "cs-protection.h"
#include "cs-watchdog-device.h"

/*
 * cluster-watchdog holds the machine's watchdog, and resets the machine at the deadline that clusterd sets. It stops feeding the device shortly
 * before, so that the device expires at the deadline too. It needs nothing that could hang: no allocation, no disk, no bus, no other process.
 * The device runs only while there is a deadline.
 */

#define PRIORITY 99 /* the same as Corosync, which can spin for seconds; equal priorities take turns */
#define IDLE_MS 1000
#define WATCH_MS 50        /* between looks for a new deadline while the device counts down */
#define LOOK_AGAIN_MS 10000 /* for a device that another program had */
#define TEST_MARGIN_MS 2000 /* after the time at which the device should have reset the machine */
#define FORGET_DEVICE "FDSTOREREMOVE=1\nFDNAME=device"

typedef struct
{
  CsWatchdogDevice device;
  CsWatchdogPage *page;
  gboolean is_virtual;
  char *page_path;
  char *group;
  char *lab;
  gboolean show_version;
  sigset_t signals;
  gboolean is_told_to_end;
  gint64 test_until_us; /* the device is not fed until then; 0: no test is running */
  gboolean has_failed_test;
} Program;

static gint64
read_clock (void)
{
  struct timespec time;

  clock_gettime (CLOCK_BOOTTIME, &time);
  return (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
}

static gboolean
is_detected (const char *what)
{
  const char *arguments[] = { "systemd-detect-virt", "--quiet", what, NULL };
  int status = -1;

  return g_spawn_sync ("/", (char **) arguments, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL) && status == 0;
}

static gboolean
parse_options (Program  *program,
               int      *argc,
               char   ***argv,
               GError  **error)
{
  const GOptionEntry entries[] = {
    { "version", 0, 0, G_OPTION_ARG_NONE, &program->show_version, N_("Show the version"), NULL },
#if CLUSTER_TEST_BUILD
    { "page", 0, 0, G_OPTION_ARG_FILENAME, &program->page_path, "File that is shared with clusterd", "PATH" },
    { "lab-device", 0, 0, G_OPTION_ARG_FILENAME, &program->lab, "File that simulates the watchdog device", "PATH" },
#endif
    { NULL },
  };
  g_autoptr(GOptionContext) context = g_option_context_new (NULL);

  g_option_context_set_summary (context, _("Operates the watchdog device for the cluster service. systemd starts this program."));
  g_option_context_add_main_entries (context, entries, GETTEXT_PACKAGE);
  return g_option_context_parse (context, argc, argv, error);
}

/* It stays when this process is started anew, and with it the deadline. */
static gboolean
open_page (Program *program)
{
  const char *path = program->page_path != NULL ? program->page_path : CLUSTER_WATCHDOG_PAGE;
  struct group *group = getgrnam ("cluster");
  int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
  void *page = MAP_FAILED;

  if (fd >= 0 && ftruncate (fd, sizeof *program->page) == 0)
    page = mmap (NULL, sizeof *program->page, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (page != MAP_FAILED)
    program->page = page;
  if (program->page != NULL && program->page->magic != CS_WATCHDOG_PAGE_MAGIC)
    *program->page = (CsWatchdogPage) { .magic = CS_WATCHDOG_PAGE_MAGIC, .deadline_us = G_MAXINT64 };
  if (program->page == NULL || (group != NULL && fchown (fd, (uid_t) -1, group->gr_gid) < 0) || fchmod (fd, 0660) < 0)
    {
      g_printerr ("%s: %s\n", path, g_strerror (errno));
      return FALSE;
    }
  close (fd);
  return TRUE;
}

static gint64
get_deadline (Program *program)
{
  return __atomic_load_n (&program->page->deadline_us, __ATOMIC_SEQ_CST);
}

/* Returns the time after which the device is not fed. */
static gint64
get_last_feed (Program *program)
{
  gint64 deadline_us = get_deadline (program);

  return deadline_us != G_MAXINT64 ? deadline_us - (gint64) program->page->lead_ms * 1000 : G_MAXINT64;
}

/* The time is over, or what was counted on is gone. Nothing comes back from here. */
static G_GNUC_NORETURN void
end_machine (Program *program)
{
  cs_watchdog_device_reboot (&program->device);
  for (;;)
    pause ();
}

static void
tell_kind (Program        *program,
           CsWatchdogKind  kind)
{
  program->page->timeout_ms = program->device.reset_ms;
  program->page->lead_ms = MIN (program->device.timeout_ms, CS_PROTECTION_LEAD_MS);
  __atomic_store_n (&program->page->kind, kind, __ATOMIC_SEQ_CST);
}

static void
tell_running (Program *program)
{
  __atomic_store_n (&program->page->is_stopped, FALSE, __ATOMIC_SEQ_CST);
  syscall (SYS_futex, &program->page->is_stopped, FUTEX_WAKE, 1, NULL, NULL, 0);
}

/* clusterd waits for this. A device that does not start is closed. Opening it again starts it, and it is then left running. */
static void
start_device (Program *program)
{
  if (!program->page->is_stopped)
    return;
  if (cs_watchdog_device_start (&program->device))
    {
      tell_running (program);
      return;
    }
  tell_kind (program, CS_WATCHDOG_NONE);
  cs_watchdog_device_close (&program->device);
  program->device.cannot_stop = TRUE;
  sd_notify (0, FORGET_DEVICE);
}

static void
stop_device (Program *program)
{
  gboolean was_stopped;

  if (program->device.is_stopped || program->device.cannot_stop)
    return;
  was_stopped = __atomic_exchange_n (&program->page->is_stopped, TRUE, __ATOMIC_SEQ_CST);
  if (get_deadline (program) == G_MAXINT64 && cs_watchdog_device_stop (&program->device))
    return;
  if (!was_stopped)
    tell_running (program);
}

static void
switch_device (Program *program)
{
  if (program->device.fd < 0)
    return;
  tell_kind (program, program->device.kind);
  if (get_deadline (program) == G_MAXINT64 && program->test_until_us == 0)
    stop_device (program);
  else
    start_device (program);
}

/*
 * The kernel feeds a device once more when its last descriptor is closed, which could be after the last permitted feed. So systemd keeps a
 * descriptor too, and passes it to the next process.
 */
static void
open_device (Program *program)
{
  if (sd_listen_fds (TRUE) > 0)
    cs_watchdog_device_adopt (&program->device, SD_LISTEN_FDS_START, program->is_virtual);
  if (program->device.fd >= 0)
    return;
  sd_notify (0, FORGET_DEVICE);
  cs_watchdog_device_find (&program->device, program->is_virtual);
  if (program->device.fd < 0)
    return;
  cs_watchdog_device_feed (&program->device); /* ipmi_watchdog starts with the first feed */
  tell_running (program);
  sd_pid_notify_with_fds (0, 0, "FDSTORE=1\nFDNAME=device\nFDPOLL=0", &program->device.fd, 1);
}

/* Whether it is held; before, another process of this program may have held it, and clusterd may count on it. */
static void
find_device (Program *program)
{
  CsWatchdogKind before = program->device.kind;
  gboolean had_alarm_only = *program->device.alarm_only != '\0';

  if (read_clock () > get_last_feed (program)) /* taking the device feeds it */
    end_machine (program);
  open_device (program);
  if (program->device.fd >= 0)
    cs_watchdog_device_feed (&program->device);
  tell_kind (program, program->device.kind);
  if (program->device.fd < 0 && get_deadline (program) != G_MAXINT64)
    end_machine (program);
  if (!had_alarm_only && *program->device.alarm_only != '\0')
    g_message (_("The watchdog “%s” only raises an alarm and never resets the machine, so it is not used"), program->device.alarm_only);
  if (program->device.kind == before)
    return;
  if (program->device.fd >= 0)
    g_message (_("Using watchdog “%s”, which resets the machine after %u s"), program->device.name, program->device.reset_ms / 1000);
  else if (program->device.kind == CS_WATCHDOG_BUSY)
    g_message (_("Another program is using the watchdog (systemd's RuntimeWatchdogSec, corosync or sbd). Waiting for it to be released"));
}

/* A device that has not reset the machine protects nothing, so it is not used again until this program restarts. */
static void
run_test (Program *program)
{
  gint64 now_us = read_clock ();

  if (program->device.fd < 0)
    program->test_until_us = 0;
  else if (program->test_until_us == 0 && now_us < __atomic_load_n (&program->page->test_before_us, __ATOMIC_SEQ_CST))
    program->test_until_us = now_us + (gint64) (program->device.reset_ms + program->device.reset_ms / 20 + TEST_MARGIN_MS) * 1000;
  if (program->test_until_us == 0 || now_us < program->test_until_us)
    return;
  program->has_failed_test = TRUE;
  tell_kind (program, CS_WATCHDOG_NONE);
  cs_watchdog_device_close (&program->device);
  sd_notify (0, FORGET_DEVICE);
  g_message (_("The watchdog “%s” did not reset the machine in a drill. To use it again, run: systemctl restart cluster-watchdog"), program->device.name);
}

/* Sleeps until the device is hungry, the deadline has come, or clusterd rings. */
static void
sleep_until_needed (Program *program,
                    guint32  bell)
{
  gint64 rest_us = (program->device.fd >= 0 ? program->device.timeout_ms / 5 : IDLE_MS) * 1000, deadline_us = get_deadline (program);
  struct timespec timeout;

  if (deadline_us != G_MAXINT64)
    {
      gint64 now_us = read_clock (), feed_us = get_last_feed (program) - WATCH_MS * 1000;

      rest_us = CLAMP (now_us < feed_us ? feed_us - now_us : MIN (deadline_us - now_us, WATCH_MS * 1000), 0, rest_us);
    }
  timeout.tv_sec = rest_us / G_USEC_PER_SEC;
  timeout.tv_nsec = rest_us % G_USEC_PER_SEC * 1000;
  syscall (SYS_futex, &program->page->bell, FUTEX_WAIT, bell, &timeout, NULL, 0);
}

static gboolean
is_told_to_end (Program *program)
{
  const struct timespec no_time = { 0 };

  program->is_told_to_end |= sigtimedwait (&program->signals, NULL, &no_time) > 0;
  return program->is_told_to_end;
}

/* Told to end, it does so only if nobody counts on it: else the machine ends first, or the one who counts says that he does no more. */
static gboolean
may_end (Program *program)
{
  if (get_deadline (program) != G_MAXINT64)
    return FALSE;
  tell_kind (program, CS_WATCHDOG_NONE);
  if (get_deadline (program) == G_MAXINT64)
    return TRUE;
  tell_kind (program, program->device.kind);
  return FALSE;
}

static void
run (Program *program)
{
  gint64 look_us = read_clock () + LOOK_AGAIN_MS * 1000;

  while (!is_told_to_end (program) || !may_end (program))
    {
      guint32 bell = __atomic_load_n (&program->page->bell, __ATOMIC_SEQ_CST);

      if (read_clock () >= get_deadline (program))
        end_machine (program);
      run_test (program);
      switch_device (program);
      if (read_clock () <= get_last_feed (program) && program->test_until_us == 0)
        cs_watchdog_device_feed (&program->device);
      sleep_until_needed (program, bell);
      if (program->device.fd >= 0 || program->has_failed_test || read_clock () < look_us)
        continue;
      find_device (program);
      look_us = read_clock () + LOOK_AGAIN_MS * 1000;
    }
  cs_watchdog_device_close (&program->device);
  sd_notify (0, FORGET_DEVICE);
}

static void
become_urgent (Program *program)
{
  const struct sched_param parameter = { .sched_priority = PRIORITY };

  sigemptyset (&program->signals);
  sigaddset (&program->signals, SIGTERM);
  sigaddset (&program->signals, SIGINT);
  sigprocmask (SIG_BLOCK, &program->signals, NULL);
  if (mlockall (MCL_CURRENT | MCL_FUTURE) < 0)
    g_message (_("Cannot lock the process in memory: %s"), g_strerror (errno));
  if (sched_setscheduler (0, SCHED_RR, &parameter) < 0)
    g_message (_("Cannot set real-time priority: %s"), g_strerror (errno));
}

int
main (int    argc,
      char **argv)
{
  Program program = { .device = { .fd = -1, .sysrq = -1 } };
  g_autoptr(GError) error = NULL;

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  g_set_prgname ("cluster-watchdog");
  if (!parse_options (&program, &argc, &argv, &error))
    {
      g_printerr ("cluster-watchdog: %s\n", error->message);
      return 2;
    }
  if (program.show_version)
    {
      g_print ("cluster-watchdog %s\n", PACKAGE_VERSION);
      return EXIT_SUCCESS;
    }
  become_urgent (&program);
  program.device.lab = program.lab;
  if (program.lab == NULL && is_detected ("--container"))
    {
      g_printerr (_("cluster-watchdog: refusing to run in a container, because the watchdog would reset the host\n"));
      return EXIT_FAILURE;
    }
  program.is_virtual = is_detected ("--vm");
  if (program.lab == NULL)
    program.device.sysrq = open ("/proc/sysrq-trigger", O_WRONLY | O_CLOEXEC);
  if (!open_page (&program))
    return EXIT_FAILURE;
  find_device (&program);
  sd_notify (0, "READY=1");
  run (&program);
  g_free (program.page_path);
  g_free (program.lab);
  return EXIT_SUCCESS;
}
