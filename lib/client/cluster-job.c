/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client-private.h"
#include "cluster-interface-info.h"
#include "cluster-job.h"
#include "cluster-job-wait.h"
#include "cluster-object-private.h"
#include "cluster-sync.h"
#include "cluster-translate.h"

/**
 * ClusterJob:
 *
 * A long-running operation. A job remains available for a few minutes after it has finished.
 */
struct _ClusterJob
{
  ClusterObject parent_instance;
};

enum
{
  SIGNAL_FINISHED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (ClusterJob, cluster_job, CLUSTER_TYPE_OBJECT)

static void
cluster_job_class_init (ClusterJobClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_job_interface);

  /**
   * ClusterJob::finished:
   * @self: a job
   * @error: (nullable): the error, or %NULL on success
   *
   * Emitted when the job has finished.
   */
  signals[SIGNAL_FINISHED] = g_signal_new ("finished", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                           G_TYPE_NONE, 1, G_TYPE_ERROR);
}

static void
cluster_job_init (ClusterJob *self)
{
}

/*
 * cluster_job_take_end:
 * @parameters: (bss): as of the signal on the bus
 */
void
cluster_job_take_end (ClusterJob *self,
                      GVariant   *parameters)
{
  g_autoptr(GVariant) translated = cluster_translate_value (parameters);
  g_autoptr(GError) error = NULL;
  const char *name, *message;
  gboolean ok;

  g_variant_get (translated, "(b&s&s)", &ok, &name, &message);
  if (!ok)
    error = cluster_fault_new (name, message);
  g_signal_emit (self, signals[SIGNAL_FINISHED], 0, error);
}

/**
 * cluster_job_get_kind:
 * @self: a job
 *
 * Gets the kind of operation.
 *
 * Returns: (transfer none) (nullable): a value such as `online` or `move`; valid until the main context runs again
 */
const char *
cluster_job_get_kind (ClusterJob *self)
{
  g_return_val_if_fail (CLUSTER_IS_JOB (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "Kind");
}

/**
 * cluster_job_get_state:
 * @self: a job
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): `running`, `done`, `failed` or `cancelled`; valid until the main context runs again
 */
const char *
cluster_job_get_state (ClusterJob *self)
{
  g_return_val_if_fail (CLUSTER_IS_JOB (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}

/**
 * cluster_job_get_phase:
 * @self: a job
 *
 * Gets a description of the current step.
 *
 * Returns: (transfer none) (nullable): human-readable text; valid until the main context runs again
 */
const char *
cluster_job_get_phase (ClusterJob *self)
{
  g_return_val_if_fail (CLUSTER_IS_JOB (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "Phase");
}

/**
 * cluster_job_get_progress:
 * @self: a job
 *
 * Gets the progress of the job.
 *
 * Returns: 0 to 1
 */
double
cluster_job_get_progress (ClusterJob *self)
{
  g_autoptr(GVariant) progress = NULL;

  g_return_val_if_fail (CLUSTER_IS_JOB (self), 0);
  progress = cluster_object_get_value (CLUSTER_OBJECT (self), "Progress");
  return progress != NULL ? g_variant_get_double (progress) : 0;
}

/**
 * cluster_job_get_target:
 * @self: a job
 *
 * Gets the object that the job works on.
 *
 * Returns: (transfer none) (nullable): the object, or %NULL if it no longer exists
 */
ClusterObject *
cluster_job_get_target (ClusterJob *self)
{
  g_return_val_if_fail (CLUSTER_IS_JOB (self), NULL);
  return cluster_object_peek_object (CLUSTER_OBJECT (self), "Target", CLUSTER_TYPE_OBJECT);
}

/**
 * cluster_job_wait_async:
 * @self: a job
 * @cancellable: (nullable): cancels the wait, but not the job
 * @callback: called when the job has finished
 * @user_data: data for @callback
 *
 * Waits for the job to finish, or completes immediately if it already has. There is no timeout, because the job has
 * its own deadline.
 */
void
cluster_job_wait_async (ClusterJob          *self,
                        GCancellable        *cancellable,
                        GAsyncReadyCallback  callback,
                        gpointer             user_data)
{
  ClusterObject *object = (ClusterObject *) self;

  g_return_if_fail (CLUSTER_IS_JOB (self));
  cluster_job_wait_path_async (cluster_object_get_client (object), cluster_object_get_path (object), self, cancellable, callback, user_data);
}

/**
 * cluster_job_wait_finish:
 * @self: a job
 * @result: the result that was passed to the callback
 * @error: the job's error; %CLUSTER_ERROR_IN_DOUBT if the service stopped during the wait or no longer knows the
 *   job; %G_IO_ERROR_CANCELLED
 *
 * Finishes [method@Cluster.Job.wait_async].
 *
 * Returns: %TRUE if the job succeeded
 */
gboolean
cluster_job_wait_finish (ClusterJob    *self,
                         GAsyncResult  *result,
                         GError       **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), FALSE);
  return g_task_propagate_boolean (G_TASK (result), error);
}

/**
 * cluster_job_wait_sync:
 * @self: a job
 * @cancellable: (nullable): cancels the wait, but not the job
 * @error: the errors of [method@Cluster.Job.wait_finish]
 *
 * Blocks until the job has finished.
 *
 * Returns: %TRUE if the job succeeded
 */
gboolean
cluster_job_wait_sync (ClusterJob    *self,
                       GCancellable  *cancellable,
                       GError       **error)
{
  g_auto(ClusterSync) sync = { 0 };

  g_return_val_if_fail (CLUSTER_IS_JOB (self), FALSE);
  cluster_sync_begin (&sync);
  cluster_job_wait_async (self, cancellable, cluster_sync_done_cb, &sync);
  return cluster_job_wait_finish (self, cluster_sync_wait (&sync), error);
}
