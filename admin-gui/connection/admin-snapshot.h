/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

/* Clusters in files (cluster-snapshot.h), as clients that every page can show. */

void           admin_snapshot_save_async  (ClusterClient        *client,
                                           GFile                *file,
                                           GCancellable         *cancellable,
                                           GAsyncReadyCallback   callback,
                                           gpointer              user_data);
gboolean       admin_snapshot_save_finish (GAsyncResult         *result,
                                           GError              **error);
void           admin_snapshot_open_async  (const char           *path,
                                           GCancellable         *cancellable,
                                           GAsyncReadyCallback   callback,
                                           gpointer              user_data);
ClusterClient *admin_snapshot_open_finish (GAsyncResult         *result,
                                           GError              **error);
GVariant      *admin_snapshot_collect     (ClusterClient        *client);

G_END_DECLS
