/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "sim-runner.h"

/*
 * Whole clusters in one process, on a clock that is not real, with all that can go wrong. A seed that fails prints the shortest story that
 * still fails, and what happened in it; put it into known_seeds when the fault is mended. The nodes are replicas alone, or with --engines
 * whole services.
 */

/* In so many seeds everything that is counted happens. */
#define ENOUGH 500

/* Seeds that once showed a fault. */
static const struct
{
  guint64 seed;
  guint way;
} known_seeds[] = {
  { 1, 0 },
  { 118, 0 },
  { 600002116, 0 }, /* a late leader may lack an entry that only a later epoch has committed */
  { 1044, SIM_ENGINES }, /* one of two that does not lead asks for no time that is past */
  { 1075, SIM_ENGINES }, /* a node without a vote is admitted */
  { 1090, SIM_ENGINES }, /* what was deleted is gone after a snapshot */
  { 1407, SIM_ENGINES }, /* a status that only one peer missed is repeated */
  { 1702, SIM_ENGINES }, /* one of two that is cut off after it came back is admitted again */
  { 1876, SIM_ENGINES }, /* a force that a full disk refuses changes nothing */
  { 2087, SIM_ENGINES }, /* a lost notification of a clone is sent again */
  { 8150, SIM_ENGINES }, /* the time of the log does not fall behind a configuration that is found at a start */
  { 96, SIM_ENGINES | SIM_MANUAL },   /* what a dead monitor left does not keep a dependent from starting */
  { 1005, SIM_ENGINES | SIM_MANUAL }, /* a copy whose provider should be offline is stopped */
  { 1141, SIM_ENGINES | SIM_MANUAL }, /* a copy away from its provider does not send its group back and forth */
  { 1239, SIM_ENGINES | SIM_MANUAL }, /* a candidate with a witness repeats a lost proposal */
  { 1385, SIM_ENGINES | SIM_MANUAL }, /* maintenance that ends right after a restart leaves its resources in doubt */
  { 1576, SIM_ENGINES | SIM_MANUAL }, /* a copy that was never started stays while a provider is offline */
  { 2036, SIM_ENGINES | SIM_MANUAL }, /* monitors leave maintenance when a restarted service replays its checks */
  { 2332, SIM_ENGINES | SIM_MANUAL }, /* likewise */
  { 1572, SIM_ENGINES | SIM_GUESTS }, /* a restarted service replays a watchdog promise that was withdrawn */
  { 2458, SIM_ENGINES | SIM_GUESTS }, /* a restart while a provider resumes does not stop its dependent */
  { 2067, SIM_ENGINES | SIM_FAST },   /* an overruled node gets a lease before the setting changes */
  { 1074, SIM_ENGINES | SIM_GUESTS }, /* the watchdog covers a copy that arrives after the target lost its lease */
  { 176924154, SIM_ENGINES | SIM_GUESTS }, /* and a prepared copy of a guest that a stale database lacks */
  { 1834, SIM_ENGINES | SIM_GUESTS }, /* a provider that migrates back to a restarted node keeps its dependent running */
  { 500001176, SIM_ENGINES | SIM_HANDOVER }, /* a late message of the last voter does not keep the other from its offer */
  { 500001702, SIM_ENGINES | SIM_HANDOVER }, /* a restarted node does not erase its claim of that offer */
  { 500002749, SIM_ENGINES | SIM_HANDOVER }, /* a new view does not cancel an offer */
  { 600001788, SIM_ENGINES | SIM_SUSPENSION }, /* an undisturbed network repeats no old message */
  { 600000154, SIM_ENGINES | SIM_GUESTS | SIM_ISOLATION }, /* a restarted only voter needs no watchdog */
  { 600000290, SIM_ENGINES | SIM_HEALTH }, /* checks from outside need time after a flaky check */
  { 600000602, SIM_ENGINES | SIM_HEALTH }, /* errors that begin on a new node let each node be tried */
  { 600000635, SIM_ENGINES | SIM_HEALTH }, /* the rules see a node return as early as the owner does */
  { 600000845, SIM_ENGINES | SIM_HEALTH }, /* a move does not kill a server whose first check is unanswered */
  { 600000922, SIM_ENGINES | SIM_HEALTH }, /* nor does an evacuation */
  { 600001582, SIM_ENGINES | SIM_HEALTH }, /* likewise */
  { 600000857, SIM_ENGINES | SIM_HEALTH }, /* errors that follow other misses must last a minute */
  { 600001545, SIM_ENGINES | SIM_HEALTH }, /* the rules see a service that restarts between two looks */
  { 600001760, SIM_ENGINES | SIM_HEALTH }, /* an address avoids an instance that has just missed its check */
  { 600001847, SIM_ENGINES | SIM_HEALTH }, /* a server that is kept running begins to refuse connections */
  { 600002006, SIM_ENGINES | SIM_HEALTH }, /* errors that stop a server at once get one try elsewhere too */
  { 600002520, SIM_ENGINES | SIM_HEALTH }, /* likewise */
  { 600002647, SIM_ENGINES | SIM_HEALTH }, /* likewise */
  { 600002243, SIM_ENGINES | SIM_HEALTH }, /* a failed fencing is not repeated after the resource has stopped */
  { 600004818, SIM_ENGINES | SIM_HEALTH }, /* an address does not leave a running instance for one that is starting */
  { 600005044, SIM_ENGINES | SIM_HEALTH }, /* nor for a sick one, after the only healthy one was lost */
  { 600004844, SIM_ENGINES | SIM_HEALTH }, /* a server that returns to a node with errors is kept running there */
  { 600005864, SIM_ENGINES | SIM_HEALTH }, /* likewise */
  { 600004749, SIM_ENGINES | SIM_HEALTH }, /* the minute of errors begins when the check sees them */
  { 600005416, SIM_ENGINES | SIM_HEALTH }, /* a move for errors ends on a node with a closed port */
  { 700000525, SIM_ENGINES | SIM_HEALTH }, /* an address does not go to an instance whose check is about to time out */
  { 720000330, SIM_ENGINES | SIM_HEALTH }, /* the rule of recovery sees a node return as early as the owner does */
  { 600000300, SIM_ENGINES | SIM_GUESTS | SIM_ISOLATION }, /* a drain continues after a refused handover */
  { 1040, SIM_ENGINES | SIM_UNFENCED }, /* a stale copy runs on a node whose service was killed */
  { 1004, SIM_ENGINES | SIM_HEALTH }, /* errors after a restart lead to one move only */
  { 2005, SIM_ENGINES | SIM_HEALTH }, /* the others are told when the first node is isolated */
  { 2065, SIM_ENGINES | SIM_HEALTH }, /* a closed port, and the only other node has failed its start */
  { 2026, SIM_ENGINES | SIM_HEALTH }, /* the rules see an instance that was well for a moment */
  { 2174, SIM_ENGINES | SIM_HEALTH }, /* and one that has just started */
  { 2115, SIM_ENGINES | SIM_HEALTH }, /* an address prefers a healthy instance to one that is starting */
  { 2137, SIM_ENGINES | SIM_HEALTH }, /* an outside check moves no address to an instance that misses its check */
  { 30, SIM_ENGINES | SIM_HEALTH },   /* a node that is alone does not send its sightings in every turn */
  { 6, SIM_ENGINES | SIM_HEALTH },    /* a fenced node that is back before it was missed is admitted */
  { 42, SIM_ENGINES | SIM_HEALTH },   /* a restarted service does not give up a hung server before it is admitted */
};

static void
print_end_of (const SimStory *story)
{
  char violation[512];

  sim_story_print (story);
  sim_runner_try (story, violation, sizeof violation, TRUE);
}

static void
explain (const SimTotal *total,
         guint           way)
{
  SimStory story;
  char violation[512] = "";

  printf ("seed %" G_GUINT64_FORMAT " fails: %s\n", total->failed_seed, total->violation);
  sim_story_draw (&story, total->failed_seed, way);
  sim_runner_shorten (&story, 60);
  sim_story_print (&story);
  sim_runner_try (&story, violation, sizeof violation, FALSE);
  printf ("so it still fails: %s\nall that happens in it: simulate-cluster --seed %" G_GUINT64_FORMAT " --story%s%s\n", violation, total->failed_seed,
          (way & SIM_ISOLATION) != 0 ? " --isolation" : "",
          (way & SIM_SUSPENSION) != 0 ? " --suspension" :
          (way & SIM_HEALTH) != 0 ? " --health" : (way & SIM_HANDOVER) != 0 ? " --handover" : (way & SIM_UNFENCED) != 0 ? " --unfenced" : (way & SIM_GUESTS) != 0 ? " --guests" : (way & SIM_MANUAL) != 0 ? " --operator" : (way & SIM_FAST) != 0 ? " --fast" : way == SIM_ENGINES ? " --engines" : "");
}

/* Where nothing happens nothing is proved. */
static gboolean
print_counts (const SimTotal *total,
              guint           way)
{
  gboolean has_all = TRUE;
  gboolean has_guests = (way & SIM_GUESTS) != 0, has_checks = (way & SIM_HEALTH) != 0;
  SimCount end = (way & SIM_MANUAL) != 0 ? SIM_N_MANUAL_COUNTS : (way & SIM_ENGINES) != 0 ? SIM_N_ENGINE_COUNTS : SIM_N_REPLICA_COUNTS;

  for (SimCount i = has_guests ? SIM_N_HEALTH_COUNTS : has_checks ? SIM_N_MANUAL_COUNTS : 0; i < (has_guests ? SIM_N_COUNTS : has_checks ? SIM_N_HEALTH_COUNTS : end); i++)
    {
      printf ("%12" G_GUINT64_FORMAT " %s\n", total->counts[i], sim_count_to_string (i));
      has_all = has_all && (total->counts[i] > 0 || ((way & SIM_MANUAL) != 0 && i < SIM_N_ENGINE_COUNTS));
    }
  /* These stories leave out some faults or devices on purpose. */
  return has_all || (way & (SIM_UNFENCED | SIM_SUSPENSION)) != 0;
}

static gboolean
run_seeds (guint64 first,
           guint64 count,
           gint64  seconds,
           guint   way)
{
  gint64 began_us = g_get_monotonic_time ();
  SimTotal total;
  gboolean has_all;

  if (!sim_runner_run (&total, first, count, seconds, way))
    {
      explain (&total, way);
      return FALSE;
    }
  if ((way & SIM_HANDOVER) != 0)
    {
      printf ("%" G_GUINT64_FORMAT " seeds: no rule was broken, and the node that stopped first started alone in %" G_GUINT64_FORMAT "\n", total.done,
              total.counts[SIM_COUNT_FORCED]);
      return total.counts[SIM_COUNT_FORCED] > 0 && total.done >= count;
    }
  has_all = print_counts (&total, way);
  printf ("%" G_GUINT64_FORMAT " seeds from %" G_GUINT64_FORMAT " on, %d s each or more, in %.1f s: no rule was broken\n", total.done, first,
          SIM_STORY_S, (g_get_monotonic_time () - began_us) / 1e6);
  if (!has_all && total.done >= ENOUGH)
    printf ("but something never happened\n");
  if (total.done < count)
    printf ("but it should have been %" G_GUINT64_FORMAT ": %" G_GINT64_FORMAT " s of work were not enough\n", count, seconds);
  return (has_all || total.done < ENOUGH) && total.done >= count;
}

static gboolean
knows_seeds (guint way)
{
  for (guint i = 0; i < G_N_ELEMENTS (known_seeds); i++)
    {
      SimTotal total;

      if (known_seeds[i].way == way && !sim_runner_run (&total, known_seeds[i].seed, 1, G_MAXINT32, way))
        {
          explain (&total, way);
          return FALSE;
        }
    }
  return TRUE;
}

int
main (int    argc,
      char **argv)
{
  gboolean is_slow = g_getenv ("CLUSTER_TEST_SANITIZED") != NULL;
  g_autoptr(GError) error = NULL;
  gint64 seed = 1000, count = -1, seconds = -1;
  gboolean told = FALSE, raises = FALSE, shortens = FALSE, has_engines = FALSE, is_fast = FALSE, has_operator = FALSE, has_guests = FALSE, is_unfenced = FALSE, hands_over = FALSE, has_checks = FALSE;
  gboolean isolates = FALSE, suspends = FALSE;
  guint way;
  const GOptionEntry entries[] = {
    { "seed", 0, 0, G_OPTION_ARG_INT64, &seed, "Begin with this seed", "N" },
    { "count", 0, 0, G_OPTION_ARG_INT64, &count, "So many; 0: as many as there is time for", "N" },
    { "seconds", 0, 0, G_OPTION_ARG_INT64, &seconds, "Begin none after so much work", "N" },
    { "story", 0, 0, G_OPTION_ARG_NONE, &told, "Tell all that happens in that seed", NULL },
    { "short", 0, 0, G_OPTION_ARG_NONE, &shortens, "Leave out of it what can be left out", NULL },
    { "engines", 0, 0, G_OPTION_ARG_NONE, &has_engines, "Whole services, with groups, watchdogs and fence devices", NULL },
    { "fast", 0, 0, G_OPTION_ARG_NONE, &is_fast, "The same, with the short leases of Detection=fast", NULL },
    { "operator", 0, 0, G_OPTION_ARG_NONE, &has_operator, "Whole services, and an operator who works by hand in maintenance mode", NULL },
    { "isolation", 0, 0, G_OPTION_ARG_NONE, &isolates, "Whole services with OnLeaseLost=auto, and a switch that reboots; also with --guests", NULL },
    { "guests", 0, 0, G_OPTION_ARG_NONE, &has_guests, "Whole services, and guests that migrate live", NULL },
    { "unfenced", 0, 0, G_OPTION_ARG_NONE, &is_unfenced, "Whole services without fencing, and groups that are safe without it", NULL },
    { "suspension", 0, 0, G_OPTION_ARG_NONE, &suspends, "Two whole services with fence devices, and a witness that goes away", NULL },
    { "handover", 0, 0, G_OPTION_ARG_NONE, &hands_over, "Two whole services with a witness that shut down one after the other", NULL },
    { "raise", 0, 0, G_OPTION_ARG_NONE, &raises, "Whole services that begin at the oldest protocol level; also with another mode", NULL },
    { "health", 0, 0, G_OPTION_ARG_NONE, &has_checks, "Whole services, and servers that hang, are busy or answer with errors", NULL },
    { NULL },
  };
  g_autoptr(GOptionContext) context = g_option_context_new (NULL);

  g_option_context_add_main_entries (context, entries, NULL);
  if (!g_option_context_parse (context, &argc, &argv, &error))
    {
      fprintf (stderr, "%s\n", error->message);
      return EXIT_FAILURE;
    }
  way = has_operator ? SIM_ENGINES | SIM_MANUAL : is_fast ? SIM_ENGINES | SIM_FAST : has_engines ? SIM_ENGINES : 0;
  if (has_guests)
    way = SIM_ENGINES | SIM_GUESTS;
  if (is_unfenced)
    way = SIM_ENGINES | SIM_UNFENCED;
  if (hands_over || suspends)
    way = SIM_ENGINES | (suspends ? SIM_SUSPENSION : SIM_HANDOVER);
  if (has_checks)
    way = SIM_ENGINES | SIM_HEALTH;
  way |= isolates ? SIM_ENGINES | SIM_ISOLATION : 0;
  way |= raises ? SIM_ENGINES | SIM_RAISE : 0;
  if (count < 0)
    count = seconds >= 0 ? 0 : (has_engines ? ENOUGH : has_guests ? 30 : 100) / (is_slow ? 20 : 1);
  if (seconds < 0)
    seconds = is_slow ? 300 : 250;
  if (told)
    {
      SimStory story;

      sim_story_draw (&story, seed, way);
      if (shortens)
        sim_runner_shorten (&story, 60);
      print_end_of (&story);
      return EXIT_SUCCESS;
    }
  return knows_seeds (way) && run_seeds (seed, count, seconds, way) ? EXIT_SUCCESS : EXIT_FAILURE;
}
