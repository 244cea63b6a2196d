/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_OVERVIEW (admin_overview_get_type ())
G_DECLARE_FINAL_TYPE (AdminOverview, admin_overview, ADMIN, OVERVIEW, AdwBin)

GtkWidget *admin_overview_new (AdminPage *page);
GtkWidget *admin_overview_new_for_wall (ClusterClient *client);
GtkAdjustment *admin_overview_get_scroll (AdminOverview *self);

G_END_DECLS
