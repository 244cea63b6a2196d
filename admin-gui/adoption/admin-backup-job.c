/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-backup-job.h"
#include "admin-backup.h"
#include "admin-procedure.h"
#include "cluster-backup-client.h"
#include "cluster-lookup.h"

/* Starts a job of the backups of a group on the group's node, and follows it. The signal "reported" has each status,
 * an a{sv}. The last one has `done`, also if a call has failed. The job goes on if this object is released. */

#define PAUSE_MS 200

struct _AdminBackupJob
{
  GObject parent_instance;

  AdminConnection *connection;
  ClusterObject *node;
  char *resource_path; /* (nullable) */
  ClusterBackupJob calls;
  GCancellable *following;
  guint pause_id;
  gboolean must_cancel;
};

G_DEFINE_FINAL_TYPE (AdminBackupJob, admin_backup_job, G_TYPE_OBJECT)

static void send_next (gpointer user_data);

static void
replied_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) replies = admin_procedure_run_finish (ADMIN_PROCEDURE (source), result, &error);
  GVariant *reply = replies != NULL ? replies->pdata[0] : NULL;
  g_autoptr (AdminBackupJob) self = NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED)) /* @user_data has been freed */
    return;
  self = g_object_ref (user_data);
  if (!cluster_backup_job_has_ended (&self->calls, reply, error))
    {
      self->pause_id = g_timeout_add_once (PAUSE_MS, send_next, self);
      if (reply != NULL && !cluster_lookup_flag (reply, "done"))
        g_signal_emit_by_name (self, "reported", reply);
    }
  else
    g_signal_emit_by_name (self, "reported",
                           reply != NULL ? reply
                                         : g_variant_new_parsed ("{'done': <true>, 'error': <%s>}", error->message));
}

static void
send_next (gpointer user_data)
{
  AdminBackupJob *self = user_data;
  g_autoptr (AdminProcedure) procedure = admin_procedure_new (admin_connection_get_live_client (self->connection));
  ClusterClient *client = admin_procedure_get_client (procedure);
  ClusterObject *callee = admin_backup_find_type (client);
  GVariant *ticket = self->calls.ticket;

  self->pause_id = 0;
  /* Our job has not begun, and an earlier one is not ours to cancel. */
  if (self->must_cancel && (ticket == NULL || cluster_lookup_flag (ticket, "busy")))
    {
      g_signal_emit_by_name (self, "reported", g_variant_new_parsed ("{'done': <true>}"));
      return;
    }
  if (ticket == NULL && client != NULL && self->resource_path != NULL)
    callee = cluster_client_get_object (client, self->resource_path);
  if (callee == NULL)
    admin_procedure_refuse (procedure, "%s", _ ("The item no longer exists."));
  else
    admin_procedure_add (
      procedure, callee, "Control",
      cluster_backup_job_build_call (&self->calls, cluster_object_get_path (self->node), self->must_cancel), 0);
  self->must_cancel &= callee == NULL;
  admin_procedure_run_async (procedure, self->following, replied_cb, self);
}

static void
admin_backup_job_finalize (GObject *object)
{
  AdminBackupJob *self = ADMIN_BACKUP_JOB (object);

  g_cancellable_cancel (self->following);
  g_object_unref (self->following);
  g_clear_handle_id (&self->pause_id, g_source_remove);
  g_object_unref (self->connection);
  g_object_unref (self->node);
  g_free (self->resource_path);
  cluster_backup_job_clear (&self->calls);
  G_OBJECT_CLASS (admin_backup_job_parent_class)->finalize (object);
}

static void
admin_backup_job_class_init (AdminBackupJobClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_backup_job_finalize;
  g_signal_new ("reported", ADMIN_TYPE_BACKUP_JOB, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_VARIANT);
}

static void
admin_backup_job_init (AdminBackupJob *self)
{
  self->following = g_cancellable_new ();
}

/* @verb is static. @input is an a{sv}. */
AdminBackupJob *
admin_backup_job_start (AdminConnection *connection, ClusterObject *group, const char *verb, GVariant *input)
{
  AdminBackupJob *self = g_object_new (ADMIN_TYPE_BACKUP_JOB, NULL);
  ClusterObject *resource = admin_backup_find_resource (group);
  ClusterNode *node = cluster_group_get_owner (CLUSTER_GROUP (group));
  g_auto (GVariantDict) entries = G_VARIANT_DICT_INIT (input);
  g_autoptr (GVariant) whole = NULL;

  if (node == NULL)
    node = cluster_cluster_get_local_node (cluster_client_get_cluster (cluster_object_get_client (group)));
  g_variant_dict_insert (&entries, "group", "s", cluster_object_get_name (group));
  whole = g_variant_ref_sink (g_variant_dict_end (&entries));
  self->connection = g_object_ref (connection);
  self->node = g_object_ref (CLUSTER_OBJECT (node));
  self->resource_path = resource != NULL ? g_strdup (cluster_object_get_path (resource)) : NULL;
  cluster_backup_job_init (&self->calls, verb, whole);
  send_next (self);
  return self;
}

/* The job is followed until it has ended. */
void
admin_backup_job_cancel (AdminBackupJob *self)
{
  self->must_cancel = TRUE;
}
