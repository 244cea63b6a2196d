/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_CONNECTION_BANNER (admin_connection_banner_get_type ())
G_DECLARE_FINAL_TYPE (AdminConnectionBanner, admin_connection_banner, ADMIN, CONNECTION_BANNER, AdwBin)

GtkWidget *admin_connection_banner_new            (void);
void       admin_connection_banner_set_connection (AdminConnectionBanner *self,
                                                   AdminConnection       *connection);

G_END_DECLS
