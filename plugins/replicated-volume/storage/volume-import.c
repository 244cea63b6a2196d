/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <linux/limits.h>
#include <linux/magic.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "cluster-run.h"
#include "volume-accounts.h"
#include "volume-directories.h"
#include "volume-import.h"
#include "volume-originals.h"
#include "volume-root.h"
#include "volume-survey.h"
#include "volume-tool.h"

/*
 * rsync skips a file with the same size and mtime, which misses changes, and checksums would read all data while the
 * service is stopped. So a pass first removes the copy of each file whose stamp has changed. A write to a mapping
 * changes the ctime only if the page is clean, so a stamp counts only if it is older than a sync of the originals.
 */

/* The kernel's clock for files lags, and some file systems store whole seconds. */
#define SETTLE_SECONDS 1
#define RSYNC_PARTIAL 23
#define RSYNC_VANISHED 24
#define ATTEMPTS 3
#define LINKS "links"

typedef struct
{
  const VolumeSite *site;
  GPtrArray *directories;
  gboolean is_last;
  VolumeProgressFunc progress;
  gpointer data;
  guint64 taken_blocks; /* by other directories */
  guint64 taken_inodes;
  VolumeSurvey survey;
} Pass;

static gboolean
make_directory (const VolumeSite *site, const char *name, GError **error)
{
  g_autofree char *path = volume_root_build_path (site, name, NULL);

  return g_mkdir_with_parents (path, 0700) == 0 || volume_fail_on_path (error, path);
}

/* For a listed directory itself, rsync has read the extended attributes of the link. */
static gboolean
copy_attributes (const char *from, const char *to)
{
  g_autofree char *names = g_malloc (XATTR_LIST_MAX), *value = g_malloc (XATTR_SIZE_MAX);
  gssize length = listxattr (from, names, XATTR_LIST_MAX);

  for (gssize at = 0; at < length; at += (gssize) strlen (names + at) + 1)
    {
      gssize size = getxattr (from, names + at, value, XATTR_SIZE_MAX);

      if (size < 0 || (setxattr (to, names + at, value, size, 0) != 0 && errno != ENOTSUP))
        return FALSE;
    }
  return length >= 0 || errno == ENOTSUP;
}

static gboolean
complete (const VolumeSite *site, const VolumeDirectory *directory, GError **error)
{
  g_autofree char *source = volume_root_build_path (site, VOLUME_ROOT_INCOMING, directory->key),
                  *target = volume_root_build_path (site, VOLUME_ROOT_DATA, directory->key);

  return (copy_attributes (directory->path, source) && rename (source, target) == 0)
         || volume_fail_on_path (error, target);
}

static gboolean
sync_files (const VolumeSite *site, const char *path, GError **error)
{
  return volume_tool_follow (site, CLUSTER_ARGV ("sync", "--file-system", path), NULL, NULL, NULL, error);
}

/* Whether its ctimes and leases are known to show every writer. Elsewhere, the last pass copies everything. */
static gboolean
is_trusted (const char *path)
{
  struct statfs info;

  return statfs (path, &info) == 0
         && (info.f_type == EXT4_SUPER_MAGIC || info.f_type == XFS_SUPER_MAGIC
             || (guint32) info.f_type == BTRFS_SUPER_MAGIC);
}

static gboolean
prepare (const Pass *self, const char *path, GError **error)
{
  if (volume_originals_are_retired (path, volume_root_get_serial (self->site)))
    return volume_fail (error, CLUSTER_ERROR_EXISTS,
                        _ ("'%s' has already been imported; restore its former entry in Directories"), path);
  if (g_mkdir_with_parents (path, 0755) != 0)
    return volume_fail_on_path (error, path);
  return volume_directories_check_plain (path, error) && volume_accounts_check_logins (path, error)
         && (self->is_last ? volume_originals_check_unused (path, error) : sync_files (self->site, path, error));
}

static gboolean
survey_before (Pass *self, GError **error)
{
  g_autofree char *root = volume_root_build_path (self->site, NULL, NULL);
  gint64 settled = g_get_real_time () / G_USEC_PER_SEC - SETTLE_SECONDS;
  struct statfs room;

  for (guint i = 0; i < self->directories->len; i++)
    {
      const VolumeDirectory *directory = self->directories->pdata[i];
      g_autofree char *copy = volume_root_build_path (self->site, VOLUME_ROOT_INCOMING, directory->key);

      if (!prepare (self, directory->path, error))
        return FALSE;
      self->survey.settled = is_trusted (directory->path) ? settled : G_MININT64;
      self->survey.refuses_writers = self->is_last && is_trusted (directory->path);
      if (!volume_survey_add (&self->survey, directory->path, copy, error))
        return FALSE;
    }
  return statfs (root, &room) != 0
         || volume_survey_check_fit (&self->survey,
                                     (room.f_blocks - MIN (room.f_blocks, self->taken_blocks)) * room.f_bsize,
                                     room.f_files - self->taken_inodes, error);
}

static gboolean
check_unchanged (const Pass *self, GError **error)
{
  VolumeSurvey after = { .site = self->site };

  for (guint i = 0; i < self->directories->len; i++)
    {
      const VolumeDirectory *directory = self->directories->pdata[i];

      after.refuses_writers = is_trusted (directory->path);
      if (!volume_survey_add (&after, directory->path, NULL, error))
        return FALSE;
    }
  return after.digest == self->survey.digest
         || volume_fail (
           error, CLUSTER_ERROR_BUSY,
           _ (
             "files changed during the last pass of the import; stop every program and job that writes to the directories"));
}

static void
on_tick (gpointer data)
{
  const Pass *self = data;
  g_autofree char *root = volume_root_build_path (self->site, NULL, NULL);
  struct statfs info;

  if (self->progress != NULL && statfs (root, &info) == 0 && info.f_blocks - info.f_bavail >= self->taken_blocks)
    self->progress (
      MIN (99, (info.f_blocks - info.f_bavail - self->taken_blocks) * info.f_bsize * 100 / MAX (self->survey.bytes, 1)),
      self->data);
}

/* One run keeps the hard links between directories. A symbolic link gives each directory the name of its copy. */
static GStrv
build_command (const Pass *self, GError **error)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autofree char *incoming = volume_root_build_path (self->site, VOLUME_ROOT_INCOMING, "/");

  g_strv_builder_add_many (builder, "rsync", "--archive", "--hard-links", "--acls", "--xattrs", "--sparse",
                           "--numeric-ids", "--modify-window=-1", "--delete-before", "--relative",
                           "--filter=-x btrfs.*", "--filter=-x system.*", "--exclude=/*/" VOLUME_ORIGINALS_NOTE,
                           "--exclude=/*/" VOLUME_ORIGINALS_SUFFIX "*", NULL);
  for (guint i = 0; i < self->directories->len; i++)
    {
      const VolumeDirectory *directory = self->directories->pdata[i];
      g_autofree char *link = volume_root_build_path (self->site, LINKS "/.", directory->key);
      g_autofree char *source = g_strconcat (link, "/", NULL);

      unlink (link);
      if (symlink (directory->path, link) != 0)
        {
          volume_fail_on_path (error, link);
          return NULL;
        }
      g_strv_builder_add (builder, source);
    }
  g_strv_builder_add (builder, incoming);
  return g_strv_builder_end (builder);
}

/* A running service deletes and truncates files while rsync reads them. */
static gboolean
copy (Pass *self, GError **error)
{
  g_auto (GStrv) argv = build_command (self, error);

  for (guint attempt = 1; argv != NULL; attempt++)
    {
      g_autoptr (GError) problem = NULL;
      int status = 0;

      if (self->directories->len == 0
          || volume_tool_follow (self->site, (const char *const *) argv, on_tick, self, &status, &problem)
          || (!self->is_last && WEXITSTATUS (status) == RSYNC_VANISHED))
        return TRUE;
      if (self->is_last || WEXITSTATUS (status) != RSYNC_PARTIAL || attempt == ATTEMPTS)
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          break;
        }
    }
  return FALSE;
}

static gboolean
run_pass (Pass *self, GError **error)
{
  const VolumeSite *site = self->site;
  g_autofree char *root = volume_root_build_path (site, NULL, NULL),
                  *file = volume_root_build_path (site, VOLUME_ROOT_STAMPS, NULL);
  g_autoptr (GArray) stamps = g_array_new (FALSE, FALSE, sizeof (guint64));
  gsize length = 0;
  char *saved = NULL;
  g_autoptr (GBytes) copied =
    g_file_get_contents (file, &saved, &length, NULL) ? g_bytes_new_take (saved, length) : NULL;

  self->survey = (VolumeSurvey){ .site = site, .copied = copied, .stamps = stamps };
  if (!make_directory (site, LINKS, error) || !make_directory (site, VOLUME_ROOT_DATA, error)
      || !survey_before (self, error))
    return FALSE;
  /* After an interruption from here on, the import starts over. */
  unlink (file);
  if (!copy (self, error) || !sync_files (site, root, error))
    return FALSE;
  if (!self->is_last)
    {
      g_array_sort (stamps, volume_survey_compare_stamps);
      return g_file_set_contents (file, stamps->data, (gssize) (stamps->len * sizeof (guint64)), error);
    }
  if (!check_unchanged (self, error))
    return FALSE;
  for (guint i = 0; i < self->directories->len; i++)
    if (!complete (site, self->directories->pdata[i], error))
      return FALSE;
  return sync_files (site, root, error);
}

gboolean
volume_import_run (const VolumeSite *site, gboolean is_last, VolumeProgressFunc progress, gpointer data, GError **error)
{
  g_autoptr (GPtrArray) directories = volume_directories_resolve (site->directories, error);
  g_autofree char *used = volume_root_build_path (site, VOLUME_ROOT_LAST_NODE, NULL);
  g_autoptr (GVariant) sources = cluster_resource_get_property (site->resource, "ImportFrom");
  Pass pass = { .site = site, .directories = directories, .is_last = is_last, .progress = progress, .data = data };
  gboolean is_done;

  if (directories == NULL || !volume_directories_redirect (directories, sources, error)
      || !volume_root_unmount (site, TRUE, error) || !volume_root_format (site, is_last, error)
      || !volume_root_mount (site, error))
    return FALSE;
  /* A volume that has been in use is newer than the originals, even if the cluster's database was restored. */
  is_done = access (used, F_OK) == 0 || (errno == ENOENT ? run_pass (&pass, error) : volume_fail_on_path (error, used));
  if (!volume_root_unmount (site, TRUE, is_done ? error : NULL) || !is_done)
    return FALSE;
  if (progress != NULL)
    progress (100, data);
  return TRUE;
}

/* An unfinished copy must not take the space of the other directories. */
static gboolean
discard (const VolumeSite *site, GError **error)
{
  g_autofree char *incoming = volume_root_build_path (site, VOLUME_ROOT_INCOMING, NULL),
                  *stamps = volume_root_build_path (site, VOLUME_ROOT_STAMPS, NULL);

  return volume_tool_follow (site, CLUSTER_ARGV ("rm", "-rf", "--one-file-system", stamps, incoming), NULL, NULL, NULL,
                             error);
}

gboolean
volume_import_begin_addition (const VolumeSite *site, VolumeProgressFunc progress, gpointer data, GError **error)
{
  g_autoptr (GPtrArray) directories = volume_directories_resolve (site->directories, error);
  g_autofree char *root = volume_root_build_path (site, NULL, NULL);
  Pass pass = { .site = site, .directories = directories, .progress = progress, .data = data };
  struct statfs info;

  if (directories == NULL || !discard (site, error))
    return FALSE;
  if (statfs (root, &info) != 0)
    return volume_fail_on_path (error, root);
  pass.taken_blocks = info.f_blocks - info.f_bavail;
  pass.taken_inodes = info.f_files - info.f_ffree;
  if (run_pass (&pass, error))
    return TRUE;
  discard (site, NULL);
  return FALSE;
}

gboolean
volume_import_add (const VolumeSite *site, GPtrArray *directories, GError **error)
{
  Pass pass = { .site = site, .directories = directories, .is_last = TRUE };
  gboolean is_done = run_pass (&pass, error);

  discard (site, NULL);
  return is_done;
}
