/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

#pragma GCC visibility push(default)

#define CLUSTER_TYPE_ADMIN_INQUIRY (cluster_admin_inquiry_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAdminInquiry, cluster_admin_inquiry, CLUSTER, ADMIN_INQUIRY, GObject)

ClusterAdminInquiry *cluster_admin_inquiry_new         (ClusterResourceType *type);
GPtrArray           *cluster_admin_inquiry_list_nodes  (ClusterResourceType *type);
void                 cluster_admin_inquiry_ask         (ClusterAdminInquiry *self,
                                                        const char          *verb,
                                                        GVariant            *input);
guint                cluster_admin_inquiry_get_n_nodes (ClusterAdminInquiry *self);
const char          *cluster_admin_inquiry_get_node    (ClusterAdminInquiry *self,
                                                        guint                index);
GVariant            *cluster_admin_inquiry_get_answer  (ClusterAdminInquiry *self,
                                                        guint                index);
const char          *cluster_admin_inquiry_get_problem (ClusterAdminInquiry *self,
                                                        guint                index);

#pragma GCC visibility pop

G_END_DECLS
