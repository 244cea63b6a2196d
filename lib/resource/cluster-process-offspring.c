/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "cluster-process-offspring.h"

/* Ends the search if processes that may not be signaled keep forking. */
#define ROUNDS_MAX 16

static gboolean
has_session (GHashTable *found, pid_t pid)
{
  return g_hash_table_contains (found, GINT_TO_POINTER (getsid (pid)));
}

/* Only the leader of a session can have its parent in another, so the files of other processes are not read. */
static gboolean
leads_new_session (GHashTable *found, pid_t pid)
{
  ClusterProcStat stat;

  return getsid (pid) == pid && cluster_proc_stat_read (pid, &stat) && stat.parent > 0
         && has_session (found, stat.parent);
}

/* Adds processes to @found and stops them. Returns whether one of them may have forked during the search. */
static gboolean
stop_more (GHashTable *found, pid_t leader, gboolean spares_daemons)
{
  g_autoptr (GDir) processes = g_dir_open ("/proc", 0, NULL);
  gboolean was_running = FALSE;

  for (const char *name; processes != NULL && (name = g_dir_read_name (processes)) != NULL;)
    {
      pid_t pid = (pid_t) strtol (name, NULL, 10);

      if (pid <= 1 || g_hash_table_contains (found, GINT_TO_POINTER (pid)))
        continue;
      if (has_session (found, pid) || (!spares_daemons && leads_new_session (found, pid)))
        {
          g_hash_table_add (found, GINT_TO_POINTER (pid));
          kill (pid, SIGSTOP);
          was_running |= getpgid (pid) != leader;
        }
    }
  return was_running;
}

/*
 * Kills the session of @leader. Unless @spares_daemons is set, it also kills the sessions that their children lead, as
 * those of su(1). All are stopped first, because a child is not found after its parent has died. Does not wait.
 */
void
cluster_process_offspring_kill (pid_t leader, gboolean spares_daemons)
{
  g_autoptr (GHashTable) found = g_hash_table_new (NULL, NULL);
  guint rounds = 0;
  GHashTableIter iter;
  gpointer pid;

  g_hash_table_add (found, GINT_TO_POINTER (leader));
  kill (-leader, SIGSTOP);
  while (stop_more (found, leader, spares_daemons) && rounds < ROUNDS_MAX)
    rounds++;
  kill (-leader, SIGKILL);
  for (g_hash_table_iter_init (&iter, found); g_hash_table_iter_next (&iter, &pid, NULL);)
    kill (GPOINTER_TO_INT (pid), SIGKILL);
}
