/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-sbd-daemon.h"

/* Inspects the sbd daemon of this node. It has no interface for that, but its processes show their roles in their
 * titles: the inquisitor holds the watchdog, and one watcher reads the node's slot on each disk. */

#define INQUISITOR "sbd: inquisitor"
#define WATCHER "sbd: watcher: "
#define SLOT " - slot: "

typedef struct
{
  gboolean is_running;
  gboolean has_watchdog;
  GHashTable *slots; /* identity of a disk -> number of the slot, as text */
} Daemon;

/* A disk has many names. */
static char *
identify_disk (const char *path)
{
  struct stat info;

  if (stat (path, &info) < 0 || !S_ISBLK (info.st_mode))
    return g_strdup (path);
  return g_strdup_printf ("%" G_GUINT64_FORMAT, (guint64) info.st_rdev);
}

static gboolean
holds_watchdog (const char *process)
{
  g_autofree char *folder = g_build_filename (process, "fd", NULL);
  g_autoptr(GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *target = g_file_read_link (path, NULL);

      if (target != NULL && g_str_has_prefix (target, "/dev/watchdog"))
        return TRUE;
    }
  return FALSE;
}

static char *
read_entry (const char *process, const char *name)
{
  g_autofree char *path = g_build_filename (process, name, NULL);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

/* The name is read first, because reading the title of a hung process can block. */
static void
inspect_process (Daemon *self, const char *process)
{
  g_autofree char *name = read_entry (process, "comm"), *title = NULL;
  struct stat info;
  char *slot;

  if (!g_str_equal (name, "sbd\n") || stat (process, &info) < 0 || info.st_uid != geteuid ())
    return;
  title = read_entry (process, "cmdline");
  slot = strncmp (title, WATCHER, strlen (WATCHER)) == 0 ? strstr (title + strlen (WATCHER), SLOT) : NULL;
  if (g_str_has_prefix (title, INQUISITOR))
    {
      self->is_running = TRUE;
      self->has_watchdog |= holds_watchdog (process);
    }
  else if (slot != NULL)
    {
      *slot = '\0';
      slot += strlen (SLOT);
      g_hash_table_insert (self->slots, identify_disk (title + strlen (WATCHER)),
                           g_strndup (slot, strcspn (slot, " ")));
    }
}

/* sbd limits the time that it waits for the disk. */
static gboolean
reads_slot (Daemon *self, const char *programs, const char *disk, const char *plug)
{
  g_autofree char *program = g_build_filename (programs, "sbd", NULL), *identity = identify_disk (disk);
  g_autofree char *output = NULL, *wanted = NULL;
  const char *slot = g_hash_table_lookup (self->slots, identity);
  const char *arguments[] = { program, "-d", disk, "list", NULL };
  g_auto(GStrv) lines = NULL;

  if (slot == NULL
      || !g_spawn_sync ("/", (char **) arguments, NULL, G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL, &output, NULL, NULL,
                        NULL))
    return FALSE;
  wanted = g_strdup_printf ("%s\t%s\t", slot, plug);
  lines = g_strsplit (output, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    if (g_str_has_prefix (lines[i], wanted))
      return TRUE;
  return FALSE;
}

/* A message counts as delivered when it is on a majority of the disks. The daemon must read one disk of each majority.
 */
static gboolean
reads_enough_disks (Daemon *self, const char *programs, const char *devices, const char *plug)
{
  g_auto(GStrv) disks = g_strsplit (devices, ",", -1);
  guint n_read = 0;

  for (guint i = 0; disks[i] != NULL; i++)
    n_read += reads_slot (self, programs, g_strstrip (disks[i]), plug) ? 1 : 0;
  return n_read > 0 && 2 * n_read >= g_strv_length (disks);
}

/**
 * cs_sbd_daemon_check:
 * @proc: where procfs is mounted
 * @programs: the directory that contains sbd
 * @parameters: `a{ss}`, of a fence_sbd device
 * @plug: the device's name for this node, unless @parameters has one
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Blocks while it reads the disks.
 *
 * Returns: whether a message from the device would stop this node
 */
gboolean
cs_sbd_daemon_check (const char *proc, const char *programs, GVariant *parameters, const char *plug, GError **error)
{
  g_autoptr(GHashTable) slots = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr(GDir) dir = g_dir_open (proc, 0, NULL);
  Daemon self = { .slots = slots };
  const char *name, *devices = "";

  g_variant_lookup (parameters, "devices", "&s", &devices);
  g_variant_lookup (parameters, "port", "&s", &plug);
  g_variant_lookup (parameters, "plug", "&s", &plug);
  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *process = g_build_filename (proc, name, NULL);

      if (g_ascii_isdigit (*name))
        inspect_process (&self, process);
    }
  if (!self.is_running)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("sbd is not running on the node"));
  else if (!self.has_watchdog)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("sbd runs on the node without a watchdog"));
  else if (!reads_enough_disks (&self, programs, devices, plug))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _("sbd on the node does not read the slot “%s” on %s"), plug, devices);
  else
    return TRUE;
  return FALSE;
}
