/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-request.h"
#include "admin-wizard.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FENCE_WIZARD (admin_fence_wizard_get_type ())
G_DECLARE_FINAL_TYPE (AdminFenceWizard, admin_fence_wizard, ADMIN, FENCE_WIZARD, AdminWizard)

AdminWizard *admin_fence_wizard_open (AdminRequest *request, AdminConnection *connection, GtkWindow *parent);

G_END_DECLS
