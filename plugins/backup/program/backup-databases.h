/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* The databases in data that has no snapshot. Each is replaced by a consistent copy, or else it must not change. */

#define BACKUP_DATABASE_PROGRAM CLUSTER_LIBEXEC_DIR "/cluster-backup-database"

typedef struct
{
  const char *kind; /* as cluster-backup-database names it; "open" is a file that may be a database */
  const char *path;
  const char *failure;  /* (nullable): why it has no copy */
  gboolean is_restless; /* it has changed during every attempt to copy it */
  guint64 fingerprint;
} BackupDatabase;

/* Adds the BackupDatabase items at most @depth levels below @path to @databases, except those that are excluded. */
void backup_databases_find (BackupTask *task, const char *path, int depth, GPtrArray *databases);
/* Mounts a copy on each of @databases, so the process needs a mount namespace of its own. The copies are made in the
 * directory @work. @saved is the paths of the backup. */
[[nodiscard]] gboolean
backup_databases_copy (BackupTask *task, GPtrArray *databases, const char *work, GPtrArray *saved, GError **error);
/* Returns the files that belong to a database in use, and would damage its copy. The list ends with NULL. */
const char **backup_databases_list_journals (BackupTask *task, GPtrArray *databases);
/* Whether the files of @databases are as backup_databases_copy() has left them. A file of the kind "open" is only a
 * doubt. */
[[nodiscard]] gboolean backup_databases_check (BackupTask *task, GPtrArray *databases, GError **error);
