/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-founding.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_STEPS_PAGE (admin_steps_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminStepsPage, admin_steps_page, ADMIN, STEPS_PAGE, AdminWizardPage)

AdminWizardPage *admin_steps_page_new (AdminFounding *founding);

G_END_DECLS
