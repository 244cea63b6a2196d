/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-engine.h"
#include "cs-identity.h"
#include "cs-members.h"
#include "cs-peers.h"

G_BEGIN_DECLS

/**
 * CsCluster:
 *
 * What makes one of several nodes of this service: between the Cluster Network Driver on one side, and the database and the engine on
 * the other. A cluster of one made with --standalone has none.
 *
 * Signals:
 * `decide` (): the engine was told something; its actions are to be carried out
 * `heard` (): the same, but only how the groups of another node are: who is there and who leads is as it was
 * `stranger` (guint node): see #CsPeers; this node's own number: this machine is the copy
 * `fence` (gboolean is_result, GVariant *payload): another node says what became of an order for fence devices, or wants one carried out here
 * `request` (CsRequest *request): a call that another node had authorized and wants carried out here
 */
#define CS_TYPE_CLUSTER (cs_cluster_get_type ())
G_DECLARE_FINAL_TYPE (CsCluster, cs_cluster, CS, CLUSTER, GObject)

CsCluster *cs_cluster_new        (const CsIdentity *identity, const char *boot_id, const char *run_dir, CsDriver *driver, CsDatabase *database, CsEngine *engine);
gboolean   cs_cluster_open       (CsCluster *self, GError **error);
void       cs_cluster_close      (CsCluster *self);
void       cs_cluster_gossip     (CsCluster *self, GVariant *status);
void       cs_cluster_set_types  (CsCluster *self, const char *const *types);
gboolean   cs_cluster_forward    (CsCluster *self, CsRequest *request, const char *node_id);
CsMembers *cs_cluster_get_members (CsCluster *self);
CsPeers   *cs_cluster_get_peers  (CsCluster *self);

G_END_DECLS
