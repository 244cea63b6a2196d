/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-reach.h"

G_BEGIN_DECLS

gboolean cs_reach_targets_collect (CsEngine *self);
CsNetworkInterface *cs_reach_get_interface (CsEngine *self, const CsReachAddress *address, const CsNode *node);
GPtrArray *cs_reach_list_ring (CsEngine *self, const CsReachAddress *address, const GPtrArray *nodes);
CsNode *cs_reach_get_neighbor (const GPtrArray *ring, const char *node, int distance);
gboolean cs_reach_is_connected (CsEngine *self, const CsReachAddress *address, const CsNode *node);
gboolean cs_reach_is_served (CsEngine *self, const CsReachAddress *address, const CsReachRequest *request);
char *cs_reach_dup_record_key (const CsGroup *group);
gboolean cs_reach_has_passed (CsEngine *self, const CsGroup *group, const CsReachRequest *request);
gboolean cs_reach_has_moved (CsEngine *self, const CsGroup *group);

/* So many nodes after the owner in the ring make the requests. */
#define CS_REACH_OBSERVERS 2

G_END_DECLS
