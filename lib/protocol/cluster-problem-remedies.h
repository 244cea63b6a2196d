/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-problem-list.h"

G_BEGIN_DECLS

void cluster_problem_remedies_complete (const ClusterProblemSource *source, GPtrArray *problems);

G_END_DECLS
