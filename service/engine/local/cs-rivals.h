/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run-check.h"

void cs_rivals_look (CsEngine *self, CsGroup *group);
CsRunVerdict cs_rivals_check (const CsRunCheck *check);
void cs_rivals_note_state (CsEngine *self, CsGroup *group, CsGroupState state);
void cs_rivals_note_change (CsEngine *self, CsGroup *group, const char *property);
