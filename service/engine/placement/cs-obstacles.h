/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-outcome.h"

G_BEGIN_DECLS

void cs_obstacles_find (CsOutcomes *self);
gboolean cs_obstacles_lacks_provider (const CsOutcomes *self, CsPlacement *placement, const CsOutcome *outcome);
void cs_obstacles_describe (CsOutcomes *self, const GPtrArray *outcomes);

G_END_DECLS
