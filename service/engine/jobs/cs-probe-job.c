/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-conditions.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-probe-explain.h"
#include "cs-probe-job.h"
#include "cs-probe-state.h"
#include "cs-timers.h"

/* Whether the cluster is still going to adopt or stop the copy. */
static gboolean
is_in_progress (CsEngine *self, CsResource *resource, const CsProbeAnswer *copy)
{
  if (copy->result == CS_PROBE_STUCK || copy->is_kept
      || (resource->group != NULL && cs_conditions_check (self, resource, CS_QUESTION_BLOCKED, CS_TOPIC_COPIES, NULL))
      || cs_probe_is_tolerated (self, resource, copy))
    return FALSE;
  return copy->result == CS_PROBE_STOPPING || !cs_probe_is_desired (resource)
         || (cs_decide_wants (self, resource) && !cs_decide_is_blocked (self, resource));
}

/* The job of the Probe method ends when every node has answered and every copy has been dealt with. */
void
cs_probe_job_watch (CsEngine *self, CsJobRun *run)
{
  CsResource *resource = cs_model_get_resource (self->model, run->target_id);
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autofree char *results = NULL, *failure = NULL;
  int code = -1;

  if (resource == NULL)
    {
      cs_jobs_finish (self, run, CS_JOB_CANCELLED, CLUSTER_ERROR_FAILED, _ ("the resource was deleted"));
      return;
    }
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      const CsProbeAnswer *answer = cs_probe_get_answer (self, cs_probes_get_part (resource, node), node),
                          *copy = cs_probe_get_copy (self, cs_probes_get_part (resource, node), node);
      gboolean is_missing = answer == NULL && cs_probe_applies (self, cs_probes_get_part (resource, node), node);
      gint64 timeout_us = cs_resource_get_effective (resource, CS_RESOURCE_DEADLOCK_TIMEOUT) * G_TIME_SPAN_MILLISECOND;
      gint64 until_us =
        is_missing ? cs_probe_get_deadline (self, cs_probes_get_part (resource, node), node) + timeout_us : 0;

      if (until_us > self->now.steady_us)
        cs_timers_set (self->timers, CS_TIMER_JOB_LOOK, run->id, until_us);
      if (until_us > self->now.steady_us
          || (answer != NULL && copy != NULL && is_in_progress (self, cs_probes_get_part (resource, node), copy)))
        {
          cs_jobs_progress (self, run, (double) i / nodes->len, cs_node_get_name (node));
          return;
        }
      if (is_missing)
        code = CLUSTER_ERROR_TIMED_OUT;
      else if (answer != NULL ? answer->result == CS_PROBE_UNKNOWN || answer->result == CS_PROBE_STUCK : copy != NULL)
        code = CLUSTER_ERROR_FAILED;
    }
  results = cs_probes_describe (self, resource, nodes);
  failure = g_strdup_printf (_ ("“%s” may still run outside the cluster's control: %s"),
                             cs_resource_get_name (resource), results);
  cs_jobs_finish (self, run, code < 0 ? CS_JOB_DONE : CS_JOB_FAILED, MAX (code, 0), code < 0 ? results : failure);
}
