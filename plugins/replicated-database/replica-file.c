/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-text-order.h"
#include "replica-file.h"

#define FILE_SIZE_MAX (16 << 20)

static gboolean
fail (const char *directory, const char *name, GError **error)
{
  int code = errno;

  g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (code), _ ("Cannot access %s/%s: %s"), directory, name,
               g_strerror (code));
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
fill (int fd, const char *text, gsize size, const struct stat *like)
{
  for (gsize left = size; left > 0;)
    {
      gssize written = write (fd, text, left);

      if (written < 0)
        return FALSE;
      text += written;
      left -= (gsize) written;
    }
  return fchown (fd, like->st_uid, like->st_gid) == 0 && fchmod (fd, like->st_mode & 0666) == 0 && fsync (fd) == 0;
}

/* The user may have put another directory in the place of a new one. */
static gboolean
is_empty (int fd)
{
  g_autofree char *path = g_strdup_printf ("/proc/self/fd/%d", fd);
  g_autoptr (GDir) entries = g_dir_open (path, 0, NULL);

  return entries != NULL && g_dir_read_name (entries) == NULL;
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
replica_file_read_at (const char *directory, const char *name, uid_t uid, off_t offset, void *buffer, gsize size)
{
  AUTO_CLOSE int parent = open_owned (AT_FDCWD, directory, O_DIRECTORY, uid);
  AUTO_CLOSE int fd = parent >= 0 ? open_owned (parent, name, O_NOFOLLOW, uid) : -1;

  return fd >= 0 && pread (fd, buffer, size, offset) == (gssize) size;
}

guint64
replica_file_get_durable_size (const char *directory, const char *name, uid_t uid)
{
  AUTO_CLOSE int parent = open_owned (AT_FDCWD, directory, O_DIRECTORY, uid);
  AUTO_CLOSE int fd = parent >= 0 ? open_owned (parent, name, O_NOFOLLOW, uid) : -1;
  struct stat status;

  return fd >= 0 && fstat (fd, &status) == 0 && fdatasync (fd) == 0 ? (guint64) status.st_size : 0;
}

gboolean
replica_file_write (const char *directory, const char *name, const char *text, uid_t uid, gid_t gid, GError **error)
{
  return replica_file_write_bytes (directory, name, text, strlen (text), uid, gid, error);
}

gboolean
replica_file_write_bytes (const char *directory,
                          const char *name,
                          const void *bytes,
                          gsize size,
                          uid_t uid,
                          gid_t gid,
                          GError **error)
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
  if (fd < 0 || !fill (fd, bytes, size, &like) || renameat (parent, temporary, parent, name) != 0
      || fsync (parent) != 0)
    return fail (directory, name, error);
  return TRUE;
}

int
replica_file_lock (const char *path, const char *text)
{
  int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

  if (fd >= 0 && flock (fd, LOCK_EX | LOCK_NB) == 0 && write (fd, text, strlen (text) + 1) > 0)
    return fd;
  close_keeping_errno (&fd);
  return -1;
}

gboolean
replica_file_exists (const char *directory, const char *name)
{
  g_autofree char *path = g_build_filename (directory, name, NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

gboolean
replica_file_remove (const char *directory, const char *name, uid_t uid, GError **error)
{
  AUTO_CLOSE int parent = open_owned (AT_FDCWD, directory, O_DIRECTORY, uid);

  return (parent >= 0 && unlinkat (parent, name, 0) == 0 && fsync (parent) == 0) || errno == ENOENT
         || fail (directory, name, error);
}

gboolean
replica_file_make_sibling (const char *directory, const char *suffix, uid_t uid, gid_t gid, GError **error)
{
  g_autofree char *above = g_path_get_dirname (directory);
  g_autofree char *base = g_path_get_basename (directory);
  g_autofree char *name = g_strconcat (base, suffix, NULL);
  AUTO_CLOSE int parent = open (above, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  AUTO_CLOSE int own = parent >= 0 ? open_owned (parent, base, O_DIRECTORY | O_NOFOLLOW, uid) : -1;
  AUTO_CLOSE int fd = -1;

  if (own >= 0 && mkdirat (parent, name, 0700) == 0)
    fd = openat (parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  return (fd >= 0 && is_empty (fd) && fchown (fd, uid, gid) == 0) || fail (above, name, error);
}

void
replica_file_remove_lost_and_found (const char *directory, uid_t uid)
{
  AUTO_CLOSE int parent = open_owned (AT_FDCWD, directory, O_DIRECTORY, uid);

  if (parent >= 0)
    unlinkat (parent, "lost+found", AT_REMOVEDIR);
}

GPtrArray *
replica_file_list (const char *directory, const char *pattern)
{
  GPtrArray *names = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_RAW, 0, NULL);
  g_autoptr (GDir) entries = g_dir_open (directory, 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    if (g_regex_match (regex, name, 0, NULL))
      g_ptr_array_add (names, g_strdup (name));
  g_ptr_array_sort (names, cluster_text_order);
  return names;
}

guint64
replica_file_get_time (const char *path)
{
  struct stat status;

  if (stat (path, &status) != 0 || !S_ISREG (status.st_mode))
    return 0;
  return (guint64) status.st_mtim.tv_sec * G_TIME_SPAN_SECOND + (guint64) status.st_mtim.tv_nsec / 1000;
}

/* A path that does not exist is taken as it is written. */
static char *
resolve (const char *path)
{
  g_autofree char *real = realpath (path, NULL);

  return g_canonicalize_filename (real != NULL ? real : path, "/");
}

static gboolean
is_unmounted (const char *directory)
{
  struct statx status;

  if (statx (AT_FDCWD, directory, AT_NO_AUTOMOUNT, 0, &status) < 0)
    return errno == ENOENT;
  return (status.stx_attributes_mask & ~status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

char *
replica_file_find_unmounted (const char *fstab, const char *path)
{
  g_autofree char *real = resolve (path), *inside = g_strconcat (real, "/", NULL);
  FILE *table = setmntent (fstab, "re");
  char line[4096], *found = NULL;
  struct mntent entry;

  if (table == NULL)
    return NULL;
  while (found == NULL && getmntent_r (table, &entry, line, sizeof line) != NULL)
    {
      /* Resolving the mount point of an unrelated file system could hang. */
      g_autofree char *directory = g_canonicalize_filename (entry.mnt_dir, "/");
      g_autofree char *prefix = g_strconcat (directory, "/", NULL);

      if (g_str_has_prefix (inside, prefix) && hasmntopt (&entry, "noauto") == NULL && is_unmounted (directory))
        found = g_steal_pointer (&directory);
    }
  endmntent (table);
  return found;
}
