/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <stdio.h>

#include "sim-clones.h"
#include "sim-links.h"
#include "sim-runner.h"

/*
 * Many seeds, in as many processes as there are processors: what fails may fail by an assertion, or worse, and is told all the same.
 */

#define WORKERS_MAX 16
/* One in so many is told twice: both times the same must happen. */
#define TWICE 16

/* What a process tells the others, in memory that they share. */
typedef struct
{
  guint64 seed; /* that it is at */
  guint64 done;
  guint64 counts[SIM_N_COUNTS];
  char violation[512];
} Worker;

static gpointer
share (gsize size)
{
  gpointer memory = mmap (NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

  g_assert_true (memory != MAP_FAILED);
  return memory;
}

static gboolean
try_seed (Worker  *worker,
          guint64  seed,
          guint    way)
{
  SimStory story;
  guint64 first, second;
  g_autofree char *violation = NULL, *again = NULL;

  sim_story_draw (&story, seed, way);
  if ((way & SIM_ONLY_WITNESS) != 0 && !story.has_witness)
    return TRUE;
  if ((way & SIM_ONLY_WATCHDOGS) != 0 && (!story.has_watchdogs || story.fence_levels > 0 || story.n_nodes < 3))
    return TRUE;
  if ((way & SIM_ONLY_CLONES) != 0 && !sim_clones_are_used (&story))
    return TRUE;
  if ((way & SIM_ONLY_LINKS) != 0 && !sim_links_are_used (&story))
    return TRUE;
  if ((way & SIM_ONLY_PAIRS) != 0 && (story.has_witness || story.n_nodes != 2))
    return TRUE;
  violation = sim_story_run (&story, worker->counts, &first, FALSE);
  if (violation == NULL && seed % TWICE == 0 && (way & ~(SIM_ENGINES | SIM_GUESTS | SIM_HEALTH)) == 0)
    {
      again = sim_story_run (&story, NULL, &second, FALSE);
      if (again != NULL || first != second)
        violation = g_strdup ("another story is told the second time");
    }
  if (violation != NULL)
    g_strlcpy (worker->violation, violation, sizeof worker->violation);
  return violation == NULL;
}

/* A machine with much else to do is given time: what counts is how long this process has had a processor. */
static gint64
used_seconds (void)
{
  struct timespec used;

  clock_gettime (CLOCK_PROCESS_CPUTIME_ID, &used);
  return used.tv_sec;
}

static void
work (Worker        *workers,
      guint          number,
      guint          n_workers,
      guint64        first,
      guint64        count,
      gint64         seconds,
      guint          way)
{
  Worker *self = &workers[number];

  for (guint64 i = number; (count == 0 || i < count) && used_seconds () < seconds; i += n_workers)
    {
      self->seed = first + i;
      if (!try_seed (self, first + i, way))
        _exit (EXIT_FAILURE);
      self->done++;
      for (guint k = 0; k < n_workers; k++)
        if (workers[k].violation[0] != '\0')
          _exit (EXIT_SUCCESS);
    }
  exit (EXIT_SUCCESS); /* a sanitizer looks for leaks here */
}

static void
gather (SimTotal *total,
        Worker   *worker,
        int       status)
{
  total->done += worker->done;
  for (guint i = 0; i < SIM_N_COUNTS; i++)
    total->counts[i] += worker->counts[i];
  if (WIFEXITED (status) && WEXITSTATUS (status) == EXIT_SUCCESS)
    return;
  if (total->failed_seed != 0 && total->failed_seed <= worker->seed)
    return;
  total->failed_seed = worker->seed;
  if (worker->violation[0] != '\0')
    g_strlcpy (total->violation, worker->violation, sizeof total->violation);
  else
    g_snprintf (total->violation, sizeof total->violation, "the process ended with signal %d", WIFSIGNALED (status) ? WTERMSIG (status) : 0);
}

/*
 * sim_runner_run:
 * @count: so many seeds; 0: as many as there is time for
 * @seconds: of work for each processor; no seed is begun after that
 *
 * Returns: whether no rule was broken
 */
gboolean
sim_runner_run (SimTotal *total,
                guint64   first,
                guint64   count,
                gint64    seconds,
                guint     way)
{
  guint n_workers = CLAMP (g_get_num_processors (), 1, WORKERS_MAX);
  Worker *workers = share (sizeof (Worker) * WORKERS_MAX);
  pid_t pids[WORKERS_MAX];

  memset (total, 0, sizeof *total);
  fflush (stdout);
  for (guint i = 0; i < n_workers; i++)
    {
      pids[i] = fork ();
      if (pids[i] == 0)
        work (workers, i, n_workers, first, count, seconds, way);
      g_assert_cmpint (pids[i], >, 0);
    }
  for (guint i = 0; i < n_workers; i++)
    {
      int status = 0;

      waitpid (pids[i], &status, 0);
      gather (total, &workers[i], status);
    }
  munmap (workers, sizeof (Worker) * WORKERS_MAX);
  return total->failed_seed == 0;
}

/* Runs one story in a process of its own. Returns whether no rule was broken. */
gboolean
sim_runner_try (const SimStory *story,
                char           *violation,
                gsize           size,
                gboolean        is_told)
{
  Worker *worker = share (sizeof (Worker));
  int status = 0;
  gboolean is_well;
  pid_t pid;

  fflush (stdout);
  pid = fork ();
  g_assert_cmpint (pid, >=, 0);
  if (pid == 0)
    {
      char *found;

      if (!is_told && freopen ("/dev/null", "w", stderr) == NULL)
        _exit (EXIT_FAILURE);
      if (!is_told && freopen ("/dev/null", "w", stdout) == NULL)
        _exit (EXIT_FAILURE);
      found = sim_story_run (story, NULL, NULL, is_told);

      if (found != NULL)
        g_strlcpy (worker->violation, found, sizeof worker->violation);
      fflush (stdout);
      _exit (found != NULL ? EXIT_FAILURE : EXIT_SUCCESS);
    }
  waitpid (pid, &status, 0);
  is_well = WIFEXITED (status) && WEXITSTATUS (status) == EXIT_SUCCESS;
  if (violation != NULL)
    g_strlcpy (violation, worker->violation, size);
  munmap (worker, sizeof (Worker));
  return is_well;
}

/* Leaves out faults as long as it fails without them. */
void
sim_runner_shorten (SimStory *story,
                    gint64    seconds)
{
  gint64 until_us = g_get_monotonic_time () + seconds * G_USEC_PER_SEC;

  for (guint length = MAX (story->n_faults / 2, 1); length > 0; length /= 2)
    for (guint from = 0; from + length <= story->n_faults && g_get_monotonic_time () < until_us;)
      {
        SimStory shorter = *story;

        memmove (&shorter.faults[from], &shorter.faults[from + length], (story->n_faults - from - length) * sizeof (SimFault));
        shorter.n_faults -= length;
        if (sim_runner_try (&shorter, NULL, 0, FALSE))
          from += length;
        else
          *story = shorter;
      }
}
