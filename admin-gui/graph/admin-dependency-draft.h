/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-editor.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_DEPENDENCY_DRAFT (admin_dependency_draft_get_type ())
G_DECLARE_FINAL_TYPE (AdminDependencyDraft, admin_dependency_draft, ADMIN, DEPENDENCY_DRAFT, GObject)

AdminDependencyDraft *admin_dependency_draft_new          (AdminConnection      *connection,
                                                           ClusterObject        *resource,
                                                           gboolean              is_removal);
ClusterObject        *admin_dependency_draft_get_resource (AdminDependencyDraft *self);
gboolean              admin_dependency_draft_is_removal   (AdminDependencyDraft *self);
GListModel           *admin_dependency_draft_get_others   (AdminDependencyDraft *self);
const char           *admin_dependency_draft_get_obstacle (AdminDependencyDraft *self,
                                                           ClusterObject        *other);
ClusterObject        *admin_dependency_draft_get_other    (AdminDependencyDraft *self);
void                  admin_dependency_draft_set_other    (AdminDependencyDraft *self,
                                                           ClusterObject        *other);
char                **admin_dependency_draft_list_ways    (AdminDependencyDraft *self);
guint                 admin_dependency_draft_get_way      (AdminDependencyDraft *self);
void                  admin_dependency_draft_set_way      (AdminDependencyDraft *self,
                                                           guint                 way);
char                 *admin_dependency_draft_describe     (AdminDependencyDraft *self);
const char           *admin_dependency_draft_get_effect   (AdminDependencyDraft *self);
char                 *admin_dependency_draft_get_command  (AdminDependencyDraft *self);
gboolean              admin_dependency_draft_can_apply    (AdminDependencyDraft *self);
gboolean              admin_dependency_draft_is_harmless  (AdminDependencyDraft *self);
AdminEditor          *admin_dependency_draft_get_editor   (AdminDependencyDraft *self);
void                  admin_dependency_draft_apply_async  (AdminDependencyDraft *self,
                                                           GAsyncReadyCallback   callback,
                                                           gpointer              user_data);
gboolean              admin_dependency_draft_apply_finish (AdminDependencyDraft *self,
                                                           GAsyncResult         *result,
                                                           GError              **error);

G_END_DECLS
