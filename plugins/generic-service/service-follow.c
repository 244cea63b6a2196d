/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-duration.h"
#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "service-bus.h"
#include "service-claim.h"
#include "service-family.h"
#include "service-follow.h"
#include "service-order.h"
#include "service-progress.h"
#include "service-start.h"
#include "service-unit.h"

#define POLL_US (200 * G_TIME_SPAN_MILLISECOND)
/* A stopped unit announces its start. */
#define STOPPED_POLL_US (2 * G_TIME_SPAN_SECOND)
/* The longest pause between two steps of apt or systemd that belong together */
#define STEP_US (5 * G_TIME_SPAN_SECOND)
/* A shorter restart, such as logrotate's every night, raises no alert. */
#define OUTAGE_US (3 * G_TIME_SPAN_SECOND)

struct _ServiceFollow
{
  ClusterResource *resource;
  int recent_until_s; /* (atomic): an exit before this monotonic time may belong to a restart */
  int has_exited;     /* (atomic): such an exit has not been excused */
  GMutex lock;        /* guards what follows; held during calls, so that no unit is started after a terminate */
  GSource *timer;     /* (nullable): NULL unless the resource is online */
  gint64 began;       /* monotonic microseconds; 0 if no restart is being followed */
  gint64 busy_at;     /* when systemd or dpkg was last seen at work */
  gint64 advanced_at; /* PendingTimeoutMs counts from here */
  gint64 broken_at;   /* since when a failed restart is waiting for its repair, or 0 */
  ServiceProgress progress;
  gboolean is_outage;
  gboolean has_asked; /* the cluster has started the units */
};

/* The state of a unit, from best to worst */
typedef enum
{
  PHASE_ACTIVE,
  PHASE_STOPPED,
  PHASE_QUEUED, /* its job waits for another unit */
  PHASE_BUSY,
  PHASE_BROKEN,
} Phase;

/* The state `failed` alone proves nothing: some programs exit with an error whenever they are stopped. */
static Phase
get_phase (const ServiceMember *unit)
{
  if (service_member_is_active (unit))
    return PHASE_ACTIVE;
  if (g_str_has_prefix (service_member_get_string (unit, "SubState"), "auto-restart"))
    return PHASE_BROKEN;
  if (service_member_is_running (unit))
    return g_str_equal (service_member_get_string (unit, "ActiveState"), "inactive") ? PHASE_QUEUED : PHASE_BUSY;
  if (service_member_get_time (unit, "InactiveExitTimestampMonotonic")
      > service_member_get_time (unit, "ActiveExitTimestampMonotonic"))
    return PHASE_BROKEN; /* it was started again, and did not become active */
  return PHASE_STOPPED;
}

static gboolean
is_recent (ServiceFollow *self)
{
  return g_get_monotonic_time () / G_USEC_PER_SEC <= g_atomic_int_get (&self->recent_until_s);
}

/* Whether a failed restart is left to the person who ordered it, because a failover would end healthy servers. */
static gboolean
awaits_repair (ServiceFollow *self, GPtrArray *units)
{
  if (self->broken_at == 0 && cluster_resource_get_max_instances (self->resource) == 0
      && service_claim_has_neighbor (self->resource, units->pdata[0]))
    self->broken_at = g_get_monotonic_time ();
  return self->broken_at != 0 && !cluster_resource_was_maintained_since (self->resource, self->broken_at - STEP_US);
}

/* Returns the unit that is in the worst state now, or NULL if systemd does not answer. */
static ServiceMember *
read_worst (ServiceFollow *self, GPtrArray *units)
{
  g_autoptr (ServiceMember) worst = NULL;

  for (guint i = 0; i < units->len; i++)
    {
      g_autoptr (ServiceMember) unit = service_member_read (((ServiceMember *) units->pdata[i])->name, NULL);

      if (unit == NULL)
        return NULL;
      if (worst != NULL && (get_phase (unit) <= get_phase (worst) || service_claim_covers (self->resource, unit)))
        continue;
      g_clear_pointer (&worst, service_member_unref);
      worst = g_steal_pointer (&unit);
    }
  return g_steal_pointer (&worst);
}

static void
begin (ServiceFollow *self, const char *unit)
{
  self->began = self->busy_at = self->advanced_at = g_get_monotonic_time ();
  self->progress = (ServiceProgress){ self->resource };
  self->has_asked = self->is_outage = FALSE;
  service_follow_note_order (self);
  cluster_resource_log (self->resource, G_LOG_LEVEL_MESSAGE,
                        _ ("'%s' is being stopped or restarted outside the cluster; waiting for it"), unit);
}

/* The new run is the cluster's own. A stop has also ended the unit that orders it at a shutdown. */
static void
finish (ServiceFollow *self, const ServiceMember *root)
{
  g_autoptr (GPtrArray) family = NULL;

  self->began = 0;
  g_atomic_int_set (&self->recent_until_s, (g_get_monotonic_time () + STEP_US) / G_USEC_PER_SEC);
  service_start_note (self->resource, root->path);
  cluster_resource_set_restarting (self->resource, FALSE);
  cluster_resource_set_status (self->resource, "Waiting", NULL);
  cluster_resource_set_degraded (self->resource, "outage", NULL, NULL);
  cluster_resource_log (self->resource, G_LOG_LEVEL_MESSAGE, _ ("'%s' is active again"), root->name);
  family = service_family_read (self->resource, root->name, NULL);
  if (family == NULL)
    return;
  service_order_before_cluster (family);
  /* A start that worked must not use up systemd's start rate limit. The cluster has its own limit for crashes. */
  for (guint i = 0; i < family->len; i++)
    {
      const ServiceMember *member = family->pdata[i];
      g_autoptr (GVariant) reply = NULL;

      if (service_member_is_active (member))
        reply = service_bus_call (NULL, NULL, "ResetFailedUnit", g_variant_new ("(s)", member->name), NULL, NULL);
    }
}

/* @text: (transfer full): what the resource is waiting for. @control (nullable) ends the wait. */
static gboolean
keep_waiting (ServiceFollow *self, char *text, const char *control)
{
  G_GNUC_UNUSED g_autofree char *owned = text;

  cluster_resource_set_status (self->resource, "Waiting", g_variant_new_string (text));
  if (self->is_outage || g_get_monotonic_time () - self->began >= OUTAGE_US)
    cluster_resource_set_degraded (self->resource, "outage", text, control);
  return TRUE;
}

static void
start_units (ServiceFollow *self, GPtrArray *units)
{
  self->has_asked = TRUE;
  self->busy_at = g_get_monotonic_time ();
  for (guint i = 0; i < units->len; i++)
    {
      ServiceMember *unit = units->pdata[i];
      g_autoptr (GVariant) reply = NULL;

      if (i == 0 || !service_claim_covers (self->resource, unit))
        reply = service_bus_call (NULL, NULL, "StartUnit", g_variant_new ("(ss)", unit->name, "replace"), NULL, NULL);
    }
}

/* systemd also stops a unit when one that it needs has failed or disappeared. Nobody is at work then. */
static gboolean
check_needs (const ServiceMember *unit, const char *property, GError **error)
{
  g_autofree const char **names = service_member_get_list (unit, property);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr (ServiceMember) need = service_member_read (names[i], NULL);
      const char *state = need != NULL ? service_member_get_string (need, "ActiveState") : "";

      if (g_str_equal (state, "failed") || (g_str_equal (state, "inactive") && g_str_has_suffix (names[i], ".device")))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("'%s' was stopped, because '%s' is %s"),
                       unit->name, names[i], state);
          return FALSE;
        }
    }
  return TRUE;
}

/* The cluster starts nothing that a person or a package has stopped. Only StopGraceMs makes that a failure, and so does
 * the end of maintenance mode. */
static gboolean
judge_stopped (ServiceFollow *self, const ServiceMember *unit, GError **error)
{
  gint64 pending_us = cluster_resource_get_pending_timeout_ms (self->resource) * G_TIME_SPAN_MILLISECOND;
  gint64 now = g_get_monotonic_time (), grace_us = G_MAXINT64;

  if (cluster_resource_is_set (self->resource, "StopGraceMs"))
    grace_us = cluster_resource_get_integer (self->resource, "StopGraceMs") * G_TIME_SPAN_MILLISECOND;
  else if (cluster_resource_was_maintained_since (self->resource, self->began - STEP_US))
    grace_us = STEP_US;
  if (self->has_asked && now - self->busy_at >= STEP_US)
    {
      service_unit_set_inactive_error (error, unit->name, unit->path, _ ("was restarted, and failed to start"));
      return FALSE;
    }
  if (self->has_asked)
    return TRUE;
  if (now - self->began < MAX (grace_us, pending_us) && service_progress_is_dpkg_running ())
    {
      self->busy_at = now;
      return keep_waiting (self, g_strdup_printf (_ ("'%s' is stopped while packages are being installed"), unit->name),
                           "start");
    }
  if (now - self->busy_at >= grace_us)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _ ("'%s' was stopped outside the cluster; to keep it stopped, take the resource offline"),
                   unit->name);
      return FALSE;
    }
  if (now - self->busy_at >= STEP_US)
    {
      if (!check_needs (unit, "BindsTo", error) || !check_needs (unit, "Requires", error))
        return FALSE;
      g_source_set_ready_time (self->timer, now + MIN (STOPPED_POLL_US, grace_us - (now - self->busy_at)));
    }
  return keep_waiting (self, g_strdup_printf (_ ("'%s' was stopped outside the cluster"), unit->name), "start");
}

static gboolean
judge_broken (ServiceFollow *self, GPtrArray *units, const ServiceMember *unit, GError **error)
{
  gint64 grace_ms = cluster_resource_get_integer (self->resource, "StopGraceMs");
  gint64 now = g_get_monotonic_time ();
  g_autofree char *grace = cluster_duration_format_spaced (grace_ms);
  char *text;

  if (!awaits_repair (self, units) || now - MIN (self->began, self->broken_at) >= grace_ms * G_TIME_SPAN_MILLISECOND)
    {
      service_unit_set_inactive_error (error, unit->name, unit->path, _ ("was restarted, and failed to start"));
      return FALSE;
    }
  self->advanced_at = self->busy_at = now;
  self->is_outage = TRUE;
  cluster_resource_set_figures (self->resource, NULL); /* the rest of the outage is unplanned */
  g_source_set_ready_time (self->timer, now + STOPPED_POLL_US);
  text = g_strdup_printf (
    _ ("'%s' was restarted outside the cluster, and failed to start. Recovery waits up to %s "
       "(StopGraceMs), because the group's other units are running. Repair the unit, or move the group"),
    unit->name, grace);
  return keep_waiting (self, text, "start");
}

/* @problem: why a unit was found not to be running a moment ago */
static gboolean
judge_unit (ServiceFollow *self, GPtrArray *units, const ServiceMember *unit, const GError *problem, GError **error)
{
  guint limit_ms = cluster_resource_get_pending_timeout_ms (self->resource);
  const char *state = service_member_get_string (unit, "ActiveState");
  gint64 now = g_get_monotonic_time ();
  Phase phase = get_phase (unit);

  if (phase == PHASE_BROKEN
      || (phase == PHASE_STOPPED && service_member_has_failed_within (unit, STEP_US) && awaits_repair (self, units)))
    return judge_broken (self, units, unit, error);
  /* Another instance can serve the clients, and a stop will take longer than a move of their address. */
  self->is_outage |= cluster_resource_get_max_instances (self->resource) > 1
                     && (phase == PHASE_STOPPED || service_member_has_job (unit, "stop"));
  if (phase == PHASE_STOPPED || service_progress_sample (&self->progress))
    self->advanced_at = now;
  if (now - self->advanced_at >= limit_ms * G_TIME_SPAN_MILLISECOND)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _ ("'%s' did not come back from a restart within %u ms (PendingTimeoutMs)"), unit->name, limit_ms);
      return FALSE;
    }
  if (phase == PHASE_STOPPED)
    return judge_stopped (self, unit, error);
  /* Either it has just become active, which the next check sees, or it is active without its daemon. */
  if (phase == PHASE_ACTIVE && now - self->busy_at >= OUTAGE_US
      && g_str_equal (service_member_get_string (unit, "SubState"), "exited"))
    {
      g_propagate_error (error, g_error_copy (problem));
      return FALSE;
    }
  if (phase == PHASE_ACTIVE)
    return TRUE;
  self->busy_at = now;
  return keep_waiting (self, g_strdup_printf (_ ("'%s' is %s"), unit->name, state), NULL);
}

static gboolean
timer_dispatch (GSource *source, GSourceFunc callback, gpointer resource)
{
  g_source_set_ready_time (source, -1);
  cluster_resource_suspect (resource, _ ("the unit is restarting"));
  return G_SOURCE_CONTINUE;
}

static GSourceFuncs timer_funcs = { .dispatch = timer_dispatch };

ServiceFollow *
service_follow_new (ClusterResource *resource)
{
  ServiceFollow *self = g_new0 (ServiceFollow, 1);

  self->resource = resource;
  g_mutex_init (&self->lock);
  return self;
}

void
service_follow_free (ServiceFollow *self)
{
  service_follow_disable (self);
  g_mutex_clear (&self->lock);
  g_free (self);
}

/* Call it when the units have started. */
void
service_follow_enable (ServiceFollow *self)
{
  GSource *timer = g_source_new (&timer_funcs, sizeof (GSource));

  service_follow_disable (self);
  g_source_set_callback (timer, NULL, self->resource, NULL);
  cluster_resource_add_source (self->resource, timer);
  g_mutex_lock (&self->lock);
  self->timer = timer;
  g_mutex_unlock (&self->lock);
}

/* Call it before the units are stopped. It waits for service_follow_judge(), which starts nothing afterwards. */
void
service_follow_disable (ServiceFollow *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (self->timer != NULL)
    g_source_destroy (self->timer);
  g_clear_pointer (&self->timer, g_source_unref);
  self->began = self->broken_at = 0;
  g_atomic_int_set (&self->recent_until_s, 0);
  g_atomic_int_set (&self->has_exited, FALSE);
  cluster_resource_set_restarting (self->resource, FALSE);
}

/**
 * service_follow_judge:
 * @self: the object
 * @units: (element-type ServiceMember): the units that must stay active, the resource's own first
 * @was_ordered: whether a job of systemd has stopped one of them since the last call
 * @problem: (nullable): the result of checking them just now: %CLUSTER_ERROR_FAILED if one does not run, or another
 *   error if their state is unknown
 * @error: why the resource has failed
 *
 * Decides a health check. While it follows a restart, it asks the monitor for further checks.
 *
 * Returns: whether the resource stays online
 */
gboolean
service_follow_judge (ServiceFollow *self,
                      GPtrArray *units,
                      gboolean was_ordered,
                      const GError *problem,
                      GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  gboolean is_down = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED);
  gboolean has_exited = g_atomic_int_get (&self->has_exited);
  const ServiceMember *root = units->pdata[0];
  g_autoptr (ServiceMember) worst = NULL;

  if (is_down || has_exited)
    worst = read_worst (self, units);
  /* The signal is lost if systemd re-executes itself. */
  was_ordered |= worst != NULL && get_phase (worst) != PHASE_ACTIVE && get_phase (worst) != PHASE_BROKEN
                 && service_member_get_job (worst) != NULL;
  if (self->began == 0 && g_get_monotonic_time () - self->busy_at >= 2 * STEP_US)
    self->broken_at = 0;
  if (worst != NULL && is_recent (self)
      && (service_member_has_failed_within (worst, STEP_US)
          || (self->broken_at != 0 && get_phase (worst) != PHASE_STOPPED))
      && awaits_repair (self, units))
    {
      g_atomic_int_set (&self->has_exited, FALSE);
      was_ordered = TRUE; /* the last restart has failed after all */
    }
  else if (has_exited)
    {
      service_unit_set_inactive_error (error, root->name, root->path, _ ("was restarted, and failed to start"));
      return FALSE;
    }
  if (was_ordered && self->began == 0 && self->timer != NULL)
    begin (self, root->name);
  if (self->began == 0)
    {
      if (is_down)
        g_propagate_error (error, g_error_copy (problem));
      return !is_down;
    }
  if (problem == NULL)
    {
      service_start_note_process (self->resource, units);
      finish (self, root);
      return TRUE;
    }
  g_source_set_ready_time (self->timer, g_get_monotonic_time () + POLL_US);
  return worst == NULL || judge_unit (self, units, worst, problem, error);
}

/* Ends the grace period of @units, which is NULL unless the resource is online. The next checks follow their start. */
gboolean
service_follow_start (ServiceFollow *self, GPtrArray *units, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (units == NULL || self->began == 0)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                           _ ("The resource is not waiting for a start on this node"));
      return FALSE;
    }
  start_units (self, units);
  return TRUE;
}

/* A job has stopped a unit. Does not block. */
void
service_follow_note_order (ServiceFollow *self)
{
  g_atomic_int_set (&self->recent_until_s, G_MAXINT);
  cluster_resource_set_restarting (self->resource, TRUE);
}

/* A unit has ended by itself. Returns whether the next check judges that, as part of a restart. Does not block. */
gboolean
service_follow_take_exit (ServiceFollow *self)
{
  if (!is_recent (self))
    return FALSE;
  g_atomic_int_set (&self->has_exited, TRUE);
  return TRUE;
}
