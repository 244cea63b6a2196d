/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"
#include "cluster-transaction.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_DATABASE (cluster_database_get_type ())
G_DECLARE_FINAL_TYPE (ClusterDatabase, cluster_database, CLUSTER, DATABASE, ClusterObject)

void            cluster_database_get_async       (ClusterDatabase     *self,
                                                  const char          *key,
                                                  GVariant            *options,
                                                  GCancellable        *cancellable,
                                                  GAsyncReadyCallback  callback,
                                                  gpointer             user_data);
GVariant       *cluster_database_get_finish      (ClusterDatabase  *self,
                                                  GAsyncResult     *result,
                                                  guint64          *revision,
                                                  GError          **error);
GVariant       *cluster_database_get_sync        (ClusterDatabase  *self,
                                                  const char       *key,
                                                  GVariant         *options,
                                                  guint64          *revision,
                                                  GCancellable     *cancellable,
                                                  GError          **error);
void            cluster_database_list_async      (ClusterDatabase     *self,
                                                  const char          *key,
                                                  GVariant            *options,
                                                  GCancellable        *cancellable,
                                                  GAsyncReadyCallback  callback,
                                                  gpointer             user_data);
char          **cluster_database_list_finish     (ClusterDatabase  *self,
                                                  GAsyncResult     *result,
                                                  GVariant        **values,
                                                  guint64          *revision,
                                                  GError          **error);
char          **cluster_database_list_sync       (ClusterDatabase  *self,
                                                  const char       *key,
                                                  GVariant         *options,
                                                  GVariant        **values,
                                                  guint64          *revision,
                                                  GCancellable     *cancellable,
                                                  GError          **error);
void            cluster_database_set_async       (ClusterDatabase     *self,
                                                  const char          *key,
                                                  GVariant            *value,
                                                  GVariant            *options,
                                                  GCancellable        *cancellable,
                                                  GAsyncReadyCallback  callback,
                                                  gpointer             user_data);
ClusterOutcome *cluster_database_set_finish      (ClusterDatabase  *self,
                                                  GAsyncResult     *result,
                                                  GError          **error);
ClusterOutcome *cluster_database_set_sync        (ClusterDatabase  *self,
                                                  const char       *key,
                                                  GVariant         *value,
                                                  GVariant         *options,
                                                  GCancellable     *cancellable,
                                                  GError          **error);
void            cluster_database_delete_async    (ClusterDatabase     *self,
                                                  const char          *key,
                                                  GVariant            *options,
                                                  GCancellable        *cancellable,
                                                  GAsyncReadyCallback  callback,
                                                  gpointer             user_data);
ClusterOutcome *cluster_database_delete_finish   (ClusterDatabase  *self,
                                                  GAsyncResult     *result,
                                                  GError          **error);
ClusterOutcome *cluster_database_delete_sync     (ClusterDatabase  *self,
                                                  const char       *key,
                                                  GVariant         *options,
                                                  GCancellable     *cancellable,
                                                  GError          **error);
void            cluster_database_transact_async  (ClusterDatabase     *self,
                                                  ClusterTransaction  *transaction,
                                                  GVariant            *options,
                                                  GCancellable        *cancellable,
                                                  GAsyncReadyCallback  callback,
                                                  gpointer             user_data);
ClusterOutcome *cluster_database_transact_finish (ClusterDatabase  *self,
                                                  GAsyncResult     *result,
                                                  GError          **error);
ClusterOutcome *cluster_database_transact_sync   (ClusterDatabase     *self,
                                                  ClusterTransaction  *transaction,
                                                  GVariant            *options,
                                                  GCancellable        *cancellable,
                                                  GError             **error);

#pragma GCC visibility pop
G_END_DECLS
