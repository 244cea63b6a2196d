/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-why.h"

G_BEGIN_DECLS

CsWhy *cs_reason_of_group (CsEngine *self, CsGroup *group, CsGroupState state);
CsWhy *cs_reason_not_started (CsEngine *self, CsGroup *group);

G_END_DECLS
