/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-placement.h"

G_BEGIN_DECLS

void cs_moves_commit (CsEngine *self, CsGroup *group, CsTransaction *change);
void cs_moves_commit_migration (CsEngine *self, CsGroup *group, CsTransaction *change);
void cs_moves_check_target (CsEngine *self, CsGroup *group);
void cs_moves_look (CsEngine *self, CsGroup *group);
char *cs_moves_why_not (CsPlacement *placement, CsGroup *group, CsNode *target);
void cs_moves_call_back (CsEngine *self, CsGroup *group);

G_END_DECLS
