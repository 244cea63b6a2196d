/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsReviewGossip CsReviewGossip;

CsReviewGossip *cs_review_gossip_new (void);
void cs_review_gossip_free (CsReviewGossip *self);
void cs_review_gossip_flush (CsEngine *self);
gboolean cs_review_gossip_hear (CsEngine *self, const char *node, GVariant *status);
guint64 cs_review_gossip_begin_round (CsEngine *self, const char *object);
gboolean cs_review_gossip_is_awaited (CsEngine *self, guint64 round, const CsNode *node);
void cs_review_gossip_end_round (CsEngine *self, guint64 round);

G_END_DECLS
