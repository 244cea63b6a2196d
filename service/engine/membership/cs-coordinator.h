/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsCoordinator
{
  gboolean is_deciding; /* a decision is being committed */
} CsCoordinator;

void cs_coordinator_look (CsEngine *self);

G_END_DECLS
