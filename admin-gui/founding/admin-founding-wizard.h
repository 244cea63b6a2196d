/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"
#include "admin-founding.h"
#include "admin-wizard.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FOUNDING_WIZARD (admin_founding_wizard_get_type ())
G_DECLARE_FINAL_TYPE (AdminFoundingWizard, admin_founding_wizard, ADMIN, FOUNDING_WIZARD, AdminWizard)

void           admin_founding_wizard_show         (GtkApplication      *application,
                                                   gboolean             joins);
AdminFounding *admin_founding_wizard_get_founding (AdminFoundingWizard *self);
void           admin_founding_wizard_add_actions  (GtkApplication      *application);
gboolean       admin_founding_wizard_can_add      (AdminConnection     *connection);
void           admin_add_node_action_add          (AdminContext        *context);

G_END_DECLS
