/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-voters.h"

static void
voter_free (gpointer data)
{
  CsVoter *voter = data;

  g_free (voter->database);
  g_free (voter);
}

/**
 * cs_voters_new:
 *
 * Returns: (transfer full): no voters
 */
CsVoters *
cs_voters_new (void)
{
  CsVoters *self = g_new0 (CsVoters, 1);

  self->voters = g_ptr_array_new_with_free_func (voter_free);
  return self;
}

/**
 * cs_voters_copy:
 * @self: voters
 *
 * Returns: (transfer full): the same voters
 */
CsVoters *
cs_voters_copy (CsVoters *self)
{
  CsVoters *copy = cs_voters_new ();

  for (guint i = 0; i < self->voters->len; i++)
    {
      CsVoter *voter = self->voters->pdata[i];

      cs_voters_add (copy, voter->node, voter->database)->votes = voter->votes;
    }
  return copy;
}

/**
 * cs_voters_free:
 * @self: (transfer full): voters
 *
 * Frees @self.
 */
void
cs_voters_free (CsVoters *self)
{
  g_ptr_array_unref (self->voters);
  g_free (self);
}

/**
 * cs_voters_add:
 * @self: voters
 * @node: a node
 * @database: its database
 *
 * Returns: (transfer none): a new voter among them, with one vote
 */
CsVoter *
cs_voters_add (CsVoters   *self,
               guint32     node,
               const char *database)
{
  CsVoter *voter = g_new0 (CsVoter, 1);

  voter->node = node;
  voter->database = g_strdup (database);
  voter->votes = 1;
  g_ptr_array_add (self->voters, voter);
  return voter;
}

/**
 * cs_voters_contains:
 * @self: voters
 * @node: a node
 * @database: its database
 *
 * Returns: whether that node with that very database votes
 */
gboolean
cs_voters_contains (CsVoters   *self,
                    guint32     node,
                    const char *database)
{
  for (guint i = 0; i < self->voters->len; i++)
    {
      CsVoter *voter = self->voters->pdata[i];

      if (voter->node == node && g_str_equal (voter->database, database))
        return TRUE;
    }
  return FALSE;
}

/**
 * cs_voters_lookup:
 * @self: voters
 * @node: a node
 *
 * Returns: (transfer none) (nullable): the voter that is that node with whatever database
 */
CsVoter *
cs_voters_lookup (CsVoters *self,
                  guint32   node)
{
  for (guint i = 0; i < self->voters->len; i++)
    {
      CsVoter *voter = self->voters->pdata[i];

      if (voter->node == node)
        return voter;
    }
  return NULL;
}

/**
 * cs_voters_remove:
 * @self: voters
 * @node: a node
 *
 * Removes that node, with whatever database.
 */
void
cs_voters_remove (CsVoters *self,
                  guint32   node)
{
  CsVoter *voter = cs_voters_lookup (self, node);

  if (voter != NULL)
    g_ptr_array_remove (self->voters, voter);
}

/**
 * cs_voters_get_total:
 * @self: voters
 *
 * Returns: the votes of all of them
 */
guint
cs_voters_get_total (const CsVoters *self)
{
  guint total = 0;

  for (guint i = 0; i < self->voters->len; i++)
    total += ((CsVoter *) self->voters->pdata[i])->votes;
  return total;
}

/**
 * cs_voters_get_majority:
 * @self: voters
 *
 * Returns: how many votes decide
 */
guint
cs_voters_get_majority (const CsVoters *self)
{
  return cs_voters_get_total (self) / 2 + 1;
}

/**
 * cs_voters_are_even:
 * @self: voters
 *
 * Returns: whether a witness is to vote with them: the nodes have an even number of votes, and are not just one
 */
gboolean
cs_voters_are_even (CsVoters *self)
{
  guint witnesses = cs_voters_lookup (self, CS_WITNESS_NODE) != NULL ? 1 : 0;

  return self->voters->len - witnesses != 1 && (cs_voters_get_total (self) - witnesses) % 2 == 0;
}

static int
compare_descending (gconstpointer a,
                    gconstpointer b)
{
  guint64 first = *(const guint64 *) a;
  guint64 second = *(const guint64 *) b;

  return (first < second) - (first > second);
}

/**
 * cs_voters_get_decided:
 * @self: voters
 * @acknowledged: (scope call): tells how far a voter is
 * @user_data: for @acknowledged
 *
 * Returns: the highest index that a majority has; 0: none, as without voters
 */
guint64
cs_voters_get_decided (CsVoters       *self,
                       CsAcknowledged  acknowledged,
                       gpointer        user_data)
{
  g_autoptr(GArray) indices = g_array_new (FALSE, FALSE, sizeof (guint64));

  if (self->voters->len == 0)
    return 0;
  for (guint i = 0; i < self->voters->len; i++)
    {
      CsVoter *voter = self->voters->pdata[i];
      guint64 index = acknowledged (voter, user_data);

      for (guint vote = 0; vote < voter->votes; vote++)
        g_array_append_val (indices, index);
    }
  g_array_sort (indices, compare_descending);
  return g_array_index (indices, guint64, cs_voters_get_majority (self) - 1);
}

/**
 * cs_voters_to_variant:
 * @self: voters
 *
 * Returns: (transfer floating): a(us): each voter as often in a row as it has votes
 */
GVariant *
cs_voters_to_variant (CsVoters *self)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(us)"));
  for (guint i = 0; i < self->voters->len; i++)
    {
      CsVoter *voter = self->voters->pdata[i];

      for (guint vote = 0; vote < voter->votes; vote++)
        g_variant_builder_add (&builder, "(us)", voter->node, voter->database);
    }
  return g_variant_builder_end (&builder);
}

/**
 * cs_voters_from_variant:
 * @variant: a(us)
 *
 * Returns: (transfer full): voters
 */
CsVoters *
cs_voters_from_variant (GVariant *variant)
{
  CsVoters *self = cs_voters_new ();
  CsVoter *last = NULL;

  for (gsize i = 0; i < g_variant_n_children (variant); i++)
    {
      const char *database;
      guint32 node;

      g_variant_get_child (variant, i, "(u&s)", &node, &database);
      if (last != NULL && last->node == node && g_str_equal (last->database, database))
        last->votes++;
      else
        last = cs_voters_add (self, node, database);
    }
  return self;
}
