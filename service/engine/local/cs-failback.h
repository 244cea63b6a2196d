/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

G_BEGIN_DECLS

typedef struct _CsFailback
{
  int utc_offset_s; /* of the local time, for failback windows */
} CsFailback;

CsNode *cs_failback_get_target (CsEngine *self, CsPlacement *placement, CsGroup *group, gint64 *wait_us);
gboolean cs_failback_is_in_window (CsEngine *self, CsGroup *group);
void cs_failback_look (CsEngine *self);

G_END_DECLS
