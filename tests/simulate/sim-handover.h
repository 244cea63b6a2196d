/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "sim.h"

G_BEGIN_DECLS

gboolean sim_handover_is_used (const SimStory *story);
void sim_handover_draw (SimStory *story, SimRandom *random);
void sim_handover_work (Sim *sim, guint64 stage);
void sim_handover_exit (SimNode *node, guint64 tag);

G_END_DECLS
