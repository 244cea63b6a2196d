/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

void  admin_free_address_find_async  (ClusterResourceType  *type,
                                      const char           *subnet,
                                      GCancellable         *cancellable,
                                      GAsyncReadyCallback   callback,
                                      gpointer              user_data);
char *admin_free_address_find_finish (GAsyncResult         *result,
                                      GError              **error);
char *admin_free_address_get         (const char           *subnet,
                                      guint                 number);
void  admin_free_address_filter_subnets (GPtrArray *subnets,
                                         guint      n_nodes);

G_END_DECLS
