/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim-mutants.h"
#include "sim-runner.h"

/* What the simulation is worth: each deliberate fault of the replica, of leases and of watchdogs must be found within so many seeds. */

#define SEEDS 2000
#define SECONDS 60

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
runs_twice (guint       way,
            const char *name)
{
  SimTotal total;

  if (sim_runner_run (&total, 1, SEEDS, SECONDS, SIM_ENGINES | way))
    printf ("“%s” is NOT FOUND in %" G_GUINT64_FORMAT " seeds\n", name, total.done);
  else
    printf ("“%s” is found by seed %" G_GUINT64_FORMAT ": %s\n", name, total.failed_seed, total.violation);
  return strstr (total.violation, "runs twice") != NULL;
}

int
main (int    argc,
      char **argv)
{
  gboolean is_well;

  /* What fails by an assertion says so, each time. */
  if (freopen ("/dev/null", "w", stderr) == NULL)
    return EXIT_FAILURE;
  if (argc > 1)
    return is_found (atoi (argv[1])) ? EXIT_SUCCESS : EXIT_FAILURE;
  is_well = runs_twice (SIM_ENDLESS_LEASES, "leases never end");
  is_well = runs_twice (SIM_LATE_WATCHDOGS, "watchdogs bite late") && is_well;
  for (guint mutant = 1; sim_mutants[mutant - 1].name != NULL; mutant++)
    is_well = is_found (mutant) && is_well;
  return is_well ? EXIT_SUCCESS : EXIT_FAILURE;
}
