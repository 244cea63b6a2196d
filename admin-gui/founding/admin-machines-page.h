/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-founding.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_MACHINES_PAGE (admin_machines_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminMachinesPage, admin_machines_page, ADMIN, MACHINES_PAGE, AdminWizardPage)

AdminWizardPage *admin_machines_page_new     (AdminFounding     *founding);
GVariant        *admin_machines_page_save    (AdminMachinesPage *self);
void             admin_machines_page_restore (AdminMachinesPage *self,
                                              GVariant          *draft);

G_END_DECLS
