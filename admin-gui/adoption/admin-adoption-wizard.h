/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-wizard.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_ADOPTION_WIZARD (admin_adoption_wizard_get_type ())
G_DECLARE_FINAL_TYPE (AdminAdoptionWizard, admin_adoption_wizard, ADMIN, ADOPTION_WIZARD, AdminWizard)

void admin_adoption_wizard_show (GtkWindow *parent, AdminConnection *connection);

G_END_DECLS
