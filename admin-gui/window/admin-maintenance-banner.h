/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_MAINTENANCE_BANNER (admin_maintenance_banner_get_type ())
G_DECLARE_FINAL_TYPE (AdminMaintenanceBanner, admin_maintenance_banner, ADMIN, MAINTENANCE_BANNER, GtkBox)

void admin_maintenance_banner_set_client (AdminMaintenanceBanner *self, ClusterClient *client);

G_END_DECLS
