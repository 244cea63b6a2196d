/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cs-reserve.h"

#define RESERVE_NAME "cluster.reserve"

/**
 * cs_reserve_make:
 * @directory: of the database
 *
 * Takes room on the disk beside the database, which is given up when the disk is full, so that what the service itself must
 * write then still fits. Waits for the disk.
 *
 * Returns: whether the room is there; %FALSE: the disk is full, or does not let us
 */
gboolean
cs_reserve_make (const char *directory)
{
  g_autofree char *path = g_build_filename (directory, RESERVE_NAME, NULL);
  int fd = open (path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  gboolean ok;

  if (fd < 0)
    return FALSE;
  ok = posix_fallocate (fd, 0, CS_RESERVE_BYTES) == 0;
  close (fd);
  if (!ok)
    unlink (path);
  return ok;
}

/**
 * cs_reserve_can_be_spared:
 * @directory: of the database
 *
 * Returns: whether the disk has more room than what giving up the reserve has made
 */
gboolean
cs_reserve_can_be_spared (const char *directory)
{
  struct statvfs status;

  return statvfs (directory, &status) == 0 && (guint64) status.f_bavail * status.f_frsize >= 2 * (guint64) CS_RESERVE_BYTES;
}

/**
 * cs_reserve_drop:
 * @directory: of the database
 *
 * Gives the room up.
 */
void
cs_reserve_drop (const char *directory)
{
  g_autofree char *path = g_build_filename (directory, RESERVE_NAME, NULL);

  unlink (path);
}
