/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glob.h>
#include <linux/fs.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "cluster-run.h"
#include "volume-disk.h"
#include "volume-tool.h"

/* Data without a signature, such as plain dm-crypt, shows in this many bytes at the start. */
#define BLANK_BYTES (1 << 20)
#define PROBE_TIMEOUT_MS 30000

/* A guest opens its disk without claiming it. Readers do not count, because udev is one at times. */
static gboolean
has_writer (dev_t device)
{
  gboolean is_found = FALSE;
  glob_t links = { 0 };

  glob ("/proc/[0-9]*/fd/*", GLOB_NOSORT, NULL, &links);
  for (gsize i = 0; i < links.gl_pathc && !is_found; i++)
    {
      struct statx file;
      struct stat link;

      is_found = statx (AT_FDCWD, links.gl_pathv[i], AT_STATX_DONT_SYNC, STATX_TYPE, &file) == 0
                 && S_ISBLK (file.stx_mode) && makedev (file.stx_rdev_major, file.stx_rdev_minor) == device
                 && lstat (links.gl_pathv[i], &link) == 0 && (link.st_mode & S_IWUSR) != 0;
    }
  globfree (&links);
  return is_found;
}

gboolean
volume_disk_check_empty (const char *path, guint64 *size, GError **error)
{
  g_autofree char *start = g_malloc (BLANK_BYTES), *signatures = NULL;
  struct stat info;
  gssize length = 0;
  int fd;

  if (stat (path, &info) != 0 || !S_ISBLK (info.st_mode))
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                        _ ("'%s' is not a disk of this node; name a volume group or an empty disk"), path);
  fd = open (path, O_RDONLY | O_EXCL | O_CLOEXEC);
  if (fd < 0 && errno != EBUSY)
    return volume_fail_on_path (error, path);
  if (fd >= 0)
    {
      length = read (fd, start, BLANK_BYTES);
      *size = lseek (fd, 0, SEEK_END);
      close (fd);
    }
  if (fd < 0 || has_writer (info.st_rdev))
    return volume_fail (error, CLUSTER_ERROR_BUSY, _ ("the disk '%s' is in use; name a volume group or an empty disk"),
                        path);
  if (length != BLANK_BYTES)
    return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("the disk '%s' is unreadable or too small"), path);
  signatures = cluster_run_for_output (
    &(ClusterRun){ .argv = CLUSTER_ARGV ("wipefs", "--no-act", "--noheadings", "--output=TYPE", path) },
    PROBE_TIMEOUT_MS, error);
  if (signatures == NULL)
    return FALSE;
  g_strdelimit (g_strstrip (signatures), "\n", '\0');
  if (*signatures == '\0' && start[0] == 0 && memcmp (start, start + 1, BLANK_BYTES - 1) == 0)
    return TRUE;
  return volume_fail (
    error, CLUSTER_ERROR_NOT_EMPTY,
    _ (
      "the disk '%s' is not empty (%s); name another, or erase its signatures and its first MiB if you do not need its data"),
    path, *signatures != '\0' ? signatures : _ ("unknown data"));
}

guint
volume_disk_get_sector_size (const char *path)
{
  int fd = open (path, O_RDONLY | O_NONBLOCK | O_CLOEXEC), size = 0;

  if (fd < 0)
    return 0;
  ioctl (fd, BLKSSZGET, &size);
  close (fd);
  return size;
}

VolumeLock
volume_lock_take (const char *path, int flags, GError **error)
{
  int fd = open (path, O_RDONLY | O_CLOEXEC | flags, 0600);

  if (fd >= 0 && TEMP_FAILURE_RETRY (flock (fd, LOCK_EX)) == 0)
    return fd;
  volume_fail_on_path (error, path);
  if (fd >= 0)
    close (fd);
  return -1;
}

/* A process that another thread has just forked shares the descriptor, so closing it is not enough. */
void
volume_lock_release (VolumeLock lock)
{
  flock (lock, LOCK_UN);
  close (lock);
}
