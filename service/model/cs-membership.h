/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

#include "cluster-property-table.h"

G_BEGIN_DECLS

/* In place of the id of a node. */
#define CS_MEMBERSHIP_WITNESS "0"

/* So many votes a node may have. */
#define CS_MEMBERSHIP_VOTES_MAX CLUSTER_LIMIT_VOTES

/* Wall clocks that differ by no more show the same time. */
#define CS_MEMBERSHIP_CLOCK_SLACK_S 10

/**
 * CsMember:
 * @node: id of the node
 * @incarnation: of its service; rises with every start of it, 0: not known
 * @boot_id: (nullable): of the machine; another one means that nothing from before runs there
 * @version: (nullable): of its service
 * @level: highest level of the protocol that it understands
 * @generation: of its database, see #CsMembership; 0 also when it does not say
 * @can_host: its service is made to run resources (a witness is not)
 * @can_probe: its service probes resources and sends the results; version 0.1 does not
 * @is_synced: its database is up to date, so that it can be given groups
 * @is_full: the disk of its database has no room, so that it is in no majority that stores a change
 * @is_nearly_full: it stores changes, but only in the space of its reserve
 * @lacks_witness: its last exchange with the witness has failed
 * @has_device: its Corosync is set up with a quorum device that is not our witness
 * @has_device_vote: that votes for it
 * @types: (nullable) (array zero-terminated=1): names of the resource types that it has modules for; %NULL: not known, as if all
 * @clock_us: what its wall clock shows, less this node's steady clock; 0: not known. No two readings are the same, so cs_member_equal() leaves it out
 *
 * A node that is there now, as it says itself.
 */
typedef struct
{
  char *node;
  guint64 incarnation;
  char *boot_id;
  char *version;
  guint level;
  guint64 generation;
  gboolean can_host;
  gboolean can_probe;
  gboolean is_synced;
  gboolean is_full;
  gboolean is_nearly_full;
  gboolean lacks_witness;
  gboolean has_device;
  gboolean has_device_vote;
  char **types;
  gint64 clock_us;
} CsMember;

/**
 * CsMembership:
 * @has_quorum: a leader is known and in contact, so that changes can be committed
 * @leads: this node decides what no owner can decide: membership, groups of nodes that were lost
 * @leader: (nullable): id of the node that does
 * @members: (element-type CsMember): who is there, this node too
 * @machines: (element-type utf8): ids of the nodes whose machines are there, with or without their service: a service that is not there on
 *   such a machine is being started anew, and the resources run on
 * @leads_since_us: steady time since which this node leads: whatever lease an earlier leader gave began before; 0: it does not lead
 * @silent: (element-type utf8 gint64): ids of the nodes that are not there → steady time when this leader heard last what could renew
 *   their lease; 0: never. A node that is not in here may be heard at any moment
 * @left_ring: (element-type utf8): ids of the nodes that are not there because their Corosync was stopped in order: they were heard until then. It
 *   may only be started anew, and their groups run on
 * @generation: rises when an operator lets a minority go on alone: from then on no lease of before says anything
 * @has_votes: Corosync counts enough votes where this node is. A hint: it says nothing of anybody's disk
 * @voters: (element-type utf8): ids of the nodes whose disks count, as the log says; %CS_MEMBERSHIP_WITNESS: the witness, too; empty: not known
 * @weights: (element-type utf8 guint): those of @voters that have more than one vote → how many
 * @level: of the protocol, as it is in force
 * @has_witness: the cluster has a witness, and this node reaches it
 * @device_wait_ms: by so much leases are longer for a quorum device of Corosync; 0: there is none
 * @detection_ms: from a node's death to the view without it; 0: not known
 * @is_unplugged: none of the adapters that connect this node to the cluster has a link
 * @was_wedged: Corosync was wedged a moment ago, so a missing node may only be restarting it
 */
typedef struct
{
  gboolean has_quorum;
  gboolean leads;
  char *leader;
  GPtrArray *members;
  GPtrArray *machines;
  gint64 leads_since_us;
  GHashTable *silent;
  GPtrArray *left_ring;
  guint64 generation;
  gboolean has_votes;
  GPtrArray *voters;
  GHashTable *weights;
  guint level;
  gboolean has_witness;
  guint device_wait_ms;
  guint detection_ms;
  gboolean is_unplugged;
  gboolean was_wedged;
} CsMembership;

CsMember     *cs_member_new          (const char *node);
CsMember     *cs_member_copy         (const CsMember *self);
gboolean      cs_member_equal        (const CsMember *self, const CsMember *other);
void          cs_member_free         (CsMember *self);

CsMembership *cs_membership_new      (void);
CsMembership *cs_membership_copy     (const CsMembership *self);
void          cs_membership_free     (CsMembership *self);
CsMember     *cs_membership_find     (const CsMembership *self, const char *node);
gboolean      cs_membership_has_machine (const CsMembership *self, const char *node);
gboolean      cs_membership_has_left_ring (const CsMembership *self, const char *node);
void          cs_membership_add_silent (CsMembership *self, const char *node, gint64 heard_us);
gboolean      cs_membership_is_silent  (const CsMembership *self, const char *node, gint64 *heard_us);
void          cs_membership_add_voter  (CsMembership *self, guint32 node, guint votes);
guint         cs_membership_get_votes  (const CsMembership *self, const char *node);
gboolean      cs_membership_is_pair    (const CsMembership *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsMember, cs_member_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsMembership, cs_membership_free)

G_END_DECLS
