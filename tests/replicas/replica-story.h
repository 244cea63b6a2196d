/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* One run of the simulation. The seed chooses the cluster, and then a few periods of faults with a recovery after each.
 */

#include "fake-world.h"

/* Returns the rule that was violated, or NULL. Adds to @counts. */
char *replica_story_run (guint32 seed, gboolean is_verbose, FakeCounts *counts);
