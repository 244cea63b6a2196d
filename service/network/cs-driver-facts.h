/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-detection.h"

G_BEGIN_DECLS

#define CS_DRIVER_LINKS_MAX 8

/**
 * CsDriverTiming:
 * @token_ms: silence after which a node is looked for, as in force (it grows with the number of nodes); 0: not known
 * @consensus_ms: how long the others then take to agree that it is gone
 * @detection_ms: the sum: from a node's death to the view without it; nothing moves meanwhile
 * @device_wait_ms: so much longer nothing may move, while Corosync waits for the vote of a quorum device that is not our witness; 0: there is none
 * @setting: the value of Detection that is in force
 *
 * How soon the network notices.
 */
typedef struct
{
  guint token_ms;
  guint consensus_ms;
  guint detection_ms;
  guint device_wait_ms;
  CsDetection setting;
} CsDriverTiming;

/**
 * CsDriverLink:
 * @node: another node
 * @link: number of the link, from 0
 * @address: that node's address on it
 * @local_address: this node's address on it
 * @is_enabled: it is configured and may be used
 * @is_connected: that node answers on it
 * @mtu: bytes; 0: not yet measured
 * @latency_us: average time there and back, microseconds; 0: not measured
 * @latency_max_us: the longest one
 * @down_count: how often it went down since Corosync started
 *
 * A link from this node to another.
 */
typedef struct
{
  guint32 node;
  guint link;
  char *address;
  char *local_address;
  gboolean is_enabled;
  gboolean is_connected;
  guint mtu;
  guint latency_us;
  guint latency_max_us;
  guint down_count;
} CsDriverLink;

/**
 * CsDriverPeer:
 * @node: a node, this one too
 * @name: its name; may be empty
 * @addresses: one a link, in the order of links; empty string: it is not on that link
 * @votes: its votes, as configured
 *
 * A node of the network's own configuration, whether it is there or not.
 */
typedef struct
{
  guint32 node;
  char *name;
  char **addresses;
  guint votes;
} CsDriverPeer;

/**
 * CsDriverQuorum:
 * @votes: of the nodes (and the quorum device) that are present
 * @expected: of all
 * @needed: a view with so many is quorate
 * @is_two_node: one of two is enough
 * @is_wait_for_all: after a start, quorate only once all nodes have been there
 * @has_last_man_standing: @needed falls as nodes leave
 * @has_tie_breaker: half of the votes can be enough
 * @device: name of the quorum device; empty: none
 * @device_votes: its votes
 * @is_device_alive: it answers
 * @has_device_vote: it votes for this node's side
 *
 * The votes.
 */
typedef struct
{
  guint votes;
  guint expected;
  guint needed;
  gboolean is_two_node;
  gboolean is_wait_for_all;
  gboolean has_last_man_standing;
  gboolean has_tie_breaker;
  char *device;
  guint device_votes;
  gboolean is_device_alive;
  gboolean has_device_vote;
} CsDriverQuorum;

/**
 * CsDriverFacts:
 * @node: this node's id; 0: not known
 * @cluster: the cluster's name in the network's configuration
 * @is_encrypted: what the nodes tell each other is encrypted and authenticated
 * @has_device: a quorum device is configured, whether it runs or not
 * @has_witness: it is the cluster's own witness
 * @adapter: (nullable): the network is played: this machine does not have the addresses; their cards are called so, with the link's number behind it
 * @priorities: of each link, as configured; 0: not given
 * @timing: see #CsDriverTiming
 * @quorum: see #CsDriverQuorum
 * @peers: (element-type CsDriverPeer): by node
 * @links: (element-type CsDriverLink): by node and link
 *
 * What a driver knows beside views and messages. Immutable once it is given away, and reference counted: any thread may hold it.
 */
typedef struct
{
  guint32 node;
  char *cluster;
  gboolean is_encrypted;
  gboolean has_device;
  gboolean has_witness;
  const char *adapter;
  guint8 priorities[CS_DRIVER_LINKS_MAX];
  CsDriverTiming timing;
  CsDriverQuorum quorum;
  GPtrArray *peers;
  GPtrArray *links;

  /*< private >*/
  gatomicrefcount references;
} CsDriverFacts;

CsDriverFacts *cs_driver_facts_new       (void);
CsDriverFacts *cs_driver_facts_new_apart (CsDriverFacts *online);
CsDriverFacts *cs_driver_facts_ref       (CsDriverFacts *self);
void           cs_driver_facts_unref     (CsDriverFacts *self);
CsDriverPeer  *cs_driver_facts_add_peer  (CsDriverFacts *self, guint32 node);
CsDriverLink  *cs_driver_facts_add_link  (CsDriverFacts *self, guint32 node, guint link);
CsDriverPeer  *cs_driver_facts_get_peer  (CsDriverFacts *self, guint32 node);
CsDriverLink  *cs_driver_facts_get_link  (CsDriverFacts *self, guint32 node, guint link);
gboolean       cs_driver_facts_equal     (CsDriverFacts *self, CsDriverFacts *other);

guint          cs_driver_facts_get_lease_ms (CsDriverFacts *self, CsDetection wanted);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsDriverFacts, cs_driver_facts_unref)

G_END_DECLS
