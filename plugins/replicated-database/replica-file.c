/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "replica-file.h"

#define FILE_SIZE_MAX (16 << 20)

static gboolean
fail (const char *directory, const char *name, GError **error)
{
  int code = errno;

  g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (code),
               _("Cannot access %s/%s: %s"), directory, name, g_strerror (code));
  return FALSE;
}

static void
close_keeping_errno (int *fd)
{
  int code = errno;

  if (*fd >= 0)
    close (*fd);
  errno = code;
}

#define AUTO_CLOSE __attribute__ ((cleanup (close_keeping_errno)))

static int
open_owned (int parent, const char *name, int flags, uid_t uid)
{
  int fd = openat (parent, name, flags | O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  gboolean is_file = (flags & O_DIRECTORY) == 0;
  struct stat status;

  if (fd < 0 || (fstat (fd, &status) == 0 && (status.st_uid == uid || (is_file && status.st_uid == 0))))
    return fd;
  close (fd);
  errno = EPERM;
  return -1;
}

static gboolean
fill (int fd, const char *text, const struct stat *like)
{
  for (gsize left = strlen (text); left > 0;)
    {
      gssize written = write (fd, text, left);

      if (written < 0)
        return FALSE;
      text += written;
      left -= (gsize) written;
    }
  return fchown (fd, like->st_uid, like->st_gid) == 0 && fchmod (fd, like->st_mode & 0666) == 0 && fsync (fd) == 0;
}

char *
replica_file_read (const char *directory, const char *name, uid_t uid, GError **error)
{
  AUTO_CLOSE int parent = open_owned (AT_FDCWD, directory, O_DIRECTORY, uid);
  AUTO_CLOSE int fd = parent >= 0 ? open_owned (parent, name, O_NOFOLLOW, uid) : -1;
  g_autoptr (GString) text = g_string_new (NULL);
  char buffer[4096];
  gssize count = -1;

  while (fd >= 0 && (count = read (fd, buffer, sizeof buffer)) > 0 && text->len < FILE_SIZE_MAX)
    g_string_append_len (text, buffer, count);
  if (count == 0)
    return g_string_free (g_steal_pointer (&text), FALSE);
  if (count > 0)
    errno = EFBIG;
  fail (directory, name, error);
  return NULL;
}

gboolean
replica_file_write (const char *directory, const char *name, const char *text, uid_t uid, gid_t gid, GError **error)
{
  g_autofree char *temporary = g_strconcat (name, ".cluster-new", NULL);
  AUTO_CLOSE int parent = open_owned (AT_FDCWD, directory, O_DIRECTORY, uid);
  AUTO_CLOSE int fd = -1;
  struct stat like;

  if (parent < 0)
    return fail (directory, name, error);
  if (fstatat (parent, name, &like, AT_SYMLINK_NOFOLLOW) != 0 || !S_ISREG (like.st_mode))
    like = (struct stat){ .st_uid = uid, .st_gid = gid, .st_mode = 0600 };
  unlinkat (parent, temporary, 0);
  fd = openat (parent, temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (fd < 0 || !fill (fd, text, &like) || renameat (parent, temporary, parent, name) != 0 || fsync (parent) != 0)
    return fail (directory, name, error);
  return TRUE;
}

gboolean
replica_file_exists (const char *directory, const char *name)
{
  g_autofree char *path = g_build_filename (directory, name, NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}
