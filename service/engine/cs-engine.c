/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-engine-private.h"
#include "cs-event.h"
#include "cs-fencing.h"
#include "cs-reason.h"

/**
 * cs_action_free:
 * @action: (transfer full): an action
 *
 * Frees @action with what was not taken out of it.
 */
void
cs_action_free (CsAction *action)
{
  g_clear_pointer (&action->transaction, cs_transaction_free);
  g_clear_pointer (&action->order, cs_order_free);
  g_clear_pointer (&action->status, g_variant_unref);
  g_free (action);
}

/**
 * cs_engine_new:
 * @model: the cluster; the engine keeps a reference
 *
 * Returns: (transfer full): an engine that does nothing until cs_engine_start()
 */
CsEngine *
cs_engine_new (CsModel *model)
{
  CsEngine *self = g_new0 (CsEngine, 1);

  self->model = g_object_ref (model);
  self->timers = cs_timers_new ();
  self->actions = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_action_free);
  self->dirty = g_ptr_array_new_with_free_func (g_free);
  self->pending = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, cs_engine_pending_free);
  self->names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->jobs = g_ptr_array_new_with_free_func (cs_jobs_free_run);
  self->on_way = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_queue_init (&self->waiting);
  self->probes = cs_probes_new ();
  cs_standing_init (&self->standing);
  cs_self_fencing_init (&self->watch);
  cs_fencing_init (self);
  return self;
}

/**
 * cs_engine_free:
 * @self: (transfer full): an engine
 *
 * Frees @self; requests in flight are answered with an error.
 */
void
cs_engine_free (CsEngine *self)
{
  g_hash_table_unref (self->pending);
  g_queue_clear_full (&self->waiting, (GDestroyNotify) cs_request_unref);
  g_hash_table_unref (self->names);
  g_ptr_array_unref (self->actions);
  g_ptr_array_unref (self->dirty);
  g_ptr_array_unref (self->jobs);
  g_hash_table_unref (self->on_way);
  g_clear_pointer (&self->record, cs_transaction_free);
  cs_timers_free (self->timers);
  cs_fencing_clear (self);
  cs_survivor_clear (&self->survivor);
  cs_probes_free (self->probes);
  cs_standing_clear (&self->standing);
  cs_self_fencing_clear (&self->watch);
  g_object_unref (self->model);
  g_free (self);
}

/**
 * cs_engine_get_model:
 * @self: an engine
 *
 * Returns: (transfer none): what it decides about
 */
CsModel *
cs_engine_get_model (CsEngine *self)
{
  return self->model;
}

/* Wanted, down, and what stands in the way is outside: a paused node, a module that is not there. Or something of it cannot be stopped. */
static gboolean
is_blocked (CsEngine *self,
            CsGroup  *group)
{
  CsGroupState state = cs_group_derive_state (group);

  if (cs_remains_find (group) != NULL || cs_probes_is_blocked (self, group))
    return TRUE;
  if (!self->is_settled || (state != CS_GROUP_OFFLINE && state != CS_GROUP_PARTIAL))
    return FALSE;
  if (!cs_standing_is_alone (self) && !cs_standing_has_lease (self) && cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    return TRUE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state == CS_RESOURCE_OFFLINE && cs_decide_wants (self, resource) && cs_decide_is_forbidden (self, resource))
        return TRUE;
    }
  return FALSE;
}

static void
derive_group_state (CsEngine *self,
                    CsGroup  *group)
{
  CsGroupState state = is_blocked (self, group) ? CS_GROUP_BLOCKED : cs_group_derive_state (group);
  g_autofree char *reason = NULL;

  if ((state == CS_GROUP_OFFLINE || state == CS_GROUP_PARTIAL) && cs_probes_why_no_start (self, group) != NULL)
    state = CS_GROUP_PENDING;
  reason = cs_reason_of_group (self, group, state);
  if (state == group->state && g_strcmp0 (reason, group->reason) == 0)
    return;
  if (state != group->state)
    cs_engine_group_run (group)->since_us = self->now.wall_us;
  group->state = state;
  g_free (group->reason);
  group->reason = g_steal_pointer (&reason);
  cs_model_touch (self->model, CS_OBJECT_GROUP, group->id);
  cs_gathering_note (self, group);
  cs_gossip_note_group (self, group);
}

static void
hold_cold (CsEngine *self,
           CsGroup  *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  guint delay_ms = cs_properties_get_uint (&group->properties, CS_GROUP_START_DELAY);

  for (guint i = 0; i < group->resources->len; i++)
    if (((CsResource *) group->resources->pdata[i])->state != CS_RESOURCE_OFFLINE)
      return; /* it runs already: only the service was started anew */
  run->is_cold_held = g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_COLD_START), "never") ||
                      cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) == 0;
  if (!run->is_cold_held && delay_ms > 0)
    {
      run->is_cold_held = TRUE;
      cs_timers_set (self->timers, CS_TIMER_START, group->id, self->now.steady_us + (gint64) delay_ms * 1000);
    }
}

/**
 * cs_engine_start:
 * @self: an engine whose model is loaded
 * @now: the time
 *
 * Begins to decide. Nothing is started before a report %CS_REPORT_SETTLED came: a resource may be running already.
 */
void
cs_engine_start (CsEngine      *self,
                 const CsClock *now)
{
  static const CsObjectKind kinds[] = { CS_OBJECT_NODE, CS_OBJECT_GROUP, CS_OBJECT_RESOURCE };

  self->now = *now;
  self->is_started = TRUE;
  cs_probes_start (self);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr(GPtrArray) objects = cs_model_list (self->model, kinds[i]);

      for (guint j = 0; j < objects->len; j++)
        cs_deadlines_arm (self, kinds[i], *(char **) objects->pdata[j]);
      for (guint j = 0; j < objects->len && kinds[i] == CS_OBJECT_GROUP; j++)
        cs_ownership_arm_cold (self, objects->pdata[j]);
      for (guint j = 0; j < objects->len && kinds[i] == CS_OBJECT_RESOURCE; j++)
        cs_monitoring_load_durations (self, objects->pdata[j]);
    }
  cs_engine_mark_all (self);
}

/**
 * cs_engine_handles:
 * @self: an engine
 * @request: a call
 *
 * Returns: whether the method is the engine's business
 */
gboolean
cs_engine_handles (CsEngine  *self,
                   CsRequest *request)
{
  return cs_calls_knows (request);
}

/**
 * cs_engine_request:
 * @self: an engine
 * @request: a call that cs_engine_handles(); the engine takes a reference and answers it, now or later
 * @now: the time
 *
 * Somebody asks for something.
 */
void
cs_engine_request (CsEngine      *self,
                   CsRequest     *request,
                   const CsClock *now)
{
  self->now = *now;
  cs_calls_dispatch (self, request);
}

/**
 * cs_engine_report:
 * @self: an engine
 * @report: what a resource monitor says
 * @now: the time
 *
 * A resource changed.
 */
void
cs_engine_report (CsEngine      *self,
                  CsReport      *report,
                  const CsClock *now)
{
  self->now = *now;
  if (report->kind == CS_REPORT_SETTLED)
    {
      g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

      for (guint i = 0; i < groups->len && !self->is_settled && cs_standing_is_alone (self); i++)
        hold_cold (self, groups->pdata[i]);
      self->is_settled = self->watch.has_stopped = TRUE;
      cs_engine_mark_all (self);
      return;
    }
  if (report->kind == CS_REPORT_PROBED)
    cs_probes_report (self, report);
  else
    cs_monitoring_report (self, report);
}

static void
try_again (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    if (cs_standing_is_alone (self))
      cs_engine_group_run (groups->pdata[i])->is_change_asked = FALSE;
  cs_standing_look_again (self);
  cs_engine_mark_all (self);
}

static void
timer_went_off (CsEngine    *self,
                CsTimerKind  kind,
                const char  *id)
{
  CsResource *resource = cs_model_get_resource (self->model, id);
  CsGroup *group = cs_model_get_group (self->model, id);

  switch (kind)
    {
    case CS_TIMER_RESTART:
      if (resource != NULL)
        cs_engine_resource_run (resource)->restart_us = 0;
      break;
    case CS_TIMER_RETRY:
      if (resource != NULL)
        cs_retry_now (self, resource);
      break;
    case CS_TIMER_TERMINATE:
      cs_remains_try_again (self, resource);
      return;
    case CS_TIMER_START:
      if (group != NULL)
        cs_engine_group_run (group)->is_cold_held = FALSE;
      if (group != NULL)
        cs_ownership_arm_cold (self, group);
      break;
    case CS_TIMER_PROBE:
      break;
    case CS_TIMER_JOB:
      cs_jobs_expired (self, id);
      return;
    case CS_TIMER_JOB_FORGET:
      cs_model_remove_job (self->model, id);
      return;
    case CS_TIMER_TRY_AGAIN:
      try_again (self);
      return;
    case CS_TIMER_COORDINATE:
      self->standing.look_us = G_MAXINT64; /* also where nobody coordinates: a time that is past would be asked for again and again */
      self->standing.is_due = TRUE;
      return;
    case CS_TIMER_FENCING:
    case CS_TIMER_JOB_LOOK:
    case CS_TIMER_GATHERED:
    case CS_TIMER_LISTENING:
      return; /* it is looked at after every event */
    case CS_TIMER_FAILBACK:
      self->standing.is_failback_due = TRUE;
      return;
    case CS_TIMER_LEASE:
      if (!cs_standing_has_lease (self))
        cs_standing_lease_ended (self);
      return;
    default:
      cs_deadlines_reached (self, kind, id);
      return;
    }
  cs_engine_mark_group (self, resource != NULL ? resource->group : group);
}

/**
 * cs_engine_tick:
 * @self: an engine
 * @now: the time
 *
 * The time that cs_engine_get_wake() named has come.
 */
void
cs_engine_tick (CsEngine      *self,
                const CsClock *now)
{
  g_autofree char *id = NULL;
  CsTimerKind kind;

  self->now = *now;
  while (cs_timers_pop (self->timers, now->steady_us, &kind, &id))
    {
      timer_went_off (self, kind, id);
      g_clear_pointer (&id, g_free);
    }
}

/**
 * cs_engine_look:
 * @self: an engine
 * @now: the time
 *
 * Something that decisions depend on changed outside: a module came or went, a node. Everything is looked at again.
 */
void
cs_engine_look (CsEngine      *self,
                const CsClock *now)
{
  self->now = *now;
  cs_probes_note_types (self);
  cs_engine_mark_all (self);
}

/**
 * cs_engine_get_config:
 * @self: an engine
 * @resource_id: of a resource
 *
 * Returns: (transfer floating) (nullable): its configuration as its resource monitor wants it, see #CsOrder
 */
GVariant *
cs_engine_get_config (CsEngine   *self,
                      const char *resource_id)
{
  CsResource *resource = cs_model_get_resource (self->model, resource_id);

  return resource != NULL ? cs_monitoring_config (self, resource, FALSE) : NULL;
}

/**
 * cs_engine_get_wake:
 * @self: an engine
 *
 * Returns: when cs_engine_tick() is wanted, microseconds of the steady clock; %G_MAXINT64: no need
 */
gint64
cs_engine_get_wake (CsEngine *self)
{
  return cs_timers_get_next (self->timers);
}

/**
 * cs_engine_take_actions:
 * @self: an engine
 * @now: the time
 *
 * Decides what follows from all that was told since the last time.
 *
 * Returns: (transfer full) (element-type CsAction): what to do, in this order
 */
GPtrArray *
cs_engine_take_actions (CsEngine      *self,
                        const CsClock *now)
{
  GPtrArray *actions;

  self->now = *now;
  cs_listening_look (self);
  cs_probes_look (self);
  while (self->dirty->len > 0)
    {
      g_autofree char *id = g_ptr_array_steal_index (self->dirty, 0);
      CsGroup *group = cs_model_get_group (self->model, id);

      if (group == NULL)
        continue;
      cs_engine_group_run (group)->is_dirty = FALSE;
      cs_ownership_look (self, group);
      if (!cs_ownership_is_mine (self, group))
        {
          cs_gossip_show_group (self, group);
          cs_probes_look_at_group (self, group);
          continue;
        }
      cs_probes_look_at_group (self, group);
      cs_moves_check_target (self, group);
      cs_retry_look (self, group);
      cs_decide_group (self, group);
      derive_group_state (self, group);
      cs_moves_look (self, group);
    }
  cs_drain_look (self);
  cs_failback_look (self);
  cs_survivor_look (self);
  cs_fencing_look (self);
  cs_coordinator_look (self);
  cs_self_fencing_look (self);
  cs_jobs_look (self);
  cs_engine_flush_record (self);
  cs_probes_flush (self);
  cs_gossip_flush (self);
  cs_leaving_look (self);
  cs_last_resort_look (self);
  if (self->watch.runs && (self->watch.has_stopped || self->standing.is_lease_over || self->is_shutting_down)) /* nobody waits for what is down */
    self->watch.runs = !self->is_settled || !cs_leaving_is_all_down (self);
  self->watch.has_stopped = FALSE;
  actions = self->actions;
  self->actions = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_action_free);
  return actions;
}
