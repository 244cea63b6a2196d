/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"

/* Questions about the live migration of a group. */

static const char *
get_node_name (CsEngine *self, const char *id)
{
  CsNode *node = cs_model_get_node (self->model, id);

  return node != NULL ? cs_node_get_name (node) : id;
}

/* Returns the microseconds for which this node has known the current record. */
gint64
cs_migration_get_age (CsEngine *self, CsGroup *group)
{
  const CsMigrationRun *run = &cs_engine_group_run (group)->migration;

  return run->revision == cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Migration")
           ? self->now.steady_us - run->seen_us
           : 0;
}

/* Whether this node must stop its copy of @group (nullable) without waiting for a migration. */
gboolean
cs_migration_is_abandoned (CsEngine *self, CsGroup *group)
{
  CsNode *here = cs_presence_get_local_node (self);

  if (here == NULL || (!cs_lease_is_held (self) && (group == NULL || !cs_lease_keeps (self, group))))
    return TRUE;
  return self->shutdown->is_begun
         && (!cs_lease_is_held (self) || !cs_node_is_admitted (here)
             || self->now.steady_us >= self->shutdown->since_us + CS_MIGRATION_SHUTDOWN_US);
}

/* Whether @group moves cold because an operator asked for that, or because its node shuts down and cannot migrate it.
 */
gboolean
cs_migration_is_declined (CsEngine *self, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  CsMigration migration = cs_migration_read (group);

  if (owner == NULL || cs_ownership_is_released (group)
      || (cs_ownership_is_moving (group) && cs_properties_get_boolean (&group->properties, CS_GROUP_COLD_MOVE))
      || (cs_node_is_draining (owner) && cs_properties_get_boolean (&owner->properties, CS_NODE_COLD_DRAIN)))
    return TRUE;
  if (!owner->is_local || !self->shutdown->is_begun)
    return FALSE;
  return self->shutdown->is_cluster_wide || cs_migration_is_abandoned (self, group)
         || (cs_migration_has_failed (&migration) && cs_engine_group_run (group)->migration.has_failed_again
             && cs_migration_get_age (self, group) <= self->now.steady_us - self->shutdown->since_us);
}

/* Returns the resource that keeps running if @group moves now, or NULL if the move is cold. */
CsResource *
cs_migration_get_guest (CsEngine *self, CsGroup *group)
{
  CsResource *guest;

  if (cs_migration_is_active (group))
    return cs_model_get_resource (self->model, cs_migration_read (group).resource);
  guest = cs_group_find_guest (self->model, group, NULL);
  if (guest == NULL || cs_migration_is_declined (self, group))
    return NULL;
  if (guest->state == CS_RESOURCE_ONLINE || guest->state == CS_RESOURCE_ONLINE_PENDING)
    return guest;
  /* A guest outlives its resource monitor. */
  return cs_activity_of_resource (guest) == CS_ACTIVITY_LEFTOVER && !cs_engine_group_run (group)->migration.is_reclaimed
           ? guest
           : NULL;
}

/* Whether @resource is migrating from or to this node. */
gboolean
cs_migration_involves (CsEngine *self, CsResource *resource)
{
  CsGroup *group = resource->group;

  return group != NULL && cs_migration_is_active (group) && cs_ownership_may_run_here (self, group)
         && g_str_equal (cs_migration_read (group).resource, resource->id);
}

/* A restarted service replays the last second of the log, in which a guest may have arrived. Returns whether @resource
 * is left alone until this node is admitted again, or its lease ends. A type that is not known yet may be a guest's. */
gboolean
cs_migration_awaits_log (CsEngine *self, CsResource *resource)
{
  CsNode *here = cs_presence_get_local_node (self);

  if (here == NULL || cs_activity_of_resource (resource) == CS_ACTIVITY_NONE
      || (resource->type != NULL && resource->type->is_available && !cs_resource_can_migrate (resource)))
    return FALSE;
  if (here->incarnation != 0 && here->incarnation == cs_properties_get_uint64 (&here->properties, CS_NODE_INCARNATION))
    return FALSE;
  return self->is_settled ? !cs_migration_is_abandoned (self, resource->group) : !self->lease->is_over;
}

/* Whether only the migration gives orders about @resource, of which this node is the owner. */
gboolean
cs_migration_controls (CsEngine *self, CsResource *resource)
{
  CsMigrationState state;

  if (cs_migration_awaits_log (self, resource))
    return TRUE;
  if (!cs_migration_involves (self, resource) || cs_migration_is_abandoned (self, resource->group))
    return FALSE;
  state = cs_migration_read (resource->group).state;
  return state != CS_MIGRATION_DISCARDING && state != CS_MIGRATION_RELEASING;
}

/* Returns what the live move of @group is doing or waiting for, or NULL if there is none. Valid on every node. */
CsWhy *
cs_migration_why (CsEngine *self, CsGroup *group)
{
  /* clang-format off */
  static const char *const formats[] = {
    [CS_MIGRATION_PREPARING] = N_("preparing node “%s” for live migration"),
    [CS_MIGRATION_COPYING] = N_("migrating live to node “%s”"),
    [CS_MIGRATION_RESUMING] = N_("resuming on node “%s”"),
    [CS_MIGRATION_RELEASING] = N_("cleaning up on node “%s” after live migration"),
    [CS_MIGRATION_ASKING] = N_("checking node “%s” after an interrupted live migration"),
    [CS_MIGRATION_RETURNING] = N_("checking node “%s” after an interrupted live migration"),
    [CS_MIGRATION_DISCARDING] = N_("cleaning up on node “%s” after live migration"),
  };
  /* clang-format on */
  CsMigration migration = cs_migration_read (group);
  CsNode *actor = cs_model_get_node (self->model, cs_migration_get_actor (&migration));

  if (!cs_migration_is_active (group))
    return cs_ownership_is_moving (group) && cs_migration_get_guest (self, group) != NULL
             ? cs_why_new (_ ("queued for live migration"), NULL)
             : NULL;
  if (actor != NULL && !actor->is_up)
    return cs_why_new (
      CS_FORMAT (_ ("unreachable node “%s” may hold a copy from a live migration"), cs_node_get_name (actor)),
      CS_FORMAT (_ ("if it is powered off, run: cluster node confirm-down %s"), CS_WORD (cs_node_get_name (actor))));
  return cs_why_printf (_ (formats[migration.state]), get_node_name (self, migration.state == CS_MIGRATION_COPYING
                                                                             ? migration.target
                                                                             : cs_migration_get_actor (&migration)));
}

/* The same as text. */
char *
cs_migration_describe (CsEngine *self, CsGroup *group)
{
  return cs_why_free_to_text (cs_migration_why (self, group));
}

/* Returns why the last migration from the owner of @group failed, or NULL if it did not. */
char *
cs_migration_describe_failure (CsEngine *self, CsGroup *group)
{
  CsMigration migration = cs_migration_read (group);

  if (!cs_migration_has_failed (&migration))
    return NULL;
  return g_strdup_printf (_ ("“%s” was not migrated to node “%s”: %s"), cs_group_get_name (group),
                          get_node_name (self, migration.target), migration.error);
}

/* Adds the keys of a migration to an order. While a migration is active, every start is a resume. */
void
cs_migration_add_config (CsEngine *self, CsResource *resource, gboolean is_start, GVariantBuilder *config)
{
  g_autofree const char **addresses = NULL;
  CsMigration migration;
  CsNode *target;

  if (!cs_migration_involves (self, resource))
    return;
  migration = cs_migration_read (resource->group);
  target = cs_model_get_node (self->model, migration.target);
  addresses = target != NULL ? cs_properties_get_strv (&target->properties, CS_NODE_ADDRESSES) : NULL;
  cs_dictionary_add (config, "MigrationSource", g_variant_new_string (get_node_name (self, migration.source)));
  cs_dictionary_add (config, "MigrationTarget", g_variant_new_string (get_node_name (self, migration.target)));
  if (addresses != NULL && addresses[0] != NULL)
    cs_dictionary_add (config, "MigrationAddress", g_variant_new_string (addresses[0]));
  if (is_start)
    cs_dictionary_add (config, "Resume", g_variant_new_boolean (TRUE));
}

/* Whether @group still runs where its last migration failed. The loss of that target says nothing about other nodes. */
gboolean
cs_migration_has_stayed (CsEngine *self, CsGroup *group)
{
  CsMigration migration = cs_migration_read (group);
  CsResource *guest;
  CsNode *target;

  if (!cs_migration_has_failed (&migration))
    return FALSE;
  guest = cs_model_get_resource (self->model, migration.resource);
  target = cs_model_get_node (self->model, migration.target);
  return guest != NULL && guest->state == CS_RESOURCE_ONLINE && target != NULL && cs_node_is_admitted (target)
         && !cs_migration_is_declined (self, group);
}
