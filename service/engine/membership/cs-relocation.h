/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-decision.h"

void cs_relocation_decide (CsDecision *self);
