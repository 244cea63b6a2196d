/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* Starts and stops the group of a task, and waits for that. */

/* @state is "online" or "offline". */
gboolean backup_group_bring (BackupTask *task, const char *state, GError **error);
/* Mounts the disks of the offline @group on this node, and starts no server. If it @is_new, they must be empty. */
gboolean backup_group_mount_disks (BackupTask *task, GVariant *group, gboolean is_new, GError **error);
