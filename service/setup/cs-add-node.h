/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus.h"
#include "cs-identity.h"
#include "cs-node-list.h"
#include "cs-rotate-key.h"
#include "cs-round.h"

G_BEGIN_DECLS

/**
 * CsAddNode:
 *
 * Cluster.AddNode and Node.Replace, around what the engine does: first it is looked whether the machine can be reached; then what it needs to join is put
 * together.
 */
typedef struct _CsAddNode CsAddNode;

CsAddNode *cs_add_node_new    (const char *setup_socket, const CsIdentity *identity, CsModel *model, const CsRoute *route, CsNodeList *list, CsRotateKey *key, CsBusHandler carry_out, gpointer user_data);
void       cs_add_node_free   (CsAddNode *self);
void       cs_add_node_begin  (CsAddNode *self, CsRequest *request);
void       cs_add_node_answer_has (CsAddNode *self, CsRequest *request);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsAddNode, cs_add_node_free)

G_END_DECLS
