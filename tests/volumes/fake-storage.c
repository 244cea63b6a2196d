/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-files.h"
#include "volume-hand-back.h"
#include "volume-import.h"
#include "volume-network.h"
#include "volume-notes.h"
#include "volume-port.h"
#include "volume-programs.h"
#include "volume-tool.h"
#include "volume-users.h"
#include "volume-world.h"

/* LVM, the file system and the rest of a machine */

gboolean
volume_fail (GError **error, int code, const char *format, ...)
{
  g_set_error_literal (error, CLUSTER_ERROR, code, format);
  return FALSE;
}

void
volume_backing_free (VolumeBacking *self)
{
  g_free (self);
}

gboolean
volume_pool_parse_size (const char *text, guint64 *size, GError **error)
{
  *size = world.size;
  return TRUE;
}

VolumeBacking *
volume_pool_find (const VolumeSite *site, GError **error)
{
  const Disk *disk = &site->resource->disk;
  VolumeBacking backing = { .is_blank = !disk->has_metadata, .is_imported = disk->is_imported };

  if (disk->exists)
    return g_memdup2 (&backing, sizeof backing);
  volume_fail (error, CLUSTER_ERROR_NOT_FOUND, "no logical volume");
  return NULL;
}

VolumeBacking *
volume_pool_provide (const VolumeSite *site, const char *pool, guint64 size, GError **error)
{
  if (!world_pause (site->resource, NULL, error))
    return NULL;
  if (!site->resource->disk.exists)
    site->resource->disk = (Disk){ .exists = TRUE, .size = size };
  return volume_pool_find (site, error);
}

gboolean
volume_pool_mark_initialized (const VolumeSite *site, GError **error)
{
  return site->resource->disk.has_metadata = world_pause (site->resource, NULL, error);
}

gboolean
volume_pool_mark_imported (const VolumeSite *site, GError **error)
{
  return site->resource->disk.is_imported |= world_pause (site->resource, NULL, error);
}

gboolean
volume_pool_extend (const VolumeSite *site, guint64 size, GError **error)
{
  site->resource->disk.size = MAX (site->resource->disk.size, size);
  return TRUE;
}

void
volume_pool_tend (const VolumeSite *site)
{
}

gboolean
volume_pool_replace (const VolumeSite *site, const char *pool, guint64 size, GError **error)
{
  site->resource->disk = (Disk){ .exists = TRUE, .size = size };
  return TRUE;
}

gboolean
volume_programs_create_metadata (const VolumeDrbd *drbd, const VolumeBacking *backing, GError **error)
{
  Disk *disk = &world.caller->disk;

  if (!world_pause (world.caller, "create-md", error))
    return FALSE;
  disk->state = VOLUME_DISK_INCONSISTENT;
  disk->uuid = 1;
  disk->base = disk->writes = disk->has_crashed = disk->has_holes = 0;
  disk->capacity = disk->size;
  return TRUE;
}

gboolean
volume_programs_prepare (const VolumeDrbd *drbd, const VolumeBacking *backing, GError **error)
{
  return TRUE;
}

guint
volume_programs_find_minor (const char *name)
{
  return 0;
}

char *
volume_notes_get (const char *name, const char *key)
{
  return g_strdup (g_hash_table_lookup (world.caller->notes, key));
}

gboolean
volume_notes_set (const char *name, const char *key, const char *value, GError **error)
{
  if (!world_pause (world.caller, NULL, error))
    return FALSE;
  g_hash_table_insert (world.caller->notes, (char *) key, g_strdup (value));
  return TRUE;
}

char *
volume_network_dup_address (ClusterResource *resource,
                            ClusterTunnel *tunnel,
                            const VolumeConnection *known,
                            const char *peer,
                            GError **error)
{
  return g_strdup (resource->name);
}

gboolean
volume_network_is_usable (ClusterTunnel *tunnel, const VolumeConnection *connection)
{
  return TRUE;
}

guint
volume_port_reserve (ClusterResource *resource, const char *name, GError **error)
{
  return 7700;
}

char *
volume_network_dup_secret (ClusterResource *resource, GError **error)
{
  return g_strdup ("secret");
}

guint
volume_network_get_detection_ms (ClusterResource *resource)
{
  return 2400;
}

gboolean
volume_import_run (const VolumeSite *site, gboolean is_last, VolumeProgressFunc progress, gpointer data, GError **error)
{
  if (!world_pause (site->resource, "import", error))
    return FALSE;
  world_require (world.writes == 0, "an import has overwritten data");
  world_require (site->resource == &world.machines[0], "the wrong node's files were imported");
  return TRUE;
}

gboolean
volume_import_begin_addition (const VolumeSite *site, VolumeProgressFunc progress, gpointer data, GError **error)
{
  g_assert_not_reached ();
}

gboolean
volume_files_mount (const VolumeSite *site, GError **error)
{
  return site->resource->is_mounted = site->resource->has_users = world_pause (site->resource, "mount", error);
}

gboolean
volume_files_unmount (const VolumeSite *site, gboolean is_final, GError **error)
{
  site->resource->is_mounted = site->resource->has_users = FALSE;
  return TRUE;
}

guint
volume_files_get_used_percent (const VolumeSite *site)
{
  return 0;
}

void
volume_files_touch (const VolumeSite *site)
{
  for (Machine *m = world.machines; m < world.machines + 2; m++)
    if (m->disk.is_broken)
      fake_drbd_fail_disk (m);
}

gboolean
volume_files_grow (const VolumeSite *site, GError **error)
{
  return TRUE;
}

gboolean
volume_users_silence (const VolumeSite *site, GError **error)
{
  if (world.is_stormy && world_chance (10))
    return volume_fail (error, CLUSTER_ERROR_BUSY, "a user remains");
  site->resource->has_users = FALSE;
  return TRUE;
}

void
volume_hand_back_revoke (const VolumeSite *site)
{
}
