/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* The restore of a whole group, on this node */
typedef struct
{
  BackupTask *task;
  GVariant *backup;
  GVariant *manifest;
  GVariant *volume;  /* of the manifest; empty if it has none */
  GVariant *second;  /* (nullable): the node for the second copy of the volume */
  GVariant *dumps;   /* the entries of the manifest that are loaded */
  const char *stamp; /* for the names of what is kept */
  const char *root;  /* of the restored files */
  guint64 bytes;
} BackupRestore;

/* backup-rebuild.c: what the nodes lack, and the part for a cluster that does not have the group */

/* Fails with their commands if accounts are missing that the manifest names as owners. */
gboolean backup_rebuild_check_owners (BackupRestore *restore, GError **error);
/* Likewise for the restored files, which then get this node's IDs. */
gboolean backup_rebuild_map_owners (BackupRestore *restore, GError **error);

/* Adds its steps to the task's notes, and returns the definition. A failure changes nothing. */
const char *backup_rebuild_plan (BackupRestore *restore, GError **error);
/* Creates the group offline, with its configuration. */
gboolean backup_rebuild_create (BackupRestore *restore, const char *definition, GError **error);
/* Once the group is online: gives the other nodes its files, and continues the backups. A failure is a warning. */
void backup_rebuild_complete (BackupRestore *restore);
