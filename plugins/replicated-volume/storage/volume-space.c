/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "cluster-run.h"
#include "volume-lvm.h"
#include "volume-space.h"

#define MIB ((guint64) 1 << 20)
/* LVM's defaults */
#define DISK_OVERHEAD MIB
#define DISK_EXTENT (4 * MIB)
/* A physical volume has no tags until it is in a group, so its UUID shows that the cluster has created it. */
#define OWN_UUID_PREFIX "Cluste-rVol-"
#define LOCK_FILE CLUSTER_RUN_DIR "-pool.lock"
#define MEMBER_COLUMNS "pv_name,pv_uuid,vg_name,pv_size,pv_used,pv_allocatable"

enum
{
  MEMBER_DEVICE,
  MEMBER_UUID,
  MEMBER_GROUP,
  MEMBER_SIZE,
  MEMBER_USED,
  MEMBER_ALLOCATABLE,
};

static char *
format_size (guint64 bytes)
{
  return g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS);
}

static guint64
subtract (guint64 from, guint64 amount)
{
  return from - MIN (from, amount);
}

static guint64
count_usable (guint64 disk_size)
{
  return subtract (disk_size, DISK_OVERHEAD) / DISK_EXTENT * DISK_EXTENT;
}

/* The size of the file when the pool has @bytes free */
static guint64
plan_file (const VolumeSpace *self, guint64 bytes)
{
  guint64 lack = (subtract (bytes, self->unused) + DISK_EXTENT - 1) / DISK_EXTENT * DISK_EXTENT;

  return MAX (self->room.size, DISK_OVERHEAD + self->file.size + lack);
}

/* @path may be NULL. */
static char **
find_member (GPtrArray *members, const char *path)
{
  struct stat wanted, info;

  for (guint i = 0; i < members->len && path != NULL && stat (path, &wanted) == 0 && S_ISBLK (wanted.st_mode); i++)
    {
      char **member = members->pdata[i];

      if (stat (member[MEMBER_DEVICE], &info) == 0 && S_ISBLK (info.st_mode) && info.st_rdev == wanted.st_rdev)
        return member;
    }
  return NULL;
}

static gboolean
read_group (VolumeSpace *self, GPtrArray *members, const char *name, GError **error)
{
  g_autoptr (GPtrArray) rows = volume_lvm_report ("vgs", "vg_name,vg_free,vg_attr,vg_extent_size", error);

  for (guint i = 0; i < members->len; i++)
    if (g_str_equal (((char **) members->pdata[i])[MEMBER_GROUP], name))
      self->sector_size = MAX (self->sector_size, volume_disk_get_sector_size (*(char **) members->pdata[i]));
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
      self->unused = g_ascii_strtoull (row[1], NULL, 10);
      /* The file's free extents are closed, and its others need room on the disk. */
      if (self->file.is_leaving && g_str_equal (name, self->file.group))
        self->unused = subtract (self->unused, self->file.size);
      return TRUE;
    }
  return rows != NULL
         && volume_fail (
           error, CLUSTER_ERROR_INVALID_ARGUMENT,
           _ ("this node has no volume group '%s'; name one that vgs lists, or the path of an empty disk"), name);
}

static gboolean
read_disk (VolumeSpace *self, GPtrArray *members, const char *path, GError **error)
{
  char **member = find_member (members, path);
  guint64 size = member != NULL ? g_ascii_strtoull (member[MEMBER_SIZE], NULL, 10) : 0;

  self->is_labeled = member != NULL && g_str_has_prefix (member[MEMBER_UUID], OWN_UUID_PREFIX);
  if (member != NULL && *member[MEMBER_GROUP] != '\0')
    return self->is_labeled
             ? read_group (self, members, member[MEMBER_GROUP], error)
             : volume_fail (error, CLUSTER_ERROR_NOT_EMPTY,
                            _ ("the disk '%s' belongs to the volume group '%s'; name that group to use its free space"),
                            path, member[MEMBER_GROUP]);
  if (!self->is_labeled && !volume_disk_check_empty (path, &size, error))
    return FALSE;
  self->sector_size = volume_disk_get_sector_size (path);
  self->unused = count_usable (size);
  return TRUE;
}

/* An empty disk takes over the contents of the file. */
static gboolean
check_successor (VolumeSpace *self, GError **error)
{
  g_autofree char *used = format_size (self->file.used);
  guint sector_size = volume_disk_get_sector_size (self->file.device);

  if (self->unused < self->file.used || self->sector_size != sector_size)
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                        _ ("the disk '%s' cannot take over the volumes in %s; they need %s, and sectors of %u bytes"),
                        self->name, VOLUME_POOL_FILE, used, sector_size);
  self->unused -= self->file.used;
  return TRUE;
}

static gboolean
read_file (VolumeSpace *self, GPtrArray *members, GError **error)
{
  if (self->file.device != NULL && !read_disk (self, members, self->file.device, error))
    return FALSE;
  if (self->file.is_leaving)
    return TRUE;
  if (!volume_pool_file_measure (VOLUME_POOL_FILE, &self->room, error))
    return FALSE;
  /* Growth would fill the lost part with zeros, and make it look intact. */
  if (self->room.size < self->file.size)
    return volume_fail (error, CLUSTER_ERROR_FAILED,
                        _ ("the pool file %s has been truncated; delete it, and replace this node's copies"),
                        VOLUME_POOL_FILE);
  self->is_file = TRUE;
  self->unused = self->group != NULL ? self->unused : 0;
  self->sector_size = self->room.sector_size;
  self->growth =
    subtract (count_usable (self->room.size + subtract (self->room.available, self->room.spare)), self->file.size);
  return TRUE;
}

/* A broken file does not keep a node from using another pool. */
static GPtrArray *
read_members (VolumeSpace *self, gboolean needs_file, GError **error)
{
  GPtrArray *members;
  char **member;

  if (!volume_pool_file_attach (VOLUME_POOL_FILE, &self->file.device, needs_file ? error : NULL) && needs_file)
    return NULL;
  members = volume_lvm_report ("pvs", MEMBER_COLUMNS, error);
  member = members != NULL ? find_member (members, self->file.device) : NULL;
  if (member == NULL || *member[MEMBER_GROUP] == '\0')
    return members;
  self->file.group = g_strdup (member[MEMBER_GROUP]);
  self->file.size = g_ascii_strtoull (member[MEMBER_SIZE], NULL, 10);
  self->file.used = g_ascii_strtoull (member[MEMBER_USED], NULL, 10);
  self->file.is_leaving = !g_str_equal (member[MEMBER_ALLOCATABLE], "1");
  return members;
}

static gboolean
close_file (const VolumeSpace *self, GError **error)
{
  return self->file.is_leaving
         || volume_lvm_run (CLUSTER_ARGV ("pvchange", "--allocatable=n", self->file.device), error);
}

/* Without --yes, LVM too refuses a disk that has a signature. udev must not activate the file's group, because its
 * logical volumes would copy the limits of the loop device before discards are off. */
static gboolean
create_group (VolumeSpace *self, const char *disk, GError **error)
{
  g_autofree char *uuid =
    g_strdup_printf (OWN_UUID_PREFIX "%08x%08x%06x", g_random_int (), g_random_int (), g_random_int () >> 8);

  if (!self->is_labeled && !volume_lvm_run (CLUSTER_ARGV ("pvcreate", "--norestorefile", "--uuid", uuid, disk), error))
    return FALSE;
  if (self->file.group != NULL)
    {
      self->group = g_strdup (self->file.group);
      return volume_lvm_run (CLUSTER_ARGV ("vgextend", self->group, disk), error) && close_file (self, error);
    }
  self->group = g_strdup_printf ("cluster_%06x", g_random_int () >> 8);
  return volume_lvm_run (CLUSTER_ARGV ("vgcreate", "--setautoactivation", self->is_file ? "n" : "y", self->group, disk),
                         error);
}

/* vgchange fails if it has nothing to change. */
static gboolean
enable_autoactivation (const char *group, GError **error)
{
  g_autoptr (GPtrArray) rows = volume_lvm_report ("vgs", "vg_name,autoactivation", error);

  for (guint i = 0; rows != NULL && i < rows->len; i++)
    {
      char **row = rows->pdata[i];

      if (g_str_equal (row[0], group) && g_str_equal (row[1], "1"))
        return TRUE;
    }
  return rows != NULL && volume_lvm_run (CLUSTER_ARGV ("vgchange", "--setautoactivation=y", group), error);
}

/* Frees the pool file if it has no logical volumes, and likewise each deleted file that is still attached. LVM refuses
 * both commands if they would lose a logical volume. It lists a member of a lost group in the group "[unknown]". */
static gboolean
release_files (GError **error)
{
  g_auto (VolumeSpace) self = { 0 };
  g_autoptr (GPtrArray) members = read_members (&self, FALSE, error);

  for (guint i = 0; members != NULL && i < members->len; i++)
    {
      char **member = members->pdata[i];
      const char *device = member[MEMBER_DEVICE], *group = member[MEMBER_GROUP];
      gboolean is_present = member == find_member (members, self.file.device);

      if (!g_str_has_prefix (member[MEMBER_UUID], OWN_UUID_PREFIX)
          || g_ascii_strtoull (member[MEMBER_USED], NULL, 10) > 0
          || (!is_present && !volume_pool_file_is_unlinked (device)))
        continue;
      if (*group != '\0'
          && !volume_lvm_run (g_str_equal (member[MEMBER_ALLOCATABLE], "1") ? CLUSTER_ARGV ("vgremove", group)
                                                                            : CLUSTER_ARGV ("vgreduce", group, device),
                              error))
        return FALSE;
      if (is_present ? !volume_pool_file_remove (VOLUME_POOL_FILE, self.file.device, error)
                     : !volume_pool_file_detach (device, error))
        return FALSE;
    }
  return members != NULL;
}

void
volume_space_clear (VolumeSpace *self)
{
  g_free (self->name);
  g_free (self->group);
  g_free (self->file.device);
  g_free (self->file.group);
}

gboolean
volume_space_read (VolumeSpace *self, const char *pool, GError **error)
{
  gboolean is_default = pool == NULL || *pool == '\0';
  g_autoptr (GPtrArray) members = read_members (self, is_default, error);

  self->name = g_strdup (is_default ? VOLUME_POOL_FILE : pool);
  self->extent = DISK_EXTENT;
  if (members == NULL)
    return FALSE;
  if (is_default || g_strcmp0 (pool, self->file.group) == 0)
    return read_file (self, members, error);
  if (*pool != '/')
    return read_group (self, members, pool, error);
  return read_disk (self, members, pool, error)
         && (self->group != NULL || self->file.group == NULL || check_successor (self, error));
}

gboolean
volume_space_check (const VolumeSpace *self, guint64 bytes, GError **error)
{
  guint64 available = self->unused + self->growth;
  g_autofree char *has = format_size (available), *lacks = format_size (subtract (bytes, available)),
                  *spare = format_size (self->room.spare);

  if (bytes <= available)
    return TRUE;
  if (self->is_file)
    return volume_fail (error, CLUSTER_ERROR_STORAGE_FULL,
                        _ ("the pool file %s must leave %s free on its file system, so it has room for %s, which is %s "
                           "too little; free some space, choose a smaller size, or name an empty disk with: cluster "
                           "volume pool NODE DISK"),
                        VOLUME_POOL_FILE, spare, has, lacks);
  return volume_fail (
    error, CLUSTER_ERROR_STORAGE_FULL,
    _ (
      "the pool '%s' has %s free, which is %s too little; choose a smaller size, delete a kept volume, or add a disk with vgextend"),
    self->name, has, lacks);
}

char *
volume_space_describe (const VolumeSpace *self, guint64 bytes)
{
  guint64 added = self->is_file ? plan_file (self, bytes) - self->room.size : 0;
  g_autofree char *taken = format_size (added), *left = format_size (subtract (self->room.available, added));

  return added > 0 && bytes > 0
           ? g_strdup_printf (_ ("Reserve %s in the file %s, which leaves %s free on its file system"), taken,
                              VOLUME_POOL_FILE, left)
           : NULL;
}

VolumeLock
volume_space_lock (GError **error)
{
  return volume_lock_take (LOCK_FILE, O_CREAT, error);
}

char *
volume_space_reserve (const char *pool, guint64 bytes, GError **error)
{
  g_auto (VolumeSpace) self = { 0 };
  g_autofree char *device = NULL;

  if (!volume_space_read (&self, pool, error) || !volume_space_check (&self, bytes, error))
    return NULL;
  if (self.is_file && (bytes > self.unused || self.group == NULL))
    {
      device = volume_pool_file_grow (VOLUME_POOL_FILE, plan_file (&self, bytes), error);
      if (device == NULL
          || ((self.group != NULL || self.is_labeled) && !volume_lvm_run (CLUSTER_ARGV ("pvresize", device), error)))
        return NULL;
    }
  if (self.group == NULL && !create_group (&self, self.is_file ? device : pool, error))
    return NULL;
  return g_steal_pointer (&self.group);
}

/* Each step can be repeated, so the move survives a restart. Until it ends, the file has every write. */
gboolean
volume_space_move (ClusterResource *resource, const char *disk, GError **error)
{
  g_auto (VolumeLock) lock = volume_space_lock (error);
  g_auto (VolumeSpace) self = { 0 };

  if (lock < 0 || !volume_space_read (&self, disk, error))
    return FALSE;
  /* A power cut can leave the file behind after it has left its group. */
  if (self.file.group == NULL)
    return release_files (error);
  if (self.group != NULL && !g_str_equal (self.group, self.file.group))
    return TRUE;
  if (!self.file.is_leaving)
    cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, _ ("Moving the pool from %s to %s"), VOLUME_POOL_FILE, disk);
  if (!(self.group == NULL ? create_group (&self, disk, error) : close_file (&self, error)))
    return FALSE;
  if (self.file.used > 0)
    return volume_lvm_run (CLUSTER_ARGV ("pvmove", "--atomic", "--background", "--interval=5", self.file.device),
                           error);
  if (!enable_autoactivation (self.group, error)
      || !volume_lvm_run (CLUSTER_ARGV ("vgreduce", self.group, self.file.device), error)
      || !volume_pool_file_remove (VOLUME_POOL_FILE, self.file.device, error))
    return FALSE;
  cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, _ ("The pool has moved to %s, and its file is deleted"), disk);
  return TRUE;
}

gboolean
volume_space_release (GError **error)
{
  g_auto (VolumeLock) lock = volume_space_lock (error);

  return lock >= 0 && release_files (error);
}
