/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-wizard.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_APPLICATION_WIZARD (admin_application_wizard_get_type ())
G_DECLARE_FINAL_TYPE (AdminApplicationWizard, admin_application_wizard, ADMIN, APPLICATION_WIZARD, AdminWizard)

GtkWidget *admin_application_wizard_show (GtkWindow       *parent,
                                          AdminConnection *connection);

G_END_DECLS
