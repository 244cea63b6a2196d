/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-local-state.h"
#include "cs-phase.h"
#include "cs-probe-state.h"
#include "cs-reach.h"
#include "cs-recovery-state.h"
#include "cs-resource-query.h"
#include "cs-retry.h"
#include "cs-run.h"
#include "cs-stand-in-support.h"

/* Whether a node without quorum could serve the addresses of a group: its own instances, and its firewall. */

#define UNPINGED_ROUNDS 5
#define PROBE_US G_TIME_SPAN_SECOND

/* Returns this node's instances of the clones that @group needs beside it. */
static GPtrArray *
list_instances (CsEngine *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);
  GPtrArray *instances = g_ptr_array_new ();

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (self->model, link->provider);

      if (cs_link_is_binding (link) && (link->flags & CS_LINK_SAME_NODE) && cs_group_is_clone (provider))
        g_ptr_array_add (instances, cs_clone_get_instance (provider, cs_model_get_local_node_id (self->model)));
    }
  return instances;
}

static CsSupport
judge_resource (CsResource *resource)
{
  if (!cs_local_state_is_up (resource) || cs_resource_find_degradation (resource, "outage") != NULL)
    return CS_SUPPORT_DOWN;
  if (cs_health_is_sick (&resource->check))
    return CS_SUPPORT_SICK;
  return cs_health_is_unproven (&resource->check) ? CS_SUPPORT_UNPROVEN : CS_SUPPORT_HEALTHY;
}

/* A firewall that drops everything still lets the holder answer ARP. It shows as a gateway that no longer answers
 * pings. */
static gboolean
is_holder_filtered (CsEngine *self, CsGroup *group)
{
  const CsReachGroup *entry = g_hash_table_lookup (self->reach->groups, group->id);
  const CsGroupRun *run = cs_engine_group_run (group);

  if (entry == NULL || run->holder.n_unpinged < UNPINGED_ROUNDS
      || (group->stand_in == NULL && run->stand_in.released_us == 0))
    return FALSE;
  for (guint i = 0; i < entry->addresses->len; i++)
    {
      const char *key = ((CsReachAddress *) entry->addresses->pdata[i])->path_key;

      if (key != NULL
          && cs_reach_get_sighting (self, cs_model_get_local_node_id (self->model), key)->sight == CS_SIGHT_LOST)
        return TRUE;
    }
  return FALSE;
}

CsSupport
cs_stand_in_support_judge (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) instances = list_instances (self, group);
  CsSupport worst = is_holder_filtered (self, group) ? CS_SUPPORT_SICK : CS_SUPPORT_HEALTHY;

  for (guint i = 0; i < instances->len; i++)
    {
      const CsGroup *instance = instances->pdata[i];

      if (cs_activity_of_group (instance) == CS_ACTIVITY_NONE)
        return CS_SUPPORT_DOWN;
      for (guint j = 0; j < instance->resources->len; j++)
        if (cs_probe_is_desired (instance->resources->pdata[j]))
          worst = MAX (worst, judge_resource (instance->resources->pdata[j]));
    }
  return worst;
}

/* Whether the log says that the instances for @group run on this node. */
gboolean
cs_stand_in_support_is_recorded (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) instances = list_instances (self, group);

  for (guint i = 0; i < instances->len; i++)
    if (((CsGroup *) instances->pdata[i])->stand_in != NULL
        || cs_phase_read (self, instances->pdata[i]).kind != CS_PHASE_ONLINE)
      return FALSE;
  return TRUE;
}

/* A person or systemd may have started the server of an instance. It is then adopted instead of restarted. */
void
cs_stand_in_support_probe (CsEngine *self, CsGroup *instance)
{
  for (guint i = 0; i < instance->resources->len; i++)
    {
      CsResource *resource = instance->resources->pdata[i];
      const CsProbeEntry *entry = cs_probe_get_entry (self, resource);

      if (cs_activity_of_resource (resource) != CS_ACTIVITY_NONE || !cs_probe_is_desired (resource))
        continue;
      if (entry->own.result == CS_PROBE_RUNNING && cs_recovery_is_at (resource, CS_RECOVERY_WAITING))
        cs_retry_now (self, resource);
      else if (entry->serial == 0 && !entry->is_queued && self->now.steady_us >= entry->asked_us + PROBE_US)
        cs_probe_enqueue (self, resource);
    }
}
