/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-engine-state.h"
#include "cs-freeze-state.h"
#include "cs-gossip.h"
#include "cs-health-check.h"
#include "cs-instances.h"
#include "cs-last-online.h"
#include "cs-local-state.h"
#include "cs-ownership.h"
#include "cs-probe-state.h"
#include "cs-recovery-state.h"
#include "cs-resource-config.h"
#include "cs-run.h"
#include "cs-timers.h"

/* Changes to a resource's state on this node, and orders to its monitor. */

static void
give_order (CsEngine *self, CsResource *resource, CsOrderKind kind)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  /* A new monitor that cleans up after a dead one does not know the resource yet. */
  gboolean needs_config =
    kind == CS_ORDER_ONLINE || kind == CS_ORDER_UPDATE
    || (kind == CS_ORDER_TERMINATE && (run->is_left || run->remains == CS_REMAINS_CONFIRMED))
    || (kind == CS_ORDER_OFFLINE && (cs_probes_has_copy (self, resource) || cs_resource_is_instance (resource)));
  CsOrder *order;

  if (kind != CS_ORDER_UPDATE)
    {
      run->run++;
      run->order_us = self->now.steady_us;
      run->is_forced = kind == CS_ORDER_TERMINATE || (kind == CS_ORDER_ONLINE && run->is_forced);
    }
  if (kind == CS_ORDER_ONLINE)
    cs_activity_note_start (self);
  if (resource->is_role) /* it has no monitor, see cs-roles.c */
    {
      cs_engine_touch_resource (self, cs_instances_get_local (self, resource));
      return;
    }
  order = cs_action_add_order (self, kind, resource->id, run->run,
                               needs_config ? cs_resource_config_new (self, resource, kind == CS_ORDER_ONLINE) : NULL);
  order->is_recovery = cs_recovery_is_stopping (resource);
  cs_probes_note_order (self, resource, kind);
}

/* A frozen server is not stopped cleanly, because it would have to run for that. */
void
cs_engine_give_order (CsEngine *self, CsResource *resource, CsOrderKind kind)
{
  if (kind == CS_ORDER_OFFLINE && cs_freeze_is_frozen (self, resource))
    kind = CS_ORDER_TERMINATE;
  give_order (self, resource, kind);
}

static void
enter (CsResource *resource, CsResourceState state)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (state != run->here && !cs_resource_state_may_become (run->here, state))
    g_log (G_LOG_DOMAIN, CLUSTER_TEST_BUILD ? G_LOG_LEVEL_ERROR : G_LOG_LEVEL_WARNING,
           "Resource “%s” made an illegal transition from %s to %s. Please report this bug",
           cs_resource_get_name (resource), cs_resource_state_to_string (run->here),
           cs_resource_state_to_string (state));
  /* A check that has failed the resource remains as the reason, until it starts again. */
  if (state == CS_RESOURCE_ONLINE_PENDING
        ? run->here != state && run->here != CS_RESOURCE_UNKNOWN
        : state != CS_RESOURCE_ONLINE && (state == CS_RESOURCE_OFFLINE || run->check.state != CS_HEALTH_FAILED))
    cs_health_result_set (&run->check, NULL);
  run->here = state;
  run->is_forced &= state != CS_RESOURCE_ONLINE;
  run->has_run |= state == CS_RESOURCE_ONLINE;
  if (state != CS_RESOURCE_ONLINE && state != CS_RESOURCE_ONLINE_PENDING)
    g_clear_pointer (&run->health, g_variant_unref);
}

/* A group that has stopped may be given away by a change whose outcome this node never learns. */
void
cs_local_state_note_change_asked (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResourceRun *run = cs_engine_resource_run (group->resources->pdata[i]);

      run->has_run = run->here == CS_RESOURCE_ONLINE;
    }
}

/* Lets other nodes and clients see whether the resource has remains. Only for a resource that this node decides for. */
static void
show_remains (CsEngine *self, CsResource *resource)
{
  gboolean cannot_stop = cs_engine_resource_run (resource)->remains != CS_REMAINS_NONE;

  if (resource->cannot_stop == cannot_stop)
    return;
  resource->cannot_stop = cannot_stop;
  cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
  cs_gossip_note_resource (self, resource);
}

/* Sets the state on this node. If this node decides for the resource, that is also the state that users see. */
void
cs_engine_set_state (CsEngine *self, CsResource *resource, CsResourceState state, const char *detail)
{
  /* A queued start is reported with the same state, which needs no signal. */
  gboolean is_seen = resource->state != state || g_strcmp0 (resource->detail, detail) != 0;

  enter (resource, state);
  if (!cs_local_state_is_shown (self, resource))
    return;
  if (resource->state != state)
    {
      cs_engine_resource_run (resource)->is_failing = FALSE;
      if (state != CS_RESOURCE_OFFLINE_PENDING)
        cs_remains_forget (self, resource);
      if (state != CS_RESOURCE_OFFLINE && state != CS_RESOURCE_FAILED)
        cs_engine_set_reason (self, resource, NULL); /* it said why the resource was down */
      if ((state == CS_RESOURCE_ONLINE || state == CS_RESOURCE_ONLINE_PENDING)
          && cs_recovery_is_at (resource, CS_RECOVERY_WAITING))
        cs_recovery_end (self, resource);
      cs_retry_note_leaving_state (self, resource);
      resource->state = state;
      resource->state_since_us = self->now.wall_us;
      cs_last_online_note_state (self, resource);
    }
  show_remains (self, resource);
  if (cs_resource_state_is_down (state))
    cs_activity_note_stop (self);
  is_seen |= cs_resource_set_health (resource, cs_engine_resource_run (resource)->health);
  is_seen |= cs_health_result_set (&resource->check, cs_engine_resource_run (resource)->check.wire);
  if (is_seen)
    {
      g_free (resource->detail);
      resource->detail = g_strdup (detail);
      cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
    }
  cs_gossip_note_resource (self, resource);
  cs_engine_mark_resource (self, resource);
}

/* @why is nullable. */
void
cs_engine_set_reason (CsEngine *self, CsResource *resource, const CsWhy *why)
{
  if (!cs_why_store (&resource->why, &resource->reason, why))
    return;
  cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
  cs_gossip_note_resource (self, resource);
}

/* Takes a %CS_REPORT_HEALTH, without reconciling the group. */
void
cs_local_state_take_health (CsEngine *self, const CsReport *report)
{
  CsResource *resource = cs_model_get_resource (self->model, report->resource_id);
  CsResourceRun *run = resource != NULL ? cs_engine_resource_run (resource) : NULL;

  if (run == NULL || (run->here != CS_RESOURCE_ONLINE && run->here != CS_RESOURCE_ONLINE_PENDING))
    return;
  g_clear_pointer (&run->health, g_variant_unref);
  run->health = report->health != NULL ? g_variant_ref (report->health) : NULL;
  if (!cs_local_state_is_shown (self, resource) || !cs_resource_set_health (resource, run->health))
    return;
  cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
  cs_gossip_note_resource (self, resource);
}

/* Takes a %CS_REPORT_CHECK. */
void
cs_local_state_take_check (CsEngine *self, const CsReport *report)
{
  CsResource *resource = cs_model_get_resource (self->model, report->resource_id);
  CsResourceRun *run = resource != NULL ? cs_engine_resource_run (resource) : NULL;

  if (run == NULL || (run->here != CS_RESOURCE_ONLINE && run->here != CS_RESOURCE_ONLINE_PENDING)
      || !cs_health_result_set (&run->check, report->health))
    return;
  cs_health_check_note_passed (self, resource, run->check.passed);
  if (!cs_local_state_is_shown (self, resource))
    return;
  cs_health_result_set (&resource->check, run->check.wire);
  cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
  cs_gossip_note_resource (self, resource);
  cs_engine_mark_resource (self, resource);
}

/* If not, the resource is shown as its owner reports it. */
gboolean
cs_local_state_is_shown (CsEngine *self, CsResource *resource)
{
  return resource->group == NULL || cs_ownership_is_mine (self, resource->group);
}

void
cs_local_state_terminate (CsEngine *self, CsResource *resource, const char *why)
{
  cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE_PENDING, why);
  cs_engine_give_order (self, resource, CS_ORDER_TERMINATE);
}

/* A monitor has reattached. It was not observed meanwhile, so it may be in any state. */
void
cs_local_state_attach (CsEngine *self, CsResource *resource, const CsReport *report)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->run = MAX (run->run, report->run);
  /* A monitor terminates its resources by itself when the lease ends. */
  run->is_forced |= report->state == CS_RESOURCE_OFFLINE_PENDING;
  enter (resource, CS_RESOURCE_UNKNOWN);
  cs_engine_set_state (self, resource, report->state, report->message);
}

/* The next change of the state that users see resets this. */
void
cs_local_state_set_failing (CsResource *resource, gboolean is_failing)
{
  cs_engine_resource_run (resource)->is_failing = is_failing;
}

void
cs_local_state_set_left (CsResource *resource, gboolean is_left)
{
  cs_engine_resource_run (resource)->is_left = is_left;
}

/* The duration of the last order has been recorded, or is not to be. */
void
cs_local_state_end_timing (CsResource *resource)
{
  cs_engine_resource_run (resource)->order_us = 0;
}

/* Only cs_remains_forget() returns to CS_REMAINS_NONE. */
void
cs_remains_advance (CsEngine *self, CsResource *resource, CsRemains remains)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  g_warn_if_fail (run->here == CS_RESOURCE_OFFLINE_PENDING && remains >= run->remains);
  run->remains = remains;
  if (cs_local_state_is_shown (self, resource))
    show_remains (self, resource);
}

/* The resource has stopped on this node. */
void
cs_remains_forget (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (!run->remains)
    return;
  run->remains = CS_REMAINS_NONE;
  cs_timers_clear (self->timers, CS_TIMER_TERMINATE, resource->id);
  if (!cs_local_state_is_shown (self, resource))
    return;
  show_remains (self, resource);
  cs_engine_set_reason (self, resource, NULL);
}

/* Whether the resource cannot be stopped. Valid on any node. */
gboolean
cs_remains_are_told (CsResource *resource)
{
  return resource->cannot_stop;
}

/* Returns a resource of this node's group that cannot be stopped, or NULL. */
CsResource *
cs_remains_find (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_remains_are_told (group->resources->pdata[i])
        && cs_engine_resource_run (group->resources->pdata[i])->remains)
      return group->resources->pdata[i];
  return NULL;
}

gboolean
cs_local_state_is_up (CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);

  return run->here == CS_RESOURCE_ONLINE && !run->is_failing;
}
