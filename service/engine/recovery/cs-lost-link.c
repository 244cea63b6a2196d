/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-failover.h"
#include "cs-failure.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-lost-link.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-recovery-policy.h"
#include "cs-recovery-state.h"
#include "cs-resource-query.h"
#include "cs-run.h"
#include "cs-timers.h"

/* An address without a link fails only if its group can go elsewhere. While a switch reboots, stopping it would only
 * stop the servers that depend on it. */

#define POLL_US (250 * G_TIME_SPAN_MILLISECOND)
/* A module reports only a loss that has lasted longer than this. */
#define REPORT_US (500 * G_TIME_SPAN_MILLISECOND)
/* After a switch has rebooted, the nodes can find each other before a module notices that its link is back. */
#define RETURN_US (5 * G_TIME_SPAN_SECOND)

gboolean
cs_lost_link_is_reported (const CsResource *resource)
{
  return resource->figures != NULL && g_variant_lookup (resource->figures, "no-link", "b", NULL);
}

/* A renewal of the lease shows that the other nodes are still reachable. */
static gboolean
can_leave (CsEngine *self, CsResource *resource)
{
  const CsGroupRun *run = cs_engine_group_run (resource->group);
  CsFailedStart obstacle;
  CsNode *target;

  if (!cs_lease_is_connected (self) || self->now.steady_us < self->presence->joined_us + RETURN_US
      || (self->lease->until_us != G_MAXINT64 && self->lease->from_us < run->unlinked_us - REPORT_US)
      || cs_resource_is_maintained (resource) || !cs_recovery_has_action (resource, "failover") || run->is_change_asked
      || cs_ownership_is_moving (resource->group))
    return FALSE;
  target = cs_failover_get_target (self, resource->group, FALSE);
  return target != NULL && !cs_failed_starts_find_obstacle (self, resource->group, target->id, &obstacle);
}

/* cs-failure.c continues when the resource is down. */
static void
stop (CsEngine *self, CsResource *resource)
{
  CsRecoveryCase facts = { .evidence = CS_EVIDENCE_NO_LINK,
                           .failures = cs_failure_count (resource, self->now.wall_us) + 1,
                           .is_running = TRUE,
                           .can_move = TRUE };
  g_autofree char *cause = g_strdup (cs_resource_find_degradation (resource, "outage"));

  cs_recovery_enter (self, resource, cs_recovery_choose (resource, &facts), facts.evidence, cause);
  if (!cs_recovery_kills (facts.evidence))
    return;
  cs_local_state_terminate (self, resource, cause);
  cs_local_state_set_failing (resource, TRUE);
}

/* Looks at a group of this node, before its resources are reconciled. */
void
cs_lost_link_look (CsEngine *self, CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  CsResource *resource = NULL;

  if (!run->is_dirty_whole)
    return;
  for (guint i = 0; i < group->resources->len && resource == NULL; i++)
    if (cs_lost_link_is_reported (group->resources->pdata[i]) && cs_local_state_is_up (group->resources->pdata[i]))
      resource = group->resources->pdata[i];
  if ((resource != NULL) != (run->unlinked_us != 0))
    run->unlinked_us = resource != NULL ? self->now.steady_us : 0;
  if (resource == NULL)
    return;
  cs_timers_set (self->timers, CS_TIMER_LINK, group->id, self->now.steady_us + POLL_US);
  if (can_leave (self, resource))
    stop (self, resource);
}
