/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_STANDING_BANNER (admin_standing_banner_get_type ())
G_DECLARE_FINAL_TYPE (AdminStandingBanner, admin_standing_banner, ADMIN, STANDING_BANNER, GtkBox)

void admin_standing_banner_set_connection (AdminStandingBanner *self, AdminConnection *connection);

G_END_DECLS
