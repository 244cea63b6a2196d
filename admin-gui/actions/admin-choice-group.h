/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-request.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_CHOICE_GROUP (admin_choice_group_get_type ())
G_DECLARE_FINAL_TYPE (AdminChoiceGroup, admin_choice_group, ADMIN, CHOICE_GROUP, AdwPreferencesGroup)

GtkWidget *admin_choice_group_new (AdminRequest *request);
void       admin_choice_group_update_guard (AdminChoiceGroup *self);

G_END_DECLS
