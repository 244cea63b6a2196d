/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

#pragma GCC visibility push(default)

#define CLUSTER_TYPE_ADMIN_FORM (cluster_admin_form_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAdminForm, cluster_admin_form, CLUSTER, ADMIN_FORM, GObject)

ClusterResourceObject *cluster_admin_form_get_resource      (ClusterAdminForm *self);
ClusterResourceType   *cluster_admin_form_get_resource_type (ClusterAdminForm *self);
GVariant              *cluster_admin_form_get_value         (ClusterAdminForm *self,
                                                             const char       *name);
GVariant              *cluster_admin_form_get_values        (ClusterAdminForm *self);
void                   cluster_admin_form_write             (ClusterAdminForm *self,
                                                             const char       *name,
                                                             GVariant         *value);
ClusterObject         *cluster_admin_form_get_object        (ClusterAdminForm *self);
void                   cluster_admin_form_cover             (ClusterAdminForm *self,
                                                             const char       *name);
gboolean               cluster_admin_form_declare           (ClusterAdminForm *self,
                                                             const char       *name,
                                                             GVariant         *fallback);

#pragma GCC visibility pop

G_END_DECLS
