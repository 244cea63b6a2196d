/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-record.h"
#include "cluster-resource.h"

/* Starts the backups and rehearsals of an online resource when they are due, records them, and reports the result. */
typedef struct BackupSchedule BackupSchedule;

BackupSchedule *backup_schedule_new (ClusterResource *resource);
/* Leaves a running job to the next monitor. */
void backup_schedule_free (BackupSchedule *self);
/* Never waits, so that a backup delays no failover. Going offline ends a running job in the background. */
void backup_schedule_set_online (BackupSchedule *self, gboolean is_online);
/* Reports the result of a run that has just ended, without waiting for the thread. */
void backup_schedule_update (BackupSchedule *self);
/* Starts a run now, and returns its job. If one is running, it returns that and sets @is_busy. */
char *backup_schedule_run (BackupSchedule *self, BackupKind kind, gboolean *is_busy, GError **error);
/* Returns the floating order for a job of @resource. A floating @input is consumed. */
GVariant *backup_schedule_build_order (ClusterResource *resource, const char *verb, GVariant *input);

extern const ClusterPropertySpec backup_properties[];
