/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

typedef enum
{
  ADMIN_PROBE_SILENT,    /* the host does not answer, or is not a node of this cluster */
  ADMIN_PROBE_LOCKED,    /* the host answers, but the login failed */
  ADMIN_PROBE_NO_QUORUM, /* the host answers, and has no quorum or no cluster service */
  ADMIN_PROBE_QUORATE,
} AdminProbeResult;

void admin_quorum_probe_async (ClusterRemote *remote,
                               const char *cluster_id,
                               GCancellable *cancellable,
                               GAsyncReadyCallback callback,
                               gpointer user_data);
AdminProbeResult admin_quorum_probe_finish (GAsyncResult *result, GError **error);

G_END_DECLS
