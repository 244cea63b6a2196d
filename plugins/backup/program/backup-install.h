/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* Puts restored files, which are below @root, in their places on this node. */

/* Returns the files and directories of this node that the configuration replaces. */
const char **backup_install_list_replaced (BackupTask *task, GVariant *manifest);
/* The configuration replaces this node's, which is kept in @kept. A file that it only mentions is added if it is
 * missing. */
gboolean
backup_install_configuration (BackupTask *task, GVariant *manifest, const char *root, const char *kept, GError **error);
/* Exchanges the data that is on no volume. This node's is kept beside it, with @suffix. */
gboolean
backup_install_data (BackupTask *task, GVariant *manifest, const char *root, const char *suffix, GError **error);
/* Undoes that. */
gboolean
backup_install_revert_data (BackupTask *task, GVariant *manifest, const char *root, const char *suffix, GError **error);
/* Writes the cron jobs of the manifest's @resource that no package brings. @files gets their paths. */
gboolean backup_install_cron_jobs (BackupTask *task, GVariant *resource, GPtrArray *files, GError **error);
/* Refuses a volume or a disk inside other data, because it would move with that directory. @command is the restore. */
gboolean backup_install_check_nesting (BackupTask *task, GVariant *manifest, const char *command, GError **error);
