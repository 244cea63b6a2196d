/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client-private.h"
#include "cluster-database.h"
#include "cluster-interface-info.h"
#include "cluster-object-private.h"
#include "cluster-transaction-private.h"

/**
 * ClusterDatabase:
 *
 * The cluster database: a durable tree of keys with typed values, replicated to every node.
 *
 * Keys begin with `/`. Programs store their data below `/applications/NAME`. The keys of cluster objects are
 * read-only. A value is limited to 1 MiB. Get the object with [method@Cluster.Client.get_database].
 */
struct _ClusterDatabase
{
  ClusterObject parent_instance;
};

enum
{
  SIGNAL_KEYS_CHANGED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (ClusterDatabase, cluster_database, CLUSTER_TYPE_OBJECT)

static void
cluster_database_class_init (ClusterDatabaseClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_database_interface);

  /**
   * ClusterDatabase::keys-changed:
   * @self: the database
   * @revision: the last revision that changed any of the keys
   * @keys: the changed keys; empty if there are more than 10,000
   *
   * Emitted when a change, or a batch of changes, has been applied. Use a [class@Cluster.Watch] to follow only part
   * of the tree.
   */
  signals[SIGNAL_KEYS_CHANGED] = g_signal_new ("keys-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                               G_TYPE_NONE, 2, G_TYPE_UINT64, G_TYPE_STRV);
}

static void
cluster_database_init (ClusterDatabase *self)
{
}

void
cluster_database_take_change (ClusterDatabase    *self,
                              guint64             revision,
                              const char * const *keys)
{
  g_signal_emit (self, signals[SIGNAL_KEYS_CHANGED], 0, revision, keys);
}

/* Takes the tuple of Get apart. */
static GVariant *
take_value (GVariant *owned_reply,
            guint64  *revision)
{
  g_autoptr(GVariant) reply = owned_reply;
  GVariant *value;

  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(vt)", &value, revision);
  return value;
}

/* Takes the tuple of List apart. */
static char **
take_keys (GVariant  *owned_reply,
           GVariant **values,
           guint64   *revision)
{
  g_autoptr(GVariant) reply = owned_reply;
  char **keys;

  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(^as@a{sv}t)", &keys, values, revision);
  return keys;
}

/**
 * cluster_database_get_async:
 * @self: the database
 * @key: a key
 * @options: (nullable): an `a{sv}` with `linearizable` (b): include every change acknowledged so far; by default,
 *   the local replica is read
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Reads one value. @options is consumed if it is floating.
 */
void
cluster_database_get_async (ClusterDatabase     *self,
                            const char          *key,
                            GVariant            *options,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_DATABASE (self));
  g_return_if_fail (key != NULL);
  cluster_object_query_async (CLUSTER_OBJECT (self), "Get", g_variant_new ("(s)", key), options, cancellable, callback, user_data);
}

/**
 * cluster_database_get_finish:
 * @self: the database
 * @result: the result that was passed to the callback
 * @revision: (out) (optional): the revision that was read
 * @error: %CLUSTER_ERROR_NOT_FOUND if the key has no value, or the errors of [method@Cluster.Object.query_finish]
 *
 * Finishes [method@Cluster.Database.get_async].
 *
 * Returns: (transfer full): the value
 */
GVariant *
cluster_database_get_finish (ClusterDatabase  *self,
                             GAsyncResult     *result,
                             guint64          *revision,
                             GError          **error)
{
  return take_value (cluster_object_query_finish (CLUSTER_OBJECT (self), result, error), revision);
}

/**
 * cluster_database_get_sync:
 * @self: the database
 * @key: a key
 * @options: (nullable): an `a{sv}` with `linearizable` (b): include every change acknowledged so far; by default,
 *   the local replica is read
 * @revision: (out) (optional): the revision that was read
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Database.get_finish]
 *
 * Reads one value, and blocks until the reply arrives.
 *
 * Returns: (transfer full): the value
 */
GVariant *
cluster_database_get_sync (ClusterDatabase  *self,
                           const char       *key,
                           GVariant         *options,
                           guint64          *revision,
                           GCancellable     *cancellable,
                           GError          **error)
{
  g_return_val_if_fail (CLUSTER_IS_DATABASE (self), NULL);
  g_return_val_if_fail (key != NULL, NULL);
  return take_value (cluster_object_query_sync (CLUSTER_OBJECT (self), "Get", g_variant_new ("(s)", key), options, cancellable, error),
                     revision);
}

/**
 * cluster_database_list_async:
 * @self: the database
 * @key: a key; `/` is the root
 * @options: (nullable): an `a{sv}` with `linearizable` (b): as for [method@Cluster.Database.get_async];
 *   `recursive` (b): all descendants instead of the direct children; `values` (b): also return the values
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Lists the keys below a key. @options is consumed if it is floating.
 */
void
cluster_database_list_async (ClusterDatabase     *self,
                             const char          *key,
                             GVariant            *options,
                             GCancellable        *cancellable,
                             GAsyncReadyCallback  callback,
                             gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_DATABASE (self));
  g_return_if_fail (key != NULL);
  cluster_object_query_async (CLUSTER_OBJECT (self), "List", g_variant_new ("(s)", key), options, cancellable, callback, user_data);
}

/**
 * cluster_database_list_finish:
 * @self: the database
 * @result: the result that was passed to the callback
 * @values: (out) (transfer full) (optional): an `a{sv}` of keys and values, if requested
 * @revision: (out) (optional): the revision that was read
 * @error: the errors of [method@Cluster.Object.query_finish]
 *
 * Finishes [method@Cluster.Database.list_async].
 *
 * Returns: (transfer full) (array zero-terminated=1): the keys, sorted
 */
char **
cluster_database_list_finish (ClusterDatabase  *self,
                              GAsyncResult     *result,
                              GVariant        **values,
                              guint64          *revision,
                              GError          **error)
{
  return take_keys (cluster_object_query_finish (CLUSTER_OBJECT (self), result, error), values, revision);
}

/**
 * cluster_database_list_sync:
 * @self: the database
 * @key: a key; `/` is the root
 * @options: (nullable): an `a{sv}` with `linearizable` (b): as for [method@Cluster.Database.get_async];
 *   `recursive` (b): all descendants instead of the direct children; `values` (b): also return the values
 * @values: (out) (transfer full) (optional): an `a{sv}` of keys and values, if requested
 * @revision: (out) (optional): the revision that was read
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Database.list_finish]
 *
 * Lists the keys below a key, and blocks until the reply arrives.
 *
 * Returns: (transfer full) (array zero-terminated=1): the keys, sorted
 */
char **
cluster_database_list_sync (ClusterDatabase  *self,
                            const char       *key,
                            GVariant         *options,
                            GVariant        **values,
                            guint64          *revision,
                            GCancellable     *cancellable,
                            GError          **error)
{
  g_return_val_if_fail (CLUSTER_IS_DATABASE (self), NULL);
  g_return_val_if_fail (key != NULL, NULL);
  return take_keys (cluster_object_query_sync (CLUSTER_OBJECT (self), "List", g_variant_new ("(s)", key), options, cancellable, error),
                    values, revision);
}

/**
 * cluster_database_set_async:
 * @self: the database
 * @key: a key
 * @value: the new value
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Writes one value. @value and @options are consumed if they are floating.
 */
void
cluster_database_set_async (ClusterDatabase     *self,
                            const char          *key,
                            GVariant            *value,
                            GVariant            *options,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_DATABASE (self));
  g_return_if_fail (key != NULL);
  g_return_if_fail (value != NULL);
  cluster_object_call_async (CLUSTER_OBJECT (self), "Set", g_variant_new ("(sv)", key, value), options, cancellable, callback, user_data);
}

/**
 * cluster_database_set_finish:
 * @self: the database
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Database.set_async].
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_database_set_finish (ClusterDatabase  *self,
                             GAsyncResult     *result,
                             GError          **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_database_set_sync:
 * @self: the database
 * @key: a key
 * @value: the new value
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Database.set_finish]
 *
 * Writes one value, and blocks until the reply arrives.
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_database_set_sync (ClusterDatabase  *self,
                           const char       *key,
                           GVariant         *value,
                           GVariant         *options,
                           GCancellable     *cancellable,
                           GError          **error)
{
  g_return_val_if_fail (CLUSTER_IS_DATABASE (self), NULL);
  g_return_val_if_fail (key != NULL, NULL);
  g_return_val_if_fail (value != NULL, NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Set", g_variant_new ("(sv)", key, value), options, cancellable, error);
}

/**
 * cluster_database_delete_async:
 * @self: the database
 * @key: a key
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Deletes a value. The option `recursive` (b) also deletes all descendants. @options is consumed if it is floating.
 */
void
cluster_database_delete_async (ClusterDatabase     *self,
                               const char          *key,
                               GVariant            *options,
                               GCancellable        *cancellable,
                               GAsyncReadyCallback  callback,
                               gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_DATABASE (self));
  g_return_if_fail (key != NULL);
  cluster_object_call_async (CLUSTER_OBJECT (self), "Delete", g_variant_new ("(s)", key), options, cancellable, callback, user_data);
}

/**
 * cluster_database_delete_finish:
 * @self: the database
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_NOT_EMPTY, or the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Database.delete_async].
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_database_delete_finish (ClusterDatabase  *self,
                                GAsyncResult     *result,
                                GError          **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_database_delete_sync:
 * @self: the database
 * @key: a key
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Database.delete_finish]
 *
 * Deletes a value, and blocks until the reply arrives. The option `recursive` (b) also deletes all descendants.
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_database_delete_sync (ClusterDatabase  *self,
                              const char       *key,
                              GVariant         *options,
                              GCancellable     *cancellable,
                              GError          **error)
{
  g_return_val_if_fail (CLUSTER_IS_DATABASE (self), NULL);
  g_return_val_if_fail (key != NULL, NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Delete", g_variant_new ("(s)", key), options, cancellable, error);
}

/**
 * cluster_database_transact_async:
 * @self: the database
 * @transaction: the changes and conditions
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Commits a transaction: makes all its changes atomically if all its conditions hold. @options is consumed if it is
 * floating.
 */
void
cluster_database_transact_async (ClusterDatabase     *self,
                                 ClusterTransaction  *transaction,
                                 GVariant            *options,
                                 GCancellable        *cancellable,
                                 GAsyncReadyCallback  callback,
                                 gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_DATABASE (self));
  g_return_if_fail (transaction != NULL);
  cluster_object_call_async (CLUSTER_OBJECT (self), "Transact", cluster_transaction_build (transaction), options, cancellable, callback, user_data);
}

/**
 * cluster_database_transact_finish:
 * @self: the database
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_CONFLICT, which names the condition that failed, or the errors of
 *   [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Database.transact_async].
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_database_transact_finish (ClusterDatabase  *self,
                                  GAsyncResult     *result,
                                  GError          **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_database_transact_sync:
 * @self: the database
 * @transaction: the changes and conditions
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Database.transact_finish]
 *
 * Commits a transaction if all its conditions hold, and blocks until the reply arrives.
 *
 * Returns: (transfer full): the outcome
 */
ClusterOutcome *
cluster_database_transact_sync (ClusterDatabase     *self,
                                ClusterTransaction  *transaction,
                                GVariant            *options,
                                GCancellable        *cancellable,
                                GError             **error)
{
  g_return_val_if_fail (CLUSTER_IS_DATABASE (self), NULL);
  g_return_val_if_fail (transaction != NULL, NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Transact", cluster_transaction_build (transaction), options, cancellable, error);
}
