/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_OUTCOME (cluster_outcome_get_type ())
G_DECLARE_FINAL_TYPE (ClusterOutcome, cluster_outcome, CLUSTER, OUTCOME, GObject)

const char *cluster_outcome_get_job_path    (ClusterOutcome       *self);
const char *cluster_outcome_get_object_path (ClusterOutcome       *self);
guint64     cluster_outcome_get_revision    (ClusterOutcome       *self);
GVariant   *cluster_outcome_get_plan        (ClusterOutcome       *self);
GVariant   *cluster_outcome_get_result      (ClusterOutcome       *self);

void        cluster_outcome_wait_async      (ClusterOutcome       *self,
                                             GCancellable         *cancellable,
                                             GAsyncReadyCallback   callback,
                                             gpointer              user_data);
gboolean    cluster_outcome_wait_finish     (ClusterOutcome       *self,
                                             GAsyncResult         *result,
                                             GError              **error);
gboolean    cluster_outcome_wait_sync       (ClusterOutcome       *self,
                                             GCancellable         *cancellable,
                                             GError              **error);

#pragma GCC visibility pop
G_END_DECLS
