/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-properties.h"

G_BEGIN_DECLS

/* Common properties of a node; the order is that of cs_node_specs. */
enum
{
  CLUSTER_NODE_PROPERTIES (CS_PROPERTY_CONSTANT)
};

/* What the cluster has agreed on about the membership of a node: the value of Membership. */
#define CS_MEMBERSHIP_UP "up"         /* its service with that Incarnation may own groups */
#define CS_MEMBERSHIP_DOWN "down"     /* left in order, or owned nothing when it vanished: nothing of a group runs there */
#define CS_MEMBERSHIP_LOST "lost"     /* vanished, and nothing proves yet that its resources stopped */
#define CS_MEMBERSHIP_FENCED "fenced" /* vanished, and its resources are known to have stopped; StoppedBy says from what */

#define CS_STOPPED_BY_FENCING "fencing " /* followed by the name of the device */

extern const ClusterPropertySpec cs_node_specs[];

/**
 * CsNode:
 * @id: decimal number, stable for life
 * @path: on the bus
 * @properties: see the enumeration
 * @private_properties: name → value, free
 * @revision: of its last change
 * @is_up: it is a member now
 * @is_unobserved: it is no member, and this node has no quorum, so it may run in another partition
 * @is_local: it is this one
 * @version: of its service
 * @incarnation: of its service as it says itself, 0: not a member, or this node is by itself
 * @last_incarnation: the last one heard of, also when it is gone; 0: none since this service started
 * @is_synced: its database is up to date
 * @level: highest level of the protocol that it understands
 * @links: (nullable): what it says of its network interfaces, %CS_LINKS_TYPE
 * @is_protected: a fence device or a watchdog covers it; see cs_safety_refresh_nodes()
 */
typedef struct
{
  char *id;
  char *path;
  CsProperties properties;
  GHashTable *private_properties;
  guint64 revision;
  gboolean is_up;
  gboolean is_unobserved;
  gboolean is_local;
  char *version;
  guint64 incarnation;
  guint64 last_incarnation;
  gboolean is_synced;
  guint level;
  GVariant *links;
  gboolean is_protected;
} CsNode;

CsNode     *cs_node_new       (const char *id, const CsPropertyTable *table);
void        cs_node_free      (CsNode *self);
const char *cs_node_get_name  (CsNode *self);
const char *cs_node_get_state (CsNode *self);
gboolean    cs_node_is_admitted (CsNode *self);
gboolean cs_node_is_unreachable (CsNode *self);
const char *cs_node_describe_state (CsNode *self);
gboolean cs_node_is_draining (CsNode *node);

G_END_DECLS
