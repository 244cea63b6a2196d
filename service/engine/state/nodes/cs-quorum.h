/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/**
 * CsQuorumOutlook:
 * @CS_QUORUM_HOLDS: a majority of the votes is left
 * @CS_QUORUM_NEEDS_FENCING: one of two voters with equal votes is left: it goes on when the other one was cut off, and can have that done
 * @CS_QUORUM_IS_LOST: nothing can be decided any more
 */
typedef enum
{
  CS_QUORUM_HOLDS,
  CS_QUORUM_NEEDS_FENCING,
  CS_QUORUM_IS_LOST,
} CsQuorumOutlook;

/**
 * CsQuorumCount:
 * @all: how many votes there are
 * @left: how many of them would be there
 * @needed: how many are a majority
 */
typedef struct
{
  guint all;
  guint left;
  guint needed;
} CsQuorumCount;

guint           cs_quorum_get_votes            (CsEngine *engine, CsNode *node);
GPtrArray      *cs_quorum_list_voters          (CsEngine *engine);
CsQuorumOutlook cs_quorum_judge                (CsEngine *engine, GHashTable *down, CsQuorumCount *count);
gboolean        cs_quorum_keeps_in             (CsEngine *engine, CsModel *then);
gboolean        cs_quorum_keeps_with           (CsEngine *engine, CsNode *changed, guint new_votes, gboolean one_fails);
CsNode         *cs_quorum_find_outweighing     (CsEngine *engine, CsNode *changed, guint new_votes);
char           *cs_quorum_describe_outweighing (const char *name);
gboolean        cs_quorum_has_device           (CsEngine *engine);
gboolean        cs_quorum_check_votes          (CsEngine *engine, guint votes, GError **error);

gboolean cs_quorum_survives_next (CsEngine *self);
gboolean cs_quorum_outlasts_departure (CsEngine *self, CsNode *node);

G_END_DECLS
