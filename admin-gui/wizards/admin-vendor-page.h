/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-form.h"
#include "admin-wizard-page.h"
#include "cluster-admin-extension.h"

G_BEGIN_DECLS

AdminWizardPage *admin_vendor_page_new (ClusterAdminPage *page,
                                        AdminForm        *form);

G_END_DECLS
