/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim-mutants.h"
#include "sim-runner.h"

/* What the simulation is worth: each deliberate fault of the replica, and of what is around it, must be found within so many seeds. */

#define SEEDS 2000
#define SECONDS 60

/* With words of the rule that must find it; none: any may. */
static const struct
{
  guint way;
  const char *name;
  const char *rule;
} breaches[] = {
  { SIM_ENDLESS_LEASES, "leases never end", "runs twice" },
  { SIM_LATE_WATCHDOGS, "watchdogs bite late", "runs twice" },
  { SIM_HASTY_DEVICES, "groups are taken over before the fence device has answered", "runs twice" },
  { SIM_HASTY_DEVICES | SIM_ONLY_PAIRS, "one of two goes on before the fence device has answered", "runs twice" },
  { SIM_HALF_LEVELS, "one of two power supplies is switched off", "runs twice" },
  { SIM_LYING_OPERATOR, "the quorum is forced while the others run", "" },
  { SIM_MUTE_MONITORS, "nobody notices that a monitor died", "in the end" },
  { SIM_WIDE_TEARS | SIM_ONLY_WITNESS, "a torn write spoils the block before it", "torn write" },
};

static gboolean
is_found (guint mutant)
{
  guint only = g_str_has_prefix (sim_mutants[mutant - 1].name, "the witness") ? SIM_ONLY_WITNESS : 0;
  SimTotal total;

  if (!sim_mutants[mutant - 1].is_made)
    {
      printf ("%u “%s” cannot be made: mutants.py does not find its place\n", mutant, sim_mutants[mutant - 1].name);
      return FALSE;
    }
  if (sim_runner_run (&total, 1, SEEDS, SECONDS, mutant | only))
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
           const char *rule)
{
  SimTotal total;

  if (sim_runner_run (&total, 1, SEEDS, SECONDS, SIM_ENGINES | way))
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
  if (argc > 1)
    return is_found (atoi (argv[1])) ? EXIT_SUCCESS : EXIT_FAILURE;
  for (guint i = 0; i < G_N_ELEMENTS (breaches); i++)
    is_well = is_caught (breaches[i].way, breaches[i].name, breaches[i].rule) && is_well;
  for (guint mutant = 1; sim_mutants[mutant - 1].name != NULL; mutant++)
    is_well = is_found (mutant) && is_well;
  return is_well ? EXIT_SUCCESS : EXIT_FAILURE;
}
