/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-timers.h"

G_BEGIN_DECLS

void cs_deadlines_arm (CsEngine *self, CsObjectKind kind, const char *id);
void cs_deadlines_reached (CsEngine *self, CsTimerKind kind, const char *id);

G_END_DECLS
