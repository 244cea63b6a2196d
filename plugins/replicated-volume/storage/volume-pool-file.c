/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glob.h>
#include <linux/loop.h>
#include <linux/magic.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "cluster-run.h"
#include "volume-disk.h"
#include "volume-pool-file.h"
#include "volume-tool.h"

#define GIB ((guint64) 1 << 30)
#define PIECE ((off_t) 256 << 20)
#define LOSETUP_TIMEOUT_MS 60000

static char *
run_losetup (const char *const *argv, GError **error)
{
  char *printed = cluster_run_for_output (&(ClusterRun){ .argv = argv }, LOSETUP_TIMEOUT_MS, error);

  return printed != NULL ? g_strdelimit (printed, "\n", '\0') : NULL;
}

static char *
build_setting_path (const char *device, const char *name)
{
  g_autofree char *base = g_path_get_basename (device);

  return g_build_filename ("/sys/block", base, name, NULL);
}

static char *
read_setting (const char *device, const char *name)
{
  g_autofree char *path = build_setting_path (device, name);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? g_strchomp (text) : g_strdup ("");
}

static gboolean
stop_discards (const char *device, GError **error)
{
  g_autofree char *path = build_setting_path (device, "queue/discard_max_bytes");
  int fd = open (path, O_WRONLY | O_CLOEXEC);
  gboolean is_done = (fd >= 0 && write (fd, "0", 1) > 0) || volume_fail_on_path (error, path);

  if (fd >= 0)
    close (fd);
  return is_done;
}

/* Newer kernels keep discards off for the next user of the detached @device, and accept no other value. The kernel
 * refuses to remove a device that is in use. */
static void
renew_device (const char *device)
{
  int control = open ("/dev/loop-control", O_RDWR | O_CLOEXEC);
  guint64 number;

  if (control < 0)
    return;
  if (g_ascii_string_to_unsigned (device + strlen ("/dev/loop"), 10, 0, G_MAXINT, &number, NULL)
      && ioctl (control, LOOP_CTL_REMOVE, (unsigned long) number) >= 0)
    ioctl (control, LOOP_CTL_ADD, (unsigned long) number);
  close (control);
}

/* Through the page cache, writing to the volume would need memory in order to free memory. */
static gboolean
refuse_buffering (const char *path, GError **error)
{
  return volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                      _ ("the pool file %s cannot use direct I/O, as with the mount option data=journal; name a volume "
                         "group or an empty disk with: cluster volume pool NODE VOLUME-GROUP-OR-DISK"),
                      path);
}

static gboolean
sync_directory (const char *path, GError **error)
{
  int fd = open (path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  gboolean is_done = (fd >= 0 && fsync (fd) == 0) || volume_fail_on_path (error, path);

  if (fd >= 0)
    close (fd);
  return is_done;
}

/* XFS wants free space for the whole range, also for the blocks that the file already has. */
static gboolean
allocate_in_pieces (int fd, off_t size)
{
  for (off_t at = 0; at < size; at += PIECE)
    if (fallocate (fd, 0, at, MIN (size - at, PIECE)) != 0)
      return FALSE;
  return TRUE;
}

/* It fills holes too. After a failure, ext4 would keep what it has allocated so far. */
static gboolean
allocate (const char *path, guint64 size, GError **error)
{
  int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  off_t before = fd >= 0 ? lseek (fd, 0, SEEK_END) : -1;
  gboolean is_done = (before >= 0 && allocate_in_pieces (fd, MAX ((off_t) size, before)) && fsync (fd) == 0)
                     || volume_fail_on_path (error, path);

  if (!is_done && before >= 0 && (before == 0 ? unlink (path) : ftruncate (fd, before)) != 0)
    g_debug ("cannot give back the space of %s: %s", path, g_strerror (errno));
  if (fd >= 0)
    close (fd);
  return is_done;
}

guint64
volume_pool_file_get_spare (guint64 total)
{
  return CLAMP (total / 10, GIB, 20 * GIB);
}

gboolean
volume_pool_file_measure (const char *path, VolumeFileRoom *room, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path), *parent = g_path_get_dirname (directory);
  const char *place = access (directory, F_OK) == 0 ? directory : parent;
  struct statx file = { 0 };
  struct statfs system;
  int fd;

  if (statfs (place, &system) != 0)
    return volume_fail_on_path (error, place);
  /* Where each write goes to a new place, as on Btrfs and ZFS, no space can be reserved. */
  if (system.f_type != EXT4_SUPER_MAGIC && system.f_type != XFS_SUPER_MAGIC)
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                        _ ("a pool in a file needs ext4 or XFS, but %s is on another file system; mount one on %s, or "
                           "name a volume group or an empty disk with: cluster volume pool NODE VOLUME-GROUP-OR-DISK"),
                        place, directory);
  fd = open (path, O_RDONLY | O_CLOEXEC);
  if (fd < 0 && errno == ENOENT)
    fd = open (place, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
  if (fd < 0)
    return volume_fail_on_path (error, path);
  statx (fd, "", AT_EMPTY_PATH, STATX_SIZE | STATX_DIOALIGN, &file);
  close (fd);
  *room = (VolumeFileRoom){ file.stx_size, system.f_bavail * system.f_frsize,
                            volume_pool_file_get_spare (system.f_blocks * system.f_frsize), file.stx_dio_offset_align };
  return room->sector_size != 0 || refuse_buffering (path, error);
}

gboolean
volume_pool_file_attach (const char *path, char **device, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path), *found = NULL, *is_direct = NULL, *discards = NULL;
  g_auto (VolumeLock) lock = -1;

  *device = NULL;
  if (access (path, F_OK) != 0)
    return errno == ENOENT || volume_fail_on_path (error, path);
  lock = volume_lock_take (directory, O_DIRECTORY, error);
  if (lock >= 0)
    found =
      run_losetup (CLUSTER_ARGV ("losetup", "--noheadings", "--raw", "--output=NAME", "--associated", path), error);
  if (found != NULL && *found == '\0')
    {
      g_free (found);
      found = run_losetup (CLUSTER_ARGV ("losetup", "--find", "--show", "--direct-io=on", path), error);
    }
  if (found == NULL)
    return FALSE;
  /* The kernel falls back to buffered I/O without an error. */
  is_direct = read_setting (found, "loop/dio");
  if (!g_str_equal (is_direct, "1"))
    {
      g_free (run_losetup (CLUSTER_ARGV ("losetup", "--detach", found), NULL));
      return refuse_buffering (path, error);
    }
  /* Discards and zeroing would punch holes, which a full file system could not fill again. */
  discards = read_setting (found, "queue/discard_max_bytes");
  if (!g_str_equal (discards, "0") && !stop_discards (found, error))
    return FALSE;
  *device = g_steal_pointer (&found);
  return TRUE;
}

char *
volume_pool_file_build_command (const char *path)
{
  g_autofree char *directory = g_path_get_dirname (path);

  return g_strdup_printf ("sh -ec 'test -f %s; loop=$(flock %s losetup --find --show --nooverlap --direct-io=on %s); "
                          "echo 0 >/sys/block/${loop#/dev/}/queue/discard_max_bytes'",
                          path, directory, path);
}

char *
volume_pool_file_grow (const char *path, guint64 size, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path), *parent = g_path_get_dirname (directory);
  g_autofree char *device = NULL, *printed = NULL;

  if (mkdir (directory, 0700) != 0 && errno != EEXIST)
    volume_fail_on_path (error, directory);
  else if (allocate (path, size, error) && sync_directory (directory, error) && sync_directory (parent, error)
           && volume_pool_file_attach (path, &device, error) && (device != NULL || volume_fail_on_path (error, path)))
    printed = run_losetup (CLUSTER_ARGV ("losetup", "--set-capacity", device), error);
  return printed != NULL ? g_steal_pointer (&device) : NULL;
}

gboolean
volume_pool_file_remove (const char *path, const char *device, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path);

  if (unlink (path) != 0)
    return volume_fail_on_path (error, path);
  rmdir (directory);
  return volume_pool_file_detach (device, error);
}

gboolean
volume_pool_file_detach (const char *device, GError **error)
{
  g_autofree char *printed = run_losetup (CLUSTER_ARGV ("losetup", "--detach", device), error);

  if (printed != NULL)
    renew_device (device);
  return printed != NULL;
}

gboolean
volume_pool_file_is_unlinked (const char *device)
{
  g_autofree char *file = read_setting (device, "loop/backing_file");

  return g_str_has_suffix (file, " (deleted)");
}

gboolean
volume_pool_file_is_deleted (const char *device)
{
  g_autofree char *name = g_path_get_basename (device);
  g_autofree char *pattern = g_strdup_printf ("/sys/block/%s/slaves/*/slaves/loop*", name);
  glob_t loops = { 0 };
  gboolean is_deleted = glob (pattern, 0, NULL, &loops) == 0 && volume_pool_file_is_unlinked (loops.gl_pathv[0]);

  globfree (&loops);
  return is_deleted;
}
