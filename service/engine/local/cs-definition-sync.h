/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_definition_sync_look (CsEngine *self, CsGroup *group);
gboolean cs_definition_sync_holds_move (CsEngine *self, CsGroup *group);
void cs_definition_sync_applied (CsEngine *self, const CsApplied *applied);
gboolean cs_definition_sync_take_report (CsEngine *self, const CsReport *report);

G_END_DECLS
