/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-client.h"
#include "cluster-object-make.h"

static void
fetched_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  ClusterObject *object = cluster_client_fetch_object_finish (CLUSTER_CLIENT (source), result, &error);

  if (object != NULL)
    g_task_return_pointer (task, object, g_object_unref);
  else
    g_task_return_error (task, error);
}

static void
made_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (source));
  const char *path;

  if (outcome == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  path = cluster_outcome_get_object_path (outcome);
  if (path == NULL || client == NULL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                               _("The call did not create an object. With the “plan” option, use "
                                 "cluster_object_call_async()"));
      return;
    }
  cluster_client_fetch_object_async (client, path, g_task_get_cancellable (task), fetched_cb, g_object_ref (task));
}

/*
 * cluster_object_make_async:
 * @method: a method that makes an object
 * @source: (type GObject.Object): source object of the task that @callback gets, whose value is the new #ClusterObject
 *
 * Calls @method, then gets the object it made, so that the caller need not wait for the news of it.
 */
void
cluster_object_make_async (ClusterObject       *self,
                           const char          *method,
                           GVariant            *arguments,
                           GVariant            *options,
                           gpointer             source,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (source, cancellable, callback, user_data);

  cluster_object_call_async (self, method, arguments, options, cancellable, made_cb, g_steal_pointer (&task));
}
