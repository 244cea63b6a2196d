/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-listening.h"
#include "cs-presence.h"

/* Which nodes are present, as this node sees them. */

CsPresence *
cs_presence_new (void)
{
  CsPresence *self = g_new0 (CsPresence, 1);

  self->membership = cs_membership_new ();
  self->absent_since = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->expected = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

void
cs_presence_free (CsPresence *self)
{
  cs_membership_free (self->membership);
  g_hash_table_unref (self->absent_since);
  g_hash_table_unref (self->expected);
  g_free (self);
}

/* Whether it decides for the cluster: it leads the log, and that is not in doubt. */
gboolean
cs_presence_leads (CsEngine *self)
{
  return self->presence->membership->leads && self->listening->why == NULL;
}

/* Whether the node is there now. */
gboolean
cs_presence_is_member (CsEngine   *self,
                       const char *node)
{
  CsNode *known = cs_model_get_node (self->model, node);

  return known != NULL && known->is_up;
}

/*
 * Whether the machine of a node is there and only its service is not: it is being started anew, and what it owns runs on. Nothing is decided
 * about such a node before it has had time to come back.
 */
gboolean
cs_presence_is_away (CsEngine   *self,
                     const char *node)
{
  gint64 *since_us = g_hash_table_lookup (self->presence->absent_since, node);
  gint64 until_us = since_us != NULL ? *since_us + CS_PRESENCE_AWAY_US : 0;

  if (!cs_membership_has_machine (self->presence->membership, node) || until_us <= self->now.steady_us)
    return FALSE;
  cs_due_coordinate_at (self, until_us);
  return TRUE;
}

/* Returns the votes of the reachable machines less those of the others. A service that is not connected to Corosync
 * knows no machine, and gets 1. */
int
cs_presence_get_margin (CsEngine *self)
{
  const CsMembership *membership = self->presence->membership;
  int margin = 0;

  if (membership->voters->len == 0 || !cs_membership_has_machine (membership, cs_model_get_local_node_id (self->model)))
    return 1;
  for (guint i = 0; i < membership->voters->len; i++)
    {
      const char *id = membership->voters->pdata[i];
      gboolean is_present = g_str_equal (id, CS_MEMBERSHIP_WITNESS) ? membership->has_witness : cs_membership_has_machine (membership, id);

      margin += (is_present ? 1 : -1) * (int) cs_membership_get_votes (membership, id);
    }
  return margin;
}

/* Whether @node was already absent when this node's majority formed again, and no majority has missed it. */
static gboolean
is_straggler (CsEngine *self,
              CsNode   *node)
{
  gint64 *since_us = g_hash_table_lookup (self->presence->absent_since, node->id);

  return self->presence->reunion_us != 0 && since_us != NULL && *since_us < self->presence->reunion_us
         && g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP);
}

/*
 * Steady time until which an absent node is waited for before it counts as lost, or is cut off; 0: it is not. While the whole cluster starts, one
 * that was not heard of yet may still be booting. The ports of a switch that has rebooted return one by one, too.
 */
gint64
cs_presence_get_awaited (CsEngine   *self,
                         const char *node)
{
  CsNode *known = cs_model_get_node (self->model, node);

  if (known != NULL && is_straggler (self, known))
    return MAX (self->presence->reunion_us, self->presence->cold_us) + CS_PRESENCE_BOOT_US;
  if (self->presence->cold_us == 0 || known == NULL || known->last_incarnation != 0)
    return 0;
  return self->presence->cold_us + CS_PRESENCE_BOOT_US;
}

/* Whether resources of the type can run on the node, as far as is known. */
gboolean
cs_presence_has_type (CsEngine   *self,
                      const char *node,
                      const char *type_name)
{
  CsMember *member = cs_membership_find (self->presence->membership, node);

  return member == NULL || member->types == NULL || g_strv_contains ((const char *const *) member->types, type_name);
}

/* Its service has been admitted before, and the machine has not been started anew since. @owns: it owns groups. */
gboolean
cs_presence_goes_on (CsNode         *node,
                     const CsMember *member,
                     gboolean        owns)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);
  const char *boot_id = cs_properties_get_string (&node->properties, CS_NODE_BOOT_ID);

  if (*membership == '\0' || *boot_id == '\0')
    return owns; /* from before there were others: what it owned it may still run */
  return (g_str_equal (membership, CS_MEMBERSHIP_UP) || g_str_equal (membership, CS_MEMBERSHIP_LOST)) && g_strcmp0 (boot_id, member->boot_id) == 0;
}

CsNode *
cs_presence_get_local_node (CsEngine *self)
{
  return cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
}

/* Returns the node of a cluster that has no other, or NULL. It owns every group, even one that it cannot run. */
CsNode *
cs_presence_get_only_node (CsEngine *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  return nodes->len == 1 ? nodes->pdata[0] : NULL;
}
