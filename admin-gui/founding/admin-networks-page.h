/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-founding.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_NETWORKS_PAGE (admin_networks_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminNetworksPage, admin_networks_page, ADMIN, NETWORKS_PAGE, AdminWizardPage)

AdminWizardPage *admin_networks_page_new (AdminFounding *founding);

G_END_DECLS
