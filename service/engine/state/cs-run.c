/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-engine-private.h"

/* What the engine keeps about resources and groups while they run. */

static void
resource_run_free (gpointer data)
{
  CsResourceRun *run = data;

  g_free (run->retry.cause);
  g_clear_pointer (&run->decision, g_variant_unref);
  g_free (run);
}

static void
group_run_free (gpointer data)
{
  CsGroupRun *run = data;

  g_ptr_array_unref (run->touched);
  g_clear_pointer (&run->said, g_variant_unref);
  g_clear_pointer (&run->decision, g_variant_unref);
  g_free (run);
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

static void
mark_dirty (CsEngine *self,
            CsGroup  *group)
{
  CsGroupRun *run = cs_engine_group_run (group);

  if (run->is_dirty)
    return;
  run->is_dirty = TRUE;
  g_ptr_array_add (self->dirty, g_strdup (group->id));
}

/* All resources of the group are to be looked at: its configuration changed. */
void
cs_engine_mark_group (CsEngine *self,
                      CsGroup  *group)
{
  if (group == NULL)
    return;
  cs_engine_group_run (group)->is_dirty_whole = TRUE;
  mark_dirty (self, group);
}

static void
touch_resource (CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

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
  mark_dirty (self, resource->group);
  if (!cs_engine_group_run (resource->group)->is_dirty_whole)
    touch_resource (resource);
}

/* Whom it keeps running, however far up, and who waits for it. */
static void
touch_dependents (CsResource *resource)
{
  for (guint i = 0; i < resource->dependents->len; i++)
    {
      CsResource *dependent = resource->dependents->pdata[i];
      gboolean is_new = !cs_engine_resource_run (dependent)->is_touched;

      touch_resource (dependent);
      if (is_new && dependent->state != CS_RESOURCE_OFFLINE && dependent->state != CS_RESOURCE_FAILED)
        touch_dependents (dependent);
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
  mark_dirty (self, resource->group);
  if (cs_engine_group_run (resource->group)->is_dirty_whole)
    return;
  touch_resource (resource);
  touch_dependents (resource);
  ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : g_ptr_array_new ();
  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self->model, ids->pdata[i]);

      if (provider != NULL && provider->group == resource->group)
        touch_resource (provider);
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

char *
cs_engine_key (CsObjectKind  kind,
               const char   *id,
               const char   *property)
{
  static const char *const folders[CS_N_OBJECT_KINDS] = {
    [CS_OBJECT_CLUSTER] = "/cluster",
    [CS_OBJECT_NODE] = "/nodes/",
    [CS_OBJECT_GROUP] = "/groups/",
    [CS_OBJECT_RESOURCE] = "/resources/",
    [CS_OBJECT_RESOURCE_TYPE] = "/types/",
    [CS_OBJECT_FENCE_DEVICE] = "/fence-devices/",
    [CS_OBJECT_NETWORK] = "/networks/",
    [CS_OBJECT_NETWORK_INTERFACE] = "/interfaces/",
  };

  g_return_val_if_fail (folders[kind] != NULL, NULL);
  return g_strconcat (folders[kind], id, property != NULL ? "/" : NULL, property, NULL);
}

void
cs_engine_give_order (CsEngine    *self,
                      CsResource  *resource,
                      CsOrderKind  kind)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsAction *action = g_new0 (CsAction, 1);
  /* A monitor that is to end what another one left does not know the resource. */
  gboolean needs_config = kind == CS_ORDER_ONLINE || kind == CS_ORDER_UPDATE || (kind == CS_ORDER_TERMINATE && (run->is_left || run->is_confirmed)) ||
                          (kind == CS_ORDER_OFFLINE && cs_probes_has_copy (self, resource));

  if (kind != CS_ORDER_UPDATE)
    {
      run->run++;
      run->order_us = self->now.steady_us;
    }
  self->watch.runs |= kind == CS_ORDER_ONLINE;
  action->kind = CS_ACTION_ORDER;
  action->order = cs_order_new (kind, resource->id, run->run, needs_config ? cs_monitoring_config (self, resource, kind == CS_ORDER_ONLINE) : NULL);
  g_ptr_array_add (self->actions, action);
  cs_probes_note_order (self, resource, kind);
}

void
cs_engine_set_state (CsEngine        *self,
                     CsResource      *resource,
                     CsResourceState  state,
                     const char      *detail)
{
  /* A start that waits for its turn is reported as it was: nobody needs to look at it again. */
  gboolean is_seen = resource->state != state || g_strcmp0 (resource->detail, detail) != 0;

  if (resource->state != state)
    {
      cs_engine_resource_run (resource)->is_failing = FALSE;
      if (state != CS_RESOURCE_OFFLINE_PENDING)
        cs_remains_forget (self, resource);
      if (state != CS_RESOURCE_OFFLINE && state != CS_RESOURCE_FAILED)
        cs_engine_set_reason (self, resource, NULL); /* it said why the resource was down */
      if ((state == CS_RESOURCE_ONLINE || state == CS_RESOURCE_ONLINE_PENDING) && cs_engine_resource_run (resource)->retry.cause != NULL)
        cs_retry_cancel (self, resource);
      cs_retry_note_leaving_state (self, resource);
      resource->state = state;
      resource->state_since_us = self->now.wall_us;
    }
  cs_engine_resource_run (resource)->here = state;
  self->watch.has_stopped |= state == CS_RESOURCE_OFFLINE || state == CS_RESOURCE_FAILED;
  if (is_seen)
    {
      g_free (resource->detail);
      resource->detail = g_strdup (detail);
      cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
    }
  cs_gossip_note_resource (self, resource);
  cs_engine_mark_resource (self, resource);
}

void
cs_engine_set_reason (CsEngine   *self,
                      CsResource *resource,
                      const char *reason)
{
  if (g_strcmp0 (resource->reason, reason) == 0)
    return;
  g_free (resource->reason);
  resource->reason = g_strdup (reason);
  cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
  cs_gossip_note_resource (self, resource);
}
