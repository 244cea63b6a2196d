/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-maintenance.h"
#include "cs-path.h"
#include "cs-resource.h"

/* Defaults and units: Microsoft's group common properties. FailoverThreshold 4294967295: as many as there are other nodes. */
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

/* Returns the id of the node that runs the group, as far as this node knows: its owner, unless this node stands in. */
const char *
cs_group_get_holder (CsGroup *self)
{
  return self->stand_in != NULL ? self->stand_in : cs_group_get_owner (self);
}
