/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>
#include <signal.h>

#include "backup-job.h"
#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cluster-run.h"

/* The job that this process does. What its functions return lives as long as the task. */

#define BACKUP_SCRATCH CLUSTER_STATE_DIR "-backup"
/* Where a backup has its manifest and its dumps */
#define BACKUP_CONTENTS BACKUP_SCRATCH "/contents"
#define BACKUP_MANIFEST BACKUP_CONTENTS "/manifest"

/* Iterates over the strings or the dictionaries that @key of @dictionary lists. */
#define BACKUP_EACH_TEXT(item, task, dictionary, key)                                                                  \
  for (const char **item = backup_task_list_texts (task, dictionary, key); *item != NULL; item++)
#define BACKUP_EACH_ENTRY(item, task, dictionary, key)                                                                 \
  for (GVariant **item = backup_task_list_entries (task, dictionary, key); *item != NULL; item++)

typedef struct
{
  const char *id;
  const char *directory; /* in memory, with its status */
  const char *scratch;   /* on disk; it is removed at the end */
  const char *verb;
  const char *group;    /* empty: unknown so far */
  const char *resource; /* empty: the group has no backup resource */
  GVariant *settings;   /* the properties of that resource, or their defaults */
  GVariant *input;
  gboolean is_plan;
  volatile sig_atomic_t is_interrupted;
  GVariantDict *status;
  GDBusConnection *bus; /* (nullable) */
  GVariant *objects;    /* (nullable): as GetManagedObjects has returned them */
  GPtrArray *memory;
  GPtrArray *values;
} BackupTask;

BackupTask *backup_task_new (const char *id, const char *directory, GVariant *order);
void backup_task_free (BackupTask *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (BackupTask, backup_task_free)

gpointer backup_task_keep (BackupTask *self, gpointer memory);
/* Takes the full or floating reference to @value, which may be NULL. */
GVariant *backup_task_hold (BackupTask *self, GVariant *value);
const char *backup_task_format (BackupTask *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
const char *backup_task_format_size (BackupTask *self, guint64 bytes);
const char *backup_task_format_time (BackupTask *self, gint64 seconds, const char *format);
/* For a suggested command */
const char *backup_task_quote (BackupTask *self, const char *word);
/* A missing @key is an empty list or dictionary. */
const char **backup_task_list_texts (BackupTask *self, GVariant *dictionary, const char *key);
GVariant **backup_task_list_entries (BackupTask *self, GVariant *dictionary, const char *key);
GVariant *backup_task_get_map (BackupTask *self, GVariant *dictionary, const char *key, const char *type);
/* Returns @dictionary with the entries of @changes. */
GVariant *backup_task_merge (BackupTask *self, GVariant *dictionary, GVariant *changes);

/* @percent is negative if it is unknown. */
void backup_task_show (BackupTask *self, const char *activity, int percent);
/* Adds a sentence to the list "notes" or "warnings" of the status. */
void backup_task_add (BackupTask *self, const char *list, const char *format, ...) G_GNUC_PRINTF (3, 4);
/* Sets the sentence with the result, and returns TRUE. */
gboolean backup_task_succeed (BackupTask *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void backup_task_finish (BackupTask *self, const GError *error);

gboolean backup_task_check_wanted (BackupTask *self, GError **error);
/* Runs a program for as long as it takes. A stop of the unit reaches it through systemd. @result may be NULL. */
gboolean backup_task_run (BackupTask *self, const ClusterRun *run, ClusterRunResult *result, GError **error);
gboolean backup_task_call (BackupTask *self, const char *const *argv, GError **error);
gboolean backup_make_directory (const char *path, GError **error);
