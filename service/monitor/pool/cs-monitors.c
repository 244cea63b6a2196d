/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-monitors.h"

G_DEFINE_ABSTRACT_TYPE (CsMonitors, cs_monitors, G_TYPE_OBJECT)

static void
cs_monitors_class_init (CsMonitorsClass *class)
{
  GType type = G_TYPE_FROM_CLASS (class);

  g_signal_new ("report", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  g_signal_new ("type", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_VARIANT);
  g_signal_new ("types-known", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("quorum-lost", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_STRING, G_TYPE_STRING);
  g_signal_new ("asked", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
}

static void
cs_monitors_init (CsMonitors *self)
{
}

/**
 * cs_monitors_start_async:
 * @self: new ones
 * @cancellable: (nullable): gives up waiting
 * @callback: called when orders may be given
 * @user_data: for @callback
 *
 * Begins. Resource types follow by signals, and reports of what ran before, the last of which is `settled`.
 */
void
cs_monitors_start_async (CsMonitors          *self,
                         GCancellable        *cancellable,
                         GAsyncReadyCallback  callback,
                         gpointer             user_data)
{
  CS_MONITORS_GET_CLASS (self)->start_async (self, cancellable, callback, user_data);
}

/**
 * cs_monitors_start_finish:
 * @self: monitors
 * @result: what the callback got
 * @error: why not
 *
 * Returns: whether they were started
 */
gboolean
cs_monitors_start_finish (CsMonitors    *self,
                          GAsyncResult  *result,
                          GError       **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

/**
 * cs_monitors_keep:
 * @self: monitors
 * @types: names of types
 *
 * Resources of these types may come to this node at any time: it is to be ready for them.
 */
void
cs_monitors_keep (CsMonitors        *self,
                  const char *const *types)
{
  if (CS_MONITORS_GET_CLASS (self)->keep != NULL)
    CS_MONITORS_GET_CLASS (self)->keep (self, types);
}

/**
 * cs_monitors_give:
 * @self: started ones
 * @order: (transfer full): what to do
 *
 * Has it done. Reports follow.
 */
void
cs_monitors_give (CsMonitors *self,
                  CsOrder    *order)
{
  CS_MONITORS_GET_CLASS (self)->give (self, order);
}

/**
 * cs_monitors_control_async:
 * @self: started ones
 * @type_name: a type
 * @resource_id: (nullable): a resource of that type; %NULL: asks the type
 * @config: (nullable): the resource's configuration as in #CsOrder
 * @verb: what to do
 * @input: `a{sv}`; a floating reference is taken over
 * @timeout_ms: the longest to wait
 * @cancellable: (nullable): gives up waiting
 * @callback: called in the thread's default context
 * @user_data: for @callback
 *
 * Asks the module of a type for something of its own.
 */
void
cs_monitors_control_async (CsMonitors          *self,
                           const char          *type_name,
                           const char          *resource_id,
                           GVariant            *config,
                           const char          *verb,
                           GVariant            *input,
                           guint                timeout_ms,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  CS_MONITORS_GET_CLASS (self)->control_async (self, type_name, resource_id, config, verb, input, timeout_ms, cancellable, callback, user_data);
}

/**
 * cs_monitors_control_finish:
 * @self: monitors
 * @result: what the callback got
 * @error: %CLUSTER_ERROR_UNSUPPORTED: the module does not know the verb; %CLUSTER_ERROR_TIMED_OUT; %CLUSTER_ERROR_MODULE_FAILED: anything else that
 *   went wrong in it
 *
 * Returns: (transfer full): `a{sv}`: what the module answered
 */
GVariant *
cs_monitors_control_finish (CsMonitors    *self,
                            GAsyncResult  *result,
                            GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}
