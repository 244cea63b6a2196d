/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <sys/fsuid.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "site-file.h"

#define FILE_SIZE_MAX (16 << 20)
#define GROUPS_MAX 1024
#define OPEN_FLAGS (O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC)

/* The C library's setgroups() changes all threads of the monitor. */
static void
set_thread_groups (int count, const gid_t *groups)
{
#ifdef SYS_setgroups32
  syscall (SYS_setgroups32, count, groups);
#else
  syscall (SYS_setgroups, count, groups);
#endif
}

static int
open_file (const char *path)
{
  return open (path, OPEN_FLAGS);
}

static int
make_directory (const char *path)
{
  return mkdir (path, 0755);
}

static int
call_as (const char *user, int (*call) (const char *path), const char *path)
{
  gid_t groups[GROUPS_MAX], own_groups[GROUPS_MAX];
  int count = GROUPS_MAX, own_count = getgroups (GROUPS_MAX, own_groups), result, code;
  struct passwd entry, *found = NULL;
  char buffer[4096];

  if (getpwnam_r (user, &entry, buffer, sizeof buffer, &found) != 0 || found == NULL || own_count < 0)
    {
      errno = EACCES;
      return -1;
    }
  getgrouplist (user, entry.pw_gid, groups, &count);
  set_thread_groups (MIN (count, GROUPS_MAX), groups);
  setfsgid (entry.pw_gid);
  setfsuid (entry.pw_uid);
  result = call (path);
  code = errno;
  setfsuid (geteuid ());
  setfsgid (getegid ());
  set_thread_groups (own_count, own_groups);
  errno = code;
  return result;
}

char *
site_file_read (const char *path, const char *user, struct stat *status, GError **error)
{
  int fd = call_as (user, open_file, path), code = errno;
  g_autofree char *text = NULL;
  struct stat found = { 0 };

  if (fd >= 0 && fstat (fd, &found) == 0 && S_ISREG (found.st_mode) && found.st_size <= FILE_SIZE_MAX)
    {
      text = g_malloc0 (found.st_size + 1);
      code = read (fd, text, found.st_size) < 0 ? errno : 0;
    }
  else if (fd >= 0)
    code = S_ISREG (found.st_mode) ? EFBIG : EINVAL;
  if (fd >= 0)
    close (fd);
  if (status != NULL)
    *status = found;
  if (code == 0)
    return g_steal_pointer (&text);
  g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (code), _ ("user “%s” cannot read the file %s: %s"), user,
               path, g_strerror (code));
  return NULL;
}

void
site_file_make_directory (const char *path, const char *user)
{
  call_as (user, make_directory, path);
}

void
site_file_set_rights (const char *path, uid_t uid, const struct stat *wanted)
{
  g_autofree char *directory = g_path_get_dirname (path), *name = g_path_get_basename (path);
  int parent = open (directory, OPEN_FLAGS | O_DIRECTORY), fd = -1;
  struct stat status;

  if (parent < 0)
    return;
  if (fstat (parent, &status) == 0 && status.st_uid == uid)
    fd = openat (parent, name, OPEN_FLAGS | O_NOFOLLOW);
  close (parent);
  if (fd < 0)
    return;
  if (fstat (fd, &status) == 0 && S_ISREG (status.st_mode) && status.st_nlink == 1
      && fchown (fd, wanted->st_uid, wanted->st_gid) == 0)
    fchmod (fd, wanted->st_mode & 0777);
  close (fd);
}
