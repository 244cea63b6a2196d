/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "volume-originals.h"
#include "volume-root.h"
#include "volume-survey.h"
#include "volume-tool.h"

#define BLOCK_BYTES 4096
#define ENTRIES_PER_REPORT 1000
#define OPEN_DIRECTORY (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)

static guint64
make_stamp (const char *path, const struct stat *info)
{
  const guint64 values[] = { info->st_ino, info->st_size, info->st_ctim.tv_sec, info->st_ctim.tv_nsec };
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  guint64 digest[4];

  g_checksum_update (checksum, (const guchar *) values, sizeof values);
  g_checksum_update (checksum, (const guchar *) path, -1);
  g_checksum_get_digest (checksum, (guint8 *) digest, &(gsize){ sizeof digest });
  return digest[0];
}

static gboolean
is_copied (const VolumeSurvey *self, guint64 stamp)
{
  gsize size = 0;
  gconstpointer stamps = self->copied != NULL ? g_bytes_get_data (self->copied, &size) : NULL;

  return stamps != NULL
         && bsearch (&stamp, stamps, size / sizeof stamp, sizeof stamp, volume_survey_compare_stamps) != NULL;
}

/* The kernel refuses a read lease while anything can write: a descriptor or mapping in any namespace, or a loop
 * device. A broken lease sends a signal, so choose one that is ignored. */
static gboolean
has_writer (int directory, const char *name)
{
  int fd = openat (directory, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  gboolean is_written;

  if (fd < 0)
    return errno == EWOULDBLOCK;
  is_written = fcntl (fd, F_SETSIG, SIGURG) == 0 && fcntl (fd, F_SETLEASE, F_RDLCK) != 0 && errno == EAGAIN;
  fcntl (fd, F_SETLEASE, F_UNLCK);
  close (fd);
  return is_written;
}

static void
note_owner (VolumeSurvey *self, const struct stat *info)
{
  if (self->users == NULL)
    return;
  g_hash_table_add (self->users, GUINT_TO_POINTER (info->st_uid));
  g_hash_table_add (self->groups, GUINT_TO_POINTER (info->st_gid));
}

/* Closes @fd and @copy. Either is -1 if the directory could not be opened, and errno says why for @fd. */
static gboolean walk (VolumeSurvey *self, const char *path, int fd, int copy, gboolean is_top, GError **error);

static gboolean
visit (VolumeSurvey *self, const char *parent, int fd, int copy, const char *name, GError **error)
{
  g_autofree char *path = g_build_filename (parent, name, NULL);
  struct stat info;
  guint64 stamp;

  if (fstatat (fd, name, &info, AT_SYMLINK_NOFOLLOW) != 0)
    return errno == ENOENT || volume_fail_on_path (error, path);
  stamp = make_stamp (path, &info);
  self->digest += stamp;
  note_owner (self, &info);
  self->n_inodes += S_ISDIR (info.st_mode) ? 1 : 1.0 / (double) MAX (info.st_nlink, 1);
  if (++self->n_entries % ENTRIES_PER_REPORT == 0 && self->site != NULL)
    volume_tool_report (self->site, _ ("looking for changed files"));
  if (S_ISDIR (info.st_mode))
    {
      int below = copy >= 0 ? openat (copy, name, OPEN_DIRECTORY) : -1;

      self->bytes += BLOCK_BYTES;
      return walk (self, path, openat (fd, name, OPEN_DIRECTORY), below, FALSE, error);
    }
  if (!S_ISREG (info.st_mode))
    return TRUE;
  self->n_files += info.st_size > 0;
  self->bytes +=
    (MIN (info.st_blocks * 512, info.st_size) + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES / MAX (info.st_nlink, 1);
  if (self->refuses_writers && has_writer (fd, name))
    return volume_fail (error, CLUSTER_ERROR_BUSY,
                        _ ("'%s' is still open for writing; stop the program, container or loop device that uses it"),
                        path);
  if (self->stamps != NULL && info.st_ctime < self->settled)
    g_array_append_val (self->stamps, stamp);
  return copy < 0 || is_copied (self, stamp) || unlinkat (copy, name, 0) == 0 || errno == ENOENT || errno == EISDIR
         || volume_fail_on_path (error, path);
}

static gboolean
is_skipped (const char *name, gboolean is_top)
{
  return g_str_equal (name, ".") || g_str_equal (name, "..")
         || (is_top && (g_str_equal (name, VOLUME_ORIGINALS_NOTE) || g_str_has_prefix (name, VOLUME_ORIGINALS_SUFFIX)));
}

static gboolean
walk (VolumeSurvey *self, const char *path, int fd, int copy, gboolean is_top, GError **error)
{
  DIR *entries = fd >= 0 ? fdopendir (fd) : NULL;
  gboolean is_done = entries != NULL || errno == ENOENT || errno == ENOTDIR || volume_fail_on_path (error, path);
  const struct dirent *entry;

  while (is_done && entries != NULL && (self->deadline == 0 || g_get_monotonic_time () < self->deadline)
         && (entry = readdir (entries)) != NULL)
    is_done = !g_cancellable_set_error_if_cancelled (self->site != NULL ? self->site->cancellable : NULL, error)
              && (is_skipped (entry->d_name, is_top) || visit (self, path, fd, copy, entry->d_name, error));
  if (entries != NULL)
    closedir (entries);
  if (copy >= 0)
    close (copy);
  return is_done;
}

gboolean
volume_survey_add (VolumeSurvey *self, const char *path, const char *copy, GError **error)
{
  int copy_fd = copy != NULL ? open (copy, OPEN_DIRECTORY) : -1;
  guint64 before = self->bytes;
  struct statvfs system;
  struct stat info;

  if (stat (path, &info) == 0)
    note_owner (self, &info);
  if (!walk (self, path, open (path, OPEN_DIRECTORY), copy_fd, TRUE, error))
    return FALSE;
  if (self->deadline != 0 && g_get_monotonic_time () >= self->deadline && statvfs (path, &system) == 0)
    {
      guint64 used = (system.f_blocks - system.f_bfree) * system.f_frsize;

      self->unseen = MAX (self->unseen, used - MIN (used, self->bytes - before));
    }
  return TRUE;
}

gboolean
volume_survey_check_fit (const VolumeSurvey *self, guint64 bytes, guint64 inodes, GError **error)
{
  g_autofree char *needed = g_format_size_full (self->bytes, G_FORMAT_SIZE_IEC_UNITS),
                  *room = g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS);

  if (self->bytes > bytes)
    return volume_fail (error, CLUSTER_ERROR_STORAGE_FULL,
                        _ ("the directories hold %s, but the volume has room for %s; choose a larger size"), needed,
                        room);
  return self->n_inodes <= (double) inodes
         || volume_fail (error, CLUSTER_ERROR_STORAGE_FULL,
                         _ ("the directories hold %.0f files, but the volume has room for %.0f; choose a larger size"),
                         self->n_inodes, (double) inodes);
}

guint64
volume_survey_get_space (const VolumeSurvey *self)
{
  return MAX (self->bytes + self->unseen, (guint64) self->n_inodes * VOLUME_BYTES_PER_INODE);
}

int
volume_survey_compare_stamps (gconstpointer one, gconstpointer other)
{
  guint64 a = *(const guint64 *) one, b = *(const guint64 *) other;

  return (a > b) - (a < b);
}
