/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team-single.h"
#include "story.h"

#define SIMULATION_STEPS 120

/* Deliberate faults between the engine and the rules, to see that the rules see them. */
typedef enum
{
  SIMULATION_HONEST,
  SIMULATION_STOPS_TURN_INTO_STARTS, /* an order to stop reaches the monitors as one to start */
  SIMULATION_STARTS_TWICE,           /* an order to start is given a second time */
  SIMULATION_FORGETS_STARTS,         /* every seventh order to start is lost */
  SIMULATION_STOPS_ANY,              /* now and then something is stopped out of turn */
  SIMULATION_N_MUTATIONS,
} SimulationMutation;

char *simulation_run (const Story *story, guint64 *hash, char **trace);
