/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_BACKUP_JOB (admin_backup_job_get_type ())
G_DECLARE_FINAL_TYPE (AdminBackupJob, admin_backup_job, ADMIN, BACKUP_JOB, GObject)

AdminBackupJob *
admin_backup_job_start (AdminConnection *connection, ClusterObject *group, const char *verb, GVariant *input);
void admin_backup_job_cancel (AdminBackupJob *self);

G_END_DECLS
