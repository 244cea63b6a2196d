/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-clone.h"
#include "cs-probe-state.h"
#include "team-clones.h"
#include "team-hypervisor.h"

/* Copies that the cluster did not start, and the probes that find them. */

#define PROBE_MS 20
#define MUTE_MS 1000

typedef struct
{
  CsReport *report;
  guint64 incarnation;
  gboolean may_lack_providers;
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

/* An operator starts, stops, promotes or demotes the resource. What is starting or stopping is left alone. */
void
team_by_hand (TeamNode *node, const char *name, gboolean runs, CsRole role)
{
  CsResource *resource = cs_resource_get_part_on (team_resource (node->team, node->number, name), node->id);
  const char *id = cs_resource_is_cloned (resource) ? ((CsResource *) resource->parts->pdata[0])->id : resource->id;
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, id);

  team_note (node->team, "%s is %s by hand on %s", id,
             !runs                     ? "stopped"
             : role == CS_ROLE_PRIMARY ? "promoted"
                                       : "started",
             node->name);
  if (monitor != NULL && (monitor->state == MONITOR_UP || monitor->state == MONITOR_LOST)
      && monitor->role != CS_ROLE_UNKNOWN)
    {
      monitor->is_gone = !runs;
      monitor->hand_role = role != monitor->role ? role : CS_ROLE_NONE;
    }
  if (monitor != NULL && monitor->state != MONITOR_DOWN)
    return;
  if (runs)
    g_hash_table_insert (node->strays, g_strdup (id), GUINT_TO_POINTER (CS_PROBE_RUNNING));
  else
    g_hash_table_remove (node->strays, id);
  if (role != CS_ROLE_NONE)
    node->strays_are_primaries = role == CS_ROLE_PRIMARY;
}

/* Whether anything of the resource runs on the machine, whoever started it. @role is valid for a promotable one. */
gboolean
team_really_runs (TeamNode *node, const char *id, CsRole *role)
{
  const TeamMonitor *monitor = g_hash_table_lookup (node->monitors, id);

  *role = node->strays_are_primaries ? CS_ROLE_PRIMARY : CS_ROLE_REPLICA;
  if (has_stray (node, id))
    return TRUE;
  if (monitor == NULL)
    return FALSE;
  if (monitor->guest.is_used)
    return team_hypervisor_has_copy (monitor) || monitor->guest.is_incoming;
  *role = monitor->hand_role != CS_ROLE_NONE ? monitor->hand_role : monitor->role;
  return monitor->state != MONITOR_DOWN && !monitor->is_gone;
}

static void
examine (TeamNode *node, CsReport *report)
{
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, report->resource_id);
  CsResource *resource = cs_model_get_resource (node->model, report->resource_id);
  CsRole role;

  if (!team_really_runs (node, report->resource_id, &role))
    return;
  if (monitor->state == MONITOR_UP || monitor->state == MONITOR_LOST || monitor->guest.is_used)
    {
      report->probe = monitor->state == MONITOR_UP ? CS_PROBE_MANAGED : CS_PROBE_RUNNING;
      monitor->role = role;
      monitor->hand_role = CS_ROLE_NONE;
    }
  if (report->probe != CS_PROBE_STOPPED && resource != NULL && cs_resource_is_instance (resource)
      && resource->group->clone->primaries->len > 0)
    report->role = role;
}

static gboolean
accepts_role (TeamNode *node, const char *id)
{
  g_autoptr (GVariant) config = node->engine != NULL ? cs_engine_get_config (node->engine, id) : NULL;

  return config != NULL && g_variant_lookup (config, "AcceptRole", "b", NULL);
}

/* A monitor checks its resource when it leaves maintenance. */
static void
check_ends (Team *self, TeamNode *node, gpointer id)
{
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, id);

  if (monitor == NULL || monitor->state != MONITOR_UP || monitor->is_maintained)
    return;
  if (!monitor->is_gone && monitor->hand_role != CS_ROLE_NONE && accepts_role (node, id))
    {
      CsReport *report = cs_report_new (CS_REPORT_STATE, monitor->id, monitor->run);

      report->state = CS_RESOURCE_ONLINE;
      report->role = monitor->role = monitor->hand_role;
      monitor->hand_role = CS_ROLE_NONE;
      team_report (node, report);
    }
  else if (monitor->is_gone || monitor->hand_role != CS_ROLE_NONE)
    {
      monitor->role = monitor->is_gone ? monitor->role : CS_ROLE_UNKNOWN;
      team_monitor_fail (node, monitor);
    }
}

/* The regular check of a resource is due. */
void
team_poll (TeamNode *node, const char *name)
{
  check_ends (node->team, node, team_monitor (node->team, node->number, name)->id);
  team_flush (node);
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
  if (probe->report->kind == CS_REPORT_REVIEWED)
    {
      GVariant *items = g_hash_table_lookup (node->reviews, probe->report->resource_id);

      if (node->reviews_devices && probe->may_lack_providers)
        items = NULL;
      node->n_reviews++;
      if (!node->fails_probes)
        probe->report->review = g_variant_ref_sink (items != NULL ? items : g_variant_new (CLUSTER_REVIEW_TYPE, NULL));
      cs_engine_report (node->engine, probe->report, &self->now);
      return;
    }
  probe->report->probe = found != CS_PROBE_NONE ? found : CS_PROBE_STOPPED;
  if (node->fails_probes)
    probe->report->probe = CS_PROBE_UNKNOWN;
  else
    examine (node, probe->report);
  cs_engine_report (node->engine, probe->report, &self->now);
}

/* From now on, the review of the resource on that node finds @items, in the text format of CLUSTER_REVIEW_TYPE. */
void
team_review_finds (Team *self, guint number, const char *name, const char *items)
{
  TeamNode *node = &self->nodes[number - 1];
  CsResource *part = cs_probes_get_part (team_resource (self, number, name), cs_model_get_node (node->model, node->id));

  g_hash_table_insert (node->reviews, g_strdup (part->id),
                       g_variant_parse (G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE), items, NULL, NULL, NULL));
}

void
team_probe (TeamNode *node, const CsOrder *order)
{
  Probe *probe = g_new0 (Probe, 1);

  probe->report =
    cs_report_new (g_variant_lookup (order->config, "Review", "&s", NULL) ? CS_REPORT_REVIEWED : CS_REPORT_PROBED,
                   order->resource_id, order->run);
  probe->incarnation = node->incarnation;
  g_variant_lookup (order->config, "MayLackProviders", "b", &probe->may_lack_providers);
  team_later (node->team, team_draw (node->team, PROBE_MS) + node->probe_ms, node, probe_ends, probe, probe_free);
}

/* An online or offline order takes over the copy on its node. */
void
team_probe_take (TeamNode *node, TeamMonitor *monitor, const CsOrder *order)
{
  Team *self = node->team;
  gboolean is_found = order->config != NULL && g_variant_lookup (order->config, "Found", "b", NULL);
  const char *name;

  if (order->config != NULL)
    g_variant_lookup (order->config, "Maintenance", "b", &monitor->is_maintained);
  if (order->kind == CS_ORDER_UPDATE || order->kind == CS_ORDER_ONLINE)
    monitor->is_told_to_freeze = order->config != NULL && g_variant_lookup (order->config, "Frozen", "b", NULL);
  if (order->config != NULL && g_variant_lookup (order->config, "ServedPaths", "as", NULL)
      && g_variant_lookup (order->config, "Name", "&s", &name))
    g_strlcpy (monitor->served, name, sizeof monitor->served);
  if (order->kind == CS_ORDER_UPDATE && (monitor->is_gone || monitor->hand_role != CS_ROLE_NONE))
    team_later (self, PROBE_MS, node, check_ends, g_strdup (monitor->id), g_free);
  if (order->kind == CS_ORDER_OFFLINE && is_found)
    {
      if (monitor->state != MONITOR_DOWN && monitor->state != MONITOR_LOST)
        team_violate (self, "%s takes its own %s for a stray copy", node->name, monitor->id);
      g_hash_table_remove (node->strays, monitor->id);
      monitor->is_stray = TRUE;
    }
  else if (order->kind != CS_ORDER_UPDATE && monitor->state == MONITOR_DOWN)
    monitor->is_stray = order->kind != CS_ORDER_ONLINE && monitor->is_stray;
  if (order->kind != CS_ORDER_ONLINE)
    return;
  monitor->is_stray = monitor->is_gone = FALSE;
  monitor->hand_role = CS_ROLE_NONE;
  if (is_found && g_hash_table_remove (node->strays, monitor->id))
    self->adoptions++;
  for (guint i = 0; i < self->n_nodes; i++)
    self->doubled += has_stray (&self->nodes[i], monitor->id) ? 1 : 0;
  g_hash_table_remove (node->strays, monitor->id);
}
