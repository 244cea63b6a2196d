/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-ledger.h"
#include "cs-run-check.h"

gboolean cs_room_grant_is_held (CsEngine *self, CsGroup *group);
gboolean cs_room_grant_is_denied (const CsGroup *group);
CsAmounts cs_room_grant_sum_taken (CsEngine *self, const CsGroup *except);
CsRunVerdict cs_room_grant_check (const CsRunCheck *check);
gboolean cs_room_grant_is_within_reach (CsEngine *self, CsGroup *group);
