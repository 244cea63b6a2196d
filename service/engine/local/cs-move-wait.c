/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-move-wait.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-resource-query.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-ties.h"
#include "cs-timers.h"

/* A move stops nothing while a resource that it would stop is running a job, which the figure "move-wait-ms" shows.
 * The wait ends for good with the job, at that limit, or as soon as clients would suffer from it. */

#define POLL_US (250 * G_TIME_SPAN_MILLISECOND)

static guint
get_limit_ms (const CsResource *resource)
{
  guint limit_ms = 0;

  if (resource != NULL && resource->figures != NULL && resource->state == CS_RESOURCE_ONLINE)
    g_variant_lookup (resource->figures, "move-wait-ms", "u", &limit_ms);
  return limit_ms;
}

/* Returns the groups that stop when @group moves. */
static GPtrArray *
list_affected (CsEngine *self, CsGroup *group)
{
  GPtrArray *groups = cs_ties_collect (self->model, group);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < groups->len; i++)
    g_hash_table_add (seen, groups->pdata[i]);
  for (guint i = 0; i < groups->len; i++)
    {
      g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (self->model, groups->pdata[i]);

      for (guint j = 0; j < dependents->len; j++)
        {
          const CsLink *link = cs_group_links_find (self->model, dependents->pdata[j], groups->pdata[i]);

          if (link != NULL && cs_link_is_binding (link) && g_hash_table_add (seen, dependents->pdata[j]))
            g_ptr_array_add (groups, dependents->pdata[j]);
        }
    }
  return groups;
}

/* @group is nullable. */
static gboolean
is_ailing (CsGroup *group)
{
  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const CsResourceRun *run = cs_engine_resource_run (resource);

      if (cs_probe_is_desired (resource)
          && (resource->state != CS_RESOURCE_ONLINE || run->is_failing || run->recovery.step == CS_RECOVERY_LEAVING
              || cs_health_is_sick (&resource->check)))
        return TRUE;
    }
  return group != NULL && cs_resources_find_degradation (group->resources, "outage") != NULL;
}

static guint64
get_move (CsEngine *self, const CsGroup *group)
{
  return cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "MovingTo");
}

static gboolean
is_urgent (CsEngine *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);
  const char *node = cs_group_get_owner (group),
             *keeper = cs_parts[group->part].shares_failovers ? group->clone->id : group->id;

  for (guint i = 0; i < links->len; i++)
    {
      CsGroup *provider = cs_model_get_group (self->model, g_array_index (links, CsLink, i).provider);

      if (provider != NULL && cs_group_is_clone (provider) && is_ailing (cs_clone_get_instance (provider, node)))
        return TRUE;
    }
  return is_ailing (group) || (group->clone != NULL && is_ailing (cs_clone_get_instance (group->clone, node)))
         || (cs_ownership_is_moving (group)
             && cs_engine_get_revision (self, CS_OBJECT_GROUP, keeper, "Failovers") == get_move (self, group));
}

/* Returns: (nullable): the resource with the longest limit among those that a move of @group should wait for */
static CsResource *
find_busy (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) groups = NULL;
  CsResource *busy = NULL;

  if (group->part == CS_PART_INSTANCE || cs_ownership_is_released (group))
    return NULL;
  groups = list_affected (self, group);
  for (guint i = 0; i < groups->len; i++)
    {
      const GPtrArray *resources = ((CsGroup *) groups->pdata[i])->resources;

      for (guint j = 0; j < resources->len; j++)
        if (get_limit_ms (resources->pdata[j]) > get_limit_ms (busy))
          busy = resources->pdata[j];
    }
  for (guint i = 0; busy != NULL && i < groups->len; i++)
    if (is_urgent (self, groups->pdata[i]))
      return NULL;
  return busy;
}

/* Whether one of @resources belongs to a group whose move waits for a job. Valid on every node. */
gboolean
cs_move_wait_concerns (CsEngine *self, const GPtrArray *resources)
{
  CsGroup *last = NULL;

  for (guint i = 0; i < resources->len; i++)
    {
      CsGroup *group = ((CsResource *) resources->pdata[i])->group;

      if (group != NULL && group != last && cs_ownership_is_moving (group) && find_busy (self, group) != NULL)
        return TRUE;
      last = group;
    }
  return FALSE;
}

/* Returns: (nullable): what a move of @group waits for. Valid on every node. */
char *
cs_move_wait_describe (CsEngine *self, CsGroup *group)
{
  CsResource *busy = find_busy (self, group);

  if (busy == NULL)
    return NULL;
  return g_strdup_printf (_ ("“%s” is running a job, for which the move waits up to %s"), cs_resource_get_name (busy),
                          CS_DURATION (get_limit_ms (busy)));
}

/* Returns: (nullable): the module's words for a service that was stopped outside the cluster, and that a move of @group
 * would start. Valid on every node. */
char *
cs_move_wait_find_stopped (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) groups = group->part != CS_PART_INSTANCE ? list_affected (self, group) : g_ptr_array_new ();

  for (guint i = 0; i < groups->len; i++)
    {
      const GPtrArray *resources = ((CsGroup *) groups->pdata[i])->resources;

      for (guint j = 0; j < resources->len; j++)
        if (cs_resource_get_outside_stop (resources->pdata[j]) != NULL)
          return g_strdup (cs_resource_get_outside_stop (resources->pdata[j]));
    }
  return NULL;
}

/* Whether @group, which is to move, keeps running for now. */
gboolean
cs_move_wait_holds (CsEngine *self, CsGroup *group)
{
  const CsGroupRun *run = cs_engine_group_run (group);

  return run->waits_since_us != 0 && cs_ownership_is_mine (self, group);
}

/* Looks at a group of this node, before its resources are reconciled. */
void
cs_move_wait_look (CsEngine *self, CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  guint64 move = cs_ownership_is_moving (group) && self->is_settled ? get_move (self, group) : 0;
  gint64 now = self->now.steady_us, since = move != run->awaited_move ? now : run->waits_since_us;
  gboolean waits = move != 0 && since != 0 && !self->shutdown->is_begun
                   && now < since + get_limit_ms (find_busy (self, group)) * G_TIME_SPAN_MILLISECOND;

  if (waits)
    cs_timers_set (self->timers, CS_TIMER_MOVE_WAIT, group->id, now + POLL_US);
  else if (run->waits_since_us != 0)
    {
      cs_engine_widen_pass (group);
      cs_engine_mark_group (self, group->clone);
    }
  run->awaited_move = move;
  run->waits_since_us = waits ? since : 0;
}
