/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"
#include "admin-picture.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_DEPENDENCY_VIEW (admin_dependency_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminDependencyView, admin_dependency_view, ADMIN, DEPENDENCY_VIEW, AdwBin)

GtkWidget  *admin_dependency_view_new      (AdminPage           *page);
GListModel *admin_dependency_view_get_rows (AdminDependencyView *self);

G_END_DECLS
