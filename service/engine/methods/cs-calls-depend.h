/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

void cs_calls_start_providers (CsEngine *self, CsTransaction *change, CsGroup *group);
