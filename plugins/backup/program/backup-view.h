/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* What a backup reads. This process gets a mount namespace in which a snapshot replaces the volume, at the same paths.
 */

/* Adds the size of the snapshot to the task's notes. It fails if the pool has no room for one. */
gboolean backup_view_plan (BackupTask *task, GVariant *manifest, GError **error);
/* Makes the namespace, in which the directory @contents appears as BACKUP_CONTENTS. */
gboolean backup_view_open (const char *contents, GError **error);
/* Takes the snapshot. Returns what backup_view_check() needs. */
GVariant *backup_view_enter (BackupTask *task, GVariant *manifest, GError **error);
/* Whether all that was read since then was the application's data */
gboolean backup_view_check (BackupTask *task, GVariant *manifest, GVariant *view, GError **error);
/* Removes the task's snapshot, if it has one. It works in another process too, after a crash. */
void backup_view_leave (BackupTask *task);
/* Replaces this process's view by one in which it can change nothing but the directories of @manifest, which it finds
 * below @root, and reaches no network and no other program. */
gboolean backup_view_isolate (BackupTask *task, GVariant *manifest, const char *root, GError **error);
