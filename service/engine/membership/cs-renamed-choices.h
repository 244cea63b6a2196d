/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-decision.h"

G_BEGIN_DECLS

void cs_renamed_choices_decide (CsDecision *decision);

G_END_DECLS
