/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <sched.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-guard.h"
#include "cluster-run.h"
#include "volume-directories.h"
#include "volume-installer.h"
#include "volume-locks.h"
#include "volume-originals.h"
#include "volume-root.h"
#include "volume-tool.h"

/*
 * A lock is the immutable flag on a directory and on everything in it. Unlike a read-only mount, it holds from the boot
 * on, and the volume is simply mounted on top. The registry has a file for each lock, whose name is the key of the
 * directory and whose content is its path. Beside it is a directory with the files that packages have written. Several
 * processes use the registry.
 */

#define REGISTRY CLUSTER_GUARD_LOCKS "/replicated-volume"
#define MUTEX CLUSTER_RUN_DIR "-locks"
#define INSTALLER MUTEX "/installer"
#define STORE_SUFFIX "+packages"
#define REMOVE_TIMEOUT_MS 600000
#define OPEN_ENTRY (O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)

static void
close_fd (const int *fd)
{
  if (*fd >= 0)
    close (*fd);
}

#define AUTO_FD [[gnu::cleanup (close_fd)]] int

static int
take_mutex (GError **error)
{
  int fd = g_mkdir_with_parents (MUTEX, 0700) == 0 ? open (MUTEX, OPEN_ENTRY) : -1;

  if (fd >= 0 && flock (fd, LOCK_EX) == 0)
    return fd;
  volume_fail_on_path (error, MUTEX);
  close_fd (&fd);
  return -1;
}

static gboolean
is_flagged (int fd)
{
  int flags = 0;

  return ioctl (fd, FS_IOC_GETFLAGS, &flags) == 0 && (flags & FS_IMMUTABLE_FL) != 0;
}

static gboolean
set_flag (int fd, gboolean is_locked)
{
  int flags = 0;

  if (is_flagged (fd) == is_locked)
    return TRUE;
  return ioctl (fd, FS_IOC_GETFLAGS, &flags) == 0
         && ioctl (fd, FS_IOC_SETFLAGS, &(int){ flags ^ FS_IMMUTABLE_FL }) == 0;
}

/* The directory itself comes last, so its flag shows that the walk has ended. A file with several links may also be
 * elsewhere, and the user must be able to delete the originals. */
static gboolean
set_flags (int directory, dev_t device, gboolean is_locked)
{
  DIR *entries = fdopendir (openat (directory, ".", OPEN_ENTRY));
  gboolean is_done = entries != NULL;
  const struct dirent *entry;

  while (is_done && (entry = readdir (entries)) != NULL)
    {
      const char *name = entry->d_name;
      AUTO_FD fd = -1;
      struct stat info;

      if (g_str_equal (name, ".") || g_str_equal (name, "..") || g_str_has_prefix (name, VOLUME_ORIGINALS_SUFFIX)
          || fstatat (directory, name, &info, AT_SYMLINK_NOFOLLOW) != 0 || info.st_dev != device
          || !(S_ISDIR (info.st_mode) || (S_ISREG (info.st_mode) && info.st_nlink == 1)))
        continue;
      fd = openat (directory, name, OPEN_ENTRY);
      is_done = fd >= 0 && (S_ISDIR (info.st_mode) ? set_flags (fd, device, is_locked) : set_flag (fd, is_locked));
    }
  if (entries != NULL)
    closedir (entries);
  return is_done && set_flag (directory, is_locked);
}

static gboolean
is_covered (const char *path)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);

  for (guint i = 0; i < table->len; i++)
    {
      const MountEntry *entry = table->pdata[i];

      if (entry->source != NULL && g_str_has_prefix (entry->source, VOLUME_GUARD_PREFIX)
          && mount_path_is_within (path, entry->target))
        return TRUE;
    }
  return FALSE;
}

static gboolean
has_note (int fd)
{
  return faccessat (fd, VOLUME_ORIGINALS_NOTE, F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

/* Returns the running installer, or 0. */
static int
get_installer (void)
{
  g_autofree char *text = NULL;
  int pid = g_file_get_contents (INSTALLER, &text, NULL, NULL) ? (int) g_ascii_strtoll (text, NULL, 10) : 0;

  return pid > 0 && kill (pid, 0) == 0 ? pid : 0;
}

/* Postfix's sendmail waits forever for a queue in which it cannot create a file, but gives up if the queue is full. The
 * filler is outside the queue, where postsuper cannot delete it. */
static gboolean
fill_maildrop (const char *directory)
{
  g_autofree char *path = g_build_filename (directory, "maildrop", NULL);
  g_autofree char *filler = g_build_filename (path, "filler", NULL), *queue = g_build_filename (path, "queue", NULL);
  struct stat info, above;

  if (lstat (path, &info) != 0 || !S_ISDIR (info.st_mode) || stat (directory, &above) != 0
      || info.st_dev != above.st_dev)
    return TRUE;
  return mount (VOLUME_MAILDROP_SOURCE, path, "tmpfs", MS_NOSUID | MS_NODEV | MS_NOEXEC, "nr_blocks=1,mode=700") == 0
         && g_file_set_contents_full (filler, "\n", 1, G_FILE_SET_CONTENTS_NONE, 0600, NULL) && mkdir (queue, 0) == 0
         && chown (queue, info.st_uid, info.st_gid) == 0 && chmod (queue, 01730) == 0
         && mount (queue, path, NULL, MS_BIND, NULL) == 0;
}

static void
remove_own_mounts (const char *path)
{
  g_autofree char *maildrop = g_build_filename (path, "maildrop", NULL);

  volume_installer_unmount (path);
  for (int i = 0; i < 2; i++)
    {
      g_autoptr (MountEntry) entry = mount_table_find_target (maildrop);

      if (entry != NULL && g_strcmp0 (entry->source, VOLUME_MAILDROP_SOURCE) == 0)
        umount2 (maildrop, MNT_DETACH | UMOUNT_NOFOLLOW);
    }
}

/* @file is the lock's entry in the registry. The mutex keeps a volume from being mounted meanwhile. */
static gboolean
apply (const char *file, const char *path, int installer, GError **error)
{
  g_autofree char *store = g_strconcat (file, STORE_SUFFIX, NULL);
  AUTO_FD fd = -1;
  struct stat info;

  if (installer != 0 || get_installer () == 0)
    volume_installer_unmount (path);
  fd = open (path, OPEN_ENTRY);
  if (fd < 0 || is_covered (path) || volume_installer_is_mounted (path) || !has_note (fd))
    return TRUE;
  if (fstat (fd, &info) != 0 || !(is_flagged (fd) || set_flags (fd, info.st_dev, TRUE)))
    return volume_fail_on_path (error, path);
  return (installer == 0 || volume_installer_mount (installer, path, store, error))
         && (fill_maildrop (path) || volume_fail_on_path (error, path));
}

/* Returns errno. */
static int
unlock (const char *path)
{
  AUTO_FD fd = open (path, OPEN_ENTRY);
  struct stat info;

  return fd < 0 || !has_note (fd) || (fstat (fd, &info) == 0 && set_flags (fd, info.st_dev, FALSE)) ? 0 : errno;
}

/* Removes the volume and its guard, but only in a mount namespace that ends with this thread. */
static gpointer
unlock_below_volume (gpointer path)
{
  if (unshare (CLONE_NEWNS) != 0 || mount (NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0
      || umount2 (path, MNT_DETACH | UMOUNT_NOFOLLOW) != 0)
    return GINT_TO_POINTER (errno);
  umount2 (path, MNT_DETACH | UMOUNT_NOFOLLOW);
  return GINT_TO_POINTER (unlock (path));
}

static gboolean
release (const char *file, const char *path, GError **error)
{
  g_autofree char *store = g_strconcat (file, STORE_SUFFIX, NULL);

  remove_own_mounts (path);
  if (g_file_test (store, G_FILE_TEST_EXISTS)
      && !cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("rm", "-rf", "--one-file-system", store) },
                       REMOVE_TIMEOUT_MS, NULL, error))
    return FALSE;
  errno = is_covered (path)
            ? GPOINTER_TO_INT (g_thread_join (g_thread_new ("volume-unlock", unlock_below_volume, (gpointer) path)))
            : unlock (path);
  return (errno == 0 && unlink (file) == 0) || volume_fail_on_path (error, path);
}

/* Renews the locks that @directories need, or all of them with @keeps_all, and removes the others. */
static gboolean
tend (const char *const *directories, gboolean keeps_all, int installer, GError **error)
{
  g_autoptr (GDir) keys = g_dir_open (REGISTRY, 0, NULL);
  gboolean is_done = TRUE;
  const char *key;

  while (keys != NULL && (key = g_dir_read_name (keys)) != NULL)
    {
      g_autofree char *file = g_build_filename (REGISTRY, key, NULL), *directory = g_uri_unescape_string (key, NULL);
      g_autofree char *path = NULL;

      if (directory == NULL || !g_file_get_contents (file, &path, NULL, NULL))
        continue;
      if (keeps_all || volume_directories_overlap (directories, directory))
        is_done &= apply (file, path, installer, is_done ? error : NULL);
      else
        is_done &= release (file, path, is_done ? error : NULL);
    }
  if (rmdir (REGISTRY) == 0)
    rmdir (CLUSTER_GUARD_LOCKS);
  return is_done;
}

/* clusterd reads the directory above the registry. */
static gboolean
enter (const char *file, const char *path, GError **error)
{
  g_autofree char *known = NULL;

  if (g_file_get_contents (file, &known, NULL, NULL) && g_str_equal (known, path))
    return TRUE;
  if (known != NULL && !release (file, known, error))
    return FALSE;
  if (g_mkdir_with_parents (REGISTRY, 0700) != 0 || chmod (CLUSTER_GUARD_LOCKS, 0755) != 0)
    return volume_fail_on_path (error, REGISTRY);
  return g_file_set_contents_full (file, path, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600,
                                   error);
}

/* dpkg calls its hooks before it takes its lock, so a second dpkg must not disturb the first. */
static gboolean
change_installer (int from, int to, GError **error)
{
  g_autofree char *text = g_strdup_printf ("%d", to);
  AUTO_FD mutex = take_mutex (error);
  int present = get_installer ();

  if (mutex < 0 || (present != 0 && present != from))
    return mutex >= 0;
  return g_file_set_contents (INSTALLER, text, -1, error) && tend (NULL, TRUE, to, error);
}

gboolean
volume_locks_add (const char *directory, const char *path, GError **error)
{
  g_autofree char *key = g_uri_escape_string (directory, NULL, TRUE), *file = g_build_filename (REGISTRY, key, NULL);
  AUTO_FD mutex = take_mutex (error);

  return mutex >= 0 && enter (file, path, error) && apply (file, path, 0, error);
}

gboolean
volume_locks_remove (const char *directory, GError **error)
{
  g_autofree char *key = g_uri_escape_string (directory, NULL, TRUE), *file = g_build_filename (REGISTRY, key, NULL);
  g_autofree char *path = NULL;
  AUTO_FD mutex = take_mutex (error);

  return mutex >= 0 && (!g_file_get_contents (file, &path, NULL, NULL) || release (file, path, error));
}

gboolean
volume_locks_cover (const char *path, const char *guard, GError **error)
{
  AUTO_FD mutex = take_mutex (error);

  if (mutex < 0)
    return FALSE;
  remove_own_mounts (path);
  return mount (guard, path, "tmpfs", MS_RDONLY, "size=4k,mode=0") == 0 || volume_fail_on_path (error, path);
}

gboolean
volume_locks_keep (const char *const *directories, GError **error)
{
  AUTO_FD mutex = take_mutex (error);

  return mutex >= 0 && tend (directories, FALSE, 0, error);
}

gboolean
volume_locks_admit_installer (int pid, GError **error)
{
  return change_installer (0, pid, error);
}

gboolean
volume_locks_dismiss_installer (int pid, GError **error)
{
  return change_installer (pid, 0, error);
}
