/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_PROBLEM (cluster_problem_get_type ())
G_DECLARE_FINAL_TYPE (ClusterProblem, cluster_problem, CLUSTER, PROBLEM, GObject)

GPtrArray *cluster_client_list_problems (ClusterClient *self);

const char *cluster_problem_get_id (ClusterProblem *self);
const char *cluster_problem_get_kind (ClusterProblem *self);
const char *cluster_problem_get_severity (ClusterProblem *self);
const char *cluster_problem_get_object_path (ClusterProblem *self);
const char *cluster_problem_get_name (ClusterProblem *self);
const char *cluster_problem_get_node (ClusterProblem *self);
const char *cluster_problem_get_summary (ClusterProblem *self);
const char *cluster_problem_get_details (ClusterProblem *self);
const char *cluster_problem_get_caused_by (ClusterProblem *self);
guint64 cluster_problem_get_since_us (ClusterProblem *self);
gboolean cluster_problem_get_acknowledged (ClusterProblem *self);
GVariant *cluster_problem_get_remedies (ClusterProblem *self);
GVariant *cluster_problem_get_fields (ClusterProblem *self);

#pragma GCC visibility pop
G_END_DECLS
