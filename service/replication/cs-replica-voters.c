/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "cs-membership.h"
#include "cs-replica-private.h"
#include "cs-runtime.h"

/* Who votes: the nodes of the tree, once each has caught up; one change at a time. */

#define NODES "/nodes/"
#define WITNESS "/witness/"

static gboolean
note_node (const char *key,
           GVariant   *value,
           guint64     revision,
           gpointer    user_data)
{
  GArray *nodes = user_data;
  g_auto(GStrv) parts = g_strsplit (key, "/", -1);
  guint64 node;

  if (g_strv_length (parts) == 4 && g_str_equal (parts[3], "Name") && g_ascii_string_to_unsigned (parts[2], 10, 1, G_MAXUINT32, &node, NULL))
    {
      CsWanted wanted = { node, 0 };

      g_array_append_val (nodes, wanted);
    }
  return TRUE;
}

static int
compare_nodes (gconstpointer a,
               gconstpointer b)
{
  guint32 first = ((const CsWanted *) a)->node;
  guint32 second = ((const CsWanted *) b)->node;

  return (first > second) - (first < second);
}

static guint
read_votes (CsTree  *tree,
            guint32  node)
{
  g_autofree char *key = g_strdup_printf (NODES "%u/Votes", node);
  GVariant *votes = cs_tree_lookup (tree, key, NULL);

  return votes != NULL && g_variant_is_of_type (votes, G_VARIANT_TYPE_UINT32) ? g_variant_get_uint32 (votes) : 1;
}

/* (element-type CsWanted): the nodes that are to vote, ascending: those that have a name, and not no votes */
static GArray *
list_wanted (CsTree *tree, guint *n_nodes)
{
  GArray *nodes = g_array_new (FALSE, FALSE, sizeof (CsWanted));

  cs_tree_visit (tree, NODES, note_node, nodes);
  *n_nodes = nodes->len;
  for (guint i = nodes->len; i > 0; i--)
    {
      CsWanted *wanted = &g_array_index (nodes, CsWanted, i - 1);

      wanted->votes = read_votes (tree, wanted->node);
      cs_replica_read_departure (wanted, tree);
      if (wanted->votes == 0)
        g_array_remove_index (nodes, i - 1);
    }
  g_array_sort (nodes, compare_nodes);
  return nodes;
}

static void
look_for_witness (CsReplica *self,
                  CsTree    *tree)
{
  GVariant *witness = cs_tree_lookup (tree, WITNESS "Id", NULL);

  cs_replica_set_witness (self, witness != NULL && g_variant_is_of_type (witness, G_VARIANT_TYPE_STRING) ? g_variant_get_string (witness, NULL) : NULL);
  self->witness.is_suspended = cs_tree_lookup (tree, CS_WITNESS_SUSPENDED_KEY, NULL) != NULL;
}

/* Looks at the tree when something about the nodes or the witness has changed. */
void
cs_replica_voters_look (CsReplica       *self,
                        CsTree          *tree,
                        const CsApplied *applied)
{
  static const char *const of_nodes[] = { "Name", "Votes", "Membership", "Incarnation", "LostAt", "Ended", NULL };
  gboolean has_changed = applied == NULL;

  for (guint i = 0; !has_changed && i < applied->changes->len; i++)
    {
      const char *key = ((CsAppliedChange *) applied->changes->pdata[i])->key;

      has_changed = (g_str_has_prefix (key, NODES) && g_strv_contains (of_nodes, strrchr (key, '/') + 1)) || g_str_has_prefix (key, WITNESS);
    }
  if (!has_changed)
    return;
  look_for_witness (self, tree);
  g_clear_pointer (&self->wanted, g_array_unref);
  self->wanted = list_wanted (tree, &self->n_nodes);
  self->is_voteless = read_votes (tree, self->node) == 0;
}

/* Whatever the tree says, nobody gets a second vote before all nodes understand that. */
static guint
get_wanted_votes (CsReplica *self,
                  guint32    node)
{
  const CsWanted *wanted = cs_replica_get_wanted (self, node);

  return wanted != NULL ? MIN (wanted->votes, CS_MEMBERSHIP_VOTES_MAX) : 0;
}

/* The peer is present and has nearly the whole log. */
static gboolean
is_ready (CsReplica *self,
          CsPeer    *peer)
{
  return peer != NULL && peer->is_present && peer->database != NULL && peer->match_epoch == self->promised && peer->next == 0
         && peer->match >= self->epoch_index && peer->match + CS_APPEND_ENTRIES >= self->commit;
}

/* A tree that knows none of the voters says nothing of them. */
static gboolean
is_about_us (CsReplica *self)
{
  for (guint i = 0; self->wanted != NULL && i < self->voters->voters->len; i++)
    if (get_wanted_votes (self, ((CsVoter *) self->voters->voters->pdata[i])->node) > 0)
      return TRUE;
  return FALSE;
}

/* The next change of the nodes among @voters; FALSE: none is due. */
static gboolean
change_nodes (CsReplica *self,
              CsVoters  *voters)
{
  for (guint i = 0; i < voters->voters->len; i++)
    {
      CsVoter *voter = voters->voters->pdata[i];

      if (voter->node == CS_WITNESS_NODE || get_wanted_votes (self, voter->node) > 0 || !is_about_us (self))
        continue;
      cs_voters_remove (voters, voter->node);
      return TRUE;
    }
  for (guint i = 0; i < self->wanted->len; i++)
    {
      guint32 node = g_array_index (self->wanted, CsWanted, i).node;
      CsVoter *voter = cs_voters_lookup (voters, node);
      CsPeer *peer = node != self->node ? cs_replica_get_peer (self, node) : NULL;

      if (!is_ready (self, peer) || cs_replica_has_departed (self, node) || (voter != NULL && g_str_equal (voter->database, peer->database)))
        continue;
      /* A new database in the place of the old one, or one more voter. */
      cs_voters_remove (voters, node);
      cs_voters_add (voters, node, peer->database)->votes = get_wanted_votes (self, node);
      return TRUE;
    }
  return FALSE;
}

/* Whether the witness must not be among @voters, although the nodes have an even number of votes. Its removal needs both
 * nodes, and blocks the log until then, so it waits while one of them lacks a committed entry. */
static gboolean
is_witness_suspended (CsReplica *self, CsVoters *voters)
{
  gboolean votes = cs_voters_lookup (voters, CS_WITNESS_NODE) != NULL;

  if (!self->witness.is_suspended || voters->voters->len != (votes ? 3 : 2))
    return FALSE;
  for (guint i = 0; votes && i < voters->voters->len; i++)
    {
      const CsVoter *voter = voters->voters->pdata[i];

      if (voter->node != CS_WITNESS_NODE && cs_replica_get_acknowledged (voter, self) < self->commit)
        return FALSE;
    }
  return TRUE;
}

/*
 * The witness votes when the nodes have an even number of votes: else it would only be one more that can fail. One that is away stays
 * what it is, unless the coordinator suspends it.
 */
static gboolean
change_witness (CsReplica *self,
                CsVoters  *voters)
{
  CsVoter *old = cs_voters_lookup (voters, CS_WITNESS_NODE);
  const char *wanted = self->witness.peer != NULL ? self->witness.peer->database : NULL;

  if (!cs_voters_are_even (voters) || wanted == NULL || is_witness_suspended (self, voters))
    {
      cs_voters_remove (voters, CS_WITNESS_NODE);
      return old != NULL;
    }
  if ((old != NULL && g_str_equal (old->database, wanted)) || !cs_replica_witness_is_ready (self, voters))
    return FALSE;
  cs_voters_remove (voters, CS_WITNESS_NODE);
  cs_voters_add (voters, CS_WITNESS_NODE, wanted);
  return TRUE;
}

static guint64
get_there (const CsVoter *voter,
           gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer = voter->node != self->node ? cs_replica_get_peer (self, voter->node) : NULL;

  return voter->node == CS_WITNESS_NODE ? self->witness.is_reached : voter->node == self->node || (peer != NULL && peer->is_present);
}

/* The one change that is due next; NULL: none. */
static CsVoters *
make_change (CsReplica *self)
{
  g_autoptr(CsVoters) voters = cs_voters_copy (self->voters);
  gboolean has_nodes = change_nodes (self, voters);
  gboolean has_witness = change_witness (self, voters);

  /* Without the witness those who are there may be too few: then nothing would be decided any more. */
  if (has_witness && !has_nodes && cs_voters_get_decided (voters, get_there, self) == 0)
    return NULL;
  return has_nodes || has_witness ? g_steal_pointer (&voters) : NULL;
}

/*
 * The same nodes with the votes that they are to have; NULL: nothing of that is due. Any step is safe, since it takes a majority of the old
 * votes and one of the new. But nothing is decided until it has both: so it waits for those whom it needs.
 */
static CsVoters *
make_weights (CsReplica *self)
{
  g_autoptr(CsVoters) voters = NULL;

  for (guint i = 0; i < self->voters->voters->len; i++)
    {
      CsVoter *voter = self->voters->voters->pdata[i];
      guint votes = get_wanted_votes (self, voter->node);

      if (votes == 0 || votes == voter->votes
          || (votes > voter->votes && !cs_replica_is_me (self, voter) && !is_ready (self, cs_replica_get_voter_peer (self, voter))))
        continue;
      if (voters == NULL)
        voters = cs_voters_copy (self->voters);
      cs_voters_lookup (voters, voter->node)->votes = votes;
    }
  if (voters == NULL)
    return NULL;
  change_witness (self, voters);
  return cs_voters_get_decided (voters, get_there, self) > 0 ? g_steal_pointer (&voters) : NULL;
}

/* Whether the voters that stay and are reachable have a majority. With @one_fails, also without the heaviest node. */
static gboolean
keeps_majority (CsReplica *self, CsVoters *voters, gboolean one_fails)
{
  guint votes = 0, most = 0;

  for (guint i = 0; i < voters->voters->len; i++)
    {
      const CsVoter *voter = voters->voters->pdata[i];

      if (!get_there (voter, self) || cs_replica_has_departed (self, voter->node))
        continue;
      votes += voter->votes;
      if (one_fails && voter->node != CS_WITNESS_NODE)
        most = MAX (most, voter->votes);
    }
  return votes - most >= cs_voters_get_majority (voters);
}

/*
 * Returns the voters without those that have departed, or NULL if the others would gain nothing. An absent voter that
 * keeps its vote can still replace a node that fails later. Two voters have rules of their own: cs_replica_survive().
 */
static CsVoters *
drop_departed (CsReplica *self)
{
  g_autoptr (CsVoters) rest = NULL;
  guint staying = 0;

  if (self->voters->voters->len <= 2 || !cs_replica_is_any_up (self))
    return NULL;
  for (guint i = 0; i < self->voters->voters->len; i++)
    {
      const CsVoter *voter = self->voters->voters->pdata[i];

      if (!cs_replica_has_departed (self, voter->node))
        {
          staying += voter->node != CS_WITNESS_NODE ? voter->votes : 0;
          continue;
        }
      if (rest == NULL)
        rest = cs_voters_copy (self->voters);
      cs_voters_remove (rest, voter->node);
    }
  if (rest == NULL || staying == 0)
    return NULL;
  change_witness (self, rest);
  if (staying < cs_voters_get_majority (self->voters)
        ? keeps_majority (self, rest, FALSE)
        : keeps_majority (self, rest, TRUE) && !keeps_majority (self, self->voters, TRUE))
    return g_steal_pointer (&rest);
  return NULL;
}

/* Nobody else could lead until now: whoever does next waits from then on, as after a heartbeat. */
static void
keep_lease (CsReplica *self)
{
  if (!cs_replica_is_alone (self))
    return;
  if (self->voters->voters->len > 0) /* the watchdog's deadline counts from here */
    self->lease_from = self->now.monotonic_us;
  self->lease_until = MAX (self->lease_until, self->now.monotonic_us + self->timing.lease_us);
  self->lease_commit = self->commit;
  self->is_evicted = FALSE;
}

void
cs_replica_append_config (CsReplica  *self,
                          CsVoters   *voters,
                          const char *basis)
{
  keep_lease (self);
  cs_replica_append_own (self, CS_ENTRY_CONFIG, g_variant_new ("(@a(us)s)", cs_voters_to_variant (voters), basis));
}

static void
append_first (CsReplica *self)
{
  g_autoptr(CsVoters) voters = cs_voters_new ();

  cs_voters_add (voters, self->node, self->database);
  cs_replica_append_config (self, voters, "first");
}

/*
 * cs_replica_voters_due:
 *
 * What a leader that is open has to change about the voters. Only one change may be on its way.
 */
void
cs_replica_voters_due (CsReplica *self)
{
  g_autoptr(CsVoters) voters = NULL;

  if (self->config_index != 0)
    return;
  if (self->voters->voters->len == 0)
    {
      append_first (self);
      return;
    }
  /* A node without a vote that was forced to go on keeps the one it took until another node votes. */
  if (self->wanted == NULL || (!is_about_us (self) && !self->is_voteless))
    return;
  voters = make_weights (self);
  if (voters == NULL)
    voters = make_change (self);
  if (voters == NULL)
    voters = drop_departed (self);
  if (voters != NULL)
    cs_replica_append_config (self, voters, "nodes");
}
