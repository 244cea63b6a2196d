/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Simulated database servers under the rules of replica-election.c, with crashes, lost disks and lost answers. */

#include <glib.h>

/* Each mutant ignores one rule, and must make the simulation find a violation. */
typedef enum
{
  MUTANT_NONE,
  MUTANT_ONE_ANSWER_LESS, /* the election needs one answer less */
  MUTANT_NO_BARRIER,      /* the record is tightened without waiting for the replicas */
  MUTANT_APPLY_FIRST,     /* the server gets a weaker rule before the record has it */
  MUTANT_ANY_HISTORY,     /* positions of other generations count in elections */
  MUTANT_NO_REWIND,       /* a replica follows a new primary without checking its log */
  N_MUTANTS,
} Mutant;

typedef struct
{
  guint acknowledged;
  guint failovers; /* promotions of another node without a clean demotion */
  guint refusals;
} SimulationCounts;

/* Returns the rule that was violated, or NULL. Adds to @counts. */
const char *replica_simulation_run (guint32 seed, Mutant mutant, SimulationCounts *counts);
