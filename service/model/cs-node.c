/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-membership.h"
#include "cs-node.h"
#include "cs-path.h"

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

/* Whether the state is `down` although the node may be running: no majority has confirmed its absence. */
gboolean
cs_node_is_unreachable (CsNode *self)
{
  return g_str_equal (cs_node_get_state (self), "down")
         && (self->is_unobserved || g_str_equal (cs_properties_get_string (&self->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP));
}

/* The state as messages name it. */
const char *
cs_node_describe_state (CsNode *self)
{
  return cs_node_is_unreachable (self) ? "unreachable" : cs_node_get_state (self);
}

gboolean
cs_node_is_draining (CsNode *node)
{
  return g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_DRAIN), "draining");
}
