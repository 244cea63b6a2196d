/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-cluster.h"
#include "cs-links.h"
#include "cs-roll-call.h"

/* Since when the nodes that are gone are silent, for the one that decides about them. No answer of theirs can come before the next view. */
static void
add_silent_nodes (CsModel      *model,
                  CsDatabase   *database,
                  CsPeers      *peers,
                  CsMembership *membership)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);

  membership->generation = cs_database_get_generation (database);
  membership->leads_since_us = membership->leads ? cs_database_get_established (database) : 0;
  for (guint i = 0; i < nodes->len && membership->leads; i++)
    {
      CsNode *node = nodes->pdata[i];
      guint64 number = 0;

      if (g_ascii_string_to_unsigned (node->id, 10, 1, G_MAXUINT32, &number, NULL) && !cs_peers_has (peers, (guint32) number))
        cs_membership_add_silent (membership, node->id, cs_database_get_last_heard (database, (guint32) number));
    }
}

static void
add_votes (CsDatabase   *database,
           CsPeers      *peers,
           CsMembership *membership)
{
  const CsVoters *voters = cs_database_get_voters (database);
  CsDriverFacts *facts = cs_driver_get_facts (cs_peers_get_driver (peers));

  membership->device_wait_ms = facts != NULL ? facts->timing.device_wait_ms : 0;
  membership->detection_ms = facts != NULL ? facts->timing.detection_ms : 0;
  membership->has_witness = cs_database_get_witness_state (database) > CS_WITNESS_AHEAD;
  /* Without a device both sides of two nodes are quorate for Corosync, or neither is, after a reload: that says nothing.
   * Corosync also counts a witness until the reload after it has lost its vote. */
  membership->has_votes = facts == NULL || !facts->has_device || facts->has_witness || cs_peers_get_view (peers)->is_quorate;
  for (guint i = 0; voters != NULL && i < voters->voters->len; i++)
    {
      CsVoter *voter = voters->voters->pdata[i];

      cs_membership_add_voter (membership, voter->node, voter->votes);
    }
  membership->level = cs_database_get_level (database);
  /* Only the fencing race of two nodes needs it, and a node that hears another has a link. */
  membership->is_unplugged = facts != NULL && cs_membership_is_pair (membership) && membership->members->len < 2 && cs_links_is_unplugged (facts);
}

/**
 * cs_roll_call_take:
 * @members: what the nodes say of themselves
 * @model: the cluster
 * @database: knows who leads and who votes
 * @peers: know who is there
 *
 * Returns: (transfer full): all of it, as the engine wants it
 */
CsMembership *
cs_roll_call_take (CsMembers  *members,
                   CsModel    *model,
                   CsDatabase *database,
                   CsPeers    *peers)
{
  CsMembership *membership = cs_members_make_membership (members, cs_database_get_leader (database), cs_database_has_contact (database), cs_database_leads (database));

  add_silent_nodes (model, database, peers, membership);
  add_votes (database, peers, membership);
  cs_peers_add_left (peers, membership);
  membership->was_wedged = cs_driver_was_wedged (cs_peers_get_driver (peers));
  return membership;
}
