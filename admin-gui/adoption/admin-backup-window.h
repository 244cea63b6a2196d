/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_BACKUP_WINDOW (admin_backup_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminBackupWindow, admin_backup_window, ADMIN, BACKUP_WINDOW, AdwWindow)

void admin_backup_window_show (GtkWindow *parent, AdminConnection *connection, ClusterObject *group);

G_END_DECLS
