/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-failure.h"
#include "cs-fence-on-failure.h"
#include "cs-last-online.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration-steps.h"
#include "cs-monitoring.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-record.h"
#include "cs-recovery-state.h"
#include "cs-remains.h"
#include "cs-run.h"
#include "cs-secret.h"

/* Between the engine and the resource monitors: configuration out, reports in, and how long things took. */

/* The configuration of a resource changed: its monitor is told when it runs. */
void
cs_monitoring_changed (CsEngine   *self,
                       CsResource *resource)
{
  if (resource->group != NULL && !cs_ownership_is_mine (self, resource->group))
    return;
  if (resource->state == CS_RESOURCE_ONLINE || resource->state == CS_RESOURCE_ONLINE_PENDING || cs_engine_resource_run (resource)->remains)
    cs_engine_give_order (self, resource, CS_ORDER_UPDATE);
}

static GVariant *
pack_durations (const CsDurations *durations)
{
  return g_variant_new_fixed_array (G_VARIANT_TYPE_UINT32, durations->ms, durations->count, sizeof (guint));
}

static void
unpack_durations (CsDurations *durations,
                  GVariant    *value)
{
  gsize count;
  gconstpointer data = g_variant_get_fixed_array (value, &count, sizeof (guint));

  durations->count = MIN (count, CS_DURATIONS_KEPT);
  if (durations->count > 0)
    memcpy (durations->ms, data, durations->count * sizeof (guint));
}

void
cs_monitoring_load_durations (CsEngine   *self,
                              CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  g_autofree char *key = g_strconcat ("/durations/", cs_resource_get_definition (resource)->id, NULL);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
  g_autoptr(GVariant) online = NULL, offline = NULL;

  if (value == NULL || resource->is_role || !g_variant_is_of_type (value, G_VARIANT_TYPE ("(auau)")))
    return;
  g_variant_get (value, "(@au@au)", &online, &offline);
  unpack_durations (&run->starts, online);
  unpack_durations (&run->stops, offline);
}

static void
note_duration (CsEngine   *self,
               CsResource *resource,
               gboolean    online)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsDurations *durations = online ? &run->starts : &run->stops;
  guint expected_ms = cs_monitoring_expected_ms (resource, online);
  g_autofree char *key = g_strconcat ("/durations/", cs_resource_get_definition (resource)->id, NULL);
  guint ms;

  if (run->order_us == 0)
    return;
  ms = (guint) CLAMP ((self->now.steady_us - run->order_us) / 1000, 0, G_MAXUINT32);
  cs_local_state_end_timing (resource);
  if (durations->count >= CS_DURATIONS_KEPT)
    memmove (durations->ms, durations->ms + 1, --durations->count * sizeof (guint));
  durations->ms[durations->count++] = ms;
  if (durations->count > 1 && ms / 2 <= expected_ms && expected_ms / 2 <= ms)
    return; /* nothing new is learnt: not worth a write */
  cs_transaction_set (cs_engine_get_record (self), key, g_variant_new ("(@au@au)", pack_durations (&run->starts), pack_durations (&run->stops)));
}

/* Median of the last durations; 0: never seen. */
guint
cs_monitoring_expected_ms (CsResource *resource,
                           gboolean    online)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  const CsDurations *durations = online ? &run->starts : &run->stops;
  guint sorted[CS_DURATIONS_KEPT];

  for (guint i = 0; i < durations->count; i++)
    {
      guint value = durations->ms[i], at = i;

      for (; at > 0 && sorted[at - 1] > value; at--)
        sorted[at] = sorted[at - 1];
      sorted[at] = value;
    }
  return durations->count > 0 ? sorted[durations->count / 2] : 0;
}

/*
 * What a monitor starts ends with it; a mount, an address or a service of systemd does not. Before the group leaves or is to be offline, a new monitor
 * ends that: two nodes would have it otherwise.
 */
void
cs_monitoring_end_left (CsEngine   *self,
                        CsResource *resource)
{
  cs_local_state_terminate (self, resource, _("cleaning up after its resource monitor exited"));
}

static void
came_online (CsEngine   *self,
             CsResource *resource,
             CsReport   *report)
{
  note_duration (self, resource, TRUE);
  cs_last_online_count_start (resource);
  cs_failed_starts_note_success (self, resource);
  cs_engine_set_state (self, resource, CS_RESOURCE_ONLINE, report->message);
  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_INFO, "resource-online", resource->path, cs_resource_get_name (resource), NULL, NULL,
                                        _("is online")));
}

static void
went_offline (CsEngine   *self,
              CsResource *resource,
              CsReport   *report)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  note_duration (self, resource, FALSE);
  if (cs_recovery_is_stopping (resource))
    {
      cs_failure_happened (self, resource, CS_VERDICT_NONE, TRUE, run->recovery.cause);
      return;
    }
  if (run->asks & CS_ASK_FAILURE)
    {
      cs_run_set_asked (resource, CS_ASK_FAILURE, FALSE);
      cs_failure_happened (self, resource, CS_VERDICT_NONE, TRUE, _("simulated failure"));
      return;
    }
  cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE, report->message);
  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_INFO, "resource-offline", resource->path, cs_resource_get_name (resource), NULL, NULL,
                                        _("is offline")));
}

static void
state_failed (CsEngine   *self,
              CsResource *resource,
              CsReport   *report)
{
  if (resource->state != CS_RESOURCE_OFFLINE_PENDING || cs_engine_resource_run (resource)->remains || cs_engine_resource_run (resource)->is_failing)
    {
      cs_failure_happened (self, resource, report->verdict, TRUE, report->message);
      return;
    }
  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "offline-failed", resource->path, cs_resource_get_name (resource), NULL, NULL,
                                        report->message != NULL ? report->message : _("did not stop cleanly")));
  cs_local_state_terminate (self, resource, _("did not stop cleanly and is being terminated"));
}

static void
handle_state (CsEngine   *self,
              CsResource *resource,
              CsReport   *report)
{
  if (report->run != cs_engine_resource_run (resource)->run)
    return; /* the outcome of an order that another one has overtaken */
  if (report->state == CS_RESOURCE_ONLINE || report->state == CS_RESOURCE_OFFLINE)
    cs_local_state_set_left (resource, FALSE); /* a monitor has seen to it; a start may fail before the module is called */
  if (cs_resource_state_is_down (report->state))
    cs_fence_on_failure_begin (self, resource);
  switch (report->state)
    {
    case CS_RESOURCE_ONLINE:
      if (resource->state == CS_RESOURCE_ONLINE_PENDING)
        came_online (self, resource, report);
      break;
    case CS_RESOURCE_OFFLINE:
      if (resource->state == CS_RESOURCE_OFFLINE_PENDING)
        went_offline (self, resource, report);
      else if (resource->state == CS_RESOURCE_ONLINE_PENDING || resource->state == CS_RESOURCE_ONLINE)
        cs_failure_happened (self, resource, report->verdict, TRUE, report->message != NULL ? report->message : _("stopped unexpectedly"));
      break;
    case CS_RESOURCE_FAILED:
      if (resource->state != CS_RESOURCE_OFFLINE && resource->state != CS_RESOURCE_FAILED)
        state_failed (self, resource, report);
      break;
    default:
      /* It has failed and takes a while to stop. It is not shown as online meanwhile. */
      if (report->state == CS_RESOURCE_OFFLINE_PENDING && cs_engine_resource_run (resource)->is_failing)
        {
          if (resource->state == CS_RESOURCE_ONLINE)
            cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "resource-failing", resource->path, cs_resource_get_name (resource),
                                                  NULL, NULL, _("has failed and is being stopped")));
          cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE_PENDING, report->message);
          cs_local_state_set_failing (resource, TRUE);
          break;
        }
      cs_engine_set_state (self, resource, resource->state, report->message);
    }
}

/* It was online and is no longer; nothing may take its place before its monitor says that nothing is left. */
static void
handle_failed (CsEngine   *self,
               CsResource *resource,
               CsReport   *report)
{
  gboolean is_maintained = cs_resource_is_maintained (resource);

  if (resource->state != CS_RESOURCE_ONLINE)
    return;
  if (is_maintained)
    {
      cs_engine_set_state (self, resource, CS_RESOURCE_ONLINE, report->message);
      cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "maintenance-failure", resource->path, cs_resource_get_name (resource), NULL, NULL,
                                            report->message != NULL ? report->message : _("failure ignored during maintenance")));
      return;
    }
  cs_fence_on_failure_begin (self, resource);
  cs_local_state_set_failing (resource, TRUE);
  cs_engine_set_state (self, resource, resource->state, report->message);
}

static void
separate_culprit (CsEngine   *self,
                  CsResource *resource)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_RESOURCE, cs_resource_get_definition (resource)->id, "SeparateMonitor");
  g_autofree char *name_key = cs_engine_key (CS_OBJECT_RESOURCE, cs_resource_get_definition (resource)->id, "Name");
  CsTransaction *change;

  if (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_SEPARATE_MONITOR))
    return;
  change = cs_engine_new_change (self, NULL);
  change->summary = g_strdup_printf (_("“%s” crashed a shared resource monitor and now gets a separate one"), cs_resource_get_name (resource));
  cs_transaction_add_condition (change, CS_CONDITION_EXISTS, name_key, NULL, 0);
  cs_transaction_set (change, key, g_variant_new_boolean (TRUE));
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "separate-monitor", resource->path, cs_resource_get_name (resource),
                                                  "SeparateMonitor", NULL, change->summary));
  cs_engine_commit (self, change, NULL);
}

static void
handle_lost (CsEngine   *self,
             CsResource *resource,
             CsReport   *report)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean counts;

  resource->monitor_process = 0;
  if (report->culprit)
    separate_culprit (self, resource);
  if (resource->state == CS_RESOURCE_OFFLINE_PENDING && run->is_left)
    {
      cs_remains_lost (self, resource, report->message);
      return;
    }
  switch (resource->state)
    {
    case CS_RESOURCE_OFFLINE:
    case CS_RESOURCE_FAILED:
      return;
    case CS_RESOURCE_OFFLINE_PENDING:
      cs_local_state_set_left (resource, TRUE);
      cs_monitoring_end_left (self, resource);
      return;
    default:
      cs_local_state_set_left (resource, TRUE);
      /* what was online is innocent and starts again at once; a start that came to nothing counts, or it would be tried without end */
      counts = report->culprit || resource->state == CS_RESOURCE_ONLINE_PENDING;
      cs_failure_happened (self, resource, CS_VERDICT_NONE, counts, report->message != NULL ? report->message : _("its resource monitor exited"));
    }
}

static void
handle_attached (CsEngine   *self,
                 CsResource *resource,
                 CsReport   *report)
{
  cs_local_state_attach (self, resource, report);
  cs_monitoring_changed (self, resource); /* other nodes may have changed it while this service was away */
}

/* Of a resource that the database does not know: it was deleted while the service was away, or the database was lost. */
static void
handle_stranger (CsEngine *self,
                 CsReport *report)
{
  CsOrderKind kind = report->state == CS_RESOURCE_OFFLINE || report->state == CS_RESOURCE_FAILED ? CS_ORDER_CLOSE : CS_ORDER_TERMINATE;

  if (report->kind == CS_REPORT_LEFT)
    cs_activity_note_unknown_leftover (self, report->resource_id);
  if (report->resource_id == NULL || (report->kind != CS_REPORT_ATTACHED && report->kind != CS_REPORT_STATE))
    return;
  if (kind == CS_ORDER_TERMINATE && report->kind == CS_REPORT_ATTACHED)
    cs_activity_note_stranger (self, report->resource_id, TRUE);
  cs_action_add_order (self, kind, report->resource_id, report->run + 1, NULL);
}

/* Of a resource of a group that another node owns: nothing of it may be left here, except during its migration. */
static void
handle_foreign (CsEngine   *self,
                CsResource *resource,
                CsReport   *report)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_stopping = run->here == CS_RESOURCE_OFFLINE_PENDING;

  if (report->kind == CS_REPORT_LOST && is_stopping && run->is_left)
    cs_remains_lost (self, resource, report->message);
  else if (report->kind == CS_REPORT_LOST)
    {
      cs_local_state_set_left (resource, cs_activity_of_resource (resource) != CS_ACTIVITY_NONE);
      cs_engine_set_state (self, resource, run->is_left ? CS_RESOURCE_FAILED : CS_RESOURCE_OFFLINE, NULL);
      is_stopping = FALSE;
    }
  else if (report->kind == CS_REPORT_ATTACHED || (report->kind == CS_REPORT_STATE && report->run == run->run))
    {
      is_stopping &= report->kind == CS_REPORT_STATE;
      if (report->kind == CS_REPORT_ATTACHED)
        cs_local_state_attach (self, resource, report);
      else
        cs_engine_set_state (self, resource, report->state, NULL);
      if (cs_resource_state_is_down (report->state))
        {
          cs_local_state_set_left (resource, FALSE);
          cs_remains_forget (self, resource);
        }
    }
  if (cs_migration_steps_keep_copy (self, resource))
    return;
  if (cs_activity_of_resource (resource) == CS_ACTIVITY_NONE || (is_stopping && run->here == CS_RESOURCE_OFFLINE_PENDING))
    return;
  cs_local_state_terminate (self, resource, NULL);
}

void
cs_monitoring_report (CsEngine *self,
                      CsReport *report)
{
  CsResource *resource = report->resource_id != NULL ? cs_model_get_resource (self->model, report->resource_id) : NULL;

  if (report->resource_id != NULL && report->kind == CS_REPORT_STATE && cs_resource_state_is_down (report->state))
    cs_activity_note_stranger (self, report->resource_id, FALSE);
  if (resource == NULL || cs_resource_is_cloned (resource))
    {
      handle_stranger (self, report);
      return;
    }
  if (report->kind == CS_REPORT_LEFT)
    cs_local_state_set_left (resource, TRUE);
  /* Whatever its number: a later order waits behind it. */
  if (report->verdict == CS_VERDICT_REMAINS && !cs_resource_state_is_down (cs_engine_resource_run (resource)->here))
    cs_remains_found (self, resource, report->message);
  if (resource->group != NULL && !cs_ownership_is_mine (self, resource->group))
    {
      handle_foreign (self, resource, report);
      return;
    }
  if (report->process != 0 && report->process != resource->monitor_process)
    {
      resource->monitor_process = report->process;
      cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
    }
  switch (report->kind)
    {
    case CS_REPORT_STATE:
      handle_state (self, resource, report);
      break;
    case CS_REPORT_CHECKPOINT:
      if (report->run != cs_engine_resource_run (resource)->run)
        break;
      cs_engine_resource_run (resource)->progress_us = self->now.steady_us;
      cs_engine_set_state (self, resource, resource->state, report->message);
      break;
    case CS_REPORT_FAILED:
      handle_failed (self, resource, report);
      break;
    case CS_REPORT_LOST:
      handle_lost (self, resource, report);
      break;
    case CS_REPORT_ATTACHED:
      handle_attached (self, resource, report);
      break;
    default:
      break;
    }
  cs_engine_mark_resource (self, resource);
}
