/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_APPLICATION (admin_application_get_type ())
G_DECLARE_FINAL_TYPE (AdminApplication, admin_application, ADMIN, APPLICATION, AdwApplication)

AdminApplication *admin_application_new             (void);
GListModel       *admin_application_get_connections (AdminApplication *self);

G_END_DECLS
