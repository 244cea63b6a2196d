/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_CONTEXT (admin_context_get_type ())
G_DECLARE_FINAL_TYPE (AdminContext, admin_context, ADMIN, CONTEXT, GObject)

AdminContext *admin_context_for_widget (GtkWidget *widget);
GtkWindow *admin_context_get_window (AdminContext *self);
GListModel *admin_context_get_connections (AdminContext *self);
AdminConnection *admin_context_get_connection (AdminContext *self);
GListModel *admin_context_get_selection (AdminContext *self);
AdminPage *admin_context_get_page (AdminContext *self);
void admin_context_add_action (AdminContext *self, GSimpleAction *action);
void admin_context_add_toast (AdminContext *self, AdwToast *toast);
void admin_context_show (AdminContext *self, AdminConnection *connection, const char *place);

/* For the main window only. */
AdminContext *admin_context_new (GtkApplicationWindow *window, GListModel *selection);
void admin_context_set_connections (AdminContext *self, GListModel *connections);
void admin_context_set_connection (AdminContext *self, AdminConnection *connection);
void admin_context_set_page (AdminContext *self, AdminPage *page);

G_END_DECLS
