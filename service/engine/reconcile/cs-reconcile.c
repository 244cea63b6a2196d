/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-failure.h"
#include "cs-fence-on-failure.h"
#include "cs-instance.h"
#include "cs-local-state.h"
#include "cs-migration.h"
#include "cs-monitoring.h"
#include "cs-probe-triggers.h"
#include "cs-providers.h"
#include "cs-reconcile.h"
#include "cs-recovery-state.h"
#include "cs-remains.h"
#include "cs-run.h"

/* Brings the resources of a group that this node owns to their desired state. */

static void
look_at_stopped (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  g_autoptr (CsWhy) why_not = NULL;

  cs_run_set_asked (resource, CS_ASK_RESTART, FALSE);
  if (cs_decide_is_left_to_end (self, resource) && self->is_settled && cs_decide_may_stop (self, resource))
    {
      cs_monitoring_end_left (self, resource);
      return;
    }
  if (!cs_decide_wants (self, resource))
    {
      if (resource->state == CS_RESOURCE_FAILED && !(run->asks & CS_ASK_SUSPEND))
        cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE, NULL);
      if (run->recovery.step == CS_RECOVERY_WAITING || run->recovery.step == CS_RECOVERY_RESTARTING)
        cs_recovery_end (self, resource);
      cs_engine_set_reason (self, resource, NULL);
      return;
    }
  if (run->recovery.step == CS_RECOVERY_LEAVING)
    {
      cs_failure_go_on (self, resource);
      return;
    }
  if (!cs_decide_may_start (self, resource, &why_not))
    {
      if (run->recovery.step == CS_RECOVERY_WAITING
            ? resource->reason == NULL
            : !(cs_decide_is_due (self, resource) && cs_failure_leave_barred_node (self, resource)))
        cs_engine_set_reason (self, resource, why_not);
      return;
    }
  if (!cs_instance_may_start (self, resource))
    return;
  cs_engine_set_state (self, resource, CS_RESOURCE_ONLINE_PENDING, NULL);
  cs_engine_give_order (self, resource, CS_ORDER_ONLINE);
}

static void
look_at_running (CsEngine *self, CsResource *resource)
{
  gboolean is_starting = resource->state == CS_RESOURCE_ONLINE_PENDING;
  const CsResourceRun *run = cs_engine_resource_run (resource);
  /* The health check begins when the module has started the server. From then on, it gets a clean stop. */
  gboolean is_up = run->check.state != CS_HEALTH_NONE && run->check.evidence != CS_EVIDENCE_HUNG;

  if (!self->is_settled || cs_decide_stays (self, resource) || !cs_decide_may_stop (self, resource)
      || !cs_providers_may_stop (self, resource->group))
    return;
  if (!is_starting && !cs_instance_may_stop (self, resource))
    return;
  cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE_PENDING,
                       cs_recovery_is_stopping (resource) ? run->recovery.cause : NULL);
  cs_engine_give_order (self, resource, is_starting && !is_up ? CS_ORDER_TERMINATE : CS_ORDER_OFFLINE);
  cs_probes_note_stop (self, resource);
}

static void
look_at (CsEngine *self, CsResource *resource)
{
  cs_engine_untouch (resource);
  cs_fence_on_failure_look (self, resource);
  if (cs_migration_controls (self, resource))
    return;
  if (resource->state == CS_RESOURCE_OFFLINE || resource->state == CS_RESOURCE_FAILED)
    look_at_stopped (self, resource);
  else if (resource->state == CS_RESOURCE_ONLINE || resource->state == CS_RESOURCE_ONLINE_PENDING)
    look_at_running (self, resource);
  else
    cs_remains_look (self, resource);
}

/* Gives the orders that are possible now for the resources that have changed. */
void
cs_reconcile_group (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) these = cs_engine_take_touched (group);

  cs_decide_begin_pass (self);
  for (guint i = 0; i < these->len; i++)
    look_at (self, these->pdata[i]);
}
