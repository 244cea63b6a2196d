/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_SETUP (cluster_setup_get_type ())
G_DECLARE_FINAL_TYPE (ClusterSetup, cluster_setup, CLUSTER, SETUP, ClusterObject)

const char *cluster_setup_get_state (ClusterSetup *self);

#pragma GCC visibility pop
G_END_DECLS
