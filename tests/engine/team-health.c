/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team.h"

/* The simulated health check of each resource, if the team has_checks. */

#define INTERVAL_MS 1000
#define MISSES 3

typedef struct
{
  char *id;
  guint generation;
} Check;

static void
check_free (gpointer data)
{
  g_free (((Check *) data)->id);
  g_free (data);
}

static CsEvidence
get_evidence (TeamNode *node, const TeamMonitor *monitor)
{
  CsResource *resource = node->model != NULL ? cs_model_get_resource (node->model, monitor->id) : NULL;

  if (monitor->is_hung || monitor->busy_checks > 0)
    return monitor->is_hung ? CS_EVIDENCE_HUNG : CS_EVIDENCE_NOT_LISTENING;
  if (resource == NULL || !g_hash_table_contains (node->sick, cs_resource_get_name (resource)))
    return CS_EVIDENCE_NONE;
  return node->evidence != CS_EVIDENCE_NONE ? node->evidence : CS_EVIDENCE_ERRORS;
}

static gboolean
passes (TeamNode *node, const TeamMonitor *monitor)
{
  return get_evidence (node, monitor) == CS_EVIDENCE_NONE;
}

static void
report_check (TeamNode *node, TeamMonitor *monitor, CsHealthState state)
{
  static const char *const messages[CS_N_EVIDENCE] = {
    [CS_EVIDENCE_HUNG] = "no answer",
    [CS_EVIDENCE_BUSY] = "no answer",
    [CS_EVIDENCE_STORAGE] = "no answer",
    [CS_EVIDENCE_UNFIT_NODE] = "no answer",
    [CS_EVIDENCE_ERRORS] = "status 502",
    [CS_EVIDENCE_FLAKY] = "status 502",
    [CS_EVIDENCE_CLOSED] = "status 503",
    [CS_EVIDENCE_NOT_LISTENING] = "connection refused",
    [CS_EVIDENCE_OUTDATED] = "connection refused",
  };
  CsEvidence evidence = get_evidence (node, monitor);
  CsHealthResult result = { .state = state,
                            .acts = TRUE,
                            .sees_work = !monitor->is_blind,
                            .has_timed_out = g_strcmp0 (messages[evidence], "no answer") == 0,
                            .window_ms = INTERVAL_MS * MISSES,
                            .message = messages[evidence],
                            .evidence = evidence,
                            .is_flaky = node->evidence == CS_EVIDENCE_FLAKY,
                            .new_check = evidence == CS_EVIDENCE_OUTDATED ? "http://:81/" : NULL };
  CsReport *report;

  if (state == monitor->check && evidence == monitor->evidence)
    return;
  monitor->check = state;
  monitor->evidence = evidence;
  report = cs_report_new (CS_REPORT_CHECK, monitor->id, monitor->run);
  report->health = g_variant_ref_sink (cs_health_result_to_wire (&result));
  team_report (node, report);
}

static void check_cb (Team *self, TeamNode *node, gpointer data);

/* Returns whether a start may end. */
static gboolean
run_check (TeamNode *node, TeamMonitor *monitor)
{
  static const CsHealthState states[MISSES + 1] = { CS_HEALTH_PASSING, CS_HEALTH_MISSED, CS_HEALTH_SUSPECT,
                                                    CS_HEALTH_FAILING };
  gboolean is_starting = monitor->state == MONITOR_STARTING;
  gboolean waits = is_starting && monitor->awaits_check && !passes (node, monitor);
  Check *next = g_new0 (Check, 1);

  monitor->misses = passes (node, monitor) ? 0 : is_starting ? MISSES : MIN (monitor->misses + 1, MISSES);
  report_check (node, monitor, waits ? CS_HEALTH_STARTING : states[monitor->misses]);
  if (is_starting && monitor->busy_checks > 0)
    {
      monitor->busy_checks--;
      team_report (node, cs_report_new (CS_REPORT_CHECKPOINT, monitor->id, monitor->run));
    }
  *next = (Check){ g_strdup (monitor->id), monitor->generation };
  team_later (node->team, INTERVAL_MS, node, check_cb, next, check_free);
  return !waits;
}

static void
check_cb (Team *self, TeamNode *node, gpointer data)
{
  const Check *check = data;
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, check->id);

  if (monitor != NULL && monitor->generation == check->generation && run_check (node, monitor)
      && monitor->state == MONITOR_STARTING)
    team_monitor_come_up (node, monitor);
}

void
team_health_order (TeamMonitor *monitor, const CsOrder *order)
{
  if (order->config != NULL)
    g_variant_lookup (order->config, "AwaitCheck", "b", &monitor->awaits_check);
  if (order->kind != CS_ORDER_ONLINE)
    return;
  monitor->check = CS_HEALTH_NONE;
  monitor->is_hung = FALSE;
}

/* The module has started the resource. Returns whether it is online at once. */
gboolean
team_health_start (TeamNode *node, TeamMonitor *monitor)
{
  return !node->team->has_checks || run_check (node, monitor);
}
