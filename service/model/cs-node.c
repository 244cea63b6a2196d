/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-membership.h"
#include "cs-node.h"
#include "cs-path.h"

const ClusterPropertySpec cs_node_specs[] = {
  [CS_NODE_NAME] = { "Name", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Name of the node") },
  [CS_NODE_DESCRIPTION] = { "Description", "s", "''", 0, 0, NULL, NULL, 0, N_("Free text") },
  [CS_NODE_SECRET_PROPERTIES] = { "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, 0, N_("Private properties and parameters whose values are never shown") },
  [CS_NODE_PAUSED] = { "Paused", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Takes no new groups; survives a restart") },
  [CS_NODE_STOPPED] = { "Stopped", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Hosts nothing until it is started again") },
  [CS_NODE_PAUSE_REASON] = { "PauseReason", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Why it is paused") },
  [CS_NODE_PAUSE_UNTIL] = { "PauseUntil", "t", "0", 0, 0, NULL, "us", CS_PROPERTY_HIDDEN, N_("When the pause ends by itself; 0: never") },
  [CS_NODE_ADDRESSES] = { "Addresses", "as", "@as []", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Its address on each link") },
  [CS_NODE_VOTES] = { "Votes", "u", "1", 0, CS_MEMBERSHIP_VOTES_MAX, NULL, NULL, CS_PROPERTY_HIDDEN, N_("How often it counts for a majority") },
  [CS_NODE_CAN_HOST] = { "CanHost", "b", "true", 0, 0, NULL, NULL, 0, N_("Whether groups may run there; what runs there already stays until it is moved") },
  [CS_NODE_DRAIN] = { "Drain", "s", "'none'", 0, 0, "none|draining|drained|failed", NULL, CS_PROPERTY_HIDDEN, N_("Whether its groups move away") },
  [CS_NODE_MEMBERSHIP] = { "Membership", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("What the cluster has agreed on about its membership") },
  [CS_NODE_INCARNATION] = { "Incarnation", "t", "0", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Of the service that was admitted last") },
  [CS_NODE_BOOT_ID] = { "BootId", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Of the machine when its service was admitted last") },
  [CS_NODE_LOST_AT] = { "LostAt", "t", "0", 0, 0, NULL, "us", CS_PROPERTY_HIDDEN, N_("When it vanished") },
  [CS_NODE_STOPPED_BY] = { "StoppedBy", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("What it is known from that its resources stopped") },
  [CS_NODE_FAILBACK] = { "Failback", "s", "'policy'", 0, 0, "policy|none", NULL, CS_PROPERTY_HIDDEN, N_("Whether groups go back to it by themselves") },
  [CS_NODE_FENCE_LEVELS] = { "FenceLevels", "aas", "@aas []", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Which fence devices cut it off") },
  [CS_NODE_SELF_FENCING] = { "SelfFencing", "(sut)", "('none', 0, 0)", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("What its watchdog promises: see cs-protection.h") },
  [CS_NODE_ENDED] = { "Ended", "t", "0", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Incarnation of its service that ended in order and left its resources running") },
  { NULL },
};

/**
 * cs_node_new:
 * @id: decimal number
 * @table: made from cs_node_specs
 *
 * Returns: (transfer full): a node
 */
CsNode *
cs_node_new (const char            *id,
             const CsPropertyTable *table)
{
  CsNode *self = g_new0 (CsNode, 1);

  self->id = g_strdup (id);
  self->path = cs_path_build (CS_OBJECT_NODE, id);
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  cs_properties_init (&self->properties, table);
  return self;
}

/**
 * cs_node_free:
 * @self: (transfer full): a node
 *
 * Frees @self.
 */
void
cs_node_free (CsNode *self)
{
  cs_properties_clear (&self->properties);
  g_hash_table_unref (self->private_properties);
  g_free (self->id);
  g_free (self->path);
  g_free (self->version);
  g_clear_pointer (&self->links, g_variant_unref);
  g_free (self);
}

/**
 * cs_node_get_name:
 * @self: a node
 *
 * Returns: (transfer none): its name
 */
const char *
cs_node_get_name (CsNode *self)
{
  return cs_properties_get_string (&self->properties, CS_NODE_NAME);
}

/**
 * cs_node_is_admitted:
 * @self: a node
 *
 * Returns: whether it is a member whose running service the cluster has agreed on, so that it may own groups
 */
gboolean
cs_node_is_admitted (CsNode *self)
{
  if (!self->is_up || self->incarnation == 0)
    return self->is_up;
  return self->incarnation == cs_properties_get_uint64 (&self->properties, CS_NODE_INCARNATION) &&
         g_str_equal (cs_properties_get_string (&self->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP);
}

/**
 * cs_node_get_state:
 * @self: a node
 *
 * Returns: (transfer none): `up`, `down`, `paused`, `stopped`, `joining` or `unclean`
 */
const char *
cs_node_get_state (CsNode *self)
{
  if (!self->is_up)
    return g_str_equal (cs_properties_get_string (&self->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST) ? "unclean" : "down";
  if (!cs_node_is_admitted (self))
    return "joining";
  if (cs_properties_get_boolean (&self->properties, CS_NODE_STOPPED))
    return "stopped";
  return cs_properties_get_boolean (&self->properties, CS_NODE_PAUSED) ? "paused" : "up";
}
