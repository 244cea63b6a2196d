/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-job-wait.h"
#include "cluster-outcome-private.h"
#include "cluster-sync.h"

/**
 * ClusterOutcome:
 *
 * The reply to a call that makes changes.
 *
 * When the call returns, the request is durable. If carrying it out takes longer, the outcome has a job, and
 * [method@Cluster.Outcome.wait_async] waits for it to finish.
 */
struct _ClusterOutcome
{
  GObject parent_instance;

  ClusterClient *client;   /* (owned) */
  char *job_path;          /* (owned) (nullable) */
  GVariant *result;        /* (owned): a{sv} */
};

G_DEFINE_FINAL_TYPE (ClusterOutcome, cluster_outcome, G_TYPE_OBJECT)

static void
cluster_outcome_finalize (GObject *object)
{
  ClusterOutcome *self = CLUSTER_OUTCOME (object);

  g_clear_object (&self->client);
  g_free (self->job_path);
  g_clear_pointer (&self->result, g_variant_unref);
  G_OBJECT_CLASS (cluster_outcome_parent_class)->finalize (object);
}

static void
cluster_outcome_class_init (ClusterOutcomeClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_outcome_finalize;
}

static void
cluster_outcome_init (ClusterOutcome *self)
{
}

/*
 * cluster_outcome_new:
 * @reply: (oa{sv}) of a changing method, or () of one that only sets something going
 *
 * Returns: (transfer full): the outcome; %CLUSTER_ERROR_INCOMPATIBLE for any other reply
 */
ClusterOutcome *
cluster_outcome_new (ClusterClient  *client,
                     GVariant       *reply,
                     GError        **error)
{
  g_autoptr(ClusterOutcome) self = g_object_new (CLUSTER_TYPE_OUTCOME, NULL);
  const char *job_path = "/";

  self->client = g_object_ref (client);
  if (g_variant_is_of_type (reply, G_VARIANT_TYPE ("(oa{sv})")))
    g_variant_get (reply, "(&o@a{sv})", &job_path, &self->result);
  else if (g_variant_is_of_type (reply, G_VARIANT_TYPE_UNIT))
    self->result = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  else
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("The method returns %s, which is not the result of a change. Call it with the query functions"),
                   g_variant_get_type_string (reply));
      return NULL;
    }
  /* Serialized, it keeps its texts at one place for good. */
  g_variant_get_data (self->result);
  self->job_path = g_str_equal (job_path, "/") ? NULL : g_strdup (job_path);
  return g_steal_pointer (&self);
}

/**
 * cluster_outcome_get_job_path:
 * @self: an outcome
 *
 * Gets the path of the job that tracks the remaining work.
 *
 * Returns: (transfer none) (nullable): the path of a [class@Cluster.Job], or %NULL if no work remains
 */
const char *
cluster_outcome_get_job_path (ClusterOutcome *self)
{
  g_return_val_if_fail (CLUSTER_IS_OUTCOME (self), NULL);
  return self->job_path;
}

/**
 * cluster_outcome_get_object_path:
 * @self: an outcome
 *
 * Gets the path of the object that the call created. Use [method@Cluster.Client.fetch_object_async] to get the
 * object.
 *
 * Returns: (transfer none) (nullable): the path, or %NULL if the call created no object
 */
const char *
cluster_outcome_get_object_path (ClusterOutcome *self)
{
  const char *path = NULL;

  g_return_val_if_fail (CLUSTER_IS_OUTCOME (self), NULL);
  g_variant_lookup (self->result, "object", "&o", &path);
  return path;
}

/**
 * cluster_outcome_get_revision:
 * @self: an outcome
 *
 * Gets the revision of the cluster database that contains the change.
 *
 * Returns: the revision, or 0 if nothing was changed
 */
guint64
cluster_outcome_get_revision (ClusterOutcome *self)
{
  guint64 revision = 0;

  g_return_val_if_fail (CLUSTER_IS_OUTCOME (self), 0);
  g_variant_lookup (self->result, "revision", "t", &revision);
  return revision;
}

/**
 * cluster_outcome_get_plan:
 * @self: an outcome
 *
 * Gets the plan that was requested with the option `plan`.
 *
 * Returns: (transfer full) (nullable): the plan as an `a{sv}`, or %NULL if none was requested
 */
GVariant *
cluster_outcome_get_plan (ClusterOutcome *self)
{
  g_return_val_if_fail (CLUSTER_IS_OUTCOME (self), NULL);
  return g_variant_lookup_value (self->result, "plan", G_VARIANT_TYPE_VARDICT);
}

/**
 * cluster_outcome_get_result:
 * @self: an outcome
 *
 * Gets the complete result of the call.
 *
 * Returns: (transfer none): an `a{sv}`
 */
GVariant *
cluster_outcome_get_result (ClusterOutcome *self)
{
  g_return_val_if_fail (CLUSTER_IS_OUTCOME (self), NULL);
  return self->result;
}

/**
 * cluster_outcome_wait_async:
 * @self: an outcome
 * @cancellable: (nullable): cancels the wait, but not the job
 * @callback: called when the job has finished
 * @user_data: data for @callback
 *
 * Waits for the job to finish, if there is one. There is no timeout, because the job has its own deadline.
 */
void
cluster_outcome_wait_async (ClusterOutcome      *self,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_OUTCOME (self));
  cluster_job_wait_path_async (self->client, self->job_path, self, cancellable, callback, user_data);
}

/**
 * cluster_outcome_wait_finish:
 * @self: an outcome
 * @result: the result that was passed to the callback
 * @error: the job's error; %CLUSTER_ERROR_IN_DOUBT if the service stopped during the wait or no longer knows the
 *   job; %G_IO_ERROR_CANCELLED
 *
 * Finishes [method@Cluster.Outcome.wait_async].
 *
 * Returns: %TRUE if the job succeeded
 */
gboolean
cluster_outcome_wait_finish (ClusterOutcome  *self,
                             GAsyncResult    *result,
                             GError         **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), FALSE);
  return g_task_propagate_boolean (G_TASK (result), error);
}

/**
 * cluster_outcome_wait_sync:
 * @self: an outcome
 * @cancellable: (nullable): cancels the wait, but not the job
 * @error: the errors of [method@Cluster.Outcome.wait_finish]
 *
 * Blocks until the job has finished.
 *
 * Returns: %TRUE if the job succeeded
 */
gboolean
cluster_outcome_wait_sync (ClusterOutcome  *self,
                           GCancellable    *cancellable,
                           GError         **error)
{
  g_auto(ClusterSync) sync = { 0 };

  g_return_val_if_fail (CLUSTER_IS_OUTCOME (self), FALSE);
  cluster_sync_begin (&sync);
  cluster_outcome_wait_async (self, cancellable, cluster_sync_done_cb, &sync);
  return cluster_outcome_wait_finish (self, cluster_sync_wait (&sync), error);
}
