/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-explanation.h"
#include "cs-findings.h"
#include "cs-jobs.h"
#include "cs-phrase.h"
#include "cs-probe-explain.h"
#include "cs-probe-state.h"
#include "cs-timers.h"

/* Probe results as operators see them: the Probe method and its job, Explain and Validate. */

static const char *
describe_answer (const CsProbeAnswer *answer)
{
  switch (answer != NULL ? answer->result : CS_PROBE_NONE)
    {
    case CS_PROBE_NONE:
      return _("no answer");
    case CS_PROBE_STOPPED:
      return _("not running");
    case CS_PROBE_RUNNING:
    case CS_PROBE_PRESUMED:
    case CS_PROBE_PARTIAL:
      return answer->is_kept ? _("stray copy, left running") : _("running outside the cluster's control");
    case CS_PROBE_SHARED:
      return _("present, allowed on several nodes");
    case CS_PROBE_UNKNOWN:
      return _("probe failed");
    case CS_PROBE_SKIPPED:
      return _("not probed");
    case CS_PROBE_MANAGED:
      return _("controlled by the cluster");
    case CS_PROBE_STOPPING:
      return _("stray copy, stopping");
    case CS_PROBE_STUCK:
      return _("stray copy, cannot be stopped");
    }
  return "";
}

/* A resource of a clone is probed through its part for @node. Any primary role stands for a PrimaryOnly resource. */
static CsResource *
get_probed (CsResource *resource, const CsNode *node)
{
  CsResource *part = cs_resource_get_part_on (resource, node->id);

  return part == resource && resource->parts->len > 0 ? resource->parts->pdata[0] : part;
}

/* Returns: "n1: controlled by the cluster; n2: not running" */
static char *
describe_nodes (CsEngine *self, CsResource *resource, GPtrArray *nodes)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      const CsProbeAnswer *answer = cs_probe_get_answer (self, get_probed (resource, node), node);
      const char *what = !node->is_up ? _("node is down")
                                      : answer == NULL && !cs_probe_applies (self, get_probed (resource, node), node)
        ? _("not probed")
        : describe_answer (answer);

      g_string_append_printf (text, "%s%s: %s", i > 0 ? "; " : "", cs_node_get_name (node), what);
      if (answer != NULL && answer->message != NULL && answer->result != CS_PROBE_MANAGED)
        g_string_append_printf (text, " (%s)", answer->message);
    }
  return g_string_free (text, FALSE);
}

/* Whether the cluster is still going to adopt or stop the copy. */
static gboolean
is_in_progress (CsEngine *self, CsResource *resource, const CsProbeAnswer *copy)
{
  if (copy->result == CS_PROBE_STUCK || copy->is_kept || cs_probes_is_blocked (self, resource->group)
      || cs_probe_is_tolerated (self, resource, copy))
    return FALSE;
  return copy->result == CS_PROBE_STOPPING || !cs_probe_is_desired (resource)
         || (cs_decide_wants (self, resource) && !cs_decide_is_blocked (self, resource));
}

/* The job of the Probe method ends when every node has answered and every copy has been dealt with. */
void
cs_probes_watch_job (CsEngine *self, CsJobRun *run)
{
  CsResource *resource = cs_model_get_resource (self->model, run->target_id);
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autofree char *results = NULL, *failure = NULL;
  int code = -1;

  if (resource == NULL)
    {
      cs_jobs_finish (self, run, CS_JOB_CANCELLED, CLUSTER_ERROR_FAILED, _("the resource was deleted"));
      return;
    }
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      const CsProbeAnswer *answer = cs_probe_get_answer (self, get_probed (resource, node), node),
                          *copy = cs_probe_get_copy (self, get_probed (resource, node), node);
      gboolean is_missing = answer == NULL && cs_probe_applies (self, get_probed (resource, node), node);
      gint64 until_us = is_missing ? cs_probe_get_deadline (self, get_probed (resource, node), node) : 0;

      if (until_us > self->now.steady_us)
        cs_timers_set (self->timers, CS_TIMER_JOB_LOOK, run->id, until_us);
      if (until_us > self->now.steady_us
          || (answer != NULL && copy != NULL && is_in_progress (self, get_probed (resource, node), copy)))
        {
          cs_jobs_progress (self, run, (double) i / nodes->len, cs_node_get_name (node));
          return;
        }
      if (is_missing)
        code = CLUSTER_ERROR_TIMED_OUT;
      else if (answer != NULL ? answer->result == CS_PROBE_UNKNOWN || answer->result == CS_PROBE_STUCK : copy != NULL)
        code = CLUSTER_ERROR_FAILED;
    }
  results = describe_nodes (self, resource, nodes);
  failure = g_strdup_printf (_("“%s” may still run outside the cluster's control: %s"),
                                cs_resource_get_name (resource), results);
  cs_jobs_finish (self, run, code < 0 ? CS_JOB_DONE : CS_JOB_FAILED, MAX (code, 0), code < 0 ? results : failure);
}

/* Mentions the probes only when they found a copy or failed. */
void
cs_probes_explain (CsEngine *self, CsResource *resource, CsExplanation *explanation)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autofree char *results = NULL;
  gboolean is_notable = FALSE;

  for (guint i = 0; i < nodes->len; i++)
    {
      const CsProbeAnswer *answer = cs_probe_get_answer (self, get_probed (resource, nodes->pdata[i]), nodes->pdata[i]);

      is_notable |= cs_probe_get_copy (self, get_probed (resource, nodes->pdata[i]), nodes->pdata[i]) != NULL
                    || (answer != NULL && answer->result == CS_PROBE_UNKNOWN);
    }
  if (!is_notable)
    return;
  results = describe_nodes (self, resource, nodes);
  cs_explain_lead (explanation, _("Last probe of “%s”: %s."), cs_resource_get_name (resource), results);
  cs_explain_advise (explanation, _("To probe again, run: cluster resource probe %s"),
                                     CS_WORD (cs_resource_get_name (resource)));
}

void
cs_probes_validate (CsEngine *self, CsResource *resource, GVariantBuilder *findings)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  const char *name = cs_resource_get_name (resource);

  for (guint i = 0; i < nodes->len; i++)
    {
      const CsProbeAnswer *copy = cs_probe_get_copy (self, get_probed (resource, nodes->pdata[i]), nodes->pdata[i]);
      g_autofree char *advice =
        copy != NULL ? g_strdup_printf (_("For details, run: cluster resource explain %s"), CS_WORD (name)) : NULL;

      if (copy != NULL)
        cs_validate_find (findings, resource->path, "warning", advice,
                          _("A copy of “%s” runs on node “%s” outside the cluster's control"), name,
                             cs_node_get_name (nodes->pdata[i]));
    }
}
