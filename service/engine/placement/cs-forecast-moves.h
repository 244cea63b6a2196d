/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-outcome.h"

G_BEGIN_DECLS

void cs_forecast_moves_run (CsOutcomes *self);

G_END_DECLS
