/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team-clones.h"

/* Helpers for the tests of dependencies between groups. */

#define SAME_NODE "{'same-node': <true>}"
#define OPTIONAL "{'optional': <true>}"

int team_depend (const char *group, const char *provider, const char *options);
int team_undepend (const char *group, const char *provider);
int team_ask (const char *group, const char *method);
int team_move (const char *group, const char *node);
void team_place (const char *group, guint n_resources, const char *node);
void team_allow_only (const char *resource, const char *node, const char *other);
void team_run_ordered (guint ms, const char *dependent, const char *provider);
guint team_count_starts (void);
guint64 team_get_revision (const char *group, const char *property);
void team_lose_node (guint number);
char *team_describe_steps (void);

#define ck_assert_group(name, expected)                                                                                \
  ck_assert_str_eq (cs_group_state_to_string (team_group (team, team->leader, name)->state), expected)
