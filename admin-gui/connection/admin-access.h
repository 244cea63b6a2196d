/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

void admin_access_check (AdminConnection *connection, ClusterClient *client);
void admin_access_unlock (AdminConnection *connection);
void admin_access_compare_async (ClusterObject *resource,
                                 GCancellable *cancellable,
                                 GAsyncReadyCallback callback,
                                 gpointer user_data);

G_END_DECLS
