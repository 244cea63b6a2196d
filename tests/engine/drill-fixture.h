/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-sequence.h"
#include "team-clones.h"
#include "team-problems.h"

/* A cluster with fencing and the group "web", for the tests of both drills. */

CsSequence *drill_read (void);
CsSequence *drill_run_until (guint index);
void drill_reach (guint index);
void drill_assert_end (const char *state, const char *steps, const char *failure);
int drill_start (const char *group, const char *options);
void drill_set_up (guint n_nodes);
void drill_begin (void);
void drill_begin_fence (guint n_nodes, const char *node);
const char *drill_get_node_state (const char *id);
