/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-agreed-time.h"
#include "cs-commit.h"
#include "cs-deadlines.h"
#include "cs-doubt.h"
#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-object-keys.h"
#include "cs-presence.h"
#include "cs-timers.h"

/* What was asked "until" a time ends by itself then: a hold, maintenance, a pause, a timed offline. */

/* The wall clock may be set meanwhile: nobody sleeps longer than this without looking at it. */
#define LOOK_AGAIN_US (60 * G_USEC_PER_SEC)
/* A change that the storage refused is tried again after this. */
#define TRY_AGAIN_US (30 * G_USEC_PER_SEC)
#define AWAIT_OTHERS_US G_USEC_PER_SEC

static guint64
hold_until (CsGroup *group)
{
  guint64 until = 0;

  g_variant_lookup (cs_properties_get (&group->properties, CS_GROUP_HOLD), "until", "t", &until);
  return until;
}

static guint64
earlier (guint64 a,
         guint64 b)
{
  if (a == 0 || b == 0)
    return MAX (a, b);
  return MIN (a, b);
}

static guint64
next_of (CsEngine     *self,
         CsObjectKind  kind,
         const char   *id)
{
  CsNode *node = cs_model_get_node (self->model, id);
  CsGroup *group = cs_model_get_group (self->model, id);
  CsResource *resource = cs_model_get_resource (self->model, id);

  if ((group != NULL && group->clone != NULL) || (resource != NULL && resource->definition != NULL))
    return 0; /* the setting belongs to the clone */
  if (kind == CS_OBJECT_CLUSTER)
    return cs_properties_get_uint64 (cs_model_get_cluster (self->model), CS_CLUSTER_MAINTENANCE_UNTIL);
  if (kind == CS_OBJECT_NODE && node != NULL)
    return cs_properties_get_uint64 (&node->properties, CS_NODE_PAUSE_UNTIL);
  if (kind == CS_OBJECT_GROUP && group != NULL)
    return earlier (earlier (hold_until (group), cs_properties_get_uint64 (&group->properties, CS_GROUP_OFFLINE_UNTIL)),
                    cs_properties_get_uint64 (&group->properties, CS_GROUP_MAINTENANCE_UNTIL));
  if (kind == CS_OBJECT_RESOURCE && resource != NULL)
    return earlier (cs_properties_get_uint64 (&resource->properties, CS_RESOURCE_MAINTENANCE_UNTIL),
                    cs_properties_get_uint64 (&resource->properties, CS_RESOURCE_OFFLINE_UNTIL));
  return 0;
}

/* Sets or unsets the timer of an object after its configuration changed. */
void
cs_deadlines_arm (CsEngine     *self,
                  CsObjectKind  kind,
                  const char   *id)
{
  CsTimerKind timer = kind == CS_OBJECT_NODE ? CS_TIMER_NODE_UNTIL : kind == CS_OBJECT_RESOURCE ? CS_TIMER_RESOURCE_UNTIL : CS_TIMER_GROUP_UNTIL;
  guint64 until = next_of (self, kind, id);

  if (until == 0)
    cs_timers_clear (self->timers, timer, id);
  else
    cs_timers_set (self->timers, timer, id, self->now.steady_us + CLAMP ((gint64) MIN (until, G_MAXINT64) - cs_agreed_time_get (self), 0, LOOK_AGAIN_US));
}

static gboolean
is_over (CsEngine *self,
         guint64   until)
{
  return until != 0 && until <= G_MAXINT64 && (gint64) until <= cs_agreed_time_get (self);
}

/* Likewise, and only if it is still as it is now: who said something else meanwhile has the last word. */
static void
drop_if_unchanged (CsEngine      *self,
                   CsTransaction *change,
                   CsObjectKind   kind,
                   const char    *id,
                   const char    *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  if (value != NULL)
    cs_transaction_add_condition (change, CS_CONDITION_EQUAL, key, value, 0);
  cs_transaction_delete (change, key);
}

static void
end_maintenance (CsEngine      *self,
                 CsTransaction *change,
                 CsObjectKind   kind,
                 const char    *id)
{
  cs_engine_unset (change, kind, id, "Maintenance");
  cs_engine_unset (change, kind, id, "MaintenanceReason");
  drop_if_unchanged (self, change, kind, id, "MaintenanceUntil");
}

static void
end_group (CsEngine      *self,
           CsGroup       *group,
           CsTransaction *change)
{
  g_autofree char *key = NULL;

  if (is_over (self, cs_properties_get_uint64 (&group->properties, CS_GROUP_MAINTENANCE_UNTIL)))
    end_maintenance (self, change, CS_OBJECT_GROUP, group->id);
  if (is_over (self, hold_until (group)))
    drop_if_unchanged (self, change, CS_OBJECT_GROUP, group->id, "Hold");
  if (!is_over (self, cs_properties_get_uint64 (&group->properties, CS_GROUP_OFFLINE_UNTIL)))
    return;
  drop_if_unchanged (self, change, CS_OBJECT_GROUP, group->id, "OfflineUntil");
  key = cs_engine_key (CS_OBJECT_GROUP, group->id, "PersistentState");
  cs_transaction_set (change, key, g_variant_new_boolean (TRUE));
}

static void
end_resource (CsEngine      *self,
              CsResource    *resource,
              CsTransaction *change)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_RESOURCE, resource->id, "PersistentState");

  if (is_over (self, cs_properties_get_uint64 (&resource->properties, CS_RESOURCE_MAINTENANCE_UNTIL)))
    end_maintenance (self, change, CS_OBJECT_RESOURCE, resource->id);
  if (!is_over (self, cs_properties_get_uint64 (&resource->properties, CS_RESOURCE_OFFLINE_UNTIL)))
    return;
  drop_if_unchanged (self, change, CS_OBJECT_RESOURCE, resource->id, "OfflineUntil");
  if (resource->group != NULL && cs_properties_get_boolean (&resource->group->properties, CS_GROUP_PERSISTENT_STATE))
    cs_engine_unset (change, CS_OBJECT_RESOURCE, resource->id, "PersistentState");
  else
    cs_transaction_set (change, key, g_variant_new_string ("online"));
}

static void
end_node (CsEngine      *self,
          CsNode        *node,
          CsTransaction *change)
{
  cs_engine_unset (change, CS_OBJECT_NODE, node->id, "Paused");
  drop_if_unchanged (self, change, CS_OBJECT_NODE, node->id, "PauseUntil");
  cs_engine_unset (change, CS_OBJECT_NODE, node->id, "PauseReason");
  cs_drain_forget (self, change, node);
}

/* The timer of an object went off. */
void
cs_deadlines_reached (CsEngine    *self,
                      CsTimerKind  kind,
                      const char  *id)
{
  CsNode *node = cs_model_get_node (self->model, id);
  CsGroup *group = cs_model_get_group (self->model, id);
  CsResource *resource = cs_model_get_resource (self->model, id);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, NULL);
  CsObjectKind object_kind = *id == '\0' ? CS_OBJECT_CLUSTER : kind == CS_TIMER_NODE_UNTIL ? CS_OBJECT_NODE : kind == CS_TIMER_GROUP_UNTIL ? CS_OBJECT_GROUP : CS_OBJECT_RESOURCE;
  g_autofree char *path = cs_path_build (object_kind, id);
  const char *name = cs_model_get_name (self->model, object_kind, id);

  if (!self->presence->membership->has_quorum) /* it has only its own clock to go by */
    {
      cs_timers_set (self->timers, kind, id, self->now.steady_us + AWAIT_OTHERS_US);
      return;
    }
  if (object_kind == CS_OBJECT_CLUSTER && is_over (self, next_of (self, object_kind, id)))
    end_maintenance (self, change, object_kind, id);
  else if (kind == CS_TIMER_NODE_UNTIL && node != NULL && is_over (self, cs_properties_get_uint64 (&node->properties, CS_NODE_PAUSE_UNTIL)))
    end_node (self, node, change);
  else if (kind == CS_TIMER_GROUP_UNTIL && group != NULL)
    end_group (self, group, change);
  else if (kind == CS_TIMER_RESOURCE_UNTIL && resource != NULL)
    end_resource (self, resource, change);
  if (change->changes->len == 0)
    {
      cs_deadlines_arm (self, object_kind, id); /* the wall clock was set back meanwhile */
      return;
    }
  change->summary = g_strdup_printf (_("A temporary setting of “%s” expired"), name);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "until-reached", path, name, "until", NULL, change->summary));
  cs_doubts_add_rounds (self, change);
  cs_engine_commit (self, g_steal_pointer (&change), NULL);
  cs_timers_set (self->timers, kind, id, self->now.steady_us + TRY_AGAIN_US);
}
