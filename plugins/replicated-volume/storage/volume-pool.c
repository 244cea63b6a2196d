/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-resource-attributes.h"
#include "cluster-resource-health.h"
#include "cluster-run.h"
#include "cluster-volume-record.h"
#include "volume-lvm.h"
#include "volume-pool.h"
#include "volume-snapshot.h"
#include "volume-space.h"

#define MIB ((guint64) 1 << 20)
#define SIZE_MIN_BYTES (32 * MIB)
#define SIZE_MAX_BYTES ((guint64) 1 << 50) /* DRBD's limit */
/* Free extents may hold the signatures of a removed volume. */
#define LVCREATE "lvcreate", "--yes", "--type=linear", "--zero=y", "--wipesignatures=y"

static guint64
round_up (const VolumeSpace *pool, guint64 size)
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
measure (const VolumeSpace *pool, const VolumeStored *stored, guint64 size)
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
read_pool (VolumeSpace *self, const char *pool, const VolumeStored *stored, guint64 size, GError **error)
{
  if (!volume_space_read (self, stored != NULL ? stored->group : pool, error))
    return FALSE;
  if (size > 0 && stored != NULL && round_up (self, size) < stored->size
      && !volume_lvm_has_tag (stored, VOLUME_TAG_INCOMPLETE))
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                        _ ("a volume cannot shrink; choose a size of at least %uM"), (guint) (stored->size / MIB));
  return size == 0 || volume_space_check (self, measure (self, stored, size), error);
}

/* Returns the volume group, which then has room for a copy of @size in place of @stored (nullable). */
static char *
reserve (const char *pool_name, const VolumeStored *stored, guint64 size, GError **error)
{
  g_auto (VolumeSpace) pool = { 0 };

  return read_pool (&pool, pool_name, stored, size, error)
           ? volume_space_reserve (stored != NULL ? stored->group : pool_name, measure (&pool, stored, size), error)
           : NULL;
}

static gboolean
create_volume (const VolumeSite *site, const char *pool, guint64 size, GError **error)
{
  g_autofree char *name = g_strdup_printf ("cluster-%.24s-%06x", site->id, g_random_int () >> 8);
  g_autofree char *tag = g_strconcat (VOLUME_TAG_ID, site->id, NULL), *bytes = format_bytes (size);
  g_autofree char *group = reserve (pool, NULL, size, error);

  if (group == NULL)
    return FALSE;
  /* LVM reserves several names with an underscore. */
  g_strdelimit (name, "_", '-');
  cluster_resource_log (site->resource, G_LOG_LEVEL_MESSAGE, _ ("creating the logical volume %s/%s"), group, name);
  volume_tool_report (site, _ ("creating the logical volume"));
  return volume_lvm_run (CLUSTER_ARGV (LVCREATE, bytes, "--name", name, "--addtag", tag, "--addtag", VOLUME_TAG_BLANK,
                                       "--addtag", VOLUME_TAG_INCOMPLETE, group),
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
  g_autofree char *loop = NULL;

  if (list == NULL || stored != NULL || error == NULL || !volume_pool_file_attach (VOLUME_POOL_FILE, &loop, error))
    return stored;
  if (loop == NULL && access (VOLUME_POOL_DIRECTORY, F_OK) == 0)
    volume_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("the pool file %s is missing"), VOLUME_POOL_FILE);
  else
    volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                 _ ("this node has no copy of the volume; check the disks or the file of its pool"));
  return NULL;
}

static VolumeBacking *
activate (const VolumeStored *stored, GError **error)
{
  VolumeBacking *backing;

  /* A crash has left it, and it would slow down the writes. */
  if (!stored->is_snapshot_open)
    volume_snapshot_drop (stored, NULL);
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

  volume_tool_report (site, _ ("marking the logical volume"));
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
  g_auto (VolumeLock) lock = volume_space_lock (error);
  g_autoptr (GPtrArray) list = lock >= 0 ? volume_lvm_list (error) : NULL;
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
  g_auto (VolumeLock) lock = volume_space_lock (error);
  g_autoptr (GPtrArray) list = lock >= 0 ? volume_lvm_list (error) : NULL;
  const VolumeStored *stored = require (site, list, error);
  g_autofree char *group = NULL;

  if (stored == NULL || stored->size >= size)
    return stored != NULL;
  /* LVM cannot resize the origin of a snapshot, so this ends a running backup. */
  if (volume_snapshot_drop (stored, error))
    group = reserve (NULL, stored, size, error);
  return group != NULL && extend (stored->metadata_path, stored->metadata_size, measure_metadata (size), error)
         && extend (stored->path, stored->size, size, error);
}

/* The disk of the old copy may be unable to store the tag. The new copy counts anyway, because it is the newest. */
gboolean
volume_pool_replace (const VolumeSite *site, const char *pool_name, guint64 size, GError **error)
{
  g_auto (VolumeLock) lock = volume_space_lock (error);
  g_autoptr (GPtrArray) list = lock >= 0 ? volume_lvm_list (error) : NULL;
  VolumeStored *stored = require (site, list, NULL);
  g_auto (VolumeSpace) pool = { 0 };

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
  /* Its metadata takes the rest of the reserved space now, before another volume can. */
  g_clear_pointer (&list, g_ptr_array_unref);
  list = volume_lvm_list (error);
  stored = require (site, list, error);
  return stored != NULL && (stored->metadata_size > 0 || create_metadata (stored, error));
}

void
volume_pool_tend (const VolumeSite *site)
{
  g_autofree char *pool = NULL, *group = g_shell_quote (cluster_resource_get_group_name (site->resource));
  const char *node = cluster_resource_get_node_name (site->resource);
  g_autofree char *message = NULL;
  g_autoptr (GError) error = NULL;

  if (volume_pool_file_is_deleted (site->device))
    message =
      g_strdup_printf (_ ("The pool file has been deleted, so the next reboot loses this node's copy. To create a "
                          "new one, move the group away if it runs here, and run: cluster volume replace %s %s"),
                       group, node);
  else if (access (VOLUME_POOL_FILE, F_OK) == 0
           && cluster_resource_get_attribute (site->resource, NULL, CLUSTER_VOLUME_POOL, &pool, NULL) && pool != NULL
           && *pool == '/' && !volume_space_move (site->resource, pool, &error))
    message = g_strdup_printf (_ ("The pool cannot move from its file to %s: %s"), pool, error->message);
  cluster_resource_set_degraded (site->resource, "pool-file", message, NULL);
}

gboolean
volume_pool_check (const char *pool, const char *id, guint64 size, GVariantDict *facts, GError **error)
{
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  const VolumeStored *stored = list != NULL ? volume_lvm_pick (list, id) : NULL;
  g_auto (VolumeSpace) found = { 0 };
  gboolean is_usable = list != NULL && read_pool (&found, pool, stored, size, error);
  g_autofree char *reservation =
    is_usable && size > 0 ? volume_space_describe (&found, measure (&found, stored, size)) : NULL;

  if (facts == NULL)
    return is_usable;
  g_variant_dict_insert (facts, "free-bytes", "t", found.unused + found.growth + (stored != NULL ? stored->size : 0));
  if (found.sector_size != 0)
    g_variant_dict_insert (facts, "sector-bytes", "u", found.sector_size);
  if (reservation != NULL)
    g_variant_dict_insert (facts, "reservation", "s", reservation);
  return is_usable;
}
