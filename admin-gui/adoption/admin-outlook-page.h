/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-outlook.h"
#include "admin-procedure.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

/* Describes the replies of a procedure that has succeeded. Returns NULL if it has cleared the page for another one. */
typedef AdminOutlook *(*AdminOutlookFunc) (gpointer user_data, AdminProcedure *procedure, GPtrArray *replies);

#define ADMIN_TYPE_OUTLOOK_PAGE (admin_outlook_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminOutlookPage, admin_outlook_page, ADMIN, OUTLOOK_PAGE, AdminWizardPage)

AdminOutlookPage *admin_outlook_page_new (const char *title, AdminOutlookFunc describe, gpointer user_data);
GtkBox *admin_outlook_page_get_content (AdminOutlookPage *self);
void admin_outlook_page_run (AdminOutlookPage *self, AdminProcedure *procedure, gboolean shows_commands);
void admin_outlook_page_clear (AdminOutlookPage *self);

G_END_DECLS
