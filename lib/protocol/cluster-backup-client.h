/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What the clients of the resource type "backup" share. docs/dbus.md describes its verbs. */

#define CLUSTER_BACKUP_TYPE "backup"
#define CLUSTER_BACKUP_TIMEOUT_MS 120000

typedef struct
{
  const char *figure;
  const char *name;  /* for scripts */
  const char *level; /* healthy, info, pending or warning */
  const char *title; /* not translated */
} ClusterBackupState;

/* The calls that start a job and follow it. The first goes to the group's backup resource, if it has one. */
typedef struct
{
  const char *verb;
  GVariant *input;
  GVariant *ticket; /* (nullable): the reply to @verb. While it is set, the calls go to the type. */
  gint64 heard_us;
} ClusterBackupJob;

/* Returns a client's resource at @path, and a reference to its property Type. Both may be NULL. */
typedef gpointer (*ClusterBackupLookup) (gpointer objects, const char *path, GVariant **type);

/* Takes @paths (nullable), the property Resources of a group. Returns NULL if the group has no backups. */
gpointer cluster_backup_find_resource (GVariant *paths, ClusterBackupLookup look_up, gpointer objects);
/* @figures (nullable) are those of the backup resource. */
const ClusterBackupState *cluster_backup_get_state (GVariant *figures, gboolean is_online);
/* Returns the texts and lists of texts that @keys name in the @status of a job, translated. */
GPtrArray *cluster_backup_list_texts (GVariant *status, const char *const *keys);
/* Turns the @input that has made @plan into the input that carries it out. */
void cluster_backup_accept_plan (GVariantDict *input, GVariant *plan);
/* Returns @status without the notes and warnings that @plan has shown. */
GVariant *cluster_backup_drop_plan (GVariant *status, GVariant *plan);

/* @verb must outlive the job. */
void cluster_backup_job_init (ClusterBackupJob *self, const char *verb, GVariant *input);
void cluster_backup_job_clear (ClusterBackupJob *self);
/* Returns the floating arguments of the next call of Control, to the node at @node_path. */
GVariant *cluster_backup_job_build_call (ClusterBackupJob *self, const char *node_path, gboolean cancels);
/* Takes note of the @reply or the @error of that call. Returns whether it is the job's result. */
gboolean cluster_backup_job_has_ended (ClusterBackupJob *self, GVariant *reply, const GError *error);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ClusterBackupJob, cluster_backup_job_clear)

G_END_DECLS
