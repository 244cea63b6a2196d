/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-client-private.h"
#include "cluster-job-result.h"
#include "cluster-job-wait.h"
#include "cluster-subscription.h"
#include "cluster-translate.h"

/*
 * Waiting for a job. It listens first and asks afterwards, so that a job which ends at any moment, also before the call that began it has returned, is
 * not missed; and it does so beside the client's model, so that it also works in a main context of its own.
 */
typedef struct
{
  GDBusConnection *connection;   /* (owned) */
  char *path;                    /* (owned) */
  char *owner;                   /* (owned): the service instance that does the job */
  ClusterSubscription *finished; /* (owned) (nullable) */
  ClusterSubscription *watch;    /* (owned) (nullable): of the owner */
  GSource *cancelled;            /* (owned) (nullable) */
  GSource *closed;               /* (owned) */
} JobWait;

/* How often it looks whether the connection still exists: GDBus tells that only to the context in which the connection was made. */
#define CLOSED_CHECK_S 1

static void
job_wait_stop (JobWait *wait)
{
  g_clear_pointer (&wait->finished, cluster_subscription_free);
  g_clear_pointer (&wait->watch, cluster_subscription_free);
  if (wait->cancelled != NULL)
    g_source_destroy (wait->cancelled);
  if (wait->closed != NULL)
    g_source_destroy (wait->closed);
  g_clear_pointer (&wait->cancelled, g_source_unref);
  g_clear_pointer (&wait->closed, g_source_unref);
}

static void
job_wait_free (JobWait *wait)
{
  job_wait_stop (wait);
  g_object_unref (wait->connection);
  g_free (wait->path);
  g_free (wait->owner);
  g_free (wait);
}

/* The first news wins; it releases what listens, and with it the references to the task. */
static void
job_wait_end (GTask  *borrowed_task,
              GError *error)
{
  g_autoptr(GTask) task = g_object_ref (borrowed_task);
  g_autoptr(GError) owned = error;
  JobWait *wait = g_task_get_task_data (task);

  if (wait->closed == NULL)
    return;
  job_wait_stop (wait);
  if (owned != NULL)
    g_task_return_error (task, g_steal_pointer (&owned));
  else
    g_task_return_boolean (task, TRUE);
}

static GError *
service_gone_error (void)
{
  return g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT,
                              _("The cluster service stopped during the operation, so the result is unknown. Check the "
                                "state of the object"));
}

static void
finished_cb (GDBusConnection *connection,
             const char      *sender,
             const char      *path,
             const char      *interface,
             const char      *signal_name,
             GVariant        *parameters,
             gpointer         user_data)
{
  g_autoptr(GVariant) translated = cluster_translate_value (parameters);
  const char *name, *message;
  gboolean ok;

  if (!g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(bss)")))
    return;
  g_variant_get (translated, "(b&s&s)", &ok, &name, &message);
  job_wait_end (user_data, ok ? NULL : cluster_fault_new (name, message));
}

static void
owner_changed_cb (GDBusConnection *connection,
                  const char      *sender,
                  const char      *path,
                  const char      *interface,
                  const char      *signal_name,
                  GVariant        *parameters,
                  gpointer         user_data)
{
  job_wait_end (user_data, service_gone_error ());
}

static gboolean
cancelled_cb (GCancellable *cancellable,
              gpointer      user_data)
{
  job_wait_end (user_data, g_error_new_literal (G_IO_ERROR, G_IO_ERROR_CANCELLED, _("Stopped waiting. The operation is still "
                                                                                    "running")));
  return G_SOURCE_REMOVE;
}

static gboolean
check_closed_cb (gpointer user_data)
{
  JobWait *wait = g_task_get_task_data (user_data);

  if (!g_dbus_connection_is_closed (wait->connection))
    return G_SOURCE_CONTINUE;
  job_wait_end (user_data, service_gone_error ());
  return G_SOURCE_REMOVE;
}

/* Takes what the job says of itself; a running one will tell later. */
static void
judge_properties (GTask    *task,
                  GVariant *properties)
{
  g_autoptr(GVariant) result = cluster_job_result_read (properties);
  const char *name, *message;
  gboolean ok;

  if (result == NULL)
    return;
  g_variant_get (result, "(b&s&s)", &ok, &name, &message);
  if (*message == '\0')
    g_variant_lookup (properties, "State", "&s", &message);
  job_wait_end (task, ok ? NULL : cluster_fault_new (name, message));
}

static void
got_properties_cb (GObject      *source,
                   GAsyncResult *result,
                   gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);
  g_autoptr(GVariant) properties = NULL;

  if (reply != NULL)
    {
      properties = g_variant_get_child_value (reply, 0);
      judge_properties (task, properties);
      return;
    }
  error = cluster_fault_translate (g_steal_pointer (&error), CLUSTER_CALL_CHANGES);
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY))
    {
      g_clear_error (&error);
      error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT,
                                   _("The cluster service no longer has a record of the operation. Check the state of "
                                     "the object"));
    }
  job_wait_end (task, g_steal_pointer (&error));
}

static void
job_wait_listen (GTask *task)
{
  JobWait *wait = g_task_get_task_data (task);
  GCancellable *cancellable = g_task_get_cancellable (task);
  const ClusterSignalMatch finished = { wait->owner, "org.cluster.Job", "Finished", wait->path, NULL };
  const ClusterSignalMatch owner_changed = { "org.freedesktop.DBus", "org.freedesktop.DBus", "NameOwnerChanged", "/org/freedesktop/DBus", CLUSTER_SERVICE_NAME };

  wait->finished = cluster_subscription_new (wait->connection, &finished, finished_cb, g_object_ref (task), g_object_unref);
  wait->watch = cluster_subscription_new (wait->connection, &owner_changed, owner_changed_cb, g_object_ref (task), g_object_unref);
  wait->closed = g_timeout_source_new_seconds (CLOSED_CHECK_S);
  g_source_set_callback (wait->closed, check_closed_cb, g_object_ref (task), g_object_unref);
  g_source_attach (wait->closed, g_task_get_context (task));
  if (cancellable != NULL)
    {
      wait->cancelled = g_cancellable_source_new (cancellable);
      g_source_set_callback (wait->cancelled, G_SOURCE_FUNC (cancelled_cb), g_object_ref (task), g_object_unref);
      g_source_attach (wait->cancelled, g_task_get_context (task));
    }
}

/*
 * cluster_job_wait_path_async:
 * @job_path: (nullable): %NULL: there is nothing to wait for
 * @source: (type GObject.Object): source object of the task that @callback gets, whose value is a boolean
 */
void
cluster_job_wait_path_async (ClusterClient       *client,
                             const char          *job_path,
                             gpointer             source,
                             GCancellable        *cancellable,
                             GAsyncReadyCallback  callback,
                             gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (source, cancellable, callback, user_data);
  const char *owner = client != NULL ? cluster_client_peek_owner (client) : NULL;
  JobWait *wait;

  /* Cancellation is told by its own source, with words of its own. */
  g_task_set_check_cancellable (task, FALSE);
  if (job_path == NULL)
    {
      g_task_return_boolean (task, TRUE);
      return;
    }
  if (owner == NULL)
    {
      g_task_return_error (task, service_gone_error ());
      return;
    }

  wait = g_new0 (JobWait, 1);
  wait->connection = g_object_ref (cluster_client_get_connection (client));
  wait->path = g_strdup (job_path);
  wait->owner = g_strdup (owner);
  g_task_set_task_data (task, wait, (GDestroyNotify) job_wait_free);
  job_wait_listen (task);
  g_dbus_connection_call (wait->connection, wait->owner, wait->path, "org.freedesktop.DBus.Properties", "GetAll",
                          g_variant_new ("(s)", "org.cluster.Job"), G_VARIANT_TYPE ("(a{sv})"), G_DBUS_CALL_FLAGS_NO_AUTO_START,
                          CLUSTER_CALL_TIMEOUT_MS, NULL, got_properties_cb, g_object_ref (task));
}
