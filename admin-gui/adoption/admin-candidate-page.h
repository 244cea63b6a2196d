/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_CANDIDATE_PAGE (admin_candidate_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminCandidatePage, admin_candidate_page, ADMIN, CANDIDATE_PAGE, AdminWizardPage)

AdminCandidatePage *admin_candidate_page_new (AdminConnection *connection);
const char *admin_candidate_page_get_node (AdminCandidatePage *self);
char **admin_candidate_page_dup_units (AdminCandidatePage *self);
void admin_candidate_page_restore (AdminCandidatePage *self, const char *node, const char *const *units);

G_END_DECLS
