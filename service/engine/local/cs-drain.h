/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsDrain
{
  gboolean is_sending; /* a transaction that moves groups away is being committed */
} CsDrain;

gboolean cs_drain_is_draining (CsNode *node);
void cs_drain_add_outcome (CsEngine *self, CsTransaction *change, CsNode *node, guint n_left);
void cs_drain_look (CsEngine *self);
void cs_drain_forget (CsEngine *self, CsTransaction *change, CsNode *node);

G_END_DECLS
