/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-versions.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_VERSION_PANE (admin_version_pane_get_type ())
G_DECLARE_FINAL_TYPE (AdminVersionPane, admin_version_pane, ADMIN, VERSION_PANE, GtkBox)

void admin_version_pane_show (AdminVersionPane *self, const AdminVersions *versions, guint side, GArray *rows);
void admin_version_pane_scroll_with (AdminVersionPane *self, AdminVersionPane *other);
void admin_version_pane_set_button (AdminVersionPane *self, GtkWidget *button);

G_END_DECLS
