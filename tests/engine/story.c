/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "story.h"

/*
 * Runs seeds of a simulation. Each is run twice and must tell the same story both times. A seed that fails prints the shortest story that
 * still fails; put it into the known seeds when the fault is mended.
 */

static void
print_story (const StoryKind *kind,
             const Story     *story)
{
  g_autofree char *violation = NULL, *trace = NULL;

  violation = kind->run (story, NULL, &trace);
  printf ("%s%u steps: %s\n", trace, story->skips != NULL ? story->steps - g_hash_table_size (story->skips) : story->steps,
          violation != NULL ? violation : "no rule was broken");
}

/* Leaves these steps out too, if the story fails without them as well. */
static gboolean
skip (const StoryKind *kind,
      Story           *story,
      guint            from,
      guint            length)
{
  g_autoptr(GPtrArray) added = g_ptr_array_new ();
  g_autofree char *violation = NULL;

  for (guint i = from; i < MIN (from + length, story->steps); i++)
    if (g_hash_table_add (story->skips, GUINT_TO_POINTER (i)))
      g_ptr_array_add (added, GUINT_TO_POINTER (i));
  if (added->len == 0)
    return FALSE;
  violation = kind->run (story, NULL, NULL);
  if (violation != NULL)
    return TRUE;
  for (guint i = 0; i < added->len; i++)
    g_hash_table_remove (story->skips, added->pdata[i]);
  return FALSE;
}

/* Leaves out steps as long as it fails without them. */
static void
shorten (const StoryKind *kind,
         Story           *story)
{
  gint64 until_us = g_get_monotonic_time () + 20 * G_USEC_PER_SEC;
  gboolean is_shorter = TRUE;

  story->skips = g_hash_table_new (NULL, NULL);
  while (is_shorter && g_get_monotonic_time () < until_us)
    {
      is_shorter = FALSE;
      for (guint length = MAX (story->steps / 2, 1); length > 0; length /= 2)
        for (guint from = 0; from < story->steps; from += length)
          is_shorter |= skip (kind, story, from, length);
    }
}

/* Only the ordinary build checks that runs are deterministic, and that the rules catch deliberate faults. */
static gboolean
is_sanitized (void)
{
  return g_getenv ("CLUSTER_TEST_SANITIZED") != NULL;
}

static gboolean
try_seed (const StoryKind *kind,
          guint64          seed,
          guint            mutation)
{
  Story story = { seed, kind->steps, mutation, NULL };
  guint64 first_hash, second_hash;
  g_autofree char *violation = kind->run (&story, &first_hash, NULL), *again = NULL;

  if (violation == NULL && is_sanitized ())
    return TRUE;
  if (violation == NULL)
    {
      again = kind->run (&story, &second_hash, NULL);
      if (first_hash == second_hash)
        return TRUE;
      printf ("seed %" G_GUINT64_FORMAT " tells two stories\n", seed);
      return FALSE;
    }
  printf ("seed %" G_GUINT64_FORMAT " fails: %s\n", seed, violation);
  if (mutation != 0)
    return FALSE;
  shorten (kind, &story);
  print_story (kind, &story);
  g_hash_table_unref (story.skips);
  return FALSE;
}

/* What the rules are worth: each deliberate fault must be found within a few seeds. */
static gboolean
mutations_are_caught (const StoryKind *kind)
{
  for (guint mutation = 1; mutation < kind->n_mutations; mutation++)
    {
      guint64 seed = 1;

      while (seed <= kind->seeds_for_mutation && try_seed (kind, seed, mutation))
        seed++;
      if (seed > kind->seeds_for_mutation)
        {
          printf ("a deliberate fault, number %u, is not found\n", mutation);
          return FALSE;
        }
    }
  return TRUE;
}

static gboolean
run_seeds (const StoryKind *kind,
           guint64          first,
           guint64          count,
           gint64           seconds)
{
  /* Processor time, so that a busy machine does not try fewer seeds. */
  clock_t until = clock () + seconds * CLOCKS_PER_SEC;
  guint64 done = 0;

  for (; (count == 0 || done < count) && (seconds == 0 || clock () < until); done++)
    if (!try_seed (kind, first + done, 0))
      return FALSE;
  printf ("%" G_GUINT64_FORMAT " seeds from %" G_GUINT64_FORMAT " on, %s, %u steps and a quiet end: no rule was broken\n", done, first, is_sanitized () ? "each once" : "each twice", kind->steps);
  return TRUE;
}

int
story_main (const StoryKind *kind,
            int              argc,
            char           **argv)
{
  const char *wanted = g_getenv ("CLUSTER_SIMULATION_SEEDS");
  guint64 count = wanted != NULL ? g_ascii_strtoull (wanted, NULL, 10) : 0;
  g_autoptr(GError) error = NULL;
  gint64 seed = 1000, seconds = count > 0 ? 0 : 15;
  gboolean once = FALSE, told = FALSE;
  const GOptionEntry entries[] = {
    { "seed", 0, 0, G_OPTION_ARG_INT64, &seed, "Begin with this seed", "N" },
    { "seconds", 0, 0, G_OPTION_ARG_INT64, &seconds, "Run so long", "N" },
    { "once", 0, 0, G_OPTION_ARG_NONE, &once, "Run that seed alone", NULL },
    { "story", 0, 0, G_OPTION_ARG_NONE, &told, "Tell the story of that seed", NULL },
    { NULL },
  };
  g_autoptr(GOptionContext) context = g_option_context_new (NULL);

  g_option_context_add_main_entries (context, entries, NULL);
  if (!g_option_context_parse (context, &argc, &argv, &error))
    {
      fprintf (stderr, "%s\n", error->message);
      return EXIT_FAILURE;
    }
  if (told)
    {
      print_story (kind, &(Story) { seed, kind->steps, 0, NULL });
      return EXIT_SUCCESS;
    }
  if (once)
    return run_seeds (kind, seed, 1, 0) ? EXIT_SUCCESS : EXIT_FAILURE;
  for (guint i = 0; i < kind->n_known_seeds; i++)
    if (!try_seed (kind, kind->known_seeds[i], 0))
      return EXIT_FAILURE;
  if (!is_sanitized () && !mutations_are_caught (kind))
    return EXIT_FAILURE;
  return run_seeds (kind, seed, count, seconds) ? EXIT_SUCCESS : EXIT_FAILURE;
}
