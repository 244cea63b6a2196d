/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-run.h"

/* What the engine keeps about resources and groups while they run. */

static void
resource_run_free (gpointer data)
{
  CsResourceRun *run = data;

  g_free (run->recovery.cause);
  if (run->check.wire != NULL)
    g_variant_unref (run->check.wire);
  if (run->health != NULL)
    g_variant_unref (run->health);
  g_clear_pointer (&run->decision, g_variant_unref);
  g_free (run);
}

static void
group_run_free (gpointer data)
{
  CsGroupRun *run = data;

  g_ptr_array_unref (run->touched);
  g_strfreev (run->candidates);
  g_free (run->migration.error);
  if (run->migration.failed_targets != NULL)
    g_hash_table_unref (run->migration.failed_targets);
  if (run->said != NULL)
    g_variant_unref (run->said);
  g_clear_pointer (&run->decision, g_variant_unref);
  g_free (run);
}

CsRuns *
cs_runs_new (void)
{
  CsRuns *self = g_new0 (CsRuns, 1);

  self->dirty = g_ptr_array_new_with_free_func (g_free);
  return self;
}

void
cs_runs_free (CsRuns *self)
{
  g_ptr_array_unref (self->dirty);
  g_free (self);
}

CsResourceRun *
cs_engine_resource_run (CsResource *resource)
{
  if (resource->engine == NULL)
    {
      resource->engine = g_new0 (CsResourceRun, 1);
      resource->engine_free = resource_run_free;
    }
  return resource->engine;
}

CsGroupRun *
cs_engine_group_run (CsGroup *group)
{
  if (group->engine == NULL)
    {
      group->engine = g_new0 (CsGroupRun, 1);
      group->engine_free = group_run_free;
      ((CsGroupRun *) group->engine)->touched = g_ptr_array_new ();
    }
  return group->engine;
}

/* The group is to be looked at, but none of its resources. */
void
cs_engine_touch_group (CsEngine *self,
                       CsGroup  *group)
{
  CsGroupRun *run = cs_engine_group_run (group);

  if (run->is_dirty)
    return;
  run->is_dirty = TRUE;
  g_ptr_array_add (self->runs->dirty, g_strdup (group->id));
}

/* All resources of the group are to be looked at: its configuration changed. */
void
cs_engine_mark_group (CsEngine *self,
                      CsGroup  *group)
{
  if (group == NULL)
    return;
  for (guint i = 0; cs_group_is_clone (group) && i < group->instances->len; i++)
    cs_engine_mark_group (self, group->instances->pdata[i]);
  for (guint i = 0; cs_group_is_clone (group) && i < group->primaries->len; i++)
    cs_engine_mark_group (self, group->primaries->pdata[i]);
  cs_engine_group_run (group)->is_dirty_whole = TRUE;
  cs_engine_touch_group (self, group);
}

/* In a clone, a resource may depend on one in another part. */
static void
touch_resource (CsEngine   *self,
                CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (resource->definition != NULL)
    cs_engine_touch_group (self, resource->group);
  if (run->is_touched || resource->group == NULL)
    return;
  run->is_touched = TRUE;
  g_ptr_array_add (cs_engine_group_run (resource->group)->touched, resource);
}

/* It alone is to be looked at. */
void
cs_engine_touch_resource (CsEngine   *self,
                          CsResource *resource)
{
  if (resource->group == NULL)
    return;
  cs_engine_touch_group (self, resource->group);
  if (!cs_engine_group_run (resource->group)->is_dirty_whole)
    touch_resource (self, resource);
}

/* Whom it keeps running, however far up, and who waits for it. */
static void
touch_dependents (CsEngine   *self,
                  CsResource *resource)
{
  for (guint i = 0; i < resource->dependents->len; i++)
    {
      CsResource *dependent = resource->dependents->pdata[i];
      gboolean is_new = !cs_engine_resource_run (dependent)->is_touched;

      touch_resource (self, dependent);
      if (is_new && dependent->state != CS_RESOURCE_OFFLINE && dependent->state != CS_RESOURCE_FAILED)
        touch_dependents (self, dependent);
    }
}

/* The state of a resource changed: it is to be looked at, with those who wait for it or that wait for it to go down. */
void
cs_engine_mark_resource (CsEngine   *self,
                         CsResource *resource)
{
  g_autoptr(GPtrArray) ids = NULL;

  if (resource->group == NULL)
    return;
  cs_engine_touch_group (self, resource->group);
  if (cs_engine_group_run (resource->group)->is_dirty_whole && resource->definition == NULL)
    return;
  touch_resource (self, resource);
  touch_dependents (self, resource);
  ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : g_ptr_array_new ();
  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self->model, ids->pdata[i]);

      if (provider != NULL && (provider->group == resource->group || resource->definition != NULL))
        touch_resource (self, provider);
    }
}

/* Of pointers to groups: what has more Priority comes first. */
int
cs_engine_compare_priorities (gconstpointer a,
                              gconstpointer b)
{
  CsGroup *first = *(CsGroup *const *) a, *second = *(CsGroup *const *) b;
  guint one = cs_properties_get_uint (&first->properties, CS_GROUP_PRIORITY), other = cs_properties_get_uint (&second->properties, CS_GROUP_PRIORITY);

  return one != other ? (one > other ? -1 : 1) : strcmp (first->id, second->id);
}

void
cs_engine_mark_all (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  g_ptr_array_sort (groups, cs_engine_compare_priorities);
  for (guint i = 0; i < groups->len; i++)
    cs_engine_mark_group (self, groups->pdata[i]);
}

/* Makes the pass that is looking at @group reconcile all of its resources. It schedules no further pass. */
void
cs_engine_widen_pass (CsGroup *group)
{
  cs_engine_group_run (group)->is_dirty_whole = TRUE;
}

/* Takes the first group off the dirty list, which must not be empty. Returns NULL if that group was deleted. */
CsGroup *
cs_engine_take_dirty (CsEngine *self)
{
  g_autofree char *id = g_ptr_array_steal_index (self->runs->dirty, 0);
  CsGroup *group = cs_model_get_group (self->model, id);

  if (group != NULL)
    cs_engine_group_run (group)->is_dirty = FALSE;
  return group;
}

/* Returns: (transfer container): the resources of @group to look at. Call cs_engine_untouch() as each has its turn. */
GPtrArray *
cs_engine_take_touched (CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  g_autoptr(GPtrArray) touched = run->touched;
  GPtrArray *these = run->is_dirty_whole ? group->resources : touched;

  run->touched = g_ptr_array_new ();
  run->is_dirty_whole = FALSE;
  return g_ptr_array_ref (these);
}

void
cs_engine_untouch (CsResource *resource)
{
  cs_engine_resource_run (resource)->is_touched = FALSE;
}

void
cs_run_set_asked (CsResource *resource, CsAsk asks, gboolean is_asked)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->asks = is_asked ? run->asks | asks : run->asks & ~asks;
}

void
cs_run_set_decision (CsResource *resource, GVariant *event)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  g_clear_pointer (&run->decision, g_variant_unref);
  run->decision = g_variant_ref (event);
}

void
cs_run_set_group_decision (CsGroup *group, GVariant *event)
{
  CsGroupRun *run = cs_engine_group_run (group);

  g_clear_pointer (&run->decision, g_variant_unref);
  run->decision = g_variant_ref (event);
}

/* Sets the state that users see. @since_us is the wall time at which it began, or 0 for the time of this change.
 * Returns whether the state or its time has changed. */
gboolean
cs_run_set_group_state (CsEngine *self, CsGroup *group, CsGroupState state, gint64 since_us)
{
  CsGroupRun *run = cs_engine_group_run (group);

  if (state == group->state && (since_us == 0 || since_us == run->since_us))
    return FALSE;
  group->state = state;
  run->since_us = since_us != 0 ? since_us : self->now.wall_us;
  return TRUE;
}
