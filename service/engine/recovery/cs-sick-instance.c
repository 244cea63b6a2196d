/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-recovery-state.h"
#include "cs-resource-query.h"
#include "cs-sick-instance.h"

/* Compares this node's instance of a clone with the others. Its dependents, such as addresses, leave it only for an
 * instance that does better, and a fault that all instances share restarts none. */

/* A difference between two instances that lasts this long is no coincidence. */
#define LASTING_US (30 * G_TIME_SPAN_SECOND)

/* The other instances of a clone. */
typedef struct
{
  gboolean has_healthy;
  gboolean has_clean; /* a healthy one is not flaky either */
  gboolean has_sick;
  gboolean has_silent; /* it hangs, is busy or waits for storage */
  gboolean has_hung;
} Peers;

static gboolean
misses_check (const CsResource *resource)
{
  return cs_health_is_sick (&resource->check)
         || (resource->check.acts
             && (resource->check.state == CS_HEALTH_MISSED || resource->check.state == CS_HEALTH_STARTING));
}

/* A module reports this, for example, while systemd is slow to restart the unit. */
static gboolean
reports_outage (const CsResource *resource)
{
  return cs_resource_find_degradation (resource, "outage") != NULL;
}

static Peers
survey_peers (CsGroup *group)
{
  Peers peers = { FALSE };

  for (guint i = 0; group->part == CS_PART_INSTANCE && i < group->clone->instances->len; i++)
    {
      const CsGroup *peer = group->clone->instances->pdata[i];
      gboolean is_sick = FALSE, is_flaky = FALSE, is_healthy;

      for (guint j = 0; peer != group && j < peer->resources->len; j++)
        {
          const CsResource *resource = peer->resources->pdata[j];

          is_sick |= misses_check (resource) || reports_outage (resource);
          peers.has_silent |= misses_check (resource) && resource->check.has_timed_out;
          peers.has_hung |= misses_check (resource) && resource->check.evidence == CS_EVIDENCE_HUNG;
          is_flaky |= resource->check.is_flaky;
        }
      peers.has_sick |= is_sick;
      is_healthy = peer != group && !is_sick && peer->state == CS_GROUP_ONLINE;
      peers.has_healthy |= is_healthy;
      peers.has_clean |= is_healthy && !is_flaky;
    }
  return peers;
}

static gint64
get_window (const CsResource *resource)
{
  return MIN (resource->check.window_ms * G_TIME_SPAN_MILLISECOND, LASTING_US);
}

/* A slow instance passes for healthy until its next check has timed out. */
static gint64
get_time_to_miss (const CsResource *resource)
{
  gint64 ms = (gint64) cs_properties_get_uint (&resource->properties, CS_RESOURCE_HEALTH_CHECK_INTERVAL)
              + cs_properties_get_uint (&resource->properties, CS_RESOURCE_HEALTH_CHECK_TIMEOUT);

  return MIN (ms * G_TIME_SPAN_MILLISECOND, LASTING_US);
}

static gboolean
has_been_alone (CsEngine *self, CsResource *resource, gint64 duration_us)
{
  gint64 alone_us = cs_engine_resource_run (resource)->alone_us;

  return alone_us != 0 && cs_recovery_await (self, resource, alone_us + duration_us);
}

/* Returns how long the other instances get to show the same fault before the dependents of @resource leave. */
static gint64
get_patience (CsResource *resource, const Peers *peers)
{
  CsEvidence evidence = resource->check.evidence;
  gboolean is_gone = evidence == CS_EVIDENCE_HUNG || evidence == CS_EVIDENCE_NOT_LISTENING;
  gboolean is_slow = evidence == CS_EVIDENCE_BUSY || evidence == CS_EVIDENCE_STORAGE;

  if (!is_gone && !peers->has_clean)
    return LASTING_US;
  /* A busy server looks hung at first. If another one is silent too, the same load may have reached them all. */
  if (peers->has_silent && (is_slow || evidence == CS_EVIDENCE_HUNG))
    return MAX (get_window (resource), get_time_to_miss (resource));
  if (cs_engine_resource_run (resource)->was_shared || is_slow)
    return get_window (resource);
  /* The first miss was half an interval ago. After the rest of it, every instance has made a check since. */
  return is_gone ? 0 : get_window (resource) / 5;
}

static gboolean
has_dependent_here (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (self->model, group);

  for (guint i = 0; i < dependents->len; i++)
    if (cs_ownership_is_mine (self, dependents->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Whether @resource has stopped serving on this node without a request, and is not back yet. */
static gboolean
is_recovering (CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  const GArray *failures = resource->failures;

  return run->is_failing || cs_recovery_is_stopping (resource) || reports_outage (resource)
         || run->remains != CS_REMAINS_NONE || run->is_forced
         || (resource->state != CS_RESOURCE_ONLINE && run->last_online.since_us != 0 && failures->len > 0
             && g_array_index (failures, gint64, failures->len - 1) >= run->last_online.since_us);
}

/* Whether a restart of @resource has missed the check for as long as a running one may. */
static gboolean
is_slow_to_return (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);

  return run->times_online > 0 && run->starting_us != 0
         && cs_recovery_await (self, resource, run->starting_us + get_window (resource));
}

/* Follows the time for which @resource has been sick while another instance is healthy. */
void
cs_sick_instance_compare (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_over = !misses_check (resource) && cs_recovery_is_at (resource, CS_RECOVERY_IDLE);
  Peers peers = is_over ? (Peers){ FALSE } : survey_peers (resource->group);

  run->was_shared &= !is_over;
  if (!peers.has_healthy)
    run->alone_us = 0;
  if (!cs_health_is_sick (&resource->check))
    return;
  if (!peers.has_healthy)
    run->was_shared |= peers.has_sick;
  else if (run->alone_us == 0)
    run->alone_us = self->now.steady_us;
}

/* Whether all other instances may have the fault of @resource. They notice it, or its end, up to one window later. */
gboolean
cs_sick_instance_shares_fault (CsEngine *self, CsResource *resource)
{
  Peers peers = survey_peers (resource->group);

  if (peers.has_healthy)
    return resource->state == CS_RESOURCE_ONLINE && !has_been_alone (self, resource, get_window (resource));
  return peers.has_sick && (peers.has_hung || resource->check.evidence != CS_EVIDENCE_HUNG);
}

/* Whether the groups that need this node's instance @group should go to another, healthy instance. */
gboolean
cs_sick_instance_is_shunned (CsEngine *self, CsGroup *group)
{
  Peers peers = survey_peers (group);

  if (!peers.has_healthy || cs_group_is_held (group))
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      /* A move would undo a change of the port. Such an instance only gets no new dependents. */
      if (!cs_decide_wants (self, resource) || cs_resource_is_maintained (resource)
          || (resource->check.evidence == CS_EVIDENCE_OUTDATED && cs_local_state_is_up (resource)
              && has_dependent_here (self, group)))
        continue;
      if (is_recovering (resource) || is_slow_to_return (self, resource)
          || has_been_alone (self, resource, get_patience (resource, &peers)))
        return TRUE;
    }
  return FALSE;
}

/* @group belongs to another node, and may have changed. */
void
cs_sick_instance_note_peer (CsEngine *self, CsGroup *group)
{
  CsGroup *own = group->part == CS_PART_INSTANCE
                   ? cs_clone_get_instance (group->clone, cs_model_get_local_node_id (self->model))
                   : NULL;

  for (guint i = 0; own != NULL && cs_ownership_is_mine (self, own) && i < own->resources->len; i++)
    if (misses_check (own->resources->pdata[i]) || is_recovering (own->resources->pdata[i]))
      cs_engine_touch_resource (self, own->resources->pdata[i]);
}
