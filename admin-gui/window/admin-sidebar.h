/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SIDEBAR (admin_sidebar_get_type ())
G_DECLARE_FINAL_TYPE (AdminSidebar, admin_sidebar, ADMIN, SIDEBAR, AdwBin)

GtkWidget *admin_sidebar_new (GListModel *connections);
void admin_sidebar_select (AdminSidebar *self, AdminConnection *connection, GObject *item);

G_END_DECLS
