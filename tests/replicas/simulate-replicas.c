/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "replica-story.h"
#include "sim-mutants.h"

/* The number of the mutant that is switched on, or 0. */
extern unsigned int sim_mutant;
unsigned int sim_mutant;

static gint64 first_seed = 1;
static int n_seeds = 100, seconds;
static gboolean is_verbose, tries_mutants;

static gboolean
finds_mutant (const SimMutant *mutant)
{
  FakeCounts counts = { 0 };

  for (guint32 seed = 1; mutant->is_made && seed <= (guint32) n_seeds; seed++)
    {
      g_autofree char *violation = replica_story_run (seed, FALSE, &counts);
      g_autofree char *without = NULL;
      guint number = sim_mutant;

      if (violation == NULL)
        continue;
      sim_mutant = 0;
      without = replica_story_run (seed, FALSE, &counts);
      sim_mutant = number;
      if (without != NULL)
        continue;
      printf ("%u “%s” is found by seed %u: %s\n", sim_mutant, mutant->name, seed, violation);
      return TRUE;
    }
  printf ("%u “%s” %s\n", sim_mutant, mutant->name,
          mutant->is_made ? "is NOT FOUND" : "cannot be made: replica_mutants.py does not find its place");
  return FALSE;
}

static gboolean
finds_mutants (void)
{
  guint only = sim_mutant;
  gboolean are_found = TRUE;

  for (sim_mutant = 1; sim_mutants[sim_mutant - 1].name != NULL; sim_mutant++)
    if (only == 0 || only == sim_mutant)
      are_found &= finds_mutant (&sim_mutants[sim_mutant - 1]);
  return are_found;
}

/* Refusing every promotion would be safe too. */
static gboolean
check_counts (const FakeCounts *counts, guint n_runs)
{
  printf (
    "%u seeds: %u acknowledged commits, %u failovers (%u beside a running primary), %u switchovers, %u refused and %u forced promotions, "
    "%u elections through the relay, %u rewinds, %u copies, %u restarts with unlogged tables\n",
    n_runs, counts->acknowledged, counts->failovers, counts->unfenced, counts->switchovers, counts->refusals,
    counts->forced, counts->relayed, counts->rewinds, counts->copies, counts->restarts);
  return n_runs < 100
         || (counts->failovers > n_runs / 2 && counts->switchovers > n_runs / 2 && counts->rewinds > n_runs / 4
             && counts->restarts > 0 && counts->refusals > 0 && counts->forced > 0 && counts->relayed > 0
             && counts->unfenced > n_runs / 10);
}

static gboolean
run_seeds (void)
{
  g_autoptr (GTimer) timer = g_timer_new ();
  FakeCounts counts = { 0 };
  guint n_runs = 0, n_failed = 0;

  for (; seconds > 0 ? g_timer_elapsed (timer, NULL) < seconds : n_runs < (guint) n_seeds; n_runs++)
    {
      guint32 seed = (guint32) (first_seed + n_runs);
      g_autofree char *violation = replica_story_run (seed, is_verbose, &counts);

      if (violation != NULL)
        printf ("%s. To see it, run: %s --seed %u --verbose\n", violation, g_get_prgname (), seed);
      n_failed += violation != NULL;
    }
  return check_counts (&counts, n_runs) && n_failed == 0;
}

int
main (int argc, char **argv)
{
  const GOptionEntry entries[] = {
    { "seed", 0, 0, G_OPTION_ARG_INT64, &first_seed, "The first seed", "N" },
    { "seeds", 0, 0, G_OPTION_ARG_INT, &n_seeds, "How many seeds to run, or to try for each mutant", "N" },
    { "seconds", 0, 0, G_OPTION_ARG_INT, &seconds, "Run seeds for this long instead", "N" },
    { "verbose", 0, 0, G_OPTION_ARG_NONE, &is_verbose, "Run one seed, and print what happens", NULL },
    { "mutant", 0, 0, G_OPTION_ARG_INT, &sim_mutant, "Switch this mutant on", "N" },
    { "mutants", 0, 0, G_OPTION_ARG_NONE, &tries_mutants, "Find a seed that reveals each mutant", NULL },
    { NULL },
  };
  g_autoptr (GOptionContext) context = g_option_context_new ("- simulate a replicated database");
  g_autoptr (GError) error = NULL;

  g_option_context_add_main_entries (context, entries, NULL);
  if (!g_option_context_parse (context, &argc, &argv, &error))
    {
      g_printerr ("%s\n", error->message);
      return EXIT_FAILURE;
    }
  setvbuf (stdout, NULL, _IOLBF, 0);
  if (is_verbose)
    n_seeds = 1;
  return (tries_mutants ? finds_mutants () : run_seeds ()) ? EXIT_SUCCESS : EXIT_FAILURE;
}
