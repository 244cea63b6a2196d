/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-forecast.h"
#include "cs-problem-set.h"

void cs_find_room_problems (CsProblemSet *set);
void cs_find_room_reserve (CsProblemSet *set);
void cs_find_room_after_loss (CsProblemSet *set, const CsForecast *forecast, CsNode *node);
