/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-migration-record.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-watch.h"

CsActivity
cs_activity_of_resource (CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);

  if (!cs_resource_state_is_down (run->here))
    return CS_ACTIVITY_MONITORED;
  return run->is_left ? CS_ACTIVITY_LEFTOVER : CS_ACTIVITY_NONE;
}

static CsActivity
get_highest (const GPtrArray *resources)
{
  CsActivity highest = CS_ACTIVITY_NONE;

  for (guint i = 0; i < resources->len && highest != CS_ACTIVITY_MONITORED; i++)
    highest = MAX (cs_activity_of_resource (resources->pdata[i]), highest);
  return highest;
}

/* Until the engine is settled, this misses the resources of monitors that have not reattached. */
CsActivity
cs_activity_of_group (const CsGroup *group)
{
  return get_highest (group->resources);
}

/* Whether nothing of @group is active here, except what cs-abandon.c has given up on. */
gboolean
cs_activity_permits_handover (const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_activity_of_resource (group->resources->pdata[i]) != CS_ACTIVITY_NONE
        && !cs_engine_resource_run (group->resources->pdata[i])->is_abandoned)
      return FALSE;
  return TRUE;
}

CsActivity
cs_activity_of_node (CsEngine *self)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  return get_highest (resources);
}

/* Harmless groups count while the node has quorum, because only a working service gives up their addresses. */
static gboolean
is_dangerous (CsEngine *self, CsResource *resource)
{
  return cs_activity_of_resource (resource) != CS_ACTIVITY_NONE
         && (resource->group == NULL || cs_lease_is_connected (self)
             || !cs_lease_is_irrelevant (self, resource->group));
}

/* Whether anything is active here that must not run twice. Every renewal of the lease asks, so the resource that was
 * found last time is tried first. */
gboolean
cs_activity_is_dangerous (CsEngine *self)
{
  CsResource *last = self->watch->busy_id != NULL ? cs_model_get_resource (self->model, self->watch->busy_id) : NULL;
  g_autoptr (GPtrArray) resources = NULL;

  if (last != NULL && !cs_resource_is_cloned (last) && is_dangerous (self, last))
    return TRUE;
  resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);
  for (guint i = 0; i < resources->len; i++)
    if (is_dangerous (self, resources->pdata[i]))
      {
        g_free (self->watch->busy_id);
        self->watch->busy_id = g_strdup (((CsResource *) resources->pdata[i])->id);
        return TRUE;
      }
  return FALSE;
}

/* This runs in every turn, so it uses a cached answer that the functions below maintain. */
gboolean
cs_activity_needs_watchdog (CsEngine *self)
{
  return !self->watch->is_idle || (self->watch->unknown_leftovers != NULL && self->watch->unknown_leftovers->len > 0)
         || (self->watch->strangers != NULL && g_hash_table_size (self->watch->strangers) > 0);
}

void
cs_activity_note_start (CsEngine *self)
{
  self->watch->is_idle = FALSE;
}

void
cs_activity_note_stop (CsEngine *self)
{
  self->watch->has_stopped = TRUE;
}

void
cs_activity_note_stranger (CsEngine *self, const char *id, gboolean is_active)
{
  if (self->watch->strangers == NULL)
    self->watch->strangers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  if (is_active)
    g_hash_table_add (self->watch->strangers, g_strdup (id));
  else
    g_hash_table_remove (self->watch->strangers, id);
}

/* A restarted service can start from a database that lacks the resource @id. It cannot terminate what a dead monitor or
 * a migration has left of it, because that needs its configuration. */
void
cs_activity_note_unknown_leftover (CsEngine *self, const char *id)
{
  if (self->watch->unknown_leftovers == NULL)
    self->watch->unknown_leftovers = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_add (self->watch->unknown_leftovers, g_strdup (id));
}

/* Returns the id of such a resource that the database has by now, or NULL. Once this node is admitted, its database is
 * current, so the other resources have been deleted. */
char *
cs_activity_take_known_leftover (CsEngine *self)
{
  GPtrArray *ids = self->watch->unknown_leftovers;
  CsNode *here;

  if (ids == NULL || ids->len == 0)
    return NULL;
  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *resource = cs_model_get_resource (self->model, ids->pdata[i]);

      if (resource != NULL && !cs_resource_is_cloned (resource))
        {
          /* The end of the turn counts it as any other resource. */
          cs_activity_note_start (self);
          cs_activity_note_stop (self);
          return g_ptr_array_steal_index (ids, i);
        }
    }
  here = cs_presence_get_local_node (self);
  if (here != NULL && cs_node_is_admitted (here))
    g_ptr_array_set_size (ids, 0);
  return NULL;
}

/* Nothing on the target can refuse the copy of an OCF agent, so it may arrive even after a termination. */
static gboolean
may_receive_copy (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    {
      CsMigration migration = cs_migration_read (groups->pdata[i]);
      const CsResource *guest;

      if ((migration.state != CS_MIGRATION_PREPARING && migration.state != CS_MIGRATION_COPYING)
          || !g_str_equal (migration.target, cs_model_get_local_node_id (self->model)))
        continue;
      guest = cs_model_get_resource (self->model, migration.resource);
      if (guest != NULL && guest->type != NULL && !guest->type->migrates_by_default)
        return TRUE;
    }
  return FALSE;
}

void
cs_activity_recount (CsEngine *self)
{
  self->watch->is_idle = self->is_settled && !cs_activity_is_dangerous (self) && !may_receive_copy (self);
}

/* Runs at the end of a turn. */
void
cs_activity_look (CsEngine *self)
{
  if (!self->watch->is_idle && (self->watch->has_stopped || self->lease->is_over || self->shutdown->is_begun))
    cs_activity_recount (self);
  self->watch->has_stopped = FALSE;
}
