/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-report.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_VALIDATION (admin_validation_get_type ())
G_DECLARE_FINAL_TYPE (AdminValidation, admin_validation, ADMIN, VALIDATION, GObject)

AdminValidation *admin_validation_new            (ClusterClient   *client);
void             admin_validation_cancel         (AdminValidation *self);
AdminReport     *admin_validation_get_report     (AdminValidation *self);
gboolean         admin_validation_get_is_running (AdminValidation *self);
double           admin_validation_get_progress   (AdminValidation *self);
const char      *admin_validation_get_problem    (AdminValidation *self);

G_END_DECLS
