/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

void cs_phase_keeper_look (CsEngine *self, CsGroup *group);
void cs_phase_keeper_note_change (CsEngine *self, CsGroup *group, const char *property);
