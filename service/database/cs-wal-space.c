/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cs-reserve.h"
#include "cs-wal-space.h"

/* Pads the write-ahead log of an open database with zeros up to the next step. Call it between transactions. The
 * following commits then overwrite blocks, so their syncs have no metadata to write. fallocate() would not do, because
 * the first write to each block changes metadata.
 *
 * SQLite ignores everything after the last valid frame. Its POSIX locks, which any close() would release, are on the
 * database file and on -shm. Source: https://www.sqlite.org/walformat.html
 *
 * Returns: %FALSE if further calls are useless, because the log has its full size or the disk has little room */
gboolean
cs_wal_space_extend (const char *database_path)
{
  g_autofree char *path = g_strconcat (database_path, "-wal", NULL);
  g_autofree char *directory = NULL;
  g_autofree char *zeros = NULL;
  gboolean is_written;
  struct stat status;
  gsize missing;
  int fd;

  if (stat (path, &status) != 0 || status.st_size >= CS_WAL_SPACE_MAX)
    return FALSE;
  if (status.st_size % CS_WAL_SPACE_STEP == 0)
    return TRUE;
  directory = g_path_get_dirname (database_path);
  fd = cs_reserve_can_be_spared (directory) ? open (path, O_WRONLY | O_CLOEXEC) : -1;
  if (fd < 0)
    return FALSE;
  missing = CS_WAL_SPACE_STEP - status.st_size % CS_WAL_SPACE_STEP;
  zeros = g_malloc0 (missing);
  is_written = pwrite (fd, zeros, missing, status.st_size) == (ssize_t) missing;
  close (fd);
  return is_written;
}
