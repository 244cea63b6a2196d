/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* Reads restic's JSON, and chooses among the backups. Nothing here does I/O. */

#define BACKUP_TAG "cluster-backup"
#define BACKUP_TAG_INCOMPLETE "incomplete="
#define BACKUP_FILES_MAX 20000

/* Returns an aa{sv} of the cluster's backups in the output of `restic snapshots`, oldest first. Each has id, series and
 * group (s), time (x), complete (b) and marker (s), the ID of the snapshot that says otherwise. If @group is not empty,
 * only its backups are listed. */
GVariant *backup_catalog_read (const char *json, const char *group, GError **error);
/* Returns the backup whose ID begins with @id, or if that is empty the last complete one until the time @at. It prefers
 * the series @series. */
GVariant *backup_catalog_choose (GVariant *backups, const char *series, const char *id, gint64 at, GError **error);
/* Returns an aa{sv} with path, type and permissions (s), and size and time (x), from the output of `restic ls`. */
GVariant *backup_catalog_read_files (const char *json, GError **error);
/* Returns the number @key of the last line of @json that has it, or -1. */
double backup_catalog_find_number (const char *json, const char *key);
char *backup_catalog_find_text (const char *json, const char *key);

/* A series is the name of a group, a dot and a random number. */
char *backup_series_new (const char *group);
char *backup_series_dup_group (const char *series);
