/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team-problems.h"

G_BEGIN_DECLS

/* The groups "a" to "d" are plain, "db" and "fs" are clones with a primary, and "cache" is a clone without roles. Each
 * has the resource NAME-0. There is also the group "pinned", which has one possible owner and no dependents. */
#define RANDOM_N_PLAIN 4
#define RANDOM_N_GROUPS 7

extern const char *const random_groups[RANDOM_N_GROUPS];

void random_cluster_build (guint seed);

G_END_DECLS
