/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run-check.h"

CsGroup *cs_providers_find_awaited (CsEngine *self, CsGroup *group, guint64 since, gboolean is_starting);
gboolean cs_providers_are_forming (CsEngine *self, CsGroup *group);
CsRunVerdict cs_providers_check (const CsRunCheck *check);
gboolean cs_providers_may_stop (CsEngine *self, CsGroup *group);
