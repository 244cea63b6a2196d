/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <signal.h>

#include "service-bus.h"
#include "service-gate.h"
#include "service-timer.h"
#include "service-unit.h"

/* Reads a timer and its job from systemd. Source: org.freedesktop.systemd1(5), "Timer Unit Objects". */

/* Without Persistent=, a run is made up for after a move or a failover, but not at any time of the day. */
#define LATENESS_US (10 * G_TIME_SPAN_MINUTE)
#define STAMPS "/var/lib/systemd/timers"
#define SETUP_FAILURE_MIN 200
#define SETUP_FAILURE_MAX 245

static char *
build_stamp_path (const ServiceMember *timer)
{
  return g_strconcat (STAMPS "/stamp-", timer->name, NULL);
}

static gint64
get_time (GVariant *properties, const char *name)
{
  guint64 time = 0;

  g_variant_lookup (properties, name, "t", &time);
  return time <= G_MAXINT64 / 2 ? (gint64) time : 0;
}

static void
take_interval (ServiceSighting *sighting, guint64 interval_us)
{
  if (interval_us <= G_MAXINT64 / 2 && (sighting->interval_us == 0 || (gint64) interval_us < sighting->interval_us))
    sighting->interval_us = (gint64) interval_us;
}

/* Adds the entries of the list @name. @offset_us converts their times to the wall clock. Returns their number. */
static gsize
add_entries (ServiceSighting *sighting, GVariant *properties, const char *name, gint64 offset_us)
{
  g_autoptr (GVariant) entries = g_variant_lookup_value (properties, name, G_VARIANT_TYPE ("a(s?t)"));
  gsize count = entries != NULL ? g_variant_n_children (entries) : 0;

  for (gsize i = 0; i < count; i++)
    {
      g_autoptr (GVariant) setting = NULL;
      g_autofree char *text = NULL;
      const char *base;
      guint64 next;
      gint64 due;

      g_variant_get_child (entries, i, "(&s@?t)", &base, &setting, &next);
      if (g_str_has_prefix (base, "OnUnit") && g_variant_is_of_type (setting, G_VARIANT_TYPE_UINT64))
        take_interval (sighting, g_variant_get_uint64 (setting));
      text = g_variant_print (setting, FALSE);
      sighting->schedule += g_str_hash (text);
      due = next != 0 && next <= G_MAXINT64 / 2 ? (gint64) next + offset_us : 0;
      /* An entry that has elapsed for good, such as OnBootSec=, keeps its time. */
      if (due > sighting->triggered && (sighting->due == 0 || due < sighting->due))
        sighting->due = due;
    }
  return count;
}

static void
take_timer (ServiceSighting *sighting, GVariant *properties)
{
  /* Rounded, so that each call gives the same result. */
  gint64 boot_time = (g_get_real_time () - g_get_monotonic_time ()) / G_USEC_PER_SEC * G_USEC_PER_SEC;
  gboolean is_persistent = FALSE;

  sighting->is_armed =
    get_time (properties, "ActiveEnterTimestampMonotonic") > get_time (properties, "ActiveExitTimestampMonotonic");
  /* A time that systemd has only read from the stamp file has no monotonic part. */
  if (get_time (properties, "LastTriggerUSecMonotonic") != 0)
    sighting->triggered = get_time (properties, "LastTriggerUSec");
  g_variant_lookup (properties, "Persistent", "b", &is_persistent);
  add_entries (sighting, properties, "TimersCalendar", 0);
  sighting->calendar_due = sighting->due;
  is_persistent |= add_entries (sighting, properties, "TimersMonotonic", boot_time) > 0;
  sighting->lateness_us =
    is_persistent ? G_MAXINT64
                  : LATENESS_US + get_time (properties, "RandomizedDelayUSec") + get_time (properties, "AccuracyUSec");
}

/* Whether the job's own ExecCondition= could not be started. Source: systemd.exec(5), "Process Exit Codes". */
static gboolean
has_unstarted_condition (GVariant *properties)
{
  g_autoptr (GVariantIter) commands = NULL;
  gboolean is_ignored;
  int code, status;

  if (g_variant_lookup (properties, "ExecCondition", "a(sasbttttuii)", &commands))
    while (g_variant_iter_next (commands, "(&sasbttttuii)", NULL, NULL, &is_ignored, NULL, NULL, NULL, NULL, NULL,
                                &code, &status))
      if (!is_ignored && code == CLD_EXITED && status >= SETUP_FAILURE_MIN && status <= SETUP_FAILURE_MAX)
        return TRUE;
  return FALSE;
}

static void
take_job (ServiceSighting *sighting, const ServiceMember *job, GVariant *properties)
{
  const char *detail = service_member_get_string (job, "SubState");
  g_autofree char *result = NULL;

  sighting->started = get_time (properties, "InactiveExitTimestamp");
  sighting->attempted =
    MAX (get_time (properties, "ConditionTimestamp"), get_time (properties, "StateChangeTimestamp"));
  sighting->is_at_gate = g_str_equal (detail, "condition");
  sighting->is_busy = service_member_is_running (job) && !g_str_equal (detail, "exited");
  if (sighting->is_busy)
    result = service_gate_dup_last_result (job->name);
  else
    g_variant_lookup (properties, "Result", "s", &result);
  g_strlcpy (sighting->result, result != NULL ? result : "success", sizeof sighting->result);
  if (g_str_equal (sighting->result, "exec-condition") && has_unstarted_condition (properties))
    g_strlcpy (sighting->result, SERVICE_RUN_UNSTARTED, sizeof sighting->result);
}

/* Returns the properties of all interfaces of @unit, as they were at one moment. */
static GVariant *
read_all (const ServiceMember *unit, GError **error)
{
  g_autoptr (GVariant) reply = service_bus_call (unit->path, "org.freedesktop.DBus.Properties", "GetAll",
                                                 g_variant_new ("(s)", ""), "(a{sv})", error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

/* Returns: (nullable): the service that @timer starts. @error is set if systemd does not answer. */
char *
service_timer_dup_job (const ServiceMember *timer, GError **error)
{
  g_autoptr (GVariant) unit = service_unit_get_own (timer->name, timer->path, "Unit", "s", error);

  return unit != NULL && g_str_has_suffix (g_variant_get_string (unit, NULL), ".service")
           ? g_variant_dup_string (unit, NULL)
           : NULL;
}

/* Fills in @sighting. Returns the job's unit, or NULL if systemd does not answer. */
ServiceMember *
service_timer_sight (const ServiceMember *timer, const char *job_name, ServiceSighting *sighting, GError **error)
{
  g_autoptr (ServiceMember) job = service_member_read (job_name, error);

  /* The job is read again after the timer, until both belong to the same moment. */
  while (job != NULL)
    {
      gint64 now = g_get_real_time ();
      g_autoptr (GVariant) of_timer = read_all (timer, error);
      g_autoptr (GVariant) of_job = of_timer != NULL ? read_all (job, error) : NULL;
      g_autoptr (ServiceMember) before = g_steal_pointer (&job);

      job = of_job != NULL ? service_member_read (job_name, error) : NULL;
      if (job == NULL
          || service_member_get_time (job, "StateChangeTimestamp")
               != service_member_get_time (before, "StateChangeTimestamp"))
        continue;
      *sighting = (ServiceSighting){ .now = now };
      take_timer (sighting, of_timer);
      take_job (sighting, job, of_job);
      break;
    }
  return g_steal_pointer (&job);
}

/* With Persistent=, systemd would repeat the runs since this node last had the timer. */
void
service_timer_forget_stamp (const ServiceMember *timer)
{
  g_autofree char *path = build_stamp_path (timer);

  g_unlink (path);
}

/* Notes on this node's disk that a run begins. systemd reads only the time of the file. */
void
service_timer_write_stamp (const ServiceMember *timer)
{
  g_autofree char *path = build_stamp_path (timer);

  g_mkdir_with_parents (STAMPS, 0755);
  g_file_set_contents_full (path, "\n", 1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0644, NULL);
}

/* Returns the time of the stamp in microseconds, or 0. */
gint64
service_timer_read_stamp (const ServiceMember *timer)
{
  g_autofree char *path = build_stamp_path (timer);
  GStatBuf info;

  return g_stat (path, &info) == 0 ? info.st_mtime * G_TIME_SPAN_SECOND : 0;
}
