/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-founding.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SAFETY_PAGE (admin_safety_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminSafetyPage, admin_safety_page, ADMIN, SAFETY_PAGE, AdminWizardPage)

AdminWizardPage *admin_safety_page_new (AdminFounding *founding);

G_END_DECLS
