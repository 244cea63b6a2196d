/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

G_BEGIN_DECLS

typedef struct
{
  CsGroup *group; /* it may be on the node already, and only its tie moves */
  CsNode *node;
  const char *rule;
  const char *why;
  CsGroup *rival; /* (nullable): the group that it leaves */
} CsRelocationMove;

typedef struct _CsRelocation CsRelocation;

struct _CsRelocation
{
  CsPlacement *placement;
  /* Must assign the group and its companions in the placement, if it makes the move. */
  void (*send) (CsRelocation *self, const CsRelocationMove *move);
  /* Delays that end by themselves. Both are nullable. */
  gboolean (*is_paused) (CsEngine *engine, CsGroup *group);
  gboolean (*is_in_window) (CsEngine *engine, CsGroup *group);
  gpointer user_data;
};

void cs_relocation_choose (CsRelocation *self, const GPtrArray *groups);

G_END_DECLS
