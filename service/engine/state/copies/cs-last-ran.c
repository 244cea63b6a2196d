/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-last-ran.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-proof.h"
#include "cs-record.h"
#include "cs-run.h"

/* Records when a group starts and stops running on this node. The records join the batch of events, so no start or
 * handover waits for them. */

#define PROBATION_US G_TIME_SPAN_MINUTE

/* A program that starts and soon dies proves nothing about the node. Neither does a short run after its restart. */
static gboolean
has_failed_early (CsEngine *self, const CsGroup *group, gint64 since_us)
{
  for (guint i = 0; self->now.wall_us - since_us < PROBATION_US && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const GArray *failures = resource->failures;

      if (resource->state == CS_RESOURCE_FAILED || cs_engine_resource_run (resource)->is_failing
          || (failures->len > 0 && g_array_index (failures, gint64, failures->len - 1) > since_us - PROBATION_US))
        return TRUE;
    }
  return FALSE;
}

/* A lost node could not record the end of its run. */
static void
close_lost_runs (CsEngine *self, const CsGroup *group)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      guint64 lost_us = cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT);

      if (lost_us != 0 && !node->is_local && cs_proof_get_last_ran (self->model, group, node->id).is_open)
        cs_proof_set_last_ran (cs_engine_get_record (self), group, node->id, (CsLastRan){ lost_us, FALSE });
    }
}

/* Call it after the state of @group has been derived. A promotable clone counts only where it is the primary. */
void
cs_last_ran_look (CsEngine *self, CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  gboolean runs = group->state == CS_GROUP_ONLINE && group->resources->len > 0 && cs_ownership_is_mine (self, group);
  gint64 since_us = run->runs_since_us;
  CsLastRan ran = { self->now.wall_us, runs };

  if (runs == (since_us != 0) || (group->part == CS_PART_INSTANCE && cs_group_is_promotable (group->clone)))
    return;
  run->runs_since_us = runs ? self->now.wall_us : 0;
  if (runs)
    close_lost_runs (self, group);
  else if (has_failed_early (self, group, since_us))
    ran.time_us = 0;
  cs_proof_set_last_ran (cs_engine_get_record (self), group, cs_model_get_local_node_id (self->model), ran);
  g_hash_table_replace (self->record->last_ran, g_strdup (group->clone != NULL ? group->clone->id : group->id),
                        g_memdup2 (&ran, sizeof ran));
}

/* A batch of events was committed, or has failed with @error. */
void
cs_last_ran_committed (CsEngine *self, const GError *error)
{
  CsRecord *record = self->record;

  if (error != NULL && g_hash_table_size (record->last_ran) > 0)
    {
      record->retry_us = self->now.steady_us + G_USEC_PER_SEC;
      cs_engine_try_again (self);
    }
  else if (record->retry_us == 0 && record->in_flight == 0 && record->events == NULL)
    g_hash_table_remove_all (record->last_ran);
}

/* Adds the records of failed batches to the next one. */
void
cs_last_ran_retry (CsEngine *self)
{
  GHashTableIter iter;
  const char *id;
  CsLastRan *ran;

  if (self->record->retry_us == 0 || self->now.steady_us < self->record->retry_us
      || !self->presence->membership->has_quorum)
    return;
  self->record->retry_us = 0;
  g_hash_table_iter_init (&iter, self->record->last_ran);
  while (g_hash_table_iter_next (&iter, (gpointer *) &id, (gpointer *) &ran))
    {
      const CsGroup *group = cs_model_get_group (self->model, id);

      if (group != NULL)
        cs_proof_set_last_ran (cs_engine_get_record (self), group, cs_model_get_local_node_id (self->model), *ran);
    }
}
