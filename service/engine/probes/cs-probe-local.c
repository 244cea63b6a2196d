/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-abandon.h"
#include "cs-action.h"
#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-group-links.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-monitoring.h"
#include "cs-ownership.h"
#include "cs-probe-local.h"
#include "cs-probe-state.h"
#include "cs-probe-stray.h"
#include "cs-probe-triggers.h"
#include "cs-probe-twin.h"
#include "cs-resource-config.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"

/* Runs the probes of this node. */

static void
answer (CsEngine *self, CsResource *resource, CsProbeResult result, const char *message)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  gboolean was_unchecked = cs_doubt_awaits_check (self, resource) || entry->was_held;

  entry->serial = 0;
  entry->was_held = FALSE;
  entry->own.revision = entry->begun_revision;
  entry->was_stopped |= result == CS_PROBE_STOPPED;
  g_free (entry->own.message);
  entry->own.message = g_strdup (message);
  cs_probe_set_result (self, resource, result);
  if (was_unchecked)
    cs_monitoring_changed (self, resource);
}

static void
give_probe (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);

  entry->serial = ++self->probes->last_serial;
  self->probes->in_flight++;
  cs_action_add_order (self, CS_ORDER_PROBE, resource->id, entry->serial,
                       cs_resource_config_new (self, resource, FALSE));
}

/* Monitors do not check in maintenance, so "online" is only what was true before. The same goes for the role of what a
 * dead monitor has left. */
static gboolean
needs_check (CsEngine *self, CsResource *resource)
{
  if (cs_activity_of_resource (resource) == CS_ACTIVITY_LEFTOVER)
    return cs_doubt_is_open_here (self, resource);
  return cs_local_state_is_up (resource)
         && (cs_resource_is_maintained (resource) || cs_doubt_is_open_here (self, resource)
             || cs_doubt_accepts_role (self, resource));
}

static gboolean
is_probed_here (CsEngine *self, CsResource *resource, CsNode *here)
{
  CsProbeResult last = cs_probe_get_entry (self, resource)->own.result;

  /* The health check works for types without a probe too. */
  if (cs_probe_applies (self, resource, here)
      || (cs_local_state_is_up (resource)
          && (cs_doubt_is_open_here (self, resource) || cs_doubt_accepts_role (self, resource))))
    return TRUE;
  /* A copy does not stop when its node ceases to be a possible owner. */
  return resource->type->can_probe && cs_probe_was_ever_started (resource)
         && !g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore")
         && (cs_probe_result_is_found (last)
             || (cs_resource_is_maintained (resource) && last != CS_PROBE_NONE && last != CS_PROBE_SKIPPED));
}

static void
begin (CsEngine *self, CsResource *resource, CsNode *here)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  CsResourceRun *run = cs_engine_resource_run (resource);

  entry->is_queued = entry->has_twin = FALSE;
  entry->begun_revision = cs_model_get_revision (self->model);
  if (g_hash_table_contains (self->probes->stopping, resource->id))
    entry->own.revision = entry->begun_revision;
  else if (resource->type == NULL || !resource->type->is_available) /* it is probed when its module is known */
    entry->own.result = CS_PROBE_NONE;
  else if (!is_probed_here (self, resource, here))
    answer (self, resource, CS_PROBE_SKIPPED, NULL);
  else if (run->here == CS_RESOURCE_OFFLINE_PENDING && resource->group != NULL
           && !cs_ownership_may_run_here (self, resource->group))
    {
      /* The previous service began this stop, or the group has left without it. */
      entry->own.revision = entry->begun_revision;
      g_hash_table_add (self->probes->stopping, g_strdup (resource->id));
      cs_probe_set_result (self, resource, cs_abandon_is_overdue (self, resource) ? CS_PROBE_STUCK : CS_PROBE_STOPPING);
    }
  else if (cs_migration_involves (self, resource)
           || (cs_activity_of_resource (resource) != CS_ACTIVITY_NONE && !needs_check (self, resource)))
    {
      entry->own.revision = entry->begun_revision;
      cs_probe_set_result (self, resource, CS_PROBE_MANAGED);
    }
  else
    give_probe (self, resource);
}

/* Runs in every turn, before the groups are examined. */
void
cs_probes_look (CsEngine *self)
{
  CsProbes *probes = self->probes;
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  if (here == NULL || !self->is_started || !cs_probe_is_enabled (self))
    return;
  cs_probes_look_at_members (self);
  cs_probe_stray_follow (self);
  while (probes->in_flight < CS_PROBES_IN_FLIGHT_MAX && cs_priority_queue_get_length (probes->queue) > 0
         && !self->shutdown->is_begun)
    {
      g_autofree char *id = cs_priority_queue_pop (probes->queue);
      CsResource *resource = cs_model_get_resource (self->model, id);

      if (resource != NULL)
        begin (self, resource, here);
    }
}

static void
probe_neighbour (CsEngine *self, CsResource *neighbour, guint64 revision)
{
  CsProbeEntry *entry = neighbour != NULL ? cs_probe_get_entry (self, neighbour) : NULL;

  if (entry != NULL && entry->serial == 0 && entry->own.revision < revision && !cs_probes_has_copy (self, neighbour))
    cs_probe_enqueue (self, neighbour);
}

/* A copy is rarely alone, and its dependents must stop before it does. */
static void
probe_neighbours (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : NULL;
  guint64 revision = cs_probe_get_entry (self, resource)->own.revision;

  for (guint i = 0; i < resource->dependents->len; i++)
    probe_neighbour (self, resource->dependents->pdata[i], revision);
  for (guint i = 0; ids != NULL && i < ids->len; i++)
    probe_neighbour (self, cs_model_get_resource (self->model, ids->pdata[i]), revision);
}

/* An agent may fail its probe only because what it depends on is not here. Without dependencies, it could not start
 * either. */
void
cs_probes_note_obstacle (CsEngine *self, CsResource *resource, const CsReport *report)
{
  gboolean stands_alone = resource->expression == NULL
                          && cs_group_links_get (self->model, cs_resource_get_definition (resource)->group)->len == 0;
  const char *node = cs_model_get_local_node_id (self->model);

  if (report->probe == CS_PROBE_STOPPED || (report->probe == CS_PROBE_UNKNOWN && stands_alone))
    cs_failed_starts_note_missing (self, resource, node, g_strcmp0 (report->message, "") != 0 ? report->message : NULL);
}

/* Every probe order gets exactly one %CS_REPORT_PROBED. */
void
cs_probes_report (CsEngine *self, CsReport *report)
{
  CsResource *resource = cs_model_get_resource (self->model, report->resource_id);
  CsProbeEntry *entry = resource != NULL ? cs_probe_get_entry (self, resource) : NULL;

  self->probes->in_flight -= self->probes->in_flight > 0 ? 1 : 0;
  cs_probe_get_peer (self, cs_model_get_local_node_id (self->model), 0)->heard_us = self->now.steady_us;
  if (entry == NULL || entry->serial != report->run)
    return;
  /* Twins are searched only after a hit, which is rare. The second probe tells the monitor about the twin. */
  if (cs_probe_result_is_found (report->probe) && !entry->has_twin && cs_probe_find_twin (self, resource))
    {
      entry->has_twin = TRUE;
      give_probe (self, resource);
      return;
    }
  cs_probes_note_obstacle (self, resource, report);
  if (report->probe == CS_PROBE_UNKNOWN && entry->own.result != CS_PROBE_UNKNOWN)
    cs_probe_record (self, resource, CS_EVENT_WARNING, "probe-failed",
                     _ ("The probe failed on node “%s”, so it is unknown whether the resource runs there: %s"),
                     cs_probe_get_local_name (self),
                     report->message != NULL ? report->message : _ ("no reason was given"));
  answer (self, resource,
          report->probe == CS_PROBE_STOPPED && cs_engine_resource_run (resource)->here == CS_RESOURCE_ONLINE
            ? CS_PROBE_GONE
            : report->probe,
          report->message);
  if (cs_probe_result_is_found (report->probe))
    probe_neighbours (self, resource);
  /* Otherwise the group would count as active here, and could not be adopted on another node. */
  if (report->probe == CS_PROBE_STOPPED && cs_activity_of_resource (resource) == CS_ACTIVITY_LEFTOVER
      && cs_doubt_is_open_here (self, resource) && !cs_resource_is_maintained (resource))
    cs_monitoring_end_left (self, resource);
}

/* Repeats the probes of @group that gave no clear answer here, as long as something depends on it. */
void
cs_probes_repeat_failed (CsEngine *self, const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const CsProbeEntry *entry = cs_probe_get_entry (self, resource);

      if ((entry->own.result != CS_PROBE_UNKNOWN && entry->own.result != CS_PROBE_GONE) || entry->serial != 0
          || entry->is_queued || self->now.steady_us < entry->asked_us + CS_PROBE_SILENCE_US
          || cs_resource_is_maintained (resource))
        continue;
      if (cs_doubt_is_open_here (self, resource)
          || (cs_probe_is_desired (resource) && !cs_resource_is_started (resource)))
        cs_probe_enqueue (self, resource);
    }
}
