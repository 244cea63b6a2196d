/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-guard.h"
#include "cluster-process-private.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "service-bus.h"
#include "service-choices.h"
#include "service-claim.h"
#include "service-cron.h"
#include "service-follow.h"
#include "service-guard.h"
#include "service-hand-back.h"
#include "service-launch.h"
#include "service-member.h"
#include "service-probe.h"
#include "service-properties.h"
#include "service-reload.h"
#include "service-review.h"
#include "service-schedule.h"
#include "service-start.h"
#include "service-stop.h"
#include "service-unit.h"

#define TERMINATE_LIMIT_US (15 * G_TIME_SPAN_SECOND)

typedef struct
{
  ServiceFollow *follow;
  ServiceSchedule *schedule;
  GMutex lock;
  ServiceWatch *watch; /* (nullable) (owned): guarded by @lock, as what follows */
  GPtrArray *vital;    /* (nullable) (owned): ServiceMember: the units that @watch is for */
  char *claimed;       /* (nullable) (owned): the unit that this resource has claimed */
  gint64 grace_until;  /* until when a clean stop may take, monotonic microseconds; 0: none has begun */
  int is_unknown;      /* (atomic): systemd did not answer the last check */
  gboolean was_ordered; /* taken from @watch, and not yet by a check; guarded by @lock */
} Service;

static void
set_watch (ClusterResource *resource,
           ServiceWatch    *watch,
           GPtrArray       *vital)
{
  Service *service = cluster_resource_get_instance (resource);
  ServiceWatch *old;

  service_follow_disable (service->follow);
  g_mutex_lock (&service->lock);
  old = service->watch;
  service->watch = watch;
  service->was_ordered = FALSE;
  g_clear_pointer (&service->vital, g_ptr_array_unref);
  service->vital = vital != NULL ? g_ptr_array_ref (vital) : NULL;
  g_mutex_unlock (&service->lock);
  if (old != NULL)
    service_watch_free (old);
}

/* Returns: (transfer full) (nullable): the units that must stay active; %NULL unless the resource is online */
static GPtrArray *
ref_vital (ClusterResource *resource)
{
  Service *service = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&service->lock);

  return service->vital != NULL ? g_ptr_array_ref (service->vital) : NULL;
}

static gint64
get_grace (ClusterResource *resource)
{
  Service *service = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&service->lock);

  return service->grace_until;
}

static void
set_grace (ClusterResource *resource,
           gint64           until)
{
  Service *service = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&service->lock);

  service->grace_until = until;
}

static void
begin_grace (ClusterResource *resource)
{
  set_grace (resource, g_get_monotonic_time () + cluster_resource_get_pending_timeout_ms (resource) * G_TIME_SPAN_MILLISECOND);
}

/* @unit: (nullable): replaces the unit that was claimed before */
static void
set_claim (ClusterResource *resource,
           const char      *unit)
{
  Service *service = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&service->lock);

  if (service->claimed != NULL && g_strcmp0 (service->claimed, unit) != 0)
    service_claim_remove (resource, service->claimed);
  g_free (service->claimed);
  service->claimed = g_strdup (unit);
  if (unit != NULL)
    service_claim_add (resource, unit);
}

/* During a system shutdown, systemd may stop the unit before the cluster does. */
static gboolean
is_going_down (void)
{
  return service_bus_is_going_down (NULL);
}

static gpointer
service_open (ClusterResource  *resource,
              GError          **error)
{
  Service *service = g_new0 (Service, 1);

  g_mutex_init (&service->lock);
  resource->is_going_down = is_going_down;
  service->follow = service_follow_new (resource);
  service->schedule = service_schedule_new (resource);
  return service;
}

static void
service_close (ClusterResource *resource)
{
  Service *service = cluster_resource_get_instance (resource);

  set_watch (resource, NULL, NULL);
  set_claim (resource, NULL);
  cluster_process_set_units (resource, NULL);
  service_follow_free (service->follow);
  service_schedule_free (service->schedule);
  g_mutex_clear (&service->lock);
  g_free (service);
}

static char *
get_unit (ClusterResource  *resource,
          GError          **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");

  return service_unit_parse_name (name, error);
}

/* A busy systemd takes seconds to describe a stop, and the health check must not undo it meanwhile.
 * The next check takes the order, and service_follow_judge() ends the pause. */
static void
pause_for_order (ClusterResource *resource)
{
  Service *service = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&service->lock);

  service->was_ordered |= service->watch != NULL && service_watch_take_order (service->watch);
  if (service->was_ordered)
    service_follow_note_order (service->follow);
}

static gboolean
state_cb (const char *path,
          const char *state,
          gpointer    user_data)
{
  ClusterResource *resource = user_data;
  Service *service = cluster_resource_get_instance (resource);
  g_autoptr(GPtrArray) vital = ref_vital (resource);

  pause_for_order (resource);
  if (path == NULL)
    cluster_resource_suspect (resource, _("systemd was restarted"));
  for (guint i = 0; vital != NULL && i < vital->len; i++)
    {
      ServiceMember *member = vital->pdata[i];

      if (g_strcmp0 (member->path, path) != 0)
        continue;
      /* This event may hide that of another unit, so they are all checked. */
      if (i > 0 && service_claim_covers (resource, member))
        cluster_resource_suspect (resource, _("'%s', which belongs to another resource, is %s"), member->name, state);
      else if (*state == '\0' || service_follow_take_exit (service->follow))
        cluster_resource_suspect (resource, _("the state of '%s' has changed"), member->name);
      else
        cluster_resource_signal_failure (resource, _("'%s' is %s"), member->name, state);
    }
  return G_SOURCE_CONTINUE;
}

static void
watch_units (ClusterResource *resource,
             GPtrArray       *vital)
{
  g_autofree const char **paths = g_new0 (const char *, vital->len + 1);
  ServiceWatch *watch;
  GSource *source;

  for (guint i = 0; i < vital->len; i++)
    paths[i] = ((ServiceMember *) vital->pdata[i])->path;
  watch = service_watch_new (paths);
  source = service_watch_get_source (watch);
  g_source_set_callback (source, G_SOURCE_FUNC (state_cb), resource, NULL);
  set_watch (resource, watch, vital);
  cluster_resource_add_source (resource, source);
}

/* While systemd does not answer, online and offline keep trying until PendingTimeoutMs cancels them. */
static gboolean
should_try_again (ClusterResource  *resource,
                  GError          **problem)
{
  if (!g_error_matches (*problem, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT) || cluster_resource_is_cancelled (resource))
    return FALSE;
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", (*problem)->message);
  g_clear_error (problem);
  return TRUE;
}

static gboolean
try_online (ClusterResource  *resource,
            const char       *unit,
            gboolean         *is_started,
            GError          **error)
{
  Service *service = cluster_resource_get_instance (resource);
  g_autofree char *path = service_unit_find (unit, error);
  g_autoptr(GPtrArray) vital = NULL;

  if (path == NULL || !service_schedule_prepare (service->schedule, unit, error))
    return FALSE;
  cluster_resource_report (resource, 1, _("waiting for systemd to start '%s'"), unit);
  vital = service_launch (resource, unit, is_started, error);
  if (vital == NULL)
    return FALSE;
  watch_units (resource, vital);
  service_start_note_process (resource, vital);
  /* The watch sees what happens from now on; this, what happened before. */
  if (!service_probe_check_units (resource, vital, error))
    return FALSE;
  service_start_note (resource, path);
  service_follow_enable (service->follow);
  service_schedule_start (service->schedule);
  return TRUE;
}

static ClusterResourceResult
service_online (ClusterResource  *resource,
                GError          **error)
{
  Service *service = cluster_resource_get_instance (resource);
  g_autofree char *unit = get_unit (resource, error);
  ClusterResourceResult result = CLUSTER_RESOURCE_FAILED;
  gboolean is_started = FALSE;
  GError *problem = NULL;

  if (unit == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  set_claim (resource, unit);
  set_grace (resource, 0);
  g_atomic_int_set (&service->is_unknown, FALSE);
  do
    if (try_online (resource, unit, &is_started, &problem))
      return CLUSTER_RESOURCE_DONE;
  while (should_try_again (resource, &problem));
  if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) || g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY))
    result = CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  else if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    result = CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  g_propagate_error (error, problem);
  return result;
}

static ClusterResourceResult
service_offline (ClusterResource  *resource,
                 GError          **error)
{
  Service *service = cluster_resource_get_instance (resource);
  ServiceProgress progress = { resource };
  const ServiceLimit limit = { .cancellable = cluster_resource_get_cancellable (resource), .progress = &progress };
  g_autofree char *unit = get_unit (resource, NULL);
  GError *problem = NULL;

  set_watch (resource, NULL, NULL);
  set_claim (resource, unit);
  service_start_forget (resource);
  if (unit != NULL && cluster_resource_was_found (resource))
    service_stop_await_start (resource, unit);
  service_schedule_finish (service->schedule);
  begin_grace (resource);
  /* With a name that cannot be one it was never online. */
  while (unit != NULL && !service_stop_cleanly (resource, unit, &limit, &problem))
    if (!should_try_again (resource, &problem))
      {
        g_propagate_error (error, problem);
        return CLUSTER_RESOURCE_FAILED;
      }
  service_schedule_release (service->schedule);
  set_grace (resource, 0);
  return CLUSTER_RESOURCE_DONE;
}

/* A clean stop that has begun, ours or anyone's, goes on until it has not advanced for PendingTimeoutMs, unless the node loses its lease. Otherwise the processes are killed. */
static gboolean
terminate_unit (ClusterResource  *resource,
                const char       *unit,
                GError          **error)
{
  ServiceProgress progress = { resource }, commands = { resource, .is_forced = TRUE };
  ServiceLimit grace = { .resource = resource, .progress = &progress }, limit = { .progress = &commands, .patience_us = TERMINATE_LIMIT_US };
  g_autoptr(GError) problem = NULL;

  if (get_grace (resource) == 0 && service_stop_is_under_way (resource, unit, &problem))
    begin_grace (resource);
  if (service_bus_is_unanswered (problem))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  g_clear_error (&problem);
  grace.deadline = get_grace (resource);
  grace.patience_us = cluster_resource_get_pending_timeout_ms (resource) * G_TIME_SPAN_MILLISECOND;
  while (grace.deadline != 0 && service_limit_check (&grace, unit, NULL))
    {
      if (service_stop_cleanly (resource, unit, &grace, &problem))
        return TRUE;
      if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY))
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return FALSE;
        }
      if (!service_bus_is_unanswered (problem))
        break;
      g_clear_error (&problem);
    }
  /* The next call must not take the stop job that follows the kill for a clean stop. */
  set_grace (resource, g_get_monotonic_time ());
  limit.deadline = g_get_monotonic_time () + TERMINATE_LIMIT_US;
  return service_stop_by_force (resource, unit, &limit, error);
}

/* A unit runs on while systemd does not answer. */
static void
service_terminate (ClusterResource *resource)
{
  Service *service = cluster_resource_get_instance (resource);
  g_autofree char *unit = get_unit (resource, NULL);
  g_autoptr(GError) error = NULL;

  set_watch (resource, NULL, NULL);
  set_claim (resource, unit);
  service_start_forget (resource);
  service_schedule_abort (service->schedule);
  if (unit == NULL || terminate_unit (resource, unit, &error))
    {
      service_schedule_release (service->schedule);
      set_grace (resource, 0);
    }
  else if (cluster_resource_was_started (resource) || (error->domain == CLUSTER_ERROR && error->code != CLUSTER_ERROR_NOT_READY))
    cluster_resource_signal_remains (resource, "%s", error->message);
  else
    cluster_resource_log (resource, G_LOG_LEVEL_CRITICAL, "%s", error->message);
}

/* @problem: (nullable): why systemd did not answer a check */
static void
set_unknown (ClusterResource *resource,
             const GError    *problem)
{
  Service *service = cluster_resource_get_instance (resource);

  if (!g_atomic_int_compare_and_exchange (&service->is_unknown, problem == NULL, problem != NULL))
    return;
  cluster_resource_set_status (resource, "Unknown", problem != NULL ? g_variant_new_string (problem->message) : NULL);
  if (problem != NULL)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("the unit's state is unknown, so it is left running: %s"), problem->message);
}

static gboolean
take_order (Service *service)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&service->lock);
  gboolean was_ordered = service->was_ordered;

  service->was_ordered = FALSE;
  return (service->watch != NULL && service_watch_take_order (service->watch)) || was_ordered;
}

/* Only systemd's word that a unit is not active is a failure. An error is not. */
static gboolean
are_units_active (ClusterResource  *resource,
                  GError          **error)
{
  g_autoptr(GPtrArray) units = ref_vital (resource);
  g_autoptr(GError) problem = NULL, silence = NULL;
  Service *service = cluster_resource_get_instance (resource);
  gboolean was_ordered = take_order (service);

  if (units == NULL)
    {
      units = service_properties_read_unit (resource, error);
      return units != NULL && service_probe_check_units (resource, units, error);
    }
  if (service_probe_check_units (resource, units, &problem) || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED))
    set_unknown (resource, problem);
  else if (service_bus_is_going_down (&silence))
    return TRUE; /* offline follows, and waits for its end */
  else if (service_bus_is_unanswered (silence))
    return service_follow_judge (service->follow, units, was_ordered, silence, error);
  else
    was_ordered |= take_order (service); /* the stop may have begun during the check */
  return service_follow_judge (service->follow, units, was_ordered, problem, error);
}

static gboolean
service_looks_alive (ClusterResource *resource)
{
  return are_units_active (resource, NULL);
}

static ClusterResourceResult
service_control (ClusterResource  *resource,
                 const char       *verb,
                 GVariant         *input,
                 GVariant        **output,
                 GError          **error)
{
  Service *service = cluster_resource_get_instance (resource);
  g_autoptr(GPtrArray) units = ref_vital (resource);

  if (g_str_equal (verb, "run-job") || g_str_equal (verb, "dismiss-job"))
    return service_schedule_control (service->schedule, verb, error);
  if (g_str_equal (verb, "list-cron-jobs"))
    return service_cron_list (resource, output, error);
  if (g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return service_hand_back (resource, input, output, error);
  if (!g_str_equal (verb, "start"))
    return service_reload_control (resource, verb, input, output, error);
  return service_follow_start (service->follow, units, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
service_type_control (const char  *type_name,
                      const char  *verb,
                      GVariant    *input,
                      GVariant   **output,
                      GError     **error)
{
  if (g_str_equal (verb, CLUSTER_GUARD_VERB))
    return service_guard_run (input, output, error);
  return service_choices_run (verb, input, output, error);
}

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "generic-service",
  .display_name = N_("Generic Service"),
  .description = N_("A service that is started and stopped through systemd"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_CHECK_COMMAND,
  .properties = service_properties,
  .open = service_open,
  .close = service_close,
  .online = service_online,
  .offline = service_offline,
  .probe = service_probe,
  .review = service_review,
  .terminate = service_terminate,
  .looks_alive = service_looks_alive,
  .resource_control = service_control,
  .is_alive = are_units_active,
  .resource_type_control = service_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
