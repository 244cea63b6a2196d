/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team-links.h"

/* A client network beside the cluster's own. Nodes in the same segment hear each other's addresses. */
typedef struct
{
  CsLoopHost host;
  guint segments[TEAM_MAX + 1]; /* by node number; only segment 0 has the gateway */
  gboolean is_blind;            /* the check for other holders gives no answer */
} IsolationNet;

extern IsolationNet net;

void isolation_begin (guint n_nodes, const char *watchdog);
void isolation_add_balancer (gboolean opts_in);
const char *isolation_list_holders (const char *resource);
guint isolation_count_stops (void);

#define ck_assert_holders(resource, nodes) ck_assert_str_eq (isolation_list_holders (resource), nodes)
