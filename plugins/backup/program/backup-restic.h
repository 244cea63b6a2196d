/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* Runs restic 0.14 or later on the repository in the task's settings. Source: restic's manual, and its changelog for
 * the exit codes. Reading takes no lock, so that the lock of a lost node never prevents a restore. */

/* Returns the task's settings with the repository, password and variables of its input, if that names any. */
GVariant *backup_restic_apply_input (BackupTask *task);
/* Returns the content of a password "secret:NAME", or else the password. */
const char *backup_restic_resolve_password (BackupTask *task, const char *password, GError **error);
/* Returns the output. */
const char *backup_restic_run (BackupTask *task, const char *const *arguments, GError **error);
/* Returns the backups of the task's group, as backup_catalog_read() does. */
GVariant *backup_restic_list (BackupTask *task, GError **error);
/* Returns the backup that "id" or "at" of the task's input names. */
GVariant *backup_restic_choose (BackupTask *task, GError **error);
/* Refuses a format that it does not know. */
GVariant *backup_restic_parse_manifest (BackupTask *task, const char *text, GError **error);
GVariant *backup_restic_read_manifest (BackupTask *task, GVariant *backup, GError **error);
/* Sets @bytes to the size of @backup, and fails unless that fits below @directory. */
gboolean
backup_restic_check_room (BackupTask *task, GVariant *backup, const char *directory, guint64 *bytes, GError **error);
/* Saves @paths. @id is set if restic has written a snapshot, which it also does if some files could not be read. */
gboolean
backup_restic_save (BackupTask *task, const GPtrArray *paths, const char *parent, const char **id, GError **error);
/* These two remove stale locks, and fail with CLUSTER_ERROR_BUSY while the repository has another. */
gboolean backup_restic_forget (BackupTask *task, const char *id, GError **error);
/* @arguments are those of `forget --json` with a retention. */
gboolean backup_restic_prune (BackupTask *task, const char *const *arguments, GError **error);
/* Restores @paths, or everything if that list is empty, below @target. @bytes is for the progress, or 0. */
gboolean backup_restic_restore (BackupTask *task,
                                GVariant *backup,
                                const char *const *paths,
                                const char *target,
                                guint64 bytes,
                                gboolean verifies,
                                GError **error);
