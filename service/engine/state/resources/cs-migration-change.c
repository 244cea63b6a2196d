/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-group-links.h"
#include "cs-migration-change.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phase.h"

static CsMigration
begin (CsEngine *self, CsTransaction *change, CsGroup *group)
{
  CsNode *source = cs_model_get_node (self->model, cs_group_get_owner (group));
  CsNode *target = cs_model_get_node (self->model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));
  CsResource *guest = cs_migration_get_guest (self, group);

  cs_ownership_require_node (self, change, source);
  cs_ownership_require_node (self, change, target);
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, guest->id, "Group");
  /* Refuses a concurrent decision that the target is idle and needs no fencing. */
  cs_engine_set (
    change, CS_OBJECT_NODE, target->id, "Given",
    g_variant_new_printf ("%s migration %" G_GUINT64_FORMAT, group->id, cs_model_get_revision (self->model)));
  return (CsMigration){ .resource = guest->id,
                        .source = source->id,
                        .target = target->id,
                        .error = "",
                        .source_incarnation = source->incarnation,
                        .target_incarnation = target->incarnation,
                        .move = cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "MovingTo") };
}

static void
add_event (CsEngine *self, CsTransaction *change, CsGroup *group, const CsMigration *migration, const char *target)
{
  const char *name = cs_group_get_name (group);
  g_autofree char *message = NULL;
  GVariant *event;

  if (migration->state == CS_MIGRATION_PREPARING)
    {
      message = g_strdup_printf (_ ("Group “%s” is migrating live to node “%s”"), name, target);
      event =
        cs_event_new (self->now.wall_us, CS_EVENT_INFO, "migration-started", group->path, name, NULL, NULL, message);
    }
  else if (migration->state == CS_MIGRATION_RESUMING)
    {
      message = g_strdup_printf (_ ("Group “%s” migrated live to node “%s”"), name, target);
      event = cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "group-moved", group->path, name, NULL,
                            g_variant_new_parsed ("{'node': <%s>, 'live': <true>}", target), message);
    }
  else if (cs_migration_has_failed (migration) && cs_migration_read (group).state != CS_MIGRATION_DISCARDING)
    {
      message = g_strdup_printf (_ ("“%s” was not migrated to node “%s”: %s"), name, target, migration->error);
      event =
        cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "migration-failed", group->path, name, NULL, NULL, message);
    }
  else
    return;
  cs_transaction_add_event (change, event);
}

/* Makes @target the owner of a group that keeps running. Its dependents run on, and a newer move stays pending. */
void
cs_migration_hand_over (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *target)
{
  static const guint of_move[] = { CS_GROUP_MOVING_TO, CS_GROUP_MOVE_REASON, CS_GROUP_COLD_MOVE };

  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  if (cs_group_links_has_any (self->model, group) && cs_phase_kind_keeps_dependents (cs_phase_read (self, group).kind))
    cs_phase_write (self, change, group, CS_PHASE_UNKNOWN, FALSE);
  cs_ownership_give (self, change, group, target);
  if (!cs_ownership_is_moving (group)
      || g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO), target->id))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (of_move); i++)
    cs_engine_set (change, CS_OBJECT_GROUP, group->id, cs_group_specs[of_move[i]].name,
                   cs_properties_get (&group->properties, of_move[i]));
}

/* The only function that changes the state of a migration. @change applies only if the record and the owner are
 * unchanged. Without an active migration, it begins one for the group's move. The record keeps the first @error, which
 * may be NULL. */
void
cs_migration_advance (CsEngine *self, CsTransaction *change, CsGroup *group, CsMigrationState state, const char *error)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_GROUP, group->id, "Migration");
  g_autofree char *owner_key = cs_engine_key (CS_OBJECT_GROUP, group->id, "Owner");
  CsMigration migration = cs_migration_read (group);
  CsNode *target;

  g_return_if_fail (cs_migration_state_may_become (migration.state, state));
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL,
                                cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Migration"));
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, owner_key, NULL, cs_ownership_get_token (self, group));
  if (state == CS_MIGRATION_NONE)
    {
      cs_transaction_delete (change, key);
      return;
    }
  if (!cs_migration_is_active (group))
    migration = begin (self, change, group);
  migration.state = state;
  if (*migration.error == '\0' && error != NULL)
    migration.error = error;
  target = cs_model_get_node (self->model, migration.target);
  if (state == CS_MIGRATION_RESUMING)
    cs_migration_hand_over (self, change, group, target);
  cs_transaction_set (change, key, cs_migration_to_variant (&migration));
  add_event (self, change, group, &migration, target != NULL ? cs_node_get_name (target) : migration.target);
}
