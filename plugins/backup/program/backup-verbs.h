/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* The verbs of a job. README.md has their input and their results. */

/* backup-save.c */
gboolean backup_save_run (BackupTask *task, GError **error);
gboolean backup_save_exec (BackupTask *task, GError **error);
gboolean backup_save_plan (BackupTask *task, GError **error);

/* backup-setup.c */
gboolean backup_setup_set (BackupTask *task, GError **error);
gboolean backup_setup_confirm (BackupTask *task, GError **error);
const char *backup_setup_make_password (BackupTask *task, GError **error);
/* Gives @group a backup resource with @settings, or changes the one that it has. */
gboolean backup_setup_store (BackupTask *task, GVariant *group, GVariant *settings, GError **error);

/* backup-files.c */
gboolean backup_files_list_backups (BackupTask *task, GError **error);
gboolean backup_files_list (BackupTask *task, GError **error);
gboolean backup_files_restore (BackupTask *task, GError **error);

/* backup-rehearsal.c */
gboolean backup_rehearsal_run (BackupTask *task, GError **error);
/* Makes data directories of the dumps in the task's scratch directory. With @tests, it also reads all databases there.
 * Returns their names. */
const char *backup_rehearsal_load (BackupTask *task, gboolean tests, GError **error);
/* The part of that which runs in a process of its own */
gboolean backup_rehearsal_start_databases (BackupTask *task, gboolean tests, GError **error);

/* backup-restore.c */
gboolean backup_restore_group (BackupTask *task, GError **error);
