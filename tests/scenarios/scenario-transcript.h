/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team.h"

/* The events that the engines of a team commit and the orders that they give, in the order of time. */

void scenario_transcript_begin (Team *team);
void scenario_transcript_add_heading (Team *team, const char *event);
void scenario_transcript_add_refusal (Team *team, const char *message);
void scenario_transcript_add_status (Team *team, const TeamNode *viewer);
void scenario_transcript_add_answer (Team *team, GVariant *answer);
void scenario_transcript_add_problems (Team *team, GVariant *problems);
char *scenario_list_nodes (Team *team, const char *resource);
void scenario_transcript_add_running (Team *team, const TeamNode *viewer);
char *scenario_transcript_end (Team *team);
