/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_DEPENDENCY_CHOICE (admin_dependency_choice_get_type ())
G_DECLARE_FINAL_TYPE (AdminDependencyChoice, admin_dependency_choice, ADMIN, DEPENDENCY_CHOICE, GObject)

AdminDependencyChoice *admin_dependency_choice_new          (ClusterObject         *resource,
                                                             gboolean               is_removal);
GListModel            *admin_dependency_choice_get_others   (AdminDependencyChoice *self);
gboolean               admin_dependency_choice_has          (AdminDependencyChoice *self,
                                                             ClusterObject         *other);
const char            *admin_dependency_choice_get_obstacle (AdminDependencyChoice *self,
                                                             ClusterObject         *other);

G_END_DECLS
