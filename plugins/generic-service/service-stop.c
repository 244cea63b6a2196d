/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>

#include "cluster-error.h"
#include "service-bus.h"
#include "service-command.h"
#include "service-compose-stray.h"
#include "service-family.h"
#include "service-job.h"
#include "service-stop.h"
#include "service-unit.h"

/* A unit that runs after this many stops is being restarted by something outside its family. */
#define MAX_STOPS 3
#define STRAY_START_US (20 * G_TIME_SPAN_SECOND)
#define COMMAND_START_US G_TIME_SPAN_SECOND

typedef struct
{
  const ServiceLimit *limit;
  gboolean is_forced;
  GHashTable *n_stops; /* unit -> number of stop jobs so far */
} Stop;

/* systemd refuses this for a unit without processes, which is not an error here. */
static void
send_signal (const ServiceMember *member, int signal_number)
{
  GVariant *reply =
    service_bus_call (NULL, NULL, "KillUnit", g_variant_new ("(ssi)", member->name, "all", signal_number), NULL, NULL);

  g_clear_pointer (&reply, g_variant_unref);
}

static guint
count_stops (Stop *stop, const ServiceMember *member)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (stop->n_stops, member->name));
}

/* The resource's own unit always gets one stop job, which systemd propagates to its parts. */
static gboolean
needs_job (Stop *stop, GPtrArray *family, const ServiceMember *member)
{
  if (member != family->pdata[0])
    return service_member_is_running (member) && service_member_get_flag (member, "CanStop", TRUE);
  return service_member_is_running (member)
         || (count_stops (stop, member) == 0
             && g_str_equal (service_member_get_string (member, "LoadState"), "loaded"));
}

static gboolean
must_wait (const ServiceMember *member, GPtrArray *others)
{
  for (guint i = 0; i < others->len; i++)
    {
      const ServiceMember *other = others->pdata[i];

      if (other->is_trigger != member->is_trigger ? other->is_trigger
                                                  : service_member_lists (member, "Before", other->name))
        return TRUE;
    }
  return FALSE;
}

/* Returns the members to stop next: the triggers first, then the others in the reverse of their start order. */
static GPtrArray *
choose_next (Stop *stop, GPtrArray *family)
{
  g_autoptr (GPtrArray) left = g_ptr_array_new ();
  g_autoptr (GPtrArray) next = g_ptr_array_new ();

  for (guint i = 0; i < family->len; i++)
    if (needs_job (stop, family, family->pdata[i]))
      g_ptr_array_add (left, family->pdata[i]);
  for (guint i = 0; i < left->len; i++)
    if (!must_wait (left->pdata[i], left))
      g_ptr_array_add (next, left->pdata[i]);
  /* With an ordering cycle, all of them wait for each other. */
  return next->len > 0 ? g_steal_pointer (&next) : g_steal_pointer (&left);
}

static gboolean
run_jobs (Stop *stop, GPtrArray *members, GError **error)
{
  for (guint i = 1; i < members->len; i++)
    service_job_queue_stop (((ServiceMember *) members->pdata[i])->name);
  for (guint i = 0; i < members->len; i++)
    {
      const ServiceMember *member = members->pdata[i];
      guint n_stops = count_stops (stop, member);
      g_autoptr (GError) problem = NULL;
      g_autofree char *result = NULL;

      if (n_stops == MAX_STOPS)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       _ ("'%s' is started again after each stop; to see which units need it, run: "
                          "systemctl list-dependencies --reverse %s"),
                       member->name, member->name);
          return FALSE;
        }
      g_hash_table_replace (stop->n_stops, g_strdup (member->name), GUINT_TO_POINTER (n_stops + 1));
      /* The next round judges by the unit's state. A unit that has stopped and was unloaded meanwhile refuses a job. */
      result = service_job_run ("StopUnit", member->name, stop->limit, &problem);
      if (result == NULL
          && (service_bus_is_unanswered (problem) || n_stops + 1 == MAX_STOPS
              || g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CANCELLED)))
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return FALSE;
        }
    }
  return TRUE;
}

/* Ends the processes that outlived their unit as systemd would: SIGTERM, then SIGKILL after TimeoutStopSec=. */
static gboolean
end_processes (Stop *stop, const ServiceMember *member, GError **error)
{
  g_autoptr (GError) problem = NULL;
  guint64 timeout_us = G_MAXUINT64;
  gint64 since = g_get_monotonic_time ();
  gint64 began = 0;

  while (service_member_has_processes (member, &problem) && service_limit_check (stop->limit, member->name, &problem))
    {
      if (began == 0 && !stop->is_forced)
        {
          began = g_get_monotonic_time ();
          timeout_us = service_member_get_stop_timeout (member);
          send_signal (member, SIGTERM);
        }
      else if (stop->is_forced || (guint64) (g_get_monotonic_time () - began) >= timeout_us)
        send_signal (member, SIGKILL);
      if (!service_limit_pause (stop->limit, since, member->name, &problem))
        break;
    }
  if (problem == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

/* systemd skips ExecStop= once the main process has been killed, so the command must begin first. It must not wait for
 * the units that are ordered after this one. */
static void
begin_command (const ServiceMember *member)
{
  gint64 since = g_get_monotonic_time ();
  const ServiceLimit limit = { since + COMMAND_START_US };
  G_GNUC_UNUSED g_autoptr (GVariant) reply = NULL;

  service_job_queue_stop (member->name);
  reply =
    service_bus_call (NULL, NULL, "StopUnit", g_variant_new ("(ss)", member->name, "ignore-dependencies"), NULL, NULL);
  while (service_unit_is_active (member->path, NULL, NULL) && service_limit_pause (&limit, since, member->name, NULL))
    continue;
}

/* The stop commands are spared, and systemd limits their time. */
static void
kill_member (const ServiceMember *member)
{
  if (service_member_is_active (member) && service_command_is_essential (member))
    begin_command (member);
  if (!service_member_is_running (member) || !service_command_kill_others (member))
    send_signal (member, SIGKILL);
}

/* A socket with a stop job does not start its service again. */
static void
kill_family (GPtrArray *family)
{
  for (guint i = 0; i < family->len; i++)
    if (((ServiceMember *) family->pdata[i])->is_trigger && service_member_is_running (family->pdata[i]))
      service_job_queue_stop (((ServiceMember *) family->pdata[i])->name);
  for (guint i = 0; i < family->len; i++)
    kill_member (family->pdata[i]);
}

static const ServiceMember *
find_running (GPtrArray *family)
{
  for (guint i = 0; i < family->len; i++)
    if (service_member_is_running (family->pdata[i]))
      return family->pdata[i];
  return NULL;
}

/* After a start that was refused, the state of the units is that of an earlier run. */
static gboolean
check_commands (ClusterResource *resource, GPtrArray *family, GError **error)
{
  gboolean has_run = cluster_resource_was_started (resource) || cluster_resource_was_found (resource);

  for (guint i = 0; has_run && i < family->len; i++)
    if (!service_command_check_finished (family->pdata[i], error))
      return FALSE;
  return TRUE;
}

static gboolean
stop_family (ClusterResource *resource, const char *unit, const ServiceLimit *limit, gboolean is_forced, GError **error)
{
  g_autoptr (GHashTable) n_stops = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) family = service_family_read (resource, unit, error);
  Stop stop = { limit, is_forced, n_stops };
  gint64 since = g_get_monotonic_time ();

  if (family == NULL)
    return FALSE;
  /* It is refused at online, so the cluster has not started it. */
  if (service_member_is_system_target (family->pdata[0]))
    return TRUE;
  if (is_forced)
    kill_family (family);
  for (;;)
    {
      g_autoptr (GPtrArray) next = choose_next (&stop, family);
      const ServiceMember *running = find_running (family);

      if (next->len == 0 && running == NULL)
        break;
      /* A member with RefuseManualStop= takes no job of ours, and stops with the unit that it is part of. */
      if (next->len > 0 ? !run_jobs (&stop, next, error) : !service_limit_pause (limit, since, running->name, error))
        return FALSE;
      g_ptr_array_unref (family);
      family = service_family_read (resource, unit, error);
      if (family == NULL)
        return FALSE;
    }
  for (guint i = 0; i < family->len; i++)
    if (!end_processes (&stop, family->pdata[i], error))
      return FALSE;
  return service_compose_stop_strays (family->pdata[0], limit, is_forced, error)
         && check_commands (resource, family, error);
}

/**
 * service_stop_cleanly:
 * @resource: a resource
 * @unit: its unit
 * @limit: how long to wait
 * @error: as service_job_run(); %CLUSTER_ERROR_FAILED if a unit keeps being started, or its ExecStop= was killed
 *
 * Stops the unit's whole family.
 *
 * Returns: whether every member has stopped and has no process left
 */
gboolean
service_stop_cleanly (ClusterResource *resource, const char *unit, const ServiceLimit *limit, GError **error)
{
  return stop_family (resource, unit, limit, FALSE, error);
}

/*
 * With cgroup v1 in a container, systemd can miss the end of a unit's last process. It then waits for TimeoutStopSec=
 * after its own SIGKILL, although nothing is left.
 */
static gboolean
has_ended_unnoticed (ClusterResource *resource, const char *unit)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) family = service_family_read (resource, unit, &error);

  for (guint i = 0; family != NULL && i < family->len; i++)
    {
      const ServiceMember *member = family->pdata[i];

      if (service_member_is_running (member) && !service_command_are_all_over (member))
        return FALSE;
      if (service_member_has_processes (member, &error) || error != NULL)
        return FALSE;
    }
  return family != NULL && find_running (family) != NULL && check_commands (resource, family, NULL);
}

/**
 * service_stop_by_force:
 *
 * As service_stop_cleanly(), but first kills all processes except for the stop commands.
 */
gboolean
service_stop_by_force (ClusterResource *resource, const char *unit, const ServiceLimit *limit, GError **error)
{
  g_autoptr (GError) problem = NULL;

  if (stop_family (resource, unit, limit, TRUE, &problem) || has_ended_unnoticed (resource, unit))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

/* A job that has not begun yet, as during a boot, is better canceled. */
static gboolean
is_starting (GPtrArray *family)
{
  for (guint i = 0; i < family->len; i++)
    if (service_member_get_job (family->pdata[i]) != NULL
        && !g_str_equal (service_member_get_string (family->pdata[i], "ActiveState"), "inactive"))
      return TRUE;
  return FALSE;
}

/**
 * service_stop_await_start:
 * @resource: a resource whose stray copy will be stopped
 * @unit: its unit
 *
 * Waits up to 20 seconds for a start that is under way. A stop would cancel it, and the package or playbook that
 * ordered it would fail.
 */
void
service_stop_await_start (ClusterResource *resource, const char *unit)
{
  gint64 since = g_get_monotonic_time ();
  const ServiceLimit limit = { since + STRAY_START_US, cluster_resource_get_cancellable (resource) };

  do
    {
      g_autoptr (GPtrArray) family = service_family_read (resource, unit, NULL);

      if (family == NULL || !is_starting (family))
        return;
    }
  while (service_limit_pause (&limit, since, unit, NULL));
}

/* A unit is also `deactivating` while systemd cleans up after a crash; its result tells the difference. */
static gboolean
is_stopping_cleanly (const ServiceMember *member)
{
  g_autofree char *result = NULL;

  if (service_member_has_job (member, "stop") || service_member_has_job (member, "restart"))
    return TRUE;
  if (!g_str_equal (service_member_get_string (member, "ActiveState"), "deactivating"))
    return FALSE;
  result = service_unit_dup_result (member->name, member->path);
  return result == NULL || g_str_equal (result, "success");
}

/**
 * service_stop_is_under_way:
 * @resource: a resource
 * @unit: its unit
 * @error: as service_bus_call()
 *
 * Returns: whether systemd is cleanly stopping a member of the unit's family
 */
gboolean
service_stop_is_under_way (ClusterResource *resource, const char *unit, GError **error)
{
  g_autoptr (GPtrArray) family = service_family_read (resource, unit, error);

  for (guint i = 0; family != NULL && i < family->len; i++)
    if (is_stopping_cleanly (family->pdata[i]))
      return TRUE;
  return FALSE;
}
