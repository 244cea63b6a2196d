/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-level.h"
#include "cs-maintenance.h"
#include "cs-limits.h"
#include "cs-path.h"
#include "cs-resource.h"

/* Defaults and units: Microsoft's group common properties. FailoverThreshold 4294967295: as many as there are other nodes. */
const ClusterPropertySpec cs_group_specs[] = {
  [CS_GROUP_NAME] = { "Name", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Name of the group") },
  [CS_GROUP_DESCRIPTION] = { "Description", "s", "''", 0, 0, NULL, NULL, 0, N_("Free-form description") },
  [CS_GROUP_SECRET_PROPERTIES] = { "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, 0, N_("Private properties and parameters whose values are never shown") },
  [CS_GROUP_PERSISTENT_STATE] = { "PersistentState", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Desired state: whether the group should be online; persists across restarts") },
  [CS_GROUP_PREFERRED_OWNERS] = { "PreferredOwners", "as", "@as []", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Preferred nodes, in order") },
  [CS_GROUP_FAILOVER_THRESHOLD] = { "FailoverThreshold", "u", "4294967295", 0, G_MAXUINT32, NULL, NULL, 0, N_("Number of failovers within FailoverPeriodMs after which the group waits before returning to a node where it "
                                                                                                              "failed") },
  [CS_GROUP_FAILOVER_PERIOD] = { "FailoverPeriodMs", "t", "21600000", 0, G_GINT64_CONSTANT (4294800000), NULL, "ms", 0, N_("Period over which failovers are counted") },
  [CS_GROUP_AUTO_FAILBACK] = { "AutoFailback", "b", "false", 0, 0, NULL, NULL, 0, N_("Fail back automatically when a more preferred node is up again") },
  [CS_GROUP_FAILBACK_WINDOW] = { "FailbackWindow", "(ii)", "(-1, -1)", -1, 23, NULL, "h", 0, N_("Start and end hour of the daily failback window; -1 allows any time") },
  [CS_GROUP_PRIORITY] = { "Priority", "u", "2000", 0, 4999, NULL, NULL, 0, N_("Groups with a higher priority start first; 0 disables automatic start") },
  [CS_GROUP_ANTI_AFFINITY] = { "AntiAffinity", "as", "@as []", 0, 0, NULL, NULL, 0, N_("Anti-affinity tags; groups that share a tag are kept on different nodes") },
  [CS_GROUP_PLACEMENT_RULES] = { "PlacementRules", "as", "@as []", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_3, N_("Rules on node attributes that require, forbid or prefer nodes") },
  [CS_GROUP_PRIMARY_RULES] = { "PrimaryRules", "as", "@as []", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_3, N_("Rules on node attributes for the primary of a promotable clone") },
  [CS_GROUP_DEMANDS] = { "Demands", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_4, N_("Capacity that the group needs on its node, such as memory=4G,cpu=2") },
  [CS_GROUP_AWAITS_ROOM] = { "AwaitsRoom", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("The group is stopped until a node has room for it") },
  [CS_GROUP_START_DELAY] = { "StartDelayMs", "u", "0", 0, 1800000, NULL, "ms", 0, N_("Delay before the group starts when the cluster starts") },
  [CS_GROUP_COLD_START] = { "ColdStart", "s", "'always'", 0, 0, "always|never", NULL, 0, N_("Whether the group starts when the cluster starts") },
  [CS_GROUP_ALLOW_UNFENCED_TAKEOVER] = { "AllowUnfencedTakeover", "b", "false", 0, 0, NULL, NULL, 0, N_("Allow failover from a lost node that was not fenced") },
  [CS_GROUP_TERMINATE_TIMEOUT] = { "TerminateTimeoutMs", "u", "5000", 100, 120000, NULL, "ms", 0, N_("Time allowed for a forced stop before it counts as failed") },
  [CS_GROUP_HOLD] = { "Hold", "a{sv}", "@a{sv} {}", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Hold that suspends automatic restarts and moves: who set it, why, and until when") },
  [CS_GROUP_MAINTENANCE] = { "Maintenance", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY | CS_PROPERTY_LEVEL_3, N_("Maintenance mode: resources are not started, stopped or moved") },
  [CS_GROUP_MAINTENANCE_UNTIL] = { "MaintenanceUntil", "t", "0", 0, 0, NULL, "us", CS_PROPERTY_READ_ONLY, N_("When maintenance ends automatically; 0 means never") },
  [CS_GROUP_MAINTENANCE_REASON] = { "MaintenanceReason", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Reason for maintenance mode") },
  [CS_GROUP_OWNER] = { "Owner", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Node that owns the group") },
  [CS_GROUP_OFFLINE_UNTIL] = { "OfflineUntil", "t", "0", 0, 0, NULL, "us", CS_PROPERTY_HIDDEN, N_("When the group is brought online again automatically; 0 means never") },
  [CS_GROUP_MOVING_TO] = { "MovingTo", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Destination node of the current move") },
  [CS_GROUP_MOVE_REASON] = { "MoveReason", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Reason for the current move") },
  [CS_GROUP_COLD_MOVE] = { "ColdMove", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Whether the current move must not use live migration") },
  [CS_GROUP_MIGRATION] = { "Migration", "(sssssttt)", "('', '', '', '', '', @t 0, @t 0, @t 0)", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("State of the current live migration") },
  [CS_GROUP_FAILOVERS] = { "Failovers", "a(xsb)", "@a(xsb) []", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Recent failovers: the time, the source node, and whether a resource had failed there") },
  [CS_GROUP_COLD_HELD] = { "ColdHeld", "t", "0", 0, 0, NULL, "us", CS_PROPERTY_HIDDEN, N_("Time until which the group is not started with the cluster; 0 means no delay, and 18446744073709551615 means "
                                                                                          "until it is started manually") },
  [CS_GROUP_DRAINED_FROM] = { "DrainedFrom", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Node that the group was drained from and may fail back to") },
  [CS_GROUP_LAST_OWNER] = { "LastOwner", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Last node that owned the group") },
  [CS_GROUP_CHOSEN_OWNER] = { "ChosenOwner", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Node that an operator moved the group to; the group stays there until a preferred node comes back") },
  [CS_GROUP_DEPENDS_ON] = { "DependsOn", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN | CS_PROPERTY_LEVEL_3, N_("Groups that this group depends on") },
  [CS_GROUP_ENFORCE_ANTI_AFFINITY] = { "EnforceAntiAffinity", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_3, N_("Never run on the same node as a group that shares an AntiAffinity tag") },
  [CS_GROUP_PHASE] = { "Phase", "(ttsb)", "(@t 0, @t 0, '', false)", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("State that the owner has recorded for dependencies between groups") },
  [CS_GROUP_CLONE] = { "Clone", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_3,
                       N_("Run an instance of the group on several nodes") },
  [CS_GROUP_INSTANCE_COUNT] = { "InstanceCount", "u", "0", 0, CS_LIMIT_INSTANCES, NULL, NULL, CS_PROPERTY_LEVEL_3,
                                N_("Number of instances of a clone; 0 means one on every eligible node") },
  [CS_GROUP_PRIMARY_COUNT] = { "PrimaryCount", "u", "0", 0, CS_LIMIT_INSTANCES, NULL, NULL, CS_PROPERTY_LEVEL_3,
                               N_("Number of instances of a clone that are promoted to primary") },
  [CS_GROUP_NOTIFY] = { "Notify", "b", "true", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_3,
                        N_("Notify the instances of a clone before and after each start, stop, promotion and demotion") },
  { NULL },
};

const CsPartTraits cs_parts[] = {
  [CS_PART_NONE] = { 0 },
  [CS_PART_INSTANCE] = { .may_be_vacant = TRUE, .is_pinned = TRUE, .shares_failovers = TRUE,
                         .releasing = N_("Node “%s” is stopping its instance of “%s”: %s."),
                         .released = N_("Group “%s” no longer has an instance on node “%s”: %s"),
                         .released_kind = "instance-removed" },
  [CS_PART_PRIMARY] = { .may_be_vacant = TRUE, .needs_instance = TRUE, .is_scored = TRUE, .has_primary_rules = TRUE,
                        .releasing = N_("Node “%s” is giving up the primary role of “%s”: %s."),
                        .released = N_("Group “%s” no longer has its primary on node “%s”: %s"),
                        .released_kind = "primary-released" },
};

/**
 * cs_group_new:
 * @id: 16 hexadecimal digits
 * @table: made from cs_group_specs
 *
 * Returns: (transfer full): a group without resources
 */
CsGroup *
cs_group_new (const char            *id,
              const CsPropertyTable *table)
{
  CsGroup *self = g_new0 (CsGroup, 1);

  self->id = g_strdup (id);
  self->path = cs_path_build (CS_OBJECT_GROUP, id);
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->resources = g_ptr_array_new ();
  self->failovers = g_array_new (FALSE, FALSE, sizeof (gint64));
  cs_properties_init (&self->properties, table);
  return self;
}

/**
 * cs_group_free:
 * @self: (transfer full): a group
 *
 * Frees @self.
 */
void
cs_group_free (CsGroup *self)
{
  if (self->engine_free != NULL)
    self->engine_free (self->engine);
  cs_properties_clear (&self->properties);
  g_hash_table_unref (self->private_properties);
  g_ptr_array_unref (self->resources);
  g_array_unref (self->failovers);
  g_free (self->id);
  g_free (self->path);
  cs_why_free (self->why);
  g_free (self->node);
  g_clear_pointer (&self->instances, g_ptr_array_unref);
  g_clear_pointer (&self->primaries, g_ptr_array_unref);
  g_free (self);
}

/**
 * cs_group_get_name:
 * @self: a group
 *
 * Returns: (transfer none): its name
 */
const char *
cs_group_get_name (CsGroup *self)
{
  return cs_properties_get_string (&self->properties, CS_GROUP_NAME);
}

/**
 * cs_group_get_owner:
 * @self: a group
 *
 * Returns: (transfer none): id of the node that owns it, "" for none
 */
const char *
cs_group_get_owner (CsGroup *self)
{
  return cs_properties_get_string (&self->properties, CS_GROUP_OWNER);
}

/**
 * cs_group_is_held:
 * @self: a group
 *
 * Returns: whether it is on hold or in maintenance mode: nothing is moved or restarted by itself
 */
gboolean
cs_group_is_held (CsGroup *self)
{
  return g_variant_n_children (cs_properties_get (&self->properties, CS_GROUP_HOLD)) > 0 || cs_group_is_maintained (self);
}

/**
 * cs_group_read_failovers:
 * @self: a group whose properties were loaded
 *
 * Makes @failovers from them.
 */
void
cs_group_read_failovers (CsGroup *self)
{
  GVariantIter iter;
  gint64 when;

  g_array_set_size (self->failovers, 0);
  g_variant_iter_init (&iter, cs_properties_get (&self->properties, CS_GROUP_FAILOVERS));
  while (g_variant_iter_next (&iter, "(xsb)", &when, NULL, NULL))
    g_array_append_val (self->failovers, when);
}

/**
 * cs_group_state_to_string:
 * @state: a state
 *
 * Returns: (transfer none): its name on the bus
 */
const char *
cs_group_state_to_string (CsGroupState state)
{
  static const char *const names[] = { "offline", "online", "failed", "partial", "pending", "blocked", "unknown" };

  g_return_val_if_fail (state < G_N_ELEMENTS (names), NULL);
  return names[state];
}

/**
 * cs_group_derive_state:
 * @self: a group
 *
 * Source: the original's derivation: any failed, else any pending, else all online, all offline, or partial.
 *
 * Returns: the state that follows from the states of its resources
 */
CsGroupState
cs_group_derive_state (CsGroup *self)
{
  guint counts[CS_RESOURCE_UNKNOWN + 1] = { 0 };

  for (guint i = 0; i < self->resources->len; i++)
    counts[((CsResource *) self->resources->pdata[i])->state]++;
  if (counts[CS_RESOURCE_FAILED] > 0)
    return CS_GROUP_FAILED;
  if (counts[CS_RESOURCE_ONLINE_PENDING] + counts[CS_RESOURCE_OFFLINE_PENDING] > 0)
    return CS_GROUP_PENDING;
  if (counts[CS_RESOURCE_UNKNOWN] > 0)
    return CS_GROUP_UNKNOWN;
  if (self->resources->len == 0)
    return cs_properties_get_boolean (&self->properties, CS_GROUP_PERSISTENT_STATE) ? CS_GROUP_ONLINE : CS_GROUP_OFFLINE;
  if (counts[CS_RESOURCE_ONLINE] == self->resources->len)
    return CS_GROUP_ONLINE;
  return counts[CS_RESOURCE_OFFLINE] == self->resources->len ? CS_GROUP_OFFLINE : CS_GROUP_PARTIAL;
}

gboolean
cs_group_allows_owner (const CsGroup *self,
                       const char    *node)
{
  for (guint i = 0; i < self->resources->len; i++)
    if (!cs_resource_allows_owner (self->resources->pdata[i], node))
      return FALSE;
  return TRUE;
}

gboolean
cs_group_is_desired (CsGroup *group)
{
  return cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);
}
