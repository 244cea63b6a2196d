/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/stat.h>
#include <time.h>

#include "cs-lease-record.h"

/*
 * Until when the resources of this node may run, for those who are there when clusterd is not. A service that is started anew goes on with its
 * predecessor's lease, neither longer nor shorter. A resource monitor that has lost clusterd ends what it runs, unless it was told to run on. The
 * file is gone with the next boot, as are the resources.
 */

#define RECORD_FILE "lease"
/* The next service has this long to get a lease of its own before it terminates resources that were left running on purpose. */
#define RETURN_US (8 * G_TIME_SPAN_SECOND)

static void
load (const char *run_dir,
      gint64     *until_us,
      gint64     *end_us)
{
  g_autofree char *path = g_build_filename (run_dir, RECORD_FILE, NULL);
  g_autofree char *text = NULL;

  *until_us = 0;
  *end_us = G_MAXINT64;
  if (g_file_get_contents (path, &text, NULL, NULL))
    sscanf (text, "%" SCNd64 " %" SCNd64, until_us, end_us);
}

/**
 * cs_lease_record_load:
 * @run_dir: the service's folder that is emptied at boot
 *
 * Returns: the end of the predecessor's lease, microseconds of CLOCK_BOOTTIME; 8 s from now at least when its resources were to run on without
 *   it; 0: there is none
 */
gint64
cs_lease_record_load (const char *run_dir)
{
  gint64 until_us, end_us;
  struct timespec now;

  load (run_dir, &until_us, &end_us);
  clock_gettime (CLOCK_BOOTTIME, &now);
  return until_us == 0 || end_us != G_MAXINT64 ? until_us : MAX (until_us, now.tv_sec * G_TIME_SPAN_SECOND + RETURN_US);
}

/**
 * cs_lease_record_load_end:
 * @run_dir: the service's folder that is emptied at boot
 *
 * Returns: when resources end that no clusterd watches, microseconds of CLOCK_BOOTTIME; %G_MAXINT64: they run on
 */
gint64
cs_lease_record_load_end (const char *run_dir)
{
  gint64 until_us, end_us;

  load (run_dir, &until_us, &end_us);
  return end_us;
}

/**
 * cs_lease_record_save:
 * @run_dir: the service's folder that is emptied at boot
 * @until_us: end of the lease, microseconds of CLOCK_BOOTTIME; %G_MAXINT64: it does not end
 * @has_end: whether resources that no clusterd watches end with it
 *
 * Keeps it for a successor and for the monitors, which are other users. Does not wait for a disk: the folder is in memory.
 */
void
cs_lease_record_save (const char *run_dir,
                      gint64      until_us,
                      gboolean    has_end)
{
  g_autofree char *path = g_build_filename (run_dir, RECORD_FILE, NULL);
  g_autofree char *new_path = g_strconcat (path, ".new", NULL);
  int fd = open (new_path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0644);
  gboolean is_written;

  /* Whatever the umask: who cannot read it would take it that there is no end. */
  is_written = fd >= 0 && fchmod (fd, 0644) == 0 && dprintf (fd, "%" PRId64 " %" PRId64 "\n", until_us, has_end ? until_us : G_MAXINT64) > 0;
  if (fd >= 0)
    is_written &= close (fd) == 0;
  if (!is_written || g_rename (new_path, path) < 0)
    g_warning ("%s: %s", path, g_strerror (errno));
}

/**
 * cs_lease_record_drop_end:
 * @run_dir: the service's folder that is emptied at boot
 *
 * The service ends and leaves its resources running, for as long as it is away.
 */
void
cs_lease_record_drop_end (const char *run_dir)
{
  gint64 until_us, end_us;

  load (run_dir, &until_us, &end_us);
  if (until_us != 0)
    cs_lease_record_save (run_dir, until_us, FALSE);
}

/**
 * cs_lease_record_remove:
 * @run_dir: the service's folder that is emptied at boot
 *
 * This node is alone and needs no lease.
 */
void
cs_lease_record_remove (const char *run_dir)
{
  g_autofree char *path = g_build_filename (run_dir, RECORD_FILE, NULL);

  g_unlink (path);
}
