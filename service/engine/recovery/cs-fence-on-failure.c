/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-commit.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-fence-on-failure.h"
#include "cs-fencing-intent.h"
#include "cs-instances.h"
#include "cs-last-resort.h"
#include "cs-maintenance.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-run.h"
#include "cs-stop-failure.h"

/*
 * FenceOnFailure: a node on which the running resource fails has itself fenced, without waiting for the resource to
 * stop. A failed start or promotion does not count, because a wrong setting would then fence one node after another.
 */

static gboolean
applies (CsEngine *self, CsResource *resource)
{
  return cs_properties_get_boolean (&resource->properties, CS_RESOURCE_FENCE_ON_FAILURE)
         && !cs_group_is_held (resource->group) && !cs_resource_is_maintained (resource)
         && cs_stop_failure_get_means (self) != CS_STOP_FAILURE_CANNOT_FENCE;
}

static gboolean
is_intended (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);
  g_autofree char *id = here != NULL ? cs_fencing_make_intent_id (here) : NULL;

  return id != NULL && cs_fencing_is_intended (self, id);
}

/* Such a request may be withdrawn at any moment, so a failure needs its own. */
static gboolean
is_intended_for_stop (CsEngine *self)
{
  g_autoptr (CsFencingIntent) intent = cs_fencing_find_intent (self, cs_model_get_local_node_id (self->model));

  return intent != NULL && cs_fencing_intent_is_for_stop (intent);
}

static void
committed (CsEngine *self, const char *resource_id, const GError *error)
{
  CsResource *resource = cs_model_get_resource (self->model, resource_id);

  if (error == NULL && cs_stop_failure_get_means (self) == CS_STOP_FAILURE_RESET)
    cs_last_resort_reboot (self, _ ("a resource with FenceOnFailure has failed"));
  else if (resource != NULL && cs_engine_resource_run (resource)->fence_step == CS_FENCE_STEP_ASKING)
    {
      cs_engine_resource_run (resource)->fence_step = error == NULL ? CS_FENCE_STEP_ASKED : CS_FENCE_STEP_DUE;
      cs_engine_try_again (self);
    }
}

/* Sends a request that is due, and notices when the cluster has given up fencing this node. */
void
cs_fence_on_failure_look (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  g_autofree char *message = NULL;

  if (run->fence_step == CS_FENCE_STEP_NONE || run->fence_step == CS_FENCE_STEP_ASKING)
    return;
  if (is_intended (self) && (run->fence_step == CS_FENCE_STEP_ASKED || !is_intended_for_stop (self)))
    run->fence_step = CS_FENCE_STEP_ASKED;
  else if (run->fence_step == CS_FENCE_STEP_ASKED || !applies (self, resource))
    {
      run->fence_step = CS_FENCE_STEP_NONE;
      cs_engine_try_again (self);
    }
  else
    {
      run->fence_step = CS_FENCE_STEP_ASKING;
      message = g_strdup_printf (_ ("Node “%s” will be fenced because “%s” has failed on it (FenceOnFailure)"),
                                 cs_node_get_name (cs_presence_get_local_node (self)), cs_resource_get_name (resource));
      cs_engine_commit_own (self, cs_stop_failure_new_request (self, resource->group, "FenceOnFailure", message),
                            committed, resource->id);
    }
}

/* The monitor reports a failure of @resource. Call this before its state changes. */
void
cs_fence_on_failure_begin (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (resource->state != CS_RESOURCE_ONLINE || run->is_failing || !applies (self, resource)
      || (cs_instances_is_local (self, resource) && cs_instances_get_run (self, resource)->is_doomed))
    return;
  /* It may have been stopped by hand in maintenance mode. */
  if (cs_doubt_is_open_here (self, resource) || cs_probe_get_entry (self, resource)->own.result == CS_PROBE_GONE)
    return;
  run->fence_step = CS_FENCE_STEP_DUE;
  cs_fence_on_failure_look (self, resource);
}

/* The group of @resource has left this node. */
void
cs_fence_on_failure_cancel (CsResource *resource)
{
  cs_engine_resource_run (resource)->fence_step = CS_FENCE_STEP_NONE;
}
