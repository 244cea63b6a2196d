/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

G_BEGIN_DECLS

gboolean cs_rule_moves_choose (CsEngine *self, CsPlacement *placement, CsGroup *group, CsPlace *place);
const char *cs_rule_moves_get_request (const CsResource *resource);
void cs_rule_moves_look (CsEngine *self, CsGroup *group);

G_END_DECLS
