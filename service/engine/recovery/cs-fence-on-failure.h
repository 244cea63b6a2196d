/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

void cs_fence_on_failure_look (CsEngine *self, CsResource *resource);
void cs_fence_on_failure_begin (CsEngine *self, CsResource *resource);
void cs_fence_on_failure_cancel (CsResource *resource);
