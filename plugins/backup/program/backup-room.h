/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

#define BACKUP_CACHE "/var/cache/cluster-backup"

/* The room that a restore needs. A node remembers the size of the backup that it has last made or measured. To measure
 * one, restic reads all its directories, which adds a sixth to the time of a restore. */

/* Returns the size, as a dictionary with "id", "bytes" and "files". */
GVariant *backup_room_remember (BackupTask *task, const char *series, const char *id, double bytes, double files);
/* Returns NULL if no size is known. */
GVariant *backup_room_recall (BackupTask *task, const char *series);
/* Sets @bytes, and fails unless @size fits below @directory. */
gboolean backup_room_check (BackupTask *task, GVariant *size, const char *directory, guint64 *bytes, GError **error);
