/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-definition-sync.h"
#include "cs-definitions.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-recovery-state.h"
#include "cs-resource-config.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-timers.h"

/*
 * When this node calls a module's sync_definition: after a change of the owner, of the saved state or of a watched
 * file, before a group leaves, and regularly. Every node does so, also one that is no longer a possible owner.
 */

#define PERIOD_US (40 * G_TIME_SPAN_SECOND)
/* The pause after a failure doubles from this up to PERIOD_US. */
#define RETRY_US G_TIME_SPAN_SECOND
/* A module that hangs must not keep a group on its node. A change that it has not saved becomes a conflict. */
#define HOLD_US (5 * G_TIME_SPAN_SECOND)
/* A move, a drain and a shutdown wait this long for the definition to follow its group. */
#define FOLLOW_US (10 * G_TIME_SPAN_SECOND)

static gboolean
may_sync (CsEngine *self, CsResource *resource)
{
  return cs_definitions_apply (self, resource) && self->is_settled && cs_lease_is_held (self)
         && cs_presence_get_local_node (self) != NULL;
}

static guint64
get_move (CsEngine *self, const CsGroup *group)
{
  return cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "MovingTo");
}

static void
give_order (CsEngine *self, CsResource *resource, CsDefinitionRun *sync)
{
  g_autoptr (GVariant) plain = g_variant_ref_sink (cs_resource_config_new (self, resource, FALSE));
  gboolean may_lack_storage =
    !cs_local_state_is_up (resource)
    && (resource->expression != NULL || cs_group_links_get (self->model, resource->group)->len > 0);
  /* After a failover, its storage may have newer files than the saved ones. Only the start can see them. */
  gboolean awaits_start = may_lack_storage && cs_probe_is_desired (resource) && resource->state != CS_RESOURCE_FAILED
                          && cs_ownership_is_mine (self, resource->group);
  GVariantDict config;

  g_variant_dict_init (&config, plain);
  g_variant_dict_insert (&config, "Review", "s", resource->id);
  g_variant_dict_insert (&config, "SyncDefinition", "b", !awaits_start && !cs_resource_is_maintained (resource));
  g_variant_dict_insert (&config, "MayLackStorage", "b", may_lack_storage);
  g_variant_dict_insert (&config, "MayOwn", "b", cs_reviews_apply (resource, cs_presence_get_local_node (self)));
  sync->is_due = FALSE;
  sync->next_us = G_MAXINT64;
  sync->serial = ++self->probes->last_serial;
  cs_action_add_order (self, CS_ORDER_PROBE, resource->id, sync->serial, g_variant_dict_end (&config));
}

static void
note_changes (CsEngine *self, CsResource *resource, CsDefinitionRun *sync)
{
  CsGroup *group = resource->group;
  guint64 saved = 0, owned = cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Owner");
  gboolean is_desired = cs_probe_is_desired (resource), is_maintained = cs_resource_is_maintained (resource);

  cs_definitions_get_state (self, resource, &saved);
  sync->is_due |= saved != sync->state_revision || owned != sync->owner_revision || is_desired != sync->was_desired
                  || is_maintained != sync->was_maintained || self->now.steady_us >= sync->next_us;
  if (owned != sync->owner_revision)
    sync->follows_until_us = self->now.steady_us + FOLLOW_US;
  sync->state_revision = saved;
  sync->owner_revision = owned;
  sync->was_desired = is_desired;
  sync->was_maintained = is_maintained;
  if (!cs_ownership_is_mine (self, group) || !cs_ownership_is_moving (group) || sync->move == get_move (self, group)
      || cs_activity_of_resource (resource) != CS_ACTIVITY_NONE)
    return;
  sync->move = get_move (self, group);
  sync->holds_until_us = self->now.steady_us + HOLD_US;
  sync->is_due = TRUE;
}

/* A start that a conflict has refused need not wait for its retry. */
static void
follow_conflict (CsEngine *self, CsResource *resource, CsDefinitionRun *sync)
{
  g_autofree char *conflict = cs_definitions_dup_conflict (self, resource);
  gboolean has_ended = sync->has_conflict && conflict == NULL;

  sync->has_conflict = conflict != NULL;
  if (has_ended && cs_recovery_is_at (resource, CS_RECOVERY_WAITING) && cs_ownership_is_mine (self, resource->group))
    cs_recovery_schedule (self, resource, self->now.steady_us);
}

static void
set_timer (CsEngine *self, CsResource *resource, const CsDefinitionRun *sync)
{
  gint64 times[] = { sync->next_us, sync->holds_until_us, sync->follows_until_us };
  gint64 when_us = self->now.steady_us + PERIOD_US;

  for (guint i = 0; i < G_N_ELEMENTS (times); i++)
    if (times[i] > self->now.steady_us)
      when_us = MIN (when_us, times[i]);
  cs_timers_set (self->timers, CS_TIMER_DEFINITION, resource->id, when_us);
}

static void
look_at (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsDefinitionRun *sync = &run->sync;
  gboolean was_moving = sync->is_moving;
  /* A start, a stop and a migration look after the definition themselves. */
  gboolean is_busy = run->here == CS_RESOURCE_ONLINE_PENDING || run->here == CS_RESOURCE_OFFLINE_PENDING
                     || cs_migration_involves (self, resource);

  note_changes (self, resource, sync);
  follow_conflict (self, resource, sync);
  sync->is_moving = cs_definitions_are_moving (self, resource, NULL);
  self->due->drain |= was_moving && !sync->is_moving;
  sync->is_due |= is_busy;
  if (sync->is_due && sync->serial == 0 && !is_busy && may_sync (self, resource))
    give_order (self, resource, sync);
  set_timer (self, resource, sync);
}

/* Looks at any group. On its owner, this comes after the orders for its resources and before a handover. */
void
cs_definition_sync_look (CsEngine *self, CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_definitions_apply (self, group->resources->pdata[i]))
      look_at (self, group->resources->pdata[i]);
}

/* Whether the handover of @group waits, because this node has yet to save the last changes of a definition. */
gboolean
cs_definition_sync_holds_move (CsEngine *self, CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const CsDefinitionRun *sync = &cs_engine_resource_run (resource)->sync;

      if (may_sync (self, resource) && sync->move == get_move (self, group) && (sync->is_due || sync->serial != 0)
          && self->now.steady_us < sync->holds_until_us)
        return TRUE;
      if (may_sync (self, resource) && sync->move != get_move (self, group) && cs_engine_group_run (group)->is_dirty)
        return TRUE;
    }
  return FALSE;
}

void
cs_definition_sync_applied (CsEngine *self, const CsApplied *applied)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      const char *key = ((const CsAppliedChange *) applied->changes->pdata[i])->key;
      g_auto (GStrv) parts = g_str_has_prefix (key, "/checkpoints/") ? g_strsplit (key, "/", 4) : NULL;
      CsResource *resource = parts != NULL ? cs_model_get_resource (self->model, parts[2]) : NULL;

      if (resource != NULL && cs_definitions_get_state (self, resource, NULL) != NULL)
        cs_engine_mark_group (self, resource->group);
    }
}

/* Sees every report. Returns whether it is the answer to a sync. */
gboolean
cs_definition_sync_take_report (CsEngine *self, const CsReport *report)
{
  CsResource *resource = report->kind == CS_REPORT_REVIEWED || report->kind == CS_REPORT_REVIEW_DUE
                           ? cs_model_get_resource (self->model, report->resource_id)
                           : NULL;
  CsDefinitionRun *sync = resource != NULL ? &cs_engine_resource_run (resource)->sync : NULL;

  if (sync != NULL && report->kind == CS_REPORT_REVIEW_DUE && cs_definitions_apply (self, resource))
    {
      sync->is_due = TRUE;
      cs_engine_mark_group (self, resource->group);
    }
  if (sync == NULL || report->kind != CS_REPORT_REVIEWED || sync->serial == 0 || sync->serial != report->run)
    return FALSE;
  sync->serial = 0;
  sync->retry_us = report->review != NULL ? 0 : CLAMP (2 * sync->retry_us, RETRY_US, PERIOD_US);
  /* The hash spreads the routine calls for many resources. */
  sync->next_us = self->now.steady_us
                  + (sync->retry_us != 0 ? sync->retry_us : PERIOD_US - g_str_hash (resource->id) % (PERIOD_US / 4));
  cs_engine_mark_group (self, resource->group);
  return TRUE;
}
