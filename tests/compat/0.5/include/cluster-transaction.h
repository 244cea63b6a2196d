/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_TRANSACTION (cluster_transaction_get_type ())
G_DECLARE_FINAL_TYPE (ClusterTransaction, cluster_transaction, CLUSTER, TRANSACTION, GObject)

ClusterTransaction *cluster_transaction_new                     (void);
void                cluster_transaction_require_exists          (ClusterTransaction *self,
                                                                 const char         *key);
void                cluster_transaction_require_absent          (ClusterTransaction *self,
                                                                 const char         *key);
void                cluster_transaction_require_equal           (ClusterTransaction *self,
                                                                 const char         *key,
                                                                 GVariant           *value);
void                cluster_transaction_require_not_equal       (ClusterTransaction *self,
                                                                 const char         *key,
                                                                 GVariant           *value);
void                cluster_transaction_require_revision        (ClusterTransaction *self,
                                                                 const char         *key,
                                                                 guint64             revision);
void                cluster_transaction_require_unchanged_since (ClusterTransaction *self,
                                                                 const char         *key,
                                                                 guint64             revision);
void                cluster_transaction_set                     (ClusterTransaction *self,
                                                                 const char         *key,
                                                                 GVariant           *value);
void                cluster_transaction_delete                  (ClusterTransaction *self,
                                                                 const char         *key);
void                cluster_transaction_delete_tree             (ClusterTransaction *self,
                                                                 const char         *key);

#pragma GCC visibility pop
G_END_DECLS
