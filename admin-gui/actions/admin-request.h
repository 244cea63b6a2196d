/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-choices.h"
#include "admin-plan.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_REQUEST (admin_request_get_type ())
G_DECLARE_FINAL_TYPE (AdminRequest, admin_request, ADMIN, REQUEST, GObject)

AdminRequest      *admin_request_new          (const AdminAction    *action,
                                               GPtrArray            *objects);
AdminRequest      *admin_request_new_move     (ClusterClient        *client,
                                               const char           *group,
                                               const char           *node);
AdminRequest      *admin_request_new_undo     (ClusterClient        *client,
                                               GArray               *revisions);
void               admin_request_stop_before  (AdminRequest         *self,
                                               const char           *path);
ClusterObject     *admin_request_get_stopped  (AdminRequest         *self);
const AdminAction *admin_request_get_action   (AdminRequest         *self);
AdminFuss          admin_request_get_fuss     (AdminRequest         *self);
char              *admin_request_dup_done     (AdminRequest         *self);
void               admin_request_read_history_async (AdminRequest        *self,
                                                     GAsyncReadyCallback  callback,
                                                     gpointer             user_data);
ClusterObject     *admin_request_get_object   (AdminRequest         *self);
char              *admin_request_get_subject  (AdminRequest         *self);
gboolean           admin_request_find_again   (AdminRequest         *self,
                                               ClusterClient        *client);
const char        *admin_request_get          (AdminRequest         *self,
                                               AdminChoice           choice);
void               admin_request_set          (AdminRequest         *self,
                                               AdminChoice           choice,
                                               const char           *value);
gint64             admin_request_get_until    (AdminRequest         *self);
void               admin_request_set_until    (AdminRequest         *self,
                                               gint64                until_us);
guint              admin_request_get_plan_serial (AdminRequest      *self);
gboolean           admin_request_covers       (AdminRequest         *self,
                                               AdminRequest         *other);
gboolean           admin_request_can_plan     (AdminRequest         *self);
gboolean           admin_request_can_send     (AdminRequest         *self);
char              *admin_request_get_command  (AdminRequest         *self);
void               admin_request_settle       (AdminRequest         *self,
                                               ClusterObject        *object,
                                               GArray               *revisions,
                                               const char           *command);
AdminRequest      *admin_request_make_inverse (AdminRequest         *self);
void               admin_request_plan_async   (AdminRequest         *self,
                                               GCancellable         *cancellable,
                                               GAsyncReadyCallback   callback,
                                               gpointer              user_data);
AdminPlan         *admin_request_plan_finish  (AdminRequest         *self,
                                               GAsyncResult         *result,
                                               GError              **error);
void               admin_request_send_async   (AdminRequest         *self,
                                               GAsyncReadyCallback   callback,
                                               gpointer              user_data);
void               admin_request_send_unasked_async (AdminRequest        *self,
                                                     GAsyncReadyCallback  callback,
                                                     gpointer             user_data);
GPtrArray         *admin_request_send_finish  (AdminRequest         *self,
                                               GAsyncResult         *result,
                                               GError              **error);

G_END_DECLS
