/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-context.h"
#include "admin-history.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_WINDOW (admin_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminWindow, admin_window, ADMIN, WINDOW, AdwApplicationWindow)

AdminWindow     *admin_window_new            (GtkApplication  *application,
                                              GListModel      *connections);
AdminContext    *admin_window_get_context    (AdminWindow     *self);
AdminConnection *admin_window_get_connection (AdminWindow     *self);
GListModel      *admin_window_get_selection  (AdminWindow     *self);
AdminPage       *admin_window_get_page       (AdminWindow     *self);
AdminHistory    *admin_window_get_history    (AdminWindow     *self);
void             admin_window_show           (AdminWindow     *self,
                                              AdminConnection *connection,
                                              const char      *place);
void             admin_window_add_toast      (AdminWindow     *self,
                                              AdwToast        *toast);

G_END_DECLS
