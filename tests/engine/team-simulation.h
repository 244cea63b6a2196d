/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "story.h"
#include "team.h"

#define TEAM_STEPS 120

/* Deliberate faults, to see that the rules see them. */
typedef enum
{
  TEAM_HONEST,
  TEAM_LYING_OPERATOR,   /* says of nodes that run that they are off */
  TEAM_ENDLESS_LEASES,   /* who is cut off does not stop, and is counted as stopped after the time of a lease */
  TEAM_LATE_WATCHDOGS,   /* they bite later than they say */
  TEAM_N_MUTATIONS,
} TeamMutation;

char *team_simulation_run (const Story *story, guint64 *hash, char **trace);

/* team-rules.c */
void team_check_calls (Team *self, gboolean at_the_end);
void team_check_end (Team *self);
