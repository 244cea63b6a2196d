/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "service-bus.h"
#include "service-job.h"

/* The end of a job is not announced while systemd re-executes itself, so a job is looked up at this interval. */
#define JOB_POLL_US (5 * G_TIME_SPAN_SECOND)

#define CLUSTERD_PATH "/org/freedesktop/systemd1/unit/clusterd_2eservice"

/* Removing the package stops clusterd with its resources, although the machine stays up. */
static gboolean
has_clusterd_job (void)
{
  g_autoptr (GVariant) reply =
    service_bus_call (CLUSTERD_PATH, "org.freedesktop.DBus.Properties", "Get",
                      g_variant_new ("(ss)", "org.freedesktop.systemd1.Unit", "Job"), "(v)", NULL);
  g_autoptr (GVariant) job = NULL;
  guint32 id = 0;

  if (reply != NULL)
    g_variant_get (reply, "(v)", &job);
  if (job != NULL && g_variant_is_of_type (job, G_VARIANT_TYPE ("(uo)")))
    g_variant_get_child (job, 0, "u", &id);
  return id != 0;
}

/* While clusterd is being stopped, a unit's stop job waits for its end, and clusterd waits for the unit. This mode lets
 * that job run now. */
static GVariant *
queue_job (const char *method, const char *unit, GError **error)
{
  gboolean is_held_back = g_str_equal (method, "StopUnit") && (service_bus_is_going_down (NULL) || has_clusterd_job ());
  const char *mode = is_held_back ? "ignore-dependencies" : "replace";

  return service_bus_call (NULL, NULL, method, g_variant_new ("(ss)", unit, mode), "(o)", error);
}

/* Asks for a stop without waiting for it. A later service_job_run() joins the job and reports errors. */
void
service_job_queue_stop (const char *unit)
{
  GVariant *reply = queue_job ("StopUnit", unit, NULL);

  g_clear_pointer (&reply, g_variant_unref);
}

static gboolean
is_job_gone (const char *job)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply =
    service_bus_call (job, "org.freedesktop.DBus.Properties", "Get",
                      g_variant_new ("(ss)", "org.freedesktop.systemd1.Job", "State"), NULL, &error);

  return reply == NULL && !service_bus_is_unanswered (error);
}

/**
 * service_job_run:
 * @method: `StartUnit`, `RestartUnit` or `StopUnit`
 * @unit: a unit's name
 * @limit: ends the wait; the job goes on
 * @error: as service_limit_check() or service_bus_call()
 *
 * Gives systemd a job and waits until that very job is over. Source: org.freedesktop.systemd1(5), JobRemoved.
 *
 * Returns: (transfer full): its result; `done` if it succeeded or its result was lost, so callers check the unit's
 * state too
 */
char *
service_job_run (const char *method, const char *unit, const ServiceLimit *limit, GError **error)
{
  gint64 polled_at = g_get_monotonic_time ();
  g_autoptr (GVariant) reply = NULL;
  gboolean is_gone = FALSE;
  char *result = NULL;
  const char *job = NULL;

  /* From here on results are kept: the job may be over before its name has arrived. */
  service_bus_keep_results (1);
  reply = queue_job (method, unit, error);
  if (reply != NULL)
    g_variant_get (reply, "(&o)", &job);
  while (job != NULL && (result = service_bus_wait_for_result (job)) == NULL && !is_gone
         && service_limit_check (limit, unit, error))
    if (g_get_monotonic_time () - polled_at >= JOB_POLL_US)
      {
        is_gone = is_job_gone (job);
        polled_at = g_get_monotonic_time ();
      }
  service_bus_keep_results (-1);
  return result == NULL && is_gone ? g_strdup ("done") : result;
}
