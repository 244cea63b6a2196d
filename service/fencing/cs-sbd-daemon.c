/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "cs-sbd-daemon.h"

/* Inspects the sbd daemon of this node. It has no interface for that, but its processes show their roles in their
 * titles: the inquisitor holds the watchdog, and one watcher reads the node's slot on each disk. */

/* sbd itself waits 3 s for each read of the disk, and a list reads 255 slots. */
#define SBD_LIMIT_MS 900000

#define INQUISITOR "sbd: inquisitor"
#define WATCHER "sbd: watcher: "
#define SLOT " - slot: "

typedef struct
{
  const CsSbdHost *host;
  gboolean is_running;
  char *watchdog;    /* (nullable): its directory in sysfs */
  GHashTable *slots; /* identity of a disk -> number of the slot, as text */
  guint watchdog_s;  /* the longest in the headers of the disks */
  guint msgwait_s;   /* the shortest */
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

/* /dev/watchdog is another name for the first device. */
static char *
find_watchdog (Daemon *self, const char *process)
{
  g_autofree char *folder = g_build_filename (process, "fd", NULL);
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *target = g_file_read_link (path, NULL);

      if (target != NULL && g_str_has_prefix (target, "/dev/watchdog"))
        return g_build_filename (self->host->watchdogs,
                                 g_str_equal (target, "/dev/watchdog") ? "watchdog0" : target + strlen ("/dev/"), NULL);
    }
  return NULL;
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
      if (self->watchdog == NULL)
        self->watchdog = find_watchdog (self, process);
    }
  else if (slot != NULL)
    {
      *slot = '\0';
      slot += strlen (SLOT);
      g_hash_table_insert (self->slots, identify_disk (title + strlen (WATCHER)),
                           g_strndup (slot, strcspn (slot, " ")));
    }
}

/* Returns: (nullable): its output */
static char *
run_sbd (Daemon *self, const char *disk, const char *verb)
{
  g_autofree char *program = g_build_filename (self->host->programs, "sbd", NULL);
  const ClusterRun run = { .argv = CLUSTER_ARGV (program, "-d", disk, verb), .accepts_any_status = TRUE };

  return cluster_run_for_output (&run, SBD_LIMIT_MS, NULL);
}

static gboolean
reads_slot (Daemon *self, const char *disk, const char *plug)
{
  g_autofree char *identity = identify_disk (disk), *wanted = NULL;
  const char *slot = g_hash_table_lookup (self->slots, identity);
  g_autofree char *output = slot != NULL ? run_sbd (self, disk, "list") : NULL;
  g_auto (GStrv) lines = NULL;

  if (output == NULL)
    return FALSE;
  wanted = g_strdup_printf ("%s\t%s\t", slot, plug);
  lines = g_strsplit (output, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    if (g_str_has_prefix (lines[i], wanted))
      return TRUE;
  return FALSE;
}

static gboolean
find_timeout (const char *header, const char *label, guint *seconds)
{
  const char *line = header != NULL ? strstr (header, label) : NULL, *colon = line != NULL ? strchr (line, ':') : NULL;

  if (colon != NULL)
    *seconds = (guint) g_ascii_strtoull (colon + 1, NULL, 10);
  return colon != NULL;
}

static gboolean
read_timeouts (Daemon *self, const char *disk)
{
  g_autofree char *header = run_sbd (self, disk, "dump");
  guint watchdog_s, msgwait_s;

  if (!find_timeout (header, "Timeout (watchdog)", &watchdog_s)
      || !find_timeout (header, "Timeout (msgwait)", &msgwait_s))
    return FALSE;
  self->watchdog_s = MAX (self->watchdog_s, watchdog_s);
  self->msgwait_s = MIN (self->msgwait_s, msgwait_s);
  return TRUE;
}

/* The sender reports success after msgwait. A node that hangs or has lost the disks must have been reset by then. The
 * driver may have another timeout than sbd asked for, and some Intel timers reset only when they expire twice. */
static gboolean
check_watchdog (Daemon *self, gboolean *is_weak, GError **error)
{
  g_autofree char *identity = read_entry (self->watchdog, "identity"),
                  *timeout = read_entry (self->watchdog, "timeout");
  guint device_s = (guint) g_ascii_strtoull (timeout, NULL, 10), timeout_s = MAX (device_s, self->watchdog_s);
  gboolean counts_twice = g_str_has_prefix (identity, "iTCO_wdt") || g_str_has_prefix (identity, "wdat_wdt");

  *is_weak = self->host->is_virtual || g_str_has_prefix (identity, "Software Watchdog");
  if (self->msgwait_s >= (counts_twice ? 2 * timeout_s : timeout_s + 1))
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
    _ ("sbd's msgwait of %u s can end before the watchdog, with its timeout of %u s, has reset the node; stop sbd, "
       "and initialize its disks again with “sbd -d DISK -1 %u -4 %u create”"),
    self->msgwait_s, timeout_s, timeout_s, 2 * timeout_s);
  return FALSE;
}

/* A message counts as delivered when it is on a majority of the disks. The daemon must read one disk of each majority.
 */
static gboolean
reads_enough_disks (Daemon *self, const char *devices, const char *plug)
{
  g_auto (GStrv) disks = g_strsplit (devices, ",", -1);
  guint n_read = 0;

  for (guint i = 0; disks[i] != NULL; i++)
    n_read += reads_slot (self, g_strstrip (disks[i]), plug) && read_timeouts (self, disks[i]) ? 1 : 0;
  return n_read > 0 && 2 * n_read >= g_strv_length (disks);
}

/**
 * cs_sbd_daemon_check:
 * @host: this node
 * @parameters: `a{ss}`, of a fence_sbd device
 * @plug: the device's name for this node, unless @parameters has one
 * @is_weak: (out): whether its watchdog can stop together with the node
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Blocks while it reads the disks.
 *
 * Returns: whether a message from the device would stop this node
 */
gboolean
cs_sbd_daemon_check (const CsSbdHost *host, GVariant *parameters, const char *plug, gboolean *is_weak, GError **error)
{
  g_autoptr (GHashTable) slots = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GDir) dir = g_dir_open (host->proc, 0, NULL);
  Daemon self = { host, .slots = slots, .msgwait_s = G_MAXUINT };
  gboolean would_stop = FALSE;
  const char *name, *devices = "";

  g_variant_lookup (parameters, "devices", "&s", &devices);
  g_variant_lookup (parameters, "port", "&s", &plug);
  g_variant_lookup (parameters, "plug", "&s", &plug);
  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *process = g_build_filename (host->proc, name, NULL);

      if (g_ascii_isdigit (*name))
        inspect_process (&self, process);
    }
  if (!self.is_running)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("sbd is not running on the node"));
  else if (self.watchdog == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("sbd runs on the node without a watchdog"));
  else if (!reads_enough_disks (&self, devices, plug))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("sbd on the node does not read the slot “%s” on %s"),
                 plug, devices);
  else
    would_stop = check_watchdog (&self, is_weak, error);
  g_free (self.watchdog);
  return would_stop;
}
