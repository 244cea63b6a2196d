/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-node-list.h"
#include "cs-request.h"

G_BEGIN_DECLS

/**
 * CsNodeCandidate:
 * @name: the name of the node
 * @addresses: the addresses of the machine
 * @given: the properties of the call, `a{sv}`
 * @replaced: (nullable): the node whose place the machine takes; valid until the model changes
 * @waiting: (nullable): the node that was already added for this machine and has not joined yet; valid as long
 * @is_in_place: it is this machine, the only node, and just its addresses change
 *
 * The machine that a Cluster.AddNode or Node.Replace call is about.
 */
typedef struct
{
  char *name;
  char **addresses;
  GVariant *given;
  CsNode *replaced;
  CsNode *waiting;
  gboolean is_in_place;
} CsNodeCandidate;

gboolean
cs_node_candidate_read (CsNodeCandidate *self, CsModel *model, CsNodeList *list, CsRequest *request, GError **error);
void cs_node_candidate_clear (CsNodeCandidate *self);
gboolean cs_node_candidate_has_come (CsNode *node);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsNodeCandidate, cs_node_candidate_clear)

G_END_DECLS
