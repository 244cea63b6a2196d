/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-membership.h"

/**
 * cs_member_new:
 * @node: id of a node
 *
 * Returns: (transfer full): a member of which nothing else is known
 */
CsMember *
cs_member_new (const char *node)
{
  CsMember *self = g_new0 (CsMember, 1);

  self->node = g_strdup (node);
  return self;
}

/**
 * cs_member_copy:
 * @self: a member
 *
 * Returns: (transfer full): the same again
 */
CsMember *
cs_member_copy (const CsMember *self)
{
  CsMember *copy = g_new0 (CsMember, 1);

  *copy = *self;
  copy->node = g_strdup (self->node);
  copy->boot_id = g_strdup (self->boot_id);
  copy->version = g_strdup (self->version);
  copy->types = g_strdupv (self->types);
  return copy;
}

/**
 * cs_member_equal:
 * @self: a member
 * @other: another
 *
 * Returns: whether they say the same
 */
gboolean
cs_member_equal (const CsMember *self,
                 const CsMember *other)
{
  if ((self->types == NULL) != (other->types == NULL) ||
      (self->types != NULL && !g_strv_equal ((const char *const *) self->types, (const char *const *) other->types)))
    return FALSE;
  return g_strcmp0 (self->node, other->node) == 0 && self->incarnation == other->incarnation && g_strcmp0 (self->boot_id, other->boot_id) == 0 &&
         g_strcmp0 (self->version, other->version) == 0 && self->level == other->level && self->can_host == other->can_host &&
         self->is_synced == other->is_synced && self->is_full == other->is_full && self->is_nearly_full == other->is_nearly_full &&
         self->lacks_witness == other->lacks_witness &&
         self->has_device == other->has_device &&
         self->has_device_vote == other->has_device_vote && self->generation == other->generation && self->can_probe == other->can_probe;
}

/**
 * cs_member_free:
 * @self: (transfer full): a member
 *
 * Frees @self.
 */
void
cs_member_free (CsMember *self)
{
  g_free (self->node);
  g_free (self->boot_id);
  g_free (self->version);
  g_strfreev (self->types);
  g_free (self);
}

/**
 * cs_membership_new:
 *
 * Returns: (transfer full): nobody is there, and nobody leads
 */
CsMembership *
cs_membership_new (void)
{
  CsMembership *self = g_new0 (CsMembership, 1);

  self->members = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_member_free);
  self->machines = g_ptr_array_new_with_free_func (g_free);
  self->silent = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->left_ring = g_ptr_array_new_with_free_func (g_free);
  self->voters = g_ptr_array_new_with_free_func (g_free);
  self->weights = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

/**
 * cs_membership_copy:
 * @self: a membership
 *
 * Returns: (transfer full): the same again
 */
CsMembership *
cs_membership_copy (const CsMembership *self)
{
  CsMembership *copy = cs_membership_new ();
  GHashTableIter iter;
  gpointer node, heard_us, votes;

  copy->leads_since_us = self->leads_since_us;
  copy->generation = self->generation;
  g_hash_table_iter_init (&iter, self->silent);
  while (g_hash_table_iter_next (&iter, &node, &heard_us))
    cs_membership_add_silent (copy, node, *(gint64 *) heard_us);
  copy->has_quorum = self->has_quorum;
  copy->leads = self->leads;
  copy->has_votes = self->has_votes;
  copy->has_witness = self->has_witness;
  copy->device_wait_ms = self->device_wait_ms;
  copy->detection_ms = self->detection_ms;
  copy->is_unplugged = self->is_unplugged;
  copy->was_wedged = self->was_wedged;
  copy->leader = g_strdup (self->leader);
  for (guint i = 0; i < self->members->len; i++)
    g_ptr_array_add (copy->members, cs_member_copy (self->members->pdata[i]));
  for (guint i = 0; i < self->machines->len; i++)
    g_ptr_array_add (copy->machines, g_strdup (self->machines->pdata[i]));
  for (guint i = 0; i < self->left_ring->len; i++)
    g_ptr_array_add (copy->left_ring, g_strdup (self->left_ring->pdata[i]));
  for (guint i = 0; i < self->voters->len; i++)
    g_ptr_array_add (copy->voters, g_strdup (self->voters->pdata[i]));
  g_hash_table_iter_init (&iter, self->weights);
  while (g_hash_table_iter_next (&iter, &node, &votes))
    g_hash_table_insert (copy->weights, g_strdup (node), votes);
  copy->level = self->level;
  return copy;
}

/**
 * cs_membership_free:
 * @self: (transfer full): a membership
 *
 * Frees @self with its members.
 */
void
cs_membership_free (CsMembership *self)
{
  g_ptr_array_unref (self->members);
  g_ptr_array_unref (self->machines);
  g_hash_table_unref (self->silent);
  g_ptr_array_unref (self->left_ring);
  g_ptr_array_unref (self->voters);
  g_hash_table_unref (self->weights);
  g_free (self->leader);
  g_free (self);
}

/**
 * cs_membership_find:
 * @self: a membership
 * @node: id of a node
 *
 * Returns: (transfer none) (nullable): that node, when it is there
 */
CsMember *
cs_membership_find (const CsMembership *self,
                    const char         *node)
{
  for (guint i = 0; i < self->members->len; i++)
    {
      CsMember *member = self->members->pdata[i];

      if (g_str_equal (member->node, node))
        return member;
    }
  return NULL;
}

/**
 * cs_membership_has_machine:
 * @self: a membership
 * @node: id of a node
 *
 * Returns: whether its machine is there, with or without its service
 */
gboolean
cs_membership_has_machine (const CsMembership *self,
                           const char         *node)
{
  return g_ptr_array_find_with_equal_func (self->machines, node, g_str_equal, NULL);
}

/**
 * cs_membership_has_left_ring:
 * @self: a membership
 * @node: id of a node
 *
 * Returns: whether it is not there because its Corosync was stopped in order
 */
gboolean
cs_membership_has_left_ring (const CsMembership *self,
                             const char         *node)
{
  return g_ptr_array_find_with_equal_func (self->left_ring, node, g_str_equal, NULL);
}

/**
 * cs_membership_add_silent:
 * @self: a membership
 * @node: id of a node that is not there
 * @heard_us: steady time when this leader heard last what could renew its lease; 0: never
 *
 * Notes since when it is silent.
 */
void
cs_membership_add_silent (CsMembership *self,
                          const char   *node,
                          gint64        heard_us)
{
  g_hash_table_insert (self->silent, g_strdup (node), g_memdup2 (&heard_us, sizeof heard_us));
}

/**
 * cs_membership_is_silent:
 * @self: a membership
 * @node: id of a node
 * @heard_us: (out): see cs_membership_add_silent()
 *
 * Returns: whether nothing of it can be heard now
 */
gboolean
cs_membership_is_silent (const CsMembership *self,
                         const char         *node,
                         gint64             *heard_us)
{
  const gint64 *heard = g_hash_table_lookup (self->silent, node);

  if (heard != NULL)
    *heard_us = *heard;
  return heard != NULL;
}

/**
 * cs_membership_add_voter:
 * @self: a membership
 * @node: number of a node; 0: the witness
 * @votes: at least 1
 *
 * Notes that the log counts it so often.
 */
void
cs_membership_add_voter (CsMembership *self,
                         guint32       node,
                         guint         votes)
{
  char *id = g_strdup_printf ("%u", node);

  g_ptr_array_add (self->voters, id);
  if (votes > 1)
    g_hash_table_insert (self->weights, g_strdup (id), GUINT_TO_POINTER (votes));
}

/**
 * cs_membership_get_votes:
 * @self: a membership
 * @node: id of a node, or %CS_MEMBERSHIP_WITNESS
 *
 * Returns: how often the log counts it; 0: it is no voter
 */
guint
cs_membership_get_votes (const CsMembership *self,
                         const char         *node)
{
  guint votes = GPOINTER_TO_UINT (g_hash_table_lookup (self->weights, node));

  return g_ptr_array_find_with_equal_func (self->voters, node, g_str_equal, NULL) ? MAX (votes, 1) : 0;
}

/**
 * cs_membership_is_pair:
 * @self: a membership
 *
 * Returns: whether there are two voters, of which neither decides anything without the other
 */
gboolean
cs_membership_is_pair (const CsMembership *self)
{
  return self->voters->len == 2 && cs_membership_get_votes (self, self->voters->pdata[0]) == cs_membership_get_votes (self, self->voters->pdata[1]);
}
