/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

#pragma GCC visibility push(default)

#define CLUSTER_TYPE_ADMIN_REQUEST (cluster_admin_request_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAdminRequest, cluster_admin_request, CLUSTER, ADMIN_REQUEST, GObject)

GListModel *cluster_admin_request_get_objects (ClusterAdminRequest *self);
GtkWindow  *cluster_admin_request_get_window  (ClusterAdminRequest *self);
void        cluster_admin_request_tell        (ClusterAdminRequest *self,
                                               const char          *sentence);
void        cluster_admin_request_fail        (ClusterAdminRequest *self,
                                               const char          *sentence);

#pragma GCC visibility pop

G_END_DECLS
