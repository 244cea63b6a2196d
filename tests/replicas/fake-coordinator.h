/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The cluster around the module, as docs/clones.md describes it. It boots and fences nodes, places the instances, and
 * gives the primary role to one node at a time. */

#include "fake-world.h"

void fake_coordinator_start (void);
/* Ends all its fibers. */
void fake_coordinator_stop (void);
/* As `cluster promote` does. It may be refused. */
void fake_coordinator_switch_over (FakeNode *node);
