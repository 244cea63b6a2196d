/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-freeze-state.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-listening.h"
#include "cs-local-state.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-self-fencing.h"
#include "cs-timers.h"

/* What this node may start under its lease, and what it terminates when the lease ends. */

#define REFUSE(why, reason) (CS_WHY_SET (why, reason), FALSE)

/* Whether this node may start resources now. @why is optional. */
gboolean
cs_lease_may_start (CsEngine *self, CsWhy **why)
{
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  g_autofree char *listening = cs_listening_describe (self), *unprotected = NULL;

  if (listening != NULL)
    return REFUSE (why, cs_why_new (listening, NULL));
  if (!cs_lease_is_held (self) && cs_pair_get_lost (self) != NULL)
    return REFUSE (why, cs_pair_why (self));
  if (!cs_lease_is_held (self))
    return REFUSE (why, cs_why_new (_ ("this node has lost quorum and cannot run resources"), NULL));
  if (node == NULL || node->incarnation == 0 || !cs_node_is_admitted (node))
    return REFUSE (why, cs_why_new (_ ("this node has not rejoined the cluster since its service started"), NULL));
  self->lease->is_start_awaited = !self->lease->may_start;
  if (!self->lease->may_start)
    return REFUSE (why, cs_why_new (_ ("this node is still catching up with the cluster database"), NULL));
  unprotected = cs_self_fencing_why_not (self);
  return unprotected == NULL || REFUSE (why, cs_why_new (unprotected, NULL));
}

/* The condition that this node holds its lease. Without it, a group is shown as blocked. Its resources are not, so that
 * an operation keeps waiting for quorum to return. */
CsRunVerdict
cs_lease_check (const CsRunCheck *check)
{
  CsEngine *self = check->engine;
  const char *withheld = cs_engine_group_run (check->group)->stand_in.withheld;
  CsRunVerdict verdict = CS_RUN_ALLOWED;

  if (withheld != NULL && cs_ownership_is_mine (self, check->group))
    return CS_RUN_REFUSE (check,
                          CS_RUN_MUST_STOP | (self->presence->membership->has_quorum ? CS_RUN_WAITS : CS_RUN_BLOCKED),
                          cs_why_new (withheld, NULL));
  if (check->question == CS_QUESTION_START && check->resource != NULL && cs_lease_may_restart (self, check->resource))
    return CS_RUN_ALLOWED;
  if (check->question == CS_QUESTION_START && check->resource != NULL && cs_lease_is_held (self)
      && cs_freeze_is_frozen (self, check->resource))
    return CS_RUN_REFUSE (check, CS_RUN_WAITS,
                          cs_why_new (_ ("this node is waiting for its lease to be renewed"), NULL));
  if (check->question == CS_QUESTION_START)
    return !cs_ownership_is_mine (self, check->group) || cs_lease_may_start (self, check->why) ? CS_RUN_ALLOWED
                                                                                               : CS_RUN_WAITS;
  if (cs_lease_is_held (self))
    return CS_RUN_ALLOWED;
  if (check->resource == NULL && cs_properties_get_boolean (&check->group->properties, CS_GROUP_PERSISTENT_STATE))
    verdict |= CS_RUN_BLOCKED;
  if (cs_ownership_may_run_here (self, check->group) && !cs_lease_keeps (self, check->group))
    verdict |= CS_RUN_MUST_STOP;
  if (check->why != NULL)
    cs_lease_may_start (self, check->why);
  return verdict;
}

/* See cs_engine_set_lease(). */
void
cs_lease_set (CsEngine *self, gint64 from_us, gint64 until_us, gboolean may_start, const CsClock *now)
{
  gboolean had_lease = self->now.steady_us < self->lease->until_us && !self->lease->is_over,
           has_lease = now->steady_us < until_us;
  gboolean turns = had_lease != has_lease || (may_start && self->lease->is_start_awaited);

  self->now = *now;
  self->lease->is_start_awaited &= !may_start;
  self->due->promise |= until_us - from_us != self->lease->until_us - self->lease->from_us;
  if (from_us != self->lease->from_us)
    cs_activity_recount (self);
  self->lease->from_us = from_us;
  self->lease->until_us = until_us;
  self->lease->may_start = may_start;
  if (until_us == G_MAXINT64)
    cs_timers_clear (self->timers, CS_TIMER_LEASE, "");
  else if (has_lease)
    cs_timers_set (self->timers, CS_TIMER_LEASE, "", until_us);
  if (!has_lease)
    cs_lease_ended (self);
  else
    self->lease->is_over = FALSE;
  if (turns)
    cs_engine_mark_all (self);
}

static void
terminate_now (CsEngine *self, CsResource *resource)
{
  if (cs_activity_of_resource (resource) == CS_ACTIVITY_NONE)
    return;
  cs_local_state_terminate (self, resource, _ ("terminated because this node lost quorum"));
}

/* What other nodes may now take over is terminated at once, regardless of dependencies. */
void
cs_lease_ended (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = NULL;

  if (self->lease->is_over)
    return;
  self->lease->runs_on = cs_lease_may_run_on (self) && !cs_self_fencing_is_counted_on (self);
  self->lease->is_over = TRUE;
  self->lease->terminated_us = self->is_settled ? self->now.steady_us : 0;
  groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (!cs_ownership_may_run_here (self, group) || cs_lease_keeps (self, group))
        continue;
      for (guint j = 0; j < group->resources->len; j++)
        terminate_now (self, group->resources->pdata[j]);
    }
  cs_engine_mark_all (self);
}
