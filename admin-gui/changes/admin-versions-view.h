/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-versions.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_VERSIONS_VIEW (admin_versions_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminVersionsView, admin_versions_view, ADMIN, VERSIONS_VIEW, GtkBox)

void admin_versions_view_show (AdminVersionsView *self, GPtrArray *all);
const AdminVersions *admin_versions_view_get_selected (AdminVersionsView *self);
void admin_versions_view_set_button (AdminVersionsView *self, guint side, GtkWidget *button);

G_END_DECLS
