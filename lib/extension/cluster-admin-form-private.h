/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-admin-form.h"

G_BEGIN_DECLS

/* For the Administrator alone. */

#pragma GCC visibility push(default)

ClusterAdminForm *cluster_admin_form_new (ClusterResourceType *type,
                                          ClusterObject       *object);
void              cluster_admin_form_put (ClusterAdminForm *self,
                                          const char       *name,
                                          GVariant         *value);

#pragma GCC visibility pop

G_END_DECLS
