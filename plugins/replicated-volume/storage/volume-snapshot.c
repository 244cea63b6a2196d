/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "cluster-lookup.h"
#include "cluster-run.h"
#include "volume-pool.h"
#include "volume-root.h"
#include "volume-snapshot.h"
#include "volume-space.h"

#define MIB ((guint64) 1 << 20)
#define SIZE_LEAST (32 * MIB)
#define SIZE_USUAL (256 * MIB)
#define TIMEOUT_MS 60000
#define UNMOUNT_WAIT (20 * G_TIME_SPAN_SECOND)
#define UNMOUNT_PAUSE_US 50000

/* A primary whose disk has failed, or is catching up, reads from its peer. Its own copy is outdated. */
static MountEntry *
find_current_root (const char *id, GError **error)
{
  g_autofree char *path = volume_root_build_path (&(VolumeSite){ .id = id }, NULL, NULL), *number = NULL, *state = NULL;
  g_autoptr (MountEntry) root = mount_table_find_target (path);

  if (root == NULL)
    {
      volume_fail (error, CLUSTER_ERROR_INVALID_STATE, "%s", _ ("The volume is not mounted on this node"));
      return NULL;
    }
  number = g_strdup_printf ("%u", minor (root->device));
  state =
    cluster_run_for_output (&(ClusterRun){ .argv = CLUSTER_ARGV ("drbdsetup", "dstate", number) }, TIMEOUT_MS, error);
  if (state != NULL && g_str_has_prefix (state, "UpToDate"))
    return g_steal_pointer (&root);
  if (state != NULL)
    volume_fail (error, CLUSTER_ERROR_INVALID_STATE, "%s",
                 _ ("This node's copy of the volume may lack the latest writes"));
  return NULL;
}

static gboolean
plan (const VolumeStored *stored, GVariant *input, guint64 *size, GVariantDict *reply, GError **error)
{
  const char *wanted = cluster_lookup_text (input, "size");
  g_autoptr (MountEntry) root = find_current_root (stored->id, error);
  g_auto (VolumeSpace) pool = { 0 };
  g_autofree char *reservation = NULL;

  if (root == NULL || !volume_space_read (&pool, stored->group, error))
    return FALSE;
  pool.unused += stored->snapshot_size;
  *size = volume_snapshot_choose_size (stored->size, pool.unused + pool.growth);
  if (*wanted != '\0' && !volume_pool_parse_size (wanted, size, error))
    return FALSE;
  *size = (*size + pool.extent - 1) / pool.extent * pool.extent;
  if (!volume_space_check (&pool, *size, error))
    {
      g_prefix_error (error, "%s", _ ("There is no room for a snapshot: "));
      return FALSE;
    }
  reservation = volume_space_describe (&pool, *size);
  g_variant_dict_insert (reply, "reservation", "s", reservation != NULL ? reservation : "");
  g_variant_dict_insert (reply, "size-bytes", "t", *size);
  g_variant_dict_insert (reply, "mount-point", "s", root->target);
  g_variant_dict_insert (reply, "mounted-device", "t", (guint64) root->device);
  return TRUE;
}

/* The file system is not frozen, because DRBD may suspend it meanwhile. Unmonitored, the snapshot is neither extended
 * until the pool is full, nor unmounted by dmeventd, which would leave empty directories. */
static gboolean
take (const VolumeStored *stored, GVariant *input, GVariantDict *reply, GError **error)
{
  g_autofree char *path = g_strconcat (stored->path, VOLUME_SNAPSHOT_SUFFIX, NULL), *name = g_path_get_basename (path);
  g_autofree char *tag = g_strconcat (VOLUME_TAG_SNAPSHOT, cluster_lookup_text (input, "unit"), NULL), *bytes = NULL,
                  *group = NULL;
  g_autoptr (MountEntry) root = NULL;
  guint64 size;

  if (!plan (stored, input, &size, reply, error) || !volume_snapshot_drop (stored, error)
      || (group = volume_space_reserve (stored->group, size, error)) == NULL)
    return FALSE;
  bytes = g_strdup_printf ("--size=%" G_GUINT64_FORMAT "b", size);
  if (!volume_lvm_run (CLUSTER_ARGV ("lvcreate", "--yes", "--snapshot", "--monitor=n", "--chunksize=64k", bytes,
                                     "--name", name, "--addtag", tag, stored->path),
                       error))
    return FALSE;
  g_variant_dict_insert (reply, "device", "s", path);
  root = find_current_root (stored->id, error);
  return root != NULL;
}

static gboolean
check (const VolumeStored *stored, GVariant *input, GError **error)
{
  if (g_strcmp0 (stored->snapshot_unit, cluster_lookup_text (input, "unit")) != 0)
    return volume_fail (error, CLUSTER_ERROR_FAILED, "%s", _ ("The snapshot was removed during the backup"));
  return stored->is_snapshot_valid
         || volume_fail (
           error, CLUSTER_ERROR_STORAGE_FULL,
           _ ("The snapshot became invalid, because its disk failed or more than %uM changed during the backup. "
              "For more room, run: cluster backup set GROUP --size=SIZE"),
           (guint) (stored->snapshot_size / MIB));
}

/* A killed process takes a while to release its mount, and LVM refuses a mounted device without waiting. */
static gboolean
remove_volume (const VolumeStored *stored, GError **error)
{
  g_autofree char *path = g_strconcat (stored->path, VOLUME_SNAPSHOT_SUFFIX, NULL);
  gint64 deadline = g_get_monotonic_time () + UNMOUNT_WAIT;
  int fd;

  while ((fd = open (path, O_RDONLY | O_EXCL | O_CLOEXEC)) < 0 && errno == EBUSY && g_get_monotonic_time () < deadline)
    g_usleep (UNMOUNT_PAUSE_US);
  if (fd >= 0)
    close (fd);
  return volume_lvm_run (CLUSTER_ARGV ("lvremove", "--yes", path), error);
}

ClusterResourceResult
volume_snapshot_control (const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_auto (VolumeLock) lock = volume_space_lock (error);
  g_autoptr (GPtrArray) list = lock >= 0 ? volume_lvm_list (error) : NULL;
  const VolumeStored *stored = list != NULL ? volume_lvm_pick (list, cluster_lookup_text (input, "VolumeName")) : NULL;
  g_auto (GVariantDict) reply = G_VARIANT_DICT_INIT (NULL);
  gboolean is_done;
  guint64 size;

  if (list == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (stored == NULL)
    is_done = volume_fail (error, CLUSTER_ERROR_NOT_FOUND, "%s",
                           _ ("this node has no copy of the volume; check the disks or the file of its pool"));
  else if (g_str_equal (verb, "plan-snapshot"))
    is_done = plan (stored, input, &size, &reply, error);
  else if (g_str_equal (verb, "take-snapshot"))
    is_done = take (stored, input, &reply, error);
  else if (g_str_equal (verb, "check-snapshot"))
    is_done = check (stored, input, error);
  else if (g_str_equal (verb, "drop-snapshot"))
    is_done =
      g_strcmp0 (stored->snapshot_unit, cluster_lookup_text (input, "unit")) != 0 || remove_volume (stored, error);
  else
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (is_done)
    *output = g_variant_dict_end (&reply);
  return is_done ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

gboolean
volume_snapshot_drop (const VolumeStored *stored, GError **error)
{
  if (stored->snapshot_unit == NULL)
    return TRUE;
  cluster_run (
    &(ClusterRun){ .argv = CLUSTER_ARGV ("systemctl", "kill", "--signal=KILL", "--", stored->snapshot_unit) },
    TIMEOUT_MS, NULL, NULL);
  return remove_volume (stored, error);
}

guint64
volume_snapshot_choose_size (guint64 size, guint64 available)
{
  return MAX (MIN (MAX (size / 5, MIN (size, SIZE_USUAL)), available / 2), SIZE_LEAST);
}
