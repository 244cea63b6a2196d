/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"
#include "admin-form.h"
#include "admin-request.h"
#include "admin-plan.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EDITOR (admin_editor_get_type ())
G_DECLARE_FINAL_TYPE (AdminEditor, admin_editor, ADMIN, EDITOR, GObject)

AdminEditor      *admin_editor_new            (AdminConnection *connection,
                                               GListModel      *objects);
AdminEditor      *admin_editor_new_draft      (AdminConnection     *connection,
                                               const char          *kind,
                                               ClusterObject       *parent,
                                               ClusterResourceType *type);
AdminEditor      *admin_editor_new_fence_draft (AdminConnection *connection,
                                                const char      *agent,
                                                GVariant        *declared);
GVariant         *admin_editor_get_arguments  (AdminEditor *self);
void              admin_editor_set_parent     (AdminEditor   *self,
                                               ClusterObject *parent);
char             *admin_editor_get_creation   (AdminEditor *self);
void              admin_editor_foresee_async  (AdminEditor         *self,
                                               GCancellable        *cancellable,
                                               GAsyncReadyCallback  callback,
                                               gpointer             user_data);
AdminPlan        *admin_editor_foresee_finish (AdminEditor   *self,
                                               GAsyncResult  *result,
                                               GError       **error);
void              admin_editor_create_async   (AdminEditor         *self,
                                               GAsyncReadyCallback  callback,
                                               gpointer             user_data);
ClusterObject    *admin_editor_create_finish  (AdminEditor   *self,
                                               GAsyncResult  *result,
                                               GError       **error);
GArray           *admin_editor_get_revisions  (AdminEditor *self);
AdminForm        *admin_editor_get_form       (AdminEditor *self);
AdminConnection  *admin_editor_get_connection (AdminEditor *self);
const char       *admin_editor_get_obstacle   (AdminEditor *self);
const char       *admin_editor_get_rival      (AdminEditor *self);
char            **admin_editor_list_nodes     (AdminEditor *self);
char            **admin_editor_list_providers (AdminEditor *self);
char             *admin_editor_get_command    (AdminEditor *self);
gboolean          admin_editor_can_apply      (AdminEditor *self);
void              admin_editor_plan_async     (AdminEditor         *self,
                                               GCancellable        *cancellable,
                                               GAsyncReadyCallback  callback,
                                               gpointer             user_data);
GVariant         *admin_editor_plan_finish    (AdminEditor   *self,
                                               GAsyncResult  *result,
                                               GError       **error);
void              admin_editor_apply_async    (AdminEditor         *self,
                                               GCancellable        *cancellable,
                                               GAsyncReadyCallback  callback,
                                               gpointer             user_data);
guint             admin_editor_apply_finish   (AdminEditor   *self,
                                               GAsyncResult  *result,
                                               GError       **error);
void              admin_editor_undo_async     (AdminEditor         *self,
                                               GCancellable        *cancellable,
                                               GAsyncReadyCallback  callback,
                                               gpointer             user_data);
AdminRequest     *admin_editor_get_undo       (AdminEditor   *self);
gboolean          admin_editor_undo_finish    (AdminEditor   *self,
                                               GAsyncResult  *result,
                                               GError       **error);

G_END_DECLS
