/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

typedef struct _AdminRoute AdminRoute;

AdminRoute    *admin_route_new_bus          (const char          *address);
AdminRoute    *admin_route_new_demo         (void);
AdminRoute    *admin_route_new_remote       (ClusterRemote       *remote);
AdminRoute    *admin_route_new_snapshot     (const char          *path);
AdminRoute    *admin_route_new_from_key     (const char          *key,
                                             GError             **error);
void           admin_route_free             (AdminRoute          *self);

const char    *admin_route_get_id           (AdminRoute          *self);
char          *admin_route_dup_key          (AdminRoute          *self);
gboolean       admin_route_is_snapshot      (AdminRoute          *self);
const char    *admin_route_get_snapshot     (AdminRoute          *self);
const char    *admin_route_get_title        (AdminRoute          *self);
ClusterRemote *admin_route_get_remote       (AdminRoute          *self);
gboolean       admin_route_has_machines     (AdminRoute          *self);
gboolean       admin_route_was_cancelled    (AdminRoute          *self);
char          *admin_route_describe_absence (AdminRoute          *self);
char          *admin_route_describe_loss    (AdminRoute          *self);
char          *admin_route_describe_failure (const GError        *error);

void           admin_route_connect_async    (AdminRoute          *self,
                                             GCancellable        *cancellable,
                                             GAsyncReadyCallback  callback,
                                             gpointer             user_data);
ClusterClient *admin_route_connect_finish   (GAsyncResult        *result,
                                             GError             **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminRoute, admin_route_free)

G_END_DECLS
