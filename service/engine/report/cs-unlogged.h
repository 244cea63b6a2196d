/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

/* A primary that reports the figure "unlogged-tables" has data that is not replicated, and loses it with its role.
 * One that also has the condition "unreplicated-data" keeps it; see cs-unreplicated.h. */

gboolean cs_unlogged_exists (CsModel *model);
/* Adds a sentence to @warnings for each resource that loses data if @group gives up a primary role, unless it is there
 * already. @group is a clone, one of its primaries, or any other group. */
void cs_unlogged_warn (const CsGroup *group, GPtrArray *warnings);
