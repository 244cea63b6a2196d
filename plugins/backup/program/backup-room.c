/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/statvfs.h>

#include "backup-room.h"

#define GIB ((guint64) 1 << 30)

static const char *
get_size_path (BackupTask *task, const char *series)
{
  return backup_task_format (task, BACKUP_CACHE "/size-%08x", g_str_hash (series));
}

GVariant *
backup_room_remember (BackupTask *task, const char *series, const char *id, double bytes, double files)
{
  GVariant *size = backup_task_hold (task, g_variant_new_parsed ("{'id': <%s>, 'bytes': <%t>, 'files': <%t>}", id,
                                                                 (guint64) MAX (bytes, 0), (guint64) MAX (files, 0)));

  backup_write_dictionary (get_size_path (task, series), size, NULL);
  return size;
}

GVariant *
backup_room_recall (BackupTask *task, const char *series)
{
  return backup_task_hold (task, backup_read_dictionary (get_size_path (task, series), NULL));
}

gboolean
backup_room_check (BackupTask *task, GVariant *size, const char *directory, guint64 *bytes, GError **error)
{
  struct statvfs info;
  guint64 needed, files = 0;

  while (statvfs (directory, &info) != 0 && !g_str_equal (directory, "/"))
    directory = backup_task_keep (task, g_path_get_dirname (directory));
  *bytes = 0;
  g_variant_lookup (size, "bytes", "t", bytes);
  g_variant_lookup (size, "files", "t", &files);
  /* The machine's other programs keep some room. */
  needed = *bytes + files * info.f_frsize + MIN (info.f_blocks * info.f_frsize / 20, 10 * GIB);
  return needed <= info.f_bavail * info.f_frsize
         || backup_fail (
           error, CLUSTER_ERROR_STORAGE_FULL,
           _ ("The restore needs %s in %s, which has %s free. Free some space, or mount a larger file system there"),
           backup_task_format_size (task, needed), directory,
           backup_task_format_size (task, info.f_bavail * info.f_frsize));
}
