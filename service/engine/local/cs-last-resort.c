/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-engine-state.h"
#include "cs-last-resort.h"
#include "cs-lease.h"
#include "cs-run.h"
#include "cs-safety.h"
#include "cs-self-fencing.h"
#include "cs-shutdown-state.h"
#include "cs-timers.h"
#include "cs-volumes.h"
#include "cs-watch.h"

/*
 * When this node has to end itself: what had to stop when its lease ended does not, or the others count it as stopped while it still runs
 * something (OnFenced). A node that is counted as stopped and has stopped only begins anew.
 */

static void
end (CsEngine     *self,
     CsActionKind  kind,
     const char   *why)
{
  cs_action_add (self, kind, g_variant_new_string (why));
  self->watch->has_ended = TRUE;
}

/* A suspended volume can take long to give up. If no node waits for that, a reset would only end the other groups. */
static gboolean
may_linger (CsEngine *self, CsGroup *group)
{
  return cs_lease_keeps (self, group)
         || (cs_group_has_volume (group->clone != NULL ? group->clone : group) && cs_safety_is_safe (self->model, group)
             && !cs_self_fencing_is_counted_on (self));
}

static gboolean
is_any_stopping (CsEngine *self)
{
  g_autoptr(GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];

      if (cs_engine_resource_run (resource)->here == CS_RESOURCE_OFFLINE_PENDING && (resource->group == NULL || !may_linger (self, resource->group)))
        return TRUE;
    }
  return FALSE;
}

/* Terminated when the lease ended, and still not gone. */
static gboolean
is_stuck (CsEngine *self)
{
  guint terminate_ms;
  gint64 limit_us;

  if (!self->lease->is_over || self->lease->terminated_us == 0 || cs_lease_runs_on (self) || !is_any_stopping (self))
    return FALSE;
  cs_self_fencing_has_group (self, &terminate_ms);
  limit_us = self->lease->terminated_us + (gint64) terminate_ms * 1000;
  if (limit_us > self->now.steady_us)
    cs_timers_set (self->timers, CS_TIMER_LEASE, "stuck", limit_us);
  return limit_us <= self->now.steady_us;
}

/* The log says that this very service has stopped. */
static gboolean
counts_as_stopped (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  return here != NULL && here->incarnation != 0 && g_str_equal (cs_properties_get_string (&here->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_FENCED) &&
         cs_properties_get_uint64 (&here->properties, CS_NODE_INCARNATION) == here->incarnation;
}

void
cs_last_resort_reboot (CsEngine   *self,
                       const char *why)
{
  if (!self->watch->has_ended)
    end (self, CS_ACTION_REBOOT, why);
}

void
cs_last_resort_look (CsEngine *self)
{
  gboolean is_down;

  if (self->watch->has_ended || !self->is_started || !self->is_settled)
    return;
  if (is_stuck (self))
    {
      end (self, CS_ACTION_REBOOT, _("resources could not be stopped after this node lost quorum"));
      return;
    }
  if (!counts_as_stopped (self))
    return;
  is_down = !cs_activity_is_dangerous (self);
  if ((!is_down || self->shutdown->is_begun) && !g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_ON_FENCED), "panic"))
    cs_shutdown_begin (self, _("the cluster considers this node fenced (OnFenced)"), FALSE);
  else if (is_down)
    end (self, CS_ACTION_RESTART, _("the cluster declared this node down while it was unreachable"));
  else
    end (self, CS_ACTION_REBOOT, _("the cluster considers this node fenced, but resources are still running on it"));
}
