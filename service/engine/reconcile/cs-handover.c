/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-failure.h"
#include "cs-fence-on-failure.h"
#include "cs-handover.h"
#include "cs-local-state.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-run.h"

/* What this node does when it gains or loses a resource: its group has a new owner, or it has joined another group. */

/* This node's own knowledge of the resource replaces the previous owner's gossip. */
static void
begin (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);

  g_array_set_size (resource->failures, 0);
  cs_failure_cancel (self, resource);
  /* A failure from the group's last stay here no longer counts. */
  cs_engine_set_state (self, resource, run->here == CS_RESOURCE_FAILED ? CS_RESOURCE_OFFLINE : run->here, NULL);
  cs_engine_set_reason (self, resource, NULL);
}

static void
end (CsEngine *self, CsResource *resource)
{
  cs_failure_cancel (self, resource);
  cs_fence_on_failure_cancel (resource);
  cs_run_set_asked (resource, CS_ASK_RESTART | CS_ASK_FAILURE, FALSE);
  cs_local_state_set_failing (resource, FALSE);
  if (cs_activity_of_resource (resource) != CS_ACTIVITY_NONE && !cs_migration_involves (self, resource)
      && !cs_migration_awaits_log (self, resource))
    cs_local_state_terminate (self, resource, NULL);
}

/* Checks which resources have changed their owner since the last pass. Such a change marks the whole group. */
void
cs_handover_look (CsEngine *self, CsGroup *group)
{
  gboolean is_mine;

  if (!cs_engine_group_run (group)->is_dirty_whole)
    return;
  is_mine = cs_ownership_is_mine (self, group);
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      CsResourceRun *run = cs_engine_resource_run (resource);

      if (run->is_mine == is_mine)
        continue;
      run->is_mine = is_mine;
      if (is_mine)
        begin (self, resource);
      else
        end (self, resource);
    }
}

/* A report can arrive between a change of the owner and the next pass. It must not be compared with the state that was
 * shown for the previous owner. */
void
cs_handover_before_report (CsEngine *self, const CsReport *report)
{
  CsResource *resource = report->resource_id != NULL ? cs_model_get_resource (self->model, report->resource_id) : NULL;

  if (resource != NULL && resource->group != NULL && !cs_resource_is_cloned (resource))
    cs_handover_look (self, resource->group);
}
