/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Everything in the configuration that refers to a node, for when the node is evicted or replaced. */

void cs_node_references_remove (CsEngine *engine, CsTransaction *change, CsNode *node);
void cs_node_references_transfer (CsEngine *engine, CsTransaction *change, CsNode *node, const char *successor);
GPtrArray *cs_node_references_warn (CsEngine *engine, CsNode *node);

G_END_DECLS
