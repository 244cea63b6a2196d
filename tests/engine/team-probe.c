/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "team.h"

/* Copies that the cluster did not start, and the probes that find them. */

#define PROBE_MS 20
#define MUTE_MS 1000

typedef struct
{
  CsReport *report;
  guint64 incarnation;
} Probe;

static void
probe_free (gpointer data)
{
  g_clear_pointer (&((Probe *) data)->report, cs_report_free);
  g_free (data);
}

/* Somebody starts the resource on the node, unless the cluster runs it there. */
void
team_stray (Team *self, guint number, const char *name, CsProbeResult result)
{
  TeamNode *node = &self->nodes[number - 1];
  const char *id = cs_resource_get_part_on (team_resource (self, number, name), node->id)->id;
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, id);

  if (monitor != NULL && monitor->state != MONITOR_DOWN)
    return;
  team_note (self, "%s is started by hand on %s", id, node->name);
  g_hash_table_insert (node->strays, g_strdup (id), GUINT_TO_POINTER (result));
}

static gboolean
has_stray (TeamNode *node, const char *id)
{
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, id);

  return g_hash_table_contains (node->strays, id)
         || (monitor != NULL && monitor->is_stray && monitor->state != MONITOR_DOWN);
}

gboolean
team_has_stray (Team *self, guint number, const char *name)
{
  TeamNode *node = &self->nodes[number - 1];

  return has_stray (node, cs_resource_get_part_on (team_resource (self, number, name), node->id)->id);
}

static void
probe_ends (Team *self, TeamNode *node, gpointer data)
{
  Probe *probe = data;
  CsProbeResult found = GPOINTER_TO_UINT (g_hash_table_lookup (node->strays, probe->report->resource_id));

  if (node->engine == NULL || node->incarnation != probe->incarnation)
    return;
  if (node->is_mute)
    {
      team_later (self, MUTE_MS, node, probe_ends, g_memdup2 (probe, sizeof *probe), probe_free);
      probe->report = NULL;
      return;
    }
  probe->report->probe = found != CS_PROBE_NONE ? found : CS_PROBE_STOPPED;
  cs_engine_report (node->engine, probe->report, &self->now);
}

void
team_probe (TeamNode *node, const CsOrder *order)
{
  Probe *probe = g_new0 (Probe, 1);

  probe->report = cs_report_new (CS_REPORT_PROBED, order->resource_id, order->run);
  probe->incarnation = node->incarnation;
  team_later (node->team, team_draw (node->team, PROBE_MS), node, probe_ends, probe, probe_free);
}

/* An online or offline order takes over the copy on its node. */
void
team_probe_take (TeamNode *node, TeamMonitor *monitor, const CsOrder *order)
{
  Team *self = node->team;
  gboolean is_found = order->config != NULL && g_variant_lookup (order->config, "Found", "b", NULL);

  if (order->kind == CS_ORDER_OFFLINE && is_found)
    {
      if (monitor->state != MONITOR_DOWN)
        team_violate (self, "%s takes its own %s for a stray copy", node->name, monitor->id);
      g_hash_table_remove (node->strays, monitor->id);
      monitor->is_stray = TRUE;
    }
  else if (order->kind != CS_ORDER_UPDATE && monitor->state == MONITOR_DOWN)
    monitor->is_stray = order->kind != CS_ORDER_ONLINE && monitor->is_stray;
  if (order->kind != CS_ORDER_ONLINE)
    return;
  monitor->is_stray = FALSE;
  if (is_found && g_hash_table_remove (node->strays, monitor->id))
    self->adoptions++;
  for (guint i = 0; i < self->n_nodes; i++)
    self->doubled += has_stray (&self->nodes[i], monitor->id) ? 1 : 0;
  g_hash_table_remove (node->strays, monitor->id);
}
