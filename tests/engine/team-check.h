/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "team.h"

/* What every test of the engine needs. After each test no rule may have been broken. */

extern Team *team;

int  team_check_run (const char *name, const TTest *const *tests, guint n_tests);
int  team_check_run_single (const char *name, const TTest *const *tests, guint n_tests);
void team_begin     (guint n_nodes);
void team_online    (const char *group, guint n_resources);
void team_set       (const char *object, const char *values);
void team_prefer    (const char *group, const char *first, const char *second);
void team_break     (guint number, const char *resource);

#define TEAM_CONFIRM "{'confirm': <'test'>}"

#define ck_assert_fine(code) ck_assert_msg ((code) == -1, "refused: %s", team_last_error (team))
#define ck_assert_refused(code, expected)                                                                                \
  ck_assert_msg ((code) == (int) (expected), "expected %s, got %s", cluster_error_get_name (expected), team_last_error (team))
#define ck_assert_owner(group, node) ck_assert_str_eq (team_owner (team, group), node)
#define ck_assert_runs_on(resource, node) ck_assert_str_eq (team_runs_on (team, resource), node)
#define ck_assert_seen(number, resource, state) ck_assert_str_eq (team_state (team, number, resource), state)
#define ck_assert_state(resource, state) ck_assert_seen (1, resource, state)
