/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team.h"

/* A team of one node. Its lease never ends, so it needs no heartbeats. Every order is checked by order-rules.c. */

Team *team_single_new (gboolean with_trace);
void team_single_restart (Team *self);
void team_single_reboot (Team *self);
void team_single_settle (Team *self);
void team_single_make (Team *self, const char *group, const char *name, const char *depends_on);
void team_single_fail (Team *self, TeamMonitor *monitor);
char *team_single_path (Team *self, CsObjectKind kind, const char *name);
