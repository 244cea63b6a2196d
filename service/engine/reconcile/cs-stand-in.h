/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_stand_in_note_attached (CsEngine *self, const CsReport *report);
void cs_stand_in_look (CsEngine *self, CsGroup *group);

G_END_DECLS
