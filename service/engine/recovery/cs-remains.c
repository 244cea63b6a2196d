/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-local-state.h"
#include "cs-monitoring.h"
#include "cs-phrase.h"
#include "cs-record.h"
#include "cs-remains.h"
#include "cs-run.h"
#include "cs-stop-failure.h"
#include "cs-timers.h"

/*
 * A resource that was terminated and is not known to be gone. It stays offline-pending, and so counts as running wherever that is asked: its group is
 * not handed over, the watchdog is armed, the node does not leave in order. Source: docs/decisions/0024.
 */

/* Between two monitors that die of ending it */
#define AGAIN_US (10 * G_USEC_PER_SEC)

/* Returns: (nullable): what OnStopFailure does about it */
static const char *
describe_fencing (CsEngine   *self,
                  CsResource *resource)
{
  switch (cs_stop_failure_choose (self, resource))
    {
    case CS_STOP_FAILURE_BLOCK:
      return NULL;
    case CS_STOP_FAILURE_CANNOT_FENCE:
      return _("OnStopFailure=fence needs a second node and a fence device or watchdog");
    case CS_STOP_FAILURE_USELESS:
      return _("the node is not fenced, because the group would not start on another node");
    case CS_STOP_FAILURE_DEFER:
      return _("fencing waits until its dependents have stopped (OnStopFailure=fence)");
    default:
      return _("fencing of the node is requested (OnStopFailure=fence)");
    }
}

static CsWhy *
describe (CsEngine   *self,
          CsResource *resource,
          const char *what)
{
  const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_model_get_local_node_id (self->model));
  const char *fencing = describe_fencing (self, resource);
  g_autofree char *cause = g_strdup_printf (_("cannot be stopped on node “%s”: %s"), node, what != NULL ? what : _("did not stop cleanly"));
  g_autofree char *hint = g_strdup_printf (_("if you are sure that it has stopped, run: cluster resource confirm-offline %s"),
                                           CS_WORD (cs_resource_get_name (resource)));
  g_autofree char *with_fencing = g_strjoin ("; ", cause, fencing, NULL);

  return cs_why_new (with_fencing, hint);
}

/* Of a resource of this node that is stopping: the policy or the means of fencing may have changed. */
void
cs_remains_look (CsEngine   *self,
                 CsResource *resource)
{
  g_autoptr(CsWhy) reason = NULL;

  if (!cs_engine_resource_run (resource)->remains)
    return;
  reason = describe (self, resource, resource->detail);
  cs_engine_set_reason (self, resource, reason);
  cs_stop_failure_look (self, resource);
}

void
cs_remains_found (CsEngine   *self,
                  CsResource *resource,
                  const char *what)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  g_autoptr(CsWhy) reason = NULL;

  if (!run->remains)
    cs_stop_failure_begin (resource);
  reason = describe (self, resource, what);
  cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE_PENDING, what);
  if (cs_local_state_is_shown (self, resource))
    cs_engine_set_reason (self, resource, reason);
  if (run->remains)
    {
      cs_stop_failure_reported (self, resource);
      return;
    }
  cs_remains_advance (self, resource, CS_REMAINS_FOUND);
  cs_local_state_end_timing (resource); /* how long this takes says nothing of the next stop */
  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_CRITICAL, "resource-remains", resource->path, cs_resource_get_name (resource), NULL, NULL, reason->text));
  cs_stop_failure_reported (self, resource);
  cs_monitoring_changed (self, resource); /* what was set while it was stopping may help */
  cs_engine_mark_group (self, resource->group);
}

/* The monitor that was to end what another one left has died too. */
void
cs_remains_lost (CsEngine   *self,
                 CsResource *resource,
                 const char *why)
{
  cs_remains_found (self, resource, why != NULL ? why : _("its resource monitor exited"));
  cs_timers_set (self->timers, CS_TIMER_TERMINATE, resource->id, self->now.steady_us + AGAIN_US);
}

/* @resource: (nullable) */
void
cs_remains_try_again (CsEngine   *self,
                      CsResource *resource)
{
  if (resource != NULL && cs_engine_resource_run (resource)->remains)
    cs_engine_give_order (self, resource, CS_ORDER_TERMINATE);
}

/* An operator says that it is gone. */
void
cs_remains_confirm (CsEngine   *self,
                    CsResource *resource)
{
  if (cs_engine_resource_run (resource)->remains)
    cs_remains_advance (self, resource, CS_REMAINS_CONFIRMED);
  cs_remains_try_again (self, resource);
}

/*
 * Whether nothing of the resource would be left behind if it were deleted. What a dead monitor has left is ended only when it is no longer wanted; other
 * nodes than the owner see no more than that it has no monitor.
 */
gboolean
cs_remains_are_none (CsEngine   *self,
                     CsResource *resource)
{
  for (guint i = 0; i < resource->parts->len; i++)
    if (!cs_remains_are_none (self, resource->parts->pdata[i]))
      return FALSE;
  if (resource->parts->len > 0)
    return TRUE;
  if (resource->state != CS_RESOURCE_FAILED)
    return resource->state == CS_RESOURCE_OFFLINE;
  return cs_local_state_is_shown (self, resource) ? cs_activity_of_resource (resource) == CS_ACTIVITY_NONE : resource->monitor_process != 0 || !cs_decide_wants (self, resource);
}
