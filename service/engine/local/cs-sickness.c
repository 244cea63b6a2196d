/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-agreed-time.h"
#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-failover.h"
#include "cs-failure.h"
#include "cs-fence-on-failure.h"
#include "cs-last-online.h"
#include "cs-lease.h"
#include "cs-level.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-monitoring.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-record.h"
#include "cs-resource-config.h"
#include "cs-retry-state.h"
#include "cs-retry.h"
#include "cs-run.h"
#include "cs-sickness.h"
#include "cs-ties.h"
#include "cs-timers.h"

/*
 * What follows when a resource runs but fails its health check. The monitor only reports that. The engine takes the
 * cheapest step that can work: the dependents of an instance go to a healthy one; a resource that has served is
 * restarted; a start that does not pass the check is not repeated on the same node. When no step is left, the resource
 * keeps running, because the fault is probably somewhere else. Source: docs/recovery.md, "A failed health check".
 */

/* The least time that a planned start gets to pass its check, and the most that a check's interval adds to any wait. */
#define PATIENCE_US (30 * G_TIME_SPAN_SECOND)
/* The monitor looks for the progress of a start once a second. */
#define LEAST_WAIT_US (1500 * G_TIME_SPAN_MILLISECOND)
/* The engine decides this long before PendingTimeoutMs would make the monitor stop the resource. */
#define MARGIN_US (500 * G_TIME_SPAN_MILLISECOND)
/* The first wait before the other nodes are tried again. */
#define REST_US (10 * G_TIME_SPAN_MINUTE)

/* More starts on the last node. A checkpoint tries its good version after two failed starts, one of them there. */
#define FALLBACK_STARTS 2

/* The other instances of a clone. */
typedef struct
{
  gboolean has_healthy;
  gboolean has_sick;
  gboolean has_hung; /* the check of a sick one got no answer */
} Peers;

static gboolean
misses_check (const CsResource *resource)
{
  return cs_health_is_sick (&resource->check)
         || (resource->check.acts
             && (resource->check.state == CS_HEALTH_MISSED || resource->check.state == CS_HEALTH_STARTING));
}

/* A module reports this, for example, while systemd is slow to restart the unit. */
static gboolean
reports_outage (const CsResource *resource)
{
  const char *key;

  for (gsize i = 0; resource->degradations != NULL && i < g_variant_n_children (resource->degradations); i++)
    {
      g_variant_get_child (resource->degradations, i, "(&s&s&s)", &key, NULL, NULL);
      if (g_str_equal (key, "outage"))
        return TRUE;
    }
  return FALSE;
}

static Peers
survey_peers (CsGroup *group)
{
  Peers peers = { FALSE };

  for (guint i = 0; group->part == CS_PART_INSTANCE && i < group->clone->instances->len; i++)
    {
      const CsGroup *peer = group->clone->instances->pdata[i];
      gboolean is_sick = FALSE;

      for (guint j = 0; peer != group && j < peer->resources->len; j++)
        {
          const CsResource *resource = peer->resources->pdata[j];

          is_sick |= misses_check (resource) || reports_outage (resource);
          peers.has_hung |= misses_check (resource) && resource->check.has_timed_out;
        }
      peers.has_sick |= is_sick;
      peers.has_healthy |= peer != group && !is_sick && peer->state == CS_GROUP_ONLINE;
    }
  return peers;
}

static gint64
get_window (const CsResource *resource)
{
  return MIN (resource->check.window_ms * G_TIME_SPAN_MILLISECOND, PATIENCE_US);
}

/* Whether the steady time @when_us has come. If not, the group is reconciled again at that time or earlier. */
static gboolean
has_come (CsEngine *self, const CsResource *resource, gint64 when_us)
{
  gint64 set_us = cs_timers_get (self->timers, CS_TIMER_PENDING, resource->id);

  if (when_us > self->now.steady_us && (set_us <= self->now.steady_us || when_us < set_us))
    cs_timers_set (self->timers, CS_TIMER_PENDING, resource->id, when_us);
  return when_us <= self->now.steady_us;
}

static gboolean
has_own_timeout (const CsResource *resource)
{
  return cs_properties_get_uint (&resource->properties, CS_RESOURCE_PENDING_TIMEOUT) != 0
         || (resource->type != NULL
             && cs_properties_get_uint (&resource->type->properties, CS_RESOURCE_TYPE_PENDING_TIMEOUT) != 0);
}

static gboolean
has_action (CsResource *resource, const char *action)
{
  return g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_RESTART_ACTION), action);
}

static gboolean
can_leave (CsEngine *self, CsResource *resource)
{
  return has_action (resource, "failover") && cs_failover_get_target (self, resource->group, FALSE) != NULL;
}

/* Whether a start has waited long enough for its check. A first start, and one with a PendingTimeoutMs of its own, may
 * just be slow. Such a start ends early only if it is idle and another node can be tried. */
static gboolean
is_overdue (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  gint64 timeout_us = cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT) * G_TIME_SPAN_MILLISECOND;
  gint64 limit_us = MAX (run->order_us, run->progress_us) + timeout_us - MARGIN_US;
  gint64 idle_us = MAX (run->sickness.starting_us, run->progress_us);
  gboolean is_recovery =
    resource->failures->len > 0 || cs_last_online_has_failed (cs_resource_get_definition (resource), 0);
  /* The window says how much patience the service deserves. */
  gint64 least_us = CLAMP (resource->check.window_ms * G_TIME_SPAN_MILLISECOND / 3, LEAST_WAIT_US, PATIENCE_US);
  gint64 wait_us = MAX (is_recovery ? least_us : PATIENCE_US,
                        cs_monitoring_expected_ms (resource, TRUE) * G_TIME_SPAN_MILLISECOND * 3);

  if (run->starts.count > 0 && !has_own_timeout (resource))
    return has_come (self, resource, MIN (limit_us, idle_us + wait_us));
  wait_us = MAX (MAX (wait_us, PATIENCE_US), resource->check.window_ms * G_TIME_SPAN_MILLISECOND);
  if ((resource->check.sees_work || !has_own_timeout (resource)) && has_come (self, resource, idle_us + wait_us)
      && can_leave (self, resource))
    return TRUE;
  /* The monitor fails a first start, so that a wrong configuration is an error. */
  return run->starts.count > 0 && has_come (self, resource, limit_us);
}

static void
record (CsEngine *self, CsResource *resource, const char *severity, const char *kind, const char *message)
{
  g_autoptr (GVariant) event = g_variant_ref_sink (cs_event_new (
    self->now.wall_us, severity, kind, resource->path, cs_resource_get_name (resource), "HealthCheck", NULL, message));

  cs_run_set_decision (resource, event);
  cs_engine_record (self, event);
}

static char *
describe (const CsResource *resource)
{
  return g_strdup_printf (_("failed its health check: %s"),
                             resource->check.message != NULL ? resource->check.message : _("no reason was given"));
}

/* cs_failure_happened() continues when the resource is down. */
static void
terminate (CsEngine *self, CsResource *resource, gboolean is_leaving)
{
  CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;

  g_free (sickness->cause);
  sickness->cause = describe (resource);
  sickness->is_restarted = TRUE;
  sickness->is_leaving = is_leaving;
  sickness->is_kept = FALSE;
  if (is_leaving && resource->state == CS_RESOURCE_ONLINE_PENDING)
    cs_failed_starts_note_sick (self, resource, sickness->cause);
  record (self, resource, CS_EVENT_WARNING, "resource-failing", sickness->cause);
  cs_fence_on_failure_begin (self, resource);
  cs_local_state_terminate (self, resource, sickness->cause);
  cs_local_state_end_timing (resource);
  cs_local_state_set_failing (resource, TRUE);
}

static void
keep (CsEngine *self, CsResource *resource)
{
  CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;
  gint64 limit_us = cs_properties_get_uint (&resource->properties, CS_RESOURCE_RETRY_PERIOD) * G_TIME_SPAN_MILLISECOND;
  gint64 period_us = (gint64) cs_properties_get_uint64 (&resource->group->properties, CS_GROUP_FAILOVER_PERIOD)
                     * G_TIME_SPAN_MILLISECOND;
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autofree char *cause = describe (resource);

  /* A check that passes nowhere says nothing about the nodes that the group has left. */
  for (guint i = 0; i < nodes->len; i++)
    cs_failed_starts_forget_sick (self, resource, ((CsNode *) nodes->pdata[i])->id);
  sickness->is_kept = TRUE;
  sickness->is_restarted = FALSE;
  sickness->retry_us = self->now.steady_us + MIN (REST_US << MIN (sickness->waits, 10), limit_us);
  if (resource->group->clone == NULL && cs_ties_find_primary (self->model, resource->group) != NULL)
    sickness->retry_us = MAX (sickness->retry_us, self->now.steady_us + period_us); /* a retry is a switchover */
  sickness->waits++;
  record (self, resource, CS_EVENT_ERROR, "kept-running",
          CS_FORMAT (_("%s; it keeps running, because no restart or failover is left to try"), cause));
  cs_local_state_end_timing (resource);
  cs_monitoring_changed (self, resource);
}

/* Whether the group has failed over so often that its check must be flapping. */
static gboolean
is_restless (CsEngine *self, const CsGroup *group)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint count = 0;

  for (guint i = 0; i < group->failovers->len; i++)
    count += g_array_index (group->failovers, gint64, i) > cs_agreed_time_get (self) - REST_US;
  return count > nodes->len;
}

static gboolean
can_restart (CsEngine *self, CsResource *resource)
{
  return cs_failure_get_response (resource, cs_failure_count (resource, self->now.wall_us) + 1) == CS_RESPONSE_RESTART
         && !cs_decide_is_forbidden (self, resource);
}

/* FenceOnFailure needs a failure. RestartAction=none leaves a resource stopped if its CheckCommand fails. */
static gboolean
must_fail (CsResource *resource)
{
  return resource->state == CS_RESOURCE_ONLINE
         && (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_FENCE_ON_FAILURE)
             || (has_action (resource, "none")
                 && *cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK) == '\0'));
}

static void
act (CsEngine *self, CsResource *resource)
{
  CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;
  gboolean is_retry =
    sickness->is_kept && cs_retry_is_allowed (resource) && has_come (self, resource, sickness->retry_us);
  gboolean has_served = resource->state == CS_RESOURCE_ONLINE && !sickness->is_kept;
  gboolean restarts_first =
    has_served || (!sickness->is_kept && resource->properties.values[CS_RESOURCE_RESTART_THRESHOLD] != NULL);

  /* It has served since the group left the other nodes, so their faults were not this one. */
  if (is_retry || (has_served && !is_restless (self, resource->group)))
    cs_retry_begin_round (self, resource->group, cs_agreed_time_get (self));
  if (must_fail (resource) || (restarts_first && can_restart (self, resource)))
    terminate (self, resource, FALSE);
  else if (can_leave (self, resource))
    terminate (self, resource, TRUE);
  else if (is_retry && can_restart (self, resource))
    terminate (self, resource, FALSE);
  else if (!sickness->is_kept && sickness->fallback_starts < FALLBACK_STARTS
           && cs_resource_config_has_fallback (self, resource) && can_restart (self, resource))
    {
      sickness->fallback_starts++;
      terminate (self, resource, FALSE);
    }
  else if (is_retry || !sickness->is_kept)
    keep (self, resource);
}

/* Follows the time for which this instance has been sick while another is healthy. */
static void
compare (CsEngine *self, CsResource *resource, const Peers *peers)
{
  CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;

  if (!peers->has_healthy)
    sickness->alone_us = 0;
  if (!cs_health_is_sick (&resource->check))
    return;
  if (!peers->has_healthy)
    sickness->was_shared |= peers->has_sick;
  else if (sickness->alone_us == 0)
    sickness->alone_us = self->now.steady_us;
}

/* The other instances may notice a shared fault, or its end, up to one window later. */
static gboolean
is_proven_alone (CsEngine *self, CsResource *resource)
{
  const CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;

  return sickness->alone_us != 0 && has_come (self, resource, sickness->alone_us + get_window (resource));
}

/* Whether a fault of @resource may be the same as that of all other instances. A hang differs from an error. */
static gboolean
may_be_shared (CsEngine *self, CsResource *resource, const Peers *peers)
{
  if (peers->has_healthy)
    return !is_proven_alone (self, resource);
  return peers->has_sick && (peers->has_hung || !resource->check.has_timed_out);
}

static void
forget (CsSickness *sickness)
{
  g_free (sickness->cause);
  *sickness = (CsSickness){ .token = sickness->token, .asked_us = sickness->asked_us };
}

static void
update (CsEngine *self, CsResource *resource, const Peers *peers)
{
  CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;
  guint64 token = cs_ownership_get_token (self, resource->group);
  gint64 asked_us = cs_engine_group_run (resource->group)->asked_us;
  gboolean is_well = resource->check.state == CS_HEALTH_PASSING || !resource->check.acts;

  if (resource->state == CS_RESOURCE_OFFLINE_PENDING)
    return;
  /* Only a fault that a restart has cured counts as a crash. */
  if (sickness->is_restarted && sickness->token == token && resource->state == CS_RESOURCE_ONLINE && is_well)
    cs_failed_starts_note_crash (self, resource, _("failed its health check until it was restarted"));
  if (sickness->token != token || sickness->asked_us != asked_us || !cs_decide_wants (self, resource)
      || (resource->state == CS_RESOURCE_ONLINE && is_well))
    forget (sickness);
  sickness->token = token;
  sickness->asked_us = asked_us;
  g_clear_pointer (&sickness->cause, g_free);
  if (resource->state != CS_RESOURCE_ONLINE_PENDING || resource->check.state < CS_HEALTH_STARTING)
    sickness->starting_us = 0;
  else if (sickness->starting_us == 0)
    sickness->starting_us = self->now.steady_us;
  compare (self, resource, peers);
}

static gboolean
may_act (CsEngine *self, CsResource *resource)
{
  cs_decide_begin_pass (self);
  return self->is_settled && cs_lease_is_held (self) && resource->check.acts && cs_decide_stays (self, resource)
         && !cs_engine_resource_run (resource)->is_failing && !cs_resource_is_maintained (resource)
         && !cs_group_is_held (resource->group) && !cs_migration_is_active (resource->group)
         && !cs_ownership_is_moving (resource->group) && !cs_engine_group_run (resource->group)->is_change_asked;
}

static void
look_at (CsEngine *self, CsResource *resource, const Peers *peers)
{
  const CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;

  update (self, resource, peers);
  if (resource->state == CS_RESOURCE_ONLINE && cs_health_is_failing (&resource->check))
    {
      if (may_act (self, resource) && !may_be_shared (self, resource, peers))
        act (self, resource);
    }
  else if (sickness->starting_us != 0 && !sickness->is_kept && may_act (self, resource) && is_overdue (self, resource))
    {
      if (peers->has_sick && !peers->has_healthy)
        keep (self, resource);
      else
        act (self, resource);
    }
}

/* Looks at a group of this node, before its phase is published and its resources are reconciled. */
void
cs_sickness_look (CsEngine *self, CsGroup *group)
{
  const CsGroupRun *run = cs_engine_group_run (group);
  g_autoptr (GPtrArray) resources =
               g_ptr_array_copy (run->is_dirty_whole ? group->resources : run->touched, NULL, NULL);
  Peers peers = survey_peers (group);

  for (guint i = 0; i < resources->len; i++)
    look_at (self, resources->pdata[i], &peers);
}

/* Whether @resource has stopped serving on this node without a request, and is not back yet. */
static gboolean
is_recovering (CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  const GArray *failures = resource->failures;

  return run->is_failing || reports_outage (resource) || run->remains != CS_REMAINS_NONE || run->is_forced
         || (resource->state != CS_RESOURCE_ONLINE && run->last_online.since_us != 0 && failures->len > 0
             && g_array_index (failures, gint64, failures->len - 1) >= run->last_online.since_us);
}

/* Whether a restart of @resource has missed the check for as long as a running one may. */
static gboolean
is_slow_to_return (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);

  return run->times_online > 0 && run->sickness.starting_us != 0
         && has_come (self, resource, run->sickness.starting_us + get_window (resource));
}

/* @group belongs to another node, and may have changed. */
void
cs_sickness_note_peer (CsEngine *self, CsGroup *group)
{
  CsGroup *own = group->part == CS_PART_INSTANCE
                   ? cs_clone_get_instance (group->clone, cs_model_get_local_node_id (self->model))
                   : NULL;

  for (guint i = 0; own != NULL && cs_ownership_is_mine (self, own) && i < own->resources->len; i++)
    if (misses_check (own->resources->pdata[i]) || is_recovering (own->resources->pdata[i]))
      cs_engine_touch_resource (self, own->resources->pdata[i]);
}

/* Whether the groups that need this node's instance @group should go to another, healthy instance. */
gboolean
cs_sickness_is_shunned (CsEngine *self, CsGroup *group)
{
  if (!survey_peers (group).has_healthy || !cs_level_is_reached (self->model, CS_LEVEL_5) || cs_group_is_held (group))
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const CsSickness *sickness = &cs_engine_resource_run (resource)->sickness;

      if (!cs_decide_wants (self, resource) || cs_resource_is_maintained (resource))
        continue;
      if (is_recovering (resource) || is_slow_to_return (self, resource)
          || (sickness->was_shared ? is_proven_alone (self, resource) : sickness->alone_us != 0))
        return TRUE;
    }
  return FALSE;
}
