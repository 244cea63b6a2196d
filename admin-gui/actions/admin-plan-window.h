/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-connection.h"
#include "admin-request.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PLAN_WINDOW (admin_plan_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminPlanWindow, admin_plan_window, ADMIN, PLAN_WINDOW, AdwWindow)

GtkWidget    *admin_plan_window_new         (AdminRequest    *request,
                                             AdminConnection *connection,
                                             GtkWindow       *parent);
AdminPlanWindow *admin_plan_window_find     (AdminRequest    *request);
gboolean      admin_plan_window_is_planning (AdminPlanWindow *self);
AdminRequest *admin_plan_window_get_request (AdminPlanWindow *self);
AdminConnection *admin_plan_window_get_connection (AdminPlanWindow *self);
void          admin_plan_window_show_error  (AdminPlanWindow *self,
                                             const GError    *error);

G_END_DECLS
