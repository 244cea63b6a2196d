/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"

/*
 * Which of two separated nodes gets the witness's vote: the one with a link, then the one with more running groups,
 * then the leader. A leader that may be the worse choice offers the vote by writing a beat of 0. It keeps leading and
 * renewing its lease until the other node takes the vote, because that node may be dead.
 *
 * These rules only delay requests. Safety does not depend on them (docs/decisions/0017-disk-witness.md).
 */

/* All in heartbeats. A follower without a link outwaits the short offer, but not the long one. */
#define SILENT 4
#define SHORT_OFFER 4
#define UNPLUGGED_WAIT 6
#define LONG_OFFER 10
#define QUIET 3

/* Returns the other node if the voters are this node, one with as many votes, and the witness. */
static CsPeer *
get_rival (CsReplica *self)
{
  const CsVoter *own = cs_voters_lookup (self->voters, self->node);

  if (self->view == NULL || own == NULL || self->voters->voters->len != 3 || !cs_replica_witness_votes (self))
    return NULL;
  for (guint i = 0; i < self->voters->voters->len; i++)
    {
      const CsVoter *voter = self->voters->voters->pdata[i];

      if (voter != own && voter->node != CS_WITNESS_NODE && voter->votes == own->votes)
        return cs_replica_get_voter_peer (self, voter);
    }
  return NULL;
}

static gboolean
is_within (CsReplica *self, gint64 since_us, guint heartbeats)
{
  return self->now.monotonic_us < since_us + heartbeats * self->timing.heartbeat_us;
}

/* Whether this node leaves the witness to another node, which leads or wants to. */
gboolean
cs_replica_witness_is_taken (CsReplica *self)
{
  const CsReplicaWitness *witness = &self->witness;

  if (witness->first.node == self->node)
    return FALSE;
  if (get_rival (self) != NULL && self->view->is_unplugged)
    return is_within (self, witness->moved_at, UNPLUGGED_WAIT);
  return witness->first.beat != 0 && is_within (self, witness->moved_at, SILENT);
}

/* Whether this leader invites the other node to take the witness's vote. */
gboolean
cs_replica_offers_witness (CsReplica *self)
{
  const CsPeer *rival = get_rival (self);
  const CsView *view = self->view;

  if (self->role != CS_ROLE_LEADER || rival == NULL || rival->is_present || cs_view_has_machine (view, rival->node)
      || self->established >= rival->left_at || !(view->is_unplugged || view->serves_less))
    return FALSE;
  return is_within (self, rival->left_at, view->is_unplugged && view->serves_less ? LONG_OFFER : SHORT_OFFER);
}

/* Whether the witness must not vouch for an entry yet, because the other node could then no longer take its vote.
 * This includes the time until Corosync reports a silent node as lost, which is less than half a lease. */
gboolean
cs_replica_withholds_tag (CsReplica *self)
{
  const CsPeer *rival = get_rival (self);

  if (rival == NULL || !rival->is_present)
    return cs_replica_offers_witness (self);
  if (rival->match_epoch != self->promised || rival->match < self->commit)
    return FALSE; /* it is behind already */
  return (is_within (self, self->witness.waits_since, CS_CONTACT_HEARTBEATS)
          || !is_within (self, rival->heard_at, QUIET))
         && self->now.monotonic_us < rival->heard_at + self->timing.lease_us / 2;
}
