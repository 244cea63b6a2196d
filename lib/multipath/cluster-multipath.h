/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* The default timeout of storage checks. I/O stalls until the kernel gives up a dead path: for up to 15 s with iSCSI,
 * or for the 30 s timeout of a SCSI command. */
#define CLUSTER_MULTIPATH_SWITCH_MS 40000

/* If @device is NULL or is not on a multipath disk, it counts as reachable and these functions do nothing. */
gboolean cluster_multipath_is_reachable (const char *device, GError **error);
void cluster_multipath_report (ClusterResource *resource, const char *device);
gboolean cluster_multipath_wait (ClusterResource *resource, const char *device, guint timeout_ms, GError **error);
void cluster_multipath_fail_queued_io (ClusterResource *resource, const char *device);
void cluster_multipath_restore_queueing (ClusterResource *resource, const char *device);
char *cluster_multipath_find_lost_disk (const char *device);
ClusterResourceResult cluster_multipath_control_reach (GVariant *input, GVariant **output, GError **error);

G_END_DECLS
