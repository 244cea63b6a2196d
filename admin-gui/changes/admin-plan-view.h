/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-plan.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PLAN_VIEW (admin_plan_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminPlanView, admin_plan_view, ADMIN, PLAN_VIEW, GtkBox)

GtkWidget *admin_plan_view_new          (void);
void       admin_plan_view_show_plan    (AdminPlanView   *self,
                                         const AdminPlan *plan);
void       admin_plan_view_show_refusal (AdminPlanView   *self,
                                         const char      *message);
void       admin_plan_view_clear        (AdminPlanView   *self);

G_END_DECLS
