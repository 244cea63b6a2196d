/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "sim.h"

G_BEGIN_DECLS

gboolean sim_clones_are_used (const SimStory *story);
void sim_clones_add (const SimStory *story, CsTransaction *transaction);
void sim_clones_equip (SimMachine *machine);
gboolean sim_clones_ask (SimNode *node, guint64 number);
gboolean sim_clones_fail (Sim *sim, const SimFault *fault);
void sim_clones_check (Sim *sim);
void sim_clones_check_servers (Sim *sim);
char *sim_clones_find_unrest (SimNode *node);

G_END_DECLS
