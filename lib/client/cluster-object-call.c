/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-client-private.h"
#include "cluster-object-private.h"
#include "cluster-outcome-private.h"

static guint
count_arguments (GDBusArgInfo **arguments)
{
  guint n = 0;

  while (arguments != NULL && arguments[n] != NULL)
    n++;
  return n;
}

static char *
build_signature (GDBusArgInfo **arguments)
{
  GString *signature = g_string_new ("(");

  for (guint i = 0; arguments != NULL && arguments[i] != NULL; i++)
    g_string_append (signature, arguments[i]->signature);
  g_string_append_c (signature, ')');
  return g_string_free (signature, FALSE);
}

/* Whether the method wants one dictionary more than was given: its options. A method that this library does not know is taken at its caller's word. */
static gboolean
wants_options (GDBusMethodInfo *method,
               guint            n_given,
               gboolean         has_options)
{
  guint n;

  if (method == NULL)
    return has_options;
  n = count_arguments (method->in_args);
  return n == n_given + 1 && strcmp (method->in_args[n - 1]->signature, "a{sv}") == 0;
}

/*
 * Joins arguments and options to the parameters of the method.
 *
 * Returns: (transfer full): not floating; %NULL with CLUSTER_ERROR_INVALID_ARGUMENT when they do not fit it
 */
static GVariant *
build_parameters (const ClusterLayout  *layout,
                  const char           *method_name,
                  GVariant             *arguments,
                  GVariant             *options,
                  GError              **error)
{
  GDBusMethodInfo *method = g_dbus_interface_info_lookup_method ((GDBusInterfaceInfo *) layout->info, method_name);
  guint n = arguments != NULL ? g_variant_n_children (arguments) : 0;
  g_autoptr(GPtrArray) children = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  g_autoptr(GVariant) parameters = NULL;
  g_autofree char *signature = NULL;
  gboolean with_options = wants_options (method, n, options != NULL);

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (children, g_variant_get_child_value (arguments, i));
  if (with_options)
    g_ptr_array_add (children, options != NULL ? g_variant_ref (options) : g_variant_ref_sink (g_variant_new ("a{sv}", NULL)));
  parameters = g_variant_ref_sink (g_variant_new_tuple ((GVariant **) children->pdata, children->len));
  if (method == NULL)
    return g_steal_pointer (&parameters);

  signature = build_signature (method->in_args);
  if ((options != NULL && !with_options) || !g_variant_is_of_type (parameters, G_VARIANT_TYPE (signature)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("%s.%s takes arguments of type %s, not %s. See the D-Bus API reference"),
                   layout->info->name, method_name, signature, g_variant_get_type_string (parameters));
      return NULL;
    }
  return g_steal_pointer (&parameters);
}

static ClusterClient *
get_live_client (ClusterObject  *self,
                 GError        **error)
{
  ClusterClient *client = cluster_object_get_client (self);

  if (client == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                 _("The connection that “%s” belongs to is closed. Reconnect to the cluster"), cluster_object_get_name (self));
  return client;
}

/* Returns: (transfer full) (nullable): what the method answers; NULL for one that this library does not know */
static GVariantType *
find_reply_type (const ClusterLayout *layout,
                 const char          *method_name)
{
  GDBusMethodInfo *method = g_dbus_interface_info_lookup_method ((GDBusInterfaceInfo *) layout->info, method_name);
  g_autofree char *signature = NULL;

  if (method == NULL)
    return NULL;
  signature = build_signature (method->out_args);
  return g_variant_type_new (signature);
}

static GVariant *
sink_or_null (GVariant *variant)
{
  return variant != NULL ? g_variant_ref_sink (variant) : NULL;
}

static void
replied_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  ClusterCallKind kind = GPOINTER_TO_UINT (g_task_get_task_data (task));
  GError *error = NULL;
  GVariant *reply = cluster_client_invoke_finish (CLUSTER_CLIENT (source), result, kind, &error);
  ClusterOutcome *outcome;

  if (reply == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  if (kind == CLUSTER_CALL_READS)
    {
      g_task_return_pointer (task, reply, (GDestroyNotify) g_variant_unref);
      return;
    }
  outcome = cluster_outcome_new (CLUSTER_CLIENT (source), reply, &error);
  g_variant_unref (reply);
  if (outcome != NULL)
    g_task_return_pointer (task, outcome, g_object_unref);
  else
    g_task_return_error (task, error);
}

static void
start_call (ClusterObject       *self,
            ClusterCallKind      kind,
            const char          *method,
            GVariant            *arguments,
            GVariant            *options,
            GCancellable        *cancellable,
            GAsyncReadyCallback  callback,
            gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, cancellable, callback, user_data);
  g_autoptr(GVariant) sunk_arguments = sink_or_null (arguments);
  g_autoptr(GVariant) sunk_options = sink_or_null (options);
  g_autoptr(GVariant) parameters = NULL;
  g_autoptr(GVariantType) reply_type = find_reply_type (cluster_object_get_layout (self), method);
  ClusterClient *client;
  GError *error = NULL;

  g_task_set_task_data (task, GUINT_TO_POINTER (kind), NULL);
  client = get_live_client (self, &error);
  if (client != NULL)
    parameters = build_parameters (cluster_object_get_layout (self), method, sunk_arguments, sunk_options, &error);
  if (parameters == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  cluster_client_invoke_async (client, cluster_object_get_path (self), cluster_object_get_interface (self), method, parameters, reply_type,
                               cancellable, replied_cb, g_steal_pointer (&task));
}

static GVariant *
run_call (ClusterObject    *self,
          ClusterCallKind   kind,
          const char       *method,
          GVariant         *arguments,
          GVariant         *options,
          GCancellable     *cancellable,
          GError          **error)
{
  g_autoptr(GVariant) sunk_arguments = sink_or_null (arguments);
  g_autoptr(GVariant) sunk_options = sink_or_null (options);
  g_autoptr(GVariant) parameters = NULL;
  g_autoptr(GVariantType) reply_type = find_reply_type (cluster_object_get_layout (self), method);
  ClusterClient *client = get_live_client (self, error);

  if (client == NULL)
    return NULL;
  parameters = build_parameters (cluster_object_get_layout (self), method, sunk_arguments, sunk_options, error);
  if (parameters == NULL)
    return NULL;
  return cluster_client_invoke_sync (client, cluster_object_get_path (self), cluster_object_get_interface (self), method, parameters, reply_type,
                                     kind, cancellable, error);
}

/**
 * cluster_object_call_async:
 * @self: an object
 * @method: the name of a D-Bus method that makes changes, such as `SetProperties`
 * @arguments: (nullable): a tuple of the method's arguments without the options; %NULL for none
 * @options: (nullable): an `a{sv}` with `reason` (s), `plan` (b), `expect-revision` (t), `request-id` (s),
 *   `timeout-ms` (u), `confirm` (s) or method-specific options; %NULL for none
 * @cancellable: (nullable): cancels the wait for the reply; the change may still be made
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Calls any D-Bus method of the object that makes changes. @arguments and @options are consumed if they are
 * floating.
 *
 * The service replies when the request is durable. The call times out after one minute, or after ten if the client
 * is [property@Cluster.Client:interactive].
 */
void
cluster_object_call_async (ClusterObject       *self,
                           const char          *method,
                           GVariant            *arguments,
                           GVariant            *options,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_OBJECT (self));
  g_return_if_fail (method != NULL);
  start_call (self, CLUSTER_CALL_CHANGES, method, arguments, options, cancellable, callback, user_data);
}

/**
 * cluster_object_call_finish:
 * @self: an object
 * @result: the result that was passed to the callback
 * @error: an error from the service; %CLUSTER_ERROR_IN_DOUBT if the reply was lost;
 *   %CLUSTER_ERROR_INVALID_ARGUMENT, without a call to the service, if the arguments do not match the method
 *
 * Finishes [method@Cluster.Object.call_async].
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_object_call_finish (ClusterObject  *self,
                            GAsyncResult   *result,
                            GError        **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * cluster_object_call_sync:
 * @self: an object
 * @method: the name of a D-Bus method that makes changes
 * @arguments: (nullable): a tuple of the method's arguments without the options
 * @options: (nullable): an `a{sv}` of options
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Calls any D-Bus method of the object that makes changes, and blocks until the request is durable. See
 * [method@Cluster.Object.call_async].
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_object_call_sync (ClusterObject  *self,
                          const char     *method,
                          GVariant       *arguments,
                          GVariant       *options,
                          GCancellable   *cancellable,
                          GError        **error)
{
  g_autoptr(GVariant) reply = NULL;

  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  g_return_val_if_fail (method != NULL, NULL);
  reply = run_call (self, CLUSTER_CALL_CHANGES, method, arguments, options, cancellable, error);
  return reply != NULL ? cluster_outcome_new (cluster_object_get_client (self), reply, error) : NULL;
}

/**
 * cluster_object_query_async:
 * @self: an object
 * @method: the name of a read-only D-Bus method, such as `Explain`
 * @arguments: (nullable): a tuple of the method's arguments without the options; %NULL for none
 * @options: (nullable): an `a{sv}`; %NULL for none
 * @cancellable: (nullable): cancels the wait
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Calls any read-only D-Bus method of the object. @arguments and @options are consumed if they are floating.
 */
void
cluster_object_query_async (ClusterObject       *self,
                            const char          *method,
                            GVariant            *arguments,
                            GVariant            *options,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_OBJECT (self));
  g_return_if_fail (method != NULL);
  start_call (self, CLUSTER_CALL_READS, method, arguments, options, cancellable, callback, user_data);
}

/**
 * cluster_object_query_finish:
 * @self: an object
 * @result: the result that was passed to the callback
 * @error: an error from the service; %CLUSTER_ERROR_TIMED_OUT if the reply was lost
 *
 * Finishes [method@Cluster.Object.query_async].
 *
 * Returns: (transfer full): a tuple of the method's return values
 */
GVariant *
cluster_object_query_finish (ClusterObject  *self,
                             GAsyncResult   *result,
                             GError        **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * cluster_object_query_sync:
 * @self: an object
 * @method: the name of a read-only D-Bus method
 * @arguments: (nullable): a tuple of the method's arguments without the options
 * @options: (nullable): an `a{sv}` of options
 * @cancellable: (nullable): cancels the wait
 * @error: the errors of [method@Cluster.Object.query_finish]
 *
 * Calls any read-only D-Bus method of the object, and blocks until the reply arrives.
 *
 * Returns: (transfer full): a tuple of the method's return values
 */
GVariant *
cluster_object_query_sync (ClusterObject  *self,
                           const char     *method,
                           GVariant       *arguments,
                           GVariant       *options,
                           GCancellable   *cancellable,
                           GError        **error)
{
  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  g_return_val_if_fail (method != NULL, NULL);
  return run_call (self, CLUSTER_CALL_READS, method, arguments, options, cancellable, error);
}
