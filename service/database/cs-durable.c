/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cs-durable.h"

#define COPY_BYTES 65536

static gboolean
fail (GError     **error,
      const char  *path)
{
  int cause = errno;

  g_set_error (error, G_IO_ERROR, g_io_error_from_errno (cause), "%s: %s", path, g_strerror (cause));
  return FALSE;
}

static gboolean
sync_path (const char  *path,
           int          flags,
           GError     **error)
{
  int fd = open (path, flags | O_CLOEXEC);

  if (fd < 0)
    return fail (error, path);
  if (fsync (fd) != 0)
    {
      fail (error, path);
      close (fd);
      return FALSE;
    }
  close (fd);
  return TRUE;
}

/**
 * cs_durable_create:
 * @path: of a file; one that has that name is deleted
 * @error: of the disk
 *
 * Makes an empty file that its owner only can read. (SQLite would make one that everybody can.)
 *
 * Returns: whether it is there
 */
gboolean
cs_durable_create (const char  *path,
                   GError     **error)
{
  int fd;

  unlink (path);
  fd = open (path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (fd < 0)
    return fail (error, path);
  close (fd);
  return TRUE;
}

/**
 * cs_durable_sync_file:
 * @path: of a file
 * @error: of the disk
 *
 * Waits until what was written to a file is on the disk.
 *
 * Returns: whether it is
 */
gboolean
cs_durable_sync_file (const char  *path,
                      GError     **error)
{
  return sync_path (path, O_RDWR, error);
}

/**
 * cs_durable_sync_directory:
 * @path: of a directory
 * @error: of the disk
 *
 * Waits until the names in a directory are on the disk.
 *
 * Returns: whether they are
 */
gboolean
cs_durable_sync_directory (const char  *path,
                           GError     **error)
{
  return sync_path (path, O_RDONLY | O_DIRECTORY, error);
}

/**
 * cs_durable_rename:
 * @from: of a file that was synced
 * @to: its new name, in the same file system; what has that name is replaced
 * @error: of the disk
 *
 * Renames, and waits until that is on the disk.
 *
 * Returns: whether it is
 */
gboolean
cs_durable_rename (const char  *from,
                   const char  *to,
                   GError     **error)
{
  g_autofree char *directory = g_path_get_dirname (to);

  if (rename (from, to) != 0)
    return fail (error, from);
  return cs_durable_sync_directory (directory, error);
}

static gboolean
copy_bytes (int          source,
            int          target,
            const char  *to,
            GError     **error)
{
  g_autofree char *buffer = g_malloc (COPY_BYTES);

  while (TRUE)
    {
      ssize_t length = read (source, buffer, COPY_BYTES);
      ssize_t done = 0;

      if (length == 0)
        return TRUE;
      if (length < 0 && errno != EINTR)
        return fail (error, to);
      while (done < length)
        {
          ssize_t written = write (target, buffer + done, length - done);

          if (written < 0 && errno != EINTR)
            return fail (error, to);
          done += MAX (written, 0);
        }
    }
}

/**
 * cs_durable_copy:
 * @from: of a regular file
 * @to: of the copy, readable by its owner only
 * @error: of either file
 *
 * Copies, and waits until the copy is on the disk.
 *
 * Returns: whether it is
 */
gboolean
cs_durable_copy (const char  *from,
                 const char  *to,
                 GError     **error)
{
  struct stat status;
  gboolean ok;
  int target;
  int source = open (from, O_RDONLY | O_CLOEXEC | O_NONBLOCK);

  if (source < 0)
    return fail (error, from);
  if (fstat (source, &status) != 0 || !S_ISREG (status.st_mode))
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_REGULAR_FILE, _("%s is not a regular file"), from);
      close (source);
      return FALSE;
    }
  unlink (to);
  target = open (to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (target < 0)
    {
      fail (error, to);
      close (source);
      return FALSE;
    }
  ok = copy_bytes (source, target, to, error) && (fsync (target) == 0 || fail (error, to));
  close (source);
  close (target);
  if (!ok)
    unlink (to);
  return ok;
}
