/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "sim-machine.h"

gboolean sim_links_are_used (const SimStory *story);
void sim_links_add (const SimStory *story, CsTransaction *transaction);
void sim_links_check (Sim *sim);
void sim_links_excuse (Sim *sim, guint group);
gboolean sim_links_allow (Sim *sim, CsModel *model, guint group);
char *sim_links_find_unrest (Sim *sim, CsModel *model);
