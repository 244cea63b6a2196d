/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_ALERT (cluster_alert_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAlert, cluster_alert, CLUSTER, ALERT, ClusterObject)

const char *cluster_alert_get_state (ClusterAlert *self);

#pragma GCC visibility pop
G_END_DECLS
