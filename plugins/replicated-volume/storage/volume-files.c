/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cluster-resource-health.h"
#include "cluster-resource-state.h"
#include "cluster-run.h"
#include "cluster-shell.h"
#include "mount-durability.h"
#include "volume-additions.h"
#include "volume-directories.h"
#include "volume-files.h"
#include "volume-import.h"
#include "volume-locks.h"
#include "volume-originals.h"
#include "volume-root.h"
#include "volume-tool.h"

/*
 * Each directory gets an empty, read-only guard, and the volume's directory on top. When a failed volume is unmounted
 * before its servers have stopped, the guard keeps them from acknowledging writes to the node's own disk.
 */

#define STATE_DIRECTORIES "directories"
#define STATE_NEEDS_FENCING "needs-fencing"
#define FULL_BLOCKS 256
#define TOUCH_TIMEOUT_MS 600000

static gboolean
is_guard (const VolumeSite *site, const MountEntry *entry)
{
  g_autofree char *source = g_strconcat (VOLUME_GUARD_PREFIX, site->id, NULL);

  return entry != NULL && g_strcmp0 (entry->source, source) == 0;
}

static void
remove_guards (const VolumeSite *site)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);

  for (guint i = table->len; i-- > 0;)
    {
      const MountEntry *entry = table->pdata[i];
      g_autoptr (MountEntry) top = is_guard (site, entry) ? mount_table_find_target (entry->target) : NULL;

      if (is_guard (site, top))
        umount2 (entry->target, MNT_DETACH | UMOUNT_NOFOLLOW);
    }
}

/* Moves the node's own files aside, and keeps new ones out. */
static gboolean
retire (const VolumeSite *site, const char *directory, const char *path, guint64 serial, GError **error)
{
  /* After a restore, it still has the lock of the earlier volume. */
  if ((!volume_originals_are_retired (path, serial) && !volume_locks_remove (directory, error))
      || !volume_originals_retire (site, path, serial, error))
    g_prefix_error (error, _ ("a server on this node could serve outdated files: "));
  else if (!volume_locks_add (directory, path, error))
    g_prefix_error (error, _ ("the volume will hide files that are written here, because the lock has failed: "));
  else
    return TRUE;
  return FALSE;
}

static gboolean
bind_directory (const VolumeSite *site, const char *key, const char *directory, GError **error)
{
  g_autofree char *source = volume_root_build_path (site, VOLUME_ROOT_DATA, key),
                  *guard = g_strconcat (VOLUME_GUARD_PREFIX, site->id, NULL);
  g_autofree char *path = volume_directories_locate (directory, error);
  g_autoptr (GError) problem = NULL;
  struct stat wanted, found;
  struct statvfs below;
  gulong limits;

  if (path == NULL)
    return FALSE;
  if (volume_root_contains (site, path))
    return (stat (source, &wanted) == 0 && stat (path, &found) == 0 && wanted.st_ino == found.st_ino)
           || volume_fail (
             error, CLUSTER_ERROR_CONFLICT,
             _ ("'%s' leads into another directory of the volume, unlike at the import; check its symbolic links"),
             directory);
  if (g_mkdir_with_parents (path, 0755) != 0 || statvfs (path, &below) != 0)
    return volume_fail_on_path (error, path);
  if (!volume_directories_check_plain (path, error))
    return FALSE;
  if (!retire (site, directory, path, volume_root_get_serial (site), &problem))
    cluster_resource_log (site->resource, G_LOG_LEVEL_WARNING, "%s", problem->message);
  if (!volume_locks_cover (path, guard, error))
    return FALSE;
  /* These flags of statvfs() and mount() have the same values. */
  limits = below.f_flag & (ST_NOSUID | ST_NODEV | ST_NOEXEC);
  return (mount (source, path, NULL, MS_BIND, NULL) == 0
          && (limits == 0 || mount (NULL, path, NULL, MS_REMOUNT | MS_BIND | limits, NULL) == 0))
         || volume_fail_on_path (error, path);
}

/* The order of the keys puts a directory before the symbolic links in it. */
static gboolean
bind_imported (const VolumeSite *site, GError **error)
{
  g_autoptr (GPtrArray) keys = volume_root_list_keys (site, error);

  for (guint i = 0; keys != NULL && i < keys->len; i++)
    {
      g_autofree char *directory = g_uri_unescape_string (keys->pdata[i], NULL);

      if (volume_directories_overlap (site->directories, directory)
          && !bind_directory (site, keys->pdata[i], directory, error))
        return FALSE;
    }
  return keys != NULL;
}

/* Tells the standby which directories are on the volume. */
static gboolean
publish (const VolumeSite *site, GError **error)
{
  guint64 revision = 0;
  g_autoptr (GPtrArray) keys = volume_root_list_keys (site, error);
  g_autoptr (GVariant) saved =
    keys != NULL ? cluster_resource_load_state (site->resource, &revision, NULL, error) : NULL;
  g_autoptr (GVariantDict) state = g_variant_dict_new (saved);
  g_autoptr (GVariant) before = g_variant_dict_lookup_value (state, STATE_DIRECTORIES, NULL), now = NULL;

  if (saved == NULL)
    return FALSE;
  now = g_variant_ref_sink (g_variant_new ("(t@as)", volume_root_get_serial (site),
                                           g_variant_new_strv ((const char *const *) keys->pdata, keys->len)));
  g_variant_dict_insert_value (state, STATE_DIRECTORIES, now);
  return (before != NULL && g_variant_equal (before, now))
         || cluster_resource_save_state (site->resource, g_variant_dict_end (state), revision, error);
}

gboolean
volume_files_mount (const VolumeSite *site, GError **error)
{
  g_autofree char *root = volume_root_build_path (site, NULL, NULL),
                  *guard = g_strconcat (VOLUME_GUARD_PREFIX, site->id, NULL);
  g_autoptr (GError) problem = NULL;

  remove_guards (site);
  if (!volume_root_mount (site, error) || !bind_imported (site, error)
      || !volume_additions_import (site, &problem, error))
    return FALSE;
  if (problem != NULL)
    g_prefix_error (&problem, _ ("a directory is not replicated: "));
  cluster_resource_set_degraded (site->resource, "directories", problem != NULL ? problem->message : NULL, NULL);
  if (!bind_imported (site, error))
    return FALSE;
  mount_durability_start (site->resource, root, guard);
  g_clear_error (&problem);
  /* The first attempt can collide with another save. The next mount tries again. */
  if (!publish (site, NULL) && !publish (site, &problem))
    cluster_resource_log (site->resource, G_LOG_LEVEL_WARNING,
                          _ ("cannot tell the standby which directories are imported: %s"), problem->message);
  return TRUE;
}

gboolean
volume_files_unmount (const VolumeSite *site, gboolean is_final, GError **error)
{
  if (!volume_root_unmount (site, is_final, error))
    return FALSE;
  if (!is_final)
    remove_guards (site);
  cluster_resource_set_degraded (site->resource, "disk-full", NULL, NULL);
  cluster_resource_set_degraded (site->resource, "directories", NULL, NULL);
  return TRUE;
}

gboolean
volume_files_is_mounted (const VolumeSite *site)
{
  g_autoptr (MountEntry) root = volume_root_find (site);

  return root != NULL;
}

gboolean
volume_files_check (const VolumeSite *site, GError **error)
{
  g_autoptr (MountEntry) root = volume_root_find (site);
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  g_autofree char *full = NULL, *group = cluster_shell_quote (cluster_resource_get_group_name (site->resource));
  struct statvfs info;

  if (root == NULL)
    return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("the volume was unmounted outside the cluster"));
  if (root->is_read_only || volume_root_is_shut_down (root->target))
    return volume_fail (error, CLUSTER_ERROR_FAILED,
                        _ ("the volume's file system is no longer writable; for the cause, run: journalctl -k"));
  for (guint i = 0; i < table->len; i++)
    {
      const MountEntry *entry = table->pdata[i];
      g_autoptr (MountEntry) top = is_guard (site, entry) ? mount_table_find_target (entry->target) : NULL;

      if (top != NULL && top->device != root->device)
        return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("the volume is no longer mounted on '%s'"), entry->target);
    }
  /* The other copy is just as full, so this is no failure. */
  if (statvfs (root->target, &info) == 0 && (info.f_bavail < FULL_BLOCKS || info.f_favail == 0))
    full = g_strdup_printf (_ ("the volume is full; delete files, or run: cluster volume grow %s SIZE"), group);
  cluster_resource_set_degraded_with_remedy (site->resource, "disk-full", full,
                                             g_variant_new_parsed ("{'action': <'grow-volume'>}"));
  return TRUE;
}

gboolean
volume_files_check_imported (const VolumeSite *site, GError **error)
{
  for (guint i = 0; site->directories != NULL && site->directories[i] != NULL; i++)
    if (!volume_root_contains (site, site->directories[i]))
      return volume_fail (error, CLUSTER_ERROR_FAILED,
                          _ ("'%s' is not on the volume; `cluster problems` has the reason"), site->directories[i]);
  return TRUE;
}

/* Returns whether the saved state says so. */
static gboolean
save_needs_fencing (ClusterResource *resource, gboolean needs_fencing, GError **error)
{
  guint64 revision = 0;
  g_autoptr (GVariant) saved = cluster_resource_load_state (resource, &revision, NULL, error);
  g_autoptr (GVariantDict) state = g_variant_dict_new (saved);

  if (saved == NULL || g_variant_dict_contains (state, STATE_NEEDS_FENCING) == needs_fencing)
    return saved != NULL;
  if (needs_fencing)
    g_variant_dict_insert (state, STATE_NEEDS_FENCING, "b", TRUE);
  else
    g_variant_dict_remove (state, STATE_NEEDS_FENCING);
  return cluster_resource_save_state (resource, g_variant_dict_end (state), revision, error);
}

/* A replaced primary is kept only from completing a sync. A server that does not wait for one needs fencing. */
void
volume_files_review (const VolumeSite *site, ClusterReview *review)
{
  g_autofree char *root = volume_root_build_path (site, NULL, NULL),
                  *guard = g_strconcat (VOLUME_GUARD_PREFIX, site->id, NULL);
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  g_autoptr (GError) error = NULL;
  gboolean has_directories = FALSE, is_lacking;
  MountDurability durability;

  for (guint i = 0; i < table->len; i++)
    has_directories |= is_guard (site, table->pdata[i]);
  durability = mount_durability_review (
    site->resource, has_directories && cluster_review_is_running (review) ? root : NULL, guard, review);
  is_lacking = durability == MOUNT_DURABILITY_LACKING;
  if (durability == MOUNT_DURABILITY_UNKNOWN)
    return;
  if (!save_needs_fencing (site->resource, is_lacking, NULL)
      && !save_needs_fencing (site->resource, is_lacking, &error))
    cluster_review_set_unknown (review, error->message);
  else if (is_lacking)
    cluster_review_add_warning (review, "%s",
                                _ ("while acknowledged writes can be lost, the group fails over only with fencing"));
}

guint
volume_files_get_used_percent (const VolumeSite *site)
{
  g_autofree char *root = volume_root_build_path (site, NULL, NULL);
  struct statvfs info;
  guint64 used;

  if (statvfs (root, &info) != 0 || info.f_blocks == 0)
    return 0;
  used = info.f_blocks - info.f_bfree;
  return used * 100 / (used + info.f_bavail);
}

/* An unmount can end a child process like any other user. DRBD reports what goes wrong. */
void
volume_files_touch (const VolumeSite *site)
{
  g_autofree char *file = volume_root_build_path (site, VOLUME_ROOT_LAST_NODE, NULL);
  g_autofree char *source = g_strconcat ("if=", file, NULL), *target = g_strconcat ("of=", file, NULL);

  cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("dd", source, target, "conv=nocreat,notrunc,fdatasync") },
               TOUCH_TIMEOUT_MS, NULL, NULL);
}

gboolean
volume_files_grow (const VolumeSite *site, GError **error)
{
  g_autofree char *size = volume_root_measure (site, error);

  return size != NULL
         && volume_tool_follow (site, CLUSTER_ARGV ("resize2fs", site->device, size), NULL, NULL, NULL, error);
}

void
volume_files_tend_standby (const VolumeSite *site)
{
  g_autoptr (GVariant) state = NULL;
  g_autofree const char **keys = NULL;
  g_autofree char *message = NULL;
  guint64 serial;

  if (volume_root_get_device (site) != 0)
    return;
  remove_guards (site);
  state = cluster_resource_load_state (site->resource, NULL, NULL, NULL);
  if (state == NULL || !g_variant_lookup (state, STATE_DIRECTORIES, "(t^a&s)", &serial, &keys))
    return;
  for (guint i = g_strv_length ((char **) keys); i-- > 0;)
    {
      g_autoptr (GError) error = NULL;
      g_autofree char *directory = g_uri_unescape_string (keys[i], NULL);
      g_autofree char *path = directory != NULL && volume_directories_overlap (site->directories, directory)
                                ? volume_directories_locate (directory, NULL)
                                : NULL;

      if (path == NULL)
        continue;
      /* The mount would create it, and so would anyone who writes there. */
      g_mkdir_with_parents (path, 0755);
      if (!retire (site, directory, path, serial, &error) && message == NULL)
        message = g_strdup (error->message);
    }
  cluster_resource_set_degraded (site->resource, "directories", message, NULL);
}
