/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-doubt-record.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-instances.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-run.h"
#include "cs-timers.h"

/* Records in the log which resources are no longer in doubt on this node. */

/* Between two records while probes are still running, and after a failed commit. */
#define PAUSE_US G_TIME_SPAN_SECOND

static gboolean
has_assigned_role (CsEngine *self, CsResource *resource)
{
  CsRole role = cs_instances_get_run (self, resource)->role;
  const CsResourceRun *run = cs_engine_resource_run (resource);

  if (cs_resource_is_promotable (resource->definition)
      && (run->here == CS_RESOURCE_OFFLINE_PENDING || run->is_failing)) /* it may not have been checked */
    return FALSE;
  if (cs_clone_get_primary (resource->group->clone, resource->group->node) == NULL)
    return !cs_instance_may_be_primary (role);
  return !cs_resource_is_promotable (resource->definition) || !cs_probe_is_desired (resource)
         || (cs_local_state_is_up (resource) && role != CS_ROLE_REPLICA);
}

/* Whether @resource is on this node as the log says. */
static gboolean
is_verified (CsEngine *self, CsResource *resource, CsNode *here)
{
  const CsProbeAnswer *answer = cs_probe_get_answer (self, resource, here);

  if (resource->is_role || (cs_resource_is_instance (resource) && !cs_instances_is_local (self, resource)))
    return TRUE;
  if (resource->type == NULL || !resource->type->is_available) /* its module may still be loading */
    return !cs_doubt_awaits_check (self, resource)
           && self->now.steady_us >= cs_probe_get_deadline (self, resource, here);
  if (!cs_probe_is_answered (self, resource, here))
    return FALSE;
  if (cs_probe_get_copy (self, resource, here) != NULL)
    return cs_probe_is_tolerated (self, resource, answer)
           && !cs_doubt_is_open (self, resource, cs_model_get_node (self->model, cs_group_get_owner (resource->group)));
  return !cs_resource_is_instance (resource) || has_assigned_role (self, resource);
}

static gboolean
stays_open (CsEngine *self, CsResource *resource, CsNode *here)
{
  if (!cs_doubt_is_open (self, resource, here))
    return FALSE;
  for (guint i = 0; i < resource->parts->len; i++)
    if (!is_verified (self, resource->parts->pdata[i], here))
      return TRUE;
  return !cs_resource_is_cloned (resource) && !is_verified (self, resource, here);
}

static void
committed (CsEngine *self, const char *subject, const GError *error)
{
  self->doubts->is_committing = FALSE;
  self->doubts->has_failed = error != NULL;
}

static void
update (CsEngine *self, CsNode *here)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE), open = g_ptr_array_new ();
  const CsDoubtRecord *record = cs_doubt_get_record (self, here);
  CsTransaction *change;

  for (guint i = 0; i < resources->len; i++)
    if (stays_open (self, resources->pdata[i], here))
      g_ptr_array_add (open, ((CsResource *) resources->pdata[i])->id);
  if (record->round >= self->doubts->last_round && g_hash_table_size (record->open) == open->len)
    return;
  g_ptr_array_add (open, NULL);
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Probed",
                 g_variant_new ("(t^as)", self->doubts->last_round, open->pdata));
  self->doubts->is_committing = TRUE;
  cs_engine_commit_own (self, change, committed, "");
}

/* Runs in every turn, after the groups have been examined. @has_news says that there were any. */
void
cs_doubt_record_look (CsEngine *self, gboolean has_news)
{
  CsNode *here = cs_presence_get_local_node (self);
  CsDoubts *doubts = self->doubts;

  if (!cs_doubt_is_recorded (self, here) || doubts->is_committing || self->probes->is_start_due
      || !(cs_lease_is_held (self) && cs_node_is_admitted (here)))
    return;
  if (self->now.steady_us >= doubts->next_us || (has_news && self->probes->in_flight == 0 && !doubts->has_failed))
    {
      doubts->next_us = self->now.steady_us + PAUSE_US;
      update (self, here);
    }
  cs_timers_set (self->timers, CS_TIMER_GATHERED, "doubts", doubts->next_us);
}
