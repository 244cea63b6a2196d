/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-migration.h"
#include "cs-placement.h"

G_BEGIN_DECLS

char *cs_live_moves_why_no_restart (CsEngine *self, CsGroup *group, gboolean is_cold);
gboolean cs_live_moves_are_paused (CsEngine *self, CsGroup *group);
gboolean cs_live_moves_choose (CsPlacement *placement, CsGroup *group, CsPlace *place);
char *cs_live_moves_why_no_drain (CsEngine *self, CsGroup *group);
gboolean cs_live_moves_keep_running (CsEngine *self, CsGroup *group);
gboolean cs_live_moves_need_instance (CsEngine *self, CsGroup *instance);
CsGroup *cs_live_moves_find_missing_instance (CsEngine *self, CsGroup *group);
gboolean cs_live_moves_await_instance (CsEngine *self, CsGroup *group);

G_END_DECLS
