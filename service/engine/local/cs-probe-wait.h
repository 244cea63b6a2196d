/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-probe-state.h"
#include "cs-run-check.h"

G_BEGIN_DECLS

gboolean cs_probe_wait_continues (CsEngine *self, CsGroup *group, gboolean is_partly_up);
gboolean cs_probe_wait_find (CsEngine *self, CsGroup *group, gboolean is_partly_up, GPtrArray *starting);
void cs_probe_wait_look_again (CsEngine *self, const CsGroup *group);

const CsProbeGate *cs_probe_wait_get (CsEngine *self, const CsGroup *group);
gboolean cs_probe_wait_holds_move (CsEngine *self, CsGroup *group);
CsRunVerdict cs_probe_wait_check (const CsRunCheck *check);

G_END_DECLS
