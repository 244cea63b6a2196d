/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsCoordinator
{
  gboolean is_deciding;   /* a decision is being committed */
  gint64 gather_until_us; /* steady time until which a cold start waits for nodes that are catching up; 0: it has not waited */
  gint64 witness_due_us;  /* steady time to suspend or resume the witness's vote; 0: none; G_MAXINT64: being committed */
} CsCoordinator;

void cs_coordinator_look (CsEngine *self);

G_END_DECLS
