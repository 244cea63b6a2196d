/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_JOB (cluster_job_get_type ())
G_DECLARE_FINAL_TYPE (ClusterJob, cluster_job, CLUSTER, JOB, ClusterObject)

const char    *cluster_job_get_kind     (ClusterJob           *self);
const char    *cluster_job_get_state    (ClusterJob           *self);
const char    *cluster_job_get_phase    (ClusterJob           *self);
double         cluster_job_get_progress (ClusterJob           *self);
ClusterObject *cluster_job_get_target   (ClusterJob           *self);

void           cluster_job_wait_async   (ClusterJob           *self,
                                         GCancellable         *cancellable,
                                         GAsyncReadyCallback   callback,
                                         gpointer              user_data);
gboolean       cluster_job_wait_finish  (ClusterJob           *self,
                                         GAsyncResult         *result,
                                         GError              **error);
gboolean       cluster_job_wait_sync    (ClusterJob           *self,
                                         GCancellable         *cancellable,
                                         GError              **error);

#pragma GCC visibility pop
G_END_DECLS
