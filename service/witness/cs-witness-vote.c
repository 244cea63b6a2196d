/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-cluster.h"
#include "cs-witness-vote.h"

static CsDriverVote
choose_vote (CsDatabase *database, CsPeers *peers, guint32 node)
{
  const CsVoters *voters = cs_database_get_voters (database);
  guint32 leader = cs_database_get_leader (database);
  gboolean hears_leader = cs_database_has_contact (database) && (leader == node || cs_peers_has (peers, leader));

  if (cs_driver_get_timing (cs_peers_get_driver (peers))->device_wait_ms != 0)
    return CS_DRIVER_VOTE_NONE; /* Corosync allows one quorum device, and the administrator has configured it */
  if (voters == NULL || cs_voters_lookup ((CsVoters *) voters, CS_WITNESS_NODE) == NULL)
    return CS_DRIVER_VOTE_NONE;
  switch (cs_database_get_witness_state (database))
    {
    case CS_WITNESS_VOTES:
      return hears_leader ? CS_DRIVER_VOTE_FOR : CS_DRIVER_VOTE_AGAINST;
    case CS_WITNESS_AWAY:
    case CS_WITNESS_AHEAD:
      return CS_DRIVER_VOTE_AGAINST;
    default:
      return CS_DRIVER_VOTE_NONE;
    }
}

/**
 * cs_witness_vote_update:
 * @database: the database
 * @peers: the other nodes
 * @node: this node
 *
 * Makes Corosync count votes as the log does: the witness votes for the leader and for the nodes that reach it.
 */
void
cs_witness_vote_update (CsDatabase *database, CsPeers *peers, guint32 node)
{
  cs_driver_vote (cs_peers_get_driver (peers), choose_vote (database, peers, node));
}
