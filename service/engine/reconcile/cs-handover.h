/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_handover_look (CsEngine *self, CsGroup *group);
void cs_handover_before_report (CsEngine *self, const CsReport *report);

G_END_DECLS
