/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-run.h"
#include "volume-disk.h"
#include "volume-lvm.h"
#include "volume-pool.h"

#define MIB ((guint64) 1 << 20)
#define SIZE_MIN_BYTES (32 * MIB)
#define SIZE_MAX_BYTES ((guint64) 1 << 50) /* DRBD's limit */
/* LVM's defaults */
#define DISK_OVERHEAD MIB
#define DISK_EXTENT (4 * MIB)
/* A physical volume has no tags until it is in a group, so its UUID shows that the cluster has created it. */
#define OWN_UUID_PREFIX "Cluste-rVol-"
/* Free extents may hold the signatures of a removed volume. */
#define LVCREATE "lvcreate", "--yes", "--type=linear", "--zero=y", "--wipesignatures=y"

typedef struct
{
  char *group; /* NULL: the disk has none yet */
  gboolean is_labeled;
  guint64 free_bytes;
  guint64 extent;
} Pool;

/* Two volumes may be created on the same empty disk at once. */
static GMutex creation_lock;

static void
pool_clear (Pool *self)
{
  g_free (self->group);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Pool, pool_clear)

static guint64
round_up (const Pool *pool, guint64 size)
{
  return (size + pool->extent - 1) / pool->extent * pool->extent;
}

/* DRBD keeps a bit for each 4 KiB, and a small log. */
static guint64
measure_metadata (guint64 size)
{
  return (size / 32768 / MIB + 2) * MIB;
}

/* The space that the pool must add to @stored, which may be NULL */
static guint64
measure (const Pool *pool, const VolumeStored *stored, guint64 size)
{
  guint64 data = round_up (pool, size), metadata = round_up (pool, measure_metadata (size));

  return data + metadata - (stored != NULL ? MIN (data, stored->size) + MIN (metadata, stored->metadata_size) : 0);
}

static char *
format_bytes (guint64 size)
{
  return g_strdup_printf ("--size=%" G_GUINT64_FORMAT "b", size);
}

static gboolean
read_group (Pool *self, const char *name, GError **error)
{
  g_autoptr (GPtrArray) rows = volume_lvm_report ("vgs", "vg_name,vg_free,vg_attr,vg_extent_size", error);

  for (guint i = 0; rows != NULL && i < rows->len; i++)
    {
      char **row = rows->pdata[i];

      if (!g_str_equal (row[0], name))
        continue;
      if (!g_pattern_match_simple ("w?--?-*", row[2]))
        return volume_fail (
          error, CLUSTER_ERROR_INVALID_STATE,
          _ ("the volume group '%s' is read-only, exported or shared, or lacks a disk; for details, run: vgs %s"), name,
          name);
      self->group = g_strdup (name);
      self->extent = MAX (g_ascii_strtoull (row[3], NULL, 10), 1);
      self->free_bytes = g_ascii_strtoull (row[1], NULL, 10);
      return TRUE;
    }
  return rows != NULL
         && volume_fail (
           error, CLUSTER_ERROR_INVALID_ARGUMENT,
           _ ("this node has no volume group '%s'; name one that vgs lists, or the path of an empty disk"), name);
}

static gboolean
is_same_disk (const char *one, const char *other)
{
  struct stat a, b;

  return stat (one, &a) == 0 && stat (other, &b) == 0 && S_ISBLK (a.st_mode) && S_ISBLK (b.st_mode)
         && a.st_rdev == b.st_rdev;
}

static gboolean
read_disk (Pool *self, const char *path, GError **error)
{
  g_autoptr (GPtrArray) rows = volume_lvm_report ("pvs", "pv_name,pv_uuid,vg_name,pv_size", error);
  guint64 size = 0;

  for (guint i = 0; rows != NULL && i < rows->len; i++)
    {
      char **row = rows->pdata[i];

      if (!is_same_disk (row[0], path))
        continue;
      self->is_labeled = g_str_has_prefix (row[1], OWN_UUID_PREFIX);
      if (*row[2] != '\0' && self->is_labeled)
        return read_group (self, row[2], error);
      if (*row[2] != '\0')
        return volume_fail (error, CLUSTER_ERROR_NOT_EMPTY,
                            _ ("the disk '%s' belongs to the volume group '%s'; name that group to use its free space"),
                            path, row[2]);
      size = g_ascii_strtoull (row[3], NULL, 10);
    }
  if (rows == NULL || (!self->is_labeled && !volume_disk_check_empty (path, &size, error)))
    return FALSE;
  self->extent = DISK_EXTENT;
  self->free_bytes = (size - MIN (size, DISK_OVERHEAD)) / DISK_EXTENT * DISK_EXTENT;
  return TRUE;
}

static gboolean
check_room (const char *pool, guint64 available, guint64 needed, GError **error)
{
  g_autofree char *has = g_format_size_full (available, G_FORMAT_SIZE_IEC_UNITS),
                  *lacks = g_format_size_full (needed - available, G_FORMAT_SIZE_IEC_UNITS);

  return needed <= available
         || volume_fail (
           error, CLUSTER_ERROR_STORAGE_FULL,
           _ (
             "the pool '%s' has %s free, which is %s too little; choose a smaller size, delete a kept volume, or add a disk with vgextend"),
           pool, has, lacks);
}

static gboolean
read_pool (Pool *self, const char *pool, const VolumeStored *stored, guint64 size, GError **error)
{
  if (stored != NULL)
    pool = stored->group;
  if (pool == NULL || *pool == '\0')
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                        _ ("this node has no pool for volumes; run: cluster volume pool NODE VOLUME-GROUP-OR-DISK"));
  if (!(*pool == '/' ? read_disk (self, pool, error) : read_group (self, pool, error)))
    return FALSE;
  if (size > 0 && stored != NULL && round_up (self, size) < stored->size
      && !volume_lvm_has_tag (stored, VOLUME_TAG_INCOMPLETE))
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                        _ ("a volume cannot shrink; choose a size of at least %uM"), (guint) (stored->size / MIB));
  return size == 0 || check_room (pool, self->free_bytes, measure (self, stored, size), error);
}

/* Without --yes, LVM too refuses a disk that has a signature. */
static gboolean
create_group (Pool *self, const char *disk, GError **error)
{
  g_autofree char *uuid =
    g_strdup_printf (OWN_UUID_PREFIX "%08x%08x%06x", g_random_int (), g_random_int (), g_random_int () >> 8);

  self->group = g_strdup_printf ("cluster_%06x", g_random_int () >> 8);
  return (self->is_labeled
          || volume_lvm_run (CLUSTER_ARGV ("pvcreate", "--norestorefile", "--uuid", uuid, disk), error))
         && volume_lvm_run (CLUSTER_ARGV ("vgcreate", self->group, disk), error);
}

static gboolean
create_volume (const VolumeSite *site, const char *pool_name, guint64 size, GError **error)
{
  g_autofree char *name = g_strdup_printf ("cluster-%.24s-%06x", site->id, g_random_int () >> 8);
  g_autofree char *tag = g_strconcat (VOLUME_TAG_ID, site->id, NULL), *bytes = format_bytes (size);
  g_auto (Pool) pool = { 0 };

  if (!read_pool (&pool, pool_name, NULL, size, error)
      || (pool.group == NULL && !create_group (&pool, pool_name, error)))
    return FALSE;
  /* LVM reserves several names with an underscore. */
  g_strdelimit (name, "_", '-');
  cluster_resource_log (site->resource, G_LOG_LEVEL_MESSAGE, _ ("creating the logical volume %s/%s"), pool.group, name);
  return volume_lvm_run (CLUSTER_ARGV (LVCREATE, bytes, "--name", name, "--addtag", tag, "--addtag", VOLUME_TAG_BLANK,
                                       "--addtag", VOLUME_TAG_INCOMPLETE, pool.group),
                         error);
}

static gboolean
create_metadata (const VolumeStored *stored, GError **error)
{
  g_autofree char *name = g_path_get_basename (stored->metadata_path),
                  *bytes = format_bytes (measure_metadata (stored->size));

  if (!volume_lvm_has_tag (stored, VOLUME_TAG_BLANK))
    return volume_fail (error, CLUSTER_ERROR_FAILED,
                        _ ("'%s' was removed or renamed; restore it, or replace this copy"), stored->metadata_path);
  return volume_lvm_run (CLUSTER_ARGV (LVCREATE, bytes, "--name", name, "--addtag", VOLUME_TAG_METADATA, stored->group),
                         error);
}

static gboolean
extend (const char *path, guint64 from, guint64 to, GError **error)
{
  g_autofree char *bytes = format_bytes (to);

  return from >= to || volume_lvm_run (CLUSTER_ARGV ("lvextend", bytes, path), error);
}

/* @list is NULL after an error. */
static VolumeStored *
require (const VolumeSite *site, GPtrArray *list, GError **error)
{
  VolumeStored *stored = list != NULL ? volume_lvm_pick (list, site->id) : NULL;

  if (list != NULL && stored == NULL)
    volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                 _ ("this node has no copy of the volume; check the disks of its pool"));
  return stored;
}

static VolumeBacking *
activate (const VolumeStored *stored, GError **error)
{
  VolumeBacking *backing;

  if (stored->metadata_size == 0 && !create_metadata (stored, error))
    return NULL;
  if (!stored->is_active
      && !volume_lvm_run (CLUSTER_ARGV ("lvchange", "--activate=y", stored->path, stored->metadata_path), error))
    return NULL;
  backing = g_new0 (VolumeBacking, 1);
  backing->path = g_strdup (stored->path);
  backing->metadata_path = g_strdup (stored->metadata_path);
  backing->is_imported = !volume_lvm_has_tag (stored, VOLUME_TAG_INCOMPLETE);
  backing->is_blank = volume_lvm_has_tag (stored, VOLUME_TAG_BLANK);
  return backing;
}

static gboolean
remove_tag (const VolumeSite *site, const char *tag, GError **error)
{
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  const VolumeStored *stored = require (site, list, error);

  return stored != NULL
         && (!volume_lvm_has_tag (stored, tag)
             || volume_lvm_run (CLUSTER_ARGV ("lvchange", "--deltag", tag, stored->path), error));
}

void
volume_backing_free (VolumeBacking *self)
{
  g_free (self->path);
  g_free (self->metadata_path);
  g_free (self);
}

gboolean
volume_pool_parse_size (const char *text, guint64 *size, GError **error)
{
  static const char units[] = "MGT";
  double bytes = 0;
  char *unit;

  if (text != NULL && g_regex_match_simple ("^[0-9]+(\\.[0-9]+)? ?[MGT](i?B)?$", text, G_REGEX_CASELESS, 0))
    {
      bytes = g_ascii_strtod (text, &unit);
      bytes *= (double) (MIB << 10 * (strchr (units, g_ascii_toupper (unit[*unit == ' '])) - units));
    }
  if (bytes < SIZE_MIN_BYTES || bytes > SIZE_MAX_BYTES)
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                        _ ("'%.64s' is not a size from 32M to 1024T; use a value such as 20G"),
                        text != NULL ? text : "");
  *size = (guint64) bytes / MIB * MIB;
  return TRUE;
}

VolumeBacking *
volume_pool_find (const VolumeSite *site, GError **error)
{
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  const VolumeStored *stored = require (site, list, error);

  return stored != NULL ? activate (stored, error) : NULL;
}

VolumeBacking *
volume_pool_provide (const VolumeSite *site, const char *pool, guint64 size, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&creation_lock);
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  const VolumeStored *stored = require (site, list, NULL);

  if (stored != NULL)
    return activate (stored, error);
  return list != NULL && create_volume (site, pool, size, error) ? volume_pool_find (site, error) : NULL;
}

gboolean
volume_pool_mark_initialized (const VolumeSite *site, GError **error)
{
  return remove_tag (site, VOLUME_TAG_BLANK, error);
}

gboolean
volume_pool_mark_imported (const VolumeSite *site, GError **error)
{
  return remove_tag (site, VOLUME_TAG_INCOMPLETE, error);
}

gboolean
volume_pool_extend (const VolumeSite *site, guint64 size, GError **error)
{
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  const VolumeStored *stored = require (site, list, error);
  g_auto (Pool) pool = { 0 };

  if (stored == NULL || stored->size >= size)
    return stored != NULL;
  return read_pool (&pool, NULL, stored, size, error)
         && extend (stored->metadata_path, stored->metadata_size, measure_metadata (size), error)
         && extend (stored->path, stored->size, size, error);
}

/* The disk of the old copy may be unable to store the tag. The new copy counts anyway, because it is the newest. */
gboolean
volume_pool_replace (const VolumeSite *site, const char *pool_name, guint64 size, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&creation_lock);
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  VolumeStored *stored = require (site, list, NULL);
  g_auto (Pool) pool = { 0 };

  if (list == NULL || !read_pool (&pool, pool_name, NULL, 0, error))
    return FALSE;
  /* An interrupted attempt has made it. */
  if (stored != NULL && volume_lvm_has_tag (stored, VOLUME_TAG_BLANK) && g_strcmp0 (stored->group, pool.group) == 0)
    g_ptr_array_remove (list, stored);
  else if (!create_volume (site, pool_name, size, error))
    return FALSE;
  while ((stored = require (site, list, NULL)) != NULL)
    {
      volume_lvm_run (CLUSTER_ARGV ("lvchange", "--addtag", VOLUME_TAG_REPLACED, stored->path), NULL);
      g_ptr_array_remove (list, stored);
    }
  return TRUE;
}

gboolean
volume_pool_check (const char *pool, const char *id, guint64 size, guint64 *free_bytes, GError **error)
{
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  g_auto (Pool) found = { 0 };
  gboolean is_usable = list != NULL && read_pool (&found, pool, volume_lvm_pick (list, id), size, error);

  *free_bytes = found.free_bytes;
  return is_usable;
}
