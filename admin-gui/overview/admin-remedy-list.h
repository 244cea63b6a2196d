/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

GPtrArray *admin_remedy_list (ClusterProblem *problem, ClusterObject *object, ClusterObject *failure, const char *node);
char *admin_remedy_list_dup_log_node (ClusterProblem *problem);

G_END_DECLS
