/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-placement.h"

G_BEGIN_DECLS

typedef struct _CsDrain
{
  gboolean is_sending; /* a transaction that moves groups away is being committed */
} CsDrain;

typedef enum
{
  CS_DRAIN_LEAVES, /* to the chosen node; without one, it stops and has no owner */
  CS_DRAIN_WAITS,  /* an instance stays until its primary role has left, and that role until a resynchronization ends */
  CS_DRAIN_STAYS,
} CsDrainChoice;

void cs_drain_add_outcome (CsEngine *self, CsTransaction *change, CsNode *node, guint n_left);
void cs_drain_look (CsEngine *self);
gboolean cs_drain_is_handing_over (CsEngine *self, CsNode *node);
void cs_drain_forget (CsEngine *self, CsTransaction *change, CsNode *node);
CsDrainChoice cs_drain_choose (CsPlacement *placement, CsGroup *group, CsPlace *place);
void cs_drain_forget_failed_migrations (CsEngine *self, CsTransaction *change, CsNode *node);
void cs_drain_begin (CsEngine *self, CsTransaction *change, CsNode *node, gboolean is_cold);

G_END_DECLS
