/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "cluster-outcome.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

typedef struct _ClusterClient ClusterClient;

#define CLUSTER_TYPE_OBJECT (cluster_object_get_type ())
G_DECLARE_DERIVABLE_TYPE (ClusterObject, cluster_object, CLUSTER, OBJECT, GObject)

struct _ClusterObjectClass
{
  GObjectClass parent_class;

  /*< private >*/
  gpointer layout;
  gpointer padding[4];
};

const char     *cluster_object_get_path        (ClusterObject        *self);
const char     *cluster_object_get_interface   (ClusterObject        *self);
const char     *cluster_object_get_id          (ClusterObject        *self);
const char     *cluster_object_get_name        (ClusterObject        *self);
const char     *cluster_object_get_description (ClusterObject        *self);
guint64         cluster_object_get_revision    (ClusterObject        *self);
ClusterClient  *cluster_object_get_client      (ClusterObject        *self);
GVariant       *cluster_object_get_value       (ClusterObject        *self,
                                                const char           *name);
GVariant       *cluster_object_get_values      (ClusterObject        *self);

void            cluster_object_call_async      (ClusterObject        *self,
                                                const char           *method,
                                                GVariant             *arguments,
                                                GVariant             *options,
                                                GCancellable         *cancellable,
                                                GAsyncReadyCallback   callback,
                                                gpointer              user_data);
ClusterOutcome *cluster_object_call_finish     (ClusterObject        *self,
                                                GAsyncResult         *result,
                                                GError              **error);
ClusterOutcome *cluster_object_call_sync       (ClusterObject        *self,
                                                const char           *method,
                                                GVariant             *arguments,
                                                GVariant             *options,
                                                GCancellable         *cancellable,
                                                GError              **error);

void            cluster_object_query_async     (ClusterObject        *self,
                                                const char           *method,
                                                GVariant             *arguments,
                                                GVariant             *options,
                                                GCancellable         *cancellable,
                                                GAsyncReadyCallback   callback,
                                                gpointer              user_data);
GVariant       *cluster_object_query_finish    (ClusterObject        *self,
                                                GAsyncResult         *result,
                                                GError              **error);
GVariant       *cluster_object_query_sync      (ClusterObject        *self,
                                                const char           *method,
                                                GVariant             *arguments,
                                                GVariant             *options,
                                                GCancellable         *cancellable,
                                                GError              **error);

#pragma GCC visibility pop
G_END_DECLS
