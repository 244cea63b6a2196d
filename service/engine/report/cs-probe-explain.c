/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-explanation.h"
#include "cs-maintenance.h"
#include "cs-phrase.h"
#include "cs-probe-explain.h"
#include "cs-probe-state.h"
#include "cs-probe-wait.h"

/* Probe results as operators see them: in the job of the Probe method, in Explain and in Validate. */

static const char *
describe_answer (const CsProbeAnswer *answer)
{
  CsProbeResult result = answer != NULL ? answer->result : CS_PROBE_NONE;

  switch (result)
    {
    case CS_PROBE_NONE:
      return _ ("no answer");
    case CS_PROBE_GONE:
      return _ ("not running, or failing its health check");
    case CS_PROBE_STOPPED:
      return _ ("not running");
    case CS_PROBE_RUNNING:
    case CS_PROBE_PRESUMED:
    case CS_PROBE_PARTIAL:
      return answer->is_kept ? _ ("stray copy, left running") : _ ("running outside the cluster's control");
    case CS_PROBE_SHARED:
      return _ ("present, allowed on several nodes");
    case CS_PROBE_UNKNOWN:
      return _ ("probe failed");
    case CS_PROBE_SKIPPED:
      return _ ("not probed");
    case CS_PROBE_MANAGED:
      return _ ("controlled by the cluster");
    case CS_PROBE_STOPPING:
      return _ ("stray copy, stopping");
    case CS_PROBE_STUCK:
      return _ ("stray copy, cannot be stopped");
    }
  return "";
}

/* Returns: "n1: controlled by the cluster; n2: not running" */
char *
cs_probes_describe (CsEngine *self, CsResource *resource, GPtrArray *nodes)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      const CsProbeAnswer *answer = cs_probe_get_answer (self, cs_probes_get_part (resource, node), node);
      const char *what = !node->is_up ? _ ("node is down")
                         : answer == NULL && !cs_probe_applies (self, cs_probes_get_part (resource, node), node)
                           ? _ ("not probed")
                           : describe_answer (answer);

      g_string_append_printf (text, "%s%s: %s", i > 0 ? "; " : "", cs_node_get_name (node), what);
      if (answer != NULL && answer->message != NULL && answer->result != CS_PROBE_MANAGED)
        g_string_append_printf (text, " (%s)", answer->message);
    }
  return g_string_free (text, FALSE);
}

/* Mentions the probes only when they found a copy or failed. */
void
cs_probes_explain (CsEngine *self, CsResource *resource, CsExplanation *explanation)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autofree char *results = NULL;
  gboolean is_notable = FALSE;

  for (guint i = 0; i < nodes->len; i++)
    {
      const CsProbeAnswer *answer =
        cs_probe_get_answer (self, cs_probes_get_part (resource, nodes->pdata[i]), nodes->pdata[i]);

      is_notable |= cs_probe_get_copy (self, cs_probes_get_part (resource, nodes->pdata[i]), nodes->pdata[i]) != NULL
                    || (answer != NULL && answer->result == CS_PROBE_UNKNOWN);
    }
  if (!is_notable)
    return;
  results = cs_probes_describe (self, resource, nodes);
  cs_explain_lead (explanation, _ ("Last probe of “%s”: %s."), cs_resource_get_name (resource), results);
  cs_explain_advise_command (explanation, _ ("To probe again, run: cluster resource probe %s"),
                             CS_WORD (cs_resource_get_name (resource)));
}

/* Names the answer that @group waits for, unless its state has done that. */
void
cs_probes_explain_wait (CsEngine *self, CsGroup *group, CsExplanation *explanation)
{
  const CsProbeGate *gate = cs_probe_wait_get (self, group);

  if (gate != NULL && !cs_group_is_maintained (group)
      && (group->reason == NULL || strstr (group->reason, gate->wait->text) == NULL))
    cs_explain_lead (explanation, _ ("Starts, moves and promotions of “%s” have to wait: %s"),
                     cs_group_get_name (group), gate->wait->text);
}
