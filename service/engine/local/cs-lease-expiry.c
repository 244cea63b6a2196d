/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-listening.h"
#include "cs-local-state.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-run.h"
#include "cs-self-fencing.h"
#include "cs-timers.h"

/* What this node may start under its lease, and what it terminates when the lease ends. */

/* Returns why this node may not start resources now, or NULL. */
char *
cs_lease_why_no_start (CsEngine *self)
{
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  char *listening = cs_listening_describe (self);

  if (listening != NULL)
    return listening;
  if (!cs_lease_is_held (self) && cs_pair_get_lost (self) != NULL)
    return cs_pair_describe (self);
  if (!cs_lease_is_held (self))
    return g_strdup (_("this node has lost quorum and cannot run resources"));
  if (node == NULL || node->incarnation == 0 || !cs_node_is_admitted (node))
    return g_strdup (_("this node has not rejoined the cluster since its service started"));
  self->lease->is_start_awaited = !self->lease->may_start;
  if (!self->lease->may_start)
    return g_strdup (_("this node is still catching up with the cluster database"));
  return cs_self_fencing_why_not (self);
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
  cs_local_state_terminate (self, resource, _("terminated because this node lost quorum"));
}

/* Other nodes may now take over, so everything is terminated at once, regardless of dependencies. */
void
cs_lease_ended (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = NULL;

  if (self->lease->is_over)
    return;
  self->lease->runs_on = cs_lease_may_run_on (self) && !cs_self_fencing_is_counted_on (self);
  self->lease->is_over = TRUE;
  self->lease->terminated_us = self->is_settled ? self->now.steady_us : 0;
  groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  for (guint i = 0; i < groups->len && !cs_lease_runs_on (self); i++)
    {
      CsGroup *group = groups->pdata[i];

      for (guint j = 0; j < group->resources->len && cs_ownership_may_run_here (self, group); j++)
        terminate_now (self, group->resources->pdata[j]);
    }
  cs_engine_mark_all (self);
}
