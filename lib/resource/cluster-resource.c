/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-resource-private.h"

/**
 * cluster_resource_get_id:
 * @resource: a resource
 *
 * Returns: (transfer none): its id, 16 hexadecimal digits, the same for life and on every node
 */
const char *
cluster_resource_get_id (ClusterResource *resource)
{
  return resource->id;
}

/**
 * cluster_resource_get_name:
 * @resource: a resource
 *
 * Returns: (transfer none): its name for people, as it was when the resource was last started
 */
const char *
cluster_resource_get_name (ClusterResource *resource)
{
  return resource->name;
}

/**
 * cluster_resource_get_type_name:
 * @resource: a resource
 *
 * Returns: (transfer none): the name of its type; tells a module that serves several which one is meant
 */
const char *
cluster_resource_get_type_name (ClusterResource *resource)
{
  return resource->type_name;
}

/**
 * cluster_resource_get_group_name:
 * @resource: a resource
 *
 * Returns: (transfer none): the name of its group
 */
const char *
cluster_resource_get_group_name (ClusterResource *resource)
{
  return resource->group_name;
}

/**
 * cluster_resource_get_node_name:
 * @resource: a resource
 *
 * Returns: (transfer none): the name of the node this runs on
 */
const char *
cluster_resource_get_node_name (ClusterResource *resource)
{
  return resource->node_name;
}

/**
 * cluster_resource_get_instance:
 * @resource: a resource
 *
 * Returns: (transfer none): what the module's @open returned
 */
gpointer
cluster_resource_get_instance (ClusterResource *resource)
{
  return resource->instance;
}

/**
 * cluster_resource_get_property:
 * @resource: a resource
 * @name: a private property
 *
 * The value may change while a resource is online, unless its flag says restart-needed: read it when it is needed.
 *
 * Returns: (transfer full) (nullable): its value, the default of the table when nobody set it; %NULL when it has neither
 */
GVariant *
cluster_resource_get_property (ClusterResource *resource,
                               const char      *name)
{
  GVariant *value;

  g_mutex_lock (&resource->lock);
  value = g_hash_table_lookup (resource->properties, name);
  if (value != NULL)
    g_variant_ref (value);
  g_mutex_unlock (&resource->lock);
  return value;
}

/**
 * cluster_resource_dup_string:
 * @resource: a resource
 * @name: a private property of type `s`
 *
 * Returns: (transfer full) (nullable): its value; %NULL when it is unset or of another type
 */
char *
cluster_resource_dup_string (ClusterResource *resource,
                             const char      *name)
{
  g_autoptr(GVariant) value = cluster_resource_get_property (resource, name);

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return NULL;
  return g_variant_dup_string (value, NULL);
}

/**
 * cluster_resource_dup_strv:
 * @resource: a resource
 * @name: a private property of type `as`
 *
 * Returns: (transfer full): its value; empty when it is unset or of another type
 */
char **
cluster_resource_dup_strv (ClusterResource *resource,
                           const char      *name)
{
  g_autoptr(GVariant) value = cluster_resource_get_property (resource, name);

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY))
    return g_new0 (char *, 1);
  return g_variant_dup_strv (value, NULL);
}

/**
 * cluster_resource_get_boolean:
 * @resource: a resource
 * @name: a private property of type `b`
 *
 * Returns: its value; %FALSE when it is unset or of another type
 */
gboolean
cluster_resource_get_boolean (ClusterResource *resource,
                              const char      *name)
{
  g_autoptr(GVariant) value = cluster_resource_get_property (resource, name);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value);
}

/**
 * cluster_resource_get_integer:
 * @resource: a resource
 * @name: a private property of type `u`, `i`, `t` or `x`
 *
 * Returns: its value, a `t` above %G_MAXINT64 as %G_MAXINT64; 0 when it is unset or of another type
 */
gint64
cluster_resource_get_integer (ClusterResource *resource,
                              const char      *name)
{
  g_autoptr(GVariant) value = cluster_resource_get_property (resource, name);

  if (value == NULL)
    return 0;
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32))
    return g_variant_get_uint32 (value);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_INT32))
    return g_variant_get_int32 (value);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64))
    return (gint64) MIN (g_variant_get_uint64 (value), (guint64) G_MAXINT64);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_INT64))
    return g_variant_get_int64 (value);
  return 0;
}

/**
 * cluster_resource_get_pending_timeout_ms:
 * @resource: a resource
 *
 * Returns: the milliseconds that may pass between two cluster_resource_report() while it is pending
 */
guint
cluster_resource_get_pending_timeout_ms (ClusterResource *resource)
{
  guint timeout_ms;

  g_mutex_lock (&resource->lock);
  timeout_ms = resource->pending_timeout_ms;
  g_mutex_unlock (&resource->lock);
  return timeout_ms;
}

/**
 * cluster_resource_log:
 * @resource: a resource
 * @level: %G_LOG_LEVEL_ERROR ends nothing here; it is only the highest priority
 * @format: printf() format of one line
 *
 * Writes a line to the journal under the resource's name (CLUSTER_RESOURCE=, CLUSTER_RESOURCE_ID=, CLUSTER_GROUP=). Never log a value whose
 * property is flagged secret.
 */
void
cluster_resource_log (ClusterResource *resource,
                      GLogLevelFlags   level,
                      const char      *format,
                      ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  resource->host->log (resource, level, message);
}

/**
 * cluster_resource_report:
 * @resource: a resource in @online or @offline, or pending
 * @checkpoint: a number that rises with each step that was really made
 * @format: printf() format of what is going on, for people
 *
 * Shows that a pending online or offline makes progress. PendingTimeout starts anew only when @checkpoint is greater than the last one.
 * A @terminate that takes a while after a failure may report too: the resource is then shown as offline-pending until it returns.
 * Each greater @checkpoint restarts its DeadlockTimeoutMs.
 *
 * Returns: %FALSE when the module shall stop what it is doing (the resource is being terminated or the operation was cancelled)
 */
gboolean
cluster_resource_report (ClusterResource *resource,
                         guint            checkpoint,
                         const char      *format,
                         ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  return resource->host->report (resource, checkpoint, message);
}

/**
 * cluster_resource_complete:
 * @resource: a resource whose @online or @offline answered %CLUSTER_RESOURCE_PENDING
 * @result: how it ended; not pending
 * @error: (nullable): why it failed; the module keeps it
 *
 * Ends a pending operation; may also be called before the entry point has returned. A second call, or one after Terminate, changes nothing.
 */
void
cluster_resource_complete (ClusterResource       *resource,
                           ClusterResourceResult  result,
                           const GError          *error)
{
  resource->host->complete (resource, result, error);
}

/**
 * cluster_resource_get_cancellable:
 * @resource: a resource
 *
 * To be handed to blocking calls in @online and @offline: it is cancelled when the operation shall end early (Terminate, Cancel).
 *
 * Returns: (transfer none): the cancellable of the operation that runs; good until the next @online or @offline of this resource begins
 */
GCancellable *
cluster_resource_get_cancellable (ClusterResource *resource)
{
  GCancellable *cancellable;

  g_mutex_lock (&resource->lock);
  cancellable = resource->cancellable;
  g_mutex_unlock (&resource->lock);
  return cancellable;
}

/**
 * cluster_resource_is_cancelled:
 * @resource: a resource
 *
 * Returns: whether the operation that runs shall end early
 */
gboolean
cluster_resource_is_cancelled (ClusterResource *resource)
{
  gboolean is_cancelled;

  g_mutex_lock (&resource->lock);
  is_cancelled = g_cancellable_is_cancelled (resource->cancellable);
  g_mutex_unlock (&resource->lock);
  return is_cancelled;
}

/**
 * cluster_resource_add_source:
 * @resource: a resource
 * @source: (transfer none): a source whose callback is set and which is not attached yet (g_unix_fd_source_new() over a pidfd, netlink, inotify, …)
 *
 * Hands over an event source. The monitor runs it in its own loop: its callback must not block, and calls cluster_resource_suspect() or
 * cluster_resource_signal_failure(). Polling by @looks_alive stops from then on; @is_alive stays as the net below. The monitor destroys the
 * source when the resource leaves the online state, so that a callback never runs after @terminate or @offline began.
 *
 * Source: the event handle of the original's Online.
 */
void
cluster_resource_add_source (ClusterResource *resource,
                             GSource         *source)
{
  resource->host->add_source (resource, source);
}

static void
tell_suspicion (ClusterResource *resource,
                const char      *format,
                va_list          arguments,
                gboolean         certain)
{
  g_autofree char *message = g_strdup_vprintf (format, arguments);

  resource->host->suspect (resource, message, certain);
}

/**
 * cluster_resource_suspect:
 * @resource: an online resource
 * @format: printf() format of what was seen
 *
 * Something looks wrong: the monitor calls @is_alive at once, which decides.
 */
void
cluster_resource_suspect (ClusterResource *resource,
                          const char      *format,
                          ...)
{
  va_list arguments;

  va_start (arguments, format);
  tell_suspicion (resource, format, arguments, FALSE);
  va_end (arguments);
}

/**
 * cluster_resource_signal_failure:
 * @resource: an online resource
 * @format: printf() format of what happened
 *
 * The resource has certainly failed (its process ended, its address is gone): it becomes failed without a further check and is terminated.
 */
void
cluster_resource_signal_failure (ClusterResource *resource,
                                 const char      *format,
                                 ...)
{
  va_list arguments;

  va_start (arguments, format);
  tell_suspicion (resource, format, arguments, TRUE);
  va_end (arguments);
}

/**
 * cluster_resource_signal_remains:
 * @resource: a resource whose @terminate is running
 * @format: printf() format of what is still there, and what to do about it
 *
 * Something could not be ended that must not be on two nodes. The resource does not count as down, its group stays on this node, and
 * @terminate is called again until it returns without having said this.
 */
void
cluster_resource_signal_remains (ClusterResource *resource,
                                 const char      *format,
                                 ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_mutex_lock (&resource->lock);
  g_free (resource->remains);
  resource->remains = g_strdup_vprintf (format, arguments);
  g_mutex_unlock (&resource->lock);
  va_end (arguments);
}

/**
 * cluster_resource_was_started:
 * @resource: a resource
 *
 * Tells a @terminate that has something to end from one after a start that was refused: what is in the way then is somebody else's.
 *
 * Returns: whether it came online here, or may have under a monitor that died, and has not been down since
 */
gboolean
cluster_resource_was_started (ClusterResource *resource)
{
  return g_atomic_int_get (&resource->was_started);
}

/**
 * cluster_resource_quorum_lost:
 * @resource: a quorum resource that was arbitrated
 * @format: printf() format of what happened
 *
 * The defence of the quorum device failed: this node must not go on as if it held it.
 */
void
cluster_resource_quorum_lost (ClusterResource *resource,
                              const char      *format,
                              ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  resource->host->quorum_lost (resource, message);
}

/**
 * cluster_resource_set_status:
 * @resource: a resource
 * @name: name of a volatile property, at most %CLUSTER_RESOURCE_NAME_MAX bytes
 * @value: (nullable): its value, at most 4 KiB; a floating reference is taken over; %NULL takes the property away
 *
 * Publishes something for people that is not configuration (a rate, a role, a count): while the resource is online its property `StateDetail`
 * says all that is published, as `name: value`. Kept in memory only, gone when the resource goes offline.
 */
void
cluster_resource_set_status (ClusterResource *resource,
                             const char      *name,
                             GVariant        *value)
{
  g_autoptr(GVariant) owned = value != NULL ? g_variant_ref_sink (value) : NULL;

  resource->host->set_status (resource, name, owned);
}

/**
 * cluster_resource_was_found:
 * @resource: a resource
 *
 * Tells whether the current `online`, `offline` or `terminate` is for a copy that the cluster did not start. `probe` has then just been called on
 * the same instance. `online` must adopt that copy without restarting it; `offline` and `terminate` must stop it.
 *
 * Returns: whether a probe found the resource running
 *
 * Since: 0.2
 */
gboolean
cluster_resource_was_found (ClusterResource *resource)
{
  return g_atomic_int_get (&resource->was_found);
}
