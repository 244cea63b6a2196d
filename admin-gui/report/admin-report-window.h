/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"
#include "admin-validation.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_REPORT_WINDOW (admin_report_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminReportWindow, admin_report_window, ADMIN, REPORT_WINDOW, AdwWindow)

void             admin_report_window_show           (AdminContext      *opener);
AdminValidation *admin_report_window_get_validation (AdminReportWindow *self);

G_END_DECLS
