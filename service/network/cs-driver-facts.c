/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-driver-facts.h"

static void
peer_free (gpointer data)
{
  CsDriverPeer *peer = data;

  g_free (peer->name);
  g_strfreev (peer->addresses);
  g_free (peer);
}

static void
link_free (gpointer data)
{
  CsDriverLink *link = data;

  g_free (link->address);
  g_free (link->local_address);
  g_free (link);
}

/**
 * cs_driver_facts_new:
 *
 * Returns: (transfer full): facts that say nothing is known
 */
CsDriverFacts *
cs_driver_facts_new (void)
{
  CsDriverFacts *self = g_new0 (CsDriverFacts, 1);

  g_atomic_ref_count_init (&self->references);
  self->cluster = g_strdup ("");
  self->quorum.device = g_strdup ("");
  self->peers = g_ptr_array_new_with_free_func (peer_free);
  self->links = g_ptr_array_new_with_free_func (link_free);
  return self;
}

/**
 * cs_driver_facts_new_apart:
 * @online: facts
 *
 * Returns: (transfer full): of them, what holds when the network is gone: no links, no votes
 */
CsDriverFacts *
cs_driver_facts_new_apart (CsDriverFacts *online)
{
  CsDriverFacts *self = cs_driver_facts_new ();

  self->node = online->node;
  g_free (self->cluster);
  self->cluster = g_strdup (online->cluster);
  self->is_encrypted = online->is_encrypted;
  self->has_device = online->has_device;
  self->has_witness = online->has_witness;
  memcpy (self->priorities, online->priorities, sizeof self->priorities);
  self->timing = online->timing;
  g_ptr_array_unref (self->peers);
  self->peers = g_ptr_array_ref (online->peers);
  return self;
}

/**
 * cs_driver_facts_ref:
 * @self: facts
 *
 * Returns: (transfer full): the same
 */
CsDriverFacts *
cs_driver_facts_ref (CsDriverFacts *self)
{
  g_atomic_ref_count_inc (&self->references);
  return self;
}

/**
 * cs_driver_facts_unref:
 * @self: (transfer full): facts
 */
void
cs_driver_facts_unref (CsDriverFacts *self)
{
  if (!g_atomic_ref_count_dec (&self->references))
    return;
  g_free (self->cluster);
  g_free (self->quorum.device);
  g_ptr_array_unref (self->peers);
  g_ptr_array_unref (self->links);
  g_free (self);
}

/**
 * cs_driver_facts_add_peer:
 * @self: facts that are still being made
 * @node: a node, above all that are in
 *
 * Returns: (transfer none): its entry, to be filled in
 */
CsDriverPeer *
cs_driver_facts_add_peer (CsDriverFacts *self,
                          guint32        node)
{
  CsDriverPeer *peer = g_new0 (CsDriverPeer, 1);

  peer->node = node;
  peer->name = g_strdup ("");
  peer->addresses = g_new0 (char *, 1);
  g_ptr_array_add (self->peers, peer);
  return peer;
}

/**
 * cs_driver_facts_add_link:
 * @self: facts that are still being made
 * @node: a node
 * @link: number of the link
 *
 * Returns: (transfer none): its entry, to be filled in
 */
CsDriverLink *
cs_driver_facts_add_link (CsDriverFacts *self,
                          guint32        node,
                          guint          link)
{
  CsDriverLink *entry = g_new0 (CsDriverLink, 1);

  entry->node = node;
  entry->link = link;
  entry->address = g_strdup ("");
  entry->local_address = g_strdup ("");
  g_ptr_array_add (self->links, entry);
  return entry;
}

/**
 * cs_driver_facts_get_peer:
 * @self: facts
 * @node: a node
 *
 * Returns: (transfer none) (nullable): its entry
 */
CsDriverPeer *
cs_driver_facts_get_peer (CsDriverFacts *self,
                          guint32        node)
{
  for (guint i = 0; i < self->peers->len; i++)
    if (((CsDriverPeer *) self->peers->pdata[i])->node == node)
      return self->peers->pdata[i];
  return NULL;
}

/**
 * cs_driver_facts_get_link:
 * @self: facts
 * @node: a node
 * @link: number of the link
 *
 * Returns: (transfer none) (nullable): its entry
 */
CsDriverLink *
cs_driver_facts_get_link (CsDriverFacts *self,
                          guint32        node,
                          guint          link)
{
  for (guint i = 0; i < self->links->len; i++)
    {
      CsDriverLink *entry = self->links->pdata[i];

      if (entry->node == node && entry->link == link)
        return entry;
    }
  return NULL;
}

static gboolean
equal_peers (const CsDriverPeer *one,
             const CsDriverPeer *other)
{
  return one->node == other->node && one->votes == other->votes && g_str_equal (one->name, other->name)
         && g_strv_equal ((const char *const *) one->addresses, (const char *const *) other->addresses);
}

static gboolean
equal_links (const CsDriverLink *one,
             const CsDriverLink *other)
{
  return one->node == other->node && one->link == other->link && one->is_enabled == other->is_enabled && one->is_connected == other->is_connected
         && one->mtu == other->mtu && one->latency_us == other->latency_us && one->latency_max_us == other->latency_max_us
         && one->down_count == other->down_count && g_str_equal (one->address, other->address)
         && g_str_equal (one->local_address, other->local_address);
}

static gboolean
equal_quorum (const CsDriverQuorum *one,
              const CsDriverQuorum *other)
{
  return one->votes == other->votes && one->expected == other->expected && one->needed == other->needed
         && one->is_two_node == other->is_two_node && one->is_wait_for_all == other->is_wait_for_all
         && one->has_last_man_standing == other->has_last_man_standing && one->has_tie_breaker == other->has_tie_breaker
         && one->device_votes == other->device_votes && one->is_device_alive == other->is_device_alive
         && one->has_device_vote == other->has_device_vote && g_str_equal (one->device, other->device);
}

/**
 * cs_driver_facts_equal:
 * @self: facts
 * @other: facts
 *
 * Returns: whether they say the same
 */
gboolean
cs_driver_facts_equal (CsDriverFacts *self,
                       CsDriverFacts *other)
{
  if (self->node != other->node || self->is_encrypted != other->is_encrypted || self->has_device != other->has_device || self->has_witness != other->has_witness || memcmp (self->priorities, other->priorities, sizeof self->priorities) != 0
      || !g_str_equal (self->cluster, other->cluster)
      || self->timing.token_ms != other->timing.token_ms || self->timing.consensus_ms != other->timing.consensus_ms
      || self->timing.device_wait_ms != other->timing.device_wait_ms || self->timing.setting != other->timing.setting
      || self->peers->len != other->peers->len || self->links->len != other->links->len || !equal_quorum (&self->quorum, &other->quorum))
    return FALSE;
  for (guint i = 0; i < self->peers->len; i++)
    if (!equal_peers (self->peers->pdata[i], other->peers->pdata[i]))
      return FALSE;
  for (guint i = 0; i < self->links->len; i++)
    if (!equal_links (self->links->pdata[i], other->links->pdata[i]))
      return FALSE;
  return TRUE;
}

/**
 * cs_driver_facts_get_lease_ms:
 * @self: facts
 * @wanted: the cluster's setting, which Corosync may not have yet
 *
 * Leases grow before Corosync becomes slower, and shrink only after it has become faster.
 *
 * Returns: the length of a lease
 */
guint
cs_driver_facts_get_lease_ms (CsDriverFacts *self,
                              CsDetection    wanted)
{
  guint n_voters = 0, lease_ms;

  for (guint i = 0; i < self->peers->len; i++)
    n_voters += ((CsDriverPeer *) self->peers->pdata[i])->votes > 0;
  lease_ms = cs_detection_get_lease_ms (self->timing.setting, self->timing.detection_ms, n_voters, self->has_device);
  if (wanted != self->timing.setting)
    lease_ms = MAX (lease_ms, cs_detection_get_lease_ms (wanted, cs_detection_get_time_ms (wanted, self->peers->len), n_voters, self->has_device));
  return lease_ms + self->timing.device_wait_ms;
}
