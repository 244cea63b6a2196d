/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-abandon.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover.h"
#include "cs-instances.h"
#include "cs-lease-expiry.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-recovery-policy.h"
#include "cs-recovery-state.h"
#include "cs-run.h"
#include "cs-safety.h"
#include "cs-timers.h"

/*
 * A safe group does not wait for a resource whose termination hangs or fails, because that copy does no more harm than
 * one on a lost node. The owner stops the other resources and hands the group over. An instance of a clone stays on its
 * node, and cs-roles.c gives up its primary role. A clean stop is always awaited, until it times out.
 */

static gboolean
is_terminating (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);

  if (run->here == CS_RESOURCE_ONLINE)
    return run->is_failing || (cs_resource_is_instance (resource) && cs_instances_get_run (self, resource)->is_doomed);
  return run->here == CS_RESOURCE_OFFLINE_PENDING && !resource->is_role
         && (run->is_failing || run->is_forced || run->remains != CS_REMAINS_NONE);
}

/* Whether the termination of @resource on this node is no longer waited for. */
gboolean
cs_abandon_is_overdue (CsEngine *self, CsResource *resource)
{
  gint64 overdue_us = cs_engine_resource_run (resource)->overdue_us;

  return overdue_us != 0 && self->now.steady_us >= overdue_us && !cs_group_is_held (resource->group)
         && !cs_resource_is_maintained (resource) && cs_safety_is_safe (self->model, resource->group);
}

void
cs_abandon_record (CsEngine *self, CsResource *resource)
{
  const char *message = _ ("does not stop. Its group is safe without fencing, and continues on another node");

  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "offline-failed", resource->path,
                                        cs_resource_get_name (resource), "SafeWithoutFencing", NULL, message));
}

static void
track (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  guint timeout_ms;

  if (is_terminating (self, resource) == (run->overdue_us != 0))
    return;
  timeout_ms = cs_properties_get_uint (&resource->group->properties, CS_GROUP_TERMINATE_TIMEOUT);
  run->overdue_us = run->overdue_us == 0 ? self->now.steady_us + timeout_ms * G_TIME_SPAN_MILLISECOND : 0;
  if (run->overdue_us != 0)
    cs_timers_set (self->timers, CS_TIMER_OVERDUE, resource->id, run->overdue_us);
  else
    cs_timers_clear (self->timers, CS_TIMER_OVERDUE, resource->id);
}

/* A failed resource is shown as online until its monitor reports again, which a hung one may never do. */
static void
show_as_stopping (CsEngine *self, CsResource *resource)
{
  g_autofree char *detail = g_strdup (resource->detail);

  cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE_PENDING, detail);
  cs_local_state_set_failing (resource, TRUE);
}

/* The resource cannot restart here before it has stopped. */
static gboolean
must_fail_over (CsEngine *self, CsResource *resource)
{
  return !cs_ownership_is_moving (resource->group) && !cs_engine_group_run (resource->group)->is_change_asked
         && cs_recovery_choose (resource, &(CsRecoveryCase){ .evidence = CS_EVIDENCE_STUCK, .can_move = TRUE })
              == CS_RECOVERY_LEAVING
         && cs_engine_resource_run (resource)->fence_step == CS_FENCE_STEP_NONE && cs_decide_wants (self, resource)
         && cs_lease_may_start (self, NULL);
}

static void
look_at (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean was_abandoned = run->is_abandoned;

  track (self, resource);
  run->is_abandoned = FALSE;
  if (!cs_abandon_is_overdue (self, resource))
    return;
  if (run->here == CS_RESOURCE_ONLINE)
    show_as_stopping (self, resource);
  /* The other nodes learn of it as a stray copy. */
  if (was_abandoned && !cs_ownership_is_mine (self, resource->group))
    cs_probe_enqueue (self, resource);
  if (cs_resource_is_instance (resource) || !cs_ownership_is_mine (self, resource->group))
    return;
  run->is_abandoned = cs_ownership_is_moving (resource->group);
  if (run->is_abandoned && !was_abandoned)
    cs_abandon_record (self, resource);
  if (resource->group->part == CS_PART_NONE && must_fail_over (self, resource)
      && !cs_failover_begin (self, resource, CS_EVIDENCE_STUCK, _ ("does not stop"), FALSE)
      && cs_recovery_is_at (resource, CS_RECOVERY_LEAVING))
    cs_recovery_end (self, resource);
}

/* Runs before @group is reconciled, whichever node owns it. */
void
cs_abandon_look (CsEngine *self, CsGroup *group)
{
  for (guint i = 0; self->is_settled && i < group->resources->len; i++)
    look_at (self, group->resources->pdata[i]);
}
