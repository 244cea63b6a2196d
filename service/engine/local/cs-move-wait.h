/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

gboolean cs_move_wait_concerns (CsEngine *self, const GPtrArray *resources);
char *cs_move_wait_describe (CsEngine *self, CsGroup *group);
char *cs_move_wait_find_stopped (CsEngine *self, CsGroup *group);
gboolean cs_move_wait_holds (CsEngine *self, CsGroup *group);
void cs_move_wait_look (CsEngine *self, CsGroup *group);
