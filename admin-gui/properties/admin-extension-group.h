/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-editor.h"
#include "admin-extension.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EXTENSION_GROUP (admin_extension_group_get_type ())
G_DECLARE_FINAL_TYPE (AdminExtensionGroup, admin_extension_group, ADMIN, EXTENSION_GROUP, AdwPreferencesGroup)

GtkWidget *admin_extension_group_new (AdminEditor           *editor,
                                      AdminExtension        *extension,
                                      ClusterObject         *object);

G_END_DECLS
