/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* A job is one run of cluster-backup in a systemd unit of its own, so that no entry point waits for a repository.
 * README.md describes its order and its status. */

#define BACKUP_TYPE "backup"
#define BACKUP_PROGRAM CLUSTER_LIBEXEC_DIR "/cluster-backup"
#define BACKUP_JOBS CLUSTER_RUN_DIR "-backup"

/* Sets a CLUSTER_ERROR, and returns FALSE. */
gboolean backup_fail (GError **error, int code, const char *format, ...) G_GNUC_PRINTF (3, 4);
/* The same for errno, after a system call on @path */
gboolean backup_fail_on_path (GError **error, const char *path);

/* Files with an a{sv} as text. Only root may read them. A floating @value is consumed. */
gboolean backup_write_dictionary (const char *path, GVariant *value, GError **error);
GVariant *backup_read_dictionary (const char *path, GError **error);

char *backup_job_new_id (void);
char *backup_job_build_unit (const char *id);
/* A floating @order is consumed. */
gboolean backup_job_start (const char *id, GVariant *order, GError **error);
/* Does not wait. */
void backup_job_stop (const char *id);
/* CLUSTER_ERROR_NOT_FOUND: this node has no such job. */
GVariant *backup_job_read_status (const char *id, GError **error);
