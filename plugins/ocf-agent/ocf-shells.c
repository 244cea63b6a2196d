/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <unistd.h>

#include "ocf-shells.h"

/* An agent with so many resources that are checked is worth a shell. With fewer everything is as everywhere. */
#define MANY 32
/* Checks that take long run beside others; what is kept for them costs a little memory only. */
#define IDLE_MAX 8
/* Where no shell could be had, the next one is tried for so much later. */
#define PAUSE_US (10 * 60 * G_USEC_PER_SEC)

/* What is kept for one agent */
typedef struct
{
  GHashTable *resources; /* those that are checked, as keys */
  GQueue idle;           /* OcfShell */
  gint64 next_us;        /* before, none is started; monotonic */
} Kept;

static GMutex lock;
static GHashTable *agents; /* (nullable): path -> Kept */

static void
drop_idle (Kept *kept)
{
  g_queue_clear_full (&kept->idle, (GDestroyNotify) ocf_shell_free);
}

static void
kept_free (gpointer data)
{
  Kept *kept = data;

  drop_idle (kept);
  g_hash_table_unref (kept->resources);
  g_free (kept);
}

/* Locked. */
static Kept *
find_kept (const char *path)
{
  Kept *kept;

  if (agents == NULL)
    agents = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, kept_free);
  kept = g_hash_table_lookup (agents, path);
  if (kept == NULL)
    {
      kept = g_new0 (Kept, 1);
      kept->resources = g_hash_table_new (NULL, NULL);
      g_hash_table_insert (agents, g_strdup (path), kept);
    }
  return kept;
}

/* Anything else than a script for the system's shell runs as ever. */
static gboolean
is_shell_script (const char *path)
{
  static const char *const lines[] = { "#!/bin/sh\n", "#! /bin/sh\n" };
  char text[16] = "";
  int fd = open (path, O_RDONLY | O_CLOEXEC);
  gssize size = fd >= 0 ? read (fd, text, sizeof text - 1) : -1;

  if (fd >= 0)
    close (fd);
  for (gsize i = 0; i < G_N_ELEMENTS (lines); i++)
    if (size > 0 && g_str_has_prefix (text, lines[i]))
      return TRUE;
  return FALSE;
}

static OcfShell *
start_shell (const char *path)
{
  OcfShell *shell = ocf_shell_new (path);

  if (shell == NULL)
    {
      g_mutex_lock (&lock);
      find_kept (path)->next_us = g_get_monotonic_time () + PAUSE_US;
      g_mutex_unlock (&lock);
    }
  return shell;
}

/**
 * ocf_shells_take:
 * @path: an agent
 * @resource: what it is to check
 *
 * Returns: (transfer full) (nullable): a shell for the check; %NULL: a process of its own does it
 */
OcfShell *
ocf_shells_take (const char    *path,
                 gconstpointer  resource)
{
  OcfShell *shell;
  gboolean is_worth_it;
  Kept *kept;

  g_mutex_lock (&lock);
  kept = find_kept (path);
  g_hash_table_add (kept->resources, (gpointer) resource);
  is_worth_it = g_hash_table_size (kept->resources) >= MANY && g_get_monotonic_time () >= kept->next_us;
  shell = g_queue_pop_head (&kept->idle);
  g_mutex_unlock (&lock);
  if (shell == NULL && !is_worth_it)
    return NULL;
  /* An update may have put something else there. What a shell makes of that could look like success. */
  if (!is_shell_script (path))
    g_clear_pointer (&shell, ocf_shell_free);
  else if (shell == NULL)
    shell = start_shell (path);
  return shell;
}

/**
 * ocf_shells_give:
 * @path: the agent
 * @shell: (transfer full): what was taken for it
 *
 * Keeps it for the next check.
 */
void
ocf_shells_give (const char *path,
                 OcfShell   *shell)
{
  Kept *kept;

  g_mutex_lock (&lock);
  kept = agents != NULL ? g_hash_table_lookup (agents, path) : NULL;
  if (kept != NULL && kept->idle.length < IDLE_MAX && ocf_shell_is_usable (shell))
    g_queue_push_head (&kept->idle, g_steal_pointer (&shell));
  g_mutex_unlock (&lock);
  if (shell != NULL)
    ocf_shell_free (shell);
}

/* Counts a started @resource of the agent @path before its first check, so that all first checks after a large failover can use a shell. */
void
ocf_shells_join (const char    *path,
                 gconstpointer  resource)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&lock);

  g_hash_table_add (find_kept (path)->resources, (gpointer) resource);
}

/**
 * ocf_shells_leave:
 * @resource: what is not checked any more, or was not
 *
 * Keeps no shell for an agent that has few others.
 */
void
ocf_shells_leave (gconstpointer resource)
{
  GHashTableIter iter;
  gpointer value;

  g_mutex_lock (&lock);
  if (agents != NULL)
    {
      g_hash_table_iter_init (&iter, agents);
      while (g_hash_table_iter_next (&iter, NULL, &value))
        {
          Kept *kept = value;

          g_hash_table_remove (kept->resources, resource);
          if (g_hash_table_size (kept->resources) == 0)
            g_hash_table_iter_remove (&iter);
          else if (g_hash_table_size (kept->resources) < MANY)
            drop_idle (kept);
        }
      if (g_hash_table_size (agents) == 0)
        g_clear_pointer (&agents, g_hash_table_unref);
    }
  g_mutex_unlock (&lock);
}
