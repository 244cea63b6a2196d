/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "sim.h"

G_BEGIN_DECLS

gboolean sim_suspension_is_used (const SimStory *story);
void sim_suspension_draw (SimStory *story, SimRandom *random);
void sim_suspension_work (Sim *sim, guint64 stage);

G_END_DECLS
