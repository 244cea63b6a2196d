/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-fence-setup.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FENCE_TEST_PAGE (admin_fence_test_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminFenceTestPage, admin_fence_test_page, ADMIN, FENCE_TEST_PAGE, AdminWizardPage)

AdminFenceTestPage *admin_fence_test_page_new (void);
void admin_fence_test_page_show (AdminFenceTestPage *self, AdminEditor *editor, const char *const *nodes);
AdminFenceSetup *admin_fence_test_page_begin (AdminFenceTestPage *self);

G_END_DECLS
