/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-jobs.h"
#include "cs-clone-placement.h"
#include "cs-clone-state.h"
#include "cs-engine-state.h"
#include "cs-failover-history.h"
#include "cs-instances.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-timers.h"

/* What a job about a clone waits for. */

/* Agents that elect a primary in their checks need a few rounds after the start. */
#define SCORE_US (45 * G_TIME_SPAN_SECOND)

/* Adds what stands for @resource in the job: the resource itself, or its parts. */
void
cs_clone_jobs_add_parts (const CsJobRun *run, GPtrArray *scope, CsResource *resource)
{
  if (!cs_resource_is_cloned (resource))
    g_ptr_array_add (scope, resource);
  for (guint i = 0; i < resource->parts->len; i++)
    {
      CsResource *part = resource->parts->pdata[i];

      if (*cs_group_get_owner (part->group) != '\0'
          && (*run->part_id == '\0' || g_str_equal (run->part_id, part->group->id)))
        g_ptr_array_add (scope, part);
    }
}

/* Returns the primary role that an operator has sent somewhere last. */
CsGroup *
cs_clone_jobs_find_destination (CsEngine *self, CsGroup *clone)
{
  CsGroup *latest = clone->primaries->pdata[0];

  for (guint i = 1; i < clone->primaries->len; i++)
    {
      CsGroup *primary = clone->primaries->pdata[i];

      if (cs_engine_get_revision (self, CS_OBJECT_GROUP, primary->id, "ChosenOwner")
          > cs_engine_get_revision (self, CS_OBJECT_GROUP, latest->id, "ChosenOwner"))
        latest = primary;
    }
  return latest;
}

/* Returns why a group is not on the node that it was sent to. @why_not (nullable) is why it cannot run there now. */
const char *
cs_clone_jobs_why_not_moved (CsEngine *self, const CsJobRun *run, const char *why_not)
{
  CsGroup *primary = cs_model_get_group (self->model, run->part_id);

  if (primary != NULL && cs_failover_get_back_off (self, primary, run->node_id) > 0)
    return _ ("the promotion failed; for details, run: cluster events --kind promote-failed");
  return why_not != NULL ? why_not : _ ("a newer request or a failure moved it elsewhere");
}

static char *
find_unrestarted (CsEngine *self, const CsJobRun *run, const CsResource *resource)
{
  guint64 asked = cs_engine_get_revision (self, CS_OBJECT_RESOURCE, resource->id, "Asked");

  for (guint i = 0; i < resource->parts->len; i++)
    {
      CsResource *part = resource->parts->pdata[i];
      const CsInstanceStatus *status = cs_resource_is_instance (part) ? cs_instances_get_current (self, part) : NULL;

      if (status != NULL && status->restarted < MIN (asked, run->revision))
        return g_strdup_printf (_ ("restarting the instance on node “%s”"),
                                cs_model_get_name (self->model, CS_OBJECT_NODE, part->group->node));
    }
  return NULL;
}

/* Whether it is the turn of @resource in a rolling restart. */
gboolean
cs_clone_jobs_is_restarting (CsEngine *self, CsResource *resource)
{
  const CsInstanceStatus *status =
    cs_resource_is_instance (resource) ? cs_instances_get_current (self, resource) : NULL;

  return status != NULL && status->is_restarting;
}

/* Whether @resource has failed in its turn of a rolling restart. The other instances are then not restarted. */
gboolean
cs_clone_jobs_halts_restart (CsEngine *self, CsResource *resource)
{
  return cs_clone_jobs_is_restarting (self, resource) && resource->state == CS_RESOURCE_FAILED
         && cs_instances_get_current (self, resource)->phase == CS_INSTANCE_BLOCKED;
}

static char *
wait_for_primary (CsEngine *self, CsJobRun *run, CsGroup *clone, gboolean *is_hopeless)
{
  gboolean is_pending;
  char *why = cs_why_free_to_text (cs_clone_state_why_vacant (self, cs_clone_get_primary (clone, ""), &is_pending));

  if (run->primary_us == 0)
    run->primary_us = self->now.steady_us + SCORE_US;
  if (self->now.steady_us < run->primary_us && *run->id != '\0')
    cs_timers_set (self->timers, CS_TIMER_JOB_LOOK, run->id, run->primary_us);
  *is_hopeless = !is_pending && (self->now.steady_us >= run->primary_us || cs_group_is_held (clone));
  return why;
}

/* The parts that have an owner are as the job wants them. Returns what else it waits for, or NULL. */
char *
cs_clone_jobs_why_wait (CsEngine *self, CsJobRun *run, gboolean *is_hopeless)
{
  const CsResource *resource =
    run->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, run->target_id) : NULL;
  CsGroup *clone = resource != NULL               ? resource->group
                   : run->kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, run->target_id)
                                                  : NULL;
  char *why = NULL;

  *is_hopeless = FALSE;
  if (!cs_group_is_clone (clone) || run->waits != CS_WAITS_UP)
    return NULL;
  if (cs_clone_state_expects_instance (self, clone))
    return g_strdup (_ ("choosing the nodes of the instances"));
  *is_hopeless = cs_clone_count_instances (clone) == 0;
  if (*is_hopeless)
    return g_strdup (_ ("no node can run an instance"));
  if (resource != NULL && run->counts != NULL)
    why = find_unrestarted (self, run, resource);
  if (why == NULL && cs_clone_state_lacks_primary (self, clone))
    why = wait_for_primary (self, run, clone, is_hopeless);
  return why;
}
