/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

char *cs_providers_why_blocked (CsEngine *self, CsGroup *group);
CsGroup *cs_providers_find_awaited (CsEngine *self, CsGroup *group, guint64 since, gboolean is_starting);
char *cs_providers_why_no_start (CsEngine *self, CsGroup *group);
gboolean cs_providers_may_stop (CsEngine *self, CsGroup *group);
