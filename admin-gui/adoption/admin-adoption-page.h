/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-procedure.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_ADOPTION_PAGE (admin_adoption_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminAdoptionPage, admin_adoption_page, ADMIN, ADOPTION_PAGE, AdminWizardPage)

AdminAdoptionPage *admin_adoption_page_new (ClusterClient *client);
void admin_adoption_page_prepare (AdminAdoptionPage *self, ClusterClient *client, const char *node, GVariant *plan);
GVariant *admin_adoption_page_dup_options (AdminAdoptionPage *self);
void admin_adoption_page_add_pools (AdminAdoptionPage *self, AdminProcedure *procedure);
GVariant *admin_adoption_page_save (AdminAdoptionPage *self);
void admin_adoption_page_restore (AdminAdoptionPage *self, GVariant *draft);

G_END_DECLS
