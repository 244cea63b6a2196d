/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* Returns the manifest of a backup of @group, which runs on this node. README.md describes it. */
GVariant *backup_contents_survey (BackupTask *task, GVariant *group, GError **error);
/* Adds to the task's notes and warnings what such a backup has, and what it lacks. */
void backup_contents_describe (BackupTask *task, GVariant *manifest);
/* Returns the paths to save, none of which is inside another. They belong to the task. */
GPtrArray *backup_contents_list_paths (BackupTask *task, GVariant *manifest);
/* Returns the major version of an entry of "dumps", or "0" if its resource has none. */
const char *backup_contents_get_version (BackupTask *task, GVariant *dump);
/* Adds the IDs of its files below @root to @all, and those on a volume or a shared disk to @shared too. */
void backup_contents_scan_owners (BackupTask *task,
                                  GVariant *manifest,
                                  const char *root,
                                  GHashTable *all,
                                  GHashTable *shared);
