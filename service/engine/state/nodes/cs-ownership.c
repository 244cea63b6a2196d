/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-migration-record.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-timers.h"
#include "cs-trial.h"

#define LOOK_AGAIN_US (60 * G_USEC_PER_SEC)

/* Who runs a group: the node that the log names as its owner. Only a harmless group can have a stand-in (cs-stand-in.c). */

/* Whether this node decides for @group: it starts, stops and reports it. */
gboolean
cs_ownership_is_mine (CsEngine *self,
                      CsGroup  *group)
{
  return g_str_equal (cs_group_get_holder (group), cs_model_get_local_node_id (self->model));
}

/* Returns the nodes that may be running @group. Their leases and watchdogs cover it, they are fenced when they are lost,
 * and all of them must have stopped before it is taken over. A copy on any other node is a stray. */
CsHosts
cs_ownership_get_hosts (CsEngine *self,
                        CsGroup  *group)
{
  const char *owner = cs_group_get_owner (group);

  if (cs_migration_is_active (group))
    {
      CsMigration migration = cs_migration_read (group);

      return (CsHosts) { { migration.source, migration.target } };
    }
  return (CsHosts) { { *owner != '\0' ? owner : NULL } };
}

gboolean
cs_ownership_may_run_here (CsEngine *self,
                           CsGroup  *group)
{
  return group->stand_in != NULL || g_strv_contains (cs_ownership_get_hosts (self, group).ids, cs_model_get_local_node_id (self->model));
}

/* Index of the log entry that gave the group to its owner. */
guint64
cs_ownership_get_token (CsEngine *self,
                        CsGroup  *group)
{
  CsGroupRun *run = cs_engine_group_run (group);

  if (cs_trial_get (self->model) != NULL)
    return cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Owner");
  if (run->token == 0)
    run->token = cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Owner");
  return run->token;
}

/* A committed change has set the Owner of @group, which gives it a new token. */
void
cs_ownership_note_owner (CsGroup *group)
{
  cs_engine_group_run (group)->token = 0;
}

/* The start delay is over, or an operator has asked for a start. */
void
cs_ownership_end_cold_hold (CsGroup *group)
{
  cs_engine_group_run (group)->is_cold_held = FALSE;
}

/* Follows the gossip of the node that owns @group. */
void
cs_ownership_note_remote_cold_hold (CsGroup  *group,
                                    gboolean  is_held)
{
  cs_engine_group_run (group)->is_cold_held = is_held;
}

/* Whether it was not started with the cluster, and nobody has asked for it since. */
gboolean
cs_ownership_is_cold_held (CsEngine *self,
                           CsGroup  *group)
{
  guint64 until = cs_properties_get_uint64 (&group->properties, CS_GROUP_COLD_HELD);

  return (cs_engine_group_run (group)->is_cold_held && !cs_trial_is_start_asked (cs_trial_get (self->model), group->id))
         || until > (guint64) self->now.wall_us;
}

/* It is looked at again when it is no longer held back. The wall clock may be set meanwhile: nobody waits longer than a minute. */
void
cs_ownership_arm_cold (CsEngine *self,
                       CsGroup  *group)
{
  guint64 until = cs_properties_get_uint64 (&group->properties, CS_GROUP_COLD_HELD);

  if (until > (guint64) self->now.wall_us && until < G_MAXINT64)
    cs_timers_set (self->timers, CS_TIMER_START, group->id, self->now.steady_us + MIN ((gint64) until - self->now.wall_us, LOOK_AGAIN_US));
}

/* Whether its owner hands it over, by taking it offline or by live migration. */
gboolean
cs_ownership_is_moving (CsGroup *group)
{
  return *cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO) != '\0';
}

/* Whether its owner takes it offline to leave it without an owner. */
gboolean
cs_ownership_is_released (CsGroup *group)
{
  return g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO), CS_OWNER_NOBODY);
}

/* Whether nothing of any group runs there, as the cluster has agreed. */
gboolean
cs_ownership_is_stopped (CsNode *node)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);

  return g_str_equal (membership, CS_MEMBERSHIP_DOWN) || g_str_equal (membership, CS_MEMBERSHIP_FENCED);
}

/* Whether nobody runs it. */
gboolean
cs_ownership_is_free (CsEngine *self,
                      CsGroup  *group)
{
  CsHosts hosts = cs_ownership_get_hosts (self, group);

  for (const char **id = hosts.ids; *id != NULL; id++)
    {
      CsNode *host = cs_model_get_node (self->model, *id);

      if (host != NULL && !cs_ownership_is_stopped (host))
        return FALSE;
    }
  return TRUE;
}

/* Returns the set of the ids of all nodes that may be running a group. */
GHashTable *
cs_ownership_collect_hosts (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  GHashTable *all = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < groups->len; i++)
    {
      CsHosts hosts = cs_ownership_get_hosts (self, groups->pdata[i]);

      for (const char **id = hosts.ids; *id != NULL; id++)
        g_hash_table_add (all, (gpointer) *id);
    }
  return all;
}

/* The cluster starts when nobody who is there was in it when it was last. */
gboolean
cs_ownership_is_cold_start (CsEngine *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr(GHashTable) owners = cs_ownership_collect_hosts (self);
  gboolean any = FALSE;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsMember *member = cs_membership_find (self->presence->membership, node->id);

      if (member != NULL && cs_presence_goes_on (node, member, g_hash_table_contains (owners, node->id)))
        return FALSE;
      any |= member != NULL;
    }
  return any;
}
