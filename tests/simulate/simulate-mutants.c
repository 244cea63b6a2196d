/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim-mutants.h"
#include "sim-runner.h"

/* What the simulation is worth: each deliberate fault of the replica, and of what is around it, must be found within so many seeds.
 * The seed that found it last is tried first, unless --search is given. When that seed no longer does, put the one that is printed in its place. */

#define SEEDS 2000
#define SECONDS G_MAXINT64 /* a time limit would make the result depend on the speed of the host */

/* With words of the rule that must find it; none: any may. */
static const struct
{
  guint way;
  const char *name;
  const char *rule;
  guint seed;
} breaches[] = {
  { SIM_ENDLESS_LEASES, "leases never end", "runs twice", 83 },
  { SIM_LATE_WATCHDOGS | SIM_ONLY_WATCHDOGS, "watchdogs bite late", "runs twice", 322 },
  { SIM_FAST | SIM_LATE_FEEDS | SIM_ONLY_WATCHDOGS, "watchdogs are fed until the deadline", "runs twice", 628 },
  { SIM_HASTY_DEVICES, "groups are taken over before the fence device has answered", "runs twice", 11 },
  { SIM_HASTY_DEVICES | SIM_ONLY_PAIRS, "one of two goes on before the fence device has answered", "runs twice", 89 },
  { SIM_HALF_LEVELS, "one of two power supplies is switched off", "runs twice", 81 },
  { SIM_LYING_OPERATOR, "the quorum is forced while the others run", "", 19 },
  { SIM_MUTE_MONITORS, "nobody notices that a monitor died", "does not tell a new monitor", 1 },
  { SIM_WIDE_TEARS | SIM_ONLY_WITNESS, "a torn write spoils the block before it", "torn write", 12 },
};

/* In the order of mutants.py. */
static const guint mutant_seeds[] = { 37, 1, 229, 132, 189, 1, 24, 50, 1, 38, 24, 1, 6, 229, 20, 15, 66, 5, 1317, 37, 120,
                                      23, 159, 7, 4, 7, 701, 29, 23, 151, 253, 1693, 1, 23, 2, 2, 13, 2, 13, 6, 12,
                                      2, 2, 2, 109, 1, 3, 259, 184, 85, 4 };

static gboolean always_searches;

/* @seed: 0 if none is known */
static gboolean
stays_hidden (SimTotal *total,
              guint     seed,
              guint     way)
{
  if (!always_searches && seed != 0 && !sim_runner_run (total, seed, 1, SECONDS, way))
    return FALSE;
  return sim_runner_run (total, 1, SEEDS, SECONDS, way);
}

static gboolean
is_found (guint mutant)
{
  guint only = g_str_has_prefix (sim_mutants[mutant - 1].name, "the witness") ? SIM_ONLY_WITNESS : 0;
  guint way = g_str_has_prefix (sim_mutants[mutant - 1].name, "engine: ") ? SIM_ENGINES | SIM_ONLY_LINKS : 0;
  SimTotal total;

  if (g_str_has_prefix (sim_mutants[mutant - 1].name, "clones: "))
    way = SIM_ENGINES | SIM_ONLY_CLONES;
  if (g_str_has_prefix (sim_mutants[mutant - 1].name, "operator: "))
    way = SIM_ENGINES | SIM_MANUAL;
  if (g_str_has_prefix (sim_mutants[mutant - 1].name, "isolation: "))
    way = SIM_ENGINES | SIM_ISOLATION;
  if (g_str_has_prefix (sim_mutants[mutant - 1].name, "guests: "))
    way = SIM_ENGINES | SIM_GUESTS;
  if (g_str_has_prefix (sim_mutants[mutant - 1].name, "health: "))
    way = SIM_ENGINES | SIM_HEALTH;
  if (!sim_mutants[mutant - 1].is_made)
    {
      printf ("%u “%s” cannot be made: mutants.py does not find its place\n", mutant, sim_mutants[mutant - 1].name);
      return FALSE;
    }
  if (stays_hidden (&total, mutant <= G_N_ELEMENTS (mutant_seeds) ? mutant_seeds[mutant - 1] : 0, mutant | only | way))
    {
      printf ("%u “%s” is NOT FOUND in %" G_GUINT64_FORMAT " seeds\n", mutant, sim_mutants[mutant - 1].name, total.done);
      return FALSE;
    }
  printf ("%u “%s” is found by seed %" G_GUINT64_FORMAT ": %s\n", mutant, sim_mutants[mutant - 1].name, total.failed_seed, total.violation);
  return TRUE;
}

static gboolean
is_caught (guint       way,
           const char *name,
           const char *rule,
           guint       seed)
{
  SimTotal total;

  if (stays_hidden (&total, seed, SIM_ENGINES | way))
    printf ("“%s” is NOT FOUND in %" G_GUINT64_FORMAT " seeds\n", name, total.done);
  else
    printf ("“%s” is found by seed %" G_GUINT64_FORMAT ": %s\n", name, total.failed_seed, total.violation);
  return total.failed_seed != 0 && strstr (total.violation, rule) != NULL;
}

int
main (int    argc,
      char **argv)
{
  gboolean is_well = TRUE;

  /* What fails by an assertion says so, each time. */
  if (freopen ("/dev/null", "w", stderr) == NULL)
    return EXIT_FAILURE;
  always_searches = argc > 1 && g_str_equal (argv[1], "--search");
  if (argc > 1 && !always_searches)
    return is_found (atoi (argv[1])) ? EXIT_SUCCESS : EXIT_FAILURE;
  for (guint i = 0; i < G_N_ELEMENTS (breaches); i++)
    is_well = is_caught (breaches[i].way, breaches[i].name, breaches[i].rule, breaches[i].seed) && is_well;
  for (guint mutant = 1; sim_mutants[mutant - 1].name != NULL; mutant++)
    is_well = is_found (mutant) && is_well;
  return is_well ? EXIT_SUCCESS : EXIT_FAILURE;
}
